"""Words sets of answers: numbers and releases as ranges, and choices joined with "or".

Only numbers that the rules can distinguish are considered: the thresholds, their neighbours and the
two ends (``search.answer_values``). Every number between two of these has the same effect.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from facts.question_bank import NO_LIMIT, Question, Value
from facts.releases import is_release
from knowledge.search.answer_values import values_worth_trying
from knowledge.text.catalogue import phrase
from knowledge.text.explanation import answer_text, duration_text
from knowledge.text.fields import in_quotation_marks, join_with_conjunction
from knowledge.text.releases import release_range_text

_FEW = 3
"""More words than this become "any other answer", if they are all the remaining ones."""
_Run = tuple[Value, ...]


def answer_text_quoted_unless_number(question: Question, value: Value, language: str) -> str:
    """Return one answer as text: a choice in quotation marks, a number with its unit."""
    text = answer_text(question, value, language)
    plain = isinstance(value, int | float) and not (value == NO_LIMIT and question.words)
    return text if plain else in_quotation_marks(text, language)


def alternative_answers_text(
    question: Question,
    values: Sequence[Value],
    present: Value,
    language: str,
    among: Sequence[Value] = (),
) -> str:
    """Describe the answers that are alternatives to the ``present`` one.

    ``among`` lists the choices that fit the other answers, if not all choices do.
    """
    if question.kind in ("count", "duration"):
        return _numeric_alternatives_text(question, values, present, language)
    unlisted = (value for value in values if value not in question.words)  # such as names of sites
    order = [*(among or question.words), *sorted(unlisted, key=str)]
    if not {*values} & {*order}:
        order = [*question.words]
    chosen = [value for value in order if value in values]
    is_every_other_choice = len(chosen) > _FEW and {*chosen} >= {*order} - {present}
    if is_every_other_choice and not is_release(str(present)):
        return phrase("inquiry.value.any-other", language)
    texts = []
    for run in _group_into_consecutive_runs(chosen, order):
        if len(run) > 1:
            texts.append(_consecutive_releases_text(question, run, order, language))
        else:
            texts.append(answer_text_quoted_unless_number(question, run[0], language))
    return join_with_conjunction(texts, language, "or")


def _group_into_consecutive_runs(values: Sequence[Value], order: Sequence[Value]) -> Iterator[_Run]:
    """Yield the values in ``order``, with neighbouring numbers or releases grouped together.

    Any other value is a group of its own.
    """

    def is_in_range(value: Value) -> bool:
        return value in values and (not isinstance(value, str) or is_release(value))

    for in_range, run in groupby(order, is_in_range):
        if in_range:
            yield tuple(run)
        else:
            yield from ((value,) for value in run if value in values)


def _consecutive_releases_text(
    question: Question, run: _Run, order: Sequence[Value], language: str
) -> str:
    every = [value for value in order if is_release(str(value))]
    first, last = (question.words[str(value)][language] for value in (run[0], run[-1]))
    oldest, newest = run[0] == every[0], run[-1] == every[-1]
    return release_range_text(first, last, language, oldest=oldest, newest=newest)


def _numeric_alternatives_text(
    question: Question, values: Sequence[Value], present: Value, language: str
) -> str:
    order, is_duration = (
        values_worth_trying(question.entity, question.id),
        question.kind == "duration",
    )
    finite = sorted(
        {int(number) for number in (*order, *values, present) if is_finite_number(number)}
    )
    chosen = [value for value in values if value != present] or list(values)
    runs = list(_group_into_consecutive_runs(chosen, finite))
    texts = [_number_range_text(question, run, finite, language) for run in runs]
    if present == NO_LIMIT not in chosen and len(runs) == 1 and len(runs[0]) == len(finite) > 1:
        return phrase(f"inquiry.value.any-{'limit' if is_duration else 'other'}", language)
    open_ended = bool(runs) and runs[-1][-1] == finite[-1] and is_duration
    if NO_LIMIT in chosen and not open_ended:
        texts.append(answer_text_quoted_unless_number(question, NO_LIMIT, language))
    elif open_ended and NO_LIMIT not in (*chosen, present):
        texts[-1] = phrase("inquiry.value.limited", language, range=texts[-1])
    return join_with_conjunction(texts, language, "or")


def is_finite_number(value: object) -> bool:
    """Return whether an answer is a number other than "no limit"."""
    return isinstance(value, int | float) and value != NO_LIMIT


def _number_range_text(question: Question, run: _Run, every: Sequence[int], language: str) -> str:
    """Describe one range of numbers, with the bounds that a person would name."""
    first, last, is_duration = int(run[0]), int(run[-1]), question.kind == "duration"
    if len(run) == 1 and not (is_duration and last == every[-1]):
        return answer_text_quoted_unless_number(question, first, language)
    if not is_duration:
        bounds = {"first": f"{first:,}", "last": f"{last:,}"}
        if last == every[-1]:
            return phrase("inquiry.count.from", language, n=bounds["first"])
        if first == every[0]:
            return phrase("inquiry.count.to", language, n=bounds["last"])
        return phrase("inquiry.count.between", language, **bounds)
    parts = []
    if first != every[0]:
        parts.append(_duration_bound_text(first, first - 1, "from", "above", language))
    if last != every[-1]:
        parts.append(_duration_bound_text(last, last + 1, "to", "below", language))
    if not parts:
        return phrase("inquiry.value.any-limit", language)
    if len(parts) == 1:
        return parts[0]
    return phrase("inquiry.range.both", language, one=parts[0], other=parts[1])


def _duration_bound_text(
    bound: int, beyond: int, inclusive_key: str, exclusive_key: str, language: str
) -> str:
    """Word a bound with the rounder number: ``longer than 15 min`` rather than 901 s or longer."""
    rounder = _largest_time_step_dividing(beyond) > _largest_time_step_dividing(bound)
    number, how = (beyond, exclusive_key) if rounder else (bound, inclusive_key)
    return phrase(f"inquiry.duration.{how}", language, n=duration_text(number, language))


def _largest_time_step_dividing(amount: int) -> int:
    """Return the largest usual step, in seconds, that divides a duration.

    A larger step means a rounder duration. A duration of 0 is the roundest.
    """
    steps = (86_400, 3_600, 900, 300, 60, 30, 10, 5, 1)
    return next(step for step in steps if amount % step == 0)
