"""Describes a changed answer as an action, in the words of a practitioner."""

from __future__ import annotations

from collections.abc import Iterable
from functools import reduce

from facts.question_bank import NO_LIMIT, UNKNOWN, Value
from knowledge.text.catalogue import first_existing_phrase, phrase


def action_text_for_answer(
    question: str, value: Value, who: str, value_text: str, language: str
) -> str:
    """Return the action that gives a question this answer; empty if it is only a setting."""
    keys = (f"remedies.{question}.{value}", f"remedies.{question}")
    return first_existing_phrase(keys, language, who=who, value=value_text)


def action_text_for_exact_value(
    question: str, value: Value, who: str, value_text: str, language: str
) -> str:
    """Return the action that sets exactly this value; empty if the catalogue has no such text.

    The general text of the question expects a figure, so it is not used for "none", "unknown",
    "not stated" or "no limit".
    """
    is_word = value == NO_LIMIT or value in ("none", "not-stated", UNKNOWN)
    word = "no-limit" if value == NO_LIMIT else value
    keys = [f"remedies.exact.{question}.{word}"]
    if not is_word:
        keys.append(f"remedies.exact.{question}")
    return first_existing_phrase(keys, language, who=who, value=value_text)


def join_actions(actions: Iterable[str], conjunction: str, language: str) -> str:
    """Join actions into one instruction without a full stop, with ``and`` or ``or``."""
    return reduce(
        lambda first, second: phrase(
            f"remedies.{conjunction}", language, first=first, second=second
        ),
        actions,
    )
