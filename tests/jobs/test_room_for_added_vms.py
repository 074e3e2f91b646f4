"""A recommendation that adds a VM includes the room for it, so that nothing is bought twice."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.replies import open_decisions
from tests.support.jobs.choosing import about, taken
from tests.support.outputs.rationale import findings

CONTROLLERS = "single-domain-controller"
SECOND = (CONTROLLERS, "two-controllers")
UPGRADE = ("missed", "cure")


def clinic(installed, volume=4000, controller=16):
    """Return two hosts, one of which has to hold 144 GB of VMs and the domain controllers.

    A host of 192 GB has 172 for VMs, which is enough for one controller of 16 GB and not for two.
    """
    loaded = parse(f"""
schema: 2
as_of: 2027-01-03
sites:
  - {{name: Clinic, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
     host_installed_memory: {installed}, volume_gb: {volume}, shared_storage: {{iscsi: yes}},
     switches: 2, wishes: {{witness: disk}}, offsite: {{backup: yes}}}}
workloads:
  - {{name: Domain, site: Clinic, product: ad-domain-controller, instances: 1, processors: 2,
     memory: {controller}, disk_gb: 500, tolerated: {{outage: 1 h}}}}
  - {{name: Apps, site: Clinic, product: other, instances: 4, processors: 2, memory: 36,
     disk_gb: 200, tolerated: {{outage: 1 h}}}}
""")
    assert not loaded.problems
    return loaded.design


def memory_of(design):
    return design.site("Clinic").answers["host_installed_memory"]


def has_miss(design):
    return any(row.decision.topic == "missed" for row in open_decisions(assess(design).advice))


def row_on(design, topic):
    number = str(about(design, topic).number)
    return next(row for row in findings(report(assess(design))) if row["No."] == number)


def test_both_rows_name_the_larger_size_before_anything_is_ordered():
    design = clinic(128)
    upgrade, second = (row_on(design, topic) for topic in ("missed", CONTROLLERS))
    assert "from 128 to 192 GB" in upgrade["Our recommendation"]
    assert f"too small if No. {second['No.']} is carried out" in upgrade["Decision"]
    assert "from 192 to 256 GB" in second["Our recommendation"]
    assert f"in place of that of No. {upgrade['No.']}" in second["Our recommendation"]


@pytest.mark.slow
@pytest.mark.parametrize("order", [(UPGRADE, SECOND), (SECOND, UPGRADE)])
def test_any_order_buys_the_memory_once_and_stays_urgent(order):
    design = clinic(128)
    for topic, choice in order:
        if topic == CONTROLLERS or has_miss(design):
            design = taken(design, topic, choice)
    assert (memory_of(design), has_miss(design)) == (256, False)
    page = report(assess(design))
    assert (
        page.count("| Memory upgrade | From 128 to 256 GB") == page.count("| Memory upgrade") == 1
    )
    assert "Act now" in row_on(design, CONTROLLERS)["Priority"]
    assert memory_of(choose(design, about(design, CONTROLLERS).id, "withdraw")) == 192


@pytest.mark.slow
@pytest.mark.parametrize(
    ("installed", "volume", "memory"), [(192, 4000, 256), (256, 2400, 256), (192, 2400, 256)]
)
def test_a_second_controller_raises_no_miss(installed, volume, memory):
    design = clinic(installed, volume)
    assert not has_miss(design)
    assert "This takes more capacity." in row_on(design, CONTROLLERS)["Our recommendation"]
    after = taken(design, *SECOND)
    assert (memory_of(after), has_miss(after)) == (memory, False)


@pytest.mark.slow
def test_no_memory_is_bought_if_the_controller_fits():
    design = clinic(192, controller=4)
    assert row_on(design, CONTROLLERS)["Our recommendation"] == "Run two domain controllers."
    assert memory_of(taken(design, *SECOND)) == 192


@pytest.mark.slow
def test_a_declined_upgrade_does_not_come_back_with_the_controller():
    assert memory_of(taken(taken(clinic(128), "missed", "accept"), *SECOND)) == 128


@pytest.mark.slow
def test_one_controller_keeps_the_smaller_upgrade():
    design = taken(clinic(128), CONTROLLERS, "one-controller")
    assert "too small" not in report(assess(design))
    assert memory_of(taken(design, *UPGRADE)) == 192
