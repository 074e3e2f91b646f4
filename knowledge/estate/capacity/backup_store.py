"""How large a new backup store has to be, and how fast its ports.

Log backups add the daily change once more for each day that is kept. Full backups beyond the daily
ones are kept only for the workloads that need the longer retention.

The bandwidth for the off-site copy carries the compressed daily change in 24 hours, plus a margin.
A shorter interval needs more, because the changes occur in the busy hours.
"""

from __future__ import annotations

from dataclasses import dataclass
from math import ceil
from typing import NamedTuple

from facts.products import Trait, has_trait
from facts.question_bank import NO_LIMIT, UNKNOWN, stated_figure_or_none
from knowledge.estate.blueprint.backup import DAY_S, HOUR_S, Backup
from knowledge.estate.blueprint.model import CHANGE_RATE, Blueprint, Workload
from knowledge.estate.capacity.replica_changes import HOURS, RANGE, growth_on_assumed_change
from knowledge.guidance import figure
from knowledge.tables.storage_space import GIB, TB

SIZE, CHANGE = "backup-store-size", "backup-store-daily-change"
HISTORY, PORTS = "backup-store-thins-out-old-backups", "backup-store-ports-follow-its-throughput"
PROPOSAL = "new-backup-store-follows-the-limits"
MB_PER_GB = GIB / 10**6
_MB_PER_TB = TB / 10**6
BITS = 8
_MONTH_DAYS, YEAR_DAYS, _MONTHS = 30, 365, 12


@dataclass(frozen=True, slots=True)
class StoreSize:
    """The usable ``terabytes`` to order for a backup store, and what fills them.

    ``at_least`` is true if missing figures may raise the size. The other figures are TB before
    compression: ``data`` is the data with growth, ``full`` the room for its full backup,
    ``changes`` the daily changes with the logs, and ``longer`` the full backups kept for the long
    term.
    """

    terabytes: int
    at_least: bool
    data: float
    full: float
    changes: float
    longer: float


class CopyMbps(NamedTuple):
    """The bandwidth that sends backups. The figures differ only where the change is assumed."""

    least: int
    needed: int
    with_growth: int


def backup_store_size_needed(blueprint: Blueprint, site: str) -> StoreSize:
    """Return the size of the store that holds the backups of a site."""
    backup = blueprint.sites[site].backup
    backed_up = [
        blueprint.workloads[name]
        for name in sorted(blueprint.workloads_by_site[site] - backup.left_out)
    ]
    data = changes = longer = 0.0
    for workload in backed_up:
        kept_s = backup.retention_seconds_for(workload.name)
        days = ceil(kept_s / DAY_S) if kept_s else figure(HISTORY, "usual_days")
        daily_points = min(days, figure(HISTORY, "daily_days"))
        changed_days = daily_points + figure(SIZE, "chain_days")
        if workload.name in backup.logs:
            changed_days += daily_points
        size = _disk_mb_with_growth(blueprint, workload) / _MB_PER_TB
        data += size
        changes += daily_change_mb(blueprint, workload) / _MB_PER_TB * changed_days
        longer += size * _count_long_term_full_backups(days)
    full = data * figure(SIZE, "full_percent") / 100
    compressed = (full + changes + longer) / figure(SIZE, "compression")
    terabytes = ceil(compressed * 100 / (100 - figure(SIZE, "free_percent")))
    is_incomplete = any(_lacks_disk_size_or_vm_count(blueprint, workload) for workload in backed_up)
    at_least = is_incomplete or backup.kept_s is None
    return StoreSize(max(1, terabytes), at_least, data, full, changes, longer)


def daily_change_mb(blueprint: Blueprint, workload: Workload) -> float:
    """Return the MB that change in a day on the disks of a workload's stated VMs, with growth."""
    if (changed_gb := _specified_change_gb(blueprint, workload)) is not None:
        return (
            changed_gb
            * len(workload.stated_members)
            * MB_PER_GB
            * _growth_factor(blueprint, workload)
        )
    percent = blueprint.sites[workload.site].backup.changed_percent
    if percent is None:
        has_log = has_trait(workload.product, Trait.TRANSACTION_LOG)
        percent = figure(CHANGE, "database_percent" if has_log else "percent")
    return _disk_mb_with_growth(blueprint, workload) * percent / 100


def backup_copy_mbps(blueprint: Blueprint, site: str, interval_s: int = DAY_S) -> CopyMbps:
    """Return the Mbps that send the changes of a site's busiest interval within one interval."""
    names = sorted(blueprint.workloads_by_site[site] - blueprint.sites[site].backup.left_out)
    mb_s = [0.0, 0.0, 0.0]
    for name in names:
        hours = blueprint.entities[name].answers.get("second_copy.busy_hours")
        if not isinstance(hours, int) or hours == NO_LIMIT:
            hours = figure(HOURS, "busy_hours")
        seconds = min(DAY_S, max(interval_s, hours * HOUR_S))
        changes = _daily_mb_to_send(blueprint, blueprint.workloads[name])
        mb_s = [total + mb / seconds for total, mb in zip(mb_s, changes, strict=True)]
    compression = figure(SIZE, "compression")
    return CopyMbps(*(ceil(throughput_with_margin(rate) * BITS / compression) for rate in mb_s))


def _daily_mb_to_send(blueprint: Blueprint, workload: Workload) -> tuple[float, float, float]:
    """Return a workload's daily change for each figure of ``CopyMbps``."""
    grown = daily_change_mb(blueprint, workload)
    percent = blueprint.sites[workload.site].backup.changed_percent
    if percent is not None or _specified_change_gb(blueprint, workload) is not None:
        return grown, grown, grown
    least = _disk_mb_with_growth(blueprint, workload) * figure(RANGE, "least_percent") / 100
    if growth_on_assumed_change(blueprint.max_growth_percent_at(workload.site)):
        return least, grown, grown
    growth = _growth_factor(blueprint, workload)
    return least / growth, grown / growth, grown


def _specified_change_gb(blueprint: Blueprint, workload: Workload) -> float | None:
    return stated_figure_or_none(blueprint.entities[workload.name].answers.get(CHANGE_RATE))


def store_port_gbps_needed(backup: Backup) -> int | None:
    """Return the port speed that the store needs for restores or backups, whichever is higher.

    Return None while the throughput of a restore is not known.
    """
    if backup.restore_mb_s is None:
        return None
    for speed in ("ordinary", "fast"):
        if max(backup.restore_mb_s, throughput_with_margin(backup.changed_mb_s)) <= figure(
            PORTS, f"{speed}_mb_s"
        ):
            return figure(PORTS, f"{speed}_gbps")
    return figure(PORTS, "fastest_gbps")


def throughput_with_margin(mb_s: float) -> float:
    """Return the MB/s planned for a new store: the needed throughput plus a margin."""
    return mb_s * (100 + figure(PROPOSAL, "margin_percent")) / 100


def restore_rate_with_margin(needed_mb_s: int) -> int:
    """Return the MB/s at which new storage has to restore."""
    step = figure(PROPOSAL, "step_mb_s")
    rate = ceil(throughput_with_margin(needed_mb_s) / step) * step
    return max(rate, figure(PROPOSAL, "least_mb_s"))


def _count_long_term_full_backups(days: int) -> int:
    """Return how many monthly and yearly full backups are kept for a retention of ``days``."""
    if days <= figure(HISTORY, "daily_days"):
        return 0
    monthly = min(_MONTHS, ceil(days / _MONTH_DAYS))
    return monthly + ceil(days / YEAR_DAYS) if days > YEAR_DAYS else monthly


def _disk_mb_with_growth(blueprint: Blueprint, workload: Workload) -> float:
    disks_gb = sum(vm.size.least_disk_gb for vm in workload.stated_members)
    return disks_gb * MB_PER_GB * _growth_factor(blueprint, workload)


def _growth_factor(blueprint: Blueprint, workload: Workload) -> float:
    return 1 + blueprint.max_growth_percent_at(workload.site) / 100


def _lacks_disk_size_or_vm_count(blueprint: Blueprint, workload: Workload) -> bool:
    if blueprint.entities[workload.name].answers.get("instances") == UNKNOWN:
        return True
    return any(vm.size.disk is None for vm in workload.stated_members)
