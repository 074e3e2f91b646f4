"""The methods table, the proposals and the rules agree on a guest cluster's storage."""

import itertools

import pytest
import yaml

from facts.releases import HOST_RELEASES
from knowledge.reasoning.advisor import facts_of
from knowledge.search.proposals.answers.shared_disks import propose_guest_cluster_disks
from knowledge.tables.method_support import shared_disk_kinds_for_workload
from knowledge.terms import BARRING
from knowledge.topics.guests.guest_storage import KINDS
from tests.support.finished_designs import finished

SQL = {"product": "sql-server", "deployment": "fci"}
OTHER = {"product": "other", "cluster_aware": "yes", "wishes": {"guest_layer": "guest-cluster"}}
ROLES = [
    {"product": product, "deployment": "clustered"}
    for product in ("file-server", "application-file-server", "dhcp-server", "message-queuing")
]


def advised(host, storage, workloads):
    site = {"name": "S", "host_release": host, "host_count": 2, "shared_storage": {storage: "yes"}}
    site["wishes"] = {"platform": "host-cluster"}
    named = [{"name": f"W{n}", "site": "S", **answers} for n, answers in enumerate(workloads)]
    text = yaml.safe_dump({"schema": 1, "sites": [site], "workloads": named})
    return finished(text, "2026-12-28")


@pytest.mark.slow
@pytest.mark.parametrize("host", HOST_RELEASES)
def test_the_row_names_the_storage_that_the_rules_accept(host):
    workloads = [
        {**product, "guest_system": guest, "guest_storage": dict.fromkeys(KINDS, "yes")}
        for product, guest in itertools.product([SQL, *ROLES], ("2008R2", "2012", "2016"))
    ]
    advice = advised(host, "iscsi", workloads)
    for workload in advice.design.workloads:
        decision = advice.decision("guest_storage", workload.name)
        accepted = {kind for kind in KINDS if decision.option(kind).verdict not in BARRING}
        if "vhd-set" in accepted:
            accepted.discard("shared-vhdx")  # the row names only its successor
        facts = facts_of(advice, "workload", workload.name)
        named = shared_disk_kinds_for_workload({field: fact.value for field, fact in facts.items()})
        assert set(named) == accepted, workload.answers


def test_a_share_is_proposed_only_to_a_product_that_is_known_to_use_one():
    advice = advised("2012", "smb3", [SQL, SQL | {"product_release": "2008R2"}, OTHER, *ROLES])
    assert dict(propose_guest_cluster_disks(advice)) == {"W0": {"guest_storage.smb3": "yes"}}
