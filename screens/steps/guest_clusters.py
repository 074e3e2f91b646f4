"""Asks which systems are to run as a guest cluster."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

import streamlit as st

from facts.visible_text import spell_out_invisible_characters
from screens.session import selection, state
from screens.session.design_edits import Place, with_todays_answers_changed
from screens.streamlit_support.controlled import show_controlled_choice_widget
from screens.streamlit_support.language import current_language, ui_text

_WISH, _GUEST_CLUSTER = "wishes.guest_layer", "guest-cluster"


def show_guest_cluster_picker(site: Place) -> None:
    """Show a picker of the site's systems for which a guest cluster is preferred."""
    workloads = state.design().workloads_at(*site.names)
    if not workloads:
        return
    stated = [each.name for each in workloads if each.answers.get(_WISH) == _GUEST_CLUSTER]
    show_controlled_choice_widget(
        st.multiselect,
        ui_text("screens.fixed.guest-clusters"),
        {workload.name: spell_out_invisible_characters(workload.name) for workload in workloads},
        f"{site.widget_key}\nguest-clusters\n{current_language()}",
        stated,
        partial(_commit_guest_cluster_selection, stated),
        placeholder=ui_text("screens.left-to-propose"),
        help=ui_text("screens.fixed.guest-clusters.how"),
    )


def _commit_guest_cluster_selection(before: Sequence[str], chosen: Sequence[str]) -> None:
    design = state.design()
    changes = [
        (place.answer_address(_WISH), _GUEST_CLUSTER if name in chosen else None)
        for name in sorted(set(before) ^ set(chosen))
        if (place := selection.resolve(design, Place("workload", (name,))))
    ]
    state.commit_edited_design(with_todays_answers_changed(design, changes))
