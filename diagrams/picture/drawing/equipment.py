"""What stands below the bands of a card: its storage, its notes and what its loss means."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from diagrams import icons
from diagrams.canvas import (
    AMBER,
    CLEAR,
    EDGE,
    GREEN,
    GREY,
    MUTED,
    NAVY,
    PALE,
    PATHS,
    PINK,
    RAIL,
    STEEL,
    WHITE,
    Canvas,
    Key,
    Rect,
)
from diagrams.measure import width_of
from diagrams.picture.content.model import NEEDS_SITE, Card, Note, Storage
from diagrams.picture.content.notes import HOST_WITNESS, HOSTS, SHARED_ARRAY
from diagrams.picture.content.words import Words
from diagrams.picture.drawing import marks
from diagrams.picture.layout.frames import (
    LOCAL_DISKS,
    OVERLEAF,
    RAILS,
    STORAGE,
    STORAGE_BOX,
    Lane,
    loss_lines,
    notes_shown,
    tag_width,
)
from diagrams.picture.layout.page import PlacedCard
from diagrams.picture.layout.slots import ICON, LEFT, LINE, PADDING, SMALL, fitted
from knowledge.estate.blueprint.parts import PartKind

_OF_STORAGE = ("storage", "disk", "site")
"""The failures that cross out the storage of a card."""


def draw_equipment(canvas: Canvas, card: Card, placed: PlacedCard, words: Words) -> None:
    """Draw the foot of the card of a cluster."""
    frame = placed.frame
    if frame.joins_storage:
        _rails_to_the_left(canvas, card, placed)
    elif not frame.short:
        _storage(canvas, card, placed)
    notes = notes_shown(card, words, short=frame.short, partial=frame.partial)
    for note, spot in zip(notes, frame.spots, strict=True):
        y = (
            placed.rect.top + frame.head - 53
            if spot.down is None
            else placed.floor + spot.down + LINE / 2 + 1
        )
        if spot.is_box:
            with canvas.part("guest-array", card.key, key=(note.parts[0], card.key)):
                canvas.box(
                    Rect(spot.left - 6, y - 18, spot.room + 12, 36), WHITE, AMBER[0], form="box"
                )
        _note(canvas, note, spot.left, y, spot.room)
        has_failed = card.damage.pool_is_offline or card.damage.failure in _OF_STORAGE
        if note.is_lost or (has_failed and note.kind == STORAGE):
            marks.cross(canvas, spot.left + 13, y, 10, note.kind)
    if card.loss_heading:
        _loss(canvas, card, placed, words)


def draw_guest_cables(
    canvas: Canvas, card: Card, placed: PlacedCard, disks: Mapping[str, Rect], words: Words
) -> None:
    """Join the shared ``disks`` of guest clusters, by workload, to the guests' own array."""
    frame = placed.frame
    notes = notes_shown(card, words, short=frame.short, partial=frame.partial)
    x = frame.column.right - PADDING - 2
    for note, spot in zip(notes, frame.spots, strict=True):
        if not spot.is_box:
            continue
        users = (name for part in note.parts for name in part.workloads)
        for disk in dict.fromkeys(disks[name] for name in users if name in disks):
            y, array = disk.centre[1], placed.floor + (spot.down or 0) - 4
            ends = disk, (note.parts[0], card.key)
            with canvas.part("guest-cable", card.key):
                canvas.line([(disk.right, y), (x, y), (x, array)], AMBER[0], 2.5, ends=ends)


def _rails_to_the_left(canvas: Canvas, card: Card, placed: PlacedCard) -> None:
    """Draw the paths of a cluster to the array that stands on the left card."""
    (storage,), floor = card.storage, placed.floor
    start = LEFT.lanes + LEFT.lanes_width / 2
    for path in range(storage.paths):
        rail, shift = floor + 7 + 8 * path, 14 * path - 7
        drops = [lane.centre + shift for lane in placed.frame.lanes]
        with canvas.part("storage-path"):
            points = (start + shift, rail), (max(drops), rail)
            canvas.line(points, PATHS[path], 2.5, ends=(RAIL, RAIL))
            for drop in drops:
                canvas.line([(drop, floor), (drop, rail)], PATHS[path], 2.5, ends=(RAIL, RAIL))


def _local_disks(canvas: Canvas, card: Card, lanes: Sequence[Lane], floor: float) -> None:
    """Draw disks in the lane of each host, with nothing that joins them."""
    damage, y = card.damage, floor + LOCAL_DISKS / 2
    for lane in lanes:
        with canvas.part("local-disks", card.key):
            for across in (-12, 12):
                canvas.shape((lane.centre + across, y), (20, 26), PALE, NAVY, 2, "cylinder")
        has_failed = damage.failure == "disk" and lane.hosts.start == 0
        if has_failed or (damage.failure != "host" and damage.lost.issuperset(lane.hosts)):
            marks.cross(canvas, lane.centre, y, 11, STORAGE)


def _local_label(canvas: Canvas, storage: Storage, rect: Rect, key: Key) -> None:
    x = rect.centre[0]
    with canvas.part(STORAGE, key=key):
        canvas.box(rect, CLEAR)
        canvas.text(
            (x, rect.top + 30), rect.width, storage.title, size=SMALL, bold=True, align="centre"
        )
        canvas.text((x, rect.top + 53), rect.width, storage.size, MUTED, size=SMALL, align="centre")


def _storage(canvas: Canvas, card: Card, placed: PlacedCard) -> None:
    frame, top = placed.frame, placed.floor + RAILS
    rects = [Rect(left, top, width, frame.storage_height) for left, width in frame.storage_boxes]
    for building, (storage, rect) in enumerate(zip(card.storage, rects, strict=False)):
        lanes = [
            lane for lane in frame.lanes if len(card.storage) == 1 or lane.building == building
        ]
        key = STORAGE, card.key, building
        if storage.is_local:
            _local_label(canvas, storage, rect, key)
            _local_disks(canvas, card, lanes, placed.floor)
            continue
        _storage_paths(canvas, storage, lanes, rect, key)
        _storage_box(canvas, storage, rect, key)
        is_lost = all(card.damage.lost.issuperset(lane.hosts) for lane in lanes)
        has_failed = building == 0 and card.damage.failure in _OF_STORAGE
        if has_failed or card.damage.pool_is_offline or (is_lost and card.damage.failure != "host"):
            x = rect.left + 32 if rect.width >= STORAGE_BOX else rect.right - 14
            marks.cross(canvas, x, rect.centre[1], 13, STORAGE)
    if mirror := card.mirror:
        y, both = rects[0].centre[1], mirror.synchronous
        way = (rects[0].right, y), (rects[1].left, y)
        ends = (STORAGE, card.key, 0), (STORAGE, card.key, 1)
        with canvas.part("mirror", card.key):
            texts = mirror.method, mirror.mode
            ink, solid = (STEEL, False) if mirror.interrupted else (PINK[0], both)
            marks.copy_arrow(canvas, way, ends, texts, ink, solid=solid, mutual=both)


def _storage_paths(
    canvas: Canvas, storage: Storage, lanes: Sequence[Lane], rect: Rect, key: Key
) -> None:
    """Draw a rail for each path to an array; a plain line joins hosts to their pool."""
    floor = rect.top - RAILS
    for path in range(storage.paths or 1):
        colour = PATHS[path] if storage.paths else EDGE
        rail, shift = floor + 7 + 8 * path, 14 * path - 7 if storage.paths else 0
        drops, x = [lane.centre + shift for lane in lanes], rect.centre[0] + shift
        with canvas.part("storage-path" if storage.paths else "drives"):
            if min(x, *drops) < max(x, *drops):
                points = (min(x, *drops), rail), (max(x, *drops), rail)
                canvas.line(points, colour, 2.5, ends=(RAIL, RAIL))
            for drop in drops:
                canvas.line([(drop, floor), (drop, rail)], colour, 2.5, ends=(RAIL, RAIL))
            canvas.line([(x, rail), (x, rect.top)], colour, 2.5, ends=(RAIL, key))


def _storage_box(canvas: Canvas, storage: Storage, rect: Rect, key: Key) -> None:
    left, y = rect.left + 6, rect.centre[1]
    with canvas.part(STORAGE, key=key):
        canvas.box(rect, WHITE, STEEL, 1.5)
        if rect.width >= STORAGE_BOX:
            if storage.paths:
                icons.small_array(canvas, left + 26, y, 0.9)
            else:
                for across in (14, 38):
                    canvas.shape((left + across, y), (20, 28), PALE, NAVY, 2, "cylinder")
            left += 58
        room = rect.right - left - 2
        at = left, rect.top + (16 if storage.size else 28)
        canvas.text(at, room, storage.title, size=SMALL, bold=True)
        canvas.text((left, rect.top + 40), room, storage.size, MUTED, size=SMALL)
    marks.tag(canvas, left, rect.top + 66, storage.tag)


def _note(canvas: Canvas, note: Note, left: float, y: float, room: float) -> None:
    room -= ICON + tag_width(note.tag)
    names = fitted(note.names, room - width_of(note.heading, SMALL, bold=True) - PADDING)
    with canvas.part("note", note.kind):
        _icon(canvas, left + 13, y, note.kind)
        width = canvas.text((left + ICON, y), room, note.heading, size=SMALL, bold=True, tail=names)
    marks.tag(canvas, left + ICON + width + 8, y, note.tag)


def _icon(canvas: Canvas, x: float, y: float, kind: str) -> None:
    if kind in (PartKind.WITNESS, HOST_WITNESS, PartKind.ARBITER):
        icons.vote(canvas, x, y, 24)
    elif kind in (STORAGE, SHARED_ARRAY, PartKind.ARRAY):
        canvas.shape((x, y), (18, 21), PALE, NAVY, 2, "cylinder")
    elif kind in (
        PartKind.REPLICATION_LICENCE,
        PartKind.REPLICATION_SOFTWARE,
        PartKind.STORAGE_SOFTWARE,
    ):
        icons.licence(canvas, x, y)
    elif kind == PartKind.LOAD_BALANCER:
        icons.glyph(canvas, x, y, "balancer", GREEN)
    elif kind in ("copy", PartKind.BACKUP):
        icons.glyph(canvas, x, y, "copy", GREY)
    elif kind in (OVERLEAF, PartKind.LINE):
        canvas.line([(x - 13, y), (x + 13, y)], STEEL, 2.5, 0.7, two_heads=kind != OVERLEAF)
    elif kind in (HOSTS, *PartKind):
        icons.device(canvas, x, y)
    else:
        marks.mark(canvas, x, y, kind)


def _loss(canvas: Canvas, card: Card, placed: PlacedCard, words: Words) -> None:
    outline, height = placed.rect, placed.frame.loss_height
    rect = Rect(outline.left, outline.bottom - height, outline.width, height)
    left, y = rect.left + PADDING, rect.top + 17
    first, *further = loss_lines(card, placed.frame.column, words)
    with canvas.part("loss", card.key):
        if card.stops_others:
            canvas.box(rect, AMBER[1], AMBER[0])
            marks.mark(canvas, left + 13, y, NEEDS_SITE)
            left += ICON
        else:
            canvas.line([(rect.left, rect.top), (rect.right, rect.top)], EDGE, 1.5)
        room = rect.right - left
        canvas.text((left, y), room, card.loss_heading, size=SMALL, bold=True, tail=first)
        for number, line in enumerate(further, 1):
            canvas.text((left, y + number * LINE), room, line, MUTED, size=SMALL)
