"""Which clusters share a page."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import product

from diagrams.picture.model import PLACES, Cluster, Site, Topology, Witness
from diagrams.picture.overview_plan import Overview as Overview
from diagrams.picture.overview_plan import overview
from diagrams.picture.rows import Band, RowPlanner, mixture
from knowledge.estate.blueprint.parts import Part, PartKind

MAX_ROWS = 5
MAX_CLUSTERS = 3
"""Clusters of one site on a page; two if another site with several stands beside it."""
MAX_CONTINUED = 2
"""Further pages for the groups that the first page of some clusters only counts."""


@dataclass(frozen=True)
class Page:
    """Clusters of a site on the left, and on the right those that they copy to."""

    left: tuple[Cluster, ...]
    right: tuple[Cluster, ...]
    bands: tuple[Band, ...]
    rows: int
    continued: bool = False

    @property
    def clusters(self) -> tuple[Cluster, ...]:
        """All of them, from left to right."""
        return self.left + self.right


def pages(topology: Topology) -> tuple[Overview | Page, ...]:
    """Every page; from three sites on, an overview comes first."""
    details = [page for sides in _sides(topology) for page in _continued(topology, *sides)]
    if len(topology.sites) > 2:
        return overview(topology), *details
    if any(
        map(topology.target_site, topology.services)
    ):  # the first page carries the headline, so a backup comes later
        details.sort(key=lambda page: "/off-site" in _names(page.right))
    return tuple(details)


def outside_witnesses(topology: Topology, clusters: Sequence[Cluster]) -> dict[str, list[Witness]]:
    """The witnesses of some clusters in each place that has no frame among them."""
    names, witnesses = _names(clusters), dict[str, list[Witness]]()
    for name in filter(topology.clusters.__contains__, names):
        for witness in topology.witnesses(name):
            if witness.place in PLACES and f"/{witness.place}" not in names:
                witnesses.setdefault(witness.place, []).append(witness)
    return witnesses


def outside_backups(topology: Topology, clusters: Sequence[Cluster]) -> list[Part]:
    """The backups of the sites of some clusters, unless the place of these has a frame."""
    if "/off-site" in _names(clusters):
        return []
    sites = {cluster.site: topology.site_of(cluster.name) for cluster in clusters}
    return [part for site in sites.values() for part in site.outside(PartKind.BACKUP)]


def _routes(topology: Topology) -> dict[str, Counter[str]]:
    """For each cluster, the clusters and places beyond its site that get its copies."""
    routes = {name: Counter[str]() for name in topology.clusters}
    for service in (*topology.services, *topology.relays):
        copy = service.outward
        if copy and topology.site_of(copy.target) is not topology.site_of(service.cluster):
            routes[service.cluster][copy.target] += len(service.members)
    return routes


def _sides(topology: Topology) -> Iterator[tuple[tuple[Cluster, ...], tuple[Cluster, ...]]]:
    """Clusters with those that get their copies, until every route is on a page."""
    routes, shown = _routes(topology), set[str]()
    running = Counter[str]()
    for service in topology.services:
        running[topology.clusters[service.cluster].site] += service.machines

    def weight(site: Site) -> tuple[object, ...]:
        """On the left stands the main site unless it is empty; then the sender, the larger."""
        sends = any(routes[cluster.name] for cluster in site.clusters)
        is_main = topology.blueprint.sites[site.name].role == "main"
        return bool(running[site.name]), is_main, sends, running[site.name]

    for site in sorted(topology.sites.values(), key=weight, reverse=True):
        waiting = [
            cluster
            for cluster in site.clusters
            if routes[cluster.name] or not _is_shown(topology, cluster, shown)
        ]
        while waiting:
            left = tuple(waiting[: 1 if site.stretched else MAX_CLUSTERS])
            if len(left) + len(_partners(topology, left, routes, shown)) > MAX_CLUSTERS + 1:
                left = left[:-1]
            del waiting[: len(left)]
            # arrows to the other site start at the right and cross as few clusters as possible
            left = tuple(sorted(left, key=lambda cluster: bool(routes[cluster.name])))
            while True:
                right = _partners(topology, left, routes, shown)
                shown.update(_names(left + right))
                for source, target in (*product(left, right), *product(right, left)):
                    routes.get(source.name, Counter()).pop(target.name, None)
                yield left, right
                if not any(routes[cluster.name] for cluster in left):
                    break


def _is_shown(topology: Topology, cluster: Cluster, shown: set[str]) -> bool:
    """Whether a cluster was already shown beside another site and needs no page of its own."""
    own = [service for service in topology.services_on([cluster.name]) if service.parts]
    return cluster.name in shown and (len(topology.sites) == 2 or not own)


def _names(clusters: Sequence[Cluster]) -> list[str]:
    return [cluster.name for cluster in clusters]


def _partners(
    topology: Topology, left: Sequence[Cluster], routes: dict[str, Counter[str]], shown: set[str]
) -> tuple[Cluster, ...]:
    """The clusters of one other site that receive most; of two sites, the other in any case."""
    sent, home = Counter[str](), topology.site_of(left[0].name)
    for cluster in left:
        sent.update(routes[cluster.name])
    targets = [topology.cluster(name) for name, _ in sent.most_common()]
    targets.sort(key=lambda cluster: cluster.name in topology.places)
    if not targets and len(topology.sites) == 2:
        others = (cluster for cluster in topology.clusters.values() if cluster.site != home.name)
        targets = [it for it in others if it.name not in shown and not it.hosts[1:]]
    if not targets:
        return ()
    site = topology.site_of(targets[0].name)
    together = [cluster for cluster in targets if topology.site_of(cluster.name) is site]
    return tuple(together[: 1 if home.stretched or site.stretched else MAX_CLUSTERS - 1])


def _has_room_beside(topology: Topology, clusters: Sequence[Cluster]) -> bool:
    """Whether one witness is all that is outside a single cluster: it fits below the side notes."""
    is_single = len(clusters) == len(clusters[0].hosts) == 1
    places = outside_witnesses(topology, clusters)
    return is_single and len(places) == 1 and not outside_backups(topology, clusters)


def _is_backup_dispensable(
    topology: Topology, left: tuple[Cluster, ...], right: tuple[Cluster, ...]
) -> bool:
    """Whether all that is outside two sites are backups which have pages of their own."""
    backups = outside_backups(topology, left + right)
    is_alone = bool(right and backups) and not outside_witnesses(topology, left + right)
    return is_alone and all(part.workloads for part in backups)


def _continued(
    topology: Topology, left: tuple[Cluster, ...], right: tuple[Cluster, ...]
) -> Iterator[Page]:
    outside = outside_witnesses(topology, left + right) or outside_backups(topology, left + right)
    rows = MAX_ROWS - bool(outside)
    if len(topology.services_on(_names(left))) > rows and _has_room_beside(topology, left + right):
        rows = MAX_ROWS
    if _is_backup_dispensable(topology, left, right):
        bands = RowPlanner(topology, _names(left), _names(right), rows).bands(set())
        rows = MAX_ROWS if mixture(bands) else rows
    planner, named_before = RowPlanner(topology, _names(left), _names(right), rows), set[int]()
    for number in range(1 + MAX_CONTINUED):
        page = Page(left, right, planner.bands(named_before), rows, continued=number > 0)
        named = {id(band.services[0]) for band in page.bands if band.named}
        if number and not named - named_before:
            return
        yield page
        named_before |= named
        # the name of one group is still read on the band of the rest
        if sum(id(it) not in named_before for it in planner.nameable if it.is_group) <= 1:
            return
