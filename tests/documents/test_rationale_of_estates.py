"""Several clusters, branches and two locations: what the customer is told of each."""

from functools import cache

import pytest

from diagrams.topology.description import page_alternative_text
from diagrams.topology.diagram import Diagram
from documents.report import appendices, engineer_notes, report
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.text.catalogue import phrase
from knowledge.text.estate.verdict import design_verdict_with_sources
from tests.support.designs.report_designs import proposed
from tests.support.outputs.design_chapters import protection
from tests.support.outputs.rationale import chapter, explanations, findings, happens, rows

pytestmark = pytest.mark.slow


SITE_LOSS = "Backup and loss of the site"
SIZE = "memory: 8, processors: 2, disk_gb: 100"
DIRECTORY = f"product: ad-domain-controller, instances: 2, deployment: multi-master, {SIZE}"


def listed(prefix, count, cluster, processors, memory):
    lines = (f"    {prefix}{n},{processors},{memory},100,{cluster}" for n in range(count))
    return "  machines: |\n    name,processors,memory_gb,disk_gb,cluster\n" + "\n".join(lines)


@cache
def three_clusters():
    advice = proposed(f"""
software_assurance: {{sql: yes}}
sites: [{{name: Leeds, host_release: 2025, shared_storage: {{fc-san: yes}}}}]
workloads:
- name: Apps
  site: Leeds
  product: other
{listed("app", 120, "PROD", 4, 32)}
- name: Portal
  site: Leeds
  product: other
{listed("web", 6, "DMZ", 2, 4)}
- name: Databases
  site: Leeds
  product: sql-server
  product_release: 2022
  sql_edition: enterprise
{listed("db", 18, "PROD", 8, 64)}
""")
    return report(advice, "en")


def test_each_cluster_of_a_site_has_its_machines_and_its_reason():
    clusters = {row["Cluster"]: row for row in rows(three_clusters(), "Cluster", "VMs")}
    assert {name: row["VMs"] for name, row in clusters.items()} == {
        "Main cluster": "120",
        "DMZ cluster": "6",
        "SQL cluster": "18",
    }
    assert "security" in clusters["DMZ cluster"]["What it is for"]
    assert "Enterprise licences" in clusters["SQL cluster"]["What it is for"]
    assert "Leeds-" not in three_clusters()


def test_each_kind_of_server_names_its_cluster():
    items = {row["Item"]: row["Quantity"] for row in rows(three_clusters(), "Item", "Quantity")}
    hosts = {row["Cluster"]: row["Hosts"] for row in rows(three_clusters(), "Cluster", "VMs")}
    assert {name: items[f"Server ({name})"] for name in hosts} == hosts


@cache
def branch():
    return proposed(f"""
sites:
- {{name: Bristol, host_release: 2025, growth_percent: 50}}
- {{name: Exeter, host_release: 2025, local_controller: add}}
links: [{{between: [Bristol, Exeter], replica_mbps: 50}}]
workloads:
- {{name: Domain controller, role_name: Domain controller, site: Bristol, {DIRECTORY}}}
- {{name: Tills, site: Exeter, product: other, {SIZE}}}
""")


def test_an_added_controller_grows_with_its_own_site():
    assessment = assessment_of(branch())
    (cluster,) = assessment.blueprint.clusters_at("Exeter")
    # the tills and the controller have 8 GB each, and Exeter states no growth
    assert assessment.capacities[cluster.name].case_with_hosts_down(0).memory.needed[1] == 16


@pytest.mark.release
def test_vms_that_were_added_by_their_role_keep_its_name():
    text = report(branch(), "en")
    assert "we add a domain controller at Exeter" in text
    assert "Domain controller" in {row["Systems"] for row in protection(text)}


def test_a_task_of_the_build_is_no_decision_of_the_customer():
    text = report(branch(), "en")
    assert "KB5087539" not in chapter(text, "Risks that remain")
    assert "KB5087539" in engineer_notes(branch(), "en")
    assert "KB5087539" not in str([findings(text), explanations(text)])


@cache
def two_locations():
    return proposed(f"""
sites: [{{name: Clinic, host_release: 2025, witness: {{two_places: yes}}}}]
workloads:
- {{name: Records, site: Clinic, product: other, {SIZE}, survive: {{site: yes}}}}
- {{name: Directory, site: Clinic, {DIRECTORY}, survive: {{site: yes}}}}
""")


def test_two_locations_promise_to_survive_one_and_need_their_witness():
    parts = appendices(two_locations(), "en")
    assert "Survive the loss of one location" in parts["answers"]
    notes = engineer_notes(two_locations(), "en")
    others = {row["Option"].lower(): row["Result"] for row in rows(notes, "Option")}
    assert others["no witness"].lower() == "discouraged"
    assert "A server runs in each location" in report(two_locations(), "en")


def test_what_the_design_proposes_is_not_called_an_assumption():
    options = engineer_notes(two_locations(), "en")
    nested = [row for row in rows(options, "Option") if "nested" in row["Option"].lower()]
    assert nested
    assert not any("assumed" in cell for row in nested for cell in row.values())


def test_a_site_without_copies_asks_for_acceptance_and_says_what_would_help():
    advice = proposed(f"""
sites:
- {{name: Leeds, host_release: 2025, shared_storage: {{iscsi: yes}}, offsite: {{backup: no}}}}
workloads:
- {{name: Directory, site: Leeds, {DIRECTORY}, survive: {{site: no}}}}
- {{name: Apps, site: Leeds, product: other, instances: 9, {SIZE}, survive: {{site: no}}}}
""")
    text = report(advice, "en")
    assert any("Off-site backup" in entry.subject for entry in explanations(text).values())
    assert "Replica Broker" in chapter(text, SITE_LOSS)
    assert "No replica is kept elsewhere" in chapter(text, SITE_LOSS)


def test_a_single_storage_system_is_ordered_with_redundant_controllers():
    items = rows(three_clusters(), "Item", "Quantity")
    (array,) = (row for row in items if row["Item"] == "Storage system")
    assert "redundant controllers" in array["Specification"]


def test_summary_buys_neither_shares_nor_virtual_machines():
    line = chapter(report(branch(), "en"), "To buy")
    assert "share" not in line
    assert "VM" not in line


@cache
def depot_that_recovers_elsewhere():
    return proposed(f"""
tiers:
- {{name: All, survive: {{site: yes, isolation: yes}}, tolerated: {{loss: 15 min, outage: 4 h}}}}
sites:
- {{name: Bristol, host_release: 2025}}
- {{name: Swindon, host_release: 2025, role: dr}}
- {{name: Cardiff, host_release: 2025}}
links:
- {{between: [Bristol, Cardiff], replica_mbps: 53}}
- {{between: [Bristol, Swindon], replica_mbps: 200}}
workloads:
- {{name: Directory, site: Bristol, tier: All, {DIRECTORY}}}
- {{name: ERP, site: Bristol, tier: All, product: other, {SIZE}, tolerated: {{loss: 0}}}}
- {{name: Depot, site: Cardiff, tier: All, product: other, {SIZE}, second_copy: {{site: Swindon}}}}
""")


def test_a_branch_that_recovers_at_another_site_gets_no_idle_second_host():
    assessment = assessment_of(depot_that_recovers_elsewhere())
    assert assessment.status == "met"
    assert [own.hosts for own in assessment.blueprint.clusters_at("Cardiff")] == [1]


@pytest.mark.release
def test_a_stated_line_without_copies_is_shown_and_told_from_the_one_to_order():
    text = report(depot_that_recovers_elsewhere(), "en")
    assert "Replication to Swindon needs a new WAN link" in chapter(text, "Order list")
    answers = appendices(depot_that_recovers_elsewhere(), "en")["answers"]
    assert "53" in [row["Specified"] for row in rows(answers, "Item", "Specified")]


def test_a_disaster_at_both_buildings_spares_no_machine_and_one_building_stops_none():
    advice = proposed(f"""
sites: [{{name: Clinic, host_release: 2025, witness: {{two_places: yes}}}}]
workloads:
- {{name: Records, site: Clinic, product: other, instances: 9, {SIZE}, survive: {{site: yes}}}}
- {{name: Mail, site: Clinic, product: other, instances: 9, {SIZE}, survive: {{site: no}}}}
""")
    text = report(advice, "en")
    lost = happens(text, "one building is lost")
    assert all(lost[name].way.startswith("Automatic restart") for name in ("Mail", "Records"))
    (line,) = (it for it in text.splitlines() if "disaster can hit both" in it)
    assert "Records" not in line


def test_no_backup_is_restored_while_a_host_is_only_in_maintenance():
    advice = proposed(f"""
sites:
- {{name: Leeds, host_release: 2025, host_count: 2, shared_storage: {{iscsi: yes}},
   offsite: {{backup: yes}}}}
workloads:
- {{name: Apps, site: Leeds, product: other, {SIZE}, survive: {{site: yes}},
   disaster: {{loss: 1 d, outage: 3 d}}}}
""")
    fates = {
        failure.id: {fate.from_image for fate in failure.fates}
        for failure in assessment_of(advice).platform_failures
    }
    assert fates["site"] == {"restore-backup"}
    assert "restore-backup" not in fates["host-in-maintenance"]


def offsite_advice(answers):
    return proposed(f"""
sites: [{{name: Leeds, host_release: 2025, offsite: {{{answers}}}}}]
workloads:
- {{name: Apps, site: Leeds, product: other, {SIZE}, disaster: {{loss: 1 d, outage: 3 d}}}}
""")


def offsite(answers):
    return report(offsite_advice(answers), "en")


@pytest.mark.parametrize("language", ["en", "ja"])
def test_screen_and_picture_name_the_condition_of_a_restore(language):
    backup = "backup: yes, backup_hours: 24, restore_mb_s: 200, lead_hours: 12"
    for answers, is_named in ((backup, True), ("azure: yes, azure_mbps: 100", False)):
        assessment = assessment_of(offsite_advice(answers))
        verdict, drawn = (
            design_verdict_with_sources(assessment, language),
            page_alternative_text(Diagram(assessment, language)),
        )
        assert (phrase("assessment.depends-on.restore-hosts", language) in verdict) == is_named
        assert (phrase("picture.note.condition.restore-hosts", language) in drawn) == is_named


def test_a_restore_is_met_only_with_replacement_hosts_and_asks_for_them():
    text = offsite("backup: yes, backup_hours: 24, restore_mb_s: 200, lead_hours: 12")
    (lost,) = happens(text, "its site is lost").values()
    assert lost.way.endswith("(with conditions)")
    ((number, asked),) = (
        item for item in explanations(text).items() if "Replacement hosts" in item[1].subject
    )
    (row,) = (row for row in findings(text) if row["No."] == str(number))
    assert "replacement hosts" in row["Our recommendation"]
    assert "within 12 h" in asked.text


@pytest.mark.release
def test_a_failover_to_azure_says_so_and_assumes_nothing_against_it():
    text = offsite("azure: yes, azure_mbps: 100")
    (lost,) = happens(text, "its site is lost").values()
    assert lost.way == "Failover to Azure (with conditions)"
    assert "provided that a domain controller survives" in text
    assert "not connect to Azure" not in text


def head_office(lines, outage="4 h"):
    must = f"product: other, {SIZE}, tolerated: {{outage: {outage}}}, disaster: {{outage: 4 h}}"
    links = ", ".join(f"{{between: [{ends}], replica_mbps: 100}}" for ends in lines)
    return proposed(f"""
sites:
- {{name: HQ, host_release: 2025}}
- {{name: Depot, host_release: 2025}}
- {{name: Bunker, host_release: 2025, role: dr}}
links: [{links}]
workloads:
- {{name: ERP, site: HQ, instances: 6, {must}}}
- {{name: Tills, site: Depot, {must}}}
""")


@pytest.mark.parametrize(
    ("lines", "target"),
    [
        (["HQ, Bunker", "HQ, Depot"], "HQ"),
        (["HQ, Bunker", "HQ, Depot", "Depot, Bunker"], "Bunker"),
        (["HQ, Bunker"], "Bunker"),
    ],
)
def test_a_branch_copies_over_the_line_that_it_has(lines, target):
    blueprint = assessment_of(head_office(lines)).blueprint
    sites = {
        name: blueprint.clusters[own.copy.target].site for name, own in blueprint.workloads.items()
    }
    assert sites == {"ERP": "Bunker", "Tills": target}


@pytest.mark.release
def test_designs_are_named_by_the_site_at_which_they_differ():
    advice = head_office(["HQ, Bunker", "HQ, Depot"], outage="15 min")
    text = chapter(report(advice, "en"), "Designs compared")
    assert "differ only at HQ" in text
    assert {"Depot" in row["Design at HQ"] for row in rows(text, "Result")} == {False}


def one_site(workload, site=""):
    return report(
        proposed(f"""
sites: [{{name: Leeds, host_release: 2022{site}}}]
workloads:
- {{name: Files, site: Leeds, product: file-server, {SIZE}}}
- {{site: Leeds, {SIZE}, {workload}}}
"""),
        "en",
    )


def test_replica_is_not_offered_for_a_group_and_unstated_releases_are_assumptions():
    text = one_site("name: Cases, product: sql-server, tolerated: {outage: 1 min}")
    assert "cannot be used for Cases," in chapter(text, SITE_LOSS)
    assumed = chapter(text, "Assumptions to confirm")
    assert "VMs run Windows Server 2022" in assumed
    assert "SQL Server 2022" in assumed


def test_a_stated_backup_is_told_although_nothing_requires_it():
    text = one_site("name: App, product: other", ", offsite: {backup: yes, backup_hours: 6}")
    loss = chapter(text, SITE_LOSS)
    assert ("at most 6 hours old" in loss, "no off-site copy" in loss) == (True, False)
    assert not any("Off-site backup" in entry.subject for entry in explanations(text).values())
