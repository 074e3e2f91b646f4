"""The three figures of the overview are the worst values, and claim nothing that was not asked."""

from math import inf

import pytest

from facts.design_file import parse
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.key_figures import worst_outcomes
from knowledge.estate.assessment.model import TIMES
from knowledge.text.briefing.key_figures import key_figures
from knowledge.text.catalogue import LANGUAGES
from tests.support.each import each
from tests.support.jobs.step_checks import fresh_advice
from tests.support.random_systems import random_advice

DESIGN = """
schema: 1
sites:
- {name: A, host_release: 2025, host_count: 3, host_cores: 32, host_memory: %d,
   shared_storage: {iscsi: yes}, volume_gb: %d, offsite: {backup: no}}
%s
workloads:
- {name: App, site: A, product: other, instances: 4, processors: 2, memory: 25, disk_gb: 500}
%s
"""


def figures(memory=200, disk=4000, site="", workload=""):
    design = parse(DESIGN % (memory, disk, site, workload)).design
    return key_figures(briefing_of(fresh_advice(design)), "en")


def test_a_site_without_a_target_is_neither_met_nor_missed_and_a_full_disk_is_no_load():
    host, site, load = figures()
    assert (host.value, host.standing) == ("Back within 6 min", None)
    assert site == ("A is lost", "No target", "all data is lost: 4 VMs", None)
    assert (load.value, load.standing) == ("Memory 25 %", None)  # 100 GB on two hosts of 200


@pytest.mark.slow
def test_disk_space_is_the_load_if_it_is_what_misses():
    *_, load = figures(disk=1000)
    assert load.value.startswith("Disk ")
    assert load.standing is DisplayStatus.NOT_MET


@pytest.mark.slow
def test_vms_without_room_are_counted_instead_of_timed():
    host, _, load = figures(memory=40)
    assert (host.value, host.note) == ("Not met: 4 VMs", "no room for all VMs")
    assert (load.value, load.standing) == ("Memory 125 %", DisplayStatus.NOT_MET)


@pytest.mark.slow
def test_vms_that_need_not_survive_their_site_keep_a_time_out_of_the_figure():
    replicated = "- {name: ERP, site: A, product: other, memory: 8, disaster: {outage: 4 h}}"
    _, site, _ = figures(site="- {name: B, role: dr, host_release: 2025}", workload=replicated)
    assert site.value == "4 VMs without a target"
    assert "the others are back within 1 h" in site.note


@pytest.mark.slow
@each("seed", range(12))
def test_no_figure_is_better_than_a_requirement_of_its_incident(seed):
    briefing = briefing_of(random_advice(seed))
    for outcome in worst_outcomes(briefing):
        for recovery in briefing.recoveries_by_workload(outcome.incident).values():
            assert outcome.standing.rank <= recovery.cell.standing.rank
            assert outcome.vm_count or recovery.cell.outage.worst <= outcome.outage < inf
        rows = [row for row in briefing.assessment.rows if row.event is outcome.incident.event]
        if any(row.measure in TIMES and row.status.is_not_met_or_at_risk for row in rows):
            assert outcome.standing.is_missed_or_unknown
    for language in LANGUAGES:
        assert all(figure.name and figure.value for figure in key_figures(briefing, language))
