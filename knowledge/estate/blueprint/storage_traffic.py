"""Where the storage traffic runs that has no network among the decisions."""

from __future__ import annotations

from dataclasses import dataclass

from facts.kinds.storage_kinds import Link, storage_linked_by
from knowledge.estate.blueprint.cable_plan import Port, ports_for
from knowledge.estate.blueprint.model import Blueprint, Cluster

SMB_STORAGE = "smb-storage"


@dataclass(frozen=True, slots=True)
class ReplicaPath:
    """The ``network`` that carries Storage Replica, to the other building or to ``sites``."""

    network: str
    ports: tuple[Port, ...]
    other_building: bool
    sites: tuple[str, ...]


def smb_ports(cluster: Cluster) -> tuple[Port, ...]:
    """The ports of each host for the file server. No script sets them up, so none has a number."""
    if cluster.storage.kind not in storage_linked_by(Link.SMB):
        return ()
    speed = next((port.speed for port in cluster.host.ports), "not-stated")
    way = "separate-segments"
    return tuple(
        Port(0, (SMB_STORAGE,), switch, speed, redundancy=way)
        for switch in range(1, ports_for(way) + 1)
    )


def replica_path(blueprint: Blueprint, cluster: Cluster) -> ReplicaPath | None:
    """How a cluster sends or receives volumes; None without Storage Replica or a network for it.

    The cluster network spans two buildings, unless it carries the pool of each. Only the
    management network has a gateway, and so reaches any other place.
    """
    partners = {
        blueprint.clusters[end].site
        for workload in blueprint.workloads.values()
        if (copy := workload.copy) and copy.entry.hosts_copy_volumes and copy.remote
        if cluster.name in (copy.source, copy.target)
        for end in {copy.source, copy.target} - {cluster.name}
    }
    stretched = cluster.storage.is_replicated_by_hosts
    if not (partners or stretched):
        return None
    routed = partners or cluster.storage.kind == "s2d"
    for network in ("management",) if routed else ("csv", "management"):
        if ports := tuple(port for port in cluster.host.ports if network in port.networks):
            return ReplicaPath(network, ports, stretched, tuple(sorted(partners)))
    return None
