"""Each entry in a parameter sheet reaches the build plan, or its cell is named."""

import json
import random
import zipfile
from functools import cache

import pytest

from advise import main
from documents.handover.parameters.reading import read_parameter_sheet
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from facts.design_file import parse
from knowledge.reasoning.advisor import advise
from tests.support.inputs.edited_workbook import RELEASED, EditedWorkbook, Formula

FIRST, SECOND = ("Main", "host-name", "1"), ("Main", "host-name", "2")


@cache
def advice(old="", new=""):
    text = (RELEASED / "two.yaml").read_text(encoding="utf-8")
    return advise(parse(text.replace(old, new)).design, "2026-11-22")


def filled(content=None, sheet="Hosts"):
    """The workbook with two host names of Main, and the address of the first."""
    book = EditedWorkbook(content or parameter_sheet_xlsx(advice(), "en"))
    row = [row[0] for row in book.sheets[sheet]].index("Main") + 1
    book.put(sheet, f"C{row}", "alpha")
    book.put(sheet, f"C{row + 1}", "beta")
    return book, f"C{row}"


def read(book, judged=None):
    result = read_parameter_sheet("p.xlsx", book.save(), "en", judged or advice())
    return (result.value(FIRST), result.value(SECOND)), "\n".join(result.problems)


@pytest.mark.slow
@pytest.mark.parametrize("written_in", ["en", "ja"])
def test_an_unedited_sheet_draws_no_message(written_in):
    content = parameter_sheet_xlsx(advice(), written_in)
    assert read_parameter_sheet("p.xlsx", content, "en", advice()).problems == ()


@pytest.mark.parametrize(("written_in", "sheet"), [("en", "Hosts"), ("ja", "ホスト")])
def test_a_released_sheet_loads(written_in, sheet):
    book, _ = filled((RELEASED / f"parameters.{written_in}.xlsx").read_bytes(), sheet)
    values, problems = read(book)
    assert values == ("alpha", "beta")
    assert "!B" not in problems  # the labels of the hosts, which now differ from site to site


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_rearranging_and_renaming_change_nothing(seed):
    book, _ = filled()
    book.put("Hosts", "C2", "Computer name (NetBIOS)")
    book.sheets["Hosts"][2:] = book.sheets["Hosts"][:1:-1]
    book.rearrange(random.Random(seed))
    assert read(book) == (("alpha", "beta"), "")


def test_cells_under_a_renamed_heading_of_a_released_sheet_are_named():
    book, address = filled((RELEASED / "parameters.en.xlsx").read_bytes())
    book.put("Hosts", "C2", "Computer name (NetBIOS)")
    assert f"Hosts!{address}" in read(book)[1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "values", "reason"),
    [
        (("Main", "Tokyo"), (None, None), "has no site “Main”"),
        (("host_count: 3", "host_count: 1"), ("alpha", None), "has no such value"),
    ],
)
def test_values_that_the_design_no_longer_needs_are_named(change, values, reason):
    used, messages = read(filled()[0], advice(*change))
    assert used == values
    assert any("Hosts!C" in line and reason in line for line in messages.splitlines())


@pytest.mark.slow
@pytest.mark.parametrize("address", ["D3", "H4", "I3", "C30", "R3"])
def test_entries_that_the_plan_does_not_read_are_named(address):
    book, _ = filled()
    book.put("Hosts", address, "by hand")
    values, messages = read(book)
    assert values == ("alpha", "beta")
    assert f"Hosts!{address}: not used" in messages


def test_a_sheet_without_its_keys_is_named():
    book, address = filled()
    book.sheets["Hosts"] = [row[:-1] for row in book.sheets["Hosts"]]
    assert f"Hosts!{address}" in read(book)[1]


@pytest.mark.slow
def test_a_bad_cell_does_not_stop_the_build_plan(tmp_path, capsys):
    book, address = filled()
    book.put("Hosts", address, Formula("#N/A"))
    sheet, plan = tmp_path / "p.xlsx", tmp_path / "plan.zip"
    sheet.write_bytes(book.save())
    main(["build", str(RELEASED / "two.yaml"), f"--parameters={sheet}", f"-o{plan}", "--lang=en"])
    assert f"Hosts!{address}: not used, because #N/A" in capsys.readouterr().err
    with zipfile.ZipFile(plan) as archive:
        sites = json.loads(archive.read("values.json"))["Sites"]
    names = {host["Name"] for site in sites for host in site["Hosts"]}
    assert names & {"#N/A", "beta"} == {"beta"}


@pytest.mark.slow
def test_the_bundle_takes_the_filled_sheet(tmp_path):
    sheet, target = tmp_path / "p.xlsx", tmp_path / "bundle.zip"
    sheet.write_bytes(filled()[0].save())
    main(["bundle", str(RELEASED / "two.yaml"), f"--parameters={sheet}", f"-o{target}"])
    with zipfile.ZipFile(target) as archive:
        (name,) = (name for name in archive.namelist() if name.endswith("values.json"))
        assert b'"alpha"' in archive.read(name)


def test_a_workbook_is_read_whole_after_the_sites_got_other_numbers():
    def judged(*names):
        hosts = "host_release: 2025, host_count: 2, wishes: {platform: host-cluster}"
        sites = ", ".join(f"{{name: {name}, {hosts}}}" for name in names)
        return advise(parse(f"schema: 1\nsites: [{sites}]").design, "2026-12-22")

    book, cell = filled(parameter_sheet_xlsx(judged("Depot", "Main"), "en"))
    book.put("Hosts", cell, "HV2-01")
    assert read(book, judged("Main", "Depot")) == (("HV2-01", "beta"), "")
