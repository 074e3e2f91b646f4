"""What takes long says so, and can be left. Nothing here is timed: it is made to last."""

import pytest
from playwright.sync_api import expect

from benchmarks.estates import alike
from benchmarks.harness import servers
from facts.design_file import write
from knowledge.text.catalogue import phrase
from tests.support.browser import driver

pytestmark = pytest.mark.release
ENDLESS = """
import itertools, sys, time
sys.path.insert(0, {root!r})
from screens import page
from screens.common import file_buttons
from screens.results.details import sensitivity
from screens.streamlit_support import finish_callbacks

def search(_index, progress):
    for count in itertools.count():
        progress(count)
        time.sleep(0.01)

if sensitivity._decisive_assumed_answers.__name__ != "search":
    finish_callbacks.install_uninterruptible_callbacks_patch()
    sensitivity._decisive_assumed_answers = search
    file_buttons._questionnaire_workbook_bytes = lambda *_: time.sleep(60)
page.show_page()
"""


@pytest.fixture
def page(contexts, tmp_path):
    script = tmp_path / "endless.py"
    script.write_text(ENDLESS.format(root=str(servers.ROOT)), encoding="utf-8", newline="\n")
    with servers.running(str(script)) as server:
        try:
            page = contexts("en-US").new_page()
            page.goto(server.address)
            driver.settle(page)
            yield page
        finally:
            server.process.kill()


def test_a_search_tells_its_progress_and_any_click_ends_it(page):
    driver.open_example(page, "en", "reference-design-2022")
    driver.tab(page, "hand-over", "en")
    part = page.get_by_text(phrase("screens.inquiry.check-all", "en"))
    progress = page.get_by_text("combinations checked")
    for way_out in (part, page.get_by_role("tab").nth(1)):
        part.click()
        expect(progress).not_to_have_text(progress.inner_text())
        way_out.click()
        driver.settle(page)
        expect(progress).to_have_count(0)


def test_a_file_that_takes_long_says_so(page):
    page.get_by_text(phrase("screens.start-collect", "en")).click()
    button = driver.widget(page, "download-hearing").locator(".stDownloadButton")
    button.get_by_role("button").click()
    said = """([one, words]) => {
      const { content, visibility } = getComputedStyle(one, "::after");
      return content.includes(words) && visibility === "visible";
    }"""
    page.wait_for_function(
        said, arg=[button.element_handle(), phrase("screens.being-written", "en")]
    )


def test_a_long_run_says_so_until_it_ends(page):
    note = """() => {
      const { content, visibility } = getComputedStyle(document.querySelector(".stApp"), "::after");
      return visibility === "visible" ? content : "";
    }"""
    words = phrase("screens.working", "en")
    driver.open_example(page, "en", "reference-design-2022")
    driver.tab(page, "hand-over", "en")
    page.get_by_text(phrase("screens.inquiry.check-all", "en")).click()
    page.wait_for_function(f"words => ({note})().includes(words)", arg=words)
    page.get_by_role("tab").nth(1).click()
    driver.settle(page)
    assert words not in page.evaluate(note)


def test_three_hundred_workloads_alike_leave_the_page_usable(open_page, tmp_path):
    file, page = tmp_path / "alike.yaml", open_page("en")
    design = alike(300, 1)
    machines = sum(workload.answers["instances"] for workload in design.workloads)
    file.write_bytes(write(design).encode())
    driver.upload(page, file)
    expect(driver.widget(page, "recommendation")).to_contain_text("does not meet all requirements")
    expect(page.get_by_test_id("stMain")).to_contain_text(f"{machines:,} VMs")
    following = driver.widget(page, "next-open")
    following.get_by_role("button").click()
    driver.settle(page)
    expect(following).not_to_contain_text(phrase("screens.progress.seek", "en"))
