"""Inventories that are not what they seem: a problem with place and cure, and the rest is taken."""

import io
import zipfile

import pytest

from facts.inventory import reading, tables
from facts.inventory.readers import machine_rows
from facts.inventory.reading import read
from facts.problems import Problem
from facts.sections.machines import MAX_MACHINES
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.explanation import problem_text
from tests.support.inputs.workbooks import workbook

GOOD = "VM,CPU,Memory (GB)\nA,2,8\n"


def archive(files: dict[str, bytes]) -> bytes:
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as found:
        for name, inner in files.items():
            found.writestr(name, inner)
    return content.getvalue()


UNUSABLE = {
    "inventory-empty": b"\n",
    "inventory-broken": b"PK\x03\x04 no archive at all",
    "inventory-format": archive({"mimetype": b"application/vnd.oasis.opendocument.spreadsheet"}),
    "inventory-far-out": archive(
        {
            "xl/workbook.xml": b"<workbook/>",
            "xl/worksheets/sheet1.xml": b'<row r="1"><c r="XFD1048576" t="s"><v>0</v></c></row>',
        }
    ),
    "inventory-protected": b"\xd0\xcf\x11\xe0"
    + b"\0" * 600
    + "EncryptedPackage".encode("utf-16-le"),
    "inventory-no-table": bytes(range(256)),
    "inventory-too-many-files": archive({f"{number}.csv": b"" for number in range(101)}),
    "inventory-no-machines": archive({"readme.md": b"VM,CPU\nA,2\n"}),
}


@pytest.mark.parametrize("code", UNUSABLE)
def test_a_file_without_machines_is_told_by_its_cause(code: str) -> None:
    found = read([("list", UNUSABLE[code])])
    assert (found.machines, [one.code for one in found.problems]) == ((), [code])


def test_the_wrong_tab_is_named() -> None:
    rows = b"VM,Powerstate,Adapter\nA,poweredOn,Vmxnet3\n"
    book = workbook({"vNetwork": [["VM", "Powerstate"], ["A", "poweredOn"]]})
    for name, content in (("RVTools_tabvNetwork.csv", rows), ("a.xlsx", book)):
        (problem,) = read([(name, content)]).problems
        assert (problem.code, problem.found) == ("inventory-other-tab", "vNetwork")


def test_a_cell_that_is_no_number_costs_that_figure_only() -> None:
    lines = "".join(f"M{number},two,8\n" for number in range(10))
    found = read([("list.csv", (GOOD + lines).encode())])
    assert [one.processors for one in found.machines] == [2, *[None] * 10]
    assert {one.memory_gb for one in found.machines} == {8}
    told = [(one.code, one.line, one.column, one.expected, one.found) for one in found.problems]
    assert told == [
        *(("inventory-number", line, 2, "CPU", "two") for line in (3, 4, 5)),
        ("inventory-more", 1, 1, "CPU", "7"),
    ]


def test_a_quotation_without_an_end_costs_the_lines_behind_it() -> None:
    found = read([("list.csv", (GOOD + '"B,4,16\nC,1,2\n').encode())])
    assert [one.name for one in found.machines] == ["A"]
    assert [(one.code, one.line) for one in found.problems] == [("inventory-quotation", 3)]


def test_one_bad_file_does_not_spoil_the_others() -> None:
    files = archive({"a.csv": GOOD.encode(), "b.xlsx": b"PK\x03\x04", "c.csv": b""})
    found = read([("all.zip", files)])
    assert [one.name for one in found.machines] == ["A"]
    assert [(one.code, one.path) for one in found.problems] == [
        ("inventory-broken", "b.xlsx"),
        ("inventory-empty", "c.csv"),
    ]


@pytest.mark.parametrize(
    ("last_row", "is_refused"),
    [
        ("web09,2,8,no", True),
        ("web09,2,8,yes", False),
        ("Total,10,40,", False),
        ("WEB00,2,8,no", False),
    ],
)
def test_too_many_vms_are_refused_before_their_figures_are_read(
    monkeypatch: pytest.MonkeyPatch, last_row: str, is_refused: bool
) -> None:
    monkeypatch.setattr(machine_rows, "MAX_MACHINES", 5)
    if is_refused:
        monkeypatch.delattr(machine_rows.MachineRows, "read")
    lines = ["VM,CPU,Memory (GB),Template", *(f"web{one:02},2,8,no" for one in range(5)), last_row]
    problems = read([("a", "\n".join(lines).encode())]).problems
    assert ("inventory-too-many" in [one.code for one in problems]) is is_refused


@pytest.mark.slow
def test_limits_are_told_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    many = "VM,CPU,Memory (GB)\n" + "".join(f"M{one},2,8\n" for one in range(MAX_MACHINES + 1))
    assert [one.code for one in read([("a", many.encode())]).problems] == ["inventory-too-many"]
    monkeypatch.setattr(reading, "MAX_INPUT_BYTES", 1000)
    assert [one.code for one in read([("a", b" " * 1001)]).problems] == ["inventory-too-large"]
    monkeypatch.setattr(tables, "MAX_UNPACKED_BYTES", 1000)
    bomb = archive({"a.csv": b"0" * 1001})
    assert [one.code for one in read([("a", bomb)]).problems] == ["inventory-too-large"]


@pytest.mark.parametrize(
    ("name", "content", "code"),
    [
        ("a.zip", archive({"a.csv": (GOOD + "B,2,8\n" * 99).encode()}), "lines"),
        ("a.xlsx", workbook({"list": [["A", 2, 8]] * 99}), "lines"),
        ("a.json", b"[" + b'{"Name": "A"},' * 99 + b"{}]", "lines"),
        ("a.csv", (GOOD + "a," * 20_000).encode(), "columns"),
    ],
    ids=["archive", "workbook", "json", "wide"],
)
def test_a_table_beyond_a_limit_is_not_read(monkeypatch, name, content, code) -> None:
    monkeypatch.setattr(tables, "MAX_LINES", 50)
    found = read([(name, content)])
    assert (found.machines, [one.code for one in found.problems]) == (
        (),
        [f"inventory-too-many-{code}"],
    )


def test_names_stay_text_and_fit_into_a_design() -> None:
    names = ["=cmd|' /C calc'!A0", "<script>", "a\u202eb", "x" * 200, "\x07bell"]
    found = read(
        [
            (
                "a.xlsx",
                workbook({"list": [["VM", "CPU", "RAM (GB)"], *([n, 2, 8] for n in names[:4])]}),
            )
        ]
    )
    assert [one.name for one in found.machines] == [names[0], "<script>", "a[U+202E]b", "x" * 100]


def test_every_problem_is_worded() -> None:
    codes = [*UNUSABLE, "inventory-number", "inventory-more", "inventory-unit", "inventory-columns"]
    codes += ["inventory-sign", "inventory-quotation", "inventory-too-many", "inventory-too-large"]
    for code in codes:
        texts = {problem_text(Problem(code, 1, 1, "CPU", "two"), one) for one in LANGUAGES}
        assert len(texts) == len(LANGUAGES)
