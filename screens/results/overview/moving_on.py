"""Which row of the overview is open after a decision or an edit.

A click knows only the list before it, and the new one may take a search. So the click opens the row
that followed, and the list corrects that once it is known.
"""

from __future__ import annotations

from collections.abc import Sequence

import streamlit as st

from knowledge.advice import Advice
from knowledge.customer_decisions.listing import next_open_decision
from knowledge.customer_decisions.log.replies import (
    NumberedDecision,
    listed_decisions,
    open_decisions,
)
from screens.questionnaire.goto_question import focus_widget, open_row
from screens.session import selection, state
from screens.session.design_edits import Place
from screens.session.open_tab import OPEN_ROW, open_row_id

REVIEW_AND_SIGN = "review-and-sign"
_MOVED_ON, _OPEN_SUBJECT, _FIRST_ID = "moved-on-from", "open-row-subject", "open-row-first-id"


def open_next_row(advice: Advice, decided: Sequence[NumberedDecision] = ()) -> None:
    """Callback: open the first open row after those just decided, or else before them."""
    ids, last = {each.id for each in decided}, decided[-1].number if decided else 0
    left = (numbered for numbered in open_decisions(advice) if numbered.id not in ids)
    following = min(left, key=lambda numbered: numbered.number < last, default=None)
    _open(following.id if following else "")
    st.session_state[_MOVED_ON] = last, open_row_id()


def open_row_again_or_next(advice: Advice, numbered: NumberedDecision) -> None:
    """Callback: move on, unless the row still asks for something after its answers are saved."""
    open_next_row(advice, [numbered])
    st.session_state[_MOVED_ON] = numbered.number - 1, open_row_id()


def correct_open_row(advice: Advice, unnumbered_to_decide: Sequence[str]) -> None:
    """Open the row that really follows a decision, or the one whose id an edit has changed."""
    last, guess = st.session_state.pop(_MOVED_ON, (0, None))
    if guess == open_row_id():
        following = next_open_decision(advice, last)
        row_id = following.id if following else next(iter(unnumbered_to_decide), "")
        if row_id != guess:
            _open(row_id)
            st.rerun()  # the focus was sent to the page before the list was known
    subjects = {each.id: each.entry.about for each in listed_decisions(advice)}
    row_id, subject, places = st.session_state.get(_OPEN_SUBJECT, ("", None, ()))
    first_id = row_key(open_row_id())
    if subject and row_id == open_row_id() and row_id not in subjects:
        subject = subject._replace(
            sites=_present_names(places, "site"), workloads=_present_names(places, "workload")
        )
        alike = (key for key, other in subjects.items() if other.overlaps(subject))
        st.session_state[OPEN_ROW] = next(alike, row_id)
    st.session_state[_FIRST_ID] = {} if first_id in subjects else {open_row_id(): first_id}
    subject = subjects.get(open_row_id())
    named = {"site": subject.sites, "workload": subject.workloads} if subject else {}
    places = [selection.identified(Place(kind, (name,))) for kind in named for name in named[kind]]
    st.session_state[_OPEN_SUBJECT] = open_row_id(), subject, places


def row_key(row_id: str) -> str:
    """Return the id with which a row was opened, so that an edit does not rebuild its fields."""
    return str(st.session_state.get(_FIRST_ID, {}).get(row_id, row_id))


def _present_names(places: Sequence[Place], entity: str) -> tuple[str, ...]:
    of_kind = (place for place in places if place.entity == entity)
    return tuple((selection.resolve(state.design(), place) or place).names[0] for place in of_kind)


def _open(row_id: str) -> None:
    open_row(row_id)
    if not row_id:
        focus_widget(REVIEW_AND_SIGN)
