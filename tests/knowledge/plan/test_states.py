"""The state "Today" is true today, whatever has been agreed or planned since."""

from pathlib import Path

import pytest

from facts.design_file import load
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions.summary.states import StateKind, is_health_check, states_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.proposals.variants import recommended
from knowledge.text.row_numbers import row_numbers_text

TESTS = Path(__file__).parents[2]
AS_OF = "2027-01-04"


def advice_on(path):
    return recommended(load(TESTS / path).design, AS_OF)


def results(advice):
    rows = assessment_of(advice).rows
    return sorted(repr((row.measure, row.status, row.workload, row.event)) for row in rows)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["third-host", "replica-and-disk", "witness-share"])
def test_today_is_the_same_before_and_after_the_fixes_are_agreed(name):
    found = advice_on(f"released/1.11/{name}.yaml")
    agreed = advice_on(f"released/1.11/{name}.applied.signed.yaml")

    assert [state.kind for state in states_of(found)] == [StateKind.TODAY, StateKind.WITH_OPEN]
    today, later = states_of(agreed)
    assert (today.kind, later.kind) == (StateKind.TODAY, StateKind.AGREED)
    assert results(today.advice) == results(found)
    assert later.advice is agreed
    assert set(states_of(found)[-1].numbers) <= set(later.numbers)


def test_a_value_planned_by_hand_is_not_there_today():
    today, planned = states_of(advice_on("documents/change_designs/third-host.yaml"))

    assert [cluster.hosts for cluster in blueprint_of(today.advice).clusters.values()] == [2]
    assert [cluster.hosts for cluster in blueprint_of(planned.advice).clusters.values()] == [3]
    assert planned.has_other_work


@pytest.mark.slow
def test_nothing_is_replicated_today_to_a_site_that_is_still_to_be_built():
    advice = advice_on("documents/change_designs/new-recovery-site.yaml")
    today = blueprint_of(states_of(advice)[0].advice)

    assert not is_health_check(advice)
    assert any(workload.copy for workload in blueprint_of(advice).workloads.values())
    assert not any(workload.copy for workload in today.workloads.values())


@pytest.mark.parametrize(
    ("numbers", "english", "japanese"),
    [
        ([7, 8], "7 and 8", "7、8"),
        ([4, 2, 3, 1], "1 to 4", "1～4"),
        ([1, 2, 3, 6, 9], "1 to 3, 6 and 9", "1～3、6、9"),
    ],
)
def test_three_or_more_numbers_in_a_row_become_a_range(numbers, english, japanese):
    assert (row_numbers_text(numbers, "en"), row_numbers_text(numbers, "ja")) == (english, japanese)


@pytest.mark.slow
def test_agreed_encryption_of_running_replicas_is_work_and_no_condition():
    design = load(TESTS.parent / "examples" / "health-check-2022.yaml").design
    before = assess(design).to_dict()["customer_decisions"]
    (key,) = (row["id"] for row in before if row["id"].startswith("replication-in-the-clear"))
    after = assess(choose(design, key, "encrypt"))
    today, agreed, _ = states_of(after.advice)

    assert len(after.to_dict()["customer_decisions"]) == len(before)
    assert agreed.numbers == (5,)
    assert blueprint_of(today.advice).choice("replica_authentication", "Files").option == "kerberos"
