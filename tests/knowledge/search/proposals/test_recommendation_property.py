"""Where the requirements can be met, the recommended design meets them and changes no answer."""

from dataclasses import replace
from itertools import product

import pytest

from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.proposals.variants import recommended
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import FULL, thinned
from tests.support.random_estates import TOPOLOGIES, random_estate

pytestmark = pytest.mark.slow


SIZES = (2, 9, 40, 300, 1200, 5000) if FULL else (2, 9, 300)
ESTATES = [*product(SIZES, TOPOLOGIES), (5000, "one-room")]


@pytest.mark.parametrize("seed", thinned(range(len(ESTATES)), 13))
def test_the_recommendation_passes_its_own_assessment(seed):
    design = random_estate(seed, *ESTATES[seed])
    advice = recommended(design, AS_OF)
    misses = [
        (row.workload, row.event, row.reason)
        for row in assessment_of(advice).rows
        if row.status != "met"
    ]
    assert not misses, ESTATES[seed]
    assert replace(advice.design, proposed={}) == design
