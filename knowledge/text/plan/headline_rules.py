"""The sentences of the three headline rules, for the summary, the banner and the slides.

Nothing is escaped.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from knowledge.advice import Advice
from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.names import labels_for_workloads
from knowledge.customer_decisions.summary.findings import objections_told_by_rows
from knowledge.customer_decisions.summary.headline_rules import (
    GUEST_CLUSTER,
    RefusedRequest,
    requested_replicas_with_conditions,
)
from knowledge.customer_decisions.summary.opening import (
    decisions_on_built_guest_clusters,
    is_guest_method_ours,
    opposed_guest_cluster_decisions,
)
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import Guidance, sources
from knowledge.reasoning.explain.unfollowed import RequestedOption
from knowledge.search.trade_recommendations import has_existing_guest_cluster
from knowledge.text.catalogue import first_existing_phrase, key_for_count, phrase
from knowledge.text.estate.machine_sets import display_name_for_subjects
from knowledge.text.estate.refusal_grounds import SourcedText, refusal_sentence
from knowledge.text.estate.verdict import discouraged_and_unfollowed_wish_sentences
from knowledge.text.plan.qualifications import with_row_numbers


class CitedSentence(NamedTuple):
    """A sentence, and the records that it rests on."""

    text: str
    records: tuple[Guidance, ...]


def refusal_sentences(requests: Iterable[RefusedRequest], language: str) -> list[str]:
    """Return what systems cannot have, with the numbers of the rows that say why."""
    alike = group_by_key((_refusal_text(request, language), request) for request in requests)
    return [
        with_row_numbers(text, {number for each in same for number in each.numbers}, language)
        for text, same in alike.items()
    ]


def _refusal_text(request: RefusedRequest, language: str) -> str:
    ground = request.ground
    whom = display_name_for_subjects(
        request.blueprint, request.workloads, language, start=not ground.is_shortfall
    )
    if request.is_headline_rule:
        key = f"opening.refused.{ground.option}"
        keys = [f"{key}.settled", key] if request.is_settled else [key]
        return first_existing_phrase(keys, language, whom=whom)
    return refusal_sentence(ground, whom, language)


def replica_condition_sentences(
    advice: Advice, language: str, *, follows_its_name: bool = False
) -> Iterator[CitedSentence]:
    """Yield for whom a requested Hyper-V Replica is supported with conditions.

    ``follows_its_name`` means that the sentence before ends with the name of the method.
    """
    records = requested_replicas_with_conditions(advice)
    by_vendor = group_by_key((_vendor_key(record), name) for name, record in records.items())
    for vendor, names in by_vendor.items():
        key = f"opening.replica.{vendor}{'.this' if follows_its_name else ''}"
        whom = display_name_for_subjects(blueprint_of(advice), names, language)
        cited = {record.id: record for name in names if (record := records[name])}
        yield CitedSentence(phrase(key, language, whom=whom), tuple(cited.values()))


def _vendor_key(record: Guidance | None) -> str:
    source = sources()[record.primary.source] if record and record.primary else None
    return "microsoft" if source and source.publisher.startswith("Microsoft") else "vendor"


def two_layer_sentences(advice: Advice, language: str) -> Iterator[str]:
    """Yield our advice against the guest clusters that run on a host cluster."""
    blueprint = blueprint_of(advice)
    by_origin = group_by_key(
        (_origin_of_guest_cluster(advice, numbered.decision.workloads), numbered)
        for numbered in opposed_guest_cluster_decisions(advice)
    )
    for origin, rows in by_origin.items():
        names = [name for numbered in rows for name in numbered.decision.workloads]
        count = len(labels_for_workloads(blueprint, names))
        whom = display_name_for_subjects(blueprint, names, language, start=True)
        text = phrase(key_for_count(f"opening.two-layers.{origin}", count), language, whom=whom)
        yield with_row_numbers(text, [numbered.number for numbered in rows], language)


def _origin_of_guest_cluster(advice: Advice, names: Sequence[str]) -> str:
    if any(is_guest_method_ours(advice, name) for name in names):
        return "ours"
    blueprint = blueprint_of(advice)
    workloads = [blueprint.workloads[name] for name in names]
    if all(has_existing_guest_cluster(advice, workload) for workload in workloads):
        return "existing"
    # At a site in operation, the present tense would say that the guest cluster is already built.
    is_in_operation = any(blueprint.clusters[workload.cluster].existing for workload in workloads)
    return "planned" if is_in_operation else "requested"


def other_wish_sentences(
    advice: Advice, language: str, *, with_reasons: bool = True
) -> Iterator[SourcedText]:
    """Yield the discouraged and the unfollowed wishes that no row tells."""
    told = [
        RequestedOption(name, "guest_layer", GUEST_CLUSTER)
        for numbered in decisions_on_built_guest_clusters(advice)
        for name in numbered.decision.workloads
    ]
    return discouraged_and_unfollowed_wish_sentences(
        blueprint_of(advice),
        language,
        without=[*told, *objections_told_by_rows(advice)],
        with_reasons=with_reasons,
    )
