"""Runs the rules of one stage on a subject and records each conclusion as a reason."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import combinations, islice
from operator import itemgetter
from typing import Any

from facts.question_bank import UNKNOWN
from facts.value_class import value_class
from knowledge.advice import Fact, Reason, decision_id
from knowledge.decisions import DECISIONS, Decision
from knowledge.guidance import Guidance
from knowledge.reasoning.engine.balance import (
    WEIGHED_WITH,
    About,
    Balance,
    Opinion,
    balance_of,
    opinion_of,
)
from knowledge.reasoning.engine.conflicts import Citations, Disagreement, Weighed, combined
from knowledge.reasoning.engine.reasoner import SURE, Derivation, Reasoner
from knowledge.reasoning.premises import PREMISE_KINDS, field_for
from knowledge.reasoning.subject_facts import WideFact
from knowledge.rules import Absent, Conclusion, Rule, Stage
from knowledge.terms import ReasonStatus
from knowledge.verdicts import FIRM, OPEN, OVERRULED, Judgement, Weights, all_of, any_of, is_taken


@value_class
class Step:
    """The facts from other subjects that a step began with, and the sizes of the findings then."""

    facts: tuple[Fact, ...]
    fields: int
    reasons: int
    met: int
    judgements: int


def name_of_findings(kind: str, name: str) -> tuple[str, str, str]:
    """The cache key of the findings on a subject."""
    return ("findings", kind, name)


class _Claim:
    """What the reasons of all subjects have in common that one conclusion of a rule gives.

    ``headings`` are the patterns, as kind and slots, under which such a reason is looked up.
    """

    def __init__(self, derivation: Derivation, weighed: Weighed) -> None:
        kind, slots = derivation.conclusion.kind, derivation.conclusion.slots
        self.status: ReasonStatus = combined(derivation.held == SURE, weighed.status)
        self.opinion = opinion_of(kind, derivation.slots, self.status, weighed.records)
        topic = derivation.slots.get("decision", "")
        self.balance = WEIGHED_WITH.get(topic, topic)
        sizes = range(len(slots) + 1 if kind in PREMISE_KINDS else 1)
        patterns = [(kind, *some) for size in sizes for some in combinations(slots, size)]
        self.headings = [] if self.status == OVERRULED else patterns


@dataclass(eq=False)
class Findings:
    """Everything concluded and decided so far about one subject.

    The subject is a site, or a profile of workloads: ``members`` names them, and the first stands
    for all in facts and reasons. ``given`` are the inputs of its initial facts. Findings only grow,
    so the state before any step is a prefix of the present one.
    """

    fact: WideFact
    members: tuple[str, ...] = ()
    given: tuple[object, ...] = ()
    reasons: dict[str, Reason] = field(default_factory=dict)
    met: list[tuple[Disagreement, str]] = field(default_factory=list)
    judgements: dict[str, Judgement] = field(default_factory=dict)
    steps: list[Step] = field(default_factory=list)
    weighed: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """For each reason that a conflict leaves open, the unknown fields that would decide it."""
    derived: dict[Hashable, Any] = field(default_factory=dict)
    """Results derived from the complete findings (``advisor.once_about``)."""
    _claims: list[_Claim] = field(default_factory=list)
    _standing: dict[Hashable, list[Reason]] = field(default_factory=lambda: defaultdict(list))
    _opinions: dict[str, list[Opinion]] = field(default_factory=lambda: defaultdict(list))
    _voiced: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))
    _balances: dict[str, Balance] = field(default_factory=dict)

    def add(self, reasons: Iterable[Reason], claims: Sequence[_Claim]) -> None:
        """Add a reason for each claim."""
        self._claims += claims
        self._balances.clear()
        for claim, reason in zip(claims, reasons, strict=False):
            self.reasons[reason.id] = reason
            for heading in claim.headings:
                self._standing[heading].append(reason)
            if claim.opinion:
                self._opinions[claim.balance].append(claim.opinion)
                self._voiced[claim.balance].append(reason.id)

    def begin(self, facts: tuple[Fact, ...]) -> None:
        """Begin a step with facts from other subjects."""
        sizes = (len(self.fact.origins), len(self.reasons), len(self.met), len(self.judgements))
        self.steps.append(Step(facts, *sizes))
        for fact in facts:
            self.fact.take(fact)

    def before(self, place: int) -> Findings:
        """A copy as it was before the step at that place."""
        step = self.steps[place]
        findings = Findings(WideFact(self.fact.kind, self.fact.name), self.members, self.given)
        findings.fact.origins.update(islice(self.fact.origins.items(), step.fields))
        findings.fact.values.update(islice(self.fact.values.items(), step.fields))
        findings.add(self.reasons.values(), self._claims[: step.reasons])
        findings.met += self.met[: step.met]
        findings.weighed |= {
            key: fields for key, fields in self.weighed.items() if key in findings.reasons
        }
        findings.judgements.update(islice(self.judgements.items(), step.judgements))
        findings.steps += self.steps[:place]
        return findings

    def of_kind(self, kind: str) -> list[Reason]:
        """Reasons of one kind that are not overruled."""
        return self._standing.get((kind,), [])

    def balance(self, topic: str) -> Balance:
        """The objections and merits on a decision, overruled ones too."""
        if topic not in self._balances:
            opinions = self._opinions.get(WEIGHED_WITH.get(topic, topic), ())
            self._balances[topic] = balance_of(tuple(opinions))
        return self._balances[topic]

    def voiced(self, topic: str) -> Sequence[str]:
        """The id of the reason at each place of a decision's balance."""
        return self._voiced.get(WEIGHED_WITH.get(topic, topic), ())

    def opinions(self, concerned: Sequence[About]) -> list[Reason]:
        """The objections and merits on some options of one balance, as they were concluded."""
        topic = concerned[0][0]
        voiced = self.voiced(topic)
        return [self.reasons[voiced[place]] for place in self.balance(topic).places(concerned)]

    def weights(self, topic: str, option: str) -> Weights:
        """What speaks for and against one option."""
        return self.balance(topic).weights(topic, option)

    def all_weights(self, topic: str) -> dict[str, Weights]:
        """Weights of every option of a decision, in its order."""
        return self.balance(topic).all_weights(topic)

    def holds(self, pattern: Conclusion) -> tuple[str, tuple[str, ...]]:
        """``yes``, ``no`` or ``unknown`` for a premise, and the reasons behind it."""
        matching = self._standing.get((pattern.kind, *pattern.slots))
        if not matching:
            return "no", ()
        firm = FIRM in [reason.status for reason in matching]
        return "yes" if firm else UNKNOWN, tuple([reason.id for reason in matching])

    def settle(self, pattern: Conclusion) -> Fact:
        """Whether a premise of earlier stages holds, as a field that later rules may read."""
        name, fact = field_for(pattern), self.fact
        if name not in fact.origins:
            if pattern.kind == "Chosen":
                topic = pattern["decision"]
                taken = is_taken(self.judgements[topic], pattern["option"])
                source = decision_id(topic, fact.kind, fact.name)
                fact.put(name, taken, "decision", reference=(source,))
            else:
                value, reasons = self.holds(pattern)
                fact.put(name, value, "reasons", reference=reasons)
        return fact.origins[name]


def in_force(subject: Findings, decision: Decision) -> str:
    """``yes``, ``no`` or ``unknown``: whether what a decision depends on is taken."""
    if decision.parent is None:
        return "yes"
    over, options = decision.parent
    above = in_force(subject, DECISIONS[over])
    return all_of([above, is_taken(subject.judgements[over], *options)])


class _PreparedRule:
    """What all reasons made by one rule have in common."""

    def __init__(self, rule: Rule, reads: Iterable[str], guidance: Mapping[str, Guidance]) -> None:
        self.facts_in = _picker(tuple(reads))
        self.patterns = rule.patterns
        self.absent = tuple(
            _label(absent.pattern) for absent in rule.when if isinstance(absent, Absent)
        )
        self.citations = Citations(rule, guidance)
        self.claims: dict[tuple[str, str, Weighed], _Claim] = {}


def _picker(fields: tuple[str, ...]) -> Callable[[Mapping[str, Fact]], tuple[Fact, ...]]:
    if len(fields) > 1:
        return itemgetter(*fields)
    return (lambda facts: (facts[fields[0]],)) if fields else lambda _: ()


class StageRunner:
    """Runs one stage for subjects; those that no rule can tell apart share a run.

    One instance serves all threads and all designs.
    """

    def __init__(self, stage: Stage, reasoner: Reasoner, guidance: Mapping[str, Guidance]) -> None:
        """Prepare what does not depend on the subjects."""
        self._stage_id = stage.name.lower()
        self.reasoner = reasoner
        self.settled = tuple(
            dict.fromkeys(premise for rule in reasoner.rules.values() for premise in rule.settled)
        )
        """The premises of earlier stages that the rules of this one ask about."""
        self._rules = {
            name: _PreparedRule(rule, reasoner.conditions[name], guidance)
            for name, rule in reasoner.rules.items()
        }

    def run(self, subjects: Iterable[Findings]) -> None:
        """Add to each subject what the rules of this stage conclude about it."""
        for findings in subjects:
            self._add_reasons(findings, _firmest(self.reasoner.run(findings.fact.values)))

    def forget(self) -> None:
        """Forget all earlier runs, as when code was replaced or time is measured."""
        self.reasoner.forget()
        for rule in self._rules.values():
            rule.citations.forget()
            rule.claims.clear()

    def _add_reasons(self, findings: Findings, run: Collection[Derivation]) -> None:
        fact, stage = findings.fact, self._stage_id
        prefix = f"{stage}/{fact.kind}:{fact.name}/"
        reasons, claims = [], []
        for derivation in run:
            rule = self._rules[derivation.rule]
            weighed = rule.citations.weigh(fact.values)
            case = (derivation.label, derivation.held, weighed)
            claim = rule.claims.get(case) or rule.claims.setdefault(
                case, _Claim(derivation, weighed)
            )
            facts = rule.facts_in(fact.origins)
            premise_ids: tuple[str, ...] = ()
            if rule.patterns:
                premises = [_premise(pattern, run, prefix) for pattern in rule.patterns]
                facts = (*premises, *facts)
                premise_ids = tuple(key for premise in premises for key in premise.reference)
            reason = Reason(
                prefix + derivation.label,
                fact.kind,
                fact.name,
                stage,
                derivation.rule,
                claim.status,
                derivation.conclusion.kind,
                derivation.slots,
                weighed.records,
                facts,
                premise_ids,
                rule.absent,
            )
            reasons.append(reason)
            claims.append(claim)
            for disagreement in weighed.disagreements:
                findings.met.append((disagreement, reason.id))
            if weighed.status == OPEN:
                findings.weighed[reason.id] = weighed.unknown_fields
        findings.add(reasons, claims)


def _firmest(derivations: Iterable[Derivation]) -> Collection[Derivation]:
    """One derivation of each conclusion of a rule: the sure one, if there is one."""
    result: dict[str, Derivation] = {}
    for derivation in derivations:
        if derivation.held == SURE or derivation.label not in result:
            result[derivation.label] = derivation
    return result.values()


def _premise(pattern: Conclusion, run: Iterable[Derivation], prefix: str) -> Fact:
    """A premise concluded in this run, as a fact like those of earlier stages."""
    held = {prefix + own.label: own.held == SURE for own in run if own.conclusion.matches(pattern)}
    value = any_of(["yes" if sure else UNKNOWN for sure in held.values()])
    return Fact(field_for(pattern), value, "reasons", reference=tuple(held))


def _label(conclusion: Conclusion) -> str:
    slots = ", ".join(f"{name}={word}" for name, word in conclusion.slots)
    return f"{conclusion.kind}({slots})"
