"""The build plan, parameter sheet, acceptance tests and runbook rely on the same things."""

import random
import re
from collections import Counter

import pytest

from documents.chapters.appendices.machines import vm_table_entries
from documents.handover.acceptance_tests import acceptance_test_workbook
from documents.handover.build.parameters import NOTHING
from documents.handover.build.plan import _Plan
from documents.handover.build.values import values_of_all_clusters
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.handover.runbook.document import runbook
from documents.handover.runbook.procedures import PROCEDURES
from documents.writing.context import Context
from knowledge.estate.capacity.host_placement import Guest, host_numbers
from tests.support.finished_designs import finished
from tests.support.inputs.filled_sheet import design_advice, read_filled
from tests.support.outputs.workbook_cells import cells_of

ESTATE = """
schema: 1
sites:
- {name: Port, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes},
   guests_use_iscsi: yes, machine_backup: from-host, offsite: {backup: yes, new_store: second-site}}
- {name: Hill, role: dr, host_release: 2022, host_count: 2, wishes: {platform: standalone}}
links: [{between: [Port, Hill], replica_mbps: 1000}]
tiers:
- {name: Gold, survive: {site: yes}, disaster: {loss: 1 h, outage: 8 h},
   restore: {loss: 1 d, back_to: 120 d}}
workloads:
- {name: Post, product: exchange, deployment: dag, SIZE}
- {name: Shares, product: file-server, wishes: {second_copy: dfs-replication}, SIZE}
- {name: Tools, product: other, instances: 5, wishes: {second_copy: hyper-v-replica}, SIZE}
- {name: Ledger, product: sql-server, deployment: fci, guest_storage: {iscsi: yes},
   wishes: {second_copy: log-shipping}, SIZE}
""".replace(
    "SIZE",
    "site: Port, tier: Gold, memory: 16, processors: 2, disk_gb: 328, second_copy: {site: Hill}",
)


@pytest.fixture(scope="module")
def advice():
    return finished(ESTATE, "2027-01-01", propose=True)


def plan_of(advice):
    return _Plan(Context(advice, "en"), NOTHING).to_markdown()


def test_a_node_that_forces_quorum_stops_first_and_gets_a_vote():
    for key in ("ag", "stretched-cluster"):
        commands = "".join(step.commands for step in PROCEDURES[key].failover)
        assert re.search(r"Stop-Service.*\n.*-ForceQuorum\n.*NodeWeight = 1", commands)
    for language in ("en", "ja"):
        text = runbook(design_advice("iscsi"), language)
        assert text.index("Stop-Service ClusSvc") < text.index("-ForceQuorum")
        assert "Start-Cluster -Name" in text


@pytest.mark.slow
def test_only_a_dfs_member_gets_a_namespace_and_a_backup_of_its_own(advice):
    assert "Shares: restore only from the backup made inside" in runbook(advice, "en")
    assert "inside the guests instead: Shares\n" in plan_of(advice)
    assert "DFS namespace" in plan_of(advice)
    assert "DFS" not in runbook(design_advice("replica"), "en")
    assert "DFS namespace" not in plan_of(design_advice("replica"))


def test_an_existing_site_is_not_built_again_but_gets_its_replication():
    plan = plan_of(design_advice("replica", ("name: Main,", "name: Main, standing: yes,")))
    for script in ("Install-Features", "Set-HostNetworks", "New-HostCluster", "New-SharedVolumes"):
        assert f"{script}.ps1 -Site 'Main'" not in plan
        assert f"{script}.ps1 -Site 'DR'" in plan
    assert "Enable-Replication.ps1 -Site 'Main'\n" in plan
    assert re.findall(r"\d\. (.*): Install Windows", plan) == ["DR"]


@pytest.mark.slow
def test_sheet_values_and_runbook_name_the_same_host(advice):
    rows = cells_of(parameter_sheet_xlsx(advice, "en"))["VMs by host"]
    assert [int(row[4]) for row in rows if "Total of the host" in row] == [4 * 16, 4 * 16]
    hosts = {row[2].replace(" #", ""): row[1][-2:] for row in rows if "replica" in row}
    parameters = read_filled(advice)
    port, _ = values_of_all_clusters(Context(advice, "en"), parameters)
    servers = {own["Machine"]: own["Server"] for own in port.all_script_values()["Replication"]}
    assert len(servers) == 5
    assert "VMs by host" in plan_of(advice)
    assert servers == {vm: f"C2-{host}.example.test" for vm, host in hosts.items()}
    text = runbook(advice, "en", parameters)
    for vm, server in servers.items():
        assert re.findall(f"'{vm}'.*-AllowedPrimaryServer '(.*)'", text) == [server]


@pytest.mark.parametrize("seed", range(20))
def test_hosts_with_room_get_no_more_guests_than_are_licensed(seed):
    source = random.Random(seed)
    guests = [Guest(source.choice([4, 8, 128]), source.randint(50, 2000)) for _ in range(12)]
    hosts = source.choice([2, 3, 4])
    assert set(Counter(host_numbers(guests, hosts=hosts, room=1024)).values()) == {12 // hosts}


def test_memory_outranks_an_even_spread():
    large, *small = host_numbers([Guest(60, 1), *[Guest(8, 1)] * 3], hosts=2, room=64)
    assert large not in small


@pytest.mark.slow
def test_the_dag_has_its_name_and_alternate_witness(advice):
    entries = {("guest-name", "Post", "dag"): "DAG7", ("guest-witness", "Post", "alternate"): "W2"}
    parameters = read_filled(advice, entries)
    assert set(re.findall(r"-Identity (\S+)", runbook(advice, "en", parameters))) == {"'DAG7'"}
    port, _ = values_of_all_clusters(Context(advice, "en"), parameters)
    found = {own.name: own.script_values().get("AlternateWitness") for own in port.guest_clusters}
    assert found == {"Post": "W2", "Ledger": None}
    assert "requires an alternate witness at Hill" in plan_of(advice)


def test_an_instance_follows_its_switches_array_luns_and_cluster(advice):
    steps = ("pair of switches", "Spread the paths", "Create these LUNs", "Create each guest")
    positions = [*map(plan_of(advice).index, (*steps, "run SQL Server Setup"))]
    assert positions == sorted(positions)


def test_shared_disks_and_the_guest_cluster_belong_to_the_nodes_only(advice):
    sizes = [row.size for row in vm_table_entries(Context(advice, "en")) if "Ledger" in row.name]
    assert (sizes[0], sizes[-1]) == ("2 / 16 / 128 + 200 shared", "2 / 16 / 328")
    rows = (row for rows in cells_of(parameter_sheet_xlsx(advice, "en")).values() for row in rows)
    assert {row[0] for row in rows if {"Ledger", "guest cluster"} <= set(row)} == {"Port"}


def test_retention_recovery_points_and_start_order_are_those_of_the_design(advice):
    text = runbook(advice, "en")
    assert "120 d" in text
    assert re.findall(r"\| (\w+) \| switches.*off-site backup", text) == ["Hill"]
    assert "`RecoveryHistory` at 0" in plan_of(advice)
    assert "`RecoveryHistory` at 0" not in plan_of(design_advice("replica"))


def test_a_recovery_cluster_loses_a_host_but_restores_no_backup():
    (rows,) = cells_of(acceptance_test_workbook(design_advice("replica"), "en")).values()
    assert {row[1] for row in rows[2:] if "cut the power of one" in row[3].lower()} == {
        "Main",
        "DR",
    }
    assert {row[1] for row in rows[2:] if "the latest backup" in row[3]} == {"Main"}
    (witness,) = (row[3] for row in rows[2:] if "disconnect the witness" in row[3])
    assert "restart" not in witness


@pytest.mark.parametrize("small", range(3, 8))
def test_a_vm_that_fills_the_disks_of_a_host_gets_it_alone(small):
    guests = [Guest(memory=8, disk=950), *[Guest(memory=8, disk=100)] * small]
    large, *others = host_numbers(guests, hosts=2, room=128, disk_room=1000)
    assert large not in others


def test_partners_stay_apart_where_disks_are_tight():
    guests = [Guest(memory=8, disk=950), *[Guest(memory=8, disk=100, apart="AD")] * 2]
    _, first, second = host_numbers(guests, hosts=2, room=128, disk_room=1000)
    assert first != second
