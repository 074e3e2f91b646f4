"""A plan of four changes fits a laptop's screen, and is applied and undone in one step each."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.driver import confirm_offer, design_of, settle, widget
from tests.support.browser.keyboard import Keyboard
from tests.support.browser.user import User
from tests.support.jobs.starts import FOLDER, stored_design

pytestmark = pytest.mark.browser


@pytest.mark.parametrize("language", ["ja", pytest.param("en", marks=pytest.mark.slow)])
def test_four_changes_fit_and_are_applied_and_undone(open_page, language):
    page = open_page(language, answers=False)
    upload = widget(page, "welcome").locator("input[type=file]")
    upload.set_input_files(FOLDER / "four-shortages.yaml")
    expect(widget(page, "ways-out")).to_be_visible()
    settle(page)
    widget(page, "open-decisions").get_by_role("button").click()
    plan = widget(page, "result-plan")
    accept = plan.get_by_role("button", name=phrase("screens.decide.accept", language))
    options = plan.get_by_role("button", name=phrase("screens.plan.options", language))
    expect(accept).to_have_count(4)
    settle(page)
    for part in (widget(page, "status-not-met"), plan, widget(page, "plan-apply")):
        expect(part).to_be_in_viewport(ratio=0.99)
    assert page.evaluate("document.querySelector('.stMain').scrollTop") == 0

    widget(page, "plan-apply").get_by_role("button").click()
    expect(widget(page, "offer-note").get_by_role("listitem")).to_have_count(4)
    expect(widget(page, "offer-apply")).to_be_in_viewport(ratio=0.99)
    confirm_offer(page)
    expect(widget(page, "status-met-if")).to_be_visible()
    expect(accept).to_have_count(0)
    expect(options).to_have_count(4)

    widget(page, "applied-undo").get_by_role("button").click()
    expect(accept).to_have_count(4)
    assert design_of(page, language) == stored_design("four-shortages")


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_risk_is_accepted_and_a_change_applied_by_keyboard(open_page, language):
    page = open_page(language, answers=False)
    user, keyboard = User(page, language), Keyboard(page)
    upload = widget(page, "welcome").locator("input[type=file]")
    upload.set_input_files(FOLDER / "target-out-of-reach.yaml")
    expect(widget(page, "ways-out")).to_be_visible()
    settle(page)
    keyboard.activate(user.text("banner.show.many"))
    expect(widget(page, "open-decisions").get_by_role("button")).to_be_focused()
    keyboard.activate(user.text("decide.accept"))
    plan = widget(page, "result-plan")
    expect(plan.get_by_role("button", name=user.text("plan.options")).first).to_be_focused()
    expect(widget(page, "status-not-met")).to_contain_text("No. 1 (")
    keyboard.activate(user.text("plan.apply-one"))
    keyboard.activate(widget(page, "offer-apply").get_by_role("button").inner_text())
    expect(plan).to_contain_text(user.text("plan.taken"))
    expect(plan).to_contain_text(user.text("plan.accepted"))
    expect(widget(page, "status-not-met")).to_contain_text("No. 1 (")
