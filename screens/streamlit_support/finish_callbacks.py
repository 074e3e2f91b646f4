"""The only patch of Streamlit's internals: a click cannot interrupt a running callback.

When the next click arrives, Streamlit stops the run at the next access to the session state, even
inside a callback. The edit is then lost although the page shows it. This happens when a callback is
slow, such as renaming a site of a large design. `runner.fastReruns` is off, so runs never overlap
(.streamlit/config.toml); for the rest there is no setting. tests/browser/test_nothing_is_lost.py
shows when the patch stops working or being needed.

An interrupted run may also have set a field without the browser receiving it. The field is then
empty, and the next click reports it as cleared. So the following run sets that field again
(``may_be_undelivered``). It sets no other, which would overwrite an entry that is on its way.
"""

from __future__ import annotations

import logging
from importlib.metadata import version
from typing import Any

import streamlit as st

_UNDELIVERED = "fields-set-by-unfinished-runs"


def install_uninterruptible_callbacks_patch() -> None:
    """Patch Streamlit, or log a warning if this release lacks what the patch needs."""
    try:
        _patch_script_runner()
    except (ImportError, AttributeError):
        logging.getLogger(__name__).warning(
            "Streamlit %s differs from the release that was tested: a click that follows another "
            "at once can undo it. The release in requirements.txt has no such fault.",
            version("streamlit"),
        )


def _patch_script_runner() -> None:
    from streamlit.runtime.scriptrunner.script_runner import ScriptRunner
    from streamlit.runtime.scriptrunner_utils.script_run_context import RunLocation, ThreadState

    runner: Any = ScriptRunner
    interrupt = runner._maybe_handle_execution_control_request
    callback, state = RunLocation.CALLBACK, ThreadState.get

    def interrupt_outside_callbacks(running: ScriptRunner) -> None:
        try:
            location = state().run_location
        except RuntimeError:  # no run of the script in this thread
            location = None
        if location is not callback:
            interrupt(running)

    runner._maybe_handle_execution_control_request = interrupt_outside_callbacks


def record_value_set(key: str) -> None:
    """Record that this run sets a field."""
    st.session_state.setdefault(_UNDELIVERED, set()).add(key)


def end() -> None:
    """Record that this run of the page script finished without interruption."""
    st.session_state.pop(_UNDELIVERED, None)


def may_be_undelivered(key: str) -> bool:
    """Return whether a field was set by a run that did not finish."""
    return key in st.session_state.get(_UNDELIVERED, ())
