"""Both languages to the last tooltip: what Streamlit says by itself included."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from facts.made_up_names import made_up_name
from knowledge.guidance import guidance, sources
from knowledge.text.catalogue import LANGUAGES, phrase, wording_catalogue
from tests.support.browser.driver import (
    JAPANESE_FIRST,
    OWN_NAMES,
    OpenPage,
    design_of,
    open_example,
    popover,
    settle,
    tab,
    unfold,
    widget,
)
from tests.support.browser.tour import tour

SAID = """() => {
  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const within = walker.currentNode.parentElement;
    if (within.closest("script, style, noscript, [translate=no], [data-testid=stCode]"))
      continue;
    texts.push(walker.currentNode.nodeValue.trim());
  }
  const names = ["aria-label", "aria-description", "title", "placeholder", "alt"];
  for (const name of names)
    for (const element of document.querySelectorAll(`[${name}]`))
      texts.push(element.getAttribute(name));
  return [...new Set(texts)].filter(Boolean);
}"""
JAPANESE = re.compile(r"[\u3040-\u30ff\u4e00-\u9fff]")


def built_in(language: str) -> list[re.Pattern[str]]:
    """What Streamlit says by itself, in a language."""
    texts = [entry[language] for key, entry in wording_catalogue().items() if ".built-in." in key]
    return [
        re.compile(r"[^\n]+".join(map(re.escape, re.split(r"\{\w+\}", text)))) for text in texts
    ]


def page_texts(page: Page) -> list[str]:
    page.wait_for_timeout(100)  # what has just come is said in the other language first
    found: list[str] = page.evaluate(SAID)
    return found


def plain(text: str) -> str:
    """A text without the signs that stand around the section of a source."""
    return re.sub(r"^\(|\)[;.]?$", "", text.replace("\u2060", ""))


@pytest.mark.release
def test_nothing_of_streamlit_is_english_on_a_japanese_page(open_page: OpenPage) -> None:
    page = open_page("ja")
    english, japanese = built_in("en"), built_in("ja")
    left, replaced = set(), set()
    for where in tour(page, "ja"):
        for text in page_texts(page):
            left |= {(where, text) for pattern in english if pattern.fullmatch(text)}
            replaced |= {pattern.pattern for pattern in japanese if pattern.fullmatch(text)}
    assert left == set()
    assert len(replaced) > 12


@pytest.mark.release
def test_nothing_is_japanese_on_an_english_page(open_page: OpenPage) -> None:
    page = open_page("en")
    allowed = {
        OWN_NAMES["ja"],
        "日本語 / English",
        *(source.title for source in sources().values()),
    }
    allowed |= {cited.section for record in guidance().values() for cited in record.sources}
    found = {(where, text) for where in tour(page, "en") for text in page_texts(page)}
    japanese = {entry for entry in found if JAPANESE.search(entry[1])}
    assert {entry for entry in japanese if plain(entry[1]) not in allowed} == set()


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_no_name_for_screen_readers_holds_markdown(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    unfold(page, f"site\n{made_up_name('site', language, 1)}\nhosts")
    page.wait_for_timeout(100)
    names = page.evaluate("[...document.querySelectorAll('[aria-label]')].map((e) => e.ariaLabel)")
    assert any(phrase("screens.required", language) in name for name in names)
    assert [name for name in names if re.search(r"\[|\\", name)] == []


def test_the_words_of_the_page_follow_the_switch_and_back(open_page: OpenPage) -> None:
    page = open_page("ja")
    for language in ("ja", "en", "ja"):
        page.get_by_role("radio", name=OWN_NAMES[language]).evaluate("radio => radio.click()")
        settle(page)
        expect(page.locator("html")).to_have_attribute("lang", language)
        opened = popover(page, "open", language)  # a click on the switch closes it
        upload = phrase("screens.built-in.upload", language)
        expect(opened.get_by_test_id("stFileUploaderDropzone")).to_contain_text(upload)


@pytest.mark.parametrize("first", JAPANESE_FIRST)
def test_a_switch_half_way_loses_nothing(open_page: OpenPage, first: str) -> None:
    """Not what is open, not what was refused, not what is said of a file, not the tab."""
    second = next(code for code in LANGUAGES if code != first)
    page = open_page(first)
    open_example(page, first, "fci-on-vhd-set-2019")
    before = design_of(page, first)
    tab(page, "architecture", first)
    unfold(page, "workload\nSQL\nsurvive")
    field = "workload\nSQL\ntolerated.outage\n"
    outage = widget(page, field + first).get_by_role("textbox")
    outage.fill("soon")
    outage.press("Enter")
    settle(page)
    name = widget(page, "site\nMain\nname").get_by_role("textbox")
    name.fill(" ")
    name.press("Enter")
    settle(page)
    popover(page, "open", first).locator("input[type=file]").set_input_files(
        {"name": "bad.yaml", "mimeType": "text/plain", "buffer": b"schema: 1\nprojct: X\n"}
    )
    settle(page)
    page.keyboard.press("Escape")
    settle(page)
    for language in (second, first, second):
        page.get_by_role("radio", name=OWN_NAMES[language]).click()
        settle(page)
        outage = widget(page, field + language).get_by_role("textbox")
        expect(outage).to_have_value("soon")
        expect(widget(page, "site\nMain\nname").get_by_role("textbox")).to_have_value(" ")
        refused = page.get_by_test_id("stSidebar").get_by_test_id("stAlert")
        expect(refused).to_have_count(2)
        main = page.get_by_test_id("stMain")
        expect(main.get_by_test_id("stAlert").first).to_contain_text("projct")
        subject = phrase("screens.why.subjects.design", language)
        expect(main.get_by_role("radio", name=subject)).to_be_checked()
        texts = " ".join(refused.all_inner_texts())
        assert bool(JAPANESE.search(texts)) == (language == "ja")
    widget(page, "discard-entries").get_by_role("button").click()
    settle(page)
    assert design_of(page, second) == before
