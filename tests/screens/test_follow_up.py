"""The follow-up page asks only what is open, and says why it matters."""

import pytest

from facts.design_file import parse
from facts.question_bank import all_questions
from knowledge.search.changes import Point
from knowledge.search.proposals.variants import recommended
from knowledge.search.what_if.open_questions import is_about_requirement_or_estate
from knowledge.search.what_if.settled_questions import is_answered_by_design
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session.design_edits import (
    blank_design,
    with_missing_required_answers_filled,
    with_new_site,
)
from screens.session.role_edits import with_new_workload_for_product
from screens.steps.follow_up import NEVER_RANKED, why_question_matters
from tests.support.screens.screen_driver import opened, texts_on
from tools.verify_rules.field_values import CALCULATED

FAR, THIRD = "{name: B, host_release: 2025}", "{name: C, host_release: 2025}"
RECOVERY = "{name: D, host_release: 2025, role: dr}"
SURVIVES = "survive: {site: yes}"


def advice_for(site="", workload="", others=()):
    sites = ", ".join((f"{{name: A, host_release: 2025, {site}}}", *others))
    loaded = parse(
        f"schema: 2\nsites: [{sites}]\n"
        f"workloads: [{{name: App, site: A, product: sql-server, {workload}}}]"
    )
    assert not loaded.problems
    return recommended(loaded.design, "2027-01-08")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "answered", "still_open"),
    [
        ("survive.host", {"workload": "tolerated: {outage: 4 h}"}, {}),
        (
            "survive.host",
            {"workload": "tolerated: {loss: 0}"},
            {"workload": "tolerated: {loss: any}"},
        ),
        (
            "second_copy.site",
            {"workload": SURVIVES, "others": [FAR]},
            {"workload": SURVIVES, "others": [FAR, THIRD]},
        ),
        (
            "second_copy.site",
            {"workload": SURVIVES, "others": [FAR, RECOVERY]},
            {"others": [FAR, THIRD]},
        ),
        ("second_copy.other_host", {"site": "host_count: 2"}, {}),
        ("deployment", {"workload": "instances: 1"}, {"workload": "instances: 2"}),
        ("host_trust", {"site": "host_count: 1"}, {"site": "host_count: 2"}),
        (
            "witness.azure",
            {"site": "host_count: 2, shared_storage: {iscsi: yes}, wishes: {witness: file-share}"},
            {"site": "host_count: 2, shared_storage: {iscsi: yes}, wishes: {witness: cloud}"},
        ),
    ],
)
def test_a_question_is_left_out_only_if_the_design_answers_it(question, answered, still_open):
    entity = next(each.entity for each in all_questions() if each.id == question)
    point = Point(entity, ("A" if entity == "site" else "App",), question)
    assert is_answered_by_design(advice_for(**answered), point)
    assert not is_answered_by_design(advice_for(**still_open), point)


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_question_that_can_change_a_choice_has_a_reason_of_its_own(language):
    general = phrase("screens.follow-up.needed", language)
    asked = [
        question.id
        for question in all_questions()
        if is_about_requirement_or_estate(question) and question.id not in CALCULATED
        if not question.id.startswith(NEVER_RANKED)
    ]
    assert "survive.host" in asked
    assert [each for each in asked if why_question_matters(each, language) == general] == []


@pytest.mark.slow
def test_a_system_with_an_rto_and_one_other_site_is_not_asked_about_either():
    design = with_new_workload_for_product(blank_design("en"), "other", "en")
    design = with_new_site(design, "en")
    assert design.workloads[0].answers["tolerated.outage"]
    at = opened("en", with_missing_required_answers_filled(design), "follow-up", answers=False)
    asked = {pending.question.id for pending in at.session_state["follow-up-questions"][1]}
    assert len(asked) == 3
    assert not asked & {"survive.host", "second_copy.site"}
    page = "\n".join(texts_on(at))
    assert all(why_question_matters(question, "en") in page for question in asked)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "name"), [("en", "Fibre Channel SAN"), ("ja", "ファイバー チャネル SAN")]
)
def test_the_step_before_spells_out_fibre_channel(language, name):
    design = with_new_workload_for_product(blank_design(language), "other", language)
    assert name in texts_on(opened(language, design, "fixed", answers=False))
