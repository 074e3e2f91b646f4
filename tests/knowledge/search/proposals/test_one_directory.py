"""A head office and its plants have one directory. Expectations are model-labelled."""

import random
from collections import Counter
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from diagrams.views import cached_diagram_of_advice
from facts import tiers
from facts.design import Design, Entity
from facts.sections.machines import Machine
from hyperv_ha_advisor import assess, load, report
from knowledge.search.changes import Point, design_with_changes, with_edited_answers
from knowledge.text.catalogue import phrase
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import thinned
from tests.support.outputs.design_chapters import protection, settings

DC = "ad-domain-controller"
PLANTS = ("Plant A", "Plant B", "Plant C")
AS_LISTED = {"HQ": 2, **dict.fromkeys(PLANTS, 1)}


@cache
def plants():
    """Three plants whose machines have to keep running with the line down."""
    design = load(Path(__file__).with_name("plants.yaml"))
    critical = design.tier("Critical")
    return tiers.replace_tier_definition(
        design, critical, with_edited_answers(critical, {"survive.isolation": "yes"})
    )


def without_controller(design, name):
    return replace(design, workloads=tuple(item for item in design.workloads if item.name != name))


def controllers(result):
    """How many controllers run or are stored at each site."""
    blueprint = result.assessment.blueprint
    return Counter(
        site
        for site in blueprint.sites
        for vm in blueprint.machines_at(site)
        if blueprint.workloads[vm.workload].product == DC
    )


@pytest.mark.release
def test_plants_with_their_own_controllers_get_none_added_and_keep_their_witness():
    result = assess(plants(), AS_OF)
    assert (result.status, controllers(result)) == ("met", AS_LISTED)
    for plant in PLANTS:
        (cluster,) = result.assessment.blueprint.clusters_at(plant)
        assert (cluster.hosts, cluster.witness.location) == (2, "site")
    text = report(result, "en")
    witnesses = settings(text, "witness")
    (at_plants,) = (row for row in witnesses if PLANTS[0] in row["Value"])
    assert phrase("settings.witness.at-the-site", "en") in at_plants["Why"]
    (row,) = (row for row in protection(text) if row["Systems"].startswith("HQ-DC01"))
    assert row["Replication to HQ"].lower() == phrase("why_design.copy.peers.label", "en")


@pytest.mark.release
def test_only_the_plant_without_a_controller_gets_one():
    result = assess(without_controller(plants(), "PB-DC"), AS_OF)
    assert (result.status, controllers(result)) == ("met", AS_LISTED)
    assert "WAN link or cluster is down, we add a domain controller at Plant B," in report(
        result, "en"
    )
    drawn = cached_diagram_of_advice(
        result.advice, "en"
    ).topology_with_card_per_cluster.bands_on_card("Plant B-1")
    assert [band.method for band in drawn].count("controllers") == 1


@pytest.mark.slow
def test_a_plant_that_refuses_one_misses_the_requirement():
    refusal = [(Point("site", ("Plant B",), "local_controller"), "listed")]
    result = assess(design_with_changes(without_controller(plants(), "PB-DC"), refusal), AS_OF)
    missed = {(row.cluster, row.event) for row in result.assessment.rows if row.status != "met"}
    assert (result.status, missed) == ("not-met", {("Plant B-1", "isolation")})


@pytest.mark.slow
def test_copies_go_to_the_largest_site_whatever_its_name():
    design = plants()
    sites = tuple(replace(site, name=site.name.replace("HQ", "Tokyo")) for site in design.sites)
    workloads = tuple(
        with_edited_answers(item, {"site": item.answers["site"].replace("HQ", "Tokyo")})
        for item in design.workloads
    )
    blueprint = assess(
        replace(design, sites=sites, workloads=workloads), AS_OF
    ).assessment.blueprint
    assert {item.copy.target for item in blueprint.workloads.values() if item.copy} == {"Tokyo-1"}


def random_groups(source):
    """Sites, and the machines that share site, product and needs."""
    sites = [Entity(name, {"host_release": "2025"}) for name in "ABC"[: source.randint(1, 3)]]
    groups = []
    for site in sites:
        needs = {
            "site": site.name,
            "guest_system": "2022",
            "survive.isolation": source.choice(["yes", "no"]),
            "survive.site": source.choice(["yes", "no"]) if sites[1:] else "no",
        }
        counts = {DC: source.randint(site is sites[0], 3), "other": source.randint(1, 9)}
        for product, count in counts.items():
            machines = [
                Machine(f"{site.name}-{product}-{n}", 2, source.choice([4, 8, 32]), 100)
                for n in range(count)
            ]
            groups += [({**needs, "product": product}, machines)] * bool(machines)
    return tuple(sites), groups


def grouped_design(sites, groups, size):
    workloads = (
        Entity(machines[start].name, answers, tuple(machines[start : start + size]))
        for answers, machines in groups
        for start in range(0, len(machines), size)
    )
    return Design(sites=sites, workloads=tuple(workloads))


def outcome(design):
    result = assess(design, AS_OF)
    hosts = [
        (cluster.site, cluster.hosts, cluster.host.cores, cluster.host.memory_gb)
        for cluster in result.assessment.blueprint.clusters.values()
    ]
    return result.status, controllers(result), hosts


@pytest.mark.slow
@pytest.mark.parametrize(
    "seed",
    thinned(
        [*range(2), *(pytest.param(seed, marks=pytest.mark.release) for seed in range(2, 18))], 2
    ),
)
def test_another_grouping_gives_the_same_hosts_controllers_and_verdict(seed):
    sites, groups = random_groups(random.Random(seed))
    together, *others = (outcome(grouped_design(sites, groups, size)) for size in (9, 2, 1))
    assert others == [together] * 2
