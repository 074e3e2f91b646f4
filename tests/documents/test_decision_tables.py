"""The rationale explains each option, and has a row for each condition."""

import re

import pytest

from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, report
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.text.catalogue import wording_catalogue
from knowledge.text.estate.order import MINOR_KINDS
from tests.support.jobs.choosing import released
from tests.support.outputs.rationale import explanations, findings


@pytest.mark.slow
def test_the_recommended_option_comes_first_and_the_design_is_marked():
    text = report(assess(released("two-layers")))
    entry = explanations(text)[1]
    advised, present = entry.options
    assert entry.subject == "Guest cluster for Accounts"
    assert advised.startswith("Recommended: use the host cluster alone.")
    assert re.search(
        r"requested for Accounts.*harder to operate \[\d\]", findings(text)[0]["Issue"]
    )
    assert "up to 6 min" in advised
    assert re.search(r"saves 32 core licences of Windows Server Standard.* \d+ % less", advised)
    assert present.startswith("Alternative: keep the guest cluster.")
    assert not re.search("To buy|saves|costs", present)


@pytest.mark.slow
def test_japanese_quantities_follow_their_items():
    text = report(assess(released("thirteen-vms")), "ja")
    assert re.search("代替案: .*。サーバー 1 台、.*の調達が必要である", text)


@pytest.mark.slow
def test_a_condition_has_one_row_and_keeps_its_options_in_the_json():
    result = assess(released("existing-cluster"))
    asked = [
        own for own in result.to_dict()["customer_decisions"] if own["id"].startswith("unstated")
    ]
    listed = [row for row in findings(report(result)) if row["Decision"] == "To confirm"]
    assert [row["No."] for row in listed] == [str(own["number"]) for own in asked]
    assert min(len(own["choices"]) for own in asked) == 3


def test_every_item_and_required_failure_has_a_name():
    keys = {f"deciding.item.{kind}" for kind in Kind if kind not in MINOR_KINDS}
    keys |= {f"briefing.failure.{own}" for own in Incident if own.event != "normal-operation"}
    assert keys <= set(wording_catalogue())


@pytest.mark.slow
def test_a_decision_on_support_is_named_by_its_cause():
    first, *_ = assess(released("too-few-hosts")).to_dict()["customer_decisions"]
    assert first["question"].startswith("Number of hosts: ")
