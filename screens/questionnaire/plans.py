"""Planned values in the form, each with a button that takes it back."""

from __future__ import annotations

import streamlit as st

from facts.question_bank import Question
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.estate.planned_changes import (
    figure_with_unit_or_quoted_choice,
    planned_change_instruction,
)
from knowledge.text.polite import to_polite_japanese
from knowledge.text.sentences import join_sentences
from screens.session import selection, state
from screens.session.design_edits import (
    Place,
    place_from_name_in_advice,
    planned_answers_at,
    without_planned_change,
)
from screens.streamlit_support.escape_markdown import escaped, in_small_letters
from screens.streamlit_support.language import current_language, ui_text


def show_planned_value_note(place: Place, question: Question, field_key: str) -> None:
    """Show what an answer is planned to become, below the field with today's value."""
    value = figure_with_unit_or_quoted_choice(
        question, planned_answers_at(state.design(), place)[question.id], current_language()
    )
    text = in_small_letters(ui_text("screens.planned.value", value=escaped(value)))
    _show_text_with_drop_plan_button(text, place, question, f"planned\n{field_key}")


def show_all_planned_changes() -> None:
    """List every planned change of the design, whichever field it belongs to."""
    blueprint = blueprint_of(state.current_advice())
    if blueprint.planned:
        st.markdown(f"**{ui_text('screens.planned.title')}**")
    language = current_language()
    for key, change in blueprint.planned.items():
        place = place_from_name_in_advice(state.design(), key.entity, key.name)
        parts = (planned_change_instruction([part], blueprint, language) for part in change.parts)
        text = escaped(to_polite_japanese(join_sentences(parts, language)))
        if key.question not in planned_answers_at(state.design(), place):
            st.markdown(text)  # it follows from other answers, so it cannot be dropped
            continue
        _show_text_with_drop_plan_button(
            text, place, change.question, f"plans\n{selection.widget_key(place)}\n{key.question}"
        )


def _show_text_with_drop_plan_button(text: str, place: Place, question: Question, key: str) -> None:
    with st.container(horizontal=True, vertical_alignment="center", gap="xsmall"):
        st.markdown(text, width="content")
        st.button(
            ui_text("screens.planned.drop"),
            key=key,
            type="tertiary",
            icon=":material/undo:",
            on_click=_drop_planned_value,
            args=(place, question.id),
        )


def _drop_planned_value(place: Place, question: str) -> None:
    if present := selection.resolve(state.design(), place):
        state.commit_edited_design(without_planned_change(state.design(), present, question))
