"""The words beside the title: found by any name, told with the catch and the sources."""

from __future__ import annotations

import pytest
from streamlit.testing.v1 import AppTest

from knowledge.tables.vsphere_terms import all_vsphere_terms
from knowledge.text.catalogue import LANGUAGES, glossary_entries, phrase
from screens.streamlit_support.escape_markdown import escaped, prose, prose_keeping_code_spans
from tests.support.screens.screen_driver import markdown, opened


def looked_up(language: str, query: str = "") -> AppTest:
    """The page with the words open, and something searched for."""
    at = opened(language)
    at.session_state["glossary"] = True
    at.run()
    if query:
        at.text_input(key="glossary-search").set_value(query).run()
    return at


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_words_are_closed_at_first_and_pointed_to(language: str) -> None:
    shown = markdown(opened(language))
    assert phrase("screens.start-vsphere", language) in shown
    assert phrase("screens.glossary", language) in phrase("screens.start-vsphere", language)
    assert phrase("screens.glossary.vsphere", language) not in shown


@pytest.mark.parametrize("language", LANGUAGES)
def test_all_words_are_listed_with_their_counterparts(language: str) -> None:
    shown = markdown(looked_up(language))
    for word in all_vsphere_terms():
        assert f"| {escaped(word.name)} |" in shown
        if word.counterpart:
            assert prose_keeping_code_spans(word.counterpart[language]) in shown
    for term, meaning in glossary_entries(language):
        assert f"**{escaped(term)}** - {prose(meaning)}" in shown


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(("query", "word_id"), [("drs", "drs"), ("ＳＲＭ", "srm"), ("ft", "ft")])
def test_a_word_is_told_with_the_catch_and_its_sources(
    query: str, word_id: str, language: str
) -> None:
    word = next(term for term in all_vsphere_terms() if term.id == word_id)
    shown = markdown(looked_up(language, query))
    assert prose_keeping_code_spans(word.catch[language]) in shown
    assert phrase(f"vsphere.fits.{word.fits}", language) in shown
    assert all(escaped(source.title) in shown for source in word.cited_sources())


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_word_that_nobody_knows_is_owned_up_to(language: str) -> None:
    shown = markdown(looked_up(language, "no such word <b>"))
    assert phrase("screens.glossary.nothing", language) in shown
