"""Processor time for the largest inputs, beside that of the library that reads the file alone.

The inventory has as many columns as one of RVTools. Each time is the least of three.
"""

from __future__ import annotations

import io
import random
import time
import timeit
from collections.abc import Callable, Iterator

import yaml
from python_calamine import CalamineWorkbook

from benchmarks import estates
from benchmarks.figures import Figure
from facts.design_file import parse, write
from facts.inventory.reading import read
from knowledge.calculations.packing import Machine, packed_room
from tests.support.workbooks import wide_inventory


def figures() -> Iterator[Figure]:
    """Reading a design and an inventory, and distributing machines."""
    text = write(estates.alike(300, 40))
    assert parse(text).design is not None, "a refusal is quick"
    took, peer = _seconds(lambda: parse(text)), _seconds(lambda: yaml.safe_load(text))
    yield Figure("reading a design of 300 workloads", took, " s")
    yield Figure("reading that design, of `yaml.safe_load`", took / peer, " times")
    book = wide_inventory(10_000)
    took, peer = _seconds(lambda: read([("a.xlsx", book)])), _seconds(lambda: _cells(book))
    yield Figure("reading an inventory of 10,000 machines", took, " s", 5)
    yield Figure("reading that inventory, of calamine alone", took / peer, " times")
    machines = [*map(Machine, random.Random(20).choices((4, 8, 16, 32, 64, 200), k=1000))]
    took = _seconds(lambda: packed_room(machines, 14))
    yield Figure("smallest hosts for 1,000 machines", took * 1000, " ms", 1000)


def _cells(book: bytes) -> object:
    return CalamineWorkbook.from_filelike(io.BytesIO(book)).get_sheet_by_index(0).to_python()


def _seconds(work: Callable[[], object]) -> float:
    return min(timeit.repeat(work, timer=time.process_time, repeat=3, number=1))
