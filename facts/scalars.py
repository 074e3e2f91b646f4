"""Validates single values that users type: names, texts and dates."""

from __future__ import annotations

import datetime
import re
import unicodedata
from collections.abc import Iterable, Sequence
from itertools import islice

from facts.visible_text import excerpt_for_message

MAX_NAME_LENGTH = 100
MAX_TEXT_LENGTH = 1000
_MAX_NAMED = 10
_NARROW = {wide: wide - 0xFEE0 for wide in range(0xFF01, 0xFF5F)} | {0x3000: " ", 0xA0: " "}
_YES_OR_NO = {"yes": "yes", "true": "yes", "no": "no", "false": "no"}
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_YEAR_FIRST = re.compile(r"([0-9]{4})(?:([-/.])([0-9]{1,2})\2|年([0-9]{1,2})月)([0-9]{1,2})日?")
_YEAR_LAST = re.compile(r"([0-9]{1,2})([-/.])([0-9]{1,2})\2([0-9]{4})")
_DAY_MONTH = re.compile(r"([0-9]{1,2})[ -]([a-z]{3,9})\.?,?[ -]([0-9]{4})")
_MONTH_DAY = re.compile(r"([a-z]{3,9})\.? ([0-9]{1,2}),? ([0-9]{4})")


class ScalarProblem(ValueError):
    """An invalid value; ``code`` is worded in ``knowledge/wording``."""

    def __init__(self, code: str, expected: str = "", nearest: str = "") -> None:
        """Store the problem's code, what was expected, and the closest valid word."""
        super().__init__(code)
        self.code = code
        self.expected = expected
        self.nearest = nearest


def to_half_width_stripped(text: str) -> str:
    """Strip the text and convert full-width letters, digits and spaces to ASCII."""
    return text if text.isascii() and text == text.strip() else text.translate(_NARROW).strip()


def as_yes_or_no(text: str) -> str:
    """Return "yes" or "no" for any way to write them, and an empty string for other text."""
    return _YES_OR_NO.get(to_half_width_stripped(text).casefold(), "")


def validated_text(text: str, max_length: int = MAX_TEXT_LENGTH) -> str:
    """Return the text itself; raises ScalarProblem if it is too long or has control characters."""
    if len(text) > max_length:
        raise ScalarProblem("too-long", str(max_length))
    if any(unicodedata.category(character) in ("Cc", "Cs") for character in text):
        raise ScalarProblem("control-character")
    return text


def validated_name(text: str) -> str:
    """Return the text itself; raises ScalarProblem if it cannot name a site or workload."""
    if not text.strip():
        raise ScalarProblem("blank-name")
    return validated_text(text, MAX_NAME_LENGTH)


def is_valid_name(text: str) -> bool:
    """Return whether a text can name a site or workload."""
    try:
        validated_name(text)
    except ScalarProblem:
        return False
    return True


def closest_spelling_match(text: str, words: Sequence[str]) -> str:
    """Return the word that is spelt most like the text, or an empty string if none is close."""
    import difflib  # takes a while, and is needed only for typos

    plain = {unicodedata.normalize("NFKC", word).lower(): word for word in reversed(words)}
    wanted = unicodedata.normalize("NFKC", text[:MAX_NAME_LENGTH]).lower()
    matches = difflib.get_close_matches(wanted, plain, n=1, cutoff=0.6)
    return plain[matches[0]] if matches else ""


def join_first_words_for_message(words: Iterable[str]) -> str:
    """Join users' words for a message, limited in number and length."""
    first = [excerpt_for_message(word) for word in islice(words, _MAX_NAMED + 1)]
    return ", ".join([*first[:_MAX_NAMED], *(["…"] if len(first) > _MAX_NAMED else [])])


def parse_date_to_iso(text: str) -> str:
    """Return a typed date in ISO form, or an empty string for no text.

    Raises ScalarProblem if the date is invalid or ambiguous.
    """
    text = to_half_width_stripped(text)
    try:
        return text and datetime.date(*_parse_year_month_day(text.lower())).isoformat()
    except ValueError:
        raise ScalarProblem("date", "YYYY-MM-DD") from None


def _parse_year_month_day(text: str) -> tuple[int, int, int]:
    if match := _YEAR_FIRST.fullmatch(text):
        return int(match[1]), int(match[3] or match[4]), int(match[5])
    if match := _YEAR_LAST.fullmatch(text):
        first, second = int(match[1]), int(match[3])
        if first != second and max(first, second) <= len(_MONTHS):
            raise ValueError(text)
        return int(match[4]), min(first, second), max(first, second)
    if match := _DAY_MONTH.fullmatch(text):
        day, month, year = match.groups()
    elif match := _MONTH_DAY.fullmatch(text):
        month, day, year = match.groups()
    else:
        raise ValueError(text)
    return int(year), _MONTHS.index(month[:3]) + 1, int(day)
