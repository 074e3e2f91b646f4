"""Placement adds at most two hosts, or half as many as the sum needs. Then memory is bought."""

import json
import random
from math import ceil

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.plan.planning import plan_of
from knowledge.text.plan.minutes import design_with_plan

FOR_VMS_GB = {128: 112, 512: 473}
"""What is left of the installed memory: 94 % less 8 GB."""


def assessed(site, sizes, **more):
    workloads = [
        {"name": f"App {gb}", "site": "Main", "product": "other", "instances": count}
        | {"processors": 2, "memory": gb, "disk_gb": 100, "tolerated": {"outage": "30 min"}}
        for gb, count in sizes.items()
    ]
    sites = [{"name": "Main", "host_release": 2025} | site]
    data = {"schema": 1, "as_of": "2027-01-03", "sites": sites, "workloads": workloads} | more
    return assess(parse(json.dumps(data)).design)


def hosts(result):
    return sum(cluster.hosts for cluster in result.assessment.blueprint.clusters.values())


def most_hosts(total_gb, installed_gb):
    for_sum = ceil(total_gb / FOR_VMS_GB[installed_gb]) + 1
    return for_sum + max(2, for_sum // 2)


def options(result):
    (step,) = plan_of(result.advice).steps
    return [{at.question: new for at, new in fix.changed_answers.items()} for fix in step.fixes]


def existing(count):
    return {
        "standing": "yes",
        "host_count": count,
        "host_installed_memory": 128,
        "host_cores": 32,
        "volume_gb": 12000,
        "shared_storage": {"iscsi": "yes"},
    }


SPECIFIED = {"growth_percent": 20, "host_installed_memory": 512}


@pytest.mark.slow
def test_one_large_vm_gets_more_memory_and_not_seventeen_hosts():
    result = assessed(SPECIFIED, {384: 1, 12: 20})
    assert (hosts(result), result.assessment.status.is_met) == (3, False)
    assert options(result) == [{"host_installed_memory": 768}]
    after = assess(design_with_plan(result.advice))
    assert (hosts(after), after.assessment.status.is_met) == (3, True)
    assert "would carry the total load" not in report(after, "en")


@pytest.mark.slow
@pytest.mark.parametrize("sold", [[512], [512, 1024]])
def test_hosts_are_added_only_if_no_larger_memory_is_sold_and_summary_says_why(sold):
    models = [{"name": "Rack", "sockets": 1, "cores_per_socket": [16], "memory_gb": sold}]
    site = {"growth_percent": 20, "shared_storage": {"fc-san": "yes"}}
    result = assessed(site, {352: 1, 12: 20}, host_catalogue=models)
    summary_chapter = report(result, "en").partition("\n## 2")[0]
    assert result.assessment.status.is_met
    assert (hosts(result) > most_hosts(711, 512)) == (sold == [512])
    assert ("where 3 would carry the total load" in summary_chapter) == (sold == [512])


def test_a_shortage_of_48_gb_is_not_offered_twice_the_hosts():
    result = assessed(existing(4), {4: 2, 8: 1, 64: 1, 24: 10, 32: 2})
    assert options(result) == [{"host_installed_memory": 192}]


def test_a_shortage_of_small_vms_is_still_offered_one_more_host():
    assert {"host_count": 5} in options(assessed(existing(4), {8: 48}))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_a_proposal_keeps_the_limit_and_its_plan_meets_the_requirements(seed):
    draw = random.Random(seed)
    large, small = draw.randrange(256, 392, 8), draw.randint(10, 60)
    result = assessed(SPECIFIED, {large: 1, 12: small})
    after = assess(design_with_plan(result.advice))
    limit = most_hosts(1.2 * (large + 12 * small), 512)
    assert max(hosts(result), hosts(after)) <= limit
    assert after.assessment.status.is_met


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_no_option_exceeds_the_limit(seed):
    draw = random.Random(seed)
    count, large = draw.randint(3, 6), draw.randrange(32, 104, 8)
    small = ((count - 1) * 112 - large) // 16 + 2
    offered = options(assessed(existing(count), {large: 1, 16: small}))
    assert offered
    assert max(fix.get("host_count", 0) for fix in offered) <= most_hosts(large + 16 * small, 128)
