"""What the later chapters and the acceptance tests say agrees with the summary's recoveries."""

from math import inf

import pytest

from documents.handover.acceptance_tests import acceptance_test_workbook
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.protection import SAFEGUARDS, Safeguard, protections_by_workload
from knowledge.briefing.worst_cases import (
    longest_outages_for_host_and_site_failure,
    worst_cases_by_failure,
)
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.text.briefing.what_happens import recovery_way_text
from knowledge.text.catalogue import phrase, wording_catalogue
from tests.support.outputs.workbook_cells import cells_of
from tests.support.random_systems import random_advice

SEEDS = range(12)
NEEDED = {
    Way.REPLICA_START: Safeguard.HYPER_V_REPLICA,
    Way.RESTORE: Safeguard.BACKUP_RESTORE,
}


def test_every_second_copy_is_a_safeguard_with_a_sentence():
    assert set(DECISIONS["second_copy"].options) <= set(SAFEGUARDS)
    assert all(f"why_design.copy.{safeguard}" in wording_catalogue() for safeguard in SAFEGUARDS)


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_safeguards_agree_with_the_recovery_from_the_loss_of_the_site(seed):
    advice = random_advice(seed)
    for name, recovery in briefing_of(advice).recoveries_by_workload(Incident.SITE).items():
        protection = protections_by_workload(advice)[name]
        assert recovery.site in ("", protection.target)
        if Safeguard.NOTHING in protection.safeguards:
            assert not recovery.own_way.recovers
        if Safeguard.PEERS in protection.safeguards:
            assert recovery.own_way in (Way.TAKEOVER, Way.OPEN)
        if recovery.own_way in NEEDED:
            assert NEEDED[recovery.own_way] in protection.safeguards


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_no_system_fares_worse_than_the_worst_case(seed):
    briefing = briefing_of(random_advice(seed))
    longest, cases = (
        longest_outages_for_host_and_site_failure(briefing),
        worst_cases_by_failure(briefing),
    )
    for incident in briefing.main_incidents:
        for recovery in briefing.recoveries_by_workload(incident).values():
            if recovery.cell.standing is DisplayStatus.NOT_REQUIRED:
                continue
            told, outage = longest[incident.event].cell.outage.worst, recovery.cell.outage.worst
            assert told in (None, inf) or outage <= told
    for name, recovery in briefing.recoveries_by_workload(Incident.SITE).items():
        site = briefing.blueprint.workloads[name].site
        assert recovery.own_way.severity_rank <= cases["site", site].way.severity_rank


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS[:6])
def test_the_acceptance_tests_expect_the_way_of_summary(seed):
    advice = random_advice(seed)
    briefing = briefing_of(advice)
    (rows,) = cells_of(acceptance_test_workbook(advice, "en")).values()
    expected = {row[1]: row[4] for row in rows[2:] if row[2] == phrase("drill.failure.site", "en")}
    for name, recovery in briefing.recoveries_by_workload(Incident.SITE).items():
        lines = expected[briefing.blueprint.workloads[name].site].splitlines()
        (line,) = (line for line in lines if name in line.partition(": ")[0].split(", "))
        assert recovery_way_text(recovery.cell.way, "en", recovery.cell.provider) in line
