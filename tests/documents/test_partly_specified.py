"""Where only a part of a fact is specified, the rationale does not present it as the whole."""

from dataclasses import replace

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.customer_decisions.approval.approving import approved
from tests.support.outputs.rationale import findings

pytestmark = pytest.mark.slow
HOSTS = "standing: yes, host_release: 2022, host_cores: 16, host_installed_memory: 256"
SIZE = "processors: 2, memory: 8, disk_gb: 100"


def design_of(sites, workloads):
    return parse(f"schema: 1\nas_of: 2027-01-05\nsites: [{sites}]\nworkloads: [{workloads}]").design


def text_of(sites, workloads):
    return report(assess(design_of(sites, workloads)))


@pytest.mark.parametrize(
    ("backup", "said"),
    [("", "at most 24 hours old, we assume"), (", backup: {hours: 12}", "runs every 12 hours")],
)
def test_a_backup_interval_is_a_fact_only_if_it_is_specified(backup, said):
    copy = "offsite: {backup: yes, backup_hours: 24, restore_mb_s: 100}"
    site = f"{{name: Mill, {HOSTS}, host_count: 1, {copy}{backup}}}"
    assert said in text_of(site, f"{{name: App, site: Mill, product: other, {SIZE}}}")


def test_only_the_replica_that_nobody_has_described_is_called_an_assumption():
    sites = f"""{{name: Mill, {HOSTS}, host_count: 2, shared_storage: {{fc-san: yes}}}},
      {{name: Colo, role: dr, {HOSTS}, host_count: 1, local_controller: outside}}"""
    system = f"site: Mill, product: other, {SIZE}, disaster: {{outage: 4 h, loss: 1 h}}"
    described = "second_copy: {site: Colo}, wishes: {second_copy: hyper-v-replica}"
    text = text_of(sites, f"{{name: ERP, {system}, {described}}}, {{name: CAD, {system}}}")
    assert "The replication of CAD is our assumption." in text
    assert "We assume that it replicates" not in text


def test_the_question_on_redundant_adapters_leaves_out_a_network_that_has_only_one():
    single = "shared_storage: {iscsi: yes}, networks: {iscsi-host: {redundancy: single-nic}}"
    text = text_of(
        f"{{name: Mill, {HOSTS}, host_count: 3, {single}}}",
        f"{{name: App, site: Mill, product: other, {SIZE}}}",
    )
    (asked,) = (row["Issue"] for row in findings(text) if "are redundant" in row["Issue"])
    assert "other than those for iSCSI" in asked


LEAVING = "{name: Mill, host_release: 2025, vsphere: {leaving: yes}, offsite: {backup: yes}}"
LISTED = """{name: DB, site: Mill, product: other, disaster: {outage: 3 d, loss: 1 d},
  machines: "name,processors,memory_gb,disk_gb,used_gb,obstacles\\nDB1,2,8,500,300,%s"}"""


@pytest.mark.release
def test_the_space_in_use_of_some_vms_is_not_given_as_the_total():
    unlisted = f"{{name: App, site: Mill, product: other, {SIZE}}}"
    assert "shows 300 GB of data in use" in text_of(LEAVING, LISTED % "")
    assert "only some of the VMs. Those hold 300 GB" in text_of(
        LEAVING, f"{LISTED % ''}, {unlisted}"
    )


@pytest.mark.release
def test_a_vm_with_a_raw_disk_is_not_assumed_to_have_only_virtual_disks():
    assumed = "all their data on virtual hard disks"
    assert assumed in text_of(LEAVING, LISTED % "")
    assert assumed not in text_of(LEAVING, LISTED % "raw-disk")


@pytest.mark.parametrize(
    ("is_leaving", "cells", "stays"),
    [
        (True, "raw-disk,", False),
        (False, "raw-disk,", True),
        (True, "raw-disk,other", True),
        (True, "raw-disk shared-disk,", True),
    ],
)
def test_a_raw_disk_is_a_backup_risk_unless_the_move_copies_it(is_leaving, cells, stays):
    listed = LISTED.replace("obstacles", "obstacles,hypervisor") % cells
    text = text_of(LEAVING if is_leaving else "{name: Mill, host_release: 2025}", listed)
    assert ("Raw disks outside the backup" in text) == stays
    assert stays or "Copy the data to virtual disks from inside the guest." in text


def test_the_backup_risk_names_only_the_vm_whose_raw_disk_stays():
    listed = LISTED.replace("obstacles", "obstacles,hypervisor")
    text = text_of(LEAVING, listed % "raw-disk,\\nDB2,2,8,500,300,raw-disk,other")
    assert "which a backup from the hosts leaves out. This applies to DB2." in text


@pytest.mark.release
def test_the_revision_history_names_a_changed_target_before_other_edits():
    site = "{name: Mill, host_release: 2025%s}"
    app = f"{{name: App, site: Mill, product: other, {SIZE}, tolerated: {{outage: %s}}}}"
    first = approved(assess(design_of(site % "", app % "4 h")).advice, "1.0", "2027-01-05")
    added = f"{{name: Files, site: Mill, product: file-server, {SIZE}}}"
    edited = design_of(site % ", growth_percent: 20", f"{app % '1 h'}, {added}")
    second = approved(assess(replace(edited, signed=first.signed)).advice, "2.0", "2027-01-05")
    (entry,) = (line for line in report(assess(second)).splitlines() if line.startswith("| 2.0"))
    assert "from 4 h to 1 h" in entry
