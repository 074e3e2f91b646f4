"""The plan in words: its rows, and the result after it. Nothing is escaped."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from knowledge.advice import Advice
from knowledge.briefing.answers.replies import NumberedDecision, numbered_decisions
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.decision_kinds import Choice
from knowledge.briefing.plan.planning import plan_of
from knowledge.guidance import Guidance
from knowledge.text.catalogue import phrase
from knowledge.text.estate.cures import instructions_for_changed_answers
from knowledge.text.search.customer_decisions import choice_instruction, decision_subject


class PlanRow(NamedTuple):
    """One cause, the record behind it, and the change that we recommend."""

    numbered: NumberedDecision
    problem: str
    record: Guidance | None
    change: str


def plan_rows(advice: Advice, language: str) -> tuple[PlanRow, ...]:
    """Return a row for each cause, in the order of the work; none without a plan."""
    plan = plan_of(advice)
    return tuple(
        PlanRow(
            numbered,
            decision_subject(advice, own, language),
            None,
            choice_instruction(advice, own, own.best_fix, language) if own.fixes else "–",
        )
        for numbered, own in zip(numbered_decisions(advice), plan.decisions if plan else ())
    )


def plan_outcome_sentence(advice: Advice, language: str) -> str:
    """Return the result after the plan; empty without a plan."""
    plan = plan_of(advice)
    if not plan:
        return ""
    return phrase(f"deciding.result.{briefing_of(plan.after).overall_status}", language)


def relaxed_target_texts(advice: Advice, fixes: Iterable[Choice], language: str) -> list[str]:
    """Return a text for each target that some fixes relax."""
    changes = [own for fix in fixes for cure in fix.cures for own in cure.relaxed_limits]
    return instructions_for_changed_answers(changes, "", language)
