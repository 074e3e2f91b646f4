"""Makes the plan of a design from its steps, and leaves out what the customer has accepted."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from facts.sections.own_words import DECLINED, OwnWords, topic_of_id
from facts.sections.signatures import words_of_key
from facts.versions.recorded_choices import design_agrees_with
from knowledge.advice import Advice
from knowledge.briefing.choices.needed_steps import (
    advice_after_fixes,
    problems_covered,
    problems_of,
)
from knowledge.briefing.decision_kinds import (
    ACCEPT,
    CURED_TOPICS,
    Choice,
    LaterSearch,
    Missed,
    Refused,
)
from knowledge.briefing.plan.budget import Budget
from knowledge.briefing.plan.causes import causes_of
from knowledge.briefing.plan.earlier_ids import decision_behind_id
from knowledge.briefing.plan.model import Plan
from knowledge.briefing.plan.net_changes import (
    with_one_figure_for_each_part,
    without_needless_changes,
)
from knowledge.briefing.plan.open_faults import OpenFaults
from knowledge.briefing.plan.steps import StepSearch
from knowledge.search.lasting_results import cached_across_keeping, cached_until_accepting
from knowledge.search.proposals.decided.holding import decided_answers
from knowledge.search.proposals.variants import as_version_of, draft_of, stated_design

_MAX_WORKLOADS_PLANNED_WHOLE_BY_1_9 = 20
_FIRST_SEARCH = "search without accepted misses"


def plan_of(advice: Advice) -> Plan | None:
    """Return the plan of a design; None where nothing needs a fix, or all is accepted."""
    plan = plan_with_accepted_misses(advice)
    return plan if plan and plan.decisions else None


def plan_with_accepted_misses(advice: Advice) -> Plan | None:
    """Return the plan, even if it only has accepted misses; None for a design without faults."""
    return cached_until_accepting(
        advice, "plan", lambda: _find_plan(advice) if causes_of(advice) else None
    )


def causes_raised_by_withdrawal(advice: Advice, before: Advice) -> Sequence[Refused | Missed]:
    """Return the causes of the design ``before`` a fix. Only those that it removed are planned."""
    return _plan_from(StepSearch(draft_of(before), postponed=problems_of(advice)).run()).decisions


def known_fixes_of(advice: Advice) -> list[Choice]:
    """Return the fixes from which the plan starts anew when a miss is accepted, if searched."""
    search: StepSearch | None = advice.worked_out(_FIRST_SEARCH)
    causes = search.fixes_by_problems.values() if search else ()
    return [fix for cause in causes for fix in cause.fixes or ()]


def ids_of_accepted_misses(words: OwnWords) -> set[str]:
    """Return the ids of the misses that the customer lives with. Release 1.6 had no choices."""
    return {
        key
        for key, reply in words.replies.items()
        if topic_of_id(key) in CURED_TOPICS
        if reply.choice == ACCEPT or (not reply.choice and reply.answer == DECLINED)
    }


def _find_plan(advice: Advice) -> Plan:
    accepted_ids = ids_of_accepted_misses(advice.design.own_words)
    plan, looked_up = _plan_beside(advice, accepted_ids, ()), dict[str, Refused | Missed | None]()
    # Leaving rows alone may regroup the others, so that a further id no longer matches.
    while unmatched := accepted_ids.difference(looked_up, (own.id for own in plan.accepted)):
        found = {key: decision_for_unlisted_id(advice, key, plan) for key in sorted(unmatched)}
        looked_up |= found
        if any(found.values()):
            plan = _plan_beside(advice, accepted_ids, filter(None, looked_up.values()))
    listed = (own.id for own in plan.decisions)
    earlier = sorted(_stored_ids_without_a_fix(advice).difference(accepted_ids, listed))
    return replace(
        plan, ids_by_earlier_id={key: _ids_standing_for(advice, key, plan) for key in earlier}
    )


def decision_for_unlisted_id(
    advice: Advice, decision_id: str, plan: Plan | None
) -> Refused | Missed | None:
    """Return the faults for which an earlier release or an earlier plan gave out an id."""
    found = decision_behind_id(advice, decision_id, plan.decisions if plan else ())
    if found or not (plan and plan.is_partial and topic_of_id(decision_id) in CURED_TOPICS):
        return found
    if len(advice.design.workloads) > _MAX_WORKLOADS_PLANNED_WHOLE_BY_1_9:
        return None
    whole = cached_until_accepting(advice, "whole plan", lambda: _whole_plan(advice))
    faults = (*whole.decisions, *whole.accepted)
    return next((fault for fault in faults if fault.id == decision_id), None)


def _whole_plan(advice: Advice) -> Plan:
    accepted_ids = ids_of_accepted_misses(advice.design.own_words)
    budget = Budget(advice, is_unlimited=True)
    return _plan_from(StepSearch(draft_of(advice), accepted_ids=accepted_ids, budget=budget).run())


def _stored_ids_without_a_fix(advice: Advice) -> set[str]:
    design = advice.design
    signed = (
        word
        for own in design.signed[-1:]
        for key, _ in own.decided
        for word in words_of_key(key)[:1]
    )
    fixed = (
        key
        for key, reply in design.own_words.replies.items()
        if reply.has_changed_design and design_agrees_with(design, reply)
    )
    stored = {
        key for key in (*design.own_words.replies, *signed) if topic_of_id(key) in CURED_TOPICS
    }
    return stored.difference(fixed)


def _ids_standing_for(advice: Advice, earlier_id: str, plan: Plan) -> tuple[str, ...]:
    if (earlier := decision_behind_id(advice, earlier_id, plan.decisions)) is None:
        return ()
    problems = problems_covered(advice, earlier)
    return tuple(
        decision.id
        for decision in plan.decisions
        if any(problems & problems_covered(advice, own) for own in (decision, *decision.settles))
    )


def _plan_beside(
    advice: Advice, accepted_ids: set[str], accepted: Iterable[Refused | Missed]
) -> Plan:
    # A file that is opened also searches without its accepted misses first, and so gets the same.
    draft = draft_of(advice)
    search = cached_across_keeping(advice, _FIRST_SEARCH, lambda: _first_search(draft))
    if accepted_ids:
        # The trials of the first search are remembered, but know nothing that was decided since.
        is_current = decided_answers(search.start.design) == decided_answers(draft.design)
        search = StepSearch(
            search.start if is_current else draft,
            accepted_ids=accepted_ids,
            accepted=accepted,
            known=search.fixes_by_problems,
        ).run()
    plan = _plan_from(search)
    return replace(plan, after=as_version_of(plan.after, advice))


def _first_search(draft: Advice) -> StepSearch:
    """Keep it on the draft too, so that signing starts no new search."""
    return cached_across_keeping(draft, _FIRST_SEARCH, lambda: StepSearch(draft).run())


def _plan_from(search: StepSearch) -> Plan:
    advice = search.start
    fixes = {
        place: own.best_fix for place, own in enumerate(search.found) if own.has_recommended_fix
    }
    fixes = with_one_figure_for_each_part(fixes)
    fixes = without_needless_changes(advice, fixes, search.state)
    faults, state, decisions = OpenFaults(advice), advice, list[Refused | Missed]()
    for decision in search.accepted:
        faults.withhold(decision)
    for place, found in enumerate(search.found):
        cause = found
        if fix := fixes.get(place):
            before, state = state, advice_after_fixes(state, [fix]) or state
            fix = replace(fix, tried=replace(fix.trial, before=before, after=state))
            cause = replace(found, fixes=(fix, *(found.fixes or ())[1:]))
        if found.is_postponed:
            later = LaterSearch.after(decisions, found)
            decisions.append(replace(faults.take(found), later_search=later))
        elif fix or not found.has_recommended_fix:
            decisions.append(_following(advice, faults.take(cause), decisions))
    kept = tuple(_following(advice, own, decisions) for own in search.accepted)
    return Plan(
        tuple(decisions),
        after=state,
        accepted=kept,
        ids_by_earlier_id={},
        budget_left=search.budget.left,
    )


def _following(
    advice: Advice, decision: Refused | Missed, earlier: Sequence[Refused | Missed]
) -> Refused | Missed:
    """Return a decision whose fixes know the steps before them, and can follow those."""
    if not decision.fixes:
        return decision
    steps = tuple(own for own in earlier if own.has_recommended_fix)
    design = stated_design(steps[-1].best_fix.trial.after if steps else advice)
    fixes = (fix for fix in decision.fixes if fix.trial.difference.applied_to(design))
    return replace(decision, fixes=tuple(replace(own, earlier_steps=steps) for own in fixes))
