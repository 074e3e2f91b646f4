"""A document searches the gravest decisions; the others are searched when the user asks."""

import pytest

from benchmarks.estates import distinct
from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.briefing.answers.replies import numbered_decisions
from knowledge.briefing.plan import steps
from knowledge.search.cures import cure_for_row
from tests.support.outputs.rationale import recommended_changes
from tests.support.screens.screen_driver import design_of, opened, take

SITE = """
schema: 1
as_of: 2026-12-31
sites: [{name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}]
workloads:
"""
# Neither wish can be followed. The second concerns more VMs, which makes it the graver one.
TWO_REFUSALS = parse(
    SITE
    + """
- {name: Few, site: Main, product: exchange, deployment: standalone,
   wishes: {second_copy: hyper-v-replica}}
- {name: Many, site: Main, product: sql-server, deployment: fci, instances: 3,
   guest_storage: {iscsi: no, vhd-set: no, shared-vhdx: no, smb3: no, s2d: no,
                   virtual-fibre-channel: no}}
"""
).design


@pytest.fixture
def spent(monkeypatch):
    monkeypatch.setattr(steps, "BUDGET", 0)
    monkeypatch.setattr(steps, "MAX_WHOLE_WORKLOADS", 1)


def refusals(design):
    found = numbered_decisions(assess(design).advice)
    return {own.decision.workloads: own for own in found if own.decision.topic == "refused"}


def test_an_ordinary_design_is_searched_in_full():
    assert [own.decision.is_postponed for own in refusals(TWO_REFUSALS).values()] == [False, False]


def test_the_graver_refusal_is_searched_and_the_other_says_that_it_waits(spent):
    first, second, *_ = recommended_changes(report(assess(TWO_REFUSALS)))
    assert "Many" in first["Problem"]
    assert "still to be worked out" not in first["Recommended change"]
    assert "Few" in second["Problem"]
    assert "still to be worked out" in second["Recommended change"]


def test_choosing_a_postponed_cure_searches_and_takes_it(spent):
    after = choose(TWO_REFUSALS, refusals(TWO_REFUSALS)["Few",].id, "cure")
    assert {own.name for own in assess(after).assessment.blueprint.obstacles} == {"Many"}
    assert refusals(after)["Few",].is_made


def test_the_page_searches_on_request(spent):
    at = opened("en", TWO_REFUSALS, "overview", answers=False)
    waiting = refusals(TWO_REFUSALS)["Few",].id
    at.button(key="ways-out").click().run()
    at.button(key=f"search-{waiting}").click().run()
    take(at, f"choose-{waiting}-cure")
    assert refusals(design_of(at))["Few",].is_made


@pytest.mark.sweep
def test_earlier_searches_do_not_change_the_document(spent):
    searched = assess(TWO_REFUSALS)
    for row in searched.assessment.rows:
        cure_for_row(searched.advice, row)
    assert report(searched) == report(assess(TWO_REFUSALS))


@pytest.mark.sweep
def test_a_large_design_searches_only_a_few_of_its_many_refusals():
    found = (own.decision for own in refusals(distinct(22)).values())
    postponed = [decision.is_postponed for decision in found]
    assert postponed.count(False) <= 2 < postponed.count(True)


@pytest.mark.slow
def test_up_to_twenty_workloads_nothing_waits():
    assert {own.decision.is_postponed for own in refusals(distinct(20)).values()} == {False}
