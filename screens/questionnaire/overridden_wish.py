"""The note beside a wish or plan that was not followed: what was chosen instead, and why."""

from __future__ import annotations

from facts.answers import GIVEN, Answer
from knowledge.advice import Advice, DecisionTaken
from knowledge.briefing.emphasis.requests import describes_existing_site
from knowledge.decisions import DECISIONS
from knowledge.reasoning.explain.obstacles import parent_option_may_be_chosen
from knowledge.text.explanation import decision_label, option_label, worst_first
from knowledge.verdicts import FIRM
from screens.common.advice_index import current_advice_index
from screens.common.reasons import first_sentence_of_deciding_record
from screens.session import state
from screens.session.design_edits import Place
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language, ui_text

_TOPICS = {decision.wish: topic for topic, decision in DECISIONS.items() if decision.wish}


def unfollowed_wish_note(place: Place, answer: Answer) -> str:
    """Return, as Markdown, why a wish or plan was not followed or is still open.

    Return "" if it was followed, if the answer is not a wish, or if the place has no recommendation
    yet.
    """
    topic = _TOPICS.get(answer.question.id, "")
    wished = topic and answer.status == GIVEN and answer.value != "none"
    if not wished or place in current_advice_index().blocking_questions_by_place:
        return ""
    advice = state.advice_for_questions()
    return _wish_outcome_text(advice, advice.decision(topic, place.names[0]), str(answer.value))


def _wish_outcome_text(advice: Advice, decision: DecisionTaken, wished: str) -> str:
    if not parent_option_may_be_chosen(advice, decision):
        return _note_if_parent_makes_wish_irrelevant(advice, decision)
    leading = decision.leading
    first = escaped(option_label(decision.topic, leading or "none", current_language()))
    if wished not in (leading, decision.beside) and wished not in decision.contenders:
        key = "screens.wish.instead" if decision.chosen else "screens.wish.instead-for-now"
        if describes_existing_site(advice, decision):
            key = "screens.wish.recommended"
        instead = ui_text(key if leading else "screens.wish.none", option=first)
        return instead + _worst_objection_to_wish_text(advice, decision, wished)
    if decision.provisional:
        key = "screens.wish.first-for-now" if leading == wished else "screens.wish.open"
        return ui_text(key, option=first)
    return _note_if_parent_makes_wish_irrelevant(advice, decision)


def _worst_objection_to_wish_text(advice: Advice, decision: DecisionTaken, wished: str) -> str:
    """Return the worst objection to the wished option in one sentence, or "" if there is none."""
    against = worst_first([advice.reasons[key] for key in decision.option(wished).objections])
    if not against:
        return ""
    worst = against[0]
    text = first_sentence_of_deciding_record(worst)
    if "misses" in worst.slots:
        missed = escaped(ui_text(f"misses.{worst.slots['misses']}"))
        text = ui_text("screens.wish.misses", missed=missed, said=text)
    return ui_text(
        "screens.wish.because" if worst.status == FIRM else "screens.wish.perhaps", said=text
    )


def _note_if_parent_makes_wish_irrelevant(advice: Advice, decision: DecisionTaken) -> str:
    """Return a note that a parent decision makes the wish irrelevant, or "" if none does."""
    while parent := DECISIONS[decision.topic].parent:
        topic, options = parent
        decision = advice.decision(topic, decision.name)
        if decision.chosen and decision.chosen not in options:
            return ui_text(
                "screens.wish.idle",
                decision=escaped(decision_label(topic, current_language())),
                option=escaped(option_label(topic, decision.chosen, current_language())),
            )
    return ""
