"""Recognises a machine by the values of a row, where no heading says what they are."""

from __future__ import annotations

import re
from collections.abc import Sequence

from facts.inventory.cells.guest_systems import guest_system
from facts.inventory.tables import Cell
from facts.scalars import MAX_NAME_LENGTH
from facts.visible_text import normalise_for_comparison

_MAX_PROCESSORS, _MAX_MEMORY_GB, _MB_STEP = 128, 1024, 256
_COUNT = re.compile(r"(\d{1,3})(\.0)? ?(v?cpus?|cores?|コア)?")
_AMOUNT = re.compile(r"(\d[\d,]{0,14}(?:\.\d+)?) ?([mgt]i?b?)?")
_SERVER_NAME = re.compile(
    r"(?!v(er)?\.?\d|rev\.?\d|fy\d|q\d)[a-z][a-z_.-]*[\d_-][a-z\d_.-]*|.+(サーバー?|server) ?#?\d*"
)


def is_processor_count(text: str) -> bool:
    """Return whether a text is a number of processors that a virtual machine may have."""
    count = _COUNT.fullmatch(normalise_for_comparison(text))
    return count is not None and 0 < int(count[1]) <= _MAX_PROCESSORS


def is_like_server_name(text: str) -> bool:
    """Return whether a text is formed like the name of a server, such as APP01 or DBサーバー."""
    return _SERVER_NAME.fullmatch(normalise_for_comparison(text)) is not None


def name_of_apparent_machine(cells: Sequence[Cell], *, any_name: bool = False) -> str:
    """Return the name in a row that also has a likely number of processors and size of memory.

    Unless ``any_name`` is set, the name must be like a server's, or the row must name a guest
    operating system. Return an empty text for any other row.
    """
    filled = [str(cell).strip()[:MAX_NAME_LENGTH] for cell in cells if cell != ""]
    if len(filled) < 3:
        return ""
    texts = [*map(normalise_for_comparison, filled)]
    if not _has_processors_and_memory(texts):
        return ""
    words = [at for at, text in enumerate(texts) if re.match(r"\W*[^\W\d]", text)]
    systems = {at for at in words if " " in texts[at] and guest_system(filled[at]) != "other"}
    systems = {at for at in systems if guest_system(filled[at])}
    names = [at for at in words if at not in systems]
    servers = [at for at in names if is_like_server_name(texts[at])]
    chosen = servers or (names if any_name or systems else [])
    return filled[chosen[0]] if chosen else ""


def _has_processors_and_memory(texts: Sequence[str]) -> bool:
    """Return whether one cell may be a number of processors, and another a size of memory."""
    counts = {at for at, text in enumerate(texts) if is_processor_count(text)}
    memories = {at for at, text in enumerate(texts) if _is_memory_size(text)}
    return bool(counts and memories) and len(counts | memories) > 1


def _is_memory_size(text: str) -> bool:
    amount = _AMOUNT.fullmatch(text)
    if amount is None:
        return False
    size = float(amount[1].replace(",", ""))
    is_usual = size in (0.5, 1, 1.5, 3) or size % (2 if size <= _MAX_MEMORY_GB else _MB_STEP) == 0
    return size > 0 and (is_usual or bool(amount[2]))
