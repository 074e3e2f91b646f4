"""A year that was only estimated is never shown as the edition of a source."""

import re

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.guidance import sources
from knowledge.reasoning.advisor import advise

DESIGN = """
schema: 1
sites: [{name: S, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}}]
workloads: [{name: Voice, site: S, product: skype-for-business, deployment: pool}]
"""


def test_a_source_whose_note_admits_a_guess_has_no_date():
    guess = re.compile("estimate|the year (is|follows)|bears no date", re.IGNORECASE)
    guessed = [source for source in sources().values() if guess.search(source.note)]
    assert guessed
    assert [source.id for source in guessed if source.date] == []


@pytest.mark.slow
@pytest.mark.parametrize(("language", "undated"), [("en", "undated"), ("ja", "日付不明")])
def test_the_report_calls_it_undated(language, undated):
    lines = report(advise(parse(DESIGN).design, "2026-12-28"), language).splitlines()
    listed = [line for line in lines if re.match(r"\d+\. \[.*\]\(<?http", line)]
    without_date = [line for line in listed if not re.search(r"\d{4}-\d\d(-\d\d)?\)?$", line)]
    assert 0 < len(without_date) < len(listed)
    assert all(undated in line for line in without_date)
