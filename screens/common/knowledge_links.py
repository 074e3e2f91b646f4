"""Links into the Knowledge view, for the Markdown of any screen.

The page's script follows them without loading the page again, so the open design stays.

The address of a record is ``?screen=knowledge/records/ID``.
"""

from __future__ import annotations

from urllib.parse import quote

from knowledge.text.catalogue import LANGUAGE_NAMES
from screens.session.open_tab import RECORDS, knowledge_address
from screens.streamlit_support.language import current_language


def knowledge_link(text: str, part: str, item: str = "") -> str:
    """Return a Markdown link to a part of the view, or to a record, product or method in it."""
    language = quote(LANGUAGE_NAMES[current_language()])  # for a link that is opened in a new tab
    return f"[{text}](?screen={knowledge_address(part, item)}&lang={language})"


def record_link(record: str, text: str = "") -> str:
    """Return a Markdown link to a record. Its text is the record's id unless ``text`` is given."""
    return knowledge_link(text or record, RECORDS, record)
