"""What a release has read stays readable, and a signed file keeps the meaning that was signed."""

import random
from dataclasses import replace

import pytest

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.values import read_cell
from facts.answer_text import parse_answer_text
from facts.design_file import parse, write
from facts.migration.values import read_stored_answer
from facts.question_bank import NO_LIMIT
from facts.scalars import ScalarProblem
from facts.versions.signed_versions import design_stored_in_signature
from knowledge.text.explanation import problem_text
from tests.support.inputs.earlier_values import QUESTIONS, TWELVE_MONTHS, stored
from tests.support.inputs.edited_workbook import EditedWorkbook
from tests.support.paths import ROOT

DAY = 86400


def days_back(design):
    return design.workloads[0].answers["restore.back_to"] // DAY


@pytest.mark.parametrize("read", [read_stored_answer, read_cell])
@pytest.mark.parametrize(
    ("key", "text", "value"),
    [
        *(("second_copy.interval", zero, NO_LIMIT) for zero in ("0", "0 s", "0 秒", "ゼロ")),
        ("restore.back_to", "30m", 30 * 60),
        ("restore.back_to", "121 months", 121 * 30 * DAY),
        ("backup.kept_days", "1210か月", 1210 * 30),
        ("backup.hours", "10.000 h", 10),
        ("backup.kept_days", "120.000 months", 120 * 30),
        ("offsite.restore_mb_s", "200.000 MB/s", 200),
        ("s2d.drive_gb", "960 GiB", 960),
        ("s2d.drive_gb", "2 TiB", 2048),
    ],
)
def test_only_a_new_entry_is_refused(read, key, text, value):
    reading = read(QUESTIONS[key], text)
    assert reading.value == value
    notice = replace(reading.notice, found=text)
    assert all(text in problem_text(notice, language) for language in ("en", "ja"))
    assert parse_answer_text(QUESTIONS[key], notice.expected) == value
    with pytest.raises(ScalarProblem):
        parse_answer_text(QUESTIONS[key], text)


@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_questionnaire_names_the_cell_with_its_reading_or_its_fault(language):
    book = EditedWorkbook((ROOT / "tests/released/1.5/hearing.en.xlsx").read_bytes())
    _, drive = book.answer("s2d.drive_gb", "960 GiB")
    _, memory = book.answer("memory", "2.000 GB")
    result = read_questionnaire("hearing.xlsx", book.save(), language)
    assert result.design.sites[0].answers["s2d.drive_gb"] == 960
    notice, fault = result.problems
    assert all(text in notice for text in (drive, "960 GB"))
    assert all(text in fault for text in (memory, "2000 GB"))


def test_a_questionnaire_may_count_its_backups():
    value, notice = read_cell(QUESTIONS["backup.kept_days"], "30 個")
    assert (value, notice.expected) == (30, "30 d")


@pytest.mark.parametrize("read", [read_stored_answer, read_cell])
@pytest.mark.parametrize(
    ("key", "text"),
    [
        *(("memory", "10.000 GB"), ("backup.hours", "2.000 h"), ("backup.kept_days", "6M")),
        *(("restore.back_to", "122 months"), ("restore.back_to", "1y6m"), ("s2d.drive_gb", "9 h")),
    ],
)
def test_what_no_release_read_stays_refused(read, key, text):
    with pytest.raises(ScalarProblem):
        read(QUESTIONS[key], text)


def test_an_interval_of_zero_opens_with_its_signature_and_a_notice():
    loaded = parse(stored("interval-zero-signed-by-1.5"))
    assert [(notice.path, notice.line) for notice in loaded.notices] == [
        ("second_copy.interval", 26)
    ]
    for design in (loaded.design, design_stored_in_signature(loaded.design.signed[0])):
        assert design.workload("Orders").answers["second_copy.interval"] == NO_LIMIT
    saved = parse(write(loaded.design))
    assert (saved.design, saved.notices) == (loaded.design, ())


@pytest.mark.slow
def test_months_mean_what_was_signed_also_after_renaming_and_saving():
    for months in (12, *random.Random(1).sample(range(13, 121), 5)):
        today = months // 12 * 365 + months % 12 * 30
        typed = TWELVE_MONTHS.replace("12 months", f"{months} months").replace("Orders", "Sales", 1)
        assert days_back(parse(typed.partition("signed:")[0]).design) == today
        for signed, read in ((months * 30, months * 30), (today, today), (7, today)):
            loaded = parse(typed.replace("360 d", f"{signed} d"))
            assert days_back(loaded.design) == days_back(parse(write(loaded.design)).design) == read
            named = [(notice.expected, notice.nearest) for notice in loaded.notices]
            assert named == ([] if read == today else [(f"{read} d", f"{today} d")])


def test_half_a_year_keeps_its_signed_183_days():
    text = TWELVE_MONTHS.replace("12 months", "半年").replace("360 d", "183 d")
    assert days_back(parse(text).design) == 183


@pytest.mark.parametrize("edit", ["365 d", "1 year"])
def test_a_real_edit_is_not_taken_for_the_signed_value(edit):
    assert days_back(parse(TWELVE_MONTHS.replace("12 months", edit)).design) == 365


def test_a_damaged_signature_does_not_keep_the_file_from_opening():
    assert days_back(parse(TWELVE_MONTHS.replace("    schema: 1", "    [")).design) == 365


@pytest.mark.parametrize(
    ("name", "mbps"), [("megabytes-per-second", 800), ("megabytes-signed-by-1.6", 100)]
)
def test_bytes_on_a_line_get_a_notice_with_both_readings(name, mbps):
    loaded = parse(stored(name))
    assert loaded.design.links[0].answers["replica_mbps"] == mbps
    (notice,) = loaded.notices
    for language in ("en", "ja"):
        assert all(rate in problem_text(notice, language) for rate in ("800 Mbps", "100 Mbps"))
