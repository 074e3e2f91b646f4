"""Builds the design in which a method that falls short is taken as an approved exception."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from facts.design import Design, Entity
from facts.sections.overrides import Override
from knowledge.advice import Advice, DecisionTaken
from knowledge.estate.blueprint.model import Event, Workload
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.decisive import verdict_and_objection_records
from knowledge.reasoning.explain.missing_conclusions import facts_of_site_or_profile
from knowledge.search.methods.designs import (
    OtherEventHandling,
    chosen_method,
    design_preferring_method,
    without_deployment,
)
from knowledge.search.methods.rows import Method, choices_of_method
from knowledge.search.methods.table import MethodTable
from knowledge.search.proposals.variants import trial_with_proposals
from knowledge.tables.deployment_fit import contradicts_deployment

_NOT_ENTERED = "–"


def with_override(design: Design, decision: DecisionTaken, override: Override | None) -> Design:
    """Return the design with a decision's override replaced, or removed if it is None."""

    def updated(entity: Entity) -> Entity:
        if entity.name != decision.name:
            return entity
        kept = [other for other in entity.overrides if other.decision != decision.topic]
        return replace(entity, overrides=(*kept, *([override] if override else [])))

    if decision.subject == "site":
        return replace(design, sites=tuple(map(updated, design.sites)))
    return replace(design, workloads=tuple(map(updated, design.workloads)))


def with_override_awaiting_approval(
    design: Design, advice: Advice, decision: DecisionTaken, option: str
) -> Design:
    """Return the design with an override that still lacks its reason and approver.

    The override accepts the objections that ``advice`` raises to the option.
    """
    judged = advice.decision(decision.topic, decision.name).option(option)
    grounds = verdict_and_objection_records(judged, advice.reasons)
    override = Override(decision.topic, option, _NOT_ENTERED, _NOT_ENTERED, "", *grounds)
    return with_override(design, decision, override)


def design_overridden_to_option(
    design: Design, advice: Advice, decision: DecisionTaken, option: str
) -> Design:
    """Return the design with an override that still lacks its reason and approver.

    A deployment that contradicts the option is removed.
    """
    name = decision.name
    if decision.subject == "workload":
        facts = {
            field: fact.value
            for field, fact in facts_of_site_or_profile(advice, "workload", name).items()
        }
        if contradicts_deployment(facts, decision.topic, option):
            design = without_deployment(design, blueprint_of(advice).workloads[name])
            # the objections that the deployment raised go with it
            tried = with_override_awaiting_approval(design, advice, decision, option)
            advice = trial_with_proposals(tried, advice)
    return with_override_awaiting_approval(design, advice, decision, option)


def design_with_method_as_exception(table: MethodTable, method: Method, design: Design) -> Design:
    """Return the design that builds a method through an override, which is not yet approved.

    An override alone leaves the answers of the present method in place, such as its deployment and
    its partners. These answers are changed only where they would build something else than the
    method's row shows.
    """
    advice = table.advice
    topic, name, option = choices_of_method(advice, table.name, method.event, method.id)[0]
    decision = advice.decision(topic, name)
    if method.workload and method.servers == 1:
        for candidate, taken in _designs_and_options_to_try(
            table, method, design, decision, option
        ):
            tried = with_override_awaiting_approval(candidate, advice, decision, taken)
            after = trial_with_proposals(replace(tried, proposed={}), advice)
            if _methods_deployment_and_vm_roles(
                blueprint_of(after).workloads[table.name]
            ) == _methods_deployment_and_vm_roles(method.workload):
                return with_override_awaiting_approval(candidate, after, decision, taken)
    return design_overridden_to_option(design, advice, decision, option)


def _designs_and_options_to_try(
    table: MethodTable, method: Method, design: Design, decision: DecisionTaken, option: str
) -> Iterator[tuple[Design, str]]:
    """Yield pairs of a design and the option to take in it, the fewest changes first."""
    yield design, option
    topic, _, tried = choices_of_method(method.advice, method.name, method.event, method.id)[0]
    taken = tried if topic == decision.topic else option
    blueprint = blueprint_of(table.advice)
    for other in (
        (OtherEventHandling.DROPPED,)
        if method.conflict
        else (OtherEventHandling.OPEN, OtherEventHandling.KEPT)
    ):
        change = design_preferring_method(
            design,
            blueprint,
            table.name,
            method.event,
            method.id,
            table.new_site,
            as_of=table.advice.as_of,
            other=other,
        )
        if change.names == (table.name,):
            yield change.design, taken


def _methods_deployment_and_vm_roles(workload: Workload) -> tuple[object, ...]:
    """Return a workload's methods, deployment and VM roles, for comparing two builds."""
    methods = (chosen_method(workload, event) for event in (Event.HOST, Event.SITE))
    return *methods, workload.deployment, sorted(vm.role.value for vm in workload.machines)
