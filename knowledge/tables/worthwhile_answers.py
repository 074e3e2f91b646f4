"""Which changes of an answer an architect would consider in order to get an option."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import cast

from facts.answers import GIVEN, Answer
from facts.files.own_yaml import read_bundled_yaml
from facts.once import Once
from facts.question_bank import NO_LIMIT, NOT_STATED, Question, Value
from facts.releases import RELEASE_RANGES, is_release
from knowledge.decisions import VENDOR_COPIES, VIRTUAL_SANS

_TABLE = Path(__file__).parent / "worthwhile_answers.yaml"
MORE, LESS, LATER = "more", "less", "later"
_NEVER_PROPOSED = (NOT_STATED, *VENDOR_COPIES, *VIRTUAL_SANS)
"""Answers that are never proposed.

Removing a fact cures nothing, and only the user has the figures of another vendor's product.
"""
_MEANS = (
    "shared_storage.",
    "guest_storage.",
    "offsite.",
    "witness.azure",
    "witness.two_places",
    "second_copy.other_host",
    "connected",
    "vmm",
    "directory.outside",
)
"""Questions that ask whether something is there or may be used, as opposed to a setting."""


@Once
def worthwhile_answers_table() -> Mapping[str, Mapping[str, str | list[str]]]:
    """Return, by kind of entity and question, the answers or the direction worth proposing."""
    return cast("Mapping[str, Mapping[str, str | list[str]]]", read_bundled_yaml(_TABLE))


def is_stated_as_unavailable(answer: Answer) -> bool:
    """Return whether the user has said that something is not available, or stated a fixed fact.

    No remedy asks for another answer then.
    """
    if answer.question.is_fixed:
        return answer.status == GIVEN and not answer.proposed
    return answer.status == GIVEN and answer.value == "no" and answer.question.id.startswith(_MEANS)


def answers_worth_proposing(
    question: Question, present: Value, values: Iterable[Value]
) -> list[Value]:
    """Return the ``values`` that are worth proposing instead of the present answer."""
    values = [value for value in values if value not in _NEVER_PROPOSED]
    wanted = worthwhile_answers_table()[question.entity].get(question.id)
    if wanted is None:
        return [*values]
    if wanted == LATER:
        if present in RELEASE_RANGES:
            return [value for value in values if value in RELEASE_RANGES[str(present)]]
        later = [*question.words][_index_of_release(question, present) + 1 :]
        return [value for value in values if value in later and is_release(str(value))]
    if wanted in (MORE, LESS):
        return [
            value
            for value in values
            if _is_change_in_wanted_direction(question, present, value, wanted)
        ]
    return [value for value in wanted if value in values]


def _index_of_release(question: Question, present: Value) -> int:
    """Return the index of a release among the question's choices; -1 if it is not there."""
    return [*question.words].index(str(present)) if present in question.words else -1


def _is_change_in_wanted_direction(
    question: Question, present: Value, value: Value, direction: object
) -> bool:
    """Return whether a number differs from the present one in the wanted direction.

    "Not stated" never does. The result is true if either value is not a number.
    """
    if value == NO_LIMIT and NOT_STATED in question.words:
        return False
    if not isinstance(present, int) or not isinstance(value, int):
        return True
    return (value > present) == (direction == MORE)
