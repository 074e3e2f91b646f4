"""Arrays that are writable at both locations stand or fall with their arbiter. Model-labelled."""

import pytest

from documents.report import in_one
from facts.design_file import parse
from hyperv_ha_advisor.api import assess

DESIGN = """\
schema: 1
as_of: 2026-12-29
sites:
- {name: Main, host_release: 2025, host_count: 4, host_cores: 16, host_memory: 256,
   shared_storage: {iscsi: yes}, witness: {two_places: yes, azure: yes},
   places: {replication: array-active, round_trip: up-to-5, arbiter: ARBITER},
   wishes: {witness: WITNESS}}
workloads:
- {name: App, site: Main, PRODUCT, processors: 4, memory: 32, disk_gb: 500,
   disaster: {outage: 10 min, loss: 0}}
"""
RESTART, BY_HAND = (2 * 60, 6 * 60), (15 * 60, 60 * 60)


def assessed(arbiter, witness="cloud", product="product: other"):
    text = DESIGN.replace("ARBITER", arbiter).replace("WITNESS", witness)
    return assess(parse(text.replace("PRODUCT", product)).design)


def row_of(result, measure):
    rows = result.assessment.rows
    return next(row for row in rows if (row.event, row.measure) == ("site-loss", measure))


@pytest.mark.parametrize(
    ("arbiter", "witness", "status", "outage"),
    [
        ("third-place", "disk", "met", RESTART),
        ("third-place", "cloud", "met", RESTART),
        ("first", "cloud", "not-met", BY_HAND),
        ("none", "cloud", "not-met", BY_HAND),
        ("second", "cloud", "at-risk", RESTART),
        ("second", "disk", "not-met", BY_HAND),
        ("not-stated", "cloud", "unknown", None),
        ("not-stated", "disk", "unknown", None),
    ],
)
def test_the_arbiter_decides_the_outage_and_no_data_is_lost(arbiter, witness, status, outage):
    result = assessed(arbiter, witness)
    assert (result.status, row_of(result, "rto").achieved) == (status, outage)
    assert (row_of(result, "rpo").status, row_of(result, "rpo").achieved) == ("met", (0, 0))
    ordered = {item.kind for item in result.assessment.order_items}
    assert ("arbiter" in ordered) == (arbiter != "none")


def test_a_missing_arbiter_is_named():
    missing = row_of(assessed("not-stated"), "rto").missing
    assert [key.question for key in missing] == ["places.arbiter"]


@pytest.mark.parametrize(
    "product",
    [
        "product: sql-server, deployment: ag, instances: 2",
        "product: ad-domain-controller, instances: 2",
        "product: web-server, deployment: farm, instances: 2",
    ],
)
def test_partners_in_the_other_building_stop_with_their_array(product):
    assert row_of(assessed("first", product=product), "rto").status == "not-met"


@pytest.mark.slow
def test_the_cure_moves_the_arbiter():
    text = in_one(assessed("first").advice, "en")
    assert "Run the arbiter of the storage of Main at a third location" in text


def on_storage(kind):
    text = DESIGN.replace("iscsi", kind).replace("ARBITER", "third-place")
    text = text.replace("WITNESS", "cloud").replace("PRODUCT", "product: other")
    return assess(parse(text.replace("up-to-5", "up-to-1")).design)


@pytest.mark.parametrize(
    ("kind", "status"), [("shared-sas", "at-risk"), ("smb3", "at-risk"), ("fc-san", "met")]
)
def test_only_a_documented_protocol_is_met(kind, status):
    result = on_storage(kind)
    assert (result.status, row_of(result, "rto").status) == (status, status)


@pytest.mark.release
@pytest.mark.parametrize("kind", ["s2d", "virtual-san"])
def test_storage_in_the_hosts_gets_no_arbiter_and_the_report_says_why(kind):
    result = on_storage(kind)
    assert (result.status, row_of(result, "rto").status) == ("not-met", "not-met")
    assert "arbiter" not in {item.kind for item in result.assessment.order_items}
    assert "Storage arrays replicate only the volumes that lie on them" in in_one(
        result.advice, "en"
    )


@pytest.mark.release
def test_storage_replica_on_a_virtual_san_is_not_met_and_the_report_says_why():
    text = DESIGN.replace("iscsi", "virtual-san").replace(", arbiter: ARBITER", "")
    text = text.replace("WITNESS", "cloud").replace("PRODUCT", "product: other")
    result = assess(parse(text.replace("array-active", "storage-replica")).design)
    assert (result.status, row_of(result, "rto").status) == ("not-met", "not-met")
    report = in_one(result.advice, "en")
    assert "Storage Replica cannot stretch a cluster on one virtual SAN" in report
