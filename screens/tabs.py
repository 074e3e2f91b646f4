"""The screens of an advice, side by side as tabs."""

from __future__ import annotations

import streamlit as st

from screens import downloads as hand_over
from screens import drawings
from screens.results import decisions as advice
from screens.results import failures, first_screen, next_steps
from screens.results import findings_and_tasks as notes
from screens.session import open_tab
from screens.streamlit_support.language import say
from screens.versions import tab as versions
from screens.workloads import tab as workloads

_SCREENS = {
    "failures": failures,
    "advice": advice,
    "workloads": workloads,
    "notes": notes,
    "drawings": drawings,
    "hand-over": hand_over,
    "versions": versions,
}


def show() -> next_steps.Later | None:
    """The screens; only the open one is worked out.

    Returns what the first one has to fill in when all else is there.
    """
    labels = {name: say(f"tab.{name}") for name in (open_tab.FIRST, *_SCREENS)}
    key = open_tab.key()
    if key not in st.session_state:
        st.session_state[key] = labels[open_tab.name()]
    tabs = st.tabs(list(labels.values()), key=key, on_change="rerun")
    later = None
    for name, tab in zip(labels, tabs, strict=True):
        if tab.open:
            open_tab.keep(name)
            with tab:
                if name == open_tab.FIRST:
                    later = first_screen.show()
                else:
                    _SCREENS[name].show()
    return later
