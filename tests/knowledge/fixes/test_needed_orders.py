"""A fix orders what it needs, and no more."""

import pytest

from hyperv_ha_advisor import assess, report
from knowledge.estate.blueprint.model import Role
from tests.support.designs.fix_designs import AD, DR, LINK, MAIN, design_of, system
from tests.support.jobs.fixes import after, ordered
from tests.support.jobs.plans import after_plan

pytestmark = pytest.mark.slow

HOSTS = {"standing": True, "host_release": 2022, "host_cores": 16, "host_installed_memory": 256}
POOL = MAIN | HOSTS | {"host_count": 2, "shared_storage": {"s2d": True}}
POOL |= {"s2d": {"drives": 6, "drive_gb": 1920}, "wishes": {"witness": "nothing"}}
ARRAY = MAIN | HOSTS | {"host_count": 2, "shared_storage": {"iscsi": True}, "volume_gb": 12000}
ARRAY |= {"wishes": {"witness": "disk"}, "daily_change_percent": 3}
RESERVE = DR | HOSTS | {"host_count": 1, "volume_gb": 9000, "local_controller": "outside"}
ORDERS = system("Orders", "other", 14, 64, 900, tolerated={"outage": "30 min"})
DIRECTORY = system("AD", AD, 2, 4, 80, deployment="multi-master", instances=2)
MAIL = system("Mail", "exchange", 8, 64, 1500, product_release=2025, second_copy={"site": "DR"})
MAIL |= {"tolerated": {"outage": "30 min"}, "disaster": {"outage": "8 h", "loss": "1 h"}}
REPLICATED = MAIL | {"wishes": {"second_copy": "hyper-v-replica"}}
NOWHERE = {"witness": {"share": "none"}}


def devices(result):
    return [item.site for kind in ("small-server", "witness-nas") for item in ordered(result, kind)]


def running_vms_by_site(result, name):
    blueprint = result.assessment.blueprint
    running = blueprint.workloads[name].machines_in_roles(Role.MEMBER, Role.STANDBY)
    sites = [blueprint.clusters[vm.cluster].site for vm in running]
    return {site: sites.count(site) for site in sites}


@pytest.mark.parametrize(
    ("site", "bought"),
    [
        ({"witness": {"share": "same-cluster"}, "wishes": {"witness": "file-share"}}, ["Main"]),
        (NOWHERE, ["Main"]),
        (NOWHERE | {"host_release": 2025, "host_trust": "workgroup"}, ["Main"]),
        (NOWHERE | {"host_count": 4, "spare_hosts": 2}, ["Main"]),
        ({}, ["Main"]),
        ({"witness": {"share": "outside"}}, []),
        ({"local_controller": "outside"}, []),
        (NOWHERE | {"existing": {"witness_device": True}}, []),
    ],
)
def test_a_new_share_gets_a_device_unless_one_is_named_and_no_host_is_bought(site, bought):
    result = after_plan(design_of([POOL | site], [ORDERS]))
    assert result.status == "met"
    assert devices(result) == bought
    assert not ordered(result, "server")


def test_the_optional_witness_of_three_hosts_gets_its_device():
    design = design_of([POOL | NOWHERE | {"host_count": 3}], [ORDERS])
    decisions = assess(design).to_dict()["customer_decisions"]
    (key,) = (entry["id"] for entry in decisions if entry["id"].startswith("no-witness"))
    assert devices(after(design, key, "add-witness")) == ["Main"]


@pytest.mark.parametrize(
    ("is_existing", "mail", "at_home"),
    [
        (True, {"deployment": "standalone"}, 1),
        (False, {"instances": 1}, 1),
        (False, {}, 2),  # a new DAG is proposed with two, and the fix takes none away
        (True, {"tolerated": {"outage": "1 min"}}, 2),
    ],
)
def test_the_fix_adds_a_second_local_exchange_server_only_for_its_rto(is_existing, mail, at_home):
    sites = [site | {"standing": is_existing} for site in (ARRAY, RESERVE)]
    systems = [DIRECTORY, ORDERS, REPLICATED | mail]
    result = after_plan(design_of(sites, systems, [LINK | {"replica_mbps": 100}]))
    assert result.status == "met"
    assert running_vms_by_site(result, "Mail") == {"Main": at_home, "DR": 1}
    assert running_vms_by_site(result, "AD") == {"Main": 2}
    assert "VMs of Mail to 1" not in report(result, "en")  # it has one already
    assert sorted(devices(result)) == ["DR", "Main"]  # the witness, and the alternate one


def test_a_relaxed_rpo_leaves_two_near_sites_apart():
    mail = MAIL | {"deployment": "dag", "instances": 2, "disaster": {"outage": "4 h", "loss": 0}}
    link = LINK | {"replica_mbps": 1000, "round_trip": "up-to-5"}
    directory = DIRECTORY | {"disaster": {"outage": "4 h"}}
    design = design_of(
        [MAIN, DR], [directory, mail | {"second_copy": {"site": "DR", "instances": 1}}], [link]
    )
    result = after_plan(design)
    assert result.status == "met"
    assert running_vms_by_site(result, "Mail") == {"Main": 2, "DR": 1}
    assert result.assessment.order_items == assess(design).assessment.order_items
