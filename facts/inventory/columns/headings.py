"""Decides how a table is read: its kind, its row of headings and the column of each field."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from facts.inventory.cells.guest_systems import guest_system
from facts.inventory.columns import user_columns
from facts.inventory.columns.heading_fields import (
    DATASTORES,
    DISKS,
    HOSTS,
    MACHINES,
    MEMORY,
    PARTITIONS,
    PROCESSORS,
    SNAPSHOTS,
    USB,
    match_headings_to_fields,
)
from facts.inventory.columns.heading_rows import (
    NO_HEADING,
    TOP_ROWS,
    guess_heading_row_by_width,
    has_numeric_cell,
    is_clear_size_heading,
    possible_heading_rows,
)
from facts.inventory.columns.host_lists import SURELY, evidence_of_hosts
from facts.inventory.columns.meanings import normalized_heading_and_unit
from facts.inventory.columns.measurement_columns import (
    IOPS,
    LOAD,
    LOAD_ELSE,
    MORE_IOPS,
    find_load_and_iops_columns,
    measurement_kind_of_heading,
)
from facts.inventory.columns.name_columns import (
    host_column_holds_guest_names,
    with_guest_host_names_as_name_column,
)
from facts.inventory.columns.processor_columns import PER_SOCKET, resolve_processor_columns
from facts.inventory.columns.quantity_columns import (
    ask_if_sizes_are_row_totals,
    columns_of_size_times_quantity,
)
from facts.inventory.columns.size_columns import SizeColumns, holds_disk_sizes_instead_of_names
from facts.inventory.columns.value_columns import (
    questions_on_possible_scope_columns,
    recognise_columns_by_values,
)
from facts.inventory.model import Column, ColumnQuestion
from facts.inventory.tables import RVTOOLS_TABS, Cell, Table

__all__ = [
    "ADDED",
    "AMOUNTS",
    "DATASTORES",
    "DISKS",
    "FIELDS",
    "HOSTS",
    "MACHINES",
    "MEMORY",
    "PARTITIONS",
    "PROCESSORS",
    "SAMPLE_ROWS",
    "SETTLED",
    "SNAPSHOTS",
    "TOP_ROWS",
    "USB",
    "Layout",
    "best_effort_machine_layout",
    "detect_table_layout",
    "has_numeric_cell",
    "is_clear_size_heading",
    "is_surely_list_of_hosts",
    "layout_of_list_without_name_heading",
    "layout_with_user_columns",
    "match_headings_to_fields",
]

FIELDS = (
    "name",
    "processors",
    "memory",
    "disk",
    "system",
    "power",
    "role",
    "site",
    "cluster",
    "used",
    "group",
    "importance",
    "environment",
    LOAD,
    IOPS,
    "sockets",
    PER_SOCKET,
    "quantity",
    "scope",
    "hypervisor",
    "owner",
)
"""The fields that a user can assign to columns."""
AMOUNTS = ("memory", "disk", "used")
"""Fields with a unit: an assignment may give its bytes under ``FIELD_unit``."""
ADDED, SETTLED = "added:", "settled:"
"""Key prefixes in a mapping: the column is a further disk; the user has confirmed it."""
SAMPLE_ROWS = 20
"""The number of rows whose values are used to test a possible row of headings."""
_BY_TAB = {
    "vInfo": MACHINES,
    "vHost": HOSTS,
    "vDisk": DISKS,
    "vPartition": PARTITIONS,
    "vMemory": MEMORY,
    "vCPU": PROCESSORS,
    "vSnapshot": SNAPSHOTS,
    "vDatastore": DATASTORES,
    "vUSB": USB,
}
_SUPPLEMENTS = {
    "processors": ("cores",),
    "memory": ("assigned_memory", "maximum_memory", "dynamic_memory"),
    "disk": ("provisioned", "guest_disk"),
    "system": ("system_else", "system_details"),
    "role": ("role_else",),
    "owner": ("owner_else",),
    LOAD: (LOAD_ELSE,),
}
"""Fields that no longer count once the user has chosen another column for the main one."""
_DERIVED_FROM = {
    "processors": ("cores", "sockets", PER_SOCKET),
    "memory": ("assigned_memory",),
    "system": ("system_else", "system_details", "system_family", "system_version", "system_build"),
    "role": ("role_else", "description", "software"),
    "used": ("free", "used_percent"),
    "scope": ("lifecycle",),
    "owner": ("owner_else",),
    LOAD: (LOAD_ELSE,),
}
"""For each field, the other fields from which it is read if it has no column."""


@dataclass(frozen=True)
class Layout:
    """How a table is to be read: its kind, the last row of its headings, a column for each field.

    ``disks`` are the columns that each hold the size of one disk. In a list without names the
    machines are ``numbered``, and the column of names is an imaginary one after the last.
    """

    kind: str
    row: int
    columns: Mapping[str, Column]
    disks: Sequence[Column] = ()
    headings: Sequence[str] = ()
    questions: Sequence[ColumnQuestion] = ()
    numbered: bool = False
    confirmed: frozenset[str] = frozenset()
    """The sizes that the user has confirmed, however unlikely they are."""

    @property
    def has_processors_and_memory(self) -> bool:
        """Whether the table has columns for both processors and memory."""
        counted = "processors" in self.columns or {"sockets", PER_SOCKET} <= self.columns.keys()
        return counted and "memory" in self.columns

    @property
    def has_load_or_iops(self) -> bool:
        """Whether the table has a column of processor load or IOPS."""
        return LOAD in self.columns or IOPS in self.columns

    @property
    def source_columns_of_derived_fields(self) -> dict[str, tuple[int, ...]]:
        """For each of FIELDS without a column of its own, the columns from which it is read."""
        places = {
            field: tuple(self.columns[other].place for other in others if other in self.columns)
            for field, others in _DERIVED_FROM.items()
        }
        places["disk"] = tuple(disk.place for disk in self.disks)
        return {
            field: found for field, found in places.items() if found and field not in self.columns
        }


def detect_table_layout(table: Table, kind: str | None = None) -> Layout | None:
    """Return how to read a table, as one of ``kind`` if given; None if its headings do not say."""
    if table.tab in RVTOOLS_TABS and table.tab not in _BY_TAB:
        return None
    candidates = _layouts_for_possible_heading_rows(table, kind)
    usable = (
        candidate for candidate in candidates if _has_enough_columns_to_read(candidate, table.tab)
    )
    best = max(usable, key=_score_of_recognised_columns, default=None)
    return best and _layout_from_headings(
        best.kind, best.row, best.headings, table.rows[best.row + 1 :]
    )


def layout_of_list_without_name_heading(table: Table) -> Layout | None:
    """Return the layout of a list with processors and memory, but no recognised column of names."""
    layout = best_effort_machine_layout(table)
    if (
        not layout.has_processors_and_memory
        or _detect_table_kind(table, layout.row, layout.headings) != MACHINES
    ):
        return None
    rows = [row for row in table.rows[layout.row + 1 :] if has_numeric_cell(row)]
    taken = {column.place: field for field, column in layout.columns.items()}
    for place, heading in enumerate(layout.headings):
        if not (cells := _cells_if_all_distinct_names(rows, place)):
            continue
        if taken.get(place) == "host" and host_column_holds_guest_names(
            layout.columns["host"], rows
        ):
            others = {field: column for field, column in layout.columns.items() if field != "host"}
            return replace(layout, columns={"name": Column(place, heading), **others})
        if taken.get(place) in ("host", "cluster", "site"):  # perhaps their sums
            lists_machines = "system" in layout.columns or "power" in layout.columns
            return (
                _with_machines_numbered_instead_of_named(layout, table) if lists_machines else None
            )
        if place not in taken and not has_numeric_cell([*cells]):
            return replace(layout, columns={"name": Column(place, heading), **layout.columns})
    return _with_machines_numbered_instead_of_named(layout, table) if rows else None


def _cells_if_all_distinct_names(rows: Sequence[Sequence[Cell]], place: int) -> set[str]:
    """Return the cells of a column if all differ and have letters, else none."""
    cells = {str(row[place]).strip() for row in rows if place < len(row)}
    has_letters = all(re.search(r"[^\W\d]", text) for text in cells)
    return cells if len(cells) == len(rows) > 1 and has_letters else set()


def _with_machines_numbered_instead_of_named(layout: Layout, table: Table) -> Layout:
    name = Column(max(map(len, table.rows)))
    return replace(layout, columns={"name": name, **layout.columns}, numbered=True)


def _layouts_for_possible_heading_rows(table: Table, kind: str | None) -> Iterator[Layout]:
    for row, headings in possible_heading_rows(table):
        below = table.rows[row + 1 : row + 1 + SAMPLE_ROWS]
        yield _layout_from_headings(
            kind or _detect_table_kind(table, row, headings), row, headings, below
        )


def best_effort_machine_layout(table: Table) -> Layout:
    """Return the layout of a table as a list of machines, even if few columns are recognised."""
    if recognised := detect_table_layout(table, MACHINES):
        return recognised
    sized = (
        candidate
        for candidate in _layouts_for_possible_heading_rows(table, MACHINES)
        if "memory" in candidate.columns
    )
    if best := max(sized, key=_score_of_recognised_columns, default=None):
        row, headings = best.row, best.headings
    else:
        row = guess_heading_row_by_width(table)
        headings = [] if row == NO_HEADING else [*map(str, table.rows[row])]
    return _layout_from_headings(MACHINES, row, headings, table.rows[row + 1 :])


def layout_with_user_columns(table: Table, places: Mapping[str, int]) -> Layout:
    """Return the layout of a table with the user's column, from 0, for each of FIELDS."""
    base = best_effort_machine_layout(table)
    added = user_columns.column_indexes_with_key_prefix(places, ADDED)
    taken = {places[field] for field in FIELDS if field in places}.union(added)
    settled = set(user_columns.column_indexes_with_key_prefix(places, SETTLED))
    columns = _remaining_columns_of_internal_fields(base, taken)
    disks = [disk for disk in base.disks if disk.place not in settled]
    questions = user_columns.unanswered_column_questions(
        base.questions, settled, taken, adds_disks=bool(added)
    )

    def column_at(place: int, field: str) -> Column:
        unit = places.get(f"{field}_unit")
        return user_columns.user_chosen_column(place, base.headings, unit, base.columns.get(field))

    for field in FIELDS:
        place = places.get(field)
        if place is not None:
            columns[field] = column_at(place, field)
        if place != (base.columns[field].place if field in base.columns else None):
            disks = [] if field == "disk" else disks
            questions = [question for question in questions if question.figure != field]
            _drop_supplementary_columns_of_field(columns, field)
    if PER_SOCKET in columns.keys() - base.columns.keys() and "processors" in columns:
        columns.setdefault("sockets", columns.pop("processors"))
    if added and not disks and "disk" in columns:
        disks = [columns.pop("disk")]
    disks = user_columns.disk_columns_with_user_additions(
        disks, added, places.get("disk_unit"), column_at
    )
    confirmed = user_columns.confirmed_fields(AMOUNTS, places, settled)
    layout = replace(base, columns=columns, disks=disks, questions=questions, confirmed=confirmed)
    return layout if "name" in columns else _with_machines_numbered_instead_of_named(layout, table)


def _remaining_columns_of_internal_fields(base: Layout, taken: set[int]) -> dict[str, Column]:
    """Return the recognised columns outside FIELDS, less those that the user has taken."""
    return {
        field: column
        for field, column in base.columns.items()
        if field not in FIELDS and column.place not in taken
    }


def _drop_supplementary_columns_of_field(columns: dict[str, Column], field: str) -> None:
    """Remove the columns that only supplemented the former column of a field."""
    parts = [name for name in columns if field == IOPS and name.startswith(MORE_IOPS)]
    for supplement in (*_SUPPLEMENTS.get(field, ()), *parts):
        columns.pop(supplement, None)


def _layout_from_headings(
    kind: str, row: int, headings: Sequence[str], below: Sequence[Sequence[Cell]] = ()
) -> Layout:
    columns = match_headings_to_fields(kind, headings)
    if kind == MACHINES:
        columns = _without_false_system_columns(columns, headings, below)
    taken = {column.place for column in columns.values()}
    free = {place: heading for place, heading in enumerate(headings) if place not in taken}
    if kind in (MACHINES, PROCESSORS, HOSTS):
        for field, column in find_load_and_iops_columns(free, below, kind).items():
            columns[field] = column
            del free[column.place]
    if kind != MACHINES:
        return Layout(kind, row, columns, (), headings)
    sure_quantity = "quantity" in columns
    if other_quantity := columns.pop("quantity_else", None):
        columns.setdefault("quantity", other_quantity)
    for place in (
        columns_of_size_times_quantity(columns["quantity"], free, below)
        if "quantity" in columns
        else ()
    ):
        del free[place]
    sizes = SizeColumns(free, below, dynamic="dynamic_memory" in columns)
    columns, questions = resolve_processor_columns(sizes.columns | columns, below)
    _resolve_used_and_free_space_columns(columns, sizes.disks)
    if "quantity" in columns:
        questions += ask_if_sizes_are_row_totals(columns, below, sure=sure_quantity)
    if "memory" in columns or "processors" in columns:
        columns |= recognise_columns_by_values(free, below, columns)
        taken = {column.place for column in columns.values()}
        unread = {place: heading for place, heading in free.items() if place not in taken}
        questions += questions_on_possible_scope_columns(
            unread if "scope" not in columns else {}, below
        )
    columns = with_guest_host_names_as_name_column(columns, below)
    if "group" in columns and _mostly_holds_operating_systems(columns["group"], below):
        columns.setdefault("system", columns.pop("group"))
    return Layout(kind, row, columns, sizes.disks, headings, [*sizes.questions, *questions])


def _without_false_system_columns(
    columns: dict[str, Column], headings: Sequence[str], rows: Sequence[Sequence[Cell]]
) -> dict[str, Column]:
    """Drop the columns that only seem to name a system: sizes under "OS", the version of a VM."""
    disks = {
        column.place
        for field, column in columns.items()
        if field in ("system", "system_else", "group", "software")
        and holds_disk_sizes_instead_of_names(column, rows)
    }
    if disks:
        others = ["" if place in disks else text for place, text in enumerate(headings)]
        columns = match_headings_to_fields(MACHINES, others)
    names = {normalized_heading_and_unit(heading).name for heading in headings}
    version = columns.get("system_version")
    if (
        version
        and normalized_heading_and_unit(version.heading).name == "version"
        and names & {"generation", "memorystartup"}
    ):
        del columns["system_version"]
    return columns


def _resolve_used_and_free_space_columns(
    columns: dict[str, Column], disks: Sequence[Column]
) -> None:
    """Prefer the space that the guest uses, and drop a bare "Free" unless it follows a disk."""
    if (guest := columns.pop("guest_used", None)) and guest.unit:
        columns["used"] = guest
    free = columns.get("free")
    if free and normalized_heading_and_unit(free.heading).name in (
        "free",
        "available",
        "空",
        "空き",
    ):
        before = (*disks, *(columns[field] for field in ("disk", "used") if field in columns))
        if all(column.place != free.place - 1 for column in before):
            del columns["free"]


def _mostly_holds_operating_systems(column: Column, rows: Sequence[Sequence[Cell]]) -> bool:
    """Return whether a column such as "System" holds operating systems, not customer systems."""
    cells = [str(row[column.place]) for row in rows[:SAMPLE_ROWS] if column.place < len(row)]
    return 2 * sum(guest_system(cell) not in ("", "other") for cell in cells) > len(cells)


def _has_enough_columns_to_read(candidate: Layout, tab: str) -> bool:
    fields = {*candidate.columns}
    if "name" not in fields or candidate.kind != MACHINES:
        return "name" in fields
    if fields & {"memory", "processors", "cores_per_socket", LOAD, IOPS} or tab == "vInfo":
        return True
    # other tabs of RVTools list machines as well, a line for each adapter, drive or tool
    names = {normalized_heading_and_unit(heading).name for heading in candidate.headings}
    per_device = "powerstate" in names and names & {"adapter", "devicenode", "upgradeable"}
    return not per_device and ("system" in fields or {"disk", "power"} <= fields)


def _score_of_recognised_columns(candidate: Layout) -> int:
    columns = (*candidate.columns.values(), *candidate.disks)
    load = candidate.columns.get(LOAD)
    has_kind = bool(load and measurement_kind_of_heading(load.heading))
    return sum(3 if column.unit else 2 for column in columns) + has_kind


def is_surely_list_of_hosts(table: Table, layout: Layout) -> bool:
    """Return whether a table that was read as hosts cannot be a list of servers to virtualise."""
    columns = _layout_from_headings(MACHINES, 0, layout.headings).columns
    below = table.rows[layout.row + 1 : layout.row + 1 + SAMPLE_ROWS]
    return evidence_of_hosts(table, layout.headings, columns, below) == SURELY


def _detect_table_kind(table: Table, row: int, headings: Sequence[str]) -> str:
    """Return the kind of a table, by its tab or by columns that only one kind has."""
    if table.tab in _BY_TAB:
        return _BY_TAB[table.tab]
    names = {normalized_heading_and_unit(heading).name for heading in headings}
    fields = _layout_from_headings(MACHINES, 0, headings).columns
    markers = (
        (DISKS, {"diskpath"}),
        (DISKS, {"sourcedisksize"}),
        (DISKS, {"vm", "capacity", "raw"}),
        (PARTITIONS, {"consumed", "capacity"}),
        (MEMORY, {"size", "overhead"}),
        (PROCESSORS, {"cpus", "coresps"}),
        (SNAPSHOTS, {"vm", "quiesced"}),
        (USB, {"vm", "devicenode", "ehcienabled"}),
        (DATASTORES, {"name", "type", "capacity"}),
    )
    for kind, needed in markers:
        if needed <= names and "memory" not in fields:
            return kind
    below = table.rows[row + 1 : row + 1 + SAMPLE_ROWS]
    return HOSTS if evidence_of_hosts(table, headings, fields, below) else MACHINES
