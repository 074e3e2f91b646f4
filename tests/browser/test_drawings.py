"""The picture in a browser: its size, failures, full screen, files and print."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Download, Locator, Page, expect

from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import violations
from tests.support.browser.driver import OpenPage, at_rest, open_example, settle, tab, widget
from tests.support.browser.user import User

pytestmark = pytest.mark.release
STEM = "reference-design-2022"


def drawings(open_page: OpenPage, language: str) -> Page:
    page = open_page(language, answers=False)
    open_example(page, language, STEM)
    return page


def picture(page: Page) -> Locator:
    return widget(page, "picture-image").locator("img")


def drawn_width(image: Locator) -> float:
    """Without the margins of an element that is wider than 16:9."""
    return image.evaluate("image => Math.min(image.clientWidth, image.clientHeight * 16 / 9)")


def test_the_picture_is_large_plays_a_failure_and_stays_in_sight(open_page: OpenPage) -> None:
    page = drawings(open_page, "en")
    user, image = User(page, "en"), picture(page)
    user.sees_all_answers()
    assert drawn_width(image) >= 760
    normal, place = image.get_attribute("src"), image.bounding_box()
    widget(page, "picture-failure-en").get_by_role("combobox").focus()
    page.keyboard.press("Control+a")
    page.keyboard.type("Yokohama: The whole site")
    page.keyboard.press("Enter")
    expect(image).not_to_have_attribute("src", normal)
    settle(page)
    assert image.bounding_box() == place
    # To the end of the description; further down, the table takes its place and the picture's.
    widget(page, "failure-words").evaluate("words => words.scrollIntoView({block: 'end'})")
    at_rest(page)
    expect(image).to_be_in_viewport(ratio=0.99)
    assert not violations(page)
    page.set_viewport_size({"width": 1920, "height": 1080})
    at_rest(page)
    assert drawn_width(image) >= 1050


def test_full_screen_is_opened_and_closed_by_keyboard(open_page: OpenPage) -> None:
    page = drawings(open_page, "ja")
    enlarge = page.get_by_role("button", name=phrase("screens.picture.full-screen", "ja"))
    enlarge.focus()
    page.keyboard.press("Enter")
    dialog = page.get_by_role("dialog")
    large = dialog.locator("img")
    expect(large).to_be_in_viewport(ratio=0.99)
    assert drawn_width(large) > 1150
    assert large.get_attribute("alt") == picture(page).get_attribute("alt")
    page.keyboard.press("Escape")
    expect(dialog).to_have_count(0)
    expect(enlarge).to_be_focused()


def test_no_button_is_called_by_the_whole_alternative_text(open_page: OpenPage) -> None:
    page = drawings(open_page, "en")
    names = page.get_by_role("button").evaluate_all(
        "all => all.filter(one => one.checkVisibility())"
        ".map(one => one.getAttribute('aria-label') || '')"
    )
    assert max(map(len, names)) < 100


@pytest.mark.parametrize(("kind", "beginning"), [("svg", b"<?xml"), ("png", b"\x89PNG")])
def test_a_drawing_comes_down_as_a_file(open_page: OpenPage, kind: str, beginning: bytes) -> None:
    page = drawings(open_page, "ja")
    with page.expect_download() as waiting:
        page.get_by_role("button", name=kind.upper()).click()
    file: Download = waiting.value
    assert file.suggested_filename.endswith(f".topology.ja.{kind}")
    assert Path(file.path()).read_bytes().startswith(beginning)


@pytest.mark.parametrize("theme", ["light", "dark"])
@pytest.mark.parametrize("name", ["overview", "why"])
def test_a_page_prints_what_it_says_and_nothing_to_press(
    open_page: OpenPage, name: str, theme: str
) -> None:
    page = drawings(open_page, "en")
    tab(page, name, "en")
    page.emulate_media(media="print", color_scheme="dark" if theme == "dark" else "light")
    page.set_viewport_size({"width": 700, "height": 1000})  # A4 within its margins
    at_rest(page)
    expect(page.get_by_test_id("stSidebar")).to_be_hidden()
    # the names of the methods are buttons, and are printed
    names = '[class*="st-key-method-open-"] *'
    assert not page.locator(f"button:not({names})").evaluate_all(
        "all => all.filter(one => one.checkVisibility() && one.innerText.trim())"
        ".map(one => one.innerText)"
    )
    for image in page.locator(".stMain img").all():
        box = image.bounding_box()
        assert box
        assert box["x"] >= 0
        assert box["x"] + box["width"] <= 700
        assert box["width"] > 500
    # nothing scrolls: what is on paper cannot
    hidden = page.evaluate(
        "[...document.querySelectorAll('.stMain, .stMain *')].filter(one =>"
        " one.checkVisibility() && getComputedStyle(one).overflowY !== 'visible'"
        " && one.scrollHeight > one.clientHeight + 4 && one.clientHeight > 40).length"
    )
    assert hidden == 0
    ink = page.locator(":is(.st-key-summary, .st-key-reasoning) p").first.evaluate(
        "one => getComputedStyle(one).color"
    )
    assert ink == "rgb(31, 41, 51)"
    assert page.pdf(format="A4").startswith(b"%PDF")
