"""A test system beside production, and production in a test design. Model-labelled."""

from itertools import product

import pytest

from documents.report import appendices, report
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from tests.support.finished_designs import finished

AS_OF = "2026-12-28"
SITE = {"name": "Main", "host_release": 2025, "host_count": 3, "shared_storage": {"iscsi": "yes"}}
SQL = {"product": "sql-server", "processors": 4, "memory": 16, "disk_gb": 300}
FOR_TESTS = {"environment": "test"}
CASES = [*product(("production", "test"), ("not-stated", "production", "test"))]
IN_PRODUCTION = {("production", "not-stated"), ("production", "production"), ("test", "production")}


def advised(workloads, site=SITE, **answers):
    listed = [{"name": name, "site": "Main", **given} for name, given in workloads.items()]
    return finished({"schema": 1, **answers, "sites": [site], "workloads": listed}, AS_OF)


def sql_cores(advice):
    order = assessment_of(advice).order_items
    return sum(item.count for item in order if item.kind is Kind.SQL_LICENCE)


def misused(advice):
    rows = assessment_of(advice).rows
    return {row.workload for row in rows if row.reason == "developer-in-production"}


@pytest.mark.parametrize(("general", "stated"), CASES)
def test_the_workload_decides_before_the_design(general, stated):
    production = (general, stated) in IN_PRODUCTION
    server = SQL | {"environment": stated}
    servers = {"Open": server, "Dev": server | {"sql_edition": "developer"}}
    advice = advised(servers, environment=general)
    assert misused(advice) == ({"Dev"} if production else set())
    assert sql_cores(advice) == (4 if production else 0)


def test_a_guest_cluster_on_one_host_is_refused_for_production_only():
    cluster = SQL | {
        "deployment": "fci",
        "survive": {"host": "no"},
        "guest_storage": {"iscsi": "yes"},
    }
    advice = advised({"Live": cluster, "Lab": cluster | FOR_TESTS}, SITE | {"host_count": 1})
    refused = {
        name
        for name in ("Live", "Lab")
        for option in advice.decision("guest_layer", name).options
        if option.id == "guest-cluster" and option.verdict == "not-supported"
    }
    assert refused == {"Live"}


def test_a_paid_edition_that_is_stated_is_ordered_for_tests_too():
    assert sql_cores(advised({"Lab": SQL | FOR_TESTS | {"sql_edition": "standard"}})) == 4


def test_a_test_server_that_production_uses_needs_a_licence():
    server = SQL | FOR_TESTS | {"sql_edition": "developer"}
    client = {"product": "other", "depends_on": "DB"}
    assert misused(advised({"DB": server, "App": client})) == {"DB"}
    assert not misused(advised({"DB": server, "App": client | FOR_TESTS}))


def test_a_product_is_taken_to_use_the_database_of_its_environment():
    portal = {"product": "sharepoint"}
    advice = advised(
        {"Live": SQL, "Lab": SQL | FOR_TESTS, "Portal": portal, "Trial": portal | FOR_TESTS}
    )
    dependencies = assessment_of(advice).blueprint.dependencies
    assert [needed.providers for needed in dependencies["Portal"]] == [("Live",)]
    assert [needed.providers for needed in dependencies["Trial"]] == [("Lab",)]


def test_one_production_workload_puts_the_hosts_into_production():
    lab = advised({"DB": SQL}, **FOR_TESTS)
    changed = advised({"DB": SQL | {"environment": "production"}}, **FOR_TESTS).design
    live = advise(changed, AS_OF, before=lab)
    assert "use-production-checkpoints" not in {task.id for task in lab.tasks}
    assert "use-production-checkpoints" in {task.id for task in live.tasks}


@pytest.mark.slow
def test_the_document_names_the_test_system_and_its_edition():
    advice = advised({"Live": SQL, "Lab": SQL | FOR_TESTS})
    lines = report(advice, "en").splitlines()
    assert any("uses the Developer edition" in line and "Lab" in line for line in lines)
    assert "Development or test" in appendices(advice, "en")["answers"]


@pytest.mark.slow
@pytest.mark.parametrize(("general", "stated"), [("unknown", "not-stated"), ("test", "unknown")])
def test_an_unknown_environment_is_asked_for(general, stated):
    server = SQL | {"sql_edition": "developer", "environment": stated}
    advice = advised({"DB": server}, environment=general)
    missing = {key.question for row in assessment_of(advice).rows for key in row.missing}
    assert "environment" in missing
    assert not misused(advice)
    assert "meets all" not in report(advice, "en")
