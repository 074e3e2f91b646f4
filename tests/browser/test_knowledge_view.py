"""The Knowledge view, reached and used with counted clicks."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import violations
from tests.support.browser.driver import JAPANESE_FIRST, open_example, settle, widget
from tests.support.browser.user import User

pytestmark = pytest.mark.parametrize("language", JAPANESE_FIRST)


def follow(user, key):
    user.click(user.page.get_by_role("link", name=phrase(key, user.language), exact=True))


def row(user, text):
    return user.page.get_by_role("row").filter(has_text=text)


@pytest.mark.release
def test_each_question_is_answered_within_three_clicks(open_page, language):
    user = User(open_page(language, answers=False), language)
    user.press("open-knowledge")
    assert not violations(user.page)
    follow(user, "option.second_copy.hyper-v-replica")
    expect(row(user, "Microsoft Exchange")).to_contain_text(
        phrase("reference.support.not-supported", language)
    )
    assert user.clicks <= 3
    for part, name, answer in (
        ("storage", "SMB 3", "verdict.not-supported"),
        ("networks", "AD DS", "option.network_redundancy.lbfo-team"),
        ("combining", "combined-clustering-discouraged", "verdict.discouraged"),
    ):
        user.press("knowledge-back")
        follow(user, f"reference.part.{part}")
        expect(row(user, name)).to_contain_text(phrase(answer, language))


@pytest.mark.release
def test_a_search_leads_to_a_rule_with_its_state_and_back(open_page, language):
    page = open_page(language, answers=False)
    user, words = User(page, language), widget(page, "knowledge-words").locator("input")
    open_example(page, language, "reference-design-2022")
    user.press("open-knowledge")
    markup = '<img src=x> **a** :red[b] {c} "'
    user.type(words, markup)
    expect(words).to_have_value(markup)
    expect(widget(page, "stage-knowledge").locator("img")).to_have_count(0)
    user.type(words, "Exchange レプリカ")
    found = page.locator('a[href*="/exchange-replica-not-supported&"]')
    user.click(found)
    fired = f"{phrase('reference.state.fired', language)} MAIL"
    expect(widget(page, "knowledge-rules")).to_contain_text(fired)
    assert len(page.context.pages) == 1
    assert not violations(page)
    page.go_back()
    settle(page)
    user.click(found)
    page.reload()
    settle(page)
    expect(widget(page, "knowledge-rules")).to_contain_text(fired)
    user.press("knowledge-back")
    expect(widget(page, "picture-image")).to_be_visible()
