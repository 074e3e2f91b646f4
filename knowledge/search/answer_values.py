"""The values of an answer that are worth trying, because rules can treat them differently."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cache

from facts.question_bank import NO_LIMIT, Question, Value, by_id
from knowledge.predicates import Both, Predicate
from knowledge.reasoning.rule_base import reasoners_by_stage

_CARRIED_BY = {
    "host_count": ("host_count", "target_host_count"),
    "instances": ("instances", "instances_named"),
}
"""The rule fields of each question whose answer is read through more than one field."""
_LONGEST = 365 * 86_400
"""The longest duration to try, in seconds. Every threshold of a rule is shorter."""


@cache
def values_worth_trying(entity: str, question_id: str) -> tuple[Value, ...]:
    """Return the values of a question that rules can treat differently.

    For a number, these are each threshold, its two neighbours, and the ends of the range.
    """
    question = by_id(entity)[question_id]
    return values_around_thresholds(
        question,
        {
            n
            for test in _rule_conditions_on_question(question)
            for n in thresholds_in_condition(test)
        },
    )


def first_equivalent_value_if_duration(question: Question, value: Value) -> Value:
    """Return the first duration that leads to the same verdicts; other values stay unchanged.

    Only rules read the length of a duration. That one is stated at all can imply other answers.
    """
    return _first_equivalent_by_duration(question.entity, question.id).get(value, value)


@cache
def _first_equivalent_by_duration(entity: str, question_id: str) -> Mapping[Value, Value]:
    question = by_id(entity)[question_id]
    if question.kind != "duration":
        return {}
    first: dict[tuple[bool, ...], Value] = {}
    return {
        value: first.setdefault(
            tuple(test.holds(value) for test in _rule_conditions_on_question(question)), value
        )
        for value in values_worth_trying(entity, question_id)
        if value != NO_LIMIT
    }


def values_around_thresholds(question: Question, bounds: Iterable[int]) -> tuple[Value, ...]:
    """Return the values to try for a question.

    For a word, these are all choices. For a number, they are each bound, its two neighbours and the
    ends of the range, and also "no limit" where the question allows that.
    """
    if question.kind == "word":
        return question.exact_choices({})
    most = _LONGEST if question.kind == "duration" else question.most
    numbers = {number + step for number in bounds for step in (-1, 0, 1)}
    numbers = {number for number in numbers if question.least <= number <= most}
    numbers |= {question.least, most}
    endless = question.kind == "duration" or bool(question.words)
    return (*sorted(numbers), *((NO_LIMIT,) if endless else ()))


def rule_fields_of_question(question: Question) -> tuple[str, ...]:
    """Return the fields through which rules read the answer to a question."""
    return _CARRIED_BY.get(question.id, (question.field,))


def _rule_conditions_on_question(question: Question) -> list[Predicate]:
    return [
        test
        for field in rule_fields_of_question(question)
        for test in _rule_conditions_by_field().get(field, ())
    ]


@cache
def _rule_conditions_by_field() -> Mapping[str, list[Predicate]]:
    tests: dict[str, list[Predicate]] = {}
    for reasoner in reasoners_by_stage().values():
        for conditions in reasoner.conditions.values():
            for field, test in conditions.items():
                tests.setdefault(field, []).append(test)
    return tests


def thresholds_in_condition(test: Predicate) -> Iterator[int]:
    """Yield the numbers that a rule's condition compares a value with."""
    if isinstance(test, Both):
        yield from thresholds_in_condition(test.one)
        yield from thresholds_in_condition(test.other)
    elif isinstance(bound := getattr(test, "bound", None), int):
        yield bound
