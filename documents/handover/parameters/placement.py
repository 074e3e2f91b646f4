"""The table that puts each VM on one of several standalone recovery hosts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from math import ceil

from documents.handover.build.values import ClusterValues
from documents.handover.workbooks.spreadsheet import Cell, cell_for_user_text
from facts.made_up_names import in_language
from knowledge.briefing.grouping import group_by_key
from knowledge.estate.blueprint.model import BlueprintVm
from knowledge.estate.capacity.volume_space import volume_space_needed
from knowledge.tables.storage_space import GIB


def placement_rows(values: ClusterValues) -> Iterator[list[Cell]]:
    """Yield a row for each VM, and after those of a host their total and its storage."""
    text = values.context.text
    hosts = group_by_key((host, vm) for vm, host in values.replication.fixed_hosts().items())
    for number, machines in sorted(hosts.items()):
        place = [cell_for_user_text(values.label), Cell(values.host_name_in_drawings(number))]
        for vm in machines:
            system = in_language(vm.workload, values.context.language)
            name = cell_for_user_text(vm.name or f"{system} #{vm.number}")
            role = Cell(text(f"handover.machine.{'replica' if vm.is_replica else vm.role}"))
            yield [*place, name, role, *_size_cells([vm]), Cell("")]
        space = volume_space_needed(values.blueprint, values.cluster, machines)
        storage = Cell(ceil(space.maximum_bytes_needed / GIB) or "—")
        yield [*place, Cell(text("handover.host-total")), Cell(""), *_size_cells(machines), storage]


def _size_cells(machines: Sequence[BlueprintVm]) -> list[Cell]:
    memory = sum(vm.size.memory or 0 for vm in machines)
    disk = sum(vm.size.gb_on_host_volumes for vm in machines)
    return [Cell(ceil(gb) or "—") for gb in (memory, disk)]
