"""A refused guest cluster has its own row, and is dropped unless something speaks for it."""

from pathlib import Path

import pytest
import yaml

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.fixes.for_problem.guest_clusters import guest_clusters_to_drop
from knowledge.plan.planning import plan_of
from tests.support.jobs.plans import after_plan
from tests.support.outputs.rationale import findings

pytestmark = pytest.mark.slow

EXAMPLE = Path(__file__).parents[3] / "examples" / "guest-cluster-wish-2008r2.yaml"
DROP, ISCSI = {"wishes.guest_layer": "nothing"}, {"guest_storage.iscsi": "yes"}
ONLY_ISCSI = {
    "en": "On Windows Server 2008 R2 a guest cluster can share disks only over iSCSI",
    "ja": "2008 R2 のゲスト クラスターの共有ディスクには iSCSI しか使用できない",
}
VHD_SET = {"guest_system": "2012R2", "guest_storage": {"vhd-set": "yes"}}


def example(site=(), system=()):
    document = yaml.load(EXAMPLE.read_text(encoding="utf-8"), yaml.BaseLoader)
    document["sites"][0].update(site)
    document["workloads"][0].update(system)
    return parse(yaml.safe_dump(document)).design


def options_of(row):
    return [{at.question: value for at, value in fix.changed_answers.items()} for fix in row.fixes]


def problem_and_change_of_first_row(result, language):
    row = next(line for line in report(result, language).splitlines() if line.startswith("| 1 |"))
    return [cell.strip() for cell in row.split("|")[-4:-2]]


@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_refusal_keeps_its_row_and_its_source_once_the_plan_is_applied(language):
    before, after = assess(example()), after_plan(example())
    problem, change = problem_and_change_of_first_row(before, language)
    assert ONLY_ISCSI[language] in problem
    assert "\\[1\\]" in problem
    assert problem_and_change_of_first_row(after, language) == [problem, change]
    assert "\n1. [Using Guest Clustering for High Availability]" in report(after, language)


def test_the_refusal_keeps_its_row_if_the_customer_takes_iscsi():
    refusal = plan_of(assess(example()).advice).decisions[0]
    after = after_plan(choose(example(), refusal.id, "cure-2"))
    row, *_ = findings(report(after, "en"))
    assert ONLY_ISCSI["en"] in row["Issue"]
    assert row["Decision"].startswith("Instead: Connect the guests of ORDERS to an iSCSI target.")
    assert row["Our recommendation"] == "Protect ORDERS with the host cluster alone."
    assert after.status == "met"


def test_a_guest_cluster_that_is_still_to_be_built_is_not_said_to_run_and_needs_its_storage():
    refusal = plan_of(assess(example()).advice).decisions[0]
    summary = report(assess(choose(example(), refusal.id, "cure-2"))).split("\n## 2")[0]
    assert "ORDERS is to run as a guest cluster, as requested; we advise against it" in summary
    assert "To be quoted: shared storage for a guest cluster" in summary


def test_a_guest_cluster_that_runs_today_is_neither_a_request_nor_in_need_of_storage():
    system = {"guest_system": "2025", "instances": "2", "guest_storage": {"iscsi": "yes"}}
    design = example({"host_release": "2025", "host_edition": "datacenter"}, system)
    summary = report(assess(design)).split("\n## 2")[0]
    assert "as requested" not in summary
    assert "shared storage for a guest cluster" not in summary


@pytest.mark.parametrize(
    ("site", "system", "options"),
    [
        ({}, {}, [DROP, ISCSI]),
        ({"standing": "no"}, {}, [DROP, ISCSI]),
        ({"host_release": "2012R2", "host_edition": "datacenter"}, VHD_SET, [DROP, ISCSI]),
        ({}, {"tolerated": {"outage": "2 min"}}, [ISCSI, DROP]),
    ],
    ids=["the example", "a new site", "a VHD Set on 2012 R2", "a restart takes too long"],
)
def test_a_refused_guest_cluster_is_dropped_unless_a_target_needs_it(site, system, options):
    design = example(site, system)
    assert options_of(plan_of(assess(design).advice).decisions[0]) == options
    after = after_plan(design)
    blueprint = after.assessment.blueprint
    orders = blueprint.workloads["ORDERS"]
    assert after.status == "met"
    assert (orders.guest_layer == "nothing") == (options[0] == DROP)
    assert blueprint.clusters[orders.cluster].clustered or options[0] == ISCSI


@pytest.mark.parametrize(("vms", "dropped"), [("1", {"ORDERS"}), ("2", set())])
def test_a_guest_cluster_runs_only_if_its_nodes_exist(vms, dropped):
    system = VHD_SET | {"guest_system": "2025", "instances": vms}
    design = example({"host_release": "2025", "host_edition": "datacenter"}, system)
    assert guest_clusters_to_drop(assess(design).advice) == dropped
