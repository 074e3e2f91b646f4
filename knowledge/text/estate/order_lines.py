"""The order list as a customer reads it: each thing with its specification, as plain text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from facts.prices import Kind
from knowledge.estate.assessment.order_hardware import servers
from knowledge.estate.assessment.order_item import Item
from knowledge.estate.blueprint.model import Blueprint
from knowledge.text.catalogue import phrase
from knowledge.text.estate.machine_sets import enumeration, subjects_name
from knowledge.text.estate.order import description_parts
from knowledge.text.estate.places import name_within_site
from knowledge.text.sentences import comma_list

_PART_OF = {
    Kind.HOST_PORT: Kind.SERVER,
    Kind.HBA_PORT: Kind.SERVER,
    Kind.SWITCH_PORT: Kind.SWITCH,
    Kind.ARRAY_CAPACITY: Kind.STORAGE_SYSTEM,
}
"""What is counted apart for its price, and bought with something else."""


class Line(NamedTuple):
    """An item of one site."""

    item: Item
    name: str
    specification: str


def lines_of(blueprint: Blueprint, order: Sequence[Item], language: str) -> Iterator[Line]:
    """Without prices, ports and capacities are told with what has them, if each has the same."""
    sites: dict[str, list[Item]] = {}
    for item in order:
        sites.setdefault(item.site, []).append(item)
    folded: set[Item] = set()
    further: dict[Item, list[str]] = {}
    for item in () if blueprint.terms.prices else order:
        if owners := _owners(blueprint, item, sites[item.site]):
            folded.add(item)
            count = sum(owner.count for owner in owners)
            text = _share_text(item, count, sites[item.site], language)
            for owner in owners:
                further.setdefault(owner, []).append(text)
    for item in sorted(order, key=lambda own: list(Kind).index(own.kind)):
        if item not in folded:
            details = dict(item.details)
            if "workload" in details:
                details["workload"] = subjects_name(blueprint, [str(details["workload"])], language)
            name, *parts = description_parts(replace(item, details=(*details.items(),)), language)
            shares = further.get(item, [])
            if item.kind is Kind.SWITCH and shares[1:]:
                used = enumeration(shares, language)
                parts[0] = phrase("order.share.switch", language, speed=parts[0], ports=used)
                shares = []
            if item.kind is Kind.STORAGE_SYSTEM:
                shares = [*shares, phrase("order.detail.controllers", language)]
            parts += [*shares, *_clusters_text(blueprint, item, language)]
            yield Line(item, name, comma_list(parts, language))


def _clusters_text(blueprint: Blueprint, item: Item, language: str) -> list[str]:
    """Which clusters of its site a server is for, unless it is for all."""
    clusters = blueprint.clusters_at(item.site) if item.kind is Kind.SERVER else ()
    own = [cluster for cluster in clusters if next(servers(cluster, 1)).details == item.details]
    names = enumeration((name_within_site(cluster, language) for cluster in own), language)
    return [phrase("order.detail.workload", language, value=names)] * (0 < len(own) < len(clusters))


def _owners(blueprint: Blueprint, item: Item, others: Sequence[Item]) -> list[Item]:
    kind = _PART_OF.get(item.kind)
    owners = [other for other in others if other.kind is kind]
    if item.at_least or not owners:
        return []
    if kind is Kind.SERVER:
        clusters = blueprint.clusters_at(item.site)
        alike = len({cluster.host.ports for cluster in clusters}) == 1
        hosts = sum(cluster.hosts or 0 for cluster in clusters)
        whole = hosts == sum(owner.count for owner in owners) and not item.count % hosts
        return owners if alike and whole else []
    if kind is Kind.SWITCH:  # the ports of every speed are on the same switches
        ports = (other for other in others if other.kind is item.kind)
        return [] if owners[1:] or any(it.count % owners[0].count for it in ports) else owners
    owners = [owner for owner in owners if owner.of == item.of]
    if len(owners) != 1:
        return []
    only = sum((other.kind, other.of) == (item.kind, item.of) for other in others) == 1
    plain = set(item.details) <= set(owners[0].details)
    return owners if only and plain and owners[0].count == 1 else []


def _share_text(item: Item, owners: int, others: Sequence[Item], language: str) -> str:
    of = phrase(f"order.type.{item.of}", language) if item.of else ""
    key = "port" if item.kind is Kind.HOST_PORT and not of else item.kind
    if item.kind is Kind.SWITCH_PORT and of and sum(it.kind is item.kind for it in others) > 1:
        key = "switch-port.of-speed"
    return phrase(f"order.share.{key}", language, n=f"{item.count // owners:,}", of=of)
