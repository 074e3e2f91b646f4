"""Widgets that show a value stored elsewhere and pass each change to a callback."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

import streamlit as st

from screens.streamlit_support import finish_callbacks

_NOT_ON_SCREEN = object()


def set_widget_value(key: str, value: object) -> None:
    """Set a widget to a value. If it has that value, what is being typed into it stays."""
    shown = st.session_state.get(key, _NOT_ON_SCREEN)
    if shown != value or finish_callbacks.may_be_undelivered(key):
        finish_callbacks.record_value_set(key)
        st.session_state[key] = value


def show_controlled_widget(
    widget: Callable[..., Any],
    label: str,
    key: str,
    value: object,
    on_change: Callable[[Any], None],
    **options: Any,
) -> Any:
    """Show a checkbox or toggle set to ``value``; ``on_change`` gets the new value."""
    st.session_state[key] = value
    return widget(label, key=key, on_change=lambda: on_change(st.session_state[key]), **options)


def show_controlled_choice_widget(
    widget: Callable[..., Any],
    label: str,
    labels: Mapping[Any, str],
    key: str,
    value: object,
    on_change: Callable[[Any], None],
    **options: Any,
) -> Any:
    """Show a list, radio buttons or pills set to ``value``; ``on_change`` gets the new value.

    ``labels`` maps each option to its label.
    """
    options |= {"options": list(labels), "format_func": labels.__getitem__}
    return show_controlled_widget(widget, label, key, value, on_change, **options)


def restore_selection_or_select_first(key: str, offered: Sequence[str]) -> None:
    """Restore a widget's selection if it is still offered, else select the first option.

    Streamlit forgets a widget during a visit to another screen. Call it before the widget is built.
    """
    chosen = st.session_state.get(key, st.session_state.get(f"{key}-kept"))
    st.session_state[key] = st.session_state[f"{key}-kept"] = (
        chosen if chosen in offered else offered[0]
    )
