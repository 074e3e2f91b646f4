"""Why a question is asked: the decisions, findings and tasks that it can affect.

The stages record what each derived fact rests on. They are run once on a design in which every
answer is unknown, with every rule taken to fire, and the dependencies are read off the result.
Nothing is matched in that run, so the first page does not wait for experta's engines.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from heapq import heappop, heappush

from facts.design import Design, Entity, Link
from facts.question_bank import UNKNOWN, Question, Value, all_questions, field_of, questions
from knowledge.advice import Fact, Reason, decision_id
from knowledge.decisions import DECISIONS
from knowledge.guidance import guidance
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.advisor import concluded
from knowledge.reasoning.engine.conflicts import fields_deciding_conflicts
from knowledge.reasoning.engine.reasoner import MAYBE, Derivation, Reasoner, derivations_of_rule
from knowledge.reasoning.engine.stage_runner import Findings, StageRunner
from knowledge.reasoning.rule_base import all_rules
from knowledge.rules import FieldRecord, Rule, Stage
from knowledge.tables import product_support

_SHOWN_KINDS = ("decision", "finding", "task")

Node = tuple[str, str]
"""A kind of entity and one of its fields, or a kind of conclusion and its name."""
Edge = tuple[Node, Node, int]
"""A node, one that depends on it, and the number of rules between them."""


@dataclass(frozen=True, order=True)
class QuestionEffect:
    """A decision, finding or task that a question affects.

    ``distance`` is the number of rules in between: 1 where a rule reads the answer itself.
    """

    distance: int
    rank: int
    kind: str
    name: str


def effects_of_question(
    question: Question, rules: tuple[Rule, ...] | None = None
) -> tuple[QuestionEffect, ...]:
    """Return the decisions, findings and tasks that a question can affect.

    The nearest come first, and among equally near ones the decisions. The result is empty if no
    rule reads the answer.
    """
    graph = _dependency_graph(all_rules() if rules is None else rules)
    distances: dict[Node, int] = {}
    waiting = [(0, (question.entity, question.field))]
    while waiting:
        distance, node = heappop(waiting)
        if node not in distances:
            distances[node] = distance
            for dependent, cost in graph.get(node, ()):
                heappush(waiting, (distance + cost, dependent))
    order = (*DECISIONS, *_SHOWN_KINDS)
    return tuple(
        sorted(
            QuestionEffect(distance, order.index(name if kind == "decision" else kind), kind, name)
            for (kind, name), distance in distances.items()
            if kind in _SHOWN_KINDS
        )
    )


class _EveryRuleFires(Reasoner):
    def run(self, facts: Mapping[str, Value]) -> tuple[Derivation, ...]:
        return tuple(
            derivation
            for rule in self.rules.values()
            for derivation in derivations_of_rule(rule, MAYBE)
        )


@cache
def _dependency_graph(rules: tuple[Rule, ...]) -> Mapping[Node, set[tuple[Node, int]]]:
    runners = {
        stage: StageRunner(
            stage,
            _EveryRuleFires([rule for rule in rules if rule.stage is stage], guidance()),
            guidance(),
        )
        for stage in Stage
    }
    _, subjects = concluded(_design_with_all_answers_unknown(), "", runners, IncrementalCache())
    graph: dict[Node, set[tuple[Node, int]]] = {}
    for source, dependent, cost in (
        *_edges_from_questions_and_wishes(),
        *_edges_from_facts_and_reasons(subjects, rules),
    ):
        graph.setdefault(source, set()).add((dependent, cost))
    return graph


def _design_with_all_answers_unknown() -> Design:
    """Return a design with one workload and two linked sites, so its copy can be at either."""

    def unknown_answers(entity: str) -> dict[str, Value]:
        return {question.id: UNKNOWN for question in questions(entity) if question.kind != "text"}

    return Design(
        answers=unknown_answers("design"),
        sites=(Entity("A", unknown_answers("site")), Entity("B", unknown_answers("site"))),
        links=(Link(("A", "B"), unknown_answers("link")),),
        workloads=(Entity("W", {**unknown_answers("workload"), "site": "A"}),),
    )


def _edges_from_facts_and_reasons(
    subjects: list[Findings], rules: tuple[Rule, ...]
) -> Iterator[Edge]:
    nodes = {
        key: _graph_node_of_reason(reason)
        for subject in subjects
        for key, reason in subject.reasons.items()
    }
    for topic, decision in DECISIONS.items():
        for name in ("A", "B", "W"):
            nodes[decision_id(topic, decision.subject, name)] = ("decision", topic)
    by_name = {rule.name: rule for rule in rules}
    for subject in subjects:
        kind = subject.fact.kind
        for field, fact in subject.fact.origins.items():
            yield from (
                (source, (kind, field), 0) for source in _source_nodes_of_fact(kind, fact, nodes)
            )
        for key, reason in subject.reasons.items():
            node, rule = nodes[key], by_name[reason.rule]
            fields = [fact.field for fact in reason.facts]
            fields += [cited.field for cited in rule.cites if isinstance(cited, FieldRecord)]
            fields += fields_deciding_conflicts(reason.guidance, rule.host_of, guidance())
            yield from (((kind, field), node, 1) for field in fields)
            yield from ((nodes[premise], node, 1) for premise in reason.premises)
            if reason.kind in ("Finding", "Task"):
                yield node, (reason.kind.lower(), reason.slots["id"]), 0
            if "decision" in reason.slots:
                yield node, ("decision", reason.slots["decision"]), 0


def _graph_node_of_reason(reason: Reason) -> Node:
    """Return a reason's node; conclusions of a stage that differ only in their option share one."""
    slots = (reason.slots.get(slot, "") for slot in ("id", "decision", "what", "failure", "by"))
    return reason.kind, " ".join((reason.stage, *slots))


def _source_nodes_of_fact(kind: str, fact: Fact, nodes: Mapping[str, Node]) -> Iterator[Node]:
    """Yield the question, fields, reasons and decisions that a fact records as its origin."""
    if fact.question:
        entity = fact.entity.partition(":")[0]
        yield entity, field_of(fact.question)
        if kind == "workload" and entity in ("site", "link"):
            yield "workload", "site"
    elif fact.origin == "knowledge":
        read = product_support.lookup_fields_for(fact.field.removesuffix("_record"))
        yield from ((kind, field) for field in read)
    else:
        yield from (nodes.get(key, (kind, key)) for key in fact.reference)


def _edges_from_questions_and_wishes() -> Iterator[Edge]:
    """Yield the dependencies that no rule records.

    A wish affects its decision. The layers and their pair affect each other. An answer affects the
    questions that it brings up or gives a default to.
    """
    for topic, decision in DECISIONS.items():
        if decision.wish:
            yield (decision.subject, decision.wish_field), ("decision", topic), 1
    for layer in ("guest_layer", "host_layer"):  # judged as pairs
        yield ("decision", layer), ("decision", "pair"), 1
        yield ("decision", "pair"), ("decision", layer), 1
    # A workload's own backup method takes the place of its site's.
    yield ("workload", "backup_method"), ("site", "machine_backup"), 1
    for question in all_questions():
        node = (question.entity, question.field)
        yield from (((question.entity, field_of(earlier)), node, 1) for earlier in question.before)
        if question.default_from:
            yield ("site", field_of(question.default_from)), node, 1
