"""One cure for all systems that miss a requirement for the same cause."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from facts.question_bank import Value
from facts.tiers import COPY_INTERVAL
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.grouping import (
    group_rows_differing_only_in_workload,
    split_by_similar_workloads,
)
from knowledge.estate.assessment.model import Row
from knowledge.estate.blueprint.backup import INTERVAL, LOG_INTERVAL
from knowledge.estate.planning.offsite import AGE
from knowledge.search.changes import Change, Point
from knowledge.search.cure_trials import (
    allowed_candidate_changes,
)
from knowledge.search.cures import Cure, cure_for_row
from knowledge.search.trials import MISSED, is_small_design

_INTERVALS = (COPY_INTERVAL, INTERVAL, LOG_INTERVAL, AGE)
"""The questions for which a smaller figure is better. For all others a larger one is better."""


class SharedCure(NamedTuple):
    """The rows that one cure is for, and the answers that it changes for all of them."""

    rows: tuple[Row, ...]
    changes: tuple[Change, ...]


def extend_cure_to_same_cause(advice: Advice, rows: Sequence[Row], cure: Cure) -> SharedCure:
    """Extend the cure of similar rows to the other systems that the same change cures.

    Each system gets the figure that it needs. A cure that changes the method, joins sites or is a
    concession is not extended.
    """
    covered, changes = list(rows), list(_repeat_changes_for_each_workload(rows, cure.changes))
    if rows[0].workload and cure.is_plain:
        shape = _changes_without_figures_and_workload_name(rows[0], cure.changes)
        for group in _other_row_groups_with_same_cause(advice, rows):
            options = _cure_changes_or_untested_candidates(advice, group[0])
            if group_changes := next(
                (
                    group_changes
                    for group_changes in options
                    if _changes_without_figures_and_workload_name(group[0], group_changes) == shape
                ),
                None,
            ):
                covered += group
                changes += _repeat_changes_for_each_workload(group, group_changes)
    return SharedCure(tuple(covered), strictest_change_per_answer(changes))


def _other_row_groups_with_same_cause(
    advice: Advice, rows: Sequence[Row]
) -> Iterator[tuple[Row, ...]]:
    assessment, names = assessment_of(advice), {"", *(row.workload for row in rows)}
    cause = rows[0].event, rows[0].measure, rows[0].reason
    others = (
        row
        for row in assessment.rows
        if row.status in MISSED and row.workload not in names
        if (row.event, row.measure, row.reason) == cause
    )
    for group in group_rows_differing_only_in_workload(others):
        yield from split_by_similar_workloads(group, assessment.blueprint)


def _cure_changes_or_untested_candidates(advice: Advice, row: Row) -> Iterator[tuple[Change, ...]]:
    """Yield the changes of a row's cure, if it only changes answers and is no concession.

    For a large design, yield the untested candidates, because there is no time to try them.
    """
    if not is_small_design(advice):
        yield from (tuple(changes.items()) for changes in allowed_candidate_changes(advice, row))
    elif (cure := cure_for_row(advice, row)) and cure.is_plain:
        yield cure.changes


def _is_about_own_workload(point: Point, row: Row) -> bool:
    return (point.entity, point.label) == ("workload", row.workload)


def _changes_without_figures_and_workload_name(row: Row, changes: Iterable[Change]) -> Hashable:
    """Return what is changed, without the figures and the name of the row's workload."""
    return frozenset(
        (
            replace(point, names=()) if _is_about_own_workload(point, row) else point,
            None if isinstance(value, int) else value,
        )
        for point, value in changes
    )


def _repeat_changes_for_each_workload(
    rows: Sequence[Row], changes: Iterable[Change]
) -> Iterator[Change]:
    for point, value in changes:
        if _is_about_own_workload(point, rows[0]):
            yield from ((replace(point, names=(row.workload,)), value) for row in rows)
        else:
            yield point, value


def strictest_change_per_answer(changes: Iterable[Change]) -> tuple[Change, ...]:
    """Return one change for each answer. Of two figures, keep the one that satisfies both."""
    values: dict[Point, Value] = {}
    for point, value in changes:
        earlier = values.setdefault(point, value)
        if isinstance(value, int) and isinstance(earlier, int):
            values[point] = (min if point.question in _INTERVALS else max)(value, earlier)
    return tuple(values.items())
