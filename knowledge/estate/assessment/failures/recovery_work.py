"""Counts the VMs and the layers of providers that must start before a workload is back."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from itertools import accumulate
from math import ceil

from knowledge.estate.blueprint.model import CONTROLLER, Blueprint, Role, Workload
from knowledge.estate.capacity.offsite_restores import disaster_recovery_deadlines


@dataclass(frozen=True, slots=True)
class StartupWork:
    """How much has to be started before one workload is back.

    ``on_a_host`` is the number of VMs that stop with one host. ``in_queue`` is the number of VMs
    that are due no later than the workload after a disaster. ``layers`` counts the layers that
    start one after another; the workload is the last layer.
    """

    on_a_host: int
    in_queue: int
    layers: int


def startup_work_by_workload(blueprint: Blueprint) -> dict[str, StartupWork]:
    """Return, by workload name, how much has to be started before the workload is back."""
    on_a_host = {
        name: ceil(
            sum(map(_count_vms_needed_to_resume_service, blueprint.workloads_on(name)))
            / (cluster.hosts or 1)
        )
        for name, cluster in blueprint.clusters.items()
    }
    due = disaster_recovery_deadlines(blueprint)
    queues = _copied_vms_due_by_site_and_deadline(blueprint, due)
    work: dict[str, StartupWork] = {}
    for name, workload in blueprint.workloads.items():
        below = (
            work[provider].layers
            for dependency in blueprint.dependencies[name]
            for provider in dependency.providers
            if dependency.kind != "directory"
            and blueprint.workloads[provider].site == workload.site
        )
        work[name] = StartupWork(
            max(on_a_host[part.cluster] for part in blueprint.workloads_split_by_cluster[name]),
            queues[workload.site][due[name]],
            1 + max(below, default=0),
        )
    return work


def _copied_vms_due_by_site_and_deadline(
    blueprint: Blueprint, due: Mapping[str, float]
) -> dict[str, dict[float, int]]:
    """Return for each site and deadline the number of VMs with a copy that are due by then."""
    counts: dict[str, Counter[float]] = {site: Counter() for site in blueprint.sites}
    for name, workload in blueprint.workloads.items():
        counts[workload.site][due[name]] += (
            _count_vms_needed_to_resume_service(workload) if workload.copy else 0
        )
    return {
        site: dict(zip(sorted(count), accumulate(count[key] for key in sorted(count)), strict=True))
        for site, count in counts.items()
    }


def _count_vms_needed_to_resume_service(workload: Workload) -> int:
    """Return how many VMs must start. Partners count as one, because the first restores service."""
    partners = workload.group or workload.product == CONTROLLER
    return 1 if partners else len(workload.machines_in_roles(Role.MEMBER))
