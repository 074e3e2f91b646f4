"""The briefing says of every system what the assessment says, and says it once."""

from collections import Counter
from math import inf

import pytest

from facts.design_file import parse
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.outcomes.recoveries import RecoveryFigure
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.assessment.model import TIMES, Measure, Status
from knowledge.estate.blueprint.model import Role
from knowledge.reasoning.advisor import advise
from knowledge.text.briefing.what_happens import incident_heading, recovery_way_text, status_label
from tests.support.each import each
from tests.support.random_designs import random_design
from tests.support.random_systems import AS_OF, random_advice

SEEDS = range(24)
MINUTE, HOUR = 60, 3600
BRANCH = """
schema: 1
sites:
  - {name: Head, role: main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
  - {name: Branch, role: main, host_release: 2025, host_count: 1}
links:
  - {between: [Head, Branch], replica_mbps: 500}
workloads:
  - {name: ERP, site: Head, product: other, tolerated: {outage: 5 min}}
  - {name: Till, site: Branch, product: other, survive: {host: no}, depends_on: ERP}
  - {name: Scans, site: Branch, product: other, survive: {host: no, site: yes},
     disaster: {outage: 4 h}, second_copy: {site: Head}}
"""


def briefed(text):
    return briefing_of(advise(parse(text).design, AS_OF))


def check_against_the_rows(briefing):
    if briefing.assessment.status is Status.MET:
        is_conditional = any(system.standing is DisplayStatus.MET_IF for system in briefing.systems)
        assert (briefing.overall_status is DisplayStatus.MET_IF) == is_conditional
    for row in briefing.assessment.rows:
        if not row.workload or row.measure not in TIMES:
            continue
        kinds = (
            briefing.recoveries_by_workload(kind) for kind in Incident if kind.event is row.event
        )
        cells = [kind[row.workload].cell for kind in kinds if row.workload in kind]
        figures = [cell.loss if row.measure is Measure.RPO else cell.outage for cell in cells]
        shown = min(figures, key=lambda figure: (figure.standing.rank, -(figure.worst or 0)))
        assert (shown.standing.value, shown.limit) == (row.status.value, row.required), row
        if shown.worst is not None and row.achieved:
            assert row.achieved[1] <= shown.worst <= row.achieved[1] * 1.5, row
    for kind in Incident:
        for recovery in briefing.recoveries_by_workload(kind).values():
            cell = recovery.cell
            if cell.standing in (DisplayStatus.MET, DisplayStatus.MET_IF):
                assert recovery.is_sure_to_recover, recovery
                for figure in (cell.outage, cell.loss):
                    assert figure.limit is None or figure.worst <= figure.limit, recovery
            if recovery.own_way.is_manual and cell.way.recovers:
                assert cell.way is recovery.own_way, recovery
            if cell.standing is DisplayStatus.MET_IF:
                assert recovery.condition_kinds <= {own.kind for own in briefing.conditions}, (
                    recovery
                )
            if cell.way is Way.UNAFFECTED:
                assert not cell.outage.worst, recovery
            if kind is Incident.MAINTENANCE and cell.way is Way.TAKEOVER:
                assert not cell.loss.worst, recovery
            if cell.way.stays_down:
                assert cell.outage.worst == inf, recovery


@pytest.mark.release
@each("seed", SEEDS)
def test_recoveries_agree_with_the_rows_of_ordinary_designs(seed):
    check_against_the_rows(briefing_of(random_advice(seed)))


@pytest.mark.release
@each("seed", range(40))
def test_recoveries_agree_with_the_rows_whatever_is_answered(seed):
    check_against_the_rows(briefing_of(advise(random_design(seed), AS_OF)))


@pytest.mark.slow
@each("seed", SEEDS)
def test_every_system_is_in_one_row_that_holds_for_it(seed):
    briefing = briefing_of(random_advice(seed))
    for incident in briefing.recovery_table.incidents:
        recoveries = briefing.recoveries_by_workload(incident)
        sections = (own for own in briefing.recovery_table.sections if own.incident is incident)
        rows = [row for section in sections for row in section.rows]
        assert sorted(name for row in rows for name in row.workloads) == sorted(recoveries)
        for row in rows:
            cells = {recoveries[name].cell for name in row.workloads}
            results = {(own.way, own.outage.worst, own.loss.worst) for own in (row.cell, *cells)}
            assert len(results) == 1
            if any(own.standing in (DisplayStatus.NOT_MET, DisplayStatus.AT_RISK) for own in cells):
                assert (cells, row.is_rest) == ({row.cell}, False)


@pytest.mark.slow
@each("seed", SEEDS)
def test_every_vm_is_in_one_class_of_its_cluster(seed):
    briefing = briefing_of(random_advice(seed))
    classed = Counter(
        (vm, group.traits.cluster)
        for group in briefing.groups_of_similar_systems
        for part in group.parts
        for vm in part.machines_in_roles(Role.MEMBER)
    )
    workloads = briefing.blueprint.workloads.values()
    members = (vm for workload in workloads for vm in workload.machines_in_roles(Role.MEMBER))
    assert classed == Counter((vm, vm.cluster) for vm in members)


@each("seed", SEEDS)
def test_the_misses_name_all_who_miss_and_begin_with_the_worst(seed):
    briefing = briefing_of(random_advice(seed))
    missing = {row.workload for row in briefing.assessment.rows if row.status is not Status.MET}
    assert {row.workload for miss in briefing.misses for row in miss.rows} == missing
    if missing:
        assert briefing.misses[0].standing is briefing.overall_status


@pytest.mark.parametrize(
    ("limit", "standing"), [(5, DisplayStatus.AT_RISK), (6, DisplayStatus.MET)]
)
def test_a_restart_stands_beside_its_limit(limit, standing):
    """The cluster waits 4 minutes for a host, and a restart takes 2."""
    cell = (
        briefed(BRANCH.replace("5 min", f"{limit} min"))
        .recoveries_by_workload(Incident.HOST)["ERP"]
        .cell
    )
    assert (cell.way, cell.outage) == (
        Way.RESTART,
        RecoveryFigure(6 * MINUTE, limit * MINUTE, standing),
    )


def test_the_loss_of_a_site_names_what_it_stops_elsewhere():
    briefing = briefed(BRANCH)
    head, branch = briefing.site_losses["Head"], briefing.site_losses["Branch"]
    assert (head.results["down"], head.stopped_elsewhere) == (["ERP", "Till"], ("Till",))
    assert (branch.results["recovers"], branch.results["down"]) == (["Scans"], ["Till"])
    assert branch.stopped_elsewhere == ()
    scans = briefing.recoveries_by_workload(Incident.SITE)["Scans"]
    assert (scans.cell.way, scans.site, scans.needs_operator) == (Way.REPLICA_START, "Head", True)


BY_ARRAY = "second_copy: {site: Far}, wishes: {second_copy: array-replication}"
BY_BACKUP = "wishes: {second_copy: backup-restore}"
MIRRORED = """
schema: 1
sites:
  - {name: Head, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes},
     offsite: {backup: yes, backup_hours: 24, lead_hours: 8, restore_mb_s: 200}}
  - {name: Far, role: dr, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes},
     local_controller: outside}
workloads:
  - {name: Ledger, site: Head, product: other, disk_gb: 100, survive: {site: yes},
     %s}
  - {name: Forms, site: Head, product: other, survive: {site: yes}, depends_on: Ledger,
     second_copy: {site: Far}, wishes: {second_copy: hyper-v-replica}}
  - {name: Wiki, site: Head, product: other, survive: {site: yes},
     second_copy: {site: Far}, wishes: {second_copy: hyper-v-replica}}
"""


@pytest.mark.parametrize(
    ("copy", "condition"), [(BY_ARRAY, "mirror"), (BY_BACKUP, "restore-hosts")]
)
def test_a_condition_marks_the_users_of_its_part_and_their_dependants(copy, condition):
    briefing = briefed(MIRRORED % copy)
    found = {
        name: one.condition_kinds
        for name, one in briefing.recoveries_by_workload(Incident.SITE).items()
    }
    assert found == {"Ledger": {condition}, "Forms": {condition}, "Wiki": set()}
    assert [own.kind for own in briefing.conditions] == [condition]
    check_against_the_rows(briefing)


def test_a_manual_start_is_told_even_if_the_system_waits_for_another():
    cell = briefed(MIRRORED % BY_BACKUP).recoveries_by_workload(Incident.SITE)["Forms"].cell
    assert (
        recovery_way_text(cell.way, "en", cell.provider) == "manual VM failover, waits for Ledger"
    )


def test_maintenance_and_monitoring_are_judged_without_a_requirement():
    briefing = briefed(BRANCH)
    kinds = (Incident.MAINTENANCE, Incident.GUEST, Incident.SERVICE)
    clustered, alone = (
        [briefing.recoveries_by_workload(kind)[name].cell.way for kind in kinds]
        for name in ("ERP", "Scans")
    )
    assert clustered == [Way.UNAFFECTED, Way.RESTART, Way.UNNOTICED]
    assert alone == [Way.PLANNED_STOP, Way.UNNOTICED, Way.UNNOTICED]


def test_a_building_is_judged_apart_from_its_site():
    briefing = briefed("""
schema: 1
sites:
  - {name: Head, role: main, host_release: 2025, host_count: 4, shared_storage: {fc-san: yes},
     witness: {two_places: yes, azure: yes},
     places: {round_trip: up-to-1, replication: array}}
  - {name: Far, role: dr, host_release: 2025, host_count: 1}
workloads:
  - {name: ERP, site: Head, product: other, survive: {site: yes}, disaster: {outage: 10 min},
     second_copy: {site: Far}, wishes: {second_copy: hyper-v-replica}}
""")
    _, building, site = (row.cell for row in briefing.recovery_table.rows)
    assert (building.way, building.outage.standing) == (Way.RESTART, DisplayStatus.MET)
    assert (site.way, site.outage.standing) == (Way.REPLICA_START, DisplayStatus.NOT_MET)


@pytest.mark.parametrize("language", ["en", "ja"])
def test_each_label_has_a_wording_of_its_own(language):
    for kind, words in (
        (Way, recovery_way_text),
        (Incident, incident_heading),
        (DisplayStatus, status_label),
    ):
        assert len({words(label, language) for label in kind}) == len(kind)
