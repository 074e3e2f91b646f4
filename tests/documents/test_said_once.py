"""The rationale tells a finding once, lists purchases as things, and does not contradict itself."""

import re
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from diagrams.views import cached_diagram_of_advice
from facts.design_file import parse
from facts.question_bank import by_id
from hyperv_ha_advisor import assess, choose, report
from knowledge.estate.assessment.ordering import upgrades
from knowledge.plan.diagnosis import CauseEvidence
from knowledge.text.catalogue import wording_catalogue
from knowledge.text.plan.problems import problem_sentences
from knowledge.text.plan.rows import finding_rows
from tests.support.designs.existing_office import ONE_SWITCH, office
from tests.support.jobs.plans import HEALTH_CHECK, after_plan, faulty
from tests.support.outputs.diagram_checks import words
from tests.support.outputs.rationale import chapter, explanations, findings, rows

HERE = Path(__file__).parent


def design(name, *replacements):
    if name == HEALTH_CHECK:
        return faulty(name, *replacements)
    text = (HERE / "reading_designs" / f"{name}.yaml").read_text("utf-8")
    for old, new in replacements:
        assert old in text
        text = text.replace(old, new)
    return parse(text).design


@cache
def assessed(name):
    return assess(design(name))


@cache
def rationale(name, language="en"):
    return report(assessed(name), language)


def to_buy(text):
    return text.partition("### To buy")[2].partition("\n###")[0].lower()


@pytest.mark.slow
class TestHealthCheck:
    @pytest.mark.release
    def test_the_lack_of_memory_stands_in_summary_in_its_entry_and_in_the_figures(self):
        text = rationale(HEALTH_CHECK)
        assert "224 GB" in chapter(text, "1. Summary")
        assert "224 GB" in chapter(text, "Capacity")
        assert "224 GB" in explanations(text)[1].text
        assert text.count("224 GB") == 3
        assert "Other requirements that are missed" not in text
        assert not re.search("lack of memory|enough memory|memory is not enough", text)

    def test_the_risks_repeat_no_row_or_open_decision(self):
        section = chapter(rationale(HEALTH_CHECK), "Risks that remain")
        assert [row["Risk"] for row in rows(section, "Risk")] == [
            "The storage system at Depot is a single point of failure",
            "A database in a replicated VM can lose its latest changes",
        ]
        assert "in addition to the findings in section 2.2" in section

    @pytest.mark.release
    def test_a_risk_is_still_told_once_its_decision_is_made(self):
        decisions = assessed(HEALTH_CHECK).to_dict()["customer_decisions"]
        (hosts,) = (entry for entry in decisions if entry["number"] == 6)
        kept = choose(design(HEALTH_CHECK), hosts["id"], hosts["choices"][0]["id"])
        text = report(assess(kept))
        (row,) = (row for row in findings(text) if row["No."] == "6")
        assert row["Our recommendation"].startswith("Accept this risk")
        assert row["Decision"] == "Agreed"
        assert re.match("Chosen: use one host.*stops everything", explanations(text)[6].options[0])

    def test_to_buy_lists_things(self):
        text = to_buy(rationale(HEALTH_CHECK))
        assert "memory for 3 hosts at depot and 1 host at colo (to 192 gb each)" in text
        assert "2 network ports for each of 3 hosts at depot" in text
        assert "wan link from depot to colo (100 mbps)" in text
        assert not re.search("upgrade|drive makers", text)

    def test_more_hosts_come_with_the_vm_that_asks_for_them(self):
        options = explanations(rationale(HEALTH_CHECK))[1].options
        (hosts,) = (option for option in options if "from 3 to 6" in option)
        assert "because a VM of 64 GB" in hosts

    def test_equal_conditions_share_a_row(self):
        table = findings(rationale(HEALTH_CHECK))
        (row,) = (row for row in table if row["Decision"] == "To confirm")
        assert row["No."] == "7, 8"
        assert "Depot and Colo" in row["Issue"]

    @pytest.mark.parametrize(
        ("language", "unwanted"),
        [
            ("en", "no target(?! is set)|Drawback|wmlcloud"),
            ("ja", "目標なし|留意点|wmlcloud|全体から"),
        ],
    )
    def test_no_answer_stands_for_a_sentence(self, language, unwanted):
        assert not re.search(unwanted, rationale(HEALTH_CHECK, language))

    def test_the_diagram_names_the_fault_and_the_controller_at_the_recovery_site(self):
        diagram = cached_diagram_of_advice(assessed(HEALTH_CHECK).advice, "en")
        notes = " ".join(words(diagram.canvas(), "note"))
        assert "network ports" in notes
        assert "support status" not in notes
        assert notes.count("Existing domain controller") == 1


def test_whatever_can_be_ordered_as_an_upgrade_is_named_as_a_thing():
    listed = {*upgrades._IN_EACH_HOST, *upgrades._CAPACITIES, *upgrades._ORDERED_AS}
    for entity in ("site", "link"):
        listed |= {key for key, question in by_id(entity).items() if question.change == "purchase"}
    keys = [f"{key}." for key in wording_catalogue()]
    unnamed = {
        question
        for question in listed - {*upgrades._ARRANGED}
        if not any(
            key.startswith((f"order.upgrade.{question}.", f"order.thing.{question}."))
            for key in keys
        )
    }
    assert not unnamed


@pytest.mark.slow
def test_a_second_switch_is_one_switch():
    assert "beyond the requirements: 1 switch" in to_buy(report(assess(office(ONE_SWITCH))))


@pytest.mark.release
def test_a_file_server_that_is_replaced_is_not_also_kept():
    text = to_buy(rationale("single-file-server"))
    assert "beyond the requirements: a storage system with smb 3" in text
    assert "existing" not in text
    after = chapter(report(after_plan(design("single-file-server"))), "Order list")
    (kept,) = re.findall(r"The existing [^.]* in use", after)
    assert ("servers" in kept, "storage" in kept) == (True, False)


@pytest.mark.slow
def test_to_buy_calls_immutable_what_the_order_does():
    text = rationale("long-retention")
    assert "immutable" in chapter(text, "Order list")
    assert "of backup repository (immutable)" in to_buy(text)
    assert "off-site backup (immutable)" not in to_buy(text)


@pytest.mark.slow
@pytest.mark.parametrize(("days", "has_yearly"), [(90, False), (365, False), (730, True)])
def test_the_order_leads_with_the_required_retention(days, has_yearly):
    text = report(assess(design("long-retention", ("90 d", f"{days} d"))))
    section = chapter(text, "Order list")
    assert re.findall(r"kept (\d+) d\b", section) == [str(days)]
    assert ("yearly" in section) == has_yearly


@pytest.mark.slow
def test_the_opening_quotes_no_planned_answer():
    opening = chapter(rationale("planned-upgrade"), "1. Summary").strip().partition("\n")[0]
    assert "planned" in opening
    assert "Guest OS" not in opening


@pytest.mark.release
@pytest.mark.parametrize(("language", "word"), [("en", "standalone"), ("ja", "スタンドアロン")])
def test_a_full_row_keeps_its_change_and_its_side_effect(language, word):
    lines = rationale("side-effect", language).splitlines()
    row = next(line for line in lines if line.startswith("| 1 |"))
    assert [part for part in (word, "Data Guard", "AD") if part not in row] == []


@pytest.mark.release
def test_a_refusal_keeps_its_reason_and_source():
    row, *_ = findings(rationale("refused-replica"))
    assert re.search(r"snapshots of Exchange VMs \[1\]\..*earlier state", row["Issue"])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "failure"), [("en", "When a host fails"), ("ja", "ホスト障害時")]
)
def test_a_row_names_its_failure_once(language, failure):
    (row,) = finding_rows(assessed("slow-recovery").advice, language)
    ((blueprint, missed),) = row.finding.problem.symptoms
    apart = tuple(CauseEvidence(blueprint, [miss]) for miss in missed)
    problem = replace(row.finding.problem, symptoms=apart, influences=(None, None))
    text = " ".join(sentence.text for sentence in problem_sentences(problem, language))
    assert (text.count("RTO"), text.count(failure)) == (2, 1)


@pytest.mark.release
def test_we_have_no_opinion_on_a_denied_fact():
    decisions = assessed(HEALTH_CHECK).to_dict()["customer_decisions"]
    networks = next(entry for entry in decisions if entry["id"].startswith("unstated-networks"))
    text = report(assess(choose(design(HEALTH_CHECK), networks["id"], "deny")))
    (row,) = (row for row in findings(text) if row["No."] == str(networks["number"]))
    assert row["Decision"] == (
        "Does not hold. Not all of them are redundant. "
        "The results assume a single adapter for iSCSI."
    )


@pytest.mark.release
def test_a_proposal_does_not_contradict_itself():
    text = rationale("freight")
    assert "The figures include" not in text  # the WAN link has no growth
    assert "a pool of only three hosts then stops" in chapter(text, "Cluster and storage")
    assert "Each host at Leeds is cabled to both switches" in text
    assert not re.search(r"and more \(|in use on each|In this design, the guest OS", text)


@pytest.mark.release
def test_a_target_that_does_not_apply_is_explained():
    assert "DHCP のリース情報は、区分の RPO の対象に含めない。" in rationale("food-maker", "ja")
