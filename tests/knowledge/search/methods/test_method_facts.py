"""A row of the methods speaks of its own method, and of what the workload really has."""

import pytest

from knowledge.estate.blueprint.model import Event
from knowledge.search.methods.table import method_table
from knowledge.text.catalogue import phrase
from tests.support.designs.open_estates import proposed
from tests.support.designs.sized_designs import sized_design


def table(workload, loss="15 min"):
    answers = workload | {"disaster": {"outage": "4 h", "loss": loss}}
    return method_table(proposed(sized_design({"B": {}, "APP": answers})).advice, "APP", "New")


@pytest.mark.slow
@pytest.mark.parametrize("product", ["ad-domain-controller", "dns-server", "web-server", "other"])
def test_a_replica_takes_an_operators_time_whoever_answers_first(product):
    methods = table({"product": product, "instances": 2})
    for event in (Event.HOST, Event.SITE):
        assert methods.method_row(event, "hyper-v-replica").outage_and_loss_seconds[0] == (
            900,
            3600,
        )


@pytest.mark.slow
@pytest.mark.parametrize("loss", ["0", "15 min"])
@pytest.mark.parametrize("stateful", ["yes", "no"])
def test_only_a_server_with_data_can_lose_too_much(stateful, loss):
    rows = table({"stateful": stateful}, loss).ranked_methods(Event.SITE)
    faulted = [r.id for r in rows if r.objection and "loss" in r.objection.slots.get("misses", "")]
    assert bool(faulted) == (stateful == "yes"), faulted


@pytest.mark.slow
@pytest.mark.parametrize(("release", "deployment"), [("2008R2", "mirroring"), ("2012", "ag")])
def test_sql_server_copies_itself_by_what_its_release_has(release, deployment):
    workload = {"product": "sql-server", "product_release": release, "guest_system": "2012R2"}
    row = table(workload | {"sql_edition": "enterprise"}).method_row(Event.SITE, "application")
    assert row.verdict != "not-supported"
    assert row.workload.deployment == deployment


def test_a_guest_cluster_for_oracle_is_not_denied():
    row = table({"product": "oracle-database"}).method_row(Event.HOST, "guest-cluster")
    assert not row.is_unfit_for_workload
    assert "Fail Safe" in phrase(f"support.{row.vendor_support.record}", "en")
