"""A set of machines is named by the customer's systems, else its tier, else its kind."""

import pytest

from facts.design import Design, Entity
from facts.machines import Machine
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.text.estate.systems import system_name
from tests.support.scenario_files import AS_OF

GENERATED = "Machines (Windows Server 2008 R2, Cluster-1)"


def listed(name, *groups, **answers):
    machines = tuple(Machine(f"vm{n}", group=group) for n, group in enumerate(groups))
    return Entity(name, {"site": "Main", "product": "other", **answers}, machines)


@pytest.mark.parametrize(
    ("workload", "name"),
    [
        (listed("Desk UK (+44)"), "Desk UK (+44)"),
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
