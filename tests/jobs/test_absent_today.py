"""A denial that describes today's state leads to a fix, and is never told as a veto."""

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import choose, report
from knowledge.customer_decisions.log.replies import unmatched_replies
from knowledge.plan.planning import plan_of
from knowledge.text.plan.minutes import design_with_plan
from tests.support.designs.written_designs import (
    after_choice,
    conditions,
    decision_on,
    result_of,
    summary_chapter,
)

pytestmark = pytest.mark.slow

MIXED_PROCESSORS = """
sites:
  - {name: Town hall, standing: yes, host_release: 2022, host_count: 3, host_cores: 20,
     host_installed_memory: 192, volume_gb: 6000, host_processors: other-generations,
     shared_storage: {iscsi: yes}, wishes: {witness: disk}, offsite: {backup: yes}}
workloads:
  - {name: Residents, site: Town hall, product: other, processors: 8, memory: 48, disk_gb: 800,
     tolerated: {outage: 15 min}, survive: {maintenance: yes}}
"""
FILE_CLUSTER = """
sites:
  - {name: Leeds, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
     host_installed_memory: 192, volume_gb: 9000, shared_storage: {iscsi: yes},
     wishes: {witness: disk}, daily_change_percent: 2, offsite: {backup: yes}}
  - {name: York, role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 16,
     host_installed_memory: 96, volume_gb: 8000, local_controller: outside}
links:
  - {between: [Leeds, York], replica_mbps: 100}
workloads:
  - {name: AD, site: Leeds, product: ad-domain-controller, deployment: multi-master, instances: 2,
     processors: 2, memory: 4, disk_gb: 80}
  - {name: Files, site: Leeds, product: file-server, processors: 4, memory: 16, disk_gb: 3000,
     disaster: {outage: 8 h, loss: 1 d}, second_copy: {site: York}, deployment: clustered,
     guest_storage: {iscsi: yes}}
"""
HOSTS = """standing: yes, host_release: 2022, host_cores: 24, host_installed_memory: 384,
     volume_gb: 9000, adapters_speed: from-10"""
CLUSTER = f"""{HOSTS}, host_count: 3, shared_storage: {{fc-san: yes}},
     wishes: {{witness: disk, network_pattern: converged}}"""
SIZE = "processors: 4, memory: 32, disk_gb: 300"
REPLICA = "product: other, wishes: {second_copy: hyper-v-replica}"
GROUP = "product: sql-server, deployment: ag, wishes: {second_copy: application}"


def two_sites(system=REPLICA, *, loss="1 h", works="", reserve="local_controller: outside"):
    return f"""
sites:
  - {{name: Works, {CLUSTER}, local_controller: outside, {works}}}
  - {{name: Reserve, role: dr, {HOSTS}, host_count: 1, wishes: {{network_pattern: converged}},
     {reserve}}}
links:
  - {{between: [Works, Reserve], replica_mbps: 300, round_trip: up-to-5}}
workloads:
  - {{name: ERP, site: Works, {SIZE}, disaster: {{outage: 4 h, loss: {loss}}}, {system}}}
"""


IN_AZURE = f"""
sites:
  - {{name: Works, {CLUSTER}, offsite: {{azure: yes, azure_mbps: 200}}}}
workloads:
  - {{name: AD, site: Works, product: ad-domain-controller, instances: 2, {SIZE},
     disaster: {{outage: 4 h, loss: 1 h}}}}
  - {{name: ERP, site: Works, product: other, {SIZE}, disaster: {{outage: 4 h, loss: 1 h}}}}
"""
DHCP_AND_BRANCH = f"""
tiers:
  - {{name: All, disaster: {{outage: 4 h, loss: 1 h}}}}
sites:
  - {{name: Works, {CLUSTER}, offsite: {{azure: yes, azure_mbps: 200}}}}
  - {{name: Branch, {HOSTS}, host_count: 1, wishes: {{network_pattern: converged}}}}
workloads:
  - {{name: DHCP, site: Works, product: dhcp-server, tier: All, {SIZE}}}
  - {{name: ERP, site: Works, product: other, tier: All, {SIZE},
     wishes: {{second_copy: azure-site-recovery}}}}
  - {{name: Till, site: Branch, product: other, {SIZE}, survive: {{host: no}}}}
"""
CASES = {
    "compatibility-mode": (MIXED_PROCESSORS, "processor_compatibility", "enabled"),
    "standby": (FILE_CLUSTER, "wishes.second_copy", "application"),
    "settings": (two_sites(works="volumes: {encryption: yes}"), "required_settings", "enabled"),
    "replication": (two_sites(loss="15 min"), "wishes.replica_interval", "5-minutes"),
    "controller-at-site": (two_sites(reserve=""), "local_controller", "server"),
    "peak-writes": (two_sites(GROUP, loss="0"), "replica_mbps", 1000),
    "azure-controller": (IN_AZURE, "offsite.controller", "yes"),
    "dhcp": (DHCP_AND_BRANCH, "offsite.other_dhcp", "enabled"),
}


def denied(condition):
    return after_choice(CASES[condition][0], f"unstated-{condition}", "deny")


@pytest.mark.parametrize("condition", CASES)
def test_what_is_off_or_absent_gets_one_fix_that_meets_the_requirements(condition):
    _, question, value = CASES[condition]
    before = result_of(denied(condition))
    (step,) = plan_of(before.advice).steps
    assert (before.status, step.best_fix.is_concession) == ("not-met", False)
    assert "ruled out" not in summary_chapter(before)

    after = result_of(parse(write(design_with_plan(before.advice))).design)
    assert (after.status, unmatched_replies(after.advice)) == ("met", {})
    planned = after.assessment.blueprint.planned.values()
    assert (question, value) in {(change.key.question, change.value) for change in planned}
    assert condition not in conditions(after)


def test_maintenance_is_not_met_while_compatibility_mode_is_off():
    result = result_of(denied("compatibility-mode"))
    assert {row.status for row in result.assessment.rows if row.event == "maintenance"} == {
        "not-met"
    }
    assert "Processor compatibility mode is off at Town hall" in summary_chapter(result)
    assert "プロセッサ互換モードを有効にする" in summary_chapter(result, "ja")


def test_declining_the_fix_leaves_the_design_not_met():
    design = denied("compatibility-mode")
    declined = result_of(choose(design, decision_on(result_of(design), "missed")["id"], "accept"))
    assert (declined.status, decision_on(declined, "missed")["choice"]) == ("not-met", "accept")
    assert "ruled out" not in report(declined, "en")


def test_the_row_names_the_setting_that_is_off():
    (change,) = result_of(denied("settings")).to_dict()["plan"]["changes"]
    assert "BitLocker at Works" in change["problem"]


def test_a_mode_that_is_specified_as_enabled_is_no_condition():
    text = MIXED_PROCESSORS.replace("host_count:", "processor_compatibility: enabled, host_count:")
    result = result_of(text)
    assert (result.status, conditions(result)) == ("met", ["networks"])
