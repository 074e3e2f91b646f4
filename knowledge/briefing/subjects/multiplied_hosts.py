"""The sites that buy far more hosts than their load needs, so that whole VMs find room."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from math import ceil
from typing import NamedTuple

from knowledge.advice import Advice
from knowledge.briefing.grouping import group_by_key
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.assessment.utilisation import Utilisation, utilisation_by_cluster
from knowledge.estate.blueprint.model import Cluster
from knowledge.estate.capacity.placement_limit import most_hosts_for_placement


class MultipliedHosts(NamedTuple):
    """The proposed hosts of a site, and how many the sums of memory and processors would need."""

    site: str
    hosts: int
    hosts_for_sum: int


def sites_with_multiplied_hosts(advice: Advice) -> list[MultipliedHosts]:
    """Return the sites at which placement adds more proposed hosts than we would advise."""
    assessment = assessment_of(advice)
    uses = utilisation_by_cluster(assessment)
    proposed = (
        ((cluster.site, cluster.purpose), cluster)
        for cluster in assessment.blueprint.clusters.values()
        if cluster.hosts and advice.is_proposed("site", cluster.site, "host_count")
    )
    hosts: Counter[str] = Counter()
    for_sum: Counter[str] = Counter()
    for (site, _), clusters in group_by_key(proposed).items():
        count = sum(cluster.hosts or 0 for cluster in clusters)
        is_bound = any(uses[cluster.name].is_limited_by_vm_placement for cluster in clusters)
        hosts[site] += count
        for_sum[site] += _hosts_for_sum(clusters, uses) if is_bound else count
    return [
        MultipliedHosts(site, count, for_sum[site])
        for site, count in hosts.items()
        if count > most_hosts_for_placement(for_sum[site])
    ]


def _hosts_for_sum(clusters: Sequence[Cluster], uses: Mapping[str, Utilisation]) -> int:
    """Return the hosts, with spares, for the total load of clusters that share their VMs."""
    loads = (
        (usage.resource, usage.needed * usage.hosts_left / usage.offered)
        for cluster in clusters
        for usage in uses[cluster.name].usages
        if usage.resource is not Measure.DISK
    )
    working = max(ceil(sum(shares)) for shares in group_by_key(loads).values())
    largest = max(clusters, key=lambda cluster: cluster.hosts or 0)
    if largest.stretched:
        return 2 * working
    return working + largest.spare_hosts * ceil(working / (largest.hosts or 1))
