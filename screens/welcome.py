"""The start page: what you get, how to start, and examples."""

from __future__ import annotations

from base64 import b64encode
from functools import partial
from html import escape
from pathlib import Path

import streamlit as st

from facts.inventory import collector
from screens.common.file_buttons import show_questionnaire_workbook_download
from screens.common.knowledge_links import knowledge_link
from screens.inventory import upload
from screens.session import open_design, open_tab, state
from screens.session.design_edits import is_blank_design
from screens.session.existing_sites import with_all_sites_marked
from screens.streamlit_support.download import show_download
from screens.streamlit_support.escape_markdown import in_small_letters
from screens.streamlit_support.language import current_language, ui_text
from screens.workloads import paste

_PICTURES = Path(__file__).parent / "pictures"
"""Drawn by ``python -m tools.docs``, so that this page need not wait for rules and Graphviz."""


def show_start_page() -> None:
    """Show the start page."""
    with st.container(key="welcome", gap="small"):
        start, picture = st.columns([2, 3], gap="medium")
        with start:
            _show_ways_to_start()
        picture_url = _welcome_picture_data_url(current_language())
        alt_text = escape(ui_text("screens.start-picture"))
        picture.html(f'<img src="{picture_url}" alt="{alt_text}">')
        with st.container(key="welcome-examples", gap=None):
            st.markdown(f"### {ui_text('screens.start-example')}")
            columns = st.columns(len(open_design.EXAMPLES))
            for path, column in zip(open_design.EXAMPLES, columns, strict=True):
                with column.container(gap=None):
                    open_design.show_example_button(path, "welcome")
                    st.markdown(in_small_letters(ui_text(f"screens.example-shows.{path.stem}")))
        links = (
            knowledge_link(ui_text(f"reference.part.{part}"), part)
            for part in open_tab.KNOWLEDGE_PARTS
        )
        st.markdown(f"**{ui_text('reference.start')}**: {' · '.join(links)}")


def _show_ways_to_start() -> None:
    st.markdown(f"## {ui_text('screens.start-heading')}\n\n{ui_text('screens.welcome')}")
    with st.container(key="ways-in", horizontal=True, gap="xsmall"):
        st.button(
            ui_text("screens.step.start"),
            key="start-steps",
            type="primary",
            width="stretch",
            on_click=partial(_open_first_step, is_health_check=False),
        )
        st.button(
            ui_text("screens.step.check"),
            key="start-check",
            width="stretch",
            on_click=partial(_open_first_step, is_health_check=True),
        )
    upload.show_upload_field("welcome")
    with st.container(gap=None):
        paste.show_paste_field_and_preview()
        with st.expander(ui_text("screens.start-collect")):
            show_download(
                ui_text("screens.collector"),
                collector.export_script_bytes,
                file_name=collector.FILE_NAME,
                mime="text/plain",
                key="collector",
                width="stretch",
            )
            st.markdown(in_small_letters(ui_text("screens.collector-explained")))
            show_questionnaire_workbook_download()
    st.markdown(in_small_letters(ui_text("screens.start-vsphere")))


def _open_first_step(*, is_health_check: bool) -> None:
    if is_blank_design(state.design()):  # else a draft arrived together with the click
        marked = with_all_sites_marked(state.design(), is_existing=is_health_check)
        state.commit_edited_design(marked)
    open_tab.go_to_screen("machines")


def _welcome_picture_data_url(language: str) -> str:
    svg = (_PICTURES / f"welcome.{language}.svg").read_bytes()
    return "data:image/svg+xml;base64," + b64encode(svg).decode("ascii")
