"""Faults that lie behind or beside each other each get their row, and the fix of a consultant."""

import pytest

from facts.design_file import parse
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, report
from knowledge.estate.blueprint.model import Event
from knowledge.plan.planning import plan_of
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.findings import assert_findings_stay
from tests.support.jobs.plans import reopened

pytestmark = pytest.mark.slow

HOSTS = "host_release: 2022, host_cores: 24, host_installed_memory: 256"
EXISTING = f"standing: yes, {HOSTS}"
ON_ARRAY = f"{EXISTING}, host_count: 3, volume_gb: 20000, shared_storage: {{fc-san: yes}}"
SIZE = "site: Mill, processors: 4, memory: 16"
CONTROLLERS = f"{{name: AD, product: ad-domain-controller, instances: 2, {SIZE}, disk_gb: 80}}"
WAITS = "survive: {site: yes}, disaster: {outage: 5 d, loss: 2 d}"


def planned(sites, workloads, links=""):
    """The draft, its rows, and the result of Apply all, which has to keep those rows."""
    text = f"schema: 1\nas_of: 2027-01-04\nsites: [{sites}]\nworkloads: [{workloads}]\n"
    draft = assess(parse(f"{text}links: [{links}]").design).advice
    result = reopened(design_with_plan(draft))
    assert result.assessment.status.is_met
    assert_findings_stay(draft, result.advice)
    return draft, [row for row in finding_rows(draft, "en") if row.finding.change], result


def questions_by_row(rows):
    return [{point.question for point in row.finding.change.changed_answers} for row in rows]


@pytest.mark.parametrize(
    ("blocker", "question"),
    [
        ("s2d: {drives: 4, drive_gb: 1920, network: below-10}", "s2d.network"),
        ("s2d: {drives: 4, drive_gb: 1920}, host_edition: standard", "host_edition"),
    ],
)
@pytest.mark.parametrize(
    ("witness", "reason"),
    [("cloud", "must reach Azure"), ("disk", "not supported with Storage Spaces Direct")],
)
def test_a_blocked_cluster_hides_neither_its_witness_nor_its_small_pool(
    blocker, question, witness, reason
):
    site = f"{EXISTING}, host_count: 3, shared_storage: {{s2d: yes}}, {blocker}"
    _, rows, _ = planned(
        f"{{name: Mill, {site}, wishes: {{witness: {witness}}}, witness: {{azure: no}}}}",
        f"{CONTROLLERS}, {{name: Files, product: other, {SIZE}, disk_gb: 8000,"
        " tolerated: {outage: 15 min}}",
    )
    share_with_device = {"wishes.witness", "existing.witness_device"}
    assert questions_by_row(rows) == [{question}, share_with_device, {"s2d.drives"}]
    assert reason in rows[1].problem


@pytest.mark.parametrize(
    ("answers", "question"),
    [
        ("host_installed_memory: 256, volume_gb: 4000", "volume_gb"),
        ("host_installed_memory: 32, volume_gb: 40000", "host_installed_memory"),
    ],
)
def test_a_shortage_of_today_has_its_row_beside_the_refusal_that_adds_to_it(answers, question):
    replica = "survive: {site: yes}, disaster: {outage: 4 h, loss: 15 min}"
    replica += ", second_copy: {site: Colo}, wishes: {second_copy: hyper-v-replica}"
    colo = "role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 24"
    _, (mail, shortage), _ = planned(
        f"{{name: Mill, {ON_ARRAY}}}, {{name: Colo, {colo}, {answers}}}",
        f"{CONTROLLERS}, {{name: Files, product: other, {SIZE}, disk_gb: 6000, {replica}}},"
        f"{{name: Mail, product: exchange, product_release: 2025, site: Mill, processors: 8,"
        f" memory: 128, disk_gb: 2000, deployment: standalone, {replica}}}",
        "{between: [Mill, Colo], replica_mbps: 1000}",
    )
    assert mail.change.startswith("Protect Mail with “database availability group")
    assert mail.problem.startswith("Mail cannot use Hyper-V Replica")
    assert "Colo has" not in mail.problem
    assert "The other changes add to" in shortage.problem
    assert questions_by_row([shortage]) == [{question}]
    assert question not in questions_by_row([mail])[0]


@pytest.mark.parametrize("edition", ["standard", "enterprise"])
def test_an_impossible_rpo_costs_no_rto_that_an_availability_group_meets(edition):
    targets = "tolerated: {outage: 1 min}, survive: {site: yes}, disaster: {outage: 2 h, loss: 0}"
    draft, _, result = planned(
        "{name: Mill, host_release: 2025}, {name: Colo, role: dr, host_release: 2025}",
        f"{CONTROLLERS}, {{name: Orders, product: sql-server, sql_edition: {edition}, {SIZE},"
        f" disk_gb: 500, deployment: standalone, {targets}}}",
        "{between: [Mill, Colo], round_trip: more}",
    )
    orders = result.assessment.blueprint.workloads["Orders"]
    assert [need.rto for need in orders.requirements if need.event is Event.HOST] == [60]
    assert sum(step.best_fix.is_concession for step in plan_of(draft).steps) == 1


@pytest.mark.parametrize("disk_gb", [100, 2000, 15000])
def test_a_new_offsite_backup_has_a_usable_speed_and_one_line_in_the_order(disk_gb):
    _, _, result = planned(
        f"{{name: Mill, {ON_ARRAY.replace('20000', '40000')}}}",
        f"{CONTROLLERS}, {{name: Orders, product: other, {SIZE}, disk_gb: {disk_gb}, {WAITS}}}",
    )
    copy = result.assessment.blueprint.sites["Mill"].backup.offsite
    # Half of the five days is for the hosts, so the restore has less than 60 hours.
    assert copy.restore_mb_s >= max(50, 1.25 * disk_gb * 1000 / (60 * 3600))
    kinds = [item.kind for item in result.assessment.order_items]
    assert kinds.count(Kind.BACKUP_CAPACITY) == 1
    assert Kind.UPGRADE not in kinds


@pytest.mark.parametrize(
    ("disaster", "method"),
    [("outage: 5 d, loss: 2 d", "off site"), ("outage: 4 h, loss: 1 h", "Azure Site Recovery")],
)
def test_the_row_of_a_second_host_does_not_repeat_the_copy_for_a_disaster(disaster, method):
    targets = f"tolerated: {{outage: 15 min}}, survive: {{site: yes}}, disaster: {{{disaster}}}"
    site = f"{HOSTS}, host_count: 1, host_roles: domain-controller, offsite: {{backup: no}}"
    _, (host, copy), _ = planned(
        f"{{name: Mill, {site}}}",
        f"{{name: AD, product: ad-domain-controller, {SIZE}, disk_gb: 80}},"
        f"{{name: Orders, product: other, {SIZE}, disk_gb: 200, {targets}}},"
        f"{{name: Tills, product: other, {SIZE}, disk_gb: 80, tolerated: {{outage: 15 min}}}}",
    )
    assert host.problem.startswith("When a host fails")
    assert "can be down for" not in host.problem
    assert method not in host.change
    assert method in copy.change


@pytest.mark.parametrize("authentication", ["kerberos", "certificate"])
def test_hosts_that_join_the_domain_leave_their_workgroup(authentication):
    colo = f"role: dr, {EXISTING}, host_count: 1, volume_gb: 5000, local_controller: outside"
    wishes = f"{{second_copy: hyper-v-replica, replica_authentication: {authentication}}}"
    _, (row,), result = planned(
        f"{{name: Mill, {ON_ARRAY}}}, {{name: Colo, {colo}, host_trust: workgroup}}",
        f"{{name: AD, product: ad-domain-controller, deployment: multi-master, instances: 2,"
        f" {SIZE}, disk_gb: 80}}, {{name: Orders, product: other, {SIZE}, disk_gb: 200,"
        f" wishes: {wishes},"
        " survive: {site: yes}, disaster: {outage: 4 h}, second_copy: {site: Colo}}",
        "{between: [Mill, Colo], trust: workgroup, replica_mbps: 100}",
    )
    assert not result.assessment.blueprint.sites["Colo"].workgroup_hosts
    assert row.change.count("Join") == 1
    assert "no longer" not in row.change


def test_a_network_that_two_steps_make_faster_belongs_to_the_first():
    site = "host_release: 2025, host_count: 2, shared_storage: {s2d: yes}, s2d: {network: below-10}"
    site += ", wishes: {host_storage: s2d}, backup: {hours: 24, kept_days: 30, restore_mb_s: 200}"
    _, (network, restore), _ = planned(
        f"{{name: Mill, {site}}}",
        f"{CONTROLLERS}, {{name: Photos, product: file-server, {SIZE}, disk_gb: 7200,"
        " tolerated: {outage: 15 min}, survive: {corruption: yes}, restore: {outage: 2 h}}",
    )
    assert questions_by_row([network, restore]) == [{"s2d.network"}, {"backup.restore_mb_s"}]
    assert restore.problem.startswith("After data corruption, Photos")


def test_a_figure_that_holds_only_after_another_change_says_so():
    site = f"{HOSTS}, host_count: 3, host_edition: standard, shared_storage: {{s2d: yes}}"
    _, (_, portal), _ = planned(
        f"{{name: Mill, {site}, wishes: {{host_storage: s2d}}}}",
        f"{CONTROLLERS}, {{name: Portal, product: web-server, deployment: standalone, {SIZE},"
        " disk_gb: 100, tolerated: {outage: 1 min}}",
    )
    assert "Portal can be down for 6 min" in portal.problem
    assert portal.problem.endswith("That is with the other changes made.")


def test_the_witness_of_a_dag_runs_no_exchange():
    copy = "survive: {site: yes}, disaster: {outage: 4 h, loss: 15 min}, second_copy: {site: Colo}"
    colo = f"role: dr, {EXISTING}, host_count: 1, volume_gb: 5000"
    _, _, result = planned(
        f"{{name: Mill, {ON_ARRAY}, witness: {{share: same-cluster}}}}, {{name: Colo, {colo}}}",
        f"{CONTROLLERS}, {{name: Mail, product: exchange, deployment: standalone, {copy},"
        " product_release: 2025, site: Mill, processors: 8, memory: 128, disk_gb: 500,"
        " wishes: {second_copy: hyper-v-replica}}",
        "{between: [Mill, Colo], replica_mbps: 1000}",
    )
    lines = report(result, "en").splitlines()
    (witness,) = (line for line in lines if line.startswith("| Mail (new witness)"))
    assert "Windows Server" in witness
    assert "Exchange" not in witness
