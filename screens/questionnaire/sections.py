"""The expanders of the questionnaire, and which question belongs in which."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

import streamlit as st

from facts.question_bank import Question
from screens.session.design_edits import Place
from screens.session.selection import widget_key

if TYPE_CHECKING:
    from streamlit.elements.lib.mutable_expander_container import ExpanderContainer

TITLE_BLOCK, ENVIRONMENT = "title-block", "environment"
NETWORKS, LINK, NOT_ASKED = "networks", "link", "not-asked"
MACHINES = "machines"
SEARCH = "question-search"
GROUPS: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "site": {
        "hosts": (),
        "capacity": (
            *("growth_percent", "daily_change_percent", "spare_hosts", "vcpu_per_core"),
            *("volume_gb", "volume_reserve_percent", "old_hosts", "clusters"),
        ),
        "shared_storage": (
            *("shared_storage", "persistent_reservation", "virtual_san", "smb3", "s2d"),
            *("wishes.host_storage", "wishes.pool_resiliency"),
        ),
        "witness": ("witness", "places", "wishes.witness"),
        "layout": (
            *("vmm", "stop_action", "machine_backup", "volumes"),
            *("wishes.placement", "wishes.disk_format", "wishes.csv_file_system"),
        ),
        "backup": ("backup", "offsite"),
        "existing": ("existing", "larger_hosts", "vsphere"),
        NETWORKS: (
            *("networks", "guests_use_iscsi", "adapters", "adapters_speed", "switches"),
            *("s2d.network", "live_migration", "backup_over_management", "wishes.network_pattern"),
        ),
    },
    "workload": {
        "system": (),
        "survive": ("tier", "survive", "tolerated", "disaster", "measured"),
        "restore": ("survive.corruption", "restore", "backup"),
        "second_copy": ("second_copy",),
        "guest_cluster": (
            *("guest_storage", "guest_witness", "readable_secondaries"),
            *("shared_data_backup", "fibre_channel_paths", "nodes_on_one_host"),
        ),
        "monitoring": ("monitoring", "wishes.monitoring"),
        "wishes": ("wishes",),
    },
}
"""The expanders of a form, each with the ids of its questions or the first parts of those ids.

The first one takes the questions that no other one names.
"""
_GROUP_OF = {
    entity: {name: group for group, names in groups.items() for name in names}
    for entity, groups in GROUPS.items()
}
_OPEN = "open-form-expanders"
_ALWAYS_VISIBLE = ("host_count",)
"""Optional questions that are always visible, because nearly everybody answers them."""


def expander_name_of_question(question: Question) -> str:
    """Return the name of the expander that holds a question, or "" if it is always visible."""
    if question.entity == "design":
        return TITLE_BLOCK if question.kind in ("text", "date") else ENVIRONMENT
    if question.entity == "link":
        return LINK
    if question.required or question.id in _ALWAYS_VISIBLE:
        return ""
    named, first = _GROUP_OF[question.entity], next(iter(GROUPS[question.entity]))
    return named.get(question.id) or named.get(question.id.partition(".")[0], first)


def show_form_expander(place: Place, part: str, label: str) -> ExpanderContainer:
    """Show and return an expander in a place's form. Build its content only while it is ``open``.

    Opening it closes the others, because every field on the page slows down every click.
    It keeps its state when its label changes and when another place of the same kind is selected,
    so that the same questions can be answered for one workload after another.
    """
    key = f"{widget_key(place)}\n{part}"
    open_keys: dict[tuple[str, str], str] = st.session_state.setdefault(_OPEN, {})
    st.session_state[key] = bool(st.session_state.get(key, (place.entity, part) in open_keys))
    expander = st.expander(label, key=key, on_change=_close_others_if_open, args=(key,))
    if expander.open:
        open_keys[place.entity, part] = key
    else:
        open_keys.pop((place.entity, part), None)
    return expander


def open_expander_of_question(place: Place, question: Question) -> None:
    """Clear the search and open a question's expander. Call this before the expander is built."""
    st.session_state[SEARCH] = ""
    if part := expander_name_of_question(question):
        key = f"{widget_key(place)}\n{part}"
        st.session_state[key] = True
        _close_others_if_open(key)


def _close_others_if_open(key: str) -> None:
    if st.session_state[key]:
        for other in st.session_state.pop(_OPEN, {}).values():
            st.session_state[other] = other == key
