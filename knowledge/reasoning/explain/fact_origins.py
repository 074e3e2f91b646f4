"""What a fact rests on directly: answers, reasons, decisions, and missing conclusions.

For a fact derived between the stages, the advice lists every reason that was considered. This
module picks those that decided its value: a host cluster is possible because one kind of storage
has no objection, whatever speaks against the others.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from functools import cached_property

from facts.answers import NOT_ASKED, Answer, is_asked
from facts.question_bank import UNKNOWN, by_id
from knowledge.advice import Advice, DecisionTaken, Fact, Reason
from knowledge.decisions import BLOCK_STORAGE, DECISIONS
from knowledge.reasoning.explain.missing_conclusions import (
    explain_missing_conclusion,
    facts_of_site_or_profile,
    greedy_hitting_set,
)
from knowledge.reasoning.explain.option_origins import OptionOrigins
from knowledge.reasoning.explain.reason_links import Because, Decided, Link, More, Nothing
from knowledge.reasoning.inference.feasibility import FREE_STORAGE
from knowledge.reasoning.premises import premise_of_field
from knowledge.reasoning.resolved_answers import other_site_for_second_copy, resolved_answers_of
from knowledge.rules import Settled
from knowledge.tables import product_support
from knowledge.verdicts import FIRM

MAX_ALIKE = 3
"""How many groups of workloads are listed singly where a site rests on all of them."""
_OVER_OPTIONS: Mapping[str, tuple[str, Iterable[str]]] = {
    "host_storage_best": ("host_storage", DECISIONS["host_storage"].options),
    "cluster_disks_workable": ("host_storage", BLOCK_STORAGE),
    "guest_storage_best": ("guest_storage", DECISIONS["guest_storage"].options),
    "guest_storage_free_of_host_cluster": ("guest_storage", FREE_STORAGE),
}
"""Fields that hold if any of several options works, with the topic and those options."""


class FactOrigins:
    """What the facts of one advice rest on."""

    def __init__(self, advice: Advice) -> None:
        """Read the advice."""
        self.advice = advice
        self._options = OptionOrigins(advice)
        self._answers = resolved_answers_of(advice)

    @cached_property
    def decisions_by_id(self) -> dict[str, DecisionTaken]:
        """Every decision by its id."""
        return {decision.id: decision for decision in self.advice.decisions}

    def direct_origins(self, subject: str, name: str, fact: Fact) -> tuple[Link, ...]:
        """Return what a fact about a site or workload rests on directly; empty for most answers."""
        return tuple(dict.fromkeys(self._direct_origins_with_duplicates(subject, name, fact)))

    def _direct_origins_with_duplicates(
        self, subject: str, name: str, fact: Fact
    ) -> Iterator[Link]:
        if fact.question:
            yield from self._answers_that_skip_question(fact)
        elif fact.origin == "knowledge":
            yield from self._answers_used_in_product_lookup(subject, name, fact)
        elif fact.origin == "reasons":
            yield from self._origins_of_fact_from_conclusions(subject, name, fact)
        elif fact.field == "takes_part_in_replication" and not fact.reference:
            yield from self._second_copy_decisions_involving_site(name)
        else:
            yield from self._decisions_behind_fact(fact)
            yield from self._source_facts_of_derived_fact(subject, name, fact)

    def _source_facts_of_derived_fact(self, subject: str, name: str, fact: Fact) -> Iterator[Link]:
        origins = facts_of_site_or_profile(self.advice, subject, name)
        behind = [origins[key] for key in fact.reference if key in origins]
        if fact.field == "survive_any_failure":
            # one failure to be survived is enough; the others say nothing more
            behind = [source for source in behind if source.value == fact.value]
        yield from behind

    def _decisions_behind_fact(self, fact: Fact) -> Iterator[Link]:
        """Yield the decisions behind a fact; one represents all workloads with the same outcome."""
        alike: dict[tuple[str, str], list[DecisionTaken]] = {}
        for reference in fact.reference:
            if reference in self.decisions_by_id:
                taken = self.decisions_by_id[reference]
                key = (taken.topic, taken.outcome)
                alike.setdefault(key, []).append(taken)
        for first, *others in alike.values():
            yield Decided(first.id)
            names = [
                name
                for decision in (first, *others)
                for name in self.advice.alike(decision.subject, decision.name)
                if name != first.name
            ]
            if others:
                yield More(tuple(sorted(set(names))))

    def _answers_that_skip_question(self, fact: Fact) -> Iterator[Link]:
        """Yield the answers because of which the fact's question is not asked, or may not be."""
        kind, _, whose = fact.entity.partition(":")
        if fact.origin not in (UNKNOWN, NOT_ASKED) or kind == "link":
            return
        answers = self._resolved_answers_of_entity(kind, whose)
        values = {question: answer.value for question, answer in answers.items()}
        question = by_id(kind)[fact.question]
        if is_asked(question, values) == "yes":
            return
        # for each condition, name one answer that does not meet it or may not
        missed = [
            [
                other
                for other, accepted in condition.items()
                if values[other] == UNKNOWN or values[other] not in accepted
            ]
            for condition in question.ask_when
        ]
        for other in greedy_hitting_set(
            missed, lambda key: (values[key] == UNKNOWN) != (fact.origin == UNKNOWN)
        ):
            behind = answers[other]
            field = behind.question.field
            yield Fact(field, behind.value, behind.status, other, fact.entity)

    def _resolved_answers_of_entity(self, kind: str, name: str) -> Mapping[str, Answer]:
        if kind == "design":
            return self._answers.design
        return (self._answers.sites if kind == "site" else self._answers.workloads)[name]

    def _answers_used_in_product_lookup(
        self, subject: str, name: str, fact: Fact
    ) -> Iterator[Link]:
        """Yield the answers that the product's rows in the support table read for this fact."""
        origins = facts_of_site_or_profile(self.advice, subject, name)
        asked = product_support.lookup_fields_for(fact.field, origins["product"].value)
        yield from (origins[key] for key in fact.reference if key in asked)

    def _origins_of_fact_from_conclusions(
        self, subject: str, name: str, fact: Fact
    ) -> Iterator[Link]:
        field = fact.field.removeprefix("target_")
        if field == "host_cluster_workable":
            yield from self._options.explain_whether_host_cluster_works(
                self._site_that_field_comes_from(subject, name, fact.field), fact
            )
        elif field in _OVER_OPTIONS:
            yield from self._options.explain_whether_any_option_works(
                subject, name, *_OVER_OPTIONS[field], fact
            )
        elif premise := premise_of_field(field):
            yield from self._origins_of_premise(subject, name, fact, premise)
        elif field.startswith("guests_meet_"):
            yield from self._options.explain_whether_guests_survive_failure(
                name, field.removeprefix("guests_meet_"), fact
            )
        else:
            yield from map(Because, fact.reference)

    def subject_that_fact_describes(self, subject: str, name: str, fact: Fact) -> tuple[str, str]:
        """Return the kind and name of the subject that a fact is about.

        Whether a host cluster is workable is a fact about a site, even if a workload inherits it.
        """
        if fact.field.removeprefix("target_") == "host_cluster_workable":
            return "site", self._site_that_field_comes_from(subject, name, fact.field)
        return subject, name

    def _site_that_field_comes_from(self, subject: str, name: str, field: str) -> str:
        """Return the site from which a subject inherits a field: its own, or its copy's target."""
        if subject == "site":
            return name
        own_site = str(self._answers.workloads[name]["site"].value)
        return (
            other_site_for_second_copy(self._answers, name) or own_site
            if field.startswith("target_")
            else own_site
        )

    def _origins_of_premise(
        self, subject: str, name: str, fact: Fact, premise: Settled
    ) -> Iterator[Link]:
        """Yield the reasons that concluded a premise, or the facts that blocked its rules."""
        pattern = premise.pattern
        if premise.of_workloads:
            yield from self._origins_of_workload_need(name, fact, pattern["what"])
        elif fact.reference:
            yield from map(Because, fact.reference)
        else:
            names = self.advice.alike(subject, name)
            yield explain_missing_conclusion(
                self.advice, subject, names, pattern.kind, **dict(pattern.slots)
            )

    def _origins_of_workload_need(self, site: str, fact: Fact, what: str) -> Iterator[Link]:
        """Yield why workloads of a site have a need, or why none has it.

        One reason represents all workloads with the same rule and status.
        """
        reasons = [self.advice.reasons[key] for key in fact.reference]
        alike: dict[tuple[str, str], list[Reason]] = {}
        for reason in [reason for reason in reasons if reason.status == FIRM] or reasons:
            alike.setdefault((reason.rule, reason.status), []).append(reason)
        for first, *others in alike.values():
            yield Because(first.id)
            yield from _further_workloads_if_any(
                name for other in others for name in self.advice.alike(other.subject, other.name)
            )
        if not reasons:
            yield from self._why_no_workload_needs(site, what)

    def _why_no_workload_needs(self, site: str, what: str) -> Iterator[Link]:
        """Yield why no workload of a site has a need, the largest groups first."""
        by_facts: dict[tuple[object, ...], list[Nothing]] = {}
        for names in self.advice.profiles:
            if str(self._answers.workloads[names[0]]["site"].value) == site:
                nothing = explain_missing_conclusion(
                    self.advice, "workload", names, "Need", what=what
                )
                key = tuple((fact.field, fact.value, fact.origin) for fact in nothing.facts)
                by_facts.setdefault(key, []).append(nothing)
        kinds = [_merge_workload_names(group) for group in by_facts.values()]
        kinds.sort(key=lambda kind: (-len(kind.names), kind.names))
        yield from kinds[:MAX_ALIKE]
        if not kinds:
            yield Nothing("site", (site,), "workload", (), ())
        yield from _further_workloads_if_any(
            name for kind in kinds[MAX_ALIKE:] for name in kind.names
        )

    def _second_copy_decisions_involving_site(self, site: str) -> Iterator[Link]:
        """Yield the second copy decisions of the workloads that are at a site or copy to it.

        They explain why the site takes no part in replication.
        """
        by_outcome: dict[str, list[str]] = {}
        for names in self.advice.profiles:
            own_site = str(self._answers.workloads[names[0]]["site"].value)
            if site in (own_site, other_site_for_second_copy(self._answers, names[0]) or own_site):
                taken = self.advice.decision("second_copy", names[0])
                by_outcome.setdefault(taken.outcome, []).extend(names)
        if not by_outcome:
            yield Nothing("site", (site,), "workload", (), ())
        for first, *others in by_outcome.values():
            yield Decided(self.advice.decision("second_copy", first).id)
            yield from _further_workloads_if_any(others)


def _further_workloads_if_any(names: Iterable[str]) -> Iterator[More]:
    if others := sorted(names):
        yield More(tuple(others))


def _merge_workload_names(group: list[Nothing]) -> Nothing:
    return replace(
        group[0], names=tuple(sorted(name for nothing in group for name in nothing.names))
    )
