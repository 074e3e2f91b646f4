"""What the user has typed and the design does not hold.

Until such an entry is corrected or discarded, no other screen opens (``open_tab``) and nothing is
downloaded (``download``). If its field is hidden, as on another page of a table, a refused entry
holds nobody back. It is still listed, and returns with its field, until the user leaves the screen.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace

import streamlit as st

from facts.problems import Problem
from facts.visible_text import excerpt_for_message
from knowledge.text.catalogue import LANGUAGES
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import ui_text

_ENTRIES, _SCREEN, _DRAWN = "refused-entries", "screen-being-drawn", "entries-drawn"
_MAX_LISTED = 3
UNSAVED = Problem("unsaved")
"""The problem of a valid entry that waits for its Save button."""


@dataclass(frozen=True)
class RefusedEntry:
    """A typed text, with the label of its field as Markdown and the screen that has it.

    ``stored`` is what the field showed before, in ``language``. ``forget`` is called when the
    entry is discarded.
    """

    label: str
    text: str
    problem: Problem
    screen: str
    stored: str = ""
    language: str = ""
    forget: Callable[[], object] | None = None
    is_hidden: bool = False


def _entries() -> dict[str, RefusedEntry]:
    entries: dict[str, RefusedEntry] = st.session_state.setdefault(_ENTRIES, {})
    return entries


def _without_language(key: str) -> str:
    """Return what a field's keys in both languages have in common."""
    stem, _, ending = key.rpartition("\n")
    return stem if ending in LANGUAGES else key


def entry_of(key: str) -> RefusedEntry | None:
    """Return the refused entry of the field with this key, if it has one."""
    return _entries().get(_without_language(key))


def set_entry(key: str, entry: RefusedEntry | None) -> None:
    """Record the refused entry of a field, or that it has none."""
    if entry is None:
        _entries().pop(_without_language(key), None)
    else:
        _entries()[_without_language(key)] = replace(entry, is_hidden=False)
        st.session_state.setdefault(_DRAWN, set()).add(_without_language(key))


def screen_to_draw(requested: str) -> str:
    """Return the requested screen, unless a refused entry keeps the user on another one."""
    screens = [entry.screen for entry in _entries().values() if not entry.is_hidden]
    st.session_state[_SCREEN] = screens[0] if screens and requested not in screens else requested
    st.session_state[_DRAWN] = set()
    for key, entry in list(_entries().items()):
        if entry.is_hidden and entry.screen != screen_being_drawn():
            del _entries()[key]
    return screen_being_drawn()


def screen_being_drawn() -> str:
    """Return the screen of this run. An entry can arrive after the next one was requested."""
    return str(st.session_state.get(_SCREEN, ""))


def exist(prefix: str = "") -> bool:
    """Return whether an entry is refused, in any shown field or one with this key prefix."""
    return any(key.startswith(prefix) and not entry.is_hidden for key, entry in _entries().items())


def discard(prefix: str = "") -> None:
    """Discard the refused entries of all fields, or of those whose keys have this prefix."""
    for key in [key for key in _entries() if key.startswith(prefix)]:
        if forget := _entries().pop(key).forget:
            forget()


def show_notice_if_any() -> None:
    """Say which entries the design lacks, and offer to discard them. Call it after all fields."""
    for key, entry in _entries().items():
        if key not in st.session_state.get(_DRAWN, ()) and entry.problem != UNSAVED:
            _entries()[key] = replace(entry, is_hidden=True)
    entries = [entry for entry in _entries().values() if not entry.is_hidden]
    entries = entries or list(_entries().values())
    if not entries:
        st.empty()
        return
    named = [
        ui_text(
            "screens.entry.named", label=entry.label, text=escaped(excerpt_for_message(entry.text))
        )
        if entry.text
        else entry.label
        for entry in entries[:_MAX_LISTED]
    ]
    if len(entries) > _MAX_LISTED:
        named.append("…")
    kind = "unsaved" if all(entry.problem == UNSAVED for entry in entries) else "refused"
    if entries[0].is_hidden:
        kind = "hidden"
    with st.container(key=f"entries-{kind}", horizontal=True, vertical_alignment="center"):
        st.markdown(f"**{ui_text(f'screens.entry.{kind}')}**  \n{' / '.join(named)}")
        st.button(ui_text("screens.entry.discard"), key="discard-entries", on_click=discard)
