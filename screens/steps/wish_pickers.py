"""Asks which systems are to run as a guest cluster, and which are to use Hyper-V Replica."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

import streamlit as st

from facts.planned.values import answers_of_today
from knowledge.briefing.request_outcomes import GUEST_LAYER, SECOND_COPY
from screens.questionnaire.questionnaire import resolved_answers_at_place
from screens.session import selection, state
from screens.session.design_edits import Place, with_todays_answers_changed
from screens.steps.request_notes import show_outcomes_of_method_requests
from screens.streamlit_support.controlled import show_controlled_choice_widget
from screens.streamlit_support.escape_markdown import name_labels
from screens.streamlit_support.language import current_language, ui_text


@dataclass(frozen=True)
class Wish:
    """An answer that a picker gives to several systems; ``name`` is part of the widget's key."""

    name: str
    question: str
    option: str
    details: tuple[str, ...] = ()
    """The questions whose answers are removed with the wish."""


_GUEST_CLUSTER = Wish("guest-clusters", "wishes.guest_layer", "guest-cluster")
_REPLICA = Wish("replicas", "wishes.second_copy", "hyper-v-replica")


def show_guest_cluster_and_replica_pickers(site: Place) -> None:
    """Show the two pickers side by side, each with the answers to its requests."""
    if not state.design().workloads_at(*site.names):
        return
    wishes = {GUEST_LAYER: _GUEST_CLUSTER, SECOND_COPY: _REPLICA}
    for (topic, wish), column in zip(wishes.items(), st.columns(2), strict=True):
        with column.container(key=f"wish-{wish.name}", gap="xsmall"):
            picked = show_system_picker(
                site,
                wish,
                ui_text(f"screens.fixed.{wish.name}"),
                placeholder=ui_text("screens.left-to-propose"),
                help=ui_text(f"screens.fixed.{wish.name}.how"),
            )
            in_force = [  # a planned change may have replaced the request
                place
                for place in picked
                if resolved_answers_at_place(place)[wish.question].value == wish.option
            ]
            show_outcomes_of_method_requests(in_force, topic, wish.option)


def show_system_picker(site: Place, wish: Wish, label: str, **options: Any) -> tuple[Place, ...]:
    """Show a picker of the site's systems, and return those that have the wish."""
    workloads = state.design().workloads_at(*site.names)
    stated = [
        workload.name
        for workload in workloads
        if answers_of_today(workload).get(wish.question) == wish.option
    ]
    show_controlled_choice_widget(
        st.multiselect,
        label,
        name_labels(workload.name for workload in workloads),
        f"{selection.widget_key(site)}\n{wish.name}\n{current_language()}",
        stated,
        partial(_commit_selection, wish, stated),
        **options,
    )
    return tuple(Place("workload", (name,)) for name in stated)


def _commit_selection(wish: Wish, before: Sequence[str], chosen: Sequence[str]) -> None:
    design = state.design()
    changes = [
        (place.answer_address(question), wish.option if name in chosen else None)
        for name in sorted(set(before) ^ set(chosen))
        if (place := selection.resolve(design, Place("workload", (name,))))
        for question in (wish.question, *(() if name in chosen else wish.details))
    ]
    state.commit_edited_design(with_todays_answers_changed(design, changes))
