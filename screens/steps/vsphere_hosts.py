"""Shows the vSphere hosts that a site leaves, and asks whether to reuse them and how to move."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from functools import partial

import streamlit as st

from facts.design import Entity
from facts.existing import REUSED, SERVERS, is_existing_site, keeps_servers, reuses_vsphere_hosts
from facts.hosts.listed import HostSize
from facts.hosts.reused import reusable_hosts
from facts.question_bank import NO_LIMIT, Value
from knowledge.estate.planning.move_methods import METHOD, SPEED
from knowledge.text.catalogue import key_for_count
from knowledge.text.sentences import comma_list
from screens.session import selection, state
from screens.session.design_edits import Place, with_answers_at_place
from screens.steps.fields import show_field_with_short_label
from screens.streamlit_support.controlled import show_controlled_choice_widget
from screens.streamlit_support.language import current_language, ui_text

REUSE, REPLACE = "reuse", "replace"


def leaves_vsphere(place: Place) -> bool:
    """Return whether the VMs of a site move from vSphere."""
    return state.design().site(*place.names).answers.get("vsphere.leaving") == "yes"


def show_vsphere_hosts_card(place: Place) -> None:
    """Show the number and size of the hosts, beside the choice between them and other hosts."""
    design = state.design()
    site = design.site(*place.names)
    without_reuse = with_answers_at_place(design, place, _edits_that_end_reuse(site))
    other = "others" if keeps_servers(without_reuse.site(*place.names)) else "buy"
    with st.container(
        key="vsphere-hosts", border=True, horizontal=True, vertical_alignment="center"
    ):
        title = ui_text("screens.vsphere-hosts")
        st.markdown(f"**{title}** {_number_and_size_text(site)}", width="stretch")
        show_controlled_choice_widget(
            st.radio,
            ui_text("screens.vsphere-hosts.question"),
            {
                REUSE: ui_text("screens.vsphere-hosts.reuse"),
                REPLACE: ui_text(f"screens.vsphere-hosts.{other}"),
            },
            f"{selection.widget_key(place)}\nmain\n{REUSED}\n{current_language()}",
            REUSE if reuses_vsphere_hosts(site) else REPLACE,
            partial(_commit_choice, place),
            horizontal=True,
            label_visibility="collapsed",
        )


def show_method_of_move(place: Place) -> None:
    """Ask how the VMs are moved, and how fast their disks are copied."""
    with st.container(key="vsphere-method", border=True):
        for column, question in zip(st.columns([2, 1]), (METHOD, SPEED), strict=True):
            with column:
                show_field_with_short_label(place, question)


def _number_and_size_text(site: Entity) -> str:
    """Return what is known of the hosts: the number of each size, or else the least memory."""
    count, memory = (_number(site, f"vsphere.{key}") for key in ("hosts", "host_memory"))
    if not count:
        return ui_text("screens.vsphere-hosts.not-counted")
    sizes = Counter(reusable_hosts(replace(site, answers={**site.answers, REUSED: "yes"})))
    if not (memory and sizes):
        return _hosts_text("least", count, HostSize(memory, 0))
    texts = (
        _hosts_text("alike" if size.cores else "memory", hosts, size)
        for size, hosts in sizes.items()
    )
    return comma_list(texts, current_language())


def _hosts_text(form: str, count: int, size: HostSize) -> str:
    hosts = ui_text(f"screens.vsphere-hosts.count{'.one' if count == 1 else ''}", count=count)
    if not size.memory_gb:
        return hosts
    memory = f"{size.memory_gb:,}"
    key = key_for_count(f"screens.vsphere-hosts.{form}", count)
    return ui_text(key, hosts=hosts, cores=size.cores, memory=memory)


def _number(site: Entity, question: str) -> int:
    value = site.answers.get(question)
    return value if isinstance(value, int) and value != NO_LIMIT else 0


def _edits_that_end_reuse(site: Entity) -> dict[str, Value | None]:
    """At a new site, "existing servers" meant these hosts, so that answer goes with them."""
    meant_these = reuses_vsphere_hosts(site) and not is_existing_site(site.answers)
    if meant_these and site.answers.get(SERVERS) == "yes":
        return {REUSED: None, SERVERS: None}
    return {REUSED: None} if reuses_vsphere_hosts(site) else {}


def _commit_choice(place: Place, choice: str) -> None:
    if present := selection.resolve(state.design(), place):
        site = state.design().site(*present.names)
        edits = {REUSED: "yes"} if choice == REUSE else _edits_that_end_reuse(site)
        selection.commit_answer_edits(present, edits)
