"""Whether a site mostly keeps bulk data, for which flash is not worth its cost."""

from __future__ import annotations

from facts.products import Trait, has_trait
from knowledge.estate.blueprint.model import Blueprint, Machine
from knowledge.guidance import figure

BULK = "bulk-data-goes-on-hard-disks"


def keeps_bulk_data(blueprint: Blueprint, site: str) -> bool:
    """Whether its machines, with the copies that it receives, call for hard disks."""
    machines = [*blueprint.machines_at(site)]
    disks = sum(vm.size.disk or 0 for vm in machines)
    if disks < figure(BULK, "disk_gb"):
        return False
    bulk = sum(vm.size.disk or 0 for vm in machines if _is_bulk(blueprint, vm))
    return 100 * bulk >= disks * figure(BULK, "percent")


def _is_bulk(blueprint: Blueprint, vm: Machine) -> bool:
    product, size = blueprint.workloads[vm.workload].product, vm.size
    if product == "file-server":
        return True
    if has_trait(product, Trait.DATABASE):
        return False
    return bool(size.memory and (size.disk or 0) >= size.memory * figure(BULK, "disk_per_memory"))
