"""Shows the first wish or need that cannot be met as stated, with its reason."""

from __future__ import annotations

import streamlit as st

from knowledge.advice import Advice, DecisionTaken
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.checks import is_obstacle_reason_for_first_miss
from knowledge.search.what_if.refusals import root_cause_obstacles
from knowledge.search.what_if.search import ANY_OPTION
from knowledge.text.explanation import decision_label, option_label
from knowledge.text.search.refusals import (
    why_refused,
)
from screens.common.summary_text import display_names
from screens.common.verdict_badge import verdict_badge
from screens.streamlit_support.escape_markdown import (
    escaped,
    prose_keeping_code_spans,
)
from screens.streamlit_support.language import current_language


def show_first_refusal(advice: Advice) -> None:
    """Show the first refusal, unless the verdict already opens with its reason."""
    obstacles = [
        obstacle for obstacle in root_cause_obstacles(advice) if obstacle.kind != "required"
    ]
    if not obstacles:
        return
    named_in_verdict = (
        obstacle
        for obstacle in obstacles
        if is_obstacle_reason_for_first_miss(briefing_of(advice), obstacle)
    )
    first = next(named_in_verdict, obstacles[0])
    topic = first.decision.partition("/")[0]
    names = [
        obstacle.name
        for obstacle in obstacles
        if (obstacle.kind, obstacle.decision.partition("/")[0], obstacle.option)
        == (first.kind, topic, first.option)
    ]
    decision = advice.decision(topic, first.name)
    sought = first.option or ANY_OPTION
    if not is_obstacle_reason_for_first_miss(briefing_of(advice), first):
        _show_refusal_reason(advice, decision, sought, names)


def _show_refusal_reason(
    advice: Advice, decision: DecisionTaken, sought: str, names: list[str]
) -> None:
    if sought == ANY_OPTION:
        title, mark = decision_label(decision.topic, current_language()), verdict_badge("none")
    else:
        title = option_label(decision.topic, sought, current_language())
        mark = verdict_badge(decision.option(sought).verdict)
    why = prose_keeping_code_spans(why_refused(advice, decision, sought, current_language()))
    st.markdown(f"{mark} **{escaped(title)}** ({display_names(names, decision.subject)}) {why}")
