"""Decisions follow from consequence, one for each cause, and agree with the table."""

import pytest

from documents.report import report
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.asking.decisions import customer_decisions_for
from knowledge.customer_decisions.kinds import Conditional, Trade
from knowledge.customer_decisions.summary.risks import SiteNeeded, sites_that_stop_others
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.estate.assessment.model import TIMES
from knowledge.estate.assessment.risks import risks_of
from knowledge.fixes import model as kinds
from knowledge.search.trials import MISSED
from knowledge.tables.risk_traits import risk_traits_by_finding
from knowledge.tables.warnings import consequences_by_finding
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.plan.row_text import decisions_in_words
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter, findings, rows
from tests.support.random_systems import AS_OF, random_advice

CLUSTER = "host_release: 2025, host_count: 4, shared_storage: {iscsi: yes}"
ONE_HOST = "host_release: 2025, host_count: 1"
APP = "product: other, processors: 2, memory: 8, disk_gb: 100"
REPLICATED = (
    "survive: {site: yes}, second_copy: {site: Port}, wishes: {second_copy: hyper-v-replica}"
)
BY_HAND = "host-failure-switched-by-hand"


def advised(main, *workloads, other=""):
    text = f"schema: 1\nsites:\n- {{name: Town, {main}}}\n"
    if other:
        text += f"- {{name: Port, {other}}}\n"
        text += "links: [{between: [Town, Port], replica_mbps: 500}]\n"
    text += "workloads:\n" + "".join(f"- {{{workload}}}\n" for workload in workloads)
    return finished(text, AS_OF)


def of_kind(advice, kind):
    return [decision for decision in customer_decisions_for(advice) if isinstance(decision, kind)]


def decided(advice):
    return [finding for decision in customer_decisions_for(advice) for finding in decision.findings]


@pytest.mark.slow
@pytest.mark.parametrize("processors", ["other-makers", "other-generations"])
def test_mixed_processor_vendors_are_in_summary(processors):
    advice = advised(f"{CLUSTER}, host_processors: {processors}", f"name: A, site: Town, {APP}")
    asked = str(findings(report(advice, "en")))
    assert ("Intel and AMD" in asked) == (processors == "other-makers")


@pytest.mark.slow
def test_the_resiliency_period_is_the_cure_in_the_decision_and_among_the_risks():
    advice = advised(CLUSTER, f"name: A, site: Town, {APP}, tolerated: {{outage: 200 s}}")
    (missed,) = of_kind(advice, kinds.Missed)
    assert [point.question for point in missed.best_fix.changed_answers] == ["resiliency_period"]
    text = report(advice, "en")
    assert "resiliency period" in findings(text)[0]["Our recommendation"]
    assert any("resiliency period" in row["What to do"] for row in rows(text, "What to do"))


@pytest.mark.parametrize("has_peer", [True, False])
def test_a_controller_whose_peer_takes_over_waits_for_no_operator(has_peer):
    controller = "product: ad-domain-controller, instances: 1"
    workloads = [f"name: Logon, site: Town, {controller}, {REPLICATED}"]
    if has_peer:
        workloads.append(f"name: Peer, site: Port, {controller}, survive: {{host: no}}")
    advice = advised(ONE_HOST, *workloads, other=f"role: dr, {ONE_HOST}")
    assert (
        briefing_of(advice).recoveries_by_workload(Incident.HOST)["Logon"].needs_operator
        != has_peer
    )
    for finding in (BY_HAND, "lone-controller-replicated"):
        assert (finding in {risk.kind for risk in risks_of(advice)}) != has_peer


@pytest.mark.slow
def test_two_controllers_at_one_site_are_not_called_the_only_one():
    logon = f"name: Logon, site: Town, product: ad-domain-controller, instances: 2, {REPLICATED}"
    advice = advised(CLUSTER, f"{logon}, deployment: standalone", other=f"role: dr, {ONE_HOST}")
    assert "lone-controller-replicated" in {risk.kind for risk in risks_of(advice)}
    assert "only domain controller" not in str(rows(report(advice, "en"), "What to do"))


@pytest.mark.slow
@pytest.mark.parametrize("is_copied", [False, True])
def test_a_site_whose_loss_stops_another_is_in_summary(is_copied):
    copy = f", {REPLICATED}" if is_copied else ""
    till = f"name: Till, site: Port, {APP}, depends_on: Stock"
    advice = advised(CLUSTER, f"name: Stock, site: Town, {APP}{copy}", till, other=CLUSTER)
    expected = [] if is_copied else [SiteNeeded("Town", ("Till",), ("Stock",), False)]
    assert list(sites_that_stop_others(advice)) == expected
    assert ("also stop Till" in chapter(report(advice, "en"), "1. Summary")) != is_copied


@pytest.mark.slow
def test_a_lack_of_memory_is_one_decision_for_its_rows_and_its_finding():
    many = f"site: Town, {APP}, instances: 7"
    hurried = f"name: B, {many}, tolerated: {{outage: 5 min}}"
    advice = advised(f"{CLUSTER}, host_memory: 32", f"name: A, {many}", hurried)
    missed, slow_restart = of_kind(advice, kinds.Missed)
    assert slow_restart.workloads == ("B",)
    assert {row.workload for group in missed.row_groups for row in group.rows} == {"", "A", "B"}
    assert "reserve-short" in missed.findings
    assert decided(advice).count("reserve-short") == 1


def test_a_risk_is_a_decision_if_it_has_choices():
    advice = advised(
        f"{CLUSTER}, host_processors: other-makers, machine_backup: checkpoints",
        f"name: DB, site: Town, product: sql-server, {REPLICATED}",
        f"name: App, site: Town, {APP}, {REPLICATED}, usb_device: yes",
        other=f"role: dr, {ONE_HOST}",
    )
    assert set(decided(advice)) >= {
        *("checkpoints-are-no-backup", "processors-of-two-makers", "recovery-site-of-one-host"),
        "replication-in-the-clear",
    }
    causes = [decision.topic for decision in of_kind(advice, Trade)]
    assert "usb-device-not-passed-through" not in causes  # there is nothing to choose
    assert "sql-snapshots-need-vss" not in causes  # settled with the way of backing up
    concerned = {risk.kind: set(risk.affected_names) for risk in risks_of(advice)}
    assert concerned["sql-snapshots-need-vss"] == {"DB"}
    assert concerned["replica-like-asynchronous-mirroring"] == {"DB", "App"}


@pytest.mark.slow
@pytest.mark.parametrize("witness", ["", ", wishes: {witness: disk}"])
def test_a_cluster_in_operation_is_asked_for_its_witness_unless_that_is_stated(witness):
    advice = advised(f"{CLUSTER}, standing: yes{witness}", f"name: A, site: Town, {APP}")
    conditions = (decision.condition for decision in of_kind(advice, Conditional))
    asked = [condition.sites for condition in conditions if condition.kind == "witness"]
    assert asked == ([] if witness else [("Town",)])


def test_traits_are_those_of_known_findings():
    named = {
        *risk_traits_by_finding(),
    }
    assert named <= consequences_by_finding().keys()


@pytest.mark.release
@pytest.mark.parametrize("seed", range(6))
def test_each_miss_is_in_one_decision_and_no_decision_contradicts_the_table(seed):
    advice = random_advice(seed, 4)
    briefing = briefing_of(advice)
    curing = of_kind(advice, (kinds.Missed, kinds.Refused))
    curing += (own for refused in of_kind(advice, kinds.Refused) for own in refused.settles)
    told = [row for decision in curing for group in decision.row_groups for row in group.rows]
    for row in briefing.assessment.rows:
        if row.measure in TIMES:
            assert told.count(row) == (row.status in MISSED)
    for risk in risks_of(advice):
        if risk.kind == BY_HAND:
            recoveries = briefing.recoveries_by_workload(Incident.HOST)
            assert all(recoveries[name].needs_operator for name in risk.affected_names)
    for language in LANGUAGES:
        texts = decisions_in_words(advice, language)
        assert all(text.question and text.advice_in_full for text in texts)
        assert len({(text.question, text.advice_in_full) for text in texts}) == len(texts)
