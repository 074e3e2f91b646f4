"""Reads the answers and decisions about one entity, and records what was unknown or open."""

from __future__ import annotations

from collections.abc import Mapping

from facts.answers import GIVEN, NOT_ASKED, Answer
from facts.question_bank import NO_LIMIT, UNKNOWN, Value, stated_figure_or_none
from knowledge.advice import Advice
from knowledge.estate.blueprint.choices import Firmness, built_choice_for_decision
from knowledge.estate.blueprint.model import AnswerKey, Origin


def stated_number_or_none(value: Value) -> int | None:
    """Return the value if it is a stated number, otherwise None."""
    return value if isinstance(value, int) and value != NO_LIMIT else None


class Reader:
    """Reads the answers and decisions about a site, link or workload.

    The reader records where each answer came from, which needed answers are unknown, and which
    decisions are still open.
    """

    def __init__(
        self, advice: Advice, entity: str, name: str, answers: Mapping[str, Answer]
    ) -> None:
        self.advice, self.entity, self.name, self.answers = advice, entity, name, answers
        self.origins: dict[str, Origin] = {}
        self.unknown: dict[AnswerKey, None] = {}
        self.undecided: dict[str, None] = {}

    def answer_key(self, question: str) -> AnswerKey:
        """Return the key of a question about this entity."""
        return AnswerKey(self.entity, self.name, question)

    def answer_value(self, question: str) -> Value:
        """Return an answer's value and record its origin; the caller deals with ``unknown``."""
        answer = self.answers[question]
        if answer.status == GIVEN:
            self.origins[question] = Origin.GIVEN
        elif answer.status != NOT_ASKED and answer.value not in (NO_LIMIT, UNKNOWN):
            self.origins[question] = Origin.PROPOSED if answer.proposed else Origin.ASSUMED
        return answer.value

    def answer_noting_if_unknown(self, question: str) -> str:
        """Return an answer that is needed to judge recovery, and record it if it is unknown."""
        value = self.answer_value(question)
        if value == UNKNOWN:
            self.unknown[self.answer_key(question)] = None
        return str(value)

    def stated_number(self, question: str) -> int | None:
        """Return the answer to a question if it is a number, otherwise None."""
        return stated_number_or_none(self.answer_value(question))

    def stated_figure(self, question: str) -> float | None:
        """Like ``stated_number``, for an answer that may have decimals."""
        return stated_figure_or_none(self.answer_value(question))

    def built_option(self, topic: str, otherwise: str = "nothing") -> str:
        """Return the option that is built for a topic, and record the topic if it is undecided."""
        choice = built_choice_for_decision(self.advice, self.advice.decision(topic, self.name))
        if choice.firmness is Firmness.OPEN:
            self.undecided[topic] = None
        return choice.option or otherwise
