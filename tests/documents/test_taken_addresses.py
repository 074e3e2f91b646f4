"""The build plan gives out no address that the parameter sheet has elsewhere."""

import random

import pytest

from documents.handover.parameters.addresses import addresses_in_text
from documents.handover.parameters.reading import read_parameter_sheet
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from tests.support.finished_designs import finished
from tests.support.inputs.edited_workbook import EditedWorkbook

DESIGN = """
schema: 1
sites:
  - {name: Main, host_release: 2025, shared_storage: {iscsi: yes}}
workloads:
  - {name: App, site: Main, product: other, processors: 4, memory: 16, disk_gb: 100}
"""
FILL = "to be filled in"


def advice():
    return finished(DESIGN, "2026-12-25", propose=True)


def workbook():
    book = EditedWorkbook(parameter_sheet_xlsx(advice(), "en"))
    row_with(book, "Subnet for management")[2] = "10.0.1.0/24"
    return book


def row_with(book, start):
    rows = (row for rows in book.sheets.values() for row in rows)
    return next(row for row in rows if any(str(c).lower().startswith(start.lower()) for c in row))


def enter(book, label, text):
    row = row_with(book, label)
    row[row.index(FILL)] = text


def read(book):
    result = read_parameter_sheet("p.xlsx", book.save(), "en", advice())
    kinds = ("address", "cluster-address", "gateway")
    found = {
        key[1:3]: value for row in result.rows for key, value in row.items() if key[1] in kinds
    }
    return found, result.problems


@pytest.mark.parametrize(
    ("text", "addresses"),
    [
        ("10.0.1.11/24, VLAN 10", ["10.0.1.11"]),
        ("１０．０．１．１１（VLAN 10）", ["10.0.1.11"]),
        ("管理用010.000.001.011。", ["10.0.1.11"]),
        ("A: 10.0.1.11, B: 10.0.1.12.", ["10.0.1.11", "10.0.1.12"]),
        ("10.0.1.11-13", ["10.0.1.11", "10.0.1.12", "10.0.1.13"]),
        ("10.0.1.11 ～ 10.0.1.12", ["10.0.1.11", "10.0.1.12"]),
        ("10.0.1.11-10.0.2.12", ["10.0.1.11", "10.0.2.12"]),
        ("10.0.1.11 - 20", ["10.0.1.11"]),
        ("FD00:0::B/64", ["fd00::b"]),
        ("10.0.1.256, 1.2.3.4.5, 12:30:00, 00:15:5d:01:02:03", []),
    ],
)
def test_addresses_are_found_in_free_text(text, addresses):
    assert addresses_in_text(text) == addresses


def test_a_host_does_not_get_the_address_of_the_storage_system():
    book = workbook()
    enter(book, "Management address", "10.0.1.11")
    found, problems = read(book)
    assert (found["address", "1"], found["address", "2"], problems) == (
        "10.0.1.12",
        "10.0.1.13",
        (),
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_no_address_from_any_cell_that_the_sheet_asks_for_is_proposed(seed):
    book, chance = workbook(), random.Random(seed)
    cells = [
        (row, column)
        for rows in book.sheets.values()
        for row in rows
        for column, text in enumerate(row)
        if text == FILL and column and not str(row[-1]).startswith("{")
    ]
    used = [f"10.0.1.{host}" for host in chance.sample(range(9, 15), 4)]
    for (row, column), address in zip(chance.sample(cells, 4), used, strict=True):
        row[column] = f"{address} (VLAN 10)"
    found, problems = read(book)
    given = [value for (kind, *_), value in found.items() if kind != "gateway"]
    assert (len({*given, *used}), problems) == (3 + 4, ())


@pytest.mark.slow
def test_a_typed_duplicate_is_reported_and_not_used():
    book = workbook()
    enter(book, "Management address", "10.0.1.50, VLAN 10, gateway 10.0.1.1")
    enter(book, "IP address of the cluster", "10.0.1.50")
    found, (problem,) = read(book)
    assert ("cluster-address",) not in found
    assert found["gateway", "1"] == "10.0.1.1"
    assert "10.0.1.50" in problem
    assert "already taken by Other devices!" in problem


@pytest.mark.slow
def test_a_device_is_not_guessed_to_be_the_gateway():
    book = workbook()
    enter(book, "Management address", "10.0.1.1")
    found, problems = read(book)
    assert ("gateway", "1") not in found
    assert problems


@pytest.mark.slow
def test_recording_an_address_as_built_does_not_displace_it():
    book = workbook()
    head, *rows = next(rows for rows in book.sheets.values() if "Gateway" in str(rows[1]).title())[
        1:
    ]
    row = next(row for row in rows if '"address", "1", "management"' in str(row[-1]))
    row[head.index("As built")] = "10.0.1.11"
    assert read(book)[0]["address", "1"] == "10.0.1.11"
