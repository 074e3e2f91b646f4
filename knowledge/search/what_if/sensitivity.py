"""Finds the single answers whose change alters a choice, and what is chosen instead."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from facts.question_bank import UNKNOWN, Value
from knowledge.advice import Advice, DecisionTaken
from knowledge.search.changes import Point, answer_at, resolved_answers_of_owner
from knowledge.search.trials import Trials, narrowed

_FEW_VALUES = 2
"""A group of answers with at most this many other values is tried value by value right away."""


@dataclass(frozen=True)
class Flip:
    """An answer whose change alters a choice, with the outcome of each value that does so."""

    point: Point
    status: str
    outcomes: Mapping[Value, str]


def find_decisive_answers(
    trials: Trials, decisions: Collection[DecisionTaken], points: Sequence[Point]
) -> dict[str, tuple[Flip, ...]]:
    """Return, by decision id, the points whose change alters the choice; assumed answers first.

    No decision may be open: each is chosen or has no acceptable option.
    """
    result: dict[str, list[Flip]] = {decision.id: [] for decision in decisions}
    at_stake = dict.fromkeys(points, decisions)

    def may_alter_a_choice(group: Sequence[Point]) -> bool:
        if sum(len(point.values_to_try) - 1 for point in group) <= _FEW_VALUES:
            return True
        turned = [
            entry
            for entry, _ in _decisions_with_changed_outcome(
                trials, at_stake[group[0]], group, UNKNOWN
            )
        ]
        at_stake.update(dict.fromkeys(group, turned))
        return bool(turned)

    for point in narrowed(points, may_alter_a_choice):
        answer = answer_at(trials.advice, point)
        outcomes: dict[str, dict[Value, str]] = {}
        for value, tried in _trial_value_by_other_value(trials.advice, point).items():
            for decision, outcome in _decisions_with_changed_outcome(
                trials, at_stake[point], [point], tried
            ):
                outcomes.setdefault(decision.id, {})[value] = outcome
        for key, brought in outcomes.items():
            result[key].append(Flip(point, answer.status, brought))
    return {
        key: tuple(sorted(unsorted, key=lambda flip: flip.status != "assumed"))
        for key, unsorted in result.items()
    }


def _trial_value_by_other_value(advice: Advice, point: Point) -> dict[Value, Value]:
    """Map each value other than the present answer to the value that is tried for it.

    A value is normally tried itself. All values that contradict the other answers have the same
    effect, so the first of them is tried for all. That does not hold if one of those answers is
    implied, because it may follow the value: replacement hosts start on the target release.
    """
    question, answers = (
        point.question_definition,
        resolved_answers_of_owner(advice, point.entity, point.names),
    )
    others = {name: answers[name].value for name in question.choices_for}
    values = [value for value in point.values_to_try if value != answers[question.id].value]
    if any(answers[name].follows_from for name in others):
        return {value: value for value in values}
    meant = {value: question.meaning(value, others) for value in values}
    unfit = [value for value in values if question.fits(meant[value], others) == "no"]
    return {value: unfit[0] if value in unfit else value for value in values}


def _decisions_with_changed_outcome(
    trials: Trials, decisions: Collection[DecisionTaken], points: Sequence[Point], value: Value
) -> Iterator[tuple[DecisionTaken, str]]:
    """Yield each decision whose outcome changes if all points take a value, and the new outcome.

    A decision that no longer arises is left out, because the change of its parent covers it.
    """
    judgements = trials.judgements_after(((point, value) for point in points), decisions)
    for decision in decisions:
        judgement = judgements[decision.subject, decision.name][decision.topic]
        if judgement.in_force and judgement.outcome != decision.outcome:
            yield decision, judgement.outcome
