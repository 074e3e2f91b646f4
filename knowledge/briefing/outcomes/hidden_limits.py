"""The limits of each system, for designs whose table of failures shows only the strictest."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.outcomes.recoveries import Cell, Recovery
from knowledge.briefing.outcomes.table import Table
from knowledge.estate.assessment.failures.ways import Incident


class Limit(NamedTuple):
    """The outage and the loss that are allowed in one incident, in seconds; None if not stated."""

    outage: int | None = None
    loss: int | None = None


class LimitTable(NamedTuple):
    """Some incidents, and the workloads grouped by their limits in these incidents."""

    incidents: tuple[Incident, ...]
    workloads: dict[tuple[Limit, ...], list[str]]


def limits_hidden_by_shared_rows(
    table: Table, workloads: Iterable[str], recoveries: Callable[[Incident], Mapping[str, Recovery]]
) -> LimitTable | None:
    """Return all workloads' limits in each incident that has any; None if no row hides a limit."""
    limits = [
        (section.incident, _limit_of_cell(recoveries(section.incident)[name].cell), row)
        for section in table.sections
        for row in section.rows
        for name in row.workloads
    ]
    if all(limit == _limit_of_cell(row.cell) for _, limit, row in limits):
        return None
    incidents = tuple(dict.fromkeys(incident for incident, limit, _ in limits if limit != Limit()))

    def limits_of_workload(name: str) -> tuple[Limit, ...]:
        found = (recoveries(incident).get(name) for incident in incidents)
        return tuple(_limit_of_cell(recovery.cell) if recovery else Limit() for recovery in found)

    return LimitTable(
        incidents, group_by_key((limits_of_workload(name), name) for name in workloads)
    )


def _limit_of_cell(cell: Cell) -> Limit:
    return Limit(outage=cell.outage.limit, loss=cell.loss.limit)
