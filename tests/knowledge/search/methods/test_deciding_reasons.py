"""A row of the methods table begins with the reason that decides it."""

import pytest

from knowledge.fixes.for_method import remedy_for_method
from knowledge.text.search.method_reasons import full_reason_for_method_verdict
from tests.support.designs.method_designs import estate
from tests.support.each import each
from tests.support.knowledge.method_tables import HOST, SITE, table

ONE_HOST = "host_release: 2025, host_count: 1"
CONTROLLER = "product: ad-domain-controller, disaster: {outage: 4 h}"


def reason(row):
    return full_reason_for_method_verdict(row, "en", views=False)[0]


@each("more", ["", ", instances: 2, deployment: multi-master"])
def test_a_host_cluster_restarts_a_controller_and_takes_no_other_away(more):
    row = table(estate(CONTROLLER + more, other=ONE_HOST)).method_row(HOST, "host-cluster")
    assert (row.verdict, row.conflict, row.can_replace_chosen) == ("suitable", None, False)
    assert row.outage_and_loss_seconds[0] == (120, 360)
    assert "in use as well" in reason(row)


@pytest.mark.parametrize(
    ("limit", "verdict"), [("", "discouraged"), (", tolerated: {outage: 10 min}", "insufficient")]
)
def test_a_replica_is_insufficient_only_against_a_limit(limit, verdict):
    row = table(estate(f"product: other{limit}")).method_row(HOST, "hyper-v-replica")
    assert row.verdict == verdict


@pytest.mark.slow
@pytest.mark.parametrize(("other", "possible"), [(ONE_HOST, False), ("host_release: 2025", True)])
def test_array_replication_to_a_single_host_lacks_the_second_array(other, possible):
    row = table(estate(CONTROLLER, other=other)).method_row(SITE, "array-replication")
    assert row.can_replace_chosen is possible
    assert ("arrays of the same kind at both sites" in reason(row)) is not possible


@pytest.mark.slow
def test_the_replica_of_old_controllers_is_refused_for_the_unplanned_failover():
    advice = estate(f"{CONTROLLER}, guest_system: 2008R2, instances: 2", other=ONE_HOST)
    assert "unplanned failover" in reason(table(advice).method_row(SITE, "hyper-v-replica"))


@pytest.mark.slow
def test_the_house_rule_comes_before_what_becomes_of_the_copy():
    workload = "product: sql-server, sql_edition: standard, disaster: {outage: 4 h, loss: 30 min}"
    row = table(estate(workload, other=ONE_HOST)).method_row(HOST, "guest-cluster")
    assert row.conflict
    assert reason(row).startswith("It puts a guest cluster on a host cluster.")


@pytest.mark.slow
def test_hosts_without_shared_storage_are_told_every_kind_that_their_release_has():
    storage = "{fc-san: no, iscsi: no, shared-sas: no, smb3: no}"
    methods = table(
        estate("product: other", f"host_release: 2012, host_count: 2, shared_storage: {storage}")
    )
    ways = remedy_for_method(methods, methods.method_row(HOST, "host-cluster")).ways
    assert {way.row.adds.host_storage for way in ways if not way.since} == {
        "iscsi",
        "fc-san",
        "shared-sas",
        "smb3",
    }
