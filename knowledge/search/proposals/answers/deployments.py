"""Finds the deployment that a product needs for a method, and what a preferred method implies."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache

from facts.answers import departs, resolve, workload_answers
from facts.design import Design, Entity
from facts.question_bank import PROPOSE, UNKNOWN, Value
from knowledge.decisions import layer_from_pair
from knowledge.estate.planning.reader import stated_number_or_none
from knowledge.guidance import figure, guidance
from knowledge.search.proposals.open_points import (
    Proposed,
    answers_with_proposals,
    is_open_to_proposal,
    with_proposed_answers,
)
from knowledge.tables import product_support
from knowledge.tables.cluster_software import deployments_to_consider

DEPLOYMENT = "deployment"
BALANCERS = ("guest-nlb", "load-balancer")
_RANKS = ("recommended", "supported", product_support.SILENT, "unknown", "discouraged")
IMPLIED_BY_METHOD: Mapping[str, Mapping[str, Value]] = {
    "application": {DEPLOYMENT: "vendor"},
    "guest-cluster": {"cluster_aware": "generic"},
    **{method: {"stateful": "no"} for method in BALANCERS},
}
"""What preferring a method implies about an application that the records do not know."""


def is_deployment_open(design: Design, name: str) -> bool:
    """Return whether nobody has said how a workload is deployed."""
    return design.workload(name).answers.get(DEPLOYMENT, PROPOSE) == PROPOSE


def support_by_deployment(design: Design, workload: Entity) -> dict[str, Mapping[str, str]]:
    """Return what the support table says of a workload in each deployment of its product."""
    site = answers_with_proposals(design, "site", design.site(str(workload.answers["site"])))
    hosts = {key: site.get(key, "unknown") for key in ("host_release", "host_edition")}
    resolved = resolve("workload", workload_answers(workload), hosts)
    facts = hosts | {
        key: resolved[key].value for key in ("product", "product_release", "guest_system")
    }
    choices = deployments_to_consider(facts["product"], resolved[DEPLOYMENT].value)
    return {
        deployment: _cached_support_fields((*facts.items(), (DEPLOYMENT, deployment)))
        for deployment in choices
    }


@lru_cache(1024)
def _cached_support_fields(facts: tuple[tuple[str, Value], ...]) -> Mapping[str, str]:
    return product_support.support_fields_for_workload(dict(facts), guidance())


def deployments_providing_method(design: Design, workload: Entity, method: str) -> dict[str, str]:
    """Return the deployments that provide a guest layer, with their support status, best first."""
    layer = "guest-nlb" if method in BALANCERS else method
    statements = {
        deployment: fields[product_support.support_field_name(layer)]
        for deployment, fields in support_by_deployment(design, workload).items()
        if fields["product_settled_layer"] == layer
    }
    return dict(sorted(statements.items(), key=lambda entry: _support_status_rank(entry[1])))


def deployments_with_own_replication(design: Design, workload: Entity) -> list[str]:
    """Return the deployments in which the product keeps its own copy, best first.

    Unsupported deployments come last. Among the rest, those made for application replication come
    first.
    """
    ranks = {
        deployment: (
            says == "not-supported",
            fields["product_settled_layer"] != "application",
            _support_status_rank(says),
        )
        for deployment, fields in support_by_deployment(design, workload).items()
        if (says := fields["product_own_copy"]) not in (product_support.SILENT, "not-applicable")
    }
    return sorted(ranks, key=ranks.__getitem__)


def prefers_two_local_members(design: Design, workload: Entity) -> bool:
    """Return whether a group over two sites is first tried with two members at its home site.

    With one member, a DAG would move all mailboxes across the link at every host failure. A basic
    availability group needs both its replicas at home to fail over quickly, and ships its logs to
    the other site.
    """
    answers = workload.answers
    wanted = answers.get("product") == "exchange" or answers.get("sql_edition") == "standard"
    return wanted and design.site(str(answers["site"])).answers.get("host_count") != 1


def _support_status_rank(statement: str) -> int:
    return _RANKS.index(statement) if statement in _RANKS else len(_RANKS)


def with_implied_deployments(design: Design) -> Design:
    """Propose the deployment that a preferred or overriding method needs, unless one is stated."""
    proposed: Proposed = {}
    for workload in design.workloads:
        if is_deployment_open(design, workload.name) and "site" in workload.answers:
            implied = _answers_implied_by_preferences(design, workload)
            proposed[f"workload:{workload.name}"] = {
                question: value
                for question, value in implied.items()
                if is_open_to_proposal(workload.answers, question)
            }
    return with_proposed_answers(design, proposed)


def guest_layer_implied_by_answers(workload: Entity) -> str:
    """Return the guest layer that a workload's detailed answers imply, such as its shared disks.

    The result is empty if no answer implies one, or if the user has wished for a layer outright.
    """
    answers = workload.answers
    if answers.get("wishes.guest_layer", "none") != "none":
        return ""
    for question, value in answers.items():
        if not departs("workload", answers, question) or value == UNKNOWN:
            continue
        if question.startswith(("guest_storage.", "wishes.guest_storage")):
            return "guest-cluster"
        if question.startswith("farm.") and answers.get("product") == "web-server":
            return BALANCERS[0]
        if question == "readable_secondaries":
            return "application"
    return ""


def _answers_implied_by_preferences(design: Design, workload: Entity) -> Mapping[str, Value]:
    """Return the answers, mainly the deployment, that a workload's wishes and overrides need."""
    answers = workload.answers
    overrides = {override.decision: override.option for override in workload.overrides}
    if "pair" in overrides:
        overrides["guest_layer"] = layer_from_pair("guest_layer", overrides["pair"])
    layer = (
        overrides.get("guest_layer")
        or guest_layer_implied_by_answers(workload)
        or str(answers.get("wishes.guest_layer", "none"))
    )
    copy = overrides.get("second_copy", answers.get("wishes.second_copy"))
    own_copy = layer == "none" and copy == "application"
    if answers.get("product") == "other":
        return IMPLIED_BY_METHOD.get("application" if own_copy else layer, {})
    if own_copy:
        return _answers_for_own_replication(design, workload)
    if layer in ("none", "nothing"):
        return {}
    deployment = next(iter(deployments_providing_method(design, workload, layer)), "")
    return {DEPLOYMENT: deployment} if deployment else {}


def _answers_for_own_replication(design: Design, workload: Entity) -> Mapping[str, Value]:
    """Return the deployment in which a product replicates itself, and its local servers."""
    deployment, *others = deployments_with_own_replication(design, workload) or [""]
    rto = stated_number_or_none(workload.answers.get("tolerated.outage", ""))
    if rto is not None and rto < figure("restart-within-five-minutes", "longest_s"):
        # A restart is too slow, so the deployment has to protect within the site as well.
        local = deployments_providing_method(design, workload, "application")
        local |= deployments_providing_method(design, workload, "guest-cluster")
        best = next(
            (
                candidate
                for candidate in (deployment, *others)
                if local.get(candidate) == "recommended"
            ),
            "",
        )
        if best in others:
            return {DEPLOYMENT: best}
    target = answers_with_proposals(design, "workload", workload).get("second_copy.site")
    # the partner stands at the other site, so one server here will do
    alone = target not in (None, "none") and len(workload.machines) <= 1
    alone &= deployment not in deployments_providing_method(design, workload, BALANCERS[0])
    alone &= not (deployment == "dag" and prefers_two_local_members(design, workload))
    return {DEPLOYMENT: deployment, **({"instances": 1} if alone else {})} if deployment else {}
