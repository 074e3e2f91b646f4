"""What kind of miss a row is, and whose."""

from __future__ import annotations

from math import ceil, inf

from knowledge.estate.assessment.causes import LACK_OF_PROVIDER, LACK_OF_ROOM, Cause
from knowledge.estate.assessment.model import Check, Measure
from knowledge.estate.blueprint.backup import MINUTE_S
from knowledge.estate.planning.offsite import HOUR_S

SIZE_MEASURES = (Measure.MEMORY, Measure.PROCESSORS, Measure.DISK, Measure.BANDWIDTH)


def is_shortage(row: Check) -> bool:
    """Return whether a row concerns a resource that all workloads share.

    That is a row on memory, processors, disk or bandwidth, a recovery that finds no room, or a copy
    that falls behind. The row's status is not checked.
    """
    no_room = any(step.cause in LACK_OF_ROOM for step in row.chain)
    return row.measure in SIZE_MEASURES or no_room or row.reason == Cause.COPY_FALLS_BEHIND


def is_memory_shortage(row: Check) -> bool:
    """Return whether a row concerns the hosts' memory, or a recovery that finds no room on them."""
    no_room = any(step.cause in (Cause.NO_ROOM, Cause.NO_ROOM_AT_TARGET) for step in row.chain)
    return row.measure is Measure.MEMORY or no_room


def achievable_limit(row: Check) -> int | None:
    """Return the RTO or RPO that a row would meet, in seconds; None if there is none.

    The limit is rounded up to whole minutes, or to whole hours above three hours.
    """
    if row.measure not in (Measure.RTO, Measure.RPO) or not row.achieved or row.achieved[1] == inf:
        return None
    step = HOUR_S if row.achieved[1] > 3 * HOUR_S else MINUTE_S
    return ceil(row.achieved[1] / step) * step


def blamed_workload(row: Check) -> str:
    """Return the workload that causes a miss: the provider at the far end of the chain, if any."""
    for step in reversed(row.chain):
        if step.provider and step.cause not in LACK_OF_PROVIDER:
            return step.provider
    return row.loss_provider or row.workload
