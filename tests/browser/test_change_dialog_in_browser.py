"""The dialog of an offer in Chromium: by mouse and keyboard, in both languages and themes."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import focused_in, violations
from tests.support.browser.driver import at_rest, design_of, settle, widget
from tests.support.browser.hospital_page import NARROW, hospital
from tests.support.designs.hospital import DATABASE, HOSPITAL, SITE

pytestmark = [pytest.mark.browser, pytest.mark.slow]


@pytest.mark.parametrize(
    ("language", "theme"), [("ja", "light"), pytest.param("en", "dark", marks=pytest.mark.slow)]
)
def test_a_button_keeps_the_proposed_availability_group(open_page, language, theme):
    page = hospital(open_page, language, viewport=NARROW, color_scheme=theme)
    widget(page, "cure-apply").get_by_role("button").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_role("table")).to_contain_text("電子カルテDB")
    expect(dialog.get_by_role("table")).to_contain_text(phrase("briefing.way.unnoticed", language))
    keep = widget(page, "offer-keep").get_by_role("button")
    expect(keep).to_be_in_viewport(ratio=0.99)
    settle(page)
    at_rest(page)
    assert dialog.get_by_role("region").evaluate("e => e.scrollWidth <= e.clientWidth")
    assert not violations(page)
    keep.click()
    expect(dialog).to_have_count(0)
    expect(widget(page, "status-met-if")).to_be_visible()
    design = design_of(page, language)
    assert design.site(SITE).answers["resiliency_period"] == "10-seconds"
    assert design.workload(DATABASE).adopted["deployment"] == "ag"


def test_escape_cancels_and_the_keyboard_applies_and_undoes(open_page):
    page = hospital(open_page, "en")
    dialog, opener = page.get_by_role("dialog"), widget(page, "cure-apply").get_by_role("button")
    opener.press("Enter")
    expect(dialog.get_by_role("table")).to_be_visible()
    page.keyboard.press("Escape")
    expect(dialog).to_have_count(0)
    settle(page)
    expect(opener).to_be_focused()
    page.keyboard.press("Enter")
    expect(widget(page, "offer-keep")).to_be_visible()
    settle(page)
    for _ in range(6):
        if not focused_in(page, "offer-keep"):
            page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(widget(page, "status-met-if")).to_be_visible()
    expect(widget(page, "applied-undo").get_by_role("button")).to_be_focused()
    page.keyboard.press("Enter")
    expect(widget(page, "status-at-risk")).to_be_visible()
    assert design_of(page, "en").sites == HOSPITAL.sites
