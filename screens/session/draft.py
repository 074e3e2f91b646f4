"""The draft: the design as stored by the browser, so that no answer is lost.

Drafts are in the browser's IndexedDB and nowhere else; localStorage would reach the disk seconds
later. Each design has its own slot, which its tab locks. An invisible component (draft.js) hands
the draft over once per session and then stores each change, before the advice is computed.
"""

from __future__ import annotations

import re
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import streamlit as st

from facts.design import Design
from facts.design_file import IncrementalWriter, Loaded
from screens.session import identities, state
from screens.session.design_edits import is_blank_design
from screens.session.draft_format import (
    Draft,
    design_as_draft_text,
    draft_display_name,
    pasted_rows_as_draft_text,
    read,
)
from screens.session.input_problems import first_problems_as_bullets
from screens.session.open_design import remember_problems
from screens.streamlit_support.download import show_download
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import close_popover

_SCRIPT = Path(__file__).with_suffix(".js").read_text(encoding="utf-8")
_component = st.components.v2.component("hyper_v_ha_advisor_draft", js=_SCRIPT)
_KEY = "draft"
_REQUEST, _WORKS, _TEXT = "draft-ask", "draft-works", "draft-text"
_WANTED, _LIST, _OTHERS, _GONE = "draft-wanted", "draft-list", "draft-list-others", "draft-gone"
_LISTED = "draft-list-shown"
_DAMAGED, _DAMAGED_SLOT = "draft-misfit", "draft-misfit-slot"
_PASTED = "draft-pasted"
_CONNECTION, _SHOWN = "draft-connection", "draft-shown"
_SLOT_NAME = re.compile(r"[\w-]{1,40}", re.ASCII)


@dataclass(frozen=True)
class PendingImport:
    """The design or pasted rows of an unfinished import, and the slot that stores them."""

    design: Design
    slot: str
    pasted: str = ""


def sync_draft_with_browser(pending: PendingImport | None = None) -> None:
    """Ask the browser for its draft, or send it the current one (or ``pending``, if given).

    The request token is new for each session, so a reply that the browser repeats after a server
    restart is ignored.
    """
    request = st.session_state.setdefault(_REQUEST, secrets.token_hex(8))
    reply = _component(
        key=_KEY,
        data={
            "ask": request,
            "works": _browser_storage_works(),
            "identities": [(*key, value) for key, value in identities.of(state.design()).items()],
            **({} if request else _storage_instructions_for_browser(pending)),
        },
        on_found_change=lambda: _handle_browser_reply(st.session_state[_KEY].found),
        height=1,
    ).found
    # A page that reconnects to a restarted server sends its draft with the first run, no callback.
    if request:
        _handle_browser_reply(reply)
    if not _browser_storage_works():
        st.warning(ui_text("screens.draft-not-kept"))


def confirm_draft_shown() -> None:
    """Let a page that has reconnected take input again.

    Call it after the fields: Streamlit ignores input to a field that this session has not built.
    """
    connection = st.session_state.get(_CONNECTION)
    if connection and not is_waiting_for_browser_draft():
        _component(key=_SHOWN, data={"shown": connection}, height=1)


def pop_restored_pasted_rows() -> tuple[str, str]:
    """Return the pasted rows restored from a draft and their slot, and forget them.

    Both strings are empty if there are no such rows.
    """
    rows, slot = st.session_state.pop(_PASTED, ("", ""))
    return str(rows), str(slot)


def is_waiting_for_browser_draft() -> bool:
    """Return whether the browser has yet to send its draft. The page reruns when it arrives."""
    return bool(st.session_state.get(_REQUEST))


def show_draft_problems() -> None:
    """Report what could not be read of a draft, and offer its text for download."""
    damaged = st.session_state.get(_DAMAGED)
    if st.session_state.get(_GONE):
        st.info(ui_text("screens.draft-gone"))
    if not isinstance(damaged, Draft):
        return
    message = ui_text(
        "screens.draft-unreadable" if damaged.design is None else "screens.draft-misfit"
    )
    (st.error if damaged.design is None else st.warning)(
        "\n".join((message, "", *first_problems_as_bullets(damaged.problems)))
    )
    with st.container(horizontal=True):
        show_download(
            ui_text("screens.draft-download"),
            damaged.file.encode("utf-8", "replace"),
            file_name="draft.yaml",
            mime="application/yaml",
            key="draft-download",
            icon=":material/download:",
        )
        st.button(
            ui_text("screens.file-understood"),
            key="draft-understood",
            on_click=_dismiss_damaged_draft_notice,
        )


def show_other_drafts(menu: str) -> None:
    """List the other drafts in this browser, each with a button that opens it.

    Call it only when visible, because the list is fetched from the browser. A click closes the
    surrounding ``menu``, whose list is then out of date.
    """
    wanted = st.session_state.setdefault(_LIST, secrets.token_hex(8))
    _component(
        key=_LISTED,
        data={"list": wanted, "language": current_language()},
        on_found_change=_remember_drafts_listed_by_browser,
        height=1,
    )
    others = st.session_state.get(_OTHERS, ())
    if not others:
        return
    st.markdown(
        f"**{ui_text('screens.drafts-others')}**", help=ui_text("screens.drafts-others-help")
    )
    for slot, name, when in others:
        label = ui_text(
            "screens.draft-line",
            name=escaped(name or ui_text("screens.draft-unnamed")),
            when=escaped(when),
        )
        st.button(
            label,
            key=f"draft-{slot}-open",
            on_click=_request_draft_from_browser,
            args=(slot, menu),
            width="stretch",
        )


def delete_all_drafts_and_open_design() -> None:
    """Delete every draft in this browser and the open design; this cannot be undone."""
    for key in (_DAMAGED, _DAMAGED_SLOT, _OTHERS, _WANTED, _GONE, _TEXT, _PASTED):
        st.session_state.pop(key, None)
    state.clear_design_and_history()


def _browser_storage_works() -> bool:
    return st.session_state.get(_WORKS) is not False


def _storage_instructions_for_browser(pending: PendingImport | None = None) -> dict[str, Any]:
    """Return what the browser must store in which slot, clear, or send back."""
    design = state.design() if pending is None else pending.design
    rows = "" if pending is None else pending.pasted
    text = pasted_rows_as_draft_text(rows) if rows else _cached_draft_text(design)
    if not text:
        state.set_draft_slot()  # a new design must not overwrite the old slot
    slot = state.draft_slot_name() if pending is None else pending.slot
    return {
        "text": text,
        "slot": slot if text else str(st.session_state.get(_DAMAGED_SLOT, "")),
        "name": draft_display_name(design, current_language()) if text else "",
        "clear": state.last_clearing_token(),
        "take": str(st.session_state.get(_WANTED, "")),
    }


def _cached_draft_text(design: Design) -> str:
    """Return the draft text of a design, serialised again only when the design has changed."""
    source, text, writer = st.session_state.get(_TEXT, (None, "", IncrementalWriter()))
    if source is not design:
        text = design_as_draft_text(design, writer.write)
        st.session_state[_TEXT] = (design, text, writer)
    return str(text)


def _handle_browser_reply(reply: object) -> None:
    """Handle the browser's reply, if it answers a request of this session."""
    if not isinstance(reply, Mapping):
        return
    if connection := reply.get("connection"):
        st.session_state[_CONNECTION] = str(connection)
    requested = _is_reply_to_pending_request(reply)
    if requested or set(reply) == {"works"}:
        st.session_state[_WORKS] = reply.get("works") is not False
    if not requested:
        return
    wanted = str(st.session_state.get(_WANTED, ""))
    text, slot = str(reply.get("text") or ""), str(reply.get("slot") or "")
    if not _SLOT_NAME.fullmatch(slot):
        slot = ""
    st.session_state[_GONE] = bool(wanted) and not text
    if text and (wanted or is_blank_design(state.design())):
        on_page = _parse_identities(reply.get("identities"))
        _open_draft(read(text), slot, on_page, by_hand=bool(wanted))
    # last, so that the browser is asked again if this run is interrupted earlier
    st.session_state[_REQUEST] = st.session_state[_WANTED] = ""


def _is_reply_to_pending_request(reply: Mapping[object, object]) -> bool:
    request, wanted = st.session_state.get(_REQUEST), st.session_state.get(_WANTED)
    if request:
        return reply.get("ask") == request or reply.get("wake") is True
    return bool(wanted) and reply.get("take") == wanted


def _parse_identities(rows: object) -> identities.Identities:
    """Return the identities that the page was last sent, or none unless they are all distinct."""
    if not isinstance(rows, list) or any(not isinstance(x, list) or len(x) != 3 for x in rows):
        return {}
    parsed = {(str(kind), str(name)): str(identity) for kind, name, identity in rows}
    distinct = {(kind, identity) for (kind, _), identity in parsed.items()}
    return parsed if len(distinct) == len(parsed) else {}


def _open_draft(draft: Draft, slot: str, on_page: identities.Identities, *, by_hand: bool) -> None:
    """Open the design of a draft, or keep its pasted rows for the import.

    A draft with problems is reported, and stays unchanged in its slot.
    """
    _dismiss_damaged_draft_notice()
    if draft.pasted:
        st.session_state[_PASTED] = (draft.pasted, slot)
        return
    fits = not draft.problems
    if draft.design is not None:
        own_slot = slot if slot and fits else secrets.token_hex(8)
        if by_hand:
            state.switch_to_design(draft.design, own_slot)
        else:
            state.restore_design_from_draft(draft.design, own_slot, on_page)
        if draft.notices:
            remember_problems(Loaded(draft.design, (), draft.notices))
    if draft.design is None or not fits:
        st.session_state[_DAMAGED] = draft
    if draft.design is None:
        st.session_state[_DAMAGED_SLOT] = slot


def _dismiss_damaged_draft_notice() -> None:
    st.session_state.pop(_DAMAGED, None)
    st.session_state.pop(_DAMAGED_SLOT, None)


def _request_draft_from_browser(slot: str, menu: str) -> None:
    close_popover(menu)
    st.session_state[_WANTED] = slot
    st.session_state.pop(_LIST, None)


def _remember_drafts_listed_by_browser() -> None:
    reply = st.session_state[_LISTED].found
    if isinstance(reply, Mapping) and reply.get("list") == st.session_state.get(_LIST):
        st.session_state[_OTHERS] = tuple(_parse_draft_list(reply.get("others")))


def _parse_draft_list(drafts: object) -> list[tuple[str, str, str]]:
    """Return the slot, name and time of each draft that the browser lists."""
    if not isinstance(drafts, Sequence) or isinstance(drafts, str):
        return []
    others = [entry for entry in drafts if isinstance(entry, Mapping)]
    fields = [
        [str(entry.get(key, ""))[:200] for key in ("slot", "name", "when")] for entry in others
    ]
    return [(slot, name, when) for slot, name, when in fields if _SLOT_NAME.fullmatch(slot)]
