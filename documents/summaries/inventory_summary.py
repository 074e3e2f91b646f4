"""Describes an import in words: what was taken, left out, questioned and changed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from facts.design import Design
from facts.inventory.cells.guest_systems import is_windows_client
from facts.inventory.changes import InventoryChange
from facts.inventory.doubts import Doubt, find_inventory_doubts
from facts.inventory.model import (
    FIRMWARE,
    LEFT_OUT,
    RULES,
    ColumnQuestion,
    Inventory,
    ListedHost,
    ListedMachine,
    SizeQuestion,
    TablePreview,
)
from facts.inventory.selection import all_excluded_machines
from facts.inventory.to_design import has_cluster_of_unequal_hosts
from facts.inventory.updating import Update
from facts.inventory.workloads import Evidence, Hint, ProposedWorkload
from facts.pairs import SHARES_LOAD, TO_CONFIRM
from facts.problems import Problem
from facts.question_bank import Question, by_id
from facts.sections.machines import FIGURES, OBSTACLES, RULE_COLUMNS
from facts.visible_text import excerpt_for_message, spell_out_invisible_characters
from knowledge.estate.planning.scope import is_mostly_desktops, planned_and_left_out_vms
from knowledge.text.catalogue import phrase
from knowledge.text.estate.measurements import measurement_kinds_text
from knowledge.text.explanation import answer_text, problem_text
from knowledge.text.sentences import comma_list, join_phrases_for_table_cell

MAX_NAMES = 5
_MAX_VALUES = 3
_MACHINE_CHANGES = ("added", "removed", "resized", "changed")
_REPLICA_CHANGES = ("replica-lost", "replica-changed", "replica-new")
_NOT_COVERED = ("hosts-kept", "hosts-unlisted", "unlisted", "untouched")
_NEED_ATTENTION = ("elsewhere", "differs", "overridden", "emptied", *_NOT_COVERED)
_CHANGE_ORDER = (
    *_REPLICA_CHANGES,
    *_MACHINE_CHANGES,
    *("split", "new-site", "followed", "dropped"),
    *_NEED_ATTENTION,
)


def file_problem_line(problem: Problem, language: str) -> str:
    """Return a line that says what is wrong with a file, and where."""
    text = problem_text(problem, language)
    if not problem.path and problem.line == 1:
        return text
    place = {"file": problem.path or "-", "line": problem.line, "column": problem.column}
    return phrase("cli.problem", language, **place, text=text)


def file_problem_lines(inventory: Inventory, language: str) -> Iterator[str]:
    """Yield a line for each problem with the files. A code page is shown by a VM's name."""
    for problem in inventory.problems:
        if problem.code == "inventory-encoding-guessed":
            names = (vm.name for vm in inventory.machines if vm.table.startswith(problem.path))
            example = next((name for name in names if not name.isascii()), problem.expected)
            shown = replace(problem, expected=spell_out_invisible_characters(example))
            yield file_problem_line(shown, language)
        else:
            yield file_problem_line(problem, language)


def unclear_column_text(table: TablePreview, question: ColumnQuestion, language: str) -> str:
    """Return the sentence that says what is unclear about a column, with some of its values."""
    cells = (row[question.place] for row in table.rows if question.place < len(row))
    form = "unread" if not question.taken else "taken" if question.count is None else "each"
    if question.planned:
        form = "planned"
    elif question.boot_only:
        form = "boot-only"
    is_size = question.figure in FIGURES
    return phrase(
        f"inventory.question.{form if is_size else question.figure}",
        language,
        count=table.columns[question.count or 0],
        column=table.columns[question.place],
        values=", ".join([*dict.fromkeys(filter(None, cells))][:_MAX_VALUES]) or "…",
        figure=phrase(f"inventory.size.{question.figure}", language) if is_size else "",
    )


def unlikely_sizes_text(table: TablePreview, question: SizeQuestion, language: str) -> str:
    """Return the sentence that says which column has unlikely sizes."""
    column = table.columns[question.place] or question.place + 1
    figure = phrase(f"inventory.size.{question.figure}", language)
    return phrase("inventory.question.unlikely", language, column=column, figure=figure)


def tier_values_with_counts_text(values: Mapping[str, int], language: str) -> str:
    """Return the values of a column that can give tiers, each with its number of machines."""
    return join_phrases_for_table_cell(
        (f"{spell_out_invisible_characters(value)} ({count:,})" for value, count in values.items()),
        language,
    )


def column_mapping_line(table: TablePreview, language: str) -> str:
    """Return a line that says which column was read as which field, and which were ignored."""

    def headings(places: Iterable[int], between: str = ", ") -> str:
        known = (place for place in places if place < len(table.columns))
        return between.join(table.columns[place] or str(place + 1) for place in known)

    columns = {field: headings([place]) for field, place in table.proposed.items()}
    if table.disks and "disk" in columns:
        columns["disk"] += " / " + headings(table.disks, " + ")
    columns |= {field: headings(places, " + ") for field, places in table.derived.items()}
    if table.more_iops:
        columns["iops"] = headings((table.proposed["iops"], *table.more_iops), " + ")
    pairs = ", ".join(f"{field}={text}" for field, text in columns.items() if text)
    line = phrase("inventory.columns", language, table=table.key, columns=pairs)
    if ignored := headings(table.ignored):
        return phrase("inventory.columns-ignored", language, read=line, columns=ignored)
    return line


def imported_and_left_out_lines(
    inventory: Inventory, language: str, *, with_off: bool, limit: int | None = MAX_NAMES
) -> Iterator[str]:
    """Yield lines on how much was imported and what was left out.

    Each reason for leaving machines out comes with up to ``limit`` names.
    """
    taken = [machine for machine in inventory.machines if machine.passes_power_filter(with_off)]
    yield phrase(
        "inventory.taken",
        language,
        machines=f"{len(taken):,}",
        off=f"{sum(machine.on is False for machine in taken):,}",
        figures=join_phrases_for_table_cell(_resource_total_texts(taken, language), language),
    ).strip()
    if inventory.hosts:
        hosts = _names_with_rows(inventory.hosts, inventory, language)
        yield phrase("inventory.hosts", language, **_count_and_names_placeholders(hosts, limit))
    if has_cluster_of_unequal_hosts(inventory.hosts):
        yield phrase("inventory.hosts.unequal", language)
    yield from _measured_load_and_iops_lines(taken, language)
    yield from _vsphere_test_and_desktop_lines(inventory, taken, language, limit)
    omitted = all_excluded_machines(inventory, with_off=with_off)
    for reason in LEFT_OUT:
        if machines := [machine for machine in omitted if machine.left_out == reason]:
            names = _names_with_rows(machines, inventory, language)
            yield _left_out_line(reason, names, language, limit)
    if sheets := [
        table.key if table.corner else table.sheet or table.file for table in inventory.unread
    ]:
        yield phrase("inventory.unread", language, **_count_and_names_placeholders(sheets, None))


def _names_with_rows(
    listed: Iterable[ListedMachine | ListedHost], inventory: Inventory, language: str
) -> list[str]:
    """Return each name with its row, and with its table unless that is the only list."""
    turned = {table.key for table in inventory.lists if table.turned}
    only = inventory.lists[0].key if len(inventory.lists) == 1 else None
    return [
        phrase(
            "inventory.in-column" if entry.table in turned else "inventory.in-row",
            language,
            name=entry.name,
            table="" if entry.table == only else f"{entry.table}, ",
            number=str(entry.line),
        )
        for entry in listed
    ]


def _vsphere_test_and_desktop_lines(
    inventory: Inventory, taken: Sequence[ListedMachine], language: str, limit: int | None
) -> Iterator[str]:
    """Say whether the machines come from vSphere, serve for tests or are desktops."""
    if any(machine.vsphere for machine in taken) or any(host.vsphere for host in inventory.hosts):
        others = [vm.name for vm in taken if vm.other_hypervisor or vm.on_hyper_v]
        key = "inventory.vsphere-partly" if others else "inventory.vsphere"
        yield phrase(key, language, **_count_and_names_placeholders(others, limit))
    if tests := [machine.name for machine in taken if machine.for_test]:
        yield phrase("inventory.for-test", language, **_count_and_names_placeholders(tests, limit))
    desktops = sum(is_windows_client(machine.system) for machine in taken)
    if is_mostly_desktops(desktops, len(taken)):
        yield phrase("inventory.desktops", language, count=f"{desktops:,}")


def _measured_load_and_iops_lines(
    machines: Sequence[ListedMachine], language: str
) -> Iterator[str]:
    running = [machine for machine in machines if machine.on is not False]
    for name, figures in (
        ("load", [(vm.load, vm.processors / 100) for vm in running if vm.load and vm.processors]),
        ("iops", [(vm.iops, 1.0) for vm in running if vm.iops]),
    ):
        if figures:
            total = sum(figure.value * weight for figure, weight in figures)
            yield phrase(
                f"inventory.measured.{name}",
                language,
                count=f"{len(figures):,}",
                sum=f"{total:,.1f}".removesuffix(".0"),
                kinds=measurement_kinds_text(
                    sorted({figure.kind for figure, _ in figures}), language
                ),
            )


def planned_and_left_out_machine_lines(
    design: Design, language: str, limit: int | None = MAX_NAMES
) -> Iterator[str]:
    """Yield lines on how many machines a design plans for, and which machines it leaves out."""
    scope = planned_and_left_out_vms(design)
    yield phrase(
        "inventory.scope", language, planned=f"{scope.planned:,}", found=f"{scope.listed_count:,}"
    )
    for reason, names in scope.left_out.items():
        yield _left_out_line(reason, names, language, limit)


def _left_out_line(reason: str, names: Sequence[str], language: str, limit: int | None) -> str:
    text = phrase(f"inventory.reason.{reason}", language)
    return phrase(
        "inventory.left-out", language, reason=text, **_count_and_names_placeholders(names, limit)
    )


def doubtful_figure_lines(
    inventory: Inventory, language: str, *, with_off: bool, limit: int | None = MAX_NAMES
) -> Iterator[str]:
    """Yield a line for each unlikely figure and each assumption that the user should check."""
    taken = [machine for machine in inventory.machines if machine.passes_power_filter(with_off)]
    for doubt in find_inventory_doubts(taken, inventory.hosts):
        yield doubt_text(doubt, language, limit)


def doubt_text(doubt: Doubt, language: str, limit: int | None = MAX_NAMES) -> str:
    """Return the text of a point that the user should check, with up to ``limit`` names."""
    text = phrase(
        f"inventory.doubt.{doubt.kind}",
        language,
        **_count_and_names_placeholders(doubt.names, limit),
    )
    return f"{doubt.site}: {text}" if doubt.site else text


def migration_obstacle_lines(
    inventory: Inventory, language: str, *, with_off: bool, limit: int | None = MAX_NAMES
) -> Iterator[str]:
    """Yield a line for each obstacle to migration, with the machines that it concerns.

    If there are vSphere machines, a last line names the obstacles that the files cannot show.
    """
    taken = [
        vm for vm in inventory.machines if vm.passes_power_filter(with_off) and not vm.on_hyper_v
    ]
    unchecked = []
    for obstacle in OBSTACLES:
        label = obstacle_labels_text([obstacle], language)
        if names := [machine.name for machine in taken if obstacle in machine.obstacles]:
            yield phrase(
                "inventory.obstacle",
                language,
                obstacle=label,
                **_count_and_names_placeholders(names, limit),
            )
        elif obstacle not in (*inventory.checked, "unsupported-guest"):
            unchecked.append(label)
    unchecked += (
        phrase(f"inventory.unchecked.{name}", language)
        for name in (FIRMWARE, RULES)
        if name not in inventory.checked
    )
    if unchecked and any(machine.vsphere for machine in taken):
        yield phrase(
            "inventory.unchecked",
            language,
            obstacles=join_phrases_for_table_cell(unchecked, language),
        )


def obstacle_labels_text(obstacles: Sequence[str], language: str) -> str:
    """Return the labels of obstacles to migration, joined into one list."""
    return join_phrases_for_table_cell(
        (phrase(f"leaving.obstacle.{name}", language) for name in obstacles), language
    )


def _resource_total_texts(machines: Sequence[ListedMachine], language: str) -> Iterator[str]:
    """Yield the totals of processors, memory and disk space, noting missing or doubtful values."""
    for field in ("processors", "memory_gb", "disk_gb", "used_gb"):
        stated = [value for machine in machines if (value := getattr(machine, field)) is not None]
        figure = phrase(f"inventory.figure.{field}", language, sum=f"{round(sum(stated)):,}")
        if missing := len(machines) - len(stated):
            count = f"{missing:,}"
            figure = phrase("inventory.figure-incomplete", language, figure=figure, count=count)
        if any(field.removesuffix("_gb") in machine.doubts for machine in machines):
            figure = phrase("inventory.figure-in-doubt", language, figure=figure)
        if stated:
            yield figure
        elif machines and field != "used_gb":
            label = phrase(f"inventory.field.{field}", language)
            yield phrase("inventory.figure-missing", language, field=label)


def proposed_workload_line(proposal: ProposedWorkload, name: str, language: str) -> str:
    """Return a line on a proposed workload: its machine count, its product and the evidence."""
    products = by_id("workload")["product"].words
    evidence = [product_evidence_text(why, language) for why in proposal.product_evidence]
    return phrase(
        "inventory.workload",
        language,
        name=spell_out_invisible_characters(name),
        machines=f"{len(proposal.machines):,}",
        product=products[proposal.product][language]
        if proposal.product in products
        else phrase("inventory.no-product", language),
        evidence=join_phrases_for_table_cell(evidence, language)
        or phrase("inventory.evidence.nothing", language),
    )


def product_evidence_text(why: Evidence, language: str) -> str:
    """Return the text that says why a product is proposed for a machine."""
    return phrase(
        f"inventory.evidence.{why.kind}", language, words=spell_out_invisible_characters(why.words)
    )


def related_machines_hint_line(hint: Hint, language: str) -> str:
    """Return a line that says why some machines may work together."""
    names = _count_and_names_placeholders(hint.machines, MAX_NAMES)
    return phrase(
        f"inventory.hint.{hint.kind}", language, words=excerpt_for_message(hint.words), **names
    )


def unconfirmed_pair_lines(design: Design, language: str) -> Iterator[str]:
    """Yield one line that asks whether machines that look like a pair share their load.

    Nothing is yielded if no workload waits for that confirmation.
    """
    if names := [
        workload.name
        for workload in design.workloads
        if workload.answers.get(SHARES_LOAD) == TO_CONFIRM
    ]:
        yield phrase(
            "inventory.how-to-pair", language, **_count_and_names_placeholders(names, MAX_NAMES)
        )


def update_counts_line(update: Update, language: str) -> str:
    """Return a line that counts the machines an update adds, removes, resizes or changes."""
    counts = Counter(change.kind for change in update.changes)
    changed = {change.name for change in update.changes if change.kind == "changed"}
    counts["changed"] += sum(
        change.kind in _REPLICA_CHANGES and change.name not in changed for change in update.changes
    )
    return phrase(
        "inventory.updated", language, **{kind: f"{counts[kind]:,}" for kind in _MACHINE_CHANGES}
    )


def update_warnings(update: Update, language: str) -> Iterator[str]:
    """Yield the warnings on lost replicas, guessed sites, mass removals and a signed design."""
    if lost := [change.name for change in update.changes if change.kind == "replica-lost"]:
        names = _count_and_names_placeholders(lost, MAX_NAMES)
        yield phrase("inventory.replicas-lost", language, **names)
    if guessed := [f"{place} → {site}" for place, site in update.guessed_sites.items()]:
        names = _count_and_names_placeholders(guessed, MAX_NAMES)
        yield phrase("inventory.sites-guessed", language, names=names["names"])
    if sum(change.kind == "removed" for change in update.changes) > update.matched:
        yield phrase("inventory.mostly-removed", language)
    if update.design.signed and any(
        change.kind not in _NEED_ATTENTION for change in update.changes
    ):
        yield phrase("inventory.signed-before", language)


class ChangeRow(NamedTuple):
    """One change of an update in words; ``owner`` is the workload of a changed machine."""

    kind: str
    name: str
    details: str
    owner: str


def update_change_rows(update: Update, language: str) -> Iterator[ChangeRow]:
    """Yield a row for each change of an update.

    All changes of measurements are counted in a single first row.
    """
    changes = [change for change in update.changes if change.kind != "measured"]
    if count := len(update.changes) - len(changes):
        machines = phrase("inventory.change.machines", language, count=f"{count:,}")
        yield ChangeRow(phrase("inventory.change.measured", language), machines, "", "")
    for change in sorted(changes, key=lambda change: _CHANGE_ORDER.index(change.kind)):
        kind = phrase(f"inventory.change.{change.kind}", language)
        details = join_phrases_for_table_cell(
            (_old_and_new_value_text(change, *value, language) for value in change.values), language
        )
        if change.kind in ("followed", "differs"):
            yield ChangeRow(kind, spell_out_invisible_characters(change.owner), details, "")
        else:
            yield ChangeRow(
                kind,
                spell_out_invisible_characters(change.name),
                details,
                spell_out_invisible_characters(change.owner),
            )


def _field_value_text(field: str, question: Question | None, value: object, language: str) -> str:
    if field == "power":
        return phrase(f"inventory.power.{value or 'on'}", language)
    if field == "clustered":
        return phrase(f"inventory.clustered.{value or 'yes'}", language)
    if value is None and question and question.default in ("yes", "no"):
        value = question.default
    if value in (None, "", ()):
        return phrase("inventory.none", language)
    if question and isinstance(value, (str, int)):
        return answer_text(question, value, language)
    if isinstance(value, tuple):
        is_rule = field in RULE_COLUMNS
        return (comma_list if is_rule else obstacle_labels_text)(value, language)
    if field == "firmware":
        return str(value).upper()
    return (
        f"{value:,.12g}"
        if isinstance(value, (int, float))
        else spell_out_invisible_characters(str(value))
    )


def _old_and_new_value_text(
    change: InventoryChange, field: str, old: object, new: object, language: str
) -> str:
    is_answer = change.kind in ("followed", "differs", "added") or field == "guest_system"
    question = (by_id("workload").get(field) or by_id("site")[field]) if is_answer else None
    text = partial(_field_value_text, field, question, language=language)
    label = question.label[language] if question else phrase(f"inventory.field.{field}", language)
    if change.kind == "added":
        return phrase("inventory.given", language, label=label, new=text(new))
    form = "conflict" if change.kind in _NEED_ATTENTION else "difference"
    return phrase(f"inventory.{form}", language, label=label, old=text(old), new=text(new))


def _count_and_names_placeholders(names: Sequence[str], limit: int | None) -> dict[str, str]:
    """Return the "count" and "names" values for a phrase, showing up to ``limit`` names."""
    shown = [*map(spell_out_invisible_characters, names[:limit])]
    if len(shown) < len(names):
        shown.append("…")
    return {"count": f"{len(names):,}", "names": ", ".join(shown)}
