"""The Documents tab in Chromium: the rendered rationale, its downloads, and the two dialogs."""

from dataclasses import replace

import pytest
from playwright.sync_api import expect

from facts.design_file import write
from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import violations
from tests.support.browser.driver import (
    at_rest,
    design_of,
    downloaded,
    options_of,
    settle,
    tab,
    widget,
)
from tests.support.browser.hospital_page import NARROW
from tests.support.screens.screen_driver import example

pytestmark = pytest.mark.release

PROJECT = ":smile: :material/home: :red[x] www.example.com a -> b <b>c</b> $d$"


def documents(open_page, tmp_path, language, **options):
    design = example("fci-on-vhd-set-2019")
    file = tmp_path / "design.yaml"
    named = replace(design, answers={**design.answers, "project": PROJECT})
    file.write_bytes(write(named).encode())
    page = open_page(language, answers=False, viewport=NARROW, **options)
    widget(page, "welcome").locator("input[type=file]").set_input_files(file)
    expect(widget(page, "result")).to_be_visible()
    tab(page, "hand-over", language)
    return page


@pytest.mark.parametrize(
    ("language", "theme"), [("ja", "light"), pytest.param("en", "dark", marks=pytest.mark.release)]
)
def test_the_page_shows_the_file_with_its_picture(open_page, tmp_path, language, theme):
    page = documents(open_page, tmp_path, language, color_scheme=theme)
    document = widget(page, "document")
    picture = document.get_by_role("img").first
    assert picture.evaluate("e => e.naturalWidth") > 0
    assert picture.get_attribute("src") in downloaded(page, "report", language)[1].decode()
    named = document.get_by_text("件名:") if language == "ja" else document.get_by_role("heading")
    assert PROJECT in named.first.inner_text().replace("\u2060", "")
    assert page.get_by_test_id("stDownloadButton").count() == 3
    assert document.evaluate("e => e.scrollWidth <= e.clientWidth")
    at_rest(page)
    assert not violations(page)
    link = widget(page, "documents-contents").get_by_role("link").nth(3)
    link.click()
    expect(document.get_by_role("heading", name=link.inner_text())).to_be_in_viewport()
    expect(widget(page, "download-report")).to_be_in_viewport()
    widget(page, "show-notes").get_by_role("button").click()
    title = document.get_by_role("heading").first
    expect(title).to_contain_text(phrase("screens.documents.notes", language))


def test_a_version_is_signed_and_compared_in_dialogs(open_page, tmp_path):
    page = documents(open_page, tmp_path, "en")
    dialog = page.get_by_role("dialog")
    widget(page, "open-sign").get_by_role("button").press("Enter")
    dialog.get_by_label(phrase("screens.versions.name", "en")).fill("1.0")
    dialog.get_by_label(phrase("screens.versions.signer", "en")).fill("A. Sato")
    widget(page, "sign-now").get_by_role("button").press("Enter")
    expect(dialog).to_have_count(0)
    expect(widget(page, "documents-buttons")).to_contain_text("A. Sato")
    settle(page)
    widget(page, "open-compare").get_by_role("button").press("Enter")
    expect(dialog).to_contain_text("Nothing has changed since then")
    settle(page)
    options_of(dialog.get_by_role("combobox")).filter(has_text="2025").first.click()
    expect(dialog).to_contain_text(phrase("comparison.way", "en"))
    with page.expect_download() as download:
        widget(page, "download-comparison").get_by_role("button").click()
    assert download.value.suggested_filename.endswith("comparison.en.md")
    dialog.get_by_role("button", name="Close").click()
    expect(widget(page, "open-compare").get_by_role("button")).to_be_focused()
    assert [version.name for version in design_of(page, "en").signed] == ["1.0"]
