"""Several clusters at one site: when they arise, how the user changes them, what follows them."""

from collections import Counter
from dataclasses import replace

import pytest

from diagrams.failure_view import failure_view
from diagrams.views import cached_diagram_of_advice
from documents.chapters.figures import dot_texts_by_drawing_name
from facts.design import Entity, Link
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, report
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.search.changes import design_with_changes
from knowledge.search.proposals.variants import taken
from knowledge.text.estate.places import cluster_display_name
from tests.support.designs.open_estates import (
    AS_OF,
    S2D,
    SAN,
    clusters,
    estate,
    judged,
    machines,
    proposed,
)
from tests.support.knowledge.cables import cable_plan

SOURCES = {name: machines(4, 2, 8, 50, name) for name in ("Prod", "Test", "DMZ")}


def placed(result):
    workloads = result.assessment.blueprint.workloads.values()
    return Counter(vm.cluster for item in workloads for vm in item.machines)


def reasons(assessment):
    return {row.reason for row in assessment.rows if row.status != "met"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "answers", "expected"),
    [
        ({}, {}, {"A-1": 8, "A-DMZ": 4}),
        ({"clusters.by_source": "merge"}, {}, {"A-1": 12}),
        ({"clusters.by_source": "all"}, {}, {"A-Prod": 4, "A-Test": 4, "A-DMZ": 4}),
        ({}, {"DMZ": {"cluster": "general"}}, {"A-1": 12}),
        ({}, {"Test": {"cluster": "A-dmz"}}, {"A-1": 4, "A-DMZ": 8}),
        ({}, {"Test": {"cluster": "2"}}, {"A-1": 4, "A-2": 4, "A-DMZ": 4}),
        ({"host_count": 6}, {}, {"A-1": 12}),
        ({"host_count": 6}, {"Test": {"cluster": "検証"}}, {"A-1": 8, "A-検証": 4}),
        ({"host_count": 6, "clusters.max_hosts": 3}, {}, {"A-1": 6, "A-2": 6}),
        ({"clusters.plan": "general: 4; Test: 3, 24 cores"}, {}, {"A-1": 8, "A-Test": 4}),
    ],
)
def test_merging_splitting_and_moving(site, answers, expected):
    result = proposed(estate(S2D | site, answers, **SOURCES))
    assert (placed(result), result.status) == (expected, "met")
    again = proposed(parse(write(taken(result.advice.design))).design)
    assert again.assessment.rows == result.assessment.rows


@pytest.mark.parametrize(("site", "hosts"), [({}, [11, 11]), ({"clusters.max_hosts": 64}, [21])])
def test_above_16_hosts_a_cluster_is_split(site, hosts):
    result = proposed(
        estate({"growth_percent": 0} | SAN | {"host_memory": 100} | site, APP=machines(200, 1, 10))
    )
    assert ([item.hosts for item in clusters(result)], result.status) == (hosts, "met")


@pytest.mark.slow
def test_a_cluster_holds_8000_machines():
    design = estate(SAN, APP=machines(8001, 1, 1))
    result = proposed(design)
    assert (len(placed(result)), result.status) == (2, "met")
    assert "too-many-machines" in reasons(judged(design, {"host_count": 16}))


@pytest.mark.slow
def test_twenty_hosts_with_s2d_are_two_clusters_of_one_site():
    result = assess(estate({"host_count": 20}, APP=machines(40, 2, 8, 50)), AS_OF, variant=2)
    built = [(item.site, item.hosts, item.storage.kind) for item in clusters(result)]
    assert (built, result.status) == ([("A", 10, "s2d")] * 2, "met")


@pytest.mark.parametrize(
    ("count", "edition", "apart"),
    [(12, "enterprise", 12), (2, "enterprise", 0), (12, "standard", 0)],
)
def test_sql_server_is_kept_apart_where_that_saves_licences(count, edition, apart):
    answers = {"DB": {"product": "sql-server", "sql_edition": edition}}
    result = proposed(estate(SAN, answers, DB=machines(count, 8, 32), APP=machines(90, 4, 8)))
    assert placed(result)["A-SQL"] == apart


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "reason"),
    [
        ({"clusters.plan": "general: 4; DMZ: 1"}, "too-few-hosts"),
        ({"clusters.plan": "4; DMZ: 2", "wishes.pool_resiliency": "three-way-mirror"}, "refused"),
        ({"clusters.plan": "4, RDMA; DMZ: 3", "adapters_speed": "below-10"}, "refused"),
        ({"clusters.plan": "general: 17; DMZ: 3"}, "refused"),
        ({"clusters.plan": "general: 4; DMZ: 3, 2 x 1920"}, "too-few-drives"),
        ({"clusters.plan": "general: 4; DMZ: 3, 30 x 15360"}, "pool-too-large"),
        ({"clusters.plan": "general: 4; DMZ: 3", "host_count": 9}, "hosts-do-not-add-up"),
        ({"clusters.plan": "general: 4"}, "no-such-cluster"),
    ],
)
def test_every_cluster_of_a_stated_plan_is_checked(site, reason):
    result = proposed(estate(S2D | site, {"DMZ": {"cluster": "DMZ"}}, **SOURCES))
    assert reason in reasons(result.assessment)
    assert result.exit_status == 1


@pytest.mark.parametrize("plan", ["DMZ", "DMZ: 0", "DMZ: 65", "a: 3, 4", "a: 16 cores", "3;" * 201])
def test_a_faulty_plan_is_refused(plan):
    (problem,) = parse(write(estate({"clusters.plan": plan}))).problems
    assert problem.code == "cluster-plan"


@pytest.mark.slow
def test_a_workload_fails_with_its_worst_part_and_is_cured_there():
    site = SAN | {"clusters.plan": "general: 3, 100 GB; DMZ: 2, 20 GB"}
    design = estate(site, APP=SOURCES["Prod"] + SOURCES["DMZ"])
    result = proposed(design)
    missed = [row for row in result.assessment.rows if row.status == "not-met"]
    assert {row.workload or row.cluster for row in missed} == {"APP", "A-DMZ"}
    for row in missed:
        cure = cure_for_row(result.advice, row)
        assert proposed(design_with_changes(design, cure.changes)).status == "met"


@pytest.fixture(scope="module")
def replicated():
    design = estate(SAN, APP=SOURCES["Prod"] + SOURCES["DMZ"])
    recovery = Entity("B", {"role": "dr", "host_release": "2025", **SAN})
    link = Link(("A", "B"), {"replica_mbps": 1000})
    return proposed(replace(design, sites=(*design.sites, recovery), links=(link,)))


def test_replicas_stay_apart_and_need_room_on_each_target(replicated):
    assert placed(replicated) == dict.fromkeys(("A-1", "A-DMZ", "B-1", "B-DMZ"), 4)
    assert replicated.status == "met"
    short = judged(replicated.advice.design, {"clusters.plan": "2, 99 GB; DMZ: 2, 8 GB"}, "B")
    assert ("APP", "site-loss", "not-met") in {(r.workload, r.event, r.status) for r in short.rows}


@pytest.mark.slow
def test_drawings_and_cables_follow(replicated):
    advice = replicated.advice
    drawn = cached_diagram_of_advice(advice, "en").topology
    assert list(drawn.cards) == ["A-1", "A-DMZ", "B-1", "B-DMZ"]
    assert len({host for it in drawn.cards.values() for host in it.hosts[0]}) == 8
    routes = {(band.home, band.card) for band in drawn.bands.values() if band.route}
    assert routes == {("A-1", "B-1"), ("A-DMZ", "B-DMZ")}
    assert {cable.host for cable in cable_plan(advice, "A")} == {1, 2, 3, 4}
    loss = next(item for item in replicated.assessment.platform_failures if item.id == "site")
    lines = failure_view(advice, loss, "en").alternative_text.splitlines()
    assert lines[0].startswith("If A is lost")
    assert sum("manual VM failover" in line for line in lines) == 4, "a band on each cluster"
    drawings = dot_texts_by_drawing_name(advice, "en")
    details, text = drawings["physical-2"] + drawings["physical-3"], report(replicated, "en")
    for name in ("Main cluster", "DMZ cluster"):
        assert drawings["physical"].count(name) == 2
        assert details.count(name) == 2 + 2  # on the cards, and in the title of their page
        assert f"A / {name}" in text
        assert f"B / {name}" in text


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_report_has_a_row_for_each_cluster(replicated, language):
    rows = report(replicated, language, appendices=True).splitlines()
    for cluster in placed(replicated):
        name = cluster_display_name(replicated.assessment.blueprint, cluster, language)
        assert any(name in row.partition(" | ")[0] and "vCPU" in row for row in rows)
