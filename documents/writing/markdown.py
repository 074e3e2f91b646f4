"""Markdown building blocks, and escaping that keeps users' text literal."""

from __future__ import annotations

import html
import re
from collections.abc import Collection, Iterable, Sequence
from textwrap import indent
from typing import Literal
from urllib.parse import quote

from facts import visible_text
from facts.made_up_names import MadeUpName, with_typed_part_changed

_BREAKS = re.compile(r"[ \t\n\r\f\v\x1c-\x1f\x85\u2028\u2029]+")
_MARKUP = re.compile(r"[\\`*_\[\]|~$#!{}]")
_IN_ADDRESS = "/:?#@!$&'*+,;=%~-._"
_ESCAPED = r"\\\g<0>"
_BARE_BAR = re.compile(r"(?<!\\)\|")
_LEADING = re.compile(r"[-+=:]|\d+(?=[.)](?:\s|$))")
_ADDRESS = re.compile(r":(?=/)|(?<=/)/|(?<=\w)\.(?=[^\W\d_])|@")
"""Matches the parts of web and mail addresses that Markdown viewers would turn into links."""


def visible_single_line(text: str) -> str:
    """Return the text on one line, with invisible and direction characters spelt out.

    Line breaks, tabs and runs of spaces become one space.
    """
    if isinstance(text, MadeUpName):
        return with_typed_part_changed(text, visible_single_line)
    return visible_text.spell_out_invisible_characters(_BREAKS.sub(" ", text).strip())


def escape(text: str) -> str:
    """Return Markdown that shows exactly this untrusted text, at any position in a line."""
    if isinstance(text, MadeUpName):
        # Our words have no markup, and the sentence or table that takes them translates them.
        return with_typed_part_changed(text, escape)
    return _escape_html_and_line_start(
        _ADDRESS.sub(_ESCAPED, _MARKUP.sub(_ESCAPED, visible_single_line(text)))
    )


def _escape_html_and_line_start(shown: str) -> str:
    start = _LEADING.match(shown)
    if start:
        cut = start.end() if start[0].isdigit() else 0
        shown = f"{shown[:cut]}\\{shown[cut:]}"
    return html.escape(shown, quote=False)


def prose(text: str) -> str:
    """Return our own text as Markdown. It is like ``escape``, but text in backticks stays code."""
    parts = visible_single_line(text).split("`")
    if len(parts) % 2 == 0:
        return escape(text)
    return "".join(
        f"`{part}`" if position % 2 else _escape_keeping_outer_spaces(part)
        for position, part in enumerate(parts)
    )


def _escape_keeping_outer_spaces(part: str) -> str:
    # visible() trims, which would glue a word to the code beside it. Addresses are not escaped:
    # in our own text, anything that looks like one is either harmless or meant to be a link.
    before = " " if part.startswith(" ") else ""
    after = " " if part.endswith(" ") and part.strip() else ""
    markup_escaped = _MARKUP.sub(_ESCAPED, visible_single_line(part))
    return f"{before}{_escape_html_and_line_start(markup_escaped)}{after}"


class Heading(str):
    """The Markdown of a heading, which also stores its level."""

    level: int


def heading(level: int, text: str) -> str:
    """Return a Markdown heading. ``text`` must be Markdown already."""
    block = Heading(f"{'#' * level} {text}")
    block.level = level
    return block


def bullets(lines: Iterable[str], mark: str = "-") -> str:
    """Return a Markdown list. Each entry must be one line of Markdown already."""
    return "\n".join(f"{mark} {line}" for line in lines)


def numbered(steps: Iterable[str]) -> str:
    """Return a numbered Markdown list whose entries may have several blocks."""
    return "\n".join(
        f"{number}. {indent(step, ' ' * len(f'{number}. ')).lstrip()}"
        for number, step in enumerate(steps, 1)
    )


class Caption(str):
    """The line that names the table below it or the figure above it."""

    __slots__ = ()


Tone = Literal["good", "recovers", "caution", "bad", "neutral"]
"""What a status means; formats with colour show it green, blue, amber, red or grey."""


class MarkdownStatus(str):
    """A table cell that begins with a status word. Joining text to it gives a plain string."""

    tone: Tone
    word: str
    rest: str


def status_cell(tone: Tone, word: str, rest: str = "") -> MarkdownStatus:
    """Return a table cell with a bold status ``word`` and its tone.

    ``rest`` follows the word directly, so it must bring its own separator.
    """
    cell = MarkdownStatus(f"**{word}**{rest}")
    cell.tone, cell.word, cell.rest = tone, word, rest
    return cell


class MarkdownTable(str):
    """The Markdown of a table, which also stores its cells for other formats.

    The first row holds the column headings.
    """

    rows: Sequence[Sequence[str]]
    numeric: Collection[int]


def table(head: Sequence[str], rows: Iterable[Sequence[str]], numeric: Collection[int] = ()) -> str:
    """Return a Markdown table. The cells must be Markdown already.

    Vertical bars in code are escaped here, because only tables need that. The columns at the
    positions ``numeric`` are aligned right.
    """
    body = list(rows)
    lines = [head, ["---:" if index in numeric else "---" for index in range(len(head))], *body]
    cells = ((_BARE_BAR.sub(_ESCAPED, cell) for cell in line) for line in lines)
    block = MarkdownTable("\n".join("| " + " | ".join(line) + " |" for line in cells))
    block.rows, block.numeric = [head, *body], numeric
    return block


def link(text: str, address: str) -> str:
    """Return a Markdown link. ``text`` must be Markdown already; the address is URL-quoted."""
    return f"[{text}]({quote(address, safe=_IN_ADDRESS)})"


class MarkdownFigure(str):
    """The Markdown of a picture, which also stores its address."""

    address: str


class Reference(str):
    """A label that stands for an address, which ``reference_definition`` gives elsewhere."""

    __slots__ = ()


def reference_definition(label: str, address: str) -> str:
    """Return the invisible Markdown line that gives a ``Reference`` its address."""
    return f"[{label}]: {address}"


def image(text: str, address: str) -> str:
    """Return a Markdown picture for a relative address or a ``Reference``.

    ``text`` must be Markdown already.
    """
    target = f"[{text}][{address}]" if isinstance(address, Reference) else link(text, address)
    block = MarkdownFigure(f"!{target}")
    block.address = address
    return block


def join_blocks(blocks: Iterable[str]) -> str:
    """Join Markdown blocks into one text, with blank lines between them.

    Empty ones are left out.
    """
    return "\n\n".join(block for block in blocks if block) + "\n"
