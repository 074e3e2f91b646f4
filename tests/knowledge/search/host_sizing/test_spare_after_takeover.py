"""A recovery site with spare hosts carries the recovered load without them."""

import random

import pytest

from documents.report import in_one, report
from knowledge.estate.capacity.site_capacity import Shortage
from knowledge.fixes.candidates.changes import candidate_changes_for_row
from tests.support.designs.open_estates import SAN, estate, machines, proposed, with_recovery_site

SPARE = {"wishes.platform": "host-cluster", "spare_hosts": 1}
FILES = machines(2, 2, 36, 100)


def site_row(result, measure):
    about = ("DR-1", "site-loss", measure)
    (row,) = (r for r in result.assessment.rows if (r.cluster, r.event, r.measure) == about)
    return row


@pytest.mark.slow
@pytest.mark.parametrize("answers", [SPARE, {"spare_hosts": 1}, {"spare_hosts": 2}])
def test_the_proposal_is_a_cluster_that_holds_the_load_without_its_spares(answers):
    result = proposed(with_recovery_site(answers, FILES))
    cluster = result.assessment.blueprint.clusters["DR-1"]
    assert cluster.clustered
    assert (cluster.hosts - answers["spare_hosts"]) * cluster.host.memory_gb >= 72
    assert result.status == "met"


@pytest.mark.parametrize(
    ("answers", "memory", "status", "offered"),
    [(SPARE, 71, "not-met", 71), (SPARE, 72, "met", 72), ({}, 71, "met", 142)],
)
def test_stated_hosts_are_judged_without_the_spare(answers, memory, status, offered):
    site = SAN | answers | {"host_count": 2, "host_memory": memory}
    result = proposed(with_recovery_site(site, FILES))
    row = site_row(result, "memory")
    assert (row.status, row.required, row.achieved[0]) == (status, 72, offered)
    assert (result.status, row.lost_sites) == (status, ("A",))


@pytest.mark.slow
def test_the_report_names_the_case():
    site = SAN | SPARE | {"host_count": 2, "host_memory": 52}
    advice = proposed(with_recovery_site(site, FILES)).advice
    assert "replicas started, 1 of the hosts down" in report(advice, "en")
    assert "切り替え先のホスト 1 台の停止時に、DR のメモリが不足する" in report(advice, "ja")


def test_standalone_hosts_have_no_spare_and_the_remedy_is_shared_storage():
    site = {"wishes.platform": "standalone", "host_count": 2, "spare_hosts": 1}
    assessment = proposed(with_recovery_site(site, FILES)).assessment
    (row,) = (row for row in assessment.rows if row.status == "not-met")
    assert row.reason == "spare-needs-cluster"
    assert "shared_storage.iscsi" in {
        point.question for point in next(candidate_changes_for_row(assessment, row))
    }


@pytest.mark.parametrize(("hosts", "is_met"), [(2, False), (3, True)])
def test_a_spare_host_needs_quorum(hosts, is_met):
    site = SAN | SPARE | {"host_count": hosts, "wishes.witness": "nothing"}
    assert (proposed(with_recovery_site(site, FILES)).status == "met") == is_met


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_any_proposal_keeps_its_spares(seed):
    source = random.Random(seed)
    spare, sizes = source.choice((1, 2)), []
    for _ in range(3):
        sizes += machines(source.randint(1, 30), source.randint(1, 8), source.randint(2, 64), 50)
    result = proposed(with_recovery_site(SAN | {"spare_hosts": spare}, sizes))
    cluster = result.assessment.blueprint.clusters["DR-1"]
    left = cluster.hosts - spare
    assert left * cluster.host.memory_gb >= sum(size[1] for size in sizes)
    assert left * (cluster.host.cores * 4 - 2) >= sum(size[0] for size in sizes)
    for measure in ("memory", "processors"):
        row = site_row(result, measure)
        assert (row.status, row.further_hosts_down) == ("met", spare)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sizes", "shortages"),
    [
        (machines(4, 15, 10), ()),
        (machines(4, 16, 10), (Shortage.PROCESSORS,)),
        (machines(21, 1, 10), (Shortage.MEMORY,)),
        (machines(3, 16, 60) + machines(1, 16, 1), (Shortage.PLACEMENT, Shortage.PROCESSORS)),
    ],
)
def test_the_resource_that_runs_short_is_named(sizes, shortages):
    # two hosts are left, with 200 GB and 60 virtual processors
    site = SAN | {"host_count": 4, "host_memory": 100, "host_cores": 8}
    result = proposed(estate(site, APP=sizes))
    assert result.assessment.capacities["A-1"].case_with_hosts_down(2).shortages == shortages
    if Shortage.MEMORY not in shortages:
        text = in_one(result.advice, "en")
        assert "for lack of memory" not in text
        assert ("run short" in text) == (Shortage.PROCESSORS in shortages)
