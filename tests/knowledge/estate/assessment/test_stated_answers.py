"""What is stated counts: iSCSI in guests, network plans, an upgrade, and the order of risks."""

import pytest

from documents.report import report
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.findings import findings_of, tasks_of
from knowledge.estate.assessment.risks import risks_of
from knowledge.text.briefing.risks import remaining_risk_titles
from tests.support.designs.stated_designs import advice_on

COPY = "second_copy: {site: Remote}}"
NOT_COPIED, NOT_BACKED_UP = "iscsi-disks-not-copied", "iscsi-disks-not-in-host-backup"


def warnings(advice):
    return {finding.id for finding in findings_of(advice) if finding.severity != "info"}


def summary(advice):
    return report(advice, "en").partition("\n## 2")[0]


@pytest.mark.slow
def test_iscsi_in_guests_puts_the_copy_at_risk_and_asks_who_uses_it():
    advice = advice_on("3")
    rows = [row for row in assessment_of(advice).rows if row.status != "met"]
    assert {(row.event, row.measure, row.status) for row in rows} == {
        ("site-loss", "rto", "at-risk"),
        ("site-loss", "rpo", "at-risk"),
    }
    assert {key.question for row in rows for key in row.missing} == {"second_copy.data"}
    assert {NOT_COPIED, NOT_BACKED_UP} <= warnings(advice)
    assert "We still need this information: Disks of the VM for ARCHIVE." in summary(advice)


@pytest.mark.slow
@pytest.mark.parametrize(
    "replacements",
    [
        {"guests_use_iscsi: yes": "guests_use_iscsi: no"},
        {COPY: "second_copy: {site: Remote, data: virtual-disks}}"},
        {
            COPY: COPY + "\n  - {name: DB, site: Office, product: sql-server, deployment: fci,"
            " guest_storage: {iscsi: yes}, survive: {site: no}}"
        },
    ],
)
def test_nobody_is_suspected_once_the_disks_are_placed(replacements):
    advice = advice_on("3", replacements)
    assert {row.status for row in assessment_of(advice).rows if row.workload == "ARCHIVE"} == {
        "met"
    }
    assert not {NOT_COPIED, NOT_BACKED_UP} & warnings(advice)


def test_a_backup_inside_the_guests_holds_their_iscsi_disks():
    found = warnings(advice_on("3", {"from-host": "in-guests"}))
    assert {NOT_COPIED, NOT_BACKED_UP} & found == {NOT_COPIED}


@pytest.mark.slow
def test_live_migration_on_rdma_storage_ports_raises_no_alarm():
    advice = advice_on("6a")
    assert not warnings(advice)
    assert "discouraged" not in summary(advice)
    assert "limit-live-migration" in {task.id for task in tasks_of(advice)}


def test_live_migration_on_storage_ports_without_rdma_does():
    assert "live-migration-shares-a-network" in warnings(advice_on("6a", {"rdma-25": "from-10"}))


def test_two_planned_teams_are_built_on_four_ports():
    advice = advice_on("6b")
    blueprint = assessment_of(advice).blueprint
    teams = [
        blueprint.choice(f"network_redundancy.{kind}", "Lab").option
        for kind in ("guest-service", "management")
    ]
    assert teams == ["set", "lbfo-team"]
    assert (blueprint.sites["Lab"].adapters, blueprint.unfollowed) == ((4, 4), ())
    assert warnings(advice) == {
        "cluster-traffic-shares-a-network",
        "live-migration-shares-a-network",
    }


def test_the_cluster_gets_the_ports_that_the_plan_leaves():
    advice = advice_on("6b", {"adapters: 4": "adapters: 6"})
    assert advice.decision("network.csv", "Lab").chosen == "own-network"
    assert warnings(advice) == {"live-migration-shares-a-network"}


@pytest.mark.parametrize("replacements", [{"adapters: 4": "adapters: 2"}, {"fc-san": "s2d"}])
def test_a_plan_without_ports_for_itself_or_the_pool_is_not_built(replacements):
    assert assessment_of(advice_on("6b", replacements)).blueprint.unfollowed


@pytest.mark.slow
def test_an_upgrade_is_in_the_main_text_with_its_path_and_caveat():
    text = (
        report(advice_on("upgrade"), "en").partition("Upgrade of the hosts")[2].partition("##")[0]
    )
    for words in ("2022", "2025", "node by node", "can fail", "four weeks", "no way back"):
        assert words in text
    assert "Upgrade of the hosts" not in report(
        advice_on("upgrade", {"upgrade_to: 2025, ": ""}), "en"
    )


@pytest.mark.slow
def test_a_vendor_pair_is_asked_what_it_needs_from_the_switch():
    assert "what it needs from the virtual switch" in report(advice_on("upgrade"), "en")
    single = advice_on("upgrade", {"vendor, instances: 2": "standalone"})
    assert "vendor-pair-needs-the-switch" not in warnings(single)


@pytest.mark.slow
@pytest.mark.parametrize("replacements", [{}, {"  - {name: WIKI": "#"}])
def test_the_risks_are_named_by_consequence(replacements):
    advice = advice_on("7", replacements)
    assert [risk.consequence for risk in risks_of(advice)] == [
        *("cost", "support", "design", "security")
    ]
    text = " ".join(remaining_risk_titles(advice, "en"))
    assert text.index("Oracle") < text.index("A second host failure") < text.index("encrypted")
