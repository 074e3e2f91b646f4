"""Why an option or a method has its verdict: the answers and rules that decide it, in order."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from facts.answers import ASSUMED, GIVEN, NOT_ASKED
from facts.question_bank import NO_LIMIT
from knowledge.advice import Advice, DecisionTaken, Fact, Option, Reason
from knowledge.decisions import DECISIONS, MACHINE_COPIES, layer_from_pair, layer_pair_option
from knowledge.estate.assessment.model import Step
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.explain.causes import (
    deciding_reasons_against,
    most_specific_cause,
    objects_only_that_option_is_not_offered,
)
from knowledge.reasoning.explain.fact_origins import FactOrigins
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.rules import LEVELS, Stage
from knowledge.search.methods.designs import HOST_CLUSTER
from knowledge.search.methods.table import (
    METHODS,
    Method,
    MethodTable,
    chosen_method,
    method_table_to_read,
)

MAX_DECIDING = 3
"""The largest number of reasons that a chain starts from; the full text has the others."""
_MAKE_POSSIBLE = {
    "platform": ("host_count",),
    "host_storage": ("shared_storage.{option}",),
    "guest_storage": ("guest_storage.{option}",),
}
"""Answers that make an option possible by preventing an objection, so no reason names them."""
_LIMITS = {
    Event.HOST: ("tolerated.outage", "tolerated.loss"),
    Event.SITE: ("disaster.outage", "disaster.loss"),
}


@dataclass(frozen=True)
class Chain:
    """The facts that were read, then the design rules and the failure rules that fired.

    For a method that is not built, ``advice`` belongs to the design on which the method was tried.
    """

    advice: Advice
    facts: tuple[Fact, ...]
    reasons: tuple[Reason, ...]
    recovery: tuple[Step, ...] = ()


def method_row_for_option(
    advice: Advice, decision: DecisionTaken, option: str, new_site: str
) -> Method | None:
    """Return the row of the methods table that judges an option; None if it is not a method."""
    if decision.subject != "workload":
        return None
    table, topic = method_table_to_read(advice, decision.name, new_site), decision.topic
    local, remote = (chosen_method(table.workload, event) for event in (Event.HOST, Event.SITE))
    if topic == "second_copy" and option in METHODS[Event.SITE]:
        stays_here = option == local and option in MACHINE_COPIES and option != remote
        return table.method_row(Event.HOST if stays_here else Event.SITE, option)
    if topic == "guest_layer" and option in METHODS[Event.HOST]:
        only_remote = option == table.workload.guest_layer and option != local
        if only_remote and remote:
            return table.method_row(Event.SITE, remote)
        return table.method_row(Event.HOST, option)
    if topic == "host_layer" and (local, option) == (HOST_CLUSTER, table.workload.host_layer):
        return table.method_row(Event.HOST, local)
    return _method_row_for_pair(table, option, local) if topic == "pair" else None


def _method_row_for_pair(table: MethodTable, option: str, local: str) -> Method | None:
    """Return the methods table row for a pair of guest and host layers, or None if none fits."""
    if local and option == layer_pair_option(table.workload.guest_layer, table.workload.host_layer):
        return table.method_row(Event.HOST, local)
    guests = layer_from_pair("guest_layer", option)
    row = table.method_row(Event.HOST, guests if guests in METHODS[Event.HOST] else HOST_CLUSTER)
    if row.workload and option == layer_pair_option(
        row.workload.guest_layer, row.workload.host_layer
    ):
        return row
    return None


def reasoning_chain_for_method(method: Method) -> Chain:
    """Return the answers and rules behind a method's verdict.

    Of the design rules, only those against the method are included. The recovery steps are included
    if they affect the verdict.
    """
    advice = method.advice
    deciding = (
        [most_specific_cause(advice, method.objection), method.objection]
        if method.objection
        else []
    )
    reasons = _reasons_with_premises(advice, deciding)
    check = method.miss
    if check is None and (method.chosen or not method.objection):
        check = method.outage
    questions = ["product", "deployment"]
    if check:
        questions += _LIMITS.get(check.event, ())
    facts = (
        *_facts_from_given_proposed_or_preset_answers(advice, "workload", method.name, questions),
        *_facts_read_by_reasons(advice, reasons),
    )
    return Chain(advice, facts, reasons, tuple(check.chain) if check else ())


def reasoning_chain_for_option(advice: Advice, decision: DecisionTaken, name: str) -> Chain:
    """Return the answers and rules that decide an option's verdict.

    For the option that is built, the chain also says what rules out the other options.
    """
    option = decision.option(name)
    deciding = deciding_reasons_against(advice, option) or [
        advice.reasons[key] for key in option.merits[:1]
    ]
    if name == blueprint_of(advice).choice(decision.topic, decision.name).option:
        rivals = [
            _direct_objections(advice, other) for other in decision.options if other.id != name
        ]
        offered = [
            against
            for against in rivals
            if not any(map(objects_only_that_option_is_not_offered, against))
        ]
        deciding += [against[0] for against in offered if against]
        if not deciding:
            deciding = [
                reason
                for against in rivals
                for reason in filter(objects_only_that_option_is_not_offered, against)
            ]
    reasons = _reasons_with_premises(advice, deciding[:MAX_DECIDING])
    questions = [key.format(option=name) for key in _MAKE_POSSIBLE.get(decision.topic, ())]
    if decision.wish:
        questions.append(DECISIONS[decision.topic].wish)
    facts = (
        *_facts_from_given_proposed_or_preset_answers(
            advice, decision.subject, decision.name, questions
        ),
        *_facts_read_by_reasons(advice, reasons),
    )
    return Chain(advice, facts, reasons)


def _direct_objections(advice: Advice, option: Option) -> list[Reason]:
    """Return the deciding reasons that object to the option itself, not to an earlier decision.

    If there is none, return all objections to the option, sorted by level.
    """
    direct = [
        reason
        for reason in deciding_reasons_against(advice, option)
        if reason.id in option.objections
    ]
    objections = (advice.reasons[key] for key in option.objections)
    return direct or sorted(objections, key=lambda reason: LEVELS.index(reason.slots["level"]))


def _reasons_with_premises(advice: Advice, deciding: Iterable[Reason]) -> tuple[Reason, ...]:
    """Return the deciding reasons and their premises, with the premises first.

    If several workloads have the same need, only the first of these needs is included.
    """
    found: dict[str, Reason] = {}

    def add(reason: Reason) -> None:
        for fact in reason.facts:
            behind = (advice.reasons[key] for key in fact.reference if key in advice.reasons)
            if need := next((premise for premise in behind if premise.kind == "Need"), None):
                add(need)
        for key in reason.premises:
            add(advice.reasons[key])
        found[reason.id] = reason

    for reason in deciding:
        add(reason)
    stages = [stage.name.lower() for stage in Stage]
    return tuple(sorted(found.values(), key=lambda reason: stages.index(reason.stage)))


def _facts_read_by_reasons(advice: Advice, reasons: Sequence[Reason]) -> Iterator[Fact]:
    """Yield the facts that the reasons read; a table look-up is replaced by the answers it used."""
    origins = FactOrigins(advice)
    for reason in reasons:
        for fact in reason.facts:
            if fact.origin in ("knowledge", NOT_ASKED):
                links = origins.direct_origins(reason.subject, reason.name, fact)
                yield from (link for link in links if isinstance(link, Fact) and link.question)
            elif not any(step.id in fact.reference for step in reasons):
                yield fact


def _facts_from_given_proposed_or_preset_answers(
    advice: Advice, subject: str, name: str, questions: Iterable[str]
) -> Iterator[Fact]:
    """Yield a fact for each given, proposed or preset answer, unless it is "no limit"."""
    resolved = resolved_answers_of(advice)
    answers = (resolved.sites if subject == "site" else resolved.workloads)[name]
    for question in questions:
        answer = answers.get(question)
        if answer is None or answer.value == NO_LIMIT:
            continue
        if answer.status == GIVEN or answer.proposed or answer.preset:
            yield Fact(
                answer.question.field, answer.value, answer.status, question, f"{subject}:{name}"
            )


def origin_of_fact(fact: Fact, chain: Chain, advice: Advice) -> str:
    """Return where a fact comes from: "stated", "assumed", "proposed", "derived" or "tried".

    "tried" means that the fact was set only to try a method.
    """
    if not fact.question:
        return "derived"
    default_origin = "assumed" if fact.origin == ASSUMED else "stated"
    kind, _, name = fact.entity.partition(":")
    if kind not in ("site", "workload"):
        return default_origin
    owners = advice.design.sites if kind == "site" else advice.design.workloads
    owner = next((entity for entity in owners if entity.name == name), None)
    if owner is None:
        return "tried"
    before, after = (
        [
            given.value
            for given in _facts_from_given_proposed_or_preset_answers(
                judged, kind, name, [fact.question]
            )
        ]
        for judged in (advice, chain.advice)
    )
    if before != after:
        return "tried"
    if advice.is_ours(kind, name, fact.question) or fact.question in owner.adopted:
        return "proposed"
    return "assumed" if owner.is_assumed(fact.question) else default_origin
