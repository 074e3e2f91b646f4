"""No choice or answer is clipped from 1280 px, and the methods table stays readable on a phone."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.driver import at_rest, open_example, screens_offered, tab, widget

pytestmark = pytest.mark.release
CLIPPED = """() => [...document.querySelectorAll(
    '.stButtonGroup *, .stSelectbox input, .stMarkdownBadge, .stButton *')]
    .filter(node => node.clientWidth > 1 && node.scrollWidth > node.clientWidth + 1)
    .map(node => node.value || node.innerText)"""

CUT_LINES = """(overview) => [...overview.querySelectorAll('p, span, small, input')]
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


@pytest.mark.parametrize("language", ["en", "ja"])
def test_no_line_of_the_overview_is_cut(open_page, language):
    page = open_page(language, answers=False)
    cut = {}
    for stem in ("reference-design-2022", "sized-campus-2025", "guest-cluster-wish-2008r2"):
        open_example(page, language, stem)
        for width, height in ((1280, 720), (1366, 768)):
            page.set_viewport_size({"width": width, "height": height})
            at_rest(page)
            expect(widget(page, "result-rows")).to_be_visible()
            for key in ("result", "changed"):
                for overview in widget(page, key).all():
                    if lines := overview.evaluate(CUT_LINES):
                        cut[stem, width, key] = lines
    assert cut == {}
