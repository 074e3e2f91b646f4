"""The one table of findings in the summary, and the section that explains each number."""

from dataclasses import replace
from functools import cache

import pytest

from documents.chapters.summary import plan
from documents.report import report
from documents.writing.context import Context
from facts.design_file import parse, write
from facts.sections.decision_log import DecisionOutcome
from hyperv_ha_advisor import assess, choose, load
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.estate.assessment.answered_conditions import condition_topic
from knowledge.estate.assessment.condition_kinds import ConditionKind
from knowledge.search.proposals.variants import stated_design
from knowledge.tables.choices import trades_by_topic
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from knowledge.text.plan.findings_table import FindingsTable
from tests.support.paths import ROOT

DEPOT = "examples/health-check-2022.yaml"
OLD_HOSTS = "examples/guest-cluster-wish-2008r2.yaml"
EXCHANGE = "tests/documents/plan_designs/exchange-replica.yaml"
TWO_LAYERS = "tests/documents/plan_designs/two-layers.yaml"
FORCED_QUORUM = """schema: 1
as_of: 2027-01-04
sites:
  - {name: Leeds, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
  - {name: York, role: dr, host_release: 2025, host_count: 1}
links:
  - {between: [Leeds, York]}
workloads:
  - name: Bookings
    site: Leeds
    product: sql-server
    deployment: ag
    instances: 2
    disaster: {rto: 2 min, rpo: 10 min}
    second_copy: {site: York}
"""
ONE_SITE = """schema: 1
as_of: 2027-01-04
sites:
  - {name: Leeds, host_release: 2025%s}
workloads:
  - {name: Files, site: Leeds, product: other, memory: 8}
"""


@cache
def advice_of(source, *steps):
    """Each step is the number or the topic of a decision, and the choice that is made."""
    if steps:
        *earlier, (which, choice) = steps
        advice = advice_of(source, *earlier)
        rows = numbered_decisions(advice)
        key = next(row.id for row in rows if which in (row.number, row.decision.topic))
        return assess(choose(stated_design(advice), key, choice)).advice
    return assess(parse(source).design if "\n" in source else load(ROOT / source)).advice


def rows_of(advice, language="en"):
    blocks = "\n".join(plan.findings_in_summary(Context(advice, language)))
    lines = [line[2:-2].split(" | ") for line in blocks.split("\n") if line.startswith("| ")]
    return {number: cells[-3:] for number, *cells in lines[2:]}


def details_of(advice, language="en"):
    (section,) = plan.SECTIONS
    return "\n".join(section.write(Context(advice, language)))


def under(advice, number):
    return details_of(advice).split(f"No. {number}: ")[1].split("\n#")[0]


@pytest.mark.slow
def test_an_open_health_check_has_every_number_in_one_table():
    rows = rows_of(advice_of(DEPOT))
    assert [*rows] == ["1", "2", "3", "4", "5", "6", "7, 8"]
    assert rows["1"] == [
        "When a host fails, Depot has 224 GB of memory and needs 272 GB.",
        "Increase the memory of each of the 3 hosts from 128 to 192 GB.",
        "Open",
    ]
    assert rows["3"][1] == "Upgrade the link to 100 Mbps."
    assert rows["4"][1] == "Add 2 ports to each of the 3 hosts."
    assert rows["6"][1] == "Accept this risk, as one host costs least."
    assert rows["7, 8"][1:] == ["Confirm that they are.", "To confirm"]


def test_each_number_is_explained_with_its_figures_and_options():
    advice = advice_of(DEPOT)
    assert "the VMs need 272 GB and the remaining hosts offer 224 GB" in under(advice, 1)
    assert "344 GB are then available, and the VMs restart within 6 min." in under(advice, 1)
    assert "To buy: 3 servers and 216 core licences" in under(advice, 1)
    assert "ERP App and Warehouse would no longer fail over to Colo." in under(advice, 2)
    assert "156 GB a day. Assuming 8 busy hours and adding a margin of 30 %" in under(advice, 3)
    assert "so the RPO of 1 h is not met" in under(advice, 3)
    assert "2 for the VMs and management" in under(advice, 4)
    assert "a storage system of 9 TB" in under(advice, 6)
    assert "No. 7 and 8: Network adapters at Depot and Colo" in details_of(advice)


def test_japanese_says_the_same():
    advice = advice_of(DEPOT)
    rows = rows_of(advice, "ja")
    assert rows["1"][1:] == ["ホスト 3 台のメモリを 128 GB から 192 GB に増設する。", "未決"]
    assert rows["7、8"][2] == "要確認"
    assert "- **推奨: 回線を 100 Mbps に増速する。**" in details_of(advice, "ja")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("step", "english", "japanese"),
    [
        ((1, "cure"), "Agreed, not yet done", "決定 (未実施)"),
        ((1, "cure-2"), "**Instead:** Increase the number of hosts from 3 to 6.", "**別案を採用**"),
        ((3, "accept"), "**Declined.** The requirement stays unmet.", "**見送り (リスクを受容)**"),
        ((6, "one-host"), "Agreed", "決定"),
        ((7, "confirm"), "Confirmed", "確認済み"),
        ((8, "deny"), "**Does not hold.**", "**不成立**"),
    ],
)
def test_a_decision_changes_its_state_and_not_our_recommendation(step, english, japanese):
    before, advice, number = rows_of(advice_of(DEPOT)), advice_of(DEPOT, step), str(step[0])
    rows = rows_of(advice)
    assert rows[number][1] == before.get(number, before["7, 8"])[1]
    assert rows[number][2].startswith(english)
    assert rows_of(advice, "ja")[number][2].startswith(japanese)
    assert rows["2"][2] == "**Open**"


def test_a_decided_fix_keeps_its_alternatives_and_a_declined_one_our_advice():
    agreed = under(advice_of(DEPOT, (1, "cure")), 1)
    assert "Not chosen: increase the number of hosts from 3 to 6." in agreed
    declined = under(advice_of(DEPOT, (3, "accept")), 3)
    assert "Not chosen, although we recommend it: upgrade the link to 100 Mbps." in declined


@pytest.mark.slow
def test_the_reason_of_a_missed_target_is_told():
    assert "An operator has to force quorum" in under(advice_of(FORCED_QUORUM), 1)
    assert "クォーラムを強制" in details_of(advice_of(FORCED_QUORUM), "ja")


@pytest.mark.slow
def test_an_unknown_requirement_is_told_under_the_missing_answer():
    assert "The release of the product is not specified." in under(advice_of(EXCHANGE), 2)


@pytest.mark.slow
def test_a_refusal_keeps_its_reason_and_source_in_its_row():
    assert "snapshots of Exchange VMs \\[1\\]." in rows_of(advice_of(EXCHANGE))["1"][0]
    issue = rows_of(advice_of(OLD_HOSTS))["1"][0]
    assert "can share disks only over iSCSI" in issue
    assert "\\[1\\]" in issue


@pytest.mark.slow
def test_a_guest_cluster_has_both_views_whatever_is_decided():
    for steps in ((), (("combined-clustering", "two-layers"),)):
        issue, recommendation, decision = rows_of(advice_of(TWO_LAYERS, *steps))["1"]
        assert "harder to operate \\[1\\], and no recovery target needs them." in issue
        assert "Microsoft recommends the combination \\[2\\]; we put simpler" in issue
        assert recommendation == "Run Accounts on the host cluster alone."
    assert decision.startswith("**Declined.** The guest cluster stays, with")
    assert "both may react to one failure" in under(advice_of(TWO_LAYERS, *steps), 1)


@pytest.mark.slow
def test_an_option_that_the_facts_rule_out_is_left_out():
    option = "use an existing off-site backup"
    assert option in details_of(advice_of(ONE_SITE % ""))
    assert option not in details_of(advice_of(ONE_SITE % ", offsite: {backup: no}"))


@pytest.mark.slow
def test_a_name_full_of_markup_stays_text():
    advice = advice_of(FORCED_QUORUM.replace("Bookings", '"**B** <i>{x}"'))
    for language in LANGUAGES:
        text = details_of(advice, language) + str(rows_of(advice, language))
        assert "**B**" not in text
        assert "<i>" not in text


@pytest.mark.slow
def test_a_signed_version_marks_what_was_raised_since():
    design = approved(advice_of(ONE_SITE % ""), "1.0", "2027-01-04")
    (signature,) = design.signed
    earlier = replace(signature, decided=(("format", "1"), ("basic-group-00000000", "open")))
    advice = assess(parse(write(replace(design, signed=(earlier,)))).design).advice
    rows = rows_of(advice)
    assert "raised since the approval" in rows["1"][2]


@pytest.mark.slow
def test_no_cell_is_cut_and_no_other_table_of_decisions_is_left():
    text = report(advice_of(DEPOT), "en")
    assert text.count("| Our recommendation |") == 1
    for gone in ("has the rest", "Decisions before ordering", "Options for each change"):
        assert gone not in text


def test_the_slides_get_the_same_cells_as_plain_text():
    table = FindingsTable(advice_of(DEPOT), "en")
    assert table.plain_cells(table.rows[0])[1:] == rows_of(advice_of(DEPOT))["1"]


@pytest.mark.slow
def test_every_topic_and_standing_has_its_words():
    keys = {
        f"findings.standing.{standing}"
        for standing in (*DecisionOutcome, "open", "planned", "done", "answered")
    }
    keys |= {f"issues.{topic}.issue" for topic in trades_by_topic()}
    keys |= {
        f"issues.{condition_topic(each)}.clause" for each in ConditionKind if each != "planned"
    }
    assert keys - wording_catalogue().keys() == {"issues.combined-clustering.issue"}
