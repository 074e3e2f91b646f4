"""Branches beside a head office whose storage is stated, whatever the alphabet says."""

from functools import cache

import pytest

from facts.design_file import parse
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.proposals.variants import recommended
from tests.support.example_advice import AS_OF

DEPOTS = ("Derby", "Hull", "York")
SIZE = "memory: 8, processors: 2, disk_gb: 150"


@cache
def advice():
    lines = [
        "schema: 1\nsites:",
        "- {name: Leeds, host_release: 2025, shared_storage: {iscsi: yes}}",
        "- {name: Bristol, role: dr, host_release: 2025}",
        *(f"- {{name: {depot}, host_release: 2025}}" for depot in DEPOTS),
        "links:",
        *(f"- {{between: [Leeds, {site}], replica_mbps: 50}}" for site in ("Bristol", *DEPOTS)),
        "workloads:",
        f"- {{name: DC, site: Leeds, product: ad-domain-controller, instances: 2, {SIZE}}}",
        f"- {{name: ERP, site: Leeds, product: other, survive: {{site: yes}}, {SIZE}}}",
        *(
            f"- {{name: {depot} tills, site: {depot}, product: other, {SIZE},"
            " survive: {isolation: yes}, tolerated: {outage: 1 h}}"
            for depot in DEPOTS
        ),
    ]
    return recommended(parse("\n".join(lines)).design, AS_OF)


@pytest.mark.slow
def test_identical_branches_are_built_alike():
    clusters = [blueprint_of(advice()).clusters_at(depot)[0] for depot in DEPOTS]
    assert len({(own.clustered, own.hosts, own.storage.kind) for own in clusters}) == 1


def test_their_controllers_replicate_over_the_stated_lines():
    lines = [part for part in blueprint_of(advice()).infrastructure if part.kind is PartKind.LINE]
    ends = {frozenset((line.place.site, line.to.site)) for line in lines}
    assert ends == {frozenset(("Leeds", site)) for site in ("Bristol", *DEPOTS)}
    assert Ownership.UNKNOWN not in {line.state for line in lines}
