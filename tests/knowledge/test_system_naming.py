"""A set of machines is named by the customer's systems, else its tier, else its kind."""

from dataclasses import replace
from pathlib import Path

import pytest

from facts.design import Design, Entity
from facts.design_file import load, parse, write
from facts.inventory.records import ListedMachine
from facts.inventory.to_design import to_design
from facts.inventory.workloads import ProposedWorkload
from facts.machines import Machine
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.text.estate.systems import system_name
from tests.support.scenario_files import AS_OF

GENERATED = "Machines (Windows Server 2008 R2, Cluster-1)"
OF_MACHINES = ("vm0 … vm2", "vm0 + vm1")


def listed(name, *groups, **answers):
    machines = tuple(Machine(f"vm{n}", group=group) for n, group in enumerate(groups))
    workload = Entity(name, {"site": "Main", "product": "other", **answers}, machines)
    return workload.named_by_advisor(name) if name in (GENERATED, *OF_MACHINES) else workload


@pytest.mark.parametrize(
    ("workload", "name"),
    [
        (listed("Desk UK (+44)"), "Desk UK (+44)"),
        (listed("Machines (shop floor)", "", "", ""), "Machines (shop floor)"),
        (listed("Files", "", "", ""), "Files"),
        (listed(GENERATED, "CRM", "ERP", "ERP"), "ERP, CRM"),
        (listed(GENERATED, "ERP", "", ""), "ERP and others"),
        (listed(GENERATED, *"ABCDEF"), "A, B, C and others"),
        (listed(GENERATED, "", "", "", tier="Gold"), "Gold"),
        (listed(GENERATED, "", "", "", guest_system="linux"), "Linux servers"),
        (listed("vm0 … vm2", "", "", "", product="sql-server"), "SQL Server"),
        (listed("vm0 + vm1", "", ""), "vm0, vm1"),
    ],
)
def test_the_name_of_a_workloads_machines(workload, name):
    site = Entity("Main", {"host_release": "2025", "host_count": 1})
    design = Design(sites=(site,), workloads=(workload,), tiers=(Entity("Gold"),))
    blueprint = blueprint_of(advise(design, AS_OF))
    assert system_name(blueprint, blueprint.workloads.values(), "en") == name


def test_a_file_keeps_who_named_a_workload():
    machines = tuple(ListedMachine(name) for name in ("vm0", "vm1"))
    design = to_design([ProposedWorkload("other", "", "", machines)], "en")
    text = write(design)
    assert parse(text).design.workloads[0].has_generated_name
    edited = text.replace("- name: vm0 + vm1", "- name: Payroll")
    assert not parse(edited).design.workloads[0].has_generated_name
    typed = replace(design, workloads=(replace(design.workloads[0], name="Machines (shop floor)"),))
    assert not parse(write(typed)).design.workloads[0].has_generated_name


def test_the_names_that_a_released_import_made_up_are_recognised():
    workloads = load(Path(__file__).parents[1] / "released_1_3" / "imported.yaml").design.workloads
    assert [it.name for it in workloads if not it.has_generated_name] == ["Payroll"]
    assert len(workloads) > 2
