"""The backup of each site and of its databases, asked in step 3 once a restore is required."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

import streamlit as st

from facts.design import Design
from facts.products import Trait, has_trait
from facts.tiers import may_require_restore
from knowledge.estate.blueprint.backup import (
    HOST_TIME,
    INTERVAL,
    ISOLATED,
    LOG_INTERVAL,
    METHOD,
    OWNED,
    RESTORE_RATE,
    RETENTION,
    SERVER,
)
from knowledge.estate.blueprint.parts import Ownership
from knowledge.estate.planning.other_makers.backup_proposal import backup_store_ownership
from screens.questionnaire.questionnaire import resolved_answers_at_place, show_place_selector
from screens.session import selection, state
from screens.session.design_edits import Place, with_todays_answers_changed
from screens.steps.fields import PLAIN, show_applicable_fields_in_grid, show_question_field
from screens.streamlit_support.controlled import show_controlled_choice_widget
from screens.streamlit_support.escape_markdown import escaped, in_small_letters, name_labels
from screens.streamlit_support.language import current_language, ui_text

_COLUMNS = 3


def show_backup_questions_if_restore_required(design: Design) -> None:
    """Show the backup questions, if any tier or workload requires a restore.

    Every site with workloads is asked, because a workload that others depend on may run at any
    site.
    """
    if not any(
        may_require_restore(entity.answers) for entity in (*design.tiers, *design.workloads)
    ):
        return
    working = {workload.answers.get("site") for workload in design.workloads}
    for site in design.sites:
        if site.name in working:
            with st.container(border=True, gap="xsmall"):
                _show_site_backup_fields(site.name)
    if design.workloads:
        with st.container(border=True, gap="xsmall"):
            _show_log_backup_interval_fields(design)
            _show_backup_server_picker(design)
    st.markdown(in_small_letters(ui_text("screens.backup.about")))


def _show_site_backup_fields(name: str) -> None:
    place = Place("site", (name,))
    is_new = (
        backup_store_ownership(resolved_answers_at_place(place, advised=False)) is Ownership.NEW
    )
    open_figure = replace(PLAIN, hint=ui_text("screens.left-to-propose") if is_new else "")
    st.markdown(ui_text("screens.backup.title", site=escaped(name)))
    show_applicable_fields_in_grid(place, (OWNED, METHOD, ISOLATED), _COLUMNS, PLAIN)
    show_applicable_fields_in_grid(
        place, (INTERVAL, RETENTION, RESTORE_RATE), _COLUMNS, open_figure
    )
    show_applicable_fields_in_grid(place, (HOST_TIME,), _COLUMNS, PLAIN)


def _show_log_backup_interval_fields(design: Design) -> None:
    """Show a log backup interval field for each database. With many, the user picks one."""
    places = tuple(
        Place("workload", (workload.name,))
        for workload in design.workloads
        if has_trait(workload.answers.get("product"), Trait.TRANSACTION_LOG)
    )
    if len(places) > _COLUMNS:
        chosen = show_place_selector(design, "workload", "backup", places)
        places = (chosen,) if chosen else ()
    for place, cell in zip(places, st.columns(_COLUMNS) if places else (), strict=False):
        with cell:
            label = ui_text("screens.backup.logs", name=escaped(place.names[0]))
            show_question_field(place, LOG_INTERVAL, label, PLAIN)


def _show_backup_server_picker(design: Design) -> None:
    workloads = design.workloads
    stated = [workload.name for workload in workloads if workload.answers.get(SERVER) == "yes"]
    show_controlled_choice_widget(
        st.multiselect,
        ui_text("screens.backup.servers"),
        name_labels(workload.name for workload in workloads),
        f"backup-servers-{current_language()}",
        stated,
        partial(_commit_backup_server_selection, stated),
        placeholder=ui_text("screens.backup.servers.none"),
        help=ui_text("screens.backup.servers.help"),
    )


def _commit_backup_server_selection(before: Sequence[str], chosen: Sequence[str]) -> None:
    design = state.design()
    changes = [
        (place.answer_address(SERVER), "yes" if name in chosen else "no")
        for name in sorted(set(before) ^ set(chosen))
        if (place := selection.resolve(design, Place("workload", (name,))))
    ]
    state.commit_edited_design(with_todays_answers_changed(design, changes))
