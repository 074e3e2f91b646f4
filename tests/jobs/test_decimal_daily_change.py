"""The data changed per day may have decimals, from the entry to the printed figure."""

import jsonschema
import pytest
import yaml

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.values import read_cell
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.report import in_one
from documents.schemas.design_schema import design_schema
from facts.answer_text import parse_answer_text
from facts.design_file import parse, write
from facts.planned.scales import is_at_least
from facts.question_bank import by_id
from facts.scalars import ScalarProblem
from hyperv_ha_advisor import assess
from knowledge.estate.capacity.backup_store import daily_change_mb
from tests.support.screens.screen_driver import answer, design_of, key, opened

PERCENT = by_id("site")["daily_change_percent"]
GB = by_id("workload")["second_copy.changed_gb"]
DESIGN = """schema: 2
sites:
- {name: A, host_release: 2025, growth_percent: 0, daily_change_percent: %s}
- {name: B, role: dr, host_release: 2025}
workloads:
- {name: App, site: A, product: other, memory: 8, processors: 2, disk_gb: 4000,
   survive: {site: "yes"}, disaster: {loss: 1 h, outage: 4 h}, second_copy: {changed_gb: %s}}
"""


def design_with(percent, gb="not-stated"):
    loaded = parse(DESIGN % (percent, gb))
    assert not loaded.problems
    return loaded.design


@pytest.mark.parametrize(
    ("question", "text", "value"),
    [
        *((PERCENT, text, 2.5) for text in ("2.5", "2,5", "2.50 %", "２．５％")),
        (PERCENT, "0.25", 0.25),
        (PERCENT, "3", 3),
        (PERCENT, "3.0", 3),
        (GB, "2.5 GB", 2.5),
        (GB, "1.5 TB", 1536),
        (GB, "2,500", 2500),
    ],
)
def test_a_decimal_is_read_and_a_whole_number_stays_whole(question, text, value):
    for read in (parse_answer_text(question, text), read_cell(question, text).value):
        assert (read, type(read)) == (value, type(value))


@pytest.mark.parametrize("text", ["0.0", "0.05", "100.5", "2.500", "2.5 GB", "-2.5", "nan", "1e1"])
def test_what_is_no_percentage_is_refused_with_the_range(text):
    with pytest.raises(ScalarProblem) as refused:
        parse_answer_text(PERCENT, text)
    assert (refused.value.code, refused.value.expected) == ("decimal", "0.1 - 100, not-stated")


def test_other_counts_stay_whole():
    with pytest.raises(ScalarProblem):
        parse_answer_text(by_id("site")["host_count"], "2.5")


@pytest.mark.slow
def test_the_file_and_its_schema_keep_the_decimal():
    design = design_with(2.5, 0.5)
    assert "daily_change_percent: 2.5\n" in write(design)
    assert "daily_change_percent: 3\n" in write(design_with(3.0))
    assert parse(write(design)).design == design
    jsonschema.validate(yaml.safe_load(DESIGN % (2.5, 0.5)), design_schema())


def test_a_planned_decimal_is_compared_as_a_number():
    assert is_at_least("daily_change_percent", 2.5, 2) != is_at_least(
        "daily_change_percent", 2, 2.5
    )


@pytest.mark.slow
def test_the_workbook_keeps_the_decimal():
    read = read_questionnaire("q.xlsx", questionnaire_workbook("en", design_with(2.5, 0.5)), "en")
    assert read.problems == ()
    assert read.design.sites[0].answers[PERCENT.id] == 2.5
    assert read.design.workloads[0].answers[GB.id] == 0.5


@pytest.mark.slow
def test_the_decimal_is_calculated_with_and_printed():
    by_percent, by_gb = assess(design_with(2.5)), assess(design_with(10, 100))  # 2.5 % of 4000 GB
    needs = [
        (
            [line.line_needed for line in result.assessment.lines],
            daily_change_mb(blueprint := result.assessment.blueprint, blueprint.workloads["App"]),
        )
        for result in (by_percent, by_gb)
    ]
    assert needs[0] == (needs[1][0], pytest.approx(needs[1][1]))
    assert needs[0][0][0] > 0
    assert "2.5 %" in in_one(by_percent.advice, "en")
    assert "| 2.5 |" in in_one(assess(design_with(10, 2.5)).advice, "en")


@pytest.mark.slow
def test_a_decimal_can_be_typed():
    at = opened("en", design_with(3), "locations", answers=False)
    field = key("en", PERCENT.id, "site", "A", "main")
    answer(at, field, "2.5")
    assert design_of(at).sites[0].answers[PERCENT.id] == 2.5
    assert at.text_input(key=field).value == "2.5"
