"""What decides how the VMs of a site get from its old hosts to those that replace them."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

from facts.releases import is_release, is_release_in_range
from knowledge.estate.assessment.checks.load import has_storage_in_use
from knowledge.estate.blueprint.model import CONTROLLER, HYPER_V_REPLICA, Blueprint, Cluster
from knowledge.estate.blueprint.workload import Copy
from knowledge.estate.planning.shared_disks import shared_disk_gb_by_use


class KeptStorage(StrEnum):
    """How the old and the new hosts both reach the storage that holds the VMs today."""

    NONE = "none"
    LUNS = "luns"
    SHARES = "shares"


@dataclass(frozen=True, slots=True)
class HostReplacement:
    """The move to one cluster of replacement hosts.

    ``moved`` are the workloads with VMs that run today. Those ``with_shared_disks`` have to stop
    for the move. ``replicated`` have VMs that Hyper-V Replica sends from here, and ``received``
    have their replicas here. ``needs_version_check`` says that the oldest VMs would not start.
    """

    storage: KeptStorage
    moved: tuple[str, ...]
    with_shared_disks: tuple[str, ...]
    replicated: tuple[str, ...]
    received: tuple[str, ...]
    has_controllers: bool
    needs_version_check: bool


def host_replacement(blueprint: Blueprint, cluster: Cluster) -> HostReplacement | None:
    """Return what the move to a cluster involves; None unless its hosts replace running ones."""
    if not cluster.has_replacement_hosts:
        return None
    release = cluster.host.release
    machines = blueprint.machines_on(cluster.name)
    running = (vm for vm in machines if not (vm.is_replica or vm.is_added_by_design))
    moved = [blueprint.vm_owners[name] for name in dict.fromkeys(vm.workload for vm in running)]
    copies = _replicas_between_existing_clusters(blueprint)
    return HostReplacement(
        storage=kept_storage(blueprint, cluster),
        moved=tuple(workload.name for workload in moved),
        with_shared_disks=tuple(
            workload.name for workload in moved if shared_disk_gb_by_use(blueprint, workload)
        ),
        replicated=tuple(name for name, copy in copies.items() if copy.source == cluster.name),
        received=tuple(name for name, copy in copies.items() if copy.target == cluster.name),
        has_controllers=any(workload.product == CONTROLLER for workload in moved),
        needs_version_check=is_release(release) and is_release_in_range(release, ">=2022"),
    )


def kept_storage(blueprint: Blueprint, cluster: Cluster) -> KeptStorage:
    """Return the kind of existing storage system that holds the VMs of a cluster."""
    if not (cluster.storage.array_kind and has_storage_in_use(blueprint, cluster)):
        return KeptStorage.NONE
    return KeptStorage.SHARES if cluster.storage.array_kind == "smb3" else KeptStorage.LUNS


def _replicas_between_existing_clusters(blueprint: Blueprint) -> dict[str, Copy]:
    return {
        name: copy
        for name, workload in blueprint.workloads.items()
        if (copy := workload.copy) and copy.kind == HYPER_V_REPLICA
        if blueprint.clusters[copy.source].existing and blueprint.clusters[copy.target].existing
    }
