"""How a site that needs several clusters is divided, and what its array and its limits say."""

import random
from collections import Counter

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import report
from knowledge.search.proposals.variants import taken
from tests.support.designs.open_estates import (
    S2D,
    SAN,
    clusters,
    estate,
    machines,
    proposed,
    with_second_site,
)

ISCSI = {"shared_storage.iscsi": "yes"}
KINDS = {
    "AD": {"product": "ad-domain-controller", "deployment": "multi-master"},
    "Test": {"environment": "test"},
}
WIDE = machines(64, 48, 192, 3000)


def places(result, name):
    members = result.assessment.blueprint.workloads[name].machines
    return Counter(vm.cluster for vm in members if vm.cluster.startswith("A"))


@pytest.mark.slow
@pytest.mark.parametrize("site", [{}, {"host_count": 18, "clusters.max_hosts": 16}])
def test_test_systems_form_the_boundary_and_controllers_are_spread(site):
    design = estate(ISCSI | site, KINDS, AD=machines(4, 4, 16, 100), Live=WIDE, Test=WIDE)
    result = proposed(design)
    assert places(result, "Live") == {"A-1": 64}
    assert places(result, "Test") == {"A-test-systems": 64}
    assert places(result, "AD") == {"A-1": 2, "A-test-systems": 2}
    assert result.status == "met"
    again = proposed(parse(write(taken(result.advice.design))).design)
    assert again.assessment.rows == result.assessment.rows


@pytest.mark.slow
def test_the_rationale_names_the_test_cluster_and_the_ports():
    result = proposed(estate(ISCSI, KINDS, AD=machines(4, 4, 16, 100), Live=WIDE, Test=WIDE))
    english, japanese = report(result, "en"), report(result, "ja")
    assert all(text in english for text in ("Test cluster", "12 host ports"))
    assert "検証用クラスター" in japanese
    assert "test-systems" not in english + japanese


@pytest.mark.parametrize(("live", "tests", "count"), [(20, 20, 1), (128, 1, 2)])
def test_test_systems_never_add_a_cluster(live, tests, count):
    result = proposed(estate(ISCSI, KINDS, Live=(WIDE * 2)[:live], Test=WIDE[:tests]))
    assert [cluster.purpose for cluster in clusters(result)] == ["general"] * count


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_controllers_are_spread_evenly_and_fare_no_worse_for_it(seed):
    source = random.Random(seed)
    site = source.choice((SAN, S2D)) | {"clusters.plan": "; ".join(["3"] * source.randint(2, 3))}
    limits = {"tolerated.outage": 60, "disaster.outage": 3600, "disaster.loss": 900}
    sizes = {"AD": machines(source.randint(2, 5), 2, 8, 100), "APP": machines(20, 4, 16, 100)}
    spread, together = (
        estate(site, {"AD": KINDS["AD"] | limits | pin}, **sizes) for pin in ({}, {"cluster": "1"})
    )
    if seed % 2:
        spread, together = (with_second_site(own, {"role": "dr"}) for own in (spread, together))
    first, second = proposed(spread), proposed(together)
    counts = [places(first, "AD")[own.name] for own in clusters(first) if own.site == "A"]
    assert max(counts) - min(counts) <= 1
    assert list(places(second, "AD")) == ["A-1"]
    assert [
        (row.workload, row.event, row.measure, row.status, row.achieved)
        for row in first.assessment.rows
        if row.workload
    ] == [
        (row.workload, row.event, row.measure, row.status, row.achieved)
        for row in second.assessment.rows
        if row.workload
    ]


@pytest.mark.parametrize(("hosts", "array_ports"), [(2, 4), (8, 4), (9, 8), (31, 16)])
def test_the_ports_of_an_array_grow_with_its_hosts(hosts, array_ports):
    order = proposed(
        estate(SAN | {"host_count": hosts}, APP=machines(4, 2, 8, 100))
    ).assessment.order_items
    (ports,) = (item.count for item in order if item.price_code == "switch-port/fc")
    assert ports == 2 * hosts + array_ports


@pytest.mark.slow
@pytest.mark.parametrize(
    ("storage", "hosts", "words"),
    [(S2D, 16, "at its supported limit"), (SAN, 16, "limit that we plan with"), (S2D, 15, "")],
)
def test_a_cluster_at_its_size_limit_says_so(storage, hosts, words):
    text = report(
        proposed(estate(storage | {"host_count": hosts}, APP=machines(4, 2, 8, 100))), "en"
    )
    assert words in text
    assert ("another cluster" in text) is bool(words)
