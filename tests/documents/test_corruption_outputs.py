"""Destroyed data in the picture and in the files that are handed over."""

import pytest

from diagrams.topology.content.model import VmState
from diagrams.topology.diagram import Diagram
from documents.handover.acceptance_tests import acceptance_test_workbook
from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from facts.design_file import parse
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.required_failures import failures_required_to_survive
from knowledge.reasoning.advisor import advise
from tests.support.outputs.workbook_cells import cells_of

DESIGN = parse("""
schema: 1
sites:
  - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes},
     backup: {hours: 24, kept_days: 30, restore_mb_s: 200, isolated: yes}}
  - {name: Far, role: dr, host_release: 2025, host_count: 1}
workloads:
  - {name: ERP, site: Main, product: other, disk_gb: 4000, second_copy: {site: Far},
     survive: {site: yes, corruption: yes}, restore: {loss: 2 d, outage: 8 h, back_to: 14 d}}
""").design


@pytest.fixture(scope="module")
def advice():
    return advise(DESIGN, "2026-12-28")


def test_the_picture_crosses_the_replica_too(advice):
    picture = Diagram(briefing_of(advice), "en")
    (failure,) = (
        one for one in failures_required_to_survive(picture.assessment) if one.id == "corruption"
    )
    after = picture.detail_topology_after_failure(failure)
    assert {str(band.line): band.total.state for band in after.bands.values()} == {
        "restore from backup": VmState.LOST,
        "replica is damaged too": VmState.LOST,
    }
    assert not any(card.damage.stopped for card in after.cards.values())


def test_the_acceptance_test_has_the_time_and_the_limits(advice):
    """4,000 GB at 200 MB/s take just under 6 hours, and the start up to 1."""
    (rows,) = cells_of(acceptance_test_workbook(advice, "en")).values()
    (trial,) = (row for row in rows if "Data corruption" in row)
    assert "ERP: restore from backup, within 7 h" in trial[4]
    assert trial[5:7] == ["ERP: 8 h", "ERP: 2 d"]


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_workbook_carries_the_requirement_and_the_backup(language):
    read = read_questionnaire("filled.xlsx", questionnaire_workbook(language, DESIGN), language)
    assert read.problems == ()
    assert read.design.site("Main").answers == DESIGN.site("Main").answers
    assert read.design.workload("ERP").answers == DESIGN.workload("ERP").answers
