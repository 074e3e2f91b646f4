"""Derives the verdict on a guest or host layer from the best pair that contains it."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache

from knowledge.decisions import DECISIONS, layer_from_pair
from knowledge.reasoning.engine.balance import About, Balance, Sides
from knowledge.verdicts import ACCEPTABLE, UNDETERMINED, Judged, Judgement, Weights, rank

PARTNER = {"guest_layer": "host_layer", "host_layer": "guest_layer"}
"""The other layer of a pair."""


def best_pair_containing_layer(topic: str, option: str, pairs: Judgement) -> str:
    """Return the pair that represents a layer: one that may be chosen, else the best judged."""
    holding = [
        judged for judged in pairs.options if layer_from_pair(topic, judged.option) == option
    ]
    names = [judged.option for judged in holding]
    for name in (pairs.chosen, pairs.provisional, *pairs.contenders):
        if name in names:
            return name
    return max(holding, key=lambda judged: (rank(judged.low), rank(judged.high))).option


@lru_cache(1024)
def layer_judgement_from_pairs(topic: str, pairs: Judgement) -> Judgement:
    """Return the judgement of one layer, derived from the judgement of the pairs.

    A layer is chosen when every pair that can still be chosen contains it.
    """
    judged = []
    for option in DECISIONS[topic].options:
        holding = [pair for pair in pairs.options if layer_from_pair(topic, pair.option) == option]
        low = max((pair.low for pair in holding), key=rank)
        high = max((pair.high for pair in holding), key=rank)
        judged.append(Judged(option, low if low == high else UNDETERMINED, low, high))
    reserve = tuple(
        dict.fromkeys(
            pair if pair == "none" else layer_from_pair(topic, pair) for pair in pairs.reserve
        )
    )
    if pairs.chosen:
        return Judgement(tuple(judged), chosen=layer_from_pair(topic, pairs.chosen))
    if not pairs.provisional:
        return Judgement(tuple(judged), reserve=reserve)
    front = layer_from_pair(topic, pairs.provisional)
    others = tuple(
        dict.fromkeys(layer_from_pair(topic, contender) for contender in pairs.contenders)
    )
    if set(others) <= {front} and rank(pairs.judged_option(pairs.provisional).low) >= ACCEPTABLE:
        return Judgement(tuple(judged), chosen=front)
    return Judgement(
        tuple(judged),
        provisional=front,
        contenders=tuple(other for other in others if other != front),
        reserve=reserve,
    )


def _own_objections_explain_verdict(
    balance: Balance, judged: Judged, concerned: Iterable[About]
) -> bool:
    """Return whether an option's own objections explain its worst and its best verdict."""
    weights = Weights()
    for about in concerned:
        weights = weights.combined_with(balance.option_weights(*about))
    ends = ((weights.low, judged.low), (weights.high, judged.high))
    return all(rank(end) > ACCEPTABLE or rank(mine) <= rank(end) for mine, end in ends)


@lru_cache(2048)
def opinion_positions_per_layer_option(
    balance: Balance, topic: str, pairs: Judgement
) -> tuple[Sides, ...]:
    """Return, for each option of a layer, the positions of the opinions that concern it.

    These are the opinions on the option and on its best pair. If that pair fails because of the
    other layer, the objections to that layer are added.
    """
    result = []
    for judged in layer_judgement_from_pairs(topic, pairs).options:
        best = best_pair_containing_layer(topic, judged.option, pairs)
        concerned = ((topic, judged.option), ("pair", best))
        against, merits, overruled = balance.opinion_positions_by_kind(concerned)
        if not _own_objections_explain_verdict(balance, judged, concerned):
            # its best pair fails on the other layer: what speaks against that one is the reason
            partner = (PARTNER[topic], layer_from_pair(PARTNER[topic], best))
            against += balance.opinion_positions_by_kind((partner,)).objections
            overruled += balance.overruled_objection_positions(partner)
        result.append(Sides(against, merits, overruled))
    return tuple(result)
