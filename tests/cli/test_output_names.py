"""A file is never written in another format than its name says."""

from pathlib import Path

import pytest

from cli.commands import COMMANDS
from cli.invocation import UnusableInput
from cli.parsing import parse_command_line

TRUE_SUFFIXES = {
    "word": {".docx"},
    "slides": {".pptx"},
    **{verb: {".xlsx"} for verb in ("order", "parameters", "tests", "hearing")},
    **{verb: {".zip"} for verb in ("build", "decisions", "bundle")},
    **{verb: {".yaml", ".yml", ".txt"} for verb in ("import", "sign", "prices", "choose")},
    **{verb: {".json", ".txt"} for verb in ("assess", "json", "schema")},
    "sarif": {".sarif", ".json", ".txt"},
    "drawio": {".drawio", ".xml", ".txt"},
}
MARKDOWN = {".md", ".txt"}
FOREIGN = {".pdf", ".html", ".csv", ".xls", ".doc", ".ppt", ".png", ".svg", ".ps1", ".7z"}


def is_accepted(verb, name):
    operands = ["x" for operand in COMMANDS[verb].operands if operand.nargs is None]
    try:
        parse_command_line([verb, *operands, "-o", name], "en")
    except UnusableInput:
        return False
    return True


@pytest.mark.release
def test_every_command_accepts_only_its_own_and_unknown_suffixes():
    known = FOREIGN.union(MARKDOWN, *TRUE_SUFFIXES.values())
    for verb in COMMANDS:
        accepted = {each for each in (*known, ".v2", "") if is_accepted(verb, f"out{each}")}
        assert accepted == {*TRUE_SUFFIXES.get(verb, MARKDOWN), ".v2", ""}, verb


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ("report d.yaml -o r.PDF", ["-o r.md", "in Word"]),
        ("report d.yaml -o r.pdf.", ["-o r.md"]),
        ("report d.yaml -o r.docx", ["use: word."]),
        ("word d.yaml -o w.pdf", ["-o w.docx"]),
        ("order d.yaml -o o.csv", ["-o o.xlsx", "in Excel"]),
        ("drawio d.yaml -o d.png", ["-o d.drawio", "bundle"]),
        ("sign d.yaml --name v -o s.md", ["-o s.yaml"]),
        ("methods d.yaml -o m.json", ["add --json"]),
        ("methods d.yaml --json -o m.md", ["-o m.json"]),
    ],
)
def test_a_refusal_says_what_to_use_and_touches_no_file(run, line, advice):
    Path(line.split()[-1]).write_bytes(b"somebody's file")
    before = {path: path.read_bytes() for path in Path().iterdir()}
    status, output, errors = run(line)
    assert (status, output) == (2, "")
    assert [text for text in advice if text not in errors] == []
    assert {path: path.read_bytes() for path in Path().iterdir()} == before
    assert "ファイルを作成しませんでした" in run(f"{line} --lang ja")[2]


@pytest.mark.parametrize("command", COMMANDS.values(), ids=COMMANDS)
def test_a_missing_folder_is_told_before_any_input_is_read(run, command):
    operands = " ".join("absent" for operand in command.operands if operand.nargs != "?")
    status, _, errors = run(f"{command.name} {operands} -o nowhere/out{command.suffix}")
    assert status == 2
    assert "there is no folder nowhere" in errors
