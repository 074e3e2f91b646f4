"""A cause that another one hides gets its fix, and a row tells the cause that its fix is for."""

import re

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.briefing.choice_effects import OrderChange
from knowledge.estate.assessment.ordering.item import Item, Kind
from knowledge.text.plan.choice_effects import cost_text
from tests.support.jobs.choosing import listed, taken
from tests.support.jobs.plans import edited
from tests.support.outputs.rationale import chapter, findings

pytestmark = pytest.mark.slow

NO_CONTROLLER_AT_BRANCH = """
schema: 1
as_of: 2027-01-06
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
   host_installed_memory: 256, volume_gb: 9000, shared_storage: {fc-san: yes}}
- {name: Branch, role: dr, standing: yes, host_release: RELEASE, host_count: 1, host_cores: 16,
   host_installed_memory: 256, volume_gb: SPACE}
links: [{between: [Main, Branch], replica_mbps: 500}]
workloads:
- {name: Domain, site: Main, product: ad-domain-controller, deployment: standalone, instances: 1,
   processors: 2, memory: 4, disk_gb: 900, survive: {site: no}, tolerated: {outage: 1 h}}
- {name: Orders, site: Main, product: PRODUCT, processors: 4, memory: 32, disk_gb: 1500,
   survive: {site: yes}, disaster: {loss: 30 min, outage: 4 h}, tolerated: {outage: 1 h},
   second_copy: {site: Branch}, wishes: {second_copy: hyper-v-replica}}
"""
HOSTS_ARE_CONTROLLERS = """
schema: 1
as_of: 2027-01-06
sites:
- {name: Main, host_release: 2025, host_count: 2, host_roles: domain-controller,
   shared_storage: {s2d: yes}, wishes: {WISH}}
workloads:
- {name: Apps, site: Main, product: other, processors: 2, memory: 8, disk_gb: 100,
   tolerated: {outage: 15 min}}
"""


def estate(product="other", release="2022", space="9000"):
    text = NO_CONTROLLER_AT_BRANCH.replace("PRODUCT", product).replace("RELEASE", release)
    return parse(text.replace("SPACE", space)).design


def changes(design):
    return assess(design).to_dict()["plan"]["changes"]


def with_change(design, change):
    return choose(design, change["decision"], change["choice"])


@pytest.mark.parametrize("product", ["other", "file-server", "sql-server, sql_edition: standard"])
def test_older_recovery_hosts_do_not_keep_a_missing_controller_from_being_fixed(product):
    design = estate(product, release="2019")
    (change,) = changes(design)
    row = findings(report(assess(design)))[0]
    assert "Recovery depends on Domain" in row["Issue"]
    assert "from Windows Server 2019 to 2022" in row["Our recommendation"]
    assert "a replica may not start on an older release" in row["Our recommendation"]
    after = assess(with_change(design, change))
    assert after.status == "met"
    assert after.assessment.blueprint.workloads["Orders"].copy.kind == "hyper-v-replica"


def test_an_agreed_replica_is_not_among_those_that_run_today():
    design = estate()
    (change,) = changes(design)
    for version in (design, with_change(design, change)):
        summary = chapter(report(assess(version)), "Summary")
        assert re.search(r"replicates (one|1) of them", summary)
        assert "our assumption" not in summary


def test_encrypting_an_agreed_replica_leaves_its_finding_and_can_outlast_it():
    design = estate()
    (change,) = changes(design)
    encrypted = taken(with_change(design, change), "replication-in-the-clear", "encrypt")
    before, after = (findings(report(assess(each)))[0]["Issue"] for each in (design, encrypted))
    assert after == before
    blueprint = assess(encrypted).assessment.blueprint
    assert blueprint.choice("replica_authentication", "Domain").option == "certificate"
    withdrawn = taken(encrypted, "missed", "accept")
    assert not listed(withdrawn, "refused")


@pytest.mark.parametrize("memory_gb", [64, 80, 256])
def test_a_missing_witness_is_fixed_by_a_witness_whether_or_not_memory_is_short(memory_gb):
    """While the cluster stops, the replicas take over. With a witness, the hosts need the room."""
    main = "host_installed_memory: 256, volume_gb: 9000, shared_storage: {fc-san: yes}"
    lacking = main.replace("256", str(memory_gb)) + ", wishes: {witness: nothing}"
    text = NO_CONTROLLER_AT_BRANCH.replace(main, lacking).replace("PRODUCT", "other")
    text = text.replace("processors: 4, memory: 32", "instances: 4, processors: 2, memory: 16")
    text = text.replace("disk_gb: 1500", "disk_gb: 100")
    text = text.replace("survive: {site: no}", "survive: {site: yes}, second_copy: {site: Branch}")
    design = parse(text.replace("RELEASE", "2022").replace("SPACE", "9000")).design
    rows = findings(report(assess(design)))
    assert rows[0]["Our recommendation"] == "Configure a disk witness."
    assert sum("witness" in row["Issue"] for row in rows) == 1
    assert assess(design).to_dict()["plan"]["status"] == "met"


def test_a_fix_that_also_enlarges_an_agreed_part_keeps_its_own_issue():
    design = estate(space="1000")
    more_space, _ = changes(design)
    grown = edited(with_change(design, more_space), "disk_gb: 900", "disk_gb: 2500")
    agreed = with_change(grown, changes(grown)[0])
    first, row, *_ = findings(report(assess(agreed)))
    assert "from 1,000 GB" in first["Our recommendation"]
    assert "Superseded by No. 2" in first["Decision"]
    assert "Protect Domain with Hyper-V Replica" in row["Our recommendation"]
    assert "Increase the disk space" in row["Our recommendation"]
    assert row["Issue"].index("Recovery depends on Domain") < row["Issue"].index("of disk space")
    assert "Branch has 4 TB of disk space" in row["Issue"]


@pytest.mark.parametrize(
    "wish", ["pool_resiliency: two-way-mirror", "csv_file_system: refs", "witness: cloud"]
)
def test_a_setting_of_a_cluster_does_not_hide_why_there_is_no_cluster(wish):
    text = report(assess(parse(HOSTS_ARE_CONTROLLERS.replace("WISH", wish)).design))
    issue = findings(text)[0]["Issue"]
    assert issue.startswith("The hosts at Main cannot form a cluster.")
    assert "a domain controller cannot be a node" in issue
    assert "which this design does not use" not in text


def test_drives_that_replace_others_are_not_shown_as_the_purchase_of_a_row():
    small, large = (Item("Main", Kind.DRIVE, 8, size_gb=size) for size in (1920, 3840))
    swap = OrderChange(is_changed=True, added=(small,), saved=(large,), percent=None, exchanged=())
    assert cost_text(swap, "en") == "drives of another capacity"
    assert cost_text(OrderChange(True, (small,), (), None, ()), "en") == "+8 drives of 1,920 GB"
