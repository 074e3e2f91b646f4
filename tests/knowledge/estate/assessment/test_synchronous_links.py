"""Synchronous replication needs a link and ports for its peak writes, not for the daily change."""

import pytest

from hyperv_ha_advisor import report
from tests.support.designs.written_designs import (
    after_choice,
    conditions,
    misses,
    ordered,
    result_of,
    summary_chapter,
)
from tests.support.outputs.rationale import order

VOLUMES = "product: other, disaster: {outage: 2 h, loss: 0}"
GROUP = "product: sql-server, deployment: ag, disaster: {outage: 2 h, loss: 0}, "
GROUP += "wishes: {second_copy: application}"
LAGGING = "product: other, disaster: {outage: 2 h, loss: 15 min}"


def near_sites(workload=VOLUMES, *, link="", changes="changed_gb: 60", ports="from-10"):
    hosts = f"host_release: 2025, shared_storage: {{iscsi: yes}}, adapters_speed: {ports}"
    return f"""
sites:
  - {{name: Works, host_count: 3, {hosts}}}
  - {{name: Reserve, role: dr, host_count: 2, {hosts}, local_controller: outside}}
links:
  - {{between: [Works, Reserve], round_trip: up-to-5, {link}}}
workloads:
  - {{name: Ledger, site: Works, processors: 8, memory: 64, disk_gb: 2000, {workload},
     second_copy: {{{changes}}}}}
"""


@pytest.mark.slow
@pytest.mark.parametrize("workload", [VOLUMES, GROUP])
def test_a_new_synchronous_link_has_1_gbps_and_says_what_it_needs(workload):
    result = result_of(near_sites(workload))
    assert (result.status, conditions(result), ordered(result)["line"]) == ("met", [], 1000)
    (line,) = (row for row in order(report(result)) if row["Item"].startswith("WAN link"))
    for needed in ("5 ms", "flash for the logs", "measure the peak writes"):
        assert needed in line["Specification"]
    assert summary_chapter(result).count("Each write of Ledger waits for the other site.") == 1


def test_a_larger_need_still_sizes_the_link():
    # 2,500 GB in 4 hours are about 1,500 Mbps, and 1,940 with the margin for growth.
    result = result_of(near_sites(changes="changed_gb: 2500, busy_hours: 4"))
    assert ordered(result)["line"] == 2000


@pytest.mark.slow
def test_an_asynchronous_link_is_sized_by_the_daily_change_alone():
    result = result_of(near_sites(LAGGING))
    assert ordered(result)["line"] < 100
    assert "waits for the other site" not in summary_chapter(result)
    assert conditions(result_of(near_sites(LAGGING, link="replica_mbps: 100"))) == []


@pytest.mark.parametrize(("mbps", "expected"), [(100, ["peak-writes"]), (1000, [])])
def test_a_specified_link_below_1_gbps_has_to_carry_the_peak(mbps, expected):
    result = result_of(near_sites(link=f"replica_mbps: {mbps}"))
    assert (result.status, conditions(result)) == ("met", expected)


@pytest.mark.slow
def test_the_customer_confirms_or_denies_the_peak():
    design, topic = near_sites(link="replica_mbps: 100"), "unstated-peak-writes"
    assert conditions(result_of(after_choice(design, topic, "confirm"))) == []
    assert result_of(after_choice(design, topic, "deny")).status == "not-met"


@pytest.mark.slow
def test_a_link_below_the_specified_writes_is_not_met_and_is_raised_to_1_gbps():
    # 200 GB in 2 hours are 239 Mbps, although a day would carry them at 20.
    result = result_of(
        near_sites(link="replica_mbps: 200", changes="changed_gb: 200, busy_hours: 2")
    )
    assert ("not-met", "line-slower-than-writes") in misses(result)
    plan = result.to_dict()["plan"]
    assert [item["quantity"] for item in plan["order"] if item["kind"] == "line"] == [1000]


def two_buildings(replication, changed_gb):
    return f"""
sites:
  - {{name: Works, standing: yes, host_release: 2025, host_edition: datacenter, host_count: 4,
     shared_storage: {{fc-san: yes}}, adapters_speed: below-10, witness: {{azure: yes}},
     host_cores: 16, host_memory: 256, volume_gb: 20000,
     places: {{replication: {replication}, round_trip: up-to-5}}}}
workloads:
  - {{name: Ledger, site: Works, processors: 8, memory: 64, disk_gb: 2000, {VOLUMES},
     second_copy: {{changed_gb: {changed_gb}, busy_hours: 4}}}}
"""


@pytest.mark.parametrize(
    ("design", "is_too_slow"),
    [
        (two_buildings("storage-replica", 2500), True),
        (two_buildings("storage-replica", 1000), False),
        (two_buildings("array", 2500), False),
        (near_sites(changes="changed_gb: 2500, busy_hours: 4", ports="below-10"), True),
    ],
    ids=["stretched", "fewer writes", "by the arrays", "two sites"],
)
def test_ports_below_the_specified_writes_are_not_met(design, is_too_slow):
    found = misses(result_of(design))
    assert (("not-met", "ports-slower-than-writes") in found) is is_too_slow


@pytest.mark.slow
def test_the_plan_gives_such_hosts_faster_ports_and_switches():
    plan = result_of(two_buildings("storage-replica", 2500)).to_dict()["plan"]
    assert plan["status"] == "met"
    assert {"upgrade/adapters-speed", "switch/10g"} <= {item["code"] for item in plan["order"]}
