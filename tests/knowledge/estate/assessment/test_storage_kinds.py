"""What holds for every kind of host storage: its ports, and who replicates it. Model-labelled."""

import pytest

from diagrams.network_model import HostNetworks
from documents.report import in_one
from facts.design_file import parse
from facts.kinds.storage_kinds import StorageTrait, storage_kind_ids_with_trait, storage_kinds_by_id
from hyperv_ha_advisor.api import assess
from knowledge.estate.assessment.ordering.parts import FOR_FILE_SERVER

ARRAYS = storage_kind_ids_with_trait(StorageTrait.ARRAY)
BY_ARRAYS = ("array", "array-active", "array-asynchronous")
BY_STORAGE_REPLICA = ("storage-replica", "storage-replica-asynchronous")
REPLICATIONS = ("none", *BY_ARRAYS, *BY_STORAGE_REPLICA)


def assessed(site, requirement):
    text = f"""\
schema: 1
as_of: 2026-12-29
sites:
- {{name: Main, host_release: 2025, host_cores: 16, host_memory: 256, {site}}}
workloads:
- {{name: App, site: Main, product: other, processors: 4, memory: 32, disk_gb: 500, {requirement}}}
"""
    return assess(parse(text).design)


def storage(kind, copies=2):
    figures = f", virtual_san: {{copies: {copies}, memory: 8, arbiter: outside}}"
    return f"shared_storage: {{{kind}: yes}}" + (figures if kind == "virtual-san" else "")


def with_ports(kind, adapters, copies=2, more="adapters_speed: from-10"):
    site = f"host_count: 3, {storage(kind, copies)}, adapters: {adapters}, {more}"
    return assessed(site, "tolerated: {outage: 10 min}")


def ordered_ports(result):
    """The ports of the host that gets the most."""
    cluster = result.assessment.blueprint.clusters_at("Main")[0]
    return sum(
        item.count // (cluster.storage.copies if "for-mirror" in dict(item.details) else 3)
        for item in result.assessment.order_items
        if item.kind == "host-port" and FOR_FILE_SERVER not in item.details
    )


def shortage(result):
    return HostNetworks(result.assessment.blueprint, "Main", "en").too_few_ports_warning


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "copies", "fewest"),
    [
        ("fc-san", 2, 2),  # one shared switch
        ("iscsi", 2, 2 + 2),
        ("smb3", 2, 2 + 2),
        ("virtual-san", 2, 2 + 2 + 2),  # iSCSI, and two links to the other copy
        ("virtual-san", 3, 2 + 2 + 4),
    ],
)
def test_the_ports_for_storage_count_against_those_of_the_host(kind, copies, fewest):
    sound, short = with_ports(kind, fewest, copies), with_ports(kind, fewest - 1, copies)
    assert (sound.status, shortage(sound), ordered_ports(sound)) == ("met", "", fewest)
    assert short.status != "met"
    assert "too-few-adapters" in {row.reason for row in short.assessment.rows}
    assert shortage(short).startswith("Too few ports")


@pytest.mark.slow
def test_the_report_counts_the_ports_for_a_share():
    report = in_one(with_ports("smb3", 4).advice, "en")
    assert "Each host needs 4 ports and has 4." in report
    assert "2 lead to the SMB 3 share" in report


def test_networks_share_ports_where_the_mirror_leaves_too_few_for_one_each():
    plan = "{plan: own-network}"
    networks = f"{{guest-service: {plan}, management: {plan}, csv: {plan}}}"
    more = f"adapters_speed: from-10, networks: {networks}"
    assert ordered_ports(with_ports("virtual-san", 8, more=more)) <= 8


@pytest.mark.slow
@pytest.mark.parametrize("kind", storage_kinds_by_id())
@pytest.mark.parametrize("speed", ["from-10", "below-10"])
def test_verdict_order_list_and_drawing_agree_on_the_ports(kind, speed):
    statuses, more = set(), f"adapters_speed: {speed}"
    for adapters in (1, 2, 3, 4, 5, 6, 8, 10, 11, 12):
        result = with_ports(kind, adapters, more=more)
        too_few = ordered_ports(result) > adapters
        assert bool(shortage(result)) == too_few, adapters
        assert not (too_few and result.status == "met"), adapters
        statuses.add(result.status)
    assert ("met" in statuses) == ((kind, speed) != ("s2d", "below-10"))  # a pool needs 10 Gbps


def in_two_places(kind, replication):
    places = f"replication: {replication}, round_trip: up-to-1"
    places += ", arbiter: third-place" if replication == "array-active" else ""
    site = f"host_count: 4, witness: {{two_places: yes, azure: yes}}, places: {{{places}}}"
    site += f", {kind}" if kind else ""
    return assessed(site, "disaster: {outage: 8 h, loss: 1 h}")


def survives_a_location(result):
    rows = result.assessment.rows
    return any((row.event, row.measure, row.status) == ("site-loss", "rto", "met") for row in rows)


@pytest.mark.slow
@pytest.mark.parametrize("kind", storage_kinds_by_id())
@pytest.mark.parametrize("replication", REPLICATIONS)
def test_a_location_is_survived_only_by_a_replication_that_the_storage_has(kind, replication):
    result = in_two_places(storage(kind), replication)
    if kind not in ARRAYS:
        is_campus = (kind, replication) == ("s2d", "none")
        assert (survives_a_location(result), result.status == "met") == (is_campus, is_campus)
    elif replication == "none":
        assert not survives_a_location(result)
    elif replication == "array":
        assert (survives_a_location(result), result.status) == (True, "met")
    found = {finding.id for finding in result.advice.findings}
    refused = "replication-without-arrays" in found
    assert refused == (kind not in ARRAYS and replication in BY_ARRAYS)
    refused = bool(found & {"s2d-with-storage-replica", "virtual-san-with-storage-replica"})
    assert refused == (kind not in ARRAYS and replication in BY_STORAGE_REPLICA)


@pytest.mark.slow
@pytest.mark.parametrize("stated", ["", "shared_storage: {s2d: yes, iscsi: yes}"])
@pytest.mark.parametrize("replication", BY_ARRAYS)
def test_the_advisor_chooses_an_array_where_arrays_replicate(stated, replication):
    result = in_two_places(stated, replication)
    built = result.assessment.blueprint.clusters_at("Main")[0].storage
    assert (built.kind in ARRAYS, built.replication) == (True, replication)
    assert survives_a_location(result)


def stretched_site(stated, replication, hosts=4, release=2025, more=""):
    text = f"""\
schema: 1
as_of: 2026-12-29
sites:
- name: Main
  host_release: {release}
  host_count: {hosts}
  host_cores: 16
  host_memory: 256
  shared_storage: {{{stated}}}
  witness: {{two_places: yes, azure: yes}}
  places: {{replication: {replication}, round_trip: up-to-1}}
  {more}
workloads:
- name: App
  site: Main
  product: other
  processors: 4
  memory: 32
  disk_gb: 500
  disaster: {{outage: 8 h, loss: 1 h}}
"""
    return assess(parse(text).design)


def verdicts(result):
    return {row.key: row.status for row in result.assessment.rows}


def test_storage_replica_between_arrays_is_met_beside_a_pool_that_it_cannot_stretch():
    result = stretched_site("s2d: yes, iscsi: yes", "storage-replica")
    built = result.assessment.blueprint.clusters_at("Main")[0].storage
    assert (built.kind, built.replication, result.status) == ("iscsi", "storage-replica", "met")


@pytest.mark.slow
@pytest.mark.parametrize("array", ["fc-san", "iscsi"])
@pytest.mark.parametrize("replication", [*BY_ARRAYS, *BY_STORAGE_REPLICA])
@pytest.mark.parametrize("wished", [False, True])
def test_a_stated_replication_is_built_on_the_array_whatever_else_is_offered(
    array, replication, wished
):
    offered = ", ".join(f"{kind}: yes" for kind in storage_kinds_by_id() if kind not in ARRAYS)
    more = f"wishes: {{host_storage: {array}}}" if wished else ""
    result = stretched_site(f"{offered}, {array}: yes", replication, more=more)
    built = result.assessment.blueprint.clusters_at("Main")[0].storage
    assert (built.kind, built.replication) == (array, replication)
    assert verdicts(result) == verdicts(stretched_site(f"{array}: yes", replication, more=more))


NO_CAMPUS = [
    {"release": 2022},
    {"hosts": 3},
    {"hosts": 12},
    {"more": "s2d: {media: hdd-and-cache}"},
]


@pytest.mark.slow
@pytest.mark.parametrize("kind", [kind for kind in storage_kinds_by_id() if kind not in ARRAYS])
@pytest.mark.parametrize("replication", REPLICATIONS)
@pytest.mark.parametrize("hosts", [{}, *NO_CAMPUS], ids=str)
def test_storage_that_is_offered_but_not_built_changes_no_verdict(kind, replication, hosts):
    both = stretched_site(f"{kind}: yes, iscsi: yes", replication, **hosts)
    built = both.assessment.blueprint.clusters_at("Main")[0].storage.kind
    assert verdicts(both) == verdicts(stretched_site(f"{built}: yes", replication, **hosts))


@pytest.mark.slow
@pytest.mark.parametrize("stated", ["s2d: yes", "s2d: yes, iscsi: yes"])
@pytest.mark.parametrize("hosts", NO_CAMPUS, ids=str)
def test_a_refused_pool_is_built_by_override_and_is_not_met(stated, hosts):
    taken = {"platform": "host-cluster", "host_storage": "s2d"}
    overrides = ", ".join(
        f"{{decision: {topic}, option: {option}, reason: Bought, decided_by: Owner}}"
        for topic, option in taken.items()
    )
    more = f"overrides: [{overrides}]\n  {hosts.get('more', '')}"
    result = stretched_site(stated, "none", **(hosts | {"more": more}))
    assert result.assessment.blueprint.clusters_at("Main")[0].storage.kind == "s2d"
    assert result.status == "not-met"
