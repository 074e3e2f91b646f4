"""Our Markdown read by a parser, for documents that are not Markdown."""

from __future__ import annotations

from functools import cache

from markdown_it import MarkdownIt
from markdown_it.token import Token


@cache
def _reader() -> MarkdownIt:
    return MarkdownIt("commonmark").enable("table")


def parsed(text: str) -> list[Token]:
    """The blocks of a document."""
    return _reader().parse(text)


def parsed_line(text: str) -> Token:
    """One line, such as a cell."""
    return _reader().parseInline(text)[0]


def plain(text: str) -> str:
    """What a reader of one line of Markdown sees, without its looks."""
    return "".join(child.content for child in parsed_line(text).children or () if not child.nesting)
