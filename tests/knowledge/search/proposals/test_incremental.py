"""A proposal that starts from the one before a change equals one from a fresh start."""

import gc
import random
import weakref
from dataclasses import replace

import pytest

from facts.adoption import without_adopted_or_proposed_answers
from knowledge.advice import as_data
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.search import Completer
from knowledge.search.proposals.variant_search import variants_to_show
from knowledge.search.proposals.variants import proposal_of, propose, recommended
from tests.support.jobs.cures import design_with_method
from tests.support.long_proofs import groups
from tests.support.random_estates import TOPOLOGIES, random_estate

pytestmark = pytest.mark.slow


AS_OF = "2026-12-25"


def another_size(proposal, source):
    first, *others = proposal.given.workloads
    machines = (replace(first.machines[0], memory_gb=source.choice((48, 200, 700))),)
    first = replace(first, machines=machines + first.machines[1:])
    return replace(proposal.given, workloads=(*others, first))


def other_limits(proposal, source):
    name = source.choice(proposal.given.workloads).name
    point = Point("workload", (name,), "tolerated.outage")
    return design_with_changes(proposal.given, [(point, source.choice((30, 600, 86_400)))])


def another_site_answer(proposal, source):
    answers = source.choice(
        ({"growth_percent": 80}, {"host_release": "2022"}, {"clusters.databases": "separate"})
    )
    return design_with_changes(
        proposal.given, changes_at_site(proposal.given.sites[0].name, answers)
    )


def a_variant(proposal, source):
    return proposal.choose(source.randint(1, len(proposal.variants))).given


def no_variant(proposal, _source):
    return without_adopted_or_proposed_answers(proposal.given)


def a_method(proposal, source):
    table = method_table(proposal.advice, source.choice(proposal.given.workloads).name, "New")
    usable = [
        row for row in table.ranked_methods(Event.HOST) if row.can_replace_chosen and not row.chosen
    ]
    return design_with_method(table, source.choice(usable)) if usable else proposal.given


CHANGES = (another_size, other_limits, another_site_answer, a_variant, no_variant, a_method)


def result(proposal):
    variants = []
    for variant in proposal.variants:
        assessment = assessment_of(variant.advice)
        variants.append((variant.key, variant.design, assessment.rows, assessment.order_items))
    return proposal.chosen, variants, as_data(proposal.advice), assessment_of(proposal.advice)


@pytest.mark.release
@pytest.mark.parametrize("seed", groups(8))
def test_a_proposal_after_each_change_equals_a_fresh_one(seed):
    source = random.Random(seed)
    proposal = propose(random_estate(seed, 3 + 9 * seed, TOPOLOGIES[(seed + 3) % 4]), AS_OF)
    for change in source.sample(CHANGES, len(CHANGES)):
        design = change(proposal, source)
        proposal = proposal_of(recommended(design, AS_OF, proposal.advice))
        assert result(proposal) == result(propose(design, AS_OF)), change.__name__


def test_another_date_takes_over_no_advice():
    design = random_estate(0, 2, "one-room")
    later = propose(design, "2036-01-01", propose(design, AS_OF).advice)
    assert result(later) == result(propose(design, "2036-01-01"))


def test_choosing_a_variant_advises_only_the_adopted_design(monkeypatch):
    proposal, advised = propose(random_estate(0, 2, "one-room"), AS_OF), []

    def counted(design, *rest):
        advised.append(design)
        return advise(design, *rest)

    monkeypatch.setattr("knowledge.search.proposals.advice_pool.advise", counted)
    chosen = proposal.choose(2)
    assert advised == [chosen.advice.design]


def test_variants_with_a_condition_are_searched_for_when_they_are_looked_at(monkeypatch):
    design, searches = random_estate(0, 2, "two-rooms"), []

    def counted(*arguments):
        searches.append(arguments)
        return variants_to_show(*arguments)

    monkeypatch.setattr("knowledge.search.proposals.variants.variants_to_show", counted)
    advice = recommended(design, AS_OF)
    assert not searches
    proposal = proposal_of(advice)
    assert proposal.advice is advice
    assert proposal_of(advice).variants == proposal.variants
    assert len(searches) == 1
    assert result(proposal) == result(propose(design, AS_OF))


@pytest.mark.parametrize(("machines", "waits"), [(2, False), (60, True)])
def test_standalone_hosts_for_a_large_site_wait_until_they_are_looked_at(
    machines, waits, monkeypatch
):
    design, completed = random_estate(0, machines, "one-room"), []
    complete = Completer.complete_candidate

    def recorded(search, candidate):
        completed.append(candidate.name)
        return complete(search, candidate)

    monkeypatch.setattr(Completer, "complete_candidate", recorded)
    advice = recommended(design, AS_OF)
    assert ("standalone" not in completed) == waits
    proposal = proposal_of(advice)
    assert "standalone" in completed
    assert proposal.advice is advice
    assert result(proposal) == result(propose(design, AS_OF))


@pytest.mark.parametrize("seed", groups(8))
def test_the_recommendation_is_the_first_of_the_whole_ranking(seed):
    source = random.Random(seed)
    design = random_estate(seed, source.choice((8, 20, 40)), TOPOLOGIES[(seed + 3) % 4])
    wish = source.choice(("none", "none", "standalone", "host-cluster"))
    changes = [*changes_at_site("Main", {"wishes.platform": wish})]
    for workload in design.workloads:
        point = Point("workload", (workload.name,), "tolerated.outage")
        changes.append((point, source.choice((900, 14_400, 86_400))))
    design = design_with_changes(design, changes)
    assert recommended(design, AS_OF).design == propose(design, AS_OF).advice.design


def test_a_proposal_does_not_keep_the_one_before_alive():
    design = random_estate(0, 2, "one-room")
    first = propose(design, AS_OF).advice
    second = propose(
        design_with_changes(design, changes_at_site("Main", {"growth_percent": 80})), AS_OF, first
    )
    gone = weakref.ref(first)
    del first
    gc.collect()
    assert second.variants
    assert gone() is None
