"""Copies beside a group, and what each way to recover loses. Expectations are model-labelled."""

from math import inf

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.search.methods.table import method_table
from knowledge.text.estate.assessment import achieved_value_text
from tests.support.designs.sized_designs import AS_OF

SITES = """
schema: 1
sites:
  - {name: HQ, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}, %s}
  - {name: DR, role: dr, host_release: 2025, %s}
links:
  - {between: [HQ, DR], %s}
workloads:
"""
LOGS = "disaster: {outage: 4 h, loss: 1 h}, wishes: {second_copy: log-shipping}"
STANDARD = "product: sql-server, sql_edition: standard, processors: 4"
TAKEOVER, BY_HAND = (10, 60), (900, 3600)


def judged(workload, hq="", dr="", link=""):
    loaded = parse(SITES % (hq, dr, link) + f"  - {{name: W, site: HQ, {workload}}}\n")
    assert loaded.design is not None, loaded.problems
    return assess(loaded.design, AS_OF)


def places(result):
    blueprint = result.assessment.blueprint
    machines = blueprint.workloads["W"].machines
    return [blueprint.clusters[vm.cluster].site for vm in machines if vm.role != "witness"]


def outage(result, event):
    return result.assessment.recovery_row("W", event, Measure.RTO)


def loss(result, event):
    return result.assessment.recovery_row("W", event, Measure.RPO)


def missed(result):
    return [row.reason for row in result.assessment.rows if row.status != "met"]


def notes(result):
    return {note.id for note in (*result.advice.findings, *result.advice.tasks)}


def sql_cores(result):
    order = result.to_dict()["order"]
    return sum(item["quantity"] for item in order if item["kind"] == "sql-licence")


@pytest.mark.slow
@pytest.mark.parametrize(
    "group", ["deployment: ag", "deployment: fci, guest_storage: {iscsi: yes}"]
)
def test_the_server_that_restores_the_logs_is_no_member(group):
    result = judged(f"{STANDARD}, {group}, instances: 2, {LOGS}")
    workload = result.assessment.blueprint.workloads["W"]
    assert (result.status, places(result)) == ("met", ["HQ", "HQ", "DR"])
    assert (len(workload.members_and_standbys_in_group), workload.group.remote_votes) == (2, 0)
    assert outage(result, Event.HOST).achieved == TAKEOVER
    disaster = outage(result, Event.SITE)
    assert (disaster.achieved, disaster.reason) == (BY_HAND, "manual-switch")
    assert loss(result, Event.SITE).achieved == (900, 1800)  # one to two intervals of 15 min
    assert {"prepare-log-shipping", "copy-sql-logins-and-jobs"} <= notes(result)
    assert ("ship-logs-from-every-replica" in notes(result)) == (group == "deployment: ag")
    assert sql_cores(result) == 4  # one primary; Software Assurance covers both passive servers


@pytest.mark.parametrize(
    ("edition", "link", "copy"),
    [
        ("standard", "", "log-shipping"),
        ("standard", "round_trip: up-to-5", "log-shipping"),
        ("enterprise", "", "application"),
    ],
)
def test_a_short_outage_is_proposed_two_local_members(edition, link, copy):
    limits = "tolerated: {outage: 1 min}, disaster: {outage: 4 h}"
    result = judged(f"product: sql-server, sql_edition: {edition}, {limits}", link=link)
    workload = result.assessment.blueprint.workloads["W"]
    assert (result.status, places(result)) == ("met", ["HQ", "HQ", "DR"])
    assert (workload.deployment, workload.copy.kind) == ("ag", copy)


@pytest.mark.slow
def test_the_row_of_a_basic_group_shows_its_local_partner():
    result = judged(f"{STANDARD}, tolerated: {{outage: 15 min}}, disaster: {{outage: 4 h}}")
    row = method_table(result.advice, "W", "New").method_row(Event.HOST, "application")
    assert (row.is_viable, row.outage.achieved, row.outage.reason) == (True, TAKEOVER, "takeover")
    assert (row.workload.group.members, row.workload.copy.kind) == (2, "log-shipping")


@pytest.mark.slow
def test_a_basic_group_that_may_lose_nothing_has_its_partner_at_the_other_site():
    limits = "disaster: {outage: 5 min, loss: 0}"
    result = judged(f"{STANDARD}, {limits}", link="round_trip: up-to-5")
    assert (result.status, places(result)) == ("met", ["HQ", "DR"])


def test_log_shipping_does_not_make_room_for_a_third_replica():
    result = judged(f"{STANDARD}, deployment: ag, instances: 3, {LOGS}")
    assert (result.status, missed(result)) == ("not-met", ["edition-too-small"])


@pytest.mark.slow
@pytest.mark.parametrize(
    "workload",
    [
        "product: dhcp-server, survive: {guest-system: yes}, tolerated: {outage: 1 min}",
        "product: dhcp-server, deployment: dhcp-failover",
        "product: dhcp-server, deployment: dhcp-failover, instances: 2",
    ],
)
def test_one_dhcp_partner_stands_at_each_site(workload):
    result = judged(workload + ", disaster: {outage: 5 min}")
    assert (result.status, places(result)) == ("met", ["HQ", "DR"])
    assert outage(result, Event.SITE).achieved == outage(result, Event.HOST).achieved == TAKEOVER


@pytest.mark.slow
@pytest.mark.parametrize("disaster", ["", ", disaster: {outage: 5 min}"])
def test_dhcp_failover_of_three_is_not_met(disaster):
    result = judged("product: dhcp-server, deployment: dhcp-failover, instances: 3" + disaster)
    assert (result.status, missed(result)) == ("not-met", ["too-many-partners"])


def test_a_dhcp_cluster_is_one_partner_and_the_other_needs_no_quorum():
    cluster = "product: dhcp-server, deployment: clustered, guest_storage: {iscsi: yes}"
    result = judged(cluster + ", disaster: {outage: 5 min}")
    assert (result.status, places(result)) == ("met", ["HQ", "HQ", "DR"])
    assert outage(result, Event.SITE).achieved == TAKEOVER
    assert {"set-up-dhcp-failover", "relay-to-both-dhcp-servers"} <= notes(result)


@pytest.mark.release
@pytest.mark.parametrize(
    ("stated", "members"),
    [
        ("", ["HQ", "HQ", "DR"]),
        (", wishes: {second_copy: application}", ["HQ", "HQ", "DR"]),
        (", deployment: dag, instances: 1", ["HQ", "DR"]),
    ],
)
def test_a_dag_starts_from_two_local_members(stated, members):
    result = judged("product: exchange, disaster: {outage: 4 h}" + stated)
    assert (result.status, places(result)) == ("met", members)
    assert ("The only DAG partner is at the other site" in report(result, "en")) == (
        len(members) == 2
    )


@pytest.mark.parametrize(
    ("product", "limit", "status"),
    [("file-server", 0, "not-met"), ("file-server", "24 h", "met"), ("dns-server", 0, "met")],
)
def test_a_takeover_from_lagging_files_loses_them(product, limit, status):
    limits = f"tolerated: {{outage: 1 min, loss: {limit}}}"
    result = judged(f"product: {product}, deployment: multi-master, instances: 2, {limits}")
    assert (result.status, outage(result, Event.HOST).achieved) == (status, TAKEOVER)


def site_losses(result):
    failure = next(
        failure for failure in result.assessment.platform_failures if failure.id == "site"
    )
    return [(fate.loss, fate.stateless_image) for fate in failure.fates]


@pytest.mark.slow
def test_a_synchronous_copy_loses_no_data():
    hosts = "host_edition: datacenter"
    result = judged(
        "product: sql-server, deployment: standalone, disaster: {loss: 0, outage: 2 h}",
        hq=hosts,
        dr=hosts + ", host_count: 3, shared_storage: {iscsi: yes}",
        link="round_trip: up-to-5",
    )
    assert achieved_value_text(loss(result, Event.SITE), "en") == "no data loss"
    assert site_losses(result) == [((0, 0), False)]
    assert "are stateless" not in report(result, "en")


def test_a_stateless_replica_keeps_no_data():
    result = judged("product: other, stateful: no, disaster: {loss: 0, outage: 2 h}")
    assert achieved_value_text(loss(result, Event.SITE), "en").startswith("stateless")
    assert site_losses(result) == [((0, 0), True)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hq", "lost"),
    [
        ("", (7200, 7200)),
        ("offsite: {new_store: none}", (3600, inf)),
        ("offsite: {backup_hours: 24}", (86400, 86400)),
    ],
)
def test_an_existing_backup_of_unstated_age_has_no_upper_bound(hq, lost):
    result = judged("product: other, disaster: {outage: 4 h, loss: 15 min}", hq=hq)
    row = method_table(result.advice, "W", "New").method_row(Event.SITE, "backup-restore")
    assert (row.verdict, row.loss.achieved) == ("insufficient", lost)


@pytest.mark.slow
@pytest.mark.parametrize(("site", "status"), [("DR", "met"), ("HQ", "unknown")])
def test_missing_restore_figures_concern_only_the_loss_of_their_site(site, status):
    other = "HQ" if site == "DR" else "DR"
    design = parse(
        SITES % ("offsite: {backup: yes, backup_hours: 24}", "local_controller: add", "")
        + "  - {name: AD, site: HQ, product: ad-domain-controller, deployment: multi-master}\n"
        + "  - {name: ERP, site: HQ, product: other, disaster: {outage: 3 d},"
        + " wishes: {second_copy: backup-restore}}\n"
        + f"  - {{name: W, site: {site}, product: other, disaster: {{outage: 3 d}}, "
        + (f"second_copy: {{site: {other}}}}}\n" if site == "DR" else "depends_on: ERP}\n")
    ).design
    assert outage(assess(design, AS_OF), Event.SITE).status == status
