"""If stating one open choice gives a design that meets the limits, the search finds one itself."""

import random

import pytest

from facts.design import Design, Entity, Link
from facts.products import Trait, has_trait, products_by_id
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.parts import PartKind
from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.proposals.regrouping import ONE_STRETCHED
from knowledge.search.proposals.variants import propose
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import thinned

SITE = {"host_release": "2025", "witness.azure": "yes", "local_controller": "outside"}
SIZE = {"site": "A", "processors": 4, "memory": 16, "disk_gb": 150}
TWO_BUILDINGS = {"witness.two_places": "yes", "places.round_trip": "up-to-5"}
MINUTE = 60


def design_of(workload, *, site=None, round_trip=""):
    """One workload at A; with a round trip there is a recovery site B."""
    sites, links = [Entity("A", SITE | (site or {}))], ()
    if round_trip:
        sites.append(Entity("B", SITE | {"role": "dr"}))
        links = (Link(("A", "B"), {"round_trip": round_trip, "replica_mbps": 10_000}),)
    return Design(sites=tuple(sites), links=links, workloads=(Entity("W", SIZE | workload),))


def sound_variants(proposal):
    """Those that meet the limits and need nothing but what the design has stated."""
    return [
        variant
        for variant in proposal.variants
        if variant.condition in ("", ONE_STRETCHED)
        and assessment_of(variant.advice).status == "met"
    ]


@pytest.mark.slow
def test_sites_5_ms_apart_are_offered_the_stretched_cluster_first():
    limits = {"disaster.outage": 30 * MINUTE, "disaster.loss": 0}
    design = design_of({"product": "other", "instances": 20, **limits}, round_trip="up-to-5")
    proposal = propose(design, AS_OF)
    assert sound_variants(proposal) == [proposal.variants[0]]
    taken = assessment_of(proposal.choose(1).advice)
    (cluster,) = taken.blueprint.clusters.values()
    assert (cluster.stretched, cluster.is_campus_cluster, cluster.round_trip) == (
        True,
        False,
        "up-to-5",
    )
    assert sum(part.kind is PartKind.ARRAY for part in taken.blueprint.infrastructure) == 2
    assert taken.status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(("site", "round_trip"), [(TWO_BUILDINGS, ""), ({}, "up-to-5")])
def test_arrays_mirror_where_the_standard_edition_limits_storage_replica(site, round_trip):
    workload = {"product": "other", "disaster.outage": 10 * MINUTE, "disaster.loss": 0}
    design = design_of(workload, site=site | {"host_edition": "standard"}, round_trip=round_trip)
    assert [variant.pattern for variant in sound_variants(propose(design, AS_OF))] == [
        "stretched-array"
    ]


@pytest.mark.parametrize(
    "workload",
    [
        {"product": "web-server", "guest_system": "linux", "stateful": "no", "instances": 4},
        {"product": "dynamics"},
    ],
)
def test_a_farm_gets_its_load_balancer(workload):
    result = assessment_of(
        propose(design_of(workload | {"tolerated.outage": MINUTE}), AS_OF).advice
    )
    assert (result.blueprint.workloads["W"].deployment, result.status) == ("farm", "met")
    assert any(part.kind is PartKind.LOAD_BALANCER for part in result.blueprint.infrastructure)


def random_design(source):
    """Without what is never presumed: that another vendor's servers, or listed ones, can pair."""
    own = [name for name in products_by_id() if not has_trait(name, Trait.THIRD_PARTY)]
    workload = {"product": source.choice([*own, *["web-server", "sql-server"] * 3])}
    workload["tolerated.outage"] = source.choice((1, 2, 15)) * MINUTE
    if workload["product"] == "web-server":
        workload["guest_system"] = source.choice(("linux", "2022"))
    if source.random() < 0.3:
        workload["instances"] = 2
    if source.random() < 0.3:
        workload[f"survive.{source.choice(('service', 'guest-system', 'maintenance'))}"] = "yes"
    shape = source.choice(("one room", "two buildings", "up-to-5", "more"))
    if shape != "one room":
        workload["disaster.outage"] = source.choice((10, 30, 240)) * MINUTE
        workload["disaster.loss"] = source.choice((0, 15)) * MINUTE
    site = source.choice(({}, {"host_edition": "standard"}))
    if shape == "two buildings":
        return design_of(workload, site=site | TWO_BUILDINGS)
    return design_of(workload, site=site, round_trip="" if shape == "one room" else shape)


def open_choices(design):
    """Yield single answers that an architect could give in place of a proposal."""
    for deployment in products_by_id()[design.workload("W").answers["product"]].deployments:
        if deployment not in ("standalone", "vendor"):
            yield Point("workload", ("W",), "deployment"), deployment
    yield from changes_at_site("A", {"shared_storage.fc-san": "yes", "shared_storage.iscsi": "yes"})
    yield from changes_at_site("A", {"host_count": 4})


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(16), 16))
def test_no_single_answer_turns_a_miss_into_met(seed):
    design = random_design(random.Random(seed))
    proposal = propose(design, AS_OF)
    better = (
        choice
        for choice in open_choices(design)
        if sound_variants(propose(design_with_changes(design, [choice]), AS_OF, proposal.advice))
    )
    assert sound_variants(proposal) or not list(better)
