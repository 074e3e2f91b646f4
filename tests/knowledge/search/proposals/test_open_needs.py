"""What is proposed where a design states a need but not the way to meet it. Model-labelled."""

import pytest

from documents.summaries.proposals import proposals_markdown
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.proposals.variants import variants
from tests.support.designs.sized_designs import AS_OF, sized_design

OPEN = dict.fromkeys(("host_count", "host_memory", "volume_gb", "shared_storage"))
SURVIVES = {"survive": {"site": "yes"}, "disaster": {"loss": "1 h", "outage": "8 h"}}
SERVICES = {
    "AD": {"product": "ad-domain-controller", "instances": 2},
    "DB": {"product": "sql-server"},
    "APP": SURVIVES | {"depends_on": "DB"},
    "TOOL": {},
}


def search(parts, changes=None):
    return variants(sized_design(parts, changes), AS_OF)


def best(parts, changes=None):
    return assessment_of(search(parts, changes)[0].advice)


def targets(assessment):
    blueprint = assessment.blueprint
    return {
        name: blueprint.clusters[workload.copy.target].site
        for name, workload in blueprint.workloads.items()
        if workload.copy and workload.copy.is_on_another_cluster
    }


@pytest.mark.slow
def test_providers_follow_their_dependant_to_the_other_main_site():
    assessment = best({"A": OPEN, "C": OPEN, **SERVICES})
    assert (assessment.status, targets(assessment)) == ("met", {"AD": "C", "DB": "C", "APP": "C"})
    assert assessment.blueprint.workloads["AD"].deployment == "multi-master"


@pytest.mark.slow
def test_a_provider_that_is_not_to_survive_stays():
    assessment = best({"A": OPEN, "C": OPEN, **SERVICES}, {"DB": {"survive": {"site": "no"}}})
    assert assessment.status == "not-met"
    assert "DB" not in targets(assessment)


@pytest.mark.slow
def test_the_offer_of_azure_covers_the_providers():
    offer = next(item for item in search({"A": OPEN, **SERVICES}) if "azure" in item.condition)
    assessment = assessment_of(offer.advice)
    copied = {name for name, item in assessment.blueprint.workloads.items() if item.offsite}
    assert (assessment.status, copied) == ("met", {"AD", "DB", "APP"})


@pytest.mark.slow
def test_one_of_two_recovery_sites_is_chosen():
    assessment = best({"A": OPEN, "B": OPEN, "C": OPEN | {"role": "dr"}, "APP": SURVIVES})
    assert (assessment.status, targets(assessment)) == ("met", {"APP": "B"})


def test_no_copy_is_proposed_over_a_line_that_does_not_exist():
    assert not targets(best({"A": OPEN, "C": OPEN, "link": {"connected": "no"}, "APP": SURVIVES}))


@pytest.mark.parametrize("site", [{}, {"host_count": 1}])
def test_no_shared_storage_is_bought_where_nothing_fails_over(site):
    (only,) = search({"A": OPEN | site, "APP": {"instances": 3, "survive": {"host": "no"}}})
    (cluster,) = assessment_of(only.advice).blueprint.clusters.values()
    assert (only.pattern, cluster.hosts, cluster.host.edition) == ("standalone", 1, "standard")
    assert "Replica" not in proposals_markdown([only], "en")


@pytest.mark.parametrize(("disk_gb", "storage"), [(600, "s2d"), (60_000, "iscsi")])
def test_hosts_are_not_bought_for_their_drives_alone(disk_gb, storage):
    files = {"product": "file-server", "instances": 10, "processors": 4, "disk_gb": disk_gb}
    (cluster,) = best({"A": OPEN, "FILES": files}).blueprint.clusters.values()
    assert (cluster.storage.kind, cluster.hosts <= 3) == (storage, True)


def test_a_farm_and_its_database_are_doubled_for_one_minute():
    portal = {"product": "sharepoint", "tolerated": {"outage": "1 min"}}
    assessment = best({"A": OPEN, "DB": {"product": "sql-server"}, "PORTAL": portal})
    deployments = {name: item.deployment for name, item in assessment.blueprint.workloads.items()}
    assert (assessment.status, deployments) == ("met", {"DB": "ag", "PORTAL": "farm"})


def test_an_added_node_shares_the_data_of_its_cluster():
    files = {"product": "file-server", "disk_gb": 8000, "tolerated": {"outage": "1 min"}}
    workload = best({"A": OPEN, "FILES": files}).blueprint.workloads["FILES"]
    assert [vm.size.disk for vm in workload.machines] == [8000, 128]


@pytest.mark.slow
@pytest.mark.parametrize(("growth", "warned"), [(None, True), (0, False)])
def test_full_hosts_without_growth_are_pointed_out(growth, warned):
    site = OPEN | {"host_count": 3, "host_memory": 100, "growth_percent": growth}
    text = proposals_markdown(search({"A": site, "APP": {"instances": 12, "disk_gb": None}}), "en")
    assert ("No growth is planned" in text) == warned


def test_the_json_says_what_is_refused_and_what_a_quantity_counts():
    stateful = {"stateful": "yes", "wishes": {"guest_layer": "guest-nlb"}}
    data = assess(sized_design({"APP": stateful}), AS_OF).to_dict()
    (refused,) = (row for row in data["requirements"] if row["cause"] == "refused")
    assert "NLB" in refused["reason"]
    assert {item["unit"] for item in data["order"] if "capacity" in item["kind"]} == {"TB"}


@pytest.mark.parametrize(("memory", "rdma"), [(4, False), (64, True)])
def test_large_hosts_get_rdma_even_if_they_are_few(memory, rdma):
    assessment = best({"A": OPEN | {"host_count": 3}, "APP": {"instances": 20, "memory": memory}})
    assert any(item.of == "25g-rdma" for item in assessment.order_items) == rdma


def test_hosts_that_are_too_small_do_not_hide_the_need_for_a_group():
    parts = {
        "A": OPEN | {"host_count": 3, "host_memory": 100},
        "APP": {"instances": 14},
        "DB": {"product": "sql-server", "tolerated": {"outage": "1 min"}},
    }
    assessment = best(parts)
    assert (assessment.status, assessment.blueprint.workloads["DB"].deployment) == ("not-met", "ag")
