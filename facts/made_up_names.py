"""The names that the advisor makes up for sites, tiers and VMs, shown in the reader's language.

A design that was begun in English has the site "Site 1", and keeps it under that name. The name is
a ``MadeUpName``, so the code that words it can write "サイト 1" without looking at the design.
A name that the user typed is a plain ``str``, and is never translated, whatever it says.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import TypeVar, cast

from facts.once import Once
from facts.products import products_by_id
from facts.visible_text import normalise_for_comparison

_T = TypeVar("_T")

_STEMS = {
    "site": {"en": "Site", "ja": "サイト"},
    "main": {"en": "Main site", "ja": "メイン サイト"},
    "distant": {"en": "DR site", "ja": "災害対策サイト"},
    "recovery": {"en": "Recovery site", "ja": "災害対策サイト"},
    "branch": {"en": "Branch", "ja": "拠点"},
    "critical": {"en": "Critical", "ja": "最重要"},
    "standard": {"en": "Standard", "ja": "標準"},
    "low": {"en": "Low priority", "ja": "低優先"},
}
_LANGUAGES = tuple(_STEMS["site"])
TIER_KINDS = ("critical", "standard", "low")
SITE_KINDS = tuple(kind for kind in _STEMS if kind not in TIER_KINDS)
FIRST_SITE_NAMES = tuple(f"{stem} 1" for stem in _STEMS["site"].values())
_KINDS = {stem: kind for kind in reversed(_STEMS) for stem in _STEMS[kind].values()}
_WORKLOAD = {"en": "Workload", "ja": "ワークロード"}
_NAME = re.compile(r"(.*?)((?: [0-9]+)*)", re.DOTALL)


class MadeUpName(str):
    """The stored name of a site, tier or workload that nobody has named."""

    __slots__ = ()

    def __str__(self) -> str:
        """Keep the mark where an answer is converted with ``str``."""
        return self


class CopiedName(MadeUpName):
    """The made-up name of a workload with its site in brackets. The site may have a typed name."""

    __slots__ = ("role", "site")
    role: str
    site: str


def copied_name(role: str, site: str) -> CopiedName:
    """Return a name such as "File server (Branch 1)", both parts of which stay translatable."""
    name = CopiedName(f"{role} ({site})")
    name.role, name.site = role, site
    return name


def with_typed_part_changed(name: MadeUpName, change: Callable[[str], str]) -> MadeUpName:
    """Return a made-up name after a change, such as escaping, of the user's text in it."""
    return copied_name(name.role, change(name.site)) if isinstance(name, CopiedName) else name


class _LinkName(str):
    """The name of a link to a site with a made-up name."""

    __slots__ = ("ends",)
    ends: Sequence[str]


def joined_name(names: Sequence[str]) -> str:
    """Return the name of a link between two sites, or a single name; it stays translatable."""
    if len(names) == 1:
        return names[0]
    if MadeUpName not in map(type, names):
        return " - ".join(names)
    joined = _LinkName(" - ".join(names))
    joined.ends = names
    return joined


def made_up_name(kind: str, language: str, number: int | None = None) -> MadeUpName:
    """Return the name for a new site or tier, such as "Branch 2" for ``branch`` and 2."""
    stem = _STEMS[kind][language]
    return MadeUpName(stem if number is None else f"{stem} {number}")


def made_up_workload_name(product: str | None, language: str, number: int = 1) -> MadeUpName:
    """Return the name for a new workload: its product's role, or a number if it has no product."""
    return MadeUpName(
        products_by_id()[product].role[language] if product else f"{_WORKLOAD[language]} {number}"
    )


def has_translation(name: str) -> bool:
    """Return whether a text is a name that the advisor makes up, with or without a number."""
    return _stem_and_number(name)[0] in _translations_by_stem()


@Once
def _translations_by_stem() -> Mapping[str, Mapping[str, str]]:
    roles = (product.role for product in products_by_id().values())
    entries = (*roles, _WORKLOAD, *reversed(_STEMS.values()))
    return {stem: entry for entry in entries for stem in entry.values()}


def _stem_and_number(name: str) -> tuple[str, str]:
    parts = cast("re.Match[str]", _NAME.fullmatch(name))  # it matches every text
    return parts[1], parts[2]


def in_language(value: _T, language: str) -> _T:
    """Return a made-up name as a reader of this language sees it, and anything else unchanged."""
    if isinstance(value, _LinkName):
        return cast("_T", " - ".join(in_language(end, language) for end in value.ends))
    if not isinstance(value, MadeUpName):
        return value
    if isinstance(value, CopiedName):
        role, site = (in_language(part, language) for part in (value.role, value.site))
        return cast("_T", f"{role} ({site})")
    stem, number = _stem_and_number(value)
    translations = _translations_by_stem().get(stem)
    return cast("_T", translations[language] + number if translations else value)


def derived_name(original: str, name: str) -> str:
    """Return a name that was numbered after another; it is made up if the original is."""
    return MadeUpName(name) if type(original) is MadeUpName else name


def spellings(name: str) -> set[str]:
    """Return the ``same_name`` keys of a name as stored and as any reader sees it."""
    return {
        normalise_for_comparison(each)
        for each in (name, *(in_language(name, x) for x in _LANGUAGES))
    }


def kind_of_name(name: str) -> str:
    """Return the kind of made-up name that a text reads like, such as ``branch``; else ""."""
    return _KINDS.get(_stem_and_number(name)[0], "")
