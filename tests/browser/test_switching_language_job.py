"""A design begun in English is finished, signed, opened again and compared in Japanese."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.driver import settle, tab, widget
from tests.support.browser.user import User

pytestmark = pytest.mark.release

ENGLISH_NAMES = re.compile("Site 1|DR site|Critical|Low priority")


def test_a_design_begun_in_english_is_signed_and_reopened_in_japanese(open_page, tmp_path):
    page = open_page("en", answers=False)
    user = User(page, "en")
    user.press("start-steps")
    user.click(page.get_by_role("button", name="File server"))
    user.next("locations")
    user.press("add-distant-site")
    user.click(page.get_by_text("日本語", exact=True))
    user = User(page, "ja")
    expect(page.get_by_role("textbox").first).to_have_value("サイト 1")
    user.next("needs")
    expect(widget(page, "tier-move-0")).to_contain_text("最重要")
    tab(page, "overview", "ja")
    expect(widget(page, "picture-image")).to_be_visible()
    settle(page)
    assert not ENGLISH_NAMES.search(page.locator(".stMain").inner_text() + user.picture_text())

    user.sign()
    user.press("open-sign")
    dialog = page.get_by_role("dialog")
    dialog.get_by_label(user.text("versions.name"), exact=True).fill("1.0")
    user.press("sign-now")
    expect(dialog.get_by_text("に署名済みです")).to_be_in_viewport()
    page.keyboard.press("Escape")
    settle(page)
    assert not ENGLISH_NAMES.search(widget(page, "document").inner_text())

    with page.expect_download(timeout=180_000) as download:
        user.press("download-bundle")
    download.value.save_as(archive := tmp_path / "all.zip")
    user.click(page.get_by_role("button", name=user.text("clear")))
    user.press("clear")
    widget(page, "welcome").locator("input[type=file]").set_input_files(archive)
    expect(widget(page, "picture-image")).to_be_visible()
    tab(page, "hand-over", "ja")
    expect(widget(page, "documents-buttons")).to_contain_text("C. Kato")

    user.press("open-compare")
    dialog.locator("input[type=file]").set_input_files(archive)
    expect(dialog).to_contain_text("相違")
    user.click(dialog.get_by_role("combobox"))
    user.click(page.get_by_role("option").first)
    expect(dialog).not_to_contain_text("all.zip")
