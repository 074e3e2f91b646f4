"""What runs in Azure, what it reaches from there, and when it is chosen. Model-labelled."""

import random

import pytest

from knowledge.estate.blueprint.parts import AZURE, PartKind
from tests.support.designs.design_files import (
    CONTROLLER,
    assess_file,
    is_met_with_a_controller_in_azure,
    is_plainly_met,
    rows_of,
)

BACKUP = {"backup": "yes", "backup_hours": 4, "restore_mb_s": 500, "lead_hours": 1}


def balanced_in_azure(result):
    parts = result.assessment.blueprint.infrastructure
    balancers = (part for part in parts if part.kind is PartKind.LOAD_BALANCER)
    return [name for part in balancers if part.place == AZURE for name in part.workloads]


def unreachable(result):
    return [row.workload for row in result.assessment.rows if row.reason == "provider-unreachable"]


def test_an_nlb_farm_gets_a_load_balancer_in_azure():
    result = assess_file("nlb-in-azure", {"DC": CONTROLLER})
    assert result.assessment.blueprint.workloads["Web"].guest_layer == "guest-nlb"
    assert balanced_in_azure(result) == ["Web"]
    assert "load-balancer" in {item.kind for item in result.assessment.order_items}
    assert "replace-nlb-in-azure" in {task.id for task in result.advice.tasks}
    assert is_met_with_a_controller_in_azure(result)


def test_an_nlb_farm_that_stays_at_its_site_gets_none():
    assert not balanced_in_azure(assess_file("nlb-in-azure", {"Web": {"disaster": None}}))


@pytest.mark.parametrize("deployment", [None, "standalone", "dhcp-failover", "pool"])
def test_a_dhcp_server_in_azure_is_at_risk(deployment):
    result = assess_file("dhcp-in-azure", {"DHCP": {"deployment": deployment}})
    row = rows_of(result, "site-loss", "rto")["DHCP"]
    assert (row.status, row.reason) == ("at-risk", "dhcp-in-azure")


def test_a_role_that_azure_supports_is_met():
    changes = {"DC": CONTROLLER, "DHCP": {"product": "dns-server"}}
    assert is_met_with_a_controller_in_azure(assess_file("dhcp-in-azure", changes))


def test_a_database_at_a_site_without_azure_is_out_of_reach():
    result = assess_file("azure-line-denied")
    assert (result.status, unreachable(result)) == ("not-met", ["App"])


def test_a_site_with_a_connection_to_azure_is_in_reach():
    changes = {"DC": CONTROLLER, "B": {"witness": {"azure": "yes"}}}
    assert is_plainly_met(assess_file("azure-line-denied", changes))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_the_line_to_azure_is_missing_only_where_it_is_denied(seed):
    witness, offsite = random.Random(seed).choices(("yes", "no", None), k=2)
    site = {"witness": {"azure": witness}, "offsite": {"azure": offsite}}
    result = assess_file("azure-line-denied", {"B": site})
    answers = (witness, offsite)
    assert bool(unreachable(result)) == ("no" in answers and "yes" not in answers)


@pytest.mark.slow
@pytest.mark.parametrize(
    "changes",
    [{}, {"Mail": {"second_copy": {"site": "B"}}}, {"A": {"offsite": {"azure_mbps": 500}}}],
    ids=["as reported", "site named", "bandwidth stated"],
)
def test_a_dag_at_the_recovery_site_comes_before_azure(changes):
    result = assess_file("azure-over-dag", changes)
    mail = result.assessment.blueprint.workloads["Mail"]
    assert (mail.deployment, mail.offsite, result.status) == ("dag", None, "met")


@pytest.mark.slow
def test_the_dag_is_plainly_met_with_a_controller():
    assert is_plainly_met(assess_file("azure-over-dag", {"DC": CONTROLLER}))


def test_a_preference_for_azure_stays():
    changes = {"Mail": {"wishes": {"second_copy": "azure-site-recovery"}}}
    assert assess_file("azure-over-dag", changes).assessment.blueprint.workloads["Mail"].offsite


@pytest.mark.parametrize(
    ("loss", "mbps", "kind", "status"),
    [
        ("1 d", "unknown", "backup-restore", "met"),
        ("1 d", None, "azure-site-recovery", "met"),
        ("1 h", None, "azure-site-recovery", "met"),
    ],
)
def test_a_backup_that_meets_the_limits_comes_before_an_unknown_loss(loss, mbps, kind, status):
    site = {"offsite": {**BACKUP, "azure_mbps": mbps}}
    changes = {"A": site, "DHCP": {"product": "other", "disaster": {"loss": loss}}}
    result = assess_file("dhcp-in-azure", changes)
    assert (result.assessment.blueprint.workloads["DHCP"].offsite.kind, result.status) == (
        kind,
        status,
    )
