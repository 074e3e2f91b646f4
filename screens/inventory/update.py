"""A preview of how an imported list would update the open design."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import streamlit as st

from documents.summaries.inventory_summary import (
    ChangeRow,
    update_change_rows,
    update_counts_line,
    update_warnings,
)
from facts.inventory.site_matching import with_hosts_at_design_sites
from facts.inventory.to_design import exceeds_design_file_limits
from screens.inventory import findings, intake
from screens.inventory.intake import Intake
from screens.session import state
from screens.streamlit_support.controlled import show_controlled_choice_widget
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language, ui_text

_MODE = "inventory-mode"
_ROWS_ON_A_PAGE = 100


def show_update_or_new_choice(pending: Intake) -> None:
    """Ask whether the list updates the open design or begins a new one."""
    labels = {True: ui_text("screens.update.existing"), False: ui_text("screens.update.new")}
    label = ui_text("screens.update.choice")
    show_controlled_choice_widget(
        st.radio, label, labels, _MODE, pending.updating, intake.set_update_mode, horizontal=True
    )


def show_update_preview(pending: Intake) -> None:
    """List the changes, with the button that applies them."""
    result, language = intake.preview_design_update(pending), current_language()
    barred = {
        "too-large": exceeds_design_file_limits(result.design),
        "incomplete": pending.review.inventory.may_lack_machines,
    }
    with st.container(key="inventory-update", gap="small"):
        with st.container(horizontal=True, horizontal_alignment="distribute"):
            st.markdown("## " + ui_text("screens.update.title"), width="content")
            st.button(
                ui_text("screens.update.apply"),
                key="inventory-apply",
                type="primary",
                on_click=intake.finish_import,
                disabled=any(barred.values()),
            )
        st.markdown(
            f"{escaped(update_counts_line(result, language))} {ui_text('screens.update.explained')}"
        )
        for reason in filter(barred.get, barred):
            st.error(escaped(ui_text(f"inventory.{reason}")))
        for line in update_warnings(result, language):
            st.warning(escaped(line))
        if rows := [*update_change_rows(result, language)]:
            _show_changes(rows)
        placed = with_hosts_at_design_sites(pending.review.inventory, state.design())
        findings.show_import_questions_and_doubts(replace(pending.review, inventory=placed))


def _show_changes(rows: Sequence[ChangeRow]) -> None:
    """Show the changes in a plain table, whose cells wrap. A data grid would cut them off."""
    first = 0
    if len(rows) > _ROWS_ON_A_PAGE:
        first = st.selectbox(
            ui_text("screens.update.rows"),
            range(0, len(rows), _ROWS_ON_A_PAGE),
            format_func=lambda row: f"{row + 1:,} – {min(row + _ROWS_ON_A_PAGE, len(rows)):,}",
            width=200,
        )
    page = rows[first : first + _ROWS_ON_A_PAGE]
    columns = {
        ui_text(f"screens.update.{name}"): [escaped(getattr(row, name)) for row in page]
        for name in ChangeRow._fields
    }
    st.table(columns, hide_index=True)
