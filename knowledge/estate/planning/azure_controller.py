"""The domain controller that runs in Azure, for systems that Site Recovery starts there."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from facts.answers import Answer
from facts.design import Design
from facts.versions.recorded_choices import has_finished_choice
from knowledge.estate.blueprint.model import Blueprint, Role, Workload
from knowledge.estate.blueprint.parts import AZURE, Ownership, Part, PartKind

USES_AZURE, AZURE_CONTROLLER = "offsite.azure", "offsite.controller"
CONTROLLER_SIZE = "one-small-controller-in-azure"


def azure_controller_parts(
    blueprint: Blueprint, site: str, answers: Mapping[str, Answer], design: Design
) -> Iterator[Part]:
    """Yield the controller that a site asks for, if the design has a domain for it to join."""
    if answers[AZURE_CONTROLLER].value == "yes" and blueprint.directories[site]:
        state = ownership_in_azure(design, site, AZURE_CONTROLLER)
        yield Part(PartKind.AZURE_CONTROLLER, site, AZURE, state)


def ownership_in_azure(design: Design, site: str, question: str) -> Ownership:
    """Return whether a part in Azure exists. The answer only permits it, so only the log knows."""
    return Ownership.OWNED if has_finished_choice(design, site, question) else Ownership.NEW


def count_vms_not_yet_in_azure(design: Design, workload: Workload) -> int:
    """Return how many VMs still need Site Recovery. Finished work covers no VM that came later."""
    vms = len(workload.machines_in_roles(Role.MEMBER))
    if ownership_in_azure(design, workload.site, USES_AZURE) is Ownership.NEW:
        return vms
    covered = dict(
        system
        for reply in design.own_words.replies.values()
        if any(answer.names == (workload.site,) for answer in reply.changes)
        for system in reply.in_azure
    )
    # A choice of schema 1 does not say which VMs it covered.
    return max(0, vms - covered.get(workload.name, 0)) if covered else 0


def has_partner_in_azure(blueprint: Blueprint, controller: str) -> bool:
    """Return whether the domain of a controller workload has a controller that runs in Azure."""
    return any(
        part.kind is PartKind.AZURE_CONTROLLER and controller in blueprint.directories[part.site]
        for part in blueprint.infrastructure
    )
