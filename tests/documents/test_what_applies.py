"""The document says what applies to a design, and no more."""

from functools import partial

import pytest

from documents.chapters.appendices.inputs import format_subjects_of_answer
from documents.report import engineer_notes, in_one, report
from documents.writing.context import Context
from facts.releases import HOST_RELEASES, releases_in
from knowledge.briefing.lifecycles import UpgradeMethod, existing_sites_by_lifecycle
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.sentences import join_phrases_for_table_cell
from tests.support.finished_designs import finished
from tests.support.outputs.design_chapters import protection, settings
from tests.support.outputs.rationale import rows

ESTATE = """
schema: 1
sites:
  - {name: Leeds, standing: yes, host_release: 2019, host_count: 3, shared_storage: {iscsi: yes}}
  - {name: York, role: dr, host_release: %s, host_count: 1}
links: [{between: [Leeds, York], replica_mbps: 50}]
workloads:
  - {name: Logon, site: Leeds, product: ad-domain-controller, instances: 2}
  - {name: Ledger, site: Leeds, product: sql-server, survive: {site: yes},
     second_copy: {site: York}, wishes: {second_copy: hyper-v-replica}}
"""
CLUSTER = "host_count: 3, shared_storage: {iscsi: yes}"
FARM = "product: web-server, deployment: farm, instances: 3, wishes: {guest_layer: guest-nlb}"


advised = partial(finished, as_of="2026-12-28")


def one_site(site=f"host_release: 2022, {CLUSTER}", workload="product: other"):
    sites, workloads = f"[{{name: Yard, {site}}}]", f"[{{name: Gate, site: Yard, {workload}}}]"
    return advised(f"{{schema: 1, sites: {sites}, workloads: {workloads}}}")


@pytest.mark.release
@pytest.mark.parametrize(
    ("language", "end"), [("en", "9 January 2029"), ("ja", "2029 年 1 月 9 日")]
)
def test_an_estate_in_operation_gets_its_end_of_support(language, end):
    assert end in report(advised(ESTATE % 2025), language)
    assert phrase("settings.title.support", language) not in report(one_site(), language)


@pytest.mark.parametrize(
    ("site", "path"),
    [
        (f"2019, {CLUSTER}", (UpgradeMethod.ROLLING, releases_in(">2019"))),
        (f"2012, {CLUSTER}", (UpgradeMethod.NEW_CLUSTER, ())),
        ("2012, host_count: 1", (UpgradeMethod.IN_PLACE, ("2012R2", "2016"))),
        (f"{HOST_RELEASES[-1]}, {CLUSTER}", None),
        (f"2019, upgrade_to: 2022, {CLUSTER}", None),
    ],
)
def test_the_upgrade_path_follows_release_and_platform(site, path):
    (lifecycle,) = existing_sites_by_lifecycle(one_site(f"standing: yes, host_release: {site}"))
    assert (lifecycle.path and (lifecycle.path.method, lifecycle.path.releases)) == path


@pytest.mark.slow
@pytest.mark.parametrize(("release", "is_limited"), [(2025, True), (2019, False)])
def test_failing_back_between_releases_names_the_configuration_version(release, is_limited):
    (row,) = settings(in_one(advised(ESTATE % release), "en"), "failback")
    assert ("configuration version" in row["Why"]) is is_limited


@pytest.mark.slow
def test_only_a_design_with_replicas_gets_the_monthly_test():
    (row,) = settings(in_one(advised(ESTATE % 2025), "en"), "test")
    assert "once a month" in row["Value"]
    assert settings(in_one(one_site(), "en"), "test") == []


def test_two_controllers_are_told_as_redundant_servers():
    table = protection(report(advised(ESTATE % 2025), "en"))
    labels = {row["Systems"]: row["Protection within the site"] for row in table}
    assert labels["Logon"].startswith("Several domain controllers")
    assert labels["Ledger"] == "Host cluster"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mode", "need"), [("unicast", "VLAN"), ("multicast", "ARP"), ("igmp-multicast", "snooping")]
)
def test_guest_nlb_gets_its_mode_and_what_that_needs(mode, need):
    text = report(one_site(workload=f"{FARM}, farm: {{mode: {mode}}}"), "en")
    (row,) = settings(text, "nlb")
    assert mode.replace("-", " ") in row["Value"].lower()
    assert need in row["Why"]
    assert ("spoofing" in text) is (mode == "unicast")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "in_question"),
    [
        ("product: other", False),
        ("product: sql-server, tolerated: {outage: 15 min}", False),
        ("product: other, tolerated: {outage: 1 min}", True),
        ("product: other, wishes: {guest_layer: guest-cluster}", True),
    ],
)
def test_guest_storage_is_listed_only_where_a_guest_cluster_is_in_question(workload, in_question):
    text = in_one(one_site(workload=workload), "en")
    told = rows(text, "Shared storage", "Condition") or settings(text, "guest_storage")
    assert bool(told) is in_question
    assert phrase("why_design.combining", "en") in text


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_no_licence_of_an_absent_product_is_named(language):
    advice = one_site(f"standing: yes, host_release: 2022, {CLUSTER}")
    assert "SQL Server" not in report(advice, language)


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_report_with_enclosures_names_the_notes_for_the_engineer(language):
    title = engineer_notes(one_site(), language).splitlines()[0].removeprefix("# ")
    rationale = in_one(one_site(), language).partition("\n# ")[0]
    assert title in rationale


def test_the_names_of_lines_stand_apart():
    text = format_subjects_of_answer(
        Context(one_site(), "ja"), "link", 100, ["本社 - 工場", "支店 - 本社"]
    )
    assert text.startswith(join_phrases_for_table_cell(["本社 - 工場", "支店 - 本社"], "ja"))
    assert "工場と支店" not in text
