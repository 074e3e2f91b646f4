"""Reads the hosts that an inventory lists."""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from facts.inventory.cells.figures import GIB
from facts.inventory.cells.guest_systems import guest_system
from facts.inventory.cells.windows_numbers import SERVER_BUILDS
from facts.inventory.columns.name_columns import host_column_holds_guest_names
from facts.inventory.model import ListedHost, ListedMachine
from facts.inventory.readers.machine_rows import is_row_from_export_script
from facts.inventory.readers.measurements import MeasuredRows
from facts.inventory.readers.row_kinds import host_name_without_domain, is_label_of_total
from facts.inventory.readers.rows import Rows
from facts.inventory.tables import Cell
from facts.releases import HOST_RELEASES

_MIN_GB, _MAX_GB = 8, 65_536
_KEPT_BY_FIRMWARE = 0.0075
_AZURE_LOCAL_SKU = "406"
"""``OperatingSystemSKU`` of Azure Stack HCI and Azure Local, which share builds with Windows."""
_UNITS = (2**20, 2**10, 1, GIB)
"""RVTools writes MiB under most names of the column, and has written KiB and bytes."""


def read_host_table(rows: Rows) -> Iterator[ListedHost]:
    """Yield a host for each row of a table of hosts that has a name."""
    measured = MeasuredRows(rows)
    for line, row in rows:
        name = rows.text(row, "name")
        is_title = len(row) - row.count("") == 1 and len(rows.layout.columns) > 1
        if name and not (is_title or is_label_of_total(name)):
            build = SERVER_BUILDS.get(rows.text(row, "build"), "")
            system = rows.text(row, "system")
            release = guest_system(system) or build
            memory_gb = _read_plausible_host_memory_gb(rows, line, row)
            yield ListedHost(
                name=name,
                cluster=rows.text(row, "cluster"),
                site=rows.text(row, "site"),
                cores=_read_cores(rows, line, row),
                memory_gb=memory_gb and installed_memory_gb(memory_gb),
                release=release if release in HOST_RELEASES else "",
                vsphere="esx" in system.casefold(),
                load=measured.read_processor_load(line, row),
                virtual_processors=_read_running_virtual_processors(rows, line, row),
                table=rows.table.file_and_sheet_name,
                line=line,
            )


def _read_cores(rows: Rows, line: int, row: Sequence[Cell]) -> int | None:
    if "cores" in rows.layout.columns or "cores_per_socket" not in rows.layout.columns:
        return rows.read_count(line, row, "cores")
    sockets, each = (rows.read_count(line, row, field) for field in ("sockets", "cores_per_socket"))
    return sockets * each if sockets and each else None


def hosts_named_by_machines(rows: Rows) -> set[str]:
    """Return the hosts on which the machines of a list run, in lower case and without domain."""
    column = rows.layout.columns.get("host")
    if column is None:
        return set()
    pairs = {(rows.text(row, "host"), rows.text(row, "name")) for _, row in rows}
    short = [[*map(host_name_without_domain, pair)] for pair in pairs]
    hosts = [host for host, name in short if host not in ("", name)]
    is_shared = len({*hosts}) < len(hosts)
    guests_own = not is_shared and host_column_holds_guest_names(column, [row for _, row in rows])
    return set() if guests_own else {*hosts}


def with_named_hosts_left_out(
    machines: Sequence[ListedMachine], hosts: Collection[str]
) -> list[ListedMachine]:
    """Leave out the machines that are among ``hosts``, and the spare hosts listed with them.

    A spare host is named like the others and has as much memory. A row that says on which host it
    runs is a virtual machine in any case.
    """

    def series(vm: ListedMachine) -> tuple[str, str]:
        return vm.table, re.sub(r"\d+", "#", host_name_without_domain(vm.name))

    candidates = [vm for vm in machines if not (vm.left_out or vm.host)] if hosts else []
    named = [vm for vm in candidates if host_name_without_domain(vm.name) in hosts]
    memory = {series(vm): vm.memory_gb for vm in named if vm.memory_gb}
    spare = [vm for vm in candidates if (vm.memory_gb or 0) >= memory.get(series(vm), math.inf)]
    origins = {vm.origin for vm in (*named, *spare)}
    return [replace(vm, left_out="host") if vm.origin in origins else vm for vm in machines]


def installed_memory_gb(reported_gb: float) -> float:
    """Return the size of a host's modules. It reports a little less, by what its firmware keeps."""
    sizes = (math.ceil(reported_gb / step) * step for step in (32, 4))
    installed = (size for size in sizes if size * (1 - _KEPT_BY_FIRMWARE) <= reported_gb)
    return next(installed, reported_gb) if reported_gb % 8 else reported_gb


def with_loads_from_separate_table(
    hosts: Sequence[ListedHost], loads: Sequence[ListedHost]
) -> list[ListedHost]:
    """Return the hosts; those without a load get the one that a separate table gives their name."""
    by_name = {host.name.casefold(): host.load for host in loads}
    return [replace(host, load=host.load or by_name.get(host.name.casefold())) for host in hosts]


def read_hosts_from_export_script_rows(rows: Rows) -> Iterator[ListedHost]:
    """Yield the host of each row that our export script wrote.

    A host that the script could not reach, or that runs Azure Local, is reported too.
    """
    reported = set()
    for line, row in rows:
        name = rows.text(row, "host")
        if name and is_row_from_export_script(rows, row):
            if rows.text(row, "power") == "HostUnreachable":
                rows.report("inventory-unreachable", line, "host", name)
            azure_local = rows.text(row, "host_sku") == _AZURE_LOCAL_SKU
            if azure_local and name not in reported:
                rows.report("inventory-azure-local", line, "host", name)
                reported.add(name)
            yield ListedHost(
                name,
                rows.text(row, "cluster"),
                rows.text(row, "site"),
                rows.read_count(line, row, "host_cores"),
                rows.read_field_in_gb(line, row, "host_memory"),
                "" if azure_local else SERVER_BUILDS.get(rows.text(row, "host_build"), ""),
                hyper_v=True,
                storage=tuple(rows.text(row, "cluster_storage").split()),
                table=rows.table.file_and_sheet_name,
                line=line,
            )


def _read_running_virtual_processors(rows: Rows, line: int, row: Sequence[Cell]) -> int | None:
    """Return the number of virtual processors that run on a host, if the table says so.

    A plain "vCPUs" counts only in RVTools. In a hand-made list it may mean the host's own threads.
    """
    is_plain = rows.table.tab == "vHost" and "plain_vcpus" in rows.layout.columns
    return rows.read_count(line, row, "plain_vcpus" if is_plain else "virtual_processors")


def _read_plausible_host_memory_gb(rows: Rows, line: int, row: Sequence[Cell]) -> float | None:
    """Return a host's memory in GB, or None if the size is not plausible.

    If the heading has no unit, the first unit that gives a plausible size is used.
    """
    column = rows.layout.columns.get("memory")
    if column is None:
        return None
    units = (column.unit,) if column.unit else _UNITS
    sizes = (rows.read_column_in_gb(line, row, column, unit) for unit in units)
    return next((size for size in sizes if size and _MIN_GB <= size <= _MAX_GB), None)
