"""Reuses a result when choices are kept or remarks are written, since neither changes a figure."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from facts.sections.own_words import OwnWords
from knowledge.advice import Advice
from knowledge.briefing.choices.outcomes import ChoiceEffect
from knowledge.briefing.decision_kinds import Missed, Refused
from knowledge.briefing.decisions import known_customer_decisions
from knowledge.briefing.plan.planning import ids_of_accepted_misses
from knowledge.estate.assessment.answered_conditions import asked_conditions
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.lasting_results import with_inherited_results
from knowledge.search.proposals.decided.holding import decided_answers, keeps_decided
from knowledge.search.proposals.variants import advice_on_stated_sites


def advice_with_own_words(advice: Advice, words: OwnWords) -> Advice | None:
    """Return the advice under other own words without a search; None if they may change it."""
    earlier = advice.design.own_words.replies
    only_adds = all(
        key in words.replies
        and {*reply.held, *reply.changes} <= {*words.replies[key].held, *words.replies[key].changes}
        for key, reply in earlier.items()
    )
    if not only_adds or advice_on_stated_sites(advice) is not advice:
        return None
    if ids_of_accepted_misses(words) != ids_of_accepted_misses(advice.design.own_words):
        return None  # the rest of the plan is worked out anew
    held_before = {own for reply in earlier.values() for own in reply.held}
    new_holds = words.holding_only(lambda own: own not in held_before)
    holds_more = any(reply.held for reply in new_holds.replies.values())

    def is_valid(result: object) -> bool:
        trial = result.after if isinstance(result, ChoiceEffect) else result
        if not (holds_more and isinstance(trial, Advice)):
            return True
        return keeps_decided(
            trial.design, decided_answers(replace(trial.design, own_words=new_holds, signed=()))
        )

    fixes = _advice_after_each_known_fix(advice) if holds_more else ()
    if not all(map(is_valid, (advice, *fixes))):
        return None
    heir, assessment = with_inherited_results(advice, words, is_valid), assessment_of(advice)
    was, now = (
        [*asked_conditions(own, assessment.rows, assessment.unchecked)] for own in (advice, heir)
    )
    return heir if was == now else None


def _advice_after_each_known_fix(advice: Advice) -> Iterator[Advice]:
    for decision in known_customer_decisions(advice):
        if isinstance(decision, Refused | Missed):
            yield from (fix.tried.after for fix in decision.fixes or () if fix.tried)
