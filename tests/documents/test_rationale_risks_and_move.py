"""The move from vSphere, the risks that remain, the assumptions, and the list of sources."""

from functools import cache
from pathlib import Path

import pytest

from documents.report import appendices, engineer_notes, report
from facts.design_file import load
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, phrase, wording_catalogue
from tests.support.designs.report_designs import advised, proposed
from tests.support.outputs.rationale import chapter, rows, shown_text, tables

TESTS = Path(__file__).parents[1]
DEPOT = "documents/plan_designs/depot.yaml"
SIZE = "processors: 2, memory: 8, disk_gb: 100"
SMALL = f"""schema: 1
sites:
- {{name: Main, host_release: 2025, host_count: 2, shared_storage: {{iscsi: yes}}}}
workloads:
- {{name: "%s", site: Main, product: other, {SIZE}, tolerated: {{outage: 30 min}}}}
"""
LEAVING = """
sites:
- {name: Main, host_release: 2025, vsphere: {leaving: yes}}
workloads:
- {name: DC, site: Main, product: ad-domain-controller, instances: 2, memory: 8, disk_gb: 3000}
- {name: Apps, site: Main, product: other, instances: 5, memory: 8, disk_gb: 800}
"""


@cache
def advice_on(path):
    return recommended(load(TESTS / path).design, "2027-01-04")


@cache
def rationale(path, language="en"):
    return report(advice_on(path), language).replace("\xa0", " ")


def section(text, key, language="en"):
    return chapter(text, phrase(f"rationale.section.{key}", language))


def effects(text):
    return {row["Event"]: row["Effect"] for row in rows(section(text, "risks"), "Event", "Effect")}


def test_a_design_names_the_cases_that_its_targets_leave_out():
    told = effects(report(advised(SMALL % "Apps"), "en"))

    assert "A host fails" not in told  # it has a target
    assert "A storage system fails" not in told  # it is a single point of failure
    assert told["A host fails while another is in maintenance"] == "Apps will stay down."
    assert told["A service stops inside a VM"] == "It stays down until it is restarted by hand."
    assert "Apps" in told["The site is lost"]


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_design_without_vms_does_not_claim_to_be_free_of_risk(language):
    text = report(proposed("sites: [{name: S, host_release: 2025, host_count: 4}]"), language)

    assert phrase("limits.other-events", language) in section(text, "risks", language)


@pytest.mark.slow
def test_a_health_check_describes_today_and_then_the_state_with_the_changes():
    told = effects(rationale(DEPOT))

    assert told["A host is in maintenance"] == (
        "There is not enough capacity to run every VM. With No. 1 to 4, all systems keep running."
    )
    assert told["Depot is lost"].startswith("Print, Reporting and Terminal have to be restored")
    assert "Finding the damage" in told["Data is corrupted or encrypted"]
    assert "ERP" not in told["Depot is lost"]  # it has a target, and a finding tells its miss


@pytest.mark.slow
def test_an_agreed_change_is_not_counted_as_made():
    text = section(rationale("released/1.11/replica-and-disk.applied.signed.yaml"), "risks")

    today, later = rows(text, "Risk")[0]["What can happen"].split("With No.")
    assert "画像参照 and 院内ファイル stay down until the repair" in today
    assert "画像参照 can be recovered at 分院" in later


@pytest.mark.slow
def test_a_risk_that_a_planned_change_brings_is_not_told_as_one_of_today():
    text = section(rationale("documents/change_designs/upgrade.yaml"), "risks")

    (risk,) = (row for row in rows(text, "Risk") if "No direct upgrade" in row["Risk"])
    assert risk["What can happen"].endswith("With the planned changes, this becomes a risk.")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "facts"),
    [
        ("en", ("at Colo within 1 h", "manual failover", "Up to 10 min of data")),
        ("ja", ("1 時間以内に Colo で", "手動フェールオーバー", "最大 10 分")),
    ],
)
def test_a_risk_keeps_its_data_loss_and_says_that_the_failover_is_manual(language, facts):
    _, storage, *_ = tables(section(rationale(DEPOT, language), "risks", language))[0]

    assert "Depot" in storage[0]
    assert all(fact in storage[1] for fact in facts)


def test_a_risk_with_a_number_has_no_row_but_a_pointer():
    text = section(rationale(DEPOT), "risks")

    assert "in addition to the findings in section 2.2" in text
    assert "only one host" not in text


def test_only_the_site_with_two_switches_is_said_to_survive_the_loss_of_one():
    text = section(rationale(DEPOT), "risks")

    assert (
        "All VMs at Depot keep running when a network switch, a disk or the quorum witness" in text
    )
    assert "All VMs keep running" not in text


def test_the_table_of_all_events_is_for_the_engineer():
    event = "If its operating system hangs"

    assert event not in rationale(DEPOT)
    assert event in engineer_notes(advice_on(DEPOT), "en")


@pytest.mark.parametrize(("language", "cores"), [("en", "88 Enterprise"), ("ja", "Enterprise 88")])
def test_the_assumption_on_software_assurance_keeps_its_figure(language, cores):
    text = section(rationale(DEPOT, language), "assumptions", language)

    # 3 hosts of 24 cores, and the one of 16 that already holds the replica
    (line,) = (line for line in text.splitlines() if cores in line)
    assert line.startswith("- ")


def test_minor_assumptions_are_in_the_appendix():
    minor = "No cloud witness is available"

    assert minor not in rationale(DEPOT)
    assert minor in appendices(advice_on(DEPOT), "en")["answers"]


def test_an_assumption_about_some_systems_names_them():
    text = section(rationale(DEPOT), "assumptions")

    assert "For AD, Print, Reporting and Terminal, recovery from a host failure is required" in text
    assert "Each host at Depot is cabled to both switches, the disks are redundant" in text


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_name_full_of_markup_stays_text(language):
    name = "*a* <b> [c](d) |e| {whom}"
    text = section(report(advised(SMALL % name), language), "risks", language)

    assert shown_text(text).count(name) >= 3  # the storage, the site, and the second host


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_methods_of_the_move_account_for_all_vms(language):
    text = report(proposed(LEAVING), language)
    (_, controllers, others), *_ = tables(chapter(text, phrase("report.chapter.vsphere", language)))

    assert controllers[0] == "DC"
    assert "5" in others[0]
    assert others[1].startswith(phrase("leaving.way.not-stated", language))


@pytest.mark.slow
def test_summary_gives_the_downtime_of_the_largest_vm_that_is_converted():
    text = chapter(report(proposed(LEAVING), "en"), "Summary").replace("\xa0", " ")

    assert "We move 7 VMs from vSphere. Until a method is chosen, we plan to convert 5 VMs" in text
    # 800 GB at 1,000 Mbps take 1.9 hours, and the cutover 0.5. Nobody has measured their use.
    assert "if the disks of the largest (800 GB) are full, it is about 3 h at 1,000 Mbps" in text


@pytest.mark.slow
def test_summary_says_that_a_measured_size_is_the_space_in_use():
    text = rationale("../examples/sized-vmware-exit-2025.yaml")

    assert "GB in use; the provisioned size does not count" in chapter(text, "Summary")


def test_summary_has_no_paragraph_on_a_move_without_one():
    assert "vSphere" not in rationale(DEPOT)


@pytest.mark.parametrize(("language", "remark"), [("en", "in Japanese"), ("ja", "日本語")])
def test_the_list_of_sources_says_what_the_wiki_page_is(language, remark):
    (line,) = (line for line in rationale(DEPOT, language).splitlines() if "osscons.jp" in line)

    assert remark in line
    assert "Windows Server 2012" in line


@pytest.mark.slow
def test_the_wiki_page_has_no_other_name():
    others = ("community guide", "community wiki", "コミュニティ")
    texts = {key: " ".join(entry.values()) for key, entry in wording_catalogue().items()}

    assert not [key for key, text in texts.items() if any(name in text for name in others)]
