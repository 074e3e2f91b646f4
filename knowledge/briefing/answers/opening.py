"""The customer decisions to which the first paragraph of page one refers."""

from __future__ import annotations

from knowledge.advice import Advice
from knowledge.briefing.answers.agreement import agreement_on
from knowledge.briefing.answers.decided_options import options_of
from knowledge.briefing.answers.replies import NumberedDecision, numbered_decisions, open_decisions
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.decision_kinds import Decision, Missed, Refused
from knowledge.estate.assessment.model import Row
from knowledge.estate.blueprint.model import Blueprint

_TWO_LAYERS = ("combined-clustering", "two-layers")


def decision_that_fixes_first_miss(advice: Advice) -> NumberedDecision | None:
    """Return the open decision about the gravest miss, if a fix has been found for it."""
    briefing = briefing_of(advice)
    for numbered in open_decisions(advice) if briefing.misses else ():
        if _is_about_row(briefing.blueprint, numbered.decision, briefing.misses[0].rows[0]):
            best = options_of(advice, numbered)[0]
            return None if best.is_current or numbered.decision.is_postponed else numbered
    return None


def _is_about_row(blueprint: Blueprint, decision: Decision, row: Row) -> bool:
    if not isinstance(decision, Refused | Missed):
        return False
    if any(row in remedy.rows for remedy in decision.remedies):
        return True
    if isinstance(decision, Missed):
        return False
    if row.ground and (row.workload or blueprint.clusters[row.cluster].site) in decision.names:
        return True
    return any(_is_about_row(blueprint, settled, row) for settled in decision.settles)


def decisions_on_built_guest_clusters(advice: Advice) -> list[NumberedDecision]:
    """Return the decisions about guest clusters that the design has on a host cluster."""
    return [
        numbered
        for numbered in numbered_decisions(advice)
        if (numbered.decision.topic, numbered.decision.current) == _TWO_LAYERS
    ]


def opposed_guest_cluster_decisions(advice: Advice) -> list[NumberedDecision]:
    """Return the decisions on guest clusters that are built against our advice."""
    return [
        numbered
        for numbered in decisions_on_built_guest_clusters(advice)
        if not agreement_on(numbered, options_of(advice, numbered)).is_in_order
    ]
