"""Puts new names into the words of the log. This is the only change that those words ever get."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import partial

from facts.made_up_names import in_language
from facts.question_bank import by_id
from facts.sections.decision_log import LogEntry
from facts.sections.log_words import LoggedSentence, RowWords, with_each_text_changed
from facts.sections.own_words import AUTHOR_TOPIC, topic_of_id
from knowledge.text.catalogue import LANGUAGES, fill_template, phrase
from knowledge.text.explanation import answer_text

_WORD = "A-Za-z0-9"
_JAPANESE = "\u3041-\u30ff\u3400-\u9fff"


def log_with_new_names(
    log: Iterable[LogEntry], new_names: Mapping[str, str], other_names: Iterable[str]
) -> tuple[LogEntry, ...]:
    """Return the log with each old name replaced. ``other_names`` may contain an old one.

    A name that is also a term, such as "SQL Server", cannot be told from that term in a finished
    sentence. It stays, and the rows about it get a note with the new name.
    """
    others = [name for name in other_names if name not in new_names]
    terms = {
        spelling
        for old in new_names
        for language in LANGUAGES
        if _is_also_a_term(spelling := in_language(old, language))
    }

    def renamed(entry: LogEntry, language: str) -> RowWords:
        if topic_of_id(entry.id) == AUTHOR_TOPIC:  # like a remark, it stays as it was typed
            return entry.words[language]
        shown = {
            spelling: spelling if spelling in terms or old == new else in_language(new, language)
            for old, new in (*zip(others, others, strict=True), *new_names.items())
            # Rows that were decided before a kind of name was translated have it as stored.
            for spelling in (str.__str__(old), in_language(old, language))
        }
        words = with_each_text_changed(entry.words[language], partial(_renamed, shown, language))
        subjects = (*entry.about.sites, *entry.about.workloads)
        notes = (
            LoggedSentence(phrase("findings.renamed", language, old=old, new=new))
            for old, new in new_names.items()
            if entry.outcome and new in subjects and in_language(old, language) in terms
        )
        return replace(words, notes=(*words.notes, *notes))

    return tuple(
        replace(entry, words={language: renamed(entry, language) for language in entry.words})
        for entry in log
    )


def _renamed(names: Mapping[str, str], language: str, text: str) -> str:
    """Japanese has a space beside a Latin name only, so that space goes with the name."""
    if not names:
        return text
    choices = "|".join(map(re.escape, sorted(names, key=len, reverse=True)))
    pattern = f"(?<![{_WORD}])({choices})(?![{_WORD}])"
    if language == "ja":
        pattern = f"(?:(?<=[{_JAPANESE}]) )?{pattern}(?: (?=[{_JAPANESE}]))?"
    values: dict[str, str] = {}

    def placeholder(found: re.Match[str]) -> str:
        if names[found[1]] == found[1]:
            return found[0]
        values[key := f"n{len(values)}"] = names[found[1]]
        return f"\1{key}\2"

    marked = re.sub(pattern, placeholder, text).replace("{", "{{").replace("}", "}}")
    template = marked.replace("\1", "{").replace("\2", "}")
    return fill_template(template, language, **values) if values else text


def _is_also_a_term(name: str) -> bool:
    word = re.compile(f"(?<![{_WORD}]){re.escape(name)}(?![{_WORD}])")
    products = by_id("workload")["product"]
    terms = (
        answer_text(products, each, language) for each in products.words for language in LANGUAGES
    )
    return any(map(word.search, terms))
