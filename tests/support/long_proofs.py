"""Proofs too long for every run: CI tries a part of each, and `.ci/full` the rest."""

from __future__ import annotations

import os
from collections.abc import Iterable
from itertools import product

import pytest
from hypothesis import settings

FULL = os.environ.get("ADVISOR_FULL") == "1"
"""Whether the property tests look for new faults, with many more examples; it takes hours."""
NEW_SEED = int(os.environ.get("ADVISOR_SEED", "1000"))
"""The seed of the generated cases that differ from run to run; `.ci/full` draws and prints it."""


def examples(count: int) -> settings:
    """So many random examples of a property in the long form, and a third of them every time."""
    return settings(max_examples=count if FULL else max(count // 3, 5))


def thinned(values: Iterable[object], every: int) -> list[object]:
    """Generated cases, of which CI runs the first and every so many, and `.ci/full` the others."""
    cases = (value if hasattr(value, "marks") else pytest.param(value) for value in values)
    return [
        pytest.param(
            *case.values,
            id=case.id,
            marks=[*case.marks, pytest.mark.release] if place % every else case.marks,
        )
        for place, case in enumerate(cases)
    ]


def thinned_product(*axes: Iterable[object], every: int) -> list[object]:
    """The same for all combinations of several parameters."""
    return thinned((pytest.param(*case) for case in product(*axes)), every)


def groups(count: int) -> list[object]:
    """Numbers for the groups of a long proof, of which CI runs the first."""
    return thinned(range(count), count)
