"""Changes that may cure a lack of memory, cores, disk space or bandwidth."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction
from math import ceil

from facts.files.disk_space import GB_IN_TB, decimal_terabytes_to_whole_gb
from facts.hosts.memory import FOR_MACHINES, INSTALLED
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.assessment.model import Measure, Row
from knowledge.estate.assessment.utilisation import NEARLY_FULL_PERCENT
from knowledge.estate.blueprint.model import Cluster
from knowledge.estate.capacity.configurations import (
    memory_for_machines,
    memory_gb_for_s2d_cache,
    memory_to_install,
)
from knowledge.estate.capacity.replication import next_sold_mbps, speed_to_order
from knowledge.estate.planning.offsite import BANDWIDTH
from knowledge.search.change_builders import Changes, link_change, site_change
from knowledge.search.changes import Point
from knowledge.tables.storage_space import GIB

_CORE_STEP = 4
"""Hosts have a multiple of this many cores."""
_MEMORY_STEP_GB = 32
"""Memory is added in multiples of this size."""


def changes_for_missed_capacity(
    assessment: Assessment, cluster: Cluster, row: Row
) -> Iterator[Changes]:
    """Yield the alternative changes that add the resource which a row finds too small."""
    values, hosts = dict(row.values), cluster.hosts or 0
    if row.measure is Measure.BANDWIDTH and not row.link:
        yield site_change(cluster, BANDWIDTH, next_sold_mbps(row.required or 1))
    elif row.measure is Measure.BANDWIDTH:
        link = next(link for link in assessment.blueprint.links.values() if link.name == row.link)
        yield link_change(
            link,
            "replica_mbps",
            speed_to_order(assessment.blueprint, row.required or 1, *link.between),
        )
    elif row.measure is Measure.PROCESSORS:
        yield site_change(cluster, "host_cores", round_up_to_orderable_cores(int(values["cores"])))
    elif row.measure is Measure.MEMORY:
        if int(values["per_host"]) > (cluster.host.memory_gb or 0):
            not_nearly_full = ceil(int(values["per_host"]) * 100 / (NEARLY_FULL_PERCENT - 1))
            yield changes_for_more_memory(cluster, not_nearly_full)
        more = int(values.get("more_hosts", 1)) * (1 + cluster.stretched)
        yield site_change(cluster, "host_count", hosts + more)
    else:
        yield from _changes_for_more_space(assessment, cluster, int(values["with_reserve"]))


def _changes_for_more_space(
    assessment: Assessment, cluster: Cluster, needed_gb: int
) -> Iterator[Changes]:
    """Yield larger volumes, a larger pool, or both."""
    storage, host = cluster.storage, cluster.host
    volumes: Changes = {}
    if storage.kind != "s2d" or 0 < (storage.volume_bytes or 0) < needed_gb * GIB:
        sharing = assessment.blueprint.clusters_at(cluster.site)
        needed = sum(
            assessment.capacities[other.name].space.bytes_needed_with_moves[1] for other in sharing
        )
        volumes = site_change(cluster, "volume_gb", _space_to_provide_gb(needed, storage.kind))
        yield volumes
    pool_gb = (storage.usable_bytes or 0) // GIB
    if storage.kind == "s2d" and 0 < pool_gb < needed_gb and host.drives and host.drive_gb:
        factor = needed_gb / pool_gb
        yield volumes | site_change(cluster, "s2d.drives", ceil(host.drives * factor))
        yield volumes | site_change(cluster, "s2d.drive_gb", ceil(host.drive_gb * factor))


def changes_for_more_memory(cluster: Cluster, for_machines_gb: int) -> Changes:
    """Return the changes that give each host this much memory for VMs.

    They change the memory figures that the design states: installed, left for VMs, or both.
    """
    host = cluster.host
    if not host.stated_installed_gb:
        return site_change(cluster, FOR_MACHINES, for_machines_gb)
    cache = memory_gb_for_s2d_cache(host.total_drive_gb) if cluster.storage.cached else 0
    available_gb = memory_for_machines(host.stated_installed_gb) - cache
    changes: Changes = {}
    if for_machines_gb > available_gb:
        least = memory_to_install(for_machines_gb + cache)
        changes |= site_change(cluster, INSTALLED, ceil(least / _MEMORY_STEP_GB) * _MEMORY_STEP_GB)
    if host.memory_is_stated:
        changes[Point("site", (cluster.site,), FOR_MACHINES)] = for_machines_gb
    return changes


def round_up_to_orderable_cores(cores: int) -> int:
    """Return the smallest number of cores that a host can have and that is at least ``cores``."""
    return ceil(cores / _CORE_STEP) * _CORE_STEP


def _space_to_provide_gb(needed_bytes: int, storage: str) -> int:
    """Return a need rounded up to whole TB, as storage is bought; to tenths inside an S2D pool."""
    step = Fraction(1, 10) if storage == "s2d" else Fraction(1)
    steps = ceil(ceil(needed_bytes / GIB) / GB_IN_TB / step)
    return decimal_terabytes_to_whole_gb(steps * step)
