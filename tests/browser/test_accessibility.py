"""WCAG 2.1 AA on every screen, in both languages, light and dark, wide and narrow."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.support.browser.accessibility import (
    CUT_OFF,
    none_in,
    sideways,
    violations,
    wrong_when_narrow,
)
from tests.support.browser.driver import JAPANESE_FIRST, OpenPage, screens_offered, settle, tab
from tests.support.browser.tour import tour
from tests.support.long_proofs import thinned

SPACING = """
* { line-height: 1.5 !important; letter-spacing: 0.12em !important;
    word-spacing: 0.16em !important; }
p { margin-bottom: 2em !important; }
"""
CLIPPED = """() => [...document.querySelectorAll(".stMain *, .stSidebar *")]
  .filter((element) =>
    [...element.childNodes].some((node) => node.nodeType === 3 && node.nodeValue.trim())
    && element.clientHeight > 0 && getComputedStyle(element).overflowY !== "visible"
    && element.scrollHeight > element.clientHeight + 2)
  .map((element) => element.outerHTML.slice(0, 200))"""


@pytest.mark.parametrize(
    ("language", "theme"),
    [
        ("ja", "light"),
        pytest.param("en", "dark", marks=pytest.mark.release),
        pytest.param("ja", "dark", marks=pytest.mark.release),
        pytest.param("en", "light", marks=pytest.mark.release),
    ],
)
def test_no_rule_is_violated(open_page: OpenPage, language: str, theme: str) -> None:
    page = open_page(language, color_scheme=theme)
    found = {where: violations(page) for where in tour(page, language)}
    assert len(found) > 20
    none_in(found)


@pytest.mark.release
@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_nothing_scrolls_sideways_on_a_laptop(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    none_in({where: page.evaluate(CUT_OFF) + sideways(page) for where in tour(page, language)})


@pytest.mark.release
@pytest.mark.parametrize("language", JAPANESE_FIRST)
@pytest.mark.parametrize("size", thinned([(390, 844), (320, 256)], 2), ids=["phone", "400 percent"])
def test_the_advice_can_be_read_on_a_narrow_screen(
    open_page: OpenPage, language: str, size: tuple[int, int]
) -> None:
    page = open_page(language, viewport={"width": size[0], "height": size[1]})
    expect(page.get_by_test_id("stSidebar")).not_to_be_in_viewport()
    found = {"welcome": wrong_when_narrow(page)}
    page.locator("[class*=st-key-example-reference] button").click()
    settle(page)
    for name in screens_offered(page, language):
        found[name] = wrong_when_narrow(page)
    tab(page, "why", language)
    page.get_by_test_id("stMain").locator("details:not([open]) > summary").first.click()
    settle(page)
    found["an option"] = wrong_when_narrow(page)
    page.get_by_test_id("stExpandSidebarButton").click()
    settle(page)
    expect(page.get_by_test_id("stSidebar")).to_be_in_viewport()
    found["questions"] = page.evaluate(CUT_OFF) + sideways(page)
    none_in(found)


@pytest.mark.release
@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_nothing_is_cut_off_where_the_reader_spaces_the_text(
    open_page: OpenPage, language: str
) -> None:
    page = open_page(language)
    page.add_style_tag(content=SPACING)
    found = {where: page.evaluate(CLIPPED) + sideways(page) for where in tour(page, language)}
    none_in(found)
