"""Streamlit's own words: said in both languages, and Streamlit really says them."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import streamlit

from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from screens.streamlit_support.page_script import replacements_for_built_in_texts

STATIC = Path(streamlit.__file__).parent / "static"
ENGLISH = sorted(entry["en"] for key, entry in wording_catalogue().items() if ".built-in." in key)
COMMAND = "screens.instead.no-local-command"
INSTEAD = ("no-server", "no-local-server", "no-local-command")
PUT_IN = re.compile(r"\{\w+\}|\bCtrl\b|\bapply\b|\boptions?\b")
"""What Streamlit puts into its texts only when it says them."""


@pytest.fixture(scope="module")
def front_end() -> str:
    """All scripts of Streamlit's front end; a template counts as its fixed parts."""
    scripts = sorted(STATIC.rglob("*.js"))
    assert scripts
    return "\n".join(script.read_text(encoding="utf-8") for script in scripts)


@pytest.mark.slow
@pytest.mark.parametrize("text", ENGLISH)
def test_streamlit_says_it(text: str, front_end: str) -> None:
    for part in PUT_IN.split(text):
        assert part.strip() in front_end, "Streamlit does not say this any more"


def test_every_text_is_replaced_by_another() -> None:
    for language in LANGUAGES:
        replacements = dict(replacements_for_built_in_texts(language))
        assert not set(replacements) & set(replacements.values()), "replaced again and again"
        for before, after in replacements.items():
            assert set(re.findall(r"\{\w+\}", before)) == set(re.findall(r"\{\w+\}", after))


def test_nothing_streamlit_says_is_left_on_a_japanese_page() -> None:
    assert set(ENGLISH) <= set(dict(replacements_for_built_in_texts("ja")))


def test_an_english_page_says_what_streamlit_says_unless_that_misleads() -> None:
    replaced = set(dict(replacements_for_built_in_texts("en"))) & set(ENGLISH)
    assert replaced == {wording_catalogue()[f"screens.built-in.{name}"]["en"] for name in INSTEAD}


@pytest.mark.slow
def test_a_switch_takes_every_text_along() -> None:
    """What stands on the page in one language is said in the other, and back again."""
    for text in set(dict(replacements_for_built_in_texts("ja")).values()) - {
        wording_catalogue()[COMMAND]["ja"]
    }:
        assert (
            dict(replacements_for_built_in_texts("ja"))[
                dict(replacements_for_built_in_texts("en"))[text]
            ]
            == text
        )
