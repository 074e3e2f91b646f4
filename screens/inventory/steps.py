"""The steps of an import."""

from __future__ import annotations

import streamlit as st

from screens.inventory import columns, findings, products, update
from screens.inventory.intake import Intake
from screens.session import state
from screens.session.design_edits import is_blank


def show(pending: Intake) -> None:
    """Show the step that the import has reached."""
    if pending.unknown is not None:
        with st.container(key="inventory-columns", gap="small"):
            columns.show(pending.unknown)
        return
    if pending.updating or not is_blank(state.design()):
        update.show_choice(pending)
    if pending.updating:
        update.show(pending)
    else:
        products.show(pending.review)
    findings.show(pending.review)
