"""What the picture shows, in one language and without any geometry.

Texts are plain. A tuple of texts holds alternatives, the longest first.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from functools import cached_property

from knowledge.estate.blueprint.model import CONTROLLER, Blueprint, Workload
from knowledge.estate.blueprint.parts import ARRAYS as ARRAYS
from knowledge.estate.blueprint.parts import Part, PartKind
from knowledge.text.estate.systems import system_names

Texts = tuple[str, ...]
RUNNING, STANDBY, OFF = "running", "standby", "off"


@dataclass(frozen=True, slots=True)
class Member:
    """A virtual machine that is ``RUNNING``, on ``STANDBY`` or ``OFF``.

    ``host`` numbers the hosts on which the members of a service were found; else it is None.
    ``promoted`` is its label once it has taken over, if that is another one.
    """

    label: Texts
    state: str
    host: int | None = None
    promoted: Texts = ()


@dataclass(frozen=True, slots=True)
class Copy:
    """The second copy of a service: on a ``cluster`` of the design, or in one of the ``PLACES``."""

    kind: str
    label: Texts
    detail: Texts
    cluster: str = ""
    place: str = ""
    members: tuple[Member, ...] = ()
    synchronous: bool = False
    mutual: bool = False

    @property
    def by_arrays(self) -> bool:
        """Whether the storage systems make it, and not the hosts or guests."""
        return self.kind == "array-replication"

    @property
    def target(self) -> str:
        """The cluster that receives it, or what stands for its place in ``Topology.places``."""
        return self.cluster or f"/{self.place}"


@dataclass(frozen=True, slots=True)
class Witness:
    """The extra vote of ``owner``; ``place`` is storage, site, hosts or one of the ``PLACES``."""

    kind: str
    place: str
    owner: str
    of_hosts: bool = False


@dataclass(frozen=True, slots=True)
class Service:
    """Machines on one cluster that are protected together; usually one workload.

    ``kind`` is one of the ``GROUPS``, or ``restart`` or ``unprotected`` for separate machines;
    it is ``replica`` for a ``relay``.
    A ``witness`` on the hosts is a machine besides the ``members``.
    """

    kind: str
    title: Texts
    method: Texts
    workloads: tuple[str, ...]
    cluster: str
    members: tuple[Member, ...]
    copy: Copy | None = None
    witness: Witness | None = None
    shared_disks: str = ""
    backup: Copy | None = None
    """Off site, beside a ``copy`` on another host."""
    relay: Service | None = None
    """Its replicas as a service of their cluster, if that sends them on to a third site."""
    parts: tuple[Workload, ...] = field(default=(), compare=False, repr=False)

    @property
    def outward(self) -> Copy | None:
        """The copy that leaves its cluster."""
        copy = self.backup or self.copy
        return copy if copy and copy.cluster != self.cluster else None

    @property
    def has_controller_elsewhere(self) -> bool:
        """Whether its copy is a running domain controller."""
        copy = self.outward
        return self.kind == "directory" and copy is not None and state_of(copy.members) == RUNNING

    @property
    def local_copies(self) -> tuple[Member, ...]:
        """The copies that other hosts of its own cluster keep."""
        return self.copy.members if self.copy and self.copy.cluster == self.cluster else ()

    @property
    def place(self) -> str:
        """Which of the ``PLACES`` keeps a copy of it; empty for none."""
        copy = self.backup or self.copy
        return copy.place if copy else ""

    @property
    def is_group(self) -> bool:
        """Whether its machines stand in for each other."""
        return self.kind in GROUPS

    @property
    def replicates(self) -> bool:
        """Whether its members send each other their data; a farm or pool only shares the load."""
        shares_load = any(part.deployment in ("farm", "pool") for part in self.parts)
        return self.kind in ("database", "mail", "directory", "servers") and not shares_load

    @property
    def machines(self) -> int:
        """The machines that it runs on its own cluster."""
        return len(self.members) + (self.witness is not None and self.witness.place == "hosts")


GROUPS = ("database", "mail", "directory", "servers", "nlb", "balanced", "guest-cluster")
PLACES = ("third-place", "azure", "off-site")
"""Where something can stand without being at a site of the design."""


@dataclass(frozen=True, slots=True)
class Cluster:
    """The hosts of a cluster, or standalone ones; ``hosts`` names them for each location.

    ``shortage`` says which of its resources miss a requirement.
    """

    name: str
    site: str
    title: Texts
    size: Texts
    clustered: bool
    hosts: tuple[tuple[str, ...], ...]
    storage: str
    storage_title: Texts
    storage_note: Texts
    witness: Witness | None
    broker: bool
    shortage: Texts = ()
    owned_hosts: int = 0
    file_server: str = ""
    one_way: bool = False
    """Whether its second location only gets an asynchronous copy of the first one's volumes."""
    mirrored: bool = False
    """Whether both its locations have its volumes."""


@dataclass(frozen=True, slots=True)
class Site:
    """A site; ``paths`` and ``storage_paths`` count the redundant ways to users and storage.

    The clusters of a site share its ``array``, if there is one; ``mirrored`` says how the storage
    of two locations is kept in step.
    """

    name: str
    role: Texts
    clusters: tuple[Cluster, ...]
    paths: int
    storage_paths: int
    switches: Texts
    array: Texts
    mirrored: Texts
    load_balancer: bool
    equipment: tuple[Part, ...] = ()
    buildings: tuple[str, ...] = ()
    round_trip: Texts = ()
    synchronous: bool = True
    azure_line: Line | None = None
    release: str = ""
    status: str = ""
    """The worst status among the rows on its workloads and clusters."""
    owns_switches: bool = False
    place: str = ""
    """Which of the ``PLACES`` it is, if it is no site of the design."""

    def outside(self, kind: PartKind) -> list[Part]:
        """Its parts of one kind that stand in a third place or in Azure."""
        return [part for part in self.equipment if part.kind is kind and not part.place.site]

    def parts(self, kind: PartKind, location: int = 0) -> list[Part]:
        """Its parts of one kind that stand in one of its locations."""
        return [
            part
            for part in self.equipment
            if part.kind is kind
            and part.place.site == self.name
            and max(part.place.building - 1, 0) == location
        ]

    @property
    def stretched(self) -> bool:
        """Whether it has two locations."""
        return len(self.clusters[0].hosts) > 1


@dataclass(frozen=True, slots=True)
class Line:
    """The line between two sites."""

    speed: str
    note: Texts
    stated: bool = True
    short: bool = False


@dataclass(frozen=True)
class Topology:
    """The whole picture. Services stand in the order of their importance."""

    language: str
    headline: Texts
    stamp: str
    missed: bool
    sites: Mapping[str, Site]
    clusters: Mapping[str, Cluster]
    services: tuple[Service, ...]
    lines: Mapping[frozenset[str], Line]
    places: Mapping[str, Site]
    """Azure and the off-site backup as sites without hosts, by ``Copy.target``."""
    blueprint: Blueprint = field(compare=False, repr=False)

    @cached_property
    def relays(self) -> tuple[Service, ...]:
        """The replicas that are sent on to a third site."""
        return tuple(service.relay for service in self.services if service.relay)

    def site_of(self, cluster: str) -> Site:
        """The site of a cluster, or the place of a ``Copy.target``."""
        return self.places.get(cluster) or self.sites[self.clusters[cluster].site]

    def cluster(self, name: str) -> Cluster:
        """A cluster, or what stands for the place of a ``Copy.target``."""
        return self.clusters.get(name) or self.places[name].clusters[0]

    def line(self, first: Site, second: Site) -> Line | None:
        """The line between two sites, or from a site to Azure."""
        if first.place or second.place:
            site, place = (second, first) if first.place else (first, second)
            return site.azure_line if place.place == "azure" else None
        return self.lines.get(frozenset((first.name, second.name)))

    def is_copied_on_site(self, service: Service) -> bool:
        """Whether another host, member or building of its site has a copy of a service."""
        is_mirrored = self.clusters[service.cluster].mirrored
        among_members = service.replicates and service.members[1:]
        return bool(service.local_copies or among_members or is_mirrored)

    def joins_arrays(self, service: Service) -> bool:
        """Whether its copy goes from the array of its site to that of another."""
        copy = service.outward
        if copy is None or not copy.by_arrays:
            return False
        ends = (self.clusters[name] for name in (service.cluster, copy.cluster))
        return all(cluster.storage in ARRAYS for cluster in ends)

    def recovers_by_copy(self, service: Service) -> bool:
        """Not so the replica of a controller: one that runs at another site takes over first."""
        by_peers = any(has_peers_elsewhere(self.blueprint, part) for part in service.parts)
        return service.kind != "replica" and not by_peers

    def share_directory(self, first: str, second: str) -> bool:
        """Whether the controllers at two sites replicate with each other."""
        same = self.blueprint.directories[first] == self.blueprint.directories[second]
        return same and frozenset((first, second)) not in self.blueprint.unconnected

    def names(self, services: Collection[Service]) -> Texts:
        """What the customer calls the machines of some services."""
        if len(services) == 1:
            return next(iter(services)).title
        parts = (part for service in services for part in service.parts)
        return system_names(self.blueprint, parts, self.language)

    def witnesses(self, cluster: str) -> list[Witness]:
        """The witness of a cluster, and those of the guests on it."""
        guests = (service.witness for service in self.services if service.cluster == cluster)
        return [witness for witness in (self.clusters[cluster].witness, *guests) if witness]

    def services_at(self, site: str) -> list[Service]:
        """The services that run at a site."""
        return [service for service in self.services if self.clusters[service.cluster].site == site]

    def services_on(self, clusters: Collection[str]) -> list[Service]:
        """The services that run on some clusters."""
        return [service for service in self.services if service.cluster in clusters]

    def copies_from(self, site: str) -> Counter[str]:
        """The number of machines that a site copies to each other site."""
        counts = Counter[str]()
        for service in self.services_at(site):
            if service.copy and (target := self.target_site(service)):
                counts[target] += len(service.copy.members)
        return counts

    def target_site(self, service: Service) -> str:
        """The other site that holds a service's copy; empty for none."""
        if service.copy is None or not service.copy.cluster:
            return ""
        site = self.clusters[service.copy.cluster].site
        return "" if site == self.clusters[service.cluster].site else site


def has_peers_elsewhere(blueprint: Blueprint, workload: Workload) -> bool:
    """Whether it is a controller whose work those of another workload take over at another site."""
    copy = workload.copy
    if workload.product != CONTROLLER or (copy and copy.remote and copy.kind == "application"):
        return False
    peers = blueprint.controllers_of(workload.site)
    return any(blueprint.clusters[vm.cluster].site != workload.site for vm in peers)


def workloads_of(services: Iterable[Service]) -> list[str]:
    """The workloads whose requirements apply to some services."""
    return [part.name for service in services for part in service.parts]


def state_of(members: Iterable[Member]) -> str:
    """The most active state among some machines."""
    states = {member.state for member in members}
    return next((state for state in (RUNNING, STANDBY) if state in states), OFF)
