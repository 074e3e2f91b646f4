"""The screens tell one plan, which is applied as a whole or step by step."""

import pytest

from knowledge.briefing.answers.opening import advice_after_all_changes
from knowledge.briefing.answers.row_decisions import decision_on_row
from knowledge.briefing.plan.planning import plan_of
from knowledge.estate.assessment.evaluate import assessment_of
from screens.results.overview import decision_list, plan
from tests.support.designs.existing_office import NO_WITNESS, ONE_PATH, SHORT, office
from tests.support.jobs.starts import stored_design
from tests.support.jobs.step_checks import (
    assert_all_changes_delivered,
    assert_plan_delivered,
    fresh_advice,
)
from tests.support.screens.screen_driver import design_of, example, markdown, opened, plain, take

TWO_FAULTS = stored_design("target-out-of-reach")


def overview(design=TWO_FAULTS):
    return opened("en", design, "overview", answers=False)


def decisions(design=TWO_FAULTS):
    return overview(design).button(key="ways-out").click().run()


def shown_plan(at):
    return plan_of(at.session_state["advice"])


def text_in(at, key):
    return "\n".join(part.value for part in at.container(key=key).markdown)


def test_apply_all_names_the_relaxed_target_and_is_undone_in_one_step():
    at = decisions()
    told, table = shown_plan(at), text_in(at, "result-plan")
    assert "*Main*" in plain(table)
    assert "*Main*" not in table
    at.button(key="plan-apply").click().run()
    relaxed = plain(text_in(at, "offer-note")).partition("This relaxes a target")[2]
    assert "Files" in relaxed
    assert "RPO" in relaxed
    at.button(key="offer-apply").click().run()
    assert_plan_delivered(told, design_of(at))
    assert design_of(at).own_words.replies.keys() == {step.id for step in told.steps}
    assert "plan-apply" not in [button.key for button in at.button]
    assert design_of(at.button(key="applied-undo").click().run()) == TWO_FAULTS


def test_apply_all_takes_the_rows_that_are_not_required_although_nothing_is_missed():
    at = overview(office(ONE_PATH, NO_WITNESS)).button(key="open-decisions").click().run()
    told = advice_after_all_changes(at.session_state["advice"])
    assert plain(text_in(at, "result-plan")).count("Not required") == 2
    applied = design_of(take(at, "plan-apply"))
    assert_all_changes_delivered(told, applied)
    choices = {reply.choice for reply in applied.own_words.replies.values()}
    assert choices == {"two-paths", "add-witness"}
    assert "plan-apply" not in [button.key for button in at.button]


@pytest.mark.sweep
def test_the_offer_beneath_the_verdict_counts_and_takes_a_single_path():
    at = overview(office(ONE_PATH, SHORT))
    told = advice_after_all_changes(at.session_state["advice"])
    assert "We recommend 2 changes" in markdown(at)
    assert_all_changes_delivered(told, design_of(take(at, "cure-apply")))


@pytest.mark.sweep
def test_the_offer_beneath_the_verdict_is_the_whole_plan():
    at = overview()
    told = shown_plan(at)
    assert "We recommend 2 changes" in markdown(at)
    assert_plan_delivered(told, design_of(take(at, "cure-apply")))


@pytest.mark.sweep
def test_a_refused_step_is_left_out_and_an_applied_one_can_be_withdrawn():
    at = decisions()
    memory, target = shown_plan(at).steps
    at.button(key=f"choose-{target.id}-accept").click().run()
    applied = design_of(take(at, "plan-apply"))
    assert applied.workload("Files").answers["disaster.loss"] == 0
    assert applied.sites[0].answers["host_installed_memory"] > 80
    withdrawn = design_of(take(at, f"choose-{memory.id}-accept"))
    assert withdrawn.sites[0].answers == TWO_FAULTS.sites[0].answers


@pytest.mark.sweep
def test_a_newer_guest_says_that_it_brings_along_the_newer_hosts():
    at = decisions(example("guest-cluster-wish-2008r2"))
    at.button(key=f"choose-{shown_plan(at).steps[-1].id}-cure").click().run()
    assert "2025" in plain(text_in(at, "offer-note")).partition("applied with it")[2]
    at.button(key="offer-apply").click().run()
    assert design_of(at).sites[0].answers["host_release"] == "2025"


@pytest.mark.sweep
def test_the_verdict_waits_for_no_plan_and_the_plan_for_no_effects(monkeypatch):
    def interrupt(*_):
        plan.st.stop()

    with monkeypatch.context() as patch:
        patch.setattr(plan, "plan_of", interrupt)
        at = overview()
    assert "not met" in text_in(at, "recommendation")
    assert at.session_state["advice"].worked_out("plan") is None
    monkeypatch.setattr(decision_list, "decision_text", interrupt)
    assert at.run().button(key="ways-out").click().run().button(key="plan-apply")


@pytest.mark.sweep
@pytest.mark.parametrize("stem", ["four-shortages", "target-out-of-reach"])
def test_every_missed_row_leads_to_a_step_and_every_step_has_a_row(stem):
    advice = fresh_advice(stored_design(stem))
    missed = (row for row in assessment_of(advice).rows if row.status.is_not_met_or_at_risk)
    found = {decision_on_row(advice, row).id for row in missed}
    assert found == {step.id for step in plan_of(advice).steps}
