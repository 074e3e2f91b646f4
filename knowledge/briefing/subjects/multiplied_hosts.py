"""The sites that buy far more hosts than their load needs, so that whole VMs find room."""

from __future__ import annotations

from collections import Counter
from math import ceil
from typing import NamedTuple

from knowledge.advice import Advice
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
    hosts: Counter[str] = Counter()
    for_sum: Counter[str] = Counter()
    for name, use in utilisation_by_cluster(assessment).items():
        cluster = assessment.blueprint.clusters[name]
        if cluster.hosts and advice.is_proposed("site", cluster.site, "host_count"):
            hosts[cluster.site] += cluster.hosts
            for_sum[cluster.site] += cluster.hosts - _hosts_added_by_placement(cluster, use)
    return [
        MultipliedHosts(site, count, for_sum[site])
        for site, count in hosts.items()
        if count > most_hosts_for_placement(for_sum[site])
    ]


def _hosts_added_by_placement(cluster: Cluster, use: Utilisation) -> int:
    if not use.is_limited_by_vm_placement:
        return 0
    return (1 + cluster.stretched) * min(
        usage.hosts_left - ceil(usage.needed * usage.hosts_left / usage.offered)
        for usage in use.usages
        if usage.resource is not Measure.DISK
    )
