"""The shared disks of a guest cluster are sized, copied and ordered once, and have one place."""

from dataclasses import replace

import pytest

from facts.design_file import parse
from facts.sections.machines import Machine
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.order_notes import hardware_notes
from knowledge.search.proposals.variants import recommended
from tests.support.designs.sized_designs import AS_OF, sized_design

GIB = 2**30
SYSTEM_GB = 128
FCI = {"product": "sql-server", "deployment": "fci", "instances": 2, "disk_gb": 2000}
FILES = {**FCI, "product": "file-server", "deployment": "clustered", "instances": 3}


def on(storage):
    return {"guest_storage": {storage: True}, "wishes": {"guest_storage": storage}}


def assessed(parts, listed=()):
    design = sized_design(parts, {"A": {"wishes": {"platform": "host-cluster"}}})
    workloads = tuple(replace(workload, machines=listed) for workload in design.workloads)
    return assessment_of(recommended(replace(design, workloads=workloads), AS_OF))


def stored_gb(result, cluster="A-1"):
    return result.capacities[cluster].space.needed.disks / GIB


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "expected"),
    [
        (FCI, 2000 + SYSTEM_GB),
        ({**FCI, "instances": None}, 2000 + SYSTEM_GB),
        ({**FCI, **on("virtual-fibre-channel")}, 2000 + SYSTEM_GB),
        ({**FCI, "disk_gb": 100}, 2 * 100),
        (FILES, 2000 + 2 * SYSTEM_GB),
        ({**FILES, "product": "application-file-server", "deployment": "scale-out"}, 2256),
        ({**FCI, **on("s2d")}, 2 * 2000),
        ({**FCI, "deployment": "ag"}, 2 * 2000),
        ({**FCI, "product": "exchange", "deployment": "dag"}, 2 * 2000),
    ],
)
def test_only_nodes_that_share_their_data_hold_it_once(workload, expected):
    assert stored_gb(assessed({"DB": workload})) == expected


def test_disks_on_an_array_of_the_guests_are_ordered_there():
    result = assessed({"DB": {**FCI, **on("iscsi"), "disk_gb": 5000}})
    assert stored_gb(result) == 2 * SYSTEM_GB
    (item,) = (item for item in result.order_items if item.price_code == "array-capacity/iscsi")
    assert item.count == 6  # 4,872 GiB are 5.2 TB
    notes = {note.key: dict(note.values) for note in hardware_notes(result, "A")}
    assert notes["direct-disks"]["size"] == 5000 - SYSTEM_GB


def test_a_replica_of_the_nodes_holds_the_data_once():
    copied = {
        "survive": {"site": True},
        "second_copy": {"site": "B"},
        "wishes": {"second_copy": "storage-replica"},
    }
    result = assessed({"B": {}, "DB": FCI | copied})
    assert stored_gb(result, "B-1") == 2000 + SYSTEM_GB


@pytest.mark.parametrize(
    ("disks", "obstacles", "storage", "expected"),
    [
        ((2000, 2050), (), "vhd-set", 2050 + SYSTEM_GB),
        ((2000, 200), ("shared-disk",), "vhd-set", 2200),
        ((300, 300), (), "virtual-fibre-channel", 600),
    ],
)
def test_listed_nodes_lose_only_what_they_repeat(disks, obstacles, storage, expected):
    listed = tuple(
        Machine(f"SQL{number}", 4, 16, disk, obstacles=obstacles)
        for number, disk in enumerate(disks)
    )
    assert stored_gb(assessed({"DB": {**FCI, **on(storage)}}, listed)) == expected


TWO_BUILDINGS = """\
schema: 1
as_of: 2026-12-29
sites:
- {name: Main, host_release: 2025, host_count: 4, host_cores: 16, host_memory: 256,
   shared_storage: {iscsi: yes}, witness: {two_places: yes, azure: yes},
   places: {replication: %s, round_trip: up-to-5}}
workloads:
- {name: DB, site: Main, product: sql-server, %s, processors: 4, memory: 32, disk_gb: 500,
   tolerated: {outage: 3 min}, disaster: {outage: 3 min, loss: 0}}
"""
ON_VHD_SET = "deployment: fci, wishes: {guest_storage: vhd-set}"
ON_ISCSI = "deployment: fci, guest_storage: {iscsi: yes}, wishes: {guest_storage: iscsi}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replication", "workload", "minutes"),
    [
        ("storage-replica", ON_VHD_SET, 1 + 10),  # Hyper-V retries a lost file every 10 minutes
        ("array", ON_VHD_SET, 1 + 10),
        ("array", ON_ISCSI, 1 + 4),
        ("array-active, arbiter: third-place", ON_VHD_SET, 1),
        ("storage-replica", "deployment: ag", 1),
    ],
)
def test_a_guest_cluster_waits_for_disks_that_were_writable_only_in_the_lost_building(
    replication, workload, minutes
):
    result = assess(parse(TWO_BUILDINGS % (replication, workload)).design)
    outages = {row.event: row for row in result.assessment.rows if row.measure == "rto"}
    building = outages["site-loss"]
    assert building.achieved == (10, minutes * 60)
    assert building.status == ("met" if minutes <= 3 else "at-risk")
    assert (building.reason == "waits-for-shared-disks") == (minutes > 1)
    assert outages["host-loss"].achieved == (10, 60)
