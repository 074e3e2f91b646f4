"""The frame of the steps: the heading, and the Back and Next buttons."""

from __future__ import annotations

import streamlit as st

from screens.session import open_tab, selection, state
from screens.session.design_edits import is_blank_design, places_of_kind
from screens.session.existing_sites import is_existing_site
from screens.steps import fixed, follow_up, locations, machines, needs
from screens.streamlit_support.controlled import show_controlled_widget
from screens.streamlit_support.language import ui_text
from screens.workloads.tab import show_workloads_screen

_STEPS = dict(
    zip(
        open_tab.STEPS,
        (
            machines.show_machines_step,
            locations.show_locations_step,
            needs.show_tiers_step,
            fixed.show_hosts_and_storage_step,
            follow_up.show_follow_up_questions,
        ),
        strict=True,
    )
)
_ASKED_AS_FACTS = ("machines", "locations", "fixed")
_ORDER = (*open_tab.STEPS, open_tab.FIRST)


def show_questionnaire_step(step: str) -> None:
    """Show one step. Its buttons are at the top, so that answering does not move them."""
    position = _ORDER.index(step)
    following = _ORDER[position + 1]
    with st.container(key="step-head", horizontal=True, vertical_alignment="center"):
        st.markdown(_heading_and_instruction(step), anchors=False, width="stretch")
        if position == 0:
            _show_table_view_toggle()
        else:
            st.empty()  # the buttons keep their places
        st.button(
            ui_text("screens.step.back"),
            key="step-back",
            on_click=open_tab.go_to_screen,
            args=(_ORDER[position - 1],),
            disabled=not position,
        )
        st.button(
            ui_text("screens.step.result" if following == open_tab.FIRST else "screens.step.next"),
            key="step-next",
            type="primary",
            on_click=_go_to_next_step,
            args=(following,),
            disabled=is_blank_design(state.design()),
            width=160,
        )
    for name, show_step in _STEPS.items():
        # one slot for each step, or the old fields would linger until the new step is rendered
        if name == step:
            with st.container(key=f"step-body-{step}"):
                if open_tab.open_screen_name() == open_tab.GRID:
                    show_workloads_screen()
                else:
                    show_step()
        else:
            st.empty()


def _heading_and_instruction(step: str) -> str:
    """Return a step's heading and what to do. An existing site is asked in the present tense."""
    design, key = state.design(), f"screens.step.{step}"
    site = (
        selection.selected_or_first_place(design, "site")
        if step == "fixed"
        else next(iter(places_of_kind(design, "site")), None)
    )
    if step in _ASKED_AS_FACTS and site and is_existing_site(design, site):
        key += ".existing"
    return f"## {ui_text(key)}\n\n{ui_text(f'{key}.how')}"


def _show_table_view_toggle() -> None:
    show_controlled_widget(
        st.toggle,
        ui_text("screens.step.as-table"),
        "as-table",
        open_tab.open_screen_name() == open_tab.GRID,
        lambda wanted: open_tab.go_to_screen(open_tab.GRID if wanted else open_tab.STEPS[0]),
    )


def open_step_or_screen(screen: str) -> None:
    """Callback: open a screen; step 4 opens on the first site. This never edits the design."""
    if screen == "fixed" and (sites := places_of_kind(state.design(), "site")):
        selection.select_place(sites[0])  # not the recovery site or branch that was edited last
    open_tab.go_to_screen(screen)


def _go_to_next_step(step: str) -> None:
    if step == open_tab.FIRST:
        state.stop_comparing_with_previous_advice()  # the user has seen no earlier result
    open_step_or_screen(step)
