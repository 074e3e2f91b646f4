"""Setting one answer for several workloads, or removing several, in one step."""

from __future__ import annotations

from dataclasses import replace

import streamlit as st

from facts import dependencies
from facts.design import same_name
from facts.inventory.scope import with_machines_recorded_as_left_out
from facts.question_bank import Question, by_id
from screens.questionnaire.typed_answers import KINDS
from screens.session import state
from screens.session.dependency_edits import format_depends_on_answer, rename_or_remove_workloads
from screens.streamlit_support import refused_entries
from screens.streamlit_support.entry_field import show_entry_field
from screens.streamlit_support.escape_markdown import name_labels
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import show_lazy_expander
from screens.workloads.cells import (
    COLUMNS,
    NAME,
    accepted_cell_entries,
    column_heading,
    parse_cell_as_answer,
)
from screens.workloads.messages import cell_problem_markdown, first_messages_as_bullets
from screens.workloads.rows import ParsedRows, read, site_names, workload_table_rows

_EXPANDER = "workload-several"
_WORKLOADS, _QUESTION, _ANSWER = (f"{_EXPANDER}-{name}" for name in ("which", "question", "answer"))
_REFUSED = f"{_EXPANDER}-refused"


def show_bulk_edit_expander() -> None:
    """Show the selection of workloads, question and answer."""
    part = show_lazy_expander(ui_text("screens.workloads.several"), _EXPANDER)
    if not part.open:
        return
    with part:
        names = [workload.name for workload in state.design().workloads]
        # The browser knows a selection by its labels, which change with the language.
        chosen = set(st.session_state.get(_WORKLOADS, ()))
        st.session_state[_WORKLOADS] = [name for name in names if name in chosen]
        st.multiselect(
            ui_text("screens.workloads.several-which"),
            names,
            format_func=name_labels(names).__getitem__,
            filter_mode="contains",
            key=_WORKLOADS,
            placeholder=ui_text("screens.workloads.form-placeholder"),
        )
        left, right = st.columns(2)
        asked = [column for column in COLUMNS if column != NAME]
        asked += [column for column in by_id("workload") if column not in asked]
        language = current_language()
        left.selectbox(
            ui_text("screens.workloads.several-question"),
            asked,
            format_func=lambda column: column_heading(column, language),
            key=f"{_QUESTION}-{language}",
        )
        question = by_id("workload")[st.session_state[f"{_QUESTION}-{language}"]]
        if question.id == dependencies.QUESTION:
            right.multiselect(
                ui_text("screens.workloads.several-answer"),
                names,
                format_func=name_labels(names).__getitem__,
                placeholder=ui_text("screens.providers.none"),
                filter_mode="contains",
                key=_answer_widget_key(question),
            )
        elif question.kind in KINDS:
            with right:
                _show_typed_answer_field(question)
        else:
            right.selectbox(
                ui_text("screens.workloads.several-answer"),
                _answer_options(question),
                index=None,
                placeholder=ui_text("screens.workloads.several-placeholder"),
                key=_answer_widget_key(question),
            )
        _show_set_and_remove_buttons(question)


def _show_typed_answer_field(question: Question) -> None:
    """Show a field whose text waits for the button; it is read like a cell of the table."""
    key = _answer_widget_key(question)
    kept = f"{key}-text"

    def keep(text: str) -> None:
        if text.strip() and text != ui_text("screens.workloads.several-not-answered"):
            parse_cell_as_answer(question.id, text, current_language())
        st.session_state[kept] = text

    label = ui_text("screens.workloads.several-answer")
    stored = st.session_state.get(kept, "")
    show_entry_field(label, key, stored, keep, usual=_answer_options(question))


def _answer_widget_key(question: Question) -> str:
    return f"{_ANSWER}-{question.id}-{current_language()}"


def _answer_options(question: Question) -> list[str]:
    """Return the answers as they would be written in a cell; the last one removes the answer."""
    offered = accepted_cell_entries(question, current_language(), site_names(state.design()))
    if question.kind == "count":
        offered = offered[1:]  # the first is the range
    return [*offered, ui_text("screens.workloads.several-not-answered")]


def _show_set_and_remove_buttons(question: Question) -> None:
    count = len(st.session_state[_WORKLOADS])
    with st.container(horizontal=True):
        st.button(
            ui_text("screens.workloads.several-set", count=count),
            key=f"{_EXPANDER}-set",
            type="primary",
            disabled=not count or st.session_state[_answer_widget_key(question)] is None,
            on_click=_set_answer_for_selected_workloads,
            args=(question.id, _answer_widget_key(question)),
        )
        st.button(
            ui_text("screens.workloads.several-remove", count=count),
            key=f"{_EXPANDER}-remove",
            disabled=not count,
            on_click=_remove_selected_workloads,
            icon=":material/delete:",
        )
    reading = st.session_state.pop(_REFUSED, None)
    if isinstance(reading, ParsedRows):
        problems = [cell_problem_markdown(refusal.problem) for refusal in reading.refused]
        st.warning(first_messages_as_bullets(dict.fromkeys(problems)))


def _set_answer_for_selected_workloads(column: str, key: str) -> None:
    design, language = state.design(), current_language()
    chosen = set(st.session_state[_WORKLOADS])
    answer = st.session_state[key]
    if answer == "" or refused_entries.entry_of(key):
        return
    if column == dependencies.QUESTION:
        text = format_depends_on_answer(
            answer, {same_name(workload.name) for workload in design.workloads}
        )
    else:
        text = "" if answer == ui_text("screens.workloads.several-not-answered") else str(answer)
    table = [
        replace(row, cells={**row.cells, column: text}) if row.origin in chosen else row
        for row in workload_table_rows(design, language, (NAME,))
    ]
    reading = read(table, design, language)
    if reading.refused:
        st.session_state[_REFUSED] = reading
    state.commit_edited_design(reading.design)


def _remove_selected_workloads() -> None:
    design, gone = state.design(), set(st.session_state[_WORKLOADS])
    st.session_state[_WORKLOADS] = []
    removed = (workload for workload in design.workloads if workload.name in gone)
    state.commit_edited_design(
        with_machines_recorded_as_left_out(
            rename_or_remove_workloads(design, dict.fromkeys(gone)), removed
        )
    )
