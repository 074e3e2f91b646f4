"""Whom the assumptions concern that no question asks about, or that remove an order line."""

from __future__ import annotations

from dataclasses import replace

from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.blueprint.parts import ALTERNATE, PartKind
from knowledge.estate.licensing.sql import paid_instances_by_cluster, sql_licences_to_order


def counts_on_controllers_of_one_domain(blueprint: Blueprint) -> bool:
    """Tell whether several listed domain controllers count as each other's partners."""
    return any(
        sum(len(blueprint.workloads[name].stated_members) for name in directory) > 1
        for directory in set(blueprint.directories.values())
    )


def sites_with_remote_witness(blueprint: Blueprint) -> list[str]:
    """Return the sites at which a quorum needs a witness in Azure or at another location."""
    return [
        part.site
        for part in blueprint.infrastructure
        if part.kind is PartKind.WITNESS and part.of != ALTERNATE and part.place.site != part.site
    ]


def sites_using_existing_sql_licences(blueprint: Blueprint) -> list[str]:
    """Return the sites that run a paid edition of SQL Server on licences that they own."""
    sites = {blueprint.clusters[name].site for name in paid_instances_by_cluster(blueprint)}
    return sorted(site for site in sites if "sql_licences" in blueprint.terms.for_site(site).owned)


def sql_cores_saved_by_assurance(blueprint: Blueprint) -> int:
    """Return how many more core licences the same VMs and hosts need without Software Assurance."""
    without = replace(blueprint, terms=replace(blueprint.terms, sql_assurance=False))
    return max(0, _sql_cores_to_order(without) - _sql_cores_to_order(blueprint))


def _sql_cores_to_order(blueprint: Blueprint) -> int:
    return sum(
        sum(sql_licences_to_order(blueprint, blueprint.clusters[name], instances).cores.values())
        for name, instances in paid_instances_by_cluster(blueprint).items()
    )
