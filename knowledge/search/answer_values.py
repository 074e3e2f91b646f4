"""The values of an answer that are worth trying: those that rules can tell apart."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cache

from facts.question_bank import NO_LIMIT, Question, Value, by_id
from knowledge.predicates import Both, Predicate
from knowledge.reasoning.rule_base import reasoners

_CARRIED_BY = {
    "host_count": ("host_count", "target_host_count"),
    "instances": ("instances", "instances_named"),
}
"""The fields that carry an answer, where there are more than the question's own."""
_LONGEST = 365 * 86_400
"""Seconds; no rule has a threshold as long."""


@cache
def values_of(entity: str, question_id: str) -> tuple[Value, ...]:
    """The values that rules can tell apart: each threshold, its neighbours, the range's ends."""
    question = by_id(entity)[question_id]
    return values_around(question, {n for test in _tests_of(question) for n in bounds_in(test)})


def representative(question: Question, value: Value) -> Value:
    """The first value that leads to the same verdicts: only rules read a duration."""
    return _alike_durations(question.entity, question.id).get(value, value)


@cache
def _alike_durations(entity: str, question_id: str) -> Mapping[Value, Value]:
    question = by_id(entity)[question_id]
    if question.kind != "duration":
        return {}
    first: dict[tuple[bool, ...], Value] = {}
    return {
        value: first.setdefault(tuple(test.holds(value) for test in _tests_of(question)), value)
        for value in values_of(entity, question_id)
    }


def values_around(question: Question, bounds: Iterable[int]) -> tuple[Value, ...]:
    """All choices of a word question; for a number, the bounds ± 1 and the ends of its range."""
    if question.kind == "word":
        return question.exact_choices({})
    most = _LONGEST if question.kind == "duration" else question.most
    numbers = {number + step for number in bounds for step in (-1, 0, 1)}
    numbers = {number for number in numbers if question.least <= number <= most}
    numbers |= {question.least, most}
    endless = question.kind == "duration" or bool(question.words)
    return (*sorted(numbers), *((NO_LIMIT,) if endless else ()))


def fields_of(question: Question) -> tuple[str, ...]:
    """The fields through which rules read the answer to a question."""
    return _CARRIED_BY.get(question.id, (question.field,))


def _tests_of(question: Question) -> list[Predicate]:
    """Every condition of a rule on the answer to a question."""
    return [test for field in fields_of(question) for test in _tests().get(field, ())]


@cache
def _tests() -> Mapping[str, list[Predicate]]:
    tests: dict[str, list[Predicate]] = {}
    for reasoner in reasoners().values():
        for conditions in reasoner.conditions.values():
            for field, test in conditions.items():
                tests.setdefault(field, []).append(test)
    return tests


def bounds_in(test: Predicate) -> Iterator[int]:
    """The numbers that a condition compares with."""
    if isinstance(test, Both):
        yield from bounds_in(test.one)
        yield from bounds_in(test.other)
    elif isinstance(bound := getattr(test, "bound", None), int):
        yield bound
