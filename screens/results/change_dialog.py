"""The one dialog that every offer opens: the result before and after, and then the buttons."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any

import streamlit as st

from facts import tiers
from facts.adoption import effective_adopted_answers_by_entity
from facts.design import Design
from knowledge.advice import Advice
from knowledge.briefing.change_preview import Preview, preview_change
from knowledge.search.proposals.variants import advice_on_stated_sites, recommended, stated_design
from knowledge.text.briefing.change_preview import (
    conditions_of_changed_designs_text,
    lost_protection_texts,
    preview_lines_by_section_title,
)
from screens.common.summary_text import first_lines_with_overflow_note
from screens.questionnaire.goto_question import focus_widget
from screens.results.change_table import change_table_html
from screens.results.last_change import UNDO_KEY
from screens.session import state
from screens.session.design_edits import with_missing_required_answers_filled
from screens.streamlit_support.escape_markdown import in_small_letters, prose
from screens.streamlit_support.language import current_language, ui_text

_WIDTH = 1200
_MAX_LINES, _MAX_LOSSES = 10, 4
"""How many rows a section, and how many losses the warning, show at first. Worse rows lead."""


@dataclass(frozen=True)
class Offer:
    """A change that the advisor offers; ``what`` describes it in Markdown.

    ``result`` is called when the dialog opens. It returns the changed design, or the advice that
    ``recommended`` gave for that design.

    ``form`` shows further fields and returns a function. That function writes the fields into a
    design, or returns None if they are not valid. ``then`` is called once the change is applied.
    """

    what: str
    result: Callable[[], Design | Advice]
    form: Callable[[], Callable[[Design], Design | None]] | None = None
    then: Callable[[], None] | None = None
    notes: Callable[[], Iterable[str]] = tuple
    """Returns paragraphs of Markdown on what the table does not show. It may run trials."""


@dataclass
class _PendingOffer:
    """An offer that is open, the key of the widget that opened it, and what it would do."""

    offer: Offer
    opener: str
    design: Design
    """The offered design as it is stored: without the required answers that are missing."""
    preview: Preview | None = None
    note: str = ""


def show_offer_button(label: str, key: str, offer: Offer, **options: Any) -> None:
    """Show a button that opens the dialog for an offer. Do not call this in a fragment.

    ``options`` is passed on to ``st.button``.
    """
    st.button(
        label, key=key, on_click=open_offer_dialog, args=(offer, key, state.design()), **options
    )


def open_offer_dialog(offer: Offer, opener: str, offered_for: Design) -> None:
    """Callback: open the dialog. The widget ``opener`` gets the focus back if it is cancelled."""
    if state.design() == offered_for:  # else an answer arrived together with the click
        state.set_pending_offer(_PendingOffer(offer, opener, offered_for))


def is_offer_dialog_open() -> bool:
    """Return whether the dialog is open. Its buttons would wait for a search running behind it."""
    return state.pending_offer() is not None


def opener_of_dialog() -> str:
    """Return the key of the button that has opened the dialog; empty while it is closed."""
    pending = state.pending_offer()
    return pending.opener if isinstance(pending, _PendingOffer) else ""


def show_offer_dialog_if_open() -> None:
    """Show the dialog if an offer is open; called once in each run of the page."""
    if is_offer_dialog_open():
        st.dialog(ui_text("screens.offer.title"), width=_WIDTH, on_dismiss=_cancel_offer)(
            _show_dialog_content
        )()


def _show_dialog_content() -> None:
    pending = state.pending_offer()
    if not isinstance(pending, _PendingOffer):
        st.rerun()  # a button has closed the dialog, and only this fragment is running
    with st.container(key="offer", gap="xsmall"):
        st.markdown(
            f"**{pending.offer.what}** {in_small_letters(ui_text('screens.offer.unchanged-yet'))}"
        )
        with st.spinner(ui_text("screens.offer.working")):
            preview = pending.preview or _build_and_store_preview(pending)
        if pending.note:
            st.container(key="offer-note").markdown(pending.note)
        if preview.losses:
            _show_lost_protection_warning(preview)
        _show_before_and_after_table(preview)
        amend = pending.offer.form() if pending.offer.form else None
        st.markdown(in_small_letters(" ".join(_notes_below_preview(preview))))
        _show_cancel_and_apply_buttons(pending, preview, amend)


def _build_and_store_preview(pending: _PendingOffer) -> Preview:
    """Assess the offered design exactly as the session will once it is applied."""
    before, result = state.current_advice(), pending.offer.result()
    known = result if isinstance(result, Advice) else before
    offered = advice_on_stated_sites(result).design if isinstance(result, Advice) else result
    pending.design = tiers.reconcile_tiers_after_edit(state.design(), replace(offered, proposed={}))
    complete = with_missing_required_answers_filled(pending.design)
    if stated_design(known) != complete:
        known = recommended(complete, before.as_of, known)
    pending.note = "\n\n".join(filter(None, pending.offer.notes()))
    pending.preview = preview_change(before, known)
    return pending.preview


def _show_lost_protection_warning(preview: Preview) -> None:
    losses = map(prose, lost_protection_texts(preview, current_language()))
    heading = f"**{ui_text('screens.offer.loses')}**"
    if preview.kept:
        heading += f" {ui_text('screens.offer.can-keep')}"
    lines = [heading, *first_lines_with_overflow_note(losses, _MAX_LOSSES, "screens.changes.more")]
    st.warning("  \n".join(lines), icon=":material/warning:")


def _show_before_and_after_table(preview: Preview) -> None:
    lines, table = preview_lines_by_section_title(preview, current_language()), st.empty()
    more = sum(len(section[_MAX_LINES:]) for section in lines.values())
    if more and not st.toggle(ui_text("screens.offer.all-lines", count=more), key="offer-all"):
        lines = {title: section[:_MAX_LINES] for title, section in lines.items()}
    table.html(
        change_table_html(lines, ("now", "kept", "dropped") if preview.kept else ("now", "after"))
    )


def _notes_below_preview(preview: Preview) -> list[str]:
    notes = [prose(conditions_of_changed_designs_text(preview, current_language()))]
    before, *later = (
        effective_adopted_answers_by_entity(advice.design) for advice in preview.compared_advices
    )
    if any(adopted.keys() - before.keys() for adopted in later):
        notes.append(ui_text("screens.offer.fixes-proposal"))
    return [*filter(None, notes), ui_text("screens.offer.can-undo")]


def _show_cancel_and_apply_buttons(
    pending: _PendingOffer, preview: Preview, amend: Callable[[Design], Design | None] | None
) -> None:
    """Show the dialog's buttons. Where the dialog warns of a loss, the primary one avoids it."""

    def apply(design: Design, advice: Advice) -> None:
        amended = amend(design) if amend else design
        if amended is not None:
            _apply_offer_and_close_dialog(pending.offer, amended, advice)

    with st.container(key="offer-buttons", horizontal=True, horizontal_alignment="right"):
        only_cancelling_keeps = bool(preview.losses) and not preview.kept
        st.button(
            ui_text("screens.offer.keep" if only_cancelling_keeps else "screens.offer.cancel"),
            key="offer-cancel",
            type="primary" if only_cancelling_keeps else "secondary",
            on_click=_cancel_offer,
        )
        if kept := preview.kept:
            st.button(
                ui_text("screens.offer.apply-keeping"),
                key="offer-keep",
                type="primary" if preview.losses else "secondary",
                on_click=apply,
                args=(replace(kept.design, proposed={}), kept),
            )
        st.button(
            ui_text("screens.offer.apply-dropping" if preview.losses else "screens.offer.apply"),
            key="offer-apply",
            type="secondary" if preview.losses else "primary",
            on_click=apply,
            args=(pending.design, preview.after),
        )


def _apply_offer_and_close_dialog(offer: Offer, design: Design, advice: Advice) -> None:
    if not is_offer_dialog_open():  # a second click
        return
    state.set_pending_offer(None)
    state.expect(advice)
    state.apply_offered_design(design)
    focus_widget(UNDO_KEY)
    if offer.then:
        offer.then()


def _cancel_offer() -> None:
    pending = state.pending_offer()
    if isinstance(pending, _PendingOffer):
        state.set_pending_offer(None)
        focus_widget(pending.opener)
