"""The advisor in a real Chromium: from a blank page to the files, in both languages.

Whatever a page loads or connects to must be on this machine; each test checks that at its end.
"""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import expect

from facts.design_file import parse
from facts.made_up_names import made_up_workload_name
from facts.question_bank import by_id
from knowledge.text.catalogue import phrase
from screens.why.ending import DECISIONS, NOTES, REQUIREMENTS
from tests.support.browser.driver import (
    JAPANESE_FIRST,
    OWN_NAMES,
    OpenPage,
    answer_the_three,
    choose,
    design_of,
    downloaded,
    open_example,
    outcomes,
    settle,
    sidebar,
    tab,
    unfold,
    upload,
    why,
    widget,
)
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import example


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_from_a_blank_page_to_the_report(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    expect(page.locator(".st-key-welcome")).to_be_visible()
    expect(page.locator(".st-key-summary")).to_have_count(0)
    answer_the_three(page, language)
    expect(page.locator(".st-key-welcome")).to_have_count(0)
    expect(page.get_by_test_id("stMain")).not_to_contain_text(phrase("screens.waiting", language))
    name, content = downloaded(page, "report", language)
    report = content.decode("utf-8")
    assert name == f"design.{language}.md"
    assert b"\r" not in content
    headline = {"ja": "基本設計書", "en": "High-availability design"}[language]
    assert headline in report.splitlines()[0]
    assert made_up_workload_name(None, language, 1) in report
    assert page.locator("html").get_attribute("lang") == language


@pytest.mark.release
@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_a_verdict_opens_to_its_reason_and_its_source(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    open_example(page, language, "fci-on-vhd-set-2019")
    why(page, "Main", language)
    expect(widget(page, "judgements")).to_contain_text(phrase("verdict.insufficient", language))
    option = page.get_by_test_id("stMain").get_by_test_id("stExpander").first
    record = option.get_by_role("link").first
    expect(record).not_to_be_visible()
    option.locator("summary").click()
    expect(record).to_be_visible()
    assert "screen=knowledge/records/" in (record.get_attribute("href") or "")
    settle(page)
    option.get_by_text(phrase("why.chain.full", language), exact=True).click()
    expect(option.locator('a[href^="https://"]').first).to_be_visible()
    expect(option).to_contain_text(phrase("certainty.stated", language))


@pytest.mark.release
@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_the_drawing_is_shown_with_an_alternative_text(open_page: OpenPage, language: str) -> None:
    page = open_page(language)
    open_example(page, language, "fci-on-vhd-set-2019")
    image = page.get_by_test_id("stImage").locator("img")
    assert "SQL" in (image.get_attribute("alt") or "")
    assert image.evaluate("one => one.complete && one.naturalWidth > 300")


@pytest.mark.release
def test_the_design_file_goes_down_and_up_again(open_page: OpenPage, tmp_path: Path) -> None:
    page = open_page("ja")
    open_example(page, "ja", "two-workgroup-hosts-2022")
    name, content = downloaded(page, "design", "ja")
    assert name == "Branch-office.yaml"
    assert parse(content).design == example("two-workgroup-hosts-2022")
    other = open_page("en")
    file = tmp_path / name
    file.write_bytes(content)
    upload(other, file)
    assert design_of(other, "en") == example("two-workgroup-hosts-2022")


@pytest.mark.release
def test_what_is_not_answered_yet_is_not_answered_after_a_refresh(open_page: OpenPage) -> None:
    page = open_page("en")
    choose(page, by_id("site")["host_count"].title["en"], "4")
    page.reload()
    settle(page)
    expect(page.locator(".st-key-first-words")).to_contain_text("Release of the hosts")
    expect(page.locator(".st-key-first-words")).not_to_contain_text("Number of hosts")


@pytest.mark.release
def test_the_language_can_be_switched_at_any_moment(open_page: OpenPage) -> None:
    page = open_page("ja")
    open_example(page, "ja", "fci-on-vhd-set-2019")
    before = design_of(page, "ja")
    for language in ("en", "ja"):
        page.get_by_role("radio", name=OWN_NAMES[language]).click()
        settle(page)
        title = by_id("workload")["product"].title[language]
        expect(sidebar(page).get_by_text(title).first).to_be_visible()
        assert design_of(page, language) == before
    page.get_by_role("radio", name=OWN_NAMES["en"]).click()
    settle(page)
    page.reload()
    settle(page)
    assert design_of(page, "en") == before, "the language outlives a refresh as well"


@pytest.mark.release
def test_a_duration_can_be_typed(open_page: OpenPage) -> None:
    page = open_page("ja")
    open_example(page, "ja", "fci-on-vhd-set-2019")
    unfold(page, "workload\nSQL\nsurvive")
    title = by_id("workload")["tolerated.outage"].title["ja"]
    box = sidebar(page).get_by_test_id("stTextInput").filter(has_text=title).first
    for typed, kept in (("45分", 45 * 60), ("soon", None), ("2 h", 7200)):
        field = box.get_by_role("textbox")
        field.click()
        field.fill(typed)
        field.press("Enter")
        settle(page)
        refused = sidebar(page).get_by_test_id("stAlert").filter(has_text="時間の長さ")
        expect(refused).to_have_count(1 if typed == "soon" else 0)
        if typed != "soon":  # nothing is downloaded meanwhile
            assert design_of(page, "ja").workloads[0].answers["tolerated.outage"] == kept


@pytest.mark.release
def test_a_network_can_be_planned(open_page: OpenPage) -> None:
    page = open_page("ja")
    open_example(page, "ja", "fci-on-vhd-set-2019")
    networks = unfold(page, "site\nMain\nnetworks")
    csv = by_id("site")
    name = phrase("network.csv", "ja")
    speed = csv["adapters_speed"]  # fast ones would be shared
    choose(page, speed.title["ja"], speed.words["below-10"]["ja"])
    expect(networks.get_by_text(name, exact=True)).to_have_css("font-weight", "600")
    choose(page, name, csv["networks.csv.plan"].words["own-network"]["ja"])
    expect(networks.locator("details")).to_have_attribute("open", "")  # an answer closes nothing
    metric = phrase("screens.network.metric", "ja")
    choose(page, metric, csv["networks.csv.metric"].words["by-hand"]["ja"])
    kept = design_of(page, "ja").sites[0].answers
    assert kept["networks.csv.plan"] == "own-network"
    assert kept["networks.csv.metric"] == "by-hand"
    why(page, "Main", "ja", DECISIONS)
    options = unfold(page, "csv_metric/site:Main\noptions")
    planned = options.locator("summary").first  # possible, so it is built
    expect(planned).to_contain_text("手動")
    expect(planned).to_contain_text("推奨しない")
    options.locator("details details summary").first.click()
    expect(options.get_by_role("link").first).to_be_visible()


def test_hostile_names_are_text_and_fetch_nothing(open_page: OpenPage, tmp_path: Path) -> None:
    name = "![x](http://evil.example/x) <img src=http://evil.example/y> :material/x: $x$ [a](b) `c`"
    page = open_page("en")
    file = tmp_path / "hostile.yaml"
    text = (ROOT / "examples" / "two-workgroup-hosts-2022.yaml").read_text(encoding="utf-8")
    quoted = "'" + name + "'"
    for old in ("Branch\n", "LOGISTICS", "Branch office"):
        text = text.replace(old.strip(), quoted if old != "Branch\n" else old.strip())
    file.write_text(text, encoding="utf-8", newline="\n")
    upload(page, file)
    assert design_of(page, "en").workloads[0].name == name
    for one in ("why", "architecture", "overview", "hand-over"):
        tab(page, one, "en")
    shown = outcomes(page, "en").inner_text().replace("\u2060", "")
    assert name in shown
    assert page.locator("img[src*=evil]").count() == 0
    assert outcomes(page, "en").locator("a[href*=evil], code, .katex").count() == 0


@pytest.mark.parametrize("language", JAPANESE_FIRST)
@pytest.mark.release  # test_accessibility.py checks every screen in each run
def test_no_accessibility_rule_is_violated(open_page: OpenPage, language: str) -> None:
    # It reads a file without saying the encoding when it is imported, which other runs forbid.
    from axe_playwright_python.sync_playwright import Axe

    page = open_page(language)
    open_example(page, language, "fci-on-vhd-set-2019")
    unfold(page, "site\nMain\nnetworks")
    why(page, "Main", language, REQUIREMENTS)
    unfold(page, NOTES)
    for one in ("overview", "why", "architecture", "order", "hand-over"):
        tab(page, one, language)
        found = Axe().run(page, options={"runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"]})
        violated = found.response["violations"]
        assert [(one["id"], [node["html"] for node in one["nodes"]]) for one in violated] == []
