"""What options lose and how long they are down: the table, and how the report tells it."""

from __future__ import annotations

import pytest

from documents.report import report
from facts.design_file import parse
from facts.question_bank import UNKNOWN
from knowledge.decisions import DECISIONS
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.tables.recovery_classes import (
    RecoveryClass,
    all_recovery_classes,
    possible_recovery_classes_by_case,
)
from tests.support.outputs.design_chapters import protection
from tests.support.outputs.rationale import happens

EACH = pytest.mark.parametrize(
    "row", all_recovery_classes(), ids=lambda row: f"{row.option}-{row.records[0]}"
)
FACTS = {
    "host_release": "2022",
    "guest_system": "2022",
    "product": "other",
    "deployment": "standalone",
    "product_release": "2022",
}
TEXT = """
schema: 1
sites:
  - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
  - {name: Sub, role: dr, host_release: 2022, host_count: 1}
workloads:
  - {name: A, site: Main, product: other, tolerated: {loss: 0, outage: 10 min},
     survive: {site: yes}, disaster: {loss: 5 min, outage: 4 h}, second_copy: {site: Sub}}
  - {name: B, site: Main, product: other, tolerated: {outage: 1 h}}
"""


@EACH
def test_a_row_speaks_of_an_option_and_has_records(row: RecoveryClass) -> None:
    assert row.option in DECISIONS[row.topic].options
    assert row.records
    assert all(record in guidance() for record in row.records)


def test_the_release_decides_which_row_counts() -> None:
    new = possible_recovery_classes_by_case("host_layer", "restart-only", FACTS)["failure"]
    old = possible_recovery_classes_by_case(
        "host_layer", "restart-only", {**FACTS, "host_release": "2012R2"}
    )["failure"]
    assert [one.outage for one in (*new, *old)] == ["isolation", "experience"]
    assert dict(new[0].numbers)["wait"] == 240


def test_an_unknown_release_leaves_both_rows() -> None:
    open_ones = possible_recovery_classes_by_case(
        "host_layer", "restart-only", {**FACTS, "host_release": UNKNOWN}
    )
    assert [one.outage for one in open_ones["failure"]] == ["isolation", "experience"]


def test_an_availability_group_is_told_apart_from_other_own_replication() -> None:
    group = {**FACTS, "product": "sql-server", "deployment": "ag"}
    assert (
        possible_recovery_classes_by_case("guest_layer", "application", group)["failure"][0].loss
        == "synchronous"
    )
    assert (
        possible_recovery_classes_by_case("guest_layer", "application", FACTS)["failure"][0].loss
        == "product"
    )


@pytest.mark.release
def test_the_report_sets_what_is_reached_beside_what_was_asked() -> None:
    design = parse(TEXT).design
    assert design is not None
    text = report(advise(design, "2026-11-22"), "en")
    (copy,) = (row for row in protection(text) if row["Systems"] == "A")
    assert "every 30 s" in copy["Replication to Sub"]
    lost = happens(text, "its site is lost")["A"]
    assert (lost.loss, lost.target) == ("1 min", "RTO 4 h, RPO 5 min")
