"""Remarks beside a figure, and nesting, change no total."""

import json
import random

import pytest

from facts.inventory.cells.figures import NumberError, parse_processor_count
from facts.inventory.cells.scope_words import migration_scope_stated_by_cell
from facts.inventory.reading import read_text
from tests.support.inputs.inventory_totals import asked, totals

HEAD = "Name;vCPU;Memory (GB);Disk (GB)\n"
PROCESSORS = ("2.4GHz {}コア", "{} cores @ 2.1 GHz", "{}コア(3.0GHz)", "{}(予約1)")
MEMORY = ("{}(予約4)", "{} GB (reserved 2 GB)")
DISKS = ("{}GB(うちOS 60GB)", "{} (of which 60 OS)", "{} GB (incl. 60 GB system)")


def sizes(seed):
    pick = random.Random(seed).choice
    return [(f"vm{n}", pick((2, 4, 8)), pick((8, 64)), pick((100, 750))) for n in range(6)]


def assert_reads(text, rows):
    inventory = read_text(text)
    _, *columns = zip(*rows, strict=True)
    assert tuple(totals(inventory)) == (len(rows), *map(sum, columns))
    assert not asked(inventory)


@pytest.mark.parametrize("seed", range(6))
def test_a_clock_or_a_part_is_not_counted(seed):
    pick, rows = random.Random(seed).choice, sizes(seed)
    lines = (";".join(["{}", *map(pick, (PROCESSORS, MEMORY, DISKS))]).format(*r) for r in rows)
    assert_reads(HEAD + "\n".join(lines), rows)


@pytest.mark.parametrize("cell", ["2.4GHz", "2 2.4GHz 6コア", "4 (最大8)"])
def test_an_unclear_count_stays_unread(cell):
    with pytest.raises(NumberError):
        parse_processor_count(cell)


@pytest.mark.parametrize("devices", [list, lambda disks: dict(enumerate(disks, 2000))])
def test_nested_json(devices):
    rows = sizes(1)
    listed = [
        {
            "name": name,
            "cpu": {"count": processors, "cores_per_socket": 2, "hot_add_enabled": False},
            "memory": {"size_MiB": memory * 1024},
            "disks": devices({"label": "x", "capacity": gb * 2**30} for gb in (50, disk - 50)),
        }
        for name, processors, memory, disk in rows
    ]
    assert_reads(json.dumps(listed), rows)


def test_static_memory():
    text = f"name-label,VCPUs-max,memory-static-max,Disk GB\na,2,{8 * 2**30},100"
    assert_reads(text, [("a", 2, 8, 100)])


@pytest.mark.parametrize(
    ("cell", "scope"),
    [
        ("SaaS化(移行しない)", "out-of-scope"),
        ("Replace (not migrated)", "out-of-scope"),
        ("SaaS化(DB は移行しない)", ""),
        ("再構築(移行しない)", "in-scope"),
    ],
)
def test_a_remark_explains_only_an_unknown_plan(cell, scope):
    assert migration_scope_stated_by_cell("移行方針", cell, ticks_only=False) == scope
