"""Every offer opens the dialog, and what it shows as "after" is the result once it is applied."""

import random
from dataclasses import replace

import pytest

from facts.design_file import parse, write
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.risks import risks_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.results import change_dialog
from screens.session.design_edits import Place
from tests.support.designs.hospital import DATABASE, HOSPITAL, SITE
from tests.support.designs.preview_design import TWO_SITES
from tests.support.random_estates import TOPOLOGIES, random_estate
from tests.support.screens.screen_driver import (
    apply_changes,
    blue_buttons,
    confirm_if_asked,
    design_of,
    example,
    look_at,
    opened,
    options_in,
    review,
    review_changes,
    row_with,
    text_in,
)

OFFERS = {
    "overview": ("plan-apply", "row-missed", "row-refused"),
    "why": ("method-use", "method-remedy"),
    "architecture": ("take\n", "hosts-"),
}


def dialog_buttons(at):
    buttons = (button for button in at.button if str(button.key).startswith("offer-"))
    return {button.key: button.proto.type for button in buttons}


def table(at):
    (html,) = (
        part.proto.body for part in at.get("html") if "<div class='change" in part.proto.body
    )
    return html


def afresh(at):
    """The advice on the design as it is saved, with nothing taken over from the session."""
    return recommended(parse(write(design_of(at))).design, at.session_state["advice"].as_of)


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_hospital_can_keep_its_proposed_availability_group(language):
    at = opened(language, HOSPITAL, "overview", answers=False)
    review_changes(at)
    assert design_of(at) == HOSPITAL
    assert not at.warning
    assert "電子カルテDB" in table(at)
    assert phrase("briefing.way.unnoticed", language) in table(at)
    at.checkbox(key="offer-keep").check().run()
    assert phrase("briefing.way.unnoticed", language) not in table(at)
    assert [key for key, kind in dialog_buttons(at).items() if kind == "primary"] == ["offer-apply"]
    at.button(key="offer-apply").click().run()
    assert design_of(at).site(SITE).answers["resiliency_period"] == "10-seconds"
    assert blueprint_of(afresh(at)).workloads[DATABASE].deployment == "ag"
    assert not dialog_buttons(at)
    assert design_of(at.button(key="applied-undo").click().run()) == HOSPITAL


@pytest.mark.slow
def test_the_group_can_be_dropped_and_cancelling_changes_nothing():
    at = review_changes(opened("en", HOSPITAL, "overview", answers=False))
    at.button(key="offer-cancel").click().run()
    assert design_of(at) is HOSPITAL
    assert not dialog_buttons(at)
    apply_changes(at)
    assert blueprint_of(afresh(at)).workloads[DATABASE].deployment == "standalone"


def test_a_weaker_method_that_is_chosen_and_meets_its_targets_is_no_alarm():
    at = opened("en", parse(TWO_SITES).design, "why", answers=False)
    look_at(at, Place("workload", ("DB",)))
    at.button(key="method-use\nDB\nhost-loss\nhost-cluster").click().run()
    assert dialog_buttons(at) == {"offer-cancel": "secondary", "offer-apply": "primary"}
    assert not at.warning
    assert "not-met" not in table(at)


@pytest.mark.slow
def test_apply_is_not_blue_if_a_target_becomes_missed():
    at = opened("en", example("fci-on-vhd-set-2019"), "overview", answers=False)
    review(at, row_with(at, "Guest cluster"), "hosts-only")
    assert blue_buttons(at) == []
    assert "a target is newly missed" in text_in(at, "offer-figures")
    assert "target at-risk" in table(at)


@pytest.mark.slow
def test_a_protection_that_is_lost_as_a_side_effect_is_kept_by_a_ticked_box():
    at = opened("en", parse(TWO_SITES).design, "overview", answers=False)
    wished = [(Point("workload", ("APP",), "wishes.second_copy"), "hyper-v-replica")]
    at.session_state["design"] = design = design_with_changes(design_of(at), wished)
    looser = design_with_changes(design, [(Point("workload", ("APP",), "disaster.loss"), 3600)])
    offer = change_dialog.Offer("Relax", lambda: looser)
    at.session_state["pending-offer"] = design, change_dialog._PendingOffer(offer, "", design)
    (warning,) = at.run().warning
    assert "APP" in warning.value
    assert at.checkbox(key="offer-keep").value
    assert blueprint_of(afresh(confirm_if_asked(at))).workloads["APP"].copy.interval_s == 30


@pytest.mark.slow
def test_an_offer_ends_when_the_design_changes_behind_it():
    at = opened("en", HOSPITAL, "overview", answers=False)
    review_changes(at)
    at.session_state["design"] = design_with_changes(
        HOSPITAL, changes_at_site(SITE, {"growth_percent": 30})
    )
    assert not dialog_buttons(at.run())


@pytest.mark.slow
def test_a_name_stays_text_in_the_table():
    workloads = tuple(
        replace(workload, name="<img src=x>", machines=())
        if workload.name == DATABASE
        else workload
        for workload in HOSPITAL.workloads
    )
    at = opened("en", replace(HOSPITAL, workloads=workloads), "overview", answers=False)
    html = table(review_changes(at))
    assert "&lt;img src=x&gt;" in html
    assert "<img" not in html


def result(advice):
    assessment = assessment_of(advice)
    risks = [(risk.kind, risk.affected_names) for risk in risks_of(advice)]
    briefing = briefing_of(advice)
    return briefing.overall_status, briefing.systems, assessment.rows, assessment.order_items, risks


@pytest.mark.release
@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=[pytest.mark.release] * (seed >= 3)) for seed in range(12)]
)
def test_what_the_dialog_shows_as_after_is_the_result_once_it_is_applied(seed):
    source = random.Random(seed)
    design = random_estate(seed, source.randint(1, 20), TOPOLOGIES[seed % len(TOPOLOGIES)])
    limit = Point("workload", (source.choice(design.workloads).name,), "tolerated.outage")
    design = parse(write(design_with_changes(design, [(limit, source.choice((60, 300)))]))).design
    taken = 0
    for screen, prefixes in OFFERS.items():
        at = opened("en", design, screen, answers=False)
        offers = [button.key for button in at.button if str(button.key).startswith(prefixes)]
        if offers:
            offer = source.choice(offers)
            if offer.startswith("row-"):
                if options_in(at, row := offer.removeprefix("row-")).value is None:
                    continue
                review(at, row)
            else:
                at.button(key=offer).click().run()
            if not dialog_buttons(at):
                continue
            preview = at.session_state["pending-offer"][1].preview
            shown = preview.kept or preview.after
            if preview.kept:
                at.checkbox(key="offer-keep").check()
            at.button(key="offer-apply").click().run()
            assert not at.exception
            assert result(shown) == result(afresh(at)), screen
            taken += 1
    assert taken


@pytest.mark.slow
def test_the_overview_leaves_the_side_effects_of_a_cure_to_the_dialog(monkeypatch):
    monkeypatch.delattr("knowledge.text.plan.fixes.smallest_fix_for_row")
    at = opened("en", HOSPITAL, "overview", answers=False)
    assert "電子カルテDB" in table(review_changes(at))
