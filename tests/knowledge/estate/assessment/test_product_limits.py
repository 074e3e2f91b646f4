"""Products against their published lists of releases and ratios. Model-labelled."""

import pytest
import yaml

from documents.report import report
from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended

TODAY = "2026-12-28"
SITE = {"name": "S", "host_release": 2025, "shared_storage": {"iscsi": "yes"}}
SKYPE = {"product": "skype-for-business", "guest_system": 2022}
POOL = SKYPE | {"deployment": "pool"}
CONFIGMGR = {"product": "configuration-manager", "guest_system": 2022}
VMM = {"product": "virtual-machine-manager", "guest_system": 2025}
SCOM = {"product": "operations-manager", "guest_system": 2022}
SIZE = {"processors": 4, "memory": 8, "disk_gb": 100}
TOO_OLD, NOT_LISTED = {("not-met", "database-too-old")}, {("at-risk", "database-not-listed")}


def design(workloads, **site):
    listed = [{"name": name, "site": "S", **answers} for name, answers in workloads.items()]
    return parse(yaml.safe_dump({"schema": 1, "sites": [SITE | site], "workloads": listed})).design


def misses(advice):
    return {(row.status, row.reason) for row in assessment_of(advice).rows if row.status != "met"}


def on_sql_server(product, release, as_of=TODAY, **answers):
    server = {"product": "sql-server", "product_release": release, "guest_system": 2019, **answers}
    return misses(advise(design({"APP": product, "DB": server}, host_count=4), as_of))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "release", "expected"),
    [
        (CONFIGMGR, 2014, TOO_OLD),
        (CONFIGMGR | {"guest_system": 2016}, 2016, TOO_OLD),
        (CONFIGMGR, 2017, set()),
        (CONFIGMGR, 2025, set()),
        (POOL, 2019, set()),
        (POOL, 2025, NOT_LISTED),
        (POOL | {"guest_system": 2019}, 2022, NOT_LISTED),
        (POOL | {"guest_system": 2025}, 2019, {("at-risk", "guest-not-listed-for-product")}),
        (VMM, 2017, TOO_OLD),
        (VMM | {"guest_system": 2022}, 2017, set()),
        (VMM, 2022, set()),
        (VMM, 2025, NOT_LISTED),
        (SCOM, 2022, set()),
        (SCOM, 2025, NOT_LISTED),
        ({"product": "sharepoint", "product_release": 2025}, 2025, set()),
    ],
)
def test_a_list_of_releases_has_two_ends(product, release, expected):
    assert on_sql_server(product, release) == expected


def test_only_pages_that_allow_future_releases_leave_a_list_open():
    begun, ended = set(), set()
    for record in guidance().values():
        if record.topic == "database_needs":
            products = record.applies["product"].items()
            if "first" in record.values:
                begun.update(products)
            if record.values.keys() & {"last", "listed"}:
                ended.update(products)
    assert begun - ended == {("sharepoint", release) for release in ("2016", "2019", "2025")}


def test_an_assumed_release_beyond_the_list_is_asked_for():
    stated = design({"APP": VMM, "DB": {"product": "sql-server"}}, host_count=4)
    assert misses(advise(stated, TODAY)) == {("unknown", "answer-missing")}


def test_configuration_manager_took_a_release_while_it_was_in_support():
    assert on_sql_server(CONFIGMGR, 2016, "2025-06-01") == set()


@pytest.mark.parametrize("product", [CONFIGMGR, POOL])
def test_a_product_may_exclude_mirroring(product):
    mirrored = ("not-met", "database-mirrored")
    assert mirrored in on_sql_server(product, 2019, deployment="mirroring")
    assert mirrored not in on_sql_server(product, 2019, deployment="ag")


@pytest.mark.parametrize(
    ("product", "cores", "expected"),
    [
        (SKYPE, 16, {("not-met", "skype-ratio")}),
        (SKYPE, 32, {("not-met", "skype-ratio")}),
        (SKYPE, 64, set()),
        ({"product": "exchange"}, 32, set()),
        ({"product": "other"}, 16, set()),
    ],
)
def test_skype_needs_a_core_for_each_virtual_processor_of_its_hosts(product, cores, expected):
    workloads = {
        "W": product | SIZE | {"processors": 12},
        "Apps": {"product": "other", "instances": 8, **SIZE},
    }
    stated = design(workloads, host_count=2, host_cores=cores, host_memory=460)
    assert misses(advise(stated, TODAY)) == expected


@pytest.mark.slow
def test_a_large_site_is_not_sized_by_the_ratio_of_skype():
    apps = {f"Apps{n}": {"product": "other", "instances": 50, **SIZE} for n in range(4)}
    advice = recommended(design({"W": SKYPE | SIZE, **apps}), TODAY)
    workloads = assessment_of(advice).blueprint.workloads
    assert misses(advice) == set()
    assert workloads["W"].cluster not in {workloads[name].cluster for name in apps}
    assert "Skype for Business, 1 vCPU per core" in report(advice, "en")
