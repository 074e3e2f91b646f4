"""Wishes, plans and overrides that are displaced by another choice, or built against advice."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from facts.planned.edits import design_with_todays_values
from facts.planned.values import planned_values_by_question
from knowledge.advice import Advice, DecisionTaken
from knowledge.decisions import DECISIONS, PORT_GROUPS
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.obstacles import obstacles_to_design
from knowledge.reasoning.explain.shared_ports import (
    OWN,
    PATTERN,
    SharedPorts,
    cluster_role_on_shared_ports,
    shared_ports_by_network_kind,
)
from knowledge.reasoning.inference.overrides import WITHOUT_EFFECT
from knowledge.terms import DISCOURAGED

_TOPICS = {decision.wish: topic for topic, decision in DECISIONS.items() if decision.wish}
_WITHOUT_PORTS = ("nothing", "set")
"""Plans for a network that still hold when it has no ports of its own."""


@dataclass(frozen=True, slots=True, order=True)
class RequestedOption:
    """An ``option`` that was requested for the site or workload ``name``."""

    name: str
    decision: str
    option: str

    @property
    def is_about_networks(self) -> bool:
        """Whether it concerns one network of a site, or the pattern of them all."""
        return DECISIONS[self.decision].is_wish_a_network_plan or self.decision == PATTERN


def displaced_wishes_and_overrides(advice: Advice) -> tuple[RequestedOption, ...]:
    """Return the wishes, plans and overrides that another choice displaces.

    A refused wish is left out, because it is reported as an obstacle.
    """
    overrides = (
        RequestedOption(finding.name, finding.override.decision, finding.override.option)
        for finding in advice.findings
        if finding.id == WITHOUT_EFFECT and finding.override
    )
    wishes = {*_displaced_wishes(advice)}
    return tuple(sorted({*(wishes - _replaced_by_plans(advice, wishes)), *overrides}))


def _replaced_by_plans(advice: Advice, displaced: set[RequestedOption]) -> set[RequestedOption]:
    """Return the networks that a site has today, until a planned change. They are no wishes."""
    described = {
        wish
        for wish in displaced
        if wish.is_about_networks
        if (planned := planned_values_by_question(advice.design.site(wish.name)))
        if DECISIONS[wish.decision].wish not in planned
    }
    if not described:
        return described
    today = advise(design_with_todays_values(advice.design), advice.as_of, advice)
    return described.difference(_displaced_wishes(today))


def wishes_built_although_discouraged(advice: Advice) -> tuple[RequestedOption, ...]:
    """Return each discouraged wish that is built."""
    return tuple(
        RequestedOption(decision.name, decision.topic, option.id)
        for decision in advice.decisions
        if decision.wish
        for option in decision.options
        if option.wished and option.verdict == DISCOURAGED
        if option.id == _option_built(advice, decision)
    )


def _option_built(advice: Advice, decision: DecisionTaken) -> str:
    """A network on shared ports has a cluster role, although no decision chooses one."""
    aspect, _, kind = decision.topic.partition(".")
    if aspect == "network_role" and kind in shared_ports_by_network_kind(advice, decision.name):
        return cluster_role_on_shared_ports(advice, decision.name, kind)
    return decision.chosen


def _displaced_wishes(advice: Advice) -> Iterator[RequestedOption]:
    refused = {(obstacle.decision, obstacle.option) for obstacle in obstacles_to_design(advice)}
    for entity in (*advice.design.sites, *advice.design.workloads):
        for question, answer in entity.answers.items():
            if question not in _TOPICS or answer == "none":
                continue
            decision, option = advice.decision(_TOPICS[question], entity.name), str(answer)
            if decision.topic == "second_copy" and decision.wish:
                option = decision.wish  # the answer may only name the deployment's own copy
            if (decision.id, option) not in refused and not _is_wish_followed(
                advice, decision, option
            ):
                yield RequestedOption(entity.name, decision.topic, option)


def _is_wish_followed(advice: Advice, decision: DecisionTaken, option: str) -> bool:
    if decision.in_force or not DECISIONS[decision.topic].is_wish_a_network_plan:
        return option in (*decision.racing, decision.fallback, decision.beside)
    aspect, _, kind = decision.topic.partition(".")
    ports = shared_ports_by_network_kind(advice, decision.name).get(kind)
    if ports is None:
        return option in _WITHOUT_PORTS
    if aspect == "network_redundancy":
        return option == ports.redundancy
    if aspect == "network_role":
        return cluster_role_on_shared_ports(advice, decision.name, kind) in (option, "")
    return option != OWN or _shared_ports_count_as_planned_network(
        advice, decision.name, kind, ports
    )


def _shared_ports_count_as_planned_network(
    advice: Advice, site: str, kind: str, ports: SharedPorts
) -> bool:
    """Return whether shared ports count as the dedicated network planned for one kind.

    Management usually runs on the network of the VMs, and live migration on the cluster network,
    unless the plan keeps them apart. Any other sharing has to be in the plan.
    """
    answers = advice.design.site(site).answers
    for other in ports.kinds:
        plan = answers.get(f"networks.{other}.plan", "none")
        is_usual = plan == "none" and (kind, other) in PORT_GROUPS["storage-apart"]
        if other != kind and plan != "nothing" and not is_usual:
            return False
    return True
