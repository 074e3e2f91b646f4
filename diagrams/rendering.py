"""Renders DOT text as pictures: in-process with pygraphviz, or else with the program ``dot``."""

from __future__ import annotations

import os
import re
import shutil
import sys
import threading
from contextlib import closing, suppress
from functools import cache
from tempfile import TemporaryFile
from typing import Literal

import graphviz

from diagrams.canvas import FONTS

try:
    import pygraphviz
except (ImportError, OSError):  # no wheel for this system, or one of its DLLs does not load
    pygraphviz = None

Format = Literal["svg", "png"]
_INVISIBLE_MARKUP = re.compile(r"<(?:!--.*?--|title>[^<]*</title|g id=[^>]*|/g)>\n?", re.DOTALL)
_NO_SPACE_TO_KEEP = re.compile(r' xml:space="preserve"(?=[^>]*>[^ <]+(?: [^ <]+)*<)')
_JAPANESE = re.compile("[\u3040-\u30ff\u3400-\u9fff\uff01-\uff9f]")
_LOCK = threading.Lock()
"""Graphviz keeps state of the whole process."""


def available_renderer_name() -> str:
    """Return what draws pictures on this machine: ``pygraphviz``, ``dot`` or ``none``."""
    if pygraphviz is not None:
        return "pygraphviz"
    return "dot" if shutil.which("dot") else "none"


def render(dot: str, format: Format) -> bytes | None:  # noqa: A002 (the word everybody uses)
    """Return the picture of a DOT text, or None if there is no renderer or it fails.

    pygraphviz holds the interpreter lock while it draws, so a DOT text should be one page.
    """
    with _LOCK:
        if available_renderer_name() == "pygraphviz":
            if sys.platform == "linux":
                _load_fonts_quietly()
            return _render_with_pygraphviz(dot, format)
        if available_renderer_name() == "dot":
            return _render_with_dot_program(dot, format)
    return None


def minify_svg(svg: str) -> str:
    """Minify an SVG for an ``img`` element."""
    start = svg.index(">", svg.index("<g "))
    font = f' font-family="{FONTS}"'
    shapes = (
        _INVISIBLE_MARKUP.sub("", svg[start : svg.rindex("</g>")])
        .replace(font, "")
        .replace(">\n", ">")
    )
    shapes = _NO_SPACE_TO_KEEP.sub("", shapes.replace(' text-anchor="start"', ""))
    return f"{svg[svg.index('<svg') : start]}{font}{shapes}</g></svg>"


@cache
def _load_fonts_quietly() -> None:
    """Draw a first text, at which pygraphviz's old Fontconfig warns of the system's newer files.

    It writes to the descriptor, past ``sys.stderr``. All other lines are passed on.
    """
    with suppress(OSError), os.fdopen(os.dup(2), "wb") as stderr, TemporaryFile() as caught:
        os.dup2(caught.fileno(), 2)
        try:
            _render_with_pygraphviz("digraph { a }", "svg")
        finally:
            os.dup2(stderr.fileno(), 2)
        caught.seek(0)
        stderr.writelines(line for line in caught if not line.startswith(b"Fontconfig warning"))


def _render_with_pygraphviz(dot: str, form: str) -> bytes | None:
    try:
        with closing(pygraphviz.AGraph(string=dot)) as graph:  # its own __exit__ frees nothing
            drawn: bytes = graph.draw(format=form, prog="dot")
    except (OSError, ValueError, pygraphviz.DotError):
        return None
    return drawn


def _render_with_dot_program(dot: str, form: str) -> bytes | None:
    try:
        return bytes(graphviz.Source(dot).pipe(format=form))
    except (graphviz.ExecutableNotFound, graphviz.CalledProcessError):
        return None


@cache
def can_render_japanese_in_png() -> bool:
    """Return whether PNG output can show Japanese on this machine.

    The character for "one" is a single stroke, so its picture takes few bytes. Without a font, it
    becomes a box like any other missing character, and its picture is about as large as theirs.
    """
    stroke, missing = (_png_of_repeated_character(character) for character in ("\u4e00", "\u0378"))
    return stroke is not None and missing is not None and len(stroke) * 2 < len(missing)


def has_japanese_that_png_cannot_show(dot: str) -> bool:
    """Whether PNG output would show empty boxes in place of the drawing's Japanese."""
    return bool(_JAPANESE.search(dot)) and not can_render_japanese_in_png()


def _png_of_repeated_character(character: str) -> bytes | None:
    node = f'n [shape=plain fontname="{FONTS}" label="{character * 20}"]'
    return render(f"digraph {{ {node} }}", "png")
