"""Turns inventory files into a new or updated design file, with a command-line summary."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from operator import attrgetter

from documents.handover.own_files import order_workbook_messages
from documents.handover.questionnaire.reading import read_questionnaire
from documents.summaries import inventory_summary
from documents.summaries.column_advice import column_question_warnings
from facts.design import Design, Entity
from facts.design_file import parse, write
from facts.design_file_update import updated_file
from facts.files.decoding import python_codec_name
from facts.inventory.columns.assignments import (
    BadAssignment,
    assignments_without_effect,
    column_mapping_from_assignments,
)
from facts.inventory.customer_tiers import (
    MAX_TIERS,
    machine_counts_by_column_value,
    value_counts_of_possible_tier_columns,
    with_tiers_from_column,
)
from facts.inventory.doubts import with_doubt_settled
from facts.inventory.model import Inventory
from facts.inventory.reading import read
from facts.inventory.scope import bring_back, leave_out
from facts.inventory.selection import (
    all_excluded_machines,
    filter_by_name_pattern,
    machines_matching_name_or_reason,
    with_design_machines_included_again,
    with_machines_excluded,
    with_machines_included_again,
)
from facts.inventory.site_matching import with_hosts_at_design_sites
from facts.inventory.to_design import exceeds_design_file_limits, to_design
from facts.inventory.updating import (
    update_design_from_inventory,
    without_machines_left_out_of_design,
)
from facts.inventory.workloads import propose
from facts.problems import Problem
from facts.scalars import join_first_words_for_message
from facts.sections.left_out import CHOSEN
from facts.sizing_basis import (
    Basis,
    chosen_sizing_basis,
    sizing_basis_with_available_data,
    with_basis,
)
from facts.visible_text import spell_out_invisible_characters
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.estate.measurements import sizing_basis_label

Files = Sequence[tuple[str, bytes]]
_MAX_NAMES = 10


@dataclass(frozen=True)
class Imported:
    """The result of an import: the text of a design file, and summary lines for the user.

    ``design`` is None if the input cannot be used.
    """

    design: str | None
    summary: tuple[str, ...]


@dataclass(frozen=True)
class ImportOptions:
    """The options of ``import``; ``existing`` is the design to update, with its file's text."""

    columns: Sequence[str] = ()
    encoding: str = ""
    include: Sequence[str] = ()
    list_all: bool = False
    existing: tuple[Design, str] | None = None
    tiers: str = ""
    with_off: bool = True
    exclude: Sequence[str] = ()
    size_by: Sequence[str] = ()


class _Refused(Exception):
    """The import cannot go on; the arguments are the lines of the message."""


def import_inventory_files(
    files: Files, language: str, options: ImportOptions | None = None
) -> Imported:
    """Return the design file for the inventory files, and a summary of the import.

    A comment at the top of a new design lists what is only proposed. A filled questionnaire is
    imported alone and without options. Without files, the options apply to the existing design.
    """
    options = options or ImportOptions()
    if refusals := order_workbook_messages(files, "order.read.not-a-list", language):
        return Imported(None, refusals)
    questionnaire = _import_questionnaire_if_present(files, language)
    if questionnaire is None:
        try:
            if options.existing and not files:
                return _edit_design_without_files(*options.existing, language, options)
            return _create_or_update_design_from_inventory(files, language, options)
        except _Refused as refusal:
            return Imported(None, refusal.args)
    if options.existing:
        return Imported(None, (phrase("inventory.questionnaire-no-update", language),))
    if options != ImportOptions():
        ignored = phrase("inventory.questionnaire-no-options", language)
        return Imported(questionnaire.design, (*questionnaire.summary, ignored))
    return questionnaire


def _import_questionnaire_if_present(files: Files, language: str) -> Imported | None:
    for name, content in files:
        if (result := read_questionnaire(name, content, language)) is None:
            continue
        if len(files) > 1:
            return Imported(
                None,
                (
                    phrase(
                        "inventory.questionnaire-alone",
                        language,
                        file=spell_out_invisible_characters(name),
                    ),
                ),
            )
        count = phrase("handover.hearing.read", language, n=result.answers)
        text = None if result.design is None else write(result.design)
        return Imported(text, result.problems or (count,))
    return None


def _create_or_update_design_from_inventory(
    files: Files, language: str, options: ImportOptions
) -> Imported:
    inventory, idle = _read_inventory_with_column_options(files, language, options)
    with_off = options.with_off
    lines = [*_file_problem_lines(inventory, language), *idle]
    if not with_off and inventory.machines and all(vm.on is not False for vm in inventory.machines):
        lines.append(phrase("inventory.none-off", language))
    inventory = _apply_exclusions_and_inclusions(inventory, language, options, lines)
    if inventory.machines or inventory.excluded:
        lines += _inventory_summary_lines(inventory, language, options)
    # the export of a recovery host has no VMs of its own, but can still update a design
    has_hosts_to_update = options.existing and any(host.hyper_v for host in inventory.hosts)
    has_machines = any(machine.passes_power_filter(with_off) for machine in inventory.machines)
    if not (has_machines or has_hosts_to_update):
        raise _Refused(*(lines or [phrase("screens.inventory.nothing", language)]))
    if options.existing is None:
        lines += _tier_column_lines(inventory, options.tiers, language)
        outcome = _create_design_file(
            with_tiers_from_column(inventory, options.tiers), language, options
        )
    elif options.tiers:
        raise _Refused(phrase("inventory.tiers.no-update", language))
    elif inventory.may_lack_machines:
        raise _Refused(*lines, phrase("inventory.incomplete", language))
    else:
        outcome = _update_design_from_inventory(*options.existing, inventory, language, options)
    return Imported(outcome.design, (*lines, *outcome.summary))


def _apply_exclusions_and_inclusions(
    inventory: Inventory, language: str, options: ImportOptions, lines: list[str]
) -> Inventory:
    """Return the inventory with machines left out or taken back, as the design and options say.

    A message is appended to ``lines`` for each pattern that matches no machine.
    """
    if options.existing:
        design, _ = options.existing
        inventory = with_hosts_at_design_sites(inventory, design)
        inventory = with_design_machines_included_again(inventory, design)
        inventory = without_machines_left_out_of_design(inventory, design)
    for pattern in options.exclude:
        if not (chosen := filter_by_name_pattern(inventory.machines, pattern, attrgetter("name"))):
            lines.append(
                phrase(
                    "inventory.exclude-unmatched",
                    language,
                    pattern=spell_out_invisible_characters(pattern),
                )
            )
        inventory = with_machines_excluded(
            inventory, {machine.origin: CHOSEN for machine in chosen}
        )
    omitted = all_excluded_machines(inventory, with_off=options.with_off)
    omitted += [machine for machine in inventory.machines if machine.is_scope_undecided]
    returned = [machine for machine in inventory.machines if machine.taken_back]
    for pattern in options.include:
        chosen = machines_matching_name_or_reason(omitted, pattern)
        if not chosen and not machines_matching_name_or_reason(returned, pattern):
            lines.append(
                phrase(
                    "inventory.include-unmatched",
                    language,
                    pattern=spell_out_invisible_characters(pattern),
                )
            )
        inventory = with_machines_included_again(inventory, chosen)
    return inventory


def _read_inventory_with_column_options(
    files: Files, language: str, options: ImportOptions
) -> tuple[Inventory, list[str]]:
    """Return the inventory, and a message for each ``--column`` option that changes nothing."""
    try:
        python_codec_name(options.encoding or "utf-8")
    except (LookupError, ValueError):
        name = spell_out_invisible_characters(options.encoding)
        raise _Refused(phrase("inventory.no-such-encoding", language, name=name)) from None
    inventory = read(files, encoding=options.encoding)
    if not options.columns or not (inventory.lists or inventory.unknown):
        return inventory, []
    try:
        mapping = column_mapping_from_assignments(inventory, options.columns)
    except BadAssignment as error:
        values = {
            "text": spell_out_invisible_characters(error.text),
            "choices": ", ".join(filter(None, error.choices)),
        }
        raise _Refused(phrase(f"inventory.assignment.{error.code}", language, **values)) from None
    result = read(files, mapping, encoding=options.encoding)
    return result, [
        phrase(f"inventory.assignment.{cause}", language, text=spell_out_invisible_characters(text))
        for cause, text in assignments_without_effect(inventory, result, options.columns)
    ]


def _file_problem_lines(inventory: Inventory, language: str) -> Iterator[str]:
    yield from inventory_summary.file_problem_lines(inventory, language)
    if inventory.has_doubtful_encoding:
        yield phrase("inventory.choose-encoding", language)
    for table in inventory.unknown:
        first = table.columns if any(table.columns) or not table.rows else table.rows[0]
        columns = ", ".join(f"{number}: {text}" for number, text in enumerate(first[:30], 1))
        problem = Problem("inventory-columns", 1, 1, columns, path=table.key)
        yield inventory_summary.file_problem_line(problem, language)


def _inventory_summary_lines(
    inventory: Inventory, language: str, options: ImportOptions
) -> list[str]:
    with_off, limit = options.with_off, None if options.list_all else _MAX_NAMES
    lines = [inventory_summary.column_mapping_line(table, language) for table in inventory.lists]
    lines += column_question_warnings(inventory, language)
    for part in (
        inventory_summary.imported_and_left_out_lines,
        inventory_summary.doubtful_figure_lines,
        inventory_summary.migration_obstacle_lines,
    ):
        lines += part(inventory, language, with_off=with_off, limit=limit)
    if any(line.endswith("…") for line in lines):
        lines.append(phrase("inventory.how-to-list", language))
    if any(machine.is_scope_undecided for machine in inventory.machines):
        lines.append(phrase("inventory.how-to-decide", language))
    if all_excluded_machines(inventory, with_off=with_off):
        lines.append(phrase("inventory.how-to-include", language))
    return lines


def _tier_column_lines(inventory: Inventory, chosen: str, language: str) -> Iterator[str]:
    """Yield a line on the column chosen for tiers or, without a choice, on each possible column.

    Raise ``_Refused`` if the chosen column cannot give tiers.
    """
    columns = value_counts_of_possible_tier_columns(inventory)
    if chosen and chosen not in columns:
        count = len(machine_counts_by_column_value(inventory, chosen))
        key = "inventory.tiers.count" if count else "inventory.tiers.none"
        raise _Refused(phrase(key, language, column=chosen, most=MAX_TIERS, count=count))
    for column in [chosen] if chosen else columns:
        values = inventory_summary.tier_values_with_counts_text(columns[column], language)
        key = "inventory.tiers.made" if chosen else "inventory.tiers.offered"
        yield phrase(key, language, column=column, values=values)


def _create_design_file(inventory: Inventory, language: str, options: ImportOptions) -> Imported:
    with_off = options.with_off
    proposals = propose(inventory, with_off=with_off)
    design = to_design(
        proposals,
        language,
        hosts=inventory.hosts,
        tiers=[Entity(name) for name, _ in inventory.tiers],
        left_out=all_excluded_machines(inventory, with_off=with_off),
    )
    proposed = [phrase("inventory.proposed", language)]
    for proposal, workload in zip(proposals, design.workloads, strict=True):
        proposed.append(
            f"- {inventory_summary.proposed_workload_line(proposal, workload.name, language)}"
        )
    hints = (
        f"- {inventory_summary.related_machines_hint_line(hint, language)}"
        for proposal in proposals
        for hint in proposal.redundancy_hints
    )
    pairs = inventory_summary.unconfirmed_pair_lines(design, language)
    count = phrase("inventory.written", language, workloads=len(proposals))
    head = "".join(f"# {line}\n" for line in proposed)
    design, sizing = _apply_size_by_options(design, language, options)
    return Imported(
        head + _design_text_or_refuse_if_too_large(design, language),
        (*sizing, *proposed, *hints, *pairs, count),
    )


def _apply_size_by_options(
    design: Design, language: str, options: ImportOptions
) -> tuple[Design, list[str]]:
    """Return the design with the sizing basis that ``--size-by`` chooses, and messages about it."""
    possible = sizing_basis_with_available_data(design)
    if not options.size_by:
        offer = any(possible) and not any(chosen_sizing_basis(design))
        return design, [phrase("inventory.size-by.offered", language)] if offer else []
    basis = Basis(*(name in options.size_by for name in Basis._fields))
    lines = [
        phrase("inventory.size-by.chosen", language, basis=sizing_basis_label(basis, language))
    ]
    for name, chosen, measured in zip(Basis._fields, basis, possible, strict=True):
        if chosen and not measured:
            lines.append(phrase("inventory.size-by.unmeasured", language, name=name))
    return with_basis(design, basis), lines


def _update_design_from_inventory(
    design: Design, text: str, inventory: Inventory, language: str, options: ImportOptions
) -> Imported:
    result = update_design_from_inventory(design, inventory, language, with_off=options.with_off)
    lines = [inventory_summary.update_counts_line(result, language)]
    for kind, name, details, owner in inventory_summary.update_change_rows(result, language):
        who = f"{name} ({owner})" if owner not in ("", name) else name
        lines.append("- " + ": ".join(filter(None, (kind, who, details))))
    lines += inventory_summary.update_warnings(result, language)
    changed, sizing = _apply_size_by_options(result.design, language, options)
    return _rewrite_design_keeping_comments(design, text, changed, language, [*lines, *sizing])


def _edit_design_without_files(
    design: Design, text: str, language: str, options: ImportOptions
) -> Imported:
    """Leave machines of a design out, bring others back, or change the basis of its sizing."""
    result, lines = design, _warnings_for_options_that_need_files(options, language)
    for pattern in options.exclude:
        names = {
            workload.name: [machine.name for machine in chosen]
            for workload in result.workloads
            if (chosen := filter_by_name_pattern(workload.machines, pattern, attrgetter("name")))
        }
        if not names:
            lines.append(
                phrase(
                    "inventory.exclude-unmatched",
                    language,
                    pattern=spell_out_invisible_characters(pattern),
                )
            )
        result = leave_out(result, names) or result
    for pattern in options.include:
        entries = filter_by_name_pattern(result.left_out, pattern, attrgetter("machine.name"))
        entries = entries or [entry for entry in result.left_out if entry.reason == pattern]
        decided = with_doubt_settled(result, "scope", pattern)
        if not entries and decided == result:
            lines.append(
                phrase(
                    "inventory.include-unmatched",
                    language,
                    pattern=spell_out_invisible_characters(pattern),
                )
            )
        result = bring_back(decided, entries, language)
    if design.workloads and not result.workloads:
        raise _Refused(phrase("inventory.none-left", language))
    lines += inventory_summary.planned_and_left_out_machine_lines(
        result, language, None if options.list_all else _MAX_NAMES
    )
    known = {workload.name for workload in design.workloads}
    if new := [workload.name for workload in result.workloads if workload.name not in known]:
        lines.append(
            phrase("inventory.check-new", language, names=join_first_words_for_message(new))
        )
    result, sizing = _apply_size_by_options(result, language, options)
    return _rewrite_design_keeping_comments(design, text, result, language, [*lines, *sizing])


def _warnings_for_options_that_need_files(options: ImportOptions, language: str) -> list[str]:
    """Return a line for each given option that only applies to files."""
    for_files = {
        "--column": options.columns,
        "--encoding": options.encoding,
        "--tiers": options.tiers,
        "--without-off": not options.with_off,
    }
    idle = (option for option, given in for_files.items() if given)
    return [phrase("inventory.needs-files", language, option=option) for option in idle]


def _rewrite_design_keeping_comments(
    design: Design, text: str, changed: Design, language: str, lines: list[str]
) -> Imported:
    """Return the text of the changed design, with the comments and spellings of the old text.

    If its layout prevents that, the text is written anew and the summary says so.
    """
    if changed == design:
        return Imported(text, tuple(lines))
    # the list of proposals at the top of the file no longer describes the design
    titles = "|".join(re.escape(phrase("inventory.proposed", name)) for name in LANGUAGES)
    old = re.sub(rf"(?m)^# ({titles})\r?\n(# - .*\n)*", "", text)
    plain = _design_text_or_refuse_if_too_large(changed, language)
    loaded = parse(plain)
    if loaded.design is None:
        raise _Refused(
            *(inventory_summary.file_problem_line(problem, language) for problem in loaded.problems)
        )
    if updated := updated_file(old.encode("utf-8"), changed):
        return Imported(updated.decode("utf-8"), tuple(lines))
    return Imported(plain, (*lines, phrase("inventory.comments-lost", language)))


def _design_text_or_refuse_if_too_large(design: Design, language: str) -> str:
    if exceeds_design_file_limits(design):
        raise _Refused(phrase("inventory.too-large", language))
    return write(design)
