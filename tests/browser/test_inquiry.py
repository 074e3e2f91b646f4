"""Why, what would have to change, what choices hang on: with mouse and keyboard, in a browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from knowledge.search.changes import Point
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.search.changes import question_label_with_subject
from screens.session.design_edits import Place
from screens.streamlit_support.page_script import css_class_of_widget
from screens.why.ending import DECISIONS
from tests.support.browser.accessibility import (
    focused_in,
    none_in,
    sideways,
    violations,
    wrong_when_narrow,
)
from tests.support.browser.driver import (
    OpenPage,
    at_rest,
    confirm_offer,
    design_of,
    open_example,
    settle,
    tab,
    unfold,
    why,
    widget,
)
from tests.support.screens.widget_keys import key_of_place

pytestmark = pytest.mark.release

EXAMPLE = "two-workgroup-hosts-2022"
DECISION = "second_copy/workload:LOGISTICS"
LOST = f"{DECISION}\nnothing"
CHANGE = f"change\n{LOST}"
# a host cluster of 2022 takes a domain and shared storage, and then needs no second copy
DOMAIN, SAN = (Point("site", ("Branch",), one) for one in ("host_trust", "shared_storage.fc-san"))
APPLY, TAKE_BACK = f"apply\n{LOST}\n{DOMAIN}\n{SAN}", "applied-undo"


def lost_option(open_page: OpenPage, language: str, **options: str) -> Page:
    """The advice on two hosts in a workgroup; having no second copy is lost, and is opened."""
    page = open_page(language, **options)
    open_example(page, language, EXAMPLE)
    why(page, "LOGISTICS", language, DECISIONS)
    unfold(page, f"{DECISION}\noptions")
    unfold(page, LOST)
    return page


def head(page: Page, key: str) -> str:
    """What is said of an option beside the mark that opens it."""
    return widget(page, key).locator("summary").first.inner_text()


def unfold_why(page: Page) -> None:
    """Unfold all that the first reason of the lost option rests on."""
    unfold(page, f"{LOST}\nfull")
    closed = page.locator('[class*="st-key-why-"] details:not([open]) > summary')
    while closed.count():
        closed.first.click()
        settle(page)


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_lost_option_is_won_with_one_click_and_lost_again(
    open_page: OpenPage, language: str
) -> None:
    page = lost_option(open_page, language)
    before = design_of(page, language)
    tab(page, "why", language)
    assert phrase("verdict.insufficient", language) in head(page, LOST)
    if not widget(page, CHANGE).count():
        unfold(page, LOST)
    part = unfold(page, CHANGE)
    expect(part).to_contain_text(question_label_with_subject(SAN, language))
    widget(page, APPLY).get_by_role("button").first.click()
    expect(page.get_by_role("dialog")).to_contain_text(question_label_with_subject(SAN, language))
    confirm_offer(page)
    assert phrase("verdict.suitable", language) in head(page, LOST)
    notice = page.locator(f".{css_class_of_widget('applied')}")
    expect(notice).to_be_in_viewport()
    widget(page, TAKE_BACK).get_by_role("button").first.click()
    settle(page)
    assert phrase("verdict.insufficient", language) in head(page, LOST)
    expect(notice).to_have_count(0)
    assert design_of(page, language) == before


def test_it_is_done_with_the_keyboard_alone(open_page: OpenPage) -> None:
    page = open_page("en")
    open_example(page, "en", EXAMPLE)
    tab(page, "why", "en")
    for key in (DECISIONS, f"{DECISION}\noptions", LOST, CHANGE):
        widget(page, key).locator("summary").first.focus()
        page.keyboard.press("Enter")
        settle(page)
    for _ in range(5):
        page.keyboard.press("Tab")
        if focused_in(page, APPLY):
            break
    assert focused_in(page, APPLY)
    page.keyboard.press("Enter")
    settle(page)
    widget(page, "offer-apply").get_by_role("button").press("Enter")
    settle(page)
    page.wait_for_function(
        "(name) => document.activeElement.closest('.' + name)", arg=TAKE_BACK_CLASS
    )
    page.keyboard.press("Enter")
    settle(page)
    assert phrase("verdict.insufficient", "en") in head(page, LOST)


TAKE_BACK_CLASS = css_class_of_widget(TAKE_BACK)


def test_an_answer_behind_a_verdict_leads_to_its_question(open_page: OpenPage) -> None:
    page = lost_option(open_page, "en")
    unfold_why(page)
    answers = page.locator('[class*="st-key-why-"] .stButton button').filter(visible=True)
    answers.filter(has_text="must survive a host failure").first.click()
    settle(page)
    field = widget(page, f"{key_of_place(Place('workload', ('LOGISTICS',)))}\nsurvive.host\nen")
    expect(field).to_be_in_viewport()
    assert focused_in(page, f"{key_of_place(Place('workload', ('LOGISTICS',)))}\nsurvive.host\nen")


@pytest.mark.parametrize("theme", ["light", "dark"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_no_rule_is_violated(open_page: OpenPage, language: str, theme: str) -> None:
    page = lost_option(open_page, language, color_scheme=theme)
    unfold_why(page)
    unfold(page, CHANGE)
    found = {"the advice": [*violations(page), *sideways(page)]}
    widget(page, APPLY).get_by_role("button").first.click()
    confirm_offer(page)
    at_rest(page)  # the mark around what was gone to fades away
    found["applied"] = [*violations(page), *sideways(page)]
    tab(page, "hand-over", language)
    unfold(page, "check-all")
    found["the whole design"] = [*violations(page), *sideways(page)]
    none_in(found)


@pytest.mark.parametrize("language", LANGUAGES)
def test_it_can_be_read_on_a_phone(open_page: OpenPage, language: str) -> None:
    page = lost_option(open_page, language)
    unfold_why(page)
    unfold(page, CHANGE)
    page.set_viewport_size({"width": 390, "height": 844})
    settle(page)
    at_rest(page)
    none_in({"the advice": wrong_when_narrow(page)})
