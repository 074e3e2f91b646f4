"""A change of an answer in the words of a practitioner."""

from __future__ import annotations

from collections.abc import Iterable
from functools import reduce

from facts.question_bank import NO_LIMIT, UNKNOWN, Value
from knowledge.text.catalogue import first_phrase, phrase


def remedy_words(question: str, value: Value, who: str, value_text: str, language: str) -> str:
    """The action that gives a question this answer; empty where it is a mere setting."""
    keys = (f"remedies.{question}.{value}", f"remedies.{question}")
    return first_phrase(keys, language, who=who, value=value_text)


def exact_remedy_words(
    question: str, value: Value, who: str, value_text: str, language: str
) -> str:
    """Like ``remedy_words``, for actions that name just this value; a figure must be a figure."""
    is_word = value == NO_LIMIT or value in ("none", UNKNOWN)
    keys = [f"remedies.exact.{question}.{value}"]
    if not is_word:
        keys.append(f"remedies.exact.{question}")
    return first_phrase(keys, language, who=who, value=value_text)


def joined_actions(actions: Iterable[str], link: str, language: str) -> str:
    """Actions in one instruction without a full stop; ``link`` is ``and`` or ``or``."""
    return reduce(
        lambda first, second: phrase(f"remedies.{link}", language, first=first, second=second),
        actions,
    )
