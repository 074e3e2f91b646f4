"""What products and pools need of their storage, edition and servers. Model-labelled."""

import pytest

from facts.products import products_by_id
from hyperv_ha_advisor import report
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.guidance import figure, guidance
from knowledge.text.plan.fixes import cure_or_hint_text
from tests.support.designs.design_files import SIZE, assess_file, is_plainly_met, rows_of

RESERVATIONS, SITE_DATABASE = "guest-cluster-without-reservations", "site-database-proposed"
PAIR, POOL = "read-scale-with-one-vm", "third-s2d-host"


def judged(name, changes=None):
    return assess_file(name, changes, folder="product_designs")


def missed(result):
    return {row.reason: row for row in result.assessment.rows if row.status != "met"}


def ordered(result, kind):
    return [item for item in result.assessment.order_items if item.kind == kind]


def sql_cores(result):
    return {item.of: item.count for item in ordered(result, "sql-licence")}


def cure(result, row):
    return {point.question: value for point, value in cure_for_row(result.advice, row).changes}


def planned(result):
    return {key.question: it.value for key, it in result.assessment.blueprint.planned.items()}


def test_a_guest_cluster_needs_reservations():
    assert judged(RESERVATIONS).status == "not-met"
    assert is_plainly_met(judged(RESERVATIONS, {"A": {"persistent_reservation": {"iscsi": "yes"}}}))


def test_a_guest_cluster_is_no_cure_for_an_array_without_reservations():
    result = judged(RESERVATIONS, {"App": {"wishes": None}})
    assert "guest_storage.iscsi" not in cure(result, rows_of(result, "host-loss", "rto")["App"])


@pytest.mark.parametrize("reservations", ["yes", "no"])
def test_a_witness_disk_of_guests_needs_reservations(reservations):
    site = {"guests_use_iscsi": "yes", "wishes": {"platform": "standalone"}}
    site["persistent_reservation"] = {"iscsi": reservations}
    group = {"product": "sql-server", "deployment": "ag", "guest_witness": "disk", "wishes": None}
    result = judged(RESERVATIONS, {"A": site, "App": group})
    assert ("witness-unavailable" in missed(result)) == (reservations == "no")


@pytest.mark.slow
def test_a_proposed_group_for_configuration_manager_gets_enterprise():
    result = judged(SITE_DATABASE)
    assert is_plainly_met(result)
    assert sql_cores(result) == {"enterprise": 4}
    assert "Configuration Manager supports no basic" in report(result, "en", appendices=True)


@pytest.mark.slow
def test_configuration_manager_refuses_a_stated_basic_group():
    basic = {"Site database": {"deployment": "ag", "sql_edition": "standard", "tolerated": None}}
    result = judged(SITE_DATABASE, basic)
    assert result.status == "not-met"
    assert cure(result, missed(result)["enterprise-for-dependant"]) == {"sql_edition": "enterprise"}
    assert is_plainly_met(judged(SITE_DATABASE, basic | {"Site server": {"product": "other"}}))
    unnamed = basic | {"Site server": {"depends_on": None}}
    assert judged(SITE_DATABASE, unnamed).status == "not-met"
    suitable = {"Other": {"site": "Main", "product": "sql-server", "product_release": 2022, **SIZE}}
    assert is_plainly_met(judged(SITE_DATABASE, unnamed | suitable))


def test_a_site_database_on_standard_gets_another_method():
    result = judged(SITE_DATABASE, {"Site database": {"sql_edition": "standard"}})
    assert is_plainly_met(result)
    assert result.assessment.blueprint.workloads["Site database"].deployment == "fci"


def test_the_cure_of_a_mirrored_site_database_is_no_basic_group():
    mirrored = {"deployment": "mirroring", "sql_edition": "standard", "tolerated": None}
    result = judged(SITE_DATABASE, {"Site database": mirrored})
    assert cure(result, missed(result)["database-mirrored"])["sql_edition"] == "enterprise"


@pytest.mark.slow
def test_a_third_host_takes_new_volumes():
    result = judged(POOL)
    assert planned(result) == {"host_count": 3, "wishes.pool_resiliency": "three-way-mirror"}
    assert "are moved to new S2D volumes" in report(result, "en")
    assert "新しい S2D ボリューム" in report(result, "ja")
    assert is_plainly_met(judged(POOL, {"Main": {"host_count": 3, "planned": None}}))


@pytest.mark.parametrize(
    "site",
    [
        {"wishes": {"pool_resiliency": "two-way-mirror"}},
        {"host_count": 3, "planned": {"host_count": 4}},
    ],
)
def test_volumes_that_keep_their_resiliency_stay(site):
    assert list(planned(judged(POOL, {"Main": site}))) == ["host_count"]


def test_nested_volumes_can_be_planned_away():
    nested = {"wishes": {"pool_resiliency": "nested-two-way-mirror"}}
    assert judged(POOL, {"Main": nested}).status == "not-met"
    plan = {"planned": {"host_count": 3, "wishes": {"pool_resiliency": "three-way-mirror"}}}
    assert judged(POOL, {"Main": nested | plan}).status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("deployment", "cores"),  # Software Assurance covers a partner that nobody reads
    [
        ("ag-read-scale", 8),
        ("replication", 8),
        ("ag-asynchronous", 4),
        ("mirroring", 4),
        ("log-shipping", 4),
    ],
)
@pytest.mark.parametrize("count", [{}, {"instances": 2}])
def test_a_pair_has_its_partner_on_another_host(deployment, cores, count):
    result = judged(PAIR, {"Reports": {"deployment": deployment, **count}})
    machines = result.assessment.blueprint.workloads["Reports"].machines
    assert [vm.apart for vm in machines] == ["Reports"] * 2
    assert sql_cores(result) == {"enterprise": cores}
    assert is_plainly_met(result)


def test_a_pair_of_one_vm_is_at_risk():
    result = judged(PAIR, {"Reports": {"instances": 1}})
    assert result.status == "at-risk"
    assert cure(result, missed(result)["partner-missing"]) == {"instances": 2}


def test_each_least_number_of_members_has_its_record():
    for product in products_by_id().values():
        for record in (*product.least_members.values(), *product.least_members_on_linux.values()):
            assert figure(record, "machines") >= 2


@pytest.mark.slow
def test_linux_has_no_mirroring():
    row = missed(judged("linux-mirroring"))["mirroring-on-linux"]
    assert row.status == "not-met"
    assert [guidance()[record].strength for record in row.records] == ["forbidden"]
    for twin in ({"guest_system": 2022}, {"deployment": "log-shipping"}):
        assert is_plainly_met(judged("linux-mirroring", {"DB": twin}))


def test_two_replicas_on_linux_are_told_of_a_third_and_of_no_witness():
    result = judged("linux-two-replicas")
    (row,) = missed(result).values()
    advice = cure_or_hint_text(result.advice, row, "en")
    assert (row.status, "three replicas" in advice, "witness" in advice) == ("not-met", True, False)
    three = {"instances": 3, "tolerated": {"outage": "4 h"}}
    assert is_plainly_met(judged("linux-two-replicas", {"DB": three}))


@pytest.mark.slow
def test_three_replicas_on_two_hosts_are_told_of_no_witness():
    result = judged("linux-two-replicas", {"Main": {"host_count": 2}, "DB": {"instances": 3}})
    row = missed(result)["quorum-on-linux"]
    assert "witness" not in cure_or_hint_text(result.advice, row, "en")


@pytest.mark.slow
def test_standard_on_linux_is_told_of_the_configuration_only_replica_first():
    text = report(judged("linux-standard"), "en")
    tables = text.partition("###")[2]  # the opening has only the result and its fix
    assert tables.index("configuration-only replica") < tables.index("Enterprise")


def test_the_bays_of_a_server_include_those_of_the_cache():
    result = judged("drive-bays")
    server, drive, cache = (
        dict(ordered(result, kind)[0].details) for kind in ("server", "drive", "cache-drive")
    )
    assert server["bays"] == drive["per-host"] + 2
    hard_disks_tb = drive["per-host"] * float(drive["drive-tb"])
    assert float(cache["cache-tb"]) == pytest.approx(hard_disks_tb / 10)
    assert is_plainly_met(result)


@pytest.mark.slow
def test_flash_needs_no_cache_bays_and_an_array_no_bays():
    assert dict(ordered(judged(POOL), "server")[0].details)["bays"] == 6
    assert "bays" not in dict(ordered(judged(PAIR), "server")[0].details)
