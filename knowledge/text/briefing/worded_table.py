"""A whole table of what happens in words, as the result screen and the slides show it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from knowledge.briefing.outcomes.table import Table, TableRow
from knowledge.briefing.standing import Standing
from knowledge.estate.blueprint.model import Blueprint
from knowledge.text.briefing.what_happens import Entry, entries, standing_text
from knowledge.text.estate.machine_sets import subjects_name

SIGNS = {Standing.NOT_MET: "×", Standing.AT_RISK: "!", Standing.UNKNOWN: "?", Standing.MET_IF: "△"}
"""The mark of each exception, so that colour never tells it alone."""


@dataclass(frozen=True, slots=True)
class WordedRow:
    """A row with the name of its section, its own name, and three entries for each incident."""

    source: TableRow
    section: str
    name: Entry
    cells: tuple[tuple[Entry, Entry, Entry], ...]

    @property
    def entries(self) -> list[Entry]:
        """The texts of the row from left to right."""
        return [self.name, *(entry for cell in self.cells for entry in cell)]


def worded_rows(table: Table, blueprint: Blueprint, language: str) -> list[WordedRow]:
    """Return the rows of all sections in their order."""
    rows = []
    for section in table.sections:
        sites = subjects_name(blueprint, section.sites, language, "site", start=True)
        for row in section.rows:
            name = subjects_name(blueprint, row.workloads, language, start=True)
            cells = tuple(entries(cell, blueprint, language) for cell in row.cells)
            rows.append(WordedRow(row, sites, Entry(name, "", row.standing), cells))
    return rows


def legend(rows: Iterable[WordedRow], language: str) -> dict[Standing, str]:
    """Return the word for each sign that these rows show."""
    shown = {entry.standing for row in rows for entry in row.entries}
    return {standing: standing_text(standing, language) for standing in SIGNS if standing in shown}
