"""At 1366 × 768: one choice of what is owned, a page that stays put, a dialog's buttons."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.driver import at_rest, design_of, widget
from tests.support.browser.hospital_page import hospital
from tests.support.browser.user import User
from tests.support.designs.hospital import SITE

SHIFT = """notice => {
    const top = () => document.querySelector(".st-key-result").getBoundingClientRect().top;
    const before = top();
    notice.parentElement.style.display = "none";
    const without = top();
    notice.parentElement.style.display = "";
    return before - without;
}"""


def shift_by_notice(page):
    """How much lower the overview stands than it would without the notice of the last change."""
    at_rest(page)
    return widget(page, "changed").evaluate(SHIFT)


@pytest.mark.release
def test_buttons_and_page_stay_in_place_and_what_is_owned_is_one_choice(open_page):
    page = hospital(open_page, "ja")
    user = User(page, "ja")

    user.review_changes()
    buttons = widget(page, "offer-buttons")
    for height in (768, 420):  # in the lower window this dialog is a long one
        page.set_viewport_size({"width": 1366, "height": height})
        expect(buttons).to_be_in_viewport(ratio=0.99)
    assert page.get_by_role("dialog").evaluate("e => e.scrollHeight") > 420
    page.set_viewport_size({"width": 1366, "height": 768})
    user.click(widget(page, "offer-keep").locator("label"))
    user.press("offer-apply")
    expect(widget(page, "recommendation")).to_be_in_viewport(ratio=0.99)
    page.get_by_test_id("stMain").evaluate("main => main.scrollTo(0, 0)")  # it followed the rows
    expect(widget(page, "applied")).to_be_in_viewport(ratio=0.99)
    assert shift_by_notice(page) == 0

    user.click(page.get_by_role("tab", name=user.text("tabs.questions")))
    user.tick(user.text("tab.fixed"))
    user.own("existing.switches")
    assert design_of(page, "ja").site(SITE).answers["existing.switches"] == "yes"

    user.click(page.get_by_role("tab", name=user.text("tabs.overview")))
    line = widget(page, "changes").get_by_role("button")
    expect(line).to_contain_text(user.text("changes.line.other"))
    assert line.bounding_box()["height"] <= 32
    user.click(line)
    expect(page.get_by_text(user.text("changes.followed"), exact=True)).to_be_visible()
    assert shift_by_notice(page) == 0
