"""Hosts that replace running ones are ordered and built as new hosts, and then get the VMs."""

import re
from functools import cache
from pathlib import Path

import pytest

from documents.handover.build.parameters import NOTHING
from documents.handover.build.plan import _Plan
from documents.report import report
from documents.writing.context import Context
from facts.design_file import load, parse
from knowledge.briefing.failures.operations import Window, window_for_stopping
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.search.proposals.variants import recommended

pytestmark = pytest.mark.slow

DESIGN = """
schema: 1
sites:
- {name: Main, %(site)s}
%(others)s
workloads:
- {name: AD, site: Main, product: ad-domain-controller, instances: 2, memory: 4, processors: 2,
   disk_gb: 80}
- {name: Apps, site: Main, product: other, instances: %(vms)s, memory: 32, processors: 4,
   disk_gb: 100, %(apps)s}
"""
REFRESH = "standing: yes, existing: {servers: no}, "
ARRAY = "host_release: 2025, shared_storage: {iscsi: yes}, volume_gb: 20000"
POOL = "host_release: 2025, shared_storage: {s2d: yes}"
RUNNING = f"standing: yes, host_count: 2, host_cores: 32, host_installed_memory: 512, {ARRAY}"
REPLICATED = "second_copy: {site: DR}, wishes: {second_copy: hyper-v-replica}"
MOVE, RETIRE = "Move the VMs off the old hosts", "Retire the old hosts"


@cache
def advised(site, *, recovery="", vms=6):
    others = recovery and f"- {{name: DR, role: dr, {recovery}}}"
    apps = REPLICATED if recovery else ""
    loaded = parse(DESIGN % {"site": site, "others": others, "vms": vms, "apps": apps})
    assert loaded.design, loaded.problems
    return recommended(loaded.design, "2027-01-04")


def hosts_ordered(advice):
    items = assessment_of(advice).order_items
    kinds = ("server", "host-port", "drive")
    return {
        item.price_code: item.count for item in items if item.price_code.partition("/")[0] in kinds
    }


def steps_of(advice, language="en"):
    """Return the text of each step of the build plan by its heading, in order."""
    text = _Plan(Context(advice, language), NOTHING).to_markdown()
    return dict(re.findall(r"^### \d+\. (.*)\n((?:(?!##).*\n)*)", text, re.MULTILINE))


@pytest.mark.parametrize(
    ("site", "vms"), [(ARRAY, 6), (POOL, 48), (ARRAY + ", witness: {two_places: yes}", 6)]
)
def test_replacement_hosts_are_ordered_as_at_a_new_site(site, vms):
    ordered = hosts_ordered(advised(REFRESH + site, vms=vms))
    assert ordered == hosts_ordered(advised(site, vms=vms))
    assert all("/" in code for code in ordered), "every item has a size or a speed"


def test_described_networks_keep_their_own_ports():
    own = "networks: {live-migration: {plan: own-network, redundancy: separate-segments}}"
    [cluster] = blueprint_of(advised(f"{REFRESH}{ARRAY}, {own}")).clusters.values()
    assert [tuple(port.networks) for port in cluster.host.ports].count(("live-migration",)) == 2


def test_the_summary_tells_replaced_hosts_from_those_that_stay():
    advice = advised(REFRESH + ARRAY, recovery=RUNNING)
    english = report(advice, "en")
    assert "at Main as a replacement for the old hosts." in english
    assert re.search(r"The existing platform stays: [^.]* DR\.", english)
    assert "We add" not in english
    assert "現行のホストを置き換える" in report(advice, "ja")


def test_the_plan_installs_the_hosts_then_moves_the_vms_and_retires_the_old_hosts():
    steps = steps_of(advised(REFRESH + ARRAY))
    expected = ("Install Windows Server", "Shared volumes", MOVE, "VMs", RETIRE)
    places = [[*steps].index(f"Main: {title}") for title in expected]
    assert places == sorted(places)
    assert "Main: Add the missing VMs" not in steps
    assert "Main: 旧ホストからの仮想マシンの移行" in steps_of(advised(REFRESH + ARRAY), "ja")


@pytest.mark.parametrize(
    ("site", "present", "absent"),
    [
        (
            ARRAY,
            ("-IncludeStorage", "one LUN at a time", "ClusterVirtualMachineRole"),
            ("Replica",),
        ),
        (POOL, ("-IncludeStorage", "compatibility mode"), ("LUN",)),
        ("host_release: 2025, host_count: 1", ("Export-VM",), ("LUN", "ClusterVirtualMachineRole")),
        (ARRAY.replace("iscsi", "smb3"), ("existing shares",), ("-IncludeStorage", "LUN")),
    ],
)
def test_the_move_suits_the_storage_and_the_platform(site, present, absent):
    text = steps_of(advised(REFRESH + site))[f"Main: {MOVE}"]
    assert [words for words in present if words not in text] == []
    assert [words for words in absent if words in text] == []


def test_replication_is_set_up_again_whichever_end_is_replaced():
    sending = steps_of(advised(REFRESH + ARRAY, recovery=RUNNING))
    assert re.search("Replica already protects [^.]*Apps", sending[f"Main: {MOVE}"])
    assert "Main: Replication" in sending
    receiving = [*steps_of(advised(RUNNING, recovery=REFRESH + ARRAY))]
    ended = receiving.index("DR: End the replication to the old hosts")
    assert ended < receiving.index("Main: Replication") < receiving.index(f"DR: {RETIRE}")
    assert f"Main: {MOVE}" not in receiving


def test_every_cluster_gets_its_vms_before_the_old_hosts_are_retired():
    advice = advised(f"{REFRESH}{ARRAY}, host_memory: 256, clusters: {{max_hosts: 4}}", vms=36)
    plan = _Plan(Context(advice, "en"), NOTHING)
    keys = [entry.key for entry in plan.entries if entry.key in ("replace-move", "replace-retire")]
    assert len(plan.clusters) > 1
    assert keys == ["replace-move"] * len(plan.clusters) + ["replace-retire"]


@pytest.mark.parametrize(
    "release",
    ["host_release: 2016, upgrade_to: 2025", "host_release: 2016, planned: {host_release: 2025}"],
)
def test_replacement_hosts_are_installed_with_the_target_release(release):
    advice = advised(REFRESH + ARRAY.replace("host_release: 2025", release))
    assert [one.host.release for one in blueprint_of(advice).clusters.values()] == ["2025"]
    assert not [title for title in steps_of(advice) if "upgrade" in title.lower()]
    assert not [item for item in assessment_of(advice).order_items if "upgrade" in item.price_code]
    assert "rolling upgrade" not in report(advice, "en")
    assert resolved_answers_of(advice).workloads["Apps"]["guest_system"].value == "2016"


def test_the_target_release_holds_if_that_of_the_old_hosts_is_unknown():
    advice = advised(REFRESH + "host_release: unknown, upgrade_to: 2022")
    assert [one.host.release for one in blueprint_of(advice).clusters.values()] == ["2022"]


def test_failure_tests_need_an_outage_only_if_the_old_hosts_share_equipment():
    all_new = "standing: yes, existing: {servers: no, switches: no}, "
    windows = [
        window_for_stopping(blueprint_of(advised(all_new + site)), "Main") for site in (POOL, ARRAY)
    ]
    assert windows == [Window.BEFORE_MIGRATION, Window.FULL_OUTAGE]


def test_hosts_signed_without_a_model_keep_their_order_and_are_installed():
    path = Path(__file__).parents[1] / "released/1.11/replacement-hosts.signed.yaml"
    advice = recommended(load(path).design, "2027-01-04")
    assert {*hosts_ordered(advice)} == {"server", "host-port"}
    assert any(title.endswith(MOVE) for title in steps_of(advice))
