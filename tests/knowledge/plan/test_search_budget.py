"""One budget at every size: the gravest causes are searched, and the others wait their turn."""

import re

import pytest

from benchmarks.estates import distinct
from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.fixes.problems import problems_of
from knowledge.plan import budget
from knowledge.plan.planning import plan_of
from tests.support.jobs.plans import with_small_systems
from tests.support.jobs.work import advices_for
from tests.support.outputs.rationale import findings, tables
from tests.support.screens.screen_driver import (
    decide,
    design_of,
    opened,
    options_in,
    review,
)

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
    monkeypatch.setattr(budget, "BUDGET", 0)


def refusals(design):
    found = numbered_decisions(assess(design).advice)
    return {own.decision.workloads: own for own in found if own.decision.topic == "refused"}


def test_an_ordinary_design_is_searched_in_full():
    assert [own.decision.is_postponed for own in refusals(TWO_REFUSALS).values()] == [False, False]


@pytest.mark.slow
def test_the_graver_refusal_is_searched_and_the_other_says_that_it_waits(spent):
    first, second, *_ = findings(report(assess(TWO_REFUSALS)))
    assert "Many" in first["Issue"]
    assert "We will work out how" not in first["Our recommendation"]
    assert "Few" in second["Issue"]
    assert "We will work out how" in second["Our recommendation"]


@pytest.mark.slow
def test_choosing_a_postponed_cure_searches_and_takes_it(spent):
    after = choose(TWO_REFUSALS, refusals(TWO_REFUSALS)["Few",].id, "cure")
    assert {own.name for own in assess(after).assessment.blueprint.obstacles} == {"Many"}
    assert refusals(after)["Few",].is_made


@pytest.mark.slow
def test_the_page_searches_on_request(spent):
    at = opened("en", TWO_REFUSALS, "overview", answers=False)
    waiting = refusals(TWO_REFUSALS)["Few",].id
    assert "Search for a fix" in options_in(at, waiting).options[0]
    assert design_of(review(at, waiting, "cure")) == TWO_REFUSALS
    decide(at, waiting, "cure")
    assert refusals(design_of(at))["Few",].is_made


@pytest.mark.slow
def test_earlier_searches_do_not_change_the_document(spent):
    searched = assess(TWO_REFUSALS)
    for row in searched.assessment.rows:
        cure_for_row(searched.advice, row)
    assert report(searched) == report(assess(TWO_REFUSALS))


def with_causes(kinds, systems=0):
    """An existing cluster that lacks memory, with one further cause for each of some kinds."""
    causes = {
        "mail": "{name: Mail, product: exchange, deployment: standalone,"
        " wishes: {second_copy: hyper-v-replica}",
        "orders": "{name: Orders, product: sql-server, deployment: fci, instances: 2,"
        " guest_storage: {iscsi: no, vhd-set: no, shared-vhdx: no, smb3: no, s2d: no,"
        " virtual-fibre-channel: no}",
        "old": "{name: Old, product: other, guest_system: 2003",
        "ledger": "{name: Ledger, product: sql-server, tolerated: {outage: 2 min}",
        "till": "{name: Till, product: other, stateful: yes, cluster_aware: no,"
        " tolerated: {outage: 1 min}",
        "files": "{name: Files, product: file-server, tolerated: {outage: 5 min}",
    }
    lines = (
        f"- {causes[kind]}, site: Main, memory: 32, processors: 2, disk_gb: 100}}" for kind in kinds
    )
    site = SITE.replace("host_count: 3,", "host_count: 3, standing: yes, host_memory: 48,")
    return with_small_systems(parse(site + "\n".join(lines)).design, systems)


ALL_KINDS = ("mail", "orders", "old", "ledger", "till", "files")


@pytest.mark.slow
def test_thirty_systems_with_six_causes_get_a_whole_plan():
    design = with_causes(ALL_KINDS, systems=30)
    advice = assess(design).advice
    assert len(plan_of(advice).decisions) >= 6
    assert not plan_of(advice).is_partial
    assert not problems_of(plan_of(advice).after)


@pytest.mark.slow
def test_a_shortage_is_mended_although_the_budget_is_spent(spent):
    plan = plan_of(assess(with_causes(ALL_KINDS)).advice)
    _, shortage = plan.steps
    assert {point.question for point in shortage.best_fix.changed_answers} == {"host_memory"}
    assert plan.is_partial


@pytest.mark.slow
@pytest.mark.parametrize("declines", [False, True])
def test_a_program_finishes_a_partial_plan(spent, declines):
    design = with_causes(("mail", "old", "ledger", "till"))
    for _ in range(10):
        if (plan := assess(design).to_dict()["plan"]) is None:
            break
        # A change that needs a declined one has no choice, but can be declined too.
        first = next(change for change in plan["changes"] if declines or change["choice"])
        design = choose(design, first["decision"], "accept" if declines else first["choice"])
    assert plan is None
    assert bool(problems_of(assess(design).advice)) == declines


@pytest.mark.slow
def test_apply_all_brings_the_next_fixes(spent):
    at = opened("en", TWO_REFUSALS, "overview", answers=False)
    for left in ({"Few"}, set()):
        decide(at, plan_of(at.session_state["advice"]).steps[0].id)
        assert {own.name for own in assess(design_of(at)).assessment.blueprint.obstacles} == left


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_only_summary_folds_the_postponed_causes(spent, language):
    result = assess(with_causes(ALL_KINDS))
    postponed = [own for own in numbered_decisions(result.advice) if own.decision.is_postponed]
    folded = [
        own for own in postponed if set(own.decision.workloads).isdisjoint({"Mail", "Orders"})
    ]
    assert 1 < len(folded) < len(postponed)
    changes = {own["decision"]: own for own in result.to_dict(language)["plan"]["changes"]}
    assert all(changes[own.id]["problem"] and not changes[own.id]["choice"] for own in postponed)
    text = report(result, language)
    (summary_chapter,) = (table for table in tables(text) if table[0][0] == "No.")
    numbers = [row[0] for row in summary_chapter[1:]]
    assert f"{folded[0].number}–{folded[-1].number}" in numbers
    assert len(numbers) == len(numbered_decisions(result.advice)) - len(folded) + 1
    in_detail = re.findall(r"^#### No\. (\d+)", text, re.MULTILINE)
    assert {str(own.number) for own in folded} <= set(in_detail)
    told = " ".join(row[-3] for row in summary_chapter)
    assert "Mail" in told
    assert "Orders" in told


@pytest.mark.slow
def test_a_postponed_cause_is_searched_as_it_remains_after_the_plan(spent):
    design = with_causes(("old", "mail", "till"))
    (till,) = (
        own
        for own in numbered_decisions(assess(design).advice)
        if own.decision.is_postponed and own.decision.workloads == ("Till",)
    )
    after = assess(choose(design, till.id, "concede"))
    # Today its VM finds no room at all, so no target could be named without the memory.
    assert {row.status for row in after.assessment.rows if row.workload == "Till"} == {"met"}


@pytest.mark.slow
def test_beyond_the_budget_a_requirement_has_the_step_of_the_plan_as_its_cure(spent):
    result = assess(with_causes(("old", "ledger"))).to_dict()
    cures = {row["workload"]: row["cure"] for row in result["requirements"] if row["cure"]}
    assert [change["question"] for change in cures["Old"]["changes"]] == ["guest_system"]


@pytest.mark.slow
def test_twenty_distinct_workloads_take_a_few_hundred_advices():
    advice = assess(distinct(20)).advice
    # The budget allows at most 13 searches, and most take about 20 results.
    assert advices_for(lambda: plan_of(advice)) <= 260
    assert plan_of(advice).is_partial
    assert plan_of(advice).steps
