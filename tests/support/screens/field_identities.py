"""What the browser knows a field by. If that changes, the field is rebuilt and loses its text."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from streamlit.testing.v1 import AppTest
from streamlit.testing.v1.element_tree import Block

_FIELDS = ("text_input", "text_area", "selectbox", "multiselect")


def field_identities(at: AppTest) -> dict[str, tuple[object, ...]]:
    """Return by key the id of each field, after the id or else the position of each container."""
    return dict((*_fields_in(at.main, ("main",)), *_fields_in(at.sidebar, ("sidebar",))))


def _fields_in(block: Any, path: tuple[object, ...]) -> Iterator[tuple[str, tuple[object, ...]]]:
    for position, child in block.children.items():
        if isinstance(child, Block):
            yield from _fields_in(child, (*path, getattr(child.proto, "id", "") or position))
        elif child.type in _FIELDS:
            yield child.key, (*path, child.id)
