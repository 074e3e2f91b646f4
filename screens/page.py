"""The page: a header, the start page or the tabs, and on demand a sidebar with all answers."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path

import streamlit as st
from streamlit.delta_generator import DeltaGenerator

from facts.entered_text import forgetting_entered_text
from screens import glossary, opening, welcome
from screens.inventory import intake, steps, summary
from screens.questionnaire import goto_question, progress, questionnaire, sections
from screens.session import draft, open_design, open_tab, state, undo
from screens.session.design_edits import is_blank_design
from screens.streamlit_support import (
    finish_callbacks,
    language,
    page_script,
    refused_entries,
    scheduler,
)
from screens.streamlit_support.language import ui_text

_SIDEBAR_WIDTH = 440
"""Pixels; leaves more than 900 for the advice on a screen of 1366."""
_CSS = "".join(
    (Path(__file__).parent / "streamlit_support" / name).read_text(encoding="utf-8")
    for name in (
        "page.css",
        "layout.css",
        "knowledge.css",
        "why.css",
        "what_happens.css",
        "overview.css",
        "documents.css",
        "print.css",
    )
)


@forgetting_entered_text()
def show_page() -> None:
    """Show the whole page.

    Its title never names the project, because browsers keep titles in their history.
    """
    open_tab.sync_open_screen_with_url()
    st.set_page_config(
        page_title=ui_text("screens.title"),
        layout="wide",
        initial_sidebar_state=_SIDEBAR_WIDTH,
    )
    notes = "".join(
        f"--{name}: {json.dumps(ui_text(f'screens.{name}'), ensure_ascii=False)}; "
        for name in ("being-written", "working")
    )
    st.html(f"<style>{_CSS}\n:root {{ {notes}}}</style>")
    # before any slow work, so that an answer reaches the browser's draft first
    draft.sync_draft_with_browser(intake.browser_draft_during_import())
    with scheduler.RUNS.highest_priority_turn(), language.language_fixed_for_run():
        _show_body()
    finish_callbacks.end()
    if not draft.is_waiting_for_browser_draft():
        scheduler.first_page_shown.set()


def _show_body() -> None:
    intake.resume_pasted_import()
    blank = is_blank_design(state.design())
    blank = blank and (
        draft.is_waiting_for_browser_draft()
        or open_tab.open_screen_name() not in (*open_tab.TABS["questions"], open_tab.KNOWLEDGE)
    )
    pending = intake.active_import()
    stage = "inventory" if pending else "welcome" if blank else open_tab.open_screen_name()
    page_script.run_page_script_in_browser("" if draft.is_waiting_for_browser_draft() else stage)
    if state.pending_offer() is not None:
        from screens.results import change_dialog  # late: the start page must not wait for it

        # First, because the page behind the dialog is already shown.
        change_dialog.show_offer_dialog_if_open()
    if stage == open_tab.FIRST:
        # The user waits for the overview, and the sidebar takes the browser just as long.
        search = _show_header_and_open_screen(stage, pending)
        next_question_box = _show_sidebar(pending)
    else:
        next_question_box = _show_sidebar(pending)
        search = _show_header_and_open_screen(stage, pending)
    goto_question.run_pending_jump()
    if next_question_box is not None:
        progress.show_next_and_needless_questions(next_question_box)
    draft.confirm_draft_shown()
    if search is not None:
        search()
    refused_entries.show_notice_if_any()


def _show_sidebar(pending: intake.Intake | None) -> DeltaGenerator | None:
    """Show all answers or the summary of an import; return the box for the next question."""
    # No fields before the draft arrives: its rerun interrupts this run and would leave them empty.
    if draft.is_waiting_for_browser_draft() or not (pending or open_tab.is_answers_sidebar_open()):
        return None
    with st.sidebar, st.container(key="questions"):
        summary_box = _container_or_empty_placeholder("inventory-summary", used=pending is not None)
        if pending is None:
            return questionnaire.show_questionnaire()
        with summary_box:
            summary.show_import_summary(pending)
    return None


def _show_header_and_open_screen(
    stage: str, pending: intake.Intake | None
) -> Callable[[], None] | None:
    """Show the header and the open screen; return the slow work that the screen leaves."""
    _show_header(importing=pending is not None)
    open_design.show_opened_file_problems()
    summary.show_error_if_no_machines_found()
    draft.show_draft_problems()
    inventory, start_box, knowledge = (
        _container_or_empty_placeholder(name, used=stage == name)
        for name in ("inventory", "welcome", open_tab.KNOWLEDGE)
    )
    if pending is not None:
        with inventory:
            steps.show_current_import_step(pending)
    elif stage == "welcome":
        with start_box:
            welcome.show_start_page()
    elif stage == open_tab.KNOWLEDGE:
        from screens.reference import view  # late: no other screen needs it

        with knowledge:
            view.show_knowledge_view()
    else:
        from screens import tabs  # late: the start page must not wait for reports and drawings

        return tabs.show_tabs_and_open_screen()
    return None


def _toggle_answers_sidebar() -> None:
    open_tab.set_answers_sidebar_shown(shown=not open_tab.is_answers_sidebar_open())
    if open_tab.is_answers_sidebar_open():
        goto_question.focus_widget(sections.SEARCH)


def _container_or_empty_placeholder(key: str, *, used: bool) -> DeltaGenerator:
    """Return a container for content that belongs to one stage of the page.

    At other stages, return an empty element instead: a container would keep showing the old content
    until the advice is ready.
    """
    return st.container(key=f"stage-{key}") if used else st.empty()


def _show_header(*, importing: bool) -> None:
    with st.container(
        key="header",
        horizontal=True,
        horizontal_alignment="distribute",
        vertical_alignment="center",
        gap="small",
    ):
        st.markdown("# " + ui_text("screens.title"), width="content")
        with st.container(
            horizontal=True, vertical_alignment="center", gap="small", width="content"
        ):
            if not (importing or draft.is_waiting_for_browser_draft()):
                shown = open_tab.is_answers_sidebar_open()
                icon = ":material/left_panel_close:" if shown else ":material/left_panel_open:"
                st.button(
                    ui_text("screens.all-answers"),
                    key="all-answers",
                    icon=icon,
                    type="tertiary",
                    on_click=_toggle_answers_sidebar,
                )
                opening.show_open_and_clear_buttons()
                st.button(
                    ui_text("reference.title"),
                    key="open-knowledge",
                    icon=":material/rule:",
                    type="tertiary",
                    on_click=open_tab.go_to_screen,
                    args=(open_tab.KNOWLEDGE,),
                )
            else:
                for _ in range(4):  # the other buttons keep their places
                    st.empty()
            glossary.show_glossary_button()
            undo.show_undo_and_redo_buttons()
            language.show_language_switch()
