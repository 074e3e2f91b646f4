"""A cluster in a few words, for the result screen and its drawing."""

from __future__ import annotations

from knowledge.estate.blueprint.model import Blueprint, Cluster
from knowledge.text.catalogue import phrase
from knowledge.text.explanation import option_label


def host_count_per_location(cluster: Cluster) -> tuple[int, ...]:
    """Return the number of hosts in each location of the cluster."""
    hosts = cluster.hosts or 0
    return (hosts - hosts // 2, hosts // 2) if cluster.stretched else (hosts,)


def host_count_and_clustering_text(cluster: Cluster, language: str) -> str:
    """Return the number of hosts, and whether they form a cluster."""
    kind = "stretched" if cluster.stretched else "cluster" if cluster.clustered else "standalone"
    if kind == "standalone" and cluster.hosts == 1:
        kind = "single"
    count = " + ".join(map(str, host_count_per_location(cluster))) if cluster.hosts else "?"
    return phrase(f"outline.{kind}", language, count=count)


def fallback_label(blueprint: Blueprint, cluster: Cluster, language: str) -> str:
    """Return the label of hosts that stand in for a refused running cluster; empty for others."""
    is_refused = blueprint.is_running_cluster_refused(cluster.site)
    return phrase("picture.platform.fallback", language) if is_refused else ""


def storage_kind_label(cluster: Cluster, language: str) -> str:
    """Return the kind of storage that a cluster uses."""
    if cluster.storage.kind == "local":
        return phrase("outline.local", language)
    return option_label("host_storage", cluster.storage.kind or "none", language)
