"""Offers a restore from an off-site backup instead of a replica, for workloads that can wait."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from math import inf

from facts.design import Design
from facts.question_bank import UNKNOWN, Value
from knowledge.advice import Advice
from knowledge.decisions import BACKUP_RESTORE
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Status
from knowledge.estate.blueprint.model import CONTROLLER, HYPER_V_REPLICA, Event, Workload
from knowledge.estate.capacity.offsite_restores import disaster_recovery_deadlines
from knowledge.estate.planning.build import blueprint_of
from knowledge.estate.planning.offsite import AGE, HOUR_S, LEAD_TIME
from knowledge.estate.planning.reader import stated_number_or_none
from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.proposals.answers.protection import preferred_copy_kinds
from knowledge.search.proposals.answers.site_loss import TARGET
from knowledge.search.proposals.offers import DAY_HOURS, unstated_backup_figures_needed
from knowledge.search.proposals.ranking import count_shortfalls, workload_or_link_key
from knowledge.search.trials import advice_after, worse_than

MAX_TRIALS = 3
_BACKUP = "offsite.backup"


def workload_sets_to_try_restoring(best: Advice) -> Iterator[list[str]]:
    """Yield sets of replicated workloads that could wait for a restore instead.

    The first set holds all of them. Each further set drops those with the shortest deadline. There
    are at most MAX_TRIALS sets.
    """
    blueprint = blueprint_of(best)
    due = disaster_recovery_deadlines(blueprint)
    names = [
        name
        for name, workload in blueprint.workloads.items()
        if _has_unrequested_replica_only_for_disasters(best, workload)
        and _can_wait_for_restore(best, workload, due[name])
    ]
    for soonest in sorted({due[name] for name in names})[:MAX_TRIALS]:
        yield [name for name in names if due[name] >= soonest]


def with_restores_instead_of_replicas(
    design: Design, best: Advice, names: Collection[str]
) -> Design:
    """Return the design in which some workloads are restored, with the backup that this takes."""
    homes = sorted({blueprint_of(best).workloads[name].site for name in names})
    changes: list[tuple[Point, Value | None]] = []
    for name in names:
        changes.append((Point("workload", (name,), "wishes.second_copy"), BACKUP_RESTORE))
        changes.append((Point("workload", (name,), TARGET), None))
    for site in homes:
        changes += changes_at_site(site, {_BACKUP: "yes"})
    trial = blueprint_of(advice_after(best, changes))
    for site in homes:
        restored = [trial.workloads[name] for name in names if trial.workloads[name].site == site]
        changes += changes_at_site(
            site, unstated_backup_figures_needed(trial, design.site(site), restored)
        )
    return design_with_changes(design, changes)


def restores_suffice(offer: Advice, best: Advice, names: Collection[str]) -> bool:
    """Return whether the restores are built and meet their limits, and nothing else is worse."""
    assessment = assessment_of(offer)
    copies = (assessment.blueprint.workloads[name].offsite for name in names)
    disasters = (row for row in assessment.rows if row.event is Event.SITE)
    is_worse = worse_than(assessment_of(best).rows, workload_or_link_key)
    return (
        all(copy and copy.is_backup for copy in copies)
        and all(row.status is Status.MET for row in disasters if row.workload in names)
        and not any(map(is_worse, assessment.rows))
        and count_shortfalls(offer) <= count_shortfalls(best)
    )


def _has_unrequested_replica_only_for_disasters(best: Advice, workload: Workload) -> bool:
    """Return whether a workload has a replica that nobody asked for and no host failure needs."""
    copy = workload.copy
    if not (copy and copy.is_on_another_cluster and copy.kind == HYPER_V_REPLICA):
        return False
    if workload.product == CONTROLLER or preferred_copy_kinds(best.design.workload(workload.name)):
        return False
    clustered = blueprint_of(best).clusters[workload.cluster].clustered
    return clustered or all(need.event is not Event.HOST for need in workload.requirements)


def _can_wait_for_restore(best: Advice, workload: Workload, deadline: float) -> bool:
    """Return whether the workload's RPO and RTO allow a restore from its site's backup.

    The age of the backup and the lead time are each taken as one day unless they are stated.
    """
    answers = best.design.site(workload.site).answers
    needs = [need for need in workload.requirements if need.event is Event.SITE]
    if answers.get(_BACKUP) == "no" or all(need.rto is None for need in needs):
        return False
    loss = min((need.rpo for need in needs if need.rpo is not None), default=inf)
    if loss < (stated_number_or_none(answers.get(AGE, UNKNOWN)) or DAY_HOURS) * HOUR_S:
        return False
    lead_hours = stated_number_or_none(answers.get(LEAD_TIME, UNKNOWN))
    if lead_hours is None:
        return deadline >= DAY_HOURS * HOUR_S
    return deadline > lead_hours * HOUR_S
