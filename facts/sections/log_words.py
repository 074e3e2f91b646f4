"""The words of a row in the decision log, as the customer read them.

They are finished sentences, so that no key of the wording becomes part of the file format. No rule
reads them, and every output treats them as the user's text.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, NamedTuple

from facts.files.strict_yaml import Node, StrictReader
from facts.files.yaml_writing import make_plain_node
from facts.scalars import validated_text

_MAX_LENGTH = 20_000


class LoggedSentence(NamedTuple):
    """A text, the id of the guidance entry that it cites, and an ending that is our own."""

    text: str
    source: str = ""
    ending: str = ""


class OfferedOption(NamedTuple):
    """An option as it was offered. Confirming a fact is one that the rationale does not list."""

    id: str
    title: str
    consequence: tuple[LoggedSentence, ...] = ()
    is_listed: bool = True


@dataclass(frozen=True, slots=True)
class RowWords:
    """A row in one language. One that is still open has little more than its ``heading``."""

    heading: str = ""
    question: str = ""
    mark: str = ""
    concession: str = ""
    instead: str = ""
    """The option that was chosen in place of our recommendation."""
    purchase: str = ""
    issue: tuple[LoggedSentence, ...] = ()
    recommendation: tuple[LoggedSentence, ...] = ()
    reason: tuple[LoggedSentence, ...] = ()
    explanation: tuple[LoggedSentence, ...] = ()
    notes: tuple[LoggedSentence, ...] = ()
    options: tuple[OfferedOption, ...] = ()


TEXT_KEYS = ("heading", "question", "mark", "concession", "instead", "purchase")
SENTENCE_KEYS = ("issue", "recommendation", "reason", "explanation", "notes")
_OPTION_KEYS = ("id", "title", "consequence", "listed")


def with_each_text_changed(words: RowWords, change: Callable[[str], str]) -> RowWords:
    """Return the words with ``change`` applied to every text, but not to ids."""

    def changed(parts: Iterable[LoggedSentence]) -> tuple[LoggedSentence, ...]:
        return tuple(part._replace(text=change(part.text)) for part in parts)

    values: dict[str, Any] = {key: change(getattr(words, key)) for key in TEXT_KEYS}
    values |= {key: changed(getattr(words, key)) for key in SENTENCE_KEYS}
    options = (
        option._replace(title=change(option.title), consequence=changed(option.consequence))
        for option in words.options
    )
    return RowWords(**values, options=tuple(options))


def row_words_fields(words: RowWords) -> dict[str, object]:
    """Return the keys and values with which a design file holds the words."""

    def listed(parts: Iterable[LoggedSentence]) -> list[object]:
        return [part._asdict() if part.source else part.text for part in parts]

    return {
        **{key: getattr(words, key) for key in TEXT_KEYS},
        **{key: listed(getattr(words, key)) for key in SENTENCE_KEYS},
        "options": [
            {
                "id": option.id,
                "title": option.title,
                "consequence": listed(option.consequence),
                "listed": None if option.is_listed else make_plain_node("no"),
            }
            for option in words.options
        ],
    }


def read_row_words(reader: StrictReader, node: Node) -> RowWords:
    """Return the words that a node holds. Problems are reported to ``reader``."""
    fields = read_fields(reader, node, (*TEXT_KEYS, *SENTENCE_KEYS, "options"))
    values: dict[str, Any] = {key: read_text(reader, fields, key) for key in TEXT_KEYS}
    values |= {key: _read_sentences(reader, fields.get(key)) for key in SENTENCE_KEYS}
    options = reader.read_sequence(fields.get("options"))
    return RowWords(**values, options=tuple(_read_option(reader, option) for option in options))


def read_fields(reader: StrictReader, node: Node | None, keys: Sequence[str]) -> dict[str, Node]:
    """Return the entries of a mapping that may be absent, and report any key but these."""
    fields = {} if node is None else reader.read_mapping(node) or {}
    reader.report_unknown_keys(fields, keys)
    return fields


def read_text(reader: StrictReader, fields: Mapping[str, Node], key: str) -> str:
    """Return the text under a key; empty if it is absent, or has been reported as invalid."""
    return _text_of(reader, fields[key], key) if key in fields else ""


def _text_of(reader: StrictReader, node: Node, key: str) -> str:
    return (
        reader.read_scalar_value(node, partial(validated_text, max_length=_MAX_LENGTH), key) or ""
    )


def _read_option(reader: StrictReader, node: Node) -> OfferedOption:
    fields = read_fields(reader, node, _OPTION_KEYS)
    return OfferedOption(
        id=read_text(reader, fields, "id"),
        title=read_text(reader, fields, "title"),
        consequence=_read_sentences(reader, fields.get("consequence")),
        is_listed=reader.read_yes_or_no(fields, "listed", default=True),
    )


def _read_sentences(reader: StrictReader, node: Node | None) -> tuple[LoggedSentence, ...]:
    def sentence(part: Node) -> LoggedSentence:
        if isinstance(part.value, str):
            return LoggedSentence(_text_of(reader, part, "text"))
        fields = read_fields(reader, part, LoggedSentence._fields)
        return LoggedSentence(*(read_text(reader, fields, key) for key in LoggedSentence._fields))

    return tuple(map(sentence, reader.read_sequence(node)))
