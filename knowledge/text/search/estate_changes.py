"""Changed VMs and requirements as rows of a comparison. Nothing is escaped."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from facts.made_up_names import in_language
from facts.question_bank import by_id
from facts.sections.machines import COLUMNS, DETAIL_COLUMNS, WORDS, machine_field_as_cell_text
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Check, Measure
from knowledge.estate.blueprint.model import Blueprint
from knowledge.search.comparison.advices import Comparison
from knowledge.search.comparison.changed_checks import sort_by_worst_new_status
from knowledge.search.comparison.estate import PlacedMachine
from knowledge.tables.storage_space import GIB, format_terabytes
from knowledge.text.briefing.what_happens import status_label
from knowledge.text.catalogue import first_existing_phrase, phrase
from knowledge.text.estate import assessment
from knowledge.text.estate.machine_sets import display_name_for_subjects
from knowledge.text.explanation import answer_text
from knowledge.text.reasons import abbreviated_name_list
from knowledge.text.sentences import comma_list

NOTHING = "–"
"""The text of a cell for something that one of the compared designs does not have."""
MAX_MACHINE_ROWS = 200
_WORDED_IN = {
    "obstacles": "leaving.obstacle",
    "load_kind": "sizing.kind",
    "iops_kind": "sizing.kind",
}


def status_with_figures_text(row: Check, language: str, *, with_achieved: bool = True) -> str:
    """Return the status of a row, with its required and achieved figures."""
    required = assessment.required_value_text(row, language)
    achieved = assessment.achieved_value_text(row, language)
    if row.measure is Measure.DISK and (with_reserve := dict(row.values).get("with_reserve")):
        # as in the rationale's table of the load
        amount = _terabytes_text(int(with_reserve))
        if any(key.entity == "workload" for key in row.missing):
            amount = phrase("assessment.at-least", language, amount=amount)
        required = phrase("comparison.disk-space", language, amount=amount)
        achieved = _terabytes_text(row.achieved[0]) if row.achieved else NOTHING
    figures = [] if row.required is None else [required]
    if with_achieved and achieved != NOTHING:
        figures.append(phrase("comparison.achieved", language, value=achieved))
    status = phrase(f"assessment.status.{row.status}", language)
    if figures:
        status += f" ({comma_list(figures, language)})"
    return phrase("comparison.result", language, result=status)


def _terabytes_text(gb: float) -> str:
    return f"{format_terabytes(gb * GIB)} TB"


def merge_equal_rows_naming_subjects(
    rows: Iterable[tuple[str, tuple[str, ...]]], blueprint: Blueprint, language: str
) -> Iterator[tuple[str, ...]]:
    """Yield each distinct row once, with the names of all its subjects added to the first cell."""
    alike: dict[tuple[str, ...], list[str]] = {}
    for name, row in rows:
        alike.setdefault(row, []).append(name)
    for (what, *cells), names in alike.items():
        if all(name in blueprint.workloads for name in names):
            who = display_name_for_subjects(blueprint, names, language)
        else:
            who = abbreviated_name_list(names, language) if any(names) else ""
        yield phrase("comparison.who", language, what=what, names=who) if who else what, *cells


def changed_requirement_rows(comparison: Comparison, language: str) -> Iterator[tuple[str, ...]]:
    """Yield the overall status, then each changed requirement, the worst first.

    Nothing is yielded if neither has changed.
    """
    overall = [briefing_of(end).overall_status for end in (comparison.before, comparison.after)]
    if not comparison.requirements and overall[0] is overall[1]:
        return
    before, after = assessment_of(comparison.before), assessment_of(comparison.after)
    yield (
        phrase("comparison.overall", language),
        *(status_label(status, language) for status in overall),
    )
    rows = []
    for change in sort_by_worst_new_status(comparison.requirements):
        ends = (change.was, change.now)
        cells = [status_with_figures_text(end, language) if end else NOTHING for end in ends]
        same_figures = cells[0] == cells[1]
        for index, end in enumerate(ends):
            if end and (same_figures or not end.status.is_met):
                cells[index] += f" {assessment.status_reason_with_remarks(end, language)}"
        row = change.was_and_now_if_present[-1]
        subject = assessment.row_subject_name(
            row, (after if change.now else before).blueprint, language
        )
        rows.append((subject, (assessment.measure_and_event_text(row, language), *cells)))
    yield from merge_equal_rows_naming_subjects(rows, after.blueprint, language)


def changed_vm_rows(comparison: Comparison, language: str) -> Iterator[tuple[str, ...]]:
    """Yield a row for each added, removed or changed VM.

    A long list ends with a count of the rest.
    """
    for change in comparison.machines[:MAX_MACHINE_ROWS]:
        vm = change.was_and_now_if_present[-1].machine
        name = vm.name or f"{in_language(change.name, language)}-{vm.number}"
        yield (
            name,
            _vm_description_with_differences(change.was, change.now, language),
            _vm_description_with_differences(change.now, change.was, language),
        )
    if rest := comparison.machines[MAX_MACHINE_ROWS:]:
        yield phrase("comparison.more-machines", language, count=len(rest)), "…", "…"


def _vm_description_with_differences(
    placed: PlacedMachine | None, other: PlacedMachine | None, language: str
) -> str:
    """Return the site, role and size of a VM, and the details in which ``other`` differs."""
    if placed is None:
        return NOTHING
    vm = placed.machine
    parts = [placed.site, phrase(f"comparison.role.{vm.role}", language)]
    if vm.is_added_by_design:
        parts.append(phrase("comparison.new-machine", language))
    figures = {
        "processors": vm.size.processors,
        "memory": vm.size.memory,
        "disk": vm.size.own_disk_gb,
        "shared": vm.size.shared or None,
    }
    parts.extend(
        phrase(f"comparison.size.{figure}", language, value=f"{value:,.12g}")
        for figure, value in figures.items()
        if value is not None
    )
    if other and other.machine.guest_system != vm.guest_system:
        parts.append(_vm_detail_text("guest_system", vm.guest_system, language))
    if other and placed.listed and other.listed:
        columns = (*(COLUMNS if vm.size == other.machine.size else ()), *DETAIL_COLUMNS)
        parts.extend(
            _vm_detail_text(column, text, language)
            for column in columns
            if (text := machine_field_as_cell_text(placed.listed, column))
            != machine_field_as_cell_text(other.listed, column)
        )
    return comma_list(dict.fromkeys(parts), language)


def _vm_detail_text(column: str, cell: str, language: str) -> str:
    """Return a cell of the table of VMs with its heading, both in words."""
    if column == "guest_system":
        cell = answer_text(by_id("workload")[column], cell, language)
    elif column in WORDS:
        area = _WORDED_IN.get(column, f"comparison.vm.{column}")
        cell = comma_list((phrase(f"{area}.{word}", language) for word in cell.split()), language)
    headings = (f"comparison.vm.{column}", f"handover.hearing.column.{column}")
    return f"{first_existing_phrase(headings, language)}: {cell or NOTHING}"
