"""The picture as a Mermaid flowchart, for a Markdown file that no drawing accompanies."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field

from diagrams.picture.content.model import Card, Topology
from diagrams.picture.content.words import Words
from diagrams.picture.description import Describer
from diagrams.picture.picture import Picture
from facts.visible_text import excerpt, visible
from knowledge.briefing.briefing import Briefing
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.text.catalogue import phrase

MAX_EDGES, MAX_CHARACTERS = 500, 50_000
"""Mermaid's default limits, past which it draws nothing."""
# Mermaid reads "direction LR" as a statement even between quotes.
_SYNTAX = re.compile(r"[^\w ,、()+-]|_|(?<=direction) ")


def mermaid(result: Briefing | Assessment, language: str) -> str:
    """Return the flowchart of a design as a fenced block."""
    picture = Picture(result, language)
    return f"```mermaid\n{flowchart(picture.topology, picture.words)}```"


def flowchart(topology: Topology, words: Words) -> str:
    """Return as much detail as Mermaid's limits allow; a box says what is merged."""
    chart, limit = _detailed(topology, words), MAX_EDGES
    while not chart.fits():
        chart = _cards_only(topology, words, limit)
        limit //= 2
    return chart.source()


@dataclass
class _Chart:
    nodes: list[str] = field(default_factory=list)
    edges: list[str] = field(default_factory=list)

    def source(self) -> str:
        return "flowchart LR\n" + "".join(f"  {line}\n" for line in self.nodes + self.edges)

    def fits(self) -> bool:
        length = len(self.source().encode("utf-16-le")) // 2  # as JavaScript counts
        return len(self.edges) <= MAX_EDGES and length <= MAX_CHARACTERS


def _detailed(topology: Topology, words: Words) -> _Chart:
    chart, describer = _Chart(), Describer(topology, words)
    for number, card in enumerate(topology.cards.values()):
        chart.nodes.append(f"subgraph s{number}[{_label(str(card.title))}]")
        if card.hosts:
            chart.nodes += _equipment(f"c{number}", card, describer, words)
            chart.edges += _cables(f"c{number}", card)
        for band in topology.bands_on(card.key):
            names = next(band.names.forms(), str(band.names))
            chart.nodes.append(f"b{band.key}({_label(names, *describer.band(band))})")
        chart.nodes.append("end")
    for arrow in topology.arrows.values():
        line, label = "<==>" if arrow.mutual else "==>", _label(arrow.method, arrow.interval)
        chart.edges.append(f"b{arrow.source} {line}|{label}| b{arrow.target}")
    return chart


def _equipment(node: str, card: Card, describer: Describer, words: Words) -> Iterator[str]:
    broker = words.text("broker") if card.broker else ""
    hosts = "" if card.buildings else describer.hosts(card.hosts[0])
    yield f"{node}[[{_label(card.platform, hosts, card.size, broker)}]]"
    stores = [
        f"{node}d{number}[({_label(describer.storage(storage))})]"
        for number, storage in enumerate(card.storage)
    ]
    for number, name in enumerate(card.buildings):
        yield f"subgraph {node}p{number}[{_label(name)}]"
        yield f"{node}h{number}[[{_label(describer.hosts(card.hosts[number]) or name)}]]"
        yield from stores[number : number + 1]
        yield "end"
    if not card.buildings:
        yield from stores
    for number, note in enumerate(card.notes):
        yield f"{node}n{number}([{_label(describer.note(note))}])"
    yield f"{node}l>{_label(describer.loss(card))}]"


def _cables(node: str, card: Card) -> Iterator[str]:
    for number in range(len(card.buildings)):
        yield f"{node} --- {node}h{number}"
        yield f"{node}h{number} --- {node}d{min(number, len(card.storage) - 1)}"
    if not card.buildings:
        yield f"{node} --- {node}d0"
    if card.mirror:
        yield f"{node}d0 ==>|{_label(card.mirror.method, card.mirror.mode)}| {node}d1"
    for number in range(len(card.notes)):
        yield f"{node} -.- {node}n{number}"


def _cards_only(topology: Topology, words: Words, limit: int) -> _Chart:
    """Return at most so many cards, and as many of the routes that carry most VMs."""
    chart, routes = _Chart(), Counter[tuple[str, str]]()
    ids = {key: f"s{number}" for number, key in enumerate(list(topology.cards)[:limit])}
    for key, node in ids.items():
        card = topology.cards[key]
        chart.nodes.append(f"{node}[{_label(excerpt(str(card.title)), card.platform)}]")
    for arrow in topology.arrows.values():
        source, target = topology.bands[arrow.source], topology.bands[arrow.target]
        routes[source.card, target.card] += len(target.machines)
    drawn = [(ends, count) for ends, count in routes.most_common() if ids.keys() >= set(ends)]
    chart.edges = [f"{ids[a]} ==>|{count}| {ids[b]}" for (a, b), count in drawn[:limit]]
    notes = [phrase("description.merged.sites", words.language)]
    omitted = {"sites": len(topology.cards) - len(ids), "routes": len(routes) - len(chart.edges)}
    for key, count in omitted.items():
        if count:
            notes.append(phrase(f"description.omitted.{key}", words.language, count=count))
    chart.nodes.append(f"note>{_label(*notes)}]")
    return chart


def _label(*lines: str) -> str:
    """Return quoted text in which whatever Mermaid could interpret is an entity code."""
    shown = map(visible, filter(None, lines))
    coded = (_SYNTAX.sub(lambda match: f"#{ord(match[0])};", line) for line in shown)
    return '"' + "<br/>".join(coded) + '"'
