"""Doing without an off-site backup is a risk, which only a decision on that site accepts."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.briefing.change_preview import preview_change
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.text.briefing.change_preview import preview_lines_by_section_title
from knowledge.text.briefing.risks import remaining_risk_titles
from tests.support.jobs.choosing import about, taken
from tests.support.outputs.rationale import explanations, findings, happens, rows

pytestmark = pytest.mark.slow
RISK = "Backups are lost with the site"
DECLINED = "offsite: {backup: no}"
SYSTEM = "product: file-server, processors: 2, memory: 8, disk_gb: 200"


def offices(*, orders="", **answers_by_site):
    lines = ["schema: 1", "as_of: 2027-01-01", "sites:"]
    lines += (
        f"- {{name: {site}, host_release: 2025, {own}}}" for site, own in answers_by_site.items()
    )
    lines += ["workloads:", f"- {{name: Orders, site: Leeds, {SYSTEM}, {orders}}}"]
    if "York" in answers_by_site:
        lines.append(f"- {{name: Plans, site: York, {SYSTEM}}}")
    return parse("\n".join(lines)).design


def risk_rows(design):
    return [row for row in rows(report(assess(design), "en"), "Risk") if RISK in row["Risk"]]


def accepted(design):
    """What the rationale says of keeping no copy; an accepted risk has no row among the risks."""
    entries = explanations(report(assess(design), "en")).values()
    return [own for entry in entries for own in entry.options if own.startswith("Chosen: keep no")]


def accepted_at(design, site):
    (decision,) = (
        own
        for own in numbered_decisions(assess(design).advice)
        if (own.decision.topic, own.decision.sites) == ("site-loss", (site,))
    )
    return choose(design, decision.id, "keep-local")


@pytest.mark.release
def test_declining_the_copy_adds_an_accepted_risk_and_choosing_back_removes_it():
    design = offices(Leeds="")
    declined = taken(design, "site-loss", "keep-local")
    text, number = report(assess(declined), "en"), about(declined, "site-loss").number
    (consequence,) = accepted(declined)
    assert "All data would be lost with the site." in consequence
    assert happens(text, "its site is lost")["Orders"].loss == "All data"
    assert findings(text)[number - 1]["Decision"] == "Declined"
    assert f"the risks accepted under No. {number}." in text
    assert "見送り (リスクを受容)" in report(assess(declined), "ja")
    for other in (design, taken(declined, "site-loss", "copy-backup")):
        assert not risk_rows(other)
        assert not accepted(other)


def test_the_dialog_shows_the_risk_before_it_is_taken():
    design = offices(Leeds="")
    declined = taken(design, "site-loss", "keep-local")
    preview = preview_change(assess(design).advice, assess(declined).advice)
    assert RISK in [line.label for line in preview_lines_by_section_title(preview, "en")["Risks"]]


@pytest.mark.parametrize("site", ["offsite: {backup: yes}", "machine_backup: none"])
def test_a_site_with_a_copy_or_without_any_backup_does_not_have_this_risk(site):
    assert not risk_rows(offices(Leeds=site))


def test_a_replica_saves_the_data_but_not_its_earlier_versions():
    (consequence,) = accepted(accepted_at(offices(Leeds=DECLINED, Far="role: dr"), "Leeds"))
    assert "All backups would be lost with the site. A replica does not replace" in consequence
    assert "Orders" not in consequence


@pytest.mark.release
def test_the_open_decision_of_a_site_with_a_copy_does_not_reopen_the_risk():
    design = accepted_at(offices(Leeds="", York=DECLINED), "York")
    (consequence,) = accepted(design)
    assert "Leeds" not in consequence
    assert not risk_rows(design)


@pytest.mark.release
def test_accepting_it_at_one_site_does_not_accept_it_where_a_requirement_is_missed():
    required = "survive: {site: yes}, second_copy: {site: none}"
    design = offices(Leeds=DECLINED, York=DECLINED, orders=required)
    (row,) = risk_rows(accepted_at(design, "York"))
    assert row["What to do"] == "Keep a copy of the backups off site."


@pytest.mark.parametrize(("answer", "mark"), [("", " (on our assumptions)"), (DECLINED, "")])
def test_an_existing_site_that_has_not_answered_is_only_assumed_to_have_no_copy(answer, mark):
    advice = assess(offices(Leeds=f"standing: yes, host_count: 2, {answer}")).advice
    assert RISK + mark in remaining_risk_titles(advice, "en")
