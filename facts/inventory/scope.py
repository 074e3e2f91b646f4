"""Leaves machines out of a design, and brings them back."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from facts import tiers
from facts.dependencies import QUESTION, join_depends_on_names, resolve_dependencies
from facts.design import Design, Entity, same_name
from facts.design_builder import MAX_SITES
from facts.generated_names import mark_name_if_it_looks_generated
from facts.inventory.model import ListedMachine
from facts.inventory.to_design import workload_answers_implied_by_machines
from facts.inventory.updating import left_out_entry_for_machine
from facts.inventory.workload_names import unique_workload_names
from facts.inventory.workload_updates import with_machines_replaced
from facts.inventory.workloads import OTHER, ProposedWorkload
from facts.question_bank import NO_LIMIT, UNKNOWN, by_id
from facts.scalars import MAX_NAME_LENGTH
from facts.sections.left_out import CHOSEN, LeftOut
from facts.sections.machines import Machine


def leave_out(
    design: Design, names: Mapping[str, Collection[str]], reason: str = CHOSEN
) -> Design | None:
    """Return the design with the named machines left out; ``names`` lists them by workload.

    Return None if a name is unknown or ambiguous. A workload is removed with its last machine. A
    workload that lists no machines is removed as a whole.
    """
    if not names.keys() <= {workload.name for workload in design.workloads}:
        return None
    workloads, entries = [], list(design.left_out)
    for workload in design.workloads:
        if workload.name not in names:
            workloads.append(workload)
            continue
        chosen = set(names[workload.name])
        staying = tuple(vm for vm in workload.machines if vm.name not in chosen)
        leaving = [vm for vm in workload.machines if vm.name in chosen]
        if staying and len(leaving) != len(chosen):
            return None
        entries += [left_out_entry_for_machine(workload, vm, reason) for vm in leaving]
        if staying:
            workloads.append(with_machines_replaced(workload, staying))
        elif not leaving:
            entries += [
                left_out_entry_for_machine(workload, vm, reason)
                for vm in _machines_made_from_count_and_size(workload)
            ]
    remaining = _without_dependencies_on_removed_workloads(workloads, design.workloads)
    return replace(design, workloads=tuple(remaining), left_out=tuple(entries))


def with_machines_recorded_as_left_out(design: Design, removed: Iterable[Entity]) -> Design:
    """Return the design with the listed machines of removed workloads recorded as left out."""
    entries = tuple(
        left_out_entry_for_machine(owner, vm, CHOSEN) for owner in removed for vm in owner.machines
    )
    return replace(design, left_out=(*design.left_out, *entries)) if entries else design


def _machines_made_from_count_and_size(workload: Entity) -> Iterator[Machine]:
    """Yield a machine for each instance of a workload that only states their number and size."""
    count, *sizes = (
        value if isinstance(value := workload.answers.get(key), int) and value != NO_LIMIT else None
        for key in ("instances", "processors", "memory", "disk_gb")
    )
    system = str(workload.answers.get("guest_system", UNKNOWN))
    for number in range(1, (count or 1) + 1):
        name = f"{workload.name[: MAX_NAME_LENGTH - 5]}-{number}" if count else workload.name
        machine = Machine(name, sizes[0], sizes[1], sizes[2])
        yield machine if system == UNKNOWN else replace(machine, guest_system=system)


def _without_dependencies_on_removed_workloads(
    staying: Sequence[Entity], before: Sequence[Entity]
) -> Iterator[Entity]:
    providers, names = resolve_dependencies(before)[0], {workload.name for workload in staying}
    for workload in staying:
        dependencies = providers.get(workload.name, ())
        if names.issuperset(dependencies):
            yield workload
        else:
            answers = {
                **workload.answers,
                QUESTION: join_depends_on_names(filter(names.__contains__, dependencies)),
            }
            if not answers[QUESTION]:
                del answers[QUESTION]
            yield replace(workload, answers=answers)


def bring_back(design: Design, chosen: Iterable[LeftOut], language: str) -> Design:
    """Return the design with left-out machines back in their former workloads, or in new ones."""
    returning = set(chosen)
    design = tiers.drop_answers_that_repeat_tier(design)
    workloads = {same_name(workload.name): workload for workload in design.workloads}
    groups: dict[object, list[LeftOut]] = {}
    for entry in filter(returning.__contains__, design.left_out):
        kind = (entry.site, entry.product, entry.machine.guest_system, entry.machine.power)
        groups.setdefault(same_name(entry.workload) or kind, []).append(entry)
    for entries in groups.values():
        key, machines = same_name(entries[0].workload), tuple(entry.machine for entry in entries)
        if key in workloads:
            workloads[key] = with_machines_replaced(
                workloads[key], (*workloads[key].machines, *machines)
            )
        else:
            design, site = _find_or_add_site(design, entries[0].site)
            name = entries[0].workload or _new_workload_name(entries, workloads, language)
            workloads[same_name(name)] = _workload_from_left_out_machines(
                name, site, entries, design
            )
    left_out = tuple(entry for entry in design.left_out if entry not in returning)
    return tiers.copy_tier_objectives_to_workloads(
        replace(design, workloads=tuple(workloads.values()), left_out=left_out)
    )


def _find_or_add_site(design: Design, name: str) -> tuple[Design, str]:
    """Return the design and the name of its site for machines that were listed at site ``name``.

    An unknown site is added. The first site is used instead if the name says nothing or the design
    has no room for another site.
    """
    known = {same_name(site.name): site.name for site in design.sites}
    if same_name(name) in known:
        return design, known[same_name(name)]
    if known and (same_name(name) in ("", "none", UNKNOWN) or len(known) >= MAX_SITES):
        return design, design.sites[0].name
    site = Entity(name or "Main", {"host_release": UNKNOWN})
    return replace(design, sites=(*design.sites, site)), site.name


def _new_workload_name(entries: Sequence[LeftOut], taken: Iterable[str], language: str) -> str:
    listed = tuple(
        ListedMachine(vm.name, on=not vm.power, guest_system=vm.guest_system, group=vm.group)
        for vm in (entry.machine for entry in entries)
    )
    proposal = ProposedWorkload(entries[0].product, "", "", listed)
    return unique_workload_names([proposal], {"": ""}, taken, language)[0]


def _workload_from_left_out_machines(
    name: str, site: str, entries: Sequence[LeftOut], design: Design
) -> Entity:
    machines, product = tuple(entry.machine for entry in entries), entries[0].product or OTHER
    answers = workload_answers_implied_by_machines(product, machines) | {
        "site": site,
        "product": product,
    }
    if tier := design.tier(entries[0].tier) or tiers.tier_with_most_vms(design):
        answers[tiers.QUESTION] = tier.name
    answers = {key: answers[key] for key in by_id("workload") if key in answers}
    workload = Entity(name, answers, machines)
    # the table of the machines that are left out keeps only the name of their workload
    return (
        mark_name_if_it_looks_generated(workload)
        if entries[0].workload
        else workload.named_by_advisor(name)
    )
