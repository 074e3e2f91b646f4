"""The first screen answers without scrolling, and each "no" on it comes with the fix."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.driver import (
    JAPANESE_FIRST,
    OpenPage,
    confirm_offer,
    design_of,
    open_example,
    settle,
    tab,
    upload,
    widget,
)
from tests.support.browser.user import User

pytestmark = pytest.mark.release

SHORT = """\
schema: 1
sites: [{name: A, host_release: 2025, host_count: 3, host_memory: 64, shared_storage: {iscsi: yes}}]
workloads: [{name: Apps, site: A, product: other, instances: 18, memory: 8}]
"""
OPEN = """\
schema: 1
sites: [{name: Tokyo, host_release: 2025}]
workloads: [{name: SQL, site: Tokyo, product: sql-server}]
"""


@pytest.mark.parametrize("language", JAPANESE_FIRST)
@pytest.mark.parametrize("stem", ["reference-design-2022", "guest-cluster-wish-2008r2"])
def test_it_is_all_in_sight(open_page: OpenPage, stem: str, language: str) -> None:
    page = open_page(language, answers=False)
    open_example(page, language, stem)
    drawing = widget(page, "picture-image").get_by_role("img").first
    for one in (widget(page, "recommendation"), User(page, language).row(1), drawing):
        expect(one).to_be_in_viewport(ratio=0.99)
    assert page.evaluate("document.querySelector('.stMain').scrollTop") == 0
    box = drawing.bounding_box()
    assert min(box["width"], box["height"] * 16 / 9) >= 820
    expect(page.get_by_role("table", name=phrase("briefing.title", language))).to_be_visible()


def test_a_refusal_is_lifted_by_a_click(open_page: OpenPage) -> None:
    page = open_page("en")
    open_example(page, "en", "guest-cluster-wish-2008r2")
    banner, refused = widget(page, "recommendation"), "cannot run as a guest cluster"
    expect(banner).to_contain_text(refused)
    User(page, "en").apply_changes()
    expect(banner).not_to_contain_text(refused)


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_a_shortage_is_cured_and_the_cure_undone(open_page, tmp_path, language):
    page = open_page(language, answers=False)
    file = tmp_path / "short.yaml"
    file.write_text(SHORT, encoding="utf-8", newline="\n")
    widget(page, "welcome").locator("input[type=file]").set_input_files(file)
    status, missed = widget(page, "recommendation"), phrase("assessment.status.not-met", language)
    expect(status).to_contain_text(missed)
    settle(page)
    User(page, language).apply_changes()
    expect(status).not_to_contain_text(missed)
    widget(page, "applied-undo").get_by_role("button").click()
    expect(status).to_contain_text(missed)


def test_a_variant_is_taken(open_page: OpenPage, tmp_path: Path) -> None:
    page = open_page("en")
    file = tmp_path / "open.yaml"
    file.write_text(OPEN, encoding="utf-8", newline="\n")
    upload(page, file)
    tab(page, "architecture", "en")
    variants = widget(page, "variants")
    take = variants.get_by_role("button", name=phrase("screens.variants.take", "en"))
    assert take.count() >= 2
    take.first.click()
    confirm_offer(page)
    expect(widget(page, "result-rows")).to_be_visible()
    assert any(key.startswith("shared_storage.") for key in design_of(page, "en").sites[0].adopted)


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_a_failure_is_picked_and_drawn(open_page: OpenPage, language: str) -> None:
    page = open_page(language, answers=False)
    open_example(page, language, "reference-design-2022")
    drawing = widget(page, "picture-image").get_by_role("img").first
    before = drawing.get_attribute("src")
    failure = phrase("drill.failure.site", language)
    choices = widget(page, f"picture-failure-{language}").locator("input")
    User(page, language).choose(choices, f"Yokohama: {failure}")
    expect(widget(page, "result-rows")).to_have_count(0)
    expect(drawing).not_to_have_attribute("src", before or "")
    expect(drawing).to_be_in_viewport(ratio=0.9)
    expect(widget(page, "failure-words")).to_contain_text(
        phrase("drill.act.start-copies", language)
    )
