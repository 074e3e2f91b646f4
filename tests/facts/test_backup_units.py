"""The keys of a backup are read in the units that people write, and never in the wrong one."""

import pytest

from documents.handover.questionnaire.values import to_design_file_spelling
from facts.answer_text import parse_answer_text
from facts.design_file import parse
from facts.question_bank import all_questions
from facts.scalars import ScalarProblem
from knowledge.text.explanation import problem_text
from screens.workloads.cells import parse_cell_as_answer

DAY = 86400
QUESTIONS = {question.id: question for question in all_questions()}


def from_workbook(question, text):
    return parse_answer_text(question, to_design_file_spelling(question, text))


@pytest.mark.slow
@pytest.mark.parametrize("read", [parse_answer_text, from_workbook])
@pytest.mark.parametrize(
    ("text", "days"),
    [
        *(("30 d", 30), ("2 weeks", 14), ("3 months", 90), ("six months", 180), ("1 year", 365)),
        *(
            ("7y", 2555),
            ("3か月", 90),
            ("３ヶ月間", 90),
            ("6カ月", 180),
            ("1年", 365),
            ("十年", 3650),
        ),
        *(("1年6か月", 545), ("半年", 180), ("1年半", 545), ("half a year", 180)),
        *(("12 months", 365), ("18 months", 545), ("24か月", 730), ("120 months", 3650)),
    ],
)
def test_requirement_and_retention_agree_on_months_and_years(read, text, days):
    assert read(QUESTIONS["restore.back_to"], text) == days * DAY
    assert read(QUESTIONS["backup.kept_days"], text) == days


@pytest.mark.parametrize("read", [parse_answer_text, from_workbook])
@pytest.mark.parametrize(
    ("key", "text", "value"),
    [
        ("backup.hours", "24 h", 24),
        ("backup.hours", "1日", 24),
        ("backup.kept_days", "30 years", 10950),
        ("backup.restore_mb_s", "200 MB/s", 200),
        ("backup.restore_mb_s", "約１,２００ＭＢ/秒", 1200),
        ("offsite.restore_mb_s", "1.5 GB/s", 1500),
        ("offsite.lead_hours", "2 days", 48),
        ("restore.back_to", "6 min", 360),
        ("restore.back_to", "1h30m", 5400),
        ("restore.loss", "6m", 360),
    ],
)
def test_a_key_takes_its_own_unit(read, key, text, value):
    assert read(QUESTIONS[key], text) == value


@pytest.mark.parametrize("read", [parse_answer_text, from_workbook])
@pytest.mark.parametrize(
    ("key", "text"),
    [
        *(("backup.restore_mb_s", text) for text in ("200 Mbps", "200 Mb/s", "1 Gb/s", "2 h")),
        *(("backup.hours", text) for text in ("15 min", "90 min", "0 h", "1 month", "2.000 h")),
        *(("backup.kept_days", text) for text in ("36 h", "any", "101 years", "6月")),
        ("restore.back_to", "11 years"),
        ("restore.outage", "1 month"),
    ],
)
def test_a_unit_that_does_not_fit_is_refused(read, key, text):
    with pytest.raises(ScalarProblem):
        read(QUESTIONS[key], text)


@pytest.mark.parametrize("key", ["restore.back_to", "backup.kept_days"])
@pytest.mark.parametrize("text", ["6M", "6m", "6 m", "６Ｍ", "1y6m", "about 6 M"])
def test_m_alone_is_ambiguous(key, text):
    with pytest.raises(ScalarProblem) as raised:
        from_workbook(QUESTIONS[key], text)
    assert (raised.value.code, raised.value.expected) == ("minutes-or-months", "6")


@pytest.mark.parametrize(
    ("language", "readings"), [("en", ("6 min", "6 months")), ("ja", ("6 分", "6 か月"))]
)
def test_the_notice_names_both_readings_and_each_is_read(language, readings):
    (problem,) = parse("""
schema: 1
sites: [{name: A, host_release: 2025}]
workloads: [{name: APP, site: A, product: other, restore: {back_to: 6M}}]
""").notices
    text = problem_text(problem, language)
    assert all(reading in text for reading in readings)
    values = [parse_cell_as_answer("restore.back_to", reading, language) for reading in readings]
    assert values == [360, 180 * DAY]
