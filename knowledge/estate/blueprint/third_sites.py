"""The third sites whose copies would start without a domain controller."""

from __future__ import annotations

from collections.abc import Iterator

from knowledge.estate.blueprint.model import Blueprint, Workload


def without_directory(blueprint: Blueprint) -> Iterator[tuple[str, Workload]]:
    """Each third site with a workload whose domain has neither a controller nor its copy there.

    Controllers that the design adds are not counted.
    """
    for name, workload in sorted(blueprint.workloads.items()):
        site = workload.extension.site if workload.extension else ""
        if not site or blueprint.sites[site].outside_controller:
            continue
        needed = (need for need in blueprint.dependencies[name] if need.kind == "directory")
        controllers = [blueprint.workloads[own] for need in needed for own in need.providers]
        machines = (vm for controller in controllers for vm in controller.machines if vm.certain)
        if controllers and all(blueprint.clusters[vm.cluster].site != site for vm in machines):
            yield site, workload
