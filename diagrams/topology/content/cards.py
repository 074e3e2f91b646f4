"""Builds a card for each cluster and each place outside the sites, and the links between them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import ceil

from diagrams.topology.content.bands import build_bands_and_arrows
from diagrams.topology.content.model import (
    AZURE,
    OFF_SITE,
    Card,
    DrawnLink,
    DrawnStorage,
    Mirror,
    Topology,
)
from diagrams.topology.content.notes import Notes, ordered_mbps_by_link_ends, owned_host_count
from diagrams.topology.content.words import Words
from facts.made_up_names import in_language, kind_of_name
from facts.question_bank import by_id
from facts.visible_text import normalise_for_comparison
from knowledge.briefing.briefing import Briefing
from knowledge.briefing.outcomes.classes import SystemClass
from knowledge.decisions import SITE_RECOVERY
from knowledge.estate.blueprint.cable_plan import PORT_GBPS
from knowledge.estate.blueprint.model import HYPER_V_REPLICA, Blueprint, Cluster, Host
from knowledge.estate.blueprint.parts import Area, Ownership, PartKind
from knowledge.estate.capacity.backup_store import store_port_gbps_needed
from knowledge.estate.capacity.site_capacity import SpaceBalance
from knowledge.tables.storage_space import TB, format_terabytes
from knowledge.text.estate.outline import fallback_label, host_count_per_location
from knowledge.text.estate.places import building_names, cluster_name_within_site

_PATHS, _GIGA = 2, 1000

_KINDS_OF_NAME_BY_ROLE = {"role.dr": ("distant", "recovery"), "role.main": ("main",)}
_MOST_HOST_SIZES = 2
"""The card of a cluster with more sizes shows only their minimum."""


def build_unstacked_topology(
    briefing: Briefing, classes: Sequence[SystemClass], words: Words
) -> Topology:
    """Return all that the diagram shows of a design, before equal sites are stacked on one card."""
    bands, arrows = build_bands_and_arrows(briefing, classes, words)
    notes, roles = (
        Notes(briefing, words),
        main_and_recovery_labels_by_site(briefing.blueprint, words),
    )
    cards = {
        name: _build_cluster_card(briefing, cluster, roles.get(cluster.site, ""), notes, words)
        for name, cluster in briefing.blueprint.clusters.items()
    }
    for key, place in ((AZURE, "azure"), (OFF_SITE, "off-site")):
        if any(band.card == key for band in bands.values()):
            role = words.text(f"place.{place}.role")
            cards[key] = Card(key, (), words.label_for_wording_key(f"place.{place}"), role)
    return Topology(cards, bands, arrows, _links_by_their_ends(briefing, words))


def _build_cluster_card(
    briefing: Briefing, cluster: Cluster, role: str, notes: Notes, words: Words
) -> Card:
    blueprint, language = briefing.blueprint, words.language
    site, loss = blueprint.sites[cluster.site], briefing.site_losses[cluster.site]
    names = (
        site.host_name(cluster.hosts_in_earlier_clusters + 1 + n) for n in range(cluster.hosts or 0)
    )
    ports = [port for port in cluster.host.ports if port.switch]
    # Ports that are still open count as the pair which the failure drill assumes.
    is_alone = cluster.hosts == 1 and not cluster.has_two_switches
    paths = max((port.switch for port in ports), default=1 if is_alone else _PATHS)
    title = site.name
    if len(cluster.plan) > 1:
        title, role = (
            f"{in_language(site.name, language)} / {cluster_name_within_site(cluster, language)}",
            "",
        )
    results = words.system_count_text_per_outcome(loss.results)
    if loss.interrupted_elsewhere:
        results.append(
            words.system_or_vm_count_text("result.elsewhere", loss.interrupted_elsewhere)
        )
    return Card(
        key=cluster.name,
        sites=(site.name,),
        title=words.label_of_names_only([title]),
        role=role,
        release=by_id("site")["host_release"].words.get(cluster.host.release, {}).get(language, ""),
        hosts=tuple(tuple(next(names) for _ in range(n)) for n in host_count_per_location(cluster)),
        buildings=building_names(site, language) if cluster.stretched else (),
        platform=_platform_and_host_count_text(blueprint, cluster, words),
        size=_host_cores_and_memory_text(blueprint, cluster, words),
        clustered=cluster.clustered,
        broker=_shows_replica_broker(briefing, cluster),
        paths=1 if "guest-service" in cluster.single_networks else min(paths, _PATHS),
        speed=_site_switch_speed_text(blueprint, cluster.site),
        storage=tuple(_storage_shown_on_cluster_card(briefing, cluster, notes, words)),
        mirror=_mirror_between_buildings(cluster, words),
        notes=notes.notes_for_cluster_card(cluster),
        loss_heading=_heading_for_site_loss(blueprint, cluster, words),
        loss=tuple(results or [words.text("result.none")]),
        stops_others=bool(loss.stopped_elsewhere),
    )


def _site_switch_speed_text(blueprint: Blueprint, site: str) -> str:
    """Return the speed of the switches of a site, which is that of the fastest port on them."""
    ports = (port for cluster in blueprint.clusters_at(site) for port in cluster.host.ports)
    gigabits = max((PORT_GBPS.get(port.speed, 0) for port in ports if port.switch), default=0)
    backup = blueprint.sites[site].backup
    if gigabits and backup.store is Ownership.NEW:
        gigabits = max(gigabits, store_port_gbps_needed(backup) or 0)
    return f"{gigabits} GbE" if gigabits else ""


def _heading_for_site_loss(blueprint: Blueprint, cluster: Cluster, words: Words) -> str:
    if (count := len(blueprint.clusters_at(cluster.site))) > 1:
        return words.text("loss.clusters", count=count)
    return words.text("loss.buildings" if cluster.stretched else "loss.site")


def _shows_replica_broker(briefing: Briefing, cluster: Cluster) -> bool:
    """Return whether a cluster's card shows a Replica Broker.

    If its site has several clusters, only those that send or keep replicas show one.
    """
    option = briefing.blueprint.choice("replica_broker", cluster.site).option
    routes = (
        route for group in briefing.groups_of_similar_systems for route in group.traits.routes
    )
    is_used = len(cluster.plan) <= 1 or any(
        route.kind in (HYPER_V_REPLICA, SITE_RECOVERY)
        and cluster.name in (route.source, route.target)
        for route in routes
    )
    return cluster.clustered and option == "broker" and is_used


def main_and_recovery_labels_by_site(blueprint: Blueprint, words: Words) -> dict[str, str]:
    """Return the role labels of the recovery sites, and of the largest site that sends copies.

    A label is left out if the name says the same, as "DR site" or "Osaka recovery site" does.
    """
    roles = {name: "role.dr" for name, site in blueprint.sites.items() if site.role == "dr"}
    sizes = Counter(
        workload.site for workload in blueprint.workloads.values() for _ in workload.stated_members
    )
    senders = sorted(blueprint.sites_sending_copies - roles.keys())
    if roles and senders:
        roles[max(senders, key=sizes.__getitem__)] = "role.main"
    return {
        site: words.text(key)
        for site, key in roles.items()
        if kind_of_name(site) not in _KINDS_OF_NAME_BY_ROLE[key]
        if _letters_of(words.text(key)) not in _letters_of(site)
    }


def _letters_of(text: str) -> str:
    return "".join(normalise_for_comparison(text).split())


def _platform_and_host_count_text(blueprint: Blueprint, cluster: Cluster, words: Words) -> str:
    if fallback := fallback_label(blueprint, cluster, words.language):
        return fallback
    key = "platform.cluster" if cluster.clustered else "platform.standalone"
    if not cluster.hosts:
        return words.text(f"{key}.uncounted")
    if cluster.stretched:
        count = " + ".join(map(str, host_count_per_location(cluster)))
        return words.text("platform.stretched", count=count)
    return words.singular_or_plural_text(key, cluster.hosts)


def _host_cores_and_memory_text(blueprint: Blueprint, cluster: Cluster, words: Words) -> str:
    """Return the cores and the memory of the hosts of each size as text.

    If the customer owns all the hosts, the memory is shown only if the installed size was stated.
    """
    is_bought = owned_host_count(blueprint, cluster) != cluster.hosts

    def size_of(host: Host) -> str:
        cores = words.singular_or_plural_text("cores", host.cores) if host.cores else ""
        gigabytes = host.installed_memory_gb or host.memory_gb
        is_shown = gigabytes and (host.stated_installed_gb or is_bought)
        return words.join_non_empty_with_commas([cores, f"{gigabytes:,} GB" if is_shown else ""])

    sizes = [(hosts, size_of(host)) for hosts, host in cluster.host_groups()]
    size = sizes[0][1]
    if len(sizes) > _MOST_HOST_SIZES:
        size = size_of(cluster.host)
    elif size != sizes[-1][1]:
        return " + ".join(words.text("of-size", count=hosts, size=text) for hosts, text in sizes)
    if size and (cluster.is_judged_by_smallest_host or len(sizes) > 1):
        return words.text("at-least", size=size)
    return words.text("each", size=size) if size and cluster.hosts != 1 else size


def _storage_shown_on_cluster_card(
    briefing: Briefing, cluster: Cluster, notes: Notes, words: Words
) -> Iterator[DrawnStorage]:
    capacities, kind = (
        briefing.assessment.capacities,
        cluster.storage.array_kind or cluster.storage.kind,
    )
    title = words.text(f"storage.{kind or 'none'}")
    spaces = [capacities[cluster.name].space]
    if cluster.storage.is_hyperconverged:
        size = _offered_or_needed_capacity_text(spaces, words)
        if size and cluster.stretched and not cluster.is_campus_cluster:
            size = words.text("each", size=size)
        copies = cluster.storage.copies if cluster.storage.is_virtual_san else 0
        usable = _size_called_usable(size, spaces, words)
        yield DrawnStorage(title, size, paths=0, tag=None, copies=copies, usable_size=usable)
    elif not cluster.storage.array_kind:
        size = _offered_or_needed_capacity_text(spaces, words)
        usable = _size_called_usable(size, spaces, words)
        for _ in host_count_per_location(cluster):
            yield DrawnStorage(title, size, paths=0, tag=None, is_local=True, usable_size=usable)
    paths = 1 if "iscsi-host" in cluster.single_networks else _PATHS
    for part in briefing.blueprint.parts_used_by_site(cluster.site):
        if part.kind is PartKind.ARRAY and cluster.name in part.clusters:
            spaces = [capacities[name].space for name in part.clusters]
            size = _offered_or_needed_capacity_text(spaces, words)
            usable = _size_called_usable(size, spaces, words)
            tag = notes.array_tag_if_shown(part)
            yield DrawnStorage(title, size, paths, tag, (part,), usable_size=usable)


def _size_called_usable(size: str, spaces: Sequence[SpaceBalance], words: Words) -> str:
    """Return a capacity so that nobody takes it for that of the drives; empty for a mere need."""
    return words.text("space.usable", size=size) if all(space.offered for space in spaces) else ""


def _offered_or_needed_capacity_text(spaces: Sequence[SpaceBalance], words: Words) -> str:
    """Return the capacity of the volumes or, if that is unknown, what they need."""
    if all(space.offered for space in spaces):
        return _format_as_gb_or_tb(sum(space.offered or 0 for space in spaces))
    if not any(space.needed.disks for space in spaces):
        return ""
    return words.text(
        "space.needed",
        size=_format_as_gb_or_tb(sum(space.needed.maximum_bytes_needed for space in spaces)),
    )


def _format_as_gb_or_tb(size: int) -> str:
    return f"{ceil(size / _GIGA**3)} GB" if size < TB / 10 else f"{format_terabytes(size)} TB"


def _mirror_between_buildings(cluster: Cluster, words: Words) -> Mirror | None:
    if not cluster.mirroring_method:
        return None
    synchronous = not cluster.storage.is_replicated_asynchronously
    mode = words.text("copy.synchronous" if synchronous else "copy.asynchronous")
    return Mirror(words.text(f"mirror.{cluster.mirroring_method}"), mode, synchronous=synchronous)


def _links_by_their_ends(briefing: Briefing, words: Words) -> dict[frozenset[str], DrawnLink]:
    blueprint = briefing.blueprint
    speeds: dict[frozenset[str], int | None] = {}
    for part in blueprint.infrastructure:
        if part.to and part.to.site not in ("", part.place.site):
            speeds[frozenset((part.place.site, part.to.site))] = None
        elif part.place.area is Area.AZURE and part.kind is PartKind.AZURE:
            copy = blueprint.workloads[part.workloads[0]].offsite
            speeds[frozenset((part.site, AZURE))] = copy.mbps if copy else None
    speeds.update(blueprint.line_speeds)
    speeds.update({ends: link.mbps for ends, link in blueprint.links.items()})
    speeds.update(ordered_mbps_by_link_ends(briefing))
    links = {ends: DrawnLink(_link_speed_text(mbps, words)) for ends, mbps in speeds.items()}
    links.update(
        dict.fromkeys(blueprint.unconnected & links.keys(), DrawnLink(words.text("line.none")))
    )
    divided = [site for site in blueprint.sites if len(blueprint.clusters_at(site)) > 1]
    for ends in links.keys() - blueprint.unconnected:
        if not ends.isdisjoint(divided):
            links[ends] = replace(links[ends], remark=words.text("line.shared"))
    links.update({frozenset([site]): DrawnLink(words.text("line.local")) for site in divided})
    named = {link.name: ends for ends, link in blueprint.links.items()}
    for miss in reversed(briefing.misses):
        for row in miss.rows:
            if row.link in named and not row.workload:
                links[named[row.link]] = replace(links[named[row.link]], standing=miss.standing)
    return links


def _link_speed_text(mbps: int | None, words: Words) -> str:
    if not mbps:
        return words.text("line")
    # Rounding would contradict the order list, but five digits do not fit into the cloud.
    if mbps < _GIGA or (mbps % 100 and mbps < 10 * _GIGA):
        return f"{mbps} Mbps"
    return f"{round(mbps / _GIGA, 1):g} Gbps"
