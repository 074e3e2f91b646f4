"""An order of variants that is called firm holds whatever the unknown answers turn out to be."""

from __future__ import annotations

import random
from collections.abc import Sequence
from itertools import pairwise

import pytest

from facts.design import Design
from facts.question_bank import Value
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.ranking import (
    RankingMeasures,
    ranking_measures,
    reason_for_ranking_first,
)
from knowledge.search.proposals.variants import Variant, variants
from tests.support.designs.proposal_cases import AS_OF, CASES, design_of
from tests.support.random_designs import Place, asked_places, unknown_at, values_of, with_answers

pytestmark = pytest.mark.slow


DESIGNS, COMPLETIONS = 14, 3
SEVERAL = [one for one in CASES if len(one["variants"]) > 1]


def _proposed(design: Design, place: Place) -> bool:
    """Whether the variant itself answers the question."""
    if place.entity not in ("site", "workload"):
        return False
    entity = getattr(design, f"{place.entity}s")[place.position]
    return place.question in design.proposed.get(f"{place.entity}:{entity.name}", {})


def _completed(variant: Variant, known: Sequence[tuple[Place, Value]]) -> RankingMeasures:
    open_ones = [one for one in known if not _proposed(variant.design, one[0])]
    advice = advise(with_answers(variant.design, open_ones), AS_OF)
    return ranking_measures(advice, variant.pattern)


def test_firm_order_holds_for_every_value_of_what_is_unknown() -> None:
    firm = 0
    for seed in range(DESIGNS):
        source = random.Random(seed)
        design = design_of(source.choice(SEVERAL)["design"])
        unknown = source.sample(asked_places(design), 1)
        found = variants(unknown_at(design, unknown), AS_OF)
        drawn = [
            [(place, source.choice(values_of(place.entity, place.question))) for place in unknown]
            for _ in range(COMPLETIONS)
        ]
        for one, other in pairwise(found):
            stands = reason_for_ranking_first(one.ranking_measures, other.ranking_measures)
            if stands is None or not stands.firm:
                continue
            firm += 1
            for known in drawn:
                ends = _completed(one, known), _completed(other, known)
                assert reason_for_ranking_first(*ends), (
                    seed,
                    stands.measure,
                    known,
                    ends,
                )
    assert firm >= DESIGNS // 4, "few orders were firm"
