"""A row quotes the figures of today and of each system, and buys for the load that remains."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess
from knowledge.customer_decisions.log.as_found import needless_fixes
from knowledge.customer_decisions.log.replies import open_decisions
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.text.plan.decision_rows import row_head
from knowledge.text.plan.rows import finding_rows
from knowledge.text.sentences import split_into_sentences
from tests.support.jobs.meeting import Meeting

TWO_RETENTIONS = """
schema: 2
as_of: 2027-01-08
sites:
- {name: Main, standing: yes, host_release: 2025, host_count: 2, host_cores: 16,
   host_installed_memory: 256, volume_gb: 9000, shared_storage: {fc-san: yes},
   backup: {hours: 24, kept_days: 14, restore_mb_s: 300}}
workloads:
- {name: Accounts, site: Main, product: other, processors: 2, memory: 8, disk_gb: 100,
   restore: {back_to: 30 d}}
- {name: Drawings, site: Main, product: other, processors: 2, memory: 8, disk_gb: 100,
   restore: {back_to: 90 d}}
"""
WAREHOUSE = """
schema: 2
as_of: 2027-01-08
sites:
- {name: Leeds, host_release: 2025, host_count: 2, growth_percent: 20, %s}
workloads:
- {name: Stock, site: Leeds, product: sql-server, sql_edition: standard, processors: 8,
   memory: 64, disk_gb: 800, tolerated: {rto: 5 min, rpo: 0}}
- {name: Picking, site: Leeds, product: other, processors: 4, memory: 16, disk_gb: 150,
   tolerated: {rto: 5 min, rpo: 0}, depends_on: [Stock]}
%s
"""
MORE_SYSTEMS = """\
- {name: Mail, site: Leeds, product: exchange, deployment: dag, instances: 2, processors: 8,
   memory: 72, disk_gb: 500, tolerated: {rto: 30 min}}
- {name: Labels, site: Leeds, product: other, processors: 2, memory: 16, disk_gb: 80,
   tolerated: {rto: 30 min}}"""


@pytest.mark.slow
def test_each_system_is_told_with_the_retention_that_it_needs():
    advice = assess(parse(TWO_RETENTIONS).design).advice
    (row,) = (row for row in finding_rows(advice, "en") if "Drawings" in row.problem)
    longer, shorter = (cause.text for cause in row.causes)
    assert ("Drawings" in longer, "Accounts" in longer, "90 d" in longer) == (True, False, True)
    assert ("Accounts" in shorter, "30 d" in shorter) == (True, True)
    assert "90 d" in row_head(advice, row.numbered, "en").miss


@pytest.mark.slow
def test_memory_is_quoted_as_of_today_and_bought_for_the_load_that_remains():
    design = parse(WAREHOUSE % ("host_installed_memory: 128", MORE_SYSTEMS)).design
    advice = assess(design).advice
    row, restart = finding_rows(advice, "en")
    assert "Picking can be down for 6 min" in restart.problem
    for check in assessment_of(advice).rows:
        if check.measure == "memory" and check.event == "normal-operation":
            assert f"needs {check.required} GB" in row.problem
    assert "The other changes lower the need." in row.problem
    # Without the second SQL Server, (64 + 16 + 2 * 72 + 16) GB * 1.2 = 288 GB have to fit one host.
    assert "from 128 to 384 GB" in row.change


@pytest.mark.slow
def test_the_review_names_a_kept_option_whose_vms_a_later_fix_has_made_needless():
    meeting = Meeting(parse(WAREHOUSE % ("host_cores: 24", "")).design)
    meeting.choose(1, "concede")
    rows = open_decisions(meeting.advice)
    edition = next(row.number for row in rows if row.decision.topic == "basic-group")
    meeting.choose(edition, "standard")
    assert not [*needless_fixes(meeting.advice)]
    meeting.choose(1, "cure")
    assert [row.number for row in needless_fixes(meeting.advice)] == [edition]


def test_a_sentence_may_begin_with_a_figure_but_the_number_of_a_row_begins_none():
    text = "Add memory, as in No. 2. 2 hosts then suffice."
    assert split_into_sentences(text, "en") == ["Add memory, as in No. 2.", "2 hosts then suffice."]
