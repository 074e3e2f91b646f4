"""A design that an earlier release signed is no draft, and ``compare`` tells of it in words."""

import random
import re
from dataclasses import replace
from functools import cache

import pytest

from documents.report import report
from documents.summaries.comparison import changes_since_signing_markdown
from facts.design_file import parse
from facts.sections.machines import DETAIL_COLUMNS, WORDS
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.blueprint.model import Event
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.search.proposals.variants import recommended
from knowledge.text.search.estate_changes import _vm_detail_text
from knowledge.text.search.signed_results import reassessed_rows, reordered_rows
from tests.support.inputs.earlier_values import STORED, TWELVE_MONTHS, stored

AS_OF = "2026-12-31"
CODES = re.compile(r"=|\d\.\.|\binf\b|Main-1|\bsa\b|\dgb|\dc\b|[a-z]_[a-z]")


@cache
def since(text):
    return changes_since_signing(recommended(parse(text).design, AS_OF), AS_OF)


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted(path.stem for path in STORED.glob("*-signed-*")))
def test_an_untouched_file_has_no_edit(name):
    changes = since(stored(name))
    assert not changes.answers
    assert "not yet approved" not in report(changes.present, "en")
    for language in ("en", "ja"):
        lines = changes_since_signing_markdown(changes, language).splitlines()
        assert [line for line in lines if line.startswith("|") and CODES.search(line)] == []


def test_no_witness_is_ordered_for_a_signed_group_on_linux():
    assessment = assessment_of(since(stored("linux-witness-signed-by-1.5")).present)
    assert assessment.status == "not-met"
    parts = assessment.blueprint.infrastructure
    assert not [part for part in parts if part.kind == "witness" and "DB" in part.workloads]


def test_twelve_months_are_still_met():
    changes = since(TWELVE_MONTHS)
    assert not changes.answers
    assert [key for key, *_ in changes.reassessed if "retention" in key] == []


def test_deleting_an_interval_of_zero_is_no_edit():
    text = stored("interval-zero-signed-by-1.5").replace("  second_copy: {interval: 0}\n", "")
    assert not since(text).answers


@pytest.mark.parametrize(
    ("measure", "result", "words"),
    [
        ("rto", "met required=120 achieved=10..60", ("2 min", "10 s", "1 min")),
        ("memory", "at-risk required=64 achieved=1800..1800", ("at risk", "64 GB", "1,800 GB")),
        ("retention", "met required=31104000", ("360 d",)),
        ("of-a-later-release", "not-met required=3", ("not met",)),
        ("rto", "met required=x achieved=nan..", ("met",)),
    ],
)
def test_a_signed_result_has_its_units(measure, result, words):
    entry = (f"host-loss/{measure}//Orders, Main-1", result, "")
    ((_, was, _),) = reassessed_rows(replace(since(TWELVE_MONTHS), reassessed=(entry,)), "en")
    assert all(word in was for word in words)


@pytest.mark.parametrize(
    ("code", "words"),
    [
        ("server//1x16c/256gb", ("1 × 16 cores", "256 GB")),
        ("server//24c/over-200gb", ("24 cores", "200 GB")),
        ("drive/flash/3840gb", ("3.84 TB",)),
        ("array-capacity/iscsi/", ("3 TB",)),
        ("windows-licence/standard/sa", ("Software Assurance",)),
        ("upgrade//host-installed-memory", ("Installed memory",)),
    ],
)
def test_a_signed_item_has_its_units(code, words):
    entry = (f"{code} Main", "3", "")
    ((_, was, _),) = reordered_rows(replace(since(TWELVE_MONTHS), reordered=(entry,)), "en")
    assert all(word in was for word in words)


@pytest.mark.parametrize("language", ["en", "ja"])
def test_no_signed_result_is_shown_as_its_code(language):
    source = random.Random(4)
    spans = ("", *(f" achieved={span}" for span in ("0..0", "0..inf", "5..90", "60..inf")))
    entries = tuple(
        (
            f"{event}/{measure}//Orders, Main-1",
            f"{source.choice([*Status])} required={source.randrange(9999)}{source.choice(spans)}",
            "",
        )
        for event in Event
        for measure in Measure
    )
    rows = [*reassessed_rows(replace(since(TWELVE_MONTHS), reassessed=entries), language)]
    assert len(rows) == len(entries)
    assert [row for row in rows if CODES.search(" ".join(row))] == []


@pytest.mark.parametrize("column", DETAIL_COLUMNS)
def test_each_detail_of_a_changed_vm_is_translated(column):
    for word in WORDS.get(column, ("",)):
        heading, _, value = _vm_detail_text(column, word, "ja").partition(": ")
        assert heading not in ("", "None", column)
        assert value != word
