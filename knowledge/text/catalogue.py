"""The wording catalogue: every label and sentence by key, in Japanese and English."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import reduce
from pathlib import Path

from facts.files.own_yaml import read_bundled_yaml
from facts.made_up_names import in_language
from facts.once import Once
from facts.products import products_by_id

LANGUAGES = ("ja", "en")
LANGUAGE_NAMES = {"ja": "日本語", "en": "English"}
"""What each language calls itself."""
_FOLDER = Path(__file__).parents[1] / "wording"
_PARTS = ("name", "remedy")
_SEAM = "\x00"
_JAPANESE = r"[\u3041-\u30ff\u3400-\u9fff]"
_AFTER_LATIN = re.compile(rf"(?<=[0-9A-Za-z)\]`%]){_SEAM}(?={_JAPANESE})")
_BEFORE_LATIN = re.compile(rf"(?<={_JAPANESE}){_SEAM}(?=[0-9A-Za-z(`])")


@Once
def wording_catalogue() -> Mapping[str, Mapping[str, str]]:
    """Return the texts of all wording files, by key and language.

    A key begins with the name of its file, or of its folder if the file is in a subfolder. The keys
    of ``labels`` and ``notes`` have no prefix. The name and the remedy of an entry get keys of
    their own, as in ``key.name``. The table of products supplies the names of the roles.
    """
    entries = {f"screens.role.{key}": product.role for key, product in products_by_id().items()}
    for path in sorted(_FOLDER.rglob("*.yaml")):
        area = path.parent.name if path.parent != _FOLDER else path.stem
        prefix = f"{area}." if area not in ("labels", "notes") else ""
        content = read_bundled_yaml(path)
        for key, entry in content.items():
            texts = {language: entry[language] for language in LANGUAGES}
            if prefix + key in entries:
                raise ValueError(f"{path.name}: {key} stands twice")
            entries[prefix + key] = texts
            entries.update(
                {f"{prefix}{key}.{part}": entry[part] for part in _PARTS if part in entry}
            )
    return entries


def fill_template(template: str, language: str, /, **values: object) -> str:
    """Return a template with its placeholders filled in, and made-up names in its language.

    In Japanese, a half-width space is inserted where a Latin letter, digit or parenthesis at the
    edge of a value touches Japanese text. Templates therefore leave that space out.
    """
    if not values:
        return template
    filled = template.format(
        **{name: f"{_SEAM}{in_language(value, language)}{_SEAM}" for name, value in values.items()}
    )
    if language == "ja":
        filled = _BEFORE_LATIN.sub(" ", _AFTER_LATIN.sub(" ", filled))
    return filled.replace(_SEAM, "")


def phrase(key: str, language: str, /, **values: object) -> str:
    """Look up a text by its full key and fill in its values; raises KeyError for an unknown key."""
    return fill_template(wording_catalogue()[key][language], language, **values)


def key_for_count(key: str, count: int) -> str:
    """Return the key of the singular (``key.one``) or the plural (``key.many``) of a text.

    A form that has no entry of its own is found under the key itself.
    """
    form = f"{key}.one" if count == 1 else f"{key}.many"
    return form if form in wording_catalogue() else key


def first_existing_phrase(keys: Iterable[str], language: str, /, **values: object) -> str:
    """Return the ``phrase`` of the first key that is in the catalogue; empty if none is."""
    return next((phrase(key, language, **values) for key in keys if key in wording_catalogue()), "")


def join_with_catalogue_separators(
    texts: Iterable[str], language: str, last: str, between: str = "rule_words.list.next"
) -> str:
    """Join texts with the catalogue entry ``between`` (a comma), and the last two with ``last``.

    Both entries have the placeholders ``one`` and ``other``. Raises ValueError if there is no text.
    """
    *others, final = texts
    if not others:
        return in_language(final, language)
    head = reduce(lambda left, right: phrase(between, language, one=left, other=right), others)
    return phrase(last, language, one=head, other=final)


def glossary_entries(language: str) -> tuple[tuple[str, str], ...]:
    """Return each term with its explanation, in the order of the file."""
    prefix, suffix = "glossary.", ".name"
    return tuple(
        (entry[language], wording_catalogue()[key.removesuffix(suffix)][language])
        for key, entry in wording_catalogue().items()
        if key.startswith(prefix) and key.endswith(suffix)
    )
