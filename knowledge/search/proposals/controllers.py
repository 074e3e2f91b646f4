"""Proposes a partner for a domain controller, counting the controllers of its whole domain."""

from __future__ import annotations

from facts.design import Design, Entity
from facts.question_bank import PROPOSE, Value
from knowledge.estate.blueprint.model import CONTROLLER
from knowledge.estate.planning.dependencies import share_a_domain
from knowledge.search.proposals.open_points import (
    Proposed,
    answers_with_proposals,
    is_blank,
    with_proposed,
)
from knowledge.search.proposals.protection import agrees, may_propose, preferred_copies

_SEVERAL = "multi-master"


def with_running_controllers(design: Design) -> Design:
    """A running partner, not a replica: at the site of the copy, or else on another host."""
    proposed: Proposed = {}
    for workload in design.workloads:
        answers = answers_with_proposals(design, "workload", workload)
        if not (
            answers.get("product") == CONTROLLER
            and answers.get("deployment", PROPOSE) == PROPOSE
            and may_propose(design, workload)
            and agrees(workload, "application")
            and preferred_copies(workload) <= {"application", "nothing"}
        ):
            continue
        partners: dict[str, Value] = {"deployment": _SEVERAL}
        countable = is_blank(answers, "instances")
        if _is_copied(design, workload):
            alone = countable and len(workload.machines) <= 1
            proposed[f"workload:{workload.name}"] = partners | ({"instances": 1} if alone else {})
        elif countable and _is_alone(design, workload) and _wants_partner(design, workload):
            proposed[f"workload:{workload.name}"] = partners
    return with_proposed(design, proposed)


def _is_alone(design: Design, workload: Entity) -> bool:
    """Whether it is the only controller of its domain."""
    answers, site = workload.answers, str(workload.answers.get("site", ""))
    if len(workload.machines) > 1 or answers.get("directory.outside", "no") != "no":
        return False
    others = (
        other.name != workload.name
        and other.answers.get("product") == CONTROLLER
        and "site" in other.answers
        and share_a_domain(design, site, str(other.answers["site"]))
        for other in design.workloads
    )
    return not any(others)


def _is_copied(design: Design, workload: Entity) -> bool:
    answers = answers_with_proposals(design, "workload", workload)
    return (
        answers.get("survive.site") == "yes" and answers.get("second_copy.site", "none") != "none"
    )


def _wants_partner(design: Design, workload: Entity) -> bool:
    """It stays alone on a single host, for tests, or if it need not survive its host."""
    homes = (site for site in design.sites if site.name == workload.answers.get("site"))
    return (
        any(site.answers.get("host_count") != 1 for site in homes)
        and design.answers.get("environment") != "test"
        and workload.answers.get("survive.host") != "no"
    )
