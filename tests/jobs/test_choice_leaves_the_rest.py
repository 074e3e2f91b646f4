"""A choice changes what its words say, and is explained by the problem that it solves."""

from dataclasses import replace

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess
from knowledge.customer_decisions.approval.approving import approved
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.methods.designs import HOST_CLUSTER, chosen_method
from tests.support.jobs.choosing import taken
from tests.support.jobs.meeting import saved_and_opened
from tests.support.jobs.plans import HEALTH_CHECK, faulty
from tests.support.jobs.renaming import renamed_on_page

pytestmark = pytest.mark.slow
HEAD = "schema: 2\nas_of: 2027-01-10\n"
WEB_AND_FILES = """
sites: [{name: Main, host_release: 2025, local_controller: outside}]
workloads:
- {name: Shop, site: Main, product: web-server, processors: 2, memory: 8, disk_gb: 100,
   wishes: {guest_layer: guest-nlb}, tolerated: {rto: 1 h}}
- {name: Files, site: Main, product: file-server, processors: 2, memory: 8, disk_gb: 1000,
   wishes: {guest_layer: guest-cluster}, tolerated: {rto: 4 h}}
"""
FILES_AT_TWO_SITES = """
sites:
- {name: Main, host_release: 2025, local_controller: outside, witness: {azure: yes}}
- {name: West, host_release: 2025, local_controller: outside, witness: {azure: yes}}
links: [{between: [Main, West], round_trip: up-to-5, replica_mbps: 10000}]
workloads:
- {name: Files, site: Main, product: file-server, deployment: clustered, guest_witness: cloud,
   processors: 4, memory: 16, disk_gb: 2000, survive: {site: yes}, second_copy: {site: West},
   wishes: {second_copy: storage-replica}, disaster: {rto: 10 min, rpo: 0}}
"""
FILES_ALONE = """
sites: [{name: Main, host_release: 2022, local_controller: outside}]
workloads:
- {name: Files, site: Main, product: file-server, processors: 2, memory: 8, disk_gb: 500,
   wishes: {guest_layer: guest-cluster}, tolerated: {rto: 1 d}}
"""


@pytest.mark.parametrize(
    "text", [WEB_AND_FILES, FILES_AT_TWO_SITES, FILES_ALONE], ids=["web", "two-sites", "alone"]
)
def test_running_on_the_host_cluster_alone_keeps_the_host_cluster(text):
    chosen = taken(parse(HEAD + text).design, "combined-clustering", "hosts-only")
    blueprint = blueprint_of(saved_and_opened(chosen))
    files = blueprint.workloads["Files"]
    assert blueprint.clusters[files.cluster].clustered
    assert chosen_method(files, Event.HOST) == HOST_CLUSTER


TWO_SITES = """
sites:
- {name: Main, host_release: 2025}
- {name: Far, role: dr, host_release: 2025}
workloads:
- {name: Logon, site: Main, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80,
   tolerated: {loss: 15 min, outage: 4 h}, disaster: {loss: 1 h, outage: 4 h}}
- {name: Files, site: Main, product: file-server, processors: 2, memory: 8, disk_gb: 500,
   tolerated: {loss: 15 min, outage: 4 h}, disaster: {loss: 1 h, outage: 4 h}}
- {name: Orders, site: Main, product: sql-server, processors: 4, memory: 32, disk_gb: 300,
   tolerated: {loss: 15 min, outage: 4 h}, disaster: {loss: 1 h, outage: 4 h}}
"""


def servers_at(design, site):
    items = assess(design).assessment.order_items
    return [
        (item.count, item.cores, item.size_gb)
        for item in items
        if (item.site, item.kind) == (site, "server")
    ]


@pytest.mark.parametrize("new_name", ["Far", "Harbour"])
def test_a_change_of_mind_at_one_site_keeps_the_signed_servers_of_another(new_name):
    topic = "recovery-site-of-one-host"
    chosen = taken(parse(HEAD + TWO_SITES).design, topic, "two-hosts")
    signed = approved(assess(chosen).advice, "1.0", "2027-01-10")
    added = replace(signed.workload("Orders"), name="Stock")
    grown = replace(signed, workloads=(*signed.workloads, added))
    if new_name != "Far":
        grown = renamed_on_page(grown, "locations", "Far", new_name)
    back = taken(grown, topic, "one-host")
    assert servers_at(back, "Main") == servers_at(grown, "Main") != []
    assert [count for count, *_ in servers_at(back, new_name)] == [1]


NO_WITNESS = """
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
   host_installed_memory: 64, volume_gb: 3725, shared_storage: {iscsi: yes},
   wishes: {witness: nothing}, local_controller: outside}
workloads:
- {name: Files, site: Main, product: file-server, processors: 2, memory: 16, disk_gb: 500,
   tolerated: {outage: 4 h}}
- {name: Orders, site: Main, product: sql-server, processors: 4, memory: 64, disk_gb: 300,
   tolerated: {outage: 4 h}}
"""


def test_a_host_that_is_added_for_the_quorum_is_not_explained_by_a_large_vm():
    decisions = assess(parse(HEAD + NO_WITNESS).design).to_dict()["customer_decisions"]
    quorum = next(each for each in decisions if each["question"].startswith("Quorum witness"))
    (label,) = (each["label"] for each in quorum["choices"] if "hosts" in each["label"])
    assert label == "Increase the number of hosts at Main from 2 to 3."


def test_hosts_that_are_added_for_memory_are_explained_by_the_large_vm():
    decisions = assess(faulty(HEALTH_CHECK)).to_dict()["customer_decisions"]
    labels = (choice["label"] for each in decisions for choice in each["choices"])
    (label,) = (each for each in labels if "number of hosts" in each)
    assert "a VM of 64 GB must find that much free memory" in label
