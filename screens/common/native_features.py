"""Messages in place of features whose native library does not load."""

from __future__ import annotations

import streamlit as st

from documents import native
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import ui_text


def require_tables() -> bool:
    """Whether Streamlit can show tables; if not, a message is shown."""
    return _require("native.tables", native.TABLES)


def require_file(verb: str) -> bool:
    """Whether a hand-over file can be written; if not, a message is shown."""
    return _require(f"native.{verb}", native.BY_VERB.get(verb, ()))


def _require(message_key: str, modules: tuple[str, ...]) -> bool:
    reason = native.load_failure(modules)
    if reason:
        st.warning(escaped(ui_text(message_key, reason=reason)))
    return not reason
