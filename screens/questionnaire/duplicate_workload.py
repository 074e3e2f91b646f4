"""Duplicating a workload, once or many times."""

from __future__ import annotations

import streamlit as st

from facts.design import Design
from facts.design_builder import MAX_WORKLOADS
from screens.questionnaire import goto_question
from screens.questionnaire.widgets import name_field_key
from screens.session import selection, state
from screens.session.design_edits import Place, with_copies_of_workload
from screens.streamlit_support.entry_field import entered_count, show_count_field
from screens.streamlit_support.language import ui_text
from screens.streamlit_support.lazy_expander import show_lazy_popover

_DEFAULT_COPIES, _MAX_COPIES = 12, 200
"""The default number of copies, and the most that are made at a time."""


def show_duplicate_buttons(design: Design, place: Place) -> None:
    """Show the buttons for one copy of a workload and for several."""
    room = min(_MAX_COPIES, MAX_WORKLOADS - len(design.workloads))
    st.button(
        ui_text("screens.copy"),
        key=f"{selection.widget_key(place)}\ncopy",
        on_click=_add_workload_copies,
        args=(place, ""),
        disabled=room < 1,
        icon=":material/content_copy:",
        type="tertiary",
    )
    if room < 2:
        return
    several = show_lazy_popover(
        ui_text("screens.copies"),
        f"{selection.widget_key(place)}\ncopies",
        icon=":material/library_add:",
        type="tertiary",
    )
    if several.open:
        with several:
            count_key = f"{selection.widget_key(place)}\nhow-many"
            show_count_field(ui_text("screens.copies.count"), count_key, _DEFAULT_COPIES, room)
            st.button(
                ui_text("screens.copies.add"),
                key=f"{selection.widget_key(place)}\nadd-copies",
                on_click=_add_workload_copies,
                args=(place, count_key),
            )


def _add_workload_copies(place: Place, count_key: str) -> None:
    """Add one copy, or as many as the field ``count_key`` says, and go to the first copy."""
    count = entered_count(count_key) if count_key else 1
    present = selection.resolve(state.design(), place)
    if count is None or present is None:
        return
    before = {workload.name for workload in state.design().workloads}
    state.commit_edited_design(with_copies_of_workload(state.design(), present.names[0], count))
    added = (workload.name for workload in state.design().workloads if workload.name not in before)
    first = Place("workload", (next(added, present.names[0]),))
    selection.select_place(first)
    goto_question.focus_widget(name_field_key(first))
