"""No choice is clipped at 1280 px, and the methods table stays readable on a phone."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.browser.driver import at_rest, open_example, screens_offered, tab

pytestmark = [pytest.mark.browser, pytest.mark.slow]
CLIPPED = """() => [...document.querySelectorAll(
    '.stButtonGroup *, .stSelectbox input, .stMarkdownBadge, .stButton *')]
    .filter(node => node.clientWidth > 1 && node.scrollWidth > node.clientWidth + 1)
    .map(node => node.value || node.innerText)"""


@pytest.mark.parametrize("language", ["en", "ja"])
def test_choices_and_methods_fit_the_window(open_page, language):
    page = open_page(language, answers=False, viewport={"width": 1280, "height": 900})
    open_example(page, language, "reference-design-2022")
    clipped = {}
    for screen in screens_offered(page, language):
        if texts := page.evaluate(CLIPPED):
            clipped[screen] = texts
    tab(page, "why", language)
    row = page.locator('[class*="st-key-method-row-"]').first
    label = row.get_by_text(phrase("methods.screen.column.outage", language), exact=True)
    expect(label).to_have_css("clip-path", "inset(50%)")  # only screen readers get it
    page.set_viewport_size({"width": 420, "height": 900})
    at_rest(page)
    expect(label).to_have_css("clip-path", "none")
    assert row.evaluate("node => node.scrollWidth <= node.clientWidth")
    assert row.locator(".stHorizontalBlock").first.bounding_box()["height"] < 220
    assert clipped == {}
