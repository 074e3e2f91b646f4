"""A file that cannot be made is reported on the page, until the next click."""

import pytest
from playwright.sync_api import expect

from benchmarks.harness import servers
from knowledge.text.catalogue import phrase
from tests.support.browser import driver

FAILING = """
import sys
sys.path.insert(0, {root!r})
from screens import page
from screens.results import downloads

downloads.rationale_with_embedded_pictures = lambda *_: 1 / 0
page.show_page()
"""


@pytest.mark.release
def test_a_failed_download_says_so_and_a_good_one_does_not(contexts, tmp_path):
    script = tmp_path / "failing.py"
    script.write_text(FAILING.format(root=str(servers.ROOT)), encoding="utf-8", newline="\n")
    with servers.running(str(script)) as server:
        page = contexts("ja-JP").new_page()
        page.goto(server.address)
        driver.settle(page)
        driver.open_example(page, "ja", "sized-small-firm-2025")
        notice = page.get_by_role("alert").filter(has_text=phrase("screens.download-failed", "ja"))
        for _ in range(2):
            driver.widget(page, "download-rationale").get_by_role("button").click()
            expect(notice).to_be_in_viewport()
        expect(page.get_by_test_id("stDownloadButtonError")).to_have_count(0)
        expect(notice).to_be_in_viewport()
        assert driver.design_of(page, "ja").workloads
        expect(notice).to_have_count(0)
