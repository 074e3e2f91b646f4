"""Interprets size headings word by word.

The words say which resource a column holds, and whether it is a count, a use or a capacity.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from facts.entered_text import entered_text_cache
from facts.files.own_yaml import read_bundled_yaml
from facts.inventory.cells.figures import UNITS
from facts.once import Once
from facts.visible_text import normalise_for_comparison

MAX_HEADING = 80
UNKNOWN_WORD = "unknown"
_UNIT = re.compile(
    r"(?:\bin\s+|単位\W*)?(?:([kmgt]i?b|bytes)\W*$|\b([kmgt]i?b)(?:ytes?)?\b|(?<=[(\[])([mgt])[)\]])"
)
_DATABASE_NAME = re.compile(r"^v(?:info|host|disk|partition|memory|snapshot|datastore)(?=[a-z])")
_DATABASE_PREFIX = re.compile(r"^vInfo(?=[A-Z])")
_SIGNS = re.compile(r"[^\w#]|_")
_CHANGE_OF_CASE = re.compile(r"(?<=[a-z]{2})(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})")
_WORD = re.compile(r"[a-z]+|[0-9]+|#|[^\W_a-z0-9]+")
_EACH = re.compile(
    r"(?:/|\bper)\s*(?:1?台|vm|server|node|instance|machine|unit|サーバー?|ノード)(?![a-z])"
    r"|[1一]?(?:台|vm|サーバー?)\s*(?:あたり|当たり|当り|毎|ごと)|単体|各"
)
REMARK = re.compile(r"\([^)%]*\)|\[[^\]%]*\]|※.*")
_RESOURCES = {
    "processors": {"processors", "cores", "sockets"},
    "memory": {"memory"},
    "disk": {"disk", "medium"},
}


@dataclass(frozen=True)
class Meaning:
    """The kinds of words in a heading (``size_words.yaml``), and the bytes in its unit."""

    kinds: frozenset[str]
    unit: int | None

    def has_word_kind(self, *kinds: str) -> bool:
        """Whether the heading has a word of any of these kinds."""
        return not self.kinds.isdisjoint(kinds)

    @property
    def sized_resource(self) -> str:
        """``processors``, ``memory`` or ``disk``; empty unless the heading names such a size."""
        named = [name for name, kinds in _RESOURCES.items() if self.kinds & kinds]
        if self.has_word_kind("no_size") or len(named) > 1:
            return ""
        if named:
            return named[0]
        # "Provisioned", "In use" and "Data (GB)" are said of disks only
        implied = self.has_word_kind("size", "provisioned", "use") or (
            self.unit and self.names_one_of_several_disks
        )
        return "disk" if implied and (self.unit or self.are_all_words_known) else ""

    @property
    def are_all_words_known(self) -> bool:
        """Whether every word of the heading is known."""
        return UNKNOWN_WORD not in self.kinds

    @property
    def names_one_of_several_disks(self) -> bool:
        """Whether the heading names one of several disks."""
        return self.has_word_kind("first", "further")


class NormalizedHeading(NamedTuple):
    """A column's name in a form for comparing, and the bytes in the unit of its heading."""

    name: str
    unit: int | None


@entered_text_cache
def normalized_heading_and_unit(heading: str) -> NormalizedHeading:
    """Return a heading without case, spaces, punctuation and unit, and the bytes in that unit."""
    text, unit = _split_off_heading_unit(heading)
    return NormalizedHeading(_DATABASE_NAME.sub("", _SIGNS.sub("", text)), unit)


@entered_text_cache
def interpret_heading(heading: str) -> Meaning:
    """Interpret a heading; words in brackets count only if they are known."""
    plain = unicodedata.normalize("NFKC", _DATABASE_PREFIX.sub("", heading[:MAX_HEADING]))
    unit = normalized_heading_and_unit(heading).unit
    spaced = _CHANGE_OF_CASE.sub(
        " ", re.sub(r"[KMGT]i ?B", lambda match: f" {match[0].upper()}", plain)
    )
    kinds = _word_kinds_in_heading(re.sub(r"(?<=[KMGT]I) (?=B)", "", spaced))
    # Capitals do not always begin a word: "RAMinMB" is not "RA Min MB".
    if UNKNOWN_WORD in kinds and UNKNOWN_WORD not in (unspaced := _word_kinds_in_heading(plain)):
        kinds = unspaced
    return Meaning(frozenset(kinds), unit)


def _word_kinds_in_heading(heading: str) -> set[str]:
    text = re.sub(r"\bto[ -]be\b", "tobe", _EACH.sub(" each ", _split_off_heading_unit(heading)[0]))
    kinds = {*_kind_of_each_word(text)} - {UNKNOWN_WORD} | {
        *_kind_of_each_word(REMARK.sub(" ", text))
    }
    if re.search(r"^[c-z] ?:", text):
        kinds.add("disk")
    return kinds


def _split_off_heading_unit(heading: str) -> tuple[str, int | None]:
    text = normalise_for_comparison(
        heading[:MAX_HEADING].replace("\u200b", "").replace("\ufeff", "")
    )
    text = re.sub(r"\b([kmgt]i) b\b", r"\1b", text.replace("_", " "))
    unit = _UNIT.search(text)
    rest = _UNIT.sub("", text).replace("%", " percent ")
    return rest, UNITS[unit[unit.lastindex or 0]] if unit else None


def _kind_of_each_word(text: str) -> Iterator[str]:
    for word in _WORD.findall(text.replace("ー", "")):
        if word.isdecimal():
            yield "first" if word.lstrip("0") in ("", "1") else "further"
        elif re.fullmatch("[c-m]|[o-u]|[w-z]", word):  # a drive letter
            yield "first" if word == "c" else "further"
        elif word.isascii():
            yield from _kinds_of_compound_word(word) or (UNKNOWN_WORD,)
        else:
            yield from _word_kinds_in_japanese_text(word)


@entered_text_cache
def _kinds_of_compound_word(word: str) -> tuple[str, ...]:
    """Return the kinds of the known words that make up a whole word; "program" holds no RAM."""
    for end in range(len(word), 0, -1):
        if kind := _kind_by_known_word().get(word[:end]):
            rest = word[end:]
            if rest in ("", "s"):
                return (kind, "plural") if rest and kind in ("disk", "medium") else (kind,)
            if others := _kinds_of_compound_word(rest):
                return (kind, *others)
    return ()


def _word_kinds_in_japanese_text(text: str) -> Iterator[str]:
    """Yield the kind of the longest known word at each position, since Japanese has no spaces."""
    while text:
        ends = (end for end in range(len(text), 0, -1) if text[:end] in _kind_by_known_word())
        end = next(ends, 0)
        yield _kind_by_known_word()[text[:end]] if end else UNKNOWN_WORD
        text = text[end or 1 :]


def mentions_processors_or_memory(text: str) -> bool:
    """Return whether a text contains a word for these; much quicker than interpreting it."""
    plain = unicodedata.normalize("NFKC", text).lower().replace("ー", "")
    return _processor_or_memory_word().search(plain) is not None


@Once
def _processor_or_memory_word() -> re.Pattern[str]:
    kinds = _RESOURCES["processors"] | _RESOURCES["memory"]
    words = (word for word, kind in _kind_by_known_word().items() if kind in kinds)
    return re.compile("|".join(words))


@Once
def _kind_by_known_word() -> Mapping[str, str]:
    kinds: Mapping[str, list[str]] = read_bundled_yaml(Path(__file__).parent / "size_words.yaml")
    return {word.replace("ー", ""): kind for kind, words in kinds.items() for word in words}
