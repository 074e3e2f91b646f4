"""A decided row is stored, and only its progress changes."""

import re
from dataclasses import replace

import pytest

from facts.design_file import parse, write
from facts.sections.decision_log import DecisionOutcome
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.as_found import needless_fixes
from knowledge.customer_decisions.log.progress import Progress
from knowledge.customer_decisions.log.replies import listed_decisions, numbered_decisions
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.text.plan.decision_rows import row_cost, row_head
from knowledge.text.plan.findings_table import FindingsTable
from knowledge.text.plan.renamed_log import log_with_new_names
from knowledge.text.plan.row_text import text_of_row
from tests.support.jobs.existing_cluster import (
    ADAPTERS,
    BACKUP,
    CONTROLLER,
    DISK_SPACE,
    EXISTING_CLUSTER,
    MEMORY,
    PATHS,
    WITNESS,
)
from tests.support.jobs.meeting import Meeting


@pytest.fixture
def meeting():
    return Meeting(parse(EXISTING_CLUSTER).design)


def cells(meeting, number, language="en"):
    entry = text_of_row(meeting.advice, meeting.numbered(number), language)
    return FindingsTable(meeting.advice, language).plain_cells(entry)[1:]


def ordered(meeting):
    return {item.kind.value for item in assessment_of(meeting.advice).order_items}


def rationale(meeting, language="en"):
    return report(assess(parse(write(meeting.advice.design)).design), language)


def edit(meeting, old, new):
    text = write(meeting.advice.design)
    assert old in text
    meeting.continue_with(parse(text.replace(old, new, 1)).design)


@pytest.mark.slow
def test_more_hosts_leave_the_memory_row_as_it_was_read(meeting):
    read = {language: cells(meeting, MEMORY, language)[:2] for language in ("en", "ja")}
    meeting.choose(MEMORY, "cure-2")
    assert {language: cells(meeting, MEMORY, language)[:2] for language in read} == read
    assert cells(meeting, MEMORY)[2].startswith("Instead: Increase the number of hosts from 2 to 4")
    on_witness = [
        row.number
        for row in listed_decisions(meeting.advice)
        if row.entry.about.matter == "witness"
    ]
    assert on_witness == [WITNESS], "four hosts should still have a witness, under the same number"


@pytest.mark.slow
def test_an_agreed_backup_and_controller_are_work_that_can_be_done_and_undone(meeting):
    meeting.choose(BACKUP, "copy-backup", "From April")
    text = rationale(meeting)
    assert "The existing platform does not meet" in text
    assert "| Today |" in text
    meeting.choose(CONTROLLER, "small-server")
    assert ordered(meeting) >= {"backup-capacity", "small-server"}
    assert cells(meeting, BACKUP)[2] == "Agreed, not yet done. “From April”"

    agreed = meeting.advice.design
    meeting.finish_work()
    assert not ordered(meeting)
    assert cells(meeting, BACKUP)[2] == "Done. “From April”"
    assert cells(meeting, CONTROLLER)[2] == "Done"
    assert len(listed_decisions(meeting.advice)) == 7

    meeting.choose(BACKUP, "not-done")
    meeting.choose(CONTROLLER, "not-done")
    assert meeting.advice.design.sites == agreed.sites
    assert meeting.advice.design.own_words.replies == agreed.own_words.replies


@pytest.mark.slow
def test_saying_that_the_backup_is_copied_finishes_its_row(meeting):
    meeting.choose(BACKUP, "copy-backup")
    edit(meeting, "offsite: {", "offsite: {backup: yes, ")
    assert meeting.numbered(BACKUP).progress is Progress.DONE
    assert not ordered(meeting)


@pytest.mark.slow
def test_installed_values_change_the_progress_and_never_the_words(meeting):
    meeting.choose(MEMORY, "cure")
    edit(meeting, "host_installed_memory: 96", "host_installed_memory: 256")
    assert "from 96 to 192 GB" in cells(meeting, MEMORY)[1]
    assert cells(meeting, MEMORY)[2] == "Done"
    edit(meeting, "host_installed_memory: 256", "host_installed_memory: 160")
    assert (
        cells(meeting, MEMORY)[2] == "Agreed. No longer applies, because the design now has 160 GB."
    )


@pytest.mark.slow
def test_a_change_of_mind_keeps_the_number_and_drops_the_remark(meeting):
    start = meeting.advice.design
    meeting.choose(MEMORY, "cure-2", "Budget approved")
    meeting.choose(MEMORY, "cure")
    assert cells(meeting, MEMORY)[2] == "Agreed, not yet done"
    assert len(numbered_decisions(meeting.advice)) == 7
    meeting.choose(MEMORY, "withdraw")
    assert meeting.numbered(MEMORY).is_open
    assert meeting.advice.design.sites == start.sites


@pytest.mark.slow
def test_a_larger_size_supersedes_the_agreed_one(meeting):
    meeting.choose(MEMORY, "cure")
    edit(meeting, "memory: 48", "memory: 120")
    assert cells(meeting, 8)[2] == f"Open. The recommendation replaces that of No. {MEMORY}."
    meeting.choose(8, "cure")
    assert cells(meeting, MEMORY)[2] == "Agreed. Superseded by No. 8."


@pytest.mark.slow
def test_a_risk_that_outgrows_its_decision_gets_a_new_number(meeting):
    meeting.choose(MEMORY, "accept", "No budget")
    meeting.decided[MEMORY].declined_answers.clear()
    edit(meeting, "memory: 48", "memory: 64")
    assert meeting.numbered(8).is_reopened
    assert cells(meeting, MEMORY)[2] == "Declined. “No budget” Superseded by No. 8."
    meeting.choose(8, "accept")
    assert cells(meeting, MEMORY)[2] == "Declined. “No budget” Superseded by No. 8."
    assert "needs 146 GB" in cells(meeting, 8)[0]  # 130 GB, and 16 GB more for SQL Server


@pytest.mark.slow
def test_an_entered_figure_leaves_its_row_as_answered(meeting):
    meeting.choose(ADAPTERS, "assume")
    edit(meeting, "host_cores: 16", "host_cores: 16\n  volume_gb: 4000")
    assert cells(meeting, DISK_SPACE)[2] == "Answered"


@pytest.mark.slow
def test_a_row_that_went_away_undecided_takes_one_line(meeting):
    meeting.choose(ADAPTERS, "assume")
    edit(meeting, "host_installed_memory: 96", "host_installed_memory: 256")
    text = rationale(meeting)
    assert f"No. {MEMORY} (Memory at Main) no longer applies." in text
    assert not re.search(rf"^\| {MEMORY} \|.* When a host", text, re.MULTILINE)


@pytest.mark.slow
def test_closed_rows_show_their_outcome_purchase_and_remark(meeting):
    assert row_cost(meeting.advice, meeting.numbered(WITNESS), "en").text == "nothing to buy"
    meeting.choose(CONTROLLER, "small-server", "In the rack")
    meeting.choose(PATHS, "one-path", "Next year")
    agreed, declined = (
        row_head(meeting.advice, meeting.numbered(number), "en") for number in (CONTROLLER, PATHS)
    )
    assert (agreed.lead, agreed.remark) == ("Agreed, not yet done:", "“In the rack”")
    assert (declined.lead, declined.remark) == ("Declined:", "“Next year”")
    assert (agreed.is_in_order, declined.is_in_order) == (True, False)
    assert "server" in row_cost(meeting.advice, meeting.numbered(CONTROLLER), "en").text


@pytest.mark.slow
def test_an_open_row_quotes_today_and_not_the_agreed_vm():
    one_controller = EXISTING_CLUSTER.replace("instances: 2, memory: 4", "instances: 1, memory: 4")
    meeting = Meeting(parse(one_controller).design)
    rows = listed_decisions(meeting.advice)
    meeting.take(next(r.number for r in rows if r.decision.topic == "single-domain-controller"))
    assert "needs 126 GB" in cells(meeting, MEMORY)[0]  # 130 GB without the second controller


@pytest.mark.slow
def test_the_review_before_signing_names_a_purchase_that_nothing_needs(meeting):
    meeting.choose(MEMORY, "cure")
    edit(meeting, "host_cores: 16", "host_cores: 16\n  volume_gb: 4000")
    assert not [*needless_fixes(meeting.advice)]
    edit(meeting, "instances: 3", "instances: 1")
    edit(meeting, "memory: 48", "memory: 8")
    assert [row.number for row in needless_fixes(meeting.advice)] == [MEMORY]


@pytest.mark.slow
def test_stored_words_are_text_in_the_rationale(meeting):
    meeting.choose(MEMORY, "cure")
    hostile = "<script>x</script> | [a](http://b) {0}"
    text = write(meeting.advice.design).replace("needs 130 GB.", f"needs {hostile}", 1)
    document = report(assess(parse(text).design))
    assert "<script>" not in document
    assert "[a](http://b)" not in document
    assert "http" in document.partition("## 2")[0], "the text itself is printed"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        ("outcome: agreed", "outcome: perhaps", "word"),
        ("- number: 3", "- number: three", "word"),
        ("    ja:\n", "    fr:\n", "unknown-key"),
        ("      heading:", "      title:", "unknown-key"),
        ("  choice: cure\n", "", "missing"),
    ],
)
def test_a_damaged_log_is_refused_with_its_place(old, new, code, logged_text):
    assert old in logged_text
    loaded = parse(logged_text.replace(old, new, 1))
    assert loaded.design is None
    assert any(problem.code == code and problem.line > 1 for problem in loaded.problems)


@pytest.fixture(scope="module")
def logged_text():
    design = parse(EXISTING_CLUSTER).design
    row = listed_decisions(assess(design).advice)[MEMORY - 1]
    return write(choose(design, row.id, "cure"))


def test_renaming_changes_the_name_in_the_words_of_both_languages(logged_text):
    log = parse(logged_text).design.own_words.log
    (entry,) = (each for each in log_with_new_names(log, {"Main": "本社"}, ()) if each.outcome)
    assert entry.outcome is DecisionOutcome.AGREED
    assert entry.words["en"].heading == "Memory at 本社"
    assert entry.words["ja"].issue[0].text.startswith("ホスト障害時に、本社のメモリが不足する")
    back = log_with_new_names([entry], {"本社": "Main"}, ())
    assert back == (log[-1],)


@pytest.mark.slow
def test_a_system_with_the_name_of_a_product_is_renamed_in_a_note(logged_text):
    entry = parse(logged_text).design.own_words.log[-1]
    entry = replace(entry, about=entry.about._replace(workloads=("Ledger",)))
    (renamed,) = log_with_new_names([entry], {"SQL Server": "Ledger"}, ())
    assert renamed.words["en"].notes[-1].text == "SQL Server is now called Ledger."
