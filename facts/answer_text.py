"""Reads and writes the text of an answer, in a design file or a form field.

Durations are read as people type them: ``30 s``, ``1.5 hours``, ``1h30m``, ``2日``, ``１時間半``.
A number may carry the unit of its question, and what is counted in days may be months or years.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import ceil

from facts import cluster_plan, host_catalogue
from facts.files.sizes import (
    MAX_CHARACTERS,
    QUALIFIERS,
    SCALES,
    parse_whole_size,
    refuse_ambiguous_number,
)
from facts.hosts.group_sizes import GROUP_SIZES, parse_group_sizes
from facts.hosts.listed import LISTED
from facts.question_bank import NO_LIMIT, PROPOSE, UNKNOWN, Question, Value
from facts.scalars import (
    MAX_TEXT_LENGTH,
    ScalarProblem,
    as_yes_or_no,
    closest_spelling_match,
    parse_date_to_iso,
    to_half_width_stripped,
    validated_name,
    validated_text,
)
from facts.visible_text import normalise_for_comparison

MAX_NAME_LIST = 4000
_HOST_RELEASES = ("host_release", "upgrade_to")
_AZURE_LOCAL = re.compile(r"azure[-_ ]?(local|stack)|^(hci|2[234]h2)$", re.IGNORECASE)
_WINDOWS_RELEASE = re.compile(
    r"(?:(?:microsoft )?windows ?(?:server ?)?|server ?|ws ?)?([0-9]{4}) ?(r2)?", re.IGNORECASE
)
_DIGITS = re.compile(r"[0-9]{1,9}")
_DECIMAL = re.compile(r"([0-9]{1,9})[.,]([0-9]{1,2}) ?(.*)")
"""Three decimals are refused, because 2.500 and 2,500 may be thousands."""
MAX_SECONDS = 3650 * 86400
"""Ten years."""
UNITS = {
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds", "秒", "秒間"), 1),
    **dict.fromkeys(("m", "min", "mins", "minute", "minutes", "分", "分間"), 60),
    **dict.fromkeys(("h", "hr", "hrs", "hour", "hours", "時間"), 3600),
    **dict.fromkeys(("d", "day", "days", "日", "日間"), 86400),
    **dict.fromkeys(("w", "wk", "wks", "week", "weeks", "週", "週間"), 604800),
}
"""Months and working days have no fixed length, so they are refused in a limit on an outage."""
_MONTH, _YEAR = 30 * UNITS["d"], 365 * UNITS["d"]
_MONTHS_IN_A_YEAR = 12
_CALENDAR_UNITS = {
    **UNITS,
    **dict.fromkeys(("mo", "mos", "mth", "mths", "month", "months"), _MONTH),
    **{f"{counter}月{span}": _MONTH for counter in "かカヵケヶ箇" for span in ("", "間")},
    **dict.fromkeys(("y", "yr", "yrs", "year", "years", "年", "年間"), _YEAR),
}
_WRITTEN = ("d", "h", "min", "s")
"""The units in which design files are written."""
_WHOLE_TEXTS = {
    **dict.fromkeys(("0", "zero", "ゼロ"), 0),
    **dict.fromkeys(("any", "no limit", "unlimited", "制限なし", "無制限"), NO_LIMIT),
    **dict.fromkeys(("no target", "目標なし"), NO_LIMIT),
}
_ENGLISH = "one two three four five six seven eight nine ten eleven twelve"
_NUMBERS = {"a": 1, "an": 1} | {name: count for count, name in enumerate(_ENGLISH.split(), 1)}
_KANJI = "一二三四五六七八九"
_NUMBER = r"(?:[1-9][0-9]{0,2}(?:,[0-9]{3}){1,2}|[0-9]{1,9})(?:\.[0-9]{1,15})?"
_PART = re.compile(rf"({_NUMBER})[ -]?([^\W0-9]+)(?:,? and |, | ?)")
_HALVES_AND_CLOCKS = (
    (r"^half (?:1 )?|^半", "0.5 "),
    (r"^([0-9]+) and 1 half ", r"\1.5 "),
    (r"^([0-9]+) ?(\w+)(?: and 1 half|半)$", r"\1.5 \2"),
    (r"^([0-9]{1,3}):([0-5][0-9]):([0-5][0-9])$", r"\1h\2m\3s"),
    (r"^([0-9]+h[0-5][0-9])$", r"\1m"),
)


class DurationError(ValueError):
    """The text is not a duration, or is ambiguous."""


class MinutesOrMonthsError(DurationError):
    """The text gives ``number`` with the unit ``m``, which may mean minutes or months."""

    def __init__(self, number: str) -> None:
        super().__init__(number)
        self.number = number


def parse_answer_text(question: Question, text: str) -> Value:
    """Parse the answer to a question; raises ScalarProblem if it is invalid.

    Letter case and character width are ignored, except in free text.
    """
    if question.kind != "text":
        text = _option_id_ignoring_case(question, to_half_width_stripped(text))
    if text == UNKNOWN and question.may_be_unknown:
        return UNKNOWN
    if text == PROPOSE and question.may_be_proposed:
        return PROPOSE
    if question.kind == "word":
        return _parse_option_answer(question, text)
    if question.kind == "count":
        return _parse_decimal_answer(question, text) or _parse_count_answer(question, text)
    if question.kind == "duration":
        return _parse_duration_answer_seconds(question, text)
    if question.kind == "date":
        return parse_date_to_iso(text)
    return _parse_free_text_answer(question, text)


def _parse_free_text_answer(question: Question, text: str) -> str:
    if question.id == host_catalogue.QUESTION:
        return text.strip() and host_catalogue.catalogue_as_answer_text(
            host_catalogue.catalogue_from_answer_text(text)
        )
    if question.id in (cluster_plan.QUESTION, LISTED):
        return text if cluster_plan.parse_cluster_plan(text) else ""
    if question.id in GROUP_SIZES:
        return text if parse_group_sizes(question.id, text) else ""
    if question.id == "tier":
        validated_name(text)
    return validated_text(text, MAX_NAME_LIST if question.id == "depends_on" else MAX_TEXT_LENGTH)


def _option_id_ignoring_case(question: Question, text: str) -> str:
    """Return the question's option that matches the text, ignoring case; else the text itself."""
    if text in question.words:
        return text
    words = {word.casefold(): word for word in (*question.words, UNKNOWN)}
    return words.get(text.casefold()) or words.get(as_yes_or_no(text), text)


def format_answer_for_file(question: Question, value: Value) -> str:
    """Return the text that ``parse_answer_text`` reads back as this value."""
    if isinstance(value, str):
        return value
    if question.kind == "duration" and not (value == NO_LIMIT and question.may_be_left_out):
        return format_duration_for_file(int(value))
    return next(iter(question.words)) if value == NO_LIMIT else str(value)


def _parse_option_answer(question: Question, text: str) -> str:
    if text in question.words:
        return text
    if question.id in (*_HOST_RELEASES, "guest_system"):
        match = _WINDOWS_RELEASE.fullmatch(text)
        if match and (release := "".join(match.groups("")).upper()) in question.words:
            return release
    if question.id in _HOST_RELEASES and _AZURE_LOCAL.search(text):
        raise ScalarProblem("azure-local")
    words = [*question.words, *([UNKNOWN] if question.may_be_unknown else [])]
    close = closest_spelling_match(text, words)
    raise ScalarProblem("word-near" if close else "word", ", ".join(words), close)


def unit_name(question: Question) -> str:
    """Return the unit of a question as users write it; empty if it has none."""
    return SCALES[question.unit].name if question.unit in SCALES else question.unit


def parse_with_fixed_months(question: Question, text: str) -> int | None:
    """Parse a time in which every month has 30 days, also the twelfth; None if it is invalid."""
    parse = _parse_count_answer if question.kind == "count" else _parse_duration_answer_seconds
    try:
        return parse(question, to_half_width_stripped(text), fixed_months=True)
    except ScalarProblem:
        return None


def _parse_decimal_answer(question: Question, text: str) -> float | None:
    """Return an answer such as 2.5 or 2,5; None if it has no decimals, or may have none."""
    match = _DECIMAL.fullmatch(text) if question.least_fraction else None
    if match is None or match[3].upper() not in ("", unit_name(question) or "%"):
        return None
    amount = float(f"{match[1]}.{match[2]}")
    if not question.smallest <= amount <= question.most:
        return None
    return int(amount) if amount.is_integer() else amount


def _parse_count_answer(question: Question, text: str, *, fixed_months: bool = False) -> int:
    if text in question.words:
        return NO_LIMIT
    if question.id.endswith("_percent"):
        text = text.removesuffix("%").rstrip()
    amount = None
    if text.isdigit():
        amount = int(text) if _DIGITS.fullmatch(text) else None
    elif question.unit in SCALES:
        amount = parse_whole_size(text, SCALES[question.unit])
    elif question.unit:
        amount = _parse_time_in_question_unit(question, text, fixed_months=fixed_months)
    if amount is not None and question.least <= amount <= question.most:
        return amount
    bounds = f"{question.smallest} - {question.most} {unit_name(question)}".strip()
    raise ScalarProblem(kind_of_number(question), ", ".join((bounds, *question.words)))


def kind_of_number(question: Question) -> str:
    """Return the key under which the numbers that a count accepts are described."""
    return "decimal" if question.least_fraction else "count"


def _parse_time_in_question_unit(
    question: Question, text: str, *, fixed_months: bool
) -> int | None:
    """Return a time such as ``2 days`` as a whole number of the question's unit, or else None."""
    unit = UNITS[question.unit]
    try:
        seconds = _parse_seconds_with_units(
            text,
            _seconds_per_accepted_unit(question),
            question.most * unit,
            fixed_months=fixed_months,
        )
    except MinutesOrMonthsError as error:
        raise ScalarProblem("minutes-or-months", error.number) from None
    except DurationError:
        return None
    refuse_ambiguous_number(text)
    return None if seconds == NO_LIMIT or seconds % unit else seconds // unit


def _parse_duration_answer_seconds(
    question: Question, text: str, *, fixed_months: bool = False
) -> int:
    if text in question.words:
        return NO_LIMIT
    try:
        seconds = _parse_seconds_with_units(
            text, _seconds_per_accepted_unit(question), MAX_SECONDS, fixed_months=fixed_months
        )
    except MinutesOrMonthsError as error:
        raise ScalarProblem("minutes-or-months", error.number) from None
    except DurationError:
        raise ScalarProblem("duration", _example_durations_text(question)) from None
    if seconds < question.least:
        raise ScalarProblem("zero-interval")
    return seconds


def _example_durations_text(question: Question) -> str:
    if question.unit:
        return "14 d, 6 months, 10 years, any"
    return "10 s, 5 min, 1.5 h" if question.least else "0, 30 s, 5 min, 1.5 h, 2 d, any"


def _seconds_per_accepted_unit(question: Question) -> Mapping[str, int]:
    return _CALENDAR_UNITS if question.unit == "d" else UNITS


def parse_duration_seconds(text: str) -> int:
    """Parse a duration into seconds; ``any`` is NO_LIMIT. Raises DurationError."""
    return _parse_seconds_with_units(text, UNITS, MAX_SECONDS)


def _parse_seconds_with_units(
    text: str, units: Mapping[str, int], most: int, *, fixed_months: bool = False
) -> int:
    if len(text.strip()) > MAX_CHARACTERS:
        raise DurationError(text)
    count, _, unit = text.partition(" ")
    if unit in _WRITTEN and _DIGITS.fullmatch(count) and int(count) * UNITS[unit] <= most:
        return int(count) * UNITS[unit]
    plain = QUALIFIERS.sub("", normalise_for_comparison(text))
    if plain in _WHOLE_TEXTS:
        return _WHOLE_TEXTS[plain]
    plain = _rewrite_spelt_numbers_as_digits(plain)
    parts = _PART.findall(plain)
    if not parts or _PART.sub("", plain):
        raise DurationError(text)
    amount = _total_seconds_of_parts(parts, units, fixed_months=fixed_months)
    if amount is None or amount % 1 or amount > most:
        raise DurationError(text)
    return int(amount)


def _total_seconds_of_parts(
    parts: Sequence[tuple[str, str]], units: Mapping[str, int], *, fixed_months: bool
) -> Fraction | None:
    """Return the total seconds of (number, unit) pairs, or None unless units are descending.

    "1 h 30 min" is a sum, "30 min 1 h" is not. An unknown unit also gives None.
    """
    number, unit = next((part for part in parts if units.get(part[1]) != _YEAR), parts[0])
    if unit == "m" and "month" in units:
        raise MinutesOrMonthsError(number)
    sizes = [units.get(unit, 0) for _, unit in parts]
    if sizes != sorted(set(sizes) - {0}, reverse=True):
        return None
    counts = {units[unit]: _parse_number_with_commas(number) for number, unit in parts}
    years, months = counts.pop(_YEAR, 0), counts.pop(_MONTH, 0)
    amount = sum((count * size for size, count in counts.items()), Fraction())
    if not (years or months):
        return amount
    if not fixed_months:
        # Twelve months are a year and six are half of one, in whole days for every key.
        years, months = divmod(years * _MONTHS_IN_A_YEAR + months, _MONTHS_IN_A_YEAR)
    return Fraction(ceil((years * _YEAR + months * _MONTH + amount) / UNITS["d"]) * UNITS["d"])


def _parse_number_with_commas(number: str) -> Fraction:
    return Fraction(number.replace(",", ""))


def _rewrite_spelt_numbers_as_digits(text: str) -> str:
    text = re.sub(r"\b[a-z]+(?= )", lambda word: str(_NUMBERS.get(word[0], word[0])), text)
    text = re.sub(
        f"(?<![0-9])[{_KANJI}十]+(?![0-9])", lambda run: _kanji_number_as_digits(run[0]), text
    )
    for pattern, replacement in _HALVES_AND_CLOCKS:
        text = re.sub(pattern, replacement, text)
    return text


def _kanji_number_as_digits(text: str) -> str:
    """Return a kanji number up to 99 in digits.

    Other text is returned unchanged, such as 二三 for "two or three".
    """
    match = re.fullmatch(f"(?:([{_KANJI}]?)(十))?([{_KANJI}]?)", text)
    if match is None:
        return text
    tens = _KANJI.index(match[1] or "一") + 1 if match[2] else 0
    return str(10 * tens + (_KANJI.index(match[3]) + 1 if match[3] else 0))


def format_duration_for_file(amount: int) -> str:
    """Return seconds as a design file writes them: a whole number of the largest exact unit."""
    if amount == NO_LIMIT:
        return "any"
    if amount == 0:
        return "0"
    unit = next(unit for unit in _WRITTEN if amount % UNITS[unit] == 0)
    return f"{amount // UNITS[unit]} {unit}"
