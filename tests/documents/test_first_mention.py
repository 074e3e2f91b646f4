"""The first mention of a refusal names who, what and why, with a source; its fix works."""

import json
import re
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from diagrams.views import cached_diagram_of_advice
from documents.report import report
from documents.schemas.assessment_json import assessment_json
from facts.design import Design, Entity
from facts.design_file import load
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.asking.decisions import customer_decisions_for
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes import model as kinds
from knowledge.fixes.for_problem.refusals import root_cause_obstacles, search_fix
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.decisive import strongest_cited_record
from knowledge.reasoning.explain.obstacles import obstacles_to_design
from knowledge.search.changes import design_with_changes
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate.refusal_grounds import refusal_reason_sentences, refusal_sentence
from knowledge.text.estate.verdict import design_status_sentences, design_verdict_with_sources
from knowledge.text.plan.row_text import decisions_in_words
from tests.support.knowledge.scenario_files import dated_advice, scenarios

FOLDER = Path(__file__).parents[1] / "support" / "designs" / "refusals"
AS_OF = "2026-12-30"
PARTS = 16
FIRST_MENTIONS = {
    "guest-cluster-without-shared-storage": (
        ("DB cannot run as a guest cluster", "shared storage", "none is available"),
        ("DB はゲスト クラスターにできない", "共有", "使用できない"),
    ),
    "guest-cluster-on-fc-2008r2": (
        ("DB cannot run as a guest cluster", "Fibre Channel", "2008 R2"),
        ("DB はゲスト クラスターにできない", "ファイバー チャネル", "2008 R2"),
    ),
    "replica-for-exchange": (
        ("Mail cannot use Hyper-V Replica", "Exchange", "earlier state"),
        ("Mail では Hyper-V レプリカを使用できない", "Exchange"),
    ),
    "no-persistent-reservations": (
        ("The hosts at Main cannot form a cluster", "SCSI-3 persistent reservation"),
        ("Main ではホスト クラスターを構成できない", "SCSI-3"),
    ),
    "monitoring-without-trust": (
        ("Print cannot use", "same domain", "Workgroup"),
        ("Print では", "ドメイン", "ワークグループ"),
    ),
    "nlb-for-a-stateful-service": (
        ("Orders cannot use", "NLB", "stateful"),
        ("Orders では", "NLB"),
    ),
    "mscs-2003": (("Files cannot run as a guest cluster", "2003"), ("Files は", "2003")),
    "guest-network-without-teaming": (
        ("not followed", "single point of failure"),
        ("採用していない", "単一障害点"),
    ),
}


@cache
def advice_on(name):
    return recommended(load(FOLDER / f"{name}.yaml").design, AS_OF)


@pytest.mark.slow
@pytest.mark.parametrize("name", FIRST_MENTIONS)
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_verdict_says_what_is_refused_and_why(name, language):
    english, japanese = FIRST_MENTIONS[name]
    text = design_verdict_with_sources(assessment_of(advice_on(name)), language)
    words = (*english, "(source: ") if language == "en" else (*japanese, "(出典: ")
    assert [word for word in words if word not in text] == []


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_summary_and_the_summary_cite_the_source_of_the_first_mention(language):
    advice = advice_on("no-persistent-reservations")
    lead = FIRST_MENTIONS["no-persistent-reservations"][language == "ja"][0]
    summary_chapter = report(advice, language).partition("\n## 2")[0]
    (plan_row,) = (line for line in summary_chapter.splitlines() if lead.rstrip(".。") in line)
    assert plan_row.startswith("| 1 |")
    ground = briefing_of(advice).misses[0].rows[0].ground
    reason = refusal_reason_sentences(ground, language)[0].text.rstrip(".。")
    assert summary_chapter.count(reason) == plan_row.count(reason) == 1
    assert "\\[1\\]" in summary_chapter.partition(reason)[2].partition("|")[0]
    assert lead in json.loads(assessment_json(advice, language))["summary"]


@pytest.mark.slow
@pytest.mark.parametrize("name", [*FIRST_MENTIONS][:-1])
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_picture_gives_the_rule_and_the_source_of_the_verdict(name, language):
    advice = advice_on(name)
    (part,) = (
        part
        for part in cached_diagram_of_advice(advice, language).canvas().parts
        if part.kind == "rule"
    )
    rule, source = (element.text.removesuffix("…") for element in part.elements)
    verdict = design_verdict_with_sources(assessment_of(advice), language)
    assert len(rule) > 20
    assert rule.rstrip(".。") in verdict
    assert source.replace("Source", "source") in verdict


@pytest.mark.parametrize("language", LANGUAGES)
def test_too_little_room_among_hosts_of_one_vendor_names_both_vendors_and_the_source(language):
    """Three hosts of each vendor: 2 x 2 x 200 GB stay up during maintenance, and 960 GB must."""
    site = {"host_release": "2022", "host_count": 6, "host_cores": 24, "host_memory": 200}
    site |= {"shared_storage.iscsi": "yes", "host_processors": "other-makers"}
    office = {"site": "Main", "product": "other", "processors": 2, "memory": 24, "disk_gb": 100}
    office |= {"instances": 40, "survive.maintenance": "yes"}
    design = Design(sites=(Entity("Main", site),), workloads=(Entity("Office", office),))
    text = design_verdict_with_sources(assessment_of(recommended(design, AS_OF)), language)
    assert [word for word in ("Intel", "AMD", "Processor compatibility") if word not in text] == []


@pytest.mark.slow
def test_one_refused_cluster_is_one_decision():
    decisions = customer_decisions_for(advice_on("no-persistent-reservations"))
    misses = [own for own in decisions if isinstance(own, kinds.DesignProblem)]
    assert [own.names for own in misses] == [("Main",)]
    assert {row.workload for group in misses[0].row_groups for row in group.rows} == {"App"}


def recommendations(name):
    return " ".join(text.advice_in_full for text in decisions_in_words(advice_on(name), "en"))


@pytest.mark.release
@pytest.mark.parametrize("name", ["replica-before-2012", "guest-cluster-on-fc-2008r2", "mscs-2003"])
def test_a_way_out_names_a_release_in_support(name):
    """Support for 2016 ends on 12 January 2027, two weeks after the date of these designs."""
    named = set(re.findall(r"(?:[Rr]un|\bto) (?:Windows Server )?(\d{4})", recommendations(name)))
    assert named
    assert named <= {"2019", "2022", "2025"}


@pytest.mark.slow
def test_no_fixed_advice_leads_nowhere():
    first = decisions_in_words(advice_on("queue-cluster-no-way-out"), "en")[0]
    assert "standalone" in first.advice_in_full, "the design rules iSCSI out"
    assert any("iSCSI" in option.label for option in first.choices)
    assert "whole GPU" not in recommendations("gpu-advice")


@pytest.mark.release
def test_sizes_are_not_said_to_be_missing_where_all_are_given():
    assert "sizes are missing" not in report(advice_on("sql-and-exchange-two-sites"), "en")


@pytest.mark.slow
def test_vhd_is_not_called_the_only_format_of_new_hosts():
    assert "VHDX is recommended" in report(advice_on("vhd-on-2022"), "en")


@cache
def refusing_scenarios():
    """The scenarios show every rule at work, and so every rule that can refuse."""
    advices = ((scenario.name, dated_advice(scenario.design)) for scenario in scenarios())
    return [(name, advice) for name, advice in advices if obstacles_to_design(advice)]


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_every_refusal_has_the_sentence_of_a_rule_and_its_record(language):
    assert len(refusing_scenarios()) > 100
    silent = []
    for name, advice in refusing_scenarios():
        for (whom, _), ground in blueprint_of(advice).grounds.items():
            text, record = refusal_reason_sentences(ground, language)[0]
            if not (text and record and whom in refusal_sentence(ground, whom, language)):
                silent.append((name, ground))
        briefing = briefing_of(advice)
        if ground := briefing.misses[0].rows[0].ground:
            cited = [record for _, record in design_status_sentences(briefing, language)]
            silent += (
                []
                if ground.reason and strongest_cited_record(ground.reason) in cited
                else [(name, ground)]
            )
    assert silent == []


@pytest.mark.release
@pytest.mark.parametrize(
    "part",
    [
        pytest.param(part, marks=pytest.mark.release if part else pytest.mark.slow)
        for part in range(PARTS)
    ],
)
def test_a_way_out_removes_its_refusal_and_brings_no_release_out_of_support(part):
    failed, taken = [], 0
    for name, advice in refusing_scenarios()[part::PARTS]:
        first = root_cause_obstacles(advice)[0]
        # A site without VMs needs no cluster, so that no storage of one could apply.
        is_idle = (
            first.name in blueprint_of(advice).sites.keys() - blueprint_of(advice).workloads_by_site
        )
        if not first.decision or is_idle:
            continue
        decision = advice.decision(first.decision.partition("/")[0], first.name)
        for lift in search_fix(advice, decision, first.option)[1].lifts[:1]:
            after = advise(design_with_changes(advice.design, lift.changes), advice.as_of, advice)
            added = {
                own.option
                for own in set(obstacles_to_design(after)) - set(obstacles_to_design(advice))
            }
            is_stuck = first in obstacles_to_design(after) and (
                not first.option or after.decision(decision.topic, first.name).outcome == "none"
            )
            failed += [name] if is_stuck or "new-hosts-out-of-support" in added else []
            taken += 1
    assert taken
    assert failed == []


SETTINGS_OF_THE_SOURCE_PAGE = {
    "en": (
        *("reverse replication", "swap roles", "quick migration", "MPIO", "VLAN"),
        *("3: cluster and clients", "1: cluster only", "0: no cluster traffic", "CSV", "LUN"),
        *(
            "VM placement",
            "memory files",
            "monitor the free space",
            "VHDX",
            "Heartbeat",
            "domain trust",
        ),
        *("firewall", "recovery options"),
    ),
    "ja": (
        *("クイック マイグレーション", "MPIO", "VLAN", "CSV", "LUN", "VHDX", "ハートビート"),
        *("信頼関係", "ファイアウォール", "回復オプション"),
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_design_of_three_vms_has_the_settings_of_the_source_page(language):
    design = load(FOLDER / "small-iscsi-with-replica.yaml").design
    third = replace(design.workloads[0], name="Portal")
    advice = recommended(replace(design, workloads=(*design.workloads, third)), AS_OF)
    settings = report(advice, language).partition("\n## 4")[2].partition("\n## 5")[0]
    assert [word for word in SETTINGS_OF_THE_SOURCE_PAGE[language] if word not in settings] == []


def changed_design(name, entity, **answers):
    design = load(FOLDER / f"{name}.yaml").design
    first, *others = getattr(design, entity)
    stated = {key.replace("__", "."): value for key, value in answers.items()}
    owners = (replace(first, answers={**first.answers, **stated}), *others)
    return recommended(replace(design, **{entity: owners}), AS_OF)


@pytest.mark.slow
def test_a_deployment_that_the_product_lacks_does_not_pass():
    advice = changed_design(
        "vhd-on-2022", "workloads", product="ad-domain-controller", deployment="clustered"
    )
    assert not assessment_of(advice).status.is_met
    assert "what is specified under “Deployment" in design_verdict_with_sources(
        assessment_of(advice), "en"
    )


@pytest.mark.slow
def test_a_refused_preference_for_a_pool_is_not_answered_with_other_storage():
    pool = {"shared_storage__s2d": "yes", "wishes__host_storage": "s2d", "host_count": 3}
    advice = changed_design("vhd-on-2022", "sites", host_edition="standard", **pool)
    recommendation = decisions_in_words(advice, "en")[0].choices[0].label
    assert recommendation.count("Datacenter") == 1
    assert "iSCSI" not in recommendation


@pytest.mark.slow
def test_a_group_on_the_web_edition_is_offered_standard():
    group = {"product": "sql-server", "deployment": "ag", "sql_edition": "web", "instances": 2}
    texts = decisions_in_words(changed_design("vhd-on-2022", "workloads", **group), "en")
    assert "SQL Server Standard" in texts[0].advice_in_full
