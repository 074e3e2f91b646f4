"""Our choices are not called the customer's, and what costs money or uptime is said."""

import re
from dataclasses import replace
from math import inf

import pytest

from facts.answers import site_answers
from facts.design import Entity
from facts.design_file import parse
from facts.sections.chosen_answers import PROPOSED, ChosenAnswer
from facts.sections.own_words import ACCEPTED, DECLINED, CustomerInput, Reply
from hyperv_ha_advisor import assess, report
from knowledge.briefing.ratings import Rating, VerdictGround, basis_of_verdict, method_rating
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.search.methods.table import method_table
from tests.support.jobs.choosing import released, taken
from tests.support.jobs.plans import HEALTH_CHECK, after_plan, faulty
from tests.support.outputs.rationale import chapter, rows

CLUSTER = "host_count: 2, shared_storage: {iscsi: yes}"
EXISTING = f"{CLUSTER}, standing: yes, host_cores: 16, host_installed_memory: 128"
SMB = "host_count: 2, shared_storage: {smb3: yes}, smb3: {server: %s}"
OTHER = "product: other"
CONTROLLERS = "product: ad-domain-controller, deployment: multi-master"
TWO_BUILDINGS = (
    "shared_storage: {fc-san: yes}, witness: {two_places: yes, azure: yes}, "
    "places: {replication: %s, round_trip: up-to-5}"
)


def design(site, workload=OTHER, more=""):
    return parse(f"""
schema: 1
as_of: 2027-01-02
sites:
  - {{name: Main, host_release: 2022, {site}}}
  {more}
workloads:
  - {{name: App, site: Main, processors: 2, memory: 8, disk_gb: 100, {workload}}}
""").design


def decided(given, reply):
    return replace(given, own_words=CustomerInput(replies={"missed-00000000": reply}))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "workload", "section", "said"),
    [
        (CLUSTER, "product: oracle-database", "Main risks", "Oracle may require licences"),
        (SMB % "single", OTHER, "Main risks", "file server is a single point of failure"),
        (SMB % "sofs", OTHER, "Capacity", "(to order)"),
        (f"{EXISTING}, upgrade_to: 2025", OTHER, "1. Summary", "2025 are not included"),
        (
            f"{CLUSTER}, backup: {{isolated: yes}}",
            "product: other, survive: {corruption: yes}",
            "1. Summary",
            "an offline or immutable backup restores",
        ),
        (CLUSTER, "product: remote-desktop-broker, deployment: pool", "Order list", "round robin"),
    ],
)
def test_what_costs_money_or_uptime_has_its_line(site, workload, section, said):
    assert said in chapter(report(assess(design(site, workload))), section)


@pytest.mark.slow
@pytest.mark.parametrize(("gb", "is_said"), [(48, True), (96, False)])
def test_recovery_hosts_lack_a_spare_if_one_cannot_hold_80_gb(gb, is_said):
    recovery = f"- {{name: DR, role: dr, host_release: 2022, {CLUSTER}, host_memory: {gb}}}"
    copied = "product: other, instances: 10, survive: {site: yes}, second_copy: {site: DR}"
    assert (
        "there is no spare host" in report(assess(design(CLUSTER, copied, recovery)))
    ) == is_said


@pytest.mark.slow
def test_what_a_plan_adds_is_not_existing():
    site = f"{EXISTING}, machine_backup: checkpoints, wishes: {{witness: nothing}}"
    result = after_plan(design(site, "product: other, restore: {loss: 1 d, outage: 8 h}"))
    text = report(result)
    assert "TB of backup repository" in chapter(text, "To buy")
    (kept,) = re.findall(r"The existing [^.]* in use", chapter(text, "Order list"))
    assert "repository" not in kept
    assert "witness" not in kept


@pytest.mark.parametrize(
    ("today", "stated", "owned"),
    [("none", {}, "no"), ("in-guests", {}, None), ("none", {"existing.backup": "yes"}, "yes")],
)
def test_a_first_backup_has_no_repository_unless_one_is_specified(today, stated, owned):
    site = Entity(
        "Main", {"machine_backup": "from-host", **stated}, today={"machine_backup": today}
    )
    assert site_answers(site).get("existing.backup") == owned


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "was_proposed", "is_ours"),
    [(ACCEPTED, False, True), (DECLINED, True, True), (DECLINED, False, False)],
)
def test_only_the_customers_own_choice_is_built_as_requested(answer, was_proposed, is_ours):
    change = ChosenAnswer("site", ("Main",), "wishes.host_storage", "smb3")
    before = (replace(change, value="", replaced="smb3", kind=PROPOSED),) if was_proposed else ()
    given = design(SMB % "single" + ", wishes: {host_storage: smb3}")
    text = report(assess(decided(given, Reply(answer, changes=(change,), side_changes=before))))
    assert ("as requested" in text, "despite a drawback" in text) == (not is_ours, is_ours)


@pytest.mark.slow
def test_storage_stays_our_proposal_after_two_hosts_are_chosen():
    text = report(assess(taken(released("thirteen-vms"), "small-pool", "two-hosts")))
    (storage,) = (row for row in rows(text, "Setting") if row["Setting"] == "Shared storage")
    assert storage["Why"] == "It needs no storage system."  # and not "as requested"


@pytest.mark.slow
@pytest.mark.parametrize(("site", "is_found"), [(EXISTING, True), (CLUSTER, False)])
def test_what_an_existing_site_has_is_not_called_a_request(site, is_found):
    text = report(assess(design(site + ", networks: {iscsi-host: {redundancy: lbfo-team}}")))
    assert ("we found NIC teaming" in text, "As requested" in text) == (is_found, not is_found)


@pytest.mark.slow
@pytest.mark.parametrize("storage", ["iscsi", "fc-san"])
@pytest.mark.parametrize("controller", ["server", "outside"])
@pytest.mark.parametrize("switches", [1, 2])
def test_no_domain_controller_answers_without_the_only_switch(storage, controller, switches):
    site = f"{EXISTING.replace('iscsi', storage)}, switches: {switches}"
    advice = assess(design(f"{site}, local_controller: {controller}", CONTROLLERS)).advice
    (effect,) = assessment_of(advice).effects.effects_of_failure_at_site("Main", "switch")
    assert effect.outage[1] == (inf if switches == 1 else 0)


@pytest.mark.slow
@pytest.mark.parametrize("replication", ["storage-replica", "array"])
def test_only_storage_replica_asks_for_log_volumes(replication):
    text = report(assess(design(TWO_BUILDINGS % replication)))
    for section in ("Cluster and storage", "Order list"):
        assert ("log volumes" in chapter(text, section)) == (replication == "storage-replica")
    assert "Ethernet" in chapter(text, "Order list")


@pytest.mark.slow
@pytest.mark.parametrize("loss", ["0", "1 h"])
def test_a_controllers_replica_is_not_rated_by_the_times_of_its_partner(loss):
    workload = f"{CONTROLLERS}, tolerated: {{outage: 10 min, loss: {loss}}}"
    advice = assess(design(f"{CLUSTER}, local_controller: server", workload)).advice
    row = method_table(advice, "App", "New").method_row(Event.HOST, "hyper-v-replica")
    assert (method_rating(row), basis_of_verdict(row)) == (
        Rating.DISCOURAGED,
        VerdictGround.PEER_ANSWERS,
    )


@pytest.mark.slow
def test_a_planned_value_at_an_existing_site_is_not_called_what_it_has():
    before = design(EXISTING + ", networks: {iscsi-host: {redundancy: lbfo-team}}")
    (site,) = before.sites
    planned = replace(site, today={"networks.iscsi-host.redundancy": "mpio"})
    text = report(assess(replace(before, sites=(planned,))))
    assert "as requested" in text.lower()
    assert "we found NIC teaming" not in text


@pytest.mark.slow
def test_the_storage_of_two_buildings_has_a_reason_while_its_replication_is_unknown():
    text = report(assess(design(TWO_BUILDINGS % "unknown" + ", standing: yes, host_count: 4")))
    assert "only if their storage is there too" in text


@pytest.mark.slow
@pytest.mark.parametrize("mbps", [2, 1000])
@pytest.mark.parametrize(("loss", "does_dfs_suffice"), [("1 h", False), ("7 d", True)])
def test_a_slow_link_does_not_hide_that_a_method_lags_too_much(mbps, loss, does_dfs_suffice):
    text = f"""
schema: 1
as_of: 2026-12-29
sites:
- {{name: Main, host_release: 2025, {EXISTING}}}
- {{name: Far, role: dr, host_release: 2025}}
links:
- {{between: [Main, Far], replica_mbps: {mbps}}}
workloads:
- {{name: App, site: Main, product: file-server, processors: 2, memory: 8, disk_gb: 2000,
   disaster: {{outage: 4 h, loss: {loss}}}, second_copy: {{site: Far, changed_gb: 100}},
   wishes: {{second_copy: hyper-v-replica}}}}
"""
    advice = assess(parse(text).design).advice
    row = method_table(advice, "App", "New").method_row(Event.HOST, "application")
    assert (method_rating(row) is Rating.POSSIBLE) == does_dfs_suffice


@pytest.mark.release
def test_summary_says_where_each_upgrade_goes():
    text = chapter(report(after_plan(faulty(HEALTH_CHECK))), "To buy")
    assert "for 3 hosts at Depot and 1 host at Colo (to 192 GB each)" in text
