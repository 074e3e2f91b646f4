"""Step 4: what is already decided about hosts, storage and guests; the rest is proposed."""

from __future__ import annotations

from dataclasses import replace

import streamlit as st

from facts.answers import site_answers
from facts.hosts.memory import FOR_MACHINES, INSTALLED, MEMORY_QUESTIONS, stated_host_memory_gb
from facts.planned.values import with_todays_values
from facts.question_bank import PROPOSE, by_id
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.proposals.open_points import STORAGE, storage_is_open
from knowledge.text.sentences import comma_list
from screens.questionnaire import plans
from screens.questionnaire.questionnaire import show_place_selector
from screens.questionnaire.widgets import Style, set_widget_value_unless_refused
from screens.session import selection, state
from screens.session.design_edits import Place, todays_answers_at, with_answers_at_place
from screens.session.growth_edits import GROWTH
from screens.steps import growth, guest_clusters, host_models, other_vendors, owned
from screens.steps.fields import (
    ADVISED,
    show_applicable_fields_in_grid,
    show_field_with_short_label,
)
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import show_lazy_expander

HOSTS = ("host_count", "host_release", "host_cores", *MEMORY_QUESTIONS, "host_edition")
_RESERVES = (GROWTH, "spare_hosts", "vcpu_per_core")
DISKS = ("volume_gb", "s2d.drives", "s2d.drive_gb")
_VIRTUAL_SAN = ("virtual_san.copies", "virtual_san.memory", "virtual_san.arbiter")


def show_hosts_and_storage_step() -> None:
    """Show the hosts, storage and reserves of one site, and what the site already owns."""
    place = show_place_selector(state.design(), "site", "main")
    if place is None:
        return
    hosts, storage, reserves = st.columns([2, 1, 1], border=True)
    with hosts:
        st.markdown(f"### {ui_text('screens.fixed.hosts')}", anchors=False)
        _show_host_fields(place)
    with storage:
        st.markdown(f"### {ui_text('screens.row.storage')}", anchors=False)
        show_storage_kind_selector(place)
        show_applicable_fields_in_grid(
            place, (*_VIRTUAL_SAN, *DISKS), 1, _field_style_for_site(place)
        )
    with reserves:
        st.markdown(f"### {ui_text('screens.fixed.reserves')}", anchors=False)
        show_capacity_reserve_fields(place)
    with st.container(key="owned", border=True, gap="xsmall"):
        st.markdown(f"### {ui_text('screens.fixed.owned')}", anchors=False)
        owned.show_ownership_picker(place)
        plans.show_all_planned_changes()
    guest_clusters.show_guest_cluster_picker(place)
    with show_lazy_expander(ui_text("screens.models"), "fixed-models") as models:
        if models.open:
            host_models.show_host_catalogue_upload()
    with show_lazy_expander(ui_text("screens.vendors"), "fixed-vendors") as vendors:
        if vendors.open:
            other_vendors.show_vendor_replication_questions(place)


def _show_host_fields(place: Place) -> None:
    """Show the fields on hosts. The memory for VMs has a field only if it is already stated."""
    style, (cluster, *others) = (
        _field_style_for_site(place),
        blueprint_of(state.advice_for_questions()).clusters_at(*place.names),
    )
    has_own_figure = stated_host_memory_gb(todays_answers_at(state.design(), place), FOR_MACHINES)
    questions = [question for question in HOSTS if question != FOR_MACHINES or has_own_figure]
    own_styles = {}
    if (installed := cluster.host.installed_memory_gb) and not others:
        hint = ui_text("screens.proposed-value", value=f"{installed:,}")
        own_styles[INSTALLED] = replace(style, hint=hint)
    show_applicable_fields_in_grid(place, questions, 2, style, own_styles)


def _field_style_for_site(place: Place) -> Style:
    """Return the style of a site's fields; with several clusters it hints "by cluster".

    Clusters of one site differ in size, so no single proposed figure can be shown.
    """
    divided = blueprint_of(state.advice_for_questions()).clusters_at(*place.names)[1:]
    return replace(ADVISED, hint=ui_text("screens.fixed.by-cluster")) if divided else ADVISED


def show_capacity_reserve_fields(place: Place) -> None:
    """Show growth, spare hosts and the vCPU ratio; an empty field names the value in use."""
    cluster = blueprint_of(state.advice_for_questions()).clusters_at(*place.names)[0]
    for question in _RESERVES:
        style = replace(ADVISED, hint=ui_text("screens.assumed", value=getattr(cluster, question)))
        if question == GROWTH:
            growth.show_growth_field(
                place, escaped(by_id("site")[GROWTH].label[current_language()]), style
            )
        else:
            show_field_with_short_label(place, question, style)


def show_storage_kind_selector(place: Place) -> None:
    """Show the questions on shared storage as one choice."""
    site = with_todays_values(state.design().site(*place.names))
    labels = {
        kind: ui_text(f"screens.storage.{kind}")
        for kind in ("propose", *_shared_storage_kinds(), "local")
    }
    stated = [
        kind for kind in _shared_storage_kinds() if site_answers(site).get(STORAGE + kind) == "yes"
    ]
    shown = ",".join(stated) or ("propose" if storage_is_open(site) else "local")
    labels.setdefault(shown, comma_list((labels[kind] for kind in stated), current_language()))
    key = f"{place.widget_key}\nstorage\n{current_language()}"
    set_widget_value_unless_refused(key, shown)
    st.selectbox(
        ui_text("screens.fixed.storage"),
        list(labels),
        format_func=labels.__getitem__,
        key=key,
        on_change=_commit_storage_kind_selection,
        args=(place, key),
    )


def _shared_storage_kinds() -> list[str]:
    return [name.removeprefix(STORAGE) for name in by_id("site") if name.startswith(STORAGE)]


def _commit_storage_kind_selection(place: Place, key: str) -> None:
    design, chosen = state.design(), st.session_state[key].split(",")
    if present := selection.resolve(design, place):
        for kind in _shared_storage_kinds():
            value = None if "propose" in chosen else "yes" if kind in chosen else "no"
            is_proposed = by_id("site")[STORAGE + kind].may_be_proposed
            if value == "no" and not is_proposed:
                value = None  # "no" is the default
            design = with_answers_at_place(design, present, {STORAGE + kind: value})
            if value is None and STORAGE + kind in site_answers(design.site(*present.names)):
                # the remaining detail answers would otherwise still imply this kind
                design = with_answers_at_place(
                    design, present, {STORAGE + kind: PROPOSE if is_proposed else "no"}
                )
        state.commit_edited_design(design)
