"""How long a click takes, on a page of ours and on a bare one, turn by turn."""

from __future__ import annotations

import statistics
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from playwright.sync_api import Browser, Locator, Page

from benchmarks.harness import clicked_designs, pages, servers
from benchmarks.harness.clicked_designs import QUESTION, TYPED
from benchmarks.harness.pages import Click
from diagrams.dot import as_dot
from diagrams.rendering import render
from diagrams.topology.diagram import Diagram
from facts.design import Design
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.proposals.variants import recommended
from screens.session.design_edits import places_of_kind
from tests.support.browser import driver

TABS = ("overview", "why")
"""The overview has a drawing, which is drawn anew with each answer."""
_WARM_UP = 2
"""Clicks before those that count."""


@dataclass
class Series:
    """Clicks of one kind on one page."""

    clicks: list[Click] = field(default_factory=list)

    @property
    def median(self) -> float:
        """Milliseconds within which half of the clicks were answered."""
        return statistics.median(one.whole for one in self.clicks)

    @property
    def most(self) -> float:
        """Milliseconds within which 19 of 20 clicks were answered."""
        return percentile([one.whole for one in self.clicks], 95)

    @property
    def server(self) -> float:
        """Median of the milliseconds from the answer sent to the last word received."""
        return statistics.median(one.server for one in self.clicks)

    @property
    def kilobytes(self) -> float:
        """Median of what the server says of a click."""
        return statistics.median(one.bytes for one in self.clicks) / 1000

    @property
    def messages(self) -> int:
        """Median of the messages in which it says that."""
        return round(statistics.median(one.messages for one in self.clicks))

    @property
    def idle(self) -> int:
        """Clicks after which the page read as before: there should be none."""
        return sum(not one.changed for one in self.clicks)


@dataclass
class Compared:
    """One design on one tab, beside a bare page with as many widgets."""

    design: str
    tab: str
    widgets: int
    nodes: tuple[int, int]
    """Elements of the page, ours and the bare one's."""
    bare: Series = field(default_factory=Series)
    known: Series = field(default_factory=Series)
    """Answers in turn, which have been given before."""
    fresh: Series = field(default_factory=Series)
    """Answers that nobody has given before."""


def percentile(numbers: Sequence[float], share: int) -> float:
    """The number that so many of a hundred do not exceed."""
    ordered = sorted(numbers)
    return ordered[max(0, -(-share * len(ordered) // 100) - 1)]


def compared(
    browser: Browser, server: servers.Server, folder: Path, names: Sequence[str], rounds: int
) -> Iterator[Compared]:
    """Measure the designs of these names on every tab; so many clicks of each kind."""
    for name in names:
        design = clicked_designs.designs()[name]
        expander = clicked_designs.expander_key(places_of_kind(design, "workload")[0], QUESTION)
        for tab in TABS:
            picture = diagram_of(design) if tab == "overview" else ""
            page = prepared(browser, server, folder, design, tab, expander)
            shown = pages.widgets(page)
            with servers.bare(folder, shown, picture, picture_follows=True) as bare:
                beside = pages.opened(browser, bare.address)
                pages.first_content(beside)
                found = Compared(
                    name, tab, sum(shown.values()), (pages.nodes(page), pages.nodes(beside))
                )
                _take_turns(found, page, beside, design.workloads[0].name, rounds)
                beside.context.close()
            page.context.close()
            yield found


def diagram_of(design: Design) -> str:
    """The drawing that the overview shows first."""
    picture = Diagram(assessment_of(recommended(design, "2026-11-22")), "en")
    svg = render(as_dot(picture.canvas()), "svg")
    return "" if svg is None else svg.decode("utf-8")


def prepared(
    browser: Browser, server: servers.Server, folder: Path, design: Design, tab: str, expander: str
) -> Page:
    """A page with the design open, the tab, and the expander with that key."""
    page = pages.opened(browser, f"{server.address}?screen={tab}")
    driver.settle(page)
    file = folder / "design.yaml"
    file.write_bytes(clicked_designs.as_file(design))
    driver.upload(page, file)
    driver.sidebar(page)
    driver.unfold(page, expander)
    return page


def _take_turns(found: Compared, page: Page, beside: Page, workload: str, rounds: int) -> None:
    """Click in turn on both pages, so that what else the machine does falls on both alike."""
    buttons = pages.widget(page, "workload", workload, QUESTION, "en").get_by_role("radio")
    field = pages.widget(page, "workload", workload, TYPED, "en").get_by_role("textbox")
    for turn in range(_WARM_UP + rounds):
        clicks = (
            pages.clicked(beside, pages.bare_answer(beside, turn)),
            # the first shown is "yes", which is what the designs say or what is left by the last
            pages.clicked(page, buttons.nth((turn + 1) % 2)),
            _typed(page, field, f"{5 + turn} s" if turn % 2 else f"{90 + turn} min"),
        )
        if turn >= _WARM_UP:
            for series, click in zip((found.bare, found.known, found.fresh), clicks, strict=True):
                series.clicks.append(click)


def _typed(page: Page, field: Locator, text: str) -> Click:
    """Type an answer; the time begins when Enter is pressed."""
    field.scroll_into_view_if_needed()
    field.fill(text)
    return pages.clicked(page, field, key="Enter")
