"""The facts that the rules of each stage can read."""

from collections.abc import Mapping

import pytest

from facts.design import Design, Entity
from facts.question_bank import Value
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.engine.reasoner import Reasoner
from knowledge.reasoning.rule_base import reasoners_by_stage
from knowledge.rules import Stage


def facts_of_a_small_design() -> dict[Stage, Mapping[str, Value]]:
    """The wide fact that each stage hands to its rules."""
    seen: dict[Stage, Mapping[str, Value]] = {}
    original = Reasoner.run
    stage_of = {id(reasoner): stage for stage, reasoner in reasoners_by_stage().items()}

    def run(self: Reasoner, facts: Mapping[str, Value]) -> object:
        seen[stage_of[id(self)]] = dict(facts)
        return original(self, facts)

    patch = pytest.MonkeyPatch()
    patch.setattr(Reasoner, "run", run)
    site = Entity("A", {"host_release": "2022", "host_count": 2})
    workload = Entity("W", {"site": "A", "product": "other"})
    advise(Design(sites=(site,), workloads=(workload,)), "2026-11-22")
    patch.undo()
    return seen


WIDE = facts_of_a_small_design()
