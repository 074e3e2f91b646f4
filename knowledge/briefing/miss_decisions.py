"""The decisions on what cannot be built as stated, and on requirements that are missed."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence, Set
from itertools import chain
from math import ceil, inf

from facts.sections.own_words import topic_of_id
from knowledge.advice import Advice
from knowledge.briefing.choices.budget import search_budget
from knowledge.briefing.choices.refused_subjects import (
    Barred,
    refused_options_by_subject,
    site_by_workload_refused_for_no_cluster,
)
from knowledge.briefing.decision_kinds import Missed, Refused, Remedy
from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.outcomes.misses import (
    gravity_by_missed_row,
    is_explained_only_by_reason,
    missed_rows_grouped_by_cure,
    unmet_rows_without_redundant_ones,
)
from knowledge.briefing.outcomes.recoveries import round_up_duration
from knowledge.estate.assessment.causes import Cause
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import TIMES, Row, Status
from knowledge.estate.assessment.risks import risk_kinds_restated_by_rows, risks_of
from knowledge.estate.blueprint.model import Event
from knowledge.search.changes import places_in_design
from knowledge.search.comparison.names import Who
from knowledge.search.cures import refusal_postpones_cure_in_large_design, usual_cure_for_row
from knowledge.search.shared_causes import extend_cure_to_same_cause
from knowledge.search.taking_cures import rows_cured_by

_CLOSEST = "best-reachable"
"""The finding that says what is built in place of something refused."""


def listed_refusals_and_misses(advice: Advice) -> list[Refused | Missed]:
    """Return the decisions as they are grouped whatever the names, or as they were answered."""
    listed = decisions_on_refusals_and_misses(advice, by_name=False)
    unmatched = {
        key
        for key, reply in advice.design.own_words.replies.items()
        if topic_of_id(key) in ("refused", "missed") and not reply.has_changed_design
    }.difference(own.id for own in listed)
    earlier = decisions_on_refusals_and_misses(advice) if unmatched else []
    return earlier if any(own.id in unmatched for own in earlier) else listed


def decisions_on_refusals_and_misses(
    advice: Advice, *, by_name: bool = True
) -> list[Refused | Missed]:
    """Return the decisions on refusals, followed by the decisions on misses.

    The misses keep the briefing's order, but those cured by a concession or postponed come last.
    A miss that an earlier cure removes belongs to the decision on that cure. Equally grave
    misses take their turn ``by_name``, which gives the ids of release 1.7, or else by their cures.
    """
    barred, sites = (
        refused_options_by_subject(advice),
        site_by_workload_refused_for_no_cluster(advice),
    )
    of_refusals: dict[Barred, list[Remedy]] = {}
    curable = []
    for missed in _missed_row_groups(advice):
        by_site = group_by_key((_refused_site_causing_miss(row, sites), row) for row in missed)
        for site, rows in by_site.items():
            if site:
                of_refusals.setdefault(barred["site", site], []).append(Remedy(tuple(rows), None))
            else:
                curable.append(rows)
    remedies = [
        _remedy_within_budget(advice, tuple(rows))
        for group in curable
        for rows in group_by_key(
            (_refusal_causing_miss(row, barred), row) for row in group
        ).values()
    ]
    others: dict[Hashable, list[Remedy]] = {}
    for covered in _group_remedies_by_cure(advice, remedies, barred, by_name=by_name):
        first = covered[0]
        if refusal := _refusal_causing_miss(first.rows[0], barred):
            of_refusals.setdefault(refusal, []).extend(covered)
        else:  # without a cure, the rows are grouped by their reason
            key = first.rows if first.cure else (first.rows[0].reason, first.is_postponed)
            others.setdefault(key, []).extend(covered)
    decisions: list[Refused | Missed] = [
        _build_refused_decision(advice, refusal, names, of_refusals.get(refusal, []))
        for refusal, names in group_by_key((what, name) for name, what in barred.items()).items()
    ]
    matters = group_by_key(
        (_missed_requirements_key(cause), cause) for cause in others.values()
    ).values()
    decisions += (
        _build_missed_decision(advice, [*chain.from_iterable(causes)]) for causes in matters
    )
    return sorted(decisions, key=lambda own: (isinstance(own, Missed), own.is_postponed))


def _group_remedies_by_cure(
    advice: Advice, remedies: Sequence[Remedy], barred: Mapping[Who, Barred], *, by_name: bool
) -> list[list[Remedy]]:
    """Return the remedies in groups that one cure settles.

    Each group begins with the remedy whose cure is needed. The others are cured by it too, or
    extend it.
    """
    refused = {
        row for remedy in remedies for row in remedy.rows if _refusal_causing_miss(row, barred)
    }
    places = {row: place for place, remedy in enumerate(remedies) for row in remedy.rows}
    waiting = sorted(
        remedies if by_name else _largest_cure_first(advice, remedies),
        key=lambda entry: (not entry.cure, _is_concession(entry), entry.rows[0] not in refused),
    )
    result: list[list[Remedy]] = []
    while waiting:
        further = (
            entry
            for entry in waiting
            if result and _extends_earlier_cure(entry, result[-1][0], refused)
        )
        if not (remedy := next(further, None)):
            remedy = waiting[0]
            result.append([])
        waiting.remove(remedy)
        covered, waiting = _split_into_cured_and_remaining(advice, remedy, waiting, refused)
        result[-1] += [remedy, *covered]
    return sorted(result, key=lambda entry: (_is_concession(entry[0]), places[entry[0].rows[0]]))


def _largest_cure_first(advice: Advice, remedies: Sequence[Remedy]) -> list[Remedy]:
    """Order equally grave misses by their cures, since a larger one may make another needless."""
    gravity, places = gravity_by_missed_row(assessment_of(advice)), places_in_design(advice.design)

    def rank(remedy: Remedy) -> tuple[object, ...]:
        if not (cure := remedy.cure):
            return ()
        changes = sorted((point.question, str(value)) for point, value in cure.changes)
        # A plain cure is extended to all systems that need it, whichever comes first.
        rows = () if cure.is_plain else remedy.rows
        place = sorted(places.get(("workload", row.workload), 0) for row in rows)
        return gravity[remedy.rows[0]], not cure.one_cluster, -cure.effort, changes, place

    return sorted(remedies, key=rank)


def _extends_earlier_cure(remedy: Remedy, earlier: Remedy, refused: Set[Row]) -> bool:
    """Return whether a cure includes all of an earlier cure's changes to sites and links."""
    if not (remedy.cure and earlier.cure and earlier.cure.changes_no_workload) or _is_concession(
        remedy
    ):
        return False
    shared, changed = ({point for point, _ in cure.changes} for cure in (earlier.cure, remedy.cure))
    return bool(shared) and shared <= changed and remedy.rows[0] not in refused


def _split_into_cured_and_remaining(
    advice: Advice, first: Remedy, others: Sequence[Remedy], refused: Set[Row]
) -> tuple[list[Remedy], list[Remedy]]:
    """Return the remedies whose misses the cure of ``first`` removes, and the other remedies."""
    missed = {
        row for other in others for row in other.rows if row.status.is_not_met_or_at_risk
    } - refused
    if first.cure is None or not missed:
        return [], list(others)
    met = rows_cured_by(advice, first.rows, first.cure, missed)
    shared = extend_cure_to_same_cause(advice, first.rows, first.cure).rows
    covered, rest = [], []
    for remedy in others:
        if rows := tuple(row for row in remedy.rows if row in met):
            covered.append(
                _remedy_for_already_cured_rows(advice, first, rows, is_shared=rows[0] in shared)
            )
        if rows := tuple(row for row in remedy.rows if row not in met):
            rest.append(_remedy_within_budget(advice, rows))
    return covered, rest


def _remedy_for_already_cured_rows(
    advice: Advice, first: Remedy, rows: tuple[Row, ...], *, is_shared: bool
) -> Remedy:
    """Return the remedy for rows that the cure of ``first`` already meets.

    If the cure is shared but these rows need a different figure, they keep their own cure.
    """
    if is_shared and (own_cure := usual_cure_for_row(advice, rows[0])) and own_cure != first.cure:
        return Remedy(rows, own_cure)
    return Remedy(rows, first.cure, cured_along=True)


def _is_concession(remedy: Remedy) -> bool:
    return remedy.cure is not None and remedy.cure.is_concession


def _refused_site_causing_miss(row: Row, sites: Mapping[str, str]) -> str:
    """Return the site whose refused cluster makes a row miss; empty for any other row."""
    is_local = row.measure in TIMES and row.event not in (Event.SITE, Event.CORRUPTION)
    return sites.get(row.workload, "") if is_local else ""


def _refusal_causing_miss(row: Row, barred: Mapping[Who, Barred]) -> Barred | None:
    """Return what is refused to a workload, if no method is acceptable for the row's event."""
    refusal = barred.get(("workload", row.workload), frozenset())
    topic = "second_copy" if row.event is Event.SITE else "pair"
    return refusal if row.measure in TIMES and (topic, "") in refusal else None


def _build_refused_decision(
    advice: Advice, refusal: Barred, subjects: Sequence[Who], remedies: Sequence[Remedy]
) -> Refused:
    findings = frozenset({_CLOSEST, *(option for topic, option in refusal if not topic)})
    names = [name for _, name in subjects]
    return Refused(
        tuple(names),
        tuple(remedies),
        obstacles=tuple(sorted(refusal)),
        is_postponed=subjects[0] not in search_budget(advice).subjects,
        topic="refused",
        facts=(*names, *sorted(refusal), *_facts_of_missed_rows(remedies)),
        sites=tuple(name for kind, name in subjects if kind == "site"),
        workloads=tuple(name for kind, name in subjects if kind == "workload"),
        findings=findings,
    )


def _remedy_within_budget(advice: Advice, rows: tuple[Row, ...]) -> Remedy:
    if search_budget(advice).postpones_cure_of(rows[0]):
        return Remedy(rows, None, is_postponed=True)
    return Remedy(rows, usual_cure_for_row(advice, rows[0]))


def _missed_row_groups(advice: Advice) -> Iterator[tuple[Row, ...]]:
    misses = unmet_rows_without_redundant_ones(assessment_of(advice))
    # A refusal and a denied condition have decisions of their own.
    curable = {row for row in misses if not row.is_refusal and row.reason != Cause.CONDITION_DENIED}
    for group in missed_rows_grouped_by_cure(assessment_of(advice)):
        rows = tuple(
            row
            for row in group
            if row in curable and not refusal_postpones_cure_in_large_design(advice, row)
        )
        if rows:
            yield rows
    for row in misses:
        if row.status is Status.UNKNOWN and (
            row.doubted_import_field or row.is_unknown_despite_all_answers
        ):
            yield (row,)


def _missed_requirements_key(remedies: Sequence[Remedy]) -> Hashable:
    """Return a key that is equal for systems with the same misses, whatever their cures."""
    requirements = frozenset(_requirement_key(remedy.rows[0]) for remedy in remedies)
    return _is_concession(remedies[0]), remedies[0].is_postponed, requirements


def _requirement_key(row: Row) -> Hashable:
    if row.measure in TIMES:
        return row.event, row.measure, row.status, row.required
    if row.workload:
        return row.event, row.measure, row.status, row.reason
    return row


def _build_missed_decision(advice: Advice, remedies: Sequence[Remedy]) -> Missed:
    rows = [row for remedy in remedies for row in remedy.rows]
    short_in_normal_operation = {
        (row.cluster, row.measure) for row in rows if row.event is Event.NORMAL
    }

    def follows_from_normal_shortage(row: Row) -> bool:
        return (
            row.event is not Event.NORMAL
            and (row.cluster, row.measure) in short_in_normal_operation
        )

    clusters = assessment_of(advice).blueprint.clusters
    sites = (clusters[row.cluster].site for row in rows if row.cluster and not row.workload)
    findings = risk_kinds_restated_by_rows(advice, rows)
    risks = (risk for risk in risks_of(advice) if risk.kind in findings)
    return Missed(
        tuple(remedies),
        tuple(remedy for remedy in remedies if not follows_from_normal_shortage(remedy.rows[0])),
        is_postponed=remedies[0].is_postponed,
        topic="missed",
        facts=tuple(_facts_of_missed_rows(remedies)),
        sites=tuple(dict.fromkeys(sites)),
        workloads=tuple(dict.fromkeys(row.workload for row in rows if row.workload)),
        findings=findings,
        fault=next(risks)
        if len(findings) == 1 and all(map(is_explained_only_by_reason, rows))
        else None,
    )


def _facts_of_missed_rows(remedies: Sequence[Remedy]) -> list[object]:
    return [_facts_of_missed_row(row) for remedy in remedies for row in remedy.rows]


def _facts_of_missed_row(row: Row) -> object:
    """Return who misses which requirement, and by how much."""
    worst = None
    if row.achieved and row.achieved[1] != inf:
        worst = (
            round_up_duration(row.achieved[1]) if row.measure in TIMES else ceil(row.achieved[1])
        )
    concerned = row.workload or row.link or row.cluster, sorted(row.machines)
    return (
        concerned,
        row.event,
        row.lost_sites,
        row.measure,
        row.status,
        row.reason,
        row.required,
        worst,
    )
