"""The smallest change that cures a missed requirement: remedies are tried, the cheapest first."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from heapq import heappop, heappush
from itertools import count
from math import ceil, inf

from knowledge.advice import Advice
from knowledge.estate.assessment.denials import is_denied
from knowledge.estate.assessment.evaluate import Assessment, assessment_of
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.planning.workloads import limit_question
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Change, Point, answer_at
from knowledge.search.remedies import Changes, is_shortage, remedies
from knowledge.search.trials import MISSED, advice_after, excerpt, is_small, worse_than
from knowledge.tables.worthwhile_answers import is_ruled_out

MAX_TRIALS = 10
"""Changed designs that are assessed for one row."""
_MINUTE_S, _HOUR_S = 60, 3600
_EFFORT = {
    **dict.fromkeys(("offsite.backup", "offsite.azure"), 6),
    "shared_storage.s2d": 5,
    **dict.fromkeys(("instances", "second_copy.instances", "deployment"), 2),
    **dict.fromkeys(("host_memory", "volume_gb", "s2d.drives", "clusters.plan", "replica_mbps"), 3),
    **dict.fromkeys(("host_cores", "s2d.drive_gb", "host_count", "host_edition", "sql_edition"), 4),
    **dict.fromkeys(("host_release", "shared_storage.iscsi", "round_trip", "places.round_trip"), 6),
}
"""A setting counts 1; then machines, parts, servers and licences, a new platform or line."""


@dataclass(frozen=True)
class Cure:
    """Answers to change. A cure that ``concedes`` lowers the requirement to what is achieved."""

    changes: tuple[Change, ...]
    concedes: bool = False


def cure_of(advice: Advice, row: Row) -> Cure | None:
    """The cure for a row of the assessment; None if no change of answers cures it."""
    if row.status not in MISSED or is_denied(row):
        return None
    return advice.once(f"cure {row.key}", partial(_cure, advice, row))


def waits_for_refusal(advice: Advice, row: Row) -> bool:
    """Whether a refusal must be resolved first, since that changes the workload's protection.

    A small design is searched for a cure anyway.
    """
    obstacles = assessment_of(advice).blueprint.obstacles
    refused = any(obstacle.name == row.workload for obstacle in obstacles)
    return refused and bool(row.chain) and not is_shortage(row) and not is_small(advice)


def _cure(advice: Advice, row: Row) -> Cure | None:
    if waits_for_refusal(advice, row):
        return None
    changes = next(_untried(advice, row), None)
    if changes and is_small(advice):
        changes = _search(advice, row)
    elif changes and _needs_trial(row, changes):
        changes = _search(advise(excerpt(advice, row.workload), advice.as_of, advice), row)
    if changes:
        return Cure(tuple(changes.items()))
    if limit := achievable_limit(row):
        point = Point("workload", (row.workload,), limit_question(row.event, row.measure))
        return Cure(((point, limit),), concedes=True)
    return None


def achievable_limit(row: Row) -> int | None:
    """The RTO or RPO that a row would meet, in whole minutes or hours; None if there is none."""
    if row.measure not in (Measure.RTO, Measure.RPO) or not row.achieved or row.achieved[1] == inf:
        return None
    step = _HOUR_S if row.achieved[1] > 3 * _HOUR_S else _MINUTE_S
    return ceil(row.achieved[1] / step) * step


def _needs_trial(row: Row, changes: Changes) -> bool:
    """The remedy for a shortage or a limit is arithmetic, and stands without a trial."""
    widens_line = any(point.question == "replica_mbps" for point in changes)
    return bool(row.chain) and not is_shortage(row) and not widens_line


def _untried(advice: Advice, row: Row) -> Iterator[Changes]:
    """The remedies for a row that the user has not ruled out, less the answers already there."""
    present = partial(answer_at, advice)
    for changes in remedies(assessment_of(advice), row):
        new = {point: value for point, value in changes.items() if present(point).value != value}
        if new and not any(is_ruled_out(present(point)) for point in new):
            yield new


def _search(advice: Advice, target: Row) -> Changes | None:
    """The cheapest remedies after which the row is met and nothing else is worse."""
    is_worse = worse_than(assessment_of(advice).rows, lambda row: row.key)
    queue: list[tuple[int, int, Changes]] = []
    serial, seen = count(), {target}

    def extend(state: Advice, row: Row, made: Changes) -> None:
        for more in _untried(state, row):
            changes = made | more
            effort = sum(_EFFORT.get(point.question, 1) for point in changes)
            heappush(queue, (effort, next(serial), changes))

    extend(advice, target, {})
    for _ in range(MAX_TRIALS):
        if not queue:
            break
        changes = heappop(queue)[2]
        trial = advice_after(advice, changes.items())
        left = _still_missed(assessment_of(trial), target, is_worse)
        if left is None:
            return changes
        if left not in seen and left.status in MISSED:
            seen.add(left)
            extend(trial, left, changes)
    return None


def _still_missed(after: Assessment, target: Row, is_worse: Callable[[Row], bool]) -> Row | None:
    for row in after.rows:
        if (
            row.key == target.key
            and row.status is not Status.MET
            and row.reason != "figure-missing"
        ):
            return row
    return next((row for row in after.rows if row.status in MISSED and is_worse(row)), None)
