"""How long a search of the Knowledge view takes in Chromium, from Enter to the list."""

from __future__ import annotations

import statistics
from collections.abc import Iterator

from benchmarks.figures import Figure
from benchmarks.harness import pages, servers
from knowledge.text.catalogue import LANGUAGE_NAMES
from tests.support.browser import driver

_WORDS = {
    "en": ("Replica", "guest cluster iSCSI", "witness", "Exchange", "live migration"),
    "ja": ("レプリカ", "ゲストクラスタ iSCSI", "クォーラム", "証明書", "ライブマイグレーション"),
}


def figures() -> Iterator[Figure]:
    """Measure five searches in each language; the first of the server builds the index."""
    with pages.chromium() as browser, servers.running(servers.ADVISOR) as server:
        for language, searches in _WORDS.items():
            address = f"{server.address}?screen=knowledge&lang={LANGUAGE_NAMES[language]}"
            page = pages.opened(browser, address)
            driver.settle(page)
            field, seconds = pages.widget(page, "knowledge-words").locator("input"), []
            clock = pages.processor_clock(page)
            before = clock() + server.processor_seconds()
            for words in searches:
                field.fill(words)
                seconds.append(pages.clicked(page, field, key="Enter").whole / 1000)
            worked = (clock() + server.processor_seconds() - before) / len(searches)
            yield Figure(f"search, {language}, processor time of server and page", worked, " s")
            yield Figure(f"search, {language}, median", statistics.median(seconds), " s")
            yield Figure(f"search, {language}, slowest", max(seconds), " s")
            page.context.close()
