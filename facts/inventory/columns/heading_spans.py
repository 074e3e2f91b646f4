"""Finds the headings of every list of machines or hosts in a sheet, wherever they stand."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from facts.inventory.cells.figures import NOTHING
from facts.inventory.cells.guest_systems import guest_system
from facts.inventory.columns.heading_fields import HOSTS, MACHINES, match_rank_by_field
from facts.inventory.columns.heading_rows import has_figure, is_clear_size_heading
from facts.inventory.columns.meanings import (
    MAX_HEADING,
    interpret_heading,
    mentions_processors_or_memory,
)
from facts.inventory.tables import Cell, Table
from facts.visible_text import normalise_for_comparison

_Texts = dict[int, str]
"""The filled cells of a row by their column, from left to right."""
_AFTER_MIGRATION = re.compile(r"target|after|to[ -]?be|future|[行改新更合]後|移行先|次期")
_WITH_UNIT = re.compile(r"\w ?[(（\[][MGT]i?B[)）\]]")
_COMPARED_ROWS = 5
_SIZES_WITHIN = 4
"""Without an empty column before it, a name begins a table only if the sizes follow so closely."""
HOST_NAME = re.compile(r"[A-Za-z][A-Za-z_.-]*[0-9][A-Za-z0-9_.-]*")


class HeadingSpan(NamedTuple):
    """The rows ``top`` to ``row`` hold headings in the columns ``left`` to ``right``, from 0.

    They are ``sized`` if they name processors or memory.
    """

    top: int
    row: int
    left: int
    right: int
    sized: bool = True

    def shares_columns_with(self, other: HeadingSpan) -> bool:
        """Return whether some column belongs to both."""
        return self.left <= other.right and other.left <= self.right


def filled_texts(row: Sequence[Cell], left: int = 0, right: int | None = None) -> _Texts:
    """Return the filled cells of a row, or of its columns ``left`` to ``right``, by column."""
    cells = enumerate(row[left : None if right is None else right + 1], left)
    return {place: text for place, cell in cells if (text := str(cell).strip())}


def is_known_heading(text: str) -> bool:
    """Return whether a text is the heading of a field, or consists of the words of headings."""
    meaning = interpret_heading(text)
    worded = meaning.are_all_words_known and meaning.kinds - {"first", "further"}
    return not has_figure([text]) and bool(worded or match_rank_by_field(MACHINES, text))


def is_name_heading(text: str) -> bool:
    """Return whether a heading may stand above the names of machines or of hosts."""
    return any("name" in match_rank_by_field(kind, text) for kind in (MACHINES, HOSTS))


def _has_gap_above(table: Table, index: int) -> bool:
    """Return whether a row is the first one, or follows an empty line or a title."""
    if index == 0 or table.lines[index] > table.lines[index - 1] + 1:
        return True
    above = table.rows[index - 1]
    return len(above) - above.count("") <= 1


def heading_spans(table: Table) -> Iterator[HeadingSpan]:
    """Yield the headings that name processors or memory, and any other headings below them."""
    # Each distinct text is looked at once, so that a long list costs little.
    distinct = [cell for cell in set[Cell]().union(*table.rows) if isinstance(cell, str)]
    with_unit = {*filter(_WITH_UNIT.search, distinct)}
    sized = [*_sized_spans(table, {*filter(_resource, distinct)})]
    yield from sized
    taken = {row for span in sized for row in (span.top, span.row, span.row + 1)}
    for index in range(min(taken, default=len(table.rows)), len(table.rows) - 1):
        may_begin = _has_gap_above(table, index) or not with_unit.isdisjoint(table.rows[index])
        if may_begin and index not in taken and _is_other_heading(table, index):
            texts = filled_texts(table.rows[index])
            yield HeadingSpan(index, index, min(texts), max(texts), sized=False)


def _is_other_heading(table: Table, index: int) -> bool:
    """Return whether a row of words heads a table, rather than being a machine or a remark."""
    if has_figure(table.rows[index]):
        return False
    texts, below = filled_texts(table.rows[index]), filled_texts(table.rows[index + 1])
    words = {
        at: text for at, text in texts.items() if normalise_for_comparison(text) not in NOTHING
    }
    if len(words) < 2 or any(guest_system(text) not in ("", "other") for text in words.values()):
        return False
    first = words[min(words)]
    heads_figures = has_figure([below[place] for place in words if place in below])
    return is_name_heading(first) or (heads_figures and not HOST_NAME.fullmatch(first))


def _sized_spans(table: Table, sizes: set[str]) -> Iterator[HeadingSpan]:
    for index, row in enumerate(table.rows):
        if sizes.isdisjoint(row):
            continue
        for stretch in _stretches_without_figures(filled_texts(row)):
            if not _is_heading(table, index, stretch):
                continue
            upper = _upper_headings(table, index, stretch)
            both = dict(sorted((upper | stretch).items()))
            names = {place: text for place, text in upper.items() if is_name_heading(text)}
            starts = _starts_of_tables(table, index, both | names)
            for left, end in pairwise([*starts, max(both) + 1]):
                right = max(place for place in range(left, end) if place in both)
                yield HeadingSpan(index - bool(upper), index, left, right)


def _resource(text: str) -> str:
    """Return ``processors`` or ``memory`` if a text is the heading of such a size."""
    if len(text) > MAX_HEADING or not mentions_processors_or_memory(text):
        return ""
    resource = interpret_heading(text).sized_resource
    return "" if resource == "disk" or re.match(r"\s*\d+\s*[^\d.)]", text) else resource


def runs_of_adjacent_cells(texts: _Texts) -> list[_Texts]:
    """Divide cells where an empty column stands between them."""
    groups = groupby(enumerate(texts), key=lambda entry: entry[1] - entry[0])
    return [{place: texts[place] for _, place in group} for _, group in groups]


def _stretches_without_figures(texts: _Texts) -> Iterator[_Texts]:
    """Yield the parts of a row that may be headings; a table beside them may have values there."""
    # Among values, a lone "Server" or "Core" is one of them.
    needed = 2 if has_figure([*texts.values()]) else 1
    for is_data, group in groupby(
        runs_of_adjacent_cells(texts), key=lambda run: has_figure([*run.values()])
    ):
        runs = [] if is_data else [*group]
        counts = (sum(map(_is_heading_cell, run.values())) for run in runs)
        known = [at for at, count in enumerate(counts) if count >= needed]
        if known:
            kept = runs[known[0] : known[-1] + 1]
            yield {place: text for run in kept for place, text in run.items()}


def _is_heading_cell(text: str) -> bool:
    return bool(_resource(text)) or is_known_heading(text)


def _is_heading(table: Table, index: int, texts: _Texts) -> bool:
    resources = {*map(_resource, texts.values())} - {""}
    if len(resources) > 1 and any(map(is_clear_size_heading, texts.values())):
        return True
    # "Server" and "Core" may also be values, so a single size needs further signs.
    return (
        bool(resources)
        and any(map(is_name_heading, texts.values()))
        and not has_figure(table.rows[index])
        and (_has_gap_above(table, index) or is_name_heading(texts[min(texts)]))
    )


def _upper_headings(table: Table, index: int, lower: _Texts) -> _Texts:
    """Return the cells of the row above if it is the first of two rows of headings."""
    if index == 0 or table.lines[index] > table.lines[index - 1] + 2:
        return {}
    runs = runs_of_adjacent_cells(filled_texts(table.rows[index - 1]))
    near = [run for run in runs if min(run) <= max(lower) and max(run) >= min(lower) - 1]
    upper = {place: text for run in near for place, text in run.items()}
    if has_figure([*upper.values()]) or not any(map(is_known_heading, upper.values())):
        return {}
    # A machine without sizes may have a known word among its values, but not as its name.
    names = [place for place, text in lower.items() if is_name_heading(text)]
    is_machine = any(
        re.search(r"\d", upper.get(place, "")) and not is_known_heading(upper[place])
        for place in names[:1]
    )
    return {} if is_machine else upper


def _starts_of_tables(table: Table, index: int, texts: _Texts) -> list[int]:
    """Return the first column of each table whose headings stand side by side in a row.

    Another table has a column of names of its own, and one of the same sizes again.
    """
    names = [place for place, text in texts.items() if is_name_heading(text)]
    sizes = {place: resource for place, text in texts.items() if (resource := _resource(text))}
    run_starts = {place: min(run) for run in runs_of_adjacent_cells(texts) for place in run}
    starts = [min(texts)]
    for at, name in enumerate(names[1:], 1):
        first = names[bisect_left(names, starts[-1])]
        start = run_starts[name]
        end = next((run_starts[other] for other in names[at:] if run_starts[other] > name), None)
        adjoins = start <= first
        if adjoins:
            start = name - (first - starts[-1])
            start = start if start > first and texts.get(start) == texts[starts[-1]] else name
        if adjoins and texts[name] != texts[first]:
            if "host" in match_rank_by_field(MACHINES, texts[name]):
                continue
            end = name + _SIZES_WITHIN
        before = {size for place, size in sizes.items() if starts[-1] <= place < start}
        after = {size for place, size in sizes.items() if start <= place < (end or place + 1)}
        repeats = len(before & after) > adjoins
        if repeats and not _describes_same_machines(table, index, first, name, start):
            starts.append(start)
    return starts


def _describes_same_machines(table: Table, index: int, first: int, second: int, left: int) -> bool:
    """Return whether the columns from ``left`` on continue the rows, as planned sizes do."""
    above = filled_texts(table.rows[index - 1], left, second + 1) if index else {}
    if any(_AFTER_MIGRATION.search(normalise_for_comparison(text)) for text in above.values()):
        return True
    rows = table.rows[index + 1 : index + 1 + _COMPARED_ROWS]
    pairs = [(row[first], row[second]) for row in rows if second < len(row) and row[second]]
    return 2 * sum(one == other for one, other in pairs) > len(pairs)
