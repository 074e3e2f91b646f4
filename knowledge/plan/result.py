"""The result after the plan: its conditions, and what stays unmet or unknown."""

from __future__ import annotations

from dataclasses import replace

from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.conditions import Condition
from knowledge.estate.blueprint.model import AnswerKey
from knowledge.fixes.problems import problems_covered, problems_of
from knowledge.plan.causes import with_consequences
from knowledge.plan.model import Plan
from knowledge.reasoning.explain.unfollowed import RequestedOption


def conditions_besides_plan(advice: Advice, plan: Plan) -> list[Condition]:
    """Return the conditions after the plan, apart from carrying out the plan itself."""
    today, found = briefing_of(advice).blueprint.planned, []
    for condition in briefing_of(plan.after).conditions:
        changes = tuple(change for change in condition.changes if today.get(change.key) == change)
        if changes or not condition.changes:
            found.append(replace(condition, changes=changes))
    return found


def answers_needed_by_plan(advice: Advice, plan: Plan) -> list[AnswerKey]:
    """Return the missing answers that keep a result unknown only after the plan."""
    was, now = (
        dict.fromkeys(
            key
            for row in briefing_of(state).assessment.rows
            if not row.status.is_known
            for key in row.missing
        )
        for state in (advice, plan.after)
    )
    return [key for key in now if key not in was]


def objections_removed_by_plan(advice: Advice, after: Advice) -> list[RequestedOption]:
    """Return the discouraged wishes that the plan settles, so that its rows tell them."""
    was, now = (briefing_of(state).blueprint.discouraged_wishes for state in (advice, after))
    wishes = (wish for wish in was if wish not in now)
    return [wish for wish in wishes if wish.decision != "guest_layer"]  # two layers are always told


def leaves_only_accepted_misses(advice: Advice, plan: Plan) -> bool:
    """Return whether something stays unmet after the plan, and the customer has accepted it all."""
    accepted = {
        problem
        for decision in plan.accepted
        for fault in (decision, *decision.settles)
        for problem in problems_covered(advice, fault)
    }
    left, rows = problems_of(plan.after), briefing_of(plan.after).assessment.rows
    return (
        bool(left)
        and not any(row.only_with and row.best_fix.settled & left for row in plan.decisions)
        and left <= with_consequences(plan.after, accepted)
        and all(row.status.is_known for row in rows)
    )
