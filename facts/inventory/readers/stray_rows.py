"""Reports the rows that look like machines but stand under no heading that is understood."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from facts.inventory.cells.machine_values import name_of_apparent_machine
from facts.inventory.columns.heading_rows import has_figure, is_clear_size_heading
from facts.inventory.columns.heading_spans import (
    filled_texts,
    is_name_heading,
    runs_of_adjacent_cells,
)
from facts.inventory.columns.headings import Layout
from facts.inventory.columns.meanings import interpret_heading
from facts.inventory.model import ListedHost, ListedMachine
from facts.inventory.namesakes import name_without_domain
from facts.inventory.readers.row_kinds import is_label_of_total
from facts.inventory.tables import RVTOOLS_TABS, Cell, Table
from facts.problems import Problem
from facts.sections.machines import FIGURES

_MAX_REPORTS = 10
"""Rows of one table that are reported singly; the others share a message."""
_GROUPS = ("site", "cluster", "environment", "owner", "importance", "datastore")
"""Fields whose values may look like the names of machines, beside the sums of their machines."""
_NAMING = re.compile(r"name|host|id\b|名|ホスト", re.IGNORECASE)
_SIZE_CLASS = re.compile(
    r"x*[sml]|(x+|extra)?[ -]?(small|medium|large)|standard|[小中大](規模)?|標準"
)


class StrayRow(NamedTuple):
    """A line that looks like a machine, with the name and the cells that it has."""

    line: int
    name: str
    cells: Sequence[Cell]


def stray_rows_of_unread_table(table: Table, layout: Layout) -> list[StrayRow]:
    """Return the rows that look like machines in a table that is not read."""
    other = {layout.columns[field].place for field in _GROUPS if field in layout.columns}
    other |= {
        place
        for place, heading in enumerate(layout.headings)
        if interpret_heading(heading).has_word_kind("no_size") and not _NAMING.search(heading)
    }
    rows = ([cell for place, cell in enumerate(row) if place not in other] for row in table.rows)
    is_sized = layout.has_processors_and_memory and "quantity" not in layout.columns
    return _apparent_machines([*zip(table.lines, rows, strict=True)], any_name=is_sized)


def stray_rows_without_names(table: Table, layout: Layout) -> list[StrayRow]:
    """Return the rows of an unread list that has sizes but no names, unless they may be sums."""
    rows = [*zip(table.lines, table.rows, strict=True)][layout.row + 1 :]
    sized = [StrayRow(line, f"#{line}", row) for line, row in rows if has_figure(row)]
    may_be_sums = len(sized) < 2 or not layout.columns.keys().isdisjoint(("quantity", *_GROUPS))
    return [] if may_be_sums and "system" not in layout.columns else sized


def stray_rows_around_list(table: Table, layout: Layout) -> list[StrayRow]:
    """Return the rows that look like machines above the headings of a list, or beside them."""
    if table.tab in RVTOOLS_TABS:
        return []
    read = {column.place for column in (*layout.columns.values(), *layout.disks)}
    own = set(read)
    for run in runs_of_adjacent_cells(filled_texts(layout.headings)):
        # a second name with sizes, which was not made a table, is the same machine as planned
        is_plan = any(map(is_name_heading, run.values())) and any(
            map(is_clear_size_heading, run.values())
        )
        own.update(run if is_plan or not read.isdisjoint(run) else ())
    rows = [*zip(table.lines, table.rows, strict=True)]
    beside = [place for place in range(max(map(len, table.rows))) if place not in own]
    outside = [
        (line, row if is_shifted(row, layout) else [row[at] for at in beside if at < len(row)])
        for line, row in rows[layout.row + 1 :]
    ]
    return _apparent_machines([*rows[: max(layout.row, 0)], *outside])


def is_shifted(row: Sequence[Cell], layout: Layout) -> bool:
    """Return whether a row looks like a machine whose cells are not under their headings."""
    place = layout.columns["name"].place
    text = str(row[place]) if place < len(row) else ""
    if layout.numbered or (text and not text[0].isdecimal()):
        return False
    if not (name := name_of_apparent_machine(row)):
        return False
    texts = filled_texts(row)
    if text:
        return has_figure([text]) and name == texts[min(texts)] and not any(layout.headings[:place])
    sizes = {texts.get(layout.columns[size].place) for size in FIGURES if size in layout.columns}
    # a row may also describe only a host, as those of our export script do
    places = (
        layout.columns[field].place for field in ("host", *_GROUPS) if field in layout.columns
    )
    is_elsewhere = sizes == {None} and not layout.disks and name not in map(texts.get, places)
    return name in sizes or is_elsewhere


def _apparent_machines(
    rows: Sequence[tuple[int, Sequence[Cell]]], *, any_name: bool = False
) -> list[StrayRow]:
    """Return the rows that look like machines; if one clearly does, any name will do."""
    if not (any_name or any(name_of_apparent_machine(cells) for _, cells in rows)):
        return []
    named = (
        StrayRow(line, name_of_apparent_machine(cells, any_name=True), cells)
        for line, cells in rows
    )
    return [
        row
        for row in named
        if row.name and not (is_label_of_total(row.name) or _SIZE_CLASS.fullmatch(row.name.lower()))
    ]


class KnownNames:
    """The names of what has been read, about which other tables may hold details or sums."""

    def __init__(self, machines: Sequence[ListedMachine], hosts: Sequence[ListedHost]) -> None:
        self._machines = {name_without_domain(vm.name) for vm in machines if vm.left_out != "host"}
        groups = {
            text for vm in machines for text in (vm.name, vm.host, vm.cluster, vm.site, vm.group)
        }
        self._all = {*map(name_without_domain, groups.union(host.name for host in hosts))}

    def rows_of_other_machines(self, rows: Sequence[StrayRow]) -> list[StrayRow]:
        """Return the rows that are about nothing known."""
        return [
            row
            for row in rows
            if name_without_domain(row.name) not in self._all
            and self._machines.isdisjoint(name_without_domain(str(cell)) for cell in row.cells)
        ]


def stray_row_problems(table: Table, rows: Sequence[StrayRow]) -> Iterator[Problem]:
    """Yield a problem for each of the first rows, and one for all further rows."""
    path = table.file_and_sheet_name
    for row in rows[:_MAX_REPORTS]:
        cell = (table.turned[0], row.line) if table.turned else (row.line, 1)
        yield Problem("inventory-stray-row", *cell, found=row.name, path=path)
    if rest := rows[_MAX_REPORTS:]:
        count = f"{len(rest):,}"
        yield Problem("inventory-stray-rows", rest[0].line, 1, count, rest[-1].name, path)
