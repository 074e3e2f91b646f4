"""What shows the cause of a fault, and why a target is out of reach."""

from __future__ import annotations

from collections.abc import Iterator
from enum import StrEnum
from math import inf
from typing import NamedTuple

from knowledge.advice import Advice
from knowledge.briefing.decision_kinds import Missed, Refused
from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.plan.causes import causes_of
from knowledge.briefing.plan.net_fix import AZURE, NetFix
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.failures.timing import TAKEOVER
from knowledge.estate.assessment.model import TIMES, Measure, Row
from knowledge.estate.blueprint.model import Blueprint, Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import figure
from knowledge.reasoning.explain.grounds import (
    Ground,
    first_cause_of_obstacle,
    first_refusal_cause_by_subject,
)
from knowledge.reasoning.explain.obstacles import obstacles_to_design
from knowledge.search.candidate_changes import is_shortage
from knowledge.search.methods.designs import chosen_method


class Evidence(NamedTuple):
    """The rows that show a cause, and a blueprint that has their systems and clusters."""

    blueprint: Blueprint
    rows: list[Row]

    @property
    def needed_ports(self) -> int | None:
        """The fewest ports that each host needs, if their lack is the cause."""
        if self.rows[0].reason != "too-few-adapters":
            return None
        return self.blueprint.sites[self.blueprint.clusters[self.rows[0].cluster].site].adapters[0]

    @property
    def is_plainly_short(self) -> bool:
        """Whether there is less than is needed, and not just too little reserve."""
        row = self.rows[0]
        return bool(row.achieved and row.required and row.achieved[0] < row.required)


class Barrier(StrEnum):
    """Why the plan relaxes a target."""

    DISTANCE = "distance"
    FAILOVER_TIME = "failover-time"
    SQL_IN_AZURE = "sql-in-azure"
    NO_METHOD = "no-method"


RECORD_OF_BARRIER = {
    Barrier.DISTANCE: "replicated-storage-loses-nothing-nearby",
    Barrier.SQL_IN_AZURE: "sql-availability-replica-in-azure",
}


def evidence_for(advice: Advice, fault: Refused | Missed) -> Evidence:
    """Return the rows on the first requirement of a fault. An earlier step may have raised them."""
    named = fault.named if isinstance(fault, Missed) else ()
    rows = [row for own in named if not own.cured_along for row in own.rows]
    rows = rows or fault.rows_to_cure or fault.rows
    for blueprint in map(blueprint_of, (advice, fault.raised_in or advice)):
        known = [
            row
            for row in rows
            if not row.workload or row.workload in blueprint.workloads
            if not row.cluster or row.cluster in blueprint.clusters
        ]
        if known:
            first = known[0]
            measures = TIMES if first.measure in TIMES else (first.measure,)
            alike = [row for row in known if row.event is first.event and row.measure in measures]
            return Evidence(blueprint, alike)
    return Evidence(blueprint_of(advice), [])


def time_beyond_target(row: Row) -> float:
    """Return the worst downtime or data loss of a row; 0 if no such figure explains its miss."""
    worst = row.achieved[1] if row.achieved else inf
    return worst if row.required is not None and row.required < worst < inf else 0


def grounds_of(advice: Advice, refusal: Refused) -> list[tuple[Ground, list[str]]]:
    """Return the subjects of a refusal by their first cause, and by each critical finding."""
    kind = "site" if refusal.sites else "workload"
    grounds = {
        name: ground
        for state in (advice, refusal.raised_in or advice)
        for (name, _), ground in first_refusal_cause_by_subject(state, kind).items()
    }
    pairs = [(grounds[name], name) for name in refusal.names if name in grounds]
    state = refusal.raised_in or advice
    findings = (
        own for own in obstacles_to_design(state) if refusal.is_about(own) and not own.decision
    )
    pairs += ((first_cause_of_obstacle(state, own), own.name) for own in findings)
    # One rule refuses a method to many products, each for the reason in its own record.
    alike = group_by_key(
        ((ground, ground.reason and ground.reason.guidance), name)
        for ground, name in dict.fromkeys(pairs)
    )
    return [(ground, names) for (ground, _), names in alike.items()]


def shortages_settled_by(advice: Advice, fault: Refused | Missed) -> Iterator[Evidence]:
    """Yield the other shortages that the fix of a fault ends, which get no row of their own."""
    along = {row for own in (fault, *fault.settles) for row in own.rows} - {*fault.rows_to_cure}
    for cause in causes_of(advice) if along else ():
        rows = cause.rows_to_cure
        if rows and not rows[0].workload and is_shortage(rows[0]) and along.issuperset(rows):
            yield evidence_for(advice, cause)


def arises_after_earlier_steps(advice: Advice, evidence: Evidence) -> bool:
    """Tell whether the rows of a cause are not those of the design as it stands."""
    return bool(evidence.rows) and evidence.rows[0] not in assessment_of(advice).rows


def barriers_of(advice: Advice, fault: Refused | Missed) -> list[Barrier]:
    """Return why the recommended fix is a concession; nothing if it is none."""
    if not (fault.has_recommended_fix and fault.best_fix.is_concession):
        return []
    net = NetFix(advice, fault.best_fix)
    found = {own for row in fault.rows for own in _barriers_of_row(net, row)}
    return [own for own in Barrier if own in found] or [Barrier.NO_METHOD]


def _barriers_of_row(net: NetFix, row: Row) -> Iterator[Barrier]:
    if row.required is None or not (workload := net.new.workloads.get(row.workload)):
        return
    is_failover = row.measure is Measure.RTO and row.event not in (
        Event.MAINTENANCE,
        Event.CORRUPTION,
    )
    if is_failover and row.required < figure(TAKEOVER, "shortest_s"):
        yield Barrier.FAILOVER_TIME
    is_near = any(
        workload.site in link.between and link.answers.get("round_trip") in ("up-to-1", "up-to-5")
        for link in net.before.design.links
    )
    if (row.event, row.measure, row.required) == (Event.SITE, Measure.RPO, 0) and not is_near:
        yield Barrier.DISTANCE
    is_in_azure = chosen_method(workload, Event.SITE) == AZURE
    if is_failover and workload.product == "sql-server" and is_in_azure:
        yield Barrier.SQL_IN_AZURE
