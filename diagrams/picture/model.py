"""What the picture shows, in one language and without any geometry.

Texts are plain. A tuple of texts holds alternatives, the longest first.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass

Texts = tuple[str, ...]
ARRAYS = ("fc-san", "iscsi", "shared-sas", "smb3")
RUNNING, STANDBY, OFF = "running", "standby", "off"


@dataclass(frozen=True, slots=True)
class Member:
    """A virtual machine that is ``RUNNING``, on ``STANDBY`` or ``OFF``.

    ``host`` numbers the hosts on which the members of a service were found; else it is None.
    """

    label: Texts
    state: str
    host: int | None = None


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

    ``kind`` is one of the ``GROUPS``, or ``restart`` or ``unprotected`` for separate machines.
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
    buildings: tuple[str, ...]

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
