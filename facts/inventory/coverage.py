"""Finds the part of a design that an inventory speaks of. An update leaves the rest as it is."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from facts.design import Design, Entity
from facts.hosts.listed import listed_hosts
from facts.inventory.matching import Slot, site_name_of_workload
from facts.inventory.model import Inventory, ListedHost, ListedMachine
from facts.inventory.site_matching import place_key
from facts.inventory.to_design import hosts_of_site, size_of_host
from facts.sections.machines import Machine


def _place_of(machine: Machine) -> str:
    return place_key(machine.cluster, machine.host)


class Coverage:
    """The clusters and standalone hosts of each site that the files list.

    ``sites`` are the sites of which they list anything, and ``hosts`` the hosts of each site.
    """

    def __init__(
        self,
        design: Design,
        listed: Sequence[ListedMachine],
        inventory: Inventory,
        sites: Mapping[str, str],
        matches: Mapping[Slot, ListedMachine],
    ) -> None:
        """Note the places that the files name, and how many known machines they list again."""
        self.hosts = {
            site.name: hosts_of_site(site.name, sites, listed, inventory.hosts)
            for site in design.sites
        }
        self._design = design
        self._known = Counter(
            (site_name_of_workload(owner), _place_of(vm))
            for owner in design.workloads
            for vm in owner.machines
        )
        self._matched = Counter[tuple[str, str]]()
        homes = {}
        for (index, position), vm in matches.items():
            owner = design.workloads[index]
            self._matched[site_name_of_workload(owner), _place_of(owner.machines[position])] += 1
            if vm.site_assumed or not vm.site:
                homes[vm.origin] = site_name_of_workload(owner)
        self._named: defaultdict[str, set[str]] = defaultdict(set)
        for vm in listed:
            self._named[homes.get(vm.origin, sites[vm.site])].add(_place_of(vm.as_design_machine))
        with_machines, with_matches = set(self._named), {site for site, _ in self._matched}
        self._all_new = with_machines - with_matches
        for vm in (*inventory.machines, *inventory.excluded):  # also those that are left out
            if vm.cluster and not vm.site_assumed and sites.get(vm.site) in with_machines:
                self._named[sites[vm.site]].add(place_key(vm.cluster))
        for site, own in self.hosts.items():
            # only our export script shows that a host is empty
            self._named[site].update(
                place_key(host.cluster, host.name)
                for host in own
                if host.hyper_v or site in with_machines
            )
        self.sites = with_matches | {site for site, places in self._named.items() if places}

    def includes(self, site: str, machine: Machine) -> bool:
        """Return whether the files would list this machine of the design if it still existed.

        A cluster or host that they do not name was renamed or emptied if they list most of its
        machines. Where one side names no clusters, any machine in common shows the same list.
        """
        place, named = _place_of(machine), self._named[site]
        if place in named:
            return True
        matched = self._matched[site, place]
        if not named or (place and any(named)):
            return 2 * matched > self._known[site, place]
        return bool(matched) or site in self._all_new

    def unlisted_machines(self, site: str) -> list[Machine]:
        """Return the machines of a site that the files do not speak of."""
        machines = (vm for owner in self._design.workloads_at(site) for vm in owner.machines)
        return [machine for machine in machines if not self.includes(site, machine)]

    def unlisted_hosts(self, site: Entity) -> list[ListedHost]:
        """Return the Hyper-V hosts of the last import whose own exports are not among the files."""
        given = self.hosts[site.name]
        machines = [vm for owner in self._design.workloads_at(site.name) for vm in owner.machines]
        gone = {_place_of(vm) for vm in machines if self.includes(site.name, vm)}
        named = {place_key(host.cluster, host.name) for host in given}
        stored = listed_hosts(site.answers)
        absent = [host for host in stored if host[0] and place_key(host[0]) not in gone | named]
        sizes = Counter(size for cluster, size in stored if not cluster)
        standalone = [host for host in given if not host.cluster]
        left = [*(sizes - Counter(map(size_of_host, standalone))).elements()]
        with_machines = {_place_of(vm) for vm in machines if vm.host and not vm.cluster}
        others = sum(place_key("", host.name) not in with_machines for host in standalone)
        count = len(with_machines - gone) + max(0, sizes.total() - len(with_machines) - others)
        # if sizes are equal, a new host hides an unlisted one from the difference
        absent += (("", size) for size in [*left, *sizes.elements()][:count])
        return [
            ListedHost(f"#{number}", cluster, "", size.cores, size.memory_gb, hyper_v=True)
            for number, (cluster, size) in enumerate(absent)
        ]

    def has_whole_export_of(self, site: Entity) -> bool:
        """Return whether our export script lists every host of a site, and so every replica."""
        return any(host.hyper_v for host in self.hosts[site.name]) and not self.unlisted_hosts(site)
