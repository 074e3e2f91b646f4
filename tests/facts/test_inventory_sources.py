"""Each source of inventories with the machines that it lists."""

import io
import tracemalloc
import zipfile

import pytest

from facts.inventory.model import Inventory
from facts.inventory.reading import read, read_text
from tests.support.inputs.workbooks import wide_inventory, workbook

VINFO = """\
VM,Powerstate,Template,SRM Placeholder,CPUs,Memory,NICs,Disks,Total disk capacity MiB,\
Provisioned MiB,In Use MiB,Anti-affinity rules,Annotation,Owner,Datacenter,Cluster,Host,\
OS according to the configuration file,OS according to the VMware Tools,VM UUID
OSA-SQL01,poweredOn,False,False,8,65536,2,3,563200,628736,401408,keep-apart,"Sales
two lines, ""quoted"" here",x,Osaka,P1,esx01,Microsoft Windows Server 2016 or later (64-bit),\
Microsoft Windows Server 2019 (64-bit),u1
OSA-SQL02,poweredOn,False,False,8,65536,2,3,563200,628736,401408,keep-apart,,x,Osaka,P1,esx02,\
Microsoft Windows Server 2016 or later (64-bit),Microsoft Windows Server 2019 (64-bit),u2
OLD-FILE,poweredOff,False,False,2,4096,1,2,1075200,1079296,512000,,,,Osaka,P1,esx01,\
Microsoft Windows Server 2008 R2 (64-bit),,u3
tpl-w2022,poweredOff,True,False,2,8192,1,1,61440,69632,18200,,,,Osaka,P1,esx01,,,u4
copy01,poweredOff,False,True,2,8192,1,1,61440,69632,18200,,,,Osaka,P1,esx01,,,u5
vCLS-4213a1b0-0000,poweredOn,False,False,1,128,0,1,2048,2176,410,,,,Osaka,P1,esx02,\
Other 3.x or later Linux (64-bit),,u6
OSA-SQL02,poweredOn,False,False,8,65536,2,3,563200,628736,401408,keep-apart,,x,Osaka,P1,esx02,,,u2
"""


def figures(found: Inventory) -> list[tuple[object, ...]]:
    assert found.problems == ()
    return [
        (one.name, one.processors, one.memory_gb, one.disk_gb, one.guest_system)
        for one in found.machines
    ]


def test_rvtools() -> None:
    found = read([("RVTools_tabvInfo.csv", VINFO.encode())])
    assert figures(found) == [
        ("OSA-SQL01", 8, 64, 550, "2019"),
        ("OSA-SQL02", 8, 64, 550, "2019"),
        ("OLD-FILE", 2, 4, 1050, "2008R2"),
    ]
    assert [(one.on, one.used_gb) for one in found.machines] == [
        (True, 392),
        (True, 392),
        (False, 500),
    ]
    assert {one.site for one in found.machines} == {"Osaka"}
    assert found.machines[0].apart == ("keep-apart",)
    assert found.excluded_names_by_reason == {
        "template": ("tpl-w2022",),
        "placeholder": ("copy01",),
        "platform": ("vCLS-4213a1b0-0000",),
        "duplicate": ("OSA-SQL02",),
    }


ONE_MACHINE = {
    "RVTools 3": """\
"VM","Powerstate","Template","CPUs","Memory","Provisioned MB",\
"OS according to the configuration file","OS according to the VMware Tools"
"SQL01","poweredOn","False","8","65,536","628,736",\
"Microsoft Windows Server 2012 (64-bit)","Microsoft Windows Server 2019 (64-bit)"
""",
    "RVTools with names of its database": """\
vInfoVMName;vInfoPowerstate;vInfoTemplate;vInfoCPUs;vInfoMemory;vInfoProvisioned;vInfoOS;vInfoOSTools
SQL01;poweredOn;False;8;65536;628736;;Microsoft Windows Server 2019 (64-bit)
""",
    "HVTools": """\
VM Name,VM Id,State,CPU Count,Memory Assigned (MB),Memory Startup (MB),Total Disk (GB),Guest OS Type
SQL01,7b1c,Running,8,0,65536,614,Windows Server 2019 Standard
""",
    "Live Optics": """\
VM Name,VM OS,Power State,Template,Virtual CPU,Provisioned Memory (MiB),Virtual Disk Size (MiB)
SQL01,Microsoft Windows Server 2019 (64-bit),poweredOn,False,8,65536,628736
""",
    "template of Azure Migrate": """\
*Server Name,IP addresses,*Cores,*Memory (In MB),*OS name,OS version,Number of disks,\
Disk 1 size (In GB),Disk 1 read ops (operations per second),Disk 2 size (In GB)
SQL01,10.0.0.1,8,65536,Windows Server,2019 Datacenter,2,100,5,514
""",
    "assessment of Azure Migrate": """\
Machine,VM host,Operating system,Boot type,Cores,Memory(MB),CPU usage(%),Storage(GB)
SQL01,esx01,Windows Server 2019,BIOS,8,65536,12,614
""",
    "Japanese list with a title": """\
本番環境 サーバー一覧,,,,

サーバー名,CPU数,メモリ（ＧＢ）,ディスク,ＯＳ
SQL01,８,64,614 GB,Windows Server 2019
""",
    "pasted": "VM\tvCPU\tRAM\tDisk\tOS\nSQL01\t8\t64 GB\t614 GB\tWindows Server 2019\n",
}


@pytest.mark.parametrize("source", ONE_MACHINE)
def test_every_source_lists_the_same_machine(source: str) -> None:
    expected = [("SQL01", 8, 64, 614, "2019")]
    assert figures(read([("list.csv", ONE_MACHINE[source].encode())])) == expected
    assert figures(read_text(ONE_MACHINE[source])) == expected


def test_get_vm_counts_bytes_and_the_maximum_of_dynamic_memory() -> None:
    text = """\
#TYPE Microsoft.HyperV.PowerShell.VirtualMachine
"VMName","VMId","Name","State","ProcessorCount","MemoryAssigned","MemoryStartup","MemoryMaximum",\
"ComputerName","ReplicationMode","Path"
"PRINT","a","PRINT","Running","2","3221225472","2147483648","8589934592","HV01","None","C:\\\\VM"
"SQL01","b","SQL01","Off","8","0","68719476736","1099511627776","HV02","Primary","C:\\\\VM"
"SQL02","c","SQL02","Off","8","0","68719476736","1099511627776","HV02","Replica","C:\\\\VM"
"""
    for content in (text.encode(), text.encode("utf-16"), text.replace(",", ";").encode()):
        found = read([("vms.csv", content)])
        assert figures(found) == [("PRINT", 2, 8, None, ""), ("SQL01", 8, 64, None, "")]
        assert [(one.on, one.host) for one in found.machines] == [(True, "HV01"), (False, "HV02")]
        assert found.excluded_names_by_reason == {"replica": ("SQL02",)}


def test_8192_without_a_unit_is_8_gb() -> None:
    found = read_text("VM\tOS\tMemory\nDC01\tWindows Server 2019\t8192\nDC02\t\t4,096\n")
    assert [one.memory_gb for one in found.machines] == [8, 4]
    assert [one.code for one in found.problems] == ["inventory-no-processors"]
    unclear = read_text("VM\tCPU\tMemory\nA\t2\t512\nB\t2\t1024\n")
    assert [one.memory_gb for one in unclear.machines] == [None, None]
    assert [(one.code, one.expected) for one in unclear.problems] == [("inventory-unit", "Memory")]


def test_the_sign_between_thousands_is_that_of_the_column() -> None:
    columns = {
        ("1,024", "200"): [1024, 200],
        ("1,024", "8,5"): [1.024, 8.5],
        ("1,024", "8.5"): [1024, 8.5],
        ("1.024,5", "2.048"): [1024.5, 2048],
        ("0,125", "1,024"): [0.125, 1.024],
        ("1,024 GB", "2 TB"): [1024, 2048],
        ("1,024", "2,048"): [None, None],
    }
    for cells, meant in columns.items():
        found = read_text("VM\tCPU\tDisk (GB)\n" + "".join(f"M{one}\t2\t{one}\n" for one in cells))
        assert [one.disk_gb for one in found.machines] == meant, cells
        unclear = [one.code for one in found.problems if one.code == "inventory-sign"]
        assert len(unclear) == meant.count(None)


TABS = {
    "vInfo": [
        ["VM", "Powerstate", "Template", "CPUs", "Memory", "Provisioned MiB", "VM UUID"],
        ["FCI1", "poweredOn", "False", 4, 16384, 102400, "u1"],
        ["FCI2", "poweredOn", "False", 4, 16384, 102400, "u2"],
    ],
    "vDisk": [
        ["VM", "Powerstate", "Disk", "Disk Path", "Capacity MiB", "Sharing mode", "VM UUID"],
        ["FCI1", "poweredOn", "Hard disk 1", "[ds] FCI1/a.vmdk", 51200, "sharingNone", "u1"],
        ["FCI1", "poweredOn", "Hard disk 2", "[ds] q.vmdk", 51200, "sharingMultiWriter", "u1"],
        ["FCI2", "poweredOn", "Hard disk 1", "[ds] FCI2/a.vmdk", 51200, "sharingNone", "u2"],
        ["FCI2", "poweredOn", "Hard disk 2", "[ds] q.vmdk", 51200, "sharingMultiWriter", "u2"],
    ],
    "vPartition": [
        ["VM", "Powerstate", "Disk", "Capacity MiB", "Consumed MiB", "VM UUID"],
        ["FCI1", "poweredOn", "C:\\", 51200, 10240, "u1"],
        ["FCI1", "poweredOn", "D:\\", 51200, 20480, "u1"],
    ],
    "vNetwork": [["VM", "Powerstate", "Adapter"], ["FCI1", "poweredOn", "Vmxnet3"]],
    "vHost": [
        ["Host", "Datacenter", "Cluster", "# CPU", "# Cores", "# Memory", "ESX Version"],
        ["esx01", "Tokyo", "P1", 2, 32, 524288, "VMware ESXi 8.0.2"],
    ],
}


def test_tabs_of_one_workbook_or_archive_belong_together() -> None:
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as files:
        for tab, rows in TABS.items():
            text = "\n".join(",".join(map(str, row)) for row in rows)
            files.writestr(f"export/RVTools_tab{tab}.csv", text)
    for name, content in (("a.xlsx", workbook(TABS)), ("a.zip", archive.getvalue())):
        found = read([(name, content)])
        assert figures(found) == [("FCI1", 4, 16, 100, ""), ("FCI2", 4, 16, 50, "")]
        assert [one.used_gb for one in found.machines] == [30, None]
        assert [one.shared_disk_paths for one in found.machines] == [("[ds] q.vmdk",)] * 2
        (host,) = found.hosts
        assert host.vsphere
        assert (host.name, host.cores, host.memory_gb, host.release) == ("esx01", 32, 512, "")


def test_a_sheet_with_remarks_is_no_unknown_table() -> None:
    sheets = {"Read me": [["Made by", "the team"], ["Date", "today"]], "VMs": TABS["vInfo"]}
    found = read([("a.xlsx", workbook(sheets))])
    assert (len(found.machines), found.unknown, found.problems) == (2, (), ())


def test_an_unknown_table_asks_for_its_columns() -> None:
    content = b"Kasten,Kerne,Speicher\nSQL01,8,64 GB\n"
    (asked,) = read([("list.csv", content)]).unknown
    assert (asked.columns, asked.rows) == (
        ("Kasten", "Kerne", "Speicher"),
        (("SQL01", "8", "64 GB"),),
    )
    answer = {asked.key: {"name": 0, "processors": 1, "memory": 2}}
    assert figures(read([("list.csv", content)], answer)) == [("SQL01", 8, 64, None, "")]
    without = b"SQL01,8,64\nSQL02,8,64\n"
    (asked,) = read([("list.csv", without)]).unknown
    found = read([("list.csv", without)], {asked.key: {"name": 0, "processors": 1, "memory": 2}})
    assert [one.memory_gb for one in found.machines] == [64, 64]


@pytest.mark.release
def test_ten_thousand_machines_with_all_columns_fit_in_memory() -> None:
    """By the memory of this process, as a file of RVTools has them."""
    content = wide_inventory(10_000)
    tracemalloc.start()
    found = read([("a.xlsx", content)])
    assert tracemalloc.get_traced_memory()[1] < 300_000_000
    tracemalloc.stop()
    assert len(found.machines) == 10_000
