"""What a recovery at another site relies on: witnesses, lines, controllers, and their cures."""

import pytest

from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.proposals.regrouping import designs_with_sites_joined
from knowledge.search.proposals.variants import recommended
from knowledge.text.estate.order import item_description, order_tables_by_site
from knowledge.text.plan.fixes import cure_or_hint_text
from tests.support.designs.sized_designs import AS_OF, sized_design
from tests.support.finished_designs import finished

pytestmark = pytest.mark.slow


SIZE = {"site": "A", "product": "other", "memory": 8, "processors": 4, "disk_gb": 100}
CONTROLLER = {"product": "ad-domain-controller"}
SURVIVES = {"survive": {"site": "yes"}}
LIMITS = {"disaster": {"loss": "1 h", "outage": "8 h"}}
RECOVERY = {"role": "dr"}
DAG = {"product": "exchange", "product_release": 2025, "deployment": "dag", "instances": 2}


def advised(sites, workloads, links=()):
    content = {
        "schema": 1,
        "sites": [{"name": name, "host_release": 2025, **site} for name, site in sites.items()],
        "links": list(links),
        "workloads": [{"name": name, **SIZE, **answers} for name, answers in workloads.items()],
    }
    return finished(content, AS_OF, propose=True)


def copied(site, **more):
    return {"second_copy": {"site": site, **more}, **LIMITS}


def lines(advice):
    parts = assessment_of(advice).blueprint.infrastructure
    return {
        "-".join(sorted((part.site, part.to.site or part.to.area))): part.state
        for part in parts
        if part.to and not part.to.building
    }


def dag(standbys, share="outside", witness="file-share"):
    mail = {**DAG, **copied("B", instances=standbys), "guest_witness": witness}
    sites = {"A": {}, "B": {**RECOVERY, "witness": {"share": share}}}
    return advised(sites, {"AD": CONTROLLER | SURVIVES, "Mail": mail})


@pytest.mark.parametrize(
    ("standbys", "witness", "expected"),
    [(1, "file-share", 1), (2, "file-share", 1), (3, "file-share", 0), (2, "third-place", 0)],
)
def test_a_dag_has_an_alternate_witness_for_one_or_an_even_number(standbys, witness, expected):
    advice = dag(standbys, witness=witness)
    result = assessment_of(advice)
    assert [item.site for item in result.order_items if item.of == "alternate-share"] == [
        "B"
    ] * expected
    assert "no-alternate-witness" not in {row.reason for row in result.rows}
    assert ("B-third-place" in lines(advice)) == (witness == "third-place")


def test_a_dag_is_at_risk_where_the_second_site_can_hold_no_share():
    advice = dag(1, share="none")
    (row,) = (row for row in assessment_of(advice).rows if row.status != "met")
    assert (row.workload, row.reason, row.status) == ("Mail", "no-alternate-witness", "at-risk")
    assert "witness share for B" in cure_or_hint_text(advice, row, "en")


@pytest.mark.parametrize(("link", "state"), [({}, "unknown"), ({"connected": "yes"}, "owned")])
def test_the_line_to_an_added_controller_is_a_part(link, state):
    sites = {"A": {}, "B": {"local_controller": "add"}}
    workloads = {"AD": CONTROLLER, "WMS": {"site": "B"}}
    advice = advised(sites, workloads, [{"between": ["A", "B"], **link}])
    assert lines(advice) == {"A-B": state}
    _, order = order_tables_by_site(assessment_of(advice), "en")
    assert any("WAN link to A" in step.text for _, steps in order.explanations for step in steps)


def test_a_recovered_workload_has_a_line_to_its_controller():
    workloads = {"AD": CONTROLLER | copied("B"), "App": copied("C")}
    advice = advised({"A": {}, "B": RECOVERY, "C": RECOVERY}, workloads)
    assert lines(advice) == {"A-B": "new", "A-C": "new", "B-C": "unknown"}


@pytest.mark.parametrize("provider", [CONTROLLER, {"product": "sql-server"}])
def test_a_provider_that_must_survive_follows_its_dependant(provider):
    workloads = {"Base": provider | SURVIVES, "App": {**copied("C"), "depends_on": ["Base"]}}
    apart = {"between": ["B", "C"], "connected": "no"}
    advice = advised({"A": {}, "B": RECOVERY, "C": RECOVERY}, workloads, [apart])
    assert set(lines(advice)) == {"A-C"}
    assert assessment_of(advice).status == "met"


def test_site_recovery_names_its_prerequisites():
    sites = {"A": {"offsite": {"azure": "yes", "azure_mbps": 300}}}
    advice = advised(sites, {"App": {**LIMITS, "second_copy": {"azure_disks": "within"}}})
    (item,) = (item for item in assessment_of(advice).order_items if item.kind == "azure-instance")
    assert all(
        word in item_description(item, "en") for word in ("vault", "network", "ExpressRoute")
    )


def test_the_data_of_an_uncopied_database_is_cured_by_copying_it():
    database = {"product": "sql-server", "survive": {"site": "no"}}
    workloads = {"DB": database, "ERP": {**copied("B"), "depends_on": ["DB"]}}
    advice = advised({"A": {}, "B": RECOVERY}, workloads)
    rows = [row for row in assessment_of(advice).rows if row.status != "met"]
    assert {row.measure for row in rows} == {"rto", "rpo"}
    (cure,) = {cure_or_hint_text(advice, row, "en") for row in rows}
    assert "Protect DB with Hyper-V Replica every 5 min at B" in cure


def test_the_share_for_two_buildings_goes_to_a_third_location():
    site = {
        "host_count": 4,
        "witness": {"two_places": "yes", "azure": "no", "share": "none"},
        "places": {"replication": "array"},
        "shared_storage": {"iscsi": "yes"},
    }
    advice = advised({"A": site}, {"App": {"disaster": {"outage": "10 min"}}})
    row = next(row for row in assessment_of(advice).rows if row.status == "not-met")
    assert (
        cure_or_hint_text(advice, row, "en") == "Provide a witness share for A at a third location."
    )


def test_joined_sites_keep_the_array_of_the_second_and_their_names():
    parts = {"A": {"shared_storage": None}, "B": {"existing": {"storage": True}}, "APP": {}}
    design = sized_design(parts, {"link": {"round_trip": "up-to-5"}})
    _, one_site = next(designs_with_sites_joined(design, ("A", "B"), recommended(design, AS_OF)))
    blueprint = assessment_of(recommended(one_site, AS_OF)).blueprint
    arrays = [part for part in blueprint.infrastructure if part.kind == "array"]
    assert [(part.place.building, part.state) for part in arrays] == [(1, "new"), (2, "owned")]
    assert blueprint.sites["A"].buildings == ("A", "B")


def test_a_cloud_witness_has_its_line():
    site = {"host_count": 2, "witness": {"azure": "yes"}, "wishes": {"witness": "cloud"}}
    advice = advised({"A": site}, {"App": {"survive": {"host": "yes"}}})
    assert lines(advice) == {"A-azure": "owned"}


TWO_PLACES = {"witness": {"two_places": "yes", "azure": "yes"}, "places": {"round_trip": "up-to-1"}}
CAMPUS = {"A": {**TWO_PLACES, "shared_storage": {"s2d": "yes"}}, "B": RECOVERY}
GROUP = {"product": "sql-server", "deployment": "ag"}
NO_LOSS = {"disaster": {"loss": 0, "outage": "15 min"}}


@pytest.mark.parametrize(
    ("workload", "status", "copied_to_b"),
    [
        (copied("B") | NO_LOSS, "not-met", True),
        (NO_LOSS, "not-met", False),
        (NO_LOSS | {"second_copy": {"site": "none"}}, "met", False),
        (copied("B"), "met", True),
        (copied("B") | GROUP, "met", True),
    ],
)
def test_two_buildings_do_not_stand_in_for_a_stated_copy_elsewhere(workload, status, copied_to_b):
    result = assessment_of(advised(CAMPUS, {"App": workload}))
    assert result.status == status
    assert bool(result.blueprint.machines_at("B")) == copied_to_b


def test_a_database_leaves_two_buildings_with_its_dependant():
    workloads = {"DB": GROUP, "App": {**copied("B"), "depends_on": ["DB"]}}
    result = assessment_of(advised(CAMPUS, workloads))
    assert {vm.workload for vm in result.blueprint.machines_at("B")} == {"DB", "App"}
    assert result.status == "met"


@pytest.mark.parametrize(("between", "added"), [("add", ["B-1", "C-1"]), ("listed", [])])
def test_an_added_controller_replicates_through_the_site_between(between, added):
    sites = {"A": {}, "B": {"local_controller": between}, "C": {"local_controller": "add"}}
    workloads = {"AD": CONTROLLER, "Orders": {"site": "B", **copied("C")}}
    result = assessment_of(advised(sites, workloads, [{"between": ["A", "C"], "connected": "no"}]))
    assert [vm.cluster for vm in result.blueprint.added_controllers] == added
    assert result.status == ("met" if added else "not-met")


@pytest.mark.parametrize(
    ("outage", "memory", "rto"),
    [("4 h", 512, "met"), ("10 min", 512, "not-met"), ("4 h", 12, "not-met")],
)
def test_hosts_without_quorum_keep_their_data_and_are_started_by_force(outage, memory, rto):
    site = {
        "host_count": 4,
        "host_memory": memory,
        "witness": {"two_places": "yes", "azure": "no", "share": "none"},
        "places": {"replication": "array"},
        "shared_storage": {"iscsi": "yes"},
    }
    app = {"instances": 3, "disaster": {"loss": 0, "outage": outage}}
    rows = assessment_of(advised({"A": site}, {"App": app})).rows
    statuses = {
        row.measure: row.status for row in rows if row.workload and row.event == "site-loss"
    }
    assert statuses == {"rto": rto, "rpo": "met", "quorum": "at-risk"}
