"""The verdict of a layer: that of the best pair that holds it."""

from __future__ import annotations

from collections.abc import Iterable

from knowledge.decisions import DECISIONS, layer_of
from knowledge.reasoning.engine.stage_runner import Findings
from knowledge.verdicts import ACCEPTABLE, UNDETERMINED, Judged, Judgement, Weights, rank

PARTNER = {"guest_layer": "host_layer", "host_layer": "guest_layer"}
"""The other layer of a pair."""


def best_pair(topic: str, option: str, pairs: Judgement) -> str:
    """The pair that represents a layer option: one that may be chosen, or the best judged."""
    holding = [judged for judged in pairs.options if layer_of(topic, judged.option) == option]
    names = [judged.option for judged in holding]
    for name in (pairs.chosen, pairs.provisional, *pairs.contenders):
        if name in names:
            return name
    return max(holding, key=lambda judged: (rank(judged.low), rank(judged.high))).option


def layer_judgement(topic: str, pairs: Judgement) -> Judgement:
    """The judgement of one layer, derived from the judgement of the pairs.

    A layer is chosen when every pair still in the race holds it.
    """
    judged = []
    for option in DECISIONS[topic].options:
        holding = [pair for pair in pairs.options if layer_of(topic, pair.option) == option]
        low = max((pair.low for pair in holding), key=rank)
        high = max((pair.high for pair in holding), key=rank)
        judged.append(Judged(option, low if low == high else UNDETERMINED, low, high))
    reserve = tuple(
        dict.fromkeys(pair if pair == "none" else layer_of(topic, pair) for pair in pairs.reserve)
    )
    if pairs.chosen:
        return Judgement(tuple(judged), chosen=layer_of(topic, pairs.chosen))
    if not pairs.provisional:
        return Judgement(tuple(judged), reserve=reserve)
    front = layer_of(topic, pairs.provisional)
    others = tuple(dict.fromkeys(layer_of(topic, contender) for contender in pairs.contenders))
    if set(others) <= {front} and rank(pairs.judged(pairs.provisional).low) >= ACCEPTABLE:
        return Judgement(tuple(judged), chosen=front)
    return Judgement(
        tuple(judged),
        provisional=front,
        contenders=tuple(other for other in others if other != front),
        reserve=reserve,
    )


def accounted_for(
    subject: Findings, topic: str, option: str, concerned: Iterable[tuple[str, str]]
) -> bool:
    """Whether an option's own objections explain both ends of its verdict."""
    own = Weights()
    for about in concerned:
        own = own.plus(subject.weights(*about))
    judged = subject.judgements[topic].judged(option)
    ends = ((own.low, judged.low), (own.high, judged.high))
    return all(rank(end) > ACCEPTABLE or rank(mine) <= rank(end) for mine, end in ends)
