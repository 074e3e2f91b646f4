"""The topology as a Mermaid flowchart, for a Markdown file that no picture accompanies."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from diagrams.picture.description import Describer
from diagrams.picture.model import ARRAYS, OFF, PLACES, Cluster, Service, Site, Topology, Witness
from diagrams.picture.topology import topology
from diagrams.picture.words import text
from facts.visible_text import excerpt, visible
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.blueprint.model import Blueprint, Role, Storage
from knowledge.estate.blueprint.parts import ALTERNATE, BUILDINGS, Area, Part, PartKind, Place
from knowledge.text.estate.places import building_names
from knowledge.text.explanation import duration_text

MAX_EDGES, MAX_CHARACTERS = 500, 50_000
"""Mermaid's default limits, past which it draws nothing."""
_MAX_NAMED = 8
"""Groups of servers in a cluster that get a box of their own."""
# Mermaid reads "direction LR" as a statement even between quotes.
_SYNTAX = re.compile(r"[^\w ,()+-]|_|(?<=direction) ")


def mermaid(assessment: Assessment, language: str) -> str:
    """The flowchart of a design as a fenced block."""
    return f"```mermaid\n{flowchart(topology(assessment, language), assessment.blueprint)}```"


def flowchart(model: Topology, blueprint: Blueprint) -> str:
    """As much detail as Mermaid's limits allow; a box says what is merged."""
    return next(chart for chart in _charts(Describer(model), blueprint) if chart.fits()).source()


class _Chart:
    def __init__(self, words: Describer) -> None:
        self.words = words
        self.nodes: list[str] = []
        self.edges: list[str] = []

    def source(self) -> str:
        return "flowchart LR\n" + "".join(f"  {line}\n" for line in self.nodes + self.edges)

    def fits(self) -> bool:
        length = len(self.source().encode("utf-16-le")) // 2  # as JavaScript counts
        return len(self.edges) <= MAX_EDGES and length <= MAX_CHARACTERS


def _charts(words: Describer, blueprint: Blueprint) -> Iterator[_Chart]:
    """The design in ever less detail."""
    yield _Detailed(words, blueprint, _MAX_NAMED)
    merged = _Detailed(words, blueprint, 0)
    merged.nodes.append(f"note>{_label(words.text('description.merged.groups'))}]")
    yield merged
    limit = MAX_EDGES
    while limit:
        yield _sites_only(words, limit)
        limit //= 2


class _Detailed(_Chart):
    """Sites, buildings and clusters as frames around their equipment, hosts and guests."""

    def __init__(self, words: Describer, blueprint: Blueprint, named: int) -> None:
        super().__init__(words)
        model, self._blueprint = words.topology, blueprint
        self._guest_nodes: dict[tuple[str, str], str] = {}
        self._named, self._outside = named, dict[str, str]()
        self._ids = {name: f"c{number}" for number, name in enumerate(model.clusters)}
        self._services: dict[str, list[Service]] = {name: [] for name in model.clusters}
        self._held, self._partners = Counter[str](), Counter[str]()
        for service in model.services:
            self._services[service.cluster].append(service)
            if service.copy:
                for member in service.copy.members:
                    counted = self._held if member.state == OFF else self._partners
                    counted[service.copy.cluster] += 1
        self._third_copies()
        for number, site in enumerate(model.sites.values()):
            self._site(f"s{number}", site)
        self.nodes += [node + shape for node, shape in self._outside.items()]

    def _third_copies(self) -> None:
        """An arrow from the hosts that keep replicas to those that they send them on to."""
        routes, language = Counter[tuple[str, str, int]](), self.words.language
        for workload in self._blueprint.workloads.values():
            senders = {vm.number: vm.cluster for vm in workload.machines_as(Role.REPLICA)}
            for vm in workload.machines_as(Role.EXTENDED):
                if workload.extension and vm.number in senders:
                    routes[senders[vm.number], vm.cluster, workload.extension.interval_s] += 1
        for (source, target, interval), count in routes.items():
            self._held[target] += count
            every = text("copy.interval", language, time=duration_text(interval, language))
            label = _label(self.words.text("description.extended"), every)
            self.edges.append(f"{self._ids[source]} ==>|{label}| {self._ids[target]}")

    def _site(self, node: str, site: Site) -> None:
        self.nodes.append(f"subgraph {node}[{_label(site.name)}]")
        for cluster in site.clusters:
            self._cluster(cluster)
        if site.stretched:
            names = building_names(self._blueprint.sites[site.name], self.words.language)
            for building, name in zip(BUILDINGS, names, strict=True):
                self.nodes.append(f"subgraph {node}p{building}[{_label(name)}]")
                self._building(node, site, building)
                self.nodes.append("end")
            self._mirrors(node, site)
        else:
            self._building(node, site, 0)
        self.nodes.append("end")
        for part in self._blueprint.parts_of(site.name):
            if part.kind is PartKind.BACKUP and not part.workloads:
                label = _label(text("copy.backup-restore", self.words.language))
                self.edges.append(f"{node} ==>|{label}| {self._place('off-site')}")
            elif part.kind is PartKind.USB_SERVER and not part.place.site:
                self._outside[f"{node}u"] = f"([{_label(text('usb-server', self.words.language))}])"
                self.edges.append(f"{self._place('off-site')} --- {node}u")

    def _building(self, node: str, site: Site, building: int) -> None:
        """The hosts, drives and equipment of a building; 0 is a site that has only one."""
        words, hosts = self.words, {}
        for cluster in site.clusters:
            own = hosts[cluster.name] = self._ids[cluster.name]
            if building:
                hosts[cluster.name] = f"{own}h{building}"
                names = words.hosts(replace(cluster, hosts=cluster.hosts[building - 1 : building]))
                self.nodes.append(f"{own}h{building}[[{_label(self._hosts(names))}]]")
                self.edges.append(f"{own} --- {own}h{building}")
            if not self._storage(cluster).array:
                self.nodes.append(f"{own}d{building}[({_label(words.storage(cluster))})]")
                self.edges.append(f"{hosts[cluster.name]} --- {own}d{building}")
        for part in self._blueprint.parts_of(site.name):
            if part.place == Place(Area.SITE, site.name, building):
                self._equipment(node, site, part, hosts)

    def _equipment(self, node: str, site: Site, part: Part, hosts: Mapping[str, str]) -> None:
        words, building = self.words, part.place.building
        state = words.text(f"description.ownership.{part.state}")
        nodes = (
            self._guest_nodes.get((name, cluster)) for name in part.workloads for cluster in hosts
        )
        guests = dict.fromkeys(filter(None, nodes))
        if part.kind is PartKind.LOAD_BALANCER:
            name = text("load-balancer", words.language) + f" × {part.count}" * (part.count > 1)
            self.nodes.append(f"{node}b{building}{{{{{_label(name, state)}}}}}")
            # at a recovery site the farm is among the copies that the hosts keep
            farms = guests or [next(iter(hosts.values()))]
            self.edges += [f"{node}b{building} --> {farm}" for farm in farms]
        elif part.kind is PartKind.USB_SERVER:
            label = _label(text("usb-server", words.language), state)
            self.nodes.append(f"{node}u{building}([{label}])")
            users_of_it = guests or [next(iter(hosts.values()))]
            self.edges += [f"{user} --- {node}u{building}" for user in users_of_it]
        elif part.of == ALTERNATE:
            shape = f"{node}a([{_label(text('witness.alternate', words.language))}])"
            if shape not in self.nodes:
                self.nodes.append(shape)
                self.edges.append(f"{next(iter(hosts.values()))} -.- {node}a")
        elif part.kind is PartKind.ARRAY:
            array = _array_node(node, part.of, building)
            users = [cluster for cluster in site.clusters if cluster.name in part.clusters]
            name = text(f"storage.{part.of}", words.language)
            if users and users[0].storage == part.of:
                name = words.storage(users[0])
            for servers in site.parts(PartKind.FILE_SERVER, max(building - 1, 0)) * bool(users):
                state = words.series((text("nodes", words.language, count=servers.count), state))
            self.nodes.append(f"{array}[({_label(name, state)})]")
            # guests that attach themselves use the second array only after a failure
            ends = [
                *(hosts[cluster.name] for cluster in users),
                *(guests if building < BUILDINGS[1] else ()),
            ]
            self.edges += [f"{end} --- {array}" for end in ends]

    def _mirrors(self, node: str, site: Site) -> None:
        """What keeps the storage of two buildings in step; a single array serves both."""
        edges = []
        for cluster in site.clusters:
            storage, own = self._storage(cluster), self._ids[cluster.name]
            first, second = (
                _array_node(node, storage.array, number) if storage.array else f"{own}d{number}"
                for number in BUILDINGS
            )
            if storage.replication:
                mode = "asynchronous" if "asynchronous" in storage.replication else "synchronous"
                way = (
                    "array-replication"
                    if storage.replication.startswith("array")
                    else "storage-replica"
                )
                label = _label(*(text(f"copy.{key}", self.words.language) for key in (way, mode)))
                edges.append(f"{first} ==>|{label}| {second}")
            elif storage.array:
                edges.append(f"{own}h{BUILDINGS[1]} --- {first}")
            elif storage.kind == "s2d":
                edges.append(
                    f"{first} <==>|{_label(text('mirror.s2d', self.words.language))}| {second}"
                )
        self.edges += dict.fromkeys(edges)

    def _storage(self, cluster: Cluster) -> Storage:
        return self._blueprint.clusters[cluster.name].storage

    def _hosts(self, names: Sequence[str]) -> str:
        return names[0] or text("hosts.unknown", self.words.language)

    def _place(self, place: str) -> str:
        """The node of Azure or of the off-site backup."""
        node = place.replace("-", "")
        self._outside[node] = f"[({_label(text(f'place.{place}', self.words.language))})]"
        return node

    def _cluster(self, cluster: Cluster) -> None:
        words, node, held = self.words, self._ids[cluster.name], self._held[cluster.name]
        hosts = (
            words.text("description.buildings")
            if cluster.hosts[1:]
            else self._hosts(words.hosts(cluster))
        )
        copies = text("rest.held", words.language, count=held) if held else ""
        self.nodes.append(f"subgraph {node}f[{_label(cluster.title[0])}]")
        running = self._partners[cluster.name]
        partners = text("rest.partners", words.language, count=running) if running else ""
        self.nodes.append(f"{node}[[{_label(hosts, cluster.size[0], copies, partners)}]]")
        self._witness(node, cluster.witness, 1)
        alike: dict[object, list[Service]] = {}
        named = 0
        for service in self._services[cluster.name]:
            named += service.is_group
            target = service.copy and service.copy.cluster
            alone = service.is_group and named <= self._named
            alike.setdefault(named if alone else (target, words.protection(service)), []).append(
                service
            )
        for number, services in enumerate(alike.values()):
            self._guests(f"{node}g{number}", services)
            names = (name for service in services for name in service.workloads)
            self._guest_nodes |= {(name, cluster.name): f"{node}g{number}" for name in names}
        self.nodes.append("end")

    def _guests(self, node: str, services: Sequence[Service]) -> None:
        """One box for services that are protected alike."""
        words, first = self.words, services[0]
        names = words.names([*dict.fromkeys(service.title[0] for service in services)])
        machines = words.machines(sum(len(service.members) for service in services))
        if first.is_group and len(services) == 1:
            machines = words.members(first.members)
        copy = first.copy
        is_local = copy is not None and copy.cluster == first.cluster
        label = _label(names, first.method[0], machines, words.copy(first) if is_local else "")
        self.nodes.append(f"{node}({label})")
        if first.shared_disks:
            self.nodes.append(f"{node}d[({_label(words.shared_disks(first))})]")
            self.edges.append(f"{node} --- {node}d")
        self._witness(node, first.witness, len(services))
        if copy := first.backup if is_local else copy:
            target = self._place(copy.place) if copy.place else self._ids[copy.cluster]
            arrow = "<==>" if copy.mutual else "==>"
            self.edges.append(f"{node} {arrow}|{_label(copy.label[0], *copy.detail[:1])}| {target}")

    def _witness(self, owner: str, witness: Witness | None, count: int) -> None:
        if witness is None:
            return
        shape = f"([{_label(self.words.witness(witness), f'× {count}' if count > 1 else '')}])"
        if witness.place in PLACES:
            self._outside[f"{owner}w"] = shape
        else:
            self.nodes.append(f"{owner}w{shape}")
        self.edges.append(f"{owner} -.- {owner}w")


def _array_node(site: str, kind: str, building: int) -> str:
    return f"{site}a{ARRAYS.index(kind)}p{building}"


def _sites_only(words: Describer, limit: int) -> _Chart:
    """At most so many sites, and as many of the routes that carry most machines."""
    model, chart = words.topology, _Chart(words)
    ids = {name: f"s{number}" for number, name in enumerate(list(model.sites)[:limit])}
    machines, routes = _totals(model)
    for name, node in ids.items():
        hosts = sum(len(hosts) for it in model.sites[name].clusters for hosts in it.hosts)
        counts = text("hosts", words.language, count=hosts or "?"), words.machines(machines[name])
        chart.nodes.append(f"{node}[{_label(excerpt(name), *counts)}]")
    drawn = [(ends, count) for ends, count in routes.most_common() if ids.keys() >= set(ends)]
    chart.edges = [f"{ids[a]} ==>|{count}| {ids[b]}" for (a, b), count in drawn[:limit]]
    notes = [words.text("description.merged.sites")]
    omitted = {"sites": len(model.sites) - len(ids), "routes": len(routes) - len(chart.edges)}
    notes += [
        words.text(f"description.omitted.{key}", count=count)
        for key, count in omitted.items()
        if count
    ]
    chart.nodes.append(f"note>{_label(*notes)}]")
    return chart


def _totals(model: Topology) -> tuple[Counter[str], Counter[tuple[str, str]]]:
    """The machines of each site, and those copied from one site to another."""
    machines, routes = Counter[str](), Counter[tuple[str, str]]()
    for service in model.services:
        site = model.clusters[service.cluster].site
        machines[site] += service.machines
        if service.copy and (target := model.target_site(service)):
            routes[site, target] += len(service.copy.members)
    return machines, routes


def _label(*lines: str) -> str:
    """Quoted text in which whatever Mermaid could interpret is an entity code."""
    shown = map(visible, filter(None, lines))
    coded = (_SYNTAX.sub(lambda match: f"#{ord(match[0])};", line) for line in shown)
    return '"' + "<br/>".join(coded) + '"'
