"""The summary tells each fact once, and only of what the design has."""

import re

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.briefing.briefing import briefing_of
from knowledge.search.proposals.variants import recommended
from knowledge.text.estate.verdict import design_verdict_with_sources
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter, explanations, findings, happens, rows

CLUSTER = "name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}"
APP = "name: APP, site: Main, product: other"
SIZED = f"{APP}, memory: 8, processors: 2, disk_gb: 1000"


def advised(sites, workloads, links=()):
    parts = {"sites": sites, "workloads": workloads, "links": links}
    lines = (
        f"{key}: [{', '.join(f'{{{item}}}' for item in items)}]" for key, items in parts.items()
    )
    return finished("\n".join(["schema: 1", *lines]), "2026-12-28")


def summary_chapter(advice):
    return chapter(report(advice, "en"), "1. Summary")


def verdict(advice):
    return design_verdict_with_sources(briefing_of(advice).assessment, "en")


@pytest.mark.slow
def test_a_miss_that_a_row_tells_is_not_listed_again():
    advice = advised(["name: Main, host_release: 2022, host_count: 1"], [APP])
    text = report(advice, "en")
    assert "APP" in findings(text)[0]["Issue"]
    assert "Not met for APP" in verdict(advice)
    assert "Other requirements that are missed" not in text


@pytest.mark.slow
@pytest.mark.parametrize(("minutes", "missing"), [(5, ["Billing and Payroll"]), (6, [])])
def test_a_miss_names_all_whom_it_concerns(minutes, missing):
    answers = f"site: Main, product: other, cluster_aware: no, tolerated: {{outage: {minutes} min}}"
    advice = advised([CLUSTER], [f"name: {name}, {answers}" for name in ("Billing", "Payroll")])
    problems = " ".join(row["Issue"] for row in findings(report(advice, "en")))
    assert re.findall(r"When a host fails, (.*?) can be down", problems) == missing
    assert ("Billing and Payroll" in verdict(advice)) == bool(missing)


def test_a_restore_has_its_conditions_in_the_verdict_and_in_its_row():
    restored = f"{APP}, survive: {{site: yes}}, wishes: {{second_copy: backup-restore}}"
    advice = advised([f"{CLUSTER}, offsite: {{backup: yes}}"], [restored])
    text = summary_chapter(advice)
    assert "with conditions" in verdict(advice)
    assert happens(text, "its site is lost")["APP"].way.endswith("(with conditions)")
    assert happens(text, "a host fails")["APP"].way == "Automatic restart"


@pytest.mark.slow
def test_a_controller_whose_peer_takes_over_waits_for_no_operator():
    host, controller = "host_release: 2025, host_count: 1", "product: ad-domain-controller"
    copied = "survive: {site: yes}, wishes: {second_copy: hyper-v-replica}"
    advice = advised(
        [f"name: Town, {host}", f"name: Port, role: dr, {host}"],
        [
            f"name: Logon, site: Town, {controller}, instances: 1, {copied}",
            f"name: Logon2, site: Port, {controller}, instances: 1, survive: {{host: no}}",
        ],
        ["between: [Town, Port], replica_mbps: 100"],
    )
    text = summary_chapter(recommended(advice.design, advice.as_of))
    assert happens(text, "a host fails")["Logon"].way == "Automatic failover"
    assert "until an operator" not in text


@pytest.mark.slow
@pytest.mark.parametrize("product", ["other", "sql-server"])
def test_only_the_licences_of_a_product_in_use_are_reused(product):
    advice = advised([f"{CLUSTER}, standing: yes"], [APP.replace("other", product)])
    assert ("SQL Server licences" in report(advice, "en")) == (product == "sql-server")


@pytest.mark.slow
def test_the_disk_space_of_a_miss_leads_to_the_space_to_confirm():
    text = report(advised([f"{CLUSTER}, standing: yes"], [SIZED]), "en")
    (disk,) = (own.text for own in explanations(text).values() if "disk space" in own.text.lower())
    (size,) = re.findall(r"[\d.]+ TB", chapter(text, "To arrange beforehand"))
    assert "cannot yet assess" in disk
    (space,) = (row for row in rows(text, "Resource") if row["Resource"] == "Disk space")
    assert size in space["Needed"]


@pytest.mark.slow
def test_the_internal_storage_of_one_server_is_not_said_of_all():
    branch = "name: Shop, role: main, host_release: 2022, host_count: 1"
    till = SIZED.replace("APP, site: Main", "Till, site: Shop") + ", survive: {host: no}"
    text = summary_chapter(advised([CLUSTER, branch], [SIZED, till]))
    assert re.search(r"(?m)^- 4 servers(, | and |$)", text)
    assert "TB of internal storage" in text


@pytest.mark.slow
def test_licences_that_a_site_in_operation_is_only_taken_to_own_are_assumptions():
    design = """schema: 1
sites: [{name: Main, host_release: 2022, standing: yes, host_count: 2, shared_storage: {iscsi: yes},
         existing: {%s}}]
workloads: [{name: DB, site: Main, product: sql-server}]
"""
    silent, stated = (
        report(recommended(parse(design % owned).design, "2026-12-30"), "en")
        for owned in ("", "sql_licences: yes")
    )
    assert "existing SQL Server licences, together with" in chapter(silent, "to confirm")
    assert "existing SQL Server licences, together with" not in stated


@pytest.mark.release
def test_a_controller_that_is_restored_is_said_to_be_taken_over_first():
    design = """schema: 1
sites: [{name: Main, host_release: 2025, offsite: {backup: yes, backup_hours: 24}},
        {name: Plant, host_release: 2025}]
workloads:
- {name: AD, site: Main, product: ad-domain-controller, instances: 2, survive: {site: yes},
   wishes: {second_copy: backup-restore}}
- {name: Labels, site: Plant, product: print-server, survive: {isolation: yes}}
"""
    text = report(recommended(parse(design).design, "2026-12-30"), "en")
    assert happens(text, "its site is lost")["AD"].way.startswith("Automatic failover")
    assert "at another site takes over first" in chapter(text, "Backup and loss of the site")
