"""The space that VMs need on the volumes of a cluster, also while a host is emptied."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from heapq import heapreplace
from itertools import accumulate, groupby
from operator import attrgetter

from facts.kinds.copy_kinds import CopyTrait
from knowledge.estate.blueprint.model import Blueprint, BlueprintVm, Cluster, Event, Role
from knowledge.estate.capacity.growth import (
    PERCENT,
    ceil_divide_by_100,
    grown_size_percent_by_workload,
)
from knowledge.estate.capacity.memory import Interval
from knowledge.estate.capacity.replica_changes import RANGE, data_sent_to_copy
from knowledge.guidance import figure
from knowledge.tables.storage_space import GIB, VolumeSpace

FREE_SPACE = "csv-capacity-sum"
LOGS = "replication-log-grows-beside-the-disk"


def volume_space_needed(
    blueprint: Blueprint, cluster: Cluster, machines: Sequence[BlueprintVm]
) -> VolumeSpace:
    """Return the volume space that the machines need, itemised as in the record on volume size."""
    growth = grown_size_percent_by_workload(blueprint, cluster, machines)
    days, log_percent = figure(FREE_SPACE, "days"), figure(LOGS, "percent")
    disks = merging = logs = points = 0
    member = Role.MEMBER
    for name, workload_vms in groupby(machines, attrgetter("workload")):
        copy, daily = blueprint.vm_owners[name].copy, _daily_change_estimator(blueprint, name)
        is_logged = copy is not None and copy.has_trait(CopyTrait.LOGS_WRITES)
        grown = growth[name]
        for vm in workload_vms:
            disk = round(vm.size.gb_on_host_volumes * GIB) * grown
            changes = daily(vm) * grown * days
            disks += disk
            if changes > merging:
                merging = max(merging, min(disk, changes))
            if is_logged and vm.role is member:
                logs += min(changes, disk * log_percent // PERCENT)
            elif copy and copy.history_hours and vm.is_replica:
                points += data_sent_to_copy(vm, copy, cluster).points[1]
    memory = sum(vm.size.memory or 0 for vm in machines)
    stated = cluster.storage.free_percent
    return VolumeSpace(
        disks=ceil_divide_by_100(disks),
        images=round(memory * GIB) if cluster.storage.saves_memory else 0,
        merging=ceil_divide_by_100(merging) if stated is None else 0,
        logs=ceil_divide_by_100(logs) if stated is None else 0,
        points=points,
        free_percent=figure(FREE_SPACE, "percent") if stated is None else stated,
    )


def _daily_change_estimator(blueprint: Blueprint, name: str) -> Callable[[BlueprintVm], int]:
    """Return a function that gives a VM's changed bytes a day; the upper estimate if unstated."""
    workload = blueprint.vm_owners[name]
    copy = workload.copy or workload.offsite
    if copy and (stated := copy.changed_gb) is not None:
        return lambda _: round(stated * GIB)
    percent = blueprint.clusters[workload.cluster].changed_percent or figure(RANGE, "most_percent")
    return lambda vm: int(round(vm.size.least_disk_gb * GIB) * percent // PERCENT)


def vms_moved_with_disks_for_maintenance(
    blueprint: Blueprint, cluster: Cluster
) -> list[BlueprintVm]:
    """Return the VMs that leave a standalone host with their disks before its maintenance."""
    if cluster.clustered:
        return []
    return [
        vm
        for workload in blueprint.workloads_on(cluster.name)
        if Event.MAINTENANCE in workload.hosts_cover
        for vm in workload.machines
        if vm.cluster == cluster.name and not vm.is_replica
    ]


def free_bytes_needed_to_empty_host(blueprint: Blueprint, cluster: Cluster) -> Interval:
    """Return the bytes that equal hosts keep free so that any one host can be emptied.

    A VM cannot be split, so at worst all receiving hosts but one waste the size of the largest VM.
    """
    moving, others = (
        vms_moved_with_disks_for_maintenance(blueprint, cluster),
        (cluster.hosts or 1) - 1,
    )
    if not (moving and others) or cluster.storage.attached == "smb3":
        return 0, 0
    space = volume_space_needed(blueprint, cluster, moving)
    largest = max(volume_space_needed(blueprint, cluster, [vm]).disks for vm in moving)
    # a vendor of processors may have only two hosts
    takers = 1 if cluster.hosts_free_for_moves > 1 else others
    wasted = (takers - 1) * largest
    return space.minimum_bytes_needed // others, (
        space.maximum_bytes_needed + wasted * (takers + 1)
    ) // takers


def bytes_needed_for_whole_vms(blueprint: Blueprint, cluster: Cluster) -> Interval:
    """Return the bytes that equal standalone hosts need in all, since no VM spans two of them.

    Less than the first figure cannot hold the disks. The second does, with reserves.
    """
    hosts, machines = cluster.hosts or 1, blueprint.machines_on(cluster.name)
    if cluster.clustered or cluster.storage.attached or hosts == 1 or not machines:
        return 0, 0
    growth = grown_size_percent_by_workload(blueprint, cluster, machines)

    def disk_bytes(vm: BlueprintVm) -> int:
        return round(vm.size.gb_on_host_volumes * GIB) * growth[vm.workload] // PERCENT

    ordered = sorted(machines, key=lambda vm: (disk_bytes(vm), vm.size.memory or 0), reverse=True)
    sizes = [*map(disk_bytes, ordered)]
    sums = [0, *accumulate(sizes)]
    # Of the n * hosts + 1 largest VMs, some host holds n + 1: at best the smallest of them.
    start, end = max(
        ((last - last // hosts, last + 1) for last in range(0, len(sizes), hosts)),
        key=lambda span: sums[span[1]] - sums[span[0]],
    )
    fullest = volume_space_needed(blueprint, cluster, ordered[start:end])
    loads = [0] * hosts
    for size in sizes:  # an actual distribution proves that the second figure is enough
        heapreplace(loads, loads[0] + size)
    return hosts * fullest.minimum_bytes_needed, hosts * max(fullest.maximum_bytes_needed, *loads)
