"""Builds the copies that are kept outside the design's hosts: in Azure or an off-site backup."""

from __future__ import annotations

from facts.kinds.copy_kinds import CopyTrait, copy_kind_has_trait
from facts.question_bank import UNKNOWN, stated_figure_or_none
from knowledge.decisions import OFFSITE
from knowledge.estate.blueprint.backup import HOUR_S as HOUR_S
from knowledge.estate.blueprint.backup import INTERVAL
from knowledge.estate.blueprint.backup import LEAD_TIME as LEAD_TIME
from knowledge.estate.blueprint.model import (
    CHANGE_RATE,
    DAILY_CHANGE,
    HYPER_V_REPLICA,
    Blueprint,
    Event,
    OffsiteCopy,
    Workload,
)
from knowledge.estate.planning.reader import Reader, stated_number_or_none
from knowledge.guidance import figure
from knowledge.reasoning.dependants_limits import LOSS_FIELDS
from knowledge.reasoning.explain.missing_conclusions import facts_of_site_or_profile
from knowledge.reasoning.resolved_answers import resolved_answers_of

BANDWIDTH, AGE = "offsite.azure_mbps", "offsite.backup_hours"
THROUGHPUT, NEW_LINE = "offsite.restore_mb_s", "offsite.new_line"
OFFSITE_FIGURES = (BANDWIDTH, AGE, THROUGHPUT, LEAD_TIME)
AZURE_DISKS = "second_copy.azure_disks"
_INTERVALS = "replica-may-lose-two-intervals"
_LOSS = "disaster.loss"
_GB_PER_TB = 1024


def build_offsite_copy(reader: Reader, site: str) -> OffsiteCopy | None:
    """Return a workload's off-site copy, if it is the second copy or is added to a replica."""
    kind = reader.built_option("second_copy")
    if kind == HYPER_V_REPLICA:
        kind = reader.advice.decision("second_copy", reader.name).beside
    if kind not in OFFSITE:
        return None
    answers = resolved_answers_of(reader.advice).sites[site]
    if copy_kind_has_trait(kind, CopyTrait.BACKUP):
        interval = stated_number_or_none(answers[INTERVAL].value) or 0
        return OffsiteCopy(
            kind,
            interval_s=None,  # the site's off-site backup gives its figures, once that is built
            backup_interval_s=interval * HOUR_S,
            is_backup_interval_unknown=answers[INTERVAL].value == UNKNOWN,
        )
    inherited = facts_of_site_or_profile(reader.advice, "workload", reader.name)[
        LOSS_FIELDS[_LOSS]
    ].value
    limits = (reader.stated_number(_LOSS), stated_number_or_none(inherited))
    twice_s = figure(_INTERVALS, "five_minutes_twice_s")
    tight = any(limit is not None and limit < twice_s for limit in limits)
    return OffsiteCopy(
        kind,
        figure(_INTERVALS, "thirty_seconds_s" if tight else "five_minutes_s"),
        mbps=stated_number_or_none(answers[BANDWIDTH].value),
        changed_gb=reader.stated_figure(CHANGE_RATE),
        busy_hours=reader.stated_number("second_copy.busy_hours"),
        changed_percent=daily_change_percent(reader, site),
        disks_in_doubt=reader.answer_value(AZURE_DISKS) != "within"
        and _may_exceed_azure_disk_limits(reader),
    )


def must_survive_only_host(blueprint: Blueprint, workload: Workload) -> bool:
    """Return whether a workload must survive a host failure at a site that has no other host."""
    hosts = [cluster.hosts for cluster in blueprint.clusters_at(workload.site)]
    return hosts == [1] and any(need.event is Event.HOST for need in workload.requirements)


def daily_change_percent(reader: Reader, site: str) -> float | None:
    """Return the percentage of disk data that changes in a day, if the site states it."""
    return stated_figure_or_none(resolved_answers_of(reader.advice).sites[site][DAILY_CHANGE].value)


def _may_exceed_azure_disk_limits(reader: Reader) -> bool:
    """Return whether a workload's disks may be beyond the limits of Azure Site Recovery.

    Only the total size of a VM's disks is known, and the obstacles that an inventory noted.
    """
    listed = reader.advice.design.workload(reader.name).machines
    largest = max(
        [reader.stated_number("disk_gb") or 0, *(vm.disk_gb or vm.used_gb or 0 for vm in listed)]
    )
    special = any({"raw-disk", "shared-disk"}.intersection(vm.obstacles) for vm in listed)
    return special or largest > figure("site-recovery-disk-limits", "disk_tb") * _GB_PER_TB
