"""Adds proposed workloads, with their machines and sites, to a design."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from statistics import fmean

from facts.cluster_plan import (
    GENERAL,
    MAX_CLUSTERS,
    QUESTION,
    PlannedCluster,
    format_cluster_plan,
    normalise_group_name,
)
from facts.design import Design, Entity, same_name
from facts.design_builder import MAX_SITES, MAX_WORKLOADS
from facts.design_file import within_limits
from facts.entered_text import forgetting_entered_text
from facts.environments import ENVIRONMENT, TESTING
from facts.hosts import larger
from facts.hosts.listed import HostSize, listed_hosts_answer
from facts.hosts.memory import FOR_MACHINES, INSTALLED, host_memory_gb_left_for_vms
from facts.inventory.cells.backup_servers import is_backup_server
from facts.inventory.cells.guest_systems import common_or_oldest_guest_system
from facts.inventory.cells.products import CONTROLLER
from facts.inventory.model import ListedHost, ListedMachine
from facts.inventory.replicas import common_replica, listed_replica, replica_answers
from facts.inventory.selection import as_left_out_entries
from facts.inventory.workload_names import unique_workload_names
from facts.inventory.workloads import (
    OTHER,
    ProposedWorkload,
    merge_equivalent_proposals,
    with_product_and_release_identified,
)
from facts.made_up_names import made_up_name
from facts.pairs import SHARES_LOAD, TO_CONFIRM, names_of_complete_pairs
from facts.question_bank import UNKNOWN, Value, by_id
from facts.scalars import MAX_NAME_LENGTH
from facts.sections.left_out import REASONS
from facts.sections.machines import MAX_MACHINES, Machine
from facts.tiers import copy_tier_objectives_to_workloads

_RESERVED = ("none", UNKNOWN)
_FIGURES = {"processors": "processors", "memory": "memory_gb", "disk_gb": "disk_gb"}
"""The size questions of a workload, and the field of a machine that answers each."""


@forgetting_entered_text()
def to_design(
    proposals: Sequence[ProposedWorkload],
    language: str,
    *,
    hosts: Iterable[ListedHost] = (),
    into: Design | None = None,
    tiers: Sequence[Entity] = (),
    left_out: Iterable[ListedMachine] = (),
) -> Design:
    """Return a new design with a workload for each proposal, or add them to the design ``into``.

    Machines without a product get ``other``; with ``unknown``, the rules of every product would
    apply to them. Hosts still to be planned stay unknown, and ``hosts`` are used if they run
    Windows Server. ``tiers`` are the tiers that the machines name, the highest first. The machines
    in ``left_out`` are stored apart from the workloads.
    """
    design = into or Design()
    added = (tier for tier in tiers if design.tier(tier.name) is None)
    design = replace(design, tiers=(*design.tiers, *added))
    proposals = merge_equivalent_proposals(proposals)
    listed = [site for proposal in proposals for site in proposal.sites]
    sites = design_site_by_listed_site(listed, design, language)
    omitted = as_left_out_entries(
        (with_product_and_release_identified(vm) for vm in left_out if vm.left_out in REASONS),
        sites,
    )
    design = replace(design, left_out=(*design.left_out, *omitted))
    return copy_tier_objectives_to_workloads(
        with_proposed_workloads_and_sites(design, proposals, sites, [*hosts], language)
    )


def with_proposed_workloads_and_sites(
    design: Design,
    proposals: Sequence[ProposedWorkload],
    sites: Mapping[str, str],
    hosts: Sequence[ListedHost],
    language: str,
) -> Design:
    """Return the design with the proposed workloads and their sites added.

    ``sites`` is the result of ``design_site_by_listed_site``.
    """
    if any(proposal.site not in sites for proposal in proposals):
        sites = {**sites, "": min(sites.values())}
    machines = [machine for proposal in proposals for machine in proposal.machines]
    needed = (sites[site] for proposal in proposals for site in proposal.sites if site in sites)
    design = with_sites_added(design, needed, sites, machines, hosts)
    names = unique_workload_names(
        proposals, sites, (workload.name for workload in design.workloads), language
    )
    workloads = []
    for proposal, name in zip(proposals, names, strict=True):
        known = {
            "site": sites[proposal.site],
            "tier": _highest_tier_named_by_machines(proposal, design),
        }
        workloads.append(
            _workload_from_proposal(
                proposal, name, _existing_guest_cluster_and_replica_answers(proposal, sites) | known
            )
        )
    return replace(design, workloads=(*design.workloads, *workloads))


def with_sites_added(
    design: Design,
    names: Iterable[str],
    sites: Mapping[str, str],
    machines: Sequence[ListedMachine],
    hosts: Sequence[ListedHost],
) -> Design:
    """Return the design with those of the named sites that it lacks, each with its hosts."""
    existing, needed = {site.name for site in design.sites}, dict.fromkeys(names)
    # the first site of a design is its main one, whichever the list happens to begin with
    sizes = Counter(sites.get(machine.site) for machine in machines)
    new = [
        Entity(name, site_answers_from_hosts(name, sites, machines, hosts))
        for name in sorted(needed, key=lambda name: -sizes[name])
        if name not in existing
    ]
    return replace(design, sites=(*design.sites, *new))


def exceeds_design_file_limits(design: Design) -> bool:
    """Return whether an import has added more than a design file can hold."""
    machines = sum(len(workload.machines) for workload in design.workloads)
    return (
        max(machines, len(design.left_out)) > MAX_MACHINES
        or len(design.workloads) > MAX_WORKLOADS
        or not within_limits(design)
    )


def design_site_by_listed_site(
    listed: Iterable[str], design: Design, language: str
) -> dict[str, str]:
    """Return the name of the design's site for each site that the inventory names.

    No site is added if there would be too many, or if the first import into a design with sites
    names only one. A site that the design does not know then becomes the design's first site.
    """
    default = design.sites[0].name if design.sites else made_up_name("main", language)
    known = {same_name(site.name): site.name for site in design.sites}
    named = {site: same_name(site) for site in dict.fromkeys(listed)}
    first_import = design.sites and not any(workload.machines for workload in design.workloads)
    if (len(named) == 1 and first_import) or len({*named.values(), *known}) > MAX_SITES:
        return {site: known.get(key, default) for site, key in named.items()}
    return {
        site: default if key in ("", *_RESERVED) else known.setdefault(key, site[:MAX_NAME_LENGTH])
        for site, key in named.items()
    }


def site_answers_from_hosts(
    name: str,
    sites: Mapping[str, str],
    machines: Sequence[ListedMachine],
    hosts: Sequence[ListedHost],
) -> dict[str, Value]:
    """Return a site's answers on its existing Hyper-V hosts and on the hosts to be replaced."""
    hosts = hosts_of_site(name, sites, machines, hosts)
    machines = [machine for machine in machines if sites.get(machine.site) == name]
    answers: dict[str, Value] = {"host_release": UNKNOWN}
    replaced = [host for host in hosts if not host.is_existing_hyper_v_host]
    figures = {}
    if any(host.vsphere for host in hosts) or any(machine.vsphere for machine in machines):
        answers["vsphere.leaving"] = "yes"
        figures = _vsphere_host_count_and_memory(machines, replaced)
        if not _are_equal_and_in_one_cluster(machines, replaced):
            answers["vsphere.alike"] = "no"
    if current := [host for host in hosts if host.is_existing_hyper_v_host]:
        answers |= _answers_for_existing_hyper_v_site(machines, current)
    answers |= _answer_that_lists_hosts(current or replaced, figures.get("vsphere.hosts", 0))
    figures |= _total_and_busy_cores_of_old_hosts(replaced)
    answers |= _figures_within_question_limits("site", figures)
    return {key: answers[key] for key in by_id("site") if key in answers}


def hosts_of_site(
    name: str,
    sites: Mapping[str, str],
    machines: Sequence[ListedMachine],
    hosts: Sequence[ListedHost],
) -> list[ListedHost]:
    """Return the hosts that are listed at a site, or that run one of its machines.

    The only site of an inventory also gets the other hosts, unless they are listed at another site.
    """
    used = {machine.host for machine in machines if sites.get(machine.site) == name}
    is_only_site = {*sites.values()} == {name}
    is_named = any(host.site and sites.get(host.site) == name for host in hosts)
    return [
        host
        for host in hosts
        if sites.get(host.site) == name
        or host.name in used
        or (is_only_site and not (is_named and host.site))
    ]


def size_of_host(host: ListedHost) -> HostSize:
    """Return the size of a host as a design keeps it."""
    return HostSize(int(host.memory_gb or 0), host.cores or 0)


def _answer_that_lists_hosts(hosts: Sequence[ListedHost], count: int) -> dict[str, Value]:
    """Return the answer with the size of each host, or with their number if none is listed."""
    sizes = {(host.cluster, host.name.casefold()): size_of_host(host) for host in hosts}
    listed = [(cluster, size) for (cluster, _), size in sizes.items()]
    return listed_hosts_answer(listed or [("", HostSize(0, 0))] * count)


def _answers_for_existing_hyper_v_site(
    machines: Sequence[ListedMachine], current: list[ListedHost]
) -> dict[str, Value]:
    """Return the answers of a site whose Hyper-V hosts stay in operation."""
    answers = _release_storage_and_cluster_size_answers(current)
    if not any(host.cluster for host in current) and any(vm.unclustered for vm in machines):
        # left open, a cluster would be proposed and judged in place of these hosts
        answers |= dict.fromkeys(_proposable_shared_storage_question_ids(), "no")
    return answers


def _vsphere_host_count_and_memory(
    machines: Sequence[ListedMachine], old: list[ListedHost]
) -> dict[str, int]:
    """Return the number and the memory of the vSphere hosts that the machines leave."""
    used = {machine.host for machine in machines}
    # a column with another name in every row holds the guests' own host names
    sources = {machine.host for machine in machines if not machine.other_hypervisor}
    named = len(sources - {""}) if len(used) < len(machines) else 0
    return {
        "vsphere.hosts": len(old) or named,
        "vsphere.host_memory": _smallest_host_figure(old, "memory_gb"),
    }


def _are_equal_and_in_one_cluster(
    machines: Sequence[ListedMachine], old: Sequence[ListedHost]
) -> bool:
    clusters = {host.cluster for host in old} | {vm.cluster for vm in machines}
    return len(clusters - {""}) <= 1 and not _sizes_above_smallest(old)


def _total_and_busy_cores_of_old_hosts(replaced: Sequence[ListedHost]) -> dict[str, int]:
    """Return the cores of the replaced hosts, provided that every host states them."""
    if not all(host.cores for host in replaced):
        return {}
    return {
        "old_hosts.cores": sum(host.cores or 0 for host in replaced),
        "old_hosts.busy_cores": round(sum(host.busy_cores for host in replaced)),
    }


def _release_storage_and_cluster_size_answers(hosts: Sequence[ListedHost]) -> dict[str, Value]:
    """Return the answers that a site's Hyper-V hosts give: release, storage and cluster sizes."""
    releases = {host.release for host in hosts} - {""}
    answers: dict[str, Value] = {"standing": "yes"}
    answers["host_release"] = releases.pop() if len(releases) == 1 else UNKNOWN
    groups: dict[str, list[ListedHost]] = {}
    for host in hosts:
        groups.setdefault(normalise_group_name(host.cluster) or GENERAL, []).append(host)
    sizes = {
        name: _host_count_cores_and_memory_answers(members) for name, members in groups.items()
    }
    if 1 < len(sizes) <= MAX_CLUSTERS and all("host_count" in size for size in sizes.values()):
        answers[QUESTION] = format_cluster_plan(
            PlannedCluster(
                name, size["host_count"], size.get("host_cores"), size.get("host_memory")
            )
            for name, size in sizes.items()
        )
        if count := sum(len(_sizes_above_smallest(members)) for members in groups.values()):
            answers[larger.COUNT] = count
    else:
        answers |= _answers_on_one_or_two_host_sizes(hosts)
    if any(host.cluster for host in hosts):
        # without an answer, a running cluster would be taken for standalone hosts
        stated = {f"shared_storage.{kind}" for host in hosts for kind in host.storage}
        kinds = _proposable_shared_storage_question_ids()
        known = dict.fromkeys(stated.intersection(kinds), "yes")
        answers |= known or dict.fromkeys(kinds, UNKNOWN)
    return answers


def _proposable_shared_storage_question_ids() -> list[str]:
    return [
        key
        for key, question in by_id("site").items()
        if key.startswith("shared_storage.") and question.may_be_proposed
    ]


def _host_count_cores_and_memory_answers(hosts: Sequence[ListedHost]) -> dict[str, int]:
    """Return the number of hosts, their fewest cores and their least memory for VMs."""
    figures = {
        "host_count": len({host.name.casefold() for host in hosts}),
        "host_cores": _smallest_host_figure(hosts, "cores"),
        "host_memory": host_memory_gb_left_for_vms(_smallest_host_figure(hosts, "memory_gb")),
    }
    return _figures_within_question_limits("site", figures)


def _answers_on_one_or_two_host_sizes(hosts: Sequence[ListedHost]) -> dict[str, int]:
    """Return the smallest size and the larger hosts. Of several sizes, only their number."""
    answers, sizes = _host_count_cores_and_memory_answers(hosts), _sizes_above_smallest(hosts)
    figures = {larger.COUNT: len(sizes)}
    if len(set(sizes)) == 1:
        figures[larger.CORES], figures[larger.MEMORY] = sizes[0]
        if answers.pop(FOR_MACHINES, None):  # both sizes are then told alike
            figures[INSTALLED] = _smallest_host_figure(hosts, "memory_gb")
    return answers | _figures_within_question_limits("site", figures)


def has_cluster_of_unequal_hosts(hosts: Sequence[ListedHost]) -> bool:
    """Return whether the hosts of some existing Hyper-V cluster differ in cores or memory."""
    running = [host for host in hosts if host.is_existing_hyper_v_host]
    return any(
        _sizes_above_smallest([host for host in running if (host.site, host.cluster) == place])
        for place in {(host.site, host.cluster) for host in running}
    )


def _sizes_above_smallest(hosts: Sequence[ListedHost]) -> list[tuple[int, int]]:
    """Return the cores and GB of each host that has more than the least; 0 where one lacks them."""
    cores, memory = (_smallest_host_figure(hosts, field) for field in ("cores", "memory_gb"))
    sizes = {
        host.name.casefold(): (cores and (host.cores or 0), memory and int(host.memory_gb or 0))
        for host in hosts
    }
    # Equal hosts report slightly different memory, by what their firmware keeps.
    return [size for size in sizes.values() if size[0] > cores or size[1] > memory + 1]


def _smallest_host_figure(hosts: Sequence[ListedHost], field: str) -> int:
    """Return the smallest value of a field among the hosts; 0 unless all of them state it."""
    return int(min((getattr(host, field) or 0 for host in hosts), default=0))


def _figures_within_question_limits(entity: str, figures: Mapping[str, int]) -> dict[str, int]:
    bank = by_id(entity)
    return {
        key: value
        for key, value in figures.items()
        if max(1, bank[key].least) <= value <= bank[key].most
    }


def _highest_tier_named_by_machines(proposal: ProposedWorkload, design: Design) -> str:
    named = {same_name(machine.tier) for machine in proposal.machines}
    return next((tier.name for tier in design.tiers if same_name(tier.name) in named), "")


def _existing_guest_cluster_and_replica_answers(
    proposal: ProposedWorkload, sites: Mapping[str, str]
) -> dict[str, Value]:
    """Return the answers that describe the machines' present guest cluster and replicas."""
    replica = common_replica([listed_replica(machine, sites) for machine in proposal.machines])
    return proposal.answers_if_guest_cluster | replica_answers(replica, sites[proposal.site])


def _workload_from_proposal(
    proposal: ProposedWorkload, name: str, known: Mapping[str, Value]
) -> Entity:
    bank = by_id("workload")
    machines = proposal.as_design_machines
    system = proposal.guest_system
    answers = workload_answers_implied_by_machines(proposal.product, machines) | {
        **known,
        "product": proposal.product or OTHER,
        "guest_system": system if system in bank["guest_system"].words else UNKNOWN,
    }
    if proposal.value_shared_by_all_machines("product") == proposal.product:
        answers |= {
            key: proposal.value_shared_by_all_machines(key)
            for key in ("product_release", "sql_edition")
        }
    if all(machine.for_test for machine in proposal.machines):
        answers[ENVIRONMENT] = TESTING
    changes = [machine.changed_gb or 0 for machine in proposal.machines]
    if all(changes):
        answers |= _figures_within_question_limits(
            "workload", {"second_copy.changed_gb": math.ceil(fmean(changes))}
        )
    workload = Entity(name, {key: answers[key] for key in bank if answers.get(key)}, machines)
    return (
        replace(workload, imported_name=name)
        if proposal.value_shared_by_all_machines("group")
        else workload.named_by_advisor(name)
    )


def workload_answers_implied_by_machines(
    product: str, machines: Sequence[Machine]
) -> dict[str, Value]:
    """Return the answers implied by the values that all machines share, and by their purposes."""
    figures = {}
    for question, field in _FIGURES.items():
        values = {getattr(machine, field) or 0 for machine in machines}
        figures[question] = math.ceil(values.pop()) if len(values) == 1 else 0
    answers: dict[str, Value] = {**_figures_within_question_limits("workload", figures)}
    answers["guest_system"] = (
        common_or_oldest_guest_system(vm.guest_system for vm in machines) or UNKNOWN
    )
    if names_of_complete_pairs(machines):
        answers[SHARES_LOAD] = TO_CONFIRM
    if any(is_backup_server(vm.purpose) for vm in machines if vm.purpose):
        answers["backup.server"] = "yes"
    if any("usb-device" in vm.obstacles for vm in machines):
        answers["usb_device"] = "yes"
    running = sum(not machine.power for machine in machines)
    if product == CONTROLLER and running > 1:
        # domain controllers side by side hold the same directory: none is the only one
        answers |= {
            "deployment": "multi-master",
            **_figures_within_question_limits("workload", {"instances": running}),
        }
    return answers
