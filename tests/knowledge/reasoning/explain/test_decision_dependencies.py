"""Which decisions hang on an answer: listed in brief by the advice, followed where asked for."""

from collections.abc import Mapping
from dataclasses import replace

import pytest

from benchmarks import estates
from facts.design import Design, Entity
from facts.question_bank import Value
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.dependents import DecisionDependencies

AS_OF = "2026-11-22"
SITE = Entity("Main", {"host_release": "2022", "host_count": 3, "shared_storage.fc-san": "yes"})
FILES = {"site": "Main", "product": "print-server", "survive.host": "unknown"}
IDLE = {
    "site": "Main",
    "product": "other",
    **{f"survive.{event}": "no" for event in ("host", "service", "guest-system", "maintenance")},
}


def advice(**workloads: Mapping[str, Value]) -> Advice:
    named = tuple(Entity(name, answers) for name, answers in workloads.items())
    return advise(Design(sites=(SITE,), workloads=named), AS_OF)


def test_one_workload_bears_on_another_through_their_site() -> None:
    """Whether there is a host cluster hangs on FILES alone, and on that what restarts IDLE."""
    found = advice(FILES=FILES, IDLE=IDLE)
    point = next(question for question in found.open_questions if question.name == "FILES")
    assert "platform/site:Main" in point.decisions
    assert not any(key.endswith(":IDLE") for key in point.decisions)
    host_layer = found.decision("host_layer", "IDLE")
    assert host_layer.rests_on == ("platform/site:Main",)
    assert host_layer.provisional
    dependencies = DecisionDependencies(found)
    assert "host_layer" in dependencies.topics_affected_by(point)
    assert dependencies.unknown_answers_behind(host_layer) == [point]


def test_an_answer_that_settles_nothing_more_is_behind_nothing() -> None:
    """FILES needs a host cluster whatever happens, so the platform leaves nothing open."""
    found = advice(FILES={**FILES, "survive.host": "yes"}, IDLE={**IDLE, "instances": "unknown"})
    assert found.decision("platform", "Main").chosen == "host-cluster"
    dependencies = DecisionDependencies(found)
    point = next(question for question in found.open_questions if question.name == "IDLE")
    assert not any(
        point in dependencies.unknown_answers_behind(d)
        for d in found.decisions
        if d.name == "FILES"
    )


def test_defaults_bear_on_decisions_that_are_settled_too() -> None:
    found = advice(FILES={"site": "Main", "product": "print-server"})
    dependencies = DecisionDependencies(found)
    assumed = next(
        assumption for assumption in found.assumptions if assumption.question == "survive.host"
    )
    settled = found.decision("pair", "FILES")
    assert settled.chosen
    assert settled.id in assumed.decisions
    assert "pair" in dependencies.topics_affected_by(assumed)


@pytest.mark.release
@pytest.mark.parametrize("unknown", [False, True])
def test_what_is_listed_grows_with_the_estate_and_not_with_its_square(unknown: bool) -> None:
    def listed(count: int) -> int:
        design = estates.distinct(count)
        if unknown:
            opened = (
                replace(workload, answers={**workload.answers, "survive.host": "unknown"})
                for workload in design.workloads
            )
            design = replace(design, workloads=tuple(opened))
        found = advise(design, AS_OF)
        listed = [question.decisions for question in found.open_questions]
        listed += [assumption.decisions for assumption in found.assumptions]
        return sum(map(len, listed))

    assert listed(80) < 3 * listed(40), "twice the estate, four times as much by its square"


def test_an_answer_unknown_through_its_condition_is_followed_to_the_condition() -> None:
    """Trust, firewall and recovery options are asked where the service has to survive."""
    found = advice(FILES={"site": "Main", "product": "other", "survive.service": "unknown"})
    monitoring = found.decision("monitoring", "FILES")
    assert monitoring.provisional
    behind = DecisionDependencies(found).unknown_answers_behind(monitoring)
    assert [point.question for point in behind] == ["survive.service"]
