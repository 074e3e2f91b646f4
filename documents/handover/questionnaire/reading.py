"""Converts a filled questionnaire to a design. Each filled cell is used or reported."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import filterfalse

from documents.handover.questionnaire.join import SubjectColumns, Subjects
from documents.handover.questionnaire.layout import (
    AnswerCell,
    AnswerColumn,
    Messages,
    WorkbookLayout,
)
from documents.handover.questionnaire.own_findings import findings_from_rows
from documents.handover.questionnaire.values import (
    read_cell,
    to_design_file_spelling,
    to_number_in_unit_of_key,
)
from documents.handover.questionnaire.words import (
    AT_LEAST,
    LEFT_OUT_COLUMNS,
    MACHINE_FIGURES,
    MARK,
    NAME,
    ONE_END,
    OTHER_END,
    PLANNED,
    answer_cell_text,
    choice_values_by_label,
)
from documents.handover.workbooks.filled_workbook import (
    UnreadableWorkbook,
    read_sheets,
    workbook_xml_contains,
)
from facts import dependencies, generated_names, tiers
from facts.answer_text import kind_of_number
from facts.design import Design, Entity, Link
from facts.design_builder import MAX_SITES, MAX_WORKLOADS
from facts.files import sizes
from facts.hosts.larger import CORES, MEMORY, problem_if_larger_hosts_contradict
from facts.hosts.memory import FOR_MACHINES, problem_if_vm_memory_exceeds_host
from facts.name_marks import with_names_marked_as_stored
from facts.planned.passed import without_reached_plans
from facts.planned.values import Owner, is_known_value, with_planned_values_added
from facts.problems import Problem
from facts.question_bank import UNKNOWN, Question, Value, by_id
from facts.scalars import MAX_TEXT_LENGTH, ScalarProblem, join_first_words_for_message
from facts.sections.left_out import LeftOut, left_out_machine_from_cells
from facts.sections.machines import MAX_MACHINES, Machine, MachineProblem, machine_from_cells
from facts.sections.own_words import CustomerInput
from facts.visible_text import excerpt_for_message
from knowledge.briefing.grouping import group_by_key
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.explanation import problem_text

_COPY_SITE = "second_copy.site"


@dataclass(frozen=True)
class QuestionnaireImport:
    """The result of an import: a design with warnings about cells, or no design and the reasons."""

    design: Design | None
    problems: tuple[str, ...] = ()
    answers: int = 0


def read_questionnaire(name: str, content: bytes, language: str) -> QuestionnaireImport | None:
    """Import a questionnaire; return None if the file is not a questionnaire."""
    if not workbook_xml_contains(content, MARK):
        return None
    try:
        sheets = read_sheets(name, content)
    except UnreadableWorkbook as error:
        return QuestionnaireImport(None, (error.message_with_file_name(name, language),))
    messages = Messages(name, language)
    layout = WorkbookLayout(sheets, messages)
    return _Reader(layout, messages).import_design() if layout.recognized else None


def _with_open_plans(
    entity: str, owner: Owner, plans: dict[str, Value], columns: Sequence[AnswerColumn]
) -> Owner:
    """Return a site, link or workload with its plans, but no improvement that it has reached."""
    improvements = {
        key: value
        for key, value in plans.items()
        for column in columns
        if (entry := column.entry_for_row_key(AT_LEAST + key))
        if entry.text in (answer_cell_text(by_id(entity)[key], value, each) for each in LANGUAGES)
    }
    return without_reached_plans(with_planned_values_added(owner, plans), improvements)


class _Reader:
    def __init__(self, layout: WorkbookLayout, messages: Messages) -> None:
        self.layout, self.messages = layout, messages
        self.sites = Subjects("site", layout.columns["site"], messages)
        self.workloads = Subjects("workload", layout.columns["workload"], messages)
        self.site_names = [subject.name.text for subject in self.sites.by_name.values()]
        self.answer_count = len(self.sites.by_name) + len(self.workloads.by_name)

    def import_design(self) -> QuestionnaireImport:
        if refusals := tuple(self._messages_for_exceeded_size_limits()):
            return QuestionnaireImport(None, refusals)
        answers = self._read_answers("design", self.layout.columns["design"])
        sites = [self._read_site(subject) for subject in self.sites.by_name.values()]
        if self.workloads.by_name and not sites:
            name = by_id("site")["role"].words["main"][self.messages.language]
            sites.append(Entity(name, self._read_answers("site", ())))
        machines = self._read_machines_by_workload()
        workloads = tuple(
            self._read_workload(subject, sites[0].name, machines[subject])
            for subject in self.workloads.by_name.values()
        )
        workloads = tuple(self._workloads_without_invalid_dependencies(workloads))
        design = tiers.add_tiers_named_but_undefined(
            Design(answers, tuple(sites), self._read_links(), workloads)
        )
        design = replace(design, left_out=tuple(self._read_machines_left_out_of_design()))
        words = CustomerInput(findings=findings_from_rows(self.layout.findings, self.messages))
        design = with_names_marked_as_stored(replace(design, own_words=words), {})
        return QuestionnaireImport(
            design, tuple(dict.fromkeys(self.messages.lines)), self.answer_count
        )

    def _messages_for_exceeded_size_limits(self) -> Iterator[str]:
        named = Counter(
            _has_reason_for_leaving_out(row) for row in self.layout.machines if row[NAME].text
        )
        machine_count = max(named.values(), default=0)
        for sheet, count, limit in (
            ("customer.site", len(self.sites.by_name), MAX_SITES),
            ("customer.workload", len(self.workloads.by_name), MAX_WORKLOADS),
            ("machines", machine_count, MAX_MACHINES),
        ):
            if count > limit:
                place = {
                    "file": self.messages.file,
                    "sheet": self.messages.text(f"handover.hearing.{sheet}"),
                }
                yield self.messages.text(
                    "handover.hearing.too-many", **place, n=f"{count:,}", limit=f"{limit:,}"
                )

    def _read_site(self, subject: SubjectColumns) -> Entity:
        """Return a site, without the host sizes that contradict its other answers."""
        answers = self._read_answers("site", subject.columns)
        plans = self._read_planned_values("site", subject.columns)

        def site() -> Entity:
            return _with_open_plans(
                "site", Entity(subject.name.text, answers), plans, subject.columns
            )

        today = Entity(subject.name.text, answers)
        suspects = [(plans, PLANNED + FOR_MACHINES), (answers, FOR_MACHINES)]
        for values, key in (
            reversed(suspects) if problem_if_vm_memory_exceeds_host(today) else suspects
        ):
            if FOR_MACHINES in values and (problem := problem_if_vm_memory_exceeds_host(site())):
                del values[FOR_MACHINES]
                self.answer_count -= 1
                entries = (column.entry_for_row_key(key) for column in subject.columns)
                self.messages.report_cells(
                    filter(None, entries), problem.code, most=problem.expected
                )
        if problem_if_larger_hosts_contradict(site()):
            sizes = [key for key in (CORES, MEMORY) if answers.pop(key, None)]
            self.answer_count -= len(sizes)
            entries = (column.entry_for_row_key(key) for key in sizes for column in subject.columns)
            self.messages.report_cells(filter(None, entries), "larger-hosts")
        return site()

    def _read_workload(
        self, subject: SubjectColumns, first_site: str, machines: list[Machine]
    ) -> Entity:
        answers = self._read_answers("workload", subject.columns)
        if "site" not in answers:
            answers = {"site": first_site, **answers}
            if len(self.site_names) != 1:
                entry = subject.columns[0].entry_for_row_key("site") or subject.name
                names = {
                    "name": excerpt_for_message(subject.name.text),
                    "site": excerpt_for_message(first_site),
                }
                self.messages.report_cells([entry], "site-assumed", **names)
        plans = self._read_planned_values("workload", subject.columns)
        for values, key in ((answers, _COPY_SITE), (plans, PLANNED + _COPY_SITE)):
            if values.get(_COPY_SITE) == answers["site"]:
                del values[_COPY_SITE]
                self.answer_count -= 1
                entries = (column.entry_for_row_key(key) for column in subject.columns)
                self.messages.report_cells(filter(None, entries), "copy-at-own-site")
        workload = Entity(subject.name.text, answers, tuple(machines))
        return generated_names.mark_name_if_it_looks_generated(
            _with_open_plans("workload", workload, plans, subject.columns)
        )

    def _workloads_without_invalid_dependencies(
        self, workloads: tuple[Entity, ...]
    ) -> Iterator[Entity]:
        """Yield the workloads with unknown and cyclic dependencies removed and reported.

        A design file with such dependencies would be refused.
        """
        key = dependencies.QUESTION
        providers, faults = dependencies.resolve_dependencies(workloads)
        subjects = {subject.name.text: subject for subject in self.workloads.by_name.values()}
        for fault in faults:
            entries = (column.entry_for_row_key(key) for column in subjects[fault.workload].columns)
            problem = "cycle" if fault.code == dependencies.CYCLE else "no-such-provider"
            self.messages.report_cells(
                filter(None, entries), problem, names=excerpt_for_message(fault.names)
            )
        faulty = {fault.workload for fault in faults}
        for workload in workloads:
            answers = dict(workload.answers)
            if workload.name in faulty:
                answers[key] = dependencies.join_depends_on_names(providers[workload.name])
                if not answers[key]:
                    del answers[key]
            yield replace(workload, answers=answers)

    def _read_links(self) -> tuple[Link, ...]:
        groups: dict[frozenset[str], tuple[list[str], list[AnswerColumn]]] = {}
        for column in self.layout.columns["link"]:
            entries = filter(
                None, (column.entry_for_row_key(ONE_END), column.entry_for_row_key(OTHER_END))
            )
            ends = [
                site.name.text
                for entry in entries
                if (site := self.sites.find_by_current_or_original_name(entry.text_unless_broken))
            ]
            if len(set(ends)) == 2:
                groups.setdefault(frozenset(ends), (ends, []))[1].append(column)
                self.answer_count += 2
            else:
                self.messages.report_cells(column.filled_entries(), "link-ends")
        return tuple(
            _with_open_plans(
                "link",
                Link((ends[0], ends[1]), self._read_answers("link", columns)),
                self._read_planned_values("link", columns),
                columns,
            )
            for ends, columns in groups.values()
        )

    def _read_answers(self, entity: str, columns: Iterable[AnswerColumn]) -> dict[str, Value]:
        filled = defaultdict(list)
        for column in columns:
            for key, entry in column.entries:
                if entry.text:
                    filled[key].append(entry)
        if len({entry.text for entry in filled[NAME]}) > 1:
            self.messages.report_cells(
                filled[NAME][1:], "stray", found=excerpt_for_message(filled[NAME][1].text)
            )
        answers = {}
        for key, question in by_id(entity).items():
            values = {self._read_answer_or_report(question, entry) for entry in filled[key]}
            if len(values) > 1:
                self.messages.report_cells(filled[key], "conflict")
            if len(values) == 1 and (value := values.pop()) is not None:
                answers[key] = value
                self.answer_count += 1
            elif question.may_be_unknown and (filled[key] or question.required):
                # Not the default: an unreadable requirement must not pass for none.
                answers[key] = UNKNOWN
        return answers

    def _read_planned_values(
        self, entity: str, columns: Iterable[AnswerColumn]
    ) -> dict[str, Value]:
        """Return the planned values. An unreadable one is left out, so today's value is judged."""
        filled = group_by_key(
            (key.removeprefix(PLANNED), entry)
            for column in columns
            for key, entry in column.entries
            if key.startswith(PLANNED) and entry.text
        )
        plans = {}
        for key, entries in filled.items():
            value, *others = {
                self._read_answer_or_report(by_id(entity)[key], entry) for entry in entries
            }
            if others:
                self.messages.report_cells(entries, "conflict")
            elif value is not None and not is_known_value(value):
                self.messages.report_cells(entries, "planned-without-value")
            elif value is not None:
                plans[key] = value
                self.answer_count += 1
        return plans

    def _read_answer_or_report(self, question: Question, entry: AnswerCell) -> Value | None:
        """Return the answer in a cell. If it cannot be read, report that and return None."""
        if not entry.text_unless_broken:
            self.messages.report_cells([entry], "broken", found=excerpt_for_message(entry.text))
            return None
        try:
            return self._parse_answer(question, entry)
        except ScalarProblem as problem:
            if question.kind == "count" and problem.code in sizes.CAUSES:
                cause = Problem(problem.code, expected=problem.expected, nearest=problem.nearest)
                self._report_as_for_a_file("not-used", cause, question, entry)
                return None
            language = self.messages.language
            sites = self.site_names if question.kind == "site" else ()
            kind = {"site": "word", "count": kind_of_number(question)}.get(question.kind)
            expected = self.messages.text(
                f"handover.hearing.expected.{kind or question.kind}",
                choices=join_first_words_for_message(
                    (*sites, *choice_values_by_label(question, language))
                )
                or "-",
                least=f"{question.smallest:,}",
                most=f"{question.most:,}",
                longest=MAX_TEXT_LENGTH,
            )
            if problem.code in ("cluster-plan", "group-sizes", "host-catalogue"):
                expected = problem.expected
            if problem.code == "minutes-or-months":
                key = f"handover.hearing.expected.{problem.code}"
                expected = self.messages.text(key, number=problem.expected)
            values = {"label": question.label[language], "found": excerpt_for_message(entry.text)}
            self.messages.report_cells([entry], "unfit", **values, expected=expected)
            return None

    def _report_as_for_a_file(
        self, outcome: str, problem: Problem, question: Question, entry: AnswerCell
    ) -> None:
        language = self.messages.language
        problem = replace(problem, path=question.label[language], found=entry.text)
        self.messages.report_cells([entry], outcome, cause=problem_text(problem, language))

    def _parse_answer(self, question: Question, entry: AnswerCell) -> Value:
        text = entry.text
        if question.kind != "site":
            value, notice = read_cell(question, text)
            if notice:
                self._report_as_for_a_file("to-check", notice, question, entry)
            return value
        if site := self.sites.find_by_current_or_original_name(text):
            return site.name.text
        if (choice := to_design_file_spelling(question, text)) in question.words:
            return choice
        raise ScalarProblem("no-such-site")

    def _read_machines_by_workload(self) -> dict[SubjectColumns, list[Machine]]:
        machines = defaultdict(list)
        orphans: dict[str, list[AnswerCell]] = defaultdict(list)
        first_cells: dict[tuple[SubjectColumns | None, str], AnswerCell] = {}
        for row in filterfalse(_has_reason_for_leaving_out, self.layout.machines):
            filled = {key: entry for key, entry in row.items() if entry.text}
            owner = self.workloads.find_by_current_or_original_name(
                row["workload"].text_unless_broken
            )
            first = first_cells.setdefault((owner, row[NAME].text), row[NAME])
            if owner is None:
                orphans[row["workload"].text].extend(filled.values())
            elif first.sheet is not row[NAME].sheet:  # the sheet was copied
                values = {"name": excerpt_for_message(first.text), "other": first.cell_address}
                self.messages.report_cells(filled.values(), "same-name", **values)
            elif machine := self._read_machine_skipping_bad_cells(filled):
                machines[owner].append(machine)
        for name, entries in orphans.items():
            self.messages.report_cells(
                entries, "no-such-workload" if name else "no-system", name=excerpt_for_message(name)
            )
        return machines

    def _read_machines_left_out_of_design(self) -> Iterator[LeftOut]:
        for row in filter(_has_reason_for_leaving_out, self.layout.machines):
            machine = self._read_machine_skipping_bad_cells(
                {key: entry for key, entry in row.items() if entry.text}
            )
            if machine is None:
                continue
            cells = {NAME: machine.name}
            for key in filter(row.__contains__, ("workload", *LEFT_OUT_COLUMNS)):
                try:
                    left_out_machine_from_cells({**cells, key: row[key].text_unless_broken})
                except MachineProblem:
                    label = self.messages.text(f"handover.hearing.column.{key}")
                    found = excerpt_for_message(row[key].text)
                    self.messages.report_cells([row[key]], "unfit-server", label=label, found=found)
                else:
                    cells[key] = row[key].text_unless_broken
            yield replace(left_out_machine_from_cells(cells), machine=machine)

    def _read_machine_skipping_bad_cells(self, row: dict[str, AnswerCell]) -> Machine | None:
        cells = {
            key: to_number_in_unit_of_key(key, entry.text_unless_broken)
            if key in MACHINE_FIGURES
            else entry.text_unless_broken
            for key, entry in row.items()
        }
        if all(cells.values()) and (machine := _parse_machine_or_none(cells)):
            return machine
        name = {NAME: cells.get(NAME, "")}
        if not _parse_machine_or_none(name):
            self.messages.report_cells(row.values(), "no-server-name")
            return None
        for key, entry in row.items():
            if not entry.text_unless_broken or not _parse_machine_or_none(
                {**name, key: cells[key]}
            ):
                del cells[key]
                values = {
                    "label": self.messages.text(f"handover.hearing.column.{key}"),
                    "found": excerpt_for_message(entry.text),
                }
                self.messages.report_cells(
                    [entry], "unfit-server" if entry.text_unless_broken else "broken", **values
                )
        return machine_from_cells(cells)


def _has_reason_for_leaving_out(row: dict[str, AnswerCell]) -> bool:
    return "reason" in row and bool(row["reason"].text)


def _parse_machine_or_none(cells: dict[str, str]) -> Machine | None:
    try:
        return machine_from_cells({NAME: "", **cells})
    except MachineProblem:
        return None
