"""No command destroys a file."""

import os
import re
from pathlib import Path

import pytest

from facts.design_file import load

DESIGN = Path("d.yaml")
BLOCK = "# 本番の設計\nschema: 1\nsites:\n- {name: A, host_release: 2025, host_count: 1} # 東京\n"
EARLIER = '{name: v0, date: 2026-01-01, advised: "a: b", design: "schema: 1"}'


@pytest.mark.slow
@pytest.mark.parametrize(
    "line",
    [
        "report other -o ./other",
        "hearing other -o other",
        "compare d.yaml other -o other",
        "import *.txt -o vms.txt",
    ],
)
def test_an_input_is_never_replaced(run, line):
    Path("other").write_bytes(DESIGN.read_bytes())
    Path("vms.csv").rename("vms.txt")
    before = {path: path.read_bytes() for path in Path().iterdir()}
    status, _, errors = run(line)
    assert status == 2
    assert "is an input" in errors
    assert {path: path.read_bytes() for path in Path().iterdir()} == before


@pytest.mark.slow
@pytest.mark.parametrize(
    "line",
    [
        "import vms.csv -o d.yaml",
        "schema -o d.json",
        "sign d.yaml --name v -o copy.txt",
        "hearing -o filled.xlsx",
        "parameters d.yaml -o filled.xlsx",
    ],
)
def test_what_people_edit_is_backed_up(run, line):
    target = line.split()[-1]
    Path(target).write_bytes(b"a week of work")
    status, _, errors = run(line)
    assert status in (0, 1)
    assert f"kept as {target}.bak" in errors
    assert Path(f"{target}.bak").read_bytes() == b"a week of work" != Path(target).read_bytes()


@pytest.mark.parametrize("line", ["sign d.yaml --name v", "import vms.csv -o d.yaml"])
def test_a_full_disk_leaves_the_design_intact(run, monkeypatch, line):
    def fail(_):
        raise OSError(28, "No space left on device")

    before = DESIGN.read_bytes()
    monkeypatch.setattr(os, "fsync", fail)
    status, _, errors = run(line)
    assert (status, DESIGN.read_bytes()) == (2, before)
    assert "No space left" in errors


@pytest.mark.slow
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp932"])
@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\r"])
def test_signing_keeps_encoding_line_ends_and_comments(run, encoding, line_end):
    before = BLOCK.replace("\n", line_end).encode(encoding)
    DESIGN.write_bytes(before)
    names = ["第1版", "Müller𠮷田"]
    for name in names:
        run(f"sign d.yaml --name {name}")
    assert DESIGN.read_bytes().startswith(before)
    text = DESIGN.read_bytes().decode(encoding)
    assert "第1版" in text
    assert set(re.findall("\r\n|\r|\n", text)) == {line_end}
    assert [signature.name for signature in load(DESIGN).design.signed] == names


@pytest.mark.slow
@pytest.mark.parametrize(
    ("head", "tail"),
    [
        (BLOCK.rstrip(), ""),
        (f"---\n{BLOCK}", "...\n# end\n"),
        ("  " + BLOCK.replace("\n", "\n  "), ""),
        (f"{BLOCK}signed:\n    - {EARLIER}\n", ""),
        (f"{BLOCK}signed:\n- {EARLIER}\n", "project: Added later # note\n"),
        (f"{BLOCK}signed: [", "] # none yet\n"),
        (f"{BLOCK}signed: [{EARLIER}", "]\n"),
        ('{"schema": 1, "sites": [{"name": "東京", "host_release": 2025}]', "}\n"),
    ],
    ids=range(8),
)
def test_signing_only_inserts_whatever_the_layout(run, head, tail):
    DESIGN.write_bytes((head + tail).encode())
    run("sign d.yaml --name v1")
    text = DESIGN.read_text(encoding="utf-8")
    assert text.startswith(head)
    assert text.endswith(tail)
    assert load(DESIGN).design.signed[-1].name == "v1"


@pytest.mark.parametrize("name", ["v0", "V0", "ｖ０"])
def test_a_name_is_signed_once_although_a_file_may_repeat_one(run, name):
    DESIGN.write_bytes(before := f"{BLOCK}signed: [{EARLIER}, {EARLIER}]\n".encode())
    assert [version.name for version in load(DESIGN).design.signed] == ["v0", "v0"]
    status, _, errors = run(f"sign d.yaml --name {name}")
    assert (status, DESIGN.read_bytes()) == (2, before)
    assert "“v0” was already signed on 1 January 2026" in errors
