"""The systems whose data is gone for good when their site is lost."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Protocol

from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.outcomes.recoveries import Recovery
from knowledge.briefing.systems import System
from knowledge.estate.assessment.corruption.coverage import (
    offsite_backup_holding,
)
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.blueprint.model import Blueprint


class _Briefing(Protocol):
    """What is read of a briefing, which itself imports this package."""

    @property
    def systems(self) -> tuple[System, ...]: ...

    def recoveries_by_workload(self, incident: Incident) -> Mapping[str, Recovery]: ...


def workloads_lost_with_site(briefing: _Briefing) -> dict[str, tuple[str, ...]]:
    """Return the workloads that lose all data with their site, for each site that has some."""
    recoveries = briefing.recoveries_by_workload(Incident.SITE)
    lost = group_by_key(
        (system.site, system.workload)
        for system in briefing.systems
        if recoveries[system.workload].cell.loses_all_data
    )
    return {site: tuple(names) for site, names in lost.items()}


def workloads_in_backup(blueprint: Blueprint, names: Iterable[str]) -> tuple[str, ...]:
    """Return some workloads without those that their site's backup leaves out."""
    left_out = {name for site in blueprint.sites.values() for name in site.backup.left_out}
    return tuple(name for name in names if name not in left_out)


def workloads_partly_in_offsite_backup(blueprint: Blueprint, names: Iterable[str]) -> list[str]:
    """Return those of some workloads of which the off-site backup lacks some or all data."""
    return [
        name
        for name in names
        if (workload := blueprint.workloads.get(name))
        and blueprint.sites[workload.site].backup.is_copied
        if not offsite_backup_holding(blueprint, workload)
    ]


def workloads_restored_after_site_loss(briefing: _Briefing, sites: Collection[str]) -> list[str]:
    """Return the workloads of some sites that the table of failures restores from off site."""
    recoveries = briefing.recoveries_by_workload(Incident.SITE)
    return sorted(
        system.workload
        for system in briefing.systems
        if system.site in sites
        if (cell := recoveries[system.workload].cell).restored_loss or cell.way is Way.RESTORE
    )
