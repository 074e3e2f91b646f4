"""The Python API has what the manual names, and gives what the command line gives."""

import copy
import datetime
import pickle
import re
import subprocess
import sys
from dataclasses import replace
from importlib import import_module

import pytest

import advise
from hyperv_ha_advisor import ROOT, DesignError, assess, choose, load, report, save
from knowledge.search.what_if.analysis import what_if_searches_of

DAY = "2026-12-25"
OPEN = """schema: 1
sites: [{name: Main, host_release: 2025}]
workloads: [{name: App, site: Main, product: other, memory: 8, tolerated: {outage: %s}}]
"""


def saved(folder, text):
    path = folder / "design.yaml"
    path.write_text(text, encoding="utf-8")
    return path


@pytest.mark.slow
@pytest.mark.parametrize(("rto", "status", "code"), [("1 h", "met", 0), ("10 s", "not-met", 1)])
def test_the_entry_and_the_verbs_agree(tmp_path, rto, status, code):
    path, output = saved(tmp_path, OPEN % rto), tmp_path / "output"
    result = assess(load(str(path)), datetime.date.fromisoformat(DAY))
    assert (result.status, result.exit_status) == (status, code)
    assert result.to_dict()["clusters"][0]["hosts"] >= 2
    for verb, text in (("assess", result.to_json("ja")), ("report", report(result, "ja"))):
        arguments = [verb, str(path), "--as-of", DAY, "--lang", "ja", "-o", str(output)]
        if verb == "report":
            arguments += ["--pictures", "mermaid"]
        assert advise.main(arguments) == code
        assert output.read_text(encoding="utf-8") == text


@pytest.mark.parametrize("date", ["22/12/2026", "banana", "2026-02-30", "20261222", "", 2026])
def test_what_is_no_date_is_refused(tmp_path, date):
    with pytest.raises(ValueError, match="YYYY-MM-DD"):
        assess(load(saved(tmp_path, OPEN % "1 h")), date)


def test_a_bad_file_variant_or_language_is_named(tmp_path):
    with pytest.raises(DesignError, match="soon"):
        load(saved(tmp_path, OPEN % "soon"))
    design = load(saved(tmp_path, OPEN % "1 h"))
    with pytest.raises(ValueError, match="no variant 9"):
        assess(design, DAY, variant=9)
    with pytest.raises(ValueError, match="'de'"):
        report(assess(design, DAY), "de")


@pytest.mark.slow
def test_a_result_can_be_copied_and_sent_to_another_process(tmp_path):
    result = assess(load(saved(tmp_path, OPEN % "10 s")), DAY)
    # Searches and documents leave more with the advice, which has to travel too.
    what_if_searches_of(result.advice)
    expected = report(result, appendices=True) + result.to_json()
    duplicate = copy.deepcopy(result)
    assert report(duplicate, appendices=True) + duplicate.to_json() == expected
    program = """
import pickle, sys
from hyperv_ha_advisor import report
result = pickle.load(sys.stdin.buffer)
sys.stdout.buffer.write((report(result, appendices=True) + result.to_json()).encode())
"""
    command = [sys.executable, "-c", program]
    output = subprocess.check_output(command, input=pickle.dumps(result), cwd=ROOT)
    assert output.decode() == expected


def choices_by_decision(result):
    listed = result.to_dict()["customer_decisions"]
    return {entry["id"]: entry["choice"] for entry in listed}


@pytest.mark.slow
def test_choose_takes_the_ids_of_another_variant():
    design = load(ROOT / "examples/sized-small-firm-2025.yaml")
    default, other = assess(design, DAY), assess(design, DAY, variant=3)
    listed = other.to_dict()["customer_decisions"]
    decision = next(entry for entry in listed if entry["id"] not in choices_by_decision(default))
    kept = next(choice["id"] for choice in decision["choices"] if choice["current"])
    with pytest.raises(ValueError, match="no decision"):
        choose(design, decision["id"], kept, as_of=DAY)
    with pytest.raises(ValueError, match="no variant 9"):
        choose(design, decision["id"], kept, as_of=DAY, variant=9)
    after = assess(choose(design, decision["id"], kept, as_of=DAY, variant=3), DAY)
    assert choices_by_decision(after)[decision["id"]] == kept
    assert after.assessment.order_items == other.assessment.order_items


@pytest.mark.slow
def test_choose_takes_the_ids_of_another_date(tmp_path):
    """Support for a guest with Windows Server 2022 ends in October 2031."""
    text = f"as_of: {DAY}\n" + (OPEN % "1 h").replace("memory: 8", "memory: 8, guest_system: 2022")
    design, later = load(saved(tmp_path, text)), datetime.date(2035, 6, 1)
    today = choices_by_decision(assess(design))
    missed = next(key for key in choices_by_decision(assess(design, later)) if key not in today)
    with pytest.raises(ValueError, match="no decision"):
        choose(design, missed, "accept")
    accepted = choose(design, missed, "accept", as_of=later)
    assert choices_by_decision(assess(accepted, later))[missed] == "accept"
    assert accepted.answers == design.answers


def test_every_module_and_function_that_the_manual_lists_is_there():
    manual = (ROOT / "docs/python-api.md").read_text(encoding="utf-8")
    section = manual.partition("## Public modules")[2].partition("\n## ")[0]
    modules = re.findall(r"`([\w.]+)`", "".join(re.findall(r"(?m)^- .*", section)))
    rows = re.findall(r"(?m)^\| (`[^|]*)\|", section)
    assert modules
    assert rows
    for module in modules:
        import_module(f"hyperv_ha_advisor.{module}")
    for row in rows:
        first, *others = re.findall(r"`([\w.]+)`", row)
        module, _, function = first.rpartition(".")
        for name in (function, *others):
            assert callable(getattr(import_module(f"hyperv_ha_advisor.{module}"), name))


def test_save_writes_what_load_reads_and_keeps_a_copy_of_another_file(tmp_path):
    text = "# agreed with 本社\n" + OPEN % "1 h"
    path = saved(tmp_path, text)
    design = load(path)
    assert save(design, str(tmp_path / "new.yaml")) is None
    assert save(design, path) == tmp_path / "design.yaml.bak"
    assert (tmp_path / "design.yaml.bak").read_text(encoding="utf-8") == text
    assert save(design, path) is None
    assert load(path) == load(tmp_path / "new.yaml") == design
    assert len([*tmp_path.iterdir()]) == 3


@pytest.mark.slow
def test_a_failed_save_leaves_the_old_file(tmp_path, monkeypatch):
    def full_disk(_):
        raise OSError("no space")

    path = saved(tmp_path, OPEN % "1 h")
    design = load(path)
    with pytest.raises(DesignError, match="Main"):
        save(replace(design, sites=design.sites * 2), path)
    monkeypatch.setattr("os.fsync", full_disk)
    with pytest.raises(OSError, match="no space"):
        save(design, path)
    assert [file.read_text(encoding="utf-8") for file in tmp_path.iterdir()] == [OPEN % "1 h"]
