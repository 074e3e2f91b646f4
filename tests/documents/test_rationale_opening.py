"""The summary: the title, the result in every state, the headline rules, failures and purchases."""

from functools import cache

import pytest

from documents.report import report
from facts.design_file import load, parse
from hyperv_ha_advisor import assess, choose
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.customer_decisions.summary.states import StateKind, is_health_check, states_of
from knowledge.estate.assessment.condition_kinds import ConditionKind
from knowledge.estate.assessment.licence_conditions import ANSWER_IF_DENIED
from knowledge.plan.planning import plan_of
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.result_paragraph import result_sentences
from knowledge.text.plan.results import opening_result
from screens.results.banner_text import sentences_with_plan
from tests.support.long_proofs import thinned
from tests.support.paths import ROOT

AS_OF = "2027-01-04"
DEPOT = "examples/health-check-2022.yaml"
ADAPTERS = "the network adapters of the hosts at Depot and Colo are redundant"
NEW = """schema: 1
project: Renewal
sites:
- {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
- {name: DR, role: dr, host_release: 2025, host_count: 1}
tiers:
- {name: Core, tolerated: {outage: 15 min}, disaster: {outage: 4 h, loss: 1 h}}
workloads:
- {name: AD, site: Main, product: ad-domain-controller, instances: 2, tier: Core, SIZE}
- {name: "%s", site: Main, product: other, tier: Core, SIZE}
- {name: Portal, site: Main, product: other, stateful: no, tier: Core, SIZE}
- {name: Print, site: Main, product: other, SIZE}
""".replace("SIZE", "processors: 2, memory: 8, disk_gb: 100")
# After the loss of a host, 64 GB cannot hold two VMs of 48 GB.
PLANNED = """schema: 1
sites:
- {name: Leeds, standing: yes, host_release: 2022, host_count: 2, host_installed_memory: %d,
   host_cores: 16, volume_gb: 8000, shared_storage: {iscsi: yes}, wishes: {witness: disk},
   switches: 2, planned: {host_installed_memory: 256}}
workloads:
- {name: Web, site: Leeds, product: other, instances: 2, memory: 48, processors: 2, disk_gb: 100,
   tolerated: {outage: 20 min}}
"""


def stored(path):
    return load(ROOT / path).design


def advised(design):
    return assess(design, AS_OF).advice


def page(design, language="en"):
    return report(advised(design), language).split("\n## 2")[0]


def result(design, language="en"):
    return result_sentences(advised(design), language)


def cells(text, start):
    [line] = [line for line in text.replace("\xa0", " ").splitlines() if f"| {start} |" in line]
    return [cell.strip() for cell in line.strip("|").split(" | ")]


@cache
def depot(*choices):
    """The health check after a choice on each of its first rows; None leaves a row open."""
    design = stored(DEPOT)
    for number, choice in enumerate(choices, 1):
        if choice:
            ids = {row.number: row.decision.id for row in numbered_decisions(advised(design))}
            design = choose(design, ids[number], choice, as_of=AS_OF)
    return design


@pytest.mark.slow
def test_a_health_check_has_its_own_title_and_judges_the_existing_platform():
    english, japanese = (page(depot(), language) for language in ("en", "ja"))
    assert english.splitlines()[0].endswith(": Availability assessment for Hyper-V")
    assert japanese.startswith("# Hyper-V 高可用性 診断報告書\n\n件名: ")
    assert (
        "**The existing platform does not meet all requirements, and No. 1 needs action now.** "
        "With recommendations 1 to 4 it would meet all requirements, "
        f"provided that {ADAPTERS} (No. 7 and 8).\n\nWe assessed a cluster of 3 hosts"
    ) in english
    assert "For ERP DB and Files, Microsoft supports this with conditions" in english
    assert (
        "**至急の対応を要する事項 (No. 1) があり、現状の基盤は、一部の要件を満たしていない。** "
        "No. 1～4 の対策を実施すれば"
    ) in japanese


@pytest.mark.slow
def test_an_open_health_check_has_one_list_for_the_recommendations():
    assert (
        "### To buy, if the open recommendations are agreed\n\n"
        "- Memory for 3 hosts at Depot and 1 host at Colo (to 192 GB each)\n"
        "- 2 network ports for each of 3 hosts at Depot\n"
        "- A faster WAN link from Depot to Colo (100 Mbps)\n"
    ) in page(depot())


@pytest.mark.slow
def test_today_does_not_change_when_a_fix_is_agreed():
    before, after = page(depot()), page(depot("cure"))
    systems = "Print, Reporting and Terminal | Must recover (assumed)"
    assert cells(before, systems)[3] == "**Not met**: not all VMs can start, for lack of capacity"
    assert cells(after, systems)[3:] == [
        "**Not met**: not all VMs can start, for lack of capacity",
        "Automatic restart within 6 min; no data loss",
        "No further change",
    ]
    assert "\nPhysical topology with No. 1\n" in after
    assert "Physical topology with" not in before


@pytest.mark.slow
def test_a_partly_decided_health_check_says_so_and_has_two_lists():
    assert result(depot("cure"))[-1] == (
        "No. 1 is agreed and No. 2 to 4 are open; "
        "the agreed changes alone do not meet all requirements."
    )
    agreed, still_open = page(depot("cure")).split("these items are needed too:")
    assert "### To buy\n\n- Memory for 3 hosts at Depot (to 192 GB)\n\n" in agreed
    assert "- Memory for 1 host at Colo (to 192 GB)" in still_open
    assert "Memory for 3 hosts" not in still_open


@pytest.mark.slow
def test_agreed_changes_are_not_yet_made():
    design = design_with_plan(advised(depot()))
    assert result(design) == [
        "The platform meets all specified requirements once the agreed changes (No. 1 to 4) are "
        f"made, provided that {ADAPTERS} (No. 7 and 8), but No. 1 needs action now.",
        "Today it does not meet all requirements.",
    ]
    headline, today = result(design, "ja")
    assert headline.startswith("決定済みの対策 (No. 1～4) を実施すれば、")
    assert today == "現状では、一部の要件を満たしていない。"


@pytest.mark.slow
def test_an_accepted_miss_stays_a_miss():
    headline, others = result(depot("cure", "cure", "accept", "cure"))
    assert headline == (
        "The existing platform does not meet all requirements: the risk of No. 3 was accepted, "
        "and No. 1 needs action now."
    )
    assert others.startswith("All others are met once the agreed changes (No. 1, 2 and 4) are made")


def test_a_change_planned_by_hand_is_not_there_today_and_keeps_its_list():
    text = page(parse(PLANNED % 64).design)
    assert "is raised from 64 to 256 GB" in text
    assert "** Today it does not." in text
    assert cells(text, "Failure")[3:] == ["Today", "With the planned changes"]
    assert "\nPhysical topology after the planned changes\n" in text
    assert "### To change\n\n- Raise the installed memory" in text


def test_a_platform_that_suffices_today_does_not_wait_for_its_planned_change():
    [headline] = result(parse(PLANNED % 192).design)
    assert headline.startswith("The existing platform meets all specified requirements, provided")


@pytest.mark.slow
def test_a_new_design_has_no_today_and_its_parts_come_in_their_order():
    text = page(parse(NEW % "Orders").design)
    assert text.startswith("# Renewal: High-availability design for Hyper-V")
    parts = [
        "**This design meets all specified requirements",
        "We propose a cluster of 3 hosts with iSCSI storage at Main, and one standalone host at "
        "the recovery site, DR. The platform runs 5 virtual machines (VMs) on Windows Server 2025",
        "If Main is lost, 3 of the 4 systems can be recovered at DR.",
        "```mermaid",
        "### What happens in a failure",
        "Downtime and data loss are worst-case estimates.",
        "### To buy",
        "- The storage system at Main is a single point of failure",
    ]
    places = [text.index(part) for part in parts]
    assert places == sorted(places)
    assert "Today" not in text
    assert "RTO\xa04\xa0h, RPO\xa01\xa0h" in text


@pytest.mark.slow
def test_only_the_vms_of_the_cluster_keep_running_during_maintenance():
    text = page(parse(NEW % "Orders").design)
    assert "All VMs at Main keep running while a host is in maintenance" in text
    assert "All VMs keep running" not in text


@pytest.mark.slow
def test_a_stateless_system_shares_the_row_and_the_data_loss_of_the_replicas():
    text = page(parse(NEW % "Orders").design)
    loss_of_site = text[text.index("**Loss of Main**") - 2 :]
    row = cells(loss_of_site, "Orders and Portal")
    assert row[2:5] == ["Manual failover to the replica", "1 h", "10 min"]


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_name_full_of_markup_stays_text(language):
    text = page(parse(NEW % "*a* | <b> {x}").design, language).split("```")[-1]
    assert r"\*a\* \| &lt;b&gt; \{x\}" in text
    assert "<b>" not in text


@pytest.mark.slow
def test_a_recovery_site_that_is_still_to_be_built_recovers_nothing_today():
    text = page(stored("tests/documents/change_designs/new-recovery-site.yaml"))
    assert "High-availability design for Hyper-V" in text.splitlines()[0]
    assert cells(text, "Failure")[3:5] == ["Today", "As designed"]
    rows = text[text.index("| **Loss of") :].split("\n\n")[0].splitlines()
    assert not any("failover" in row.split(" | ")[3] for row in rows)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stem", "rule", "is_kept_once_agreed"),
    [
        ("exchange-replica", "cannot use Hyper-V Replica", True),
        ("no-shared-storage", "cannot run as a guest cluster", False),
        ("two-layers", "advise against", False),
    ],
)
def test_the_headline_rules_open_the_rationale_the_slides_and_the_banner(
    stem, rule, is_kept_once_agreed
):
    design = stored(f"tests/documents/plan_designs/{stem}.yaml")
    for state in (design, design_with_plan(advised(design)))[: 1 + is_kept_once_agreed]:
        advice = advised(state)
        headline, remarks = opening_result(advice, "en")
        banner = [sentence.text for sentence in sentences_with_plan(advice, "en")]
        opening = page(state).split("\n###")[0]
        assert banner[0] == headline
        assert f"**{headline}**" in opening
        for text in (opening, " ".join(banner), " ".join(remark.text for remark in remarks)):
            assert text.count(rule) == 1


def test_every_condition_has_a_clause():
    others = set(ConditionKind) - {
        ConditionKind.PLANNED,
        *ANSWER_IF_DENIED,
    }  # licences qualify no result
    assert all(f"opening.if.{condition_kind}" in wording_catalogue() for condition_kind in others)


def decision_states(design):
    """The design, with all of its plan agreed, and with the first row agreed or declined."""
    yield design
    if (plan := plan_of(advised(design))) and plan.steps:
        yield design_with_plan(advised(design))
        fix = "concede" if plan.steps[0].best_fix.is_concession else "cure"
        yield choose(design, plan.steps[0].id, fix, as_of=AS_OF)
        declined = choose(design, plan.steps[0].id, "accept", as_of=AS_OF)
        yield declined
        if (rest := plan_of(advised(declined))) and rest.steps:
            yield design_with_plan(advised(declined))


def check_result_against_status(advice):
    headline, *_ = sentences = result_sentences(advice, "en")
    japanese, text = result_sentences(advice, "ja"), " ".join(sentences)
    briefing, first = briefing_of(advice), states_of(advice)[0]
    says_met = any(verb in headline for verb in ("meets all", "meets the assumed", "passes our"))
    assert says_met == briefing.assessment.status.is_met, text
    is_denied = any(words in japanese[0] for words in ("していない", "おそれ", "できない。"))
    assert is_denied != says_met, japanese
    assert len(japanese) == len(sentences)
    if says_met:
        assert ("provided that" in headline) == any(not it.changes for it in briefing.conditions)
        if is_health_check(advice) and first.kind is StateKind.TODAY:
            is_met_today = briefing_of(first.advice).assessment.status.is_met
            assert is_met_today or (" once " in headline and "oday" in sentences[1]), text
    if any(promise in text for promise in ("it would.", "it would,", "it would meet all")):
        after = briefing_of(advised(design_with_plan(advice)))
        assert after.assessment.status.is_met, text
        assert "provided that" in text or all(it.changes for it in after.conditions), text


DESIGNS = sorted(
    path.relative_to(ROOT).as_posix()
    for folder in ("documents/plan_designs", "documents/change_designs", "support/designs/declined")
    for path in (ROOT / "tests" / folder).glob("*.yaml")
)


@pytest.mark.slow
@pytest.mark.parametrize("path", thinned(DESIGNS, 15))
def test_the_result_never_claims_more_than_was_assessed(path):
    for design in decision_states(stored(path)):
        check_result_against_status(advised(design))
