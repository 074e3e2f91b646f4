"""A SQL Server against what it serves, and products with copies of their own. Model-labelled."""

import pytest
import yaml

from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.fixes.candidates.changes import candidate_changes_for_row
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point
from knowledge.search.proposals.variants import recommended
from knowledge.text.estate.verdict import design_verdict_with_sources

AS_OF = "2026-12-25"
HQ = {"name": "HQ", "host_release": 2025, "host_count": 3, "shared_storage": {"iscsi": "yes"}}
TWO_SITES = {
    "sites": [HQ, {"name": "DR", "role": "dr", "host_release": 2025}],
    "links": [{"between": ["HQ", "DR"]}],
}
DISASTER = {"disaster": {"outage": "8 h", "loss": "1 h"}}
SQL = {"product": "sql-server"}
PORTAL = {"product": "sharepoint", "depends_on": ["DB"]}


def assessed(workloads, *, propose=False, **design):
    listed = [{"name": name, "site": "HQ", **answers} for name, answers in workloads.items()]
    text = yaml.safe_dump({"schema": 1, "sites": [HQ], "workloads": listed, **design})
    return assessment_of((recommended if propose else advise)(parse(text).design, AS_OF))


def faults(assessment, name):
    rows = (row for row in assessment.rows if row.measure is Measure.SUPPORT)
    return [(row.status, row.reason) for row in rows if row.workload == name]


@pytest.mark.parametrize(
    ("edition", "status"),
    [("express", "not-met"), ("web", "not-met"), ("standard", "met"), ("unknown", "unknown")],
)
def test_sharepoint_needs_a_full_edition(edition, status):
    assert assessed({"DB": SQL | {"sql_edition": edition}, "Portal": PORTAL}).status == status


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ({"product": "operations-manager"}, ["not-met"]),
        ({"product": "virtual-machine-manager"}, ["not-met"]),
        ({"product": "configuration-manager"}, ["not-met"]),
        (
            {"product": "skype-for-business", "deployment": "pool", "guest_system": 2022},
            ["not-met"],
        ),
        ({"product": "skype-for-business", "deployment": "standalone", "guest_system": 2022}, []),
        ({"product": "dynamics"}, ["at-risk"]),
        ({"product": "other", "depends_on": ["DB"]}, []),
    ],
)
def test_express_is_checked_against_each_product(answers, expected):
    express = SQL | {"sql_edition": "express", "product_release": 2019}
    assessment = assessed({"DB": express, "APP": answers})
    assert [status for status, _ in faults(assessment, "APP")] == expected


def test_of_several_servers_only_the_named_one_counts():
    servers = {"DB": SQL | {"sql_edition": "express"}, "BIG": SQL}
    assert faults(assessed(servers | {"Portal": {"product": "sharepoint"}}), "Portal") == []
    assert faults(assessed(servers | {"Portal": PORTAL}), "Portal") != []


@pytest.mark.parametrize(
    ("sharepoint", "sql", "expected"),
    [
        (2025, 2017, ["database-too-old"]),
        (2025, 2019, []),
        (2019, 2014, ["database-too-old"]),
        (2019, 2016, []),
        (2013, 2016, ["database-too-new"]),
        (2013, 2014, []),
    ],
)
def test_the_release_is_checked(sharepoint, sql, expected):
    workloads = {
        "DB": SQL | {"product_release": sql, "guest_system": 2016},
        "Portal": PORTAL | {"product_release": sharepoint},
    }
    reasons = [reason for _, reason in faults(assessed(workloads), "Portal")]
    assert [reason for reason in reasons if reason.startswith("database")] == expected


def test_an_assumed_release_is_asked_for():
    assessment = assessed({"DB": SQL | {"guest_system": 2016}, "Portal": PORTAL})
    (row,) = (row for row in assessment.rows if row.reason == "answer-missing")
    assert {(key.name, key.question) for key in row.missing} == {
        ("DB", "product_release"),
        ("Portal", "product_release"),
    }


def test_the_remedy_changes_the_database():
    assessment = assessed({"DB": SQL | {"sql_edition": "express"}, "Portal": PORTAL})
    (row,) = (row for row in assessment.rows if row.reason == "database-edition")
    assert next(candidate_changes_for_row(assessment, row)) == {
        Point("workload", ("DB",), "sql_edition"): "standard"
    }


def test_developer_edition_is_at_risk_in_production_only():
    database = {"DB": SQL | {"sql_edition": "developer"}}
    assessment = assessed(database, environment="production")
    assert assessment.status == "at-risk"
    assert "licensed for development and test" in design_verdict_with_sources(assessment, "en")
    assert assessed(database, environment="test").status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "copy"), [("sharepoint", "application"), ("other", "hyper-v-replica")]
)
def test_sharepoint_is_proposed_a_standby_farm(product, copy):
    assessment = assessed({"Portal": {"product": product, **DISASTER}}, propose=True, **TWO_SITES)
    assert (assessment.status, assessment.blueprint.workloads["Portal"].copy.kind) == ("met", copy)


@pytest.mark.slow
@pytest.mark.parametrize("limits", [{}, {"tolerated": {"outage": "1 min"}}])
def test_sql_server_is_proposed_to_feed_the_standby_farm(limits):
    workloads = {"DB": SQL, "Portal": PORTAL | DISASTER | limits}
    assessment = assessed(workloads, propose=True, **TWO_SITES)
    assert assessment.status == "met"
    assert assessment.blueprint.workloads["DB"].copy.kind in ("application", "log-shipping")


def test_a_replica_of_the_database_feeds_no_standby_farm():
    workloads = {
        "DB": SQL | {"wishes": {"second_copy": "hyper-v-replica"}},
        "Portal": PORTAL | DISASTER,
    }
    assessment = assessed(workloads, propose=True, **TWO_SITES)
    assert faults(assessment, "DB") == [("at-risk", "standby-farm-not-fed")]


def test_data_guard_loses_nothing_within_a_site():
    oracle = {"product": "oracle-database", "deployment": "vendor", "tolerated": {"loss": "0 s"}}
    rows = assessed({"ORA": oracle}).rows
    assert {(row.status, row.achieved) for row in rows if row.measure is Measure.RPO} == {
        ("met", (0, 0))
    }


@pytest.mark.slow
@pytest.mark.parametrize(("round_trip", "is_met"), [("up-to-5", True), ("more", False)])
def test_data_guard_loses_nothing_over_a_short_line(round_trip, is_met):
    oracle = {"product": "oracle-database", "deployment": "vendor", "disaster": {"loss": "0 s"}}
    links = [{"between": ["HQ", "DR"], "round_trip": round_trip}]
    assessment = assessed({"ORA": oracle}, propose=True, **TWO_SITES | {"links": links})
    (row,) = (row for row in assessment.rows if row.measure is Measure.RPO and row.required == 0)
    assert (row.status == "met") is is_met
