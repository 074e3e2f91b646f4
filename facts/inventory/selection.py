"""Leaves machines out of an import, and takes them back in."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from fnmatch import translate
from typing import TypeVar

from facts.design import Design, same_name
from facts.inventory.model import Inventory, ListedMachine, Origin
from facts.sections.left_out import REASONS, LeftOut
from facts.sections.machines import Machine
from facts.visible_text import normalise_for_comparison

_Named = TypeVar("_Named")


def all_excluded_machines(inventory: Inventory, *, with_off: bool = True) -> list[ListedMachine]:
    """Return every excluded machine, with its reason in ``left_out``.

    Machines that are switched off are among them unless ``with_off`` is set.
    """
    off = (machine for machine in inventory.machines if not machine.passes_power_filter(with_off))
    return [*inventory.excluded, *(replace(machine, left_out="off") for machine in off)]


def machines_matching_name_or_reason(
    machines: Sequence[ListedMachine], pattern: str
) -> list[ListedMachine]:
    """Return the machines whose name matches a pattern with the wildcards ``*`` and ``?``.

    If no name matches, return the machines whose reason for being left out equals the pattern.
    """
    found = filter_by_name_pattern(machines, pattern, lambda machine: machine.name)
    return found or [machine for machine in machines if machine.left_out == pattern]


def filter_by_name_pattern(
    entries: Iterable[_Named], pattern: str, name: Callable[[_Named], str]
) -> list[_Named]:
    """Return the entries whose name matches a pattern with the wildcards ``*`` and ``?``."""
    expression = re.compile(translate(normalise_for_comparison(pattern).replace("[", "[[]")))
    return [entry for entry in entries if expression.match(normalise_for_comparison(name(entry)))]


def with_machines_excluded(inventory: Inventory, reasons: Mapping[Origin, str]) -> Inventory:
    """Leave out the machines of these origins, each for its reason."""
    leaving = (
        replace(machine, left_out=reasons[machine.origin], taken_back=False)
        for machine in inventory.machines
        if machine.origin in reasons
    )
    machines = tuple(machine for machine in inventory.machines if machine.origin not in reasons)
    return replace(inventory, machines=machines, excluded=(*inventory.excluded, *leaving))


def as_left_out_entries(
    omitted: Iterable[ListedMachine], sites: Mapping[str, str]
) -> tuple[LeftOut, ...]:
    """Return the excluded rows that are real machines, as a design stores them.

    ``sites`` maps the sites of the inventory to those of the design.
    """
    return tuple(
        LeftOut(
            vm.as_design_machine,
            vm.left_out,
            sites.get(vm.site, vm.site),
            product=vm.product,
            remark=vm.remark,
        )
        for vm in omitted
        if vm.left_out in REASONS
    )


def with_machines_included_again(
    inventory: Inventory, chosen: Iterable[ListedMachine]
) -> Inventory:
    """Include these machines; those already included keep their positions."""
    origins = {machine.origin for machine in chosen}
    returning = [machine for machine in inventory.excluded if machine.origin in origins]
    machines = tuple(
        replace(machine, left_out="", taken_back=True) if machine.origin in origins else machine
        for machine in (*inventory.machines, *returning)
    )
    excluded = tuple(machine for machine in inventory.excluded if machine.origin not in origins)
    return replace(inventory, machines=machines, excluded=excluded)


def with_design_machines_included_again(inventory: Inventory, design: Design) -> Inventory:
    """Return the inventory with the excluded machines included that the design already has.

    A replica or a placeholder has the name of its original, so it must also be in the same place.
    """
    places = {_name_and_place(vm) for owner in design.workloads for vm in owner.machines}
    missing = Counter(same_name(vm.name) for owner in design.workloads for vm in owner.machines)
    missing.subtract(same_name(machine.name) for machine in inventory.machines)
    chosen = []
    for machine in inventory.excluded:
        name = same_name(machine.name)
        is_copy = machine.left_out in ("replica", "placeholder")
        if is_copy and _name_and_place(machine.as_design_machine) not in places:
            continue
        if missing[name] > 0 and machine.left_out not in ("total", "hidden", "duplicate"):
            missing[name] -= 1
            chosen.append(machine)
    return with_machines_included_again(inventory, chosen)


def _name_and_place(machine: Machine) -> tuple[str, ...]:
    return same_name(machine.name), machine.cluster, machine.host, machine.power
