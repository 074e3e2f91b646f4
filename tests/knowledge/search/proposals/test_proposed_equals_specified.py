"""Writing one proposed value into the design changes neither status nor hardware."""

import random

import pytest

from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.proposals.variants import recommended
from tests.support.designs.open_estates import (
    clusters,
    estate,
    machines,
    proposed,
    with_recovery_site,
)
from tests.support.designs.sized_designs import AS_OF
from tests.support.knowledge.specified_proposals import (
    SHAPES,
    differences_when_specified,
    open_estate,
    proposed_values,
)
from tests.support.long_proofs import thinned


def offenders(seed, count=None):
    design = open_estate(seed)
    advice = recommended(design, AS_OF)
    changes = list(proposed_values(design, advice))
    return {
        (*point.key, value): differences
        for point, value in random.Random(seed).sample(changes, count or len(changes))
        if (differences := differences_when_specified(design, advice, (point, value)))
    }


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(len(SHAPES)), 4))
def test_some_proposed_values_of_each_kind_of_estate(seed):
    assert not offenders(seed, count=3)


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(25), 25))
def test_every_proposed_value(seed):
    assert not offenders(seed)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [16, 21], ids=["file server", "farm"])
def test_preferring_the_proposed_replication_of_a_product(seed):
    design, wish = open_estate(seed), Point("workload", ("Core",), "wishes.second_copy")
    assert not differences_when_specified(design, recommended(design, AS_OF), (wish, "application"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wish", "hosts"),
    [
        ({"wishes.witness": "file-share"}, 2),
        ({"wishes.witness": "cloud", "witness.azure": "yes"}, 2),
        ({"wishes.pool_resiliency": "nested-two-way-mirror"}, 2),
        ({"wishes.witness": "nothing"}, 3),
        ({"wishes.pool_resiliency": "three-way-mirror"}, 3),
    ],
)
def test_only_a_wish_that_two_hosts_cannot_follow_buys_a_third(wish, hosts):
    design = estate({"shared_storage.s2d": "yes", **wish}, APP=machines(4, 2, 8, 100))
    assert [cluster.hosts for cluster in clusters(proposed(design))] == [hosts]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("main", "count", "recovery"),
    [("s2d", 51, "s2d"), ("iscsi", 51, "iscsi"), ("s2d", 50, "local")],
)
def test_more_than_50_copies_get_a_cluster_on_the_specified_storage(main, count, recovery):
    storage = {"shared_storage.fc-san": None, f"shared_storage.{main}": "yes"}
    design = with_recovery_site({}, machines(count, 2, 8, 100))
    result = proposed(design_with_changes(design, changes_at_site("A", storage)))
    assert {own.site: own.storage.kind for own in clusters(result)} == {"A": main, "DR": recovery}


@pytest.mark.slow
@pytest.mark.parametrize("replication", ["storage-replica", "array", "array-asynchronous"])
@pytest.mark.parametrize("storage", ["fc-san", "iscsi", "shared-sas"])
def test_a_stretched_cluster_starts_with_two_hosts_in_each_place_on_any_array(storage, replication):
    site = {"witness.two_places": "yes", "witness.azure": "yes", "places.round_trip": "up-to-1"}
    site |= {f"shared_storage.{storage}": "yes", "places.replication": replication}
    design = estate(site, APP=machines(4, 2, 8, 100))
    assert [cluster.hosts for cluster in clusters(proposed(design))] == [4]
