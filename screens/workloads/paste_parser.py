"""Parsing pasted spreadsheet rows or a list of names, and writing the table as CSV.

Nothing is dropped silently: an invalid line is kept with its problems, and an unknown column is
reported. No Streamlit here.
"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache

from facts.design import Design, same_name
from facts.made_up_names import spellings
from facts.migration.workbooks import replace_machine_with_vm
from facts.problems import Problem
from facts.question_bank import by_id
from facts.scalars import closest_spelling_match
from facts.visible_text import normalise_for_comparison
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from screens.session.design_edits import is_placeholder_workload
from screens.workloads.cells import COLUMNS, NAME, column_heading
from screens.workloads.rows import (
    IneffectiveAnswer,
    ParsedRows,
    TypedRow,
    read,
    workload_table_rows,
)

_SEPARATORS = "\t;,"
_FORMULA = re.compile(r"'*[=+\-@]")
"""The start of a cell that a spreadsheet could run as a formula, after any apostrophes."""


@dataclass(frozen=True)
class Line:
    """One row as it was written, and its cells; a quoted cell may span several lines.

    Lines count from 1. ``name`` is its workload, and ``what`` its outcome: ``new``, ``changed``,
    ``same`` or ``left`` (refused).
    """

    number: int
    text: str
    cells: tuple[str, ...]
    name: str = ""
    what: str = "left"
    problems: tuple[Problem, ...] = ()
    remarks: tuple[IneffectiveAnswer, ...] = ()


@dataclass(frozen=True)
class Pasted:
    """The result of parsing a pasted text.

    ``design`` has all valid lines applied. ``columns`` has an entry for each cell, empty if it is
    ignored: ``unknown`` lists unrecognised headings with the closest known one, ``twice`` repeated
    ones. ``replaced`` is the placeholder workload that the pasted ones replace.
    """

    design: Design
    columns: tuple[str, ...]
    lines: tuple[Line, ...]
    heading: str = ""
    unknown: tuple[tuple[str, str], ...] = ()
    twice: tuple[str, ...] = ()
    replaced: str = ""

    def count_lines_with_outcome(self, what: str) -> int:
        """Return the number of lines with this outcome."""
        return sum(line.what == what for line in self.lines)

    @property
    def text_of_refused_lines(self) -> str:
        """The refused lines under the heading line. This text stays in the paste field."""
        left = [line.text for line in self.lines if line.what == "left"]
        if left and self.heading:
            left.insert(0, self.heading)
        return "\n".join(left)


def read_text(text: str, design: Design, language: str) -> Pasted:
    """Read a pasted text against a design. A line whose name exists changes that workload."""
    text = text.removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")
    separator = _detect_separator(text)
    lines = [
        line
        for line in _split_into_lines_and_cells(text, separator)
        if any(map(str.strip, line.cells))
    ]
    header = lines.pop(0) if lines and _is_heading_line(lines[0].cells) else Line(0, "", ())
    columns = _column_ids_for_headings(header.cells) if header.cells else COLUMNS
    unknown, twice = _unknown_and_repeated_headings(header.cells, columns, language)
    alone = len(design.workloads) == 1 and is_placeholder_workload(design.workloads[0])
    placeholder = design.workloads[0].name if alone else ""
    base = replace(design, workloads=()) if placeholder else design
    checked = [_line_with_name_and_structure_problems(line, columns, language) for line in lines]
    changed, outcomes = _apply_valid_lines(checked, columns, base, language)
    if not changed.workloads:
        changed, placeholder = design, ""
    return Pasted(
        design=changed,
        columns=columns,
        lines=outcomes,
        heading=header.text,
        unknown=unknown,
        twice=twice,
        replaced=placeholder,
    )


def workloads_as_csv(design: Design, language: str, *, separator: str = ",") -> str:
    """Return all workloads with every given answer, as a text that ``read_text`` reads back."""
    given = {path for workload in design.workloads for path in workload.answers}
    others = [path for path in by_id("workload") if path in given and path not in COLUMNS]
    columns = (*COLUMNS, *others)
    table = [[column_heading(column, language) for column in columns]]
    table += [
        [row.origin, *row.cells.values()]
        for row in workload_table_rows(design, language, columns[1:])
    ]
    output = io.StringIO()
    # Quoting every cell keeps it whole in a spreadsheet that expects another separator.
    writer = csv.writer(output, delimiter=separator, quoting=csv.QUOTE_ALL, lineterminator="\n")
    writer.writerows(map(_with_apostrophe_before_formula, row) for row in table)
    return output.getvalue()


def _with_apostrophe_before_formula(text: str) -> str:
    return f"'{text}" if _FORMULA.match(text) else text


def _strip_apostrophe_before_formula(text: str) -> str:
    return text[1:] if text.startswith("'") and _FORMULA.match(text) else text


def _detect_separator(text: str) -> str:
    """Return the separator that the headings, or else all lines, contain; a tab by default.

    Names may contain commas, so a list in which only some lines have a comma is not a table.
    """
    filled_lines = [line for line in text.split("\n") if line.strip()]
    for separator in _SEPARATORS:
        if not filled_lines or separator not in filled_lines[0]:
            continue
        first = next(_split_into_lines_and_cells(filled_lines[0], separator)).cells
        if _is_heading_line(first) or all(separator in line for line in filled_lines):
            return separator
    return "\t"


def _split_into_lines_and_cells(text: str, separator: str) -> Iterator[Line]:
    """Yield the lines and their cells; a quoted cell may contain separators and line breaks.

    A line with a stray quotation mark is refused by itself, so that it swallows no other line.
    """
    lines, start = text.split("\n"), 0
    while start < len(lines):
        rest = (lines[index] + "\n" for index in range(start, len(lines)))
        reader = csv.reader(rest, delimiter=separator, skipinitialspace=True, strict=True)
        try:
            cells = tuple(map(_strip_apostrophe_before_formula, next(reader)))
        except csv.Error:
            problem = Problem("quotation", start + 1, 1)
            yield Line(start + 1, lines[start], (lines[start],), problems=(problem,))
            start += 1
        else:
            yield Line(start + 1, "\n".join(lines[start : start + reader.line_num]), cells)
            start += reader.line_num


def _is_heading_line(cells: Sequence[str]) -> bool:
    """Return whether at least half of the non-empty cells are known headings."""
    used = [cell for cell in cells if cell.strip()]
    known = [cell for cell in used if _column_id_for_heading(cell)]
    return bool(known) and 2 * len(known) >= len(used)


def _column_ids_for_headings(cells: Sequence[str]) -> tuple[str, ...]:
    """Return the column id of each heading; an empty string if it is unknown or repeated."""
    columns: list[str] = []
    for cell in cells:
        columns.append(
            "" if _column_id_for_heading(cell) in columns else _column_id_for_heading(cell)
        )
    return tuple(columns)


def _unknown_and_repeated_headings(
    cells: Sequence[str], columns: Sequence[str], language: str
) -> tuple[tuple[tuple[str, str], ...], tuple[str, ...]]:
    """Return the unknown headings, each with the closest known one, and the repeated headings."""
    ignored = [
        cell for position, cell in enumerate(cells) if cell.strip() and not columns[position]
    ]
    unknown = tuple(
        (cell, _closest_heading_if_column_is_absent(cell, columns, language))
        for cell in ignored
        if not _column_id_for_heading(cell)
    )
    return unknown, tuple(cell for cell in ignored if _column_id_for_heading(cell))


def _column_id_for_heading(cell: str) -> str:
    """Return the id of the column that a heading names, or an empty string."""
    return column_ids_by_heading_spelling().get(
        normalise_for_comparison(replace_machine_with_vm(cell)), ""
    )


def _closest_heading_if_column_is_absent(cell: str, columns: Sequence[str], language: str) -> str:
    """Return the closest known heading, or an empty string if its column is already present."""
    column = _column_id_for_heading(
        closest_spelling_match(
            normalise_for_comparison(cell), list(column_ids_by_heading_spelling())
        )
    )
    return column_heading(column, language) if column and column not in columns else ""


@cache
def column_ids_by_heading_spelling() -> Mapping[str, str]:
    """Return the column ids by each normalised heading: short name, label, title, id, synonym."""
    known: dict[str, str] = {}
    for column in (NAME, *by_id("workload")):
        question = by_id("workload").get(column)
        also = wording_catalogue().get(f"screens.workloads.also.column.{column}", {})
        for language in LANGUAGES:
            texts = [column, column_heading(column, language), *also.get(language, "").split("|")]
            if question is not None:
                texts += [
                    question.label[language],
                    question.title[language],
                    *question.former_names,
                ]
            for text in filter(None, texts):
                if known.setdefault(normalise_for_comparison(text), column) != column:
                    raise ValueError(
                        f"{text} heads {known[normalise_for_comparison(text)]} and {column}"
                    )
    return known


def _line_with_name_and_structure_problems(
    line: Line, columns: Sequence[str], language: str
) -> Line:
    """Return the line with its name and its structural problems: too many cells, or no name."""
    if line.problems:
        return line
    problems = []
    beyond = [cell for cell in line.cells[len(columns) :] if cell.strip()]
    if beyond:
        problems.append(Problem("more-cells", line.number, 1, str(len(columns)), beyond[0]))
    name = dict(zip(columns, line.cells, strict=False)).get(NAME, "").strip()
    if not name:
        path = column_heading(NAME, language)
        problems.append(Problem("missing-name", line.number, 1, path))
    return replace(line, name=name, problems=tuple(problems))


def _apply_valid_lines(
    lines: Sequence[Line], columns: Sequence[str], design: Design, language: str
) -> tuple[Design, tuple[Line, ...]]:
    """Return the design with all valid lines applied, and the lines with their outcomes."""
    first: dict[str, int] = {}
    names = {key: each.name for each in design.workloads for key in spellings(each.name)}
    lines = [replace(line, name=names.get(same_name(line.name), line.name)) for line in lines]
    marked = list(lines)
    for number, line in enumerate(lines):
        twin = lines[first.setdefault(same_name(line.name), number)] if line.name else line
        if twin is not line:
            problem = Problem("name-twice", line.number, 1, str(twin.number), line.name)
            marked[number] = replace(line, problems=(*line.problems, problem))
    while True:  # refusing a line also refuses the lines that depend on it
        reading, row_numbers = _parse_table_with_lines_merged_in(marked, columns, design, language)
        marked = [
            _line_with_problems_and_remarks_of_row(line, reading, row_numbers.get(number))
            for number, line in enumerate(marked)
        ]
        if not any(marked[number].problems for number in row_numbers):
            return reading.design, tuple(
                _line_marked_new_changed_or_same(line, design, reading) for line in marked
            )


def _parse_table_with_lines_merged_in(
    lines: Sequence[Line], columns: Sequence[str], design: Design, language: str
) -> tuple[ParsedRows, dict[int, int]]:
    """Write the valid lines into the design's workload table and parse it.

    Return the result, and the row number of each line.
    """
    table = list(workload_table_rows(design, language, (NAME,)))
    row_of = {same_name(row.origin): number for number, row in enumerate(table)}
    row_numbers: dict[int, int] = {}
    for number, line in enumerate(lines):
        if line.problems:
            continue
        pairs = zip(columns, line.cells, strict=False)
        cells = {column: cell.strip() for column, cell in pairs if column and cell.strip()}
        position = row_of.get(same_name(line.name))
        if position is None:
            position = len(table)
            table.append(TypedRow(cells))
        else:
            table[position] = replace(table[position], cells={**cells, **table[position].cells})
        row_numbers[number] = position
    return read(table, design, language), row_numbers


def _line_with_problems_and_remarks_of_row(
    line: Line, reading: ParsedRows, row: int | None
) -> Line:
    if row is None:
        return line
    problems = (
        replace(refusal.problem, line=line.number)
        for refusal in reading.refused
        if refusal.row == row
    )
    remarks = tuple(remark for remark in reading.remarks if remark.row == row)
    return replace(line, problems=(*line.problems, *problems), remarks=remarks)


def _line_marked_new_changed_or_same(line: Line, before: Design, after: ParsedRows) -> Line:
    """Return the line with its outcome. A line with problems stays refused."""
    if line.problems:
        return line
    try:
        old = before.workload(line.name)
    except KeyError:
        return replace(line, what="new")
    same = old == after.design.workload(line.name)
    return replace(line, name=old.name, what="same" if same else "changed")
