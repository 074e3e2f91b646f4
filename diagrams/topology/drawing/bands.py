"""Draws a band: its icon, names and method on the left, and its VMs in the lanes of the hosts."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from diagrams import icons
from diagrams.canvas import (
    CLEAR,
    EDGE,
    INK,
    MUTED,
    RAIL,
    RED,
    STEEL,
    WHITE,
    Canvas,
    Colours,
    Key,
    Rect,
)
from diagrams.measure import estimated_text_width
from diagrams.table_looks import METHOD_LOOKS, colours_and_icon_of_method
from diagrams.topology.content.model import Band, Card, Chip, VmState
from diagrams.topology.content.words import Words
from diagrams.topology.drawing import marks
from diagrams.topology.layout.frames import Frame, Lane
from diagrams.topology.layout.slots import (
    NAME,
    SMALL,
    band_names_in_one_or_two_lines,
    is_first_name_cut,
    label_text_with_names_that_fit,
)
from knowledge.briefing.display_status import DisplayStatus
from knowledge.estate.assessment.failures.ways import Way

_THREE_LINES, _MARK, _CAPTION = 75, 30, 24


def ink_and_fill_of_band(band: Band) -> Colours:
    """Return the colours of a band, which depend on its method and on whether it is copied."""
    return colours_and_icon_of_method(band.method, is_replicated=band.is_copied)[0]


def bands_folded_alike(ends: Sequence[tuple[Band, Rect, Frame]]) -> list[Band]:
    """Return the bands of the same systems on a page, so that all or none are named by tier.

    The cards differ in width, so each band alone might choose another name.
    """
    foldable = [end for end in ends if end[0].names.by_tier]
    lines = [(_lines_of_names(*end)[0], end[0].names.by_tier) for end in foldable]
    shared = slice(0)
    if lines and all(line in texts for line, texts in lines):
        shared = slice(max(texts.index(line) for line, texts in lines), None)
    return [
        replace(band, names=replace(band.names, by_tier=band.names.by_tier[shared]))
        for band, _, _ in ends
    ]


def _room_for_names(band: Band, frame: Frame) -> float:
    return frame.column.band_text_width - _MARK * len(band.warning_mark_kinds)


def _lines_of_names(band: Band, rect: Rect, frame: Frame) -> list[str]:
    room = _room_for_names(band, frame)
    # In a low band a long name takes the line of the method, which its icon shows too.
    takes_line = not (band.fate or band.only_affected) and is_first_name_cut(band.names, room)
    may_wrap = rect.height >= _THREE_LINES or takes_line
    return band_names_in_one_or_two_lines(band.names, room, may_wrap=may_wrap)


def draw_band(
    canvas: Canvas, band: Band, rect: Rect, card: Card, frame: Frame, words: Words
) -> Rect | None:
    """Draw a band, and return the box of its shared disk if it has one.

    The key of the band's shape is ``rect``.
    """
    ink, fill = ink_and_fill_of_band(band)
    stroke, pen = ink, 1.5
    if band.total.state is VmState.LOST:
        stroke, fill = EDGE, WHITE
    if band.standing in (DisplayStatus.NOT_MET, DisplayStatus.AT_RISK):
        stroke, pen = RED, 3
    column, y = frame.column, rect.centre[1]
    room, lines = _room_for_names(band, frame), _lines_of_names(band, rect, frame)
    has_method_line = len(lines) == 1 or rect.height >= _THREE_LINES
    top = y - 12 * (len(lines) - (not has_method_line))
    with canvas.part("band", str(band.key), len(band.machines), key=rect):
        canvas.draw_shape_in_rect(rect, fill, stroke, pen)
        for lane in frame.lanes:
            strip = Rect(lane.left + 3, rect.top + 2, lane.width - 6, rect.height - 4)
            canvas.draw_shape_in_rect(strip, _slightly_darker_colour(fill), form="box")
        glyph = "copy" if band.route and not band.members else METHOD_LOOKS[band.method][1]
        icons.draw_small_icon_by_name(canvas, rect.left + 21, y, glyph, (ink, fill))
        for number, line in enumerate(lines):
            canvas.text(
                (column.band_text_left_x, top + 24 * number), room, line, size=NAME, bold=True
            )
        if has_method_line:
            at, width = (column.band_text_left_x, top + 24 * len(lines)), column.band_text_width
            method = label_text_with_names_that_fit(band.only_affected or band.line, width)
            canvas.text(at, width, method, INK if band.fate else MUTED, size=SMALL)
    for number, kind in enumerate(band.warning_mark_kinds):
        with canvas.part("mark", kind):
            marks.draw_status_mark(canvas, column.lanes - 17 - _MARK * number, top, kind)
    lanes = Rect(column.lanes, rect.top, column.lanes_width, rect.height)
    if band.is_repeat:
        with canvas.part("same-vms"):
            canvas.draw_shape_centred_at(lanes.centre, (lanes.width, _CAPTION), CLEAR)
            text = words.text("names.same-vms")
            canvas.text(lanes.centre, lanes.width, text, MUTED, size=SMALL, align="centre")
        return None
    area = _draw_caption_and_return_chip_area(canvas, band, lanes)
    users = _draw_vms_of_band(canvas, band, area, card, frame, words)
    if band.shared_disk:
        return _draw_shared_disk(
            canvas, band, area, users, _gap_above_shared_disk(band, rect.height)
        )
    return None


def _draw_vms_of_band(
    canvas: Canvas, band: Band, area: Rect, card: Card, frame: Frame, words: Words
) -> list[float]:
    """Draw the VMs of a band, and return the x coordinates of those that run."""
    buildings = _buildings_band_may_run_in(band, card)
    if band.is_single_vm_tied_to_host and len(frame.lanes) > 1:
        band = replace(band, members=(band.total,))
    if lanes := frame.lane_per_member_or_none(len(band.members), buildings):
        _draw_member_chips_in_lanes(canvas, band, area, lanes, card, words)
        return sorted(lane.centre_x for lane in lanes)
    if band.kept:
        return [_draw_vms_and_local_replicas(canvas, band, band.kept, area)]
    running = _area_where_vms_run(area, card, buildings)
    _draw_count_chip_spanning_lanes(canvas, band.total, running, ink_and_fill_of_band(band)[0])
    return [running.centre[0]]


def _buildings_band_may_run_in(band: Band, card: Card) -> tuple[int, ...]:
    """Return the indexes of the buildings that a band may use.

    A band that is tied to one building is put in the failing one, as the worst case.
    """
    if band.stays_in_one_building or band.is_single_vm_tied_to_host:
        return (card.only_stopped_building_index or 0,)
    return 0, 1


def _area_where_vms_run(area: Rect, card: Card, buildings: Sequence[int]) -> Rect:
    """Return the half of ``area`` for the one building in which the VMs run, or else all of it."""
    if not card.buildings:
        return area
    first = replace(area, width=area.width / 2 - 8)
    halves = first, replace(first, left=area.right - first.width)
    if len(buildings) == 1:
        return halves[buildings[0]]
    if card.only_stopped_building_index is not None:
        return halves[1 - card.only_stopped_building_index]
    return first if card.mirror and not card.mirror.synchronous else area


def _gap_above_shared_disk(band: Band, height: float) -> float:
    """Return the length of the connectors between the chips and their shared disk."""
    if not band.shared_disk:
        return 0
    return max(3, min(16, height - 40 - _CAPTION * len(band.disk_and_local_copy_captions)))


def _draw_shared_disk(
    canvas: Canvas, band: Band, chips: Rect, users: Sequence[float], gap: float
) -> Rect:
    """Draw the disk below the chips, with a connector at each x in ``users``. Return its box."""
    ink = ink_and_fill_of_band(band)[0]
    label = estimated_text_width(band.shared_disk, SMALL) + 26
    width = min(max(label + 16, users[-1] - users[0] + 40), chips.width - 4)
    left = (users[0] + users[-1] - width) / 2
    left = max(chips.left, min(left, chips.right - 4 - width))
    box = Rect(left, chips.bottom + gap, width, _CAPTION)
    x, y = box.centre[0] - label / 2, box.centre[1]
    with canvas.part("disk-lines"):
        for user in users:
            canvas.draw_stroke([(user, chips.bottom), (user, box.top)], ink, 2.5, ends=(RAIL, box))
    with canvas.part("shared-disk", key=box):
        canvas.draw_shape_in_rect(box, WHITE, ink, 1.5, "box")
        canvas.draw_shape_centred_at((x + 10, y), (16, 18), ink, WHITE, 1.5, "cylinder")
        canvas.text((x + 24, y), width - 24, band.shared_disk, ink, size=SMALL)
    if band.disk_is_lost:
        marks.draw_failure_cross_as_part(canvas, x + 10, y, 9, "shared-disk")
    return box


def _draw_caption_and_return_chip_area(canvas: Canvas, band: Band, area: Rect) -> Rect:
    """Draw the caption of any local copy at the bottom, and return the area left for the chips."""
    x, y = area.centre
    below = _CAPTION * len(band.disk_and_local_copy_captions) + _gap_above_shared_disk(
        band, area.height
    )
    height = min(32, area.height - 4 - below)
    chips = Rect(area.left, y - (height + below) / 2, area.width, height)
    y = chips.bottom + below - 11
    if band.local_text:
        with canvas.part("local-copy"):
            canvas.draw_shape_centred_at((x, y), (area.width, 22), CLEAR)
            canvas.text(
                (x, y),
                area.width + 8,
                band.local_text,
                _ink_colour_of_local_copy(band),
                size=SMALL,
                align="centre",
            )
    return chips


def _draw_member_chips_in_lanes(
    canvas: Canvas, band: Band, area: Rect, lanes: Sequence[Lane], card: Card, words: Words
) -> None:
    """Draw each member in its lane. The first is in the lane that fails, as the worst case."""
    ink, y = ink_and_fill_of_band(band)[0], area.centre[1]
    chips: dict[Rect, Chip] = {}
    for lane, chip in zip(lanes, band.members, strict=True):
        width = min(lane.width - 10, 150)
        is_hit = lane.hosts.start in card.damage.stopped
        rect = Rect(lane.centre_x - width / 2, area.top, width, area.height)
        chips[rect] = replace(chip, state=VmState.LOST) if is_hit else chip
    takeover = None
    for left, right in pairwise(sorted(chips, key=lambda rect: rect.left)):
        canvas.draw_stroke([(left.right, y), (right.left, y)], ink, 2.5, ends=(left, right))
        if (chips[left].state is VmState.LOST) != (chips[right].state is VmState.LOST):
            takeover = (left, right) if chips[left].state is VmState.LOST else (right, left)
    if not band.fate or band.fate.way is not Way.TAKEOVER:
        takeover = None
    if takeover and all(chip.state is not VmState.ACTIVE for chip in chips.values()):
        chips[takeover[1]] = Chip(words.text("state.active"), VmState.ACTIVE)
    for rect, chip in chips.items():
        _draw_vm_chip(
            canvas, replace(chip, text="") if chip.state is VmState.LOST else chip, rect, ink
        )
    if takeover:
        lost, heir = takeover
        start, end = (18, heir.left + 4) if lost.left < heir.left else (-18, heir.right - 4)
        with canvas.part("takeover"):
            canvas.draw_stroke([(lost.centre[0] + start, y), (end, y)], INK, 4, 1.2, ends=takeover)


def _draw_count_chip_spanning_lanes(canvas: Canvas, chip: Chip, area: Rect, ink: str) -> None:
    x, y = area.centre
    width, left, right = (
        max(124, estimated_text_width(chip.text, SMALL) + 24),
        area.left + 10,
        area.right - 10,
    )
    with canvas.part("span"):
        canvas.draw_stroke([(left, y), (right, y)], ink, 2)
        for end in (left, right):
            canvas.draw_stroke([(end, y - 8), (end, y + 8)], ink, 2)
    _draw_vm_chip(canvas, chip, Rect(x - width / 2, area.top, width, area.height), ink)


def _draw_vms_and_local_replicas(canvas: Canvas, band: Band, kept: Chip, area: Rect) -> float:
    """Draw the running VMs with an arrow to their replicas. Return the x of the running VMs."""
    running, ink = band.total, ink_and_fill_of_band(band)[0]
    first, second = (estimated_text_width(chip.text, SMALL) + 14 for chip in (running, kept))
    inset, y = max(0, (area.width - first - second - 30) / 4), area.centre[1]
    source = Rect(area.left + inset, area.top, first, area.height)
    target = Rect(area.right - inset - second, area.top, second, area.height)
    ends = _draw_vm_chip(canvas, running, source, ink), _draw_vm_chip(canvas, kept, target, ink)
    canvas.draw_stroke(
        [(source.right, y), (target.left, y)], _ink_colour_of_local_copy(band), 3, 1, 8, ends=ends
    )
    return source.centre[0]


def _ink_colour_of_local_copy(band: Band) -> str:
    return STEEL if band.local_interrupted else ink_and_fill_of_band(band)[0]


def _draw_vm_chip(canvas: Canvas, chip: Chip, rect: Rect, ink: str) -> Key:
    is_lost = chip.state is VmState.LOST
    ink = RED if is_lost else ink
    fill, letters = (ink, WHITE) if chip.state is VmState.ACTIVE else (WHITE, ink)
    with canvas.part("chip", chip.state, key=rect):
        canvas.draw_shape_in_rect(rect, fill, ink, dashed=is_lost or chip.state is VmState.OFF)
        canvas.text(rect.centre, rect.width - 2, chip.text, letters, size=SMALL, align="centre")
        if is_lost:
            icons.draw_failure_cross(
                canvas, rect.left - 2 if chip.text else rect.centre[0], rect.centre[1], 7
            )
    return rect


def _slightly_darker_colour(colour: str) -> str:
    return "#" + "".join(f"{round(value * 0.955):02X}" for value in bytes.fromhex(colour[1:]))
