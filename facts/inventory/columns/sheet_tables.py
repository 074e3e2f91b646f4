"""Divides a sheet into its tables, which may stand below or beside each other."""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import NamedTuple

from facts.inventory.cells.machine_values import is_processor_count, name_of_apparent_machine
from facts.inventory.columns.heading_rows import TOP_ROWS, has_figure, is_clear_size_heading
from facts.inventory.columns.heading_spans import (
    HOST_NAME,
    HeadingSpan,
    filled_texts,
    heading_spans,
    is_known_heading,
    is_name_heading,
)
from facts.inventory.columns.headings import (
    MACHINES,
    Layout,
    best_effort_machine_layout,
    detect_table_layout,
)
from facts.inventory.columns.meanings import interpret_heading
from facts.inventory.columns.turned_tables import transposed_if_machines_are_columns
from facts.inventory.tables import RVTOOLS_TABS, Cell, Table

_MAX_TITLE_ROWS = 3
_HEAD_ROWS = 4
"""A row of headings, perhaps one of units, and the first values."""
_MIN_MB = 512


class _Cells(NamedTuple):
    """The columns from ``left`` up to ``end`` of one row of a sheet; None is the end of the row."""

    row: int
    left: int = 0
    end: int | None = None


@dataclass
class _Section:
    """The cells that belong to one row of headings."""

    span: HeadingSpan
    title: str = ""
    cells: list[_Cells] = field(default_factory=list)


def tables_of_sheet(sheet: Table) -> list[Table]:
    """Return the tables of a sheet, each with a row for each machine.

    Every cell keeps its line and column. If there are several tables, each is named by its corner.
    """
    if sheet.tab in RVTOOLS_TABS:
        return [sheet]
    tables = []
    for table in _divided(sheet):
        turned = transposed_if_machines_are_columns(table)
        tables += [table] if turned is table else _divided(turned)
    if len(tables) == 1:
        return tables
    return [replace(table, corner=_corner(table)) for table in tables]


def _divided(sheet: Table) -> list[Table]:
    sections = [section for section in _sections(sheet) if section.cells]
    if not sections:
        return [sheet]
    cutter = _Cutter(sheet)
    tables = [cutter.table(part.cells, part.title) for part in _joined(sections, cutter)]
    top = cutter.table([*map(_Cells, range(sections[0].span.top))])
    if detect_table_layout(top) or transposed_if_machines_are_columns(top) is not top:
        return [top, *tables]
    if above := [*_tables_above_first_headings(top, tables[0])]:
        return [*above, *tables]
    if len(sections) == 1 and len(top.rows) < TOP_ROWS - _MAX_TITLE_ROWS:
        return [replace(sheet, title=tables[0].title)]
    return tables


def _sections(sheet: Table) -> list[_Section]:
    """Give each cell to the headings above it, which hold until others take their columns."""
    starting: dict[int, list[HeadingSpan]] = {}
    for span in heading_spans(sheet):
        starting.setdefault(span.top, []).append(span)
    sections: list[_Section] = []
    active: list[_Section] = []
    for index in range(min(starting, default=len(sheet.rows)), len(sheet.rows)):
        for span in starting.get(index, ()):
            ended = [old for old in active if old.span.shares_columns_with(span)]
            if any(span.top <= old.span.row for old in ended):
                continue  # the second of two rows of headings
            sections.append(_Section(span, _title(sheet, span)))
            for old in active:
                _drop_titles_of_next_tables(sheet, old, starting[index])
            active = [old for old in active if not old.span.shares_columns_with(span)]
            active = sorted([*active, sections[-1]], key=lambda section: section.span.left)
        for at, section in enumerate(active):
            end = active[at + 1].span.left if at + 1 < len(active) else None
            cells = _Cells(index, section.span.left if at else 0, end)
            if any(cell != "" for cell in sheet.rows[index][cells.left : end]):
                section.cells.append(cells)
    return sections


def _title(sheet: Table, span: HeadingSpan) -> str:
    """Return the single text that stands above a table's headings, if there is one."""
    for index in reversed(range(max(span.top - _MAX_TITLE_ROWS, 0), span.row)):
        texts = [*filled_texts(sheet.rows[index], max(span.left - 1, 0), span.right).values()]
        if len(texts) == 1:
            return texts[0]
        if texts and index < span.top:
            break
    return ""


def _drop_titles_of_next_tables(sheet: Table, section: _Section, spans: list[HeadingSpan]) -> None:
    while section.cells and (last := section.cells[-1]).row >= spans[0].top - _MAX_TITLE_ROWS:
        row = sheet.rows[last.row][: last.end]
        over = (filled_texts(row, max(span.left - 1, last.left), span.right) for span in spans)
        titles = {at: text for texts in over if len(texts) == 1 for at, text in texts.items()}
        # A machine of which only the name is known stays in its table.
        has_values = has_figure(row[last.left :]) or any(map(HOST_NAME.fullmatch, titles.values()))
        if has_values or titles != filled_texts(row, last.left):
            return
        section.cells.pop()


class _Cutter:
    """Makes tables of some cells of a sheet, with the merged ranges among them."""

    def __init__(self, sheet: Table) -> None:
        self.sheet = sheet
        self._merged: dict[int, list[tuple[int, tuple[int, int]]]] = {}
        for (row, place), end in sheet.merged:
            self._merged.setdefault(row, []).append((place, end))

    def table(self, cells: Sequence[_Cells], title: str = "") -> Table:
        sheet, indexes = self.sheet, [row for row, _, _ in cells]
        rows = [[*[""] * left, *sheet.rows[row][left:end]] for row, left, end in cells]
        merged = [
            ((at, place), (bisect_right(indexes, last) - 1, right))
            for at, row in enumerate(indexes)
            for place, (last, right) in self._merged.get(row, ())
        ]
        lines = [sheet.lines[row] for row in indexes]
        return replace(sheet, rows=rows, lines=lines, merged=merged, title=title)


def _joined(sections: list[_Section], cutter: _Cutter) -> list[_Section]:
    """Join each section to the table above it if it repeats the headings or only seems to have any.

    The pages of a list thus stay one table, whose totals and duplicates are recognised.
    """
    if len(sections) == 1:
        return sections
    joined: list[_Section] = []
    previous, previous_form = Layout("", 0, {}), None
    for section in sections:
        first = bisect_left(section.cells, section.span.row, key=lambda cells: cells.row)
        head = cutter.table(section.cells[: first + _HEAD_ROWS], section.title)
        is_below = bool(joined) and section.cells[0].row > joined[-1].cells[-1].row
        if is_below and not section.span.sized and _continues_list(head.rows[first:], previous):
            joined[-1].cells += section.cells
            continue
        layout = _layout(head)
        form = layout.kind, filled_texts(layout.headings), _has_memory_in_unstated_mb(head, layout)
        if is_below and form == previous_form:
            joined[-1].cells += section.cells[layout.row + 1 :]
        else:
            joined.append(section)
        previous, previous_form = layout, form
    return joined


def _continues_list(rows: Sequence[Sequence[Cell]], layout: Layout) -> bool:
    """Return whether a row of words is only a remark or a machine, below which a list goes on."""
    name, *sizes = _name_processors_and_memory(rows[0], layout)
    if is_name_heading(name) or any(
        is_known_heading(word) or interpret_heading(word).unit for word in sizes
    ):
        return False
    return any(_fits_columns(row, layout) for row in rows[1:])


def _layout(table: Table) -> Layout:
    return detect_table_layout(table) or best_effort_machine_layout(table)


def _has_memory_in_unstated_mb(table: Table, layout: Layout) -> bool:
    column = layout.columns.get("memory")
    if column is None or column.unit:
        return False
    cells = (filled_texts(row).get(column.place, "") for row in table.rows[layout.row + 1 :])
    numbers = [
        int(match[1]) for cell in cells if (match := re.fullmatch(r"(\d{1,15})(\.0)?", cell))
    ]
    return min(numbers, default=0) >= _MIN_MB


def _name_processors_and_memory(row: Sequence[Cell], layout: Layout) -> list[str]:
    texts = filled_texts(row)
    columns = (layout.columns.get(key) for key in ("name", "processors", "memory"))
    return [texts.get(column.place, "") if column else "" for column in columns]


def _fits_columns(row: Sequence[Cell], layout: Layout) -> bool:
    """Return whether a row has a name, processors and memory where a layout expects them."""
    name, processors, memory = _name_processors_and_memory(row, layout)
    is_name = bool(name) and not (has_figure([name]) or is_clear_size_heading(name))
    return is_name and is_processor_count(processors) and has_figure([memory])


def _tables_above_first_headings(top: Table, first: Table) -> Iterator[Table]:
    """Yield the rows above a sheet's first headings, under a copy of these if they fit them.

    Sorting a list together with its headings leaves machines there.
    """
    filled = [at for at, row in enumerate(top.rows) if len(filled_texts(row)) > 1]
    if not any(name_of_apparent_machine(top.rows[at], any_name=True) for at in filled):
        return
    layout, cutter = _layout(first), _Cutter(top)

    def fits(at: int) -> bool:
        return layout.kind == MACHINES and _fits_columns(top.rows[at], layout)

    def is_machine(at: int) -> bool:
        name = name_of_apparent_machine(top.rows[at], any_name=fits(at))
        is_one_word = " " not in name and not is_known_heading(name)
        return bool(name and (is_one_word or name_of_apparent_machine(top.rows[at])))

    start = next(filter(is_machine, filled), None)
    if start is None:
        return
    before = top.rows[start - 1] if start else []
    if len(filled_texts(before)) > 2 and not has_figure(before):  # headings of its own
        yield top
        return
    for fitting, group in groupby(filled, key=fits):
        if any(map(is_machine, indexes := [*group])):
            part = cutter.table([*map(_Cells, indexes)])
            rows, lines = [layout.headings, *part.rows], [part.lines[0], *part.lines]
            yield replace(part, rows=rows, lines=lines, merged=()) if fitting else part


def _corner(table: Table) -> str:
    """Return the first cell of a table below its titles, as a spreadsheet names it."""
    from xlsxwriter.utility import xl_col_to_name  # slow to import, and seldom needed here

    rows = ((line, filled_texts(row)) for line, row in zip(table.lines, table.rows, strict=True))
    line, texts = next((row for row in rows if len(row[1]) > 1), (table.lines[0], {0: ""}))
    place, line = (line - 1, table.turned[min(texts)]) if table.turned else (min(texts), line)
    return f"{xl_col_to_name(place)}{line}"
