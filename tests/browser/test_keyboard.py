"""The keyboard alone suffices, and always shows where it is."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from facts.question_bank import by_id
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session.open_tab import TABS
from tests.support.browser.driver import (
    JAPANESE_FIRST,
    OWN_NAMES,
    OpenPage,
    open_example,
    settle,
    tab,
    widget,
)
from tests.support.browser.keyboard import MAX_STOPS, Keyboard
from tests.support.browser.tour import EXAMPLE
from tests.support.long_proofs import thinned


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_everything_can_be_done_with_keys(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    keyboard = Keyboard(page)
    site, workload = by_id("site"), by_id("workload")
    release, product = site["host_release"], workload["product"]
    keyboard.choose(release.title[language], release.words["2022"][language])
    keyboard.reach(site["host_count"].title[language], "input")
    keyboard.press("2", "Enter")
    keyboard.choose(product.title[language], product.words["print-server"][language])
    summary = page.get_by_test_id("stMain")
    expect(page.locator(".st-key-summary")).to_be_visible()
    expect(summary).not_to_contain_text(phrase("screens.lead.waiting", language))

    # the reasons of a method
    keyboard.reach(phrase("screens.tabs.overview", language), "tab")
    for key in ("ArrowRight", "Enter"):
        keyboard.press(key)
    keyboard.reach(phrase("methods.host-cluster", language), "button")
    keyboard.press("Enter")
    detail = widget(page, "method-detail")
    expect(detail.get_by_role("link").first).to_be_visible()
    for _ in range(2):  # past the link of the row itself
        keyboard.reach("", "a")
    assert detail.evaluate("element => element.contains(document.activeElement)")

    # back to the tabs, and on to the report by the arrows
    keyboard.reach(phrase("screens.tabs.why", language), "tab", back=True)
    for name in ("order", "documents"):
        keyboard.press("ArrowRight")
        # The server's answer selects its tab again, so a late one would undo the next key.
        expect(page).to_have_url(re.compile(f"screen={TABS[name][0]}"))
        settle(page)
    keyboard.press("Enter")
    expect(
        page.get_by_role("button", name=phrase("screens.download.report", language))
    ).to_be_visible()
    settle(page)
    keyboard.reach(phrase("screens.download.report", language), "button")
    with page.expect_download() as waiting:
        page.keyboard.press("Enter")
    assert waiting.value.suggested_filename == f"design.{language}.md"

    # undo without going there: the product is not answered any more
    keyboard.press("Alt+z")
    expect(summary).to_contain_text(phrase("screens.lead.waiting", language))
    keyboard.press("Alt+y")
    expect(summary).not_to_contain_text(phrase("screens.lead.waiting", language))

    # the other language
    other = next(code for code in LANGUAGES if code != language)
    keyboard.reach("", "tab", back=True)
    here = keyboard.reach("", "radio", back=True)
    if OWN_NAMES[other] not in here["name"]:
        keyboard.press("ArrowRight" if other == "en" else "ArrowLeft")
    keyboard.press("Space")
    expect(page.locator("html")).to_have_attribute("lang", other)
    expect(page.get_by_role("tab", name=phrase("screens.tabs.documents", other))).to_be_visible()


def test_the_arrows_still_work_after_the_tabs_were_disabled(open_page: OpenPage) -> None:
    page = open_page("en", answers=False)
    open_example(page, "en", "two-workgroup-hosts-2022")
    selected = page.get_by_role("tab", selected=True)
    selected.focus()
    # This is what Streamlit does to a tab while a busy server redraws it.
    selected.evaluate("tab => { tab.ariaDisabled = true; tab.removeAttribute('tabindex'); }")
    expect(selected).not_to_be_focused()
    selected.evaluate("tab => { tab.tabIndex = 0; tab.ariaDisabled = null; }")
    expect(selected).to_be_focused()
    page.keyboard.press("ArrowRight")
    expect(page).to_have_url(re.compile("screen=why"))


def test_the_first_stop_leads_past_the_questions(open_page: OpenPage) -> None:
    page = open_page("en")
    open_example(page, "en", EXAMPLE)
    page.reload()
    settle(page)
    keyboard = Keyboard(page)
    page.keyboard.press("Tab")
    assert keyboard.here()["name"] == phrase("screens.built-in.skip", "en")
    page.keyboard.press("Enter")
    page.keyboard.press("Tab")
    assert keyboard.here()["part"] in ("header", "advice")


def test_typing_is_undone_in_its_field_and_answers_in_the_design(open_page: OpenPage) -> None:
    page = open_page("en")
    open_example(page, "en", "two-workgroup-hosts-2022")
    name = page.get_by_test_id("stSidebar").get_by_label(phrase("screens.name-of.site", "en"))
    name.focus()
    page.keyboard.type("X")
    page.keyboard.press("Control+z")
    expect(name).to_have_value("Branch")
    settle(page)
    page.keyboard.press("Alt+z")
    settle(page)
    expect(page.locator(".st-key-welcome")).to_be_visible()
    page.keyboard.press("Alt+y")
    settle(page)
    expect(page.locator(".st-key-welcome")).to_have_count(0)


def test_a_list_and_a_window_close_with_escape(open_page: OpenPage) -> None:
    page = open_page("en")
    keyboard = Keyboard(page)
    keyboard.reach(phrase("screens.open", "en"), "button")
    keyboard.press("Enter")
    expect(page.get_by_test_id("stPopoverBody")).to_be_visible()
    keyboard.press("Escape")
    expect(page.get_by_test_id("stPopoverBody")).to_have_count(0)
    assert phrase("screens.open", "en") in keyboard.here()["name"], "the focus is back"
    keyboard.reach(by_id("site")["host_release"].title["en"], "input", back=True)
    keyboard.press("ArrowDown")
    expect(page.get_by_role("option").first).to_be_visible()
    keyboard.press("Escape")
    expect(page.get_by_role("option")).to_have_count(0)


@pytest.mark.parametrize("theme", ["light", pytest.param("dark", marks=pytest.mark.release)])
@pytest.mark.parametrize(
    "place", thinned(["welcome", "overview", "why", "workloads", "architecture", "hand-over"], 3)
)
def test_the_focus_is_always_seen(open_page: OpenPage, place: str, theme: str) -> None:
    page = open_page("en", color_scheme=theme)
    if place != "welcome":
        open_example(page, "en", EXAMPLE)
        tab(page, place, "en")
    page.get_by_test_id("stSkipToContent").focus()
    keyboard = Keyboard(page)
    parts, wrong, seen = [], [], set()
    for _ in range(MAX_STOPS):
        page.keyboard.press("Tab")
        here = keyboard.here()
        if here["tag"] == "BODY" or here["identity"] in seen:
            break
        seen.add(here["identity"])
        if here["tag"] == "MAIN":
            continue  # the half of the page itself, which the arrows scroll
        parts.append(here["part"])
        if here["grid"]:
            page.keyboard.press("Tab")
            continue  # the table draws a frame of its own around its cell
        ratio = contrast(here["colour"], here["background"])
        if here["ring"] < 2 or ratio < 3 or not here["seen"]:
            wrong.append(f"{here['tag']} {here['name'][:60]!r}: {here['ring']} px, {ratio:.1f}:1")
    assert wrong == []
    assert len(seen) > 15
    order = [part for part, after in zip(parts, [*parts[1:], ""], strict=True) if part != after]
    assert order[:3] == ["questions", "header", "advice"]


def contrast(colour: str, other: str) -> float:
    """The ratio of two colours as WCAG has it."""
    light, dark = sorted((luminance(colour), luminance(other)), reverse=True)
    return (light + 0.05) / (dark + 0.05)


def luminance(colour: str) -> float:
    """Chromium gives a mixed colour as `color(srgb 0.5 0 1)`, and others as `rgb(128, 0, 255)`."""
    most = 1 if colour.startswith("color(srgb") else 255
    parts = [float(part) / most for part in re.findall(r"[\d.]+", colour)[:3]]
    red, green, blue = (
        part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts
    )
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue
