"""The summary, the chapters and the order list of a rationale say the same about one thing."""

import re

import pytest

from documents.report import appendices, report
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter, rows

AS_OF = "2027-01-01"
SIZE = {"site": "Kobe", "processors": 4, "memory": 16, "disk_gb": 200}
DISASTER = {"disaster": {"outage": "4 h", "loss": "1 h"}}
PORTAL = {"name": "Portal", "product": "web-server", "deployment": "farm", "instances": 2}
DIRECTORY = {
    "name": "Directory",
    "product": "ad-domain-controller",
    "deployment": "multi-master",
    "instances": 2,
}
EXISTING = {"standing": "yes", "host_count": 3, "shared_storage": {"fc-san": "yes"}}


def advice_on(*workloads, site=(), has_recovery_site=True, **answers):
    sites = [{"name": "Kobe", "host_release": 2022, **dict(site)}]
    links = []
    if has_recovery_site:
        sites.append({"name": "Far", "role": "dr", "host_release": 2025})
        links.append({"between": ["Kobe", "Far"], "replica_mbps": 1000})
    systems = [{"product": "other", "guest_system": 2022, **SIZE, **own} for own in workloads]
    design = {"schema": 1, "sites": sites, "links": links, "workloads": systems, **answers}
    return finished(design, AS_OF, propose=True)


@pytest.fixture(scope="module")
def mixed():
    apps = {"name": "Apps", "instances": 3}
    return advice_on(*(own | DISASTER for own in (apps, PORTAL, DIRECTORY)), site=EXISTING)


@pytest.mark.slow
def test_summary_counts_only_replicated_vms(mixed):
    vms = (vm for own in blueprint_of(mixed).workloads.values() for vm in own.machines)
    assert sum(vm.is_replica for vm in vms) == 3
    summary = chapter(report(mixed, "en"), "Summary")
    assert "runs 7 virtual machines (VMs), and 3 more that we add for redundancy." in summary
    assert "If Kobe is lost, all of its systems can be recovered at Far." in summary
    assert re.findall(r"replication to Far for (.*): Hyper-V Replica", summary) == ["Apps"]


def test_standby_web_servers_are_not_called_a_replica(mixed):
    text = report(mixed, "en")
    assert "Build standby servers at Far for Portal." in text
    assert not re.search(r"(replication to Far for|The data of)[^.]*Portal", text)
    assert "(Portal). Nothing replicates them" in chapter(text, "Backup and loss of the site")
    (row,) = (
        row
        for row in rows(text, "Failure", "Systems")
        if (row["Failure"], row["Systems"]) == ("Loss of Kobe", "Portal")
    )
    assert row["As designed"].endswith("no data loss (stateless)")
    assert row["Target"].split() == ["RTO", "4", "h,", "RPO", "1", "h"]


def test_existing_hosts_get_both_ends_of_support(mixed):
    # Microsoft's lifecycle of Windows Server 2022
    assert re.search("13 October 2026.*14 October 2031", report(mixed, "en"))


def test_the_order_list_leaves_a_sufficient_link_to_the_capacity_table(mixed):
    text = report(mixed, "en")
    assert "1,000 Mbps" in chapter(text, "Capacity")
    assert "1,000 Mbps" not in chapter(text, "Order list")


@pytest.mark.slow
def test_the_table_of_targets_has_every_event_and_the_retention():
    restore = {"restore": {"loss": "1 d", "outage": "2 d", "back_to": "30 d"}}
    text = report(
        advice_on(
            {"name": "Shop", "tolerated": {"outage": "15 min"}} | DISASTER | restore,
            {"name": "Wiki", "tolerated": {"outage": "4 h"}} | DISASTER,
        ),
        "en",
    )
    listed = rows(text.replace("\N{NO-BREAK SPACE}", " "), "Target for a host failure")
    targets = {row["Systems"]: [*row.values()][-3:] for row in listed}
    assert targets["Shop"] == ["RTO 15 min", "RTO 4 h, RPO 1 h", "RTO 2 days, RPO 1 day"]
    assert "The backups of Shop have to be kept for 30 days." in text


@pytest.mark.slow
@pytest.mark.parametrize(("rto", "is_opposed"), [("30 min", True), ("1 min", False)])
def test_a_guest_cluster_is_marked_in_its_table_where_summary_opposes_it(rto, is_opposed):
    database = {"name": "DB", "product": "sql-server", "deployment": "fci"}
    advice = advice_on(database | {"tolerated": {"outage": rto}}, has_recovery_site=False)
    text = report(advice, "en")
    assert ("we advise against it" in chapter(text, "Summary")) is is_opposed
    results = {row["Method"]: row["Result"] for row in rows(text, "Method", "Result")}
    (chosen,) = (result for result in results.values() if "Chosen" in result)
    assert chosen.startswith("Chosen on request (No.") is is_opposed
    assert results["Host cluster alone"].startswith("Recommended (No.") is is_opposed


@pytest.mark.release
def test_a_purpose_that_two_systems_share_names_neither():
    def database(name, vm, **more):
        machines = f"name,processors,memory_gb,disk_gb,purpose\n{vm},4,16,200,SQL Server\n"
        return {"name": name, "product": "sql-server", "machines": machines, **more}

    advice = advice_on(
        database("ERP", "ERP01"),
        database("WMS01", "WMS01", generated_name="WMS01"),
        DIRECTORY,
        has_recovery_site=False,
    )
    assumptions = rows(appendices(advice, "en")["answers"], "We assume")
    (release,) = (row for row in assumptions if "release is SQL Server" in row["We assume"])
    assert release["Applies to"] == "ERP and WMS01"


def test_the_initial_replication_sends_only_replicated_vms(mixed):
    (link,) = (own for own in assessment_of(mixed).lines if own.source == "Kobe")
    assert link.disks_gb == pytest.approx(3 * 200 * 2**30 / 10**9)


@pytest.mark.slow
@pytest.mark.parametrize("assurance", ["yes", "no"])
def test_standard_is_no_saving_where_the_hosts_are_licensed_as_enterprise(assurance):
    database = {"name": "DB", "product": "sql-server", "tolerated": {"outage": "2 min"}}
    advice = advice_on(database, has_recovery_site=False, software_assurance={"sql": assurance})
    summary = chapter(report(advice, "en"), "Summary")
    is_by_host = assurance == "no"
    assert ("of SQL Server Enterprise" in summary) is is_by_host
    assert ("Use Standard, as it costs less" in summary) is not is_by_host
    assert (
        "With Software Assurance or a subscription, 4 Standard cores would suffice" in summary
    ) is is_by_host


@pytest.mark.slow
@pytest.mark.parametrize(
    ("planned", "step"), [("14 TB", "from 12 TB to 14 TB"), (12317, "from 11,175 GB to 12,317 GB")]
)
def test_both_ends_of_a_planned_extension_have_one_unit(planned, step):
    site = EXISTING | {"volume_gb": "12 TB", "planned": {"volume_gb": planned}}
    advice = advice_on({"name": "Apps"}, site=site, has_recovery_site=False)
    assert f"disk space for VMs at Kobe {step}." in report(advice, "en")


@pytest.mark.slow
def test_a_fix_extends_an_array_by_whole_terabytes():
    site = EXISTING | {"host_cores": 16, "host_memory": 256, "volume_gb": "2 TB"}
    advice = advice_on({"name": "Apps", "disk_gb": 3000}, site=site, has_recovery_site=False)
    assert re.search(r"Increase the disk space from 2 TB to \d+ TB\.", report(advice, "en"))


@pytest.mark.release
def test_a_cluster_in_two_buildings_assumes_that_its_subnets_span_both(mixed):
    site = {"witness": {"two_places": "yes"}, "places": {"round_trip": "up-to-1"}}
    stretched = advice_on({"name": "Apps"} | DISASTER, site=site, has_recovery_site=False)
    assert "subnets of the VMs span both locations" in report(stretched, "en")
    assert "subnets of the VMs" not in report(mixed, "en")
