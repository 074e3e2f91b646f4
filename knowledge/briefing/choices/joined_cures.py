"""Joins the cures of the rows of one decision into the steps of one fix."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from knowledge.advice import Advice
from knowledge.briefing.choices.outcomes import advice_after_remedies
from knowledge.briefing.decision_kinds import Choice, Missed, Refused, Remedy
from knowledge.search.changes import places_in_design
from knowledge.search.cures import (
    MAX_LARGE_TRIALS,
    Cure,
    cure_for_row,
)
from knowledge.search.shared_causes import extend_cure_to_same_cause, strictest_change_per_answer
from knowledge.search.taking_cures import rows_cured_by, rows_still_missed
from knowledge.search.trials import is_small_design


def joined_cures(advice: Advice, decision: Refused | Missed) -> list[Choice]:
    """Return the fixes that begin with the smallest cure and with the largest, if they differ.

    The largest, such as shared storage, may make all the others needless.
    """
    is_small = is_small_design(advice)
    places = places_in_design(advice.design)
    found = []
    for remedy in decision.remedies:
        if remedy.is_postponed or (remedy.cure and (is_small or not remedy.cured_along)):
            rows = remedy.rows
            if cure := cure_for_row(advice, rows[0]):
                place = min(places.get(("workload", row.workload), 0) for row in rows)
                found.append((cure.is_concession, cure.effort, place, Remedy(rows, cure)))
    fixes: list[Choice] = []
    for sign in (1, -1) if is_small else (-1,):
        ranked = sorted(found, key=lambda own: (own[0], sign * own[1], own[2]))
        join = _steps_by_trial if is_small else _steps_in_large_design
        fix = Choice("", remedies=join(advice, [remedy for *_, remedy in ranked]))
        if fix.remedies and not any(_are_same_changes(fix, other) for other in fixes):
            fixes.append(fix)
    return fixes


def _are_same_changes(fix: Choice, other: Choice) -> bool:
    first, second = (
        [set(step.plain_changes) or step for step in own.remedies] for own in (fix, other)
    )
    return first == second


def _steps_by_trial(advice: Advice, remedies: Iterable[Remedy]) -> tuple[Remedy, ...]:
    steps: tuple[Remedy, ...] = ()
    for remedy in remedies:
        steps = _with_cure_if_still_missed(advice, steps, remedy)
    return steps


def retraced(advice: Advice, remaining: Iterable[Remedy]) -> tuple[Remedy, ...]:
    """Return the steps of a shortened fix, each cure as it is after the steps before it."""
    steps: tuple[Remedy, ...] = ()
    for step in remaining:
        if step.plain_changes:
            steps = _with_step(steps, step)
        else:
            steps = _with_cure_if_still_missed(advice, steps, step)
    return steps


def _with_cure_if_still_missed(
    advice: Advice, steps: tuple[Remedy, ...], remedy: Remedy
) -> tuple[Remedy, ...]:
    so_far = advice_after_remedies(advice, steps)
    rows = rows_still_missed(so_far, remedy.rows)
    if not rows or not (cure := cure_for_row(so_far, rows[0])):
        return steps
    return _with_step(steps, _spelled_out(so_far, Remedy(rows, cure)))


def _steps_in_large_design(advice: Advice, remedies: Sequence[Remedy]) -> tuple[Remedy, ...]:
    """Join the cures as they were found, without those that a change of a site makes needless."""
    needed = list(remedies)
    of_sites = [own for own in remedies if own.cure and own.cure.changes_no_workload]
    for remedy in of_sites[:MAX_LARGE_TRIALS]:
        others = {row for own in needed if own.cure != remedy.cure for row in own.rows}
        if remedy.cure and others and remedy in needed:
            cured = rows_cured_by(advice, remedy.rows, remedy.cure, others)
            needed = [own for own in needed if not cured.issuperset(own.rows)]
    steps: tuple[Remedy, ...] = ()
    for remedy in sorted(needed, key=lambda own: bool(own.plain_changes)):
        is_included = steps and {*steps[-1].plain_changes}.issuperset(remedy.plain_changes)
        if not (remedy.plain_changes and is_included):
            steps = _with_step(steps, _spelled_out(advice, remedy))
    return steps


def _spelled_out(advice: Advice, remedy: Remedy) -> Remedy:
    """Return a remedy whose plain cure lists its changes for every system that it serves."""
    if not (remedy.cure and remedy.cure.is_plain):
        return remedy
    rows, changes = extend_cure_to_same_cause(advice, remedy.rows, remedy.cure)
    return Remedy(rows, Cure(changes, drawbacks=remedy.cure.drawbacks))


def _with_step(steps: tuple[Remedy, ...], step: Remedy) -> tuple[Remedy, ...]:
    """Append a step. Plain steps in a row become one, which changes each answer once."""
    if not (steps and steps[-1].plain_changes and step.plain_changes):
        return *steps, step
    *earlier, last = steps
    values = dict(last.plain_changes)
    values.update(strictest_change_per_answer((*step.plain_changes, *last.plain_changes)))
    risks = {risk.id: risk for own in (last, step) if own.cure for risk in own.cure.drawbacks}
    cure = Cure(tuple(values.items()), drawbacks=tuple(risks.values()))
    return *earlier, Remedy((*last.rows, *step.rows), cure)


def steps_with_their_start(
    advice: Advice, steps: Sequence[Remedy]
) -> Iterator[tuple[Remedy, Advice]]:
    """Yield each step of a fix with the advice on which its cure was found."""
    is_small = is_small_design(advice)
    for place, step in enumerate(steps):
        yield step, advice_after_remedies(advice, steps[:place]) if is_small else advice
