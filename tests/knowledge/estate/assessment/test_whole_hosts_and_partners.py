"""Whole VMs on standalone hosts, and the witnesses, votes and partners that a recovery needs."""

import random
from dataclasses import replace
from itertools import product

import pytest

from facts.value_class import copy_with_changed_fields
from hyperv_ha_advisor import report
from knowledge.estate.assessment.conditions import conditions_on_unstated_facts
from knowledge.estate.capacity import site_capacity
from knowledge.estate.capacity.volume_space import bytes_needed_for_whole_vms
from knowledge.search.comparison.signing import signed
from knowledge.tables.storage_space import GIB, TB
from knowledge.text.plan.minutes import design_with_plan
from tests.support.designs.design_files import CONTROLLER, assess_file, is_plainly_met
from tests.support.designs.sized_designs import AS_OF
from tests.support.jobs.plans import reopened

NEW_HOSTS = {"DR": {"volume_gb": None, "existing": None}}


def statuses(result, reason):
    return [row.status for row in result.assessment.rows if row.reason == reason]


def ordered(result, kind, site):
    items = result.assessment.order_items
    return sum(item.count for item in items if (item.kind, item.site) == (kind, site))


def needs_partner(result):
    conditions = conditions_on_unstated_facts(result.assessment.blueprint, ())
    return "azure-controller" in {condition.kind for condition in conditions}


@pytest.mark.slow
def test_a_vm_larger_than_one_host_is_not_met_until_the_plan_is_applied():
    result = assess_file("standalone-disks")
    assert statuses(result, "disk-in-pieces") == ["not-met"]
    assert reopened(design_with_plan(result.advice)).status == "met"


def test_each_new_host_holds_the_largest_vm():
    result = assess_file("standalone-disks", NEW_HOSTS)
    assert ordered(result, "host-capacity", "DR") * TB / 2 > 14_000 * GIB
    assert result.status == "met"


@pytest.mark.slow
def test_capacity_that_was_signed_by_the_sum_stays_and_is_judged(monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr(site_capacity, "bytes_needed_for_whole_vms", lambda *_: (0, 0))
        before = assess_file("standalone-disks", NEW_HOSTS)
        design, size = signed(before.advice, "1", AS_OF), ordered(before, "host-capacity", "DR")
    result = reopened(design)
    assert ordered(result, "host-capacity", "DR") == size
    assert statuses(result, "disk-in-pieces") == ["not-met"]
    assert reopened(design_with_plan(result.advice)).status == "met"


@pytest.mark.slow
def test_a_host_that_is_added_after_signing_gets_room_for_whole_vms():
    lone, pair = ({"DR": NEW_HOSTS["DR"] | {"host_count": count}} for count in (1, 2))
    version = signed(assess_file("standalone-disks", lone).advice, "1", AS_OF)
    draft = assess_file("standalone-disks", pair)
    result = reopened(replace(draft.advice.design, proposed={}, signed=version.signed))
    assert not statuses(result, "disk-in-pieces")
    assert ordered(result, "host-capacity", "DR") * TB / 2 > 14_000 * GIB


def test_the_best_distribution_of_disks_lies_within_the_bounds():
    blueprint, rng = assess_file("standalone-disks").assessment.blueprint, random.Random(1)
    files, cluster = blueprint.workloads["Files"], blueprint.clusters_at("DR")[0]
    vm = next(vm for vm in files.machines if vm.is_replica)
    for _ in range(30):
        hosts, disks = rng.randint(2, 3), rng.choices(range(100, 9000), k=rng.randint(1, 5))
        sizes = (copy_with_changed_fields(vm.size, disk=gb) for gb in disks)
        machines = tuple(copy_with_changed_fields(vm, size=size) for size in sizes)
        workloads = {"Files": replace(files, machines=machines)}
        trial = replace(blueprint, workloads=workloads, added_controllers=())
        least, most = bytes_needed_for_whole_vms(trial, replace(cluster, hosts=hosts))
        best = min(
            max(
                sum(gb for gb, at in zip(disks, places, strict=True) if at == host)
                for host in places
            )
            for places in product(range(hosts), repeat=len(disks))
        )
        assert max(disks) * GIB <= least // hosts <= best * GIB <= most // hosts


@pytest.mark.parametrize(
    ("share", "owned", "servers"),
    [("device", "yes", 1), ("device", None, 1), ("outside", "yes", 0)],
)
def test_a_dag_beside_a_nas_gets_a_server(share, owned, servers):
    site = {"witness": {"share": share}, "existing": {"witness_device": owned}}
    result = assess_file("dag-on-nas", {"HQ": site, "Mail": {"guest_witness": "file-share"}})
    assert ordered(result, "small-server", "HQ") == servers


@pytest.mark.slow
def test_the_plan_for_a_dag_beside_a_nas_orders_the_server():
    result = reopened(design_with_plan(assess_file("dag-on-nas").advice))
    assert (result.status, ordered(result, "small-server", "HQ")) == ("met", 1)


@pytest.mark.parametrize(("members", "hosts"), [(2, 2), (3, 3), (4, 4), (5, 3)])
def test_proposed_hosts_keep_the_majority_of_a_vendors_cluster(members, hosts):
    result = assess_file("three-members-two-hosts", {"Control plane": {"instances": members}})
    assert (result.status, ordered(result, "server", "Main")) == ("met", hosts)


@pytest.mark.release
def test_three_members_on_two_hosts_are_at_risk_until_the_plan_is_applied():
    result = assess_file("three-members-two-hosts", {"Main": {"host_count": 2}})
    assert statuses(result, "vendor-majority-lost") == ["at-risk"]
    fixed = reopened(design_with_plan(result.advice))
    assert (fixed.status, ordered(fixed, "server", "Main")) == ("met", 3)
    assert "beyond counting its members" in report(fixed)


@pytest.mark.slow
def test_a_controller_in_azure_whose_partner_is_lost_is_a_condition():
    result = assess_file("azure-controller", {"Office": {"offsite": {"controller": "no"}}})
    assert (result.status, needs_partner(result), is_plainly_met(result)) == ("met", True, False)
    assert result.assessment.blueprint.workloads["AD"].offsite.is_in_azure


def test_the_only_controller_needs_no_partner():
    changes = {"Office": {"local_controller": "listed"}, "AD": {"instances": 1}}
    assert not needs_partner(assess_file("azure-controller", changes))


@pytest.mark.parametrize("azure", ["yes", "no"])
def test_a_partner_at_another_site_counts_if_azure_reaches_it(azure):
    changes = {
        "DC": {**CONTROLLER, "wishes": {"second_copy": "azure-site-recovery"}},
        "B": {"witness": {"azure": azure}, "local_controller": "outside"},
    }
    assert needs_partner(assess_file("azure-line-denied", changes)) == (azure == "no")
