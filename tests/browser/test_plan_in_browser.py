"""A plan of four changes fits a laptop's screen, and is applied and undone in one step each."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.driver import confirm_offer, design_of, settle, widget
from tests.support.browser.keyboard import Keyboard
from tests.support.browser.user import User
from tests.support.jobs.starts import FOLDER, stored_design


@pytest.mark.release
@pytest.mark.parametrize("language", ["ja", pytest.param("en", marks=pytest.mark.release)])
def test_four_changes_fit_and_are_applied_and_undone(open_page, language):
    page = open_page(language, answers=False)
    upload = widget(page, "welcome").locator("input[type=file]")
    upload.set_input_files(FOLDER / "four-shortages.yaml")
    expect(widget(page, "plan-apply")).to_be_visible()
    settle(page)
    missed, decided = (
        page.locator(".row-head:is(.not-met, .at-risk)"),
        page.locator(".row-head.met"),
    )
    expect(missed).to_have_count(4)
    for part in (widget(page, "status-not-met"), missed.last, widget(page, "plan-apply")):
        expect(part).to_be_in_viewport(ratio=0.99)
    assert page.evaluate("document.querySelector('.stMain').scrollTop") == 0

    widget(page, "plan-apply").get_by_role("button").click()
    changes = widget(page, "offer-note").get_by_role("list").first
    expect(changes.get_by_role("listitem")).to_have_count(4)
    expect(widget(page, "offer-apply")).to_be_in_viewport(ratio=0.99)
    confirm_offer(page)
    expect(widget(page, "status-met-if")).to_be_visible()
    expect(missed).to_have_count(0)
    expect(decided).to_have_count(4)

    widget(page, "applied-undo").get_by_role("button").click()
    expect(missed).to_have_count(4)
    assert design_of(page, language) == stored_design("four-shortages")


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_risk_is_accepted_and_a_change_applied_by_keyboard(open_page, language):
    page = open_page(language, answers=False)
    user, keyboard = User(page, language), Keyboard(page)
    upload = widget(page, "welcome").locator("input[type=file]")
    upload.set_input_files(FOLDER / "target-out-of-reach.yaml")
    expect(widget(page, "plan-apply")).to_be_visible()
    settle(page)
    decide = user.text("decide.now")
    keyboard.activate("1. ")
    expect(user.row(1).get_by_role("button")).to_be_focused()
    keyboard.pick_option(widget(page, "row-body").get_by_role("radio").count() - 1)
    keyboard.activate(decide)
    expect(user.row(2).get_by_role("button")).to_be_focused()
    expect(widget(page, "status-not-met")).to_contain_text("No. 1 (")
    keyboard.activate(decide)
    keyboard.activate(widget(page, "offer-apply").get_by_role("button").inner_text())
    expect(user.row(2)).to_contain_text(phrase("findings.standing.agreed", language))
    expect(user.row(1)).to_contain_text(phrase("findings.standing.declined", language))
    expect(widget(page, "status-not-met")).to_contain_text("No. 1 (")
