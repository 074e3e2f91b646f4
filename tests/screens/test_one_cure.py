"""The overview and the methods offer the same cure, and its button meets the requirement."""

from dataclasses import replace

import pytest

from knowledge.search.proposals.variants import recommended
from knowledge.text.plan.rows import plan_rows
from tests.support.designs.method_designs import AS_OF, SAN, estate
from tests.support.jobs.cures import misses
from tests.support.screens.screen_driver import (
    apply_changes,
    design_of,
    markdown,
    opened,
    options_in,
    plain,
    take,
    text_in,
)


def stated(*args, **more):
    return replace(estate(*args, **more).design, proposed={})


def misses_after_changes(at):
    if offers := [one.key for one in at.button if str(one.key).startswith("method-remedy")]:
        take(at, offers[0])
    else:
        apply_changes(at)
    return misses(recommended(design_of(at), AS_OF))


@pytest.mark.slow
@pytest.mark.parametrize("view", ["overview", "why"])
def test_a_method_is_applied_as_the_cure_and_undone(view):
    design = stated("product: other, cluster_aware: generic, tolerated: {outage: 2 min}")
    at = opened("en", design, view)
    if view == "why":
        at.button(key="method-open\nW\nhost-loss\nhost-cluster").click().run()
    (row,) = plan_rows(at.session_state["advice"], "en")
    assert "guest cluster" in row.change
    if view == "overview":
        options_in(at, row.numbered.id)
    shown = text_in(at, "row-body") if view == "overview" else plain(markdown(at))
    parts = (*row.actions, *(caveat.text for caveat in row.caveats))
    assert all(part.rstrip(".") in shown for part in parts)
    assert misses_after_changes(at) == []
    assert design_of(at.button(key="applied-undo").click().run()) == design


def test_a_stretched_cluster_is_offered_beside_a_refusal():
    near = "links: [{between: [Main, DR], round_trip: up-to-5}]"
    design = stated("product: other, disaster: {loss: 0, outage: 10 min}", other=SAN, more=near)
    at = opened("en", design, "overview")
    assert "Form one stretched cluster" in text_in(at, "decisions")
    assert misses_after_changes(at) == []


@pytest.mark.slow
def test_a_cure_adds_one_recovery_site_for_like_workloads_in_the_users_language():
    design = stated("product: other, disaster: {outage: 1 h}", names=("W", "X"))
    at = opened("ja", design, "overview")
    assert misses_after_changes(at) == []
    assert [site.name for site in design_of(at).sites] == ["Main", "災害対策サイト"]
