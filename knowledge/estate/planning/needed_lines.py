"""The lines that carry no copy: to a provider, between controllers, and to a remote witness."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain

from facts.design import Design
from knowledge.decisions import SITE_RECOVERY
from knowledge.estate.blueprint.model import (
    CONTROLLER,
    Blueprint,
    Dependency,
    Event,
    Role,
    Workload,
)
from knowledge.estate.blueprint.parts import AZURE, Area, Ownership, Part, PartKind, Place
from knowledge.estate.planning.reader import number

_Need = tuple[Place, frozenset[Place], str]
"""A place, the places of which it has to reach one, and what for."""


def needed_lines(blueprint: Blueprint, design: Design, parts: Sequence[Part]) -> Iterator[Part]:
    """The lines that ``parts`` lack. No load sizes them, so they are owned or asked about."""
    joined = {frozenset((_at(part.site), part.to)) for part in parts if part.to}
    rank = {_at(site): position for position, site in enumerate(blueprint.sites)}
    providers = _Providers(blueprint)
    needs = chain(providers.of_controllers(), providers.of_dependants(), _votes(blueprint, parts))
    for here, places, purpose in dict.fromkeys(needs):
        if here in places or any(frozenset((here, place)) in joined for place in places):
            continue
        lines = (
            _line(design, here, there, purpose)
            for there in sorted(places, key=lambda place: rank.get(place, len(rank)))
            if frozenset((here.site, there.site)) not in blueprint.unconnected
        )
        line = min(lines, key=lambda line: line.state is not Ownership.OWNED, default=None)
        if line and line.to:
            joined.add(frozenset((line.place, line.to)))
            yield line


def _at(site: str) -> Place:
    return Place(Area.SITE, site)


def _line(design: Design, here: Place, there: Place, purpose: str) -> Part:
    if not here.site:
        here, there = there, here
    if there.site:
        link = design.link(here.site, there.site).answers
        stated = link.get("connected") == "yes" or bool(number(link.get("replica_mbps", "")))
    else:
        azure = design.site(here.site).answers.get("witness.azure")
        stated = there == AZURE and purpose == "witness" and azure in ("yes", "keyless")
    state = Ownership.OWNED if stated else Ownership.UNKNOWN
    return Part(PartKind.LINE, here.site, here, state, purpose, to=there)


def _votes(blueprint: Blueprint, parts: Sequence[Part]) -> Iterator[_Need]:
    """Every site with a vote has to reach a witness that stands at none of them."""
    for part in parts:
        if part.kind is PartKind.WITNESS and not part.place.site:
            sites = [part.site] + [
                blueprint.clusters[workload.copy.target].site
                for workload in (blueprint.workloads[name] for name in part.workloads)
                if workload.group and workload.group.remote_votes and workload.copy
            ]
            yield from ((_at(site), frozenset((part.place,)), "witness") for site in sites)


class _Providers:
    """Where workloads and their providers run, normally and after the loss of a site."""

    def __init__(self, blueprint: Blueprint) -> None:
        self._blueprint = blueprint
        self._directories: dict[tuple[tuple[str, ...], str], frozenset[Place]] = {}
        self._running: dict[str, set[str]] = {}
        for name, workload in blueprint.workloads.items():
            if workload.product == CONTROLLER:
                machines = workload.machines_as(Role.MEMBER, Role.STANDBY)
                self._running[name] = {blueprint.clusters[vm.cluster].site for vm in machines}
        for vm in blueprint.added_controllers:
            self._running[vm.workload].add(blueprint.clusters[vm.cluster].site)

    def of_controllers(self) -> Iterator[_Need]:
        """Each site with a controller replicates with an earlier one, which joins them all."""
        earlier: set[Place] = set()
        hosting = {site for sites in self._running.values() for site in sites}
        for site in filter(hosting.__contains__, self._blueprint.sites):
            peers = self._directory(self._blueprint.directories[site], "") & earlier
            yield _at(site), peers, "directory"
            earlier.add(_at(site))

    def of_dependants(self) -> Iterator[_Need]:
        """What each workload has to reach from wherever it runs."""
        workloads = self._blueprint.workloads
        for name, workload in sorted(workloads.items()):
            for dependency in self._blueprint.dependencies[name]:
                for lost in self._losses(workload, dependency):
                    if (here := self._after(workload, lost)) is None:
                        continue
                    if dependency.kind == "directory":
                        site = self._blueprint.sites.get(here.site)
                        if not (site and site.outside_controller):
                            yield here, self._directory(dependency.providers, lost), "directory"
                        continue
                    for provider in dependency.providers:
                        if there := self._after(workloads[provider], lost):
                            yield here, frozenset((there,)), "dependency"

    def _losses(self, workload: Workload, dependency: Dependency) -> list[str]:
        """No site, then those whose loss it has to survive."""
        if not any(need.event is Event.SITE for need in workload.requirements):
            return [""]
        providers = () if dependency.kind == "directory" else dependency.providers
        return ["", workload.site, *(self._blueprint.workloads[name].site for name in providers)]

    def _after(self, workload: Workload, lost: str) -> Place | None:
        if workload.site != lost:
            return _at(workload.site)
        if workload.offsite and workload.offsite.kind == SITE_RECOVERY:
            return AZURE
        return next((_at(target) for _, target in self._blueprint.hops(workload)), None)

    def _directory(self, providers: tuple[str, ...], lost: str) -> frozenset[Place]:
        if (providers, lost) not in self._directories:
            workloads = self._blueprint.workloads
            running = {site for name in providers for site in self._running[name]}
            recovered = filter(None, (self._after(workloads[name], lost) for name in providers))
            self._directories[providers, lost] = frozenset(
                (*map(_at, running - {lost}), *recovered)
            )
        return self._directories[providers, lost]
