"""How a page of the advisor is started, answered and read in a real browser."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Protocol

import pytest
from playwright.sync_api import (
    BrowserContext,
    Locator,
    Page,
    expect,
)
from playwright.sync_api import TimeoutError as PlaywrightTimeout

from benchmarks.harness.servers import wait_for
from facts.design import Design
from facts.design_file import parse
from facts.question_bank import by_id
from knowledge.text.catalogue import phrase
from screens.session.open_design import EXAMPLES
from screens.session.open_tab import ARCHITECTURE, GRID, STEPS, TAB_OF, WHY
from screens.streamlit_support.page_script import css_class_of_widget
from tests.support.browser.draft_of import PATIENCE_S, another_draft_than, draft_of
from tests.support.paths import ROOT

LOCALES = {"ja": "ja-JP", "en": "en-US"}
OWN_NAMES = {"ja": "日本語", "en": "English"}
JAPANESE_FIRST = ("ja", pytest.param("en", marks=pytest.mark.release))
"""Both languages, English in `.ci/full` only: for what hardly depends on the language."""
_QUIET_MS = 400
_QUIET = """(long_enough) => {
  const now = performance.now(), { askedAt, answered } = window;
  const app = document.querySelector("[data-testid=stApp]");
  const quiet = app?.dataset.testScriptState === "notRunning"
    && app.dataset.testConnectionState === "CONNECTED"
    && document.querySelector(".st-key-all-answers button, .st-key-questions button")
    && !document.querySelector("[data-testid=stSkeleton]")
    && (askedAt === undefined || answered || now - askedAt > 20000);
  if (!quiet) delete window.quietSince;
  else window.quietSince ??= now;
  return quiet && now - window.quietSince > long_enough;
}"""
# A busy server begins a run late: until then the page looks as if nothing were under way.
LISTENING = (ROOT / "benchmarks" / "harness" / "run_ended.js").read_text(encoding="utf-8")
LISTENING += """(() => {
  const Plain = window.WebSocket;
  window.WebSocket = class extends Plain {
    constructor(...all) {
      super(...all);
      this.addEventListener("message", ({ data }) => { window.answered ||= endsRun(data); });
    }
    send(data) {
      // field 11 of a BackMsg asks for a run; uploads and downloads start none
      if (data[0] >> 3 === 11) { window.askedAt = performance.now(); window.answered = false; }
      super.send(data);
    }
  };
})();"""


_AT_REST = """() => new Promise((done) => {
  let before = "", same = 0;
  const moving = (one) => one.playState === "running" && one.effect.getTiming().iterations < 9;
  const look = () => {
    const parts = [...document.querySelectorAll("section, summary, canvas, [data-testid]")];
    const places = parts.map((one) => one.getBoundingClientRect());
    const now = places.map(({ x, y, height }) => [x, y, height].map(Math.round)).join(" ");
    same = now === before && !document.getAnimations().some(moving) ? same + 1 : 0;
    before = now;
    if (same > 5) done(); else requestAnimationFrame(look);
  };
  look();
})"""


class NewContext(Protocol):
    """Starts a browser of a locale, with whatever else Playwright knows of contexts."""

    def __call__(self, locale: str, **options: Any) -> BrowserContext: ...


class OpenPage(Protocol):
    """Opens the advisor in a browser of a language, and waits for it."""

    def __call__(self, language: str, **options: Any) -> Page: ...


@contextmanager
def advisor(port: int) -> Iterator[str]:
    """An advisor of our own at a port, and its address."""
    command = [sys.executable, "-m", "streamlit", "run", "app.py", "--server.headless", "true"]
    with subprocess.Popen([*command, "--server.port", str(port)], cwd=ROOT) as server:
        try:
            wait_for(f"http://127.0.0.1:{port}/_stcore/health")
            yield f"http://127.0.0.1:{port}/"
        finally:
            server.terminate()


def settle(page: Page) -> None:
    """Wait until the draft is restored and for a while no run of the script is under way."""
    page.evaluate("() => { delete window.quietSince; }")
    page.wait_for_function(_QUIET, arg=_QUIET_MS, timeout=PATIENCE_S * 1000)


def at_rest(page: Page) -> None:
    """Wait until nothing on the page moves, unfolds or fades any more."""
    page.evaluate(_AT_REST)


def sidebar(page: Page) -> Locator:
    """All answers, opened if they are closed."""
    if "answers=" not in page.url:
        settle(page)
        widget(page, "all-answers").get_by_role("button").click()
        expect(widget(page, "question-search").locator("input")).to_be_focused(
            timeout=PATIENCE_S * 1000
        )
        settle(page)
    return page.get_by_test_id("stSidebar")


def field_of(page: Page, title: str) -> Locator:
    """The list or field that a title names."""
    return (
        sidebar(page).locator(".stSelectbox, .stTextInput").filter(has_text=title).locator("input")
    )


def widget(page: Page, key: str) -> Locator:
    """What was given a key: a field, a button, a part that opens."""
    return page.locator(f".{css_class_of_widget(key)}")


def confirm_offer(page: Page) -> None:
    """Apply the change that the dialog shows."""
    widget(page, "offer-apply").get_by_role("button").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    settle(page)


def unfold(page: Page, key: str) -> Locator:
    """Open a part that is closed, and what it is."""
    part = widget(page, key)
    summary = part.locator("summary").first
    summary.scroll_into_view_if_needed()
    at_rest(page)  # the part around it may still be unfolding
    summary.click()
    settle(page)
    return part


def choose(page: Page, title: str, label: str) -> None:
    """Answer the question that a title names."""
    field = field_of(page, title)
    before = draft_of(page)
    if field.get_attribute("role") == "combobox":
        for _ in range(2):  # a part that is still unfolding pushes it out of sight again
            field.scroll_into_view_if_needed()
            at_rest(page)  # a list closes when what is below it scrolls
        field.click()
        page.get_by_role("option", name=label, exact=True).click()
    else:
        field.fill(label)
        field.press("Enter")
    another_draft_than(page, before)
    settle(page)


def options_of(field: Locator) -> Locator:
    """Open the list of a field. It closes when the page scrolls, so a click may need repeating."""
    options = field.page.get_by_role("option")
    for _ in range(3):
        field.scroll_into_view_if_needed()
        at_rest(field.page)
        field.click()
        at_rest(field.page)
        with suppress(PlaywrightTimeout):
            options.first.wait_for(timeout=5000)
            break
    return options


def answer_the_three(page: Page, language: str) -> None:
    site, workload = by_id("site"), by_id("workload")
    release, product = site["host_release"], workload["product"]
    choose(page, release.title[language], release.words["2022"][language])
    choose(page, site["host_count"].title[language], "2")
    choose(page, product.title[language], product.words["print-server"][language])


def open_example(page: Page, language: str, stem: str) -> None:
    """Open an example by its button, or as a file if it is one for the command line."""
    opened, path = popover(page, "open", language), ROOT / "examples" / f"{stem}.yaml"
    if path in EXAMPLES:
        opened.get_by_role("button", name=phrase(f"screens.example.{stem}", language)).click()
    else:
        opened.locator("input[type=file]").set_input_files(path)
    opened.wait_for(state="detached")
    settle(page)


def popover(page: Page, name: str, language: str) -> Locator:
    """Open one of the two in the header (``open``, ``clear``), and what it holds."""
    widget(page, "header").get_by_role("button", name=phrase(f"screens.{name}", language)).click()
    settle(page)
    return page.get_by_test_id("stPopoverBody")


def upload(page: Page, file: Path) -> None:
    opened = popover(page, "open", "en")
    opened.locator("input[type=file]").set_input_files(file)
    opened.wait_for(state="detached")  # a busy server takes the file late
    settle(page)


def tab(page: Page, name: str, language: str) -> None:
    """Open a screen, through the tab that holds it."""
    if name == WHY and f"screen={ARCHITECTURE}" in page.url:
        tab(page, "overview", language)
    group = TAB_OF[name]
    button = page.get_by_role("tab", name=phrase(f"screens.tabs.{group}", language), exact=True)
    if button.get_attribute("aria-selected") != "true":
        button.click()
        settle(page)
    if name == ARCHITECTURE:
        look_at(page, phrase("screens.why.subjects.design", language))
    screens = widget(page, f"screens-{group}-{language}")
    if screens.count():
        label = phrase(f"screens.tab.{STEPS[0] if name == GRID else name}", language)
        screen = screens.get_by_role("radio", name=label)
        if not screen.is_checked():
            screen.click()
            settle(page)
    switch = widget(page, "as-table")
    if switch.count() and switch.locator("input").is_checked() != (name == GRID):
        switch.locator("label").click()
        settle(page)


def screens_offered(page: Page, language: str) -> Iterator[str]:
    """Open each screen, and yield its name."""
    for name in TAB_OF:
        tab(page, name, language)
        yield name


def outcomes(page: Page, language: str) -> Locator:
    """The tab Why, opened; it names each workload."""
    tab(page, WHY, language)
    return page.get_by_role("tabpanel")


def look_at(page: Page, name: str) -> None:
    """Pick the subject of Why: from its pills, or from the list that replaces them."""
    subjects = widget(page, "subjects")
    dropdown = subjects.get_by_role("combobox")
    if not dropdown.count():
        subjects.get_by_role("radio", name=name).first.click()
    elif dropdown.input_value() != name:  # typing the same text again does not filter the list
        dropdown.click()
        dropdown.fill(name)
        page.get_by_role("option").filter(has_text=name).first.click()
    settle(page)


def why(page: Page, name: str, language: str, part: str = "") -> None:
    """Open Why for a site or system, and one of the parts with which its page ends."""
    tab(page, WHY, language)
    look_at(page, name)
    if part and not widget(page, part).locator("details[open]").count():
        unfold(page, part)


def downloaded(page: Page, what: str, language: str) -> tuple[str, bytes]:
    """Name and content of a file taken from the last tab."""
    tab(page, "hand-over", language)
    if not widget(page, f"download-{what}").count():
        unfold(page, "files-more")
    with page.expect_download() as waiting:
        widget(page, f"download-{what}").get_by_role("button").click()
    file = waiting.value
    return file.suggested_filename, Path(file.path()).read_bytes()


def design_of(page: Page, language: str) -> Design:
    """The design that the page holds, as its design file has it."""
    loaded = parse(downloaded(page, "design", language)[1])
    assert loaded.design is not None, loaded.problems
    return loaded.design
