"""The benchmark of the browser measures what it says."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from benchmarks import browser


@pytest.mark.release
def test_the_browser_is_measured() -> None:
    extent = browser.Extent(designs=("reference",), clicks=2, starts=1)
    # a thread of its own: Playwright has one loop to a thread, and other tests run one here
    with ThreadPoolExecutor(1) as other:
        found = other.submit(browser.all_measured, extent).result()
    assert [one.tab for one in found.clicks] == ["overview", "why"]
    for one in found.clicks:
        for series in (one.bare, one.known, one.fresh):
            assert len(series.clicks) == 2
            assert all(0 < click.server < click.whole for click in series.clicks)
            assert series.idle == 0
    for start in found.starts.values():
        assert all(0 < one < two for one, two in zip(start.content, start.complete, strict=True))
    assert "| reference | overview | new |" in browser.page(found, 60.0)
