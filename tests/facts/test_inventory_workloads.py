"""What becomes of an inventory: few workloads, products with their evidence, a design."""

import csv
import io
import random

import pytest

from facts.design import Design
from facts.design_file import parse, write
from facts.inventory.model import ListedHost
from facts.inventory.reading import read, read_text
from facts.inventory.to_design import to_design
from facts.inventory.workloads import Evidence, ProposedWorkload, propose, with_confirmed_products
from facts.sections.machines import Machine
from tests.support.inputs.bad_input import small

ESTATE = """\
VM,Powerstate,CPUs,Memory,Provisioned MiB,Anti-affinity rules,OS according to the VMware Tools
SQL01,poweredOn,8,65536,102400,apart-1,Microsoft Windows Server 2019 (64-bit)
SQL02,poweredOn,8,65536,102400,apart-1,Microsoft Windows Server 2019 (64-bit)
WEB1,poweredOn,2,8192,51200,,Microsoft Windows Server 2019 (64-bit)
WEB2,poweredOn,2,8192,51200,,Microsoft Windows Server 2019 (64-bit)
WEB4,poweredOn,2,4096,51200,,Microsoft Windows Server 2019 (64-bit)
ERP,poweredOff,4,16384,51200,,Microsoft Windows Server 2022 (64-bit)
"""


def proposals() -> tuple[ProposedWorkload, ...]:
    return propose(read_text(ESTATE))


def test_machines_alike_are_one_workload_with_its_evidence() -> None:
    found = [(one.product, one.guest_system, len(one.machines)) for one in proposals()]
    assert found == [("sql-server", "2019", 2), ("web-server", "2019", 3), ("", "2022", 1)]
    assert [one.product_evidence for one in proposals()] == [
        (Evidence("name", "sql"),),
        (Evidence("name", "web"),),
        (),
    ]


def test_rules_and_names_hint_at_machines_that_work_together() -> None:
    hints = [(one.kind, one.machines) for each in proposals() for one in each.redundancy_hints]
    assert hints == [("apart", ("SQL01", "SQL02")), ("names", ("WEB1", "WEB2"))]


def test_what_the_architect_says_of_machines_counts_before_everything() -> None:
    found = propose(
        with_confirmed_products(read_text(ESTATE), {2: "sharepoint", 3: "sharepoint", 5: "unknown"})
    )
    assert [(one.product, len(one.machines)) for one in found] == [
        ("sharepoint", 2),
        ("sql-server", 2),
        ("unknown", 1),
        ("web-server", 1),
    ]
    assert found[0].product_evidence == (Evidence("confirmed", ""),)
    design = to_design(found, "ja")
    assert parse(write(design)).design == design


@pytest.mark.parametrize(("count", "deployment"), [(1, None), (3, "multi-master")])
def test_domain_controllers_side_by_side_replicate(count: int, deployment: str | None) -> None:
    rows = "".join(f"DC0{number},2\n" for number in range(count))
    (one,) = to_design(propose(read_text(f"VM,CPUs\n{rows}")), "en").workloads
    assert one.answers.get("deployment") == deployment
    assert one.answers.get("instances") == (count if deployment else None)


def test_machines_that_are_off_are_one_switch() -> None:
    on = propose(read_text(ESTATE), with_off=False)
    assert [one.product for one in on] == ["sql-server", "web-server"]


def test_a_service_that_was_found_counts_before_the_name() -> None:
    text = "Machine Name\tCores\tMemory (in MB)\tIs SQL Service Present\nWEB01\t4\t8192\tYes\n"
    (one,) = propose(read_text(text))
    assert (one.product, one.product_evidence) == (
        "sql-server",
        (Evidence("stated", "Is SQL Service Present"),),
    )


def test_hosts_of_vsphere_say_what_the_machines_come_from() -> None:
    hosts = [
        ListedHost("esx1", memory_gb=512, vsphere=True),
        ListedHost("esx2", memory_gb=384.5, vsphere=True),
    ]
    design = to_design(proposals(), "en", hosts=hosts)
    assert parse(write(design)).design == design
    (site,) = design.sites
    assert site.answers == {
        "old_hosts.listed": "general: 1 host, 512 GB; general: 1 host, 384 GB",
        "host_release": "unknown",
        "vsphere.leaving": "yes",
        "vsphere.hosts": 2,
        "vsphere.host_memory": 384,
        "vsphere.alike": "no",
    }


def test_the_design_keeps_the_machines_and_takes_the_rest_for_another_application() -> None:
    design = to_design(proposals(), "en")
    assert parse(write(design)).design == design
    (site,) = design.sites
    assert site.answers == {"host_release": "unknown", "vsphere.leaving": "yes"}
    sql, web, erp = design.workloads
    system = {"guest_system": "2019", "system": "Microsoft Windows Server 2019 (64-bit)"}
    assert sql.machines == tuple(
        Machine(name, 8, 64, 100, **system, pair="SQL01", apart=("apart-1",))
        for name in ("SQL01", "SQL02")
    )
    assert (sql.answers["product"], sql.answers["memory"]) == ("sql-server", 64)
    assert "memory" not in web.answers  # they differ
    assert (erp.name, erp.answers["product"]) == ("ERP", "other")


def test_an_import_adds_to_a_design() -> None:
    before = parse(small()).design or Design()
    after = to_design(proposals(), "ja", into=before)
    again = to_design(proposals(), "ja", into=after)
    assert after.sites == before.sites
    assert after.workloads[:1] == before.workloads
    assert len(again.workloads) == 7
    assert parse(write(again)).design == again


HOSTS = {
    "HVTools": """\
Host Name,Cluster Name,OS,Sockets,Cores,Total RAM (GB)
HV01,C1,Microsoft Windows Server 2019 Datacenter,2,32,512
HV02,C1,Microsoft Windows Server 2019 Datacenter,2,32,512
""",
    "Get-ClusterNode": """\
"Name","State","NodeWeight","BuildNumber","Model"
"HV01","Up","1","17763","R650"
"HV02","Up","1","17763","R650"
""",
}


@pytest.mark.parametrize("source", HOSTS)
def test_hosts_with_windows_server_are_those_of_the_site(source: str) -> None:
    files = [("hosts.csv", HOSTS[source].encode()), ("machines.csv", ESTATE.encode())]
    found = read(files)
    assert found.problems == ()
    (site,) = to_design(propose(found), "en", hosts=found.hosts).sites
    assert (
        site.answers.items() >= {"host_release": "2019", "host_count": 2, "standing": "yes"}.items()
    )


@pytest.mark.slow
def test_thousands_of_machines_keep_their_releases_in_few_workloads() -> None:
    chance = random.Random(7)
    table = io.StringIO()
    rows = csv.writer(table)
    rows.writerow(["VM", "CPUs", "Memory (GB)", "OS", "Datacenter"])
    names = ("SQL", "WEB", "APP", "DC", "FS", "ERP", "ORA", "PRN", "DNS", "TS")
    systems = ("Windows Server 2012 R2", "Windows Server 2019", "Windows Server 2022", "RHEL 9")
    for number in range(3000):
        name = f"{chance.choice(names)}{number:04}"
        rows.writerow([name, 2, 8, chance.choice(systems), chance.choice(("Tokyo", "Osaka"))])
    found = propose(read([("list.csv", table.getvalue().encode())]))
    # per site: controllers, 3 products on 4 systems, and 5 that run on Windows only
    assert len(found) == 2 * (1 + 3 * 4 + 5 * 3)
    assert all(proposal.guest_system for proposal in found)
    assert sum(len(one.machines) for one in found) == 3000
    design = to_design(found, "ja")
    assert parse(write(design)).design == design
    largest_first = sorted(("Tokyo", "Osaka"), key=table.getvalue().count, reverse=True)
    assert [site.name for site in design.sites] == largest_first


@pytest.mark.parametrize(("large", "small"), [("York", "Bath"), ("Bath", "York")])
def test_the_site_with_most_machines_comes_first(large, small):
    table = f"VM,CPUs,Memory (GB),Datacenter\na,2,8,{small}\nb,2,8,{large}\nc,2,8,{large}\n"
    design = to_design(propose(read([("list.csv", table.encode())])), "en")
    assert [site.name for site in design.sites] == [large, small]
