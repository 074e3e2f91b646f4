"""Data that is lost with a site, and what is proposed instead of a doubt. Model-labelled."""

from dataclasses import replace

import pytest

from diagrams.topology.diagram import Diagram
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, report
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.outcomes.lost_data import workloads_lost_with_site
from knowledge.estate.assessment.order_notes import hardware_notes
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.signing import results_as_signature, signed
from knowledge.search.proposals.signed_proposal import signed_proposal
from knowledge.search.proposals.taking import adopted, taken
from tests.support.designs.design_files import (
    assess_file,
    is_met_with_a_controller_in_azure,
    is_plainly_met,
    rows_of,
)
from tests.support.designs.sized_designs import AS_OF
from tests.support.outputs.diagram_checks import check_completeness

TWO_SITES, ONE_SITE, DAY = "backup-lost-with-site", "tier-retention", 86400
PROPOSED = {
    TWO_SITES: "offsite.new_store",
    ONE_SITE: "restore.back_to",
    "azure-line": "offsite.new_line",
    "sharepoint": "backup.method",
}


def judged(name, changes=None):
    return assess_file(name, changes, folder="open_designs")


def ordered(result, kind):
    return {item.site: item.count for item in result.assessment.order_items if item.kind == kind}


def lost(result):
    found = workloads_lost_with_site(briefing_of(result.advice))
    return {site: set(names) for site, names in found.items()}


def outcome(advice):
    signature = results_as_signature(advice)
    return signature.assessed, signature.ordered


@pytest.mark.release
def test_a_proposed_backup_is_copied_to_the_second_site():
    result = judged(TWO_SITES)
    assert ordered(result, "backup-capacity") == {"Recovery": 3}  # 2,360 GiB are 2.53 TB
    assert not lost(result)
    assert is_plainly_met(result)
    assert "copied every 24 hours to new storage at Recovery" in report(result, "en")
    check_completeness(Diagram(result.assessment, "ja"))


@pytest.mark.release
def test_without_the_copy_summary_says_what_is_lost():
    result = judged(TWO_SITES, {"Main": {"offsite": {"backup": "no"}}})
    assert not ordered(result, "backup-capacity")
    assert lost(result) == {"Main": {"Files"}}
    assert "| Files | Stays down | Not assessed | All data |" in report(result, "en")
    assert "| 全データ |" in report(result, "ja")
    # 5 % of 2.53 TB a day are 11.7 Mbps: halved by compression, plus 25 %
    assert (
        judged(TWO_SITES).assessment.lines[0].line_needed - result.assessment.lines[0].line_needed
        == 8
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    "changes",
    [
        {"link": {"connected": "no"}},
        {"Main": {"offsite": {"new_store": "none"}}},
        {"Main": {"standing": "yes", "host_count": 2}},
        {"Main": {"machine_backup": "none", "offsite": {"backup": "yes"}}},
        {"Main": {"offsite": {"backup": "no", "new_store": "second-site"}}},
    ],
)
def test_no_copy_is_ordered_against_the_answers(changes):
    result = judged(TWO_SITES, changes)
    assert not ordered(result, "backup-capacity")
    assert "Files" in lost(result)["Main"]


@pytest.mark.slow
@pytest.mark.parametrize(("mbps", "is_short"), [(15, True), (19, False)])
def test_a_stated_line_has_to_carry_a_stated_copy_too(mbps, is_short):
    copied = {"offsite": {"new_store": "second-site"}}
    result = judged(TWO_SITES, {"link": {"replica_mbps": mbps}, "Main": copied})
    # 11 Mbps of replication and 8 of backups
    assert (result.status, ordered(result, "line")) == ("at-risk" if is_short else "met", {})
    notes = {note.key for note in hardware_notes(result.assessment, "Main")}
    assert ("line-short" in notes) == is_short


def test_the_copy_does_not_hold_what_is_not_backed_up():
    scratch = {"site": "Main", "product": "other", "memory": 4, "survive": {"corruption": "no"}}
    assert lost(judged(TWO_SITES, {"Scratch": scratch})) == {"Main": {"Scratch"}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offsite", "order", "gone"),
    [
        ({}, {"Main": 1}, {}),
        ({"backup": "no"}, {}, {"Main": {"AD", "Apps"}}),
        ({"backup": "yes"}, {"Main": 1}, {}),
        ({"backup": "yes", "new_store": "none"}, {}, {}),
        ({"backup": "unknown"}, {}, {}),
    ],
)
def test_one_answer_gets_a_single_site_its_copy(offsite, order, gone):
    result = judged(ONE_SITE, {"Main": {"offsite": offsite}})
    assert (ordered(result, "backup-capacity"), lost(result)) == (order, gone)


def test_servers_without_data_lose_none():
    assert lost(
        judged(ONE_SITE, {"Apps": {"stateful": "no"}, "Main": {"offsite": {"backup": "no"}}})
    ) == {"Main": {"AD"}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "controller", "other"),
    [(ONE_SITE, "AD", "Apps"), ("tier-retention-ja", "認証", "共有")],
)
def test_an_inherited_retention_of_controllers_is_capped_and_told(name, controller, other):
    result = judged(name)
    rows = rows_of(result, "corruption", "retention")
    assert (rows[controller].required, rows[other].required) == (180 * DAY, 365 * DAY)
    assert is_plainly_met(result)
    assert "capped at 180 days" in report(result, "en")


@pytest.mark.slow
def test_a_controllers_own_retention_is_judged():
    result = judged(ONE_SITE, {"AD": {"restore": {"back_to": "200 d"}}})
    assert rows_of(result, "corruption", "retention")["AD"].status == "at-risk"
    assert "capped" not in report(result, "en")


def test_an_open_line_to_azure_is_ordered():
    result = judged("azure-line")
    assert ordered(result, "line") == {"本社": 20}  # the high end today
    assert is_met_with_a_controller_in_azure(result)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offsite", "status"),
    [
        ({"azure_mbps": 100}, "met"),
        ({"azure_mbps": 1}, "at-risk"),  # 10.8 GB a day: enough only for the least assumed change
        ({"azure_mbps": "unknown"}, "unknown"),
        ({"new_line": "no"}, "unknown"),
    ],
)
def test_a_stated_line_to_azure_is_judged(offsite, status):
    result = judged("azure-line", {"本社": {"offsite": offsite}})
    assert (result.assessment.status, ordered(result, "line")) == (status, {})


@pytest.mark.release
@pytest.mark.parametrize(
    ("site", "status"), [({}, "met"), ({"machine_backup": "from-host"}, "at-risk")]
)
def test_a_new_backup_of_sharepoint_is_made_inside_the_guests(site, status):
    result = judged("sharepoint", {"HQ": site})
    assert rows_of(result, "corruption", "rto")["Portal"].status == status
    assert ("| Backup of the VMs | Portal: inside the guests |" in report(result, "en")) == (
        not site
    )


@pytest.mark.release
def test_only_the_shared_data_of_a_guest_cluster_is_backed_up_inside():
    cluster = {"deployment": "fci", "guest_storage": {"iscsi": "yes"}}
    result = judged("sharepoint", {"Portal": {"product": "sql-server", **cluster}})
    assert rows_of(result, "corruption", "rto")["Portal"].status == "met"
    assert result.assessment.blueprint.sites["HQ"].backup.method == "from-host"
    text = report(result, "en")
    assert "| Backup of the shared data | Portal: inside the guests |" in text
    assert "from the hosts. The exception is the shared data of Portal" in text


@pytest.mark.parametrize(("limit", "status"), [("4 h", "met"), ("30 min", "at-risk")])
def test_a_group_on_linux_meets_a_limit_that_allows_a_manual_failover(limit, status):
    result = judged("linux-group", {"DB": {"tolerated": {"outage": limit}}})
    row = rows_of(result, "host-loss", "rto")["DB"]
    assert (row.status, row.achieved[1], result.assessment.status) == (status, 3600, status)


@pytest.mark.slow
def test_replication_is_a_condition_only_between_sites_in_operation():
    assert is_plainly_met(judged("new-recovery-site"))
    running = judged("new-recovery-site", {"DR": {"standing": "yes", "host_count": 1}})
    assert "replication" in {own.kind for own in briefing_of(running.advice).conditions}


@pytest.mark.slow
@pytest.mark.parametrize("name", PROPOSED)
def test_accepting_the_proposal_changes_nothing(name):
    advice = judged(name).advice
    approved = signed(advice, "1", AS_OF)
    assert signed_proposal(approved) is not None
    for design in (taken(advice.design), adopted(advice.design), approved):
        assert outcome(assess(parse(write(design)).design, AS_OF).advice) == outcome(advice)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "question"), PROPOSED.items())
def test_a_design_signed_without_the_proposal_does_not_get_it(name, question):
    design = judged(name).advice.design
    fewer = {
        entity: {key: value for key, value in answers.items() if key != question}
        for entity, answers in design.proposed.items()
    }
    assert fewer != design.proposed
    earlier = advise(replace(design, proposed=fewer), AS_OF)
    assert outcome(assess(signed(earlier, "1", AS_OF), AS_OF).advice) == outcome(earlier)
