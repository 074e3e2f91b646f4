"""Only a requirement reverses our advice, and every gap has a row that leads somewhere."""

import pytest

from knowledge.estate.planning.build import blueprint_of
from tests.support.designs.written_designs import (
    after_choice,
    conditions,
    decision_on,
    misses,
    ordered,
    result_of,
    summary_chapter,
)

pytestmark = pytest.mark.slow

SIZE = "processors: 4, memory: 16, disk_gb: 200"
APP = f"product: other, guest_system: 2019, {SIZE}, tolerated: {{outage: 30 min}}"
DEDICATED = "networks: {guest-service: {plan: own-network, redundancy: lbfo-team}}"
CONVERGED = """networks: {guest-service: {redundancy: lbfo-team}, csv: {redundancy: lbfo-team},
     management: {redundancy: lbfo-team}, live-migration: {redundancy: lbfo-team}}"""


def running(system=APP, *, release=2022, site="", pattern="converged", design=""):
    return f"""
{design}
sites:
  - {{name: Main, standing: yes, host_release: {release}, host_count: 3, host_cores: 24,
     host_installed_memory: 256, volume_gb: 9000, adapters_speed: from-10, switches: 2,
     local_controller: outside, offsite: {{backup: yes}}, shared_storage: {{fc-san: yes}},
     wishes: {{witness: disk, network_pattern: {pattern}}}, {site}}}
workloads:
  - {{name: App, site: Main, {system}}}
"""


def recommended(result, topic):
    choices = decision_on(result, topic)["choices"]
    return next(choice["id"] for choice in choices if choice["recommended"])


def teams_under_the_switch(result):
    (cluster,) = result.assessment.blueprint.clusters.values()
    return {port.redundancy for port in cluster.host.ports if "guest-service" in port.networks}


@pytest.mark.parametrize(("networks", "pattern"), [(DEDICATED, "none"), (CONVERGED, "converged")])
def test_the_upgrade_of_ageing_hosts_includes_the_move_to_set(networks, pattern):
    design = running(release=2016, site=networks, pattern=pattern)
    assert recommended(result_of(design), "ageing-hosts") == "upgrade-hosts"
    upgraded = result_of(after_choice(design, "ageing-hosts", "upgrade-hosts"))
    assert (upgraded.status, teams_under_the_switch(upgraded)) == ("met", {"set"})


def test_the_fix_for_hosts_out_of_support_includes_the_move_to_set():
    design = running(release="2012R2", site=DEDICATED, pattern="none")
    upgraded = result_of(after_choice(design, "missed", "cure"))
    assert (upgraded.status, teams_under_the_switch(upgraded)) == ("met", {"set"})


@pytest.mark.parametrize("networks", [DEDICATED, CONVERGED])
def test_a_converged_lbfo_team_is_assessed_as_it_runs(networks):
    result = result_of(running(release=2019, site=networks))
    assert (result.status, teams_under_the_switch(result)) == ("met", {"lbfo-team"})


def test_a_planned_upgrade_moves_a_converged_lbfo_team_to_set():
    result = result_of(running(release=2019, site=f"{CONVERGED}, planned: {{host_release: 2025}}"))
    assert (result.status, teams_under_the_switch(result)) == ("met", {"set"})


def test_the_target_of_an_unrelated_system_keeps_no_guest_cluster():
    design = """
sites:
  - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes, fc-san: yes},
     guests_use_iscsi: yes}
  - {name: Far, role: dr, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}
links: [{between: [Main, Far], replica_mbps: 200}]
workloads:
  - {name: Files, site: Main, product: file-server, survive: {site: no},
     guest_storage: {iscsi: yes, virtual-fibre-channel: yes},
     wishes: {guest_layer: guest-cluster, guest_storage: virtual-fibre-channel}}
  - {name: App, site: Main, product: other, survive: {site: yes}}
"""
    assert recommended(result_of(design), "combined-clustering") == "hosts-only"


def sql_server(assurance, environment="production"):
    system = f"""product: sql-server, product_release: 2016, sql_edition: standard, {SIZE},
     guest_system: 2019, environment: {environment}"""
    return running(system, design=f"software_assurance: {{sql: {assurance}}}")


def test_sql_server_that_cannot_buy_its_updates_is_at_risk_until_it_is_upgraded():
    assert misses(result_of(sql_server("no"))) == {("at-risk", "sql-without-updates")}
    upgraded = result_of(after_choice(sql_server("no"), "missed", "cure"))
    assert upgraded.status == "met"
    assert "sql-licence" in {item.kind for item in upgraded.assessment.order_items}


@pytest.mark.parametrize(
    "design", [sql_server("yes"), sql_server("no", "test")], ids=["SA", "test"]
)
def test_sql_server_with_assurance_or_for_tests_is_not_at_risk(design):
    assert result_of(design).status == "met"


ONE_LISTED = r'machines: "name,processors,memory_gb,disk_gb\nvm1,2,8,80\n"'


@pytest.mark.parametrize(
    ("system", "status_without"),
    [
        (f"product: ad-domain-controller, deployment: multi-master, {ONE_LISTED}", "met"),
        (
            f"product: sql-server, deployment: propose, {SIZE}, tolerated: {{outage: 1 min}}",
            "not-met",
        ),
    ],
    ids=["listed", "proposed"],
)
def test_a_vm_that_is_added_to_a_running_system_has_a_row(system, status_without):
    result = result_of(running(system))
    assert "added-vms" in conditions(result)
    assert "needs more VMs than run at Main today" in summary_chapter(result)
    denied = result_of(after_choice(running(system), "unstated-added-vms", "deny"))
    assert denied.status == status_without  # only a target can miss the second VM
    assert len(blueprint_of(denied.advice).machines_at("Main")) == 1


def two_new_sites(*, main="", recovery="local_controller: outside", system="", other=""):
    return f"""
sites:
  - {{name: Main, host_release: 2025, {main}}}
  - {{name: DR, role: dr, host_release: 2025, {recovery}}}
links: [{{between: [Main, DR]}}]
workloads:
  - {{name: App, site: Main, product: other, {SIZE}, disaster: {{outage: 4 h, loss: 1 h}},
     {system}}}
  {other}
"""


@pytest.mark.parametrize(("choice", "is_workgroup"), [("confirm", False), ("deny", True)])
def test_workgroup_hosts_at_the_recovery_site_give_a_condition(choice, is_workgroup):
    """Without a common domain, the copy is designed again, with a method that needs none."""
    directory = f"- {{name: AD, site: Main, product: ad-domain-controller, {SIZE}}}"
    design = two_new_sites(recovery="host_trust: workgroup", other=directory)
    assert conditions(result_of(design)) == ["common-domain"]
    answered = result_of(after_choice(design, "unstated-common-domain", choice))
    (link,) = answered.advice.design.links
    assert (link.answers.get("trust") == "workgroup") is is_workgroup
    assert (answered.status, conditions(answered)) == ("met", [])


def orders_repository(result):
    return any(code.startswith("backup") for code in ordered(result, "Main"))


def test_a_new_site_without_a_backup_is_advised_to_order_a_repository():
    design = two_new_sites()
    assert recommended(result_of(design), "no-repository") == "order-repository"
    for choice in ("unordered", "order-repository", "use-existing"):
        result = result_of(after_choice(design, "no-repository", choice))
        assert orders_repository(result) == (choice == "order-repository")


@pytest.mark.parametrize(
    "answers",
    [
        {"main": "existing: {backup: yes}"},
        {"system": "environment: test"},
        {"system": "restore: {outage: 1 d, loss: 1 d}"},
    ],
)
def test_a_site_that_has_a_backup_or_needs_none_is_not_asked(answers):
    decisions = result_of(two_new_sites(**answers)).to_dict()["customer_decisions"]
    assert not [each for each in decisions if each["id"].startswith("no-repository")]
