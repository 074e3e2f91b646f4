"""What the user changed between two designs."""

from __future__ import annotations

from dataclasses import replace

import pytest

from facts import tiers
from facts.design import Design, Entity, Link
from facts.question_bank import UNKNOWN, by_id
from facts.sections.machines import Machine
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.edits import Edit, edits_between
from screens.session import design_edits
from screens.session.design_edits import Place
from screens.session.tier_edits import (
    move_selection_to_tier,
    with_untiered_workloads_in_middle_tier,
)
from tests.support.designs.one_site import SITE, one_site
from tests.support.random_designs import random_design

RESTARTED = "nothing+restart-and-live-migration"


def advice_on(design: Design) -> Advice:
    return advise(design, "2026-11-22")


def changed(before, after):
    return list(edits_between(before, after))


def test_an_answer_is_one_edit():
    question = by_id("site")["host_count"]
    assert changed(one_site(), one_site({"host_count": 1})) == [
        Edit("answer", "Main", 3, 1, question)
    ]


def test_of_a_workload_that_came_nothing_else_is_told():
    one, two = one_site(APP={}), one_site(APP={}, MORE={})
    assert changed(one, two) == [Edit("added", "MORE")]
    assert changed(two, one) == [Edit("removed", "MORE")]


def test_a_new_name_is_a_new_name_and_no_more():
    base = one_site(APP={"survive.site": "yes", "second_copy.site": "DR"})
    design = replace(
        base,
        sites=(*base.sites, Entity("DR", {**SITE, "role": "dr"})),
        links=(Link(("Main", "DR"), {"connected": UNKNOWN, "trust": "same-domain"}),),
    )
    for kind, name in (("site", "Main"), ("site", "DR"), ("workload", "APP")):
        after = design_edits.with_site_or_workload_renamed(design, Place(kind, (name,)), "横浜")
        assert changed(design, after) == [Edit("renamed", "横浜", name, "横浜")]


def test_workloads_that_swap_their_names_were_answered_anew():
    before = one_site(ONE={}, TWO={"survive.host": "no"})
    after = one_site(TWO={}, ONE={"survive.host": "no"})
    assert {edit.kind for edit in changed(before, after)} == {"answer"}


def tiered():
    design = one_site()
    machines = tuple(Machine(name) for name in ("A", "B", "C"))
    workload = replace(design.workloads[0], name="A (+2)", machines=machines)
    return with_untiered_workloads_in_middle_tier(replace(design, workloads=(workload,)), "en")


def test_a_machine_that_leaves_its_workload_has_only_moved():
    design = tiered()
    after = move_selection_to_tier(design, [("A (+2)", 1)], design.tiers[0])
    assert changed(design, after) == [Edit("tier", "B", now=design.tiers[0].name)]


def test_the_limit_of_a_tier_is_one_edit_and_none_of_its_workloads():
    design = tiered()
    tier = tiers.tier_of_workload(design, design.workloads[0])
    stricter = replace(tier, answers={**tier.answers, "tolerated.outage": 7})
    (edit,) = changed(design, tiers.replace_tier_definition(design, tier, stricter))
    assert (edit.name, edit.question.id, edit.now) == (tier.name, "tolerated.outage", 7)


@pytest.mark.parametrize("seed", range(6))
def test_any_two_designs_can_be_compared(seed):
    one, other = random_design(seed), random_design(seed + 100)
    assert not changed(one, one)
    added = {edit.name for edit in changed(one, other) if edit.kind == "added"}
    assert added == {edit.name for edit in changed(other, one) if edit.kind == "removed"}
