"""What is said of added parts agrees with what is built."""

from dataclasses import replace

import pytest

from facts.design import Link
from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.estate.assessment.model import Measure
from knowledge.estate.assessment.utilisation import Usage, Utilisation
from knowledge.estate.blueprint.model import Event
from tests.support.jobs.choosing import about, ordered, taken
from tests.support.outputs.rationale import rows

pytestmark = pytest.mark.slow

SIZE = "processors: 2, memory: 8, disk_gb: 900"
DIRECTORY = f"name: AD, site: Main, product: ad-domain-controller, instances: 2, {SIZE}"
RUNNING = (
    "standing: yes, host_count: 3, host_cores: 16, host_memory: 128, shared_storage: {iscsi: yes}"
)
COPIED = f"{SIZE}, disaster: {{outage: 8 h, loss: 1 h}}"


def designed(sites, *workloads):
    lines = ["schema: 1", "as_of: 2026-12-31", "sites:"]
    lines += (f"- {{host_release: 2025, name: {site}}}" for site in sites)
    return parse("\n".join([*lines, "workloads:", *(f"- {{{own}}}" for own in workloads)])).design


def test_a_small_server_beside_running_hosts_gets_its_licence():
    design = taken(
        designed([f"Main, {RUNNING}"], DIRECTORY), "all-controllers-inside", "small-server"
    )
    assert ordered(design, "windows-licence", "Main") == 16


@pytest.mark.release
def test_a_new_recovery_site_takes_the_controller_of_a_running_cluster():
    app = f"name: App, site: Main, product: other, {COPIED}"
    design = designed([f"Main, {RUNNING}", "Far, role: dr"], DIRECTORY, app)
    choices = about(design, "all-controllers-inside").decision.choices
    assert [choice.id for choice in choices if choice.is_recommended] == ["second-site"]
    assert (
        ordered(taken(design, "all-controllers-inside", "second-site"), "new-machine", "Far") == 1
    )
    chosen = [
        row for row in rows(report(assess(design)), "Method") if "Chosen" in row.get("Result", "")
    ]
    assert ("Host cluster alone", "1 min") not in [
        (row["Method"], row["Downtime / data loss, at most"].partition(" / ")[0]) for row in chosen
    ]


@pytest.mark.release
def test_a_standby_by_log_shipping_is_no_member_and_added_replicas_are_not_backed_up():
    database = f"name: DB, site: Main, product: sql-server, {COPIED}, tolerated: {{outage: 2 min}}"
    design = designed(["Main", "Far, role: dr"], f"{database}, restore: {{loss: 1 d}}")
    assert assess(design).assessment.blueprint.workloads["DB"].copy.kind == "log-shipping"
    assert "without a vote" not in report(assess(design))
    assert ordered(design, "backup-capacity", "Far") == 1  # 900 GB, once


def test_branches_that_copy_to_the_head_office_need_no_line_to_each_other():
    tills = (
        f"name: Till {site}, site: {site}, product: other, {COPIED}, survive: {{isolation: yes}},"
        " second_copy: {site: Main}"
        for site in "AB"
    )
    parts = assess(
        designed(["A", "B", "Main"], DIRECTORY, *tills)
    ).assessment.blueprint.infrastructure
    lines = {frozenset((part.site, part.to.site)) for part in parts if part.to}
    assert lines == {frozenset((site, "Main")) for site in "AB"}


def test_memory_does_not_set_a_size_that_the_processors_need_anyway():
    loads = ((Measure.MEMORY, 74), (Measure.PROCESSORS, 88), (Measure.DISK, 89))
    usages = tuple(Usage(kind, Event.HOST, used, 100, True, hosts_left=5) for kind, used in loads)
    assert not Utilisation(usages, packing_bound=True).is_limited_by_vm_placement


@pytest.mark.release
def test_a_faster_line_is_ordered_only_if_the_customer_takes_it():
    app = f"name: App, site: Main, product: other, {COPIED}"
    design = designed(["Main, daily_change_percent: 20", "Far, role: dr"], DIRECTORY, app)
    design = replace(design, links=(Link(("Main", "Far"), {"replica_mbps": 2}),))
    after = (taken(design, "missed", choice) for choice in ("accept", "cure"))
    assert [ordered(own, "line", "Main") + ordered(own, "line", "Far") > 0 for own in after] == [
        False,
        True,
    ]


def test_networks_that_are_said_not_to_be_redundant_stop_with_a_switch():
    denied = taken(designed([f"Main, {RUNNING}"], DIRECTORY), "unstated-networks", "deny")
    assert "One failed switch can stop AD." in report(assess(denied))
