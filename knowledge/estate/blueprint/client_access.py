"""Which workloads need a load balancer to lead their clients to a surviving member."""

from __future__ import annotations

from facts.products import product_named_by_answer
from knowledge.estate.blueprint.model import Blueprint, Role, Workload

CLIENT_ACCESS = "members-need-a-load-balancer"
FARM = "farm"


def needs_balancer(workload: Workload) -> bool:
    """Return whether the workload's method includes a load balancer.

    With NLB the members share an address themselves, so they need none.
    """
    if workload.guest_layer in ("load-balancer", "guest-nlb"):
        return workload.guest_layer == "load-balancer"
    if workload.deployment != product_named_by_answer(workload.product).balanced_deployment:
        return False
    return len(workload.machines_in_roles(Role.MEMBER, Role.STANDBY)) > 1


def needs_balancer_at(blueprint: Blueprint, workload: Workload, site: str) -> bool:
    """Return whether the workload needs a load balancer at a site where it has VMs.

    Clients go straight to the only server of a site. At the main site that is not enough if a
    server elsewhere takes over automatically: the load balancer then stands in front of both.
    """
    if not needs_balancer(workload):
        return False
    if site == workload.site and workload.copy and workload.copy.automatic:
        return True
    servers = (vm for vm in workload.machines if vm.role is not Role.WITNESS)
    return sum(blueprint.clusters[vm.cluster].site == site for vm in servers) != 1


def needs_balancer_in_azure(workload: Workload) -> bool:
    """Return whether the workload needs a load balancer in Azure, which does not support NLB."""
    return workload.guest_layer == "guest-nlb" or needs_balancer(workload)
