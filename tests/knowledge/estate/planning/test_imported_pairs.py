"""Imported VMs that look like a pair are asked about, kept apart, and credited with nothing."""

from dataclasses import replace

import pytest

from facts.design_file import parse, write
from facts.inventory.reading import read_text
from facts.inventory.scope import leave_out
from facts.inventory.to_design import to_design
from facts.inventory.updating import update_design_from_inventory
from facts.inventory.workloads import propose
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import phrase
from screens.session.role_edits import (
    current_load_sharing_choice,
    servers_may_share_load,
    with_load_sharing_answered,
)
from tests.support.screens.screen_driver import opened

HEAD = "Name,Purpose,OS,vCPU,Memory (GB),Disk (GB),System\n"


def listed(*machines):
    rows = []
    for machine in machines:
        name, purpose, memory, system = (*machine.split("|"), "", "", "")[:4]
        rows.append(f"{name},{purpose},Windows Server 2022,4,{memory or 16},100,{system}\n")
    return read_text(HEAD + "".join(rows))


def design_of(*machines, **answers):
    design = parse(write(to_design(propose(listed(*machines)), "en"))).design
    workloads = (replace(entity, answers=entity.answers | answers) for entity in design.workloads)
    return replace(design, workloads=tuple(workloads))


def pairs(design):
    found = {}
    for workload in design.workloads:
        for vm in workload.machines:
            found.setdefault(vm.pair, []).append(vm.name)
    return sorted(names for pair, names in found.items() if pair)


def built(design):
    advice = recommended(design, "2026-12-29")
    (workload,) = blueprint_of(advice).workloads.values()
    return workload, {task.id for task in advice.tasks}


@pytest.mark.parametrize(
    "machines",
    [
        ("EMR-AP01|電子カルテAP", "EMR-AP02|電子カルテAP"),
        ("chem-web1", "chem-web2"),
        ("chem-rds1", "chem-rds2", "chem-rds3"),
        ("SQL01", "SQL02"),
        ("PRT01|Print server", "PRT02|Print server"),
        ("proxy-a", "proxy-b"),
        ("erp1.corp2.example", "erp2.corp2.example"),
        ("SRV11|Portal (primary)", "SRV12|Portal (secondary)"),
    ],
)
def test_machines_alike_but_for_their_number_are_asked_about_once(machines):
    design = design_of(*machines)
    assert pairs(design) == [[machine.partition("|")[0] for machine in machines]]
    (workload,) = design.workloads
    assert servers_may_share_load(workload)
    assert (workload.answers["shares_load"], current_load_sharing_choice(workload)) == (
        "to-confirm",
        None,
    )


@pytest.mark.parametrize(
    "machines",
    [
        ("vm001", "vm002"),
        ("APP01|Payroll", "APP02|Wiki"),
        ("APP01||16", "APP02||64"),
        ("DC01", "DC02"),
        ("APP01", "BATCH01"),
    ],
)
def test_other_machines_are_not(machines):
    design = design_of(*machines)
    assert pairs(design) == []
    assert not any("shares_load" in workload.answers for workload in design.workloads)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["erp", "web", "rds"])
def test_until_the_answer_a_pair_is_kept_apart_without_a_takeover(name):
    design = design_of(f"{name}1", f"{name}2", **{"survive.host": "yes", "tolerated.outage": 60})
    workload, tasks = built(design)
    assert [vm.apart for vm in workload.machines] == [workload.name] * 2
    assert (workload.guest_layer, workload.group) == ("nothing", None)
    assert "set-anti-affinity" in tasks

    shared = with_load_sharing_answered(design, workload.name, shared=True, stateless=name == "erp")
    assert built(shared)[0].guest_layer != "nothing"

    workload, tasks = built(with_load_sharing_answered(shared, workload.name, shared=False))
    assert [vm.apart for vm in workload.machines] == ["", ""]
    assert "set-anti-affinity" not in tasks


def test_a_yes_credits_nothing_to_other_machines_of_the_workload():
    design = design_of("AP1|||Sales", "AP2|||Sales", "JOB1|||Sales", "GW1|||Sales", "GW2|||Sales")
    workload, _ = built(with_load_sharing_answered(design, "Sales", shared=True, stateless=True))
    apart = {vm.name: vm.apart for vm in workload.machines}
    assert apart["AP1"] == apart["AP2"] != apart["GW1"] == apart["GW2"] != apart["JOB1"] == ""
    assert (workload.guest_layer, workload.stateful) == ("nothing", True)


def test_an_update_finds_a_new_pair_and_keeps_an_answer():
    design = update_design_from_inventory(design_of("erp1"), listed("erp1", "erp2"), "en").design
    (workload,) = design.workloads
    assert (pairs(design), workload.answers["shares_load"]) == ([["erp1", "erp2"]], "to-confirm")
    assert "shares_load" not in leave_out(design, {workload.name: ["erp2"]}).workloads[0].answers

    design = with_load_sharing_answered(design, workload.name, shared=False)
    design = update_design_from_inventory(design, listed("erp1", "erp2", "erp3"), "en").design
    assert design.workloads[0].answers["shares_load"] == "no"


@pytest.mark.slow
def test_the_first_step_asks():
    at = opened("ja", design_of("erp1", "erp2"), "machines", answers=False)
    (radio,) = (radio for radio in at.radio if "shared-load" in radio.key)
    assert phrase("screens.shared-load.stateless", "ja") in radio.options
    answers = radio.set_value("stateless").run().session_state["design"].workloads[0].answers
    assert (answers["shares_load"], answers["stateful"]) == ("yes", "no")
