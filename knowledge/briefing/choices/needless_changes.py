"""Takes out of a fix each change that its other changes make needless."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TypeVar

from knowledge.advice import Advice
from knowledge.briefing.choices.joined_cures import retraced
from knowledge.briefing.choices.outcomes import advice_after_choice, advice_after_remedies
from knowledge.briefing.choices.ways_out import works_as_it_is
from knowledge.briefing.decision_kinds import Choice, Edit, Missed, Refused
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.candidate_changes import is_shortage
from knowledge.search.changes import Change
from knowledge.search.cure_trials import (
    allowed_candidate_changes,
)
from knowledge.search.cures import MAX_TRIALS
from knowledge.search.fix_ranking import flaws_of, orders_less
from knowledge.search.shared_causes import strictest_change_per_answer
from knowledge.search.weakening import drops_a_requirement, sites_narrowed_to_building_loss
from knowledge.search.what_if.cluster_blockers import loses_only_controller

_Edit = TypeVar("_Edit", bound=Edit)


def without_needless_changes(advice: Advice, decision: Refused | Missed, fix: Choice) -> Choice:
    """Return a fix without the changes whose absence makes it neither worse nor dearer."""
    shorter = _shorter_fixes(advice, fix)
    for _ in range(MAX_TRIALS):
        if (trial := next(shorter, None)) is None:
            break
        if works_as_it_is(advice, decision, trial) and _is_as_good(advice, trial, fix):
            fix, shorter = trial, _shorter_fixes(advice, trial)
    return fix


def _is_as_good(advice: Advice, shorter: Choice, fix: Choice) -> bool:
    trial, whole = (advice_after_choice(advice, own) for own in (shorter, fix))
    results = assessment_of(whole), assessment_of(trial)
    if loses_only_controller(assessment_of(advice).blueprint, results[1].blueprint):
        return False
    asks_less = not fix.is_concession and (
        shorter.is_concession
        or drops_a_requirement(*results)
        or sites_narrowed_to_building_loss(*results)
    )
    return not asks_less and flaws_of(trial) <= flaws_of(whole) and not orders_less(whole, trial)


def _shorter_fixes(advice: Advice, fix: Choice) -> Iterator[Choice]:
    for changes in _without_one_change(fix.changes):
        yield replace(fix, changes=changes)
    for place, step in enumerate(fix.remedies):
        before, after = fix.remedies[:place], fix.remedies[place + 1 :]
        if after:  # the last step was added because the others had left its rows missed
            yield replace(fix, remedies=retraced(advice, (*before, *after)))
        for kept in _without_one_change(step.plain_changes):
            yield _with_step_changed(advice, fix, place, kept)
            if lower := _lower_sizes(
                advice_after_remedies(advice, before), step.plain_changes, kept
            ):
                yield _with_step_changed(advice, fix, place, (*kept, *lower))


def _with_step_changed(
    advice: Advice, fix: Choice, place: int, changes: tuple[Change, ...]
) -> Choice:
    steps = list(fix.remedies)
    cure = steps[place].cure
    steps[place] = replace(steps[place], cure=cure and replace(cure, changes=changes))
    return replace(fix, remedies=retraced(advice, steps))


def _lower_sizes(
    advice: Advice, changes: Sequence[Change], kept: tuple[Change, ...]
) -> list[Change]:
    """Return the size that is not ``kept``, if the platform for the added hosts needs less."""
    left_out = {
        at: size for at, size in changes if isinstance(size, int) and (at, size) not in kept
    }
    if not (left_out and any(point.question == "host_count" for point, _ in kept)):
        return []
    trial = advice_after_choice(advice, Choice("", changes=kept))
    needed = strictest_change_per_answer(
        change
        for row in assessment_of(trial).rows
        if row.status.is_not_met_or_at_risk and not row.workload and is_shortage(row)
        for change in next(allowed_candidate_changes(trial, row), {}).items()
    )
    return [(at, size) for at, size in needed if at in left_out and int(size) < left_out[at]]


def _without_one_change(edits: Sequence[_Edit]) -> Iterator[tuple[_Edit, ...]]:
    """Yield the edits with one left out in turn. The same edit of several systems counts as one."""
    keys = [
        (point.question, value) if point.entity == "workload" else point for point, value in edits
    ]
    for left_out in dict.fromkeys(keys):
        if kept := tuple(edit for edit, key in zip(edits, keys, strict=True) if key != left_out):
            yield kept
