"""The examples, scenarios and random designs whose reasons are followed, by name."""

from functools import cache

import pytest

from facts.design import Design
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from tests.support.example_advice import AS_OF, designed
from tests.support.knowledge.scenario_files import scenarios
from tests.support.large_design import large_design
from tests.support.paths import ROOT
from tests.support.random_designs import random_design

EXAMPLES = sorted(one.stem for one in (ROOT / "examples").glob("*.yaml"))
SOME_SCENARIOS = [one.name for one in scenarios()][::7]
NAMES = [
    *(*EXAMPLES, *SOME_SCENARIOS, *(f"random {seed}" for seed in range(12))),
    pytest.param("large", marks=pytest.mark.release),
]


@cache
def advice_on(name: str) -> Advice:
    return advise(_design(name), AS_OF)


def _design(name: str) -> Design:
    if name == "large":
        return large_design()
    if name.startswith("random "):
        return random_design(int(name.removeprefix("random ")))
    if name in EXAMPLES:
        return designed(name)
    return next(one.design for one in scenarios() if one.name == name)
