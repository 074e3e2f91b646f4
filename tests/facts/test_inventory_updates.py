"""An update gives the hosts and VMs of a fresh import, apart from what the user has changed."""

import random
from dataclasses import replace

import pytest

from documents.summaries.inventory_summary import update_change_rows
from facts import tiers
from facts.design import Entity
from facts.design_file import parse, write
from facts.inventory.updating import update_design_from_inventory
from tests.support.inputs.exports import SERVER, imported, rvtools_export, with_site_answers
from tests.support.long_proofs import thinned

FOUR, FIVE = [("Prod", 32, 383.881)] * 4, [("Prod", 32, 383.881)] * 5
APPS = {f"APP0{number}": SERVER for number in range(1, 7)}


def updated(design, inventory):
    result = update_design_from_inventory(design, inventory, "en")
    assert parse(write(result.design)).design == result.design
    return result


def random_vm(source):
    return SERVER | {
        "CPUs": source.choice((2, 2, 4)),
        "Memory": source.choice((8192, 8192, 65536)),
        "Firmware": source.choice(("bios", "efi")),
        "Cluster rule(s)": source.choice(("", "", "Affinity", "Anti Affinity")),
        "Cluster rule name(s)": source.choice(("a", "b")),
    }


def random_export(source, hyper_v):
    names = [f"{stem}0{number}" for stem in ("APP", "SQL", "WEB", "DC") for number in (1, 2, 3)]
    vms = {name: random_vm(source) for name in sorted(source.sample(names, source.randint(7, 12)))}
    sizes = source.sample([(16, 255.9), (24, 511.7), (32, 383.9)], source.randint(1, 3))
    hosts = [
        (source.choice(("Prod", "Prod", "DMZ")), *source.choice(sizes))
        for _ in range(source.randint(2, 6))
    ]
    return rvtools_export(vms, hosts, system="Windows Server 2022" if hyper_v else "VMware ESXi 8")


def estate(design):
    """The hosts, the VMs and their pairs. Known VMs keep their workloads, so those may differ."""
    vms = [(each.answers["product"], vm) for each in design.workloads for vm in each.machines]
    return (
        [(site.name, site.answers) for site in design.sites],
        {(product, replace(vm, pair="")) for product, vm in vms},
        {frozenset(it.name for _, it in vms if it.pair == vm.pair) for _, vm in vms if vm.pair},
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(20), 2))
def test_an_update_equals_a_fresh_import(seed):
    source = random.Random(seed)
    first, *later = (random_export(source, hyper_v=seed % 3 == 2) for _ in range(3))
    design = imported(first)
    for inventory in later:
        design = updated(design, inventory).design
        assert estate(design) == estate(imported(inventory))
        assert updated(design, inventory).changes == ()


@pytest.mark.parametrize("is_of_earlier_release", [False, True])
def test_the_number_of_hosts_changes_together_with_their_cores(is_of_earlier_release):
    design = imported(rvtools_export(APPS, FOUR))
    if is_of_earlier_release:
        design = with_site_answers(design, {"old_hosts.listed": None})
    result = updated(design, rvtools_export(APPS, FIVE))
    answers = result.design.sites[0].answers
    keys = ("vsphere.hosts", "vsphere.host_memory", "old_hosts.cores")
    assert [answers[key] for key in keys] == [5, 384, 160]
    assert "vSphere hosts today 4 → 5" in [row.details for row in update_change_rows(result, "en")]


def test_a_figure_that_the_user_changed_is_kept_and_reported():
    design = with_site_answers(imported(rvtools_export(APPS, FOUR)), {"vsphere.hosts": 2})
    result = updated(design, rvtools_export(APPS, FIVE))
    assert result.design.sites[0].answers["vsphere.hosts"] == 2
    assert [change.name for change in result.changes if change.kind == "differs"] == [
        "vsphere.hosts"
    ]


def test_a_list_without_hosts_leaves_them_alone():
    design = imported(rvtools_export(APPS, FOUR))
    assert updated(design, rvtools_export(APPS, [])).design.sites == design.sites


def with_exception(design, name, answers):
    """The VMs are in the tier Standard, but one has a workload with other answers."""
    workloads = []
    for workload in design.workloads:
        usual = replace(workload, answers={**workload.answers, "tier": "Standard"})
        if own := tuple(vm for vm in workload.machines if vm.name == name):
            workloads.insert(0, Entity("Exception", {**usual.answers, **answers}, own))
        if others := tuple(vm for vm in workload.machines if vm.name != name):
            workloads.append(replace(usual, machines=others))
    defined = (Entity("Standard", {"tolerated.outage": 900}), Entity("Low"))
    return tiers.copy_tier_objectives_to_workloads(
        replace(design, tiers=defined, workloads=tuple(workloads))
    )


@pytest.mark.parametrize("exception", ["APP01", "APP02", "SQL09"])
@pytest.mark.parametrize("answers", [{"tier": "Low"}, {"tolerated.outage": 86400}])
def test_a_new_vm_never_takes_the_targets_of_an_exception(exception, answers):
    known = APPS | {"SQL09": SERVER}
    design = with_exception(imported(rvtools_export(known, [])), exception, answers)
    result = updated(design, rvtools_export(known | {"APP07": SERVER, "HR-SQL": SERVER}, []))
    targets = {
        vm.name: (each.answers["tier"], each.answers.get("tolerated.outage"))
        for each in result.design.workloads
        for vm in each.machines
    }
    assert targets["APP07"] == targets["HR-SQL"] == ("Standard", 900)
    added = [row.details for row in update_change_rows(result, "en") if row.kind == "Added"]
    assert added == ["Tier: Standard"] * 2


def test_a_new_vm_follows_its_own_series_rather_than_the_majority():
    known = APPS | {"LAB01": SERVER}
    design = with_exception(imported(rvtools_export(known, [])), "LAB01", {"tier": "Low"})
    result = updated(design, rvtools_export(known | {"LAB02": SERVER}, []))
    assert [vm.name for vm in result.design.workload("Exception").machines] == ["LAB01", "LAB02"]
