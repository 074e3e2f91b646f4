"""Assembles the advice from what the stages concluded: decisions, findings, tasks, conflicts."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import TypeVar

from facts.design import Design
from facts.overrides import Override
from knowledge.advice import (
    Advice,
    Conflict,
    DecisionTaken,
    Noted,
    Option,
    decision_id,
    in_order,
)
from knowledge.decisions import DECISIONS, PAIRS, decisions_of, layer_of
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.engine.balance import Sides, missed_by
from knowledge.reasoning.engine.stage_runner import Findings
from knowledge.reasoning.inference.assumptions import unknown_and_assumed
from knowledge.reasoning.inference.backup_beside_replica import beside
from knowledge.reasoning.inference.dependencies import (
    Bearings,
    ByQuestion,
    Grounds,
    OwnGrounds,
    decisions_by_question,
)
from knowledge.reasoning.inference.layer_verdicts import PARTNER, sides_of_layers
from knowledge.reasoning.inference.notes import conflicts, is_shown, noted
from knowledge.reasoning.inference.overrides import OverrideFindings, with_ground
from knowledge.reasoning.inference.reason_index import ReasonIndex
from knowledge.reasoning.inference.subject_builder import wish_for
from knowledge.reasoning.resolved_answers import Answers
from knowledge.reasoning.rule_base import knowledge_version
from knowledge.terms import Severity
from knowledge.verdicts import FIRM, NO_REQUIREMENT

_Taken = tuple[tuple[DecisionTaken, ...], Mapping[str, ByQuestion]]
_Note = TypeVar("_Note", Noted, Conflict)
_PAIRS_WITH_LAYERS = tuple(
    (("pair", pair), *((topic, layer_of(topic, pair)) for topic in PARTNER)) for pair in PAIRS
)


def assemble(
    design: Design,
    answers: Answers,
    subjects: list[Findings],
    as_of: str,
    cache: IncrementalCache,
) -> Advice:
    """The advice from all subjects, ordered by kind and name."""
    version, digest = knowledge_version()
    parts = [_part(design, subject, as_of, cache) for subject in subjects]
    reasons = ReasonIndex(
        {f"{subject.fact.kind}:{subject.fact.name}": subject.reasons for subject in subjects}
    )
    grounds = Grounds((part.grounds for part in parts), reasons)
    taken = {part: part.taken(grounds, cache) for part in parts}
    bearings = Bearings((part.subject, by_question) for part, (_, by_question) in taken.items())
    unknown, assumed = unknown_and_assumed(design, answers, bearings, cache)
    members = sorted(
        ((name, part) for part in parts for name in part.subject.members),
        key=lambda member: (member[1].subject.fact.kind, member[0]),
    )
    notes = in_order(note for name, part in members for note in part.about(name, part.notes))
    return Advice(
        design=design,
        as_of=as_of,
        knowledge_version=version,
        knowledge_hash=digest,
        decisions=tuple(
            decision for name, part in members for decision in _renamed(taken[part][0], name, cache)
        ),
        findings=tuple(note for note in notes if note.severity),
        tasks=tuple(note for note in notes if not note.severity),
        open_questions=unknown,
        assumptions=assumed,
        conflicts=tuple(
            conflict for name, part in members for conflict in part.about(name, part.disputed)
        ),
        guidance=tuple(sorted(frozenset().union(*[part.cited for part in parts]))),
        reasons=reasons,
        profiles=tuple(subject.members for subject in subjects if subject.fact.kind == "workload"),
        cache=cache,
    )


def _part(design: Design, subject: Findings, as_of: str, cache: IncrementalCache) -> _Part:
    kind, name = subject.fact.kind, subject.fact.name
    entity = design.site(name) if kind == "site" else design.workload(name)
    overrides = with_ground(entity.overrides, subject, design.signed)
    work = partial(_Part, subject, overrides, as_of)
    return cache.of(("part", kind, name), (subject, overrides), work)


class _Part:
    """The part of the advice that follows from the findings on one subject alone."""

    def __init__(self, subject: Findings, overrides: tuple[Override, ...], as_of: str) -> None:
        topics = decisions_of(subject.fact.kind)
        self.subject = subject
        self.topics = {_decision_id(decision.topic, subject): decision.topic for decision in topics}
        self.options = {key: self._options(topic) for key, topic in self.topics.items()}
        """The options of each decision by its id."""
        self.shown = frozenset(
            _decision_id(decision.topic, subject)
            for decision in topics
            if is_shown(subject, decision)
        )
        """Ids of the decisions whose parent is taken, may be, or was wished for."""
        options = {topic: self.options[key] for key, topic in self.topics.items()}
        taken = OverrideFindings(subject, overrides, options, as_of)
        self.notes = (*noted(subject), *self._fallbacks(), *taken.noted())
        self.disputed = tuple(conflicts(subject, self.shown))
        self.cited = self._cited()
        self.grounds = OwnGrounds(subject, self.options, self.shown)

    def about(self, member: str, notes: Iterable[_Note]) -> Iterable[_Note]:
        """The subject's notes or conflicts under the name of one of its members."""
        first = member == self.subject.fact.name
        return notes if first else [replace(note, name=member) for note in notes]

    def _options(self, topic: str) -> tuple[Option, ...]:
        wish = wish_for(self.subject.fact, topic)
        reason_at = self.subject.voiced(topic).__getitem__
        options = self.subject.judgements[topic].options
        return tuple(
            [
                Option(
                    judged.option,
                    judged.verdict,
                    judged.low,
                    judged.high,
                    tuple(map(reason_at, against)) if against else (),
                    tuple(map(reason_at, merits)) if merits else (),
                    tuple(map(reason_at, overruled)) if overruled else (),
                    judged.option == wish,
                )
                for judged, (against, merits, overruled) in zip(
                    options, _sides(self.subject, topic), strict=True
                )
            ]
        )

    def _fallbacks(self) -> Iterator[Noted]:
        """A warning for each decision that falls back on its closest option.

        Layers are reported with their pair, and dependent decisions with their parent.
        """
        for key, topic in self.topics.items():
            fallback = self.subject.judgements[topic].fallback
            alone = DECISIONS[topic].parent is None and topic not in PARTNER
            if alone and fallback not in ("", "none"):
                option = next(option for option in self.options[key] if option.id == fallback)
                yield Noted(
                    id="best-reachable",
                    subject=self.subject.fact.kind,
                    name=self.subject.fact.name,
                    severity=Severity.WARNING,
                    status=FIRM,
                    decision=topic,
                    option=fallback,
                    reasons=option.objections,
                )

    def _cited(self) -> frozenset[str]:
        behind = {
            reason
            for key in self.shown
            for option in self.options[key]
            for reason in (*option.objections, *option.merits)
        }
        behind.update(reason for note in self.notes for reason in note.reasons)
        cited = {record for key in behind for record in self.subject.claims[key].records}
        for conflict in self.disputed:
            cited |= {record for record in (conflict.winner, *conflict.loser.split(",")) if record}
        return frozenset(cited)

    def taken(self, grounds: Grounds, cache: IncrementalCache) -> _Taken:
        """The subject's decisions, and the same indexed by the questions that they rest on."""
        name = ("decisions", self.subject.fact.kind, self.subject.fact.name)
        inputs = (self, *map(grounds.followed, self.grounds.beyond))
        return cache.of(name, inputs, partial(self._taken, grounds))

    def _taken(self, grounds: Grounds) -> _Taken:
        of = {key: grounds.of_decision(key) for key in self.topics}
        decisions = tuple(
            self._decision(key, topic, tuple(sorted(of[key].above)))
            for key, topic in self.topics.items()
        )
        return decisions, decisions_by_question(self.subject, decisions, of)

    def _decision(self, key: str, topic: str, above: tuple[str, ...]) -> DecisionTaken:
        judgement, over = self.subject.judgements[topic], DECISIONS[topic].parent
        fallback = judgement.fallback.replace("none", "")
        return DecisionTaken(
            id=key,
            topic=topic,
            subject=self.subject.fact.kind,
            name=self.subject.fact.name,
            chosen=judgement.chosen,
            provisional=judgement.provisional,
            contenders=judgement.contenders,
            options=self.options[key],
            shown=key in self.shown,
            parent=_decision_id(over[0], self.subject) if over else "",
            rests_on=above,
            in_force=judgement.in_force,
            fallback=fallback,
            gap=self._gap(key, fallback) if fallback else (),
            beside=beside(self.subject, topic),
        )

    def _gap(self, key: str, fallback: str) -> tuple[str, ...]:
        """The requirements that an option misses, in order."""
        option = next(option for option in self.options[key] if option.id == fallback)
        missed = [
            missed_by(self.subject.claims[objection].slots) for objection in option.objections
        ]
        return tuple(sorted(frozenset().union(*missed) - {NO_REQUIREMENT}))


def _sides(subject: Findings, topic: str) -> Iterable[Sides]:
    """For each option of a decision, where its reasons stand in the balance."""
    balance = subject.balance(topic)
    if topic in PARTNER:
        return sides_of_layers(balance, topic, subject.judgements["pair"])
    if topic == "pair":
        return map(balance.sides, _PAIRS_WITH_LAYERS)
    return [balance.sides(((topic, option),)) for option in DECISIONS[topic].options]


def _renamed(
    decisions: tuple[DecisionTaken, ...], name: str, cache: IncrementalCache
) -> Iterable[DecisionTaken]:
    """The same decisions about one of the workloads that are described alike."""
    if decisions[0].name == name:
        return decisions
    return cache.of(
        ("renamed", name), (decisions,), lambda: [_with_name(first, name) for first in decisions]
    )


def _with_name(decision: DecisionTaken, name: str) -> DecisionTaken:
    over = DECISIONS[decision.topic].parent
    return replace(
        decision,
        id=decision_id(decision.topic, decision.subject, name),
        name=name,
        parent=decision_id(over[0], decision.subject, name) if over else "",
    )


def _decision_id(topic: str, subject: Findings) -> str:
    return decision_id(topic, subject.fact.kind, subject.fact.name)
