"""The steps of an import."""

from __future__ import annotations

import streamlit as st

from screens.inventory import columns, findings, products, update
from screens.inventory.intake import Intake
from screens.session import state
from screens.session.design_edits import is_blank_design


def show_current_import_step(pending: Intake) -> None:
    """Show the step that the import has reached."""
    if pending.unknown is not None:
        with st.container(key="inventory-columns", gap="small"):
            columns.show_column_assignment_form(pending.unknown)
        return
    if pending.updating or not is_blank_design(state.design()):
        update.show_update_or_new_choice(pending)
    if pending.updating:
        update.show_update_preview(pending)
    else:
        products.show_product_review(pending.review, is_health_check=pending.is_health_check)
    findings.show_obstacles_and_left_out_machines(pending.review)
