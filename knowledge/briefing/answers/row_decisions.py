"""Finds the decision that a missed requirement belongs to."""

from __future__ import annotations

from knowledge.advice import Advice
from knowledge.briefing.answers.replies import NumberedDecision, numbered_decisions
from knowledge.briefing.choices.fixes import offered_fixes
from knowledge.briefing.choices.needed_steps import problem_key, problems_of
from knowledge.briefing.decision_kinds import Choice, Missed, Refused
from knowledge.briefing.decisions import decisions_on_refused
from knowledge.briefing.plan.planning import plan_with_accepted_misses
from knowledge.estate.assessment.model import Row
from knowledge.estate.planning.build import blueprint_of


def decision_on_row(advice: Advice, row: Row) -> NumberedDecision | None:
    """Return the decision of the plan, or the accepted miss, that covers a missed row."""
    found = _faults_covering(advice, row)[:1]
    return next((own for own in numbered_decisions(advice) if own.decision in found), None)


def recommended_fix_for_row(advice: Advice, row: Row) -> Choice | None:
    """Return the last fix of the plan that a missed row needs. A postponed one is searched now."""
    faults = _faults_covering(advice, row)
    fixes = offered_fixes(advice, faults[-1]) if faults else ()
    return next((fix for fix in fixes if not fix.presumes), None)


def _faults_covering(advice: Advice, row: Row) -> list[Refused | Missed]:
    if (plan := plan_with_accepted_misses(advice)) is None:
        return []
    key = problem_key(row)
    found = [
        decision
        for decision in (*plan.decisions, *plan.accepted)
        if any(key in map(problem_key, own.rows) for own in (decision, *decision.settles))
    ]
    if key in problems_of(advice):  # a row that only repeats another is listed in no decision
        found += [own for own in plan.steps if key not in problems_of(own.best_fix.trial.after)][:1]
    if row.workload:
        return found or decisions_on_refused(advice, "workload", [row.workload])
    cluster = blueprint_of(advice).clusters.get(row.cluster)
    return found or decisions_on_refused(advice, "site", [cluster.site] if cluster else [])
