"""The overview: seven answers that expand to their reasons, beside the picture.

Both fit 1366 × 768, and the picture stays visible while a row is open. The table follows.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

import streamlit as st
from streamlit.delta_generator import DeltaGenerator

from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.risks import MAX_NAMED, risks_of
from knowledge.search.cheaper_model import cheaper_model
from knowledge.search.proposals.variants import variant_of
from knowledge.text.estate.risks import risk_title
from knowledge.text.search.trade_offs import conditions
from screens.common.advice_index import Index, current_index
from screens.questionnaire.goto_question import focus_widget
from screens.results import cure, picture_panel
from screens.results.cheaper_model import show as show_cheaper_model
from screens.results.notices import Notice, current_notice
from screens.results.overview import answer_rows, decision_list, refusal, row_details, what_happens
from screens.session import open_tab
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current, ui_text
from screens.versions import since

_OPEN_ROW = "result-open-row"


def show() -> Callable[[], None] | None:
    """Show the overview; returns the searches that run after the rest of the page."""
    index = current_index()
    if index.waiting or not index.ready:
        st.button(
            ui_text("screens.step.continue"),
            key="to-questions",
            on_click=open_tab.go_to,
            args=("follow-up" if index.waiting else "machines",),
        )
        return None
    with st.container(key="result", gap="xsmall"):
        with st.container(key="result-cure", gap="xsmall"):
            if current_notice() is Notice.SINCE_SIGNED:
                since.show_line()
            offer = st.empty()
            cure.ask_what_is_missing(index)
            search = partial(_offer_changes, index, refusal.show(index.advice), st.empty())
        rows, beside = st.columns([31, 69], gap="small")
        with beside:
            picture_panel.show()
        with rows.container(key="result-rows", gap=None):
            for name in answer_rows.ROWS:
                is_open = name == st.session_state.get(_OPEN_ROW)
                _show_row(index, name, is_open=is_open)
                if is_open:
                    with st.container(key="result-detail", border=True, gap="xsmall"):
                        row_details.show(index, name)
                else:
                    st.empty()  # the rows below keep their places, and the focus
            if needed := " / ".join(conditions(variant_of(index.advice), current())):
                st.container(key="result-requires").markdown(
                    f"**{ui_text('screens.variants.takes')}**: {escaped(needed)}"
                )
            _show_risks(index)
        what_happens.show(index.advice)
        decision_list.show(index)

    def finish() -> None:
        search()
        if since.since_signed(index.advice) and cheaper_model(index.advice):
            with offer.container():
                show_cheaper_model(index.advice)

    return finish


def _offer_changes(index: Index, way_out: Callable[[], None] | None, where: DeltaGenerator) -> None:
    if way_out is None:
        cure.offer_for_worst(index, where)
    else:
        way_out()
        cure.offer_beside_refusal(index, where)


def _show_risks(index: Index) -> None:
    if ranked := risks_of(index.advice):
        titles = (risk_title(index.advice, risk.findings, current()) for risk in ranked[:MAX_NAMED])
        label = ui_text("screens.row.risks", count=len(ranked))
        st.container(key="result-risks").markdown(f"**{label}**: {escaped(' / '.join(titles))}")


def _show_row(index: Index, name: str, *, is_open: bool) -> None:
    briefing = briefing_of(index.advice)
    lines = [] if name == "load" else answer_rows.overview_lines(name, briefing)
    shown = lines[: answer_rows.MORE_LINES.get(name, answer_rows.MAX_LINES)]
    with st.container(
        key=f"answer-{name}", horizontal=True, horizontal_alignment="distribute", gap=None
    ):
        st.button(
            f"**{answer_rows.title(name, briefing)}**",
            key=f"open-row-{name}",
            type="tertiary",
            icon=":material/expand_more:" if is_open else ":material/chevron_right:",
            on_click=_open_row,
            args=("" if is_open else name,),
        )
        if more := len(lines) - len(shown):
            st.button(
                ui_text("screens.row.more", count=more),
                key=f"more-of-{name}",
                type="tertiary",
                on_click=_open_row,
                args=(name,),
            )
        if name == "load":
            st.html(answer_rows.load_bars(briefing, list(briefing.blueprint.clusters)))
        else:
            st.markdown("\n\n".join(shown), width="stretch")


def _open_row(name: str) -> None:
    st.session_state[_OPEN_ROW] = name
    if name:
        focus_widget(f"open-row-{name}")  # scrolls the row up, so that its details are visible
