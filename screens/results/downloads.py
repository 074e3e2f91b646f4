"""The downloads: documents, data for other tools and the design file.

A file is generated only when its button is clicked, the preview only when it is opened.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

import streamlit as st

from diagrams.rendering import renderer
from documents.bundle import bundle
from documents.handover.files import HEARING, make_file
from documents.illustrated import embedded
from documents.json_text import json_text
from documents.report import engineer_notes, report
from facts.design_file import write
from knowledge.advice import Advice
from screens.common.file_buttons import download_button, file_button
from screens.common.native_features import require_file
from screens.results import filled_parameters
from screens.results.details.sensitivity import show_all_checks
from screens.session import state
from screens.session.design_edits import WHOLE, completed, missing
from screens.steps.fields import PLAIN, grid
from screens.streamlit_support.escape_markdown import small
from screens.streamlit_support.language import current, ui_text
from screens.streamlit_support.lazy_expander import details

_FOR_PEOPLE = ("word", "slides", "order", "parameters", "tests")
_FOR_ENGINEERS = ("build", "drawio")
_FOR_TOOLS = ("decisions", "sarif")
_PREVIEW_HEIGHT = 500
"""The height of the report preview in pixels."""


def show() -> None:
    """Show the Markdown, the other downloads by who gets them, and the preview."""
    design, language = state.design(), current()
    grid(WHOLE, ("project", "customer", "author"), 3, PLAIN)
    advice = state.advice()
    alone, complete, _ = st.columns(3)
    with alone:
        report_button("report")
    with complete:
        whole = partial(_with_pictures, advice, language, appendices=True)
        _download_button(
            "whole", f"complete.{language}.md", "text/markdown", whole, explained=False
        )
    people, tools, later = st.columns(3, border=True)
    with people.container(key="files-people", gap="xsmall"):
        st.markdown("## " + ui_text("screens.files.people"))
        for verb in _FOR_PEOPLE:
            if require_file(verb):
                _handover_button(verb, advice)
        if renderer() == "none":
            st.warning(ui_text("native.drawings"))
    with later.container(key="files-later", gap="xsmall"):
        st.markdown("## " + ui_text("screens.files.later"))
        _download_button("design", "yaml", "application/yaml", lambda: write(completed(design)))
        archive = partial(bundle, advice, language, filled_parameters.uploaded(advice))
        _download_button("bundle", f"{language}.zip", "application/zip", archive)
        if missing(design):
            st.markdown(small(ui_text("screens.design-incomplete")))
        _handover_button(HEARING, advice)
        st.markdown(small(ui_text("screens.sheet-explained")))
    with tools.container(key="files-tools", gap="xsmall"):
        st.markdown("## " + ui_text("screens.files.tools"))
        notes = partial(engineer_notes, advice, language)
        _download_button(
            "notes", f"engineer-notes.{language}.md", "text/markdown", notes, explained=False
        )
        for verb in _FOR_ENGINEERS:
            _handover_button(verb, advice)
        filled_parameters.show(advice)
        with details(ui_text("screens.files.more"), "files-more", compact=True) as more:
            if more.open:
                data = partial(json_text, advice)
                _download_button("json", "json", "application/json", data, explained=False)
                for verb in _FOR_TOOLS:
                    _handover_button(verb, advice)
    show_all_checks()
    st.markdown(small(ui_text("screens.draft-explained")))
    preview = details(ui_text("screens.report-preview"), "report-preview")
    if preview.open:
        # the copy button inside the box lets the keyboard reach and scroll it
        with preview.container(height=_PREVIEW_HEIGHT):
            st.code(_report(advice, language), language=None, wrap_lines=True)


def report_button(name: str) -> None:
    """Show the download of the report as Markdown."""
    report_text = partial(_with_pictures, state.advice(), current())
    _download_button(name, f"{current()}.md", "text/markdown", report_text, explained=False)


def _with_pictures(advice: Advice, language: str, *, appendices: bool = False) -> str:
    return embedded(advice, language, appendices=appendices).text


def _report(advice: Advice, language: str) -> str:
    return advice.once(f"screen report {language}", lambda: report(advice, language))


def _handover_button(verb: str, advice: Advice) -> None:
    values = filled_parameters.uploaded(advice)
    make = partial(make_file, verb, advice, current(), parameters=values)
    file_button(verb, make)


def _download_button(
    name: str, extension: str, mime: str, make: Callable[[], str | bytes], *, explained: bool = True
) -> None:
    """Show a button that generates a file when clicked, with a line on its purpose."""
    label, key = ui_text(f"screens.download.{name}"), f"download-{name}"
    kind = "primary" if name in ("rationale", "report") else "secondary"
    with st.container(gap=None):
        download_button(label, partial(_as_bytes, make), extension, mime, key, type=kind)
        if explained:
            st.markdown(small(ui_text(f"screens.{name}-explained")))


def _as_bytes(make: Callable[[], str | bytes]) -> bytes:
    content = make()
    return content.encode("utf-8") if isinstance(content, str) else content
