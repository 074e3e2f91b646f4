"""Step 2: one room or two buildings, a distant site, branches, and the links to them."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import streamlit as st

from facts.design import Design, Entity
from facts.design_builder import MAX_SITES
from facts.made_up_names import made_up_name
from facts.question_bank import NOT_STATED, PROPOSE, UNKNOWN, Value, by_id
from knowledge.estate.blueprint.model import BUILDING_NAMES, DAILY_CHANGE
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.proposals.open_points import TWO_PLACES
from screens.common.summary_text import short_escaped_name_list
from screens.questionnaire.questionnaire import show_place_selector
from screens.questionnaire.widgets import show_name_field, show_remove_button
from screens.session import selection, state
from screens.session.design_edits import (
    WHOLE,
    Place,
    is_placeholder_workload,
    link_places_for_all_site_pairs,
    name_numbered_if_taken,
    places_of_kind,
    todays_answers_at,
    unanswered_required_questions,
    with_a_main_site,
    with_answers_at_place,
    workload_names_at_site,
)
from screens.session.growth_edits import growth_for_new_site
from screens.session.tier_edits import (
    has_second_location,
    with_top_tiers_surviving_site_loss,
    with_untiered_workloads_in_middle_tier,
)
from screens.steps import branches
from screens.steps.fields import (
    PLAIN,
    show_applicable_fields_in_grid,
    show_checkbox_for_answers,
    show_field_with_short_label,
)
from screens.streamlit_support.controlled import (
    show_controlled_choice_widget,
    show_controlled_widget,
)
from screens.streamlit_support.escape_markdown import escaped, in_small_letters
from screens.streamlit_support.language import current_language, ui_text

_OFFSITE_BACKUP = "offsite.backup"
_OFFSITE = {
    "offsite.azure": ("offsite.azure_mbps",),
    _OFFSITE_BACKUP: ("offsite.backup_hours", "offsite.restore_mb_s", "offsite.lead_hours"),
}
_MAX_CARDS = 2
"""With more sites, one is shown at a time."""


def show_locations_step() -> None:
    """Show a card for each site, then a card for the link or for adding a distant site."""
    design = state.design()
    sites = tuple(map(selection.identified, places_of_kind(design, "site")))
    with st.container(horizontal=True, vertical_alignment="bottom"):
        if len(sites) > _MAX_CARDS and (chosen := show_place_selector(design, "site", "main")):
            sites = (chosen,)
        branches.show_add_branch_button(design)
        if len(design.sites) > _MAX_CARDS:
            names = short_escaped_name_list([site.name for site in design.sites])
            count = ui_text("screens.branch.sites", count=len(design.sites), names=names)
            st.markdown(in_small_letters(count), width="stretch")
    *cards, last = st.columns(len(sites) + 1, border=True)
    for place, card in zip(sites, cards, strict=True):
        with card:
            _show_site_card(design, place)
    with last:
        if len(design.sites) > 1:
            st.markdown(f"### {ui_text('screens.links')}", anchors=False)
        site_links = tuple(
            link
            for link in link_places_for_all_site_pairs(design)
            if {*sites[0].names} & {*link.names}
        )
        if link := show_place_selector(design, "link", "main", site_links):
            if len(site_links) == 1:  # Otherwise the list names the link.
                st.markdown(in_small_letters(" – ".join(map(escaped, link.names))))
            show_applicable_fields_in_grid(link, ("replica_mbps", "round_trip"), 1, PLAIN)
            show_checkbox_for_answers(
                WHOLE,
                ui_text("screens.encrypt"),
                {"replication_encryption": "yes"},
                ui_text("screens.encrypt.how"),
                cleared="no",
                is_proposed=state.current_advice().is_proposed(
                    "design", "", "replication_encryption"
                ),
            )
        if not any(site.answers.get("role") == "dr" for site in design.sites):
            st.markdown(
                f"### {ui_text('screens.distant')}\n\n{ui_text('screens.distant.how')}",
                anchors=False,
            )
            st.button(
                ui_text("screens.distant.add"),
                key="add-distant-site",
                icon=":material/add:",
                on_click=_add_distant_site,
                disabled=not 0 < len(design.sites) < MAX_SITES,
            )
        if len(sites) == 1:
            _show_azure_and_offsite_backup_fields(design, sites[0])


def _show_azure_and_offsite_backup_fields(design: Design, place: Place) -> None:
    title = f"{escaped(place.names[0])}: {ui_text('screens.group.offsite')}"
    st.markdown(f"### {title}", anchors=False)
    for (question, figures), column in zip(_OFFSITE.items(), st.columns(2), strict=True):
        key = f"{selection.widget_key(place)}\nmain\n{question}\nticked"
        label = by_id("site")[question].label[current_language()]
        checked = todays_answers_at(design, place).get(question) == "yes"
        with column:
            commit = partial(_commit_yes_or_no_answer, place, question)
            show_controlled_widget(st.checkbox, label, key, checked, commit, wrap=True)
            if question == _OFFSITE_BACKUP and not checked:
                _show_note_on_new_offsite_backup(design, place)
            show_applicable_fields_in_grid(place, figures, 1, PLAIN)


def _show_note_on_new_offsite_backup(design: Design, place: Place) -> None:
    """Say that the design has an off-site backup, proposed or chosen, if it has one."""
    if unanswered_required_questions(design):
        return
    if blueprint_of(state.advice_for_questions()).sites[place.names[0]].backup.offsite:
        store = design.site(*place.names).answers.get("offsite.new_store", NOT_STATED)
        origin = "proposed" if store in (NOT_STATED, PROPOSE) else "chosen"
        st.markdown(in_small_letters(ui_text(f"screens.offsite.{origin}")))


def _show_site_card(design: Design, place: Place) -> None:
    answers = todays_answers_at(design, place)
    distant = answers.get("role") == "dr"
    branch = branches.is_branch(design, place)
    kind = "distant" if distant else "branch" if branch else "main-site"
    st.markdown(f"### {ui_text(f'screens.{kind}')}", anchors=False)
    show_name_field(place, PLAIN)
    if branch:
        branches.show_branch_vm_count_and_buttons(design, place)
    labels = {word: ui_text(f"screens.buildings.{word}") for word in ("no", "yes")}
    key, given = (
        f"{selection.widget_key(place)}\nbuildings\n{current_language()}",
        answers.get(TWO_PLACES, "no"),
    )
    show_controlled_choice_widget(
        st.radio,
        ui_text("screens.buildings"),
        labels,
        key,
        given if given in labels else None,
        partial(_commit_yes_or_no_answer, place, TWO_PLACES),
        captions=[ui_text(f"screens.buildings.{word}.how") for word in labels],
    )
    if given == "yes":
        for question, cell in zip(BUILDING_NAMES, st.columns(2), strict=True):
            with cell:
                show_field_with_short_label(place, question, PLAIN)
        show_field_with_short_label(place, "places.round_trip", PLAIN)
    copied = len(design.sites) > 1 or answers.get("offsite.azure") == "yes"
    if copied and workload_names_at_site(design, *place.names):
        style = replace(PLAIN, hint=ui_text("screens.daily-change.hint"))
        show_field_with_short_label(place, DAILY_CHANGE, style)
    if distant:
        spares = 2 if answers.get("spare_hosts") == 2 else 1
        ticked: dict[str, Value] = {"wishes.platform": "host-cluster", "spare_hosts": spares}
        show_checkbox_for_answers(
            place,
            ui_text("screens.distant.redundant"),
            ticked,
            ui_text("screens.distant.redundant.how"),
        )
    if place.names[0] == design.sites[0].name and with_a_main_site(design) != design:
        label = ui_text("screens.distant.make-main")
        st.button(label, "make-main-site", on_click=_make_first_site_the_main_one)
    if not branch and len(design.sites) > 1 and not workload_names_at_site(design, *place.names):
        show_remove_button(place, PLAIN.scope, icon=":material/delete:")


def _make_first_site_the_main_one() -> None:
    state.commit_edited_design(with_a_main_site(state.design()))


def _commit_yes_or_no_answer(place: Place, question: str, entry: bool | str) -> None:
    design, value = state.design(), "yes" if entry in (True, "yes") else "no"
    if present := selection.resolve(design, place):
        _commit_and_adapt_tiers_to_second_location(
            with_answers_at_place(design, present, {question: value})
        )


def _add_distant_site() -> None:
    design = state.design()
    name = name_numbered_if_taken(made_up_name("distant", current_language()), design.sites)
    release = design.sites[0].answers.get("host_release", UNKNOWN)
    site = Entity(name, {"role": "dr", "host_release": release, **growth_for_new_site(design)})
    _commit_and_adapt_tiers_to_second_location(replace(design, sites=(*design.sites, site)))


def _commit_and_adapt_tiers_to_second_location(design: Design) -> None:
    """Commit the design. If it gains its first second location, tiers must survive site loss."""
    if has_second_location(design) and not has_second_location(state.design()):
        if design.tiers:
            design = with_top_tiers_surviving_site_loss(design)
        elif not all(map(is_placeholder_workload, design.workloads)):
            design = with_untiered_workloads_in_middle_tier(design, current_language())
    state.commit_edited_design(design)
