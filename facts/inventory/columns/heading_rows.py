"""Finds the rows of a table that may hold its headings, and joins headings that take two rows."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import zip_longest

from facts.inventory.columns.heading_fields import (
    MACHINES,
    match_headings_to_fields,
    match_rank_by_field,
)
from facts.inventory.columns.meanings import (
    MAX_HEADING,
    interpret_heading,
    mentions_processors_or_memory,
)
from facts.inventory.columns.measurement_columns import (
    is_load_or_iops_heading,
    measurement_kind_of_heading,
)
from facts.inventory.tables import Cell, Table
from facts.visible_text import normalise_for_comparison

NO_HEADING = -1
TOP_ROWS = 30
"""Rows among which the headings are looked for: titles may stand above them."""
_MIN_TEXT_SHARE = 0.6
"""The share of headings that must be text; a custom attribute may be called 2024."""
_FIGURE = re.compile(r"\d[\d.,\s]*([kmgt]i?b?|v?cpus?|cores?|コア)?")
_YEAR = re.compile(r"20[123]\d(\.0)?")


def has_numeric_cell(row: Sequence[Cell]) -> bool:
    """Whether some cell is a number, with or without a unit."""
    return any(_FIGURE.fullmatch(normalise_for_comparison(str(cell)[:MAX_HEADING])) for cell in row)


def has_figure(row: Sequence[Cell]) -> bool:
    """Whether some cell is a number other than a year, which may be a heading."""
    return any(has_numeric_cell([cell]) and not _YEAR.fullmatch(str(cell)) for cell in row if cell)


def guess_heading_row_by_width(table: Table) -> int:
    """Return the index of the widest row above the first wide row with numbers, or NO_HEADING."""
    widths = [sum(cell != "" for cell in row) for row in table.rows[:TOP_ROWS]]
    wide = [row for row, width in enumerate(widths) if 2 * width > max(widths)]
    first = next((row for row in wide if has_numeric_cell(table.rows[row])), len(widths))
    return max((row for row in wide if row < first), key=widths.__getitem__, default=NO_HEADING)


def possible_heading_rows(table: Table) -> Iterator[tuple[int, list[str]]]:
    """Yield each row that could hold the headings, alone and joined with the row above."""
    above: list[str] = []
    for row, cells in enumerate(table.rows[:TOP_ROWS]):
        texts = [str(cell).strip() for cell in cells]
        is_text = sum(isinstance(cell, str) for cell in cells) >= _MIN_TEXT_SHARE * len(cells)
        if is_text and (not has_figure(cells) or any(map(_may_be_heading, texts))):
            yield row, texts
            if (
                any(above)
                and not has_numeric_cell(cells)
                and not has_figure(above)
                and not _has_machine_name_under_name_heading(above, texts)
            ):
                yield row, [*_join_two_heading_rows(above, texts)]
        above = texts


def _may_be_heading(text: str) -> bool:
    return bool(match_rank_by_field(MACHINES, text)) or mentions_processors_or_memory(text)


def _has_machine_name_under_name_heading(above: Sequence[str], below: Sequence[str]) -> bool:
    name = match_headings_to_fields(MACHINES, above).get("name")
    text = below[name.place] if name and name.place < len(below) else ""
    return bool(text) and not (match_rank_by_field(MACHINES, text) or is_clear_size_heading(text))


def _join_two_heading_rows(above: Sequence[str], below: Sequence[str]) -> Iterator[str]:
    """Yield the headings of two rows as one.

    An upper heading spans the empty cells to its right.
    """
    group = ""
    for upper, lower in zip_longest(above, below, fillvalue=""):
        group = upper or (group if lower else "")
        both = f"{group} {lower}".strip()
        # "Used" below "Memory" is not used disk space
        qualifies = interpret_heading(group).sized_resource and interpret_heading(
            lower
        ).has_word_kind("use", "no_size")
        # nor is "Average" below "Memory %"
        qualifies = bool(
            qualifies
            or (
                interpret_heading(group).has_word_kind("no_size")
                and measurement_kind_of_heading(lower)
            )
        )
        planned = interpret_heading(group).has_word_kind("planned") and lower != upper
        known = (
            planned
            or is_clear_size_heading(both)
            or (is_load_or_iops_heading(both) and not match_rank_by_field(MACHINES, lower))
        )
        if (
            known
            or (qualifies and not match_rank_by_field(MACHINES, lower))
            or match_rank_by_field(MACHINES, both)
        ):
            yield both
        else:
            yield lower or upper


def is_clear_size_heading(heading: str) -> bool:
    """Whether a heading clearly names processors, memory or disks."""
    return (
        bool(interpret_heading(heading).sized_resource)
        and interpret_heading(heading).are_all_words_known
    )
