"""Finds the larger site that keeps the copies of a branch with one host."""

from __future__ import annotations

from facts.controllers import is_controller_for
from facts.design import Design, Entity
from knowledge.estate.blueprint.model import CONTROLLER
from knowledge.estate.planning.dependencies import are_connected_in_same_domain
from knowledge.search.proposals.answers.site_loss import TARGET, is_copy_site_open
from knowledge.search.proposals.answers.site_size import site_load_without_copies
from knowledge.search.proposals.open_points import Proposed, answers_with_proposals


def head_office_for_branch(design: Design, branch: Entity) -> str:
    """Return the name of the largest site that is larger than a branch and reachable from it.

    A site with a stated link to the branch is preferred. The name is empty if there is no such
    site.
    """
    branch_load = site_load_without_copies(design, branch)
    larger = []
    for position, site in enumerate(design.sites):
        load = site_load_without_copies(design, site)
        if load > branch_load:
            link = design.link(branch.name, site.name).answers
            if link.get("connected") != "no":
                larger.append((bool(link), load, -position, site.name))
    return max(larger)[-1] if larger else ""


def propose_copies_at_head_office(design: Design, branch: Entity) -> Proposed:
    """Propose a copy for each workload that nothing else would bring back after a host failure."""
    target = head_office_for_branch(design, branch)
    if not target:
        return {}
    shares_domain = are_connected_in_same_domain(design, branch.name, target)
    proposed: Proposed = {}
    for workload in design.workloads_at(branch.name):
        answers = answers_with_proposals(design, "workload", workload)
        has_controller = shares_domain and any(
            is_controller_for(design, other, user=workload) for other in design.workloads_at(target)
        )
        if (
            TARGET in answers
            or not is_copy_site_open(workload)
            or answers.get("survive.host") == "no"
        ):
            continue
        if answers.get("product") == CONTROLLER and has_controller:
            continue
        proposed[f"workload:{workload.name}"] = {TARGET: target}
    return proposed
