"""A plan of four changes fits a laptop's screen, and is applied and undone in one step each."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.driver import confirm_offer, design_of, settle, widget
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
    expect(plan.locator("tbody tr")).to_have_count(4)
    settle(page)
    for part in (widget(page, "status-not-met"), plan, widget(page, "plan-apply")):
        expect(part).to_be_in_viewport(ratio=0.99)
    assert page.evaluate("document.querySelector('.stMain').scrollTop") == 0

    widget(page, "plan-apply").get_by_role("button").click()
    expect(widget(page, "offer-note").get_by_role("listitem")).to_have_count(4)
    expect(widget(page, "offer-apply")).to_be_in_viewport(ratio=0.99)
    confirm_offer(page)
    expect(widget(page, "status-met-if")).to_be_visible()
    expect(plan).to_have_count(0)

    widget(page, "applied-undo").get_by_role("button").click()
    expect(plan.locator("tbody tr")).to_have_count(4)
    assert design_of(page, language) == stored_design("four-shortages")
