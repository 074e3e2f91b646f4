"""A site with many clusters is drilled without repeating what a failure does not change."""

from collections import Counter

import pytest

from knowledge.estate.assessment.evaluate import evaluate
from knowledge.estate.assessment.failures.drill import simulate_all_failures
from knowledge.estate.assessment.failures.outcomes import Aftermath, OwnOutcomes
from knowledge.estate.assessment.failures.situation import Estate
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.changes import changes_at_site, design_with_changes
from knowledge.search.proposals.variants import recommended
from tests.support.designs.sized_designs import AS_OF
from tests.support.random_estates import random_estate


@pytest.fixture(scope="module")
def blueprint():
    """Three clusters that copy to two, so that the large workload has parts on each."""
    design = random_estate(1, 60, "far-site")
    for site, plan in (
        ("Main", "general: 2; general: 3; general: 4"),
        ("DR", "general: 2; general: 3"),
    ):
        answers = {"shared_storage.iscsi": "yes", "clusters.plan": plan}
        design = design_with_changes(design, changes_at_site(site, answers))
    built = blueprint_of(recommended(design, AS_OF))
    assert len({part.cluster for part in built.workloads_split_by_cluster["W4"]}) == 3
    return built


@pytest.mark.slow
def test_each_part_meets_each_kind_of_failure_once(blueprint, monkeypatch):
    met, situations = Counter(), Estate.best_and_worst_situations

    def counted(estate, part, failure):
        met[part.name, part.machines, failure.id] += 1
        return situations(estate, part, failure)

    monkeypatch.setattr(Estate, "best_and_worst_situations", counted)
    assert evaluate(blueprint).platform_failures
    assert {kind for *_, kind in met} >= {"host", "site", "storage"}
    assert {count for (*_, kind), count in met.items() if kind != "isolation"} == {1}


def test_the_loss_of_a_site_ends_alike_whichever_cluster_works_it_out(blueprint):
    assessment = evaluate(blueprint)
    lines = {(line.source, line.target): line for line in assessment.lines}
    estate = Estate(blueprint, assessment.capacities, frozenset(), {})
    losses = [trial for trial in simulate_all_failures(estate, lines) if trial.failure.id == "site"]
    assert [trial.failure.site for trial in losses].count("Main") == 3
    for trial in losses:
        alone = OwnOutcomes(estate, lines, trial.failure)
        reached = {name: blueprint.workloads[name] for name in trial.best}
        assert dict(trial.best) == dict(Aftermath(alone, reached, worst=False))
        assert dict(trial.worst) == dict(Aftermath(alone, reached, worst=True))
