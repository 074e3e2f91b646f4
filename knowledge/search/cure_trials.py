"""The changes that the search for a cure may try, and the advices on the latest of them."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from functools import partial

from facts.question_bank import Value
from facts.releases import HOST_RELEASES
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Row
from knowledge.estate.blueprint.model import Event
from knowledge.search.candidate_changes import (
    Changes,
    candidate_changes_for_row,
    is_shortage,
)
from knowledge.search.changes import Point, answer_at
from knowledge.search.trials import (
    advice_after,
)
from knowledge.tables.windows_releases import is_supported_and_not_near_end
from knowledge.tables.worthwhile_answers import is_stated_as_unavailable

_MAX_KEPT = 4


def can_try_on_one_workload(row: Row, changes: Changes) -> bool:
    """Tell whether it is enough to try the changes on the row's workload and its providers.

    The changes for a shortage or a limit have to be tried on all VMs.
    """
    if row.event is Event.CORRUPTION:
        return False
    widens_link = any(point.question == "replica_mbps" for point in changes)
    return bool(row.chain) and not is_shortage(row) and not widens_link


def allowed_candidate_changes(advice: Advice, row: Row) -> Iterator[Changes]:
    """Yield the candidate changes for a row that the user has not ruled out.

    Answers that already have the wanted value are left out.
    """
    present = partial(answer_at, advice)
    for least in candidate_changes_for_row(assessment_of(advice), row):
        changes = {
            point: _value_with_host_release_made_supported(advice, point, value)
            for point, value in least.items()
        }
        new = {point: value for point, value in changes.items() if present(point).value != value}
        if new and not any(is_stated_as_unavailable(present(point)) for point in new):
            yield new


def _value_with_host_release_made_supported(advice: Advice, point: Point, value: Value) -> Value:
    """Return the value, with a host release raised to one whose support does not end soon.

    The value of any other question is returned unchanged.
    """
    if point.question != "host_release" or value not in HOST_RELEASES:
        return value
    later = HOST_RELEASES[HOST_RELEASES.index(value) :]
    return next(
        (release for release in later if is_supported_and_not_near_end(release, advice.as_of)),
        later[-1],
    )


def cached_advice_after(advice: Advice, changes: Changes) -> Advice:
    """Return the advice after the changes.

    The latest results are cached, because many rows share a change to their site. Changes to a
    workload are not cached.
    """
    if any(point.entity == "workload" for point in changes):
        return advice_after(advice, changes.items())
    recent: dict[Hashable, Advice] = advice.once("trials of cures", dict)
    key = frozenset(changes.items())
    trial = recent.pop(key, None)
    recent[key] = trial = trial or advice_after(advice, changes.items())
    for old in [*recent][:-_MAX_KEPT]:
        recent.pop(old, None)
    return trial
