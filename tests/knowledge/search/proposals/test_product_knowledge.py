"""What is known of single products decides rows, methods and orders. Model-labelled."""

import pytest

from documents.report import report
from facts.sections.prices import Kind
from knowledge.briefing.ratings import method_rating
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.fixes.for_method import remedy_for_method
from knowledge.search.methods.table import method_table
from knowledge.text.plan.unblocking import method_fix_or_alternative_text
from knowledge.text.search.methods import method_row_texts
from tests.support.finished_designs import finished

AS_OF = "2026-12-29"
HOSTS = {"host_release": 2022, "host_cores": 48, "host_memory": 400}
MAIN = {"name": "S", "host_count": 3, "shared_storage": {"fc-san": "yes"}, **HOSTS}
FAR = MAIN | {"name": "R", "role": "dr", "host_count": 2}
TWO_BUILDINGS = MAIN | {
    "host_count": 6,
    "stop_action": "shut-down",
    "places": {"replication": "array"},
    "witness": {"two_places": "yes", "azure": "yes"},
}
SIZE = {"processors": 4, "memory": 16, "disk_gb": 100}
DC = {
    "product": "ad-domain-controller",
    "deployment": "multi-master",
    "instances": 2,
    "survive": {"site": "yes"},
}
DB = {"product": "sql-server", "product_release": 2019, "sql_edition": "enterprise"}
GROUP = DB | {"deployment": "ag", "instances": 2}
DISASTER = {"disaster": {"outage": "4 h"}}


def advised(sites, **workloads):
    listed = [{"name": name, "site": "S", **SIZE, **own} for name, own in workloads.items()]
    line = {"between": ["S", "R"], "replica_mbps": 1000, "round_trip": "more"}
    design = {"schema": 1, "sites": sites, "workloads": listed, "links": [line][: len(sites) - 1]}
    return finished(design, AS_OF, propose=True)


def statuses(advice, name, event, measure):
    rows = assessment_of(advice).rows
    return [r.status for r in rows if (r.workload, r.event, r.measure) == (name, event, measure)]


def method(advice, event, name):
    return method_table(advice, "W", "New").method_row(event, name)


@pytest.mark.parametrize("written", [{}, {"depends_on": ["DB"]}])
def test_the_database_of_a_proposed_pool_is_copied_whether_written_or_assumed(written):
    broker = {"product": "remote-desktop-broker", "tolerated": {"outage": "2 min"}, **DISASTER}
    advice = advised([MAIN, FAR], DC=DC, DB=GROUP, W=broker | written)
    workloads = assessment_of(advice).blueprint.workloads
    assert workloads["W"].deployment == "pool"
    assert workloads["DB"].copy.is_on_another_cluster
    assert statuses(advice, "W", Event.HOST, Measure.RTO) == ["met"]
    assert statuses(advice, "W", Event.SITE, Measure.RTO) == ["met"]


@pytest.mark.slow
@pytest.mark.parametrize("product", ["skype-for-business", "operations-manager", "sharepoint"])
@pytest.mark.parametrize("outage", ["2 min", "1 h"])
def test_an_assumed_dependency_leads_to_the_same_rows_as_a_written_one(product, outage):
    def rows(written):
        workload = {"product": product, "tolerated": {"outage": outage}, **DISASTER, **written}
        advice = advised([MAIN, FAR], DC=DC, DB=GROUP, W=workload)
        return [statuses(advice, "W", event, Measure.RTO) for event in (Event.HOST, Event.SITE)]

    assert rows({}) == rows({"depends_on": ["DB"]})


def test_a_single_broker_needs_no_copy_of_a_database_but_its_pool_would_get_one():
    broker = {"product": "remote-desktop-broker", "tolerated": {"outage": "1 h"}, **DISASTER}
    advice = advised([MAIN, FAR], DC=DC, DB=GROUP, W=broker)
    assert assessment_of(advice).blueprint.workloads["DB"].copy is None
    assert method(advice, Event.HOST, "application").is_viable


def test_a_database_that_is_not_to_survive_the_site_gets_no_copy():
    broker = {"product": "remote-desktop-broker", "deployment": "pool", **DISASTER}
    advice = advised([MAIN, FAR], DC=DC, DB=GROUP | {"survive": {"site": "no"}}, W=broker)
    assert statuses(advice, "W", Event.SITE, Measure.RTO) == ["not-met"]


POOL = {"product": "skype-for-business", "deployment": "pool", "instances": 3}


@pytest.mark.slow
@pytest.mark.parametrize("limits", [{"loss": 0, "outage": "30 min"}, {"outage": "4 h"}])
def test_one_skype_pool_does_not_survive_a_building(limits):
    advice = advised([TWO_BUILDINGS], DC=DC, DB=DB, W=POOL | {"disaster": limits})
    assert statuses(advice, "W", Event.SITE, Measure.RTO) == ["not-met"]
    stretched = method(advice, Event.SITE, "stretched-cluster")
    assert (stretched.verdict, stretched.vendor_support.level) == ("not-supported", "not-supported")


@pytest.mark.parametrize("site", [MAIN | {"host_count": 4}, TWO_BUILDINGS])
def test_paired_skype_pools_survive_the_site(site):
    paired = POOL | DISASTER | {"second_copy": {"site": "R"}}
    advice = advised([site, FAR | {"host_count": 4}], DC=DC, DB=GROUP, W=paired)
    assert statuses(advice, "W", Event.SITE, Measure.RTO) == ["met"]


def test_a_pool_of_another_product_survives_a_building():
    pool = POOL | DISASTER | {"product": "operations-manager"}
    advice = advised([TWO_BUILDINGS], DC=DC, DB=DB, W=pool)
    assert statuses(advice, "W", Event.SITE, Measure.RTO) == ["met"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("manager", "server", "expected"),
    [
        (2016, 2016, []),
        (2016, 2019, ["at-risk"]),
        (2019, 2014, ["not-met"]),
        (2019, 2019, []),
        (2019, 2022, ["at-risk"]),
        (2022, 2016, ["not-met"]),
        (2022, 2022, []),
        (2025, 2025, ["at-risk"]),
    ],
)
def test_each_release_of_operations_manager_has_its_sql_servers(manager, server, expected):
    product = {"product": "operations-manager", "product_release": manager, "guest_system": 2019}
    advice = advised([MAIN], DB=DB | {"product_release": server}, W=product)
    assert statuses(advice, "W", Event.NORMAL, Measure.SUPPORT) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "added"),
    [
        ({}, {"host_count": 4, "witness.share": "outside"}),
        ({"host_count": 4}, {"witness.share": "outside"}),
        ({"host_count": 4, "witness": {"azure": "yes"}}, {}),
    ],
)
def test_the_remedy_for_a_stretched_cluster_keeps_its_quorum(site, added):
    """There is no recovery site, beside which a second building would not be enough."""
    advice = advised([MAIN | site], DC=DC, W={"product": "other", **DISASTER})
    table = method_table(advice, "W", "New")
    row = table.method_row(Event.SITE, "stretched-cluster")
    way = remedy_for_method(table, row).ways[0]
    spread = {"witness.two_places": "yes", "places.replication": "array"}
    assert {point.question: value for point, value in way.changes} == spread | added
    assert way.row.is_viable
    assert ("at a third location" in method_fix_or_alternative_text(table, row, "en")) == bool(
        added
    )


@pytest.mark.parametrize(("outage", "level"), [("90 s", "conditional"), ("1 h", "supported")])
def test_the_replica_of_a_vhd_set_names_its_condition(outage, level):
    queue = {"product": "message-queuing", "tolerated": {"outage": outage}, **DISASTER}
    row = method(advised([MAIN, FAR], DC=DC, W=queue), Event.SITE, "hyper-v-replica")
    assert row.vendor_support.level == level
    assert ("WMI" in method_row_texts(row, "en").support) == (level == "conditional")


def site_server(outage):
    manager = {"product": "configuration-manager", "tolerated": {"outage": outage}, **DISASTER}
    return advised([MAIN, FAR], DC=DC, DB=DB, W=manager)


def test_the_supported_passive_server_is_recommended_over_an_undocumented_replica():
    advice = site_server("1 h")
    assert method(advice, Event.SITE, "application").verdict == "recommended"
    assert method(advice, Event.SITE, "hyper-v-replica").verdict == "suitable"


def test_a_documented_replica_stays_recommended():
    advice = advised([MAIN, FAR], DC=DC, W=DB | DISASTER)
    assert method(advice, Event.SITE, "hyper-v-replica").verdict == "recommended"


@pytest.mark.parametrize(
    ("outage", "verdict", "said"),
    [("10 min", "insufficient", "It takes 15 min to 1 h"), ("2 h", "discouraged", "by hand")],
)
def test_the_passive_server_is_slow_after_a_host_failure(outage, verdict, said):
    row = method(site_server(outage), Event.HOST, "application")
    assert method_rating(row) == verdict
    assert said in method_row_texts(row, "en").reason


@pytest.mark.slow
@pytest.mark.parametrize(("servers", "asks"), [(17, True), (2, False)])
def test_copies_beyond_the_licensed_hosts_are_a_question_for_the_reseller(servers, asks):
    """17 servers of 8 vCPUs take 136 licences by VM, and 96 for their three hosts."""
    sites = [MAIN | {"host_cores": 32}, FAR | {"host_count": 4}]
    advice = advised(sites, DC=DC, DB=DB | DISASTER | {"instances": servers, "processors": 8})
    ordered = [
        item.count for item in assessment_of(advice).order_items if item.kind is Kind.SQL_LICENCE
    ]
    assert ordered == [96 if asks else 16]
    assert ("replicas on other clusters (136 cores)" in report(advice, "en")) == asks


ARCHIVE = {"product": "file-server", "instances": 2, "memory": 32, "disk_gb": 30000}
PATIENTS = DB | {"disk_gb": 3000}


@pytest.mark.slow
def test_a_database_beside_an_archive_gets_flash():
    advice = advised([MAIN], DB=PATIENTS, PACS=ARCHIVE)
    lines = [item for item in assessment_of(advice).order_items if item.kind is Kind.ARRAY_CAPACITY]
    flash, disks = sorted(lines, key=lambda item: item.is_on_hard_disks)
    assert (flash.is_on_hard_disks, disks.is_on_hard_disks) == (False, True)
    assert 3 < flash.count < 10
    assert disks.count > 60
    assert flash.price_code != disks.price_code
    assert f"{flash.count + disks.count} TB" in report(advice, "en")


def test_an_archive_alone_gets_only_hard_disks():
    order = assessment_of(advised([MAIN], PACS=ARCHIVE)).order_items
    assert [item.is_on_hard_disks for item in order if item.kind is Kind.ARRAY_CAPACITY] == [True]


@pytest.mark.parametrize(("others", "hard_disks"), [({}, True), ({"DB": PATIENTS}, False)])
def test_a_pool_with_a_database_stays_on_flash(others, hard_disks):
    site = {"name": "S", "host_release": 2025, "shared_storage": {"s2d": "yes"}}
    order = assessment_of(advised([site], PACS=ARCHIVE, **others)).order_items
    assert [item.is_on_hard_disks for item in order if item.kind is Kind.DRIVE] == [hard_disks]
