"""Shapes that an architect would operate: no needless warning, cluster or server model."""

import random

import pytest

from facts.design import Entity
from knowledge.search.host_counts import host_count_alternatives
from tests.support.designs.open_estates import (
    S2D,
    SAN,
    clusters,
    estate,
    machines,
    proposed,
    with_second_site,
)

MAIL = {"product": "exchange", "product_release": "2025", "tolerated.outage": 120}


def warns_of_a_small_pool(advice):
    return any(finding.id == "small-pool" for finding in advice.findings)


def test_four_hosts_win_against_three_large_ones_with_the_same_licences():
    # with growth, 2,153 GB fit on two hosts of 1,536 GB and on three of 1,024 GB
    sizes = {
        "DB": machines(2, 16, 256, 2000),
        "APP": machines(58, 4, 16, 600),
        "OFFICE": machines(27, 2, 8, 150),
    }
    result = proposed(estate(S2D | {"growth_percent": 30}, **sizes))
    (cluster,) = clusters(result)
    assert (cluster.hosts, cluster.hosts * cluster.host.cores) == (4, 3 * 64)
    assert (result.status, warns_of_a_small_pool(result.advice)) == ("met", False)


def test_three_of_the_smallest_hosts_get_no_fourth():
    (cluster,) = clusters(proposed(estate(S2D, APP=machines(14, 2, 8, 100))))
    assert cluster.hosts == 3


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_a_fourth_host_is_left_out_only_if_it_costs_more(seed):
    source = random.Random(seed)
    sizes = machines(source.randint(30, 130), source.choice((2, 4)), source.choice((12, 20)), 200)
    result = proposed(estate(S2D, APP=sizes))
    by_hosts = {count.cluster.hosts: count for count in host_count_alternatives(result.advice)}
    assert result.status == "met"
    if warns_of_a_small_pool(result.advice):
        three, four = by_hosts[3], by_hosts[4]
        assert four.cost.sign > 0 or sum(four.licences.values()) > sum(three.licences.values())


def test_one_passive_machine_gets_no_cluster():
    design = estate(
        SAN, {"Mail": MAIL}, Mail=machines(1, 12, 128, 2000), APP=machines(60, 8, 24, 100)
    )
    result = proposed(with_second_site(design, SAN | {"role": "dr"}))
    assert [cluster.name for cluster in clusters(result)] == [
        "A-1",
        "A-Exchange",
        "B-1",
        "B-Exchange",
    ]
    recovery = clusters(result)[-1]
    assert (recovery.hosts, recovery.clustered, recovery.host.cores) == (1, False, 16)
    assert result.status == "met"


def test_sites_that_both_run_systems_share_a_model():
    # alone, B would take 2 hosts of 64 cores for what 4 of A's model carry
    design = estate(SAN, APP=machines(70, 4, 16, 100))
    own = {
        "site": "B",
        "product": "other",
        "instances": 30,
        "processors": 4,
        "memory": 8,
        "disk_gb": 100,
    }
    result = proposed(with_second_site(design, SAN, Entity("Local", own)))
    assert len({(c.host.cores, c.host.installed_memory_gb) for c in clusters(result)}) == 1
    assert result.status == "met"
