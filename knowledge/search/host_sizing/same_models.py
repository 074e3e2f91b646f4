"""The hosts of a recovery site in the models of its main site."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from facts.cluster_plan import Plan, PlannedCluster
from facts.host_catalogue import Catalogue
from knowledge.estate.blueprint.placement import Batch
from knowledge.estate.capacity.configurations import Wanted, configurations
from knowledge.guidance import figure
from knowledge.search.host_sizing.demand import Terms
from knowledge.search.host_sizing.search import GroupSearch
from knowledge.search.host_sizing.signed_models import is_signed_model
from knowledge.tables.cost_weights import of_drive, typical

SAME_MODELS = "recovery-site-takes-the-same-models"


def in_models_of(
    main: PlannedCluster,
    planned: PlannedCluster,
    batches: Sequence[Batch],
    terms: Terms,
    *,
    fixed: bool,
) -> Plan:
    """Return one cluster with the main site's host, its drive or both; else ``planned``.

    The number of hosts stays if it is ``fixed``. A model that was signed for this site stays too.
    """
    if is_signed_model(planned, terms.signed) or not _may_share_models(main, planned, batches):
        return (planned,)
    limit = _weight(planned, terms) * (100 + figure(SAME_MODELS, "percent")) / 100
    for host, drive_gb in _wanted(main, planned):
        if (host, drive_gb) == (_host(planned), planned.drive_gb):
            break
        if not (catalogue := _only(terms.catalogue, host, drive_gb)):
            continue
        search = GroupSearch(planned.group, batches, replace(terms, catalogue=catalogue))
        sized = search.for_layout((planned.hosts,)) if fixed else search.best()
        first, *others = sized.plan
        # more standalone hosts could turn the site into a cluster
        manageable = not others and (terms.cluster.clustered or first.hosts <= planned.hosts)
        starts = (first.cores or 0) >= search.total.least_cores
        if sized.sufficient and manageable and starts and _weight(first, terms) <= limit:
            return sized.plan
    return (planned,)


def _may_share_models(
    main: PlannedCluster, planned: PlannedCluster, batches: Sequence[Batch]
) -> bool:
    """Tell whether both clusters are sized and the main site's host holds the largest machine."""
    if not (main.cores and main.memory_gb and planned.cores and planned.memory_gb):
        return False
    largest = max((vm.size.memory or 0 for batch in batches for vm in batch.machines), default=0)
    return largest <= main.memory_gb


def _host(cluster: PlannedCluster) -> Wanted:
    return Wanted(cores=cluster.cores, memory_gb=cluster.memory_gb)


def _wanted(main: PlannedCluster, own: PlannedCluster) -> Iterator[tuple[Wanted, int | None]]:
    drive_gb = own.drive_gb and (main.drive_gb or own.drive_gb)
    options = ((_host(main), drive_gb), (_host(main), own.drive_gb), (_host(own), drive_gb))
    yield from dict.fromkeys(options)


def _only(catalogue: Catalogue, wanted: Wanted, drive_gb: int | None) -> Catalogue:
    """The catalogue cut down to one host and one size of drive; empty if it has no such model."""
    host = configurations(catalogue, wanted)[0]
    return tuple(
        replace(
            model,
            sockets=(host.sockets,),
            cores_per_socket=(host.cores // host.sockets,),
            memory_gb=(host.installed_gb,),
            drive_gb=(drive_gb,) if drive_gb else model.drive_gb,
        )
        for model in catalogue
        if model.name == host.model and host.sockets and drive_gb in (None, *model.drive_gb)
    )


def _weight(cluster: PlannedCluster, terms: Terms) -> float:
    host = configurations(terms.catalogue, _host(cluster))[0]
    drive = of_drive(cluster.drive_gb or 0, hard_disk=terms.media.startswith("hdd"))
    return cluster.hosts * (host.weight + (cluster.drives or 0) * typical(drive))
