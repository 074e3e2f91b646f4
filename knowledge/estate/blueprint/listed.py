"""What an imported list leaves too uncertain to buy by."""

from __future__ import annotations

from knowledge.estate.blueprint.model import Blueprint, Origin, Workload


def lacks_sizes(blueprint: Blueprint, site: str) -> bool:
    """Whether the hosts of a site would be sized from a list without memory or processors."""
    listed = [vm for vm in blueprint.machines_at(site) if vm.name]
    return bool(listed) and any(
        all(getattr(vm.size, figure) is None for vm in listed)
        and all(own.origins.get(supply) is not Origin.GIVEN for own in blueprint.clusters_at(site))
        for figure, supply in (("memory", "host_memory"), ("processors", "host_cores"))
    )


def sure_product(workload: Workload) -> str:
    """Its product; empty where nothing but the names of its machines suggests it."""
    doubted = ("product" in vm.doubts for vm in workload.machines if vm.name)
    return "" if next(doubted, False) and all(doubted) else workload.product
