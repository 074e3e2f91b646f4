"""The one kind of row of the overview: two lines under a button, and a body while it is open.

The lines are not the label of an expander, which Streamlit would replace when its cost arrives.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

import streamlit as st
from streamlit.delta_generator import DeltaGenerator

from knowledge.text.plan.decision_rows import RowHead
from knowledge.text.plan.row_costs import RowCost
from knowledge.text.polite import to_polite_japanese
from screens.questionnaire.goto_question import open_row
from screens.results.change_dialog import is_offer_dialog_open
from screens.results.html_parts import html_text
from screens.results.overview.moving_on import row_key
from screens.session.open_tab import open_row_id
from screens.streamlit_support.escape_markdown import escaped, in_small_letters
from screens.streamlit_support.language import ui_text

DECIDE = "decide"


class ShownRow(NamedTuple):
    """The place for the body of a row if that is open, and a function that adds its cost."""

    body: DeltaGenerator | None
    show_cost: Callable[[RowCost], object]


def show_row(
    row_id: str, head: RowHead, number: int | None = None, cost: RowCost | None = None
) -> ShownRow:
    """Show a row with its button."""
    is_open = open_row_id() == row_id
    with st.container(key=f"decision-{row_key(row_id)}", gap=None):
        with st.container(key=f"head-{row_id}", gap=None):
            lines = st.html(head_html(head, number, cost, is_open=is_open))
            name = escaped(f"{number}. {head.subject}" if number else head.subject)
            st.button(
                ui_text(f"screens.decide.{'close' if is_open else 'open'}", row=name),
                key=f"row-{row_id}",
                type="tertiary",
                icon=":material/expand_more:" if is_open else ":material/chevron_right:",
                on_click=open_row,
                args=("" if is_open else row_id,),
            )
        # An empty element removes the former body at once, and not only when the run ends.
        body = st.container(key="row-body", gap="xsmall") if is_open else st.empty()
    return ShownRow(
        body if is_open else None,
        lambda known: lines.html(head_html(head, number, known, is_open=is_open)),
    )


def head_html(
    head: RowHead, number: int | None, cost: RowCost | None = None, *, is_open: bool = False
) -> str:
    """Return the two lines of a row. One that is unfolded leaves out what its body says."""
    is_in_order = bool(head.state) and head.is_in_order
    kind = head.standing or ("met" if is_in_order else "")
    price, changes_order = cost or RowCost()
    text = html_text(head.text if head.is_authors else to_polite_japanese(head.text))
    remark = head.remark and f" <small>{html_text(head.remark)}</small>"
    lead = "met" if is_in_order else "closed" if head.state else ""
    line = f"<small class='{lead}'>{html_text(head.state if is_open else head.lead)}</small>"
    line += "" if is_open else f" {text}{remark}"
    second = (
        f"<div>{line}</div> <em class='{'' if changes_order else 'same'}'>{html_text(price)}</em>"
    )
    new = f"<mark>{html_text(ui_text('overview.row.new'))}</mark> " if head.is_new else ""
    tag = "<u class='urgent'>" if head.is_urgent else "<u>"
    priority = head.priority and f"{tag}{html_text(head.priority)}</u> "
    return (
        f"<div class='row-head {kind}'><i>{number or ''}</i> "
        f"<p><b>{html_text(head.subject)}</b> {priority}{new}"
        f"<span>{html_text(head.miss)}</span></p> "
        f"{second if head.state or not is_open else ''}</div>"
    )


def show_decide_button(decide: Callable[[], None], *, obstacle: str, has_review: bool) -> None:
    """Show the blue button of the open row. It is disabled if there is an ``obstacle`` to tell."""
    st.button(
        ui_text("screens.decide.now") + ("…" if has_review else ""),
        key=DECIDE,
        type="secondary" if is_offer_dialog_open() else "primary",
        disabled=bool(obstacle),
        on_click=decide,
    )
    if obstacle:
        st.container(key="row-obstacle").markdown(in_small_letters(obstacle))
