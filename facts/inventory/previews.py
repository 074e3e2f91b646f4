"""Shows the user how a table was read: its first rows, its columns, and what was ignored."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from facts.inventory.columns.headings import (
    FIELDS,
    Layout,
)
from facts.inventory.columns.meanings import normalized_heading_and_unit
from facts.inventory.columns.measurement_columns import MORE_IOPS
from facts.inventory.model import (
    SizeQuestion,
    TablePreview,
)
from facts.inventory.readers.repeated_rows import ROW_NUMBER
from facts.inventory.readers.rows import Rows
from facts.inventory.tables import Cell, Table
from facts.visible_text import spell_out_invisible_characters

_PREVIEW_ROWS = 10
_MAX_PREVIEW_TEXT = 80
_MAX_IGNORED = 20


def table_preview(table: Table, layout: Layout) -> TablePreview:
    """Return the preview of a table with the columns that a layout reads."""
    below = table.rows[layout.row + 1 : layout.row + 1 + _PREVIEW_ROWS]
    width = max(map(len, (layout.headings, *below)))
    fields = (field for field in FIELDS if not (layout.numbered and field == "name"))
    assignable = {field: layout.columns[field] for field in fields if field in layout.columns}
    return TablePreview(
        key=table.file_and_sheet_name,
        columns=(
            *map(_cell_text_for_preview, layout.headings),
            *[""] * (width - len(layout.headings)),
        ),
        rows=tuple(tuple(map(_cell_text_for_preview, row)) for row in below),
        proposed={field: column.place for field, column in assignable.items()},
        file=table.file,
        sheet=table.tab,
        corner=table.corner,
        turned=bool(table.turned),
        disks=tuple(disk.place for disk in layout.disks),
        more_iops=tuple(
            column.place for field, column in layout.columns.items() if field.startswith(MORE_IOPS)
        ),
        questions=tuple(layout.questions),
        derived=layout.source_columns_of_derived_fields,
        notes=layout.columns["notes"].place if "notes" in layout.columns else None,
    )


def machine_list_preview(
    rows: Rows, unlikely: Sequence[SizeQuestion], also_read: Collection[int]
) -> TablePreview:
    """Return the preview of a list of machines, with one question at most for each column."""
    places = {question.place for question in unlikely}
    return replace(
        table_preview(rows.table, rows.layout),
        ignored=tuple(
            place for place in _indexes_of_ignored_columns(rows) if place not in also_read
        ),
        questions=tuple(asked for asked in rows.layout.questions if asked.place not in places),
        unlikely=tuple(unlikely),
    )


def _indexes_of_ignored_columns(rows: Rows) -> tuple[int, ...]:
    """Return the indexes of the columns that hold values but are not read.

    If there are many, as in a tool's export, return only those with a unit. Return none for
    RVTools.
    """
    layout = rows.layout
    used = {column.place for column in (*layout.columns.values(), *layout.disks)}
    used.update(question.place for question in layout.questions)
    places = [
        place
        for place, heading in enumerate(() if rows.from_rvtools else layout.headings)
        if place not in used
        and not ROW_NUMBER.fullmatch(normalized_heading_and_unit(heading).name)
        and any(place < len(row) and row[place] != "" for _, row in rows)
    ]
    if len(places) > _MAX_IGNORED:
        places = [
            place for place in places if normalized_heading_and_unit(layout.headings[place]).unit
        ]
    return tuple(places)


def _cell_text_for_preview(cell: Cell) -> str:
    text = f"{cell:.12g}" if isinstance(cell, float) else str(cell)
    return spell_out_invisible_characters(text[:_MAX_PREVIEW_TEXT])
