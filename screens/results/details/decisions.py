"""The further decisions about a site or workload, and where their sources disagree."""

from __future__ import annotations

from collections.abc import Sequence

import streamlit as st

from knowledge.advice import Advice, Conflict, DecisionTaken
from knowledge.briefing.emphasis.disagreements import source_conflicts_to_report
from knowledge.text.explanation import decision_label
from screens.common.advice_index import Index
from screens.common.reasons import record_text_with_sources
from screens.common.summary_text import first_lines_with_overflow_note
from screens.results.details.decision import show_collapsed_decision, unfollowed_wish_badges
from screens.session.design_edits import Place
from screens.session.selection import widget_key
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import show_lazy_expander

_MAX_IN_SUMMARY = 3


def decision_topics_summary(index: Index, decisions: Sequence[DecisionTaken]) -> str:
    """Return the first topics as Markdown, after a badge if a wish or a plan is not followed."""
    marks = dict.fromkeys(
        mark for decision in decisions for mark, _ in unfollowed_wish_badges(index, decision)
    )
    topics = (escaped(decision_label(decision.topic, current_language())) for decision in decisions)
    return " ".join(
        [
            *marks,
            " / ".join(first_lines_with_overflow_note(topics, _MAX_IN_SUMMARY, "screens.row.more")),
        ]
    )


def show_collapsed_decisions(index: Index, decisions: Sequence[DecisionTaken]) -> None:
    """Show a line for each decision, which expands to its options."""
    with st.container(key="further-decisions", gap="xsmall"):
        for decision in decisions:
            show_collapsed_decision(index, decision)


def show_source_conflicts(index: Index, place: Place) -> None:
    """Show where sources disagree and which side is followed; undecided conflicts come first."""
    conflicts = [
        conflict
        for conflict in source_conflicts_to_report(index.advice)
        if (conflict.subject, conflict.name) == (place.entity, *place.names)
    ]
    if not conflicts:
        return
    conflicts.sort(key=lambda conflict: bool(conflict.winner))
    undecided = sum(not conflict.winner for conflict in conflicts)
    key = "screens.conflicts-undecided" if undecided else "screens.conflicts"
    label = ui_text(key, count=len(conflicts), undecided=undecided)
    with show_lazy_expander(label, key=f"{widget_key(place)}\nconflicts") as opened:
        if opened.open:
            st.markdown(
                "\n\n".join(_conflict_text(index.advice, conflict) for conflict in conflicts)
            )


def _conflict_text(advice: Advice, conflict: Conflict) -> str:
    lines = [f"**{_conflict_heading(advice, conflict)}**", ""]
    sides = filter(None, (conflict.winner, *sorted(conflict.loser.split(","))))
    for side in sides:
        mark = "screens.followed" if side == conflict.winner else "screens.not-followed"
        label = ui_text(mark if conflict.winner else "screens.open-side")
        lines.append(f"- {label}: {record_text_with_sources(side)}")
    return "\n".join(lines)


def _conflict_heading(advice: Advice, conflict: Conflict) -> str:
    topics = [advice.reasons[key].slots.get("decision", "") for key in conflict.reasons]
    topic = next((name for name in topics if name), "")
    about = (
        escaped(decision_label(topic, current_language()))
        if topic
        else ui_text("screens.in-general")
    )
    if not conflict.winner:
        return ui_text("screens.conflict-open", topic=about)
    decided = escaped(ui_text(f"decided.{conflict.decided_by}"))
    return ui_text("screens.conflict-decided", topic=about, decided=decided)
