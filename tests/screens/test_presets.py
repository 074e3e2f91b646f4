"""Presets are assumptions until somebody changes or confirms them, and looking edits nothing."""

import random
from dataclasses import replace

import pytest

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.report import report
from facts import tiers
from facts.design_file import IncrementalWriter, parse, write
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.comparison.edits import Edit, edits_between
from knowledge.search.proposals.variants import propose, recommended
from knowledge.tables.typical_sizes import COMMON
from screens.session.design_edits import (
    with_answers_at_place,
    with_copies_of_workload,
    with_site_or_workload_renamed,
)
from screens.session.open_tab import STEPS
from screens.session.role_edits import with_workload_product_changed
from screens.session.tier_edits import (
    adjust_tier_presets_to_changed_locations,
    move_selection_to_tier,
)
from tests.support.designs.preset_designs import (
    AS_OF,
    FILES,
    FOUR,
    SITE,
    TYPED,
    has_only_preset_sizes,
    with_roles,
)
from tests.support.screens.screen_driver import answer, design_of, key, opened

RTO = "tolerated.outage"


def saved(design):
    text = write(design)
    assert IncrementalWriter().write(design) == text
    assert parse(text).design == design
    return parse(text).design


def is_clustered(advice):
    return blueprint_of(advice).clusters_at("Site 1")[0].clustered


@pytest.mark.release
def test_untouched_presets_keep_the_cluster_and_are_listed_as_assumed():
    advice = recommended(saved(FOUR), AS_OF)
    assert is_clustered(advice)
    assumed = {(point.name, point.question): point.value for point in advice.assumptions}
    assert assumed["File server", RTO] == 4 * 3600
    text = report(advice, "en").replace("\xa0", " ")
    assert "The RTO for a host failure is 4 h" in text
    assert "The RPO for a host failure is 15 min" in text


@pytest.mark.slow
def test_confirmed_limits_allow_standalone_hosts_with_the_cluster_beside_them():
    at = opened("en", FOUR, "needs", answers=False)
    at.button(key="tier-confirm-1").click().run()
    assert "tier-confirm-1" not in {button.key for button in at.button}
    assert list(edits_between(FOUR, design_of(at))) == [Edit("confirmed", "Standard")]
    before = recommended(FOUR, AS_OF)
    cheaper, beside, *_ = propose(saved(design_of(at)), AS_OF, before).variants
    assert (is_clustered(cheaper.advice), is_clustered(beside.advice)) == (False, True)
    assert RTO not in {point.question for point in cheaper.advice.assumptions}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_no_preset_gives_up_automatic_restart(seed):
    source = random.Random(seed)
    design = with_roles("other", *source.choices(list(COMMON), k=source.randrange(5)))
    for workload in design.workloads:
        design = move_selection_to_tier(
            design, [(workload.name, None)], source.choice(design.tiers[1:])
        )
    assert is_clustered(recommended(design, AS_OF))


@pytest.mark.slow
def test_walking_through_the_steps_gives_no_tiers_but_the_first_edit_does():
    design = parse(TYPED).design
    at = opened("en", design, "machines", answers=False)
    for _ in STEPS[:3]:
        at.button(key="step-next").click().run()
    at.button(key="step-back").click().run()
    assert design_of(at) == design
    assert "no tiers yet" in at.info[0].value
    answer(at, key("en", RTO, "tier", "1"), "1 h")
    workload = saved(design_of(at)).workload("APP")
    assert workload.stated[RTO] == 3600
    assert workload.is_assumed("tolerated.loss")


def test_a_workload_can_state_the_very_value_that_its_tier_assumes():
    design = saved(
        tiers.reconcile_tiers_after_edit(FOUR, with_answers_at_place(FOUR, FILES, {RTO: 4 * 3600}))
    )
    assert [workload.is_assumed(RTO) for workload in design.workloads] == [True, False, True, True]


@pytest.mark.slow
def test_copying_renaming_and_leaving_a_tier_confirm_nothing():
    for edited in (
        with_copies_of_workload(FOUR, "File server", 2),
        tiers.replace_tier_definition(FOUR, FOUR.tiers[1], replace(FOUR.tiers[1], name="Silver")),
        with_answers_at_place(FOUR, FILES, {"tier": None}),
        with_answers_at_place(FOUR, FILES, {"tier": "Low priority"}),
        with_answers_at_place(FOUR, FILES, {"tier": "A new one"}),
        read_questionnaire("a.xlsx", questionnaire_workbook("en", FOUR), "en").design,
    ):
        design = saved(tiers.reconcile_tiers_after_edit(FOUR, edited))
        assert not any(RTO in workload.stated for workload in design.workloads)


def test_presets_follow_the_locations_and_stated_objectives_do_not():
    def with_buildings(design, word):
        return adjust_tier_presets_to_changed_locations(
            design, with_answers_at_place(design, SITE, {"witness.two_places": word})
        )

    campus = with_buildings(FOUR, "yes")
    assert [tier.assumed["survive.site"] for tier in campus.tiers] == ["yes", "yes", "no"]
    assert campus.tiers[0].assumed["disaster.loss"] == 0
    assert with_buildings(campus, "no").tiers == FOUR.tiers
    stated = tiers.replace_tier_definition(
        campus, campus.tiers[1], campus.tiers[1].confirming(["survive.site"])
    )
    assert with_buildings(stated, "no").workloads[0].stated["survive.site"] == "yes"


def test_sizes_are_typical_only_if_they_came_with_a_role():
    assert not has_only_preset_sizes(parse(TYPED).design.workload("APP"))
    typed = with_answers_at_place(
        FOUR, FILES, {"disk_gb": 100}
    )  # now those of an application server
    assert not has_only_preset_sizes(saved(typed).workloads[1])
    assert not has_only_preset_sizes(
        saved(with_answers_at_place(typed, FILES, {"disk_gb": 500})).workloads[1]
    )
    assert has_only_preset_sizes(
        saved(with_site_or_workload_renamed(FOUR, FILES, "FS01")).workloads[1]
    )
    changed, name = with_workload_product_changed(FOUR, "File server", "exchange", "en")
    assert has_only_preset_sizes(saved(changed).workload(name))


@pytest.mark.release
def test_real_sizes_that_equal_the_presets_can_be_confirmed():
    def confirm_buttons():
        return [button for button in at.button if (button.key or "").endswith("confirm-sizes")]

    partly_typed = with_answers_at_place(FOUR, FILES, {"disk_gb": 750})
    at = opened("en", partly_typed, "machines", answers=False)
    assert "typical values" in report(recommended(design_of(at), AS_OF), "en")
    for left in reversed(range(len(FOUR.workloads))):
        confirm_buttons()[0].click().run()
        assert len(confirm_buttons()) == left
    confirmed = saved(design_of(at))
    assert [workload.answers for workload in confirmed.workloads] == [
        workload.answers for workload in partly_typed.workloads
    ]
    assert "typical values" not in report(recommended(confirmed, AS_OF), "en")


@pytest.mark.parametrize(
    "text",
    [
        TYPED.replace("instances: 4", "typical_size: perhaps"),
        TYPED.replace("instances: 4", "typical_size: [yes]"),
        TYPED + "tiers: [{name: A, assumed: yes}]",
        TYPED + "tiers: [{name: A, assumed: {memory: 4}}]",
        TYPED + "tiers: [{name: A, assumed: {tolerated: {outage: soon}}}]",
    ],
)
def test_a_bad_mark_is_refused_with_its_line(text):
    (problem,) = parse(text).problems
    assert problem.line == len(text.splitlines())
