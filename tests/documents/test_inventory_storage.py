"""What an RVTools export says of disks, volumes and releases, and what the summary makes of it."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from facts.design_file import parse
from facts.inventory.reading import read
from facts.inventory.workloads import propose
from facts.sections.used_space import data_outside_disks, gb_used_on_disks
from hyperv_ha_advisor import assess, report
from knowledge.estate.planning.measurements import measurements_of
from tests.support.outputs.rationale import findings

WINDOWS = "Microsoft Windows Server 2012 (64-bit)"
HEADINGS = {
    "vInfo": "VM,Powerstate,CPUs,Memory,Total disk capacity MiB,Provisioned MiB,In Use MiB,"
    "OS according to the VMware Tools,Guest Detailed Data",
    "vDisk": "VM,Disk,Disk Path,Capacity MiB,Shared Bus,Path",
    "vPartition": "VM,Disk,Capacity MiB,Consumed MiB",
}


def export(**tabs):
    """Read the tabs of an export; whole numbers are GB."""
    files = []
    for tab, rows in tabs.items():
        lines = [",".join(f'"{x * 1024 if isinstance(x, int) else x}"' for x in r) for r in rows]
        files.append((f"RVTools_tab{tab}.csv", "\n".join([HEADINGS[tab], *lines]).encode()))
    return read(files)


def stored_export(name):
    folder = Path(__file__).parent / "exports" / name
    return read([(path.name, path.read_bytes()) for path in sorted(folder.iterdir())])


def vm(name, disk, *, power="On", provisioned=0, used=10, details=""):
    return name, f"powered{power}", "4", 8, disk, provisioned or disk + 8, used, WINDOWS, details


def cluster_disks(nodes, mount):
    for node in nodes:
        yield node, "Hard disk 1", "", 50, "noSharing", f"[ds] {node}.vmdk"
        yield node, "Hard disk 2", mount, 400, "physicalSharing", f"[ds] {node[:-1]}.vmdk"


@pytest.mark.parametrize("mount", ["", "F:\\", "/data"])
@pytest.mark.parametrize("powers", [("On", "On"), ("Off", "Off"), ("Off", "On")])
def test_a_shared_disk_is_known_by_its_file_and_counts_once(mount, powers):
    nodes = dict(zip(("PAYSQL1", "PAYSQL2", "CRMSQL1", "CRMSQL2"), powers * 2, strict=True))
    info = [vm(name, 450, power=power) for name, power in nodes.items()]
    inventory = export(vInfo=info, vDisk=cluster_disks(nodes, mount))
    sizes = [50, 450] if powers == ("Off", "On") else [450, 50]
    assert [node.disk_gb for node in inventory.machines] == sizes * 2
    assert [len(workload.machines) for workload in propose(inventory)] == [2, 2]


@pytest.mark.parametrize("has_files", [True, False])
def test_disks_with_one_drive_letter_are_not_one_disk(has_files):
    disks = [(*d[:-1], d[-1] if has_files else "") for d in cluster_disks(["A1", "B1"], "F:\\")]
    machines = export(vInfo=[vm("A1", 450), vm("B1", 450)], vDisk=disks).machines
    assert [(node.disk_gb, node.guest_cluster) for node in machines] == [(450, "")] * 2


def test_the_data_of_a_shared_disk_is_not_outside_the_active_node():
    nodes = ["SQL1", "SQL2"]
    inventory = export(
        vInfo=[vm(name, 450) for name in nodes],
        vDisk=cluster_disks(nodes, ""),
        vPartition=[("SQL1", "C:", 50, 20), ("SQL2", "C:", 50, 20), ("SQL2", "F:", 400, 300)],
    )
    machines = [node.as_design_machine for node in inventory.machines]
    assert (list(data_outside_disks(machines)), gb_used_on_disks(machines)) == ([], 340)


@pytest.mark.parametrize(("disk", "used"), [(100, 30), (300, 90)])
def test_equal_mounts_are_one_volume_unless_the_disks_hold_them_all(disk, used):
    mounts = [("WEB", path, 100, 30) for path in ("/", "/a", "/b")]
    (machine,) = export(vInfo=[vm("WEB", disk)], vPartition=mounts).machines
    assert (machine.used_gb, machine.guest_sees_more) == (used, False)


def test_a_volume_outside_the_disks_is_kept_and_pointed_out():
    mounts = [("NAS", "C:", 100, 40), ("NAS", "F:", 9000, 5060)]
    (machine,) = export(vInfo=[vm("NAS", 100)], vPartition=mounts).machines
    assert (machine.disk_gb, machine.used_gb, machine.guest_sees_more) == (100, 5100, True)


@pytest.mark.parametrize("total", [100, ""])
def test_snapshots_on_the_datastore_are_no_data_outside_the_disks(total):
    disk = ("APP", "Hard disk 1", "", 100, "noSharing", "[ds] a.vmdk")
    (machine,) = export(vInfo=[vm("APP", total, provisioned=308, used=250)], vDisk=[disk]).machines
    assert (machine.disk_gb, machine.used_gb) == (100, 100)


@pytest.mark.parametrize(
    ("details", "release"),
    [
        ("bitness='64' prettyName='Windows Server 2012 R2, 64-bit (Build 9600)'", "2012R2"),
        ("prettyName='Windows Server 2019, 64-bit (Build 17763.1)' bitness='64'", "2019"),
        ("prettyName='Windows Server 2012, 64-bit (Build 9200)'", "2012"),
        ("prettyName='Windows'", "2012"),
        ("", "2012"),
    ],
)
def test_the_release_that_the_guest_reports_wins(details, release):
    assert export(vInfo=[vm("APP", 100, details=details)]).machines[0].guest_system == release


@pytest.mark.parametrize(
    ("name", "disks", "used", "clusters", "outside"),
    [
        ("volume-outside-the-disks", 350, 150 + 80, 0, ["STORE01"]),
        ("one-volume-mounted-often", 400, 120 + 80, 0, []),
        ("empty-disk-path", 1200, None, 1, []),
        ("drive-letter-in-disk-path", 2400, None, 2, []),
    ],
)
def test_the_storage_of_a_whole_export(name, disks, used, clusters, outside):
    found = stored_export(name).machines
    machines = [node.as_design_machine for node in found]
    assert sum(node.disk_gb for node in machines) == disks
    assert used is None or gb_used_on_disks(machines) == used
    assert len({node.guest_cluster for node in found} - {""}) == clusters
    assert list(dict(data_outside_disks(machines))) == outside


def test_the_details_win_over_both_columns_on_the_os():
    assert stored_export("release-in-guest-details").machines[0].guest_system == "2012R2"


def design(*last_rows):
    """A workload for each row, in which five complete VMs come before it."""
    text = "schema: 1\nas_of: 2026-12-25\nsites: [{name: Main, host_release: 2025}]\nworkloads:\n"
    for group, last in enumerate(last_rows):
        rows = [f"APP{group}{number},2,8,100,40" for number in range(5)]
        table = "\\n".join(["name,processors,memory_gb,disk_gb,used_gb", *rows, last])
        text += f'- {{name: Group {group}, site: Main, product: other, machines: "{table}"}}\n'
    return parse(text.encode()).design


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_data_outside_the_disks_is_a_condition_on_its_vm(language):
    result = assess(design("NAS,2,8,100,5100"))
    (condition,) = result.to_dict(language)["conditions"]
    assert (result.status, condition["kind"]) == ("met", "outside-data")
    text = report(result, language)
    verdict = next(line for line in text.splitlines() if line.startswith("**"))
    assert "NAS" in verdict
    assert "5,000 GB" in verdict
    assert measurements_of(result.advice.design).used_gb == 5 * 40 + 100


@pytest.mark.slow
@pytest.mark.parametrize("row", ["NAS,2,8,6000,5100", "NAS,2,64,100,165", "NAS,2,8,100,"])
def test_use_that_the_disks_and_a_swap_file_explain_is_plainly_met(row):
    result = assess(design(row))
    assert (result.status, result.to_dict()["conditions"]) == ("met", [])


@pytest.mark.slow
def test_stated_guest_storage_is_judged_instead():
    plain = design("NAS,2,8,100,5100")
    (workload,) = plain.workloads
    stated = replace(workload, answers={**workload.answers, "second_copy.data": "iscsi"})
    assert assess(replace(plain, workloads=(stated,))).to_dict()["conditions"] == []


@pytest.mark.slow
@pytest.mark.parametrize("sizes", [",8,100,", "2,,100,", "2,8,,"])
@pytest.mark.parametrize("names", [["OLD1"], ["OLD1", "OLD2"]])
def test_a_missing_figure_is_asked_of_the_vms_that_lack_it(sizes, names):
    text = report(assess(design(*(f"{name},{sizes}" for name in names))))
    (asked,) = (row["Issue"] for row in findings(text) if "Find" in row["Our recommendation"])
    assert re.findall(r"OLD\d", asked) == names
    reasons = re.findall(r"(?:We still need this information|Not specified): ([^.|]*)", text)
    assert reasons
    assert all(f"for {' and '.join(names)}" in reason for reason in reasons), reasons
