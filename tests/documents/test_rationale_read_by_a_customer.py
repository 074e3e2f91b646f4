"""Sentences that were true for the advisor, and that a customer would have misread."""

import pytest

from hyperv_ha_advisor import assess, choose, report
from tests.support.designs.fix_designs import AD, DR, LINK, MAIN, design_of, system
from tests.support.jobs.plans import after_plan
from tests.support.outputs.rationale import chapter, findings

pytestmark = pytest.mark.slow

RUNNING = {"standing": True, "host_release": 2022, "host_cores": 16, "host_installed_memory": 256}
ARRAY = MAIN | RUNNING | {"host_count": 3, "shared_storage": {"iscsi": True}, "volume_gb": 12000}
ARRAY |= {"wishes": {"witness": "disk"}, "daily_change_percent": 3}
DIRECTORY = system("AD", AD, 2, 4, 80, deployment="multi-master", instances=2)
ORDERS = system("Orders", "other", 4, 32, 900, tolerated={"outage": "30 min"})


def decision_id(design, topic):
    rows = assess(design).to_dict()["customer_decisions"]
    return next(row["id"] for row in rows if row["id"].startswith(topic))


def test_an_agreed_second_switch_is_work_and_is_bought_like_any_other_item():
    design = design_of([ARRAY | {"switches": 1}], [DIRECTORY, ORDERS])
    text = report(assess(choose(design, decision_id(design, "single-switch"), "two-paths")))

    assert "cabled to both switches" not in chapter(text, "Assumptions to confirm")
    assert "Optional" not in chapter(text, "To buy")
    assert "| Switch | A second one" in chapter(text, "Order list")
    assert "all systems except" not in chapter(text, "Risks that remain")


@pytest.mark.parametrize("volume_gb", range(1300, 1500, 50))
def test_a_lack_of_disk_space_never_makes_us_recommend_a_single_domain_controller(volume_gb):
    alone = system("AD", AD, 2, 4, 80)
    text = report(assess(design_of([ARRAY | {"volume_gb": volume_gb}], [alone, ORDERS])))

    (row,) = (row for row in findings(text) if "only one domain controller" in row["Issue"])
    assert "Run one domain controller" not in row["Our recommendation"]


@pytest.mark.release
def test_a_dag_with_one_local_member_says_where_it_fails_over():
    mail = system("Mail", "exchange", 8, 64, 1500, product_release=2025, second_copy={"site": "DR"})
    mail |= {"tolerated": {"outage": "30 min"}, "disaster": {"outage": "8 h", "loss": "1 h"}}
    mail |= {"wishes": {"second_copy": "hyper-v-replica"}, "instances": 1}
    design = design_of([MAIN, DR], [DIRECTORY, ORDERS, mail], [LINK | {"replica_mbps": 500}])

    protection = chapter(report(after_plan(design)), "How the VMs are protected")
    assert "only one member at Main. If that server stops, the member at DR takes" in protection


@pytest.mark.release
def test_a_lack_of_memory_does_not_hide_which_guest_cluster_a_target_needs():
    site = MAIN | {"host_count": 3, "host_cores": 16, "host_installed_memory": 128}
    site |= {"shared_storage": {"iscsi": True}}
    wish = {"wishes": {"guest_layer": "guest-cluster"}}
    urgent = system("DB", "sql-server", 8, 64, 800, tolerated={"outage": "2 min"}) | wish
    patient = system("Files", "file-server", 4, 16, 900, tolerated={"outage": "15 min"}) | wish
    others = system("Office", "other", 2, 12, 100, instances=12)
    text = report(assess(design_of([site], [DIRECTORY, urgent, patient, others])))

    advice = [row["Our recommendation"] for row in findings(text)]
    assert any(cell.startswith("Increase the memory") for cell in advice)
    assert "Run Files on the host cluster alone." in advice
    assert any(cell.startswith("Keep the guest cluster") and "DB" in cell for cell in advice)


@pytest.mark.parametrize("is_reported", [True, False])
def test_the_summary_states_a_replica_as_a_fact_only_if_it_was_reported(is_reported):
    reserve = DR | RUNNING | {"host_count": 1, "volume_gb": 9000, "local_controller": "outside"}
    orders = ORDERS | {"disaster": {"outage": "8 h", "loss": "1 h"}, "second_copy": {"site": "DR"}}
    orders |= {"wishes": {"second_copy": "hyper-v-replica"}} if is_reported else {}
    design = design_of([ARRAY, reserve], [DIRECTORY, orders], [LINK | {"replica_mbps": 100}])

    summary = chapter(report(assess(design)), "Summary")
    assert (", and replicates 1 of them" in summary) == is_reported
    assert ("We assume that it replicates 1 of them" in summary) != is_reported
