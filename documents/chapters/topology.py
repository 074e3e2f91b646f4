"""The topology as a Mermaid flowchart, for a Markdown file that no picture accompanies."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from diagrams.picture.description import Describer
from diagrams.picture.model import ARRAYS, PLACES, Cluster, Service, Site, Topology, Witness
from diagrams.picture.topology import topology
from diagrams.picture.words import text
from facts.visible_text import excerpt, visible
from knowledge.estate.assessment.evaluate import Assessment

MAX_EDGES, MAX_CHARACTERS = 500, 50_000
"""Mermaid's default limits, past which it draws nothing."""
_MAX_NAMED = 8
"""Groups of servers in a cluster that get a box of their own."""
# Mermaid reads "direction LR" as a statement even between quotes.
_SYNTAX = re.compile(r"[^\w ,()+-]|_|(?<=direction) ")


def mermaid(assessment: Assessment, language: str) -> str:
    """The flowchart of a design as a fenced block."""
    return f"```mermaid\n{flowchart(topology(assessment, language))}```"


def flowchart(model: Topology) -> str:
    """As much detail as Mermaid's limits allow; a box says what is merged."""
    return next(chart for chart in _charts(Describer(model)) if chart.fits()).source()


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


def _charts(words: Describer) -> Iterator[_Chart]:
    """The design in ever less detail."""
    yield _Detailed(words, _MAX_NAMED)
    merged = _Detailed(words, 0)
    merged.nodes.append(f"note>{_label(words.text('description.merged.groups'))}]")
    yield merged
    limit = MAX_EDGES
    while limit:
        yield _sites_only(words, limit)
        limit //= 2


class _Detailed(_Chart):
    """Sites and clusters as frames around their hosts and guests."""

    def __init__(self, words: Describer, named: int) -> None:
        super().__init__(words)
        model = words.topology
        self._named, self._outside = named, dict[str, str]()
        self._ids = {name: f"c{number}" for number, name in enumerate(model.clusters)}
        self._services: dict[str, list[Service]] = {name: [] for name in model.clusters}
        self._held = Counter[str]()
        for service in model.services:
            self._services[service.cluster].append(service)
            if service.copy:
                self._held[service.copy.cluster] += len(service.copy.members)
        for number, site in enumerate(model.sites.values()):
            self._site(f"s{number}", site)
        self.nodes += [node + shape for node, shape in self._outside.items()]

    def _site(self, node: str, site: Site) -> None:
        words = self.words
        self.nodes.append(f"subgraph {node}[{_label(site.name)}]")
        if site.load_balancer:
            self.nodes.append(f"{node}b{{{{{_label(text('load-balancer', words.language))}}}}}")
        disks: dict[str, Cluster] = {}
        for cluster in site.clusters:
            self._cluster(cluster, node)
            hosts = self._ids[cluster.name]
            store = f"{node if cluster.storage in ARRAYS else hosts}d"
            disks[store] = cluster
            self.edges.append(f"{hosts} --- {store}")
        mirror = words.text("description.mirrored", how=site.mirrored[0]) if site.stretched else ""
        self.nodes += [
            f"{store}[({_label(words.storage(cluster), mirror)})]"
            for store, cluster in disks.items()
        ]
        self.nodes.append("end")

    def _cluster(self, cluster: Cluster, site: str) -> None:
        words, node, held = self.words, self._ids[cluster.name], self._held[cluster.name]
        hosts = [line for line in words.hosts(cluster) if line]
        hosts = hosts or [text("hosts.unknown", words.language)]
        copies = text("rest.held", words.language, count=held) if held else ""
        self.nodes.append(f"subgraph {node}f[{_label(cluster.title[0])}]")
        self.nodes.append(f"{node}[[{_label(*hosts, cluster.size[0], copies)}]]")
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
            if services[0].kind == "balanced":
                self.edges.append(f"{site}b --> {node}g{number}")
        self.nodes.append("end")

    def _guests(self, node: str, services: Sequence[Service]) -> None:
        """One box for services that are protected alike."""
        words, first = self.words, services[0]
        names = words.names([service.title[0] for service in services])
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
            target = self._ids.get(copy.cluster) or copy.place.replace("-", "")
            if copy.place:
                self._outside[target] = f"[({_label(text(f'place.{copy.place}', words.language))})]"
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
