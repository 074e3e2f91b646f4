"""A filled hearing workbook becomes the text of a design file, whose loader finds what is wrong.

Each line of that text remembers its cell, so that every problem is told where it can be cured.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from documents.handover.hearing_words import (
    FIRST_ANSWER,
    MACHINES,
    MARK,
    NAME,
    ONE_END,
    OTHER_END,
    file_words,
)
from documents.handover.spreadsheet import cell_address, typed
from facts.design import SCHEMA, Design, same_name
from facts.design_file import parse
from facts.inventory.tables import Table, tables
from facts.machines import HEADING
from facts.question_bank import ENTITIES, by_id
from knowledge.explanation import problem_text
from knowledge.text.catalogue import phrase

_LISTS = {"site": "sites", "link": "links", "workload": "workloads"}
_NOT_PLAIN = re.compile("[\x7f-\xa0\u2028\u2029\ufeff\ufffe\uffff]")

Place = tuple[str, str]
"""A sheet and a cell."""


@dataclass(frozen=True)
class Heard:
    """The design that a workbook says, or the lines that tell what is wrong with it."""

    design: Design | None
    problems: tuple[str, ...] = ()
    answers: int = 0


@dataclass
class _Column:
    """What is said of one site, connection or workload, each cell with its place."""

    cells: dict[str, tuple[str, Place]] = field(default_factory=dict)
    machines: list[tuple[str, Place]] = field(default_factory=list)


def heard(name: str, content: bytes, language: str) -> Heard | None:
    """What a file says if it is a hearing workbook; None for any other."""
    found = tables(name, content)
    first = next(found, None)
    if not isinstance(first, Table) or not _marked(first):
        return None
    sheets = [first, *(one for one in found if isinstance(one, Table))]
    return _Reading(name, language).read([one for one in sheets if _marked(one)])


def _marked(table: Table) -> str:
    """What a sheet of the workbook is about; empty for any other."""
    corner = str(table.rows[0][0]) if table.rows and table.rows[0] else ""
    return corner.removeprefix(MARK).strip() if corner.startswith(MARK) else ""


class _Reading:
    def __init__(self, name: str, language: str) -> None:
        self.name, self.language = name, language
        self.columns: dict[str, dict[int, _Column]] = {entity: {} for entity in ENTITIES}
        self.asked_at: dict[tuple[str, int, str], Place] = {}
        self.lines: list[str] = []
        self.places: list[Place] = []
        self.owners: list[tuple[str, int]] = []

    def read(self, sheets: Sequence[Table]) -> Heard:
        for sheet in sheets:
            if _marked(sheet) in ENTITIES:
                self._sheet(sheet, _marked(sheet))
        wrong = [
            one for sheet in sheets if _marked(sheet) == MACHINES for one in self._machines(sheet)
        ]
        self._written()
        loaded = parse("\n".join(self.lines) + "\n")
        for one in loaded.problems:
            row = min(one.line, len(self.places)) - 1
            place = self.asked_at.get((*self.owners[row], one.expected), self.places[row])
            wrong.append(self._problem(place, problem_text(one, self.language)))
        answers = sum(len(one.cells) for some in self.columns.values() for one in some.values())
        return Heard(None if wrong else loaded.design, tuple(dict.fromkeys(wrong)), answers)

    def _problem(self, place: Place, text: str) -> str:
        sheet, cell = place
        said = {"file": self.name, "sheet": sheet, "cell": cell, "text": text}
        return phrase("handover.hearing.problem", self.language, **said)

    def _sheet(self, sheet: Table, entity: str) -> None:
        """Every answer of a sheet, by its column and by what the hidden column says it is."""
        bank = by_id(entity)
        for line, row in zip(sheet.lines, sheet.rows, strict=True):
            key = str(row[0])
            if key not in bank and key not in (NAME, ONE_END, OTHER_END):
                continue
            for place, cell in enumerate(row[FIRST_ANSWER:], FIRST_ANSWER):
                where = (sheet.tab, cell_address(line - 1, place))
                self.asked_at[entity, place, key] = where
                said = typed(cell)
                if said.strip():
                    column = self.columns[entity].setdefault(place, _Column())
                    column.cells[key] = (said, where)

    def _machines(self, sheet: Table) -> Iterator[str]:
        """Lines of the tables of machines; tells of those whose workload is not there."""
        workloads = {
            same_name(one.cells[NAME][0]): one
            for one in self.columns["workload"].values()
            if NAME in one.cells
        }
        for line, row in zip(sheet.lines[3:], sheet.rows[3:], strict=True):
            cells = [typed(cell) for cell in row[1:6]]
            if not any(cell.strip() for cell in cells):
                continue
            place = (sheet.tab, cell_address(line - 1, 1))
            owner = workloads.get(same_name(cells[0]))
            if owner is None:
                said = phrase("handover.hearing.no-such-workload", self.language, name=cells[0])
                yield self._problem(place, said)
                continue
            quoted = ",".join('"{}"'.format(cell.replace('"', '""')) for cell in cells[1:])
            owner.machines.append((quoted, place))

    # --- the text of the design file ---

    def _written(self) -> None:
        nowhere = ("", "A1")
        self._line(0, f"schema: {SCHEMA}", nowhere, ("design", 0))
        for place, column in self.columns["design"].items():
            self._answers(0, "design", place, column)
        for entity, key in _LISTS.items():
            columns = self.columns[entity]
            if columns:
                self._line(0, f"{key}:", nowhere, (entity, 0))
            for place, column in sorted(columns.items()):
                first = next(iter(column.cells.values()))[1]
                self._line(1, "-", self.asked_at.get((entity, place, NAME), first), (entity, place))
                self._answers(2, entity, place, column)

    def _answers(self, depth: int, entity: str, column: int, said: _Column) -> None:
        bank = by_id(entity)
        owner = (entity, column)
        if NAME in said.cells:
            text, place = said.cells[NAME]
            self._line(depth, f"name: {_quoted(text)}", place, owner)
        ends = [said.cells[end] for end in (ONE_END, OTHER_END) if end in said.cells]
        if ends:
            names = ", ".join(_quoted(text) for text, _ in ends)
            self._line(depth, f"between: [{names}]", ends[0][1], owner)
        tree: dict[str, Any] = {}
        for key in bank:
            if key in said.cells:
                *groups, last = key.split(".")
                branch = tree
                for group in groups:
                    branch = branch.setdefault(group, {})
                text, place = said.cells[key]
                branch[last] = (self._answer(entity, key, text), place)
        self._branch(depth, tree, owner)
        if said.machines:
            self._machine_table(depth, said.machines, owner)

    def _machine_table(
        self, depth: int, machines: Sequence[tuple[str, Place]], owner: tuple[str, int]
    ) -> None:
        """A block in which each machine has its line, unless a name would break it."""
        table = [(HEADING, machines[0][1]), *machines]
        whole = "\n".join(text for text, _ in table)
        if _NOT_PLAIN.search(whole):
            self._line(depth, f"machines: {_quoted(whole)}", machines[0][1], owner)
            return
        self._line(depth, "machines: |", machines[0][1], owner)
        for text, place in table:
            self._line(depth + 1, text, place, owner)

    def _answer(self, entity: str, key: str, text: str) -> str:
        """A name of a site stays one, even if it is also a word of the question."""
        question = by_id(entity)[key]
        sites = {
            same_name(one.cells[NAME][0])
            for one in self.columns["site"].values()
            if NAME in one.cells
        }
        if question.kind == "site" and same_name(text) in sites:
            return text
        return file_words(question, text)

    def _branch(self, depth: int, tree: Mapping[str, Any], owner: tuple[str, int]) -> None:
        for key, value in tree.items():
            if isinstance(value, dict):
                self._line(depth, f"{key}:", self.places[-1], owner)
                self._branch(depth + 1, value, owner)
            else:
                text, place = value
                self._line(depth, f"{key}: {_quoted(text)}", place, owner)

    def _line(self, depth: int, text: str, place: Place, owner: tuple[str, int]) -> None:
        self.lines.append("  " * depth + text)
        self.places.append(place)
        self.owners.append(owner)


def _quoted(text: str) -> str:
    """A text in quotes as YAML reads it back."""
    return _NOT_PLAIN.sub(
        lambda found: f"\\u{ord(found[0]):04x}", json.dumps(text, ensure_ascii=False)
    )
