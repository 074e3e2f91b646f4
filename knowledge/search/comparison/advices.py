"""Compares two results: what differs, why, and how much is the same."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import combinations
from operator import attrgetter
from typing import Generic, TypeVar

from facts.answers import ASSUMED, NOT_ASKED, Answer
from facts.made_up_names import joined_name
from facts.sections.prices import Kind
from knowledge.advice import Advice, DecisionTaken, FindingOrTask, Reason
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Check
from knowledge.estate.assessment.ordering.item import Item
from knowledge.estate.blueprint.planned_change import PlannedChange
from knowledge.reasoning.explain.decision_status import decision_outcome
from knowledge.rules import LEVELS
from knowledge.search.changes import Owner, resolved_answers_of_owner
from knowledge.search.comparison.estate import (
    Key,
    PlacedMachine,
    certain_machines_by_key,
    rows_by_key,
)
from knowledge.search.comparison.names import Names, Renaming, Who
from knowledge.terms import Severity
from knowledge.verdicts import OPEN, OVERRULED

_DATE_QUESTION = "as_of"
"""Not compared as an answer: each advice carries its own date."""
SEVERITIES = tuple(Severity)
"""The severities, the gravest first. A task has no severity."""
_LAYERS = ("guest_layer", "host_layer")
"""Decisions that are compared only through the decision on their pair."""
_WEIGHT = attrgetter("severity", "status")
_STATUS = attrgetter("status")
_ORDERED = attrgetter("count", "price_code", "details", "at_least")
_FROM_TO = attrgetter("today", "value")
_T = TypeVar("_T")


@dataclass(frozen=True, slots=True)
class Difference(Generic[_T]):
    """One thing as it ``was`` and as it is ``now``; None where the advice lacks the thing.

    ``name`` is the name in the later advice.
    """

    subject: str
    name: str
    was: _T | None
    now: _T | None

    @property
    def was_and_now_if_present(self) -> list[_T]:
        """``was`` and ``now``, in that order, without the one that is None."""
        return [end for end in (self.was, self.now) if end is not None]


@dataclass(frozen=True, slots=True)
class ChangedReason:
    """The reason that changed a choice, and the option that the reason is about.

    ``how`` is "against" or "for". ``held`` is false for a reason that no longer applies.
    """

    option: str
    how: str
    held: bool
    reason: Reason


@dataclass(frozen=True)
class Comparison:
    """The differences between two results, and how many things are ``unchanged``, by kind.

    For an added or removed site or workload, only purchases, machines and requirements are listed.
    ``assumed`` are answers that nobody gave in either design. ``proposals`` are changed values that
    the later design leaves to the advisor.
    """

    before: Advice
    after: Advice
    answers: tuple[Difference[Answer], ...]
    assumed: tuple[Difference[Answer], ...]
    choices: tuple[Difference[DecisionTaken], ...]
    findings: tuple[Difference[FindingOrTask], ...]
    tasks: tuple[Difference[FindingOrTask], ...]
    purchases: tuple[Difference[Item], ...]
    unchanged: Mapping[str, int]
    added: tuple[Who, ...]
    removed: tuple[Who, ...]
    renamed: tuple[Renaming, ...]
    machines: tuple[Difference[PlacedMachine], ...] = ()
    requirements: tuple[Difference[Check], ...] = ()
    proposals: tuple[Difference[Answer], ...] = ()
    plans: tuple[Difference[PlannedChange], ...] = ()

    @property
    def has_changed_free_text(self) -> bool:
        """Whether the architect's background, answers or remarks differ.

        It is no edit that the log has numbered its rows, or has stored reconstructed words.
        """
        was, now = (replace(each.design.own_words, log=()) for each in (self.before, self.after))
        return was != now

    @property
    def only_proposals_changed(self) -> bool:
        """Whether proposals differ although no answer, site or workload does."""
        edits = (self.answers, self.plans, self.added, self.removed, self.renamed)
        return bool(self.proposals) and not any(edits) and not self.has_changed_free_text

    def __bool__(self) -> bool:
        """Whether there is any difference to show."""
        inputs = (self.answers, self.plans, self.proposals, self.added, self.removed, self.renamed)
        results = (self.choices, self.findings, self.tasks, self.purchases)
        return any(
            (*inputs, *results, self.machines, self.requirements, self.has_changed_free_text)
        )


def compare_advices(before: Advice, after: Advice) -> Comparison:
    """Return everything that differs between two results, in the order of the later advice."""
    names = Names(before.design, after.design)
    answers, same_answers = _differences_and_unchanged_count(
        _answers_by_key(before), _answers_by_key(after), names, attrgetter("value", "preset")
    )
    chosen, same_choices = changed_choices_and_unchanged_count(before, after, names)
    findings, same_findings = _differences_and_unchanged_count(
        _gravest_note_by_key(before.findings), _gravest_note_by_key(after.findings), names, _WEIGHT
    )
    tasks, same_tasks = _differences_and_unchanged_count(
        _gravest_note_by_key(before.tasks), _gravest_note_by_key(after.tasks), names, _WEIGHT
    )
    bought, same_bought = changed_purchases_and_unchanged_count(before, after, names)
    machines, _ = _differences_and_unchanged_count(
        certain_machines_by_key(before, names.sites),
        certain_machines_by_key(after, {}),
        names,
        PlacedMachine.compared_fields,
        whole=True,
    )

    def compared_fields(row: Check) -> Hashable:
        # The details hold names, so a renaming alone would change them.
        details = () if names.renamed else (row.values, frozenset(row.machines), row.missing)
        return row.status, row.required, row.achieved, row.reason, details

    requirements, _ = _differences_and_unchanged_count(
        rows_by_key(before, names.sites), rows_by_key(after, {}), names, compared_fields, whole=True
    )
    return Comparison(
        plans=_differences_and_unchanged_count(
            _planned_changes_by_key(before), _planned_changes_by_key(after), names, _FROM_TO
        )[0],
        machines=machines,
        requirements=requirements,
        before=before,
        after=after,
        answers=tuple(
            difference for difference in answers if not _is_neither_given_nor_proposed(difference)
        ),
        assumed=tuple(
            difference for difference in answers if _is_neither_given_nor_proposed(difference)
        ),
        choices=chosen,
        findings=findings,
        tasks=tasks,
        purchases=bought,
        unchanged={
            "answers": same_answers,
            "choices": same_choices,
            "findings": same_findings,
            "tasks": same_tasks,
            "purchases": same_bought,
        },
        added=names.added,
        removed=names.removed,
        renamed=names.renamed,
    )


def changed_choices_and_unchanged_count(
    before: Advice, after: Advice, names: Names
) -> tuple[tuple[Difference[DecisionTaken], ...], int]:
    """Return the decisions whose outcome differs, and the number of unchanged decisions."""
    return _differences_and_unchanged_count(
        _decisions_by_key(before), _decisions_by_key(after), names, _outcome_and_fallback
    )


def changed_purchases_and_unchanged_count(
    before: Advice, after: Advice, names: Names
) -> tuple[tuple[Difference[Item], ...], int]:
    """Return the items to order that differ, and the number of unchanged items."""
    return _differences_and_unchanged_count(
        _order_items_by_key(before), _order_items_by_key(after), names, _ORDERED, whole=True
    )


def changed_unmet_checks(
    before: Advice, after: Advice, names: Names
) -> tuple[Difference[Check], ...]:
    """Return the requirements whose status differs, unless they are met or absent in both."""
    differences, _ = _differences_and_unchanged_count(
        rows_by_key(before, names.sites), rows_by_key(after, {}), names, _STATUS, whole=True
    )
    return tuple(
        difference
        for difference in differences
        if not all(row.status.is_met for row in difference.was_and_now_if_present)
    )


def _differences_and_unchanged_count(
    before: Mapping[Key, _T],
    after: Mapping[Key, _T],
    names: Names,
    same_by: Callable[[_T], Hashable],
    *,
    whole: bool = False,
) -> tuple[tuple[Difference[_T], ...], int]:
    """Return the entries that differ by ``same_by``, and the number of unchanged entries.

    Added and removed subjects are skipped unless ``whole`` is set.
    """
    were = {
        (subject, names.later_name(subject, name), about): value
        for (subject, name, about), value in before.items()
        if whole or names.is_in_both_designs(subject, names.later_name(subject, name))
    }
    differences: list[Difference[_T]] = []
    same = 0
    for key, now in after.items():
        if not whole and not names.is_in_both_designs(key[0], key[1]):
            continue
        was = were.get(key)
        if was is not None and same_by(was) == same_by(now):
            same += 1
        else:
            differences.append(Difference(key[0], key[1], was, now))
    gone = (Difference(key[0], key[1], was, None) for key, was in were.items() if key not in after)
    return (*differences, *gone), same


def _answers_by_key(advice: Advice) -> dict[Key, Answer]:
    """Return all resolved answers except the date, in the order of the design."""
    sites = [site.name for site in advice.design.sites]
    owners: list[Owner] = [("design", ()), *(("site", (name,)) for name in sites)]
    owners += [("link", tuple(sorted(pair))) for pair in combinations(sites, 2)]
    owners += [("workload", (workload.name,)) for workload in advice.design.workloads]
    return {
        (entity, joined_name(names), question): answer
        for entity, names in owners
        for question, answer in resolved_answers_of_owner(advice, entity, names).items()
        if question != _DATE_QUESTION
    }


def _planned_changes_by_key(advice: Advice) -> dict[Key, PlannedChange]:
    planned = assessment_of(advice).blueprint.planned
    return {(key.entity, key.name, key.question): change for key, change in planned.items()}


def _is_neither_given_nor_proposed(difference: Difference[Answer]) -> bool:
    """Return whether an answer differs only because others do: nobody gave or proposed it."""
    return all(
        end.status in (ASSUMED, NOT_ASKED) and not end.proposed
        for end in difference.was_and_now_if_present
    )


def shown_decisions_in_force(advice: Advice) -> Iterator[DecisionTaken]:
    """Yield every decision that is shown and in force.

    The guest layer and the host layer appear only once, as the decision on their pair.
    """
    for decision in advice.decisions:
        if decision.shown and decision.in_force and decision.topic not in _LAYERS:
            yield decision


def _decisions_by_key(advice: Advice) -> dict[Key, DecisionTaken]:
    return {
        (decision.subject, decision.name, decision.topic): decision
        for decision in shown_decisions_in_force(advice)
    }


def _outcome_and_fallback(decision: DecisionTaken) -> Hashable:
    return decision_outcome(decision), decision.fallback


def _gravest_note_by_key(notes: Iterable[FindingOrTask]) -> dict[Key, FindingOrTask]:
    """Return findings or tasks by subject and id.

    Of duplicates, keep the most severe and then the most certain.
    """
    result: dict[Key, FindingOrTask] = {}
    for note in sorted(
        notes, key=lambda note: (SEVERITIES.index(note.severity), note.status == OPEN)
    ):
        result.setdefault((note.subject, note.name, note.id), note)
    return result


def _order_items_by_key(advice: Advice) -> dict[Key, Item]:
    """Return the items to order, keyed by site, kind and position among items of that kind.

    Each upgrade is a kind of its own.
    """
    alike: dict[tuple[str, str], list[Item]] = {}
    for item in assessment_of(advice).order_items:
        kind = item.price_code if item.kind is Kind.UPGRADE else item.kind
        alike.setdefault((item.site, kind), []).append(item)
    return {
        ("site", site, (kind, place)): entry
        for (site, kind), items in alike.items()
        for place, entry in enumerate(items)
    }


def cause_of_change(
    change: Difference[DecisionTaken], comparison: Comparison
) -> ChangedReason | None:
    """Return the reason that changed a choice or its verdict.

    A new objection to the old option is preferred. Return None if the cause is a wish or the parent
    decision.
    """
    if change.was is None or change.now is None:
        return None
    old, new = decision_outcome(change.was).option, decision_outcome(change.now).option
    return next(_new_and_dropped_reasons(change.was, change.now, old, new, comparison), None)


def _new_and_dropped_reasons(
    was: DecisionTaken, now: DecisionTaken, old: str, new: str, comparison: Comparison
) -> Iterator[ChangedReason]:
    for option, how in ((old, "against"), (new, "for")):
        held = _firm_reasons_by_rule(was, option, how, comparison.before)
        for rule, reason in _firm_reasons_by_rule(now, option, how, comparison.after).items():
            if rule not in held:
                yield ChangedReason(option, how, held=True, reason=reason)
    for option, how in ((new, "against"), (old, "for")):
        holds = _firm_reasons_by_rule(now, option, how, comparison.after)
        for rule, reason in _firm_reasons_by_rule(was, option, how, comparison.before).items():
            if rule not in holds:
                yield ChangedReason(option, how, held=False, reason=reason)


def _firm_reasons_by_rule(
    decision: DecisionTaken, option: str, how: str, advice: Advice
) -> dict[str, Reason]:
    """Return the firm reasons for or against an option, by rule; the gravest objection is first."""
    if option == "none":
        return {}
    judged = decision.option(option)
    reasons = [
        advice.reasons[key] for key in (judged.objections if how == "against" else judged.merits)
    ]
    if how == "against":
        reasons.sort(key=lambda reason: LEVELS.index(reason.slots["level"]))
    return {reason.rule: reason for reason in reasons if reason.status not in (OPEN, OVERRULED)}
