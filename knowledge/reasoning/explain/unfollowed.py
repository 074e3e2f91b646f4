"""Wishes, plans and overrides that are displaced by another choice, or built against advice."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from knowledge.advice import Advice, DecisionTaken
from knowledge.decisions import DECISIONS
from knowledge.reasoning.explain.obstacles import obstacles
from knowledge.reasoning.inference.overrides import WITHOUT_EFFECT
from knowledge.terms import DISCOURAGED

_TOPICS = {decision.wish: topic for topic, decision in DECISIONS.items() if decision.wish}
_ON_SHARED_PORTS = ("nothing", "set")
"""Plans for a network that still hold when it shares its ports."""


@dataclass(frozen=True, slots=True, order=True)
class Unfollowed:
    """An ``option`` of a ``decision`` that was asked for about a site or workload."""

    name: str
    decision: str
    option: str


def unfollowed(advice: Advice) -> tuple[Unfollowed, ...]:
    """Those displaced by another choice; a refused wish is an obstacle instead."""
    overrides = (
        Unfollowed(finding.name, finding.override.decision, finding.override.option)
        for finding in advice.findings
        if finding.id == WITHOUT_EFFECT and finding.override
    )
    return tuple(sorted({*_wishes(advice), *overrides}))


def discouraged_wishes(advice: Advice) -> tuple[tuple[str, str, str], ...]:
    """Wishes that are built although discouraged: site or workload, topic and option."""
    return tuple(
        (decision.name, decision.topic, option.id)
        for decision in advice.decisions
        if decision.wish
        for option in decision.options
        if option.wished and option.id == decision.chosen and option.verdict == DISCOURAGED
    )


def _wishes(advice: Advice) -> Iterator[Unfollowed]:
    refused = {(obstacle.decision, obstacle.option) for obstacle in obstacles(advice)}
    for entity in (*advice.design.sites, *advice.design.workloads):
        for question, answer in entity.answers.items():
            if question not in _TOPICS or answer == "none":
                continue
            decision, option = advice.decision(_TOPICS[question], entity.name), str(answer)
            if (decision.id, option) not in refused and not _is_followed(decision, option):
                yield Unfollowed(entity.name, decision.topic, option)


def _is_followed(decision: DecisionTaken, option: str) -> bool:
    if DECISIONS[decision.topic].planned and not decision.in_force:
        return option in _ON_SHARED_PORTS
    return option in (*decision.racing, decision.fallback, decision.beside)
