"""Whether a site mostly keeps bulk data, for which flash is not worth its cost."""

from __future__ import annotations

from itertools import groupby
from operator import attrgetter

from facts.products import Trait, has_trait
from knowledge.estate.blueprint.model import Blueprint
from knowledge.guidance import figure

BULK = "bulk-data-goes-on-hard-disks"


def keeps_bulk_data(blueprint: Blueprint, site: str) -> bool:
    """Whether its machines, with the copies that it receives, call for hard disks."""
    machines = [*blueprint.machines_at(site)]
    disks = sum(vm.size.disk or 0 for vm in machines)
    if disks < figure(BULK, "disk_gb"):
        return False
    per_memory, bulk = figure(BULK, "disk_per_memory"), 0.0
    for name, members in groupby(machines, attrgetter("workload")):
        product, sizes = blueprint.workloads[name].product, (vm.size for vm in members)
        if product == "file-server":
            bulk += sum(size.disk or 0 for size in sizes)
        elif not has_trait(product, Trait.DATABASE):
            bulk += sum(
                size.disk
                for size in sizes
                if size.disk and size.memory and size.disk >= size.memory * per_memory
            )
    return 100 * bulk >= disks * figure(BULK, "percent")
