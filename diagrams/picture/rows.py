"""Which services of a page get a band of their own, and in which row."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import groupby

from diagrams.picture.model import Copy, Member, Service, Topology
from knowledge.estate.blueprint.model import CONTROLLER

_MAX_TRIED = 12
_UNDIVIDED, _BY_COPY, _BY_PROTECTION = range(3)


@dataclass(frozen=True)
class Band:
    """A row of a cluster: one service by name, or several counted.

    A ``received`` band holds the copies of services of the other site. One that ``sends`` has
    its copies in the same row there.
    ``kept`` are the services whose copies have no arrow on this page.
    """

    cluster: str
    row: int
    services: tuple[Service, ...]
    named: bool = False
    received: bool = False
    sends: bool = False
    kept: tuple[Service, ...] = ()

    @property
    def copies(self) -> list[Copy]:
        """The copies of its services that leave their cluster."""
        return [service.outward for service in self.services if service.outward]

    @property
    def held(self) -> int:
        """The copies of its own services on other hosts of its cluster."""
        return 0 if self.received else sum(len(it.local_copies) for it in self.services)

    @property
    def kept_copies(self) -> list[Member]:
        """The copies that it keeps for the services in ``kept``."""
        return [member for it in self.kept if it.outward for member in it.outward.members]

    @property
    def is_directory(self) -> bool:
        """Whether it holds running controllers and nothing else."""
        if self.services:
            return self.named and self.services[0].kind == "directory"
        return all(service.has_controller_elsewhere for service in self.kept)

    @property
    def machines(self) -> int:
        """The machines that it stands for."""
        if self.received:
            return sum(len(copy.members) for copy in self.copies)
        return (
            self.held + len(self.kept_copies) + sum(service.machines for service in self.services)
        )


def _outcome(service: Service, division: int) -> tuple[bool, ...]:
    """Whether it stays down with its site, and then whether it waits for a restart."""
    stays = service.outward is None
    return (stays, stays and not service.is_group)[:division]


def mixture(bands: Iterable[Band]) -> int:
    """How much unlike protection shares a band; what is copied and what is not weighs most."""
    score = 0
    for band in (band for band in bands if not band.received):
        copies = {service.outward and service.outward.label for service in band.services}
        score += 4 * (None in copies and len(copies) > 1) + 2 * max(0, len(copies) - 1)
        score += len({service.is_group for service in band.services}) > 1
        score += bool(band.services and band.kept)
    return score


def _precedence(service: Service) -> int:
    if service.kind == "directory" and not service.outward:
        return 0
    return 1 if service.parts and service.parts[0].product == CONTROLLER else 2


class RowPlanner:
    """Names as many services as find a row, the most important first, and counts the rest."""

    def __init__(
        self, topology: Topology, left: Sequence[str], right: Sequence[str], rows: int
    ) -> None:
        self.left, self.right, self.order, self.rows = left, right, [*left, *right], rows
        self.services = topology.services_on(self.order)
        self.kept = {name: list[Service]() for name in self.order}
        for service in topology.services:
            if service.relay and self._sends(service.relay):
                self.services.append(service.relay)
                continue
            for sender in filter(None, (service, service.relay)):
                if (
                    sender.outward
                    and sender.outward.cluster in self.kept
                    and not self._sends(sender)
                ):
                    self.kept[sender.outward.cluster].append(sender)
        # of three sites, the right one has a page of its own
        elsewhere = right if len(topology.sites) > 2 else []
        self.nameable = [
            service
            for service in self.services
            if service.cluster not in elsewhere
            or self._sends(service)
            or service.kind == "directory"
        ]
        # controllers come first on both sides, so that an arrow can join them; they start first
        self.nameable.sort(key=lambda it: _precedence(it) if right else 0)

    def bands(self, named_before: set[int]) -> tuple[Band, ...]:
        """Of the ways to divide the rest, the one that mixes least."""
        # new groups first, and among them those whose arrows would else be merged
        groups = [service for service in self.nameable if service.is_group]
        groups.sort(
            key=lambda it: (id(it) in named_before, _precedence(it) > 1 and not self._sends(it))
        )
        single = [service for service in self.nameable if not service.is_group]
        ways = []
        for division in (_BY_PROTECTION, _BY_COPY, _UNDIVIDED):
            named: list[Service] = []
            if (bands := self._bands(named, division)) is None:
                continue
            for service in (*groups[:_MAX_TRIED], *single[:_MAX_TRIED]):
                if more := self._bands([*named, service], division):
                    named, bands = [*named, service], more
            ways.append(bands)
            if not mixture(bands):
                break
        return tuple(min(ways, key=mixture, default=[]))

    def _sends(self, service: Service) -> bool:
        """Whether its copy crosses from one side of the page to the other."""
        copy, left = service.outward, self.left
        if copy is None or not {service.cluster, copy.target} <= {*self.order}:
            return False
        return (service.cluster in left) != (copy.target in left)

    def _bands(self, named: Sequence[Service], division: int) -> list[Band] | None:
        """The bands in their rows; None if there are too few rows.

        Any ``division`` gives a band each to kept copies and to the rest by its ``_outcome``.
        """
        taken: set[tuple[str, int]] = set()
        ids = set(map(id, named))
        # the rows with arrows stay together, above the separate machines that are not copied
        late = [it for it in named if not (it.is_group or self._sends(it))]
        early = [it for it in named if it.is_group or self._sends(it)]
        if (bands := self._named(early, taken)) is None:
            return None
        rest = {name: list[Service]() for name in self.order}
        for service in self.services:
            if id(service) not in ids:
                rest[service.cluster].append(service)
        for side in (self.left, self.right):
            copied = self._copied_rest(side, rest, taken, division)
            if copied is None:
                return None
            bands += copied
        single = self._named(late, taken)
        others = self._other_rest(rest, taken, division)
        return None if single is None or others is None else bands + single + others

    def _named(self, services: Sequence[Service], taken: set[tuple[str, int]]) -> list[Band] | None:
        bands = []
        for service in services:
            copy, sends = service.outward, self._sends(service)
            ends = [service.cluster, *[copy.target] * sends] if copy else [service.cluster]
            if (row := self._take(ends, taken)) is None:
                return None
            bands.append(Band(service.cluster, row, (service,), True, sends=sends))
            bands += [Band(end, row, (service,), True, received=True) for end in ends[1:]]
        return bands

    def _other_rest(
        self, rest: dict[str, list[Service]], taken: set[tuple[str, int]], division: int
    ) -> list[Band] | None:
        bands = []
        for name in self.order:
            own, kept = tuple(rest[name]), tuple(self.kept[name])
            key = partial(_outcome, division=division)
            alike = [(tuple(it), ()) for _, it in groupby(sorted(own, key=key), key)]
            # controllers run here, and stand in the row of their peers
            peers = tuple(service for service in kept if service.has_controller_elsewhere)
            copied = tuple(service for service in kept if not service.has_controller_elsewhere)
            divided = (((), peers), *alike, ((), copied))
            for services, copies in divided if division else ((own, kept),):
                if not services and not copies:
                    continue
                if (row := self._take([name], taken)) is None:
                    return None
                bands.append(Band(name, row, services, kept=copies))
        return bands

    def _copied_rest(
        self,
        side: Sequence[str],
        rest: dict[str, list[Service]],
        taken: set[tuple[str, int]],
        division: int,
    ) -> list[Band] | None:
        """One row for all that a side sends; what it takes is removed from ``rest``."""
        senders = [name for name in side if any(map(self._sends, rest[name]))]
        received: dict[str, list[Service]] = {}
        for service in (other for name in senders for other in rest[name] if self._sends(other)):
            target = service.outward.target if service.outward else ""
            received.setdefault(target, []).append(service)
        if not senders:
            return []
        if (row := self._take([*senders, *received], taken)) is None:
            return None
        bands = [Band(name, row, tuple(sent), received=True) for name, sent in received.items()]
        for name in senders:
            sent = tuple(service for service in rest[name] if self._sends(service) or not division)
            bands.append(Band(name, row, sent, sends=True))
            rest[name] = [
                service for service in rest[name] if division and not self._sends(service)
            ]
        return bands

    def _take(self, ends: Sequence[str], taken: set[tuple[str, int]]) -> int | None:
        """The first row that is free in some clusters and in all between them."""
        places = [self.order.index(name) for name in ends]
        crossed = self.order[min(places) : max(places) + 1]
        for row in range(self.rows):
            if taken.isdisjoint(cells := [(name, row) for name in crossed]):
                taken.update(cells)
                return row
        return None
