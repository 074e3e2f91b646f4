"""One more small, unrelated system changes no recommended fix, apart from its figures."""

from dataclasses import replace

import pytest

from facts.design import Entity
from hyperv_ha_advisor import assess, load
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.for_check.cure_trials import is_recovery_target
from knowledge.plan.planning import plan_of
from knowledge.search.methods.designs import chosen_method
from tests.support.jobs.plans import HEALTH_CHECK, faulty, with_small_systems
from tests.support.paths import ROOT

WORKS = ROOT / "tests/released/1.9/works-21.yaml"


def recommended_fixes(design):
    """What each step changes. Sizes may follow the load, but a relaxed target may not."""
    plan = plan_of(assess(design).advice)
    assert not plan.is_partial
    return [
        (
            {
                (event, name): chosen_method(
                    blueprint_of(step.best_fix.after).workloads[name], event
                )
                for event, name in step.best_fix.methods
            },
            {
                point: None if isinstance(value, int) and not is_recovery_target(point) else value
                for point, value in step.best_fix.changed_answers.items()
            },
        )
        for step in plan.steps
    ]


def with_vms(design, total):
    """The design with one more system, whose tiny VMs bring the whole to a number."""
    workloads = blueprint_of(assess(design).advice).workloads.values()
    count = total - sum(len(workload.machines) for workload in workloads)
    small = with_small_systems(design, len(design.workloads) + 1).workloads[-1]
    tiny = Entity(small.name, {**small.answers, "instances": count, "disk_gb": 1})
    return replace(design, workloads=(*design.workloads, tiny))


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        *("files-without-loss", HEALTH_CHECK, "clinic", "database-without-loss", "factory"),
        *(pytest.param(name, marks=pytest.mark.release) for name in ("office", "no-second-site")),
    ],
)
def test_the_twenty_first_system_changes_no_fix(name):
    # With 16 cores, the office's 21st system would be the first that lacks a processor.
    cores = [("host_cores: 16", "host_cores: 24")] if name == "office" else []
    smaller, larger = (with_small_systems(faulty(name, *cores), total) for total in (20, 21))
    assert recommended_fixes(smaller) == recommended_fixes(larger) != []


@pytest.mark.slow
@pytest.mark.parametrize("name", ["files-without-loss", HEALTH_CHECK])
def test_the_three_hundred_and_first_vm_changes_no_fix(name):
    smaller, larger = (with_vms(faulty(name), total) for total in (300, 301))
    assert recommended_fixes(smaller) == recommended_fixes(larger) != []


@pytest.mark.slow
def test_memory_is_enlarged_again_for_the_vms_that_later_steps_add():
    plan = plan_of(assess(load(WORKS)).advice)
    assert plan.steps == plan.decisions
    assert not [row for row in assessment_of(plan.after).rows if row.status.is_not_met_or_at_risk]
    memory = [
        step
        for step in plan.steps
        if ("Plant", "host_memory")
        in {(point.label, point.question) for point in step.best_fix.changed_answers}
    ]
    assert memory == [plan.steps[0]]


@pytest.mark.slow
def test_a_large_shortage_gets_larger_hosts_and_not_four_times_as_many():
    first = plan_of(assess(faulty("sixty-systems")).advice).steps[0]
    assert [point.question for point in first.best_fix.changed_answers] == ["host_memory"]
