"""Step 1: the machines, imported or added by role."""

from __future__ import annotations

from functools import partial
from html import escape

import streamlit as st

from facts.design import Entity
from facts.design_builder import MAX_WORKLOADS
from facts.made_up_names import spellings
from facts.question_bank import UNKNOWN, by_id
from facts.visible_text import normalise_for_comparison
from knowledge.briefing.grouping import group_by_key
from knowledge.tables.typical_sizes import COMMON, TYPICAL, size_questions_still_at_preset
from screens.common.summary_text import short_escaped_name_list
from screens.inventory import scope, upload
from screens.inventory.search_box import show_machine_search_box
from screens.questionnaire.widgets import (
    option_label_formatter,
    question_widget_key,
    show_name_field,
    show_remove_button,
)
from screens.session import identities, role_edits, selection, state
from screens.session.design_edits import Place, is_placeholder_workload
from screens.session.tier_edits import machine_count
from screens.steps.fields import CELL, show_question_field
from screens.streamlit_support.controlled import (
    restore_selection_or_select_first,
    set_widget_value,
    show_controlled_choice_widget,
)
from screens.streamlit_support.entry_field import messages_below
from screens.streamlit_support.escape_markdown import escaped, in_small_letters, name_labels
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import show_lazy_expander
from screens.streamlit_support.session_cache import cached
from screens.workloads import paste

_SIZES = {"processors": "processors", "memory": "memory_gb", "disk_gb": "disk_gb"}
_WIDTHS = {
    "name": 6,
    "site": 4.2,
    "product": 8.2,
    "sql_edition": 4.2,
    "instances": 1.6,
    "processors": 1.6,
    "memory": 2.3,
    "disk_gb": 2.5,
}
_PAGE, _PAGE_SIZE = "machines-page", 8
_QUERY, _FOUND = "machines-search", "machines-found"
_ADD_AT, _ADDED = "machines-add-at", "machines-added"


def show_machines_step() -> None:
    """Show the buttons that add machines, a page of the table, and the ways to import."""
    workloads = _workloads_without_placeholder()
    if f"add-role-{COMMON[0]}" not in st.session_state:  # the user comes from another screen
        st.session_state[_ADDED] = []
    _show_site_selector_for_new_vms()
    _show_add_workload_buttons(full=len(workloads) >= MAX_WORKLOADS)
    with st.container(key="machine-table", gap="xsmall"):
        if workloads:
            _show_current_page_of_workload_table(_show_search_box_and_filter_workloads(workloads))
        else:
            st.container(border=True, key="no-machines").markdown(
                ui_text("screens.step.machines.none")
            )
    scope.show_left_out_machines_editor()
    left, right = st.columns(2)
    with left, show_lazy_expander(ui_text("screens.open-file"), "machines-upload") as expander:
        if expander.open:
            upload.show_upload_field("step")
    with right:
        paste.show_paste_field_and_preview()


def set_site_for_new_vms(site: str) -> None:
    """Callback: choose the site at which further VMs are added."""
    st.session_state[_ADD_AT] = selection.identified(Place("site", (site,)))


def _chosen_site_for_new_vms() -> str:
    """Return the site chosen for new VMs; empty if there is none, or it was removed."""
    chosen = st.session_state.get(_ADD_AT)
    present = chosen and selection.resolve(state.design(), chosen)
    return present.names[0] if present else ""


def _show_site_selector_for_new_vms() -> None:
    sites = state.design().sites
    if len(sites) > 1:
        names = name_labels(site.name for site in sites)
        label, key = ui_text("screens.step.add-at"), f"add-at-{current_language()}"
        show_controlled_choice_widget(
            st.selectbox,
            label,
            names,
            key,
            _chosen_site_for_new_vms() or sites[0].name,
            set_site_for_new_vms,
            width=400,
        )


def _show_add_workload_buttons(*, full: bool) -> None:
    with st.container(horizontal=True, gap="xsmall"):
        for product in COMMON:
            st.button(
                ui_text(f"screens.role.{product}"),
                key=f"add-role-{product}",
                icon=":material/add:",
                on_click=_add_workload_for_product,
                args=(product,),
                disabled=full,
            )
        key = f"add-product-{current_language()}"
        st.selectbox(
            ui_text("screens.role.more"),
            [product for product in TYPICAL if product not in COMMON],
            index=None,
            format_func=option_label_formatter(by_id("workload")["product"]),
            placeholder=ui_text("screens.role.more"),
            label_visibility="collapsed",
            filter_mode="contains",
            key=key,
            on_change=_add_workload_for_selected_product,
            args=(key,),
            disabled=full,
        )


def _workloads_without_placeholder() -> list[Entity]:
    return [
        workload for workload in state.design().workloads if not is_placeholder_workload(workload)
    ]


def _show_search_box_and_filter_workloads(workloads: list[Entity]) -> list[Entity]:
    """Return the workloads that match a search box, which is shown if they are many."""
    if len(workloads) <= _PAGE_SIZE:
        st.empty()  # keeps the place of the rows
        return workloads
    query = show_machine_search_box(_QUERY)
    words = normalise_for_comparison(query).split()

    def matches(workload: Entity) -> bool:
        texts = (f"{vm.name} {vm.purpose} {vm.group}" for vm in workload.machines)
        text = normalise_for_comparison(
            " ".join((*spellings(workload.name), str(workload.answers.get("site", "")), *texts))
        )
        return all(word in text for word in words)

    # A row that was found stays until the search changes, even if it is renamed.
    found: set[str] = cached(_FOUND, (query,), set)
    if not words:
        return workloads
    present = identities.of(state.design())
    found.update(present["workload", each.name] for each in filter(matches, workloads))
    return [each for each in workloads if present["workload", each.name] in found]


def _table_column_widths() -> dict[str, float]:
    """Return the width of each column. The site column exists only if there are several sites."""
    several = len(state.design().sites) > 1
    return {name: width for name, width in _WIDTHS.items() if several or name != "site"}


def _show_current_page_of_workload_table(workloads: list[Entity]) -> None:
    """Show one page. VMs that are added stand below its rows, until another page is chosen."""
    added = {selection.resolve(state.design(), place) for place in st.session_state[_ADDED]}
    groups = group_by_key((Place("workload", (each.name,)) in added, each) for each in workloads)
    paged = groups.get(False, [])
    # The last page takes the remainder, so that none has only a row or two.
    pages = [str(number + 1) for number in range(max(1, len(paged) // _PAGE_SIZE))]
    restore_selection_or_select_first(_PAGE, pages)
    start = (int(st.session_state[_PAGE]) - 1) * _PAGE_SIZE
    end = None if st.session_state[_PAGE] == pages[-1] else start + _PAGE_SIZE
    widths = _table_column_widths()
    head = st.container(key="machine-head").columns([*widths.values(), 3], gap="xsmall")
    for name, cell in zip(widths, head, strict=False):
        cell.markdown(in_small_letters(f"**{ui_text(f'screens.column.{name}')}**"))
    for workload in (*paged[start:end], *groups.get(True, ())):
        _show_row_with_its_questions(workload)
    with st.container(horizontal=True, vertical_alignment="center"):
        st.markdown(
            in_small_letters(
                ui_text("screens.step.machines.total", count=f"{machine_count(workloads):,}")
            ),
            width="stretch",
        )
        if len(pages) > 1:
            labels = {
                page: ui_text("screens.step.page", page=page, pages=len(pages)) for page in pages
            }
            st.selectbox(
                ui_text("screens.step.pages"),
                pages,
                format_func=labels.__getitem__,
                key=_PAGE,
                on_change=st.session_state[_ADDED].clear,
                label_visibility="collapsed",
                width=180,
            )


def _show_row_with_its_questions(workload: Entity) -> None:
    place = selection.identified(Place("workload", (workload.name,)))
    # In a container of its own, so that a further question does not move the rows below.
    with st.container(key=f"machine-row\n{selection.widget_key(place)}", gap="xsmall"):
        with messages_below():
            _show_workload_row(place, workload)
        if role_edits.servers_may_share_load(workload):
            _show_load_sharing_question(place, workload)
        if workload.answers.get("sql_edition") == "developer":
            label = ui_text("screens.step.environment", name=escaped(workload.name))
            show_question_field(place, "environment", label)


def _show_workload_row(place: Place, workload: Entity) -> None:
    product = str(workload.answers.get("product"))
    widths = _table_column_widths()
    *cells, last = st.columns([*widths.values(), 3], gap="xsmall", vertical_alignment="center")
    for question, cell in zip(widths, cells, strict=True):
        with cell:
            if question == "name":
                show_name_field(place, CELL)
            elif question == "site":
                _show_workload_site_selector(place, workload)
            elif question == "product":
                _show_workload_product_selector(place, workload)
            elif imported := _imported_size_or_count_text(workload, question):
                label = escape(ui_text(f"screens.column.{question}"))
                st.html(f'<p class="imported-size"><span>{label}: </span>{imported}</p>')
            elif question != "sql_edition" or product == "sql-server":
                label = f"{ui_text(f'screens.column.{question}')}: {escaped(workload.name)}"
                show_question_field(place, question, label, CELL)
    with last.container(
        horizontal=True, horizontal_alignment="right", vertical_alignment="center", gap="xsmall"
    ):
        if size_questions_still_at_preset(workload):
            # Typing the same figure again is no edit, so a size that is right needs a button.
            st.button(
                f":gray-badge[{ui_text('screens.step.typical')}]",
                key=f"{selection.widget_key(place)}\nconfirm-sizes",
                help=ui_text("screens.step.typical.confirm"),
                type="tertiary",
                on_click=_confirm_typical_sizes,
                args=(place,),
            )
        show_remove_button(place, CELL.scope)


def _show_workload_site_selector(place: Place, workload: Entity) -> None:
    names = name_labels(site.name for site in state.design().sites)
    given = workload.answers.get("site")
    show_controlled_choice_widget(
        st.selectbox,
        f"{ui_text('screens.column.site')}: {escaped(workload.name)}",
        names,
        question_widget_key(place, by_id("workload")["site"], CELL.scope),
        given,
        partial(_commit_site_selection, place),
        index=0 if given else None,
        placeholder=ui_text("screens.please-choose"),
        label_visibility="collapsed",
        filter_mode="contains",
    )


def _show_workload_product_selector(place: Place, workload: Entity) -> None:
    question = by_id("workload")["product"]
    key, given = question_widget_key(place, question, CELL.scope), workload.answers.get("product")
    set_widget_value(key, given)
    st.selectbox(
        f"{ui_text('screens.column.product')}: {escaped(workload.name)}",
        [*question.words, UNKNOWN],
        index=0 if given else None,  # Escape empties a list that has no default
        format_func=option_label_formatter(question),
        placeholder=ui_text("screens.please-choose"),
        label_visibility="collapsed",
        filter_mode="contains",
        key=key,
        on_change=_commit_product_selection,
        args=(place, key),
    )


def _show_load_sharing_question(place: Place, workload: Entity) -> None:
    choices = role_edits.load_sharing_choices(workload)
    labels = {word: ui_text(f"screens.shared-load.{word}") for word in choices}
    key, given = (
        f"{selection.widget_key(place)}\nshared-load\n{current_language()}",
        role_edits.current_load_sharing_choice(workload),
    )
    set_widget_value(key, given if given in labels else None)
    paired = [vm.name for vm in workload.machines if vm.pair]
    names = (
        escaped(workload.name)
        if role_edits.is_load_sharing_asked_for_all_servers(workload)
        else short_escaped_name_list(paired)
    )
    st.radio(
        ui_text("screens.shared-load", name=names),
        list(labels),
        index=None,
        format_func=labels.__getitem__,
        horizontal=True,
        width="stretch",
        key=key,
        on_change=_commit_load_sharing_answer,
        args=(place, key),
    )


def _imported_size_or_count_text(workload: Entity, question: str) -> str:
    """Return the figure or range that the inventory gives; empty if a machine lacks it."""
    if workload.machines and question == "instances":
        return f"{len(workload.machines):,}"
    if question not in _SIZES:
        return ""
    values = {getattr(machine, _SIZES[question]) for machine in workload.machines}
    if not values or None in values:
        return ""
    ends = (min(values), max(values))
    return " – ".join(dict.fromkeys(f"{round(end, 1 if end < 10 else 0):,g}" for end in ends))


def _add_workload_for_product(product: str) -> None:
    st.session_state[_QUERY] = ""
    state.commit_edited_design(
        role_edits.with_new_workload_for_product(
            state.design(), product, current_language(), _chosen_site_for_new_vms()
        )
    )
    added = selection.identified(Place("workload", (state.design().workloads[-1].name,)))
    st.session_state[_ADDED].append(added)


def _confirm_typical_sizes(place: Place) -> None:
    """Callback: confirm the sizes that are presets now; one may have been typed just before."""
    if present := selection.resolve(state.design(), place):
        workload = state.design().workload(*present.names)
        typical = size_questions_still_at_preset(workload)
        selection.commit_answer_edits(present, {key: workload.answers[key] for key in typical})


def _add_workload_for_selected_product(key: str) -> None:
    if product := st.session_state[key]:
        st.session_state[key] = None
        _add_workload_for_product(product)


def _commit_site_selection(place: Place, name: str) -> None:
    if site := selection.resolve(state.design(), Place("site", (name,))):
        selection.commit_answer_edits(place, {"site": site.names[0]})


def _commit_product_selection(place: Place, key: str) -> None:
    design, product = state.design(), st.session_state[key]
    if product and (present := selection.resolve(design, place)):
        design, _ = role_edits.with_workload_product_changed(
            design, present.names[0], product, current_language()
        )
        state.commit_edited_design(design)


def _commit_load_sharing_answer(place: Place, key: str) -> None:
    design, word = state.design(), st.session_state[key]
    shared, stateless = word != role_edits.STANDALONE, word == role_edits.STATELESS
    if present := selection.resolve(design, place):
        name = present.names[0]
        state.commit_edited_design(
            role_edits.with_load_sharing_answered(design, name, shared=shared, stateless=stateless)
        )
