"""Proofs too long for every run: a part of each is tried every time, the rest by ``--slow``."""

from __future__ import annotations

import os
from collections.abc import Iterable

import pytest
from hypothesis import settings

FULL = os.environ.get("ADVISOR_FULL") == "1"
"""Whether the property tests look for new faults, with many more examples; it takes hours."""


def groups(count: int) -> list[object]:
    """Numbers for the groups of a long proof; all but the first belong to the slow suite."""
    return [0, *(pytest.param(one, marks=pytest.mark.slow) for one in range(1, count))]


def thinned(values: Iterable[object], every: int) -> list[object]:
    """Parameters of which every so many are tried each time, and the others by the slow suite."""
    return [
        pytest.param(value, marks=[pytest.mark.slow] if place % every else [])
        for place, value in enumerate(values)
    ]


def examples(count: int) -> settings:
    """So many random examples of a property in the long form, and a third of them every time."""
    return settings(max_examples=count if FULL else max(count // 3, 5))
