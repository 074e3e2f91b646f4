"""Small marks that all pages share: status pills, tags, chips, crosses and copy arrows."""

from __future__ import annotations

from collections.abc import Sequence

from diagrams import icons
from diagrams.canvas import (
    AMBER,
    BLUE,
    EDGE,
    GREEN,
    GREY,
    INK,
    LANE,
    MUTED,
    PINK,
    RAIL,
    RED,
    SIZE,
    STEEL,
    WHITE,
    Canvas,
    Colours,
    Key,
    Point,
    Rect,
    fitting,
)
from diagrams.measure import width_of
from diagrams.picture.model import OFF, RUNNING, Service, Texts
from diagrams.picture.verdicts import EXEMPT, LOST, MISSED, PLAIN, Verdict
from knowledge.estate.assessment.model import Status
from knowledge.estate.blueprint.parts import Ownership

PILL_HEIGHT, MARK_WIDTH = 28, 32
COPIED = (PINK, "copy")
LOOKS: dict[str, tuple[Colours, str]] = {
    "database": (BLUE, "database"),
    "mail": (BLUE, "mail"),
    "directory": (BLUE, "directory"),
    "servers": (BLUE, "pair"),
    "nlb": (GREEN, "balancer"),
    "balanced": (GREEN, "balancer"),
    "guest-cluster": (AMBER, "pair"),
    "restart": (GREY, "restart"),
    "unprotected": (GREY, "machine"),
}
"""Colours and glyph of a band, by the kind of its service."""
_TAGS = {Ownership.OWNED: (INK, LANE), Ownership.NEW: AMBER, Ownership.UNKNOWN: (MUTED, WHITE)}


def look(services: Sequence[Service], *, copied: bool) -> tuple[Colours, str]:
    """Groups of one kind keep their look; other machines look copied, or else grey."""
    kinds = {service.kind for service in services}
    if len(kinds) == 1 and services[0].is_group:
        return LOOKS[services[0].kind]
    if kinds and not copied and all(service.is_group for service in services):
        return LOOKS["servers"]
    return COPIED if copied else LOOKS["unprotected" if kinds == {"unprotected"} else "restart"]


def status_mark(canvas: Canvas, x: float, y: float, mark: str, *, on_red: bool = False) -> None:
    """A tick, an exclamation mark, a dash, a cross, or an empty ring for what is open."""
    if mark == Status.MET:
        canvas.disc((x, y), 22, GREEN[0])
        canvas.line([(x - 6, y), (x - 2, y + 5), (x + 6, y - 5)], WHITE, 3)
    elif mark in MISSED:
        ink, fill = (RED, WHITE) if on_red else (WHITE, RED)
        canvas.disc((x, y), 22, fill)
        canvas.line([(x, y - 7), (x, y + 2)], ink, 4)
        canvas.disc((x, y + 6), 4.5, ink)
    elif mark == LOST:
        icons.cross(canvas, x, y, 6)
    else:
        canvas.disc((x, y), 20, WHITE, MUTED)
        if mark == EXEMPT:
            canvas.line([(x - 5, y), (x + 5, y)], MUTED, 3)


def _pill_words(verdict: Verdict, room: float) -> tuple[str, str, float]:
    """The requirement is kept as long as possible; last comes the mark alone."""
    margins = 22 + 22 * (verdict.mark != PLAIN)
    for required in (*verdict.required, ""):
        tail = width_of(required, SIZE) + 12 * bool(required)
        if achieved := fitting(verdict.achieved, room - margins - tail, bold=True):
            return achieved, required, margins + tail + width_of(achieved, SIZE, bold=True)
    return "", "", MARK_WIDTH * (verdict.mark != PLAIN)


def pill_width(verdict: Verdict, room: float) -> float:
    """How wide a pill becomes within some room."""
    return _pill_words(verdict, room)[2]


def names_limit(verdict: Verdict, room: float) -> bool:
    """Whether a pill has room to say in full that its second figure is the requirement."""
    return _pill_words(verdict, room)[1] in verdict.required[:1]


def least_pill_width(verdict: Verdict) -> float:
    """The room in which a pill still has words."""
    return 45 + min(width_of(form, SIZE, bold=True) for form in verdict.achieved)


def pill(canvas: Canvas, verdict: Verdict, right: Point, room: float, name: str = "") -> float:
    """Achieved against required, ending at a point; returns its width."""
    achieved, required, width = _pill_words(verdict, room)
    if not width:
        return 0
    rect = Rect(right[0] - width, right[1] - PILL_HEIGHT / 2, width, PILL_HEIGHT)
    missed, left = verdict.mark in MISSED, rect.left + 11
    with canvas.part("status", f"{verdict.mark} {name}".strip()):
        canvas.box(rect, RED if missed else WHITE, RED if missed else EDGE, 1.5)
        if verdict.mark != PLAIN:
            status_mark(canvas, rect.left + 16, right[1], verdict.mark, on_red=missed)
            left += 22
        ink, plain = (WHITE, WHITE) if missed else (RED if verdict.mark == LOST else INK, MUTED)
        room = rect.right - left
        canvas.text(
            (left, right[1]), room, achieved, ink, bold=True, tail=required, tail_colour=plain
        )
    return width


def tag_width(words: Texts, room: float) -> float:
    """How wide a tag becomes within some room; 0 if it has none."""
    shown = fitting(words, room - 16)
    return width_of(shown, SIZE) + 16 if shown else 0


def tag(canvas: Canvas, left: Point, room: float, words: Texts, state: Ownership) -> float:
    """A square tag that says whether equipment is owned or new; returns its width."""
    if width := tag_width(words, room):
        ink, fill = _TAGS[state]
        with canvas.part("tag", state):
            canvas.box(Rect(left[0], left[1] - 13, width, 26), fill, STEEL, 1, "box")
            canvas.text((left[0] + width / 2, left[1]), width - 15, words, ink, align="centre")
    return width


def chip(
    canvas: Canvas, rect: Rect, label: Texts, ink: str, state: str, *, lost: bool = False
) -> Key:
    """Machines that run, stand by, are off or are lost."""
    ink, filled = RED if lost else ink, state == RUNNING and not lost
    key = canvas.box(rect, ink if filled else WHITE, ink, dashed=state == OFF or lost)
    crossed = lost and fitting(label, rect.width - 32) == fitting(label, rect.width - 10)
    at = (rect.centre[0] + 10 * crossed, rect.centre[1])
    room = rect.width - (32 if crossed else 10)
    canvas.text(at, room, label, WHITE if filled else ink, align="centre", on=key)
    if crossed:
        icons.cross(canvas, rect.left + 15, rect.centre[1], 5)
    return key


def cross(canvas: Canvas, x: float, y: float, radius: float, name: str = "") -> None:
    """The mark of what has failed, as a part of its own."""
    with canvas.part("cross", name):
        icons.cross(canvas, x, y, radius)


def copy_arrow(
    canvas: Canvas,
    way: tuple[Point, Point],
    ends: tuple[Key, Key],
    words: tuple[Texts, Texts],
    ink: str,
    *,
    solid: bool,
    mutual: bool = False,
    lane: Rect | None = None,
) -> None:
    """A level arrow with its method above and its interval below, within a ``lane`` if given."""
    (start, y), (end, _) = way
    middle, room = (start + end) / 2, abs(end - start) - 12
    if lane:
        middle, room = lane.centre[0], lane.width - 14
    key = canvas.line(way, ink, 6 if ink == INK else 4, 1.4, 0 if solid else 13, ends=ends)
    if mutual:
        canvas.line(
            [(start + (24 if start < end else -24), y), (start, y)],
            ink,
            4,
            1.4,
            ends=(RAIL, ends[0]),
        )
    canvas.text((middle, y - 17), room, words[0], ink, bold=True, align="centre", on=key)
    canvas.text((middle, y + 16), room, words[1], ink, align="centre", on=key)


def two_lines(canvas: Canvas, at: Point, room: float, name: Texts, note: Texts) -> None:
    """A name in bold above a note."""
    canvas.text((at[0], at[1] - 13 * any(note)), room, name, bold=True)
    canvas.text((at[0], at[1] + 13), room, note, MUTED)
