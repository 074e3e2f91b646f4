"""The field for an answer that is typed, wherever its question is asked."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from facts.answer_text import parse_answer_text, parse_duration_seconds, unit_name
from facts.files import disk_space
from facts.problems import Problem
from facts.question_bank import NO_LIMIT, PROPOSE, UNKNOWN, Question, Value
from knowledge.text.explanation import answer_text
from screens.streamlit_support.entry_field import show_entry_field
from screens.streamlit_support.language import current_language, ui_text

KINDS = ("text", "date", "count", "duration")
"""The kinds of question whose answers are typed."""
_USUAL_DURATIONS = ("0", "30 s", "5 min", "15 min", "1 h", "4 h", "1 d", "any")
_USUAL_FOR_RESTORES = {
    "restore.loss": ("1 h", "4 h", "12 h", "1 d", "7 d", "any"),
    "restore.outage": ("4 h", "8 h", "1 d", "3 d", "7 d", "any"),
    "restore.back_to": ("7 d", "14 d", "30 d", "90 d", "365 d", "any"),
}


def show_answer_field(
    question: Question,
    label: str,
    key: str,
    value: Value | None,
    save: Callable[[Value | None], Problem | None],
    *,
    offers_unknown: bool = True,
    **options: Any,
) -> None:
    """Show a field with an answer. ``save`` gets the entered answer, or None for an empty field.

    ``options`` is passed on to ``show_entry_field``.
    """
    usual = _usual_answers_by_text(question).items()
    if question.unit == disk_space.UNIT:
        options["placeholder"] = ui_text("screens.space-example")
    elif question.kind == "date":
        options["placeholder"] = "YYYY-MM-DD"
    show_entry_field(
        label,
        key,
        answer_as_field_text(question, value),
        lambda text: save(parse_typed_answer(question, text)),
        usual=[text for text, answer in usual if offers_unknown or answer != UNKNOWN],
        reword=partial(_without_words_of_design_file, question),
        **options,
    )


def parse_typed_answer(question: Question, text: str) -> Value | None:
    """Read a text as the design file does; None if it is blank. Raises ScalarProblem."""
    if text in (usual := _usual_answers_by_text(question)):
        return usual[text]
    return parse_answer_text(question, text) if text.strip() else None


def answer_as_field_text(question: Question, value: Value | None) -> str:
    """Return the text that stands for an answer in its field."""
    if value is None:
        return ""
    if question.kind == "duration":
        if value == UNKNOWN:
            return ui_text("screens.do-not-know")
        return answer_text(question, value, current_language())
    if question.kind != "count":
        return str(value)
    if value in (NO_LIMIT, UNKNOWN, PROPOSE):
        return ""  # the label and the placeholder say these
    is_space = question.unit == disk_space.UNIT
    return disk_space.format_disk_space(int(value)) if is_space else str(value)


def _usual_answers_by_text(question: Question) -> dict[str, Value]:
    if question.kind != "duration":
        return {}
    seconds = map(parse_duration_seconds, _USUAL_FOR_RESTORES.get(question.id, _USUAL_DURATIONS))
    answers: list[Value] = [amount for amount in seconds if amount >= question.least]
    answers += [UNKNOWN] if question.may_be_unknown else []
    return {answer_as_field_text(question, answer): answer for answer in answers}


def _without_words_of_design_file(question: Question, problem: Problem) -> Problem:
    """Return the problem without words such as ``not-stated``, which only a file needs."""
    if problem.code in ("count", "decimal"):
        bounds = f"{question.smallest} - {question.most} {unit_name(question)}"
        return replace(problem, expected=bounds.strip())
    if problem.code == "duration":
        examples = "retentions" if question.unit else "durations"
        return replace(problem, expected=ui_text(f"screens.entry.{examples}"))
    if problem.code == "no-target":
        return replace(problem, expected=answer_as_field_text(question, NO_LIMIT))
    return problem
