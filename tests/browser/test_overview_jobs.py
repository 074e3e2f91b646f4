"""A new design and a health check go through the rows of the overview to the signature."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import violations, wrong_when_narrow
from tests.support.browser.driver import (
    at_rest,
    confirm_offer,
    design_of,
    downloaded,
    open_example,
    tab,
    widget,
)
from tests.support.browser.user import User


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", pytest.param("ja", marks=pytest.mark.release)])
def test_a_new_design_confirms_its_targets_decides_every_row_and_is_signed(open_page, language):
    page = open_page(language, answers=False)
    user = User(page, language)
    user.press("start-steps")
    for role in ("ad-domain-controller", "file-server", "sql-server", "web-server"):
        user.press(f"add-role-{role}")
    tab(page, "overview", language)
    targets = user.text("targets.title")
    expect(page.locator(".row-head").first).to_contain_text(targets)
    standalone = phrase("front_page.standalone.uncounted", language)
    expect(user.open_row(targets)).to_contain_text(standalone)
    expect(widget(page, "decide").get_by_role("button")).to_be_disabled()
    user.decide(targets, user.text("tier.confirm"))
    confirm_offer(page)
    expect(user.row(targets)).to_contain_text(phrase("findings.standing.answered", language))
    for number in range(1, page.locator(".row-head").count()):
        user.decide(number)
        if page.get_by_role("dialog").count():
            confirm_offer(page)
    expect(widget(page, "review-and-sign")).to_be_in_viewport(ratio=0.99)
    user.sign()
    rationale = downloaded(page, "report", language)[1].decode("utf-8")
    assert phrase("opening.met.stated", language) in rationale
    assert "C. Kato" in rationale


@pytest.mark.release
@pytest.mark.parametrize(
    ("language", "theme"), [("ja", "dark"), pytest.param("en", "light", marks=pytest.mark.release)]
)
def test_a_health_check_is_decided_beside_its_diagram_and_signed(open_page, language, theme):
    page = open_page(language, answers=False, color_scheme=theme)
    user = User(page, language)
    open_example(page, language, "health-check-2022")
    user.sees_all_answers()
    expect(user.row(8)).to_be_in_viewport(ratio=0.95)
    assert user.row(1).get_by_role("button").bounding_box() == user.row(1).bounding_box()

    user.decide(1)
    confirm_offer(page)
    expect(user.row(2).get_by_role("button")).to_be_focused()
    expect(widget(page, "picture-image")).to_be_in_viewport(ratio=0.99)
    at_rest(page)
    assert violations(page) == []
    page.set_viewport_size({"width": 390, "height": 844})
    at_rest(page)
    assert wrong_when_narrow(page) == []
    page.set_viewport_size({"width": 1366, "height": 768})
    user.decide(2, phrase("trades.accept", language)[:-1])
    user.apply_changes()
    expect(widget(page, "status-not-met")).to_contain_text("No. 2")
    expect(user.row(2).locator(".not-met")).to_be_visible()

    user.sign()
    replies = design_of(page, language).own_words.replies.values()
    assert sorted(reply.choice for reply in replies) == ["accept", "cure", "cure", "cure"]
    tab(page, "overview", language)
    expect(user.row(4)).to_contain_text(phrase("findings.standing.planned", language))
