"""Finds what an inventory shows of existing Hyper-V hosts: replicas and their sites."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from operator import attrgetter

from facts.inventory.model import ListedHost, ListedMachine
from facts.scalars import MAX_NAME_LENGTH


def with_hyper_v_replicas_and_sites(
    machines: Sequence[ListedMachine], hosts: Sequence[ListedHost]
) -> tuple[Sequence[ListedMachine], Sequence[ListedHost]]:
    """Return the machines and hosts with what the existing Hyper-V hosts show.

    Each machine on such a host is marked and gets the site of its replica. If the list names no
    sites, they are inferred from the replication.
    """
    running = {host.name.casefold(): host for host in hosts if host.is_existing_hyper_v_host}
    if not running:
        return machines, hosts
    hosted = [vm for vm in machines if vm.host.casefold() in running]
    # sorted, so that the order of the files does not decide between two replicas of a machine
    replicas = {
        _casefolded_id_or_name(vm): vm
        for vm in sorted(hosted, key=attrgetter("host"))
        if vm.replication_mode == "replica"
    }
    pairs = [
        (vm, replicas[_casefolded_id_or_name(vm)])
        for vm in hosted
        if _has_listed_replica(vm, replicas)
    ]
    places = (
        {}
        if any(vm.site for vm in machines)
        else _host_sites_inferred_from_replication(pairs, running)
    )

    def site_of(machine: ListedMachine) -> str:
        return places.get(machine.host.casefold(), machine.site)

    def with_hyper_v_details(vm: ListedMachine) -> ListedMachine:
        vm = replace(vm, on_hyper_v=True, site=site_of(vm))
        if not _has_listed_replica(vm, replicas):
            return vm
        replica = replicas[_casefolded_id_or_name(vm)]
        return replace(vm, replica_site=site_of(replica), replica_host=replica.host)

    def with_inferred_site(host: ListedHost) -> ListedHost:
        site = places.get(host.name.casefold())
        return replace(host, site=site, site_inferred=True) if site else host

    return (
        [with_hyper_v_details(vm) if vm.host.casefold() in running else vm for vm in machines],
        [*map(with_inferred_site, hosts)],
    )


def _casefolded_id_or_name(machine: ListedMachine) -> str:
    """Return the key that matches a machine with its replica, which keeps the original's id."""
    return (machine.id or machine.name).casefold()


def _has_listed_replica(machine: ListedMachine, replicas: Mapping[str, ListedMachine]) -> bool:
    return machine.replicating and _casefolded_id_or_name(machine) in replicas


def _host_sites_inferred_from_replication(
    pairs: Sequence[tuple[ListedMachine, ListedMachine]], hosts: Mapping[str, ListedHost]
) -> dict[str, str]:
    """Return a site for each host if a cluster sends or receives replicas; otherwise nothing.

    Standalone hosts that replicate to each other may well share a room, so they stay one site.
    """
    place = {name: (host.cluster or host.name)[:MAX_NAME_LENGTH] for name, host in hosts.items()}
    routes = [(vm.host.casefold(), replica.host.casefold()) for vm, replica in pairs]
    routes = [route for route in routes if any(hosts[end].cluster for end in route)]
    targets = {place[target] for source, target in routes if place[source] != place[target]}
    if not targets:
        return {}
    home = next((place[end] for end, _ in routes if place[end] not in targets), place[routes[0][0]])
    return {
        name: host_place if host_place in targets else home for name, host_place in place.items()
    }
