"""Updates a design from a newer inventory: machines change, the architect's decisions stay."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from facts import tiers
from facts.dependencies import resolve_dependencies
from facts.design import Design, Entity, same_name
from facts.design_builder import MAX_WORKLOADS
from facts.entered_text import forgetting_entered_text
from facts.environments import ENVIRONMENT, PRODUCTION, TESTING
from facts.inventory.changes import InventoryChange, with_missing_answers_filled
from facts.inventory.columns.measurement_columns import IOPS, LOAD
from facts.inventory.coverage import Coverage
from facts.inventory.customer_tiers import with_existing_tiers_assigned
from facts.inventory.host_updates import sites_with_hosts_updated
from facts.inventory.lookalikes import with_pairs_marked_again
from facts.inventory.matching import (
    Slot,
    assign_new_machines_to_workloads,
    match_listed_machines_to_design,
    site_name_of_workload,
)
from facts.inventory.model import RULES, Inventory, ListedMachine
from facts.inventory.replica_updates import with_replicas_updated
from facts.inventory.selection import (
    all_excluded_machines,
    as_left_out_entries,
    with_machines_excluded,
)
from facts.inventory.site_matching import design_site_by_inventory_site, with_hosts_at_design_sites
from facts.inventory.to_design import (
    with_proposed_workloads_and_sites,
    with_sites_added,
)
from facts.inventory.workload_updates import replace_machines_or_drop_workload
from facts.inventory.workloads import propose, with_product_and_release_identified
from facts.planned.edits import design_with_still_valid_plans_restored, design_with_todays_values
from facts.question_bank import UNKNOWN, Value
from facts.sections.left_out import CHOSEN, OFF, REASONS, UNSUPPORTED, LeftOut
from facts.sections.machines import COLUMNS, DETAIL_COLUMNS, OBSTACLES, RULE_COLUMNS, Machine

SIZES = COLUMNS[1:]
_DETAILS = ("cluster", "guest_system", "host", "purpose", "group")
_MEASURED = {LOAD: ("load_percent", "load_kind"), IOPS: ("iops", "iops_kind")}


@dataclass(frozen=True)
class Update:
    """The updated design, what changed, and how many of its machines the inventory lists again.

    ``guessed_sites`` has the site that was assumed for each cluster or host of an unknown name.
    """

    design: Design
    changes: tuple[InventoryChange, ...]
    matched: int
    guessed_sites: Mapping[str, str]


def without_machines_left_out_of_design(inventory: Inventory, design: Design) -> Inventory:
    """Return the inventory without the machines that the architect has left out of the design."""
    decided = [entry for entry in design.left_out if entry.reason in (CHOSEN, UNSUPPORTED, OFF)]
    if not decided:
        return inventory
    # matched together with the others, so that namesakes are told apart
    entries = _as_workloads(decided)
    matches, _ = match_listed_machines_to_design((*entries, *design.workloads), inventory.machines)
    reasons = {
        machine.origin: decided[index].reason
        for (index, _), machine in matches.items()
        if index < len(decided)
        and not machine.taken_back
        and not (decided[index].reason == OFF and machine.on)
    }
    return with_machines_excluded(inventory, reasons)


@forgetting_entered_text()
def update_design_from_inventory(
    design: Design, inventory: Inventory, language: str, *, with_off: bool = True
) -> Update:
    """Apply an inventory. Machines are recognised by name and stay in their workloads.

    An inventory shows how things are today. So a planned change stays in the design, unless the
    inventory shows that the work is done.
    """
    today = _update_design_as_of_today(
        design_with_todays_values(design), inventory, language, with_off=with_off
    )
    # a workload that was split off inherits the plans of its origin
    earlier = {workload.name: workload for workload in design.workloads}
    parts = (
        replace(earlier[change.owner], name=change.name)
        for change in today.changes
        if change.kind == "split" and change.owner in earlier
    )
    planned = replace(design, workloads=(*design.workloads, *parts))
    return replace(today, design=design_with_still_valid_plans_restored(today.design, planned))


def _update_design_as_of_today(
    design: Design, inventory: Inventory, language: str, *, with_off: bool
) -> Update:
    inventory = with_hosts_at_design_sites(inventory, design)
    inventory = without_machines_left_out_of_design(inventory, design)
    design = tiers.drop_answers_that_repeat_tier(design)
    inventory = with_existing_tiers_assigned(inventory, [tier.name for tier in design.tiers])
    listed = [
        with_product_and_release_identified(machine)
        for machine in inventory.machines
        if machine.passes_power_filter(with_off)
    ]
    sites = design_site_by_inventory_site(design, listed, inventory.hosts, language)
    matches, added = match_listed_machines_to_design(design.workloads, listed, sites)
    coverage = Coverage(design, listed, inventory, sites, matches)
    joining, remaining = assign_new_machines_to_workloads(
        design, _with_details_from_left_out_entries(design, added), sites, matches
    )
    changes: list[InventoryChange] = []
    providers = set().union(*resolve_dependencies(design.workloads)[0].values())
    workloads = []
    for index, old in enumerate(design.workloads):
        pairs = [(vm, matches.get((index, place))) for place, vm in enumerate(old.machines)]
        machines = [
            *_refresh_machines_and_record_changes(
                old, pairs, inventory.checked, sites, coverage, changes
            )
        ]
        newcomers = joining.get(index, [])
        machines += (machine.as_design_machine for machine in newcomers)
        changes += [_added(machine.name, old) for machine in newcomers]
        found = [new for _, new in pairs if new] + newcomers
        changes += _changes_for_differing_tiers(old, found)
        stated = _common_release_and_edition_answers(old, found)
        stated |= _environment_answer_from_machines(old, found)
        workloads += replace_machines_or_drop_workload(
            with_missing_answers_filled(
                old, stated if len(found) == len(machines) else {}, changes
            ),
            with_pairs_marked_again(old, machines),
            changes,
            needed=old.name in providers,
        )
    omitted = map(
        with_product_and_release_identified, all_excluded_machines(inventory, with_off=with_off)
    )
    kept = replace(
        design,
        sites=tuple(sites_with_hosts_updated(design, sites, listed, coverage, changes)),
        workloads=tuple(workloads),
        left_out=_updated_left_out_entries(design, [*omitted], added, matches, sites, coverage),
    )
    proposals = propose(Inventory(tuple(remaining)), limit=MAX_WORKLOADS - len(workloads))
    result = with_proposed_workloads_and_sites(kept, proposals, sites, inventory.hosts, language)
    for workload in result.workloads[len(workloads) :]:
        changes += [_added(machine.name, workload) for machine in workload.machines]
    targets = (sites[vm.replica_site] for vm in listed if vm.replica_site)
    result = with_sites_added(result, targets, sites, listed, inventory.hosts)
    changes += (InventoryChange("new-site", at.name) for at in result.sites[len(design.sites) :])
    result = tiers.copy_tier_objectives_to_workloads(result)
    result = with_replicas_updated(result, inventory, sites, coverage, changes)
    guessed = (host for host in inventory.hosts if host.site_guessed)
    return Update(
        result,
        (*changes, *_changes_for_unlisted_places(design, coverage)),
        len(matches),
        {host.cluster or host.name: host.site for host in guessed if len(design.sites) > 1},
    )


def _changes_for_unlisted_places(design: Design, coverage: Coverage) -> Iterator[InventoryChange]:
    """Yield a change for each site, cluster or host whose machines were left as they are."""
    for site in design.sites:
        machines = coverage.unlisted_machines(site.name)
        if site.name in coverage.sites:
            places = dict.fromkeys(vm.cluster or vm.host or vm.name for vm in machines)
            yield from (InventoryChange("unlisted", place, site.name) for place in places)
        elif machines:
            yield InventoryChange("untouched", site.name)


def _added(machine: str, workload: Entity) -> InventoryChange:
    tier = workload.answers.get(tiers.QUESTION)
    return InventoryChange(
        "added", machine, workload.name, ((tiers.QUESTION, None, tier),) if tier else ()
    )


def _environment_answer_from_machines(
    workload: Entity, machines: Sequence[ListedMachine]
) -> dict[str, Value]:
    """Return the answer on a workload's environment that its machines imply, if any.

    It is "testing" if all machines are for test. It is "production" if the workload was for testing
    and a machine now states another environment.
    """
    if machines and all(machine.for_test for machine in machines):
        return {ENVIRONMENT: TESTING}
    promoted = any(machine.environment and not machine.for_test for machine in machines)
    if promoted and workload.answers.get(ENVIRONMENT) == TESTING:
        return {ENVIRONMENT: PRODUCTION}
    return {}


def _with_details_from_left_out_entries(
    design: Design, added: Sequence[ListedMachine]
) -> list[ListedMachine]:
    """Return the new machines, with the purpose, group and product known from being left out."""
    known = {same_name(entry.machine.name): entry for entry in design.left_out}
    return [
        replace(
            vm,
            purpose=vm.purpose or entry.machine.purpose,
            group=vm.group or entry.machine.group,
            product=entry.product if entry.workload else vm.product,
        )
        if (entry := known.get(same_name(vm.name)))
        else vm
        for vm in added
    ]


def _updated_left_out_entries(
    design: Design,
    omitted: Sequence[ListedMachine],
    added: Sequence[ListedMachine],
    matches: Mapping[Slot, ListedMachine],
    sites: Mapping[str, str],
    coverage: Coverage,
) -> tuple[LeftOut, ...]:
    """Return the design's new list of left-out machines, in the order of the old one.

    It has the machines that the inventory excludes, completed by what the design knew of them. It
    keeps the entries that the inventory does not cover.
    """
    known = [*design.left_out]
    known += (
        left_out_entry_for_machine(owner, vm, "")
        for index, owner in enumerate(design.workloads)
        for position, vm in enumerate(owner.machines)
        if (index, position) not in matches and coverage.includes(site_name_of_workload(owner), vm)
    )
    omitted = [machine for machine in omitted if machine.left_out in REASONS]
    found, others = match_listed_machines_to_design(_as_workloads(known), omitted, sites)
    returned = {same_name(machine.name) for machine in added}
    entries = []
    for index, old in enumerate(known):
        if listed := found.get((index, 0)):
            new = listed.as_design_machine
            machine = replace(new, **_old_values_of_unstated_fields(old.machine, new))
            remark = listed.remark or (old.remark if old.reason == listed.left_out else "")
            entries.append(replace(old, machine=machine, reason=listed.left_out, remark=remark))
        elif not (
            coverage.includes(old.site, old.machine) or same_name(old.machine.name) in returned
        ):
            entries.append(old)
    return (*entries, *as_left_out_entries(others, sites))


def _as_workloads(entries: Sequence[LeftOut]) -> list[Entity]:
    return [Entity("", {"site": entry.site}, (entry.machine,)) for entry in entries]


def _old_values_of_unstated_fields(
    old: Machine, new: Machine, checked: Collection[str] = ()
) -> dict[str, Any]:
    """Return the old values of the fields that the inventory does not state.

    A kind of measurement that is in ``checked`` is never kept: the inventory replaces it.
    """
    values = {
        name: getattr(old, name)
        for name in (*SIZES, *DETAIL_COLUMNS)
        if getattr(new, name) in (None, "") and name not in ("power", "clustered")
    }
    for measurement, fields in _MEASURED.items():
        if measurement in checked or getattr(new, fields[0]):
            for name in fields:
                values.pop(name, None)
    if values.get("load_percent") and old.processors and new.processors:
        # as many cores stay busy, whatever the machine has now
        percent = values["load_percent"] * old.processors / new.processors
        values["load_percent"] = min(100, round(percent, 3))
    return values


def left_out_entry_for_machine(workload: Entity, machine: Machine, reason: str) -> LeftOut:
    """Return the entry that records a machine as left out of its workload."""
    product = str(workload.answers.get("product", UNKNOWN))
    tier = str(workload.answers.get(tiers.QUESTION, ""))
    product = "" if product == UNKNOWN else product
    return LeftOut(machine, reason, site_name_of_workload(workload), workload.name, product, tier)


def _refresh_machines_and_record_changes(
    workload: Entity,
    pairs: Sequence[tuple[Machine, ListedMachine | None]],
    checked: frozenset[str],
    sites: Mapping[str, str],
    coverage: Coverage,
    changes: list[InventoryChange],
) -> Iterator[Machine]:
    """Yield the machines that stay, and add what differs to ``changes``."""
    for old, listed in pairs:
        if listed is None:
            if coverage.includes(site_name_of_workload(workload), old):
                changes.append(InventoryChange("removed", old.name, workload.name))
            else:
                yield old
            continue
        new = _refreshed_machine(old, listed, checked)
        changes.extend(_machine_changes(old, new, workload.name))
        if (
            listed.site
            and not listed.site_assumed
            and sites[listed.site] != site_name_of_workload(workload)
        ):
            move = ("site", site_name_of_workload(workload), listed.site)
            changes.append(InventoryChange("elsewhere", new.name, workload.name, (move,)))
        yield new


def _refreshed_machine(old: Machine, listed: ListedMachine, checked: frozenset[str]) -> Machine:
    """Return a machine as it is listed now; what the inventory does not state stays as it was."""
    settled = checked | ({"unsupported-guest"} if listed.guest_system else set())
    obstacles = listed.obstacles | ({*old.obstacles} - settled)
    new = listed.as_design_machine
    confirmed = {"product", "scope"}.difference(old.doubts)
    new = replace(new, doubts=tuple(word for word in new.doubts if word not in confirmed))
    return replace(
        new,
        **_old_values_of_unstated_fields(old, new, checked)
        | ({"hypervisor": ""} if listed.vsphere else {}),
        power=old.power if listed.on is None else new.power,
        clustered=new.clustered if listed.on_hyper_v else old.clustered,
        **{name: getattr(old, name) for name in RULE_COLUMNS if RULES not in checked},
        obstacles=tuple(filter(obstacles.__contains__, OBSTACLES)),
    )


def _machine_changes(old: Machine, new: Machine, workload: str) -> Iterator[InventoryChange]:
    """Yield the changes in a machine's size, details and measurements."""
    details = [name for name in _DETAILS if getattr(old, name)]
    for kind, fields in (
        ("resized", SIZES),
        ("changed", (*details, "power", "clustered", "obstacles", "firmware", *RULE_COLUMNS)),
    ):
        values = ((name, getattr(old, name), getattr(new, name)) for name in fields)
        if differing := tuple(value for value in values if value[1] != value[2]):
            yield InventoryChange(kind, new.name, workload, differing)
    if any(
        getattr(old, name) != getattr(new, name) for name in ("load_percent", "iops", "used_gb")
    ):
        yield InventoryChange("measured", new.name, workload)


def _common_release_and_edition_answers(
    workload: Entity, machines: Sequence[ListedMachine]
) -> dict[str, Value]:
    """Return the release and the edition, each if all machines of the workload state the same."""
    if any(machine.product != workload.answers.get("product") for machine in machines):
        return {}
    stated = {
        key: {getattr(vm, key) for vm in machines} for key in ("product_release", "sql_edition")
    }
    return {key: min(values) for key, values in stated.items() if len(values) == 1 and all(values)}


def _changes_for_differing_tiers(
    workload: Entity, machines: Sequence[ListedMachine]
) -> Iterator[InventoryChange]:
    """Yield a change for each other tier that the inventory gives to a workload's machines.

    The workload keeps its own tier.
    """
    workload_tier = workload.answers.get(tiers.QUESTION)
    for tier in dict.fromkeys(
        vm.tier for vm in machines if vm.tier and workload_tier and vm.tier != workload_tier
    ):
        yield InventoryChange(
            "differs", tiers.QUESTION, workload.name, ((tiers.QUESTION, workload_tier, tier),)
        )
