"""What has to be bought or provided for a blueprint, site by site."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from math import ceil

from facts.prices import Kind
from knowledge.estate.assessment.model import Values
from knowledge.estate.assessment.order_hardware import hardware
from knowledge.estate.assessment.order_item import Item, summed
from knowledge.estate.blueprint.listed import lacks_memory
from knowledge.estate.blueprint.model import Blueprint, Cluster, Location, Machine, Role
from knowledge.estate.capacity.measured_use import Iops, iops_at
from knowledge.estate.capacity.replication import Replication, is_to_be_ordered
from knowledge.estate.capacity.site_capacity import SiteCapacity
from knowledge.estate.licensing import sql, windows
from knowledge.guidance import figure
from knowledge.tables.storage_space import GIB, TB

_CAPACITIES = (Kind.DRIVE, Kind.HOST_CAPACITY, Kind.ARRAY_CAPACITY)
_BALANCERS = "load-balancers-come-in-pairs"


def order_list(
    blueprint: Blueprint, capacities: Mapping[str, SiteCapacity], lines: Sequence[Replication]
) -> Iterator[Item]:
    """The items of each site; other ways to license appear only in the notes."""
    instances = sql.instances_by_cluster(blueprint)
    for site in blueprint.sites:
        sized = not lacks_memory(blueprint, site)
        items = [*hardware(blueprint, site, capacities)] if sized else []
        items += _lines(blueprint, site, lines)
        items += _offsite(blueprint, site)
        items += _load_balancers(blueprint, site)
        for cluster in blueprint.clusters_at(site) if sized else ():
            items += _witnesses(blueprint, cluster)
            items += _new_machines(blueprint, cluster)
            items += _licences(blueprint, cluster, instances.get(cluster.name, []))
        yield from _with_iops(summed(items), iops_at(blueprint, site))


def _with_iops(items: Sequence[Item], iops: Iops | None) -> Iterator[Item]:
    """The first line of storage tells the supplier what the whole site asks of it."""
    first = next((item for item in items if item.kind in _CAPACITIES), None)
    for item in items:
        if iops and item is first:
            yield replace(item, details=(*item.details, ("iops", iops.total)))
        else:
            yield item


def licences_added(blueprint: Blueprint, machines: Collection[Machine]) -> tuple[Item, ...]:
    """The licences that a blueprint orders only because of these machines."""
    if not machines:
        return ()
    workloads, added = dict(blueprint.workloads), set(machines)
    for name in {vm.workload for vm in machines}:
        kept = tuple(vm for vm in workloads[name].machines if vm not in added)
        workloads[name] = replace(workloads[name], machines=kept)
    clusters = [blueprint.clusters[name] for name in sorted({vm.cluster for vm in machines})]

    def licences(built: Blueprint) -> tuple[Item, ...]:
        instances = sql.instances_by_cluster(built)
        return summed(
            replace(licence, site="", details=())
            for cluster in clusters
            for licence in _licences(built, cluster, instances.get(cluster.name, []))
        )

    before = {old.code: old.count for old in licences(replace(blueprint, workloads=workloads))}
    more = (replace(new, count=new.count - before.get(new.code, 0)) for new in licences(blueprint))
    return tuple(licence for licence in more if licence.count > 0)


def _lines(blueprint: Blueprint, site: str, lines: Sequence[Replication]) -> Iterator[Item]:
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
    if any(cluster.stretched and not cluster.existing for cluster in blueprint.clusters_at(site)):
        yield Item(site, Kind.CAMPUS_LINK, 1)


def _offsite(blueprint: Blueprint, site: str) -> Iterator[Item]:
    kinds = {"backup-restore": Kind.BACKUP_CAPACITY, "azure-site-recovery": Kind.AZURE_CAPACITY}
    for copy, kind in kinds.items():
        disks = [
            (vm.size.disk or 0) * GIB * (100 + blueprint.clusters[vm.cluster].growth_percent) / 100
            for workload in blueprint.workloads.values()
            if workload.site == site and workload.offsite and workload.offsite.kind == copy
            for vm in workload.machines_as(Role.MEMBER)
        ]
        if disks:
            yield Item(site, kind, max(1, ceil(sum(disks) / TB)), at_least=not all(disks))
        if kind is Kind.AZURE_CAPACITY:
            yield Item(site, Kind.AZURE_INSTANCE, len(disks))


def _load_balancers(blueprint: Blueprint, site: str) -> Iterator[Item]:
    """A farm in operation has its load balancer, unless the design makes it a farm."""
    machines = [
        vm
        for vm in blueprint.machines_at(site)
        if blueprint.workloads[vm.workload].guest_layer == "load-balancer"
        and vm.certain
        and (vm.new or not blueprint.clusters[vm.cluster].existing)
    ]
    if machines:
        single_host = [cluster.hosts for cluster in blueprint.clusters_at(site)] == [1]
        purpose = "single" if single_host or all(vm.copied for vm in machines) else "running"
        yield Item(site, Kind.LOAD_BALANCER, figure(_BALANCERS, purpose))


def _witnesses(blueprint: Blueprint, cluster: Cluster) -> Iterator[Item]:
    groups = (workload.group for workload in blueprint.workloads_on(cluster.name))
    witnesses = [("for-guests", group.witness) for group in groups if group]
    if not (cluster.existing and "storage" in blueprint.terms.at(cluster.site).owned):
        witnesses.insert(0, ("for-hosts", cluster.witness))
    for purpose, witness in witnesses:
        # one on the hosts is among the new machines
        if witness and witness.location is not Location.HOSTS:
            remote = witness.location is Location.THIRD and witness.kind != "cloud"
            kind = "third-place" if remote else witness.kind
            yield Item(cluster.site, Kind.WITNESS, 1, kind, details=((purpose, ""),))


def _new_machines(blueprint: Blueprint, cluster: Cluster) -> Iterator[Item]:
    for vm in blueprint.machines_on(cluster.name):
        if vm.new and vm.certain:
            sizes = {"vcpus": vm.size.processors, "memory": vm.size.memory, "disk": vm.size.disk}
            known = ((name, ceil(size)) for name, size in sizes.items() if size)
            role = "witness" if vm.role is Role.WITNESS else ""
            details: Values = (("workload", vm.workload), *known)
            yield Item(cluster.site, Kind.NEW_MACHINE, 1, role, details=details)


def _windows_licences(blueprint: Blueprint, cluster: Cluster) -> Iterator[Item]:
    if "windows_licences" in blueprint.terms.at(cluster.site).owned:
        return
    assurance = blueprint.terms.windows_assurance
    needed = windows.windows_licences(blueprint, cluster)
    if not (assurance and needed.replicas_only):
        yield Item(
            cluster.site,
            Kind.WINDOWS_LICENCE,
            needed.cores(needed.edition),
            needed.edition,
            needed.at_least,
            "sa" if assurance else "",
            (("release", needed.release),),
        )


def _licences(
    blueprint: Blueprint, cluster: Cluster, instances: Sequence[sql.Instance]
) -> Iterator[Item]:
    yield from _windows_licences(blueprint, cluster)
    needed = sql.to_order(blueprint, cluster, instances)
    model = "sa" if blueprint.terms.sql_assurance else ""
    for edition, cores in sorted(needed.cores.items()):
        yield Item(cluster.site, Kind.SQL_LICENCE, cores, edition, needed.at_least, model)
