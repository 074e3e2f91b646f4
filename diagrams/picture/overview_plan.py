"""The overview as one page: the finest cards that fit, and the rows of their bands and arrows.

The page is a column of blocks. A block has one card in the middle and others on either side.
A copy keeps its row.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import count

from diagrams.picture.model import Service, Topology
from diagrams.picture.overview_cards import (
    Card,
    Detail,
    Flow,
    Stacking,
    cards_of,
    flows_of,
    head_office,
    stacks,
)

LEFT, RIGHT = -1, 1
OWN, RECEIVED, DIRECTORY, AMONG = "own", "received", "directory", "among"
_MAX_CARDS, _MAX_EXACT_CARDS = 10, 4
_MAX_TIGHT_ROWS = 11
"""Compact rows that a page holds if their bands are as low as their text allows."""


@dataclass(frozen=True)
class Grid:
    """The ``rows`` of a page, and how many lie ``between`` the bands of two cards.

    ``compact`` cards have a name and a bar above their bands, and nothing below.
    """

    rows: int
    between: int
    compact: bool = False


FULL, COMPACT = Grid(7, 3), Grid(9, 1, compact=True)
_ABOVE_OUTCOMES = Grid(4, 3)
_WAYS = (
    (Detail.SYSTEMS, _ABOVE_OUTCOMES),
    (Detail.METHODS, FULL),
    (Detail.METHODS, COMPACT),
    (Detail.ROUTES, FULL),
    (Detail.ROUTES, COMPACT),
)


@dataclass(frozen=True)
class Cell:
    """A band: a card's ``OWN`` services, those ``RECEIVED`` from a source, or its DIRECTORY.

    ``AMONG`` are the services that the sites of a stack copy to each other, or without an arrow.
    """

    card: Card
    row: int
    kind: str
    services: tuple[Service, ...] = ()
    source: Card | None = None
    sends: bool = False


@dataclass
class Block:
    """``sides`` holds the cards beside the ``hub``, each with its side and its first row."""

    hub: Card
    first: int
    sides: list[tuple[Card, int, int]] = field(default_factory=list)
    cells: list[Cell] = field(default_factory=list)
    flows: list[Flow] = field(default_factory=list)
    by_arrays: list[Card] = field(default_factory=list)
    """The cards whose array is joined to that of the hub; each is the last one of its side."""

    @property
    def places(self) -> list[tuple[Card, int, int]]:
        """All its cards with their sides and first rows, from left to right."""
        return sorted([*self.sides, (self.hub, 0, self.first)], key=lambda place: place[1:])

    @property
    def end(self) -> int:
        """The first row below it."""
        return max(self.end_of(card, first) for card, _, first in self.places)

    def end_of(self, card: Card, first: int) -> int:
        """The first row below one of its cards, which is at least one row high."""
        return max(self.rows(card), default=first) + 1

    def rows(self, card: Card) -> list[int]:
        """The rows in which a card has bands."""
        return [cell.row for cell in self.cells if cell.card is card]


@dataclass(frozen=True)
class Overview:
    """A card that stands in several blocks has its own bands in the first."""

    blocks: tuple[Block, ...]
    grid: Grid

    @property
    def cards(self) -> list[Card]:
        """Each of them once."""
        return [*dict.fromkeys(card for block in self.blocks for card, _, _ in block.places)]

    @property
    def rows(self) -> int:
        """The rows that it takes."""
        return self.blocks[-1].end


def overview(topology: Topology) -> Overview:
    """The most detailed overview that fits on a page; the last one always does."""
    tried = 0
    for stacking in Stacking:
        stacked = stacks(topology, stacking)
        most = _MAX_EXACT_CARDS if stacking is Stacking.EQUIPMENT else _MAX_CARDS
        if len(stacked) > most or (len(stacked) == tried and stacking is not Stacking.STATUS):
            continue
        tried = len(stacked)
        for detail, grid in _WAYS:
            page = _Planner(topology, cards_of(topology, stacked, detail), detail, grid).page()
            if page.rows <= grid.rows:
                return page
    if page.rows <= _MAX_TIGHT_ROWS:
        return page
    cards, name = cards_of(topology, stacked, Detail.ROUTES), head_office(topology)
    head = next((card for card in cards if card.sites[0].name == name), None)
    return _Planner(topology, cards, Detail.ROUTES, COMPACT, head).page()


class _Planner:
    """With a ``head``, only its copies get arrows; the others have a band at either end."""

    def __init__(
        self,
        topology: Topology,
        cards: list[Card],
        detail: Detail,
        grid: Grid,
        head: Card | None = None,
    ) -> None:
        self.topology, self.cards, self.detail, self.grid = topology, cards, detail, grid
        self.head, self.flows = head, flows_of(topology, cards, detail)
        self.without_arrow: dict[Card, list[Service]] = {}
        for ends in [ends for ends in self.flows if head and head not in ends]:
            sent = (service for flow in self.flows.pop(ends) for service in flow.services)
            self.without_arrow.setdefault(ends[1], []).extend(sent)
        self.sent = {id(it) for own in self.flows.values() for flow in own for it in flow.services}
        self.shown = set[Card]()
        self.pending: dict[Card, list[Card]] = {card: [] for card in cards}
        for source, target in sorted(self.flows, key=lambda ends: -min(it.machines for it in ends)):
            if target not in self.pending[source]:
                self.pending[source].append(target)
                self.pending[target].append(source)

    def page(self) -> Overview:
        """Blocks until every card and every route is shown, even beyond the last row."""
        received, blocks = Counter(target for _, target in self.flows), list[Block]()
        while waiting := [it for it in self.cards if self.pending[it] or it not in self.shown]:
            hub = self.head or max(
                waiting,
                key=lambda it: (len(self.pending[it]), self._lines(it), received[it], it.machines),
            )
            alone = [card for card in waiting if not self.pending[card] and card is not hub]
            first = blocks[-1].end + self.grid.between if blocks else 0
            blocks.append(self._block(Block(hub, first), alone))
        return Overview(tuple(blocks), self.grid)

    def _lines(self, card: Card) -> int:
        """The lines of its best connected site; only those of a hub are drawn."""
        return max(sum(site.name in ends for ends in self.topology.lines) for site in card.sites)

    def _block(self, block: Block, alone: Sequence[Card]) -> Block:
        hub = block.hub
        pending = sorted(self.pending[hub], key=lambda card: self._joins_arrays(card, hub))
        left = [card for card in pending if self._stands_left(card, hub)]
        right = [card for card in pending if card not in left]
        cards = [*left[:1], *right[:1], *left[1:], *right[1:], *alone]
        if self.head:  # the tall cards first, so that one block holds them all
            cards.sort(key=lambda card: bool(card.sites[0].place))
        for card in cards:
            sides = [LEFT, RIGHT] if card in left else [RIGHT, LEFT]
            if card in alone:
                sides.sort(key=[side for _, side, _ in block.sides].count)
            closed = {side for other, side, _ in block.sides if other in block.by_arrays}
            trials = (self._with(block, card, side) for side in sides if side not in closed)
            trial = next((it for it in trials if not block.sides or self._fits(it)), None)
            if trial:
                block = trial
                self.shown.add(card)
                for one, other in ((card, hub), (hub, card)) * (card not in alone):
                    self.pending[one].remove(other)
        block.cells += self._own_cells(block, hub, block.first)
        self.shown.add(hub)
        return block

    def _joins_arrays(self, card: Card, hub: Card) -> bool:
        """Compact cards show no arrays."""
        flows = (*self.flows.get((card, hub), ()), *self.flows.get((hub, card), ()))
        services = (service for flow in flows for service in flow.services)
        return not self.grid.compact and any(map(self.topology.joins_arrays, services))

    def _stands_left(self, card: Card, hub: Card) -> bool:
        """A sender does; of two that copy to each other, the main or the larger one."""
        if (card, hub) in self.flows and (hub, card) in self.flows:
            return (card.is_main, card.machines) > (hub.is_main, hub.machines)
        return (card, hub) in self.flows

    def _fits(self, block: Block) -> bool:
        own = self._own_cells(block, block.hub, block.first)
        return max([block.end, *(cell.row + 1 for cell in own)]) <= self.grid.rows

    def _with(self, before: Block, card: Card, side: int) -> Block:
        """The block with one more card on one side, below those that stand there."""
        hub = before.hub
        ends = (before.end_of(other, row) for other, at, row in before.sides if at == side)
        first = max((end + self.grid.between for end in ends), default=before.first)
        sides = [*before.sides, (card, side, first)]
        by_arrays = [*before.by_arrays, *[card] * self._joins_arrays(card, hub)]
        block = Block(hub, before.first, sides, [*before.cells], [*before.flows], by_arrays)
        links = [*self.flows.get((card, hub), ()), *self.flows.get((hub, card), ())]
        if self._share_directory(card, hub):
            links.insert(0, Flow(card, hub, of_directory=True))
        # bands that the hub has already come first, since their rows are fixed
        for link in sorted(links, key=lambda link: _shared_row(before, link, first) is None):
            row = _shared_row(block, link, first)
            is_new = row is None or row in block.rows(card)
            if row is None or is_new:
                row = next(_free_rows(block, first, card, hub))
            block.cells += [_cell(link, end, row) for end in (card, *[hub] * is_new)]
            block.flows.append(replace(link, row=row))
        block.cells += self._own_cells(block, card, first)
        return block

    def _share_directory(self, first: Card, second: Card) -> bool:
        ends = first.sites[0].name, second.sites[0].name
        have_controllers = any(first.controllers) and any(second.controllers)
        return have_controllers and self.topology.share_directory(*ends)

    def _own_cells(self, block: Block, card: Card, first: int) -> list[Cell]:
        """The bands of a card that no arrow gives a row: its directory, and all the rest."""
        if card in self.shown:
            return []
        rest: dict[tuple[str, int], list[Service]] = {}
        kinds = {cell.kind for cell in block.cells if cell.card is card}
        if any(card.controllers) and DIRECTORY not in kinds:
            rest[DIRECTORY, 0] = []
        apart = self.detail is Detail.SYSTEMS and not card.sites[1:]
        for service in card.services:
            if id(service) not in self.sent:
                kind = AMONG if service.place or self.topology.target_site(service) else OWN
                rest.setdefault((kind, id(service) * apart), []).append(service)
        if card in self.without_arrow:
            rest[RECEIVED, 0] = self.without_arrow[card]
        rows = _free_rows(block, first, card)
        return [Cell(card, next(rows), kind, tuple(own)) for (kind, _), own in rest.items()]


def _cell(link: Flow, card: Card, row: int) -> Cell:
    if link.of_directory and (card is link.source or not link.services):
        return Cell(card, row, DIRECTORY)
    if card is link.source:
        return Cell(card, row, OWN, link.services, sends=True)
    return Cell(card, row, RECEIVED, link.services, link.source)


def _shared_row(block: Block, link: Flow, first: int) -> int | None:
    """The row of the hub's directory, or of the replicas that a flow sends on."""
    of_directory = _cell(link, block.hub, 0).kind == DIRECTORY
    for cell in block.cells:
        if cell.card is not block.hub or cell.row < first:
            continue
        relays = {id(service.relay) for service in cell.services if cell.kind == RECEIVED}
        sends_on = bool(link.services) and relays.issuperset(map(id, link.services))
        if sends_on or (of_directory and cell.kind == DIRECTORY):
            return cell.row
    return None


def _free_rows(block: Block, first: int, *cards: Card) -> Iterator[int]:
    taken = {row for card in cards for row in block.rows(card)}
    return (row for row in count(first) if row not in taken)
