"""How little it takes: every widget changed is counted, in a real browser."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from facts.made_up_names import made_up_name, made_up_workload_name
from facts.question_bank import Question, by_id
from knowledge.reasoning.advisor import advise
from knowledge.search.what_if.open_questions import find_open_questions
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session.design_edits import Place, unanswered_required_questions
from screens.streamlit_support.page_script import css_class_of_widget
from tests.support.browser.driver import (
    JAPANESE_FIRST,
    OpenPage,
    at_rest,
    design_of,
    open_example,
    outcomes,
    settle,
    sidebar,
)
from tests.support.screens.screen_driver import example
from tests.support.screens.widget_keys import key_of_place

pytestmark = pytest.mark.release

MAX_CHANGES, MAX_ANSWERS = 25, 5


class Hand:
    """Somebody at the page: whatever is clicked open, chosen, typed or pressed counts as one."""

    def __init__(self, page: Page, language: str) -> None:
        self.page = page
        self.language = language
        self.changed = 0

    def field(self, place: Place, question: str) -> Locator:
        return self.widget("\n".join((key_of_place(place), question, self.language)))

    def widget(self, key: str) -> Locator:
        return sidebar(self.page).locator(f".{css_class_of_widget(key)}")

    def answer(self, place: Place, question_id: str, value: str) -> None:
        question = by_id(place.entity)[question_id]
        field, label = self.field(place, question_id), self.label(question, value)
        field.scroll_into_view_if_needed()
        if field.get_by_role("combobox").count():
            at_rest(self.page)  # a list closes when what is below it scrolls
            field.get_by_role("combobox").click()
            self.page.get_by_role("option", name=label, exact=True).click()
            self.done()
            expect(field.get_by_role("combobox")).to_have_value(label)
        elif question.kind == "count":
            field.locator("input").fill(value)
            field.locator("input").press("Enter")
            self.done()
        else:
            field.get_by_role("radio", name=label, exact=True).click()
            self.done()
            expect(field.get_by_role("radio", name=label, exact=True)).to_be_checked()

    def label(self, question: Question, value: str) -> str:
        return question.words[value][self.language] if value in question.words else value

    def write(self, key: str, text: str) -> None:
        box = self.widget(key).get_by_role("textbox")
        box.fill(text)
        box.press("Enter")
        self.done()

    def rename(self, place: Place, name: str) -> Place:
        self.write(f"{key_of_place(place)}\nname", name)
        return place  # its keys stay as they are

    def unfold(self, place: Place, part: str) -> None:
        self.widget(f"{key_of_place(place)}\n{part}").locator("summary").click()
        self.done()
        at_rest(self.page)  # what is in it moves while it unfolds

    def press(self, key: str) -> None:
        self.widget(key).get_by_role("button").click()
        self.done()

    def done(self) -> None:
        self.changed += 1
        settle(self.page)

    def first_site(self) -> Place:
        return Place("site", (made_up_name("site", self.language, 1),))

    def workload(self, number: int = 1) -> Place:
        return Place("workload", (made_up_workload_name(None, self.language, number),))


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_three_answers_bring_the_first_recommendation(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    hand = Hand(page, language)
    site, workload = hand.first_site(), hand.workload()
    waiting = phrase("screens.waiting", language)
    hand.answer(site, "host_release", "2022")
    summary = page.get_by_test_id("stMain")
    hand.answer(site, "host_count", "2")
    expect(summary).to_contain_text(waiting)
    hand.answer(workload, "product", "print-server")
    expect(summary).not_to_contain_text(waiting)
    expect(outcomes(page, language)).to_contain_text(workload.names[0])
    assert hand.changed == 3 <= MAX_ANSWERS


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_small_design_takes_few_changes(open_page: OpenPage, language: str) -> None:
    """One site, two hosts with iSCSI storage, three workloads with a requirement or two each."""
    hand = Hand(open_page(language), language)
    site = hand.rename(hand.first_site(), "Nagoya")
    hand.answer(site, "host_release", "2022")
    hand.answer(site, "host_count", "2")
    hand.unfold(site, "shared_storage")
    hand.answer(site, "shared_storage.iscsi", "yes")

    orders = hand.rename(hand.workload(), "ORDERS-01")
    hand.answer(orders, "product", "sql-server")
    hand.unfold(orders, "system")
    hand.answer(orders, "deployment", "ag")
    hand.unfold(orders, "survive")
    hand.answer(orders, "survive.maintenance", "yes")

    hand.press("add-workload")
    stock = hand.rename(hand.workload(2), "STOCK-01")
    hand.answer(stock, "product", "other")
    hand.answer(stock, "survive.guest-system", "yes")
    hand.answer(stock, "survive.maintenance", "yes")

    hand.press(f"{key_of_place(stock)}\ncopy")
    printing = hand.rename(Place("workload", ("STOCK-02",)), "PRINT-01")
    hand.answer(printing, "product", "print-server")

    hand.unfold(Place("design"), "title-block")
    hand.write(f"design\nproject\n{language}", "Nagoya 2026")
    assert hand.changed <= MAX_CHANGES
    assert hand.changed == 21

    progress = phrase("screens.progress.complete", language)
    expect(sidebar(hand.page)).to_contain_text(progress)
    design = design_of(hand.page, language)
    assert [one.name for one in design.workloads] == ["ORDERS-01", "STOCK-01", "PRINT-01"]
    assert unanswered_required_questions(design) == ()
    assert design.answers["project"] == "Nagoya 2026"
    advice = advise(design, "2026-11-22")
    shown = [one for one in advice.decisions if one.shown]
    assert len(shown) > 20
    assert [one.id for one in shown if not one.chosen] == []


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_the_next_open_question_gets_the_focus(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    hand = Hand(page, language)
    site = hand.first_site()
    hand.press("next-open")
    field = hand.field(site, "host_release")
    expect(field.get_by_role("combobox")).to_be_focused()
    expect(field).to_be_in_viewport()
    page.keyboard.type(hand.label(by_id("site")["host_release"], "2022"))
    page.keyboard.press("Enter")
    settle(page)
    hand.press("next-open")
    product = hand.field(hand.workload(), "product")
    expect(product.get_by_role("combobox")).to_be_focused()
    expect(product).to_be_in_viewport()


def test_the_way_leads_into_a_closed_part(open_page: OpenPage) -> None:
    page = open_page("en")
    open_example(page, "en", "two-workgroup-hosts-2022")
    hand = Hand(page, "en")
    offered = hand.widget("next-open").inner_text()
    (field,) = (
        hand.field(place, question.id)
        for place in (Place("site", ("Branch",)), Place("workload", ("LOGISTICS",)))
        for question in by_id(place.entity).values()
        if f": {question.label['en']} ({place.names[0]})" in offered
    )
    assert field.count() == 0
    hand.press("next-open")
    expect(field).to_be_in_viewport()
    expect(field.locator(":focus")).to_have_count(1)


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_what_needs_no_answer_opens_to_a_list(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    open_example(page, language, "two-workgroup-hosts-2022")
    listed = page.locator(".st-key-needless")
    found = find_open_questions(advise(example("two-workgroup-hosts-2022"), "2026-11-22"))
    label = phrase("screens.progress.needless", language, count=found.needless_question_count)
    expect(listed.locator("summary")).to_have_text(re.compile(re.escape(label)))
    isolation = by_id("workload")["survive.isolation"].label[language]
    expect(listed.get_by_text(isolation)).to_have_count(0)
    listed.locator("summary").click()
    expect(listed.get_by_text(isolation)).to_be_visible()


def test_a_new_workload_can_be_named_at_once(open_page: OpenPage) -> None:
    page = open_page("en")
    hand = Hand(page, "en")
    hand.press("add-workload")
    added = hand.workload(2)
    expect(hand.widget(f"{key_of_place(added)}\nname").get_by_role("textbox")).to_be_focused()


@pytest.mark.release
def test_a_group_closes_the_long_one_above_it_and_stays_in_sight(open_page: OpenPage) -> None:
    hand = Hand(open_page("en"), "en")
    open_example(hand.page, "en", "fci-on-vhd-set-2019")
    site, sql = Place("site", ("Main",)), Place("workload", ("SQL",))
    for place, long, below in ((site, "hosts", "capacity"), (sql, "system", "survive")):
        hand.unfold(place, long)
        hand.unfold(place, below)
        expect(sidebar(hand.page).locator("details[open]")).to_have_count(1)
        title = hand.widget(f"{key_of_place(place)}\n{below}").locator("summary")
        expect(title).to_be_in_viewport(timeout=5000)
    hand.answer(sql, "survive.host", "no")
    expect(sidebar(hand.page).locator("details[open]")).to_have_count(1)
