"""The summary names what can stop everything and claims no more than is so; small means short."""

import re
from functools import partial
from math import inf

import pytest

from documents.report import appendices, engineer_notes, report
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.failures.remaining_risks import remaining_risks
from knowledge.briefing.failures.single_points import PARTS, single_points_of_failure
from knowledge.customer_decisions.asking.decisions import customer_decisions_for
from knowledge.customer_decisions.summary.risks import decisions_on_risk, risks_for_summary
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.text.briefing.risks import remaining_risk_titles
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from tests.support.finished_designs import finished
from tests.support.long_proofs import thinned
from tests.support.outputs.design_chapters import comparisons, protection, settings
from tests.support.outputs.plain_texts import design_status_text
from tests.support.outputs.rationale import chapter, order, rows
from tests.support.random_systems import AS_OF, random_advice

pytestmark = pytest.mark.slow


ARRAY = "host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}"
APP = "product: other, processors: 2, memory: 8, disk_gb: 120"
LAW_OFFICE = """
schema: 1
replication_encryption: yes
tiers:
- {name: Critical, survive: {site: yes}, tolerated: {loss: 0, outage: 15 min},
   disaster: {loss: 15 min, outage: 1 h}}
- {name: Standard, survive: {site: yes}, tolerated: {loss: 15 min, outage: 4 h},
   disaster: {loss: 1 h, outage: 4 h}}
sites:
- {name: Leeds, host_release: unknown, witness: {azure: yes}, growth_percent: 20,
   daily_change_percent: 2}
- {name: Manchester, role: dr, host_release: unknown}
links: [{between: [Leeds, Manchester], replica_mbps: 100}]
workloads:
- {name: Logon, site: Leeds, product: ad-domain-controller, instances: 2, tier: Standard,
   processors: 2, memory: 4, disk_gb: 80}
- {name: Files, site: Leeds, product: file-server, tier: Standard,
   processors: 2, memory: 8, disk_gb: 2000}
- {name: Cases, site: Leeds, product: sql-server, sql_edition: standard, tier: Critical,
   processors: 4, memory: 32, disk_gb: 300}
- {name: Documents, site: Leeds, product: other, tier: Critical,
   processors: 2, memory: 8, disk_gb: 800}
"""
DEPOTS = """
schema: 1
sites:
- {name: Osaka, host_release: 2025, host_count: 2, shared_storage: {s2d: yes}}
- {name: Nagoya, host_release: 2025, host_count: 1}
- {name: Fukuoka, host_release: 2025, host_count: 1, local_controller: add}
tiers:
- {name: All, survive: {site: yes}, disaster: {outage: 4 h}}
workloads:
- {name: Logon, site: Osaka, product: ad-domain-controller, instances: 2}
- {name: Dispatch, site: Osaka, product: other, tier: All, second_copy: {site: Nagoya}}
- {name: Stock, site: Nagoya, product: other, tier: All, second_copy: {site: Osaka}}
- {name: Parcels, site: Fukuoka, product: other, tier: All, second_copy: {site: Osaka}}
"""


advised = partial(finished, as_of=AS_OF, propose=True)


def office(site=ARRAY, *workloads, tiers=""):
    lines = "".join(f"- {{site: Office, {one}}}\n" for one in workloads or [f"name: A, {APP}"])
    return advised(f"schema: 1\n{tiers}\nsites: [{{name: Office, {site}}}]\nworkloads:\n{lines}")


def risk_row(text, words):
    (row,) = (str(row) for row in rows(text, "Risk") if words in str(row))
    return row


def test_the_only_array_is_in_summary_and_a_risk():
    text = report(office(), "en")
    assert "The storage system at Office is a single point of failure" in chapter(
        text, "Main risks"
    )
    advice = risk_row(text, "The storage system is a single")
    assert "A will stay down until the repair" in advice
    assert "redundant controllers" in advice
    assert "storage system" in rows(text, "Risk")[0]["Risk"]


def test_the_outage_of_a_restore_after_the_array_fails_is_told():
    backup = "offsite: {backup: yes, backup_hours: 24, lead_hours: 48, restore_mb_s: 200}"
    advice = office(f"{ARRAY}, {backup}", f"name: A, {APP}, disaster: {{outage: 5 d}}")
    text = report(advice, "en")
    hours = re.search(r"restored.* up to (\d+) h", risk_row(text, "The storage system is a single"))
    assert hours
    assert 48 < int(hours[1]) < 54  # the lead time, ten minutes of copying, and the start
    assert "backup server" in chapter(text, "Not checked")


def test_a_pool_with_two_switches_has_no_single_point():
    assert single_points_of_failure(advised(LAW_OFFICE)) == ()


def longest(cell):
    return inf if cell.way.stays_down else cell.outage.worst


@pytest.mark.parametrize("seed", thinned(range(12), 12))
def test_a_part_that_stops_a_system_for_longer_than_a_host_is_in_summary(seed):
    advice = random_advice(seed, 1 + seed * 5 % 20)
    briefing = briefing_of(advice)
    points = {point.part: point for point in single_points_of_failure(advice)}
    after_host = briefing.recoveries_by_workload(Incident.HOST)
    one_part = ("storage", "switch", "disk", "witness", "line", "isolation", "domain-controller")
    for failure in briefing.assessment.platform_failures:
        if failure.id not in one_part:
            continue
        recoveries = briefing.worst_recoveries_after_failure_at_site(failure)
        cells = [recovery.cell for recovery in recoveries.values()]
        if failure.id == "storage" and all(
            cell.way.recovers and not cell.way.is_manual and longest(cell) != inf for cell in cells
        ):
            assert "storage" not in points or failure.site not in points["storage"].sites
            continue
        for name, recovery in recoveries.items():
            outage, usual = longest(recovery.cell), longest(after_host[name].cell)
            if None not in (outage, usual) and outage > usual:
                assert name in points[failure.id].workloads
                assert failure.site in points[failure.id].sites
    named = {risk.kind for risk in risks_for_summary(advice)}
    named |= {decision.topic for decision in customer_decisions_for(advice)}
    assert {point.kind for point in points.values()} <= named


@pytest.mark.parametrize("seed", thinned(range(3), 3))
def test_screen_and_document_name_the_same_risks(seed):
    advice = random_advice(seed, 3)
    text = report(advice, "en")
    listed = [row["Risk"].removeprefix("Critical: ") for row in rows(text, "Risk", "What to do")]
    pointer = chapter(text, "Risks that remain").strip().partition("\n")[0]
    for risk, title in zip(
        remaining_risks(advice), remaining_risk_titles(advice, "en"), strict=True
    ):
        # The document adds the sites to the title of a single point.
        if listed and title in (listed[0], re.sub(r" at .*?(?= is a single|$)", "", listed[0])):
            listed.pop(0)
        else:
            assert decisions_on_risk(advice, risk), title
            assert "section 2.2" in pointer.lower()
    assert not listed


@pytest.mark.release
def test_what_an_update_removes_is_told_only_to_the_engineer():
    advice = advised(LAW_OFFICE)
    assert "KB5087539" not in report(advice, "en")
    assert "KB5087539" in engineer_notes(advice, "en")


def test_a_long_first_copy_has_its_figures():
    text = report(advised(LAW_OFFICE), "en")
    # 3,100 GB of three VMs; the new domain controller is installed there
    figures = "Initial replication to Manchester sends 3.3 TB, which takes 4 d at 100 Mbps"
    assert figures in chapter(text, "Capacity")


def test_the_order_says_whom_load_balancers_serve():
    farm = "name: Shop, product: web-server, deployment: farm, wishes: {guest_layer: load-balancer}"
    text = report(office(ARRAY, farm, f"name: A, {APP}"), "en")
    (row,) = [row for row in order(text) if row["Item"] == "Load balancer"]
    assert row["Specification"].startswith("To direct the clients of Shop")


def test_a_long_first_copy_is_told_and_a_short_one_is_not():
    # 3.2 TiB at 100 Mbps are a little more than three days.
    assert "4 d at 100 Mbps" in chapter(report(advised(LAW_OFFICE), "en"), "Capacity")
    fast = advised(LAW_OFFICE.replace("replica_mbps: 100", "replica_mbps: 1000"))
    assert "Initial replication" not in chapter(report(fast, "en"), "Capacity")


def test_a_move_onto_an_existing_array_tells_of_the_old_vms_and_the_longest_outage():
    site = f"{ARRAY}, existing: {{storage: yes}}, volume_gb: 90000, vsphere: {{leaving: yes}}"
    text = report(office(site, f"name: A, {APP.replace('120', '4000')}"), "en")
    assert "vSphere VMs are on the storage system" in chapter(text, "To arrange beforehand")
    # 4,000 GiB are 34,360 gigabits, or 9.54 hours at 1 Gbps, and the cutover takes 0.5.
    assert re.search("4,000 GB.* 11 h", chapter(text, "1. Summary"))


@pytest.mark.parametrize(
    ("answers", "said", "is_stated"),
    [
        ("", "no RTO or RPO", False),
        (", tier: Usual", "assumed recovery targets", False),
        (", tolerated: {outage: 1 h}", "meets all specified requirements.", True),
        (", tier: Usual, tolerated: {loss: 1 h}", "and the assumed recovery targets", True),
    ],
)
def test_the_headline_says_whose_limits_are_met(answers, said, is_stated):
    tiers = "tiers: [{name: Usual, assumed: {tolerated: {outage: 4 h}}}]"
    briefing = briefing_of(office(ARRAY, f"name: A, {APP}{answers}", tiers=tiers))
    assert said in design_status_text(briefing, "en")
    assert ("specified requirements" in design_status_text(briefing, "en")) is is_stated
    assert ("指定された" in design_status_text(briefing, "ja")) is is_stated


def test_a_shortened_resiliency_period_is_a_setting_and_a_risk():
    urgent = f"name: A, {APP}, tolerated: {{outage: 5 min}}"
    text = report(office(f"{ARRAY}, resiliency_period: 10-seconds", urgent), "en")
    (row,) = settings(text, "resiliency_period")
    assert row["Value"] == "10 seconds"
    assert "restart times" in row["Why"]
    assert "restart" in risk_row(text, "network fault")
    assert "10 seconds" not in chapter(text, "Assumptions to confirm")


def test_each_system_is_told_with_its_own_recovery_site():
    text = report(advised(DEPOTS), "en")
    assert "If Osaka is lost, all of its systems can be recovered at Nagoya." in chapter(
        text, "Summary"
    )
    loss = chapter(text, "Backup and loss of the site")
    assert "Logon is replicated to running servers at Nagoya" in loss
    assert "copies Dispatch to Nagoya," in loss
    assert re.search(
        "copies Parcels and Stock to Osaka,|Parcels and Stock are copied to Osaka", loss
    )
    assert text.index("**Osaka**") < text.index("**Fukuoka**")
    assert any("added at Fukuoka" in row["Systems"] for row in protection(text))


def test_a_port_has_one_speed():
    advice = advised(LAW_OFFICE)
    networks = rows(report(advice, "en"), "Network", "Ports of each host")
    (ports,) = {row["Ports of each host"] for row in networks if row["Site"] == "Manchester"}
    assert f"{ports} ports" in str(order(report(advice, "en")))


def test_five_vms_give_a_short_document_and_the_appendices_keep_the_rest():
    advice = advised(LAW_OFFICE)
    text, rest = report(advice, "en"), "\n".join(appendices(advice, "en").values())
    assert len([word for word in text.split() if re.search(r"\w", word)]) < 3000
    assert 0 < chapter(text, "Assumptions to confirm").count("\n- ") <= 10
    assert len(comparisons(text)) == 1
    for detail in ("without RAID", "There are two views"):
        assert detail not in text
        assert detail in rest
    assert "DFS Replication" in chapter(text, "Backup and loss of the site")  # a support condition
    assert "VHDX" in text
    assert "Failback" in text


def test_methods_are_compared_for_the_most_critical_system_whatever_its_product():
    desktops = "name: Desks, product: remote-desktop-session-host, tolerated: {outage: 4 h}"
    text = report(
        office(ARRAY, desktops, f"name: LIMS, {APP}, tolerated: {{outage: 15 min}}"), "en"
    )
    assert re.findall(r"methods of protecting (.+) against", text) == ["LIMS"]


@pytest.mark.parametrize("is_in_operation", [True, False])
def test_the_customer_is_asked_only_about_hosts_that_exist(is_in_operation):
    advice = office(f"{ARRAY}, standing: {'yes' if is_in_operation else 'no'}")
    asked = chapter(report(advice, "en"), "Assumptions to confirm")
    assert ("processors of one vendor" in asked) is is_in_operation


@pytest.mark.parametrize("language", LANGUAGES)
def test_no_part_lacks_its_words(language):
    keys = [f"single_points.{part}{end}" for part in PARTS for end in (".risk", ".help")]
    assert all(wording_catalogue()[key][language] for key in keys)
