"""The table of what happens: a row for each system, and a cell for each incident."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from knowledge.briefing.outcomes.recoveries import Cell, Recovery
from knowledge.briefing.standing import Standing
from knowledge.briefing.systems import Method, System
from knowledge.estate.assessment.failures.ways import Incident

MAX_ROWS = 14
"""Beyond the rows that fit a slide, equal systems share a row, and then equal sites a section."""


@dataclass(frozen=True, slots=True)
class TableRow:
    """Systems that are equal in every cell. A cell is None where they cannot meet its incident."""

    workloads: tuple[str, ...]
    method: Method
    is_replicated: bool
    standing: Standing
    cells: tuple[Cell | None, ...]


@dataclass(frozen=True, slots=True)
class Section:
    """The rows of one site, or of several sites that have equal rows."""

    sites: tuple[str, ...]
    rows: tuple[TableRow, ...]


@dataclass(frozen=True, slots=True)
class Table:
    """Every system in exactly one row, whose cells follow ``incidents``."""

    incidents: tuple[Incident, ...]
    sections: tuple[Section, ...]

    @property
    def rows(self) -> list[TableRow]:
        """The rows of all sections."""
        return [row for section in self.sections for row in section.rows]


def table_of(
    systems: Sequence[System], recoveries: Mapping[Incident, Mapping[str, Recovery]]
) -> Table:
    """Return the table of some incidents, with the systems in their given order."""
    by_site: dict[str, list[TableRow]] = {}
    for system in systems:
        found = (of_incident.get(system.workload) for of_incident in recoveries.values())
        cells = tuple(recovery.cell if recovery else None for recovery in found)
        row = TableRow(
            (system.workload,), system.method, system.is_replicated, system.standing, cells
        )
        by_site.setdefault(system.site, []).append(row)
    sections = [Section((site,), tuple(rows)) for site, rows in by_site.items()]
    if len(systems) > MAX_ROWS:
        sections = [_merged([section]) for section in sections]
    if sum(len(section.rows) for section in sections) > MAX_ROWS:
        alike: dict[object, list[Section]] = {}
        for section in sections:
            alike.setdefault(frozenset(map(_content, section.rows)), []).append(section)
        sections = [_merged(equal) for equal in alike.values()]
    return Table(tuple(recoveries), tuple(sections))


_Content = tuple[Method, bool, Standing, tuple[Cell | None, ...]]


def _content(row: TableRow) -> _Content:
    return row.method, row.is_replicated, row.standing, row.cells


def _merged(sections: Sequence[Section]) -> Section:
    alike: dict[_Content, list[str]] = {}
    for section in sections:
        for row in section.rows:
            alike.setdefault(_content(row), []).extend(row.workloads)
    return Section(
        tuple(site for section in sections for site in section.sites),
        tuple(TableRow(tuple(workloads), *content) for content, workloads in alike.items()),
    )
