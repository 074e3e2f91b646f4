"""The cards of the overview and the flows between them, in more or less detail."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from diagrams.picture.model import Service, Site, Topology
from diagrams.picture.verdicts import MISSED

_MAX_METHODS = 4
"""Flows between two cards, in both directions together."""


class Stacking(Enum):
    """What the sites of a stack share.

    The head office joins no stack, and a site that misses a requirement none of those that do not.
    """

    EQUIPMENT = auto()
    METHODS = auto()
    TARGETS = auto()
    PART = auto()
    """Whether they send and receive; from here on, receivers are stacked too."""
    STATUS = auto()


class Detail(Enum):
    """What gets a band of its own."""

    SYSTEMS = auto()
    METHODS = auto()
    ROUTES = auto()


@dataclass(frozen=True, eq=False)
class Card:
    """A site, a place such as Azure, or a stack of sites."""

    sites: tuple[Site, ...]
    services: tuple[Service, ...]
    """Its own, without the ``controllers`` that each site has in a band of their own."""
    controllers: tuple[int, ...]
    is_main: bool = False

    @property
    def machines(self) -> int:
        """Of all its sites."""
        return sum(service.machines for service in self.services)


@dataclass(frozen=True)
class Flow:
    """The copies of some services from one card to another; without services, the directory's."""

    source: Card
    target: Card
    services: tuple[Service, ...] = ()
    row: int = 0
    of_directory: bool = False
    """Whether it starts at the band of the domain controllers."""


def stacks(topology: Topology, stacking: Stacking) -> list[list[Site]]:
    """The sites that share a card, then each place that gets copies."""
    own, targets = _services_by_site(topology), dict[int, Site]()
    for service in (*topology.services, *topology.relays):
        if (copy := service.outward) and not _replicates_itself(service):
            target = topology.site_of(copy.target)
            if target is not topology.site_of(service.cluster):
                targets[id(target)] = target
    alike: dict[object, list[Site]] = {}
    head = head_office(topology)
    for name, site in topology.sites.items():
        key = _likeness(topology, site, own[name], stacking, receives=id(site) in targets)
        alike.setdefault((key, name == head), []).append(site)
    places = ([site] for site in targets.values() if site.place)
    return [*(sorted(sites, key=by_name) for sites in alike.values()), *places]


def cards_of(topology: Topology, stacked: Iterable[Sequence[Site]], detail: Detail) -> list[Card]:
    """A card for each stack."""
    own, controllers = _services_by_site(topology), Counter[str]()
    for name, services in own.items() if detail is not Detail.ROUTES else ():
        for service in (service for service in services if service.kind == "directory"):
            controllers[name] += len(service.members)
            if (copy := service.outward) and _replicates_itself(service):
                controllers[topology.site_of(copy.target).name] += len(copy.members)
        own[name] = [service for service in services if service.kind != "directory"]
    return [
        Card(tuple(sites), (), (0,))
        if sites[0].place
        else Card(
            tuple(sites),
            tuple(service for site in sites for service in own[site.name]),
            tuple(controllers[site.name] for site in sites),
            any(topology.blueprint.sites[site.name].role == "main" for site in sites),
        )
        for sites in stacked
    ]


def flows_of(
    topology: Topology, cards: Sequence[Card], detail: Detail
) -> dict[tuple[Card, Card], list[Flow]]:
    """The flows of each route; methods that find no row join the last one."""
    card_of = {id(site): card for card in cards for site in card.sites}
    routes: dict[tuple[Card, Card], dict[object, list[Service]]] = {}
    apart = detail is not Detail.ROUTES
    for service in (*topology.services, *topology.relays):
        copy = service.outward
        if copy is None or (apart and _replicates_itself(service)):
            continue
        source, target = (
            card_of[id(topology.site_of(name))] for name in (service.cluster, copy.target)
        )
        key: object = (copy.label, service.kind == "directory") if apart else None
        if detail is Detail.SYSTEMS and not source.sites[1:]:
            key = id(service)
        if source is not target:
            routes.setdefault((source, target), {}).setdefault(key, []).append(service)
    flows = {}
    for ends, methods in routes.items():
        groups = list(methods.values())
        if detail is Detail.METHODS:
            last = _MAX_METHODS // (1 + (ends[::-1] in routes)) - 1
            groups[last:] = filter(None, [[it for rest in groups[last:] for it in rest]])
        flows[ends] = [
            Flow(*ends, tuple(group), 0, apart and all(it.kind == "directory" for it in group))
            for group in groups
        ]
    return flows


def _services_by_site(topology: Topology) -> dict[str, list[Service]]:
    own: dict[str, list[Service]] = {name: [] for name in topology.sites}
    for service in topology.services:
        own[topology.clusters[service.cluster].site].append(service)
    return own


def head_office(topology: Topology) -> str:
    """The main site that the lines lead to, else the largest; empty if none stands out."""
    lines = Counter(name for ends in topology.lines for name in ends)
    own = _services_by_site(topology)
    names = [name for name in own if topology.blueprint.sites[name].role == "main"]
    second = sum(sorted(lines[name] for name in names)[-2:-1])
    of_hub = max(len(own) / 2, 2 * second)
    weights = {
        name: (lines[name] >= of_hub, sum(it.machines for it in own[name]), lines[name])
        for name in names
    }
    most = max(weights.values(), default=None)
    heaviest = [name for name, weight in weights.items() if weight == most]
    return heaviest[0] if len(heaviest) == 1 else ""


def _replicates_itself(service: Service) -> bool:
    copy = service.outward
    return service.kind == "directory" and (copy is None or copy.kind == "application")


def by_name(site: Site) -> tuple[str, int, str]:
    """Store 2 comes before Store 10."""
    return site.name.rstrip("0123456789"), len(site.name), site.name


def _likeness(
    topology: Topology,
    site: Site,
    services: Sequence[Service],
    stacking: Stacking,
    *,
    receives: bool,
) -> object:
    copies = [service.outward for service in services if service.outward]
    missed = site.status in MISSED
    if stacking is Stacking.STATUS:
        return missed
    if stacking is Stacking.PART:
        return missed, bool(copies), receives, topology.blueprint.sites[site.name].role
    if receives:
        return site.name
    if stacking is Stacking.TARGETS:
        return missed, frozenset(copy.target for copy in copies)
    routes = frozenset((copy.target, copy.label) for copy in copies)
    needs = frozenset(need.event for it in services for p in it.parts for need in p.requirements)
    has_controller = topology.blueprint.has_controller(site.name, site.name)
    domain = topology.blueprint.directories[site.name] if has_controller else None
    key = (routes, site.status, needs, domain, site.stretched, bool(services))
    if stacking is Stacking.METHODS:
        return key
    lines = frozenset(topology.line(site, topology.site_of(copy.target)) for copy in copies)
    clusters = tuple(
        (tuple(map(len, it.hosts)), it.size, it.storage, it.witness and it.witness.place)
        for it in site.clusters
    )
    products = frozenset(part.product for service in services for part in service.parts)
    return key, clusters, products, frozenset(line and line.speed for line in lines)
