"""Data outside the virtual disks, and RPOs below the shortest backup interval."""

import json

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.condition_kinds import ConditionKind
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.blueprint.model import Event
from tests.support.jobs.choosing import taken
from tests.support.outputs.rationale import happens

TOPIC = "unstated-outside-protection"
RESTORE = {"restore": {"rto": "4 h", "rpo": "1 d"}}
DISASTER = {"survive": {"site": "yes"}, "disaster": {"rto": "4 h", "rpo": "30 min"}}
FILES = {
    "name": "Files",
    "site": "Main",
    "product": "file-server",
    "machines": "name,processors,memory_gb,disk_gb,used_gb\nFS01,4,16,100,3040\n",
}
APP = {"name": "App", "site": "Main", "product": "other", "processors": 2, "memory": 8}
APP["disk_gb"] = 100


def design(*workloads, **main):
    sites = [{"name": "Main", "host_release": 2025, **main}]
    if any("disaster" in workload for workload in workloads):
        sites += [{"name": "DR", "role": "dr", "host_release": 2025, "local_controller": "outside"}]
    whole = {"schema": 1, "as_of": "2027-01-08", "sites": sites, "workloads": list(workloads)}
    return parse(json.dumps(whole)).design


def covered(design):
    conditions = briefing_of(assess(design).advice).conditions
    found = (each for each in conditions if each.kind is ConditionKind.OUTSIDE_PROTECTION)
    return {target for condition in found for target in condition.targets}


IN_GUESTS = {"second_copy": {"data": "iscsi"}, "backup": {"method": "in-guests"}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workloads", "targets"),
    [
        ([FILES | RESTORE], {("Files", Event.CORRUPTION)}),
        ([FILES | DISASTER], {("Files", Event.SITE)}),
        ([FILES], set()),
        ([FILES, APP | RESTORE], set()),
        ([FILES, APP | RESTORE | {"depends_on": "Files"}], {("App", Event.CORRUPTION)}),
        # The repository and the restore time are still those of 100 GB.
        ([FILES | RESTORE | IN_GUESTS], {("Files", Event.CORRUPTION)}),
    ],
)
def test_only_a_target_that_covers_the_data_depends_on_its_protection(workloads, targets):
    assert covered(design(*workloads)) == targets


@pytest.mark.slow
def test_the_rationale_says_that_restore_and_disaster_depend_on_it():
    text = report(assess(design(FILES | RESTORE | DISASTER)), "en")
    verdict = next(line for line in text.splitlines() if line.startswith("**"))
    assert "virtual disks of FS01 has its own protection" in verdict
    assert "with conditions" in happens(text, "Main is lost")["Files"].way
    assert "Restore from backup (with conditions)" in text
    assert "with conditions" not in happens(text, "a host fails")["Files"].way


@pytest.mark.slow
def test_without_that_protection_only_those_targets_are_missed():
    plain = design(FILES | RESTORE | DISASTER)
    rows = assess(taken(plain, TOPIC, "deny")).assessment.rows
    assert {row.event for row in rows if row.status is Status.NOT_MET} == {
        Event.SITE,
        Event.CORRUPTION,
    }
    assert covered(taken(plain, TOPIC, "confirm")) == set()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rpo", "hours"), [("30 min", 1), ("0", 1), ("59 min", 1), ("1 h", 1), ("4 h", 4), ("2 d", 24)]
)
def test_a_stricter_rpo_never_gets_a_rarer_backup(rpo, hours):
    assessment = assess(design(APP | {"restore": {"rto": "12 h", "rpo": rpo}})).assessment
    assert assessment.blueprint.sites["Main"].backup.interval_s == hours * 3600
    (row,) = (row for row in assessment.rows if row.measure is Measure.RPO and row.workload)
    assert row.achieved[1] == hours * 3600
    assert (row.status is Status.MET) == (not rpo.endswith(("min", "0")))
