"""Finds records by words of either language, by topic, by product and by host release."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from facts.files.own_yaml import read_bundled_yaml
from facts.once import Once
from facts.question_bank import by_id
from knowledge.guidance import Guidance, applies_to_host, guidance, sources
from knowledge.predicates import OneOf
from knowledge.reasoning.rule_base import all_rules
from knowledge.tables.product_support import all_support_rows
from knowledge.text.catalogue import wording_catalogue
from knowledge.topics import ORDER

SEARCH_WORDS = Path(__file__).with_name("search_words.yaml")
_WORD = re.compile(r"[a-z]+|[0-9]+|[^\W_a-z0-9]+")
_OPTIONAL_IN_JAPANESE = re.compile(r"[ー・]|(?<=[^\x00-\x7f]) (?=[^\x00-\x7f])")
_FILLERS = frozenset(
    ("a", "an", "and", "are", "can", "do", "does", "for", "how", "in", "is", "of", "on", "the")
) | {"to", "what", "which", "with"}
_SEPARATOR = re.compile(
    r"\s+|(?<![ぁ-ん])(?:[のとをはがでに]|する|できる|とは|について)(?![ぁ-ん])"
    r"|(?<=[ァ-ー])(?=[一-龠])|(?<=[一-龠])(?=[ァ-ヺ])"
)
"""Spaces, particles between Japanese nouns, and the joints of katakana and kanji in a compound."""
_ABBREVIATION = 3
"""A Latin word of up to so many letters is matched whole: SET is not the start of "setting"."""


@dataclass(frozen=True)
class Query:
    """What is looked for; an empty field restricts nothing."""

    words: str = ""
    topic: str = ""
    product: str = ""
    release: str = ""

    @property
    def asks_for_records(self) -> bool:
        """Whether words, a topic or a product are given; a release alone only selects tables."""
        return bool(self.words.strip() or self.topic or self.product)


def search_records(query: Query) -> list[Guidance]:
    """Return the records that match all of a query, the best match first."""
    records = [
        record
        for topic, found in records_by_topic().items()
        if query.topic in ("", topic)
        for record in found
    ]
    if query.product:
        records = [
            record for record in records if query.product in _products_by_record()[record.id]
        ]
    if query.release:
        records = [record for record in records if applies_to_host(record.id, query.release)]
    words = query.words.strip()
    if not words:
        return records
    terms = _search_forms_per_query_word(words)
    scores = {
        record.id: _match_score(_search_texts_by_record()[record.id], terms) for record in records
    }
    return sorted(
        (record for record in records if scores[record.id]),
        key=lambda record: (record.id != words, -scores[record.id]),
    )


@Once
def records_by_topic() -> Mapping[str, list[Guidance]]:
    """Return the records by topic, in the order of the rule base; within a topic by their ids."""
    found: dict[str, list[Guidance]] = {module.rpartition(".")[2]: [] for module in ORDER}
    for record in guidance().values():
        found.setdefault(record.topic, []).append(record)
    return {topic: records for topic, records in found.items() if records}


def topic_title(topic: str) -> Mapping[str, str]:
    """Return the title of a topic in each language."""
    return wording_catalogue()[f"guidance_pages.topic.{topic}"]


def product_names() -> Mapping[str, Mapping[str, str]]:
    """Return the name of each product in each language."""
    return by_id("workload")["product"].words


def _normalize_search_text(text: str) -> str:
    """Reduce a text to its words, without differences of case, width and Japanese spelling."""
    plain = unicodedata.normalize("NFKC", text).casefold().replace("フェイル", "フェール")
    return " ".join(_WORD.findall(_OPTIONAL_IN_JAPANESE.sub("", plain)))


def _search_forms_per_query_word(words: str) -> list[tuple[str, ...]]:
    """Return, for each word of a query, the strings of which a text has to contain one.

    Filler words are dropped, unless the query has no other words.
    """
    typed = [
        word for word in dict.fromkeys(map(_normalize_search_text, _SEPARATOR.split(words))) if word
    ]
    meaningful = [word for word in typed if word not in _FILLERS]
    return [
        tuple(
            form
            for alike in _synonyms_by_word().get(word, [word])
            for form in _search_forms_of_word(alike)
        )
        for word in meaningful or typed
    ]


@Once
def _synonyms_by_word() -> Mapping[str, list[str]]:
    groups = [
        [_normalize_search_text(word) for word in group]
        for group in read_bundled_yaml(SEARCH_WORDS)["synonyms"]
    ]
    return {word: group for group in groups for word in group}


def _search_forms_of_word(word: str) -> tuple[str, ...]:
    if not word.isascii():
        return (word,)
    if len(word) <= _ABBREVIATION:
        return f" {word} ", f" {word}s "
    return f" {word}", f" {word.removesuffix('s')} "


def _match_score(texts: tuple[str, ...], terms: list[tuple[str, ...]]) -> int:
    """Return the total number of texts that contain each term; 0 if any term is missing."""
    total = 0
    for forms in terms:
        hits = sum(any(form in text for form in forms) for text in texts)
        if not hits:
            return 0
        total += hits
    return total


@Once
def _search_texts_by_record() -> Mapping[str, tuple[str, ...]]:
    keywords = read_bundled_yaml(SEARCH_WORDS)["keywords"]
    return {
        key: _search_texts_of_record(record, keywords.get(key, []))
        for key, record in guidance().items()
    }


def _search_texts_of_record(record: Guidance, keywords: list[str]) -> tuple[str, ...]:
    """Return a record's normalized texts. Its statement is listed twice, so it counts most."""
    named = (product_names()[product] for product in record.applies.get("product", ()))
    groups = (
        record.text.values(),
        (record.id, *record.seed, *keywords),
        (
            *topic_title(record.topic).values(),
            *(name for translations in named for name in translations.values()),
        ),
        (*record.reasoning.values(), *(sources()[cited.source].title for cited in record.sources)),
    )
    statement, *others = (f" {_normalize_search_text('; '.join(group))} " for group in groups)
    return statement, statement, *others


@Once
def _products_by_record() -> Mapping[str, set[object]]:
    """Return the products that each record is about: by its range, its rows or its rules."""
    found = {key: set(record.applies.get("product", ())) for key, record in guidance().items()}
    for row in all_support_rows():
        found[row.record].add(row.product)
    for rule in all_rules():
        test = rule.given.get("product")
        for key in rule.records:
            if isinstance(test, OneOf) and "product" not in guidance()[key].applies:
                found[key].update(test.words)
    return found
