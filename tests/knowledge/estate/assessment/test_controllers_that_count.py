"""A domain controller that is off, for tests, or of another domain stands in for nothing."""

import pytest

from tests.support.designs.written_designs import conditions, misses, result_of

SIZE = "processors: 2, memory: 8, disk_gb: 100"
CONTROLLER = f"product: ad-domain-controller, {SIZE}"
OFF = r'machines: "name,processors,memory_gb,disk_gb,power\ndc9,2,8,100,off\n"'
ON_AND_OFF = OFF.replace("dc9", r"dc1,2,8,100,\ndc9")


def two_sites(at_reserve, *, link="", directory="", environment="production"):
    return f"""
sites:
  - {{name: Works, host_release: 2025}}
  - {{name: Reserve, role: dr, host_release: 2025}}
links:
  - {{between: [Works, Reserve], replica_mbps: 100, {link}}}
workloads:
  - {{name: AD, site: Works, {CONTROLLER}, deployment: multi-master, instances: 2,
     environment: {environment}, disaster: {{outage: 4 h}}, {directory}}}
  - {{name: ERP, site: Works, product: other, {SIZE}, environment: {environment},
     disaster: {{outage: 4 h, loss: 15 min}}}}
  - {{name: Other AD, site: Reserve, {CONTROLLER}, {at_reserve}}}
"""


def has_own_controller_at_reserve(result):
    blueprint = result.assessment.blueprint
    return any(vm.workload == "AD" for vm in blueprint.machines_at("Reserve"))


@pytest.mark.parametrize("other", [OFF, "environment: test"])
def test_the_recovery_site_gets_a_controller_beside_one_that_does_not_count(other):
    result = result_of(two_sites(other))
    assert has_own_controller_at_reserve(result)
    assert (result.status, conditions(result)) == ("met", [])


@pytest.mark.slow
@pytest.mark.parametrize(
    "changes",
    [
        {"at_reserve": OFF},
        {"at_reserve": "environment: test"},
        {"at_reserve": "", "link": "trust: untrusted"},
    ],
)
def test_a_directory_without_a_copy_is_lost_beside_one_that_does_not_count(changes):
    design = two_sites(**changes, directory="second_copy: {site: none}")
    result = result_of(design.replace("role: dr", "role: dr, local_controller: listed"))
    rows = [row for row in result.assessment.rows if row.event == "site-loss"]
    assert {row.workload for row in rows if row.status == "not-met"} == {"AD", "ERP"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("other", "environment"), [("", "production"), ("environment: test", "test"), ("", "test")]
)
def test_a_running_controller_of_a_suitable_environment_still_counts(other, environment):
    result = result_of(two_sites(other, environment=environment))
    assert not has_own_controller_at_reserve(result)
    assert (result.status, conditions(result)) == ("met", [])


def one_site(answers):
    return f"""
sites:
  - {{name: Works, host_release: 2025, host_count: 3, local_controller: listed}}
workloads:
  - {{name: AD, site: Works, {CONTROLLER}, {ON_AND_OFF}, tolerated: {{outage: 1 min}}, {answers}}}
"""


def test_a_controller_that_is_off_is_no_partner_in_its_own_workload():
    stated = result_of(one_site("deployment: multi-master, instances: 2"))
    assert stated.status == "not-met"
    proposed = result_of(one_site(""))
    added = [vm for vm in proposed.assessment.blueprint.machines_at("Works") if not vm.name]
    assert (misses(proposed), len(added)) == (set(), 1)


@pytest.mark.parametrize("only_controller", [OFF, "environment: test"])
def test_production_without_any_controller_that_counts_has_a_condition(only_controller):
    lines = two_sites(only_controller).splitlines()
    at = next(number for number, line in enumerate(lines) if "name: AD" in line)
    result = result_of("\n".join(lines[:at] + lines[at + 2 :]))
    assert conditions(result) == ["controller-at-site"]


@pytest.mark.slow
def test_a_directory_is_replicated_to_the_site_of_another_company():
    result = result_of(two_sites("", link="trust: untrusted"))
    assert result.assessment.blueprint.workloads["AD"].copy.kind == "hyper-v-replica"
    assert misses(result) == set()
