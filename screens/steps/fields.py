"""Shows questions of the question bank as input fields in the main area."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import streamlit as st

from facts.answers import NOT_ASKED
from facts.question_bank import Value, by_id
from screens.questionnaire.questionnaire import resolved_answers_at_place
from screens.questionnaire.widgets import Style, show_question_widget
from screens.session import state
from screens.session.design_edits import Place, todays_answers_at
from screens.session.selection import commit_answer_edits, widget_key
from screens.streamlit_support.controlled import show_controlled_widget
from screens.streamlit_support.entry_field import messages_below
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language

PLAIN = Style(scope="main", advised=False)
CELL = Style(scope="main", advised=False, label="collapsed")
ADVISED = Style(scope="main")


def show_question_field(
    place: Place, question: str, label: str = "", style: Style = ADVISED
) -> None:
    """Show one question, under its full title unless a label is given."""
    show_question_widget(
        place, resolved_answers_at_place(place, advised=style.advised), question, label, style
    )


def show_field_with_short_label(place: Place, question: str, style: Style = ADVISED) -> None:
    """Show one question under its short label."""
    show_question_field(
        place, question, escaped(by_id(place.entity)[question].label[current_language()]), style
    )


def show_applicable_fields_in_grid(
    place: Place,
    questions: Sequence[str],
    columns: int,
    style: Style = ADVISED,
    own_styles: Mapping[str, Style] | None = None,
    labels: Mapping[str, str] | None = None,
) -> None:
    """Show the given questions that currently apply, in columns, under their short labels."""
    answers = resolved_answers_at_place(place, advised=style.advised)
    asked = [question for question in questions if answers[question].status != NOT_ASKED]
    rows = {asked[start]: asked[start : start + columns] for start in range(0, len(asked), columns)}
    for first in questions:
        if first not in rows:
            st.empty()  # keeps the place: the browser rebuilds every widget that moves
            continue
        with st.container(), messages_below():
            cells = st.columns(columns, vertical_alignment="bottom")
            for question, cell in zip(rows[first], cells, strict=False):
                label = by_id(place.entity)[question].label[current_language()]
                with cell:
                    show_question_field(
                        place,
                        question,
                        escaped((labels or {}).get(question, label)),
                        (own_styles or {}).get(question, style),
                    )


def show_checkbox_for_answers(
    place: Place,
    label: str,
    ticked: Mapping[str, Value],
    help_text: str = "",
    *,
    cleared: Value | None = None,
    is_proposed: bool = False,
) -> None:
    """Show a checkbox that sets several answers; clearing it removes them, or sets ``cleared``."""
    key = "\n".join((widget_key(place), "main", *ticked, "ticked"))
    shown = is_proposed or ticked.items() <= todays_answers_at(state.design(), place).items()

    def edit(checked: bool) -> None:
        commit_answer_edits(place, ticked if checked else dict.fromkeys(ticked, cleared))

    show_controlled_widget(st.checkbox, label, key, shown, edit, help=help_text or None, wrap=True)
