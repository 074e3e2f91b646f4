"""Standalone hosts are maintained by live migration without shared storage. Model-labelled."""

import random

import pytest
import yaml

from facts.design_file import parse
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.fixes.candidates.changes import candidate_changes_for_row
from knowledge.search.changes import design_with_changes
from knowledge.search.proposals.variants import recommended

AS_OF = "2026-12-29"
OFFICE = {
    "name": "Office",
    "host_release": 2022,
    "host_count": 2,
    "host_cores": 16,
    "host_memory": 128,
    "wishes": {"platform": "standalone"},
}
ORDERS = {
    "name": "Orders",
    "site": "Office",
    "product": "other",
    "instances": 2,
    "processors": 4,
    "memory": 12,
    "disk_gb": 150,
    "survive": {"host": "no", "maintenance": "yes"},
}


def design_of(site=None, workload=None):
    sites, workloads = [OFFICE | (site or {})], [ORDERS | (workload or {})]
    return parse(yaml.safe_dump({"schema": 1, "sites": sites, "workloads": workloads})).design


def assessed(site=None, workload=None):
    return assessment_of(recommended(design_of(site, workload), AS_OF))


def maintenance(assessment, measure=Measure.SURVIVAL):
    (row,) = (r for r in assessment.rows if (r.event, r.measure) == (Event.MAINTENANCE, measure))
    return row


def ordered(assessment, kind):
    return sum(item.count for item in assessment.order_items if item.kind is kind)


@pytest.mark.slow
@pytest.mark.parametrize(
    "site",
    [
        {},
        {"host_trust": "trusted"},
        {"host_release": 2025},
        {"shared_storage": {"iscsi": "yes"}},
        {"volume_gb": 2000},
    ],
)
def test_running_machines_move_with_their_disks(site):
    assessment = assessed(site)
    row = maintenance(assessment)
    assert (row.status, row.reason, assessment.status) == ("met", "moves-with-disks", "met")
    assert not assessment.blueprint.clusters[row.cluster].clustered


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "workload"),
    [
        ({"host_trust": "workgroup"}, {}),
        ({"host_trust": "untrusted"}, {}),
        ({"host_count": 1}, {}),
        ({"host_release": "2008R2"}, {"guest_system": "2008R2"}),
        ({"host_processors": "other-makers"}, {}),
        ({}, {"gpu": "whole"}),
        ({}, {"product": "skype-for-business", "deployment": "standalone", "instances": 1}),
        ({}, {"second_copy": {"data": "pass-through"}}),
    ],
)
def test_a_machine_that_cannot_move_is_shut_down(site, workload):
    row = maintenance(assessed(site, workload))
    assert row.status == "not-met"
    assert row.is_planned_stop


@pytest.mark.parametrize(("memory", "status"), [(60, "met"), (70, "not-met")])
def test_the_other_host_needs_the_memory(memory, status):
    assessment = assessed(workload={"memory": memory})
    assert maintenance(assessment).status == status
    assert maintenance(assessment, Measure.MEMORY).status == status


@pytest.mark.parametrize(("size", "status"), [(500, "not-met"), (620, "at-risk"), (1200, "met")])
def test_the_other_host_needs_the_disk_space(size, status):
    """Each host has half of the volumes, and has to hold both disks of 150 GB."""
    assessment = assessed({"volume_gb": size})
    assert maintenance(assessment).status == status
    assert maintenance(assessment, Measure.DISK).required == 600


def test_more_disk_space_is_the_cure():
    design = design_of({"volume_gb": 500})
    assessment = assessment_of(recommended(design, AS_OF))
    changes = next(iter(candidate_changes_for_row(assessment, maintenance(assessment))))
    assert [point.question for point in changes] == ["volume_gb"]
    assert (
        assessment_of(recommended(design_with_changes(design, changes.items()), AS_OF)).status
        == "met"
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_maintenance_is_met_only_if_whole_disks_fit_on_the_other_hosts(seed):
    chance = random.Random(seed)
    hosts, per_host = chance.randint(2, 4), chance.randint(1, 2)
    each = chance.randrange(500 * per_host, 1500 * per_host)
    assessment = assessed(
        {"host_count": hosts, "volume_gb": hosts * each},
        {"instances": hosts * per_host, "disk_gb": 500},
    )
    fits = (hosts - 1) * (each // 500) >= hosts * per_host
    assert fits or maintenance(assessment).status != "met"


def test_new_hosts_are_ordered_with_space_and_licences_for_the_moves():
    large = {"instances": 4, "disk_gb": 2000}
    staying = assessed(workload=large | {"survive": {"host": "no"}})
    moving = assessed(workload=large)
    assert ordered(staying, Kind.HOST_CAPACITY) < 16 <= ordered(moving, Kind.HOST_CAPACITY)
    assert ordered(staying, Kind.WINDOWS_LICENCE) == 32
    assert ordered(moving, Kind.WINDOWS_LICENCE) == 64


def test_a_replica_serves_the_failure_and_a_move_the_maintenance():
    limits = {"survive": {"maintenance": "yes"}, "tolerated": {"outage": "2 h"}}
    assessment = assessed(workload=limits)
    assert (maintenance(assessment).status, assessment.status) == ("met", "met")


def test_shared_storage_is_still_clustered_unless_standalone_hosts_are_preferred():
    row = maintenance(assessed({"shared_storage": {"iscsi": "yes"}, "wishes": {}}))
    assert (row.status, row.reason) == ("met", "move")
