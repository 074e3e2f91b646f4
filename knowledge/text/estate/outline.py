"""A cluster in a few words, for the result screen and its drawing."""

from __future__ import annotations

from knowledge.estate.blueprint.model import Blueprint, Cluster
from knowledge.text.catalogue import phrase


def host_count_per_location(cluster: Cluster) -> tuple[int, ...]:
    """Return the number of hosts in each location of the cluster."""
    hosts = cluster.hosts or 0
    return (hosts - hosts // 2, hosts // 2) if cluster.stretched else (hosts,)


def fallback_label(blueprint: Blueprint, cluster: Cluster, language: str) -> str:
    """Return the label of hosts that stand in for a refused running cluster; empty for others."""
    is_refused = blueprint.is_running_cluster_refused(cluster.site)
    return phrase("picture.platform.fallback", language) if is_refused else ""
