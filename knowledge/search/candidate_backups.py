"""The figures with which a backup would meet a requirement on destroyed data."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from math import ceil

from knowledge.estate.assessment.checks.offsite import RESTORE_TIME
from knowledge.estate.assessment.corruption.restores import Restores
from knowledge.estate.assessment.corruption.schedule import requirement_of
from knowledge.estate.assessment.model import TIMES, Measure, Row
from knowledge.estate.blueprint.backup import DAY_S, INTERVAL, ISOLATED, RESTORE_RATE, RETENTION
from knowledge.estate.blueprint.model import Blueprint, Event, Origin, Requirement
from knowledge.estate.planning.offsite import HOUR_S
from knowledge.guidance import figure
from knowledge.search.changes import Change, Point
from knowledge.search.declared_cures import declared_changes
from knowledge.search.trials import MISSED


def backup_changes(restores: Restores, row: Row) -> Iterator[Change]:
    """Yield what to change in the backup of a workload, and of each provider that holds it up."""
    for part in restores.parts(row.workload, row.measure, row.required):
        if part.status in MISSED:
            denials = restores.denials(part.workload, part.measure)
            yield from declared_changes(restores.blueprint, denials)
            if part.measure in TIMES:
                yield from _complete(restores, part.workload)
            yield from _figures(restores, part)


def limit_met_in_turn(blueprint: Blueprint, name: str, limit: int) -> int:
    """Raise a limit until it is met: with a looser one, a workload is restored after others."""
    while True:
        need = Requirement(Event.CORRUPTION, Origin.GIVEN, limit)
        relaxed = replace(blueprint.workloads[name], requirements=(need,))
        restores = Restores(replace(blueprint, workloads={**blueprint.workloads, name: relaxed}))
        longest = max(restores.slots[one].outage[1] for one in restores.needed[name])
        if longest <= limit:
            return limit
        limit = ceil(longest / HOUR_S) * HOUR_S


def _complete(restores: Restores, name: str) -> Iterator[Change]:
    """Yield the changes after which there always is a backup of a workload."""
    for key in restores.coverage[name].gaps:
        yield Point(key.entity, (key.name,), key.question), "from-host"
    site = restores.blueprint.sites[restores.blueprint.workloads[name].site]
    if site.backup.expires_early:
        yield Point("site", (site.name,), RETENTION), ceil((site.backup.interval_s or 0) / DAY_S)


def _figures(restores: Restores, part: Row) -> Iterator[Change]:
    site, limit = restores.blueprint.workloads[part.workload].site, part.required or 0
    match part.measure:
        case Measure.ISOLATED_BACKUP:
            yield Point("site", (site,), ISOLATED), "yes"
        case Measure.RETENTION if part.achieved and part.achieved[0] < limit:
            yield Point("site", (site,), RETENTION), ceil(limit / DAY_S)
        case Measure.RPO if part.achieved and part.achieved[0] > limit:
            yield Point("site", (site,), INTERVAL), max(1, limit // HOUR_S)
        case Measure.RTO if restores.slots[part.workload].outage[1] > limit > _start_up():
            yield Point("site", (site,), RESTORE_RATE), _throughput_needed(restores, site)


def _start_up() -> int:
    return figure(RESTORE_TIME, "longest_s")


def _throughput_needed(restores: Restores, site: str) -> int:
    """Return the MB/s with which a site meets every limit that any throughput can meet."""
    rates, local = [1.0], restores.blueprint.by_site[site]
    for name, workload in restores.blueprint.workloads.items():
        need = requirement_of(workload)
        if need and need.rto and need.rto > _start_up():
            slots = (restores.slots[one] for one in restores.needed[name] if one in local)
            rates += (slot.restored_mb / (need.rto - _start_up()) for slot in slots)
    return ceil(max(rates))
