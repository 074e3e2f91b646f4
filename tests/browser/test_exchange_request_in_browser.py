"""Hyper-V Replica is requested for Exchange: refused with a reason, and told after signing."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.support.browser.driver import downloaded, tab, widget
from tests.support.browser.keyboard import Keyboard
from tests.support.browser.user import User
from tests.support.screens.screen_driver import plain

MAIL = "Exchange Server"
REASON = {"en": "snapshot", "ja": "スナップショット"}
DECLINED = {"en": "cannot use Hyper-V Replica", "ja": "Hyper-V レプリカを使用できない"}


def check_refusal(user):
    expect(widget(user.page, "status-not-met")).to_contain_text(MAIL)
    expect(user.row(1)).to_contain_text("DAG")


def check_open_row(user):
    body = widget(user.page, "row-body")
    expect(body).to_contain_text(REASON[user.language])
    expect(body.get_by_role("radio")).to_have_count(1)  # the DAG, which the design already has


def check_signed_rationale(user, rationale):
    text = plain(rationale)
    assert "C. Kato" in text
    summary_chapter = text.partition("\n## 2")[0].splitlines()
    assert any(MAIL in line and DECLINED[user.language] in line for line in summary_chapter)
    assert any(MAIL in line and REASON[user.language] in line for line in summary_chapter)


@pytest.mark.release
@pytest.mark.parametrize("language", ["ja", pytest.param("en", marks=pytest.mark.release)])
def test_the_request_is_refused_and_stays_in_the_signed_rationale(open_page, language):
    page = open_page(language, answers=False)
    user = User(page, language)
    for key in ("start-steps", "add-role-exchange", "add-role-file-server"):
        user.press(key)
    user.next("locations")
    user.press("add-distant-site")
    user.next("needs")
    user.next("fixed")
    picker = widget(page, "wish-replicas")
    picker.scroll_into_view_if_needed()
    user.choose(picker.locator("input"), MAIL)
    page.keyboard.press("Escape")
    expect(picker).to_contain_text(REASON[language])
    tab(page, "overview", language)
    check_refusal(user)

    user.open_row(1)
    check_open_row(user)
    user.press("decide")
    expect(widget(page, "status-not-met")).to_have_count(0)
    expect(page.get_by_role("dialog")).to_have_count(0)
    user.sign()
    check_signed_rationale(user, downloaded(page, "report", language)[1].decode("utf-8"))


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", pytest.param("ja", marks=pytest.mark.release)])
def test_the_request_by_keyboard(open_page, language):
    page = open_page(language, answers=False)
    user, keyboard = User(page, language), Keyboard(page)
    for text in ("step.start", "role.exchange", "role.file-server"):
        keyboard.activate(user.text(text))
    keyboard.activate(user.text("step.next"), back=True)
    keyboard.activate(user.text("distant.add"))
    keyboard.activate(user.text("step.next"), back=True)
    keyboard.activate(user.text("step.next"))
    keyboard.choose(user.text("fixed.replicas"), MAIL)
    keyboard.press("Escape")
    expect(widget(page, "wish-replicas")).to_contain_text(REASON[language])
    keyboard.activate(user.text("step.next"), back=True)
    keyboard.activate(user.text("step.result"))
    check_refusal(user)

    keyboard.activate("1. ")
    check_open_row(user)
    keyboard.activate(user.text("decide.now") + "…")
    expect(widget(page, "status-not-met")).to_have_count(0)
    expect(page.get_by_role("dialog")).to_have_count(0)
    with page.expect_download() as download:
        keyboard.activate(user.text("download.rationale"), back=True)
    assert DECLINED[language] in plain(Path(download.value.path()).read_text(encoding="utf-8"))
