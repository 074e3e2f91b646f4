"""First jobs, from the start page to the rationale. A list counts two clicks, a field one."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from facts.design_file import parse
from facts.made_up_names import made_up_name
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import violations
from tests.support.browser.draft_of import draft_with, file_of
from tests.support.browser.driver import OWN_NAMES, at_rest, look_at, settle, tab, widget
from tests.support.browser.method_rows import open_why, row
from tests.support.browser.user import User
from tests.support.jobs.step_checks import fresh_advice

pytestmark = pytest.mark.release


def inventory(count):
    names = ["SQL01", "SQL02", "DC01", "DC02", "FILE01", "PRINT01", "WEB01", "WEB02"]
    names += [f"APP{number:03}" for number in range(1, count - 7)]
    lines = [
        "VM,Powerstate,CPUs,Memory,Provisioned MiB,OS according to the VMware Tools,Annotation"
    ]
    for name in names:
        size, note = (
            ("8,65536,512000", "SQL Server 2022 Standard")
            if "SQL" in name
            else ("2,8192,102400", "")
        )
        lines.append(f"{name},poweredOn,{size},Microsoft Windows Server 2022 (64-bit),{note}")
    return {"name": "vInfo.csv", "mimeType": "text/csv", "buffer": "\n".join(lines).encode()}


def campus_job(user, machines=40):
    user.upload(inventory(machines))
    user.press("inventory-take")
    user.tick(user.text("buildings.yes"))
    user.next("needs")
    for limit in ("tolerated.outage", "disaster.outage"):
        user.type(user.field("tier", "0", limit), "5 minutes")
    user.make_critical("SQL01")
    for step in ("fixed", "follow-up", "result"):
        user.next(step)


def branch_job(user):
    site, database = made_up_name("site", user.language, 1), user.text("role.sql-server")
    user.press("start-steps")
    for role in ("ad-domain-controller", "file-server", "sql-server", "other"):
        user.press(f"add-role-{role}")
    user.choose(user.field("workload", database, "main", "sql_edition"), "Standard")
    user.type(user.field("workload", user.text("role.other"), "main", "instances"), "5")
    user.type(user.field("workload", user.text("role.file-server"), "main", "disk_gb"), "1000")
    user.next("locations")
    user.press("add-distant-site")
    user.type(
        user.field("link", site, made_up_name("distant", user.language), "main", "replica_mbps"),
        "100",
    )
    user.next("needs")
    user.press("tier-confirm-1")
    user.next("fixed")
    user.type(user.field("site", site, "main", "host_count"), "2")
    user.next("follow-up")
    user.next("result")


def test_an_inventory_and_two_buildings_take_at_most_20_clicks(open_page):
    user = User(open_page("en", answers=False), "en")
    campus_job(user)
    assert "SQL01" in user.rationale()
    assert user.clicks <= 20
    design = parse(file_of(user.page)).design
    critical, other = (design.workload(name).answers for name in ("SQL01", "SQL02"))
    assert (critical["disaster.loss"], critical["disaster.outage"]) == (0, 300)
    assert other["disaster.outage"] == 4 * 3600
    expect(widget(user.page, "recommendation")).to_contain_text("A building is lost")
    assert "availability group" in user.picture_text().lower()
    user.open_row(1)
    at_rest(user.page)
    assert violations(user.page) == []


def test_eight_machines_and_a_branch_take_at_most_30_clicks(open_page):
    user = User(open_page("ja", answers=False), "ja")
    branch_job(user)
    assert "基本設計書" in user.rationale()
    assert user.clicks <= 30
    # a manual start meets the four hours of this small site, and costs clearly less
    assert "スタンドアロン" in user.picture_text()
    built = blueprint_of(fresh_advice(parse(file_of(user.page)).design)).clusters_at("サイト 1")
    assert [(hosts.hosts, hosts.clustered) for hosts in built] == [(2, False)]
    expect(widget(user.page, "what-happens")).to_contain_text("(4 時間)")
    for step in ("machines", "locations", "needs", "fixed", "follow-up"):
        tab(user.page, step, "ja")
        at_rest(user.page)
        assert violations(user.page) == [], step


def test_a_small_firm_with_load_balancing_takes_at_most_25_clicks(open_page):
    user = User(open_page("en", answers=False), "en")
    site, web = "Site 1", "Web server"
    user.press("start-steps")
    for role in ("ad-domain-controller", "file-server", "sql-server", "web-server"):
        user.press(f"add-role-{role}")
    user.choose(user.field("workload", "SQL Server", "main", "sql_edition"), "Standard")
    for name in ("Domain controller", web):
        user.type(user.field("workload", name, "main", "instances"), "2")
    user.tick(user.text("shared-load.farm"))
    assert violations(user.page) == []
    user.next("locations")
    user.tick("Off-site backup")
    for figure, value in (("backup_hours", "24"), ("restore_mb_s", "50"), ("lead_hours", "24")):
        user.type(user.field("site", site, "main", f"offsite.{figure}"), value)
    user.next("needs")
    user.type(user.field("tier", "1", "tolerated.outage"), "15 minutes")
    user.type(user.field("tier", "1", "disaster.loss"), "1 day")
    user.type(user.field("tier", "1", "disaster.outage"), "2 days")
    user.next("fixed")
    user.choose(user.field("site", site, "storage"), "iSCSI")
    user.own("existing.storage")
    user.next("follow-up")
    user.next("result")
    assert user.clicks <= 25
    expect(widget(user.page, "status-met-if")).to_be_visible()
    drawn = user.picture_text()
    assert "load balancer" in drawn.lower()
    design = parse(file_of(user.page)).design
    assert design.workload(web).answers["disaster.outage"] == 2 * 86400
    assert design.site(site).answers["existing.storage"] == "yes"


def test_a_hospital_with_a_ledger_and_a_recovery_site_takes_at_most_20_clicks(open_page):
    user = User(open_page("ja", answers=False), "ja")
    site, distant = "メイン サイト", made_up_name("distant", user.language)
    user.upload(Path(__file__).with_name("hospital-ledger.xlsx"))
    user.click(widget(user.page, "inventory-tiers-importance").locator("label"))
    user.press("inventory-take")
    user.press("add-distant-site")
    user.type(user.field("link", site, distant, "main", "replica_mbps"), "200")
    user.type(user.field("site", site, "main", "daily_change_percent"), "2")
    user.tick(user.text("distant.redundant"))
    user.next("needs")
    user.type(user.field("tier", "0", "disaster.outage"), "４時間")
    user.type(user.field("tier", "1", "disaster.loss"), "15分")
    user.next("fixed")
    user.choose(user.field("site", site, "storage"), user.text("storage.fc-san"))
    user.next("follow-up")
    user.next("result")
    assert user.clicks <= 20
    expect(widget(user.page, "status-met")).to_be_visible()
    rationale = user.rationale()
    assert "HTTPS" in rationale
    assert phrase("finding.recovery-site-of-one-host.name", "ja") not in rationale
    design = parse(file_of(user.page)).design
    assert [tier.name for tier in design.tiers] == ["重要度 A", "重要度 B", "重要度 C"]
    assert sum(len(workload.machines) for workload in design.workloads) == 70


def test_comparing_methods_after_a_change_of_role_takes_at_most_7_clicks(open_page):
    user = User(open_page("en", answers=False), "en")
    for key in ("start-steps", "add-role-sql-server", "add-role-other"):
        user.press(key)
    role = user.field("workload", "Application server", "main", "product")
    user.choose(role, "Microsoft Exchange Server")
    expect(user.field("workload", "Application server", "main", "memory")).to_have_value("128")
    open_why(user)
    user.click(widget(user.page, "subjects").get_by_role("radio", name="Exchange Server"))
    assert user.clicks <= 7
    expect(row(user, "Exchange Server", "host-loss", "application")).to_contain_text("possible")
    look_at(user.page, "SQL Server")
    expect(row(user, "SQL Server", "host-loss", "guest-cluster")).to_contain_text("discouraged")


def test_on_a_phone_the_fields_of_a_machine_keep_their_labels(open_page):
    user = User(open_page("en", answers=False, viewport={"width": 390, "height": 844}), "en")
    user.press("start-steps")
    user.press("add-role-sql-server")
    expect(widget(user.page, "machine-head")).to_be_hidden()
    for column in ("Role", "Edition", "Count", "vCPU", "Memory (GB)", "Disk (GB)"):
        expect(user.page.get_by_text(f"{column}: SQL Server")).to_be_visible()


def test_escape_back_language_and_refresh_lose_no_answer(open_page):
    page = open_page("en", answers=False)
    user = User(page, "en")

    def escape(field):
        before = (field.input_value(), file_of(page))
        user.click(field)
        for _ in range(2):
            page.keyboard.press("Escape")
        field.blur()
        settle(page)
        assert (field.input_value(), file_of(page)) == before

    user.press("start-steps")
    user.press("add-role-sql-server")
    user.choose(user.field("workload", "SQL Server", "main", "sql_edition"), "Standard")
    draft_with(page, "sql_edition")
    for question in ("product", "sql_edition", "memory"):
        escape(user.field("workload", "SQL Server", "main", question))
    user.field("workload", "SQL Server", "main", "memory").fill("48")  # left without Enter
    user.next("locations")
    user.next("needs")
    user.type(user.field("tier", "0", "tolerated.outage"), "7 min")
    draft_with(page, "7 min")
    escape(user.field("tier", "0", "tolerated.outage"))
    answered = file_of(page)
    assert "memory: 48" in answered
    page.go_back()
    expect(widget(page, "step-body-locations")).to_be_visible()
    user.next("needs")
    user.click(page.get_by_role("radio", name=OWN_NAMES["ja"]))
    page.reload()
    settle(page)
    expect(User(page, "ja").field("tier", "0", "tolerated.outage")).to_have_value("7 分")
    assert file_of(page) == answered
