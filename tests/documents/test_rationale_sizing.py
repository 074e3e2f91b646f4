"""Chapters 4 and 5: reported settings, the capacity in each state, and the order list."""

import copy
import re

import pytest

from documents.report import appendices, report
from hyperv_ha_advisor import assess, choose
from tests.support.finished_designs import finished
from tests.support.jobs.signing import signed_and_reopened
from tests.support.outputs.rationale import chapter, rows

AS_OF = "2027-01-02"
HOSTS = {"standing": True, "host_release": 2022, "host_cores": 16}
DEPOT = HOSTS | {
    "name": "Depot",
    "host_count": 2,
    "host_installed_memory": 128,
    "volume_gb": 12000,
    "shared_storage": {"iscsi": True},
    "wishes": {"witness": "disk"},
    "daily_change_percent": 4,
}
COLO = HOSTS | {"name": "Colo", "role": "dr", "host_count": 1, "host_installed_memory": 256}
COLO |= {"volume_gb": 8000, "local_controller": "outside"}
COPIED = {"second_copy": {"site": "Colo"}, "wishes": {"second_copy": "hyper-v-replica"}}
COPIED |= {"disaster": {"outage": "4 h", "loss": "1 h"}}
LINK = {"between": ["Depot", "Colo"], "replica_mbps": 200}


def system(name, memory, **more):
    sizes = {"processors": 4, "memory": memory, "disk_gb": 200}
    return {"name": name, "site": "Depot", "product": "other", **sizes, **more}


def design(sites, systems, **more):
    links = {"links": [LINK]} if len(sites) > 1 else {}
    return copy.deepcopy({"schema": 1, "sites": sites, "workloads": systems, **links, **more})


def advised(content):
    return finished(content, AS_OF, propose=True)


SYSTEMS = [system("Orders", 80, **COPIED), system("Stock", 64)]
"""144 GB, of which one host of 128 GB offers 112."""
SHORT = design([DEPOT, COLO], SYSTEMS)
NEW = {"name": "Depot", "host_release": 2025}


def setting(text, name, head=("Setting", "Value", "Why")):
    return next(row[head[1]] for row in rows(text, *head) if row[head[0]] == name)


def capacity(text, resource):
    table = rows(chapter(text, "Capacity"), "Resource", "Needed")
    return [list(row.values()) for row in table if row["Resource"].startswith(resource)]


@pytest.mark.slow
def test_only_reported_settings_are_marked_as_existing():
    text = report(advised(SHORT), "en")
    assert "only the values marked *existing* were reported to us" in text
    assert "existing" in setting(text, "Quorum witness")
    assert "existing" in setting(text, "Shared storage")
    assert setting(text, "File system") == "NTFS"
    assert "existing" not in setting(text, "Hyper-V Replica frequency")
    assert "existing" not in chapter(text, "Networks")
    assert "Not reported" in chapter(text, "Networks")
    assert "the reported daily change of 4 % of the data" in text


@pytest.mark.slow
def test_a_new_design_has_no_marks_and_no_today():
    text = report(advised(design([NEW], SYSTEMS[1:])), "en")
    assert "*existing*" not in text
    assert "today (use)" not in text
    assert "Decision" not in chapter(text, "Order list")
    assert "Cables, racks, power, a UPS, boot drives" in chapter(text, "Order list")


@pytest.mark.slow
def test_an_assumed_daily_change_is_called_assumed():
    depot = {key: value for key, value in DEPOT.items() if key != "daily_change_percent"}
    text = report(advised(design([depot, COLO], SYSTEMS)), "en")
    assert "we assume that 1 to 10 % of the data changes each day" in text
    assert "reported daily change" not in text


def test_an_open_shortage_stands_beside_its_cure():
    text = report(advised(SHORT), "en")
    *_, needed, today, cured = capacity(text, "Memory, one host down")[0]
    assert (needed, today.strip("*"), cured) == ("144 GB", "112 GB (129 %)", "172 GB (84 %)")
    assert capacity(text, "Processors")[0][-1] == "As today"
    assert "Depot has 2 hosts, each with 16 cores and 128 GB of memory." in text
    assert "| Memory upgrade | From 128 to 192 GB per host | Depot | 2 hosts | Open |" in text


def test_the_japanese_tables_have_the_same_states():
    text = report(advised(SHORT), "ja")
    assert "| ディスク監視 (既設) |" in text
    assert "| 144 GB | **112 GB (129 %)** | 172 GB (84 %) |" in text
    assert "| 増設メモリ | ホストあたり 128 GB から 192 GB へ | Depot | 2 台分 | 未決 |" in text


@pytest.mark.slow
def test_today_stays_as_it_is_when_the_change_is_agreed():
    result = assess(advised(SHORT).design, as_of=AS_OF)
    decisions = result.to_dict()["customer_decisions"]
    key = next(entry["id"] for entry in decisions if entry["id"].startswith("missed"))
    text = report(
        assess(choose(advised(SHORT).design, key, "cure", as_of=AS_OF), as_of=AS_OF).advice, "en"
    )
    assert "| 144 GB | **112 GB (129 %)** | 172 GB (84 %) |" in text
    assert "each with 16 cores and 128 GB of memory" in text
    assert "| Depot | 2 hosts | Agreed |" in text


def test_a_typed_plan_is_neither_today_nor_agreed():
    planned = {"host_installed_memory": 192, "wishes": {"witness": "disk"}}
    depot = DEPOT | {"wishes": {"witness": "nothing"}, "planned": planned}
    text = report(advised(design([depot], [system("Orders", 80), SYSTEMS[1]])), "en")
    assert "None (*existing*) → Disk witness (planned)" in text
    assert "| 144 GB | **112 GB (129 %)** | 172 GB (84 %) |" in text
    assert "| 2 hosts | Planned |" in text


@pytest.mark.slow
def test_only_the_existing_site_has_a_today():
    colo = {"name": "Colo", "role": "dr", "host_release": 2022, "local_controller": "outside"}
    text = report(advised(design([DEPOT | {"host_installed_memory": 256}, colo], SYSTEMS)), "en")
    assert "For the existing hosts at Depot, only the values" in text
    assert capacity(text, "Memory, one host down")[0][3] == "232 GB (63 %)"
    assert capacity(text, "Memory, replicas started")[0][3] == "–"
    assert capacity(text, "WAN bandwidth")[0][3] == "–"


@pytest.mark.slow
@pytest.mark.parametrize(("largest", "is_explained"), [(200, True), (16, False)])
def test_a_large_vm_explains_the_size_of_the_memory(largest, is_explained):
    systems = [system("Ledger", largest), *(system(f"App {n}", 16) for n in range(8))]
    text = report(advised(design([NEW | {"host_count": 3}], systems)), "en")
    assert ("The largest VM (Ledger, 200 GB) sets the size" in text) == is_explained
    assert ("The largest VM" in text) == is_explained
    if is_explained:  # two hosts remain, and each may hold four small VMs
        assert "needs 264 GB for VMs, although 164 GB would be enough" in text


@pytest.mark.slow
@pytest.mark.parametrize("has_assurance", [True, False])
def test_a_recovery_host_without_a_licence_has_its_reason(has_assurance):
    colo = {"name": "Colo", "role": "dr", "host_count": 1, "local_controller": "outside"}
    content = design(
        [NEW, colo | {"host_release": 2025}], SYSTEMS, software_assurance={"windows": has_assurance}
    )
    text = chapter(report(advised(content), "en"), "Order list")
    assert ("No Windows Server licence is ordered for the hosts at Colo" in text) == has_assurance
    assert ("only around a disaster and for brief tests" in text) == has_assurance


@pytest.mark.slow
def test_the_appendix_counts_sql_server_without_software_assurance():
    database = system("Ledger", 32, product="sql-server", sql_edition="standard")
    advice = advised(design([NEW | {"host_count": 2, "host_cores": 16}], [database]))
    details = appendices(advice, "en")["details"]
    assert "Without Software Assurance, all cores of every host" in details
    assert "Enterprise × 32" in details


def test_licences_for_an_added_host_are_not_said_to_cover_all_hosts():
    depot = DEPOT | {"host_edition": "datacenter", "planned": {"host_count": 3}}
    text = chapter(report(advised(design([depot], SYSTEMS[1:])), "en"), "Order list")
    assert "| Core licence, in addition to the existing licences | 16 |" in text


@pytest.mark.slow
def test_open_items_are_not_covered_by_an_approval():
    advice = assess(signed_and_reopened(advised(SHORT)), as_of=AS_OF).advice
    assert "| 2 hosts | Open, not covered by this approval |" in report(advice, "en")
    assert "| 2 台分 | 未決 (承認範囲外) |" in report(advice, "ja")


@pytest.mark.slow
def test_the_saving_of_sizing_by_used_space_stays_in_the_chapter():
    listed = "name,processors,memory_gb,disk_gb,used_gb\nfiles01,4,16,4000,1000\n"
    files = system("Files", 16, disk_gb=4000, machines=listed)
    site = NEW | {"host_count": 2, "shared_storage": {"iscsi": True}}
    advice = advised(design([site], [files]))
    text = chapter(report(advice, "en"), "Capacity")
    found = re.search(r"Sizing by used space would need ([\d.]+) TB instead of ([\d.]+) TB", text)
    assert 1 < float(found[1]) < 4 < float(found[2])
    assert "Sizing by measured use" in appendices(advice, "en")["details"]
