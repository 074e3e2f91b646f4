"""No step of a random job ends in an internal error, or changes more than it says."""

from dataclasses import replace

import pytest

from documents.report import report
from facts.design import Entity
from tests.jobs.random_job import run_job
from tests.support.jobs.starts import stored_design
from tests.support.jobs.step_checks import fresh_advice
from tests.support.long_proofs import NEW_SEED
from tests.support.screens.shown_page import shown_page


@pytest.mark.release
@pytest.mark.parametrize("seed", range(4))
def test_a_short_job_holds_together(seed):
    assert len(run_job(seed, steps=50)) >= 50


@pytest.mark.release
@pytest.mark.parametrize("seed", range(NEW_SEED, NEW_SEED + 4))
def test_a_long_job_holds_together(seed):
    assert len(run_job(seed, steps=100)) >= 100


@pytest.mark.slow
def test_a_switch_is_ordered_when_only_the_speed_of_the_backup_store_is_known():
    text = report(fresh_advice(stored_design("open-switch-speed")), "en")
    assert "at a speed to be confirmed and 1 port at 1 Gbps" in text


@pytest.mark.slow
def test_a_design_with_a_workload_that_has_no_site_yet_can_be_compared():
    design = stored_design("follow-up-error")
    with shown_page("en", replace(design, workloads=(Entity("New"),)), "hand-over") as page:
        page.send(page.control("open-compare"), trigger_value=True)
        for other in page.control("compare-with-en").options:
            page.send(page.control("compare-with-en"), string_value=other)
            page.assert_no_internal_error()
