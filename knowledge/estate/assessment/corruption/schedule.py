"""When each workload is back if all data is destroyed at once, and each site restores its own."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from math import inf

from facts.question_bank import UNKNOWN
from knowledge.estate.assessment.checks.offsite import MAX_NAMED, MB_PER_GB, restore_time
from knowledge.estate.blueprint.backup import RESTORE_RATE
from knowledge.estate.blueprint.model import (
    CONTROLLER,
    AnswerKey,
    Blueprint,
    Event,
    Requirement,
    Workload,
)
from knowledge.estate.capacity.failures import Span
from knowledge.estate.planning.offsite import LEAD_TIME


@dataclass(frozen=True, slots=True)
class Slot:
    """The restore of one workload. Where figures are ``missing``, its outage is a lower bound."""

    outage: Span
    restored_mb: float
    """All that its site has restored when it is back, with growth."""
    missing: tuple[AnswerKey, ...]


def requirement_of(workload: Workload) -> Requirement | None:
    """Return what a workload requires when its data is destroyed."""
    return next((need for need in workload.requirements if need.event is Event.CORRUPTION), None)


def needed_workloads(blueprint: Blueprint, *, kind: str = "") -> dict[str, tuple[str, ...]]:
    """Return each workload followed by all that it needs, or needs as one ``kind`` of provider."""
    needed: dict[str, tuple[str, ...]] = {}
    for name, workload in blueprint.workloads.items():
        names = [name]
        for dependency in blueprint.dependencies[name]:
            if kind and dependency.kind != kind:
                continue
            providers = dependency.providers
            if dependency.kind == "directory":
                local = blueprint.by_site[workload.site]
                providers = tuple(one for one in providers if one in local) or providers
            names += (one for provider in providers for one in needed[provider])
        needed[name] = tuple(dict.fromkeys(names))
    return needed


def schedule(blueprint: Blueprint, needed: Mapping[str, Sequence[str]]) -> dict[str, Slot]:
    """Return the slot of each workload. Workloads of equal rank wait for each other."""
    rank, slots = _ranks(blueprint, needed).__getitem__, {}
    for site, names in blueprint.by_site.items():
        backup, growth = blueprint.sites[site].backup, 1 + blueprint.growth_at(site) / 100
        figures = {RESTORE_RATE: backup.restore_mb_s, LEAD_TIME: backup.lead_s}
        missing = [AnswerKey("site", site, key) for key, value in figures.items() if value is None]
        missing += (
            key for key in blueprint.unknown if key == AnswerKey("site", site, "growth_percent")
        )
        missing += _unknown_ranks(blueprint, sorted(names))
        size_mb = 0.0
        for _, equals in groupby(sorted(sorted(names), key=rank), rank):
            batch = [blueprint.workloads[name] for name in equals]
            for workload in batch:
                size_mb += sum(vm.size.disk or 0 for vm in workload.own_machines) * MB_PER_GB
                missing += _missing_sizes(blueprint, workload)
            outage = restore_time(size_mb, growth, backup.restore_mb_s, backup.lead_s)
            for workload in batch:
                slots[workload.name] = Slot(outage, size_mb * growth, tuple(missing[:MAX_NAMED]))
    return slots


def _ranks(
    blueprint: Blueprint, needed: Mapping[str, Sequence[str]]
) -> dict[str, tuple[float, int]]:
    """Rank controllers first, then by the shortest limit, and providers before their dependants."""
    due = dict.fromkeys(blueprint.workloads, inf)
    for name, workload in blueprint.workloads.items():
        need = requirement_of(workload)
        limit = inf if need is None or need.rto is None else need.rto
        if workload.product == CONTROLLER:
            limit = -inf
        for one in needed[name]:
            due[one] = min(due[one], limit)
    layers = dict.fromkeys(blueprint.workloads, 0)
    for name in reversed(list(blueprint.workloads)):
        for provider in needed[name][1:]:
            if due[provider] == due[name]:
                layers[provider] = min(layers[provider], layers[name] - 1)
    return {name: (due[name], layers[name]) for name in due}


def _unknown_ranks(blueprint: Blueprint, names: Sequence[str]) -> Iterator[AnswerKey]:
    """Yield the unknown answers that could move a workload ahead of the others."""
    for name in names:
        need = requirement_of(blueprint.workloads[name])
        unknown = (*blueprint.workloads[name].unknown, *(need.unknown if need else ()))
        yield from (key for key in unknown if key.question in ("product", "restore.outage"))


def _missing_sizes(blueprint: Blueprint, workload: Workload) -> Iterator[AnswerKey]:
    if any(vm.size.disk is None for vm in workload.own_machines):
        yield AnswerKey("workload", workload.name, "disk_gb")
    if blueprint.entities[workload.name].answers.get("instances") == UNKNOWN:
        yield AnswerKey("workload", workload.name, "instances")
