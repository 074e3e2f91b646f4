"""What a reader has to know about the load of clusters and links, beyond their plain figures."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from math import ceil, inf

from knowledge.briefing.briefing import Briefing
from knowledge.briefing.grouping import group_by_key
from knowledge.estate.assessment.checks.load import required_load_cases
from knowledge.estate.assessment.checks.offsite import azure_replication_links
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.assessment.utilisation import NEARLY_FULL_PERCENT, Usage
from knowledge.estate.blueprint.model import Blueprint, Cluster
from knowledge.estate.blueprint.planned_change import PlannedChange
from knowledge.estate.capacity.measured_use import disk_gb_beyond_planned_space
from knowledge.estate.capacity.packing import ANY_ORDER
from knowledge.estate.capacity.replica_changes import growth_on_assumed_change
from knowledge.estate.capacity.site_capacity import NOT_STATED, LoadCase, Shortage


@dataclass(frozen=True, slots=True)
class LinkLoad:
    """The bandwidth that the copies to one target need on a link, in Mbps."""

    target: str
    least: int
    most: int
    available: float
    """The stated speed, or 0 if none is stated."""
    is_to_order: bool

    @property
    def is_range(self) -> bool:
        """Whether the need is known only as a range."""
        return self.least != self.most

    @property
    def highest_percent_of_stated_speed(self) -> int:
        """The largest share of the link's stated speed that the copies use."""
        return ceil(100 * self.most / self.available)


def source_sites_by_link_load(briefing: Briefing) -> dict[LinkLoad, list[str]]:
    """Return each link load with the sites that send this load."""
    loads = []
    for row in briefing.assessment.rows:
        if row.measure is Measure.BANDWIDTH and row.required:
            ends = dict(row.values)
            load = LinkLoad(
                target=str(ends["target"]),
                least=row.required if row.least_required is None else row.least_required,
                most=row.required,
                available=row.achieved[0] if row.achieved else 0,
                is_to_order=row.is_met_by_link_to_order,
            )
            loads.append((load, str(ends["source"])))
    return group_by_key(loads)


def only_just_suffices(needed: float, available: float) -> bool:
    """Return whether a supply covers a need with hardly anything to spare."""
    return available * NEARLY_FULL_PERCENT / 100 <= needed <= available


def is_fullest_nearly_but_not_over_full(usages: Iterable[Usage]) -> bool:
    """Return whether the fullest resource is used between ``NEARLY_FULL_PERCENT`` and 100%."""
    return NEARLY_FULL_PERCENT <= max((usage.percent_used for usage in usages), default=0) <= 100


def workloads_with_overcommitted_disks(blueprint: Blueprint) -> list[str]:
    """Return the workloads whose disks can grow beyond the space that is planned for them."""
    workloads = blueprint.workloads.values()
    return [
        workload.name for workload in workloads if disk_gb_beyond_planned_space(workload.machines)
    ]


def tightest_case_where_memory_may_not_fit(briefing: Briefing, cluster: Cluster) -> LoadCase | None:
    """Return the tightest required case in which the VMs' memory may not fit on the hosts.

    Return None if no case is in doubt, or if the figures alone show the shortage.
    """
    capacity = briefing.assessment.capacities[cluster.name]
    doubtful = [
        case
        for _, case, _ in required_load_cases(briefing.blueprint, cluster, capacity)
        if case.memory.needed[1] and case.memory.worst not in (ANY_ORDER, NOT_STATED)
    ]
    case = max(doubtful, key=lambda case: case.memory.per_host, default=None)
    is_plain = case and Shortage.MEMORY in case.shortages and case.memory.worst == case.memory.best
    return None if is_plain else case


def gives_link_barely_enough_speed(briefing: Briefing, change: PlannedChange) -> bool:
    """Return whether a change gives a link a speed that only just suffices for the copies."""
    if change.key.question != "replica_mbps":
        return False
    return any(
        {source, load.target} == {*change.sites} and only_just_suffices(load.most, load.available)
        for load, sources in source_sites_by_link_load(briefing).items()
        for source in sources
    )


def senders_by_growth_on_assumed_change(briefing: Briefing) -> dict[bool, list[str]]:
    """Return the sites whose daily change is assumed, by whether their link includes growth."""
    blueprint, loads = briefing.blueprint, source_sites_by_link_load(briefing)
    sites = dict.fromkeys(site for load in loads if load.is_range for site in loads[load])
    return group_by_key(
        (bool(growth_on_assumed_change(blueprint.max_growth_percent_at(site))), site)
        for site in sites
    )


def sites_with_link_enough_only_today(briefing: Briefing) -> list[str]:
    """Return the sites whose link carries their assumed daily change, but not its growth."""
    speeds = {
        tuple(end for _, end in row.values): row.achieved[0]
        for row in briefing.assessment.rows
        if row.measure is Measure.BANDWIDTH and row.status is Status.MET and row.achieved
    }
    links = *briefing.assessment.lines, *azure_replication_links(briefing.blueprint)
    tight = (
        link
        for link in links
        if speeds.get((link.source, link.target), inf) < link.mbps_with_growth
    )
    return list(dict.fromkeys(link.source for link in tight))


def lacks_spare_host_after_failover(briefing: Briefing, cluster: Cluster) -> bool:
    """Return whether a cluster has the memory for its started replicas only with every host up."""
    capacity = briefing.assessment.capacities[cluster.name]
    whole, reduced = (capacity.case_with_hosts_down(down, with_copies=True) for down in (0, 1))
    if not (cluster.clustered and whole and reduced):
        return False
    stopping = {Shortage.MEMORY, Shortage.PLACEMENT}
    return stopping.isdisjoint(whole.shortages) and not stopping.isdisjoint(reduced.shortages)


def specified_daily_changes(briefing: Briefing) -> set[float | None]:
    """Return the percentages that the user gave for what links carry; None is a figure in GB."""
    links = *briefing.assessment.lines, *azure_replication_links(briefing.blueprint)
    workloads = briefing.blueprint.workloads
    copies = (
        copy
        for link in links
        if link.line_needed
        for name in link.workloads
        for copy in (workloads[name].copy, workloads[name].offsite)
        if copy and (copy.changed_gb is not None or copy.changed_percent)
    )
    return {copy.changed_percent if copy.changed_gb is None else None for copy in copies}


def is_overloaded(needed: float, available: float) -> bool:
    """Return whether a known supply is smaller than the need."""
    return 0 < available < needed
