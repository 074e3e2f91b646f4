"""Signing changes only the approval, and the signed proposal stays while the design does."""

from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from documents.report import report
from facts.design import Entity
from facts.sections.own_words import CustomerInput
from hyperv_ha_advisor import assess
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.customer_decisions.minutes.options import options_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.decided.holding import decided_answers
from knowledge.search.proposals.open_points import with_proposed_answers
from knowledge.search.proposals.signed_proposal import signed_proposal
from knowledge.search.proposals.variants import proposal_of
from knowledge.text.plan.minutes import design_with_choice, design_with_plan
from screens.session.design_edits import (
    WHOLE,
    Place,
    with_answers_at_place,
    with_site_or_workload_renamed,
)
from tests.support.jobs.choosing import taken as decided
from tests.support.jobs.plans import faulty
from tests.support.jobs.signing import APPS, MAIN, as_signed_by_1_6, signed_and_reopened
from tests.support.jobs.starts import stored_design
from tests.support.jobs.step_checks import (
    assert_only_signed,
    assert_way_back,
    fresh_advice,
)
from tests.support.screens.screen_driver import example


@pytest.mark.slow
def test_a_repository_that_is_agreed_after_signing_comes_with_its_off_site_copy():
    unsigned = example("sized-small-firm-2025")
    before, after = (
        assess(decided(design, "no-repository", "order-repository")).assessment.order_items
        for design in (unsigned, signed_and_reopened(fresh_advice(unsigned)))
    )
    assert {"backup-store", "backup-capacity"} <= {item.kind for item in after}
    assert after == before


@pytest.mark.slow
def test_a_second_signature_changes_only_the_approval():
    first = signed_and_reopened(fresh_advice(stored_design("accepted-then-rename")))
    grown = with_answers_at_place(first, APPS, {"instances": 40})
    assert_only_signed(grown, signed_and_reopened(fresh_advice(grown), "2.0"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replacements", "sites"),
    [
        ([], 2),
        ([("outage: 0", "outage: 10 min"), ("replica_mbps: 100", "round_trip: up-to-5")], 1),
    ],
    ids=["relaxed", "joined"],
)
def test_a_fix_for_two_sites_outlasts_signing_and_can_be_chosen_back(replacements, sites):
    unsigned = faulty(Path(__file__).parent / "designs" / "signed-then-joined", *replacements)
    before = fresh_advice(unsigned)
    design = approved(before, "1.0", before.as_of)
    after = fresh_advice(design, before)
    assert_only_signed(unsigned, design, (before, after))
    refusal = numbered_decisions(after)[0]
    fix = options_of(after, refusal)[0]
    assert len(design_with_choice(after, refusal, fix).sites) == sites
    assert_way_back(after, refusal, fix)


@pytest.fixture(scope="module")
def signed_under_other_knowledge():
    """A signed design with five recovery hosts, far more than today's knowledge proposes."""
    today = fresh_advice(stored_design("accepted-then-rename"))
    earlier = with_proposed_answers(today.design, {"site:Depot": {"host_count": 5}})
    return signed_and_reopened(advise(earlier, today.as_of, today))


@pytest.fixture(params=["present", "1.6"])
def design(request, signed_under_other_knowledge):
    is_old = request.param == "1.6"
    return (
        as_signed_by_1_6(signed_under_other_knowledge) if is_old else signed_under_other_knowledge
    )


@pytest.mark.slow
def test_the_signed_proposal_stays_under_newer_knowledge_until_another_is_taken(design):
    advice = fresh_advice(design)
    assert [cluster.hosts for cluster in blueprint_of(advice).clusters_at("Depot")] == [5]
    assert "Draft" not in report(advice, "en")
    other = proposal_of(advice).choose(2)
    assert (other.is_signed, other.given.signed) == (False, design.signed)


def test_names_the_cover_and_own_words_do_not_reopen_the_proposal(design):
    design = with_site_or_workload_renamed(design, Place("site", ("Depot",)), "York")
    design = with_site_or_workload_renamed(design, APPS, "Tills")
    design = with_answers_at_place(design, WHOLE, {"customer": "Example Ltd"})
    design = replace(design, own_words=CustomerInput("Why."), workloads=design.workloads[::-1])
    proposed = signed_proposal(design)
    assert proposed["site:York"]["host_count"] == 5
    assert proposed["workload:Tills"]["second_copy.site"] == "York"


@pytest.mark.parametrize(
    ("place", "edit"),
    [
        (APPS, {"memory": 17}),
        (APPS, {"disaster.loss": None}),
        (APPS, {"depends_on": "Stock DB"}),
        (MAIN, {"daily_change_percent": None}),
        (Place("site", ("Depot",)), {"host_count": 2}),
        (Place("link", ("Depot", "Main")), {"replica_mbps": 10}),
        (WHOLE, {"house_rules.combined_clustering": "allow"}),
    ],
)
def test_any_other_edit_reopens_the_proposal(design, place, edit):
    assert signed_proposal(with_answers_at_place(design, place, edit)) is None


@pytest.mark.parametrize("edit", [{"memory": 24}, {"tolerated.outage": 60}, {"processors": 6}])
def test_a_system_that_is_edited_and_then_renamed_keeps_its_signed_architecture(design, edit):
    edited = with_answers_at_place(design, APPS, edit)
    renamed = with_site_or_workload_renamed(edited, APPS, "Tills")
    held = decided_answers(edited)["workload", ("Apps",)]
    assert decided_answers(renamed)["workload", ("Tills",)] == held


def test_another_system_in_place_of_a_signed_one_is_proposed_anew(design):
    answers = {"site": "Main", "product": "other", "memory": 4, "processors": 1, "disk_gb": 40}
    others = [own for own in design.workloads if own.name != "Apps"]
    exchanged = replace(design, workloads=(*others, Entity("Tills", answers)))
    assert ("workload", ("Tills",)) not in decided_answers(exchanged)


def test_a_deleted_answer_does_not_come_back_as_a_proposal(signed_under_other_knowledge):
    edited = with_answers_at_place(signed_under_other_knowledge, MAIN, {"host_count": None})
    assert signed_proposal(edited) is None


@pytest.mark.slow
def test_one_recovery_host_can_be_chosen_back_although_prices_favour_the_cluster():
    design = signed_and_reopened(fresh_advice(stored_design("target-out-of-reach")))
    # Only a lone recovery host is ordered with 1 Gbps equipment.
    prices = {
        item.price_code: Decimal(10**6 if item.price_code.endswith("/1g") else 1)
        for item in assessment_of(fresh_advice(design_with_plan(fresh_advice(design)))).order_items
    }
    advice = fresh_advice(design_with_plan(fresh_advice(replace(design, prices=prices))))
    (numbered,) = (own for own in numbered_decisions(advice) if own.decision.current == "one-host")
    (two_hosts,) = (own for own in options_of(advice, numbered) if own.id == "two-hosts")
    assert_way_back(advice, numbered, two_hosts, signs=True)
