"""Tracks the selected site, workload and link, and finds a place after it was renamed."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

import streamlit as st

from facts.design import Design
from facts.question_bank import Value
from screens.session import identities, open_tab, state
from screens.session.design_edits import (
    WHOLE,
    Place,
    places_of_kind,
    site_and_workload_places,
    with_answers_at_place,
    without_site_or_workload,
)
from screens.streamlit_support import refused_entries

_SELECTED = "focus"
_LAST = "focus-last"


def selected_or_first_place(design: Design, entity: str) -> Place | None:
    """Return the selected site, workload or link, else the first; None if the design has none."""
    kept: Place | None = st.session_state.get(f"{_SELECTED}-{entity}")
    first = next(map(identified, places_of_kind(design, entity)), None)
    return (kept and resolve(design, kept)) or first


def place_last_shown_in_why_tab(design: Design, default: Place | None = None) -> Place | None:
    """Return the site or workload that the Why tab showed last.

    If there is none, return ``default``, else the selected workload, else the selected site.
    """
    kept: Place | None = st.session_state.get(_LAST)
    if kept and (present := resolve(design, kept)):
        return present
    if default in site_and_workload_places(design):
        return default
    return selected_or_first_place(design, "workload") or selected_or_first_place(design, "site")


def select_place(place: Place) -> None:
    """Select a site, workload or link. The Why tab switches to it only if that tab is open."""
    st.session_state[f"{_SELECTED}-{place.entity}"] = place = identified(place)
    if place.entity in ("site", "workload") and open_tab.open_screen_name() == open_tab.WHY:
        st.session_state[_LAST] = place


def open_why_tab_for_place(place: Place) -> None:
    """Callback: open the Why tab for the whole design, a site or a workload."""
    if place == WHOLE:
        open_tab.go_to_screen(open_tab.ARCHITECTURE)
    else:
        open_tab.go_to_screen(open_tab.WHY)
        select_place(place)


def identified(place: Place) -> Place:
    """Return a place with its identities, so that a callback finds it whatever is renamed next."""
    if place.identities or not place.names:
        return place
    identities.of(state.design())  # which brings the names up to date
    found = (identities.last_bearer_of_name(_kind_of_names(place), name) for name in place.names)
    pairs = zip(found, place.names, strict=True)
    return replace(place, identities=tuple(identity or name for identity, name in pairs))


def widget_key(place: Place) -> str:
    """Return how the keys of a place's widgets begin. No edit changes it.

    Its parts are joined by line breaks, which no name contains.
    """
    return "\n".join((place.entity, *identified(place).identities))


def resolve(design: Design, place: Place) -> Place | None:
    """Return the place under its current name, or None if the design does not have it.

    A widget that is used before the page shows a new name still refers to the old name.
    """
    place, kind = identified(place), _kind_of_names(place)
    present = identities.of(state.design())
    entities = design.sites if kind == "site" else design.workloads
    names = {present.get((kind, entity.name)): entity.name for entity in entities}
    if not names.keys() >= set(place.identities):
        return None
    return replace(place, names=tuple(names[identity] for identity in place.identities))


def _kind_of_names(place: Place) -> str:
    return "site" if place.entity == "link" else place.entity


def commit_answer_edits(place: Place, edits: Mapping[str, Value | None]) -> None:
    """Callback: change answers of a place in one undoable step, if the place still exists."""
    if present := resolve(state.design(), place):
        state.commit_edited_design(with_answers_at_place(state.design(), present, edits))


def remove_site_or_workload(place: Place) -> None:
    """Callback: remove a site or workload from the design, if it still exists."""
    refused_entries.discard(f"{widget_key(place)}\n")
    if present := resolve(state.design(), place):
        state.commit_edited_design(without_site_or_workload(state.design(), present))
