"""A sentence names the cause or the part that it is about, and not that of its neighbour."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.text.plan.refusal_fixes import fixes_text
from knowledge.text.plan.refusals import worded_refusals
from tests.support.outputs.rationale import chapter

pytestmark = pytest.mark.slow

NO_WITNESS = """
schema: 1
as_of: 2027-01-06
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
   host_installed_memory: 256, volume_gb: 6000, shared_storage: {fc-san: yes},
   wishes: {witness: nothing}, machine_backup: checkpoints}
- {name: Branch, role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 16,
   host_installed_memory: 64, volume_gb: 6000}
links: [{between: [Main, Branch], replica_mbps: 200}]
workloads:
- {name: Apps, site: Main, product: other, instances: 2, processors: 4, memory: 40, disk_gb: 100,
   survive: {site: yes}, disaster: {loss: 30 min, outage: 4 h}, tolerated: {outage: 15 min},
   second_copy: {site: Branch}, wishes: {second_copy: hyper-v-replica}}
"""
NEW_SITE = """
schema: 1
as_of: 2027-01-06
sites: [{name: Main, host_release: 2025, local_controller: OUTSIDE}]
workloads:
- {name: Domain, site: Main, product: ad-domain-controller, deployment: standalone, processors: 2,
   memory: 4, disk_gb: 80, tolerated: {outage: 15 min}}
"""
LARGE_VM = """
schema: 1
as_of: 2027-01-06
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 3, host_cores: 32,
   host_installed_memory: 256, volume_gb: 9000, shared_storage: {fc-san: yes}, growth_percent: 10}
workloads:
- {name: Apps, site: Main, product: other, instances: 3, processors: 4, memory: 130, disk_gb: 100,
   tolerated: {outage: 1 h}}
"""


@pytest.mark.release
def test_a_host_failure_that_stops_the_cluster_is_not_told_as_a_partial_restart():
    summary = chapter(report(assess(parse(NO_WITNESS).design)), "Summary")
    host, site = (
        next(line for line in summary.splitlines() if line.startswith(f"| **{failure}"))
        for failure in ("Host failure", "Loss of Main")
    )
    assert "stays down; there is too little capacity to start all replicas" in host
    assert "not all VMs can start" in site


def test_each_refusal_at_a_site_is_followed_by_its_own_fix():
    advice = assess(parse(NO_WITNESS).design).advice
    witness, checkpoints = (
        fixes_text(advice, each, "en") for each in worded_refusals(advice, "en")
    )
    assert "Fix: Use a disk witness" in witness
    assert "Fix: Back up" in checkpoints
    assert "Back up" not in witness
    assert "witness" not in checkpoints


@pytest.mark.parametrize(("outside", "is_named"), [("server", True), ("listed", False)])
def test_the_method_of_a_domain_controller_names_the_one_outside_the_cluster(outside, is_named):
    text = report(assess(parse(NEW_SITE.replace("OUTSIDE", outside)).design))
    assert ("| Host cluster, with a domain controller outside it |" in text) is is_named
    assert ("| Host cluster alone |" in text) is not is_named


@pytest.mark.parametrize("has_growth", [True, False])
def test_a_vm_that_finds_no_host_is_said_to_include_its_growth(has_growth):
    design = parse(LARGE_VM if has_growth else LARGE_VM.replace(", growth_percent: 10", "")).design
    text = report(assess(design))
    assert "a large VM can be left without a host" in text
    assert ("The need includes 10 % growth." in text) is has_growth
