"""Why a question is asked and why it is not: by the rules, whole, and in both languages."""

from __future__ import annotations

from collections.abc import Mapping

import pytest

from facts.answers import Answer, resolve
from facts.question_bank import Question, Value, all_questions, by_id
from knowledge.advice import Assumption, OpenPoint
from knowledge.decisions import DECISIONS
from knowledge.reasoning.explain.dependents import DecisionDependencies
from knowledge.reasoning.explain.question_effects import effects_of_question
from knowledge.reasoning.rule_base import all_rules
from knowledge.rules import YES, Objection, Rule, Stage, subject
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.questions import (
    skipped_questions_by_cause,
    why_question_is_asked,
    why_questions_are_skipped,
)
from tests.support.each import each
from tests.support.knowledge.scenario_files import advice_for, scenarios
from tests.support.long_proofs import thinned
from tools.verify_rules.field_values import CALCULATED


def nearest(entity: str, question: str) -> set[str]:
    """The topics of the decisions that lie nearest to a question."""
    found = effects_of_question(by_id(entity)[question])
    return {one.name for one in found if one.distance == found[0].distance}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("entity", "question", "topics"),
    [
        # Hyper-V Replica is encrypted by certificates, the other copies each in their own way
        ("design", "replication_encryption", {"replica_authentication", "second_copy"}),
        # both placements are judged by whether VMM balances the machines; Network ATC and
        # Site Recovery are set up differently with it
        ("site", "vmm", {"placement", "network_pattern", "second_copy"}),
        ("site", "persistent_reservation.fc-san", {"host_storage", "guest_storage"}),
        # S2D in guests takes Datacenter licences too
        ("site", "host_edition", {"host_storage", "platform", "second_copy", "guest_storage"}),
        ("site", "wishes.disk_format", {"disk_format"}),
        ("site", "networks.csv.metric", {"csv_metric"}),
        # Kerberos takes trust, and so does Storage Replica
        ("link", "trust", {"replica_authentication", "second_copy"}),
        ("workload", "guest_storage.vhd-set", {"guest_storage"}),
        ("workload", "tolerated.loss", {"replica_interval", "guest_layer", "second_copy"}),
        ("workload", "disaster.outage", {"second_copy"}),
    ],
)
def test_hand_picked_questions_bear_on_the_right_decisions(
    entity: str, question: str, topics: set[str]
) -> None:
    found = nearest(entity, question)
    assert {one for one in found if one in DECISIONS} == topics


def test_findings_and_tasks_count_where_no_decision_does() -> None:
    found = effects_of_question(by_id("site")["backup_over_management"])
    assert {(one.kind, one.name) for one in found} == {("finding", "backup-over-management")}
    said = why_question_is_asked("site", "backup_over_management", "en")
    assert "the warning or note “Backup can congest the management network”" in said
    # where a decision is borne on as well, it is named
    names = {one.name for one in effects_of_question(by_id("site")["adapters"])}
    assert {"network_pattern", "too-few-adapters", "one-adapter-alone"} <= names


def test_what_is_far_is_found_through_the_stages_between() -> None:
    """Storage of the hosts settles the platform, that the host layer of every workload."""
    distances = {
        one.name: one.distance
        for one in effects_of_question(by_id("site")["shared_storage.shared-sas"])
    }
    assert distances["host_storage"] < distances["platform"] < distances["monitoring"]
    assert "disk_format" not in distances


@pytest.mark.slow
@pytest.mark.parametrize("language", thinned(LANGUAGES, 2))
@each("asked", all_questions(), ids=lambda one: f"{one.entity}-{one.id}")
def test_no_question_lacks_a_reason(asked: Question, language: str) -> None:
    said = why_question_is_asked(asked.entity, asked.id, language)
    titled = {"en": "title block", "ja": "表紙"}[language]
    free_text = asked.entity == "design" and asked.kind in ("text", "date")
    assert (titled in said) == (free_text and asked.id not in CALCULATED)
    assert titled in said or effects_of_question(asked) or asked.id in CALCULATED
    assert said.endswith({"en": ".", "ja": "。"}[language])


@pytest.mark.slow
def test_a_rule_that_reads_an_answer_gives_it_another_reason() -> None:
    question = by_id("site")["backup_over_management"]
    assert not any(one.name in DECISIONS for one in effects_of_question(question))
    rule = Rule(
        name="backup_speaks_against_vhd",
        stage=Stage.LAYOUT,
        when=(subject(backup_over_management=YES),),
        then=(Objection(decision="disk_format", option="vhd", level="discouraged"),),
        cites=(all_rules()[0].records[0],),
    )
    found = effects_of_question(question, (*all_rules(), rule))
    assert ("decision", "disk_format", 1) in {(one.kind, one.name, one.distance) for one in found}


@pytest.mark.release
def test_no_reason_is_missing_that_some_advice_rests_on(full: bool) -> None:
    """Whatever the advice rests on an answer must be among what the question is asked for."""
    known: dict[tuple[str, str], set[str]] = {}
    for scenario in scenarios()[:: 1 if full else 5]:
        advice = advice_for(scenario.name)
        resting = DecisionDependencies(advice)
        points: list[Assumption | OpenPoint] = [*advice.assumptions, *advice.open_questions]
        for point in points:
            topics = resting.topics_affected_by(point)
            known.setdefault((point.entity, point.question), set()).update(topics)
    assert len(known) > 40
    for (entity, question), rest in known.items():
        found = {one.name for one in effects_of_question(by_id(entity)[question])}
        assert rest <= found, (entity, question, rest - found)


# --- what is not asked


def told(entity: str, given: Mapping[str, Value], language: str = "en") -> dict[str, str]:
    """Why each question is not asked, by its id."""
    answers = resolve(entity, given, {"host_release": "2022"})
    return {
        question.id: why_questions_are_skipped(one, language)
        for one in skipped_questions_by_cause(answers)
        for question in one.questions
    }


def test_the_answer_in_the_way_is_named() -> None:
    said = told("workload", {"site": "A", "product": "sql-server", "survive.site": "no"})
    assert said["disaster.loss"] == "Because “Survives the loss of the site” is “No”"
    assert said["stateful"] == "Because “Product” is “Microsoft SQL Server”"
    assert "deployment" not in said


def test_an_assumption_in_the_way_is_called_so() -> None:
    said = told("site", {"host_release": "2022", "host_count": 2})
    assert said["host_edition"] == (
        "Because “Storage Spaces Direct”, “Shared FC-SAN”, “Shared iSCSI storage”,"
        " “Shared SAS storage”, “SMB 3 share for VMs”, “Another vendor's virtual SAN”"
        " are assumed to be “No”"
        " and “Release of the hosts” is “Windows Server 2022”"
    )
    assert said["upgrade_to"] == "Because “Existing site” is assumed to be “No”"
    assert said["networks.csv.role"] == "Because “CSV and cluster network” is “Not decided yet”"


def test_every_way_to_be_asked_has_something_in_it() -> None:
    said = told("workload", {"site": "A", "product": "other", "cluster_aware": "no"})
    wanted = "Because “Product” is “Another application” and “Cluster-aware” is “No”"
    assert said["guest_storage.iscsi"] == wanted


def test_what_was_not_asked_itself_is_followed_to_its_reason() -> None:
    """Whether it is cluster-aware is not asked of a stateless application."""
    said = told("workload", {"site": "A", "product": "other", "stateful": "no"})
    assert said["cluster_aware"] == "Because “State” is “Stateless”"
    assert "“State” is “Stateless”" in said["guest_storage.s2d"]
    assert "Cluster-aware" not in said["guest_storage.s2d"]


def test_what_hangs_on_an_unknown_answer_may_still_be_asked() -> None:
    said = told("site", {"standing": "unknown"})
    assert said["upgrade_to"] == "Not known yet, because “Existing site” is not known"
    said = told("workload", {"site": "A"})
    assert said["cluster_aware"] == "Not known yet, because “Product” is not known"


@pytest.mark.parametrize(
    ("given", "question", "wanted"),
    [
        ({"survive.site": "no"}, "disaster.loss", "「サイト全体の停止への備え」が「いいえ」のため"),
        ({}, "disaster.loss", "「サイト全体の停止への備え」が「いいえ (仮定)」のため"),
        ({"product": "unknown"}, "stateful", "「製品」が未回答または不明のため未定"),
    ],
)
def test_it_is_said_in_japanese_too(given: Mapping[str, Value], question: str, wanted: str) -> None:
    assert (
        told("workload", {"site": "A", "product": "sql-server", **given}, "ja")[question] == wanted
    )


@pytest.mark.release
def test_every_question_is_asked_or_has_a_reason_not_to_be() -> None:
    for design in (scenario.design for scenario in scenarios()):
        for one in design.workloads:
            site = design.site(str(one.answers["site"])).answers
            answers = resolve("workload", one.answers, site)
            silent = {
                question.id
                for found in skipped_questions_by_cause(answers)
                for question in found.questions
            }
            assert silent == {
                name for name, answer in answers.items() if hidden(answer.question, answers)
            }


def hidden(question: Question, answers: Mapping[str, Answer]) -> bool:
    values = {name: answer.value for name, answer in answers.items()}
    ways = [
        all(values[other] in accepted for other, accepted in way.items())
        for way in question.ask_when
    ]
    return bool(ways) and not any(ways)
