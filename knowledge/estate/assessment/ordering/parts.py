"""The new parts of a site as items of its order list."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from heapq import nlargest
from math import ceil

from facts.sections.prices import Kind
from knowledge.estate.assessment.checks.offsite import (
    azure_replication_links,
    is_azure_line_ordered,
)
from knowledge.estate.assessment.model import Values
from knowledge.estate.assessment.ordering.backup_store import (
    backup_store_item,
    offsite_backup_items,
    terabytes_with_growth,
)
from knowledge.estate.assessment.ordering.hardware import (
    split_capacity_by_media,
    usable_space_to_order,
)
from knowledge.estate.assessment.ordering.item import (
    AT_THIRD_PLACE,
    FOR_FILE_SERVER,
    FOR_SMALL_SERVER,
    Item,
)
from knowledge.estate.blueprint.kinds import Arbiter
from knowledge.estate.blueprint.model import Blueprint, BlueprintVm, Cluster, Role
from knowledge.estate.blueprint.parts import THIRD_PLACE, Ownership, Part, PartKind
from knowledge.estate.capacity.replication import (
    Replication,
    awaits_signed_upgrade,
    link_must_be_ordered,
    next_sold_mbps,
)
from knowledge.estate.capacity.site_capacity import SiteCapacity, grown_size_percent
from knowledge.estate.capacity.synchronous_writes import least_mbps_of_new_link
from knowledge.estate.licensing import windows
from knowledge.estate.planning.azure_controller import CONTROLLER_SIZE
from knowledge.estate.planning.beside_hosts.devices import SMALL_SERVER
from knowledge.estate.planning.storage_parts import NODES, PATHS, array_switch_port_count
from knowledge.guidance import figure
from knowledge.tables.storage_space import GIB, TB

_WITH_HOSTS = (
    PartKind.ARRAY,
    PartKind.STORAGE_SWITCH,
    PartKind.REPLICATION_LICENCE,
    PartKind.FILE_SERVER,
    PartKind.GPU,
    PartKind.WITNESS,
    PartKind.SMALL_SERVER,
    PartKind.WITNESS_NAS,
)
"""Parts that are listed only where the hosts can be sized."""
_ARBITERS: Mapping[str, Values] = {
    Arbiter.THIRD_PLACE: (AT_THIRD_PLACE,),
    Arbiter.OUTSIDE: (("outside-hosts", ""),),
}


def items_for_new_parts(
    blueprint: Blueprint, site: str, capacities: Mapping[str, SiteCapacity], *, sized: bool
) -> Iterator[Item]:
    """Yield the items for every new part of a site, except its links to other sites.

    The links follow from their load; see ``link_items``. Unless the hosts can be ``sized``, the
    parts that are bought with them are left out.
    """
    new = [
        part
        for part in blueprint.parts_used_by_site(site)
        if part.state is Ownership.NEW and (sized or part.kind not in _WITH_HOSTS)
    ]
    for part in new:
        if part.kind is PartKind.ARRAY:
            alike = sum((other.kind, other.of) == (part.kind, part.of) for other in new)
            yield from _array_and_capacity_items(blueprint, part, capacities, alike)
        elif part.kind is PartKind.REPLICATION_SOFTWARE:
            yield _replication_software_item(blueprint, part)
        elif part.kind is PartKind.FILE_SERVER:
            yield from _file_server_items(blueprint, part)
        elif part.kind is PartKind.SMALL_SERVER:
            yield from _small_server_items(blueprint, part)
        elif part.kind is PartKind.BACKUP_STORE:
            yield backup_store_item(blueprint, site, _building_number_as_item_details(part))
        elif part.kind is PartKind.BACKUP and not part.place.site:
            yield from offsite_backup_items(blueprint, site)
        elif part.kind is PartKind.AZURE:
            yield from _azure_items(blueprint, part)
        else:
            yield from _items_for_part_needing_no_sizing(part)
    for part in blueprint.infrastructure:
        if part.kind is PartKind.BACKUP and part.place.site == site:  # another site's copy
            yield from offsite_backup_items(blueprint, part.site)


def _items_for_part_needing_no_sizing(part: Part) -> Iterator[Item]:
    """Yield the items for a part that is only counted and has no size to work out."""
    site = part.site
    match part.kind:
        case PartKind.STORAGE_SWITCH:
            yield Item(site, Kind.SWITCH, part.count, "fc")
            yield Item(site, Kind.SWITCH_PORT, part.ports, "fc")
        case PartKind.USB_SERVER:
            kept = (
                (("with-backup", ""),)
                if part.place == THIRD_PLACE
                else _building_number_as_item_details(part)
            )
            yield Item(site, Kind.USB_SERVER, part.count, details=kept)
        case PartKind.REPLICATION_LICENCE:
            yield Item(site, Kind.REPLICATION_LICENCE, part.count)
        case PartKind.LOAD_BALANCER:
            yield Item(
                site,
                Kind.LOAD_BALANCER,
                part.count,
                part.of,
                details=_building_number_as_item_details(part),
            )
        case PartKind.GPU:
            yield Item(site, Kind.GPU, part.count, part.of, at_least=part.of == "shared")
        case PartKind.WITNESS:
            kind = "third-place" if part.place == THIRD_PLACE else part.of
            purpose = "for-hosts" if part.clusters else "for-guests"
            yield Item(site, Kind.WITNESS, 1, kind, details=((purpose, ""),))
        case PartKind.WITNESS_NAS:
            details = (("smb-signing", ""), *_place_as_item_details(part))
            yield Item(site, Kind.WITNESS_NAS, part.count, details=details)
        case PartKind.ARBITER:
            yield Item(
                site,
                Kind.ARBITER,
                part.count,
                details=_ARBITERS.get(part.of, _building_number_as_item_details(part)),
            )
        case PartKind.AZURE_CONTROLLER:
            sizes = {"vcpus": "vcpus", "memory": "memory_gb", "disk": "disk_gb"}
            size = tuple((key, figure(CONTROLLER_SIZE, value)) for key, value in sizes.items())
            yield Item(site, Kind.AZURE_CONTROLLER, 1, details=(*size, ("with-vpn", "")))
        case PartKind.STORAGE_SOFTWARE:
            yield Item(site, Kind.STORAGE_SOFTWARE, part.count)
        case PartKind.LINE if part.clusters:
            yield Item(site, Kind.CAMPUS_LINK, 1)


def link_items(blueprint: Blueprint, site: str, links: Sequence[Replication]) -> Iterator[Item]:
    """Yield the items for the links that a site has to order.

    A link serves both directions, so the site that sends more lists it.
    """

    def rank_as_buyer(link: Replication) -> tuple[float, bool, str]:
        source = blueprint.sites[link.source]  # a tie must not depend on the names of the sites
        return -link.line_needed, source.role == "dr", source.host_prefix

    for link in links:
        if link.source != site:
            continue
        both_directions = [
            other for other in links if {other.source, other.target} == {site, link.target}
        ]
        busier = link is min(both_directions, key=rank_as_buyer)
        if busier and (
            link_must_be_ordered(blueprint, link) or awaits_signed_upgrade(blueprint, link)
        ):
            yield _new_link_item(blueprint, link, both_directions)
    yield from _planned_link_upgrade_items(blueprint, site)
    if is_azure_line_ordered(blueprint, site):
        link = next(link for link in azure_replication_links(blueprint) if link.source == site)
        yield _new_link_item(blueprint, link, [link])


def _new_link_item(
    blueprint: Blueprint, link: Replication, directions: Sequence[Replication]
) -> Item:
    least = next_sold_mbps(max(direction.least_needed for direction in directions))
    least = max(least, least_mbps_of_new_link(blueprint, link.source, link.target))
    return Item(
        site=link.source,
        kind=Kind.LINE,
        count=max(1, link.sold_mbps),
        at_least=any(direction.left_out for direction in directions),
        details=(("to", link.target),),
        above_least=max(0, link.sold_mbps - least),
    )


def _planned_link_upgrade_items(blueprint: Blueprint, site: str) -> Iterator[Item]:
    """Yield an item for each planned link upgrade."""
    for key, change in blueprint.planned.items():
        if key.question != "replica_mbps" or change.lowers_a_figure:
            continue
        if change.sites[0] == site:
            details = (("to", change.sites[1]),)
            yield Item(site, Kind.LINE, int(change.value), details=details, change=change)


def _building_number_as_item_details(part: Part) -> Values:
    return (("building", part.place.building),) if part.place.building else ()


def _place_as_item_details(part: Part) -> Values:
    is_away = part.place == THIRD_PLACE
    return (AT_THIRD_PLACE,) if is_away else _building_number_as_item_details(part)


def _replication_software_item(blueprint: Blueprint, part: Part) -> Item:
    """Return the item for replication software, counted in VMs.

    Vendors count VMs, hosts or sockets, so the item also gives the number of hosts.
    """
    machines = [
        vm
        for name in part.workloads
        for vm in blueprint.workloads[name].machines_in_roles(Role.MEMBER)
    ]
    hosts = [blueprint.clusters[name].hosts or 0 for name in {vm.cluster for vm in machines}]
    details: Values = (("source-hosts", sum(hosts)),) if all(hosts) else ()
    return Item(part.site, Kind.REPLICATION_SOFTWARE, len(machines), details=details)


def _file_server_items(blueprint: Blueprint, part: Part) -> Iterator[Item]:
    """Yield the items for a file server's nodes, ports, licences and cluster witness."""
    site, nodes, cluster = part.site, part.count, blueprint.clusters[part.clusters[0]]
    cores, memory = figure(NODES, "cores"), figure(NODES, "memory_gb")
    size = (("processors", cores), ("installed", memory), *_building_number_as_item_details(part))
    yield Item(site, Kind.FILE_SERVER, nodes, details=size, cores=cores, size_gb=memory)
    purpose: Values = (FOR_FILE_SERVER,)
    yield Item(site, Kind.HOST_PORT, nodes * figure(PATHS, "paths"), details=purpose)
    yield Item(site, Kind.HBA_PORT, nodes * figure(PATHS, "paths"), details=purpose)
    if nodes > 1:
        yield Item(site, Kind.WITNESS, 1, "disk", details=purpose)
    yield from _standard_licence_items(
        blueprint, cluster, nodes=nodes, cores=cores, purpose=purpose
    )


def _small_server_items(blueprint: Blueprint, part: Part) -> Iterator[Item]:
    """Yield the items for a small server beside the hosts and its licence."""
    cores, memory = figure(SMALL_SERVER, "cores"), figure(SMALL_SERVER, "memory_gb")
    details: Values = (
        (f"for-{part.of}", ""),
        ("processors", cores),
        ("installed", memory),
        *_place_as_item_details(part),
    )
    yield Item(part.site, Kind.SMALL_SERVER, part.count, details=details)
    cluster = blueprint.clusters_at(part.site)[0]
    yield from _standard_licence_items(
        blueprint, cluster, nodes=part.count, cores=cores, purpose=(FOR_SMALL_SERVER,)
    )


def _standard_licence_items(
    blueprint: Blueprint, cluster: Cluster, *, nodes: int, cores: int, purpose: Values
) -> Iterator[Item]:
    """Yield the licences of servers that stand beside a cluster, unless the site owns them.

    The licences of hosts in operation are in use, so they cover no further small server.
    """
    site = cluster.site
    is_further = cluster.existing and FOR_SMALL_SERVER in purpose
    if is_further or "windows_licences" not in blueprint.terms.for_site(site).owned:
        release = (("release", windows.release_to_buy(cluster.host.release)), *purpose)
        licensed = nodes * windows.core_licences_per_host(1, cores)
        model = "sa" if blueprint.terms.windows_assurance else ""
        yield Item(
            site=site,
            kind=Kind.WINDOWS_LICENCE,
            count=licensed,
            of=windows.STANDARD,
            at_least=False,
            model=model,
            details=release,
        )


def _array_feature_details(array: Part, clusters: Sequence[Cluster], alike: int) -> Values:
    replicating = any(cluster.storage.replication.startswith("array") for cluster in clusters)
    feature: Values = (("replicating", ""),) if replicating else ()
    if any(cluster.storage.is_active_active for cluster in clusters):
        feature = (("active-active", ""),)
    # a cluster, of hosts or of file servers, reserves its disks on every kind of block storage
    if array.of != "smb3" or array.file_server_nodes > 1:
        feature += (("reservations", ""),)
    if array.ports > array_switch_port_count(servers=1):
        feature += (("array-ports", array.ports),)
    if alike == 1 and not replicating:
        feature += (("single-array", ""),)
    return feature


def _array_and_capacity_items(
    blueprint: Blueprint, array: Part, capacities: Mapping[str, SiteCapacity], alike: int
) -> Iterator[Item]:
    """Yield the items for an array and its capacity.

    ``alike`` is the number of equal arrays that are bought. For guests that use the array directly,
    only the size of their shared disks is known.
    """
    site, clusters = array.site, [blueprint.clusters[name] for name in array.clusters]
    spaces = [
        usable_space_to_order(blueprint, cluster, capacities[cluster.name]) for cluster in clusters
    ]
    direct = sum(
        vm.size.direct
        * GIB
        * grown_size_percent(blueprint, blueprint.clusters[vm.cluster], name)
        / 100
        for name in array.workloads
        for vm in blueprint.workloads[name].machines
    )
    terabytes = max(1, ceil((direct + sum(space.size for space in spaces)) / TB))
    at_least = not spaces or any(space.at_least for space in spaces)
    purpose: Values = () if clusters else (("for-guests", ""),)
    where = _building_number_as_item_details(array) if alike == 1 else ()
    details = (*purpose, *_array_feature_details(array, clusters, alike), *where)
    yield Item(site, Kind.STORAGE_SYSTEM, 1, array.device_type, details=details)
    capacity = Item(site, Kind.ARRAY_CAPACITY, terabytes, array.device_type, at_least)
    for part in split_capacity_by_media(blueprint, clusters, capacity):
        per_array = (("per-array", part.count),) if alike > 1 else ()
        yield replace(part, details=(*purpose, *part.details, *per_array, *where))


def _azure_items(blueprint: Blueprint, part: Part) -> Iterator[Item]:
    machines: list[BlueprintVm] = []
    for name, count in zip(part.workloads, part.new_vms, strict=True):
        members = blueprint.workloads[name].machines_in_roles(Role.MEMBER)
        # Which VMs are the new ones is not known, so the largest are counted.
        machines += nlargest(count, members, key=lambda vm: vm.size.least_disk_gb)
    terabytes = terabytes_with_growth(blueprint, machines)
    yield Item(
        part.site, Kind.AZURE_CAPACITY, terabytes, at_least=not all(vm.size.disk for vm in machines)
    )
    yield Item(part.site, Kind.AZURE_INSTANCE, len(machines), details=(("azure-needs", ""),))
