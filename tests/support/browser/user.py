"""A user of the four steps whose clicks are counted: a list counts two, a field one."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import FilePayload, Locator, Page, expect

from knowledge.text.catalogue import phrase
from screens.results.overview.answer_rows import ROWS
from tests.support.browser.driver import at_rest, settle, widget


class User:
    def __init__(self, page: Page, language: str) -> None:
        self.page, self.language, self.clicks = page, language, 0

    def text(self, key: str, **values: object) -> str:
        return phrase(f"screens.{key}", self.language, **values)

    def click(self, target: Locator) -> None:
        target.click()
        self.clicks += 1
        settle(self.page)

    def press(self, key: str) -> None:
        self.click(widget(self.page, key).get_by_role("button"))

    def tick(self, label: str) -> None:
        self.click(self.page.get_by_text(label, exact=True))

    def own(self, question: str) -> None:
        """Select something under "What you already have"."""
        self.click(widget(self.page, "owned").get_by_text(self.text(f"owned.{question}")))

    def upload(self, file: Path | FilePayload) -> None:
        widget(self.page, "welcome").locator("input[type=file]").set_input_files(file)
        self.clicks += 2
        expect(widget(self.page, "inventory-take")).to_be_visible()
        settle(self.page)

    def field(self, *key: str) -> Locator:
        return widget(self.page, "\n".join((*key, self.language))).locator("input")

    def type(self, field: Locator, text: str) -> None:
        field.fill(text)
        field.press("Enter")
        self.clicks += 1
        settle(self.page)

    def choose(self, field: Locator, label: str) -> None:
        at_rest(self.page)
        self.click(field)
        field.fill(label)
        self.click(self.page.get_by_role("option", name=label, exact=True))

    def next(self, step: str) -> None:
        self.press("step-next")
        shown = "result" if step == "result" else f"step-body-{step}"
        expect(widget(self.page, shown)).to_be_visible()

    def make_critical(self, name: str) -> None:
        self.choose(widget(self.page, "tier-machines").locator("input"), name)
        self.page.keyboard.press("Escape")
        self.press("tier-move-0")

    def sees_all_answers(self) -> None:
        for key in ("recommendation", "picture-image", *(f"answer-{row}" for row in ROWS)):
            expect(widget(self.page, key)).to_be_in_viewport(ratio=0.99)
        assert self.page.locator(".stMain").evaluate("e => e.scrollTop === 0")

    def rationale(self) -> str:
        self.sees_all_answers()
        with self.page.expect_download() as download:
            self.press("download-rationale")
        return Path(download.value.path()).read_text(encoding="utf-8")
