"""First copies that take so long that the schedule has to allow for them."""

from __future__ import annotations

from collections.abc import Iterator

from knowledge.briefing import decision_kinds as kinds
from knowledge.briefing.briefing import Briefing
from knowledge.briefing.grouping import grouped
from knowledge.estate.assessment.checks.offsite import azure_lines
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.capacity.replica_line import seconds_for
from knowledge.estate.capacity.replication import Replication

_LONG_S = 86_400
"""A copy that is done within a day needs no planning."""


def long_first_copies(briefing: Briefing) -> Iterator[kinds.FirstCopy]:
    """Yield a decision for each place that receives such copies."""
    blueprint = briefing.blueprint
    between_sites = (line for line in briefing.assessment.lines if not _runs(blueprint, line))
    lines = (line for line in (*between_sites, *azure_lines(blueprint)) if _seconds(line) > _LONG_S)
    for target, alike in grouped((line.target, line) for line in lines).items():
        slowest = max(alike, key=_seconds)
        yield kinds.FirstCopy(
            sources=tuple(line.source for line in alike),
            target=target,
            gb=slowest.disks_gb,
            seconds=_seconds(slowest),
            mbps=_speed(slowest),
            can_be_carried=target in blueprint.sites,
        )


def _runs(blueprint: Blueprint, line: Replication) -> bool:
    """Between two sites in operation, the copies are there already."""
    clusters = (*blueprint.clusters_at(line.source), *blueprint.clusters_at(line.target))
    return all(cluster.existing for cluster in clusters)


def _speed(line: Replication) -> int:
    """Return the stated Mbps, or else those that the design asks for."""
    return line.line or line.line_needed


def _seconds(line: Replication) -> float:
    return seconds_for(line.disks_gb, _speed(line)) if _speed(line) else 0
