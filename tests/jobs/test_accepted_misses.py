"""An accepted miss stays accepted while it is no worse, and otherwise gets a new row."""

from dataclasses import replace

import jsonschema
import pytest
import yaml

from documents.schemas.design_schema import design_schema
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions.log.keeping import advice_with_own_words
from knowledge.customer_decisions.log.replies import (
    listed_decisions,
    numbered_decisions,
    unmatched_replies,
)
from knowledge.fixes.model import Refused
from knowledge.plan import earlier_ids
from knowledge.plan.planning import plan_of, plan_with_accepted_misses
from knowledge.search.comparison.names import Names
from knowledge.search.comparison.signing import signed
from knowledge.text.plan.minutes import design_with_plan, words_with_remark
from screens.session.design_edits import Place, with_site_or_workload_renamed
from screens.session.renamed_replies import own_words_after_renaming
from tests.support.jobs.plans import HEALTH_CHECK, faulty, reopened
from tests.support.paths import ROOT

REMARK = "Renewed in March."
OLD_RELEASE = """
schema: 1
as_of: 2027-01-03
sites:
- {name: Works, standing: yes, host_release: 2025, host_count: 2, host_cores: 16,
   host_installed_memory: 256, volume_gb: 6000, shared_storage: {fc-san: yes},
   daily_change_percent: 2}
- {name: Yard, role: dr, standing: yes, host_release: 2019, host_count: 1, host_cores: 16,
   host_installed_memory: 32, volume_gb: 6000}
links:
- {between: [Works, Yard], replica_mbps: 200}
workloads:
- {name: Logon, site: Works, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 60,
   instances: 1}
- {name: Stock, site: Works, product: other, processors: 4, memory: 40, disk_gb: 300,
   disaster: {outage: 8 h, loss: 1 h}}
"""
"""Yard is too small for Stock, which hides that its release is too old for any replica."""
ONE_SITE = """
schema: 1
as_of: 2027-01-03
sites:
- {name: Works, standing: yes, host_release: 2025, host_count: 2, host_cores: 16,
   host_installed_memory: 128, volume_gb: 6000, shared_storage: {fc-san: yes}}
workloads:
- {name: Logon, site: Works, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 60}
- {name: Stock, site: Works, product: other, processors: 4, memory: 8, disk_gb: 300}
"""
SHORT = ONE_SITE.replace("memory: 8,", "memory: 60, instances: 3,")
HURRIED = ONE_SITE.replace("disk_gb: 300", "disk_gb: 300, tolerated: {outage: 90 s}")
SMALL = "- {name: Wiki, site: Works, product: other, processors: 1, memory: 2, disk_gb: 10%s}\n"


@pytest.fixture(autouse=True)
def _no_search_for_ids(monkeypatch):
    monkeypatch.setattr(earlier_ids, "first_match", lambda *_: pytest.fail("an id was searched"))


def accepting(design, place):
    """The design in which a decision of the plan is accepted with a remark, and its id."""
    key = plan_of(assess(design).advice).decisions[place].id
    design = choose(design, key, "accept")
    reply = replace(design.own_words.replies[key], remark=REMARK)
    return replace(design, own_words=design.own_words.with_reply(key, reply)), key


def edited(design, text):
    """The decisions of a design, with the answers of another."""
    return replace(parse(text).design, own_words=design.own_words)


def decision(advice, key):
    """The row that was logged under an id."""
    return next(row for row in listed_decisions(advice) if row.is_made and row.entry.id == key)


def state_of(design, key):
    result = reopened(design)
    numbered = decision(result.advice, key)
    assert result.status != "met"
    assert numbered.reply.remark == REMARK
    assert not unmatched_replies(result.advice)
    accepted = plan_with_accepted_misses(result.advice).accepted
    assert numbered.is_kept == (key in {fault.id for fault in accepted})
    if numbered.is_kept:
        return "accepted"
    later = listed_decisions(result.advice)[numbered.superseded_by - 1]
    assert later.number > numbered.number
    assert (later.is_reopened, later.reply.remark) == (True, "")
    return "reopened"


@pytest.mark.slow
def test_a_miss_stays_accepted_when_the_fault_that_hid_it_is_fixed():
    design, key = accepting(parse(OLD_RELEASE).design, 1)
    assert state_of(design, key) == "accepted"
    fixed = design_with_plan(assess(design).advice)
    assert state_of(fixed, key) == "accepted"
    advice = reopened(fixed).advice
    assert plan_of(advice) is None
    (fault,) = plan_with_accepted_misses(advice).accepted
    assert {row.reason for row in fault.rows} == {"replica-on-an-older-release"}
    assert [point.question for point in fault.best_fix.changed_answers] == ["host_release"]
    assert state_of(signed(advice, "1.0", advice.as_of), key) == "accepted"
    assert reopened(choose(fixed, key, "cure")).status == "met"


@pytest.mark.slow
def test_a_hidden_miss_keeps_its_fix_when_the_fault_that_hides_it_is_accepted_too():
    design, hidden = accepting(parse(OLD_RELEASE).design, 1)
    design, first = accepting(design, 0)
    assert [state_of(design, key) for key in (first, hidden)] == ["accepted", "accepted"]
    fix = decision(assess(design).advice, hidden).decision.best_fix
    assert [point.question for point in fix.changed_answers] == ["host_release"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "old", "new", "expected"),
    [
        (SHORT, "memory: 60", "memory: 62", "reopened"),
        (SHORT, "memory: 60", "memory: 58", "accepted"),
        (SHORT, "installed_memory: 128", "installed_memory: 144", "accepted"),
        (SHORT, "disk_gb: 300", "disk_gb: 400", "accepted"),
        (SHORT, "memory: 60, instances: 3", "memory: 44, instances: 4", "reopened"),
        (HURRIED, "90 s", "30 s", "reopened"),
        (HURRIED, "90 s", "100 s", "accepted"),
        (HURRIED, "workloads:\n", "workloads:\n" + SMALL % "", "accepted"),
        (
            HURRIED,
            "workloads:\n",
            "workloads:\n" + SMALL % ", tolerated: {outage: 90 s}",
            "reopened",
        ),
        (OLD_RELEASE, "instances: 1", "instances: 2", "reopened"),
    ],
    ids=range(10),
)
def test_an_edit_reopens_only_what_it_makes_worse(text, old, new, expected):
    design, key = accepting(parse(text).design, -1)
    design = edited(design, text.replace(old, new))
    assert state_of(design, key) == expected
    again = reopened(choose(design, key, "accept")).advice
    assert not any(row.is_reopened for row in listed_decisions(again))
    assert decision(again, key).is_kept
    assert REMARK in [row.reply.remark for row in listed_decisions(again)]


@pytest.mark.slow
@pytest.mark.parametrize(("names", "expected"), [("a", "accepted"), ("ac", "reopened")])
def test_a_listed_vm_may_leave_but_not_be_replaced(names, expected):
    def listing(letters):
        table = "".join(f"\\n{name},4,8,300" for name in letters)
        machines = f'machines: "name,processors,memory_gb,disk_gb{table}"'
        return HURRIED.replace("processors: 4, memory: 8, disk_gb: 300", machines)

    design, key = accepting(parse(listing("ab")).design, 0)
    assert state_of(edited(design, listing(names)), key) == expected


@pytest.mark.slow
def test_a_partner_that_another_fix_adds_is_no_further_vm():
    """The last steps make a guest cluster of ERP DB, whose copy the slow link delays."""
    design = faulty("factory")
    links = [fault.rows[0].link for fault in plan_of(assess(design).advice).decisions]
    design, key = accepting(design, links.index("Depot - Plant"))
    assert state_of(design_with_plan(assess(design).advice), key) == "accepted"


@pytest.mark.slow
def test_accepting_a_reopened_miss_again_renews_the_plan_of_the_page():
    design, key = accepting(parse(SHORT).design, 0)
    worse = edited(design, SHORT.replace("memory: 60", "memory: 62"))
    advice = assess(worse).advice
    assert plan_of(advice)
    assert not plan_of(advice_with_own_words(advice, choose(worse, key, "accept").own_words))


@pytest.mark.slow
def test_another_cause_for_the_same_requirement_is_not_accepted():
    roomy = OLD_RELEASE.replace("installed_memory: 32", "installed_memory: 128")
    design, key = accepting(parse(roomy).design, 0)
    other = roomy.replace("2019", "2025").replace("outage: 8 h", "outage: 5 min")
    assert state_of(edited(design, other), key) == "reopened"


@pytest.mark.slow
def test_a_refusal_stays_accepted_until_a_further_system_is_refused():
    mail = (
        "- {name: %s, site: Works, product: exchange, processors: 4, memory: 16, disk_gb: 200,"
        " instances: 1, survive: {site: yes}, wishes: {second_copy: hyper-v-replica}}\n"
    )
    text = OLD_RELEASE.replace("2019", "2025") + mail % "Mail"
    design = parse(text).design
    faults = plan_of(assess(design).advice).decisions
    design, key = accepting(design, [type(fault) for fault in faults].index(Refused))
    assert state_of(design_with_plan(assess(design).advice), key) == "accepted"
    assert state_of(edited(design, text + mail % "Archive"), key) == "reopened"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("entity", "old"), [("site", "Colo"), ("site", "Depot"), ("workload", "Files")]
)
def test_accepted_misses_follow_a_new_name(entity, old):
    design, memory = accepting(faulty(HEALTH_CHECK), 1)
    design, link = accepting(design, 1)
    renamed = with_site_or_workload_renamed(design, Place(entity, (old,)), "Zeta")
    words = own_words_after_renaming(assess(design).advice, renamed, Names(design, renamed), "en")
    renamed = replace(renamed, own_words=words)
    assert [state_of(renamed, key) for key in (memory, link)] == ["accepted", "accepted"]


@pytest.mark.slow
def test_a_miss_that_is_accepted_in_place_of_its_fix_holds_too():
    design = parse(SHORT).design
    key = plan_of(assess(design).advice).steps[0].id
    design = choose(choose(design, key, "cure"), key, "accept")
    milder = edited(design, SHORT.replace("memory: 60", "memory: 58"))
    assert decision(reopened(milder).advice, key).is_kept


def test_a_remark_follows_an_open_miss_and_accepts_nothing():
    design = parse(SHORT).design
    first = numbered_decisions(advice := assess(design).advice)[0]
    design = replace(design, own_words=words_with_remark(advice, first, REMARK))
    worse = edited(design, SHORT.replace("memory: 60", "memory: 62"))
    first = numbered_decisions(reopened(worse).advice)[0]
    assert (first.reply.remark, first.is_made, first.is_reopened) == (REMARK, False, False)


@pytest.mark.slow
def test_a_reply_is_saved_whole_and_a_wrong_figure_is_reported():
    design, _ = accepting(parse(SHORT).design, 0)
    text = write(design)
    assert parse(text).design == design
    jsonschema.validate(yaml.load(text, yaml.BaseLoader), design_schema())
    assert [one.code for one in parse(text.replace("vms: 3", "vms: some")).problems] == ["word"]


@pytest.mark.slow
def test_a_reply_of_1_9_accepts_only_its_own_rows(monkeypatch):
    monkeypatch.undo()
    text = (ROOT / "tests/released/1.9/depot.accepted.yaml").read_text(encoding="utf-8")
    advice = assess(parse(text.replace("replica_mbps: 10", "replica_mbps: 11")).design).advice
    ended = (row for row in listed_decisions(advice) if row.is_made and not row.is_kept)
    assert [row.entry.id for row in ended] == ["missed-f142bb65"]
