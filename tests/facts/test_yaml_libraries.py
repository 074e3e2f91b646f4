"""A design file keeps its meaning when a YAML library loads and saves it."""

import re

import pytest
import yaml

from facts.design import Design, Entity
from facts.design_file import parse, write
from facts.sections.chosen_answers import ChosenAnswer
from facts.sections.covered_rows import CoveredRow
from facts.sections.decision_log import DecisionOutcome, LogEntry, RowSubject
from facts.sections.log_words import OfferedOption, RowWords
from facts.sections.own_words import CustomerInput, OwnFinding, Reply
from facts.sections.signatures import Signature
from tests.support.paths import ROOT

FOLDERS = [ROOT / "examples", *sorted((ROOT / "tests/released").glob("[0-9]*"))]


def saved_by_pyyaml(text):
    """Return each result of ``safe_dump(safe_load(text))``, by way of libyaml for speed."""
    data = yaml.load(text, yaml.CSafeLoader)
    return {
        yaml.dump(data, Dumper=yaml.CSafeDumper, sort_keys=is_sorted, allow_unicode=is_unicode)
        for is_sorted in (True, False)
        for is_unicode in (True, False)
    }


@pytest.mark.slow
@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_every_stored_design_is_the_same_after_pyyaml_has_saved_it(folder):
    for path in folder.rglob("*.yaml"):
        loaded = parse(path.read_bytes())
        assert loaded.design
        assert not loaded.notices, path.name
        for text in saved_by_pyyaml(path.read_bytes()):
            assert parse(text) == loaded, path.name


def design_that_says(text):
    """Return a design with a text wherever the user, or a checksum, decides what is written."""
    words = RowWords(text, options=(OfferedOption(text, text, is_listed=False),))
    entry = LogEntry(
        1,
        "missed-00000000",
        RowSubject("memory", (text,), (text,)),
        DecisionOutcome.AGREED,
        text,
        offered={"cure": text},
        words={"en": words, "ja": words},
    )
    reply = Reply(
        "accepted",
        remark=text,
        choice=text,
        changes=(
            ChosenAnswer("workload", (text,), "site", text),
            ChosenAnswer("site", (text,), "offsite.backup", "yes", "no"),
        ),
        covers=(CoveredRow(workload=text, lost_sites=(text,), is_open=True),),
        is_done=True,
    )
    findings = (OwnFinding("010", text, text),)
    return Design(
        {"project": text},
        sites=(Entity(text, {"host_release": "2025", "standing": "no"}),),
        workloads=(Entity(text, {"site": text, "product": "other"}),),
        signed=(Signature(text, "2027-01-10", (("a", "yes"),), "schema: 2\n", signer=text),),
        own_words=CustomerInput(text, {entry.id: reply}, log=(entry,), findings=findings),
    )


@pytest.mark.parametrize(
    "text",
    [
        *("no", "NO", "yes", "off", "On", "true", "null", "~", "=", "<<", "1.10", "1.0", "2"),
        *("01234567", "0b101010", "0x1F", "1_000", "+1", "12:30", ".5", ".inf", "1.0e+3"),
        *("2027-01-10", "2027-02-30", "2027-01-10T09:00:00Z", "東京"),
    ],
)
def test_a_text_that_looks_like_another_type_stays_that_text(text):
    design = design_that_says(text)
    saved = yaml.safe_dump(yaml.safe_load(write(design)))
    assert parse(saved).design == parse(write(design)).design == design


def test_an_empty_value_does_not_become_the_word_null():
    text = "schema: 2\nproject:\nbackground:\nlog:\n- {id: a, number: 1, remark: , done: }\n"
    assert "null" in (saved := yaml.safe_dump(yaml.safe_load(text)))
    assert parse(saved).design == parse(text).design is not None


def test_a_site_that_an_earlier_release_saved_as_null_keeps_its_name():
    text = "schema: 1\nsites: [{name: null, host_release: 2025}]\n"
    design = parse(text + "workloads: [{name: A, site: null, product: other}]").design
    assert design.sites[0].name == design.workloads[0].answers["site"] == "null"


EVERY_FLAG = """\
schema: 2
sites: [{name: A, host_release: 2025, standing: FLAG}]
workloads:
- name: B
  site: A
  product: other
  typical_size: FLAG
  machines: |
    name,processors,memory_gb,disk_gb,clustered
    VM,1,1,1,FLAG
log:
- number: 1
  id: missed-1
  outcome: agreed
  choice: cure
  answer: accepted
  finding: FLAG
  reconstructed: FLAG
  answer_only: FLAG
  done: FLAG
  covers: [{open: FLAG}]
  held: [{site: A, question: offsite.backup, value: VALUE, replaced: VALUE}]
  words:
    en: {heading: a, issue: [a], options: [{id: cure, listed: FLAG}]}
    ja: {heading: a, issue: [a]}
"""


@pytest.mark.parametrize(
    ("typed", "is_yes"),
    [(typed, True) for typed in ("yes", "true", "True", "YES", "ｙｅｓ")]
    + [(typed, False) for typed in ("no", "false", "FALSE", "No", "ｎｏ")],
)
def test_every_yes_or_no_is_read_alike(typed, is_yes):
    design = parse(re.sub("FLAG|VALUE", typed, EVERY_FLAG)).design
    (entry,), reply = design.own_words.log, design.own_words.replies["missed-1"]
    (workload,), (held,) = design.workloads, reply.held
    assert {
        design.sites[0].answers["standing"] == "yes",
        *(workload.typical_size, workload.machines[0].clustered != "no"),
        *(entry.is_finding, entry.is_reconstructed, entry.words["en"].options[0].is_listed),
        *(not reply.choice, reply.is_done, reply.covers[0].is_open),
    } == {is_yes}
    assert held.value == held.replaced == ("yes" if is_yes else "no")


def test_a_value_that_is_neither_yes_nor_no_is_refused_with_its_line():
    problems = parse(EVERY_FLAG.replace("FLAG", "maybe")).problems
    lines = [number for number, line in enumerate(EVERY_FLAG.split("\n"), 1) if "FLAG" in line]
    assert [problem.line for problem in problems] == lines
    assert all(each.found == "maybe" and "yes, no" in each.expected for each in problems)
