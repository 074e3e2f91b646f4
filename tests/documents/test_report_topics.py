"""The report alone is a complete design: each topic where it applies, and no pointer outside."""

import re

import pytest

from documents.chapters.configuration.setting_rows import DETAILS
from documents.report import in_one, report
from facts.design_file import parse
from knowledge.guidance import guidance
from knowledge.reasoning.rule_base import all_rules
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, first_existing_phrase, phrase
from tests.support.designs.branch_design import branches
from tests.support.designs.report_designs import SITE, advised
from tests.support.example_advice import AS_OF
from tests.support.example_advice import advised as example
from tests.support.knowledge.scenario_files import dated_advice, scenarios
from tests.support.long_proofs import FULL
from tests.support.outputs.cross_references import dangling
from tests.support.outputs.design_chapters import cited, protection, settings
from tests.support.outputs.rationale import chapter, rows, tables
from tests.support.paths import ROOT

REFERENCE, FCI, OLD = "reference-design-2022", "fci-on-vhd-set-2019", "guest-cluster-wish-2008r2"
WORKLOAD = "  - {name: A, site: S, product: ad-domain-controller, instances: 2}"
TOPICS = [
    (REFERENCE, "machine_storage", "CSV", ["one-csv-for-one-lun"]),
    (REFERENCE, "disk_format", "VHDX", []),
    (REFERENCE, "space", "20 %", ["free-space-is-watched"]),
    (REFERENCE, "host_storage", "Okayama.*MPIO", ["fibre-channel-and-sas-use-mpio"]),
    (OLD, "space", r"\(\.BIN\)", ["memory-image-takes-disk-space"]),
    (FCI, "guest_storage", "VHD (Set|セット)", ["guest-storage-vhd-set"]),
    (FCI, "anti-affinity", "SQL", ["anti-affinity-class-names"]),
    (
        REFERENCE,
        "monitoring",
        "^PRINT:",
        [
            "heartbeat-monitoring-is-a-setting",
            "service-monitoring-needs-trust",
            "service-monitoring-needs-recovery-options",
        ],
    ),
    (REFERENCE, "replica_authentication", "HTTPS", ["replica-certificate-requirements"]),
    (REFERENCE, "replica_broker", "IP", ["replica-broker-per-clustered-site"]),
    (REFERENCE, "planned", "", ["replica-planned-swaps-roles"]),
    (REFERENCE, "unplanned", "", ["replica-loses-up-to-an-interval"]),
]
"""Example, setting, what its value shows, and the records that its row cites."""


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_each_topic_of_the_guidance_stands_in_the_main_text_with_its_source(language):
    texts = {name: report(example(name), language) for name in (FCI, OLD, REFERENCE)}
    lines = {name: [row for table in tables(text) for row in table] for name, text in texts.items()}
    for name, setting, value, records in TOPICS:
        title = phrase(f"settings.name.{setting}", language, whom="SQL")
        (row,) = (row for row in lines[name] if row[0] == title and re.search(value, row[1]))
        sources = cited(texts[name], " ".join(row))
        assert sources, setting
        assert {guidance()[record].primary.source for record in records} <= sources, setting


@pytest.mark.slow
def test_each_network_has_its_redundancy_switch_and_role():
    table = rows(report(example(REFERENCE), "en"), "Network", "Redundancy")
    for pattern in (
        r"Yokohama\|VMs\|2 ×.*SET.*\|Guests only.*\|Not a cluster",
        r"Yokohama\|Management\|.*\|3",
        r"Yokohama\|iSCSI of the hosts\|.*MPIO.*\|0",
    ):
        assert any(re.match(pattern, "|".join(row.values())) for row in table), pattern
    assert "lowest metric" in chapter(report(example(OLD), "en"), "Networks")


@pytest.mark.slow
def test_ports_that_networks_share_are_counted_once():
    text = in_one(example(FCI), "en")
    ports = (row["Ports of each host"] for row in rows(text, "Network", "Ports of each host"))
    counts = (re.match(r"(\d+) ×", cell) for cell in ports)
    assert sum(int(count[1]) for count in counts if count) == 2


@pytest.mark.slow
def test_memory_files_take_room_only_where_machines_are_saved():
    (saved,), (shut_down,) = (settings(in_one(example(n), "en"), "space") for n in (FCI, REFERENCE))
    assert ("memory file" in saved["Value"], "memory file" in shut_down["Value"]) == (True, False)
    assert shut_down["Why"].endswith(phrase("settings.space.not-saved", "en"))


@pytest.mark.slow
def test_plans_for_networks_that_are_not_followed_or_have_a_drawback_are_named():
    text = chapter(report(example("planned-networks-2022"), "en"), "Networks")
    assert "needs 11 ports and has 8 (No. 2)" in text
    assert "“NIC teaming (LBFO)”" in text
    assert "single point of failure" in text


@pytest.mark.release
def test_what_is_found_at_a_site_in_operation_stands_with_what_is_recommended():
    site = "host_release: 2022, host_count: 2, shared_storage: {iscsi: yes}, standing: yes"
    text = report(advised(SITE % f"{site}, wishes: {{witness: nothing}}" + WORKLOAD), "en")
    (row,) = settings(text, "witness")
    assert row["Value"] == "None (existing); see No. 1"
    assert re.search("existing configuration.*disk witness", row["Why"])
    (row,) = settings(report(advised(SITE % site + WORKLOAD), "en"), "witness")
    assert phrase("assessment.recommended.witness", "en") in row["Why"]


@pytest.mark.slow
def test_an_exception_names_who_approved_it_and_an_open_setting_what_it_depends_on():
    site = "host_release: 2022, host_count: 4, shared_storage: {iscsi: yes}"
    exception = "{decision: csv_file_system, option: refs, reason: Policy, decided_by: K. Abe}"
    text = report(advised(SITE % f"{site}, overrides: [{exception}]" + WORKLOAD), "en")
    (row,) = settings(text, "csv_file_system")
    assert row["Value"] == "ReFS"
    assert re.search("Policy.*K. Abe.*Drawback", row["Why"])
    text = report(advised(SITE % site.replace("2022", "unknown") + WORKLOAD), "en")
    (row,) = settings(text, "disk_format")
    assert "not final" in row["Value"]
    assert "Depends on" in row["Why"]


@pytest.mark.release
def test_more_branches_of_the_same_kinds_add_no_row():
    def sizes(count):
        text = report(recommended(parse("schema: 1\n" + branches(count)).design, AS_OF), "en")
        return len(protection(text)), [len(table) for table in tables(chapter(text, "Settings"))]

    assert sizes(5) == sizes(9)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "absent"),
    [
        (
            "host_release: 2008R2, host_count: 3, shared_storage: {iscsi: yes}",
            ["VHDX", "Replica", "failover", "SET", "Watching services", "need no room"],
        ),
        (
            "host_release: 2025, host_count: 1",
            ["CSV", "MPIO", "Heartbeat", "different hosts", "Broker", "Cluster role"],
        ),
        ("host_release: 2022, host_count: 3, shared_storage: {smb3: yes}", ["(CSV)", "MPIO"]),
        ("host_release: 2022, host_count: 3, shared_storage: {s2d: yes}", ["LUN", ".BIN", "NTFS"]),
    ],
)
def test_what_does_not_apply_is_left_out(site, absent):
    text = in_one(advised(SITE % f"{site}, stop_action: shut-down" + WORKLOAD), "en")
    assert settings(text, "disk_format")
    told = chapter(text, "4. Settings")
    assert [word for word in absent if word in told] == []


@pytest.mark.release
def test_only_a_clustered_site_gets_a_broker():
    advice = advised(
        "schema: 1\nsites:\n"
        "  - {name: Main, host_release: 2012, host_count: 2, shared_storage: {iscsi: yes}}\n"
        "  - {name: DR, role: dr, host_release: 2012, host_count: 1}\n"
        "workloads:\n  - {name: A, site: Main, product: other, survive: {site: yes},"
        " second_copy: {site: DR}, wishes: {second_copy: hyper-v-replica}}"
    )
    text = report(advice, "en")
    (broker,), (authentication,) = (
        settings(text, topic) for topic in ("replica_broker", "replica_authentication")
    )
    assert "each cluster" in broker["Value"]
    assert "DR" not in broker["Value"]
    assert "Kerberos" in authentication["Value"]
    assert "port 80" in authentication["Why"]


@pytest.mark.slow
def test_an_upgrade_has_its_path_and_cited_conditions():
    site = "host_release: 2008R2, host_count: 3, shared_storage: {iscsi: yes}, standing: yes"
    text = report(advised(SITE % f"{site}, upgrade_to: 2025" + WORKLOAD), "en")
    support, path, *conditions = filter(None, chapter(text, "Upgrade of the hosts").splitlines())
    assert "14 January 2020" in support
    assert re.search("2008 R2.*2025", path)
    assert conditions
    assert all(cited(text, condition) for condition in conditions)


def test_each_detail_follows_from_a_rule_and_is_worded():
    concluded = {
        conclusion["id"]
        for rule in all_rules()
        for conclusion in rule.then
        if conclusion.kind in ("Task", "Finding")
    }
    for note, record in (pair for pairs in DETAILS.values() for pair in pairs):
        assert note in concluded
        for language in LANGUAGES:
            cases = (record, f"{record}.{note}")
            keys = (f"settings.{cell}.{case}" for cell in ("value", "why") for case in cases)
            values = {**guidance()[record].values, "value": "X"}
            assert first_existing_phrase(keys, language, **values)


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_report_refers_to_nothing_that_it_does_not_contain(language):
    assert dangling("See Appendix C and list 2.") == ["2", "C"]
    advices = [
        *(example(path.stem) for path in sorted((ROOT / "examples").glob("*.yaml"))),
        *(dated_advice(scenario.design) for scenario in (scenarios()[::40] if FULL else ())),
    ]
    assert [found for advice in advices if (found := dangling(report(advice, language)))] == []
    assert dangling(in_one(advices[0], language)) == []
