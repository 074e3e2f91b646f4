"""The workloads screen: a table to type in, a paste field, and a bulk edit."""

from __future__ import annotations

import streamlit as st

from screens.common.native_features import can_show_tables_else_warn
from screens.session import open_tab, selection, state
from screens.session.design_edits import Place
from screens.streamlit_support.download import show_download
from screens.streamlit_support.escape_markdown import name_labels
from screens.streamlit_support.language import current_language, ui_text
from screens.workloads import bulk_edit, grid, paste
from screens.workloads.paste_parser import workloads_as_csv

_FORM = "workload-form"


def show_workloads_screen() -> None:
    """Show the paste field, the table, the bulk edit and the CSV download."""
    paste.show_paste_field_and_preview()
    if can_show_tables_else_warn():
        grid.show_workload_grid()
    bulk_edit.show_bulk_edit_expander()
    with st.container(horizontal=True, vertical_alignment="bottom"):
        labels = name_labels(workload.name for workload in state.design().workloads)
        st.selectbox(
            ui_text("screens.workloads.form"),
            list(labels),
            index=None,
            format_func=labels.__getitem__,
            placeholder=ui_text("screens.workloads.form-placeholder"),
            key=_FORM,
            on_change=_open_sidebar_for_chosen_workload,
        )
        design, language = state.design(), current_language()
        show_download(
            ui_text("screens.workloads.download"),
            # generated on demand; the byte order mark tells spreadsheets that it is UTF-8
            lambda: workloads_as_csv(design, language).encode("utf-8-sig"),
            file_name="workloads.csv",
            mime="text/csv",
            key="download-workloads",
            help=ui_text("screens.workloads.download-help"),
            icon=":material/download:",
        )


def _open_sidebar_for_chosen_workload() -> None:
    name = st.session_state[_FORM]
    if name is not None:
        open_tab.set_answers_sidebar_shown()
        selection.select_place(Place("workload", (str(name),)))
        st.session_state[_FORM] = None  # so that the same can be asked for again
