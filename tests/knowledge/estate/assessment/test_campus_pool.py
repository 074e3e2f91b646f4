"""A campus pool that may go offline keeps its data as long as a copy is left."""

from dataclasses import replace
from math import inf

import pytest

from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.search.changes import with_edited_answers
from knowledge.search.proposals.variants import adopted, recommended
from tests.support.example_advice import designed

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("mirror", "lost"), [("four-copy-mirror", 0), ("two-way-mirror", inf)])
def test_four_copies_outlast_a_location_and_a_further_host(mirror, lost):
    design = adopted(recommended(designed("sized-campus-2025"), "2026-12-25").design)
    site = with_edited_answers(design.sites[0], {"wishes.pool_resiliency": mirror})
    advice = recommended(replace(design, sites=(site,)), "2026-12-25")
    (cluster,) = briefing_of(advice).blueprint.clusters.values()
    assert cluster.storage.resiliency == mirror
    effects = assessment_of(advice).effects.effects_of_incident(Incident.BUILDING_AND_HOST)
    (files,) = (effect for effect in effects if effect.workload == "Files")
    assert (files.outage[1], files.loss[1]) == (inf, lost)
