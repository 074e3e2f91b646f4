"""Stored designs on which today's advisor differs from the release that wrote them."""

import json
from pathlib import Path

import pytest

from advise import main
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, load, report
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.search.comparison.estate import order_list_for_signature
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.text.plan.minutes import words_with_rows_logged

RELEASED = Path(__file__).parent


@pytest.mark.slow
def test_each_reply_of_1_6_stays_with_its_decision(capsys):
    assert main(["assess", str(RELEASED / "1.6/signed.yaml")]) == 0
    result = json.loads(capsys.readouterr().out)
    # Enterprise is on the order list, so providing it is not a decision.
    assert [one["remark"] for one in result["unmatched_answers"]] == ["Ask purchasing."]
    rows = {one["number"]: one for one in result["customer_decisions"]}
    assert {(one["answer"], one["remark"], one["state"]) for one in rows.values()} >= {
        ("accepted", "DC03 runs there.", "in-effect"),
        ("accepted", "保守契約あり", "in-effect"),
        ("declined", "A second host follows next year.", "superseded"),
        ("accepted", "", "superseded"),
    }
    # The design has neither the second host nor the encryption, so both are asked again.
    later = [rows[one["superseded_by"]] for one in rows.values() if one["superseded_by"]]
    assert [(one["state"], one["reopened"]) for one in later] == [("open", True)] * 2


@pytest.mark.slow
def test_a_remark_of_1_8_stays_with_its_open_miss():
    advice = assess(load(RELEASED / "1.8/another-host.remark.yaml")).advice
    decisions = numbered_decisions(advice)
    remarks = [
        (row.entry.id, row.reply.remark, row.is_made) for row in decisions if row.reply.remark
    ]
    assert remarks == [("missed-0b253e31", "Ask the board in March.", False)]
    logged = words_with_rows_logged(advice)
    (row,) = (each for each in decisions if each.reply.remark)
    assert {key: reply.remark for key, reply in logged.replies.items()} == {
        row.id: row.reply.remark
    }


def test_memory_decided_for_reused_hosts_in_1_11_is_still_to_be_installed():
    loaded = parse(
        (RELEASED / "1.11/reused-unequal.applied.signed.yaml").read_text(encoding="utf-8")
    )
    (site,) = loaded.design.sites
    assert not loaded.problems
    assert (site.today, site.answers["host_installed_memory"]) == (
        {"host_installed_memory": 192},
        384,
    )
    assert parse(write(loaded.design)).design == loaded.design


@pytest.mark.slow
def test_a_daily_backup_signed_for_a_short_rpo_becomes_hourly_and_is_marked_as_reassessed():
    result = assess(load(RELEASED / "1.12/short-rpo.signed.yaml"))
    assert result.assessment.blueprint.sites["Main"].backup.interval_s == 3600
    assert "Version 1.0, reassessed since its approval" in report(result, "en")


@pytest.mark.slow
def test_a_farm_signed_with_nlb_keeps_it_although_its_site_has_load_balancers():
    """Behind them, its replicas would need one more load balancer at the recovery site."""
    design = load(RELEASED / "1.12/nlb-farm.signed.yaml")
    advice = assess(design).advice
    assert advice.decision("guest_layer", "Web").chosen == "guest-nlb"
    assert dict(order_list_for_signature(advice)) == dict(design.signed[-1].ordered)
    assert not changes_since_signing(advice, design.signed[-1].date).answers
