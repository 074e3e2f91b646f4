"""Keep on a decision against a click that only changes the tab, in a design with hard misses.

Both clicks end on the overview with its decisions open. They are taken in turns, on seven
decisions, after the first search.
"""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from pathlib import Path

from benchmarks import estates
from benchmarks.figures import Figure, ratio_figure
from benchmarks.harness import clicked_designs, pages, servers
from tests.support.browser import driver

_WORKLOADS, _ROUNDS, _PATIENCE_MS = 4, 7, 600_000


def figures() -> Iterator[Figure]:
    """The ratio of the two medians."""
    with (
        tempfile.TemporaryDirectory() as folder,
        pages.chromium() as browser,
        servers.running(servers.ADVISOR) as server,
    ):
        page = pages.opened(browser, f"{server.address}?screen=overview")
        driver.settle(page)
        file = Path(folder) / "design.yaml"
        file.write_bytes(clicked_designs.as_file(estates.distinct(_WORKLOADS)))
        driver.upload(page, file)
        driver.widget(page, "open-decisions").get_by_role("button").click()
        driver.widget(page, "close-decisions").wait_for(timeout=_PATIENCE_MS)
        driver.settle(page)
        keep, rounds = page.get_by_role("button", name="Keep", exact=True), []
        for _ in range(min(keep.count(), _ROUNDS)):
            kept = pages.clicked(page, keep.first)
            driver.tab(page, "machines", "en")
            tab = pages.clicked(page, page.get_by_role("tab", name="Overview", exact=True))
            rounds.append([kept.whole / 1000, tab.whole / 1000])
    yield ratio_figure(
        "Keep, in a design with hard misses", rounds, most=2, against="a change of tab"
    )
