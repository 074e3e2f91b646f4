"""Typing, accepting a risk and applying a fix repeat no search, and agree with a saved file."""

import gc
import weakref
from dataclasses import replace
from functools import partial
from unittest.mock import patch

import pytest

from benchmarks.estates import distinct
from documents.report import report
from documents.summaries.design_check import design_check_report
from facts.design_file import parse
from facts.title_block import TITLE_BLOCK
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.choosing import effect_of_choice
from knowledge.customer_decisions.finding_choices import find_choice
from knowledge.customer_decisions.log.keeping import (
    advice_with_own_words,
    advice_with_title_block,
    advice_with_work_marked,
)
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.fixes import offered
from knowledge.plan.planning import plan_of
from knowledge.search.proposals.variants import proposal_of, recommended, stated_design
from knowledge.search.trial_judge import TrialJudge
from knowledge.text.plan.minutes import design_with_choice, design_with_plan, words_with_remark
from tests.support.jobs.plans import HEALTH_CHECK, faulty, reopened
from tests.support.jobs.work import advices_for
from tests.support.screens.screen_driver import opened


def read_in_full(design):
    """The advice on a design, and the number of results that its rationale has taken."""
    advice = assess(design).advice
    return advice, advices_for(lambda: report(advice, "en"))


def titled(design):
    titles = {question: f"New {question}" for question in TITLE_BLOCK}
    return replace(design, answers={**design.answers, **titles})


def with_remark(advice, remark):
    first = numbered_decisions(advice)[0]
    words = words_with_remark(advice, first, remark)
    return advice_with_own_words(advice, words)


@pytest.mark.slow
@pytest.mark.parametrize("stem", [HEALTH_CHECK, "no-second-site", "near-sites"])
def test_titles_and_remarks_start_no_search(stem):
    advice, _ = read_in_full(faulty(stem))
    edits = (
        lambda earlier: advice_with_title_block(earlier, titled(stated_design(earlier))),
        lambda earlier: with_remark(earlier, "Ask finance"),
        lambda earlier: with_remark(earlier, ""),
    )
    for edit in edits:
        advice = edit(advice)
        assert advices_for(lambda: report(advice, "en")) == 0  # noqa: B023
    assert report(advice, "en") == report(reopened(stated_design(advice)).advice, "en")


@pytest.mark.slow
@pytest.mark.parametrize("stem", ["no-second-site", "files-without-loss"])
def test_what_is_taken_after_typing_a_title_keeps_the_title(stem):
    advice, _ = read_in_full(faulty(stem))
    design = titled(stated_design(advice))
    heir = advice_with_title_block(advice, design)
    assert design_with_plan(heir) == design_with_plan(assess(design).advice)
    assert proposal_of(heir).choose(1).given.answers == design.answers


REQUESTED_CLUSTER = """
schema: 1
as_of: 2027-01-04
sites: [{name: Main, host_release: 2025}, {name: DR, role: dr, host_release: 2025}]
links: [{between: [Main, DR], replica_mbps: 200}]
workloads:
- {name: Files, site: Main, product: file-server, processors: 4, memory: 16, disk_gb: 400,
   disaster: {loss: 1 h, outage: 8 h}, wishes: {guest_layer: guest-cluster}}
"""


@pytest.mark.slow
def test_a_title_typed_between_deciding_and_signing_is_no_part_of_a_change():
    advice, _ = read_in_full(design_with_plan(assess(parse(REQUESTED_CLUSTER).design).advice))
    heir = advice_with_title_block(advice, titled(stated_design(advice)))
    design = approved(heir, "1.0", heir.as_of)
    shown = report(recommended(design, heir.as_of, heir), "en")
    assert shown == report(reopened(design).advice, "en")


@pytest.mark.slow
def test_check_tells_a_refusal_without_searching_for_its_fix():
    exchange = "product: exchange, wishes: {second_copy: hyper-v-replica},"
    text = REQUESTED_CLUSTER.replace(", wishes: {guest_layer: guest-cluster}", "")
    advice = assess(parse(text.replace("product: file-server,", exchange)).design).advice
    told = []
    assert advices_for(lambda: told.append(design_check_report(advice, "d.yaml", (), "en"))) == 0
    assert "What cannot be built as specified" in told[0]
    assert "Hyper-V Replica" in told[0]


@pytest.mark.slow
def test_choose_does_not_repeat_the_search_of_assess():
    design = faulty("no-second-site")
    step = plan_of(assess(design).advice).steps[0]
    with patch("knowledge.plan.planning.StepSearch", side_effect=AssertionError):
        chosen = choose(design, step.id, "accept")
    assert chosen == choose(replace(design), step.id, "accept")


@pytest.mark.slow
def test_the_latest_assessment_is_dropped_with_its_design():
    design = replace(faulty(HEALTH_CHECK))
    advice = weakref.ref(assess(design).advice)
    del design
    gc.collect()
    assert advice() is None


def test_another_answer_is_no_title():
    advice = assess(faulty(HEALTH_CHECK)).advice
    changed = faulty(HEALTH_CHECK, ("replica_mbps: 10", "replica_mbps: 500"))
    assert advice_with_title_block(advice, titled(changed)) is None


@pytest.mark.slow
def test_the_page_keeps_its_plan_when_the_customer_is_named():
    at = opened("en", faulty(HEALTH_CHECK), "hand-over", answers=False, parts=["cover"])
    plan = plan_of(at.session_state["advice"])
    (field,) = (field for field in at.text_input if "customer" in field.key)
    field.set_value("Contoso").run()
    assert at.session_state["advice"].design.answers["customer"] == "Contoso"
    assert plan_of(at.session_state["advice"]) is plan


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "places"),
    [
        ("factory", [0, -1]),
        (HEALTH_CHECK, [2, 0]),
        pytest.param(4, [0, 0], marks=pytest.mark.release),
        pytest.param("office", [2, 0, -1], marks=pytest.mark.release),
    ],
)
def test_accepting_a_miss_starts_from_the_known_fixes(source, places):
    # A generated design has answers in a form that no file or screen gives, until it is saved.
    advice = reopened(distinct(source) if isinstance(source, int) else faulty(source)).advice
    first_search = advices_for(lambda: plan_of(advice))
    for place in places:
        step = plan_of(advice).steps[place]
        numbered = next(own for own in numbered_decisions(advice) if own.id == step.id)
        design = design_with_choice(advice, numbered, choices_of(advice, step)[-1])
        advice = advice_with_own_words(advice, design.own_words)
        assert advices_for(lambda: plan_of(advice)) <= 0.6 * first_search  # noqa: B023
        assert step.id not in {own.id for own in plan_of(advice).decisions}
    assert report(advice, "en") == report(reopened(design).advice, "en")


@pytest.mark.slow
def test_taken_fixes_add_no_search_to_the_next_report():
    design = faulty("factory")
    advice, at_first = read_in_full(design)
    for _ in range(3):
        design = choose(design, plan_of(advice).steps[0].id, "cure")
        advice = assess(design).advice
    # Each cause is still searched once. Withdrawing a fix for that takes a proposal, of 3 results.
    assert read_in_full(design)[1] <= at_first + 3 * 3


@pytest.mark.slow
def test_the_effect_of_a_step_does_not_repeat_the_purchases_of_earlier_ones():
    advice = assess(faulty("factory")).advice
    memory, *_, relaxing = (
        [effect_of_choice(advice, own, fix) for fix in choices_of(advice, own.decision)[:-1]]
        for own in numbered_decisions(advice)[:6]
    )
    assert memory[0].added
    assert not relaxing[1].changes_order


def searches_and_trials_for(work):
    with (
        patch.object(offered, "_best_two_fixes", wraps=offered._best_two_fixes) as searches,
        patch.object(TrialJudge, "counted", autospec=True, side_effect=TrialJudge.counted) as tried,
    ):
        work()
    return searches.call_count, tried.call_count


def with_first_fix_taken(design):
    first = plan_of(assess(design).advice).steps[0]
    return assess(choose(design, first.id, "cure")).advice, first.id


@pytest.mark.slow
def test_declining_a_row_starts_no_search():
    advice = assess(faulty(HEALTH_CHECK)).advice
    steps = plan_of(advice).steps
    for step in steps:
        design = design_with_choice(advice, *find_choice(advice, step.id, "accept"))
        heir = advice_with_own_words(advice, design.own_words)
        searches, trials = searches_and_trials_for(partial(plan_of, heir))
        assert searches == 0
        assert trials < len(steps)  # each later step is tried without the declined one


@pytest.mark.slow
@pytest.mark.parametrize("stem", [HEALTH_CHECK, "factory", "office"])
def test_marking_work_as_done_searches_only_the_rows_of_the_same_site(stem):
    advice, taken = with_first_fix_taken(faulty(stem))
    plan_of(advice)
    design = design_with_choice(advice, *find_choice(advice, taken, "done"))
    heir, fresh = advice_with_work_marked(advice, design), reopened(design).advice
    searches, trials = searches_and_trials_for(partial(plan_of, heir))
    all_searches, all_trials = searches_and_trials_for(partial(plan_of, fresh))
    assert searches < all_searches
    assert trials < all_trials
    assert report(heir, "en") == report(fresh, "en")
