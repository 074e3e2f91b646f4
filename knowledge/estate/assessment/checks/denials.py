"""Lowers the status of the rows whose support or recovery a finding denies."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from math import ceil

from knowledge.estate.assessment.causes import Cause, Mechanism
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.blueprint.model import AnswerKey, Blueprint, Denial, Event
from knowledge.estate.capacity.site_capacity import growth_of
from knowledge.tables.denials import effects

_STORAGE_IN_BOTH = "storage-stands-in-both-places"
_RECOVERY = (Measure.SURVIVAL, Measure.RTO)


def is_denied(row: Row) -> bool:
    """Whether a denial set the status of a row, so that another protection or limit is no cure."""
    return row.reason in effects() or row.reason == Cause.PART_REPLICATED


def denial_rows(blueprint: Blueprint) -> Iterator[Row]:
    """A row for each finding that denies support."""
    for denial in blueprint.denials:
        if denial.effect.on_recovery:
            continue
        if denial.subject == "site":
            workload, cluster = "", denial.cluster or blueprint.clusters_at(denial.name)[0].name
        else:
            workload, cluster = denial.name, blueprint.workloads[denial.name].cluster
        row = Row(workload, cluster, Event.NORMAL, Measure.SUPPORT, Status.MET, "")
        yield _lowered(row, denial)


def with_denials(blueprint: Blueprint, rows: Iterable[Row]) -> Iterator[Row]:
    """Rows on recoveries, none of them better than the findings and the stated volumes allow."""
    by_subject: dict[tuple[str, str], list[Denial]] = {}
    for denial in blueprint.denials:
        if denial.effect.on_recovery:
            by_subject.setdefault((denial.subject, denial.name), []).append(denial)
    unreplicated = dict(_unreplicated(blueprint))
    for row in rows:
        result = row
        if by_subject and row.measure in (*_RECOVERY, Measure.RPO):
            for denial in _concerning(blueprint, row, by_subject):
                if row.measure in _RECOVERY or denial.effect.loses_data:
                    result = _lowered(result, denial)
        if row.event is Event.SITE and row.measure in (*_RECOVERY, Measure.RPO):
            short = unreplicated.get(row.workload)
            if short and short.status.rank < result.status.rank:
                achieved = None if short.status is Status.NOT_MET else row.achieved
                result = replace(
                    result,
                    status=short.status,
                    reason=short.reason,
                    achieved=achieved,
                    values=short.values,
                    records=short.records,
                )
        yield result


def _concerning(
    blueprint: Blueprint, row: Row, by_subject: dict[tuple[str, str], list[Denial]]
) -> Iterator[Denial]:
    """What denies the recovery of a row's workload, or of a provider that it waits for."""
    ways: dict[str, set[Mechanism | None]] = {row.workload: set()}
    for step in row.chain:
        ways.setdefault(step.provider or row.workload, set()).add(step.mechanism)
    for name, taken in ways.items():
        workload = blueprint.workloads[name]
        subjects = [("workload", name), ("site", workload.site)]
        if workload.copy and Mechanism.START_REPLICA in taken:
            subjects.append(("site", blueprint.clusters[workload.copy.target].site))
        for denial in (denial for subject in subjects for denial in by_subject.get(subject, ())):
            event, via = denial.effect.event, denial.effect.via
            if event in ("", row.event) and (not via or taken.intersection(map(Mechanism, via))):
                yield denial


def _lowered(row: Row, denial: Denial) -> Row:
    status, reason = Status(denial.effect.status), denial.effect.finding
    if denial.missing:
        status, reason = Status.UNKNOWN, Cause.ANSWER_MISSING
    if status is Status.NOT_MET and denial.effect.loses_data:
        row = replace(row, achieved=None)  # Without its data, nothing comes back in any time.
    elif row.status.rank <= status.rank:
        return row
    asked = (
        (AnswerKey(denial.subject, denial.name, denial.effect.asks),) if denial.effect.asks else ()
    )
    missing = denial.missing or asked
    return replace(
        row, status=status, reason=reason, values=(), records=denial.records, missing=missing
    )


def _unreplicated(blueprint: Blueprint) -> Iterator[tuple[str, Row]]:
    """Workloads that rely on replicated volumes which do not hold all their disks."""
    for site in blueprint.sites:
        cluster = blueprint.clusters_at(site)[0]
        if (limit := cluster.storage.replicated_gb) is None:
            continue
        relying = [
            workload
            for workload in blueprint.workloads.values()
            if workload.site == site and workload.copy and workload.copy.kind == "stretched-cluster"
        ]
        disks = [
            (vm.size.disk or 0, growth_of(blueprint, blueprint.clusters[vm.cluster], vm.workload))
            for workload in relying
            for vm in workload.machines
            if vm.certain
        ]
        today = sum(disk for disk, _ in disks)
        grown = sum(disk * percent / 100 for disk, percent in disks)
        if grown > limit:
            status, needed = (Status.NOT_MET, today) if today > limit else (Status.AT_RISK, grown)
            about = ("", cluster.name, Event.SITE, Measure.DISK, status, Cause.PART_REPLICATED)
            values = (("needed", ceil(needed)), ("limit", limit))
            row = Row(*about, values=values, records=(_STORAGE_IN_BOTH,))
            yield from ((workload.name, row) for workload in relying)
