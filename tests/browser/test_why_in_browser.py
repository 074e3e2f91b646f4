"""Each capability of Why at its place, and the ways that lead there."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from screens.session.open_tab import SITE_LOSS
from screens.why.ending import NOTES, REQUIREMENTS
from tests.support.browser.accessibility import sideways, violations
from tests.support.browser.driver import (
    confirm_offer,
    design_of,
    open_example,
    options_of,
    tab,
    unfold,
    upload,
    why,
    widget,
)
from tests.support.browser.method_rows import opened_row
from tests.support.browser.user import User

pytestmark = pytest.mark.release
NARROW = {"width": 1280, "height": 800}
DESIGN = """\
schema: 1
sites: [{name: Main, host_release: 2025%s}]
workloads:
%s
"""
STATED = ", host_count: 3, shared_storage: {fc-san: yes}"


def reference(open_page, language="en", **options):
    page = open_page(language, answers=False, **options)
    open_example(page, language, "reference-design-2022")
    return User(page, language)


def with_design(open_page, tmp_path, *workloads, site=STATED):
    page, file = open_page("en", answers=False), tmp_path / "design.yaml"
    lines = "\n".join(f"- {{site: Main, {workload}}}" for workload in workloads)
    file.write_text(DESIGN % (site, lines), encoding="utf-8", newline="\n")
    upload(page, file)
    return User(page, "en")


@pytest.mark.parametrize(
    ("language", "theme"), [pytest.param("en", "light", marks=pytest.mark.release), ("ja", "dark")]
)
def test_one_click_shows_the_winner_its_rivals_and_the_rule_that_decided(
    open_page, language, theme
):
    user = reference(open_page, language, viewport=NARROW, color_scheme=theme)
    page = user.page
    expect(page.get_by_role("tab")).to_have_count(5)
    tab(page, "why", language)
    expect(widget(page, "reasoning-head")).to_contain_text("SQL-ERP")
    expect(widget(page, "status-line")).to_contain_text(phrase("assessment.status.met", language))
    expect(widget(page, "recommendation")).to_have_count(0)
    expect(widget(page, "methods-host-loss")).to_contain_text(
        phrase("verdict.insufficient", language)
    )
    rules = widget(page, "deciding-rules-host-loss")
    expect(rules).to_be_in_viewport(ratio=0.9)
    expect(rules.locator('a[href^="https://learn.microsoft.com"]').first).to_be_visible()
    assert [*violations(page), *sideways(page)] == []
    user.click(rules.get_by_role("link", name=phrase("why.chain.record", language)).first)
    assert "host-cluster-restart-takes-minutes" in page.url
    page.go_back()
    expect(widget(page, "reasoning-head")).to_contain_text("SQL-ERP")


def test_edit_leads_to_the_limit_and_the_reason_follows_it(open_page):
    user = reference(open_page)
    tab(user.page, "why", "en")
    user.press("edit-requirement-host-loss")
    limit = user.field("workload", "SQL-ERP", "tolerated.outage")
    expect(limit).to_be_focused()
    user.type(limit, "90 s")
    expect(widget(user.page, "reasoning-head")).to_contain_text("the RTO is 90 s")


def test_the_loss_of_the_site_the_site_and_the_order_are_explained(open_page):
    user = reference(open_page)
    why(user.page, "SQL-ERP", "en", SITE_LOSS)
    expect(widget(user.page, SITE_LOSS)).to_contain_text("Hyper-V Replica")
    expect(widget(user.page, "deciding-rules-site-loss")).to_be_visible()
    assert "Storage Replica" in unfold(user.page, "methods-more").inner_text()
    why(user.page, "Yokohama", "en")
    expect(widget(user.page, "reasoning-head")).to_contain_text("Yokohama has a host cluster")
    expect(widget(user.page, "site-load")).to_contain_text("Memory")
    expect(widget(user.page, "deciding-rules-site")).to_contain_text("Against: Standalone hosts")
    assert "Yokohama" not in user.page.url
    tab(user.page, "order", "en")
    expect(widget(user.page, "order-list")).to_be_visible()


def test_a_rule_is_overridden_from_the_row_of_a_method(open_page, tmp_path):
    user = with_design(open_page, tmp_path, "name: MAIL, product: exchange")
    tab(user.page, "why", "en")
    row = opened_row(user, "MAIL", "host-loss", "guest-cluster")
    user.click(row.get_by_role("button", name=user.text("override.take")))
    user.type(widget(user.page, "override-reason").locator("input"), "Agreed with the vendor")
    user.type(widget(user.page, "override-decided_by").locator("input"), "Sato")
    confirm_offer(user.page)
    expect(widget(user.page, "reasoning-head")).to_contain_text("approved exception")
    assert design_of(user.page, "en").workload("MAIL").overrides[0].option == "guest-cluster"


def test_a_requirement_is_explained_and_cured(open_page, tmp_path):
    user = with_design(open_page, tmp_path, "name: APP, product: other, tolerated: {outage: 5 min}")
    why(user.page, "APP", "en", REQUIREMENTS)
    part = widget(user.page, REQUIREMENTS)
    expect(part.get_by_role("table")).to_contain_text("at risk")
    user.click(options_of(part.get_by_role("combobox")).first)
    expect(widget(user.page, "requirement-detail")).to_contain_text("A host is down")
    user.press("cure-apply")
    confirm_offer(user.page)
    expect(widget(user.page, "status-line")).to_contain_text("meets all specified requirements")


def test_findings_tasks_and_disagreeing_sources_stand_with_their_subject(open_page):
    page = open_page("en", answers=False)
    open_example(page, "en", "fci-on-vhd-set-2019")
    why(page, "SQL", "en", NOTES)
    expect(widget(page, "notes-findings")).to_contain_text(
        phrase("finding.combined-clustering.name", "en")
    )
    expect(widget(page, "notes-tasks")).to_contain_text("Tasks before ordering")
    assert "decided by the design policy" in unfold(page, "workload\nSQL\nconflicts").inner_text()


def test_another_number_of_hosts_is_taken_under_the_architecture(open_page, tmp_path):
    sizes = "processors: 4, memory: 32, disk_gb: 100, instances: 30, tolerated: {outage: 15 min}"
    user = with_design(open_page, tmp_path, f"name: APP, product: other, {sizes}", site="")
    tab(user.page, "architecture", "en")
    expect(widget(user.page, "variants")).to_contain_text("chosen")
    expect(widget(user.page, "deciding-rules-architecture")).to_be_visible()
    more = widget(user.page, "host-counts").get_by_role("button", name="hosts").last
    hosts = more.inner_text().removeprefix("Use ")
    user.click(more)
    confirm_offer(user.page)
    tab(user.page, "overview", "en")
    expect(widget(user.page, "order-and-risks")).to_contain_text(hosts.replace("hosts", "servers"))


def test_one_of_many_systems_is_found_by_typing(open_page, tmp_path):
    workloads = (f"name: APP{number:02}, product: other" for number in range(20))
    user = with_design(open_page, tmp_path, *workloads)
    why(user.page, "APP17", "en")
    expect(widget(user.page, "reasoning-head")).to_contain_text("APP17")
