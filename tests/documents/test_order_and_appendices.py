"""The order list and the appendices agree with each other and with the chapters."""

from functools import cache

import pytest

from documents.report import appendices, engineer_notes, report
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.text.estate.order import order_tables_by_site
from tests.support.designs.report_designs import proposed
from tests.support.outputs.rationale import chapter, order, rows

SIZE = "memory: 16, processors: 2, disk_gb: 300"
DEPOTS = ("Cardiff", "Exeter")


@cache
def branches():
    depots = "".join(
        f"- {{name: Depot {site}, site: {site}, tier: All, product: other, {SIZE},"
        " second_copy: {site: Swindon}}\n"
        for site in DEPOTS
    )
    return proposed(f"""
tiers:
- {{name: All, survive: {{site: yes, isolation: yes}}, tolerated: {{loss: 15 min, outage: 4 h}},
   disaster: {{loss: 1 h, outage: 4 h}}}}
sites:
- {{name: Bristol, host_release: 2025, growth_percent: 20}}
- {{name: Cardiff, host_release: 2025}}
- {{name: Exeter, host_release: 2025}}
- {{name: Swindon, host_release: 2025, role: dr}}
links:
- {{between: [Bristol, Cardiff], replica_mbps: 50}}
- {{between: [Bristol, Exeter], replica_mbps: 50}}
- {{between: [Bristol, Swindon], replica_mbps: 500}}
workloads:
- {{name: DC, site: Bristol, tier: All, product: ad-domain-controller, instances: 2, {SIZE}}}
- {{name: ERP, site: Bristol, tier: All, product: sql-server, {SIZE}, tolerated: {{loss: 0}}}}
{depots}""")


@cache
def text():
    return report(branches(), "en")


@cache
def parts():
    return appendices(branches(), "en")


@pytest.mark.release
def test_lines_are_counted_and_their_speeds_are_not_added_up():
    (line,) = (row for row in order(text()) if row["Item"] == "WAN link for replication")
    assert (line["Quantity"], line["Where"]) == ("2", "1 each at Cardiff and Exeter")
    assert rows(text(), "Resource")[-1]["Needed"] == "1 to 9 Mbps"
    assert line["Specification"] == "10 Mbps, to Swindon"
    assert "2 WAN links for replication" in chapter(text(), "1. Summary")


@pytest.mark.slow
def test_an_existing_line_is_named_once_and_as_carrying_no_copies():
    notes = chapter(text(), "Order list")
    assert notes.count("WAN link to Bristol") == 1
    assert "does not use the existing WAN link to Bristol" in notes


def test_the_space_to_order_is_that_of_the_order_list():
    (ordered,) = (row for row in order(text()) if row["Item"].startswith("Internal storage"))
    spaces = [row for row in rows(text(), "Resource") if row["Resource"] == "Disk space"]
    (swindon,) = (row["Available"] for row in spaces if row["Where"] == "Swindon")
    assert f"{swindon.removesuffix(' (to order)')} at Swindon" in ordered["Where"]


@pytest.mark.slow
def test_the_licences_of_the_appendix_add_up_to_the_order_list():
    for edition in ("Datacenter", "Standard"):
        counts = (
            int(row["Core licences"].split()[-1]) * (2 if "(each)" in row["Where"] else 1)
            for row in rows(parts()["details"], "Windows Server VMs per host")
            if row["Edition"].startswith(edition)
        )
        name = f"Windows Server 2025 {edition}"
        assert [row["Quantity"] for row in order(text()) if row["Item"] == name] == [
            str(sum(counts))
        ]


def test_a_licence_says_what_it_covers():
    covered = {row["Item"]: row["Specification"] for row in order(text())}
    assert "all cores of 2 hosts" in covered["Windows Server 2025 Datacenter"]
    assert "vCPUs of 1 VM" in covered["SQL Server Standard"]


def test_a_site_that_takes_growing_copies_is_not_said_to_have_no_growth():
    *_, swindon = order_tables_by_site(assessment_of(branches()), "en")
    steps = {step.key: step.text for _, own in swindon.explanations for step in own}
    assert "VMs whose growth is not specified" in steps["reserve"]


def test_machines_are_listed_site_by_site():
    sites = [row["Runs on"].partition(";")[0] for row in rows(parts()["machines"], "VM")]
    assert sites == sorted(sites, key=["Bristol", *DEPOTS, "Swindon"].index)


@pytest.mark.slow
def test_what_chapter_three_judges_is_not_judged_again():
    for part in (parts()["options"], engineer_notes(branches(), "en")):
        others = rows(part, "Setting", "Option", "Result")
        assert others
        assert not {"Standalone hosts", "Hyper-V Replica"} & {row["Option"] for row in others}
    verdicts = {row["Result"] for row in rows(parts()["options"], "Option")}
    assert verdicts <= {"Possible", "Discouraged"}


def test_an_interval_that_may_lose_too_much_is_not_called_possible():
    (row,) = (row for row in rows(parts()["options"], "Option") if "15 minutes" in row["Option"])
    assert row["Applies to"] == "ERP"  # the depots may lose 15 min when a host fails, ERP 1 h


def test_hosts_that_are_cabled_alike_share_a_table():
    assert [row["Port"] for row in rows(parts()["cables"], "Port")] == [*"1234", *"12"]
    assert "Cardiff, Exeter and Swindon" in parts()["cables"]


def test_no_appendix_speaks_of_workloads():
    assert [name for name, part in parts().items() if "workload" in part.lower()] == []
