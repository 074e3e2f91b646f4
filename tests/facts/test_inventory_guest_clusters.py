"""Imported VMs that share a disk are designed as a guest cluster."""

import random

import pytest

from facts.inventory.reading import read
from facts.inventory.to_design import to_design
from facts.inventory.workloads import propose
from knowledge.briefing.assumption_kinds import Premise
from knowledge.briefing.assumptions import assumptions_for
from tests.support.designs.open_estates import proposed

WINDOWS, LINUX = "Microsoft Windows Server 2022 (64-bit)", "Red Hat Enterprise Linux 9 (64-bit)"


def proposals(shared_disks, system=WINDOWS):
    """The workloads of an RVTools export; each VM has its own disk and the named shared ones."""
    info = ["VM,Powerstate,CPUs,Memory,Cluster,OS according to the configuration file"]
    disks = ["VM,Powerstate,Disk,Capacity MiB,Shared Bus,Path"]
    for name, shared in shared_disks.items():
        info.append(f"{name},poweredOn,4,16384,Prod,{system}")
        disks.append(f"{name},poweredOn,Hard disk 1,40960,noSharing,[ds] {name}.vmdk")
        for number, disk in enumerate(shared, 2):
            disks.append(
                f"{name},poweredOn,Hard disk {number},153600,physicalSharing,[ds] {disk}.vmdk"
            )
    tabs = (("RVTools_tabvInfo.csv", info), ("RVTools_tabvDisk.csv", disks))
    return propose(read([(file, "\n".join(rows).encode()) for file, rows in tabs]))


@pytest.mark.slow
@pytest.mark.parametrize(("first", "kind"), [("orders02", "cluster"), ("sql02", "fci")])
def test_a_pair_gets_shared_storage_and_a_witness(first, kind):
    found = proposals({first: "q", "orders03": "q", "orders04": "", "payroll": ""})
    hints = [(hint.kind, hint.machines) for proposal in found for hint in proposal.redundancy_hints]
    assert hints == [("guest-cluster", (first, "orders03"))]
    result = proposed(to_design(found, "en"))
    blueprint = result.assessment.blueprint
    (pair,) = (workload for workload in blueprint.workloads.values() if workload.group)
    assert (pair.group.kind, pair.group.members, pair.group.witness.kind) == (kind, 2, "disk")
    assert blueprint.choice("guest_storage", pair.name).option == "vhd-set"
    assert sum(vm.size.disk for vm in pair.machines) == 2 * 40 + 150
    assert result.status == "met"
    (guess,) = (
        it for it in assumptions_for(result.advice) if it.statement is Premise.GUEST_CLUSTER
    )
    assert (guess.names, guess.is_for_customer) == ((pair.name,), True)


def test_linux_nodes_are_not_taken_for_a_windows_cluster():
    (found,) = proposals({"pg1": "q", "pg2": "q"}, LINUX)
    assert (found.answers_if_guest_cluster, [hint.kind for hint in found.redundancy_hints]) == (
        {},
        ["shared-disk"],
    )


@pytest.mark.parametrize("seed", range(10))
def test_all_that_share_a_disk_are_in_one_cluster_and_nobody_else(seed):
    source = random.Random(seed)
    disks = {f"app{n}": set(source.sample("abcdefghij", source.randint(0, 2))) for n in range(9)}
    expected = []
    for name, own in disks.items():
        joined = [group for group in expected if any(own & disks[other] for other in group)]
        expected = [group for group in expected if group not in joined] + [{name}.union(*joined)]
    found = proposals({name: sorted(own) for name, own in disks.items()})
    assert {
        frozenset(vm.name for vm in proposal.machines)
        for proposal in found
        if proposal.answers_if_guest_cluster
    } == {frozenset(group) for group in expected if len(group) > 1}
