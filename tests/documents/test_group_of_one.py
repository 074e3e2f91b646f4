"""A deployment for several servers that is given one: no witness is bought, no plural printed."""

import re

import pytest

from documents.report import in_one
from facts.products import products_by_id
from knowledge.estate.planning.build import blueprint_of
from tests.support.finished_designs import finished

SITES = """
schema: 1
sites:
- {name: A, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes},
   witness: {share: SHARE}}
- {name: B, role: dr, host_release: 2025, host_count: 1}
workloads:
"""
GROUP = "name: DB, product: sql-server, deployment: ag"
COPIED = "survive: {site: yes}, second_copy: {site: B}"


def advised(*systems, share="outside"):
    lines = "".join(f"- {{site: A, instances: 1, memory: 8, {system}}}\n" for system in systems)
    return finished(SITES.replace("SHARE", share) + lines, "2026-12-25")


@pytest.mark.release
@pytest.mark.parametrize("share", ["outside", "same-cluster"])
def test_no_single_server_gets_a_witness_or_a_plural(share):
    advice = advised(
        *(
            f"name: {key} {word}, product: {key}, deployment: {word}"
            for key, product in products_by_id().items()
            for word in product.deployments
        ),
        share=share,
    )
    workloads = blueprint_of(advice).workloads.values()
    assert {workload.group.kind for workload in workloads if workload.group} >= {"ag", "dag"}
    assert not [
        workload.name for workload in workloads if workload.group and workload.group.witness
    ]
    assert {len(workload.machines) for workload in workloads} == {1}
    plurals = (
        r"(?<![\d.,]) ?\b1 (?:\w+ )?(?:members|VMs|servers|nodes|votes|hosts|copies|replicas)\b"
    )
    assert not re.findall(plurals, in_one(advice, "en"))


@pytest.mark.parametrize("more", [COPIED, "guest_witness: file-share"])
def test_a_witness_stays_for_a_partner_elsewhere_and_where_it_is_stated(more):
    group = blueprint_of(advised(f"{GROUP}, {more}")).workloads["DB"].group
    assert (group.members, group.witness.kind) == (1, "file-share")
