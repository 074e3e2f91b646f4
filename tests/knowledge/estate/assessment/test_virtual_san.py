"""A virtual SAN is judged by its arbiter and its memory, and needs no array. Model-labelled."""

import pytest

from documents.report import in_one
from facts.design_file import parse
from hyperv_ha_advisor.api import assess
from knowledge.search.proposals.open_points import storage_is_open

HOSTS = "host_count: 2, host_cores: 16, host_memory: 128, host_edition: standard"
SOUND = "copies: 2, memory: 8, arbiter: outside"


def assessed(figures=SOUND, hosts=HOSTS, memory=32):
    text = f"""\
schema: 1
as_of: 2026-12-29
sites:
- {{name: Main, host_release: 2025, {hosts}, shared_storage: {{virtual-san: yes}},
   virtual_san: {{{figures}}}}}
workloads:
- {{name: App, site: Main, product: other, processors: 4, memory: {memory}, disk_gb: 500,
   tolerated: {{outage: 10 min, loss: 0}}}}
"""
    return assess(parse(text).design)


def outage(result):
    return next(row for row in result.assessment.rows if row.measure == "rto")


def test_two_hosts_restart_the_vm_and_order_disks_in_each_but_no_array():
    result = assessed()
    assert (result.status, outage(result).achieved) == ("met", (2 * 60, 6 * 60))
    order = {item.kind: item for item in result.assessment.order_items}
    assert order.keys().isdisjoint({"storage-system", "array-capacity"})
    assert (order["storage-software"].count, order["arbiter"].count) == (2, 1)
    # each host gets what one array would: 2 TB for this VM with its reserves
    assert (order["host-capacity"].count, order["host-capacity"].details) == (4, (("per-copy", 2),))


def test_an_arbiter_on_the_hosts_is_lost_with_a_copy():
    result = assessed("memory: 8, arbiter: same-cluster")
    assert (result.status, outage(result).achieved) == ("not-met", None)


@pytest.mark.parametrize(("memory", "status"), [(60, "not-met"), (48, "met")])
def test_the_appliance_takes_its_memory_from_the_vms(memory, status):
    assert assessed(hosts=HOSTS.replace("128", "64"), memory=memory).status == status


@pytest.mark.parametrize(
    ("figures", "question"),
    [("memory: 8", "virtual_san.arbiter"), ("arbiter: outside", "virtual_san.memory")],
)
def test_a_missing_figure_is_not_assumed(figures, question):
    result = assessed(figures)
    assert result.status == "unknown"
    assert [key.question for key in outage(result).missing] == [question]


def test_three_copies_need_no_arbiter():
    result = assessed("copies: 3, memory: 8", HOSTS.replace("count: 2", "count: 3"))
    order = {item.kind: item.count for item in result.assessment.order_items}
    assert (result.status, order["host-capacity"], "arbiter" in order) == ("met", 3 * 2, False)


def test_proposed_hosts_have_room_for_the_appliance():
    result = assessed("memory: 100, arbiter: outside", "role: main", memory=100)
    cluster = result.assessment.blueprint.clusters_at("Main")[0]
    assert (result.status, cluster.hosts, cluster.storage.kind) == ("met", 2, "virtual-san")
    assert cluster.host.memory_gb >= 200


def test_a_design_that_denies_the_earlier_kinds_still_has_no_shared_storage():
    denied = "{fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}"
    text = f"schema: 1\nsites: [{{name: A, host_release: 2025, shared_storage: {denied}}}]\n"
    assert not storage_is_open(parse(text).design.site("A"))


@pytest.mark.parametrize("copies", [2, 3])
@pytest.mark.parametrize(("spares", "status"), [(2, "not-met"), (1, "met")])
def test_the_volumes_outlast_one_host_only(copies, spares, status):
    hosts = HOSTS.replace("count: 2", f"count: 3, spare_hosts: {spares}")
    result = assessed(f"copies: {copies}, memory: 8, arbiter: outside", hosts)
    reasons = {row.reason for row in result.assessment.rows}
    assert (result.status, "virtual-san-outlasts-one-host" in reasons) == (status, spares == 2)


@pytest.mark.slow
@pytest.mark.parametrize(("copies", "ports"), [(2, 2), (3, 4)])
def test_every_count_of_ports_names_those_for_the_mirror(copies, ports):
    hosts = HOSTS.replace("count: 2", f"count: {copies}")
    result = assessed(f"copies: {copies}, memory: 8, arbiter: outside", hosts)
    report = in_one(result.advice, "en")
    ordered = [
        item.count for item in result.assessment.order_items if "for-mirror" in dict(item.details)
    ]
    assert ordered == [copies * ports]
    # beside the number of ports, and above the cable plan
    assert report.count(f"needs at least {ports} ports for the mirror links") == 2
    assert f"| Mirror of the virtual SAN | At least {ports} |" in report
    server = next(line for line in report.splitlines() if line.startswith("| Server |"))
    assert "mirror ports" in server


@pytest.mark.slow
def test_an_array_has_no_ports_for_a_mirror():
    text = f"""\
schema: 1
sites: [{{name: Main, host_release: 2025, {HOSTS}, shared_storage: {{iscsi: yes}}}}]
workloads: [{{name: App, site: Main, product: other, memory: 8}}]
"""
    report = in_one(assess(parse(text).design).advice, "en")
    assert "network ports" in report
    assert "mirror links" not in report
    assert "mirror ports" not in report
