"""The downloaded Markdown, rendered by markdown-it, shows its pictures in a browser."""

from __future__ import annotations

import pytest
from markdown_it import MarkdownIt

from tests.support.browser.driver import JAPANESE_FIRST, OpenPage, downloaded, open_example

WIDTHS = "images => Promise.all(images.map(image => image.decode().then(() => image.naturalWidth)))"


@pytest.mark.release
@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_every_picture_of_the_download_is_shown(open_page: OpenPage, language: str) -> None:
    page = open_page(language, answers=False)
    open_example(page, language, "reference-design-2022")
    # The appendices add the networks of both sites, the copies and two failures.
    for what, count in (("report", 1), ("whole", 6)):
        text = downloaded(page, what, language)[1].decode("utf-8")
        viewer = page.context.new_page()
        viewer.set_content(MarkdownIt().enable("table").render(text))
        assert viewer.locator("img").evaluate_all(WIDTHS) == [1600] * count
        shown = viewer.locator("body").inner_text()
        assert [mark for mark in ("base64", "![", "flowchart") if mark in shown] == []
        viewer.close()
