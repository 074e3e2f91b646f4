"""The dialog of an offer in Chromium: by mouse and keyboard, in both languages and themes."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import violations
from tests.support.browser.driver import at_rest, design_of, settle, widget
from tests.support.browser.hospital_page import NARROW, hospital
from tests.support.browser.keyboard import Keyboard
from tests.support.browser.user import User
from tests.support.designs.hospital import DATABASE, HOSPITAL, SITE

pytestmark = pytest.mark.release


@pytest.mark.parametrize(
    ("language", "theme"), [("ja", "light"), pytest.param("en", "dark", marks=pytest.mark.release)]
)
def test_a_box_keeps_the_proposed_availability_group(open_page, language, theme):
    page = hospital(open_page, language, viewport=NARROW, color_scheme=theme)
    user, dialog = User(page, language), page.get_by_role("dialog")
    user.review_changes()
    tables, unnoticed = dialog.locator(".change-tables"), phrase("briefing.way.unnoticed", language)
    expect(tables).to_contain_text("電子カルテDB")
    expect(tables).to_contain_text(unnoticed)
    for key in ("offer-keep", "offer-apply"):
        expect(widget(page, key)).to_be_in_viewport(ratio=0.99)
    at_rest(page)
    assert tables.evaluate("e => e.scrollWidth <= e.clientWidth")
    assert not violations(page)
    user.click(widget(page, "offer-keep").locator("label"))
    expect(tables).not_to_contain_text(unnoticed)
    user.press("offer-apply")
    expect(dialog).to_have_count(0)
    expect(widget(page, "status-met-if")).to_be_visible()
    design = design_of(page, language)
    assert design.site(SITE).answers["resiliency_period"] == "10-seconds"
    assert design.workload(DATABASE).adopted["deployment"] == "ag"


def test_escape_cancels_and_the_keyboard_applies_and_undoes(open_page):
    page = hospital(open_page, "en")
    User(page, "en").open_row(1)
    dialog, opener = page.get_by_role("dialog"), widget(page, "decide").get_by_role("button")
    opener.press("Enter")
    expect(dialog.get_by_role("table").first).to_be_visible()
    page.keyboard.press("Escape")
    expect(dialog).to_have_count(0)
    settle(page)
    expect(opener).to_be_focused()
    page.keyboard.press("Enter")
    expect(widget(page, "offer-keep")).to_be_visible()
    settle(page)
    keyboard = Keyboard(page)
    keyboard.reach("Keep the protection", "input")
    keyboard.press("Space")
    keyboard.activate("Apply")
    expect(widget(page, "status-met-if")).to_be_visible()
    expect(widget(page, "decision-rows").get_by_role("button", name="Close")).to_be_focused()
    keyboard.activate("Undo", back=True)
    expect(widget(page, "status-at-risk")).to_be_visible()
    assert design_of(page, "en").sites == HOSPITAL.sites
