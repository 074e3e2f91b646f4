"""Properties 15, 16 and 18, which `Meeting` checks at every step.

A decided row keeps its number and its words, every miss belongs to a row that is open or declined,
and agreed work can be marked as done and then leaves the order list.
"""

import random
from dataclasses import replace

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, load
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.finding_choices import find_choice
from knowledge.customer_decisions.log.replies import (
    listed_decisions,
    numbered_decisions,
    open_decisions,
)
from knowledge.customer_decisions.minutes.options import options_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.plan.planning import plan_of
from knowledge.search.changes import Point, design_with_changes
from knowledge.search.proposals.variants import stated_design
from knowledge.text.plan.minutes import outcome_of_choice, outcome_of_plan
from knowledge.text.plan.row_text import text_of_row
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.findings import words_of_row
from tests.support.jobs.meeting import Meeting, row_of, saved_and_opened
from tests.support.jobs.plans import HEALTH_CHECK, faulty
from tests.support.jobs.renaming import renamed_on_page
from tests.support.jobs.step_checks import answers_of
from tests.support.jobs.work import advices_for
from tests.support.paths import ROOT

DESIGNS = ROOT / "tests/support/designs/meetings"


def design(stem):
    return load(DESIGNS / f"{stem}.yaml")


def number_of(meeting, words):
    rows = finding_rows(meeting.advice, "en")
    return next(row.numbered.number for row in rows if words in row.change)


def numbers_and_topics(advice):
    return [(row.number, row.decision.topic) for row in numbered_decisions(advice)]


@pytest.mark.slow
def test_a_short_meeting_keeps_what_was_decided():
    meeting = Meeting(design("witness-and-memory"))
    meeting.decline(witness := number_of(meeting, "witness"))
    meeting.decide_at_random(random.Random(0), most=2)
    assert meeting.numbered(witness).is_kept
    assert len(meeting.decided) == 3


RUNNING = """
schema: 2
as_of: 2027-01-08
sites:
- {name: Main, standing: yes, host_release: 2025, host_count: 2, host_cores: 16,
   host_installed_memory: 256, volume_gb: 9000, shared_storage: {fc-san: yes},
   wishes: {witness: disk}, %s}
%s
workloads:
- {name: DC, site: Main, product: ad-domain-controller, instances: 2, memory: 4, processors: 2,
   disk_gb: 80}
- {name: Stock, site: Main, processors: 4, memory: 16, disk_gb: 300, %s}
"""
FAR = """\
- {name: Far, role: dr, standing: yes, host_release: 2025, host_count: 1, host_cores: 16,
   host_installed_memory: 128, volume_gb: 9000}
links: [{between: [Main, Far], replica_mbps: 100}]"""
NO_COPY, OTHER = "offsite: {backup: no, azure: no}", "product: other, "
REPLICA = "second_copy: {site: Far}, wishes: {second_copy: hyper-v-replica}"
DISASTER = OTHER + "disaster: {outage: 2 h, loss: 30 min}"
DAILY_COPY = (
    "backup: {hours: 24, kept_days: 30, restore_mb_s: 300},"
    " offsite: {backup: yes, restore_mb_s: 100}"
)
WORK = {
    "site": (NO_COPY, "", DISASTER, "cure"),
    "backup": ("machine_backup: none", "", OTHER + "restore: {loss: 1 d, outage: 1 d}", "cure"),
    "off-site": (NO_COPY, "", OTHER + "disaster: {outage: 7 d, loss: 2 d}", "cure"),
    "group": (
        "local_controller: outside",
        "",
        "product: sql-server, deployment: standalone, tolerated: {outage: 1 min}",
        "cure",
    ),
    "switch": ("switches: 1", "", OTHER + "tolerated: {outage: 1 h}", "two-paths"),
    "array": (NO_COPY, FAR, f"{DISASTER}, {REPLICA}", "two-hosts"),
}


@pytest.mark.slow
@pytest.mark.parametrize("kind", WORK)
def test_finished_work_leaves_the_order_and_keeps_its_result(kind):
    *parts, choice = WORK[kind]
    meeting = Meeting(parse(RUNNING % tuple(parts)).design)
    rows = open_decisions(meeting.advice)
    row = next(r for r in rows if choice in {one.id for one in options_of(meeting.advice, r)})
    meeting.choose(row.number, choice)
    agreed = meeting.advice
    assert assessment_of(agreed).order_items
    assert assessment_of(agreed).status.is_met
    meeting.finish_work()
    assert not assessment_of(meeting.advice).order_items
    assert assessment_of(meeting.advice).status.is_met
    was, now = (
        {one.kind for one in briefing_of(state).conditions} for state in (agreed, meeting.advice)
    )
    assert now < was
    asked = {(row.decision.topic, row.decision.sites) for row in open_decisions(agreed)}
    conditions = (row.decision for row in open_decisions(meeting.advice))
    on_networks = {(one.topic, one.sites) for one in conditions if one.topic == "unstated-networks"}
    assert on_networks <= asked, "nobody has to confirm what was built to our design"
    meeting.choose(row.number, "not-done")
    assert answers_of(meeting.advice.design) == answers_of(agreed.design)
    assert meeting.advice.design.links == agreed.design.links


@pytest.mark.slow
@pytest.mark.parametrize("is_typed", [False, True])
def test_replication_to_azure_leaves_the_order_once_it_is_set_up(is_typed):
    text = RUNNING % (DAILY_COPY, "", OTHER + "disaster: {outage: 4 h, loss: 1 h}")
    meeting = Meeting(parse(text).design)
    meeting.take(number_of(meeting, "Azure"))
    assert "azure-instance" in {item.kind for item in assessment_of(meeting.advice).order_items}
    if not is_typed:
        meeting.finish_work()
    design = parse(write(meeting.advice.design)).design
    if is_typed:  # the planned values are written as today's
        design = replace(design, sites=(replace(design.site("Main"), today={}),))
    assert not assess(design).assessment.order_items
    stock = design.workload("Stock")
    others = [workload for workload in design.workloads if workload is not stock]
    later = replace(stock, name="Later")
    grown = replace(stock, answers={**stock.answers, "instances": 3})
    for workloads, further_vms in (([stock, later], 1), ([grown], 2), ([grown, later], 3)):
        result = assess(replace(design, workloads=(*others, *workloads)))
        ordered = {item.kind: item.count for item in result.assessment.order_items}
        assert ordered["azure-instance"] == further_vms, "the work covered no VM that came later"


UNSIZED = """\
- {name: Far, role: dr, standing: yes, host_release: 2025}
links: [{between: [Main, Far], replica_mbps: 100}]"""
LACKING = {
    "servers": RUNNING % (NO_COPY, UNSIZED, f"{DISASTER}, {REPLICA}"),
    "storage": RUNNING.replace(" shared_storage: {fc-san: yes},", "")
    % (NO_COPY, "", OTHER + "tolerated: {outage: 1 h}"),
}


@pytest.mark.slow
@pytest.mark.parametrize("part", LACKING)
def test_what_a_denied_condition_orders_can_be_marked_as_done(part):
    meeting = Meeting(parse(LACKING[part]).design)
    rows = open_decisions(meeting.advice)
    number = next(row.number for row in rows if row.decision.topic == f"unstated-{part}")
    meeting.choose(number, "deny")
    order = assessment_of(meeting.advice).order_items
    assert order
    meeting.choose(number, "done")
    assert meeting.numbered(number).progress == "done"
    assert not assessment_of(meeting.advice).order_items
    assert assessment_of(meeting.advice).status.is_met
    meeting.choose(number, "not-done")
    assert assessment_of(meeting.advice).order_items == order


@pytest.mark.parametrize(
    ("system", "is_ordered"),
    [
        ("product: file-server, deployment: clustered, instances: 2", False),
        ("product: sql-server, deployment: ag, instances: 2, guest_witness: cloud", False),
        ("product: sql-server, deployment: standalone, planned: {deployment: ag}", True),
        (
            "product: sql-server, deployment: ag, instances: 2, planned: {guest_witness: cloud}",
            True,
        ),
    ],
)
@pytest.mark.slow
def test_a_guest_cluster_that_runs_has_its_witness_already(system, is_ordered):
    text = RUNNING % ("witness: {azure: yes}", "", f"{system}, guest_storage: {{shared-vhdx: yes}}")
    order = assess(parse(text).design).assessment.order_items
    assert any(item.kind == "witness" for item in order) == is_ordered


@pytest.mark.slow
@pytest.mark.parametrize("is_applied_at_once", [False, True])
def test_more_memory_does_not_reopen_a_declined_witness(is_applied_at_once):
    meeting = Meeting(design("witness-and-memory"))
    witness = number_of(meeting, "witness")
    meeting.decline(witness)
    if is_applied_at_once:
        meeting.apply_all()
    else:
        meeting.take(number_of(meeting, "GB"))
    assert meeting.numbered(witness).decision.is_accepted
    assert not plan_of(meeting.advice)


@pytest.mark.slow
def test_the_page_can_reuse_the_search_that_keeps_a_declined_row():
    meeting = Meeting(design("witness-and-memory"))
    meeting.decline(number_of(meeting, "witness"))
    before = meeting.advice
    memory = find_choice(before, meeting.numbered(number_of(meeting, "GB")).id, "cure")
    for after in (outcome_of_choice(before, *memory), outcome_of_plan(before)):
        assert advices_for(lambda: numbered_decisions(after)) == 0  # noqa: B023
        fresh = saved_and_opened(stated_design(after))
        assert [(row.problem, row.change) for row in finding_rows(after, "en")] == [
            (row.problem, row.change) for row in finding_rows(fresh, "en")
        ]


@pytest.mark.slow
def test_a_replica_that_would_crowd_out_the_others_waits_for_its_disk_space():
    meeting = Meeting(design("replica-and-disk"))
    replica, disk = 1, 2
    meeting.decline(disk)
    assert row_of(meeting.advice, meeting.numbered(replica).id).finding.only_with == (disk,)
    order = assess(stated_design(meeting.advice)).to_dict()["plan"]["order"]
    assert not [item for item in order if "Mbps" in item["description"]]


@pytest.mark.slow
def test_a_replica_that_only_lags_is_still_recommended_without_its_link():
    meeting = Meeting(design("replica-and-slow-link"))
    meeting.decline(number_of(meeting, "Mbps"))
    assert [step.id for step in plan_of(meeting.advice).steps] == [meeting.numbered(1).id]


@pytest.mark.slow
def test_an_edit_that_hits_a_further_system_supersedes_a_declined_row():
    meeting = Meeting(design("system-added-after-declining"))
    assert meeting.numbered(meeting.numbered(1).superseded_by).is_reopened


@pytest.mark.slow
def test_an_older_reply_gets_its_words_from_the_figures_of_today():
    advice = assess(design("memory-added-after-declining")).advice
    row = listed_decisions(advice)[0]
    assert row.is_kept
    assert "119 GB" in words_of_row(advice, row)[1]


@pytest.mark.slow
def test_declining_an_optional_witness_does_not_accept_a_required_one():
    plan = plan_of(assess(design("witness-declined-as-optional")).advice)
    assert plan.steps
    assert not plan.accepted


@pytest.mark.slow
def test_declined_advice_is_not_asked_again_as_an_optional_row():
    meeting = Meeting(design("guest-cluster"))
    before = numbers_and_topics(meeting.advice)
    meeting.decline(number_of(meeting, "File server"))
    assert "combined-clustering" not in dict(map(reversed, numbers_and_topics(meeting.advice)))
    assert numbers_and_topics(meeting.advice)[: len(before)] == before


@pytest.mark.slow
def test_a_declined_size_stays_when_a_smaller_one_would_now_do():
    meeting = Meeting(faulty(HEALTH_CHECK))
    link = number_of(meeting, "Mbps")
    meeting.decline(link)
    quieter = [(Point("site", ("Depot",), "daily_change_percent"), 1)]
    advice = saved_and_opened(design_with_changes(stated_design(meeting.advice), quieter))
    row = listed_decisions(advice)[link - 1]
    assert row.is_kept
    assert "100 Mbps" in text_of_row(advice, row, "en").change


@pytest.mark.slow
def test_a_memory_upgrade_keeps_its_hosts_when_another_row_adds_a_host():
    meeting = Meeting(faulty("faults-1"))
    witness, memory = (meeting.numbered(number_of(meeting, word)) for word in ("witness", "memory"))
    upgraded = choose(faulty("faults-1"), memory.id, "cure")
    advice = saved_and_opened(choose(upgraded, witness.id, "cure-2"))
    assert [cluster.hosts for cluster in blueprint_of(advice).clusters.values()] == [3]
    row = listed_decisions(advice)[memory.number - 1]
    assert "each of the 2 hosts" in text_of_row(advice, row, "en").change


@pytest.mark.slow
def test_numbers_survive_renaming_and_signing():
    meeting = Meeting(faulty(HEALTH_CHECK))
    meeting.decline(3)
    meeting.take(2)
    numbers = numbers_and_topics(meeting.advice)
    renamed = renamed_on_page(stated_design(meeting.advice), "locations", "Colo", "Annex")
    assert numbers_and_topics(saved_and_opened(renamed)) == numbers
    signed = approved(saved_and_opened(renamed), "1.0", meeting.advice.as_of)
    assert numbers_and_topics(saved_and_opened(signed)) == numbers


@pytest.mark.slow
def test_the_plan_keeps_the_order_of_the_work_whatever_the_numbers():
    fresh = assess(faulty(HEALTH_CHECK)).to_dict()
    work = [change["decision"] for change in fresh["plan"]["changes"]]
    text = write(faulty(HEALTH_CHECK)) + "log:\n"
    text += "".join(f"- {{id: {key}, number: {4 - place}}}\n" for place, key in enumerate(work))
    data = assess(parse(text).design).to_dict()
    assert [change["decision"] for change in data["plan"]["changes"]] == work
    assert [row["id"] for row in data["customer_decisions"]][: len(work)] == work[::-1]
    assert data["customer_decisions"][len(work)]["number"] == 5
    assert choose(parse(text).design, work[0], "cure").own_words.log[-1].number == 4


def test_a_number_that_an_older_file_gives_twice_or_leaves_out_is_not_used():
    rows = "shown:\n  a: {number: 2}\n  b: {number: 2}\n  c: {topic: memory}\n"
    loaded = parse((DESIGNS / "no-recovery-site.yaml").read_text(encoding="utf-8") + rows)
    assert [entry.id for entry in loaded.design.own_words.log] == ["a"]


@pytest.mark.slow
def test_a_dropped_target_keeps_its_words_when_a_backup_is_added_instead():
    meeting = Meeting(design("no-recovery-site"))
    before = words_of_row(meeting.advice, meeting.numbered(1))
    meeting.choose(1, "concede")
    meeting.take(next(n for n, topic in numbers_and_topics(meeting.advice) if topic == "site-loss"))
    assert words_of_row(meeting.advice, meeting.numbered(1)) == before
