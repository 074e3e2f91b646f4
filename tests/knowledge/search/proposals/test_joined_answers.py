"""Joining two near sites keeps the answers of both, or names those that it changes."""

import random
from dataclasses import replace

import pytest

from facts.answers import site_answers
from facts.design import Design, Entity, Link
from facts.question_bank import by_id
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.search.comparison.signing import signed
from knowledge.search.proposals.regrouping import answers_replaced_by_joining, with_sites_joined
from knowledge.search.proposals.variants import recommended, variants_of
from knowledge.text.plan.fixes import cure_or_hint_text
from knowledge.text.plan.rows import finding_rows
from knowledge.text.search.trade_offs import variant_prerequisite_texts
from tests.support.designs.sized_designs import AS_OF
from tests.support.knowledge.specified_proposals import status_and_hardware

PAIR = ("East", "West")
LIMITS = {"disaster.outage": 600, "disaster.loss": 0}


def near_sites(east=None, west=None, line_control=None, link=None):
    vm = {"product": "other", "processors": 2, "memory": 8, "disk_gb": 100, **LIMITS}
    return Design(
        sites=(
            Entity("East", {"witness.azure": "yes", **(east or {})}),
            Entity("West", west or {}),
        ),
        links=(Link(PAIR, {"round_trip": "up-to-5", **(link or {})}),),
        workloads=(
            Entity("Sales", {"site": "East", **vm}),
            Entity("Line control", {"site": "West", **vm, **(line_control or {})}),
        ),
    )


def missed_rto(advice):
    rows = assessment_of(advice).rows
    return next(row for row in rows if row.status != "met" and row.measure == "rto")


def replaced(design):
    found = answers_replaced_by_joining(design, PAIR, with_sites_joined(design, PAIR))
    return {(point.label, point.question): (was, now) for point, was, now in found}


@pytest.mark.slow
def test_a_site_without_azure_takes_the_cloud_witness_from_the_cluster():
    sound = recommended(near_sites(west={"witness.azure": "yes"}), AS_OF)
    assert sound.decision("witness", "East").chosen == "cloud"
    advice = recommended(near_sites(west={"witness.azure": "no"}), AS_OF)
    variant = cure_for_row(advice, missed_rto(advice)).one_cluster.variant
    assert variant.advice.decision("witness", "East").chosen in ("file-share", "usb-share")
    for language in ("en", "ja"):
        label = by_id("site")["witness.azure"].label[language]
        assert label in cure_or_hint_text(advice, missed_rto(advice), language)
        assert any(label in text for text in variant_prerequisite_texts(variant, language))


@pytest.mark.release
def test_sites_stay_apart_for_a_system_that_must_run_when_cut_off():
    sound = recommended(near_sites(line_control={"survive.isolation": "no"}), AS_OF)
    assert (assessment_of(sound).status, len(sound.design.sites)) == ("met", 1)
    advice = recommended(near_sites(line_control={"survive.isolation": "yes"}), AS_OF)
    assert all(len(variant.design.sites) == 2 for variant in variants_of(advice))
    assert cure_for_row(advice, missed_rto(advice)).one_cluster is None
    assert "Line control must keep running" in finding_rows(advice, "en")[0].problem


@pytest.mark.slow
@pytest.mark.parametrize("answers", [{"host_count": 2}, {"shared_storage.iscsi": "yes"}])
def test_sites_that_specify_the_proposal_are_joined_also_after_signing(answers):
    design = near_sites(answers, answers)
    advice = recommended(design, AS_OF)
    expected = status_and_hardware(recommended(near_sites(), AS_OF))
    assert status_and_hardware(advice) == expected
    approved = replace(design, signed=signed(advice, "1", AS_OF).signed)
    assert status_and_hardware(recommended(approved, AS_OF)) == expected


@pytest.mark.parametrize(
    ("question", "hopeful", "cautious"),
    [
        ("witness.azure", "yes", "no"),
        ("witness.azure", "yes", "unknown"),
        ("host_count", 2, 3),
        ("host_cores", 32, 16),
        ("growth_percent", 10, 50),
        ("backup.hours", 4, 24),
        ("backup.kept_days", 90, 7),
        ("adapters_speed", "from-25", "below-10"),
        ("volumes.encryption", "no", "yes"),
        ("host_processors", "same", "other-makers"),
    ],
)
def test_the_cautious_answer_holds_and_the_other_is_named(question, hopeful, cautious):
    first, second = {question: hopeful}, {question: cautious}
    assert replaced(near_sites(first, second)) == {("East", question): (hopeful, cautious)}
    assert replaced(near_sites(second, first)) == {("West", question): (hopeful, cautious)}
    assert not replaced(near_sites(second, second))


def test_a_slow_link_and_owned_servers_are_named():
    design = near_sites(west={"existing.servers": "yes"}, link={"replica_mbps": 200})
    assert {*replaced(design)} == {("West", "existing.servers"), ("East - West", "replica_mbps")}
    assert not replaced(near_sites(link={"replica_mbps": 1000}))


def test_no_answer_is_lost_unnamed():
    source = random.Random(4)
    asked = [own for own in by_id("site").values() if own.kind == "word" and own.id != "role"]
    for _ in range(200):
        some = source.sample(asked, 6)
        east, west = (
            {own.id: source.choice([*own.words]) for own in source.sample(some, 4)} for _ in PAIR
        )
        design = near_sites(east, west)
        joined, named = site_answers(with_sites_joined(design, PAIR).site("East")), replaced(design)
        for name, answers in zip(PAIR, (east, west), strict=True):
            for key, value in answers.items():
                is_second_array = (name, key) == ("West", "existing.storage")
                kept = joined.get(key, by_id("site")[key].default)
                kept = joined.get("existing.second_storage", "no") if is_second_array else kept
                assert value in (kept, "not-stated") or (name, key) in named, (east, west)
