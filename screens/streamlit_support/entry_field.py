"""The field for everything that is typed: names, numbers, durations and remarks.

It is a text field, because that hands over its text however it is left. Streamlit's select box
discards typed text, and its number field makes 2 of 2.5 and 15 of 1,5.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from typing import Any

import streamlit as st

from facts.problems import Problem
from facts.scalars import ScalarProblem, to_half_width_stripped
from knowledge.text.catalogue import wording_catalogue
from knowledge.text.explanation import problem_text
from screens.streamlit_support import refused_entries
from screens.streamlit_support.controlled import set_widget_value
from screens.streamlit_support.escape_markdown import escaped, shown_name
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.refused_entries import UNSAVED, RefusedEntry

_collected: ContextVar[list[str] | None] = ContextVar("messages", default=None)


def show_entry_field(
    label: str,
    key: str,
    stored: str,
    save: Callable[[str], Problem | None],
    *,
    name: str = "",
    usual: Sequence[str] = (),
    reword: Callable[[Problem], Problem] = lambda problem: problem,
    widget: Callable[..., object] | None = None,
    **options: Any,
) -> None:
    """Show a field with the ``stored`` text, and pass what is entered to ``save``.

    If ``save`` returns a problem or raises ScalarProblem, the text stays in the field, above a
    message that calls the field by its ``name`` or else its label. ``reword`` adapts the problem
    to the current language. ``usual`` entries are offered in a menu.
    """
    name, screen = name or label, refused_entries.screen_being_drawn()
    language = current_language()
    shown = saved = shown_name(stored)

    def take(text: str) -> None:
        nonlocal saved  # a second entry can arrive before the field is drawn again
        try:
            problem = None if text == saved else save(text)
        except ScalarProblem as wrong:
            problem = Problem(wrong.code, 1, 1, wrong.expected, text, nearest=wrong.nearest)
        saved = saved if problem else text
        entry = RefusedEntry(name, text, problem, screen, stored, language) if problem else None
        refused_entries.set_entry(key, entry)

    entry = refused_entries.entry_of(key)
    if entry and entry.language != language:
        entry = replace(entry, language=language, stored=stored)
    # Undo, or another field for the same answer, may have replaced what the entry was to change.
    entry = replace(entry, label=name) if entry and entry.stored == stored else None
    refused_entries.set_entry(key, entry)
    # The text is the default too. A field that the browser builds anew would otherwise be empty,
    # and the next click would report it as cleared.
    options["value"] = entry.text if entry else shown
    set_widget_value(key, options["value"])
    problem = entry.problem if entry and entry.problem != UNSAVED else None
    if problem and widget is None:
        options["icon"] = ":material/error:"  # layout.css makes a red frame of it
    options |= {"key": key, "on_change": lambda: take(st.session_state[key])}
    if usual:
        _show_field_with_menu(label, name, usual, take, options)
    else:
        (widget or st.text_input)(label, **options)
    if problem:
        _show_or_collect(problem_message(name, reword(problem)))
    elif _collected.get() is None:
        st.empty()  # keeps the place of the message


def _show_field_with_menu(
    label: str,
    name: str,
    usual: Sequence[str],
    take: Callable[[str], None],
    options: dict[str, Any],
) -> None:
    key = f"usual\n{options['key']}"
    with st.container(key=f"with-menu\n{options['key']}", gap=None):
        st.text_input(label, **options)
        st.menu_button(
            ui_text("screens.entry.usual", label=name),
            usual,
            key=key,
            type="tertiary",
            on_click=lambda: take(st.session_state[key]),
        )


def show_count_field(label: str, key: str, default: int, most: int, **options: Any) -> None:
    """Show a field for the number of things that a button adds; see ``entered_count``."""
    kept = f"count\n{key}"

    def save(text: str) -> None:
        counts = {str(count): count for count in range(1, most + 1)}
        if to_half_width_stripped(text) not in counts:
            raise ScalarProblem("count", f"1 - {most}")
        st.session_state[kept] = counts[to_half_width_stripped(text)]

    st.session_state[kept] = min(st.session_state.get(kept, default), most)
    show_entry_field(label, key, str(st.session_state[kept]), save, **options)


def entered_count(key: str) -> int | None:
    """Return the number in a count field, or None if its entry was refused."""
    return None if refused_entries.entry_of(key) else int(st.session_state[f"count\n{key}"])


@contextmanager
def messages_below() -> Iterator[None]:
    """Show the messages of fields that stand side by side below all of them, at full width."""
    messages: list[str] = []
    token = _collected.set(messages)
    try:
        yield
    finally:
        _collected.reset(token)
    if messages:
        st.error("\n\n".join(messages))
    else:
        st.empty()  # keeps the place: the browser rebuilds every widget that moves


def _show_or_collect(message: str) -> None:
    if (messages := _collected.get()) is None:
        st.error(message)
    else:
        messages.append(message)


def problem_message(name: str, problem: Problem) -> str:
    """Return why an entry is refused. Some of the design file's messages name its keys."""
    key = f"screens.entry.problem.{problem.code}"
    if key in wording_catalogue():
        text = ui_text(key, expected=problem.expected, found=problem.found)
    else:
        text = problem_text(
            replace(problem, path=ui_text("screens.entry.unusable")), current_language()
        )
    return f"**{name}**  \n{escaped(text)}"
