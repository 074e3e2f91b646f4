"""The new parts of a site as items of its order list."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import ceil

from facts.prices import Kind
from knowledge.estate.assessment.model import Values
from knowledge.estate.assessment.order_hardware import usable
from knowledge.estate.assessment.order_item import HARD_DISKS, Item
from knowledge.estate.blueprint.model import Blueprint, Role
from knowledge.estate.blueprint.parts import THIRD_PLACE, Ownership, Part, PartKind
from knowledge.estate.capacity.bulk_data import keeps_bulk_data
from knowledge.estate.capacity.replication import Replication, is_to_be_ordered
from knowledge.estate.capacity.site_capacity import SiteCapacity
from knowledge.tables.storage_space import GIB, TB

_WITH_HOSTS = (
    *(PartKind.ARRAY, PartKind.STORAGE_SWITCH, PartKind.REPLICATION_LICENCE),
    *(PartKind.GPU, PartKind.WITNESS),
)
"""Parts that are listed only where the hosts can be sized."""


def part_items(
    blueprint: Blueprint, site: str, capacities: Mapping[str, SiteCapacity], *, sized: bool
) -> Iterator[Item]:
    """Every new part of a site except its lines to other sites, which follow from their load."""
    new = [
        part
        for part in blueprint.parts_of(site)
        if part.state is Ownership.NEW and (sized or part.kind not in _WITH_HOSTS)
    ]
    for part in new:
        match part.kind:
            case PartKind.ARRAY:
                alike = sum((other.kind, other.of) == (part.kind, part.of) for other in new)
                yield from _array(blueprint, part, capacities, alike)
            case PartKind.STORAGE_SWITCH:
                yield Item(site, Kind.SWITCH, part.count, "fc")
                yield Item(site, Kind.SWITCH_PORT, part.ports, "fc")
            case PartKind.REPLICATION_LICENCE:
                yield Item(site, Kind.REPLICATION_LICENCE, part.count)
            case PartKind.LOAD_BALANCER:
                yield Item(site, Kind.LOAD_BALANCER, part.count, part.of, details=_building(part))
            case PartKind.GPU:
                yield Item(site, Kind.GPU, part.count, part.of, at_least=part.of == "shared")
            case PartKind.WITNESS:
                kind = "third-place" if part.place == THIRD_PLACE else part.of
                purpose = "for-hosts" if part.clusters else "for-guests"
                yield Item(site, Kind.WITNESS, 1, kind, details=((purpose, ""),))
            case PartKind.LINE if part.clusters:
                yield Item(site, Kind.CAMPUS_LINK, 1)
            case PartKind.BACKUP | PartKind.AZURE:
                yield from _offsite(blueprint, part)


def line_items(blueprint: Blueprint, site: str, lines: Sequence[Replication]) -> Iterator[Item]:
    """A line serves both directions, so the site that sends more lists it."""
    for line in lines:
        if line.source != site:
            continue
        both = [other for other in lines if {other.source, other.target} == {site, line.target}]
        busier = line is max(both, key=lambda other: other.line_needed)
        if busier and is_to_be_ordered(blueprint, line):
            at_least = any(other.left_out for other in both)
            item = Item(site, Kind.LINE, max(1, line.line_needed), "", at_least)
            above = line.line_needed - max(other.least_needed for other in both)
            yield replace(item, details=(("to", line.target),), above_least=above)


def _building(part: Part) -> Values:
    return (("building", part.place.building),) if part.place.building else ()


def _array(
    blueprint: Blueprint, array: Part, capacities: Mapping[str, SiteCapacity], alike: int
) -> Iterator[Item]:
    """An array with its capacity; ``alike`` are bought. Nobody states what guests keep on one."""
    site, clusters = array.site, [blueprint.clusters[name] for name in array.clusters]
    spaces = [usable(blueprint, cluster, capacities[cluster.name]) for cluster in clusters]
    terabytes = max(1, ceil(sum(size for size, _ in spaces) / TB))
    at_least = not spaces or any(minimum for _, minimum in spaces)
    purpose: Values = () if clusters else (("for-guests", ""),)
    where = _building(array) if alike == 1 else ()
    replicating = any(cluster.storage.replication.startswith("array") for cluster in clusters)
    feature = (("replicating", ""),) if replicating else ()
    yield Item(site, Kind.STORAGE_SYSTEM, 1, array.of, details=(*purpose, *feature, *where))
    per_array = (("per-array", terabytes),) if alike > 1 else ()
    media = (HARD_DISKS,) if clusters and keeps_bulk_data(blueprint, site) else ()
    details = (*purpose, *media, *per_array, *where)
    yield Item(site, Kind.ARRAY_CAPACITY, terabytes, array.of, at_least, details=details)


def _offsite(blueprint: Blueprint, part: Part) -> Iterator[Item]:
    disks = [
        (vm.size.disk or 0) * GIB * (100 + blueprint.clusters[vm.cluster].growth_percent) / 100
        for name in part.workloads
        for vm in blueprint.workloads[name].machines_as(Role.MEMBER)
    ]
    kind = Kind.AZURE_CAPACITY if part.kind is PartKind.AZURE else Kind.BACKUP_CAPACITY
    yield Item(part.site, kind, max(1, ceil(sum(disks) / TB)), at_least=not all(disks))
    if part.kind is PartKind.AZURE:
        yield Item(part.site, Kind.AZURE_INSTANCE, len(disks), details=(("azure-needs", ""),))
