"""What the customer's list says of one VM, and the kind of some workloads.

Names are put in as they were typed: whoever shows them escapes them.
"""

from __future__ import annotations

from collections.abc import Sequence

from facts.question_bank import by_id
from facts.sections.machines import Machine as Listed
from knowledge.estate.blueprint.model import Blueprint, Machine, Workload
from knowledge.text.catalogue import first_phrase, phrase


def listed_machine(blueprint: Blueprint, workload: Workload, vm: Machine) -> Listed | None:
    """A member as the customer's list has it."""
    machines = blueprint.entities[workload.name].machines
    return machines[vm.number - 1] if vm.number <= len(machines) else None


def system_of(blueprint: Blueprint, workload: Workload, vm: Machine) -> str:
    """The system of a member; empty where nobody has named it."""
    listed = listed_machine(blueprint, workload, vm)
    typed = "" if blueprint.entities[workload.name].has_generated_name else workload.name
    return (listed and (listed.group or listed.purpose)) or typed


def kind_name(workloads: Sequence[Workload], language: str) -> str:
    """The product of some workloads, or else the kind of their servers."""
    products = {workload.product for workload in workloads}
    if len(products) == 1 and (product := products.pop()) != "other":
        if name := first_phrase([f"systems.product.{product}"], language):
            return name
        if words := by_id("workload")["product"].words.get(product):
            return words[language]
    linux = {workload.guest_system for workload in workloads} == {"linux"}
    return phrase("systems.linux" if linux else "systems.servers", language)
