"""An availability group on Linux has no witness, and needs three replicas. Model-labelled."""

import pytest

from hyperv_ha_advisor import report
from knowledge.fixes.for_check.cures import cure_for_row
from tests.support.designs.design_files import assess_file, rows_of

DESIGN = "group-on-linux"
WITNESSES = ("file-share", "third-place", "cloud", "machine", "disk")


def changed_answers(result, row):
    return {point.question: value for point, value in cure_for_row(result.advice, row).changes}


@pytest.mark.slow
def test_it_gets_three_replicas_on_three_hosts_and_no_witness():
    result = assess_file(DESIGN)
    blueprint = result.assessment.blueprint
    workload = blueprint.workloads["DB"]
    assert (workload.group.members, workload.group.witness) == (3, None)
    assert blueprint.clusters[workload.cluster].hosts == 3
    text = report(result, "en", appendices=True)
    assert "share for the witness" not in text
    assert "Give the availability group a witness" not in text


def test_its_takeover_is_at_risk_because_of_fencing():
    row = rows_of(assess_file(DESIGN), "host-loss", "rto")["DB"]
    assert (row.status, row.reason) == ("at-risk", "group-on-linux")


@pytest.mark.slow
def test_the_same_group_on_windows_is_a_pair_with_a_witness():
    result = assess_file(DESIGN, {"DB": {"guest_system": 2025}})
    group = result.assessment.blueprint.workloads["DB"].group
    assert (group.members, group.witness.kind) == (2, "file-share")
    assert rows_of(result, "host-loss", "rto")["DB"].status == "met"
    assert "Give the availability group a witness" in report(result, "en", appendices=True)


def test_two_replicas_are_not_supported_and_the_cure_is_a_third():
    result = assess_file(DESIGN, {"DB": {"instances": 2}})
    row = rows_of(result, "normal-operation", "support")["DB"]
    assert (row.status, row.reason) == ("not-met", "pair-on-linux")
    changes = changed_answers(result, row)
    assert changes["instances"] == 3
    assert "guest_witness" not in changes


@pytest.mark.slow
@pytest.mark.parametrize("witness", WITNESSES)
def test_a_stated_witness_is_refused(witness):
    result = assess_file(DESIGN, {"DB": {"guest_witness": witness}})
    (row,) = (row for row in result.assessment.rows if row.reason == "witness-on-linux")
    assert row.status == "not-met"
    assert changed_answers(result, row)["guest_witness"] == "nothing"
    assert result.assessment.order_items == assess_file(DESIGN).assessment.order_items
