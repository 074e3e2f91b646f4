"""Finds the design's site for the hosts and the sites of a newer inventory.

Our export script names no sites, and those inferred from the replication depend on which files are
given. An update therefore goes by what the design knows of each cluster and host.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from facts.cluster_plan import normalise_group_name
from facts.design import Design, Entity, same_name
from facts.existing import is_existing_site
from facts.hosts.listed import listed_hosts
from facts.inventory.matching import match_listed_machines_to_design, site_name_of_workload
from facts.inventory.model import Inventory, ListedHost, ListedMachine
from facts.inventory.replicas import TARGET
from facts.inventory.to_design import design_site_by_listed_site, size_of_host
from facts.sections.machines import Machine

_Votes = defaultdict[str, Counter[str]]


def place_key(cluster: str, host: str = "") -> str:
    """Return the key of a cluster, or else of a standalone host: what one export covers."""
    return same_name(normalise_group_name(cluster or host))


def machines_with_sites(design: Design) -> Iterator[tuple[Machine, str]]:
    """Yield every machine that a design knows, also those left out, with the name of its site."""
    for workload in design.workloads:
        yield from ((machine, site_name_of_workload(workload)) for machine in workload.machines)
    yield from ((entry.machine, entry.site) for entry in design.left_out)


def with_hosts_at_design_sites(inventory: Inventory, design: Design) -> Inventory:
    """Return the inventory with the design's sites for the Hyper-V hosts whose site it leaves open.

    Their machines and replicas go with them. A host that the design cannot place goes with the
    others of its inferred site.
    """
    hosts = [host for host in inventory.hosts if _is_site_open(host)]
    if not hosts:
        return inventory
    placed = _known_places(hosts, design)
    guessed = _guessed_places(hosts, placed, inventory, design)
    placed |= guessed
    by_label = _commonest(
        _votes((host.site, placed[key]) for host in hosts if (key := _place_of(host)) in placed)
    )
    sites = {
        host.name.casefold(): placed.get(_place_of(host)) or by_label.get(host.site, host.site)
        for host in hosts
    }

    def moved(vm: ListedMachine) -> ListedMachine:
        if vm.replica_host.casefold() in sites:
            vm = replace(vm, replica_site=sites[vm.replica_host.casefold()])
        if vm.on_hyper_v and (site := sites.get(vm.host.casefold())):
            return replace(vm, site=site)
        return replace(vm, site=by_label.get(vm.site, vm.site)) if vm.site_assumed else vm

    return replace(
        inventory,
        machines=tuple(map(moved, inventory.machines)),
        excluded=tuple(map(moved, inventory.excluded)),
        hosts=tuple(
            replace(
                host,
                site=sites[host.name.casefold()],
                site_inferred=False,
                site_guessed=_place_of(host) in guessed,
            )
            if _is_site_open(host)
            else host
            for host in inventory.hosts
        ),
    )


def _is_site_open(host: ListedHost) -> bool:
    return host.site_inferred or (host.hyper_v and not host.site)


def _place_of(host: ListedHost) -> str:
    return place_key(host.cluster, host.name)


def _votes(pairs: Iterable[tuple[str, str]]) -> _Votes:
    votes: _Votes = defaultdict(Counter)
    for key, site in pairs:
        votes[key][site] += 1
    return votes


def _commonest(votes: _Votes) -> dict[str, str]:
    """Return the site with the most votes for each key. In a tie, the order of rows is no guide."""
    return {key: max(sorted(counts), key=counts.__getitem__) for key, counts in votes.items()}


def _known_places(hosts: Sequence[ListedHost], design: Design) -> dict[str, str]:
    """Return the site of each cluster or host that the design names, in any of three ways."""
    names = {site.name for site in design.sites}
    known = {place_key(site.name): site.name for site in design.sites}
    known |= _commonest(
        _votes(
            (place_key(vm.cluster, vm.host), site)
            for vm, site in machines_with_sites(design)
            if site in names
        )
    )
    known |= {
        place_key(cluster): site.name
        for site in design.sites
        for cluster, _ in listed_hosts(site.answers)
        if cluster
    }
    return {place: known[place] for place in map(_place_of, hosts) if place in known}


def _guessed_places(
    hosts: Sequence[ListedHost], known: Mapping[str, str], inventory: Inventory, design: Design
) -> dict[str, str]:
    """Return a site for the other clusters and hosts, by the replicas or machines that they hold.

    The design has no name for a standalone host without machines, only its size. Such a host is
    therefore taken for one that a site has and that is not otherwise accounted for.
    """
    unknown = {_place_of(host): host for host in hosts if _place_of(host) not in known}
    places = {host.name.casefold(): _place_of(host) for host in hosts}
    matches, _ = match_listed_machines_to_design(design.workloads, inventory.machines)
    owned = [(vm, design.workloads[index]) for (index, _), vm in matches.items()]
    by_machines = _commonest(
        _votes((places.get(vm.host.casefold(), ""), site_name_of_workload(at)) for vm, at in owned)
    )
    by_replicas = _commonest(
        _votes((places.get(vm.replica_host.casefold(), ""), _replica_site(at)) for vm, at in owned)
    )
    vacant = _nameless_host_counts(design, hosts, known)
    busy = {places.get(vm.host.casefold()) for vm in inventory.machines}
    without_list = _existing_sites_without_hosts_or_workloads(design)
    guessed = {}
    for place in sorted(unknown, key=lambda place: (place not in by_replicas, place)):
        host, target = unknown[place], by_replicas.get(place, "")
        free = [] if host.cluster else [site for site in design.sites if vacant[site.name] > 0]
        if target in without_list or target in (site.name for site in free):
            guessed[place] = target
        elif place in by_machines:
            guessed[place] = by_machines[place]
        elif free and place not in busy:
            size = "", size_of_host(host)
            guessed[place] = max(free, key=lambda site: size in listed_hosts(site.answers)).name
        if place in guessed and not host.cluster:
            vacant[guessed[place]] -= 1
    return guessed


def _existing_sites_without_hosts_or_workloads(design: Design) -> set[str]:
    return {
        site.name
        for site in design.sites
        if is_existing_site(site.answers)
        and not (listed_hosts(site.answers) or design.workloads_at(site.name))
    }


def _replica_site(workload: Entity) -> str:
    target = str(workload.answers.get(TARGET, "none"))
    return site_name_of_workload(workload) if target == "none" else target


def _nameless_host_counts(
    design: Design, hosts: Sequence[ListedHost], known: Mapping[str, str]
) -> Counter[str]:
    """Return how many standalone hosts of each site neither a machine nor the inventory names."""
    named = {
        (site, place_key("", vm.host))
        for vm, site in machines_with_sites(design)
        if vm.host and not vm.cluster
    }
    standalone = (_place_of(host) for host in hosts if not host.cluster)
    named.update((known[place], place) for place in standalone if place in known)
    counts = Counter[str]()
    for site in design.sites:
        listed, total = listed_hosts(site.answers), site.answers.get("host_count")
        typed = total if isinstance(total, int) and listed else 0
        counts[site.name] = max(len(listed), typed) - sum(bool(cluster) for cluster, _ in listed)
    counts.subtract(site for site, _ in named)
    return counts


def design_site_by_inventory_site(
    design: Design, listed: Sequence[ListedMachine], hosts: Sequence[ListedHost], language: str
) -> dict[str, str]:
    """Return the design's site for each site of the inventory.

    A site that was renamed is recognised by its machines, or else by its replicas and hosts. A site
    with nothing but empty hosts is included only if the design has it.
    """
    labels = [*(vm.site for vm in listed), *(vm.replica_site for vm in listed if vm.replica_site)]
    names = design_site_by_listed_site(labels, design, language)
    existing = {same_name(site.name): site for site in design.sites}
    for host in hosts:
        if site := existing.get(same_name(host.site)):
            names.setdefault(host.site, site.name)
    claimed = {same_name(label) for label in names} & existing.keys()
    for label, name in _sites_by_contents(design, listed, hosts).items():
        if same_name(label) not in existing and same_name(name) not in claimed:
            names[label] = name
    return names


def _sites_by_contents(
    design: Design, listed: Sequence[ListedMachine], hosts: Sequence[ListedHost]
) -> dict[str, str]:
    """Return the design's site that has most of the machines, or the replicas, of a listed site."""
    matches, _ = match_listed_machines_to_design(design.workloads, listed)
    owned = [(vm, design.workloads[index]) for (index, _), vm in matches.items()]
    counts = Counter(same_name(vm.name) for owner in design.workloads for vm in owner.machines)
    homes = [(vm, site_name_of_workload(owner)) for vm, owner in owned]
    by_machines = _commonest(_votes((vm.site, home) for vm, home in homes))
    # namesakes may have been matched across sites, so they count only where there are no others
    by_machines |= _commonest(
        _votes((vm.site, home) for vm, home in homes if counts[same_name(vm.name)] == 1)
    )
    by_replicas = _commonest(
        _votes((vm.replica_site, _replica_site(owner)) for vm, owner in owned if vm.replica_site)
    )
    clusters = {
        site.name: {place_key(cluster) for cluster, _ in listed_hosts(site.answers)}
        for site in design.sites
        if site.name not in by_machines.values()
    }
    return {
        label: name
        for label, name in by_replicas.items()
        if any(
            host.site == label and place_key(host.cluster) in clusters.get(name, ())
            for host in hosts
        )
    } | by_machines
