"""A workload loses the data that its providers lose, whatever their product. Model-labelled."""

import random
from itertools import pairwise

import pytest

from hyperv_ha_advisor import assess, report
from knowledge.fixes.for_check.cures import cure_for_row
from tests.support.designs.design_files import (
    CONTROLLER,
    SIZE,
    assess_file,
    is_plainly_met,
    rows_of,
)
from tests.support.designs.sized_designs import AS_OF, sized_design

MINUTE, HOUR, DAY = 60, 3600, 86400
WITH_DATA = ("other", "file-server", "application-file-server", "message-queuing", "sql-server")
INFRASTRUCTURE = ("dns-server", "dhcp-server")
VENDOR = {"wishes": {"second_copy": "vendor-replication"}}
NO_STORAGE = dict.fromkeys(("fc-san", "iscsi", "shared-sas", "smb3", "s2d"), "no")


def loss_row(result, event="site-loss", name="ERP"):
    return rows_of(result, event, "rpo")[name]


@pytest.mark.slow
def test_a_database_of_another_product_is_copied_as_often_as_its_dependant():
    result = assess_file("provider-loss-proposed", {"DC": CONTROLLER})
    assert result.assessment.blueprint.workloads["PostgreSQL"].copy.interval_s == 30
    assert loss_row(result).achieved == (30, 60)
    assert is_plainly_met(result)


@pytest.mark.slow
def test_a_provider_keeps_the_usual_interval_where_that_is_enough():
    changes = {"DC": CONTROLLER, "ERP": {"disaster": {"loss": "10 min"}}}
    result = assess_file("provider-loss-proposed", changes)
    assert result.assessment.blueprint.workloads["PostgreSQL"].copy.interval_s == 5 * MINUTE
    assert is_plainly_met(result)


@pytest.mark.slow
def test_an_unknown_limit_leaves_a_distant_provider_with_its_replica():
    result = assess_file("provider-loss-proposed", {"ERP": {"disaster": {"loss": "unknown"}}})
    assert result.assessment.blueprint.workloads["PostgreSQL"].copy.kind == "hyper-v-replica"
    assert result.status == "unknown"


@pytest.mark.slow
def test_a_preferred_interval_stays_and_the_cure_is_about_the_provider():
    result = assess_file(
        "provider-loss-proposed", {"PostgreSQL": {"wishes": {"replica_interval": "15-minutes"}}}
    )
    row = loss_row(result)
    assert (row.status, row.achieved) == ("not-met", (15 * MINUTE, 30 * MINUTE))
    assert {point.names for point, _ in cure_for_row(result.advice, row).changes} == {
        ("PostgreSQL",)
    }


@pytest.mark.release
def test_a_provider_with_only_a_daily_backup_misses_the_limit_of_its_dependant():
    result = assess_file("provider-loss-backup")
    row = loss_row(result)
    assert (row.status, row.achieved, row.loss_provider) == ("not-met", (DAY, DAY), "PostgreSQL")
    assert "It loses the data that PostgreSQL loses." in report(result, "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    "changes", [{"ERP": {"disaster": {"loss": "1 d"}}}, {"PostgreSQL": {"stateful": "no"}}]
)
def test_a_daily_backup_is_enough_for_a_day_or_without_data(changes):
    assert assess_file("provider-loss-backup", {"DC": CONTROLLER, **changes}).status == "met"


@pytest.mark.slow
def test_without_the_preference_for_a_backup_the_provider_is_replicated():
    changes = {"DC": CONTROLLER, "PostgreSQL": {"wishes": None}}
    assert is_plainly_met(assess_file("provider-loss-backup", changes))


def test_destroyed_data_of_a_file_server_counts_for_the_database_that_needs_it():
    row = loss_row(assess_file("provider-loss-restore"), "corruption", "DB")
    assert (row.status, row.achieved) == ("not-met", (DAY, DAY))
    assert is_plainly_met(
        assess_file("provider-loss-restore", {"DB": {"restore": {"loss": "1 d"}}})
    )


def test_a_new_store_backs_up_a_provider_as_often_as_its_dependant_needs():
    changes = {"A": {"backup": None}, "DB": {"restore": {"loss": "4 h"}}}
    result = assess_file("provider-loss-restore", changes)
    assert result.assessment.blueprint.sites["A"].backup.interval_s == 4 * HOUR
    assert is_plainly_met(result)


def test_a_provider_in_azure_is_copied_as_often_as_its_dependant_needs():
    azure = {"A": {"offsite": {"azure": "yes", "azure_mbps": 200}}}
    erp = {"depends_on": "Data", "disaster": {"loss": "2 min"}}
    result = assess(sized_design({**azure, "Data": {}, "ERP": erp}), AS_OF)
    assert (loss_row(result).status, loss_row(result).achieved) == ("met", (30, 60))


def test_the_database_that_a_product_is_taken_to_use_is_copied_as_often():
    database = {"product": "sql-server", "deployment": "standalone", "survive": {"site": "yes"}}
    erp = {"product": "dynamics", "disaster": {"loss": "2 min"}}
    result = assess(sized_design({"B": {}, "SQL": database, "ERP": erp}), AS_OF)
    assert result.assessment.blueprint.workloads["SQL"].copy.interval_s == 30


def test_the_loss_is_unknown_while_the_interval_of_a_provider_is_not_stated():
    row = loss_row(assess_file("provider-loss-proposed", {"PostgreSQL": VENDOR}))
    assert row.status == "unknown"
    assert [(key.name, key.question) for key in row.missing] == [
        ("PostgreSQL", "second_copy.interval")
    ]


@pytest.mark.slow
def test_the_loss_is_unknown_while_the_age_of_the_backup_of_a_provider_is_not_stated():
    changes = {
        "A": {"offsite": {"backup_hours": None, "new_store": "none"}},
        "ERP": {"disaster": {"loss": "1 d"}},
    }
    assert loss_row(assess_file("provider-loss-backup", changes)).status == "unknown"


def test_disks_of_a_provider_that_no_copy_holds_are_lost_to_its_dependant():
    provider = {**VENDOR, "second_copy": {"interval": "30 s", "data": "iscsi"}}
    assert loss_row(assess_file("provider-loss-proposed", {"PostgreSQL": provider})).status != "met"


@pytest.mark.slow
def test_one_cure_covers_a_workload_and_its_provider():
    hourly = {**VENDOR, "second_copy": {"interval": "1 h"}}
    changes = {"PostgreSQL": hourly, "ERP": {**hourly, "disaster": {"loss": "30 min"}}}
    result = assess_file("provider-loss-proposed", changes)
    cure = cure_for_row(result.advice, loss_row(result))
    assert {point.names for point, _ in cure.changes} == {("ERP",), ("PostgreSQL",)}


def random_chain(source):
    """The providers beneath ERP, nearest first: each product, and whether it keeps data."""
    products = source.choices((*WITH_DATA, *INFRASTRUCTURE, "stateless"), k=source.randint(1, 4))
    return [
        {"product": "other", "stateful": "no"} if product == "stateless" else {"product": product}
        for product in products
    ]


def chained(providers, erp):
    names = ["ERP", *(f"P{number}" for number in range(len(providers)))]
    workloads = {
        name: {"deployment": "standalone", **SIZE, **answers}
        for name, answers in zip(names, [erp, *providers], strict=True)
    }
    for name, provider in pairwise(names):
        workloads[name]["depends_on"] = provider
    return workloads


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_a_workload_loses_the_most_of_all_that_keep_its_data(seed):
    source = random.Random(seed)
    providers, longest = random_chain(source), MINUTE
    is_reached = True
    for provider in providers:
        minutes = source.choice((1, 5, 60))
        provider |= {
            **VENDOR,
            "survive": {"site": "yes"},
            "second_copy": {"interval": f"{minutes} min"},
        }
        is_reached &= provider["product"] not in INFRASTRUCTURE
        if is_reached and "stateful" not in provider:
            longest = max(longest, minutes * MINUTE)
    erp = {**VENDOR, "disaster": {"loss": "15 min"}, "second_copy": {"interval": "1 min"}}
    row = loss_row(assess(sized_design({"B": {}, **chained(providers, erp)}), AS_OF))
    assert row.achieved == (longest, 2 * longest)
    assert (row.status == "met") == (longest < HOUR)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_the_advisor_copies_every_provider_often_enough(seed):
    sites, event, key = (
        ({"B": {}}, "site-loss", "disaster"),
        ({"A": {"shared_storage": NO_STORAGE}}, "host-loss", "tolerated"),
    )[seed % 2]
    workloads = chained(random_chain(random.Random(seed)), {key: {"loss": "2 min"}})
    assert loss_row(assess(sized_design({**sites, **workloads}), AS_OF), event).status == "met"
