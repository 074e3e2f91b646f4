"""Gives the rows that a page has free to single systems, the most critical first."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from diagrams.picture.content.model import Topology
from diagrams.picture.content.words import Words
from diagrams.picture.layout.page import MAX_ROWS, Arranger, Page, Row
from knowledge.briefing.outcomes.classes import SystemClass, criticality


def own_rows(
    classes: Sequence[SystemClass], topology: Topology, pages: Sequence[Page], words: Words
) -> Counter[int]:
    """Return how many systems can leave each class, by its number, without a further page."""
    arranger, counts = Arranger(topology, words), Counter[int]()
    rows_of: dict[int, list[Row]] = {}
    for page in pages:
        for row in page.contents:
            if row.bands and (number := topology.bands[row.bands[0]].class_number) is not None:
                rows_of.setdefault(number, []).append(row)
    for page in pages:
        rows, full = list(page.contents), set[int]()
        whole = [number for number, wanted in rows_of.items() if wanted[0] in rows]
        whole = [number for number in whole if set(rows_of[number]) <= set(rows)]
        for number in _turns(classes, whole):
            more = [replace(row, repeat=counts[number] + 1) for row in rows_of[number]]
            if number not in full and arranger.has_room(page, rows + more):
                rows += more
                counts[number] += 1
            else:
                full.add(number)
    return counts


def _turns(classes: Sequence[SystemClass], numbers: Sequence[int]) -> Iterator[int]:
    """Yield the number of a class for each system that could leave it. The last one need not."""
    candidates = [
        (criticality(part), number)
        for number in numbers
        if classes[number].is_divisible
        for part in classes[number].parts[:-1][:MAX_ROWS]
    ]
    return (number for _, number in sorted(candidates))
