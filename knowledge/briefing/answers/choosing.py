"""Takes a choice: changes the design, and records what was chosen."""

from __future__ import annotations

from dataclasses import replace

from facts.design import Design
from facts.sections.own_words import ACCEPTED, DECLINED, Reply, shorten_to_reply_subject
from facts.versions.recorded_choices import answers_set_since
from knowledge.advice import Advice
from knowledge.briefing.answers.replies import NumberedDecision, numbered_decisions, open_decisions
from knowledge.briefing.choices.named_choices import choices_of, unlisted_choices
from knowledge.briefing.choices.outcomes import ChoiceEffect, advice_after_choice, effect_between
from knowledge.briefing.decision_kinds import Choice, Trade
from knowledge.briefing.decisions import decisions_besides_misses
from knowledge.briefing.miss_decisions import decisions_on_refusals_and_misses
from knowledge.estate.assessment.answered_conditions import DENY, KEEP_DENIED
from knowledge.search.candidate_methods import TRIAL_SITE
from knowledge.search.proposals.variants import adopted, advice_on_stated_sites, recommended
from knowledge.search.trials import is_small_design

_MAX_WITH_EFFECTS = 6
"""Each effect takes a proposal of its own, so only the first open decisions show theirs."""


def find_choice(
    advice: Advice, decision_id: str, choice_id: str
) -> tuple[NumberedDecision, Choice]:
    """Return a decision and a choice that can be taken; a ValueError names the valid ids."""
    decisions = {numbered.id: numbered for numbered in numbered_decisions(advice)}
    numbered = decisions.get(decision_id) or _unlisted_decision(advice, decision_id)
    if numbered is None:
        raise ValueError(
            f"no decision {decision_id!r}; valid ids: {', '.join(decisions) or 'none'}"
        )
    if choice_id != numbered.decision.current:
        numbered = numbered.asked_for()
    choices = {own.id: own for own in choices_of(advice, numbered.decision)}
    if choice_id not in choices:
        for unlisted in unlisted_choices(advice, numbered.decision):
            if unlisted.id == choice_id:
                return numbered, unlisted
        raise ValueError(f"no choice {choice_id!r}; valid ids: {', '.join(choices)}")
    if asks := choices[choice_id].asks:
        questions = ", ".join(f"{point.question} ({point.label or 'design'})" for point in asks)
        raise ValueError(f"the choice {choice_id!r} is taken by stating in the design: {questions}")
    return numbered, choices[choice_id]


def _unlisted_decision(advice: Advice, decision_id: str) -> NumberedDecision | None:
    """Return a decision that is listed in parts, or within the decision on a miss."""
    for part in (*decisions_besides_misses(advice), *decisions_on_refusals_and_misses(advice)):
        for decision in (part, part.whole):
            if decision and decision.id == decision_id:
                reply = advice.design.own_words.replies.get(decision_id, Reply())
                return NumberedDecision(number=0, id=decision_id, decision=decision, reply=reply)
    return None


def design_with_choice(
    advice: Advice,
    numbered: NumberedDecision,
    choice: Choice,
    *,
    subject: str = "",
    new_site: str = TRIAL_SITE,
) -> Design:
    """Return the design after a choice, with its record. ``subject`` names it if it lapses."""
    after = advice_after_choice(advice, choice, new_site)
    design = replace(advice_on_stated_sites(after).design, proposed={})
    if choice.id == DENY and not (choice.changes or choice.is_current):
        # With a miss that no proposal can remove, the search would drop protection that is needed.
        design = adopted(after.design)
    reply = record_of_choice(numbered, choice, subject)
    if not choice.is_current:
        decision = numbered.decision
        reply = replace(
            reply,
            topic=decision.topic,
            sites=decision.sites,
            workloads=decision.workloads,
            changes=tuple(answers_set_since(advice.design, after.design)),
        )
    return replace(design, own_words=advice.design.own_words.with_reply(numbered.id, reply))


def record_of_choice(numbered: NumberedDecision, choice: Choice, subject: str) -> Reply:
    """Return the record of a choice without its changes. The remark stays."""
    if choice.is_current and numbered.reply.choice == choice.id:
        return numbered.reply
    if choice.id == KEEP_DENIED:  # the denial goes on holding for its sites
        return replace(numbered.reply, choice=choice.id, changes=())
    return Reply(
        answer=ACCEPTED if choice.is_recommended else DECLINED,
        remark=numbered.reply.remark,
        subject=shorten_to_reply_subject(subject),
        choice=choice.id,
    )


def choices_as_proposed(advice: Advice) -> list[tuple[NumberedDecision, Choice]]:
    """Return what can be kept in one step: the open trades that agree with our advice."""
    return [
        (numbered, choice)
        for numbered in open_decisions(advice)
        if isinstance(numbered.decision, Trade) and not numbered.is_reopened
        for choice in choices_of(advice, numbered.decision)
        if choice.is_current and (choice.is_recommended or choice.is_acceptable)
    ]


def effect_of_choice(
    advice: Advice, numbered: NumberedDecision, choice: Choice
) -> ChoiceEffect | None:
    """Return what a choice would change; None if nothing, or if only its dialog works that out."""
    first_ids = [own.id for own in open_decisions(advice)[:_MAX_WITH_EFFECTS]]
    if (
        choice.is_current
        or choice.asks
        or numbered.decision.is_postponed
        or numbered.id not in first_ids
        or not is_small_design(advice)
    ):
        return None

    def work_out() -> ChoiceEffect:
        after = advice_after_choice(advice, choice)
        if choice.states_facts:  # the record on a condition is judged too
            after = recommended(design_with_choice(advice, numbered, choice), advice.as_of, after)
        return effect_between(advice, after)

    return advice.once(f"effect of {numbered.id} {choice.id}", work_out)
