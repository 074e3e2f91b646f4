"""Lays out one page: a card on the left, its partners on the right, and horizontal copy arrows.

The card on the left is called the hub.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from operator import itemgetter

from diagrams.canvas import Rect
from diagrams.topology.content.model import OFF_SITE, Topology
from diagrams.topology.layout.frames import FULL_HEAD, STACK_DEPTH, Frame
from diagrams.topology.layout.page_frames import PageFrames
from diagrams.topology.layout.slots import BOTTOM, RIGHT, TOP, CardColumn
from knowledge.briefing.grouping import group_by_key

MAX_ROWS, MAX_PARTNERS = 8, 3
PITCHES = (140, 130, 120, 110, 100, *range(96, 57, -2))
CARD_GAP = 6
_MAX_STEP = 32
"""How much higher than its partner a band may stand, so that a level arrow still meets both."""


@dataclass(frozen=True, slots=True)
class LayoutRow:
    """A band on a card, the two bands at the ends of an arrow, or a card that has no band."""

    cards: tuple[str, ...]
    bands: tuple[int, ...] = ()
    repeat: int = 0
    """Tells apart the rows that are tried for further systems of one class."""


@dataclass(frozen=True, slots=True)
class PlacedCard:
    """A card with its outline."""

    key: str
    frame: Frame
    rect: Rect

    @property
    def bottom_y_of_bands(self) -> float:
        """The y coordinate at which the card's bands end."""
        return self.rect.bottom - self.frame.foot


@dataclass(frozen=True, slots=True)
class PlacedRow:
    """A row with the outline of each of its bands."""

    bands: tuple[int, ...]
    rects: tuple[Rect, ...]


@dataclass(frozen=True, slots=True)
class Page:
    """The cards of a page, the left one first, and its rows from the top."""

    cards: tuple[PlacedCard, ...]
    rows: tuple[PlacedRow, ...]
    contents: tuple[LayoutRow, ...]
    """The rows as they were asked for."""
    sites: tuple[PlacedCard, ...] = ()
    """On the overview, the two frames in which its cards stand."""

    @property
    def band_keys(self) -> list[int]:
        """The keys of the bands on the page, from the top."""
        return list(dict.fromkeys(band for row in self.rows for band in row.bands))

    def band_outline_by_place_in_row(self) -> dict[Rect, Rect]:
        """Return the outline that is drawn for each rectangle of the rows.

        A band with several arrows spans their rows, unless another band stands between them.
        """
        places = (
            (rect.left, (key, rect))
            for row in self.rows
            for key, rect in zip(row.bands, row.rects, strict=True)
        )
        outlines: dict[Rect, Rect] = {}
        for column in group_by_key(places).values():
            for _, run in groupby(column, itemgetter(0)):
                rects = [rect for _, rect in run]
                whole = replace(rects[0], height=rects[-1].bottom - rects[0].top)
                outlines |= dict.fromkeys(rects, whole if len(rects) > 1 else rects[0])
        return outlines


@dataclass(frozen=True, slots=True)
class _VerticalLayout:
    """The y coordinates on a page, which show whether it fits before any band is placed."""

    left: Frame
    partners: list[PlacedCard]
    levels: dict[LayoutRow, float]
    bottom: float
    """Where the left card ends."""

    @property
    def lowest_y(self) -> float:
        """The y coordinate at which everything ends, including off-site notes below cards."""
        last = [card.frame for card in self.partners[-1:] if not card.frame.short]
        level = (self.bottom + frame.height_of_off_site_notes for frame in (self.left, *last))
        return max(
            [
                *level,
                *(card.rect.bottom + card.frame.height_of_off_site_notes for card in self.partners),
            ]
        )


class Arranger:
    """Finds the places of given rows on a page."""

    def __init__(self, topology: Topology, frames: PageFrames) -> None:
        self._topology, self._frames = topology, frames
        self._order = {key: number for number, key in enumerate(topology.cards)}
        self._band_counts = Counter(band.card for band in topology.bands.values())

    def do_rows_fit_on_one_page(self, hub: str, rows: Sequence[LayoutRow]) -> bool:
        """Return whether these rows fit on one page that has the card ``hub`` on the left."""
        counts = Counter(card for row in rows for card in row.cards)
        if len(counts.keys() - {hub}) > MAX_PARTNERS or max(counts.values()) > MAX_ROWS:
            return False
        return any(
            self._do_rows_fit_at_least_row_height(hub, rows, short=short)
            for short in _short_header_choices_in_preferred_order(hub, rows)
        )

    def do_rows_fit_with_same_headers(self, page: Page, rows: Sequence[LayoutRow]) -> bool:
        """Return whether a page could hold these rows instead of its own, and keep its headers."""
        hub, *partners = page.cards
        if max(Counter(card for row in rows for card in row.cards).values()) > MAX_ROWS:
            return False
        return self._do_rows_fit_at_least_row_height(
            hub.key, rows, short=all(partner.frame.short for partner in partners)
        )

    def lay_out_roomiest_page(self, hub: str, rows: Sequence[LayoutRow]) -> Page:
        """Return the page for these rows, with the fullest headers and tallest rows that fit."""
        headers = _short_header_choices_in_preferred_order(hub, rows)
        short = next(
            (
                short
                for short in headers
                if self._do_rows_fit_at_least_row_height(hub, rows, short=short)
            ),
            True,
        )
        frames, pitches = (
            self._card_frames_for_rows(hub, rows, short=short),
            self._row_heights_with_room_for_captions(rows),
        )
        on_left = sum(hub in row.cards for row in rows if row.bands)
        for pitch in pitches:
            if pitch * on_left > BOTTOM - TOP - FULL_HEAD:
                continue
            spare = BOTTOM - self._vertical_layout_of_rows(frames, rows, pitch).lowest_y
            if spare >= 0:
                return self._lay_out_page_with_row_height(frames, rows, pitch, TOP + spare * 2 // 5)
        return self._lay_out_page_with_row_height(frames, rows, pitches[-1], TOP)

    def _do_rows_fit_at_least_row_height(
        self, hub: str, rows: Sequence[LayoutRow], *, short: bool
    ) -> bool:
        frames = self._card_frames_for_rows(hub, rows, short=short)
        return (
            self._vertical_layout_of_rows(
                frames, rows, self._row_heights_with_room_for_captions(rows)[-1]
            ).lowest_y
            <= BOTTOM
        )

    def _row_heights_with_room_for_captions(self, rows: Sequence[LayoutRow]) -> list[int]:
        """Return the heights of a row that leave room for the captions, the greatest first."""
        captions = (
            self._topology.bands[key].disk_and_local_copy_captions
            for row in rows
            for key in row.bands
        )
        least = 30 + 28 * max(map(len, captions), default=0)
        return [pitch for pitch in PITCHES if pitch >= least]

    def _card_frames_for_rows(
        self, hub: str, rows: Sequence[LayoutRow], *, short: bool
    ) -> dict[str, Frame]:
        """Return the frames of the cards of a page, the left one first."""
        bands = self._topology.bands
        partners = {card for row in rows for card in row.cards} - {hub}
        keys = (hub, *sorted(partners, key=self._order.__getitem__))
        shown = [bands[band].card for band in {band for row in rows for band in row.bands}]
        partial = frozenset(key for key in keys if shown.count(key) < self._band_counts[key])
        return self._frames.cached_frames_for_page(keys, partial, short=short)

    def _vertical_layout_of_rows(
        self, frames: Mapping[str, Frame], rows: Sequence[LayoutRow], pitch: int, start: float = TOP
    ) -> _VerticalLayout:
        (hub, left), *partners = frames.items()
        rows = sorted((row for row in rows if row.bands), key=lambda row: row.bands)
        first = start + left.head
        cards, levels = self._place_partner_cards_and_rows(
            dict(partners), rows, pitch, start, first
        )
        taken = [max(level, first) for row, level in levels.items() if hub in row.cards]
        for row in rows:
            if row.cards == (hub,):
                levels[row] = _first_free_row_y_from(first, taken, pitch)
                taken.append(levels[row])
        bottom = max(taken, default=first) + pitch + left.foot
        bottom = max([bottom, *(card.rect.bottom for card in cards)])
        return _VerticalLayout(left, cards, levels, bottom)

    def _lay_out_page_with_row_height(
        self, frames: Mapping[str, Frame], rows: Sequence[LayoutRow], pitch: int, start: float
    ) -> Page:
        hub, stack = next(iter(frames)), self._vertical_layout_of_rows(frames, rows, pitch, start)
        left = stack.left
        outline = Rect(left.column.left, start, left.column.width, stack.bottom - start)
        cards = [
            PlacedCard(hub, left, outline),
            *_extend_last_full_partner_to_bottom(stack.partners, stack.bottom),
        ]
        columns = {card.key: card.frame.column for card in cards}
        tops = {card.key: card.rect.top + card.frame.head for card in cards}
        placed = (
            PlacedRow(
                row.bands,
                tuple(
                    band_outline_in_row(columns[key], max(level, tops[key]), pitch)
                    for key in row.cards
                ),
            )
            for row, level in sorted(stack.levels.items(), key=lambda pair: pair[1])
        )
        return Page(tuple(cards), tuple(placed), tuple(rows))

    def _place_partner_cards_and_rows(
        self,
        frames: dict[str, Frame],
        rows: Sequence[LayoutRow],
        pitch: int,
        top: float,
        first: float,
    ) -> tuple[list[PlacedCard], dict[LayoutRow, float]]:
        """Return the partner cards, placed from ``top`` down, and the y of each of their rows.

        No arrow is placed above the y coordinate ``first``.
        """
        levels: dict[LayoutRow, float] = {}
        cards = []
        for key, frame in frames.items():
            copies = [row for row in rows if key in row.cards and len(row.cards) > 1]
            alone = [row for row in rows if row.cards == (key,)]
            # No arrow can reach the header of the left card, so other bands stand beside it.
            above = alone[:1] if top + frame.head + pitch / 2 < first else []
            if copies:
                # On a full page, the arrow to an added controller should not cost a further page.
                has_copy = any(self._topology.bands[row.bands[1]].route for row in copies)
                step = (
                    _MAX_STEP if pitch == PITCHES[-1] and len(copies) == 1 and not has_copy else 0
                )
                top = max(top, first - frame.head - pitch * len(above) - step)
            ordered = [*above, *copies, *alone[len(above) :]]
            for number, row in enumerate(ordered):
                levels[row] = top + frame.head + number * pitch
            height = frame.head + len(ordered) * pitch + frame.foot
            cards.append(PlacedCard(key, frame, Rect(RIGHT.left, top, RIGHT.width, height)))
            behind = STACK_DEPTH if len(self._topology.cards[key].sites) > 1 else 0
            top += height + CARD_GAP + max(behind, frame.height_of_off_site_notes)
        return cards, levels


def _short_header_choices_in_preferred_order(
    hub: str, rows: Sequence[LayoutRow]
) -> tuple[bool, ...]:
    """Return the values of ``short`` to try. Only a single partner may get a full header."""
    partners = {card for row in rows for card in row.cards} - {hub, OFF_SITE}
    return (False, True) if len(partners) == 1 else (True,)


def _extend_last_full_partner_to_bottom(
    partners: list[PlacedCard], bottom: float
) -> list[PlacedCard]:
    """Let the last partner end level with the left card, if it has a full header."""
    if not partners or partners[-1].frame.short:
        return partners
    *others, last = partners
    return [*others, replace(last, rect=replace(last.rect, height=bottom - last.rect.top))]


def _first_free_row_y_from(level: float, taken: Sequence[float], pitch: int) -> float:
    for other in sorted(taken):
        if level + pitch > other:
            level = max(level, other + pitch)
    return level


def band_outline_in_row(column: CardColumn, level: float, pitch: int) -> Rect:
    """Return the outline of a band in a row that begins at y = ``level`` and is ``pitch`` high."""
    gap = pitch // 7 - 4
    return Rect(column.left + 7, level + gap / 2, column.width - 14, pitch - gap)
