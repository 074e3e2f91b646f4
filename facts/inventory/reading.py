"""Reads inventory files into machines and hosts."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from facts.entered_text import forgetting_entered_text
from facts.files.decoding import MAX_INPUT_BYTES
from facts.inventory.cells.machine_values import is_like_server_name
from facts.inventory.columns.headings import (
    HOSTS,
    MACHINES,
    Layout,
    best_effort_machine_layout,
    detect_table_layout,
    is_surely_list_of_hosts,
    layout_of_list_without_name_heading,
    layout_with_user_columns,
)
from facts.inventory.columns.measurement_columns import LOAD
from facts.inventory.columns.sheet_tables import tables_of_sheet
from facts.inventory.columns.specifications import with_combined_size_column_split
from facts.inventory.doubts import with_doubts_on_figures
from facts.inventory.guest_clusters import with_guest_clusters_marked
from facts.inventory.listed_sites import with_sites_unified_and_filled_in
from facts.inventory.model import (
    FIRMWARE,
    LOSING_ROWS,
    RULES,
    Inventory,
    ListedHost,
    ListedMachine,
    TablePreview,
)
from facts.inventory.namesakes import (
    column_naming_known_machines,
    merge_two_listings_of_machine,
    name_without_domain,
    names_of_differing_sizes,
    positions_of_earlier_listings,
)
from facts.inventory.previews import machine_list_preview, table_preview
from facts.inventory.readers.hosts import (
    hosts_named_by_machines,
    read_host_table,
    read_hosts_from_export_script_rows,
    with_loads_from_separate_table,
    with_named_hosts_left_out,
)
from facts.inventory.readers.machine_rows import MAX_ROWS, MachineRows, SheetSoFar
from facts.inventory.readers.measurements import with_host_load_shared_among_machines
from facts.inventory.readers.row_kinds import host_name_without_domain
from facts.inventory.readers.rows import Row, Rows
from facts.inventory.readers.shared_disks import count_shared_disks_once
from facts.inventory.readers.side_tables import SideTables
from facts.inventory.readers.stray_rows import (
    KnownNames,
    StrayRow,
    stray_row_problems,
    stray_rows_around_list,
    stray_rows_of_unread_table,
    stray_rows_without_names,
)
from facts.inventory.running_estate import with_hyper_v_replicas_and_sites
from facts.inventory.tables import RVTOOLS_TABS, Table, read_tables_and_problems
from facts.inventory.unlikely_sizes import flag_unlikely_sizes_and_build_questions
from facts.problems import Problem
from facts.sections.machines import FIGURES, MAX_MACHINES
from facts.system_language import system_language
from facts.visible_text import spell_out_invisible_characters

_CHECKED_BY_FIELD = {
    "snapshots": "snapshot",
    "raw": "raw-disk",
    "shared_disks": "shared-disk",
    "firmware": FIRMWARE,
    "apart": RULES,
    "rule_kinds": RULES,
}
ColumnMapping = Mapping[str, Mapping[str, int]]


@forgetting_entered_text()
def read(
    files: Sequence[tuple[str, bytes]],
    mapping: ColumnMapping | None = None,
    *,
    encoding: str = "",
    language: str = "",
) -> Inventory:
    """Read the machines and hosts of files, given as name and content.

    ``mapping`` assigns the columns of tables by their keys; an empty one leaves the table out.
    ``encoding`` is that of text files; without it, the system's ``language`` picks the code page.
    """
    if sum(len(content) for _, content in files) > MAX_INPUT_BYTES:
        limit = f"{MAX_INPUT_BYTES // 10**6} MB"
        return Inventory(
            problems=(Problem("inventory-too-large", expected=limit, path=files[0][0]),)
        )

    def collect(host_lists: Collection[str]) -> _InventoryBuilder:
        builder = _InventoryBuilder(mapping or {}, host_lists)
        # the first listing of a machine wins, and that must not depend on the order of the files
        for name, content in sorted(files):
            shown, system = spell_out_invisible_characters(name), language or system_language()
            for sheet in read_tables_and_problems(
                shown, content, encoding=encoding, language=system
            ):
                builder.add_sheet_or_problem(sheet)
                if builder.has_too_many_machines:
                    return builder
        builder.add_deferred_tables()
        return builder

    builder = collect(())
    # Only the other tables may show that one lists hosts, and it then has to be read as such.
    if host_lists := builder.lists_of_named_hosts():
        builder = collect(host_lists)
    return builder.build_inventory()


def read_text(text: str, mapping: ColumnMapping | None = None) -> Inventory:
    """Read the machines and hosts of a table that was pasted as text."""
    return read([("", text.encode("utf-8", "replace"))], mapping)


class _InventoryBuilder:
    """Collects tables one by one and builds an inventory from them."""

    def __init__(self, mapping: ColumnMapping, host_lists: Collection[str]) -> None:
        self.mapping = mapping
        self.host_lists = host_lists
        """The tables that list hosts, whatever their headings suggest."""
        self.named_hosts: set[str] = set()
        self.strays: dict[str, tuple[Table, list[StrayRow]]] = {}
        """For each table, the rows that look like machines and are not read."""
        self.sheets: defaultdict[tuple[str, str], SheetSoFar] = defaultdict(SheetSoFar)
        self.machines: list[ListedMachine] = []
        self.hosts: list[ListedHost] = []
        self.host_loads: list[ListedHost] = []
        self.side_tables = SideTables()
        self.problems: list[Problem] = []
        self.lists: list[TablePreview] = []
        self.measuring: list[TablePreview] = []
        self.unread: list[TablePreview] = []
        self.other_tabs: list[Problem] = []
        self.host_tables: list[tuple[Table, Layout]] = []
        self.incomplete: list[Rows] = []
        self.unkeyed: list[tuple[Table, Layout]] = []
        """Tables of measurements without a recognised column of names."""
        self.nameless: list[tuple[Table, Layout]] = []
        """The tables that lack only a column of names."""
        self.seen: dict[object, dict[object, set[object]]] = {}
        self.heading_ids: dict[tuple[str, ...], int] = {}
        """A number for each row of headings: only rows under equal ones compare cell by cell."""
        self.confirmed: dict[str, frozenset[str]] = {}
        self.too_many: str | None = None
        self.places: Counter[str] = Counter()

    @property
    def has_too_many_machines(self) -> bool:
        """Whether there are more machines than a design holds, so that reading can stop."""
        count = sum(not machine.left_out for machine in self.machines)
        return self.too_many is not None or count > MAX_MACHINES or len(self.machines) > MAX_ROWS

    def add_sheet_or_problem(self, table: Table | Problem) -> None:
        """Add the tables of a sheet, or a problem with its file."""
        if isinstance(table, Problem):
            self.problems.append(table)
            return
        self.places[table.file_and_sheet_name] += 1
        if self.places[table.file_and_sheet_name] > 1:  # files of one name from several folders
            table = replace(table, file=f"{table.file} ({self.places[table.file_and_sheet_name]})")
        for part in tables_of_sheet(table):
            if self.too_many:
                return
            self._add_table(part)

    def _add_table(self, table: Table) -> None:
        other_tab = table.tab in RVTOOLS_TABS - {"vInfo"}
        if other_tab:
            self.other_tabs.append(
                Problem("inventory-other-tab", 1, 1, "vInfo", table.tab, table.file_and_sheet_name)
            )
        table, layout = _table_with_detected_layout(table)
        if table.file_and_sheet_name in self.host_lists:
            layout = detect_table_layout(table, HOSTS) or layout
        if chosen := self.mapping.get(table.file_and_sheet_name):
            layout = layout_with_user_columns(table, chosen)
        if layout is None or chosen == {}:
            if not other_tab and any(map(any, table.rows)):
                self._record_unread_table(table, skipped=chosen == {})
            return
        if layout.kind == MACHINES and self._check_for_too_many_rows(table, layout):
            return
        rows = Rows(table, layout)
        self.strays[table.file_and_sheet_name] = table, stray_rows_around_list(table, layout)
        if layout.kind != MACHINES:
            self._add_host_table_or_side_table(rows)
        elif layout.has_processors_and_memory or (chosen and not layout.has_load_or_iops):
            self._add_machine_list(rows)
        else:
            self.incomplete.append(rows)

    def _add_host_table_or_side_table(self, rows: Rows) -> None:
        table, layout = rows.table, rows.layout
        if (
            layout.kind == HOSTS
            and _has_measurements_but_no_sizes(layout)
            and "cores" not in layout.columns
        ):
            self.host_loads += read_host_table(rows)
        elif layout.kind == HOSTS:
            hosts = [*read_host_table(rows)]
            self.hosts += hosts
            if is_surely_list_of_hosts(table, layout):
                self.named_hosts |= {host_name_without_domain(host.name) for host in hosts}
            self.host_tables.append((table, layout))
        else:
            self.side_tables.read_side_table(rows)
        self.problems += rows.all_problems()

    def _check_for_too_many_rows(self, table: Table, layout: Layout) -> bool:
        """Record it if a list has too many rows, and return whether any list so far has.

        Rows count even if they later turn out not to be machines.
        """
        place, rows = layout.columns["name"].place, table.rows
        names = rows if layout.numbered else {row[place] for row in rows if place < len(row)}
        if len(names) > MAX_ROWS:
            self.too_many = table.file_and_sheet_name
        return self.too_many is not None

    def _record_unread_table(self, table: Table, *, skipped: bool) -> None:
        """Keep a preview of an unread table, and remember the table if it may yet prove usable."""
        partial = best_effort_machine_layout(table)
        self.unread.append(table_preview(table, partial))
        if _has_measurements_but_no_sizes(partial) and not (skipped or table.hidden):
            self.unkeyed.append((table, partial))
        if skipped or table.hidden:
            return
        self.strays[table.file_and_sheet_name] = table, stray_rows_of_unread_table(table, partial)
        if layout := layout_of_list_without_name_heading(table):
            self.nameless.append((table, layout))
            if layout.numbered and not self.strays[table.file_and_sheet_name][1]:
                self.strays[table.file_and_sheet_name] = (
                    table,
                    stray_rows_without_names(table, layout),
                )

    def lists_of_named_hosts(self) -> set[str]:
        """Return the tables that were read as machines but list only hosts that others name."""
        marked = with_named_hosts_left_out(self.machines, self.named_hosts)
        pairs = [*zip(self.machines, marked, strict=True)]
        named = {vm.table for before, vm in pairs if vm is not before}
        return named - {vm.table for _, vm in pairs if not vm.left_out} - {*self.mapping}

    def _stray_row_problems(self) -> Iterator[Problem]:
        """Report what looks like a machine and is not read, unless its columns are asked for."""
        understood = {table.file for table in self.lists}
        strays = [
            entry for entry in self.strays.values() if entry[1] and entry[0].file in understood
        ]
        if strays:
            known = KnownNames(self.machines, self.hosts)
            for table, rows in strays:
                yield from stray_row_problems(table, known.rows_of_other_machines(rows))

    def build_inventory(self) -> Inventory:
        """Return the inventory, with the details of the side tables added to the machines."""
        if self.has_too_many_machines:
            path = self.too_many or (self.lists[-1].key if self.lists else "")
            too_many = Problem("inventory-too-many", expected=f"{MAX_MACHINES:,}", path=path)
            return Inventory(problems=(*self.problems, too_many))
        self.machines = with_named_hosts_left_out(self.machines, self.named_hosts)
        self.problems += self._stray_row_problems()
        loaded = with_loads_from_separate_table(self.hosts, self.host_loads)
        listed, hosts = with_hyper_v_replicas_and_sites(
            count_shared_disks_once(self.side_tables.machines_with_details_added(self.machines)),
            loaded,
        )
        listed = with_host_load_shared_among_machines(with_guest_clusters_marked(listed), hosts)
        lost_rows = any(problem.code in LOSING_ROWS for problem in self.problems)
        listed = with_doubts_on_figures(
            with_sites_unified_and_filled_in(listed), FIGURES if lost_rows else (), self.confirmed
        )
        machines = tuple(machine for machine in listed if not machine.left_out)
        understood = {table.file for table in self.lists}
        unknown = tuple(
            table
            for table in self.unread
            if table.file not in understood and self.mapping.get(table.key) != {}
        )
        self.problems += self._missing_processor_or_memory_column_problems(machines)
        self._report_lack_of_machines(listed, unknown)
        return Inventory(
            machines=machines,
            hosts=tuple(dict.fromkeys(hosts)),
            excluded=tuple(machine for machine in listed if machine.left_out),
            problems=tuple(self.problems),
            unknown=unknown,
            lists=(*self.lists, *self.measuring),
            unread=tuple(table for table in self.unread if table not in unknown),
            checked=frozenset(self.side_tables.checked | {LOAD for vm in machines if vm.load}),
        )

    def _report_lack_of_machines(
        self, listed: Sequence[ListedMachine], unknown: Sequence[TablePreview]
    ) -> None:
        """Add a problem if the files list no machine, or none with a name."""
        if listed and all(machine.left_out == "unnamed" for machine in listed):
            self.problems.append(
                Problem("inventory-no-names", listed[0].line, path=listed[0].table)
            )
        if not listed and not unknown:
            self.problems += [] if self.lists else self.other_tabs
            if all(problem.code == "inventory-encoding-guessed" for problem in self.problems):
                self.problems.append(Problem("inventory-no-machines"))

    def add_deferred_tables(self) -> None:
        """Add the tables whose kind depends on the other tables."""
        for rows in self.incomplete:
            if not _has_measurements_but_no_sizes(rows.layout):
                self._add_table_with_missing_sizes(rows)
        self._add_lists_without_name_heading()
        self._add_tables_of_measurements_only()
        host_files = {table.file for table, _ in self.host_tables}
        other_files = any(table.file not in host_files for table in self.unread)
        if self.lists or other_files or any(host.vsphere for host in self.hosts):
            return
        for table, as_hosts in self.host_tables:
            path = table.file_and_sheet_name
            if table.tab in RVTOOLS_TABS:
                continue
            if is_surely_list_of_hosts(table, as_hosts):
                self.problems.append(Problem("inventory-only-hosts", path=path))
            elif layout := detect_table_layout(table, MACHINES):
                self.hosts = []
                self.problems.append(Problem("inventory-perhaps-hosts", path=path))
                self._add_machine_list(Rows(table, layout))

    def _add_lists_without_name_heading(self) -> None:
        """Add the longest such table of a file without a list, and those with further machines."""
        if not self.nameless:
            return
        understood, known = (
            {table.file for table in self.lists},
            KnownNames(self.machines, self.hosts),
        )
        by_length = sorted(self.nameless, key=lambda entry: -len(entry[0].rows))
        longest = {table.file: table for table, _ in reversed(by_length)}
        for table, layout in self.nameless:
            path = table.file_and_sheet_name
            unknown = known.rows_of_other_machines(self.strays[path][1])
            main = None if table.file in understood else longest[table.file]
            is_main = main is not None and (main is table or (main.tab == table.tab and unknown))
            has_more = not layout.numbered and any(is_like_server_name(row.name) for row in unknown)
            if (is_main or has_more) and not self._check_for_too_many_rows(table, layout):
                self.unread = [other for other in self.unread if other.key != path]
                self.strays[path] = table, stray_rows_around_list(table, layout)
                name = layout.columns["name"].heading
                self.problems.append(
                    Problem("inventory-numbered", path=path)
                    if layout.numbered
                    else Problem("inventory-names-guessed", found=name, path=path)
                )
                self._add_machine_list(Rows(table, layout))

    def _add_tables_of_measurements_only(self) -> None:
        for rows in self.incomplete:
            if _has_measurements_but_no_sizes(rows.layout):
                self._add_table_with_missing_sizes(rows)
        for table, layout in self.unkeyed:
            if name := column_naming_known_machines(table, layout, self.machines):
                self.unread = [
                    other for other in self.unread if other.key != table.file_and_sheet_name
                ]
                del self.strays[table.file_and_sheet_name]
                others = {
                    key: column
                    for key, column in layout.columns.items()
                    if column.place != name.place
                }
                self._add_table_with_missing_sizes(
                    Rows(table, replace(layout, columns={**others, "name": name}))
                )

    def _add_table_with_missing_sizes(self, rows: Rows) -> None:
        """Add a table that lacks some sizes, as details of known machines or as a new list."""
        known = {name_without_domain(machine.name) for machine in self.machines}
        names = ((line, rows.text(row, "name")) for line, row in rows)
        others = [(line, name) for line, name in names if name_without_domain(name) not in known]
        if not known or (others and not _has_measurements_but_no_sizes(rows.layout)):
            self._add_machine_list(rows)
            return
        for line, name in others:
            rows.report("inventory-unmatched", line, "name", name)
        self.side_tables.read_side_table(rows)
        self.problems += rows.all_problems()
        if rows.layout.has_load_or_iops:
            self.measuring.append(replace(table_preview(rows.table, rows.layout), questions=()))

    def _add_machine_list(self, rows: Rows) -> None:
        columns = rows.layout.columns
        checked = {word for field, word in _CHECKED_BY_FIELD.items() if field in columns}
        self.side_tables.checked |= checked
        cells = dict(rows)
        same_form = tuple(rows.layout.headings) in self.heading_ids
        heading_id = self.heading_ids.setdefault(tuple(rows.layout.headings), len(self.heading_ids))
        reader = MachineRows(rows, self.sheets[rows.table.file, rows.table.tab])
        if reader.has_too_many_machines():
            self.too_many = rows.table.file_and_sheet_name
            return
        machines, unlikely = flag_unlikely_sizes_and_build_questions(rows, reader.read())
        self.lists.append(machine_list_preview(rows, unlikely, reader.kinds.places))
        self.confirmed[rows.table.file_and_sheet_name] = rows.layout.confirmed
        self.side_tables.checked |= reader.measured.fields
        numbered = rows.layout.numbered
        earlier = (
            {}
            if numbered
            else positions_of_earlier_listings(machines, self.machines, same_form=same_form)
        )
        for machine in machines:
            repeated = not machine.left_out and self._record_row_and_tell_if_repeated(
                machine, heading_id, cells[machine.line]
            )
            if (position := earlier.get(machine.origin)) is not None:
                if names_of_differing_sizes(self.machines[position], machine):
                    rows.report("inventory-listed-twice", machine.line, "name", machine.name)
                self.machines[position] = merge_two_listings_of_machine(
                    self.machines[position], machine
                )
                repeated = True
            self.machines.append(replace(machine, left_out="duplicate") if repeated else machine)
        self.named_hosts |= hosts_named_by_machines(rows)
        self.hosts += read_hosts_from_export_script_rows(rows)
        self.problems += rows.all_problems()

    def _record_row_and_tell_if_repeated(
        self, machine: ListedMachine, heading_id: int, row: Row
    ) -> bool:
        """Remember a row, and return whether an earlier one has the same id and name or equal
        cells.
        """
        if machine.id:
            # vm-101 is unique within one vCenter only, and a clone may keep its UUID
            key: object = (machine.id, machine.name, machine.center, machine.site)
            cells: object = ()
        else:
            key, cells = machine, tuple(str(cell).strip() for cell in row)
        by_headings = self.seen.setdefault(key, {})
        seen_cells = by_headings.setdefault(heading_id, set())
        repeated = cells in seen_cells or len(by_headings) > 1
        seen_cells.add(cells)
        return repeated

    def _missing_processor_or_memory_column_problems(
        self, machines: Sequence[ListedMachine]
    ) -> Iterator[Problem]:
        used = {machine.table for machine in machines}
        for field, name, problem in (
            ("processors", "processors", Problem("inventory-no-processors")),
            ("memory", "memory_gb", Problem("inventory-no-memory")),
        ):
            lacking = used - {machine.table for machine in machines if getattr(machine, name)}
            for table in self.lists:
                if table.key in lacking and field not in table.proposed:
                    yield replace(problem, path=table.key)


def _table_with_detected_layout(table: Table) -> tuple[Table, Layout | None]:
    """Return a table and its layout. A column that holds several sizes is split into one each."""
    layout = detect_table_layout(table)
    if table.tab in RVTOOLS_TABS or (
        layout and (layout.kind != MACHINES or layout.has_processors_and_memory)
    ):
        return table, layout
    split = with_combined_size_column_split(
        table, (layout or best_effort_machine_layout(table)).row
    )
    return (split, detect_table_layout(split)) if split else (table, layout)


def _has_measurements_but_no_sizes(layout: Layout) -> bool:
    sizes = layout.columns.keys() & {*FIGURES, "system"}
    return layout.has_load_or_iops and not sizes and not layout.disks
