"""Adds the infrastructure parts to a blueprint whose clusters and VMs are already placed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import ceil
from typing import NamedTuple

from facts.adopted_defaults import Default
from facts.answers import BLANKS, Answer
from facts.design import Design
from facts.kinds.copy_kinds import CopyTrait
from facts.question_bank import UNKNOWN
from facts.versions.adopted import has_adopted
from facts.versions.recorded_choices import has_finished_choice
from knowledge.advice import Advice
from knowledge.decisions import RESTARTING
from knowledge.estate.blueprint.alternate_witness import dag_site_needing_alternate_witness
from knowledge.estate.blueprint.client_access import (
    needs_balancer,
    needs_balancer_at,
    needs_balancer_in_azure,
)
from knowledge.estate.blueprint.model import (
    AnswerKey,
    Blueprint,
    BlueprintVm,
    Cluster,
    Location,
    Origin,
    Role,
    WanLink,
    Witness,
    Workload,
)
from knowledge.estate.blueprint.parts import (
    ALTERNATE,
    AZURE,
    BUILDINGS,
    THIRD_PLACE,
    Area,
    Ownership,
    Part,
    PartKind,
    PartLocation,
)
from knowledge.estate.blueprint.placement import hosts_left_after_spare_or_location_loss
from knowledge.estate.planning.azure_controller import (
    azure_controller_parts,
    count_vms_not_yet_in_azure,
)
from knowledge.estate.planning.beside_hosts.devices import OWN_DEVICE, SHARE, outside_device_parts
from knowledge.estate.planning.needed_lines import links_to_add_for_dependencies_and_witnesses
from knowledge.estate.planning.offsite import BANDWIDTH, NEW_LINE
from knowledge.estate.planning.other_makers.vendor_parts import vendor_software_and_arbiter_parts
from knowledge.estate.planning.procurement import ownership_from_answer
from knowledge.estate.planning.reader import stated_number_or_none
from knowledge.estate.planning.storage_parts import array_replication_licences, storage_parts
from knowledge.guidance import figure
from knowledge.reasoning.resolved_answers import resolved_answers_of

BALANCERS = "load-balancers-come-in-pairs"
OWN_BALANCERS = "existing.load_balancers"
_SETTING_A_WITNESS = ("deployment", "guest_witness")
_SHAPING_A_GROUP = (*_SETTING_A_WITNESS, "instances", "wishes.guest_layer")


class _LinkUse(NamedTuple):
    """Two sites, in the direction of their first copy, and the workloads that use their link."""

    source: str
    target: str
    workloads: list[str]


def with_infrastructure_parts(blueprint: Blueprint, advice: Advice) -> Blueprint:
    """Return the blueprint with everything that it relies on besides hosts and VMs."""
    parts: list[Part] = []
    homes: dict[str, list[Workload]] = {site: [] for site in blueprint.sites}
    for _, workload in sorted(blueprint.workloads.items()):
        homes[workload.site].append(workload)
    for site, workloads in homes.items():
        answers = resolved_answers_of(advice).sites[site]
        parts += storage_parts(blueprint, site, answers, workloads)
        parts += _load_balancer_parts(blueprint, site, answers, advice.design)
        parts += _usb_server_parts(blueprint, site)
        parts += _backup_store_parts(blueprint, site)
        parts += vendor_software_and_arbiter_parts(blueprint, site, answers, workloads)
        parts += _offsite_backup_parts(blueprint, site)
        parts += _azure_parts(site, answers, workloads, advice.design)
        parts += azure_controller_parts(blueprint, site, answers, advice.design)
        parts += _witness_parts_outside_hosts(blueprint, site, workloads, advice.design)
        for cluster in blueprint.clusters_at(site):
            parts += _gpu_parts(blueprint, cluster)
    parts += _alternate_dag_witness_parts(blueprint, advice.design)
    for site in blueprint.sites:
        parts += list(outside_device_parts(blueprint, site, advice, parts))
    parts += _stretched_cluster_and_replication_links(blueprint)
    parts += list(links_to_add_for_dependencies_and_witnesses(blueprint, advice.design, parts))
    parts += _cross_site_array_licences(blueprint, parts)
    return replace(blueprint, infrastructure=tuple(parts))


def _load_balancer_parts(
    blueprint: Blueprint, site: str, answers: Mapping[str, Answer], design: Design
) -> Iterator[Part]:
    """Yield the load balancers that a site's farms share; two buildings have one each."""
    here = blueprint.machines_at(site)
    names = {vm.workload for vm in here if vm.certain and vm.role is not Role.WITNESS}
    farms = tuple(
        sorted(
            name for name in names if needs_balancer_at(blueprint, blueprint.vm_owners[name], site)
        )
    )
    if not farms and has_adopted(design, Default.LOAD_BALANCER, site):
        farms = tuple(sorted(name for name in names if needs_balancer(blueprint.workloads[name])))
    if not farms:
        return
    machines = [vm for vm in here if vm.workload in farms and vm.certain]
    state = ownership_from_answer(
        answers[OWN_BALANCERS], _presumed_load_balancer_ownership(blueprint, machines)
    )
    clusters = blueprint.clusters_at(site)
    part = Part(PartKind.LOAD_BALANCER, site, PartLocation(Area.SITE, site), state, workloads=farms)
    if clusters[0].stretched:
        yield from (
            replace(part, place=PartLocation(Area.SITE, site, number)) for number in BUILDINGS
        )
    else:
        single_host = [cluster.hosts for cluster in clusters] == [1]
        serves = any(vm.role is Role.MEMBER for vm in machines) and not single_host
        yield replace(part, count=figure(BALANCERS, "running" if serves else "single"))


def _presumed_load_balancer_ownership(
    blueprint: Blueprint, machines: Sequence[BlueprintVm]
) -> Ownership:
    """Return whether the load balancer of some VMs is new, owned or unknown if no answer says.

    An existing farm already has its load balancer. Other existing products may be running on DNS
    alone.
    """
    serving = [vm for vm in machines if vm.role is not Role.WITNESS]
    if any(vm.is_added_by_design or not blueprint.clusters[vm.cluster].existing for vm in serving):
        return Ownership.NEW
    balanced = any(
        vm.role is Role.MEMBER and blueprint.vm_owners[vm.workload].guest_layer == "load-balancer"
        for vm in serving
    )
    return Ownership.OWNED if balanced else Ownership.UNKNOWN


def _usb_server_parts(blueprint: Blueprint, site: str) -> Iterator[Part]:
    """Yield a USB server for each place where a VM that needs a USB device runs or is started."""
    machines = [
        vm
        for vm in blueprint.machines_at(site)
        if vm.certain and vm.role is not Role.WITNESS
        if blueprint.vm_owners[vm.workload].usb_device
    ]
    if not machines:
        return
    cluster = blueprint.clusters_at(site)[0]
    names = tuple(sorted({vm.workload for vm in machines}))
    state = Ownership.UNKNOWN if cluster.existing else Ownership.NEW
    for building in BUILDINGS if cluster.stretched else (0,):
        place = PartLocation(Area.SITE, site, building)
        yield Part(PartKind.USB_SERVER, site, place, state, workloads=names)


def _backup_store_parts(blueprint: Blueprint, site: str) -> Iterator[Part]:
    """Yield a site's backup store, which is separate from the hosts and in the first building."""
    if state := blueprint.sites[site].backup.store:
        place = PartLocation(Area.SITE, site, int(blueprint.clusters_at(site)[0].stretched))
        yield Part(PartKind.BACKUP_STORE, site, place, state)


def _offsite_backup_parts(blueprint: Blueprint, site: str) -> Iterator[Part]:
    """Yield the parts for the off-site backup. A stated one is a part even if nothing uses it."""
    if (copy := blueprint.sites[site].backup.offsite) is None:
        return
    yield Part(
        PartKind.BACKUP,
        site,
        copy.place,
        copy.state,
        workloads=copy.restored,
        interval_s=copy.age_s,
    )
    if names := tuple(name for name in copy.restored if blueprint.workloads[name].usb_device):
        yield Part(PartKind.USB_SERVER, site, THIRD_PLACE, Ownership.NEW, workloads=names)


def _azure_parts(
    site: str, answers: Mapping[str, Answer], workloads: Sequence[Workload], design: Design
) -> Iterator[Part]:
    """Yield the parts for Azure, including the link to it."""
    replicated = [
        workload for workload in workloads if workload.offsite and workload.offsite.is_in_azure
    ]
    missing = {each.name: count_vms_not_yet_in_azure(design, each) for each in replicated}
    if names := _workload_names(replicated):
        if complete := tuple(name for name in names if not missing[name]):
            yield Part(PartKind.AZURE, site, AZURE, Ownership.OWNED, workloads=complete)
        if others := tuple(name for name in names if missing[name]):
            vms = tuple(missing[name] for name in others)
            yield Part(PartKind.AZURE, site, AZURE, Ownership.NEW, workloads=others, new_vms=vms)
        state = _ownership_of_line_to_azure(answers)
        yield Part(
            PartKind.LINE, site, PartLocation(Area.SITE, site), state, workloads=names, to=AZURE
        )
    if farms := [workload for workload in replicated if needs_balancer_in_azure(workload)]:
        is_new = any(_becomes_farm_in_azure(farm, missing[farm.name]) for farm in farms)
        state = Ownership.NEW if is_new else Ownership.OWNED
        names = _workload_names(farms)
        yield Part(PartKind.LOAD_BALANCER, site, AZURE, state, "azure", workloads=names)


def _ownership_of_line_to_azure(answers: Mapping[str, Answer]) -> Ownership:
    bandwidth = answers[BANDWIDTH].value
    if answers[NEW_LINE].value == "yes" and bandwidth in BLANKS:
        return Ownership.NEW
    return Ownership.OWNED if stated_number_or_none(bandwidth) else Ownership.UNKNOWN


def _becomes_farm_in_azure(farm: Workload, new_vms: int) -> bool:
    """A farm that only grows has its load balancer, but a single VM had none."""
    return new_vms > 0 and len(farm.machines_in_roles(Role.MEMBER)) - new_vms < 2


def _workload_names(workloads: Sequence[Workload]) -> tuple[str, ...]:
    return tuple(workload.name for workload in workloads)


def is_witness_replaced(blueprint: Blueprint, cluster: Cluster) -> bool:
    """Return whether another kind of witness is planned, or another place for its share."""
    is_share = bool(cluster.witness and cluster.witness.kind == "file-share")
    questions = ("wishes.witness", "witness.share") if is_share else ("wishes.witness",)
    return any(AnswerKey("site", cluster.site, key) in blueprint.planned for key in questions)


def _witness_parts_outside_hosts(
    blueprint: Blueprint, site: str, workloads: Sequence[Workload], design: Design
) -> Iterator[Part]:
    """Yield the witnesses of hosts and guests; a witness on the hosts is a VM, not a part."""
    clusters = blueprint.clusters_at(site)

    def witness_part(witness: Witness, state: Ownership) -> Part:
        place = PartLocation(Area.SITE, site, int(clusters[0].stretched))
        if witness.location is Location.THIRD:
            place = AZURE if witness.kind == "cloud" else THIRD_PLACE
        return Part(PartKind.WITNESS, site, place, state, witness.kind)

    for cluster in clusters:
        if cluster.witness and cluster.witness.location is not Location.HOSTS:
            state = Ownership.NEW
            # A new cluster can use the share or account of the old one, but not its witness disk.
            is_reusable = cluster.witness.origin is Origin.GIVEN and cluster.witness.kind != "disk"
            is_there = cluster.existing and (is_reusable or not cluster.is_specified_as_new)
            stays = is_there and not is_witness_replaced(blueprint, cluster)
            if stays and "storage" in blueprint.terms.for_site(site).owned:
                state = Ownership.UNKNOWN if "witness" in cluster.unobserved else Ownership.OWNED
            yield replace(witness_part(cluster.witness, state), clusters=(cluster.name,))
    for workload in workloads:
        witness = workload.group.witness if workload.group else None
        if witness and witness.location is not Location.HOSTS:
            state = _ownership_of_guest_witness(blueprint, design, workload, witness)
            yield replace(witness_part(witness, state), workloads=(workload.name,))


def _ownership_of_guest_witness(
    blueprint: Blueprint, design: Design, workload: Workload, witness: Witness
) -> Ownership:
    """A guest cluster that runs as it is described has its witness, as a host cluster has."""
    name, site = workload.name, design.site(workload.site)
    if not blueprint.clusters[workload.cluster].runs_today:
        return Ownership.NEW
    if any(has_finished_choice(design, name, key, "workload") for key in _SETTING_A_WITNESS):
        return Ownership.OWNED
    is_changed = any(vm.is_added_by_design for vm in workload.machines) or any(
        AnswerKey("workload", name, key) in blueprint.planned for key in _SHAPING_A_GROUP
    )
    if witness.kind == "disk":
        lacks_place = "storage" not in blueprint.terms.for_site(site.name).owned
    else:
        lacks_place = SHARE in site.today or site.answers.get(OWN_DEVICE) == "no"
    if is_changed or lacks_place or has_adopted(design, Default.RUNNING_GUEST_WITNESS, site.name):
        return Ownership.NEW
    if witness.origin is Origin.GIVEN:
        return Ownership.OWNED
    # A third location is our advice, and nothing that a running cluster can be presumed to have.
    return Ownership.NEW if witness.location is Location.THIRD else Ownership.UNKNOWN


def _alternate_dag_witness_parts(blueprint: Blueprint, design: Design) -> Iterator[Part]:
    """Yield a witness share at the second site of each DAG, if a Windows server can hold it."""
    states = {"outside": Ownership.NEW, UNKNOWN: Ownership.UNKNOWN}
    for name, workload in sorted(blueprint.workloads.items()):
        if site := dag_site_needing_alternate_witness(blueprint, workload):
            share = str(design.site(site).answers.get("witness.share", "outside"))
            if state := states.get(share):
                place = PartLocation(Area.SITE, site)
                yield Part(PartKind.WITNESS, site, place, state, ALTERNATE, workloads=(name,))


def _gpu_parts(blueprint: Blueprint, cluster: Cluster) -> Iterator[Part]:
    """Yield the GPUs of a cluster.

    VMs that share a GPU need one in each host. For VMs that take a whole GPU and restart on other
    hosts, enough GPUs must remain when the spare hosts are down.
    """
    hosts, place = cluster.hosts or 1, PartLocation(Area.SITE, cluster.site)
    for use in ("whole", "shared"):
        machines = [
            vm
            for vm in blueprint.machines_on(cluster.name)
            if blueprint.vm_owners[vm.workload].gpu == use and vm.role is not Role.WITNESS
        ]
        if not machines:
            continue
        names = tuple(sorted({vm.workload for vm in machines}))
        moving = any(blueprint.workloads[name].host_layer in RESTARTING for name in names)
        count = hosts if use == "shared" else len(machines)
        if use == "whole" and cluster.clustered and moving:
            working = hosts_left_after_spare_or_location_loss(
                hosts, cluster.spare_hosts, stretched=cluster.stretched
            )
            count = hosts * ceil(len(machines) / working)
        # Hosts in operation have GPUs for what runs on them, and none for copies that are off.
        is_in_use = not cluster.is_specified_as_new and any(
            not (vm.is_replica or vm.is_added_by_design) for vm in machines
        )
        state = Ownership.OWNED if is_in_use else Ownership.NEW
        yield Part(
            kind=PartKind.GPU,
            site=cluster.site,
            place=place,
            state=state,
            of=use,
            count=count,
            clusters=(cluster.name,),
            workloads=names,
        )


def _stretched_cluster_and_replication_links(blueprint: Blueprint) -> Iterator[Part]:
    """Yield the links between two buildings, and between sites that send each other copies."""
    for site in blueprint.sites:
        if spanning := [cluster for cluster in blueprint.clusters_at(site) if cluster.stretched]:
            first, second = (PartLocation(Area.SITE, site, number) for number in BUILDINGS)
            state = Ownership.OWNED if spanning[0].existing else Ownership.NEW
            names = tuple(cluster.name for cluster in spanning)
            yield Part(PartKind.LINE, site, first, state, clusters=names, to=second)
    for ends, (source, target, users) in _uses_of_links(blueprint).items():
        link = blueprint.links[ends]
        if not link.connected:
            continue
        yield Part(
            PartKind.LINE,
            source,
            PartLocation(Area.SITE, source),
            link_ownership(blueprint, link),
            workloads=tuple(users),
            to=PartLocation(Area.SITE, target),
        )


def _uses_of_links(blueprint: Blueprint) -> dict[frozenset[str], _LinkUse]:
    """Return the links that carry replicas, or a backup on which a recovery relies."""
    uses: dict[frozenset[str], _LinkUse] = {}
    for name, workload in sorted(blueprint.workloads.items()):
        hops, copy = (
            [*blueprint.replication_hops(workload)],
            blueprint.sites[workload.site].backup.offsite,
        )
        if workload.offsite and workload.offsite.is_backup and copy and copy.place.site:
            hops.append((workload.site, copy.place.site))
        for source, target in dict.fromkeys(hops):
            use = uses.setdefault(frozenset((source, target)), _LinkUse(source, target, []))
            use.workloads.append(name)
    return uses


def link_ownership(blueprint: Blueprint, link: WanLink) -> Ownership:
    """Return whether a link exists at a known speed, at an unknown one, or is still to be sized."""
    if link.mbps is not None:
        return Ownership.OWNED
    running = all(
        cluster.existing for end in link.between for cluster in blueprint.clusters_at(end)
    )
    asked = AnswerKey("link", link.name, "replica_mbps") in blueprint.unknown
    return Ownership.UNKNOWN if running or asked else Ownership.NEW


def _cross_site_array_licences(blueprint: Blueprint, parts: Sequence[Part]) -> list[Part]:
    """Return licences for the arrays that copy volumes to another site, at most one per array."""
    pairs: dict[tuple[str, str], list[str]] = {}
    for name, workload in sorted(blueprint.workloads.items()):
        if workload.copy and workload.copy.has_trait(CopyTrait.NEEDS_ARRAYS):
            pairs.setdefault((workload.copy.source, workload.copy.target), []).append(name)
    licensed = {part.place for part in parts if part.kind is PartKind.REPLICATION_LICENCE}
    added: dict[PartLocation, Part] = {}
    for ends, names in pairs.items():
        arrays = [
            part
            for part in parts
            if part.kind is PartKind.ARRAY and not set(ends).isdisjoint(part.clusters)
        ]
        running = all(blueprint.clusters[end].existing for end in ends)
        for licence in array_replication_licences(arrays, running=running, workloads=tuple(names)):
            earlier = added.get(licence.place, replace(licence, workloads=()))
            added[licence.place] = replace(earlier, workloads=(*earlier.workloads, *names))
    return [licence for place, licence in added.items() if place not in licensed]
