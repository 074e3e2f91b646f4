"""The sized examples meet their requirements with the architecture that they are there to show."""

import pytest

from facts.inventory.reading import read
from hyperv_ha_advisor import assess, load
from tests.support.designs.sized_designs import AS_OF
from tests.support.paths import ROOT

EXAMPLES = ROOT / "examples"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "database", "deployment"),
    [
        ("small-firm", "Accounts DB", "standalone"),
        ("campus", "Records DB", "ag"),
        ("vmware-exit", "ERP DB", "ag"),
    ],
)
def test_the_example_is_met(name, database, deployment):
    result = assess(load(EXAMPLES / f"sized-{name}-2025.yaml"), AS_OF)
    assert result.status == "met"
    assert result.assessment.blueprint.workloads[database].deployment == deployment


def test_the_large_example_holds_the_machines_of_the_inventory():
    inventory = read([("vms.csv", (EXAMPLES / "vmware-inventory.csv").read_bytes())])
    design = load(EXAMPLES / "sized-vmware-exit-2025.yaml")
    assert len(inventory.machines) == sum(len(item.machines) for item in design.workloads) == 300
