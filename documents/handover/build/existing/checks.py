"""Which steps of a cluster in operation only check what exists."""

from __future__ import annotations

from documents.handover.build.entry import Entry
from documents.handover.build.steps import STEPS
from documents.handover.build.values import ClusterValues
from knowledge.briefing.changes.hosts import host_changes, is_in_operation
from knowledge.briefing.changes.workloads import gains_copy, gains_vms

HOST_SLOTS = ("features", "networks", "accounts", "workgroup", "multipath", "storage")
CLUSTER_SLOTS = (
    "validation",
    "cluster",
    "cluster-networks",
    "witness",
    "pool",
    "volumes",
    "migration",
)
_RECEIVER_SLOTS = ("broker", "replica-firewall", "replica-server")
_COPY_SLOTS = ("replication", "before-copies", "copies")
_STILL_TO_DO = {
    "add-storage-replica",
    "log-volumes",
    "placement",
    "large-machine",
    "add-adapters",
    "add-adapters-beside-the-switch",
    "add-reserve",
    "plan-move-to-a-supported-release",
}
"""Steps that are in the plan because something is lacking."""
_OF_THE_HOSTS = {task for step in STEPS if step.id in HOST_SLOTS for task in step.tasks}


def only_checks(entry: Entry) -> bool:
    """Return whether a step describes hosts, storage, VMs or copies that run already."""
    cluster, blueprint = entry.cluster, entry.cluster.blueprint
    if not is_in_operation(blueprint, cluster.cluster) or entry.ids & _STILL_TO_DO:
        return False
    if entry.slot in (*HOST_SLOTS, *CLUSTER_SLOTS) or entry.ids & _OF_THE_HOSTS:
        return True
    return _guests_and_copies_exist(entry)


def _guests_and_copies_exist(entry: Entry) -> bool:
    cluster, blueprint = entry.cluster, entry.cluster.blueprint
    is_migrating = blueprint.terms.for_site(cluster.site).migrating
    if entry.key == "added-machines":
        return not (is_migrating or any(vm.is_added_by_design for vm in cluster.running_machines))
    named = [blueprint.workloads[task.name] for task in entry.tasks if task.subject == "workload"]
    if entry.slot == "settle":
        is_new = any(gains_vms(one) or gains_copy(blueprint, one) for one in named)
        return not (is_migrating or is_new)
    if entry.slot == "guests" and any(task.id.startswith("check-") for task in entry.tasks):
        return not (is_migrating or any(map(gains_vms, named)))
    if entry.slot in _COPY_SLOTS and named and not entry.step:
        return not any(gains_copy(blueprint, workload) for workload in named)
    return entry.slot in (*_RECEIVER_SLOTS, *_COPY_SLOTS) and _is_replicating(cluster)


def _is_replicating(cluster: ClusterValues) -> bool:
    """Return whether all copies that leave or reach a cluster run, and no new host takes part."""
    blueprint = cluster.blueprint
    names = {vm.workload for vm in blueprint.machines_on(cluster.cluster.name)}
    workloads = [blueprint.workloads[name] for name in names]
    ends = (blueprint.clusters[vm.cluster] for one in workloads for vm in one.machines)
    for end in {end.name: end for end in ends}.values():
        if not is_in_operation(blueprint, end):
            return False
        hosts = host_changes(blueprint, end)
        # A broker hides its nodes from the other side; standalone hosts are admitted by name.
        if hosts.is_formed or (hosts.added and not end.clustered):
            return False
    return not any(gains_copy(blueprint, workload) for workload in workloads)
