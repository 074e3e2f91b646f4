"""One walk through the corpus: each step is taken once, and all its properties are checked.

To add a property, write a function of the step in ``tests/support/walk/`` and list it in that
module's ``PROPERTIES``. If a new seed fails, save its design in ``tests/jobs/designs/``.
"""

import random
from itertools import product

import pytest
import yaml

from tests.support.jobs.step_checks import fresh_advice
from tests.support.paths import ROOT
from tests.support.walk import applied, chosen, corpus, met, opened, signed

KNOWN_FAULTS = yaml.safe_load((ROOT / "tests/support/walk/known_faults.yaml").read_bytes())
MOST_OPTIONS = 8
"""Each option takes several searches for fixes, so a design with more gets a fixed sample."""


@pytest.fixture(
    scope="module",
    params=[
        pytest.param(name, marks=pytest.mark.slow if name in corpus.IN_CI else pytest.mark.release)
        for name in corpus.ALL
    ],
)
def name(request):
    return request.param


@pytest.fixture(scope="module")
def advice(name):
    return fresh_advice(corpus.design_named(name))


def check(name, steps, properties):
    """Put every property to every step, and report all that fail."""
    failures, known = [], KNOWN_FAULTS.get(name, {})
    for step, holds in product(steps, properties):
        try:
            holds(step)
        except Exception as error:  # noqa: BLE001 - a property may fail by any of them
            error.add_note(f"{holds.__name__}: {str(step)[:60]}")
            failures.append((holds.__name__, error))
    new = [
        error
        for key, error in failures
        if key not in known or not isinstance(error, AssertionError)
    ]
    if new:
        raise ExceptionGroup("these properties do not hold", new)
    expected = known.keys() & {holds.__name__ for holds in properties}
    assert {key for key, _ in failures} == expected, "a known fault is gone, so delete its line"
    if expected:
        pytest.xfail(" ".join(known[key] for key in sorted(expected)))


def test_the_opened_design(name, advice):
    check(name, [advice], opened.PROPERTIES)


def test_taking_options(name, advice):
    steps = chosen.options_to_take(advice)
    drawn = random.Random(name).sample(steps, min(len(steps), MOST_OPTIONS))
    check(name, drawn, chosen.PROPERTIES)


def test_applying_the_plan(name, advice):
    check(name, applied.plans_to_apply(advice), applied.PROPERTIES)


def test_signing(name, advice):
    check(name, [signed.SignedVersion(advice)], signed.PROPERTIES)


def test_a_whole_meeting(name, advice):
    check(name, [met.HeldMeeting(advice, name)], met.PROPERTIES)
