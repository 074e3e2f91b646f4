"""Whole estates in the simulation: from an inventory, divided, with standalone DR hosts."""

import pytest

from documents.summaries.imported_inventory import import_inventory_files
from facts.design_file import parse
from knowledge.search.proposals.variants import variants
from tests.support.outputs.simulated_estate import changed

INVENTORY = """VM,vCPU,Memory (GB),Disk (GB),OS,Cluster,Power
dc01,2,4,80,Windows Server 2022,Prod,on
dc02,2,4,80,Windows Server 2022,Prod,on
会計サーバ,4,1.5,900.5,Windows Server 2016 or later,Prod,on
O'Neil [old],2,8,100,Ubuntu,Prod,off
gw01,2,8,100,Windows Server 2022,DMZ,on
"""
COPIED = (
    "site: Main, product: other, instances: 1, processors: 2, disk_gb: 100, survive: {site: yes}, "
    "disaster: {loss: 15 min, outage: 4 h}, second_copy: {site: DR}"
)
STANDALONE_DR = f"""schema: 1
sites:
- {{name: Main, host_release: 2025, host_count: 2, shared_storage: {{fc-san: yes}}}}
- {{name: DR, role: dr, host_release: 2025, host_count: 2, wishes: {{platform: standalone}}}}
workloads:
- {{name: A, memory: 64, {COPIED}}}
- {{name: B, memory: 32, {COPIED}}}
- {{name: C, memory: 32, {COPIED}}}
"""
DIVIDED = (
    'host_release: 2025, clusters: {plan: "general: 2; DMZ: 2"}, shared_storage: {fc-san: yes}'
)
TWO_BY_TWO = f"""schema: 1
sites: [{{name: Main, {DIVIDED}}}, {{name: DR, role: dr, {DIVIDED}}}]
workloads: [{{name: APP, memory: 8, {COPIED}}}, {{name: GW, cluster: DMZ, memory: 8, {COPIED}}}]
"""


def recommended(text):
    return variants(parse(text).design, "2026-12-25")[0].advice


def deviations(estate, state):
    replies = [
        estate.check(state, host, SkipManual=True) for host in state["Hosts"] if "-01" in host
    ]
    assert all(reply.rows for reply in replies)
    return [row for reply in replies for row in reply.rows if row["Status"] != "equal"]


def servers(estate):
    copies = {name: vm["Copy"] for name, vm in estate.state["Machines"].items()}
    return {name: copy["ReplicaServerName"].split(".")[0] for name, copy in copies.items()}


def test_the_proposal_for_an_inventory_is_built_and_a_stopped_machine_may_stay_off(build):
    estate = build(
        recommended(import_inventory_files([("vms.csv", INVENTORY.encode())], "en").design)
    )
    roles = [{*cluster["Groups"]} - {"Core"} for cluster in estate.state["Clusters"].values()]
    assert roles == [{"dc01", "dc02", "会計サーバ", "O'Neil [old]"}, {"gw01"}]
    assert deviations(estate, changed(estate.state, "Machines/O'Neil [old]/State", "Off")) == []
    (row,) = deviations(estate, changed(estate.state, "Machines/gw01/State", "Off"))
    assert row["Item"] == "State of gw01"


def test_each_cluster_of_a_divided_site_replicates_to_its_own_counterpart(build):
    estate = build(recommended(TWO_BY_TWO))
    assert servers(estate) == {"APP1": "C3-RB", "GW1": "C4-RB"}
    assert deviations(estate, estate.state) == []


def test_standalone_hosts_share_the_replicas_by_memory_wherever_the_originals_move(build):
    estate = build(recommended(STANDALONE_DR))
    assert servers(estate) == {"A1": "C2-01", "B1": "C2-02", "C1": "C2-02"}
    assert deviations(estate, changed(estate.state, "Machines/A1/ComputerName", "C1-02")) == []


@pytest.mark.parametrize(("release", "enforced", "by_hand"), [(2019, 1, 0), (2025, 0, 1)])
def test_nodes_that_must_never_share_a_host(build, release, enforced, by_hand):
    advice = recommended(f"""schema: 1
sites: [{{name: Main, host_release: {release}, host_count: 3, shared_storage: {{fc-san: yes}}}}]
workloads:
- {{name: SQL, site: Main, product: sql-server, deployment: fci, nodes_on_one_host: never,
   guest_storage: {{vhd-set: yes}}}}
""")
    estate = build(advice)
    assert estate.state["Clusters"]["1"]["ClusterEnforcedAntiAffinity"] == enforced
    rows = estate.check().rows
    assert {row["Status"] for row in rows} == {"equal", "not readable"}
    assert [row["Item"] for row in rows].count("Affinity rule of SQL") == by_hand
