"""The plan delivers what it tells, each step can be decided alone, and its work is bounded."""

import gc
import weakref

import pytest

from hyperv_ha_advisor import assess, choose, load
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.log.replies import numbered_decisions, unmatched_replies
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.fixes.applying.needed_steps import steps_needed_by
from knowledge.plan.causes import causes_of
from knowledge.plan.planning import plan_of
from knowledge.search.changes import changes_at_site
from knowledge.search.trial_judge import judge_of
from knowledge.search.trials import advice_after
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.rows import plan_rows
from tests.support.jobs.plans import EXAMPLES, HEALTH_CHECK, advice_on_faulty, faulty, reopened
from tests.support.jobs.work import advices_for
from tests.support.paths import ROOT


def outcome(advice):
    briefing = briefing_of(advice)
    return briefing.overall_status, briefing.conditions, briefing.assessment.order_items


def made(advice):
    return {own.id: own.decision.current for own in numbered_decisions(advice) if own.is_made}


def changed(step):
    return {(at.label, at.question): value for at, value in step.best_fix.changed_answers.items()}


@pytest.mark.slow
def test_each_cause_is_one_step_and_no_trade_is_advised_for_it():
    advice = advice_on_faulty(HEALTH_CHECK)
    assert [changed(step) for step in plan_of(advice).decisions] == [
        {("Depot", "host_installed_memory"): 192},
        {("Colo", "host_installed_memory"): 192},
        {("Colo - Depot", "replica_mbps"): 100},
        {("Depot", "adapters"): 6},
    ]
    topics = {own.decision.topic: own.decision for own in numbered_decisions(advice)}
    assert choices_of(advice, topics["recovery-site-of-one-host"])[0].id == "one-host"


def test_a_design_that_is_met_has_no_plan_and_takes_no_trial_for_it():
    advice = assess(load(EXAMPLES / "sized-small-firm-2025.yaml")).advice
    assert advices_for(lambda: plan_of(advice)) == 0
    assert plan_of(advice) is None


@pytest.mark.slow
@pytest.mark.parametrize("refused", [[0], [2, 1], [3, 2, 1, 0]])
def test_refused_steps_are_left_alone(refused):
    design, steps = faulty(HEALTH_CHECK), plan_of(advice_on_faulty(HEALTH_CHECK)).steps
    for place in refused:
        design = choose(design, steps[place].id, "accept")
    advice = reopened(design).advice
    assert made(advice) == {steps[place].id: "accept" for place in refused}
    rest = plan.decisions if (plan := plan_of(advice)) else ()
    assert [*map(changed, rest)] == [
        changed(own) for place, own in enumerate(steps) if place not in refused
    ]


@pytest.mark.slow
def test_one_step_of_an_applied_plan_can_be_withdrawn():
    advice = advice_on_faulty(HEALTH_CHECK)
    after = reopened(choose(design_with_plan(advice), plan_of(advice).steps[1].id, "accept")).advice
    assert [site.answers["host_installed_memory"] for site in after.design.sites] == [192, 96]
    assert sorted(made(after).values()) == ["accept", "cure", "cure", "cure"]
    assert not unmatched_replies(after)


@pytest.mark.slow
def test_a_later_fix_brings_along_only_what_it_needs():
    advice = advice_on_faulty("factory")
    memory, *_, quicker_restart = plan_of(advice).steps
    assert steps_needed_by(advice, quicker_restart.best_fix) == [memory]
    after = reopened(choose(faulty("factory"), quicker_restart.id, "concede")).advice
    assert made(after) == {memory.id: "cure", quicker_restart.id: "concede"}


@pytest.mark.slow
def test_a_purchase_that_a_later_step_makes_needless_is_dropped():
    """The link is too slow for replication, but one cluster over both sites does without it."""
    (step,) = plan_of(advice_on_faulty("near-sites")).decisions
    assert "bandwidth" in {row.measure for row in step.rows}
    assert step.best_fix.joins
    assert "replica_mbps" not in {question for _, question in changed(step)}


@pytest.mark.slow
def test_a_site_that_the_plan_adds_gets_the_name_in_the_users_language():
    result = reopened(
        design_with_plan(advice_on_faulty("no-second-site"), new_site="災害対策サイト")
    )
    assert (result.status, result.advice.design.sites[1].name) == ("met", "災害対策サイト")
    assert not unmatched_replies(result.advice)


@pytest.mark.slow
@pytest.mark.parametrize(
    "stem",
    [
        HEALTH_CHECK,
        "clinic",
        "office",
        pytest.param("retailer", marks=pytest.mark.release),
        "sixty-systems",
    ],
)
def test_each_step_takes_a_bounded_number_of_advices(stem):
    advice = assess(faulty(stem)).advice
    count = advices_for(lambda: plan_of(advice))
    # Ten changes of answers, a dozen methods, and the trials that confirm and compare them. Each
    # trial of the retailer is a proposal for an open recovery site, which takes five results.
    assert count <= 40 * (5 if stem == "retailer" else 1) * len(plan_of(advice).steps)


@pytest.mark.slow
def test_the_judge_remembers_equal_trials_but_not_all_of_them():
    advice = assess(faulty("stateful-vm-in-a-hurry")).advice

    def trial(gb, start=advice):
        return advice_after(start, changes_at_site("Plant", {"volume_gb": gb}))

    first = trial(1000)
    assert trial(1000, start=trial(2000)) is first
    assert judge_of(advice).count == 2
    first = weakref.ref(first)
    for gb in range(1001, 1101):
        trial(gb)
    gc.collect()
    assert first() is None


@pytest.mark.slow
def test_the_rows_name_each_cause_and_nothing_that_a_later_step_undoes():
    (joined,) = (
        row for row in plan_rows(advice_on_faulty("near-sites"), "en") if "stretched" in row.change
    )
    assert "has 5 Mbps" in joined.problem
    advice = assess(load(ROOT / "tests/jobs/designs" / "target-out-of-reach.yaml")).advice
    assert (
        assessment_of(plan_of(advice).after).blueprint.workloads["Files"].guest_layer == "nothing"
    )
    assert not [row for row in plan_rows(advice, "en") if "guest cluster" in row.change]


@pytest.mark.slow
def test_a_later_step_keeps_the_id_that_its_fault_has_today():
    advice = assess(load(ROOT / "tests/jobs/designs" / "target-out-of-reach.yaml")).advice
    [refusal] = [cause for cause in causes_of(advice) if cause.topic == "refused"]
    assert plan_of(advice).steps[1].id == refusal.id
