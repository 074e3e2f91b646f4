"""Methods are compared as if there were room, and the design's own result stays what it is."""

import json

import pytest

from documents.report import report
from documents.summaries.methods import methods_json, methods_markdown
from facts.design_file import parse
from knowledge.briefing.change_preview import preview_change
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.ratings import method_rating
from knowledge.customer_decisions.summary.row_decisions import decisions_on_shortages
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Status
from knowledge.estate.blueprint.model import Event
from knowledge.search.methods.table import (
    MAIN_COPIES,
    method_table,
    method_table_on_whole_design,
)
from knowledge.search.proposals.variants import recommended
from knowledge.text.deciding_rules import explain_system_method
from tests.support.designs.sized_designs import AS_OF
from tests.support.jobs.plans import HEALTH_CHECK, advice_on_faulty
from tests.support.outputs.rationale import rows

NOTE = "compared as if there were enough capacity"
AMPLE = {"main": 512, "colo": 512, "disk": 20_000, "mbps": 1_000, "branch": 256}
SHORTAGES = [{"main": 64}, {"colo": 32}, {"disk": 300}, {"mbps": 1}]
DESIGN = """
schema: 1
sites:
  - {{name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 32,
     host_memory: {main}, volume_gb: 20000, shared_storage: {{iscsi: yes}}}}
  - {{name: Colo, role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 32,
     host_memory: {colo}, volume_gb: {disk}}}
  - {{name: Branch, standing: yes, host_release: 2022, host_count: 1, host_cores: 8,
     host_memory: {branch}, volume_gb: 2000}}
links:
  - {{between: [Main, Colo], replica_mbps: {mbps}}}
workloads:
  - {{name: DB, site: Main, product: sql-server, processors: 4, memory: 48, disk_gb: 2000,
     tolerated: {{outage: 15 min}}, survive: {{site: yes}}, disaster: {{outage: 4 h, loss: 1 h}},
     second_copy: {{site: Colo}}}}
  - {{name: App, site: Main, product: other, processors: 4, memory: 48, disk_gb: 100,
     survive: {{site: no}}}}
  - {{name: Till, site: Branch, product: other, processors: 2, memory: 16, disk_gb: 100,
     survive: {{host: no, site: no}}}}
"""


def advice_with(**sizes):
    return recommended(parse(DESIGN.format(**AMPLE | sizes)).design, AS_OF)


def compared(advice):
    table = method_table(advice, "DB", "New")
    rows = (*table.ranked_methods(Event.HOST), *table.ranked_methods(Event.SITE, MAIN_COPIES))
    return {(row.event, row.id): (method_rating(row), row.outage_and_loss_seconds) for row in rows}


@pytest.mark.slow
@pytest.mark.parametrize("shortage", SHORTAGES, ids=str)
def test_a_shortage_changes_no_verdict_and_no_figure_of_a_method(shortage):
    short = advice_with(**shortage)
    assert compared(short) == compared(advice_with())
    assert assessment_of(short).status is Status.NOT_MET


@pytest.mark.parametrize("sizes", [{}, {"branch": 8}], ids=["no shortage", "at another site"])
def test_room_is_not_supposed_where_the_system_has_it(sizes):
    assert not method_table(advice_with(**sizes), "DB", "New").supposes_room


def test_a_method_that_alone_overfills_the_hosts_is_still_faulted():
    table = method_table(advice_with(main=100), "DB", "New")
    assert not table.supposes_room
    assert table.method_row(Event.HOST, "application").miss


def test_the_search_for_fixes_sees_the_shortage():
    table = method_table_on_whole_design(advice_with(main=64), "DB", "New")
    assert table.row_on_own_merits(Event.HOST, "host-cluster").miss


@pytest.mark.slow
def test_neither_the_chosen_method_nor_the_dialog_looks_met():
    advice = advice_with(main=64)
    table = method_table(advice, "DB", "New")
    assert "is not met until" in explain_system_method(table, Event.HOST, "en").reason
    after = table.advice_with_method(table.method_row(Event.HOST, "application"))
    assert preview_change(advice, after).standing.values[-1].value is DisplayStatus.NOT_MET


@pytest.mark.release
def test_the_command_says_once_that_room_is_supposed():
    advice = advice_with(main=64)
    text = methods_markdown(advice, [("DB",)], "en")
    assert text.count(NOTE) == 1
    assert "the chosen method suffices" not in text
    assert json.loads(methods_json(advice, [("DB",)], "en"))["workloads"][0]["supposes_room"]


@pytest.mark.release
def test_the_health_check_compares_its_methods_and_has_one_answer_to_each_shortage():
    advice = advice_on_faulty(HEALTH_CHECK)
    text = report(advice, "en")
    methods = text.partition("## 3. Protection in place")[2].partition("## 4. ")[0]
    assert "| Host cluster alone | ERP DB, Files | 6 min / none |" in methods
    assert "Stays down" not in methods
    assert methods.count("assuming enough capacity") == 1
    capacity = text.partition("### 5.1 Capacity")[2].partition("### 5.2 ")[0]
    assert [numbered.number for numbered in decisions_on_shortages(advice)] == [1, 2, 3]
    later = [row["With No. 1 to 4 (use)"] for row in rows(capacity, "Resource", "Needed")]
    cured = [cell.partition(" (")[0] for cell in later if cell != "As today"]
    assert cured == ["344 GB", "172 GB", "100 Mbps"]
