"""Help, version, options, wildcards, progress and exit statuses."""

import io
import os
import subprocess
import sys
import threading
from pathlib import Path

import pytest

from advise import main
from cli import output, progress
from cli.commands import COMMANDS
from cli.overview import COMMANDS_BY_GROUP, overview_text
from facts.design_file import load, parse, write
from facts.visible_text import text_width_in_columns
from hyperv_ha_advisor import __version__
from knowledge.search.proposals.variants import taken, variants

ROOT = Path(__file__).parents[2]
DESIGN = Path("d.yaml")
DATE = "2026-12-01"


@pytest.mark.parametrize("spoken", ["en", "ja"])
def test_each_verb_has_its_own_help(run, spoken):
    overview = run(f"--help --lang {spoken}")[1]
    for verb in COMMANDS:
        status, text, _ = run(f"{verb} --help --lang {spoken}")
        assert status == 0
        assert f"  {verb}" in overview
        assert ("--name " in text) == (verb == "sign")
        assert ("--template" in text) == (verb == "word")


def test_every_command_is_in_one_group_of_the_help():
    assert sorted(name for names in COMMANDS_BY_GROUP.values() for name in names) == sorted(
        COMMANDS
    )


@pytest.mark.parametrize(("spoken", "heading"), [("en", "Main commands:"), ("ja", "主なコマンド:")])
def test_the_help_shows_examples_and_then_report_first(spoken, heading):
    text = overview_text("advise.py", spoken)
    examples, commands = text.split(f"\n{heading}\n")
    assert commands.startswith("  report  ")
    files = [word for word in examples.split() if word.startswith("examples/")]
    assert len(files) == 2
    assert all((ROOT / file).is_file() for file in files)
    assert max(map(text_width_in_columns, text.splitlines())) <= 80


def test_version(run):
    assert run("--version") == (0, f"hyperv-ha-advisor {__version__}\n", "")


def test_without_a_verb_the_verbs_are_listed(run):
    status, _, errors = run("")
    assert status == 2
    assert "examples" in errors
    assert "reference-design-2022.yaml" in run("examples")[1]


@pytest.mark.slow
@pytest.mark.parametrize("line", ["--variant 2 json d.yaml", "json --v=2 -- d.yaml"])
def test_options_may_stand_anywhere_and_be_abbreviated(run, line):
    assert run(line) == run("json d.yaml --variant 2") != run("json d.yaml")


def second_variant():
    return taken(variants(load(DESIGN).design, DATE)[1].design)


@pytest.mark.slow
@pytest.mark.parametrize("verb", ["report", "json", "ask --all"])
def test_release_equals_the_same_change_in_the_file(run, verb):
    Path("changed.yaml").write_bytes(DESIGN.read_bytes().replace(b"2025", b"2022"))
    result = run(f"{verb} d.yaml --release 2022")
    assert result == run(f"{verb} changed.yaml") != run(f"{verb} d.yaml")


@pytest.mark.slow
@pytest.mark.parametrize("verb", ["drawio", "ask --all"])
def test_variant_equals_taking_it_in_the_file(run, verb):
    Path("changed.yaml").write_bytes(write(second_variant()).encode())
    result = run(f"{verb} d.yaml --variant 2")
    assert result == run(f"{verb} changed.yaml") != run(f"{verb} d.yaml")


@pytest.mark.slow
def test_the_report_on_a_variant_orders_its_storage(run):
    report = run("report d.yaml --variant 2")[1]
    assert "storage system" in report
    assert "Capacity drive" not in report


@pytest.mark.slow
def test_the_variant_asked_for_is_signed_and_later_compared(run):
    run(f"sign d.yaml --name v --variant 2 --date {DATE}")
    assert parse(load(DESIGN).design.signed[0].design).design.sites == second_variant().sites
    assert "Nothing has changed" in run(f"compare d.yaml --as-of {DATE}")[1]
    assert "You have chosen architecture 2" in run(f"propose d.yaml --as-of {DATE}")[1]
    DESIGN.write_bytes(DESIGN.read_bytes() + b"house_rules: {combined_clustering: allow}\n")
    assert "You have chosen architecture 2" in run(f"propose d.yaml --as-of {DATE}")[1]
    DESIGN.write_bytes(DESIGN.read_bytes() + b"released: 1\n")
    assert "--variant 2 selects it" in run(f"json d.yaml --as-of {DATE}")[2]


def test_the_release_asked_for_is_signed(run):
    assert "settings in the file are unchanged" in run("sign d.yaml --name v --release 2022")[2]
    assert "host_release: 2022" in load(DESIGN).design.signed[0].design


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "option"),
    [
        ("json d.yaml", "--date 2030-01-01"),
        ("json d.yaml", "--release 2025"),
        ("json d.yaml", "--appendices"),
        ("propose d.yaml", "--variant 2"),
        ("sign d.yaml --name v", "--as-of 2030-01-01"),
        ("schema", "--template x.docx"),
        ("schema", "d.yaml"),
        ("ask --all", "--release 2025"),
    ],
)
def test_an_option_without_effect_draws_a_warning(run, line, option):
    design = Path("d.yaml").read_bytes()
    *result, errors = run(f"{line} {option}")
    Path("d.yaml").write_bytes(design)  # a name can be signed only once
    assert tuple(result) == run(line)[:2]
    assert errors.startswith(f"Warning: {option.split()[0]} ")


def test_check_reads_the_catalogue(run):
    Path("models.yaml").write_bytes(b"[{name: R1}]")
    status, _, errors = run("check d.yaml --catalogue models.yaml")
    assert status == 2
    assert "models.yaml" in errors


@pytest.mark.slow
def test_wildcards_are_expanded(run):
    Path("[dc]").mkdir()
    for name in ("WEB1", "WEB2", "~$WEB3"):
        Path("[dc]", f"{name}.csv").write_bytes(f"Name,CPUs,Memory GB\n{name},2,8\n".encode())
    design = parse(run(f"import [dc]{os.sep}*.csv vm?.csv")[1]).design
    names = {machine.name for workload in design.workloads for machine in workload.machines}
    assert names == {"APP1", "WEB1", "WEB2"}
    status, _, errors = run("import *.xlsx")
    assert status == 2
    assert "*.xlsx" in errors


def test_an_internal_error_has_its_own_status(run, monkeypatch):
    monkeypatch.setattr("documents.schemas.design_schema.design_schema_json", lambda: 1 / 0)
    status, _, errors = run("schema")
    assert status == 3
    assert errors.startswith("Internal error (ZeroDivisionError")
    monkeypatch.setenv("ADVISOR_DEBUG", "1")
    assert "Traceback" in run("schema")[2]


@pytest.mark.slow
def test_long_work_reports_progress_on_standard_error(monkeypatch, capsys):
    reported = threading.Event()

    class Errors(io.StringIO):
        def write(self, text):
            reported.set()
            return super().write(text)

    monkeypatch.setattr(sys, "stderr", Errors())
    monkeypatch.setattr(progress, "QUIET_SECONDS", 0)
    monkeypatch.setattr(
        "documents.schemas.design_schema.design_schema_json", lambda: str(reported.wait(60))
    )
    main(["schema", "--lang", "en"], show_progress=True)
    assert sys.stderr.getvalue().startswith("schema: reading the input (")
    assert capsys.readouterr().out == "True"


@pytest.mark.parametrize(
    ("code_page", "options", "warned"),
    [(932, "--lang ja", True), (65001, "--lang ja", False), (932, "--lang ja -o out.md", False)],
)
def test_a_pipe_that_would_garble_draws_a_warning(run, monkeypatch, code_page, options, warned):
    monkeypatch.setattr(output, "windows_code_page_if_piped", lambda: code_page)
    assert ("PowerShell" in run(f"check d.yaml {options}")[2]) == warned


@pytest.mark.slow
def test_a_reader_that_stops_early_is_no_error():
    command = [sys.executable, str(ROOT / "advise.py"), "examples", "--no-progress"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        process.stdout.close()
        assert (process.stderr.read(), process.wait()) == (b"", 0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "hint"),
    [
        ("prices d.yaml", "also needs an order list"),
        ("report vms.csv", "import FILE"),
        ("import vms.csv q.xlsx", "Import it alone"),
    ],
)
def test_a_file_that_is_missing_or_of_another_kind_gets_a_hint(run, line, hint):
    run("hearing -o q.xlsx")
    status, output, errors = run(line)
    assert (status, output) == (2, "")
    assert hint in errors
