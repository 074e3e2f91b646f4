"""Acceptance tests: every failure of the drill is tried, with what it says and the time allowed."""

from __future__ import annotations

import pytest

from documents.handover.acceptance_tests import acceptance_test_workbook
from documents.handover.build.sequence import all_steps_in_working_order
from documents.handover.build.values import values_of_all_clusters
from documents.writing.context import Context
from knowledge.estate.assessment.of_advice import drill
from knowledge.estate.capacity.failures import FAILURES
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.estate.failures import failure_label
from tests.support.example_advice import AS_OF, advised
from tests.support.inputs.filled_sheet import design_advice
from tests.support.outputs.workbook_cells import cells_of
from tests.support.random_designs import random_design

SITE, TRIAL, PROCEDURE, EXPECTED, ALLOWED = range(1, 6)


def trials(advice, language):
    content = acceptance_test_workbook(advice, language)
    assert content == acceptance_test_workbook(advice, language)
    (rows,) = cells_of(content).values()
    return rows[2:]


def test_every_failure_can_be_tried():
    for language in LANGUAGES:
        assert all(phrase(f"handover.trial.how.{one}", language) for one in FAILURES)


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_drill_is_tried_site_by_site(language):
    advice = advised("reference-design-2022")
    tried = [(row[SITE], row[TRIAL]) for row in trials(advice, language)]
    for one in drill(advice):
        assert tried.count((one.site, failure_label(one, language))) == 1


def test_what_is_expected_and_how_long_it_may_take():
    rows = trials(advised("reference-design-2022"), "en")
    (host,) = (row for row in rows if row[SITE : TRIAL + 1] == ["Yokohama", "A host fails"])
    assert "APP-MES, PRINT: automatic restart, within 6 min" in host[EXPECTED].splitlines()
    assert "APP-MES, PRINT: 15 min" in host[ALLOWED].splitlines()
    assert "SQL-ERP: 0 s" in host[ALLOWED + 1]
    assert host[ALLOWED + 2 :] == [""] * 4


@pytest.mark.slow
def test_any_design_has_its_trials():
    for seed in range(8):
        advice = advise(random_design(seed), AS_OF)
        assert len(trials(advice, "ja")) >= len(drill(advice))


@pytest.mark.parametrize(
    ("standing", "mark"), [("no", "BEFORE THE MIGRATION"), ("yes", "AGREED OUTAGE OF THE SITE")]
)
def test_what_can_stop_a_cluster_is_marked_and_comes_first(standing, mark):
    advice = design_advice("s2d", ("host_count:", f"standing: {standing}, host_count:"))
    procedures = [row[PROCEDURE] for row in trials(advice, "en")]
    marked = [text for text in procedures if text.startswith(mark)]
    assert procedures[: len(marked)] == marked
    for act in ("power of another one", "Test-Cluster", "Shut down all systems", "Remove one disk"):
        assert any(act in text for text in marked), act
    assert next(text for text in procedures if "Restore one VM" in text).startswith("No outage")
    assert "AGREED OUTAGE" in next(text for text in procedures if "one host that runs" in text)


def test_the_plan_tests_every_site_between_its_volumes_and_any_migration():
    clusters = values_of_all_clusters(Context(design_advice("replica"), "en"))
    steps = all_steps_in_working_order({one: one.all_script_values() for one in clusters})
    slots = [step.slot for step in steps]
    assert "failure-tests" not in slots[slots.index("machines") :]
    assert "volumes" not in slots[slots.index("failure-tests") :]
