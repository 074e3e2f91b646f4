"""The advice judges a plan of networks row by row: ``examples/planned-networks-2022.yaml``.

Each mistake of the plan is caught: put right if it cannot be built, else warned of.
"""

import pytest

from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.exit_codes import SOMETHING_IN_THE_WAY
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.obstacles import obstacles_to_design
from tests.support.example_advice import AS_OF, ROWS, chosen, designed, ids

DRAFT = "Nagoya"


@pytest.fixture(scope="module")
def draft() -> Advice:
    return advise(designed("planned-networks-2022"), AS_OF)


def test_a_plan_with_mistakes_stands_in_the_way(draft: Advice) -> None:
    assert assessment_of(draft).exit_status == SOMETHING_IN_THE_WAY
    # hosts of 2022 do not bind the virtual switch to such a team
    at_fault = {(one.decision.partition("/")[0], one.option) for one in obstacles_to_design(draft)}
    assert ("network_redundancy.guest-service", "lbfo-team") in at_fault


def test_what_cannot_be_built_is_put_right(draft: Advice) -> None:
    decision = draft.decision("network_redundancy.guest-service", DRAFT)
    assert (decision.option("lbfo-team").verdict, decision.chosen) == ("not-supported", "set")


@pytest.mark.parametrize(
    ("topic", "planned", "record"),
    [
        ("network_redundancy.management", "single-nic", "single-adapter-discouraged"),
        ("csv_metric", "by-hand", "cluster-network-preferences-unchanged"),
        ("network_redundancy.iscsi-host", "separate-segments", "iscsi-paths-without-mpio"),
        ("network_role.iscsi-host", "3", "iscsi-network-closed-to-the-cluster"),
    ],
)
def test_each_other_mistake_is_built_with_one_warning(
    draft: Advice, topic: str, planned: str, record: str
) -> None:
    decision = draft.decision(topic, DRAFT)
    assert (decision.chosen, decision.option(planned).verdict) == (planned, "discouraged")
    (warning,) = (
        finding
        for finding in draft.findings
        if any(record in draft.reasons[key].guidance for key in finding.reasons)
    )
    assert warning.severity == "warning"


def test_the_rows_planned_right_are_left_alone(draft: Advice) -> None:
    mistaken = {"guest-service", "management", "iscsi-host"}
    for kind in ROWS.keys() - mistaken:
        redundancy, _, role = ROWS[kind]
        assert chosen(draft, f"network_redundancy.{kind}", DRAFT)[0] == redundancy
        assert chosen(draft, f"network_role.{kind}", DRAFT)[0] == role


def test_the_draft_has_too_few_adapters(draft: Advice) -> None:
    assert "too-few-adapters" in ids(draft, DRAFT)
