"""Intervals of log shipping and site links, used space, and the churn limit of Site Recovery."""

import json
import random

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.estate.blueprint.model import DAILY_CHANGE
from tests.support.designs.design_files import SIZE, is_plainly_met, rows_of
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import thinned

NEW = {"host_release": 2025}
EXISTING = NEW | {"standing": "yes", "host_count": 2, "shared_storage": {"iscsi": "yes"}}
SHIPPED = {"product": "sql-server", "deployment": "log-shipping"}
AD = {"product": "ad-domain-controller"}


def judged(sites, workloads, **more):
    loaded = parse(json.dumps({"schema": 1, "sites": sites, "workloads": workloads, **more}))
    assert loaded.design is not None, loaded.problems
    return assess(loaded.design, AS_OF)


def two_sites(answers, loss, *others, site=NEW, **link):
    disaster = {"disaster": {"outage": "8 h", "loss": f"{loss} min"}} if loss else {}
    return judged(
        [{"name": "A", **site}, {"name": "B", "role": "dr", **site}],
        [{"name": "X", "site": "A", **SIZE, **disaster, **answers}, *others],
        links=[{"between": ["A", "B"], **link}],
    )


def built(result):
    return result.assessment.blueprint.workloads["X"]


def minutes_lost(result, event="site-loss"):
    row = rows_of(result, event, "rpo")["X"]
    return row.status, row.achieved[1] / 60


def order(result):
    return [(item.site, item.kind, item.of, item.count) for item in result.assessment.order_items]


@pytest.mark.parametrize(
    ("loss", "minutes", "status"),
    [(240, 15, "met"), (20, 10, "met"), (15, 5, "met"), (8, 5, "at-risk")],
)
def test_new_log_shipping_runs_twice_within_the_rpo(loss, minutes, status):
    result = two_sites(SHIPPED | {"restore": {"loss": "1 h"}}, loss)
    assert built(result).copy.interval_s == minutes * 60
    assert minutes_lost(result) == (status, 2 * minutes)
    assert minutes_lost(result, "corruption") == ("met", minutes)


def test_a_specified_interval_is_kept_although_it_misses():
    result = two_sites(SHIPPED | {"backup": {"log_minutes": 15}}, 15)
    assert minutes_lost(result) == ("at-risk", 30)


def test_the_rpo_of_a_dependant_shortens_the_interval():
    app = {"name": "App", "site": "A", "product": "other", "depends_on": ["X"], **SIZE}
    result = two_sites(SHIPPED, 240, app | {"disaster": {"loss": "10 min"}})
    assert minutes_lost(result) == ("met", 10)


@pytest.mark.parametrize(("mbps", "minutes"), [(100, 5), (200, 15)])
def test_the_interval_leaves_time_for_the_backlog(mbps, minutes):
    # 52 GiB take 74 minutes at 100 Mbps, 14 more than the hour in which they are written
    burst = {"second_copy": {"changed_gb": 52, "busy_hours": 1}}
    result = two_sites(SHIPPED | burst, 30, replica_mbps=mbps)
    assert (built(result).copy.interval_s, minutes_lost(result)[0]) == (minutes * 60, "met")


def test_existing_log_shipping_is_judged_by_its_condition():
    site = EXISTING | {"existing": {"backup": "no"}}
    result = two_sites(SHIPPED | {"restore": {"loss": "20 min"}}, 60, site=site, replica_mbps=500)
    facts = result.assessment.blueprint.statements.presumed_facts
    assert [fact.value for fact in facts if fact.key.question == "backup.log_minutes"] == [20]
    assert (minutes_lost(result), minutes_lost(result, "corruption")) == (("met", 40), ("met", 20))


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(6), 2))
def test_writing_the_proposed_interval_down_changes_nothing(seed):
    pick = random.Random(seed).choice
    answers = [SHIPPED, {"product": "sql-server", "tolerated": {"outage": "2 min"}}][seed % 2] | {
        "disk_gb": pick([300, 4000]),
        "restore": pick([{}, {"loss": "5 min"}, {"loss": "1 d", "outage": "12 h"}]),
    }
    loss = pick([10, 15, 30, 120])
    proposed = two_sites(answers, loss)
    minutes = built(proposed).log_shipping.interval_s // 60
    written = two_sites(answers | {"backup": {"log_minutes": minutes}}, loss)
    assert 2 * minutes <= loss
    assert (written.status, order(written)) == (proposed.status, order(proposed))


@pytest.mark.slow
@pytest.mark.parametrize(("loss", "lost", "notifies"), [(15, 15, False), (5, 1, True)])
def test_a_new_site_link_meets_the_rpo(loss, lost, notifies):
    result = two_sites(AD, loss)
    assert (minutes_lost(result), built(result).notifies_other_sites) == (("met", lost), notifies)
    assert is_plainly_met(result)
    written = two_sites(AD | {"directory": {"change_notification": notifies}}, loss)
    assert (written.status, order(written)) == (result.status, order(result))


@pytest.mark.parametrize(
    ("loss", "expected"), [(240, ("met", 180)), (60, ("met", 15)), (5, ("at-risk", 15))]
)
def test_an_existing_site_link_has_its_default_unless_it_is_a_condition(loss, expected):
    partner = {"name": "Y", "site": "B", **AD, **SIZE}
    result = two_sites(AD, loss, partner, site=EXISTING, replica_mbps=500)
    assert minutes_lost(result) == expected


def test_the_site_link_to_an_existing_physical_controller_is_a_condition():
    result = two_sites(AD, 60, site=EXISTING | {"local_controller": "outside"}, replica_mbps=500)
    assert "site link interval" in str(result.to_dict()["conditions"])


@pytest.mark.slow
@pytest.mark.parametrize(("hosts", "is_condition"), [({"host_count": 1}, True), (EXISTING, False)])
def test_a_lone_controller_relies_on_the_site_link_when_its_host_fails(hosts, is_condition):
    partner, site = {"name": "Y", "site": "B", **AD, **SIZE}, NEW | {"standing": "yes"} | hosts
    result = two_sites(AD | {"tolerated": {"loss": "1 h"}}, None, partner, site=site)
    assert minutes_lost(result, "host-loss")[0] == "met"
    assert ("site link interval" in str(result.to_dict()["conditions"])) == is_condition


@pytest.mark.release
def test_the_settings_give_both_intervals():
    directory = {"name": "AD", "site": "A", **AD, **SIZE, "survive": {"site": "yes"}}
    result = two_sites(SHIPPED, 20, directory)
    for language, shipping, site_link in (
        ("en", "| X: every 10 minutes |", "site link | Every 15 minutes |"),
        ("ja", "| X: 10 分間隔 |", "| 15 分間隔 |"),
    ):
        chapter = report(result, language).partition("## 4. ")[2].partition("## 5. ")[0]
        assert shipping in chapter
        assert site_link in chapter


def listed(rows, **answers):
    lines = (f"vm{number},2,8,{disk},{used}\n" for number, (disk, used) in enumerate(rows))
    machines = "name,processors,memory_gb,disk_gb,used_gb\n" + "".join(lines)
    workload = {"name": "X", "site": "A", "product": "other", "machines": machines}
    return judged([{"name": "A", **NEW}], [workload | answers])


@pytest.mark.parametrize("seed", range(3))
def test_used_space_orders_as_much_as_disks_of_that_size(seed):
    sizes = random.Random(seed).sample(range(1000, 4000), 3)
    limits = {"survive": {"host": "no"}, "restore": {"loss": "1 d"}}
    unsized = listed([("", size) for size in sizes], **limits)
    sized = listed([(size, "") for size in sizes], **limits)
    storage = {item for item in order(sized) if "capacity" in item[1] or "store" in item[1]}
    assert len(storage) > 1
    assert storage <= set(order(unsized))
    assert any(item.at_least for item in unsized.assessment.order_items)
    assert not any(item.at_least for item in sized.assessment.order_items)


def test_the_size_of_the_workload_does_not_hide_used_space():
    result = listed([("", 900), ("", 40)], disk_gb=100)
    assert [vm.size.disk for vm in built(result).stated_members] == [900, 100]


def test_the_used_space_of_shared_disks_counts_once():
    result = listed([("", 3000)] * 2, product="sql-server", deployment="fci")
    assert 3000 <= sum(vm.size.least_disk_gb for vm in built(result).stated_members) < 3500


@pytest.mark.parametrize(
    ("changes", "percent", "is_too_fast"),
    [
        ({"changed_gb": 1684}, 5, False),
        ({"changed_gb": 1700}, 5, True),
        ({"changed_gb": 400, "busy_hours": 4}, 5, True),  # 28 MB/s
        ({"changed_gb": 400, "busy_hours": 8}, 5, False),
        ({}, 10, True),  # of 20,000 GB
        ({}, 2, False),
    ],
)
def test_site_recovery_takes_1684_gb_a_day_from_a_vm(changes, percent, is_too_fast):
    site = {"name": "A", **NEW, "offsite": {"azure": "yes"}, DAILY_CHANGE: percent}
    vm = {"name": "X", "site": "A", "product": "other", **SIZE, "disk_gb": 20000}
    result = judged([site], [vm | {"disaster": {"loss": "2 h"}, "second_copy": changes}])
    found = [row for row in result.assessment.rows if row.reason == "changes-too-fast-for-azure"]
    assert [row.status for row in found] == ["at-risk"] * is_too_fast
