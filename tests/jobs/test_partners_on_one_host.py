"""Partners on one host are moved apart first, and only what still fails gets another fix."""

import json
import random

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, report
from knowledge.plan.planning import plan_of
from knowledge.text.plan.minutes import design_with_plan
from tests.support.jobs.cures import build_steps

SITE = {"name": "Works", "standing": "yes", "host_release": 2022, "host_count": 2, "host_cores": 16}
SITE |= {"host_installed_memory": 128, "volume_gb": 4000, "local_controller": "outside"}
STANDALONE = SITE | {"wishes": {"platform": "standalone"}}
CLUSTER = SITE | {"shared_storage": {"fc-san": "yes"}, "wishes": {"witness": "disk"}}
DHCP = {"product": "dhcp-server", "deployment": "dhcp-failover", "tolerated": {"outage": "5 min"}}
GROUP = {"product": "sql-server", "deployment": "ag", "sql_edition": "enterprise"}
GROUP |= {"tolerated": {"outage": "2 min"}}
CONTROLLER = {"product": "ad-domain-controller"}


def system(name, answers, *hosts, gb=4):
    lines = [f"{name}{number},2,{gb},60,{host}" for number, host in enumerate(hosts)]
    machines = "\n".join(["name,processors,memory_gb,disk_gb,host", *lines])
    return {"name": name, "site": "Works", "machines": machines} | answers


def design_of(site, *workloads):
    data = {"schema": 1, "as_of": "2027-01-03", "sites": [site], "workloads": workloads}
    return parse(json.dumps(data)).design


def steps(result):
    plan = plan_of(result.advice)
    return [
        {(at.label, at.question) for at in step.best_fix.changed_answers}
        for step in (plan.steps if plan else ())
    ]


@pytest.mark.parametrize(
    ("site", "answers"),
    [(STANDALONE, DHCP), (CLUSTER, GROUP), (CLUSTER, GROUP | {"nodes_on_one_host": "never"})],
)
def test_the_move_is_the_whole_plan_and_buys_nothing(site, answers):
    before = assess(design_of(site, system("Pair", answers, "hv1", "hv1")))
    assert steps(before) == [{("Pair", "partner_hosts")}]
    after = assess(design_with_plan(before.advice))
    assert after.assessment.status.is_met
    assert plan_of(after.advice) is None
    assert after.assessment.order_items == before.assessment.order_items


@pytest.mark.slow
def test_the_move_is_a_planned_change_that_is_saved_and_can_be_withdrawn():
    design = design_of(STANDALONE, system("DHCP", DHCP, "hv1", "hv1"))
    (change,) = assess(design).to_dict()["plan"]["changes"]
    assert "another host" in change["change"]
    saved = parse(write(choose(design, change["decision"], change["choice"]))).design
    assert [vm.host for vm in saved.workload("DHCP").machines] == ["hv1", "hv1"]
    moved = assess(saved)
    assert [key.question for key in moved.assessment.blueprint.planned] == ["partner_hosts"]
    assert "Move a VM of DHCP to another host" in report(moved, "en")
    assert "別のホスト" in report(moved, "ja")
    assert "Move the redundant VMs of DHCP" in build_steps(moved.advice, "en")
    withdrawn = choose(saved, change["decision"], "accept")
    assert withdrawn.workloads == design.workloads
    assert not assess(withdrawn).assessment.status.is_met


def test_controllers_of_two_workloads_are_moved_in_one_step():
    controllers = (system(name, CONTROLLER, "hv1") for name in "AB")
    before = assess(design_of(CLUSTER, *controllers))
    assert steps(before) == [{("A", "partner_hosts"), ("B", "partner_hosts")}]


@pytest.mark.slow
def test_on_a_single_host_the_move_comes_only_with_a_second_host():
    result = assess(design_of(STANDALONE | {"host_count": 1}, system("DHCP", DHCP, "hv1", "hv1")))
    assert not result.assessment.status.is_met
    assert steps(result) == [{("Works", "host_count"), ("DHCP", "partner_hosts")}]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_after_the_move_the_plan_is_that_of_partners_found_apart(seed):
    draw = random.Random(seed)
    site = draw.choice([STANDALONE, CLUSTER]) | {"host_count": draw.choice([2, 3])}
    answers = draw.choice([DHCP, GROUP]) | {
        "tolerated": {"outage": draw.choice(["2 min", "5 min"])}
    }
    other = system("App", {"product": "other"}, "hv2", gb=draw.choice([8, 120]))
    together, apart = (
        assess(design_of(site, system("Pair", answers, "hv1", host), other))
        for host in ("hv1", "hv2")
    )
    assert steps(together) == [{("Pair", "partner_hosts")}, *steps(apart)]
