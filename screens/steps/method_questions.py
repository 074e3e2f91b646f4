"""Asks the questions that decide between methods, only of systems that they can affect."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

import streamlit as st

from knowledge.search.methods.questions import (
    NEEDS,
    SHARED_DISKS,
    workloads_stating_or_affected_by_need,
    workloads_to_ask_about_shared_disks,
)
from knowledge.text.explanation import option_label
from screens.common.summary_text import place_title
from screens.questionnaire.questionnaire import show_place_selector
from screens.session import selection, state
from screens.session.design_edits import (
    Place,
    todays_answers_at,
    unanswered_required_questions,
    with_todays_answers_changed,
)
from screens.streamlit_support.controlled import show_controlled_choice_widget
from screens.streamlit_support.escape_markdown import name_labels
from screens.streamlit_support.language import current_language, ui_text


def show_method_deciding_questions() -> None:
    """Show a picker of systems for each need, and a picker of shared disks for one system."""
    design, advice = state.design(), state.current_advice()
    if unanswered_required_questions(design):
        return
    needs = {
        question: workloads_stating_or_affected_by_need(advice, question) for question in NEEDS
    }
    places = tuple(
        Place("workload", (name,)) for name in workloads_to_ask_about_shared_disks(advice)
    )
    if not places and not any(needs.values()):
        return
    with st.container(border=True, key="method-questions"):
        st.markdown(f"### {ui_text('screens.deciding')}", anchors=False)
        for question, names in needs.items():
            if names:
                _show_picker_of_systems_with_need(question, names)
        if places and (place := show_place_selector(design, "workload", "main", places)):
            _show_shared_disk_picker(place)


def _show_picker_of_systems_with_need(question: str, names: Sequence[str]) -> None:
    stated = [
        workload.name
        for workload in state.design().workloads
        if workload.answers.get(question) == "yes"
    ]
    show_controlled_choice_widget(
        st.multiselect,
        ui_text(f"screens.deciding.{question}"),
        name_labels(names),
        f"deciding-{question}-{current_language()}",
        stated,
        partial(_commit_systems_with_need, question, stated),
        placeholder=ui_text("screens.deciding.none"),
        help=ui_text(f"screens.deciding.{question}.how"),
    )


def _commit_systems_with_need(question: str, before: Sequence[str], chosen: Sequence[str]) -> None:
    design = state.design()
    changes = [
        (place.answer_address(question), "yes" if name in chosen else None)
        for name in sorted(set(before) ^ set(chosen))
        if (place := selection.resolve(design, Place("workload", (name,))))
    ]
    state.commit_edited_design(with_todays_answers_changed(design, changes))


def _show_shared_disk_picker(place: Place) -> None:
    answers = todays_answers_at(state.design(), place)
    labels = {
        key: option_label("guest_storage", key.removeprefix("guest_storage."), current_language())
        for key in SHARED_DISKS
    }
    show_controlled_choice_widget(
        st.multiselect,
        ui_text("screens.deciding.disks", name=place_title(place)),
        labels,
        f"{selection.widget_key(place)}\nshared-disks\n{current_language()}",
        [key for key in SHARED_DISKS if answers.get(key) == "yes"],
        partial(_commit_shared_disk_selection, place),
        placeholder=ui_text("screens.storage.propose"),
    )


def _commit_shared_disk_selection(place: Place, chosen: Sequence[str]) -> None:
    others = "no" if chosen else None  # An empty list leaves the choice to the advisor.
    selection.commit_answer_edits(
        place, {key: "yes" if key in chosen else others for key in SHARED_DISKS}
    )
