"""Which sites share a page of the overview, and in which rows their bands and arrows lie.

A page has one card in the middle and up to two on either side. A copy keeps its row.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from diagrams.picture.model import Service, Site, Topology

ROWS, ROWS_BETWEEN_CARDS = 7, 3
LEFT, RIGHT = -1, 1
OWN, RECEIVED, DIRECTORY = "own", "received", "directory"
_MAX_FLOWS, _MAX_CARDS, _MAX_TRIED = 2, 4, 8


@dataclass(frozen=True, eq=False)
class Card:
    """A site, a place such as Azure, or a stack of sites that are alike."""

    sites: tuple[Site, ...]
    services: tuple[Service, ...]
    """Its own, without the domain controllers."""
    controllers: tuple[int, ...]

    @property
    def machines(self) -> int:
        """Of all its sites."""
        return sum(service.machines for service in self.services)


@dataclass(frozen=True)
class Cell:
    """A band: a card's ``OWN`` services, those ``RECEIVED`` from a source, or its DIRECTORY."""

    card: Card
    row: int
    kind: str
    services: tuple[Service, ...] = ()
    source: Card | None = None
    sends: bool = False


@dataclass(frozen=True)
class Flow:
    """The copies of some services from one card to another; without services, the directory's."""

    source: Card
    target: Card
    services: tuple[Service, ...] = ()
    row: int = 0

    @property
    def starts_at_directory(self) -> bool:
        """Whether it carries nothing but domain controllers or their data."""
        return all(service.kind == "directory" for service in self.services)


@dataclass
class Overview:
    """``sides`` holds the cards beside the ``hub``, each with its side and its first row."""

    hub: Card
    sides: list[tuple[Card, int, int]] = field(default_factory=list)
    cells: list[Cell] = field(default_factory=list)
    flows: list[Flow] = field(default_factory=list)

    @property
    def cards(self) -> list[Card]:
        """All of them, from left to right."""
        left, right = ([it[0] for it in self.sides if it[1] == side] for side in (LEFT, RIGHT))
        return [*left, self.hub, *right]

    def rows(self, card: Card) -> list[int]:
        """The rows in which a card has bands."""
        return [cell.row for cell in self.cells if cell.card is card]


def overviews(topology: Topology) -> Iterator[Overview]:
    """Pages until every site and every route is shown; none for fewer than three sites."""
    if len(topology.sites) < 3:
        return
    cards = _cards(topology)
    flows = _flows(topology, cards)
    pending: dict[Card, list[Card]] = {card: [] for card in cards}
    for source, target in sorted(flows, key=lambda pair: -min(it.machines for it in pair)):
        if target not in pending[source]:
            pending[source].append(target)
            pending[target].append(source)
    received = Counter(target for _, target in flows)
    alone, waiting = [card for card in cards if not pending[card]], set(cards)
    while waiting or any(pending.values()):
        open_cards = (card for card in cards if pending[card] or card in waiting)
        hub = max(open_cards, key=lambda card: (len(pending[card]), received[card], card.machines))
        page = Overview(hub)
        others = [card for card in alone if card in waiting and card is not hub]
        onward = [card for card in pending[hub] if (card, hub) not in flows]
        senders = [card for card in pending[hub] if card not in onward]
        for card in [*senders[:1], *onward[:1], *senders[1:], *onward[1:], *others][:_MAX_TRIED]:
            links = [*flows.get((card, hub), ()), *flows.get((hub, card), ())]
            links = [Flow(card, hub)] * _share_directory(topology, card, hub) + links
            if any(_add(page, card, side, links) for side in _sides(card in senders)):
                waiting.discard(card)
                for one, other in ((card, hub), (hub, card)) * (card in pending[hub]):
                    pending[one].remove(other)
        waiting.discard(hub)
        page.cells += _own_cells(page, hub, 0)
        yield page


def _sides(sends: bool) -> tuple[int, int]:
    return (LEFT, RIGHT) if sends else (RIGHT, LEFT)


def _replicates_itself(service: Service) -> bool:
    copy = service.outward
    return service.kind == "directory" and (copy is None or copy.kind == "application")


def _cards(topology: Topology) -> list[Card]:
    """A card for each site that receives copies and each place; the others are stacked."""
    own: dict[str, list[Service]] = {name: [] for name in topology.sites}
    controllers, targets = Counter[str](), dict[int, Site]()
    for service in (*topology.services, *topology.relays):
        home, copy = topology.clusters[service.cluster].site, service.outward
        controllers[home] += len(service.members) * (service.kind == "directory")
        own[home] += [service] * (service.kind != "replica")
        target = topology.site_of(copy.target if copy else service.cluster)
        if copy and _replicates_itself(service):
            controllers[target.name] += len(copy.members)
        elif target is not topology.sites[home]:
            targets[id(target)] = target
    stacks: dict[object, list[Site]] = {}
    for exact in (True, False):
        stacks = {}
        for name, site in topology.sites.items():
            key = _likeness(topology, site, own[name], controllers[name], exact=exact)
            stacks.setdefault(name if id(site) in targets else key, []).append(site)
        if len(stacks) <= _MAX_CARDS:
            break
    cards = [
        Card(
            tuple(sorted(sites, key=_by_name)),
            tuple(it for site in sites for it in own[site.name] if it.kind != "directory"),
            tuple(controllers[site.name] for site in sites),
        )
        for sites in stacks.values()
    ]
    return cards + [Card((site,), (), (0,)) for site in targets.values() if site.place]


def _by_name(site: Site) -> tuple[str, int, str]:
    """Store 2 comes before Store 10."""
    return site.name.rstrip("0123456789"), len(site.name), site.name


def _likeness(
    topology: Topology, site: Site, services: Sequence[Service], controllers: int, *, exact: bool
) -> object:
    """What the sites of a stack share; one that misses a requirement never joins others."""
    copies = [service.outward for service in services if service.outward]
    routes = frozenset((copy.target, copy.label) for copy in copies)
    needs = frozenset(need.event for it in services for p in it.parts for need in p.requirements)
    domain = topology.blueprint.directories[site.name] if controllers else None
    key = (routes, site.status, needs, domain, site.stretched, bool(services))
    if not exact:
        return key
    lines = frozenset(topology.line(site, topology.site_of(copy.target)) for copy in copies)
    clusters = tuple(
        (tuple(map(len, it.hosts)), it.storage, it.witness and it.witness.place)
        for it in site.clusters
    )
    return key, clusters, frozenset(line and line.speed for line in lines)


def _flows(topology: Topology, cards: Sequence[Card]) -> dict[tuple[Card, Card], list[Flow]]:
    """For each route a flow for each method; those beyond the second join it."""
    card_of = {id(site): card for card in cards for site in card.sites}
    routes: dict[tuple[Card, Card], dict[object, list[Service]]] = {}
    for service in (*topology.services, *topology.relays):
        if (copy := service.outward) and not _replicates_itself(service):
            ends = (card_of[id(topology.site_of(name))] for name in (service.cluster, copy.target))
            source, target = ends
            if source is not target:
                method = (copy.label, service.kind == "directory")
                routes.setdefault((source, target), {}).setdefault(method, []).append(service)
    flows = {}
    for ends_of_route, methods in routes.items():
        groups = list(methods.values())
        most = _MAX_FLOWS if ends_of_route[::-1] in routes else 2 * _MAX_FLOWS
        groups[most - 1 :] = filter(None, [[it for rest in groups[most - 1 :] for it in rest]])
        flows[ends_of_route] = [Flow(*ends_of_route, tuple(group)) for group in groups]
    return flows


def _share_directory(topology: Topology, first: Card, second: Card) -> bool:
    ends = first.sites[0].name, second.sites[0].name
    return any(first.controllers) and any(second.controllers) and topology.share_directory(*ends)


def _add(page: Overview, card: Card, side: int, links: Sequence[Flow]) -> bool:
    """Put a card on one side of a page, if its bands and those of the hub find rows."""
    above = [other for other, at, _ in page.sides if at == side]
    first = 0
    if above:
        start = next(row for other, _, row in page.sides if other is above[-1])
        first = max(page.rows(above[-1]), default=start) + 1 + ROWS_BETWEEN_CARDS
    trial = Overview(page.hub, [*page.sides, (card, side, first)], [*page.cells], [*page.flows])
    # bands that the hub has already come first, since their rows are fixed
    for link in sorted(links, key=lambda link: _shared_row(page, link, first) is None):
        row = _shared_row(trial, link, first)
        is_new = row is None or row in trial.rows(card)
        if row is None or is_new:
            row = _free_row(trial, first, card, page.hub)
        cells = {end: _cell(link, end, row) for end in (card, page.hub)}
        trial.cells += [cells[card], *[cells[page.hub]] * is_new]
        trial.flows.append(replace(link, row=row))
    trial.cells += _own_cells(trial, card, first)
    needed = (*trial.cells, *_own_cells(trial, page.hub, 0))
    if first >= ROWS or any(cell.row >= ROWS for cell in needed):
        return False
    page.sides, page.cells, page.flows = trial.sides, trial.cells, trial.flows
    return True


def _cell(link: Flow, card: Card, row: int) -> Cell:
    if link.starts_at_directory and (card is link.source or not link.services):
        return Cell(card, row, DIRECTORY)
    if card is link.source:
        return Cell(card, row, OWN, link.services, sends=True)
    return Cell(card, row, RECEIVED, link.services, link.source)


def _shared_row(page: Overview, link: Flow, first: int) -> int | None:
    """The row of the hub's directory, or of the replicas that a flow sends on."""
    of_directory = _cell(link, page.hub, 0).kind == DIRECTORY
    for cell in page.cells:
        if cell.card is not page.hub or cell.row < first:
            continue
        relays = {id(service.relay) for service in cell.services if cell.kind == RECEIVED}
        sends_on = bool(link.services) and relays.issuperset(map(id, link.services))
        if sends_on or (of_directory and cell.kind == DIRECTORY):
            return cell.row
    return None


def _free_row(page: Overview, first: int, *cards: Card) -> int:
    taken = {row for card in cards for row in page.rows(card)}
    return next(row for row in range(first, first + len(taken) + 1) if row not in taken)


def _own_cells(page: Overview, card: Card, first: int) -> list[Cell]:
    """The bands of a card that no arrow has given a row: its directory, and all the rest."""
    own = [cell for cell in page.cells if cell.card is card]
    drawn = {id(service) for cell in own if cell.kind == OWN for service in cell.services}
    rest = tuple(service for service in card.services if id(service) not in drawn)
    cells = [Cell(card, 0, OWN, rest)] * bool(rest)
    if any(card.controllers) and all(cell.kind != DIRECTORY for cell in own):
        cells.insert(0, Cell(card, 0, DIRECTORY))
    taken = {cell.row for cell in own}
    free = (row for row in range(first, first + len(own) + 2) if row not in taken)
    return [replace(cell, row=next(free)) for cell in cells]
