"""The rationale lists what it assumes of licences, switches, farms, sessions and backup storage."""

import pytest

from documents.report import report
from facts.sections.prices import Kind
from knowledge.briefing.assumption_kinds import AssumedAnswer, Premise
from knowledge.briefing.assumptions import assumptions_for
from knowledge.briefing.subjects.free_ports import FreePorts
from knowledge.briefing.subjects.unordered_backup import BackupPart, unordered_backup_parts
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.briefing.assumptions import assumption_text
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter

DESIGN = """
schema: 1
{design}
sites:
- {{name: Hull, host_release: 2022, host_count: 3, host_memory: 200, {storage}, {site}}}
{others}
workloads:
- {{name: Books, site: Hull, {size}, {workload}}}
{more}
"""
SIZE = "guest_system: 2022, processors: 4, memory: 20, disk_gb: 100"
YORK = """- {name: York, role: dr, host_release: 2022, host_count: 2, host_cores: 24,
   host_memory: 200, shared_storage: {iscsi: yes}, wishes: {platform: host-cluster}}
links: [{between: [Hull, York], replica_mbps: 500}]"""
SQL = "product: sql-server, product_release: 2022, sql_edition: standard"
REPLICATED = f"{SQL}, survive: {{site: yes}}, wishes: {{second_copy: hyper-v-replica}}"
EXISTING = "standing: yes, host_cores: 24"
FARM = "product: web-server, deployment: farm, instances: 2"
POOL = "product: remote-desktop-session-host, deployment: pool, instances: 2"
RESTORED = "product: other, survive: {corruption: yes}, restore: {loss: 1 d, outage: 1 d}"


def advised(workload="product: other", site="host_cores: 24", *, propose=True, **parts):
    storage = "shared_storage: {fc-san: yes}"
    parts = {"design": "", "others": "", "more": "", "storage": storage, "size": SIZE, **parts}
    text = DESIGN.format(workload=workload, site=site, **parts)
    return finished(text, "2026-12-28", propose=propose)


def told(advice, statement, language="en"):
    """The text of an assumption that the customer confirms; empty if it is not listed."""
    listed = (own for own in assumptions_for(advice) if own.is_for_customer)
    return "".join(
        assumption_text(blueprint_of(advice), own, language)
        for own in listed
        if own.statement == statement
    )


def free_ports(advice):
    return [
        own.statement for own in assumptions_for(advice) if isinstance(own.statement, FreePorts)
    ]


def ordered(advice, kind):
    items = assessment_of(advice).order_items
    return [(item.site, item.of, item.count) for item in items if item.kind is kind]


def test_without_assurance_all_cores_of_old_and_new_hosts_need_enterprise():
    advice = advised(REPLICATED, EXISTING, others=YORK)
    english, japanese = (told(advice, Premise.EXISTING_ASSURANCE, own) for own in ("en", "ja"))
    # 3 × 24 cores at Hull and 2 × 24 at York
    assert "cover 72 Enterprise cores, and another 48 Enterprise cores must be ordered" in english
    assert (
        "保有分として Enterprise 72 コアが必要になり、さらに Enterprise 48 コア分を調達" in japanese
    )
    answered = advised(REPLICATED, EXISTING, others=YORK, design="software_assurance: {sql: no}")
    assert ordered(answered, Kind.SQL_LICENCE) == [("York", "enterprise", 48)]


@pytest.mark.parametrize(("release", "cores"), [("2022", "72 Enterprise"), ("2019", "12 Standard")])
def test_existing_licences_must_cover_more_even_if_nothing_is_ordered(release, cores):
    text = told(advised(SQL.replace("2022", release), EXISTING), Premise.EXISTING_ASSURANCE)
    assert text.endswith(f"Without it, they must cover {cores} cores.")


@pytest.mark.parametrize(("processors", "cores"), [(2, 4), (4, 4), (10, 10)])
def test_existing_licences_with_assurance_cover_the_vcpus_and_at_least_four(processors, cores):
    size = SIZE.replace("processors: 4", f"processors: {processors}")
    advice = advised(SQL, EXISTING, size=size)
    english, japanese = (told(advice, Premise.EXISTING_ASSURANCE, own) for own in ("en", "ja"))
    assert f"licences cover {cores} Standard cores and have Software Assurance." in english
    assert f"Standard {cores} コア分をソフトウェア アシュアランス付きで保有" in japanese


def test_licences_for_hosts_of_unknown_cores_get_no_figure():
    text = told(advised(SQL, "standing: yes", propose=False), Premise.EXISTING_ASSURANCE)
    with_assurance, without = text.split("Without Software Assurance")
    assert "cover 4 Standard cores" in with_assurance  # counted by the VM, whose vCPUs are known
    assert "Enterprise core licences are needed; their number is unknown" in without
    assert not any(map(str.isdigit, without))


@pytest.mark.parametrize("site", ["host_cores: 24", EXISTING])
def test_nlb_is_an_assumption_where_only_a_farm_is_specified(site):
    advice = advised(FARM, site)
    assert "NLB, which is deprecated from Windows Server 2025" in told(advice, Premise.NLB)


@pytest.mark.parametrize(
    "answer",
    [
        "wishes: {guest_layer: guest-nlb}",
        "wishes: {guest_layer: load-balancer}",
        "farm: {mode: multicast}",
    ],
)
def test_a_specified_kind_of_balancing_is_no_assumption(answer):
    assert not told(advised(f"{FARM}, {answer}"), Premise.NLB)


def test_new_hosts_need_the_ports_that_new_switches_would_have():
    site = "host_cores: 24, adapters_speed: from-10"
    advice = advised(site=f"{site}, existing: {{switches: yes}}")
    needed = FreePorts(2, (("10g", 3 * 2),))  # a team of two ports in each host
    assert free_ports(advice) == [needed]
    assert "2 existing Ethernet switches, with a total of 6 ports at 10" in told(advice, needed)
    assert "2 台あり、合計で 10 Gbps × 6 ポートの空き" in told(advice, needed, "ja")
    assert not free_ports(advised(site=site))
    assert ("Hull", "10g", 6) in ordered(advised(site=site), Kind.SWITCH_PORT)


def test_existing_hosts_need_free_ports_only_for_what_is_added():
    site = f"{EXISTING}, adapters_speed: from-10"
    assert not free_ports(advised(site=site))
    with_repository = advised(RESTORED, f"{site}, existing: {{backup: no}}")
    # A repository takes two ports, and 1 Gbps restores 100 GB well within a day.
    assert free_ports(with_repository) == [FreePorts(2, (("1g", 2),))]


@pytest.mark.parametrize("has_broker", [False, True])
def test_sessions_end_with_their_host_and_reconnect_through_a_broker(has_broker):
    broker = f"- {{name: Broker, site: Hull, {SIZE}, product: remote-desktop-broker}}"
    advice = advised(POOL, more=broker if has_broker else "")
    assert "unsaved work is lost" in told(advice, Premise.SESSIONS_END)
    assert ("Connection Broker" in told(advice, Premise.OUTSIDE_BROKER)) != has_broker
    assert not told(advised(FARM), Premise.SESSIONS_END)


@pytest.mark.parametrize(("language", "words"), [("en", "each cluster"), ("ja", "クラスター内")])
def test_processors_are_alike_only_within_a_cluster(language, words):
    advice = advised(REPLICATED, EXISTING, others=YORK)
    assert words in told(advice, AssumedAnswer("host_processors", "same"), language)


@pytest.mark.parametrize(("workload", "is_ordered"), [("product: other", False), (RESTORED, True)])
def test_a_repository_is_called_missing_only_if_none_is_ordered(workload, is_ordered):
    advice = advised(workload)
    assert bool(ordered(advice, Kind.BACKUP_STORE)) == is_ordered
    assert told(advice, AssumedAnswer("machine_backup", "from-host"))
    assert (BackupPart.REPOSITORY in unordered_backup_parts(advice)) != is_ordered


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "is_omitted"),
    [("host_cores: 24", True), (EXISTING, False), ("vsphere: {leaving: yes}", False)],
)
def test_the_move_is_unchecked_for_new_hosts_without_a_chapter_on_it(site, is_omitted):
    text = chapter(report(advised(site=site), "en"), "Not checked")
    assert ("Moving or converting VMs" in text) == is_omitted
