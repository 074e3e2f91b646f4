"""An upgrade of SQL Server orders its licences, unless they or Software Assurance are specified."""

import json
import random

import pytest

from facts.design_file import parse, write
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, report
from knowledge.customer_decisions.approval.approving import approved
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.text.plan.minutes import design_with_plan

DATE = "2027-01-03"
HUB = {"name": "Hub", "standing": "yes", "host_release": 2022, "host_count": 3, "host_cores": 16}
HUB |= {"host_installed_memory": 128, "volume_gb": 4000, "shared_storage": {"fc-san": "yes"}}
SERVER = {"site": "Hub", "product": "sql-server", "sql_edition": "standard", "guest_system": 2022}
SERVER |= {"processors": 4, "memory": 24, "disk_gb": 300, "product_release": 2019}
UPGRADE = {"planned": {"product_release": 2025}}


def assessed(servers, site=HUB, **more):
    workloads = [SERVER | {"name": f"DB{n}"} | server for n, server in enumerate(servers)]
    data = {"schema": 1, "as_of": DATE, "sites": [site], "workloads": workloads} | more
    return assess(parse(json.dumps(data)).design)


def cores(result):
    items = result.assessment.order_items
    return sum(item.count for item in items if item.kind is Kind.SQL_LICENCE)


@pytest.mark.slow
def test_the_plan_orders_the_licences_of_its_upgrade_and_signing_keeps_them():
    before = assessed([{"product_release": 2012, "guest_system": 2016}])
    after = assess(design_with_plan(before.advice))
    assert (cores(before), cores(after)) == (0, 4)
    assert "if the existing ones have Software Assurance" in report(after, "en")
    signed = assess(parse(write(approved(after.advice, "v1", DATE))).design)
    assert cores(signed) == 4
    assert not changes_since_signing(signed.advice, DATE).reordered


def test_nothing_is_ordered_where_the_rights_are_specified():
    assert cores(assessed([UPGRADE], software_assurance={"sql": "yes"})) == 0
    assert cores(assessed([UPGRADE], HUB | {"existing": {"sql_licences": "yes"}})) == 0


@pytest.mark.parametrize("seed", range(5))
def test_exactly_the_upgraded_servers_get_licences(seed):
    draw = random.Random(seed)
    upgraded, kept = (
        [draw.choice([2, 4, 6, 8]) for _ in range(draw.randint(n, 2))] for n in (1, 0)
    )
    servers = [UPGRADE | {"processors": n} for n in upgraded] + [{"processors": n} for n in kept]
    assert cores(assessed(servers)) == sum(max(4, n) for n in upgraded)
