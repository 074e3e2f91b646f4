"""Writing and parsing the cells of the workload table; no Streamlit here.

Cells are often copied from users' own lists, so an answer is recognised by its id, its label in
either language, and common synonyms.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from functools import cache, lru_cache

from facts.answer_text import kind_of_number, parse_answer_text
from facts.design import same_name
from facts.files import sizes
from facts.made_up_names import in_language, spellings
from facts.migration.workbooks import AS_NEEDED
from facts.question_bank import NO_LIMIT, UNKNOWN, Question, Value, by_id
from facts.scalars import ScalarProblem, closest_spelling_match, join_first_words_for_message
from facts.visible_text import normalise_for_comparison, spell_out_invisible_characters
from knowledge.text.catalogue import LANGUAGES, first_existing_phrase, phrase, wording_catalogue
from knowledge.text.explanation import answer_text, duration_text

NAME = "name"
COLUMNS = (
    NAME,
    "site",
    "product",
    "product_release",
    "deployment",
    "guest_system",
    "instances",
    "survive.host",
    "survive.site",
    "tolerated.loss",
    "tolerated.outage",
)
"""The columns of the table; a workload's other answers are kept but not shown."""

_GENERIC = {"microsoft", "windows", "server"}
"""Words that occur in so many products and systems that alone they identify none."""
_EXAMPLES = (0, 30, 5 * 60, 4 * 3600, 86400, NO_LIMIT)
_THOUSANDS = re.compile(r"(?<=[0-9])(?<!^0),(?=[0-9]{3}(?![0-9]))")
"""A thousands separator. The comma of 0,500 is none."""
_MACHINES = re.compile(r"([0-9]{1,6}) ?(?:台|vms?|machines?)")


def column_heading(column: str, language: str) -> str:
    """Return the heading of a column: its short name, or the label of its question."""
    key = f"screens.workloads.column.{column}"
    return first_existing_phrase([key], language) or by_id("workload")[column].label[language]


def format_answer_as_cell(
    column: str, value: Value | None, language: str, sites: tuple[str, ...] = ()
) -> str:
    """Return the text of a cell, with control characters made visible; empty without an answer.

    An option whose label equals the name of one of the ``sites`` is written as its id.
    """
    if value is None:
        return ""
    if column == NAME or by_id("workload")[column].kind == "text":
        return spell_out_invisible_characters(in_language(str(value), language))
    question = by_id("workload")[column]
    if question.kind == "site" and value not in (*question.words, UNKNOWN):
        return spell_out_invisible_characters(in_language(str(value), language))
    text = _value_label(column, value, language)
    if value in question.words and same_name(text) in map(same_name, sites):
        return str(value)
    return text


@lru_cache(maxsize=4096)
def _value_label(column: str, value: Value, language: str) -> str:
    """Return the label of an option or number.

    All users share the cache, so never pass a name that a user typed.
    """
    question = by_id("workload")[column]
    if value == UNKNOWN and question.may_be_unknown:
        return phrase("screens.do-not-know", language)
    if question.kind in ("count", "duration") and question.words and value == NO_LIMIT:
        return next(iter(question.words.values()))[language]
    return spell_out_invisible_characters(answer_text(question, value, language))


def parse_cell_as_answer(
    column: str,
    text: str,
    language: str,
    sites: tuple[str, ...] = (),
    fitting: Sequence[str] = (),
) -> Value:
    """Parse a cell; raises ScalarProblem with texts in ``language``.

    ``fitting`` are the options that suit the row's other answers; only they are suggested.
    """
    question = by_id("workload")[column]
    if question.kind == "site":
        return _parse_site(question, text, language, sites)
    plain = normalise_for_comparison(text)
    if question.may_be_unknown and plain in _spellings_of_unknown_or_no_limit(
        "do-not-know", UNKNOWN
    ):
        return UNKNOWN
    if question.kind == "duration":
        return _parse_duration(question, plain, language)
    if question.kind == "count":
        return _parse_count(question, text, language)
    if question.kind == "word":
        word = _option_ids_by_spelling(column).get(plain) or _option_matching_partial_name(
            column, plain
        )
        return word or _raise_unknown_option_problem(question, text, language, fitting)
    return parse_answer_text(question, text)


def accepted_cell_entries(
    question: Question, language: str, sites: Iterable[str] = (), fitting: Iterable[str] = ()
) -> list[str]:
    """Return the entries that a cell accepts, for its help text and for suggestions.

    For durations these are examples, and for counts the range.
    """
    unknown = [phrase("screens.do-not-know", language)] if question.may_be_unknown else []
    if question.kind == "site":
        return [
            *(spell_out_invisible_characters(in_language(site, language)) for site in sites),
            *_option_labels(question, language),
        ]
    if question.kind == "duration":
        return [*_example_durations(question, language), *unknown]
    if question.kind == "count":
        return [
            f"{question.smallest} - {question.most}",
            *_option_labels(question, language),
            *unknown,
        ]
    return [*_option_labels(question, language, fitting), *unknown]


def _option_labels(question: Question, language: str, only: Iterable[str] = ()) -> list[str]:
    words = list(only) or list(question.words)
    return [question.words[word][language] for word in words]


def _parse_site(question: Question, text: str, language: str, sites: tuple[str, ...]) -> str:
    wanted = same_name(text)
    for site in sites:
        if wanted in spellings(site):
            return site
    word = _option_ids_by_spelling(question.id).get(wanted)
    if word:
        return word
    offered = accepted_cell_entries(question, language, sites)
    close = closest_spelling_match(text, offered)
    raise ScalarProblem(
        "no-such-site", close or join_first_words_for_message(offered) or "-", close
    )


def _example_durations(question: Question, language: str) -> list[str]:
    return [duration_text(example, language) for example in _EXAMPLES if example >= question.least]


def _parse_duration(question: Question, plain: str, language: str) -> Value:
    if plain in _spellings_of_unknown_or_no_limit(
        "no-limit", "any"
    ) or plain in _option_ids_by_spelling(question.id):
        return NO_LIMIT
    try:
        return parse_answer_text(question, plain)
    except ScalarProblem as problem:
        if problem.code != "duration":
            raise
        examples = ", ".join(_example_durations(question, language))
        raise ScalarProblem("duration", examples) from None


def _parse_count(question: Question, text: str, language: str) -> float:
    plain = normalise_for_comparison(text)
    if plain in _option_ids_by_spelling(question.id):
        return NO_LIMIT
    narrow = _THOUSANDS.sub("", plain)
    match = _MACHINES.fullmatch(narrow)
    number = match[1] if match else narrow
    try:
        value = parse_answer_text(question, text if question.unit in sizes.SCALES else number)
    except ScalarProblem as problem:
        if problem.code in sizes.CAUSES:
            raise
        value = UNKNOWN
    if isinstance(value, str):
        offered = accepted_cell_entries(question, language)
        raise ScalarProblem(kind_of_number(question), ", ".join(offered))
    return value


def _raise_unknown_option_problem(
    question: Question, text: str, language: str, fitting: Sequence[str]
) -> str:
    offered = accepted_cell_entries(question, language, fitting=fitting)
    close = closest_spelling_match(text, offered) or _closest_option_label(question, text, language)
    raise ScalarProblem(
        "word-near" if close else "word", join_first_words_for_message(offered), close
    )


def _closest_option_label(question: Question, text: str, language: str) -> str:
    """Return the label of the option whose id or synonym is closest to a text, or ""."""
    closest = closest_spelling_match(text, list(_option_ids_by_spelling(question.id)))
    return (
        question.words[_option_ids_by_spelling(question.id)[closest]][language] if closest else ""
    )


@cache
def _option_ids_by_spelling(column: str) -> dict[str, str]:
    """Return the option ids of a question by each spelling, normalised for width and case."""
    question = by_id("workload")[column]
    known: dict[str, str] = {}
    for word, label in question.words.items():
        labels = [label[language] for language in LANGUAGES]
        texts = [word, *labels, *(re.sub(r"\(.*?\)", "", text) for text in labels)]
        texts += [
            *question.formerly.get(word, ()),
            *_synonyms_in_both_languages(f"{column}.{word}"),
        ]
        if set(question.words) == {"yes", "no"}:
            texts += _synonyms_in_both_languages(word)
        if question.kind == "count":
            texts += [phrase("value.as-needed", language) for language in LANGUAGES]
            texts.append(AS_NEEDED)
        for text in texts:
            if known.setdefault(normalise_for_comparison(text), word) != word:
                raise ValueError(
                    f"{column}: {text} means {known[normalise_for_comparison(text)]} and {word}"
                )
    return known


@cache
def _spellings_of_unknown_or_no_limit(key: str, written: str) -> frozenset[str]:
    """Return the normalised spellings of "don't know" or of "no limit"."""
    shown = "screens.do-not-know" if written == UNKNOWN else "value.no-limit"
    texts = [
        written,
        *(phrase(shown, language) for language in LANGUAGES),
        *_synonyms_in_both_languages(key),
    ]
    return frozenset(normalise_for_comparison(text) for text in texts)


def _synonyms_in_both_languages(key: str) -> list[str]:
    entry = wording_catalogue().get(f"screens.workloads.also.{key}", {})
    return [synonym for text in entry.values() for synonym in text.split("|") if synonym]


def _option_matching_partial_name(column: str, plain: str) -> str:
    """Return the only option whose name contains every word of a text, or an empty string.

    Of two matches, one wins if its words are a subset of the other's: "Windows 2012" is 2012 and
    not 2012 R2.
    """
    wanted = _words_in_text(plain)
    if not wanted - _GENERIC:
        return ""
    matches: dict[str, list[set[str]]] = {}
    for text, word in _option_ids_by_spelling(column).items():
        if wanted <= _words_in_text(text) or (
            not plain.isascii() and _is_substring_ignoring_spaces(plain, text)
        ):
            matches.setdefault(word, []).append(_words_in_text(text))
    plainest = [
        word
        for word, names in matches.items()
        if all(
            any(name_words <= other for name_words in names)
            for others in matches.values()
            for other in others
        )
    ]
    return plainest[0] if len(plainest) == 1 else ""


def _words_in_text(plain: str) -> set[str]:
    return set(re.findall(r"\w+", plain))


def _is_substring_ignoring_spaces(plain: str, text: str) -> bool:
    """Return whether ``plain`` occurs in ``text``, ignoring spaces, which vary in Japanese."""
    return plain.replace(" ", "") in text.replace(" ", "")
