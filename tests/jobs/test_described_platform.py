"""Existing hosts that share a SAN are a cluster, and a single host uses two specified switches."""

import pytest

from documents.report import report
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, load
from knowledge.estate.assessment.evaluate import assessment_of
from tests.support.finished_designs import finished
from tests.support.paths import ROOT

TODAY = "2027-01-04"
SIZE = "host_release: 2022, host_cores: 16, host_installed_memory: 256, volume_gb: 8000"
GUEST_CLUSTER = (
    "product: sql-server, sql_edition: standard, deployment: fci, instances: 2, "
    "tolerated: {outage: 10 min}, guest_storage: {virtual-fibre-channel: yes}"
)
FILES = "product: file-server, survive: {host: no, maintenance: no}"
ONE_HOST = "host_count: 1, adapters_speed: from-10, wishes: {network_pattern: converged}"


def advice_for(site, workload):
    return finished(
        f"schema: 1\nsites: [{{name: Main, {SIZE}, {site}}}]\nworkloads:\n"
        f"- {{name: A, site: Main, processors: 4, memory: 32, disk_gb: 300, {workload}}}",
        TODAY,
    )


def switches_ordered(advice):
    return sum(item.count for item in assessment_of(advice).order_items if item.kind is Kind.SWITCH)


@pytest.mark.parametrize(
    ("site", "workload", "is_cluster"),
    [
        ("shared_storage: {fc-san: yes}", GUEST_CLUSTER, True),
        ("shared_storage: {iscsi: yes}", FILES, True),
        ("shared_storage: {fc-san: yes}, wishes: {platform: standalone}", GUEST_CLUSTER, False),
        ("switches: 2", FILES, False),
    ],
)
def test_existing_hosts_that_share_a_san_are_a_cluster(site, workload, is_cluster):
    advice = advice_for(f"standing: yes, host_count: 3, {site}", workload)
    (cluster,) = assessment_of(advice).blueprint.clusters.values()
    assert cluster.clustered == is_cluster


@pytest.mark.slow
@pytest.mark.parametrize(
    ("network", "is_single_point"),
    [
        ("adapters: 4, switches: 2", False),
        ("switches: 2", False),
        ("adapters: 4, switches: 1", True),
    ],
)
def test_two_switches_are_no_single_point_of_failure(network, is_single_point):
    advice = advice_for(f"standing: yes, {ONE_HOST}, {network}", "product: file-server")
    assert ("The switch is a single point of failure" in report(advice, "en")) == is_single_point


@pytest.mark.slow
def test_a_host_with_one_port_is_cut_off_by_one_of_two_switches():
    advice = advice_for(
        f"standing: yes, {ONE_HOST}, adapters: 1, switches: 2", "product: file-server"
    )
    assert "| A switch fails | A will be unreachable." in report(advice, "en")


@pytest.mark.parametrize(("network", "switches"), [("", 1), (", switches: 2", 2)])
def test_a_new_single_host_is_cabled_to_the_specified_switches(network, switches):
    advice = advice_for(ONE_HOST + network, FILES)
    (cluster,) = assessment_of(advice).blueprint.clusters.values()
    assert len({port.switch for port in cluster.host.ports}) == switches
    assert switches_ordered(advice) == switches


@pytest.mark.slow
def test_hosts_that_were_signed_as_standalone_stay_so():
    advice = assess(load(ROOT / "tests/released/1.11/sql-hosts.signed.yaml")).advice
    (cluster,) = assessment_of(advice).blueprint.clusters.values()
    assert not cluster.clustered
