"""Lets the user select what a site already owns, which then need not be ordered."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

import streamlit as st

from facts.existing import REUSED
from knowledge.estate.planning.build import blueprint_of
from screens.common.summary_text import short_escaped_name_list
from screens.session import ownership_edits, selection, state
from screens.session.design_edits import Place
from screens.session.ownership_edits import Possession
from screens.streamlit_support.controlled import show_controlled_choice_widget
from screens.streamlit_support.language import current_language, ui_text

NOTHING_ELSE = "nothing-else"


def show_ownership_picker(site: Place) -> None:
    """Show all that could be owned; what the design counts as owned is selected."""
    blueprint = blueprint_of(state.advice_for_questions())
    possessions = [
        possession
        for possession in ownership_edits.ownable_things_at_site(state.design(), blueprint, site)
        if possession.question != REUSED  # the card of the vSphere hosts asks this
    ]
    labels = {possession.question: _possession_label(possession) for possession in possessions}
    selected = [possession.question for possession in possessions if possession.is_owned]
    if ownership_edits.are_all_unowned_stated_as_lacking(possessions):
        selected.append(NOTHING_ELSE)
    show_controlled_choice_widget(
        st.pills,
        ui_text("screens.owned.how"),
        labels | {NOTHING_ELSE: ui_text(f"screens.owned.{NOTHING_ELSE}")},
        f"{selection.widget_key(site)}\nmain\nowned\n{current_language()}",
        selected,
        partial(_commit_ownership_selection, possessions),
        selection_mode="multi",
    )


def _possession_label(possession: Possession) -> str:
    label = ui_text(f"screens.owned.{possession.question}")
    if len(possession.places) > 1:
        names = short_escaped_name_list([place.names[0] for place in possession.places])
        label = ui_text("screens.fixed.at-sites", what=label, names=names)
    if possession.is_owned and not possession.is_stated:
        label = ui_text("screens.owned.assumed", what=label)
    return label


def _commit_ownership_selection(shown: Sequence[Possession], selected: Sequence[str]) -> None:
    design = state.design()
    possessions = [  # a site may have been renamed or removed since they were shown
        replace(
            possession,
            places=tuple(filter(None, (selection.resolve(design, at) for at in possession.places))),
        )
        for possession in shown
    ]
    is_complete = NOTHING_ELSE in selected
    if is_complete != ownership_edits.are_all_unowned_stated_as_lacking(shown):
        design = ownership_edits.with_unowned_answered_no_or_cleared(
            design, possessions, stated=is_complete
        )
    state.commit_edited_design(
        ownership_edits.with_ownership_selection_applied(design, possessions, selected)
    )
