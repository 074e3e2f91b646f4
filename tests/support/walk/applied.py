"""The step **Apply all**, and what has to hold afterwards."""

from collections import Counter
from dataclasses import dataclass
from functools import cached_property

from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.customer_decisions.summary.opening import advice_after_all_changes, improvements_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.plan.planning import plan_of
from knowledge.text.plan.minutes import design_with_choice, design_with_plan
from tests.support.jobs.findings import assert_findings_stay
from tests.support.jobs.plans import first_fix, reopened


@dataclass
class AppliedPlan:
    """All recommended changes are applied, and the design is saved and opened again."""

    before: Advice

    def __str__(self):
        return "Apply all"

    @cached_property
    def after(self):
        return reopened(design_with_plan(self.before)).advice


def plans_to_apply(advice):
    """Return the step, unless the design needs no change."""
    return [AppliedPlan(advice)] if (plan := plan_of(advice)) and plan.steps else []


def the_plan_gives_what_it_promised(step):
    """Property 7."""
    told, real = (
        (briefing.overall_status, briefing.conditions, briefing.assessment.order_items)
        for briefing in map(briefing_of, (advice_after_all_changes(step.before), step.after))
    )
    assert real == told


def exactly_the_rows_of_the_plan_are_decided(step):
    plan = plan_of(step.before)
    was, now = (
        {row.id for row in numbered_decisions(advice) if row.is_made}
        for advice in (step.before, step.after)
    )
    improvements = {row.decision_id for row in improvements_of(step.before)}
    assert now - was == {row.id for row in plan.decisions} | improvements
    assert not plan_of(step.after)


def no_setting_is_changed_twice(step):
    fixes = (row.best_fix for row in plan_of(step.before).steps)
    changed = Counter(point for fix in fixes for point in fix.changed_answers)
    assert max(changed.values(), default=1) == 1


def the_rows_keep_their_numbers_and_words(step):
    """Property 11."""
    assert_findings_stay(step.before, step.after)


def one_fix_after_another_gives_the_same_status(step):
    advice = step.before
    while (rest := plan_of(advice)) and rest.steps:
        advice = reopened(design_with_choice(advice, *first_fix(advice))).advice
    assert assessment_of(advice).status == assessment_of(plan_of(step.before).after).status


PROPERTIES = (
    the_plan_gives_what_it_promised,
    exactly_the_rows_of_the_plan_are_decided,
    no_setting_is_changed_twice,
    the_rows_keep_their_numbers_and_words,
    one_fix_after_another_gives_the_same_status,
)
