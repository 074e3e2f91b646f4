"""Changes to the inside of Streamlit, each made only where it finds what it expects.

They rely on names that Streamlit may change with any release. The advisor works without them too,
less well; so a name that is gone does not stop the start, and the log says what is to be expected.
"""

from __future__ import annotations

import logging
from importlib.metadata import version

from screens.streamlit_support import (
    batch_messages,
    fast_session_state,
    finish_callbacks,
    page_diff,
    tcp_no_delay,
)

_LOGGER = logging.getLogger(__name__)
_ADJUSTMENTS = {
    finish_callbacks: "a click that follows another at once can undo it",
    fast_session_state: "pages with many questions answer more slowly",
    batch_messages: "pages change bit by bit, and more slowly",
    page_diff: "each click sends the whole page, which takes longer",
    tcp_no_delay: "the first page loads more slowly",
}
"""Each with what happens without it."""


def install() -> None:
    """Make every change that this release of Streamlit allows."""
    for adjustment, without in _ADJUSTMENTS.items():
        try:
            adjustment.install()
        except (ImportError, AttributeError):
            _LOGGER.warning(
                "Streamlit %s differs from the release that was tested: %s. "
                "The releases in requirements.txt have no such fault.",
                *(version("streamlit"), without),
            )
