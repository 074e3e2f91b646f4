"""Adds domain controllers at sites where no controller of the domain runs."""

from __future__ import annotations

from dataclasses import replace
from math import inf

from knowledge.advice import Advice
from knowledge.estate.blueprint.model import Blueprint, Machine, Origin, Role
from knowledge.reasoning.inference.domain_controllers import LOCAL_CONTROLLER
from knowledge.reasoning.resolved_answers import resolved_answers_of


def with_added_domain_controllers(blueprint: Blueprint, advice: Advice) -> Blueprint:
    """Return the blueprint with a domain controller for each site that asks for one.

    None is added if the site already has a controller, or if its domain has no controller in the
    design. The new controller is sized like the smallest controller of its domain.
    """
    positions = {workload.name: place for place, workload in enumerate(advice.design.workloads)}

    def size_and_position(vm: Machine) -> tuple[float, ...]:
        figures = vm.size.memory, vm.size.processors, vm.size.disk
        return *(figure or inf for figure in figures), positions[vm.workload]

    added: list[Machine] = []
    for site in blueprint.sites:
        if resolved_answers_of(advice).sites[site][LOCAL_CONTROLLER].value != "add":
            continue
        peers = blueprint.controllers_of_site_domain(site)
        if not peers or blueprint.has_controller_for_domain(site, site):
            continue
        model = min(peers, key=size_and_position)
        relatives = (*blueprint.workloads[model.workload].machines, *added)
        number = 1 + max(vm.number for vm in relatives if vm.workload == model.workload)
        cluster = blueprint.clusters_at(site)[0].name
        added.append(
            Machine(
                workload=model.workload,
                number=number,
                name="",
                cluster=cluster,
                role=Role.MEMBER,
                size=model.size,
                guest_system=model.guest_system,
                origin=Origin.PROPOSED,
                apart=model.apart,
            )
        )
    return replace(blueprint, added_controllers=tuple(added)) if added else blueprint
