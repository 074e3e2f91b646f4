"""Where the cards, rows and notes of the overview stand, so that they fill the page."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from diagrams.canvas import WIDTH, Rect
from diagrams.picture.layout import MARGIN, TOP
from diagrams.picture.overview_cards import Card
from diagrams.picture.overview_notes import Note
from diagrams.picture.overview_plan import Overview

GAP, HEAD, TALL_HEAD, NOTE_INDENT = 204, 156, 192, 16
_FOOT, _COMPACT_HEAD, _BOTTOM, _ROOM = 66, 68, 850, WIDTH - 2 * MARGIN
_MIN_PITCH, _MAX_PITCH, _STEP, _FEW_ROWS = 78, 150, 4, 4
_NOTE_WIDTH, _NOTE_GAP = (_ROOM - 2 * GAP) / 3, 18


@dataclass(frozen=True)
class OverviewLayout:
    """``rects`` has each card by the number of its block."""

    head: float
    foot: float
    pitch: float
    rects: dict[tuple[int, Card], Rect] = field(default_factory=dict)
    notes: tuple[tuple[Note, Rect], ...] = ()

    @property
    def strays(self) -> int:
        """The notes that stand under a card which they are not about."""
        columns = {rect.left for rect in self.rects.values()}
        return sum(
            rect.left
            in columns - {it.left for (_, card), it in self.rects.items() if card in note.cards}
            for note, rect in self.notes
        )

    def row(self, card: Rect, row: int) -> Rect:
        """The place of a band."""
        top = TOP + self.head + row * self.pitch
        return Rect(card.left + 12, top, card.width - 24, self.pitch - 8 - 4 * (not self.foot))


def overview_layout(page: Overview, notes: Sequence[Note]) -> OverviewLayout:
    """The widest cards and highest rows that leave room for most notes, each under its card."""
    return max(_layouts(page, notes), key=lambda layout: (len(layout.notes), -layout.strays))


def _layouts(page: Overview, notes: Sequence[Note]) -> Iterator[OverviewLayout]:
    head, foot = TALL_HEAD if page.rows <= _FEW_ROWS else HEAD, _FOOT
    if page.grid.compact:
        head, foot = _COMPACT_HEAD, 0
    most = min(_MAX_PITCH, (_BOTTOM - TOP - head - foot) // page.rows)
    columns = max(len({side for _, side, _ in block.places}) for block in page.blocks)
    for aside in (0, _NOTE_WIDTH + 24)[: 1 + (columns < 3)]:
        width = (_ROOM - aside - GAP * (columns - 1)) / columns
        slots = [(MARGIN + column * (width + GAP), width) for column in range(columns)]
        if aside:
            slots = [(WIDTH - MARGIN - _NOTE_WIDTH, _NOTE_WIDTH), *slots]
        elif columns == 1:
            slots = [(MARGIN + it * (_NOTE_WIDTH + GAP), _NOTE_WIDTH) for it in range(3)]
        for pitch in range(most, min(most, _MIN_PITCH) - 1, -_STEP):
            layout = OverviewLayout(head, foot, pitch)
            layout = replace(layout, rects=dict(_cards(page, layout, width)))
            yield replace(layout, notes=tuple(_notes(layout, notes, slots, beside=bool(aside))))


def _cards(
    page: Overview, layout: OverviewLayout, width: float
) -> Iterator[tuple[tuple[int, Card], Rect]]:
    for number, block in enumerate(page.blocks):
        places, ends = block.places, dict[Card, int]()
        for card, side, first in places:
            end = block.end_of(card, first)
            is_last = all(row <= first for _, at, row in places if at == side)
            if (
                is_last and end + 1 == block.end and min(block.rows(card), default=first) == first
            ):  # nearly equal cards are made equal
                end += 1
            ends[card] = end
        level = (block.hub, *block.by_arrays)  # the arrow between two arrays is straight
        ends |= dict.fromkeys(level, max(ends[card] for card in level))
        for card, side, first in places:
            left = MARGIN + (side - places[0][1]) * (width + GAP)
            height = layout.head + (ends[card] - first) * layout.pitch + (layout.foot or -6)
            yield (number, card), Rect(left, TOP + first * layout.pitch, width, height)


def _notes(
    layout: OverviewLayout,
    notes: Sequence[Note],
    slots: Sequence[tuple[float, float]],
    *,
    beside: bool,
) -> Iterator[tuple[Note, Rect]]:
    """Each in the first slot if that is ``beside`` the cards, else under its card if it can."""
    tops = {}
    for left, width in slots:
        above = (it for it in layout.rects.values() if it.left < left + width and it.right > left)
        tops[left] = max((rect.bottom + _NOTE_GAP + 4 for rect in above), default=TOP)
    lefts, waiting = {card: rect.left for (_, card), rect in layout.rects.items()}, [*notes]
    for anywhere in (beside, True):
        for note in [*waiting]:
            wanted = [slots[0][0]] if beside else [lefts[card] for card in note.cards]
            rects = [
                Rect(left, tops[left], width, note.height(width - NOTE_INDENT))
                for left, width in slots
                if anywhere or left in wanted
            ]
            if fitting := [rect for rect in rects if rect.bottom <= _BOTTOM + 4]:
                rect = min(fitting, key=lambda it: [*wanted, it.left].index(it.left))
                tops[rect.left] = rect.bottom + _NOTE_GAP
                waiting.remove(note)
                yield note, rect
