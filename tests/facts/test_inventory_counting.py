"""A machine counts once, with its sizes, its system and its environment, in any form of list."""

import random

import pytest

from facts.inventory.reading import read_text
from facts.inventory.to_design import to_design
from facts.inventory.updating import update_design_from_inventory
from facts.inventory.workloads import propose
from tests.support.inputs.inventory_totals import asked, totals

SIZES = "VM,CPU,Memory (GB),Disk (GB)"


def is_doubted(inventory):
    return any(vm.doubts for vm in inventory.machines)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Service No,VM,Stage,vCPU,Memory (GB),Disk (GB)\n101,erp-db-01,Production,8,64,500\n"
            "102,erp-db-01,Production,8,64,500\n103,erp-db-01,Production,8,64,500\n"
            "101,erp-app-01,Production,4,16,100\n104,erp-app-01,Production,4,16,100\n"
            "105,wiki-01,Test,2,8,80",
            (3, 14, 88, 680),
        ),
        (
            "名前,用途,vCPU / メモリ / ディスク\nkaikei01,会計,4 / 16GB / 200GB\n"
            "kintai01,勤怠,2 / 8GB / 100GB\nfile01,ファイル,2 / 8GB / 500GB",
            (3, 8, 32, 800),
        ),
        (
            "Name;NbCPU;StartupRAMinMB;DiskSizeInGB\n"
            "alpha;2;4096;100\nbeta;4;8192;200\ngamma;2;4096;60",
            (3, 8, 16, 360),
        ),
        (
            "名前,vCPU,メモリ,ディスク\nkaikei01,4,16GB,OS100+データ300\n"
            "kintai01,2,8GB,OS80+データ120\ndns01,2,4GB,60",
            (3, 8, 28, 660),
        ),
        (
            "No,VM,vCPU,Memory (GB),OS,Data,Total\n"
            "1,SQL1,8,64,128,1024,1152\n2,IIS1,4,16,128,256,384\n3,DC1,2,8,128,0,128",
            (3, 14, 88, 1664),
        ),
        ("VM,CPU,RAM,System,DB,Log\na,2,8,100,300,50", (1, 2, 8, 450)),
        ("VM,CPU,RAM,C,D,Backup,合計\na,2,8,100,300,50,450", (1, 2, 8, 450)),
        ("VMName,NoOfvCPUs,RAMinGB,TOTALHDDSIZEGB\na,2,8,100", (1, 2, 8, 100)),
        (f"{SIZES},Application\nx1,2,8,50,HR\nX1.corp.example,,,,CRM", (1, 2, 8, 50)),
        (f"{SIZES},Owner\nx1,2,8,50,A\nx1,2,8,50,B\ny,1,4,20,A\nTotal,3,12,70,", (2, 3, 12, 70)),
        (f"{SIZES},Site\nx1,2,8,50,East\nx1,2,8,50,West", (2, 4, 16, 100)),
        (f"{SIZES},System\nDB server,2,8,50,HR\nDB server,2,8,50,CRM", (2, 4, 16, 100)),
        (f"{SIZES},System\nDB01,2,8,50,HR\nDB01,2,8,50,CRM", (1, 2, 8, 50)),
        (f"{SIZES},SCSI ID\nx1,2,8,50,0:0\nx1,2,8,50,0:1", (1, 2, 8, 100)),
    ],
)
def test_a_list_gives_its_totals_without_a_question(text, expected):
    inventory = read_text(text)
    assert totals(inventory) == expected
    assert not is_doubted(inventory)
    assert not any(vm.system for vm in inventory.machines)


@pytest.mark.parametrize(
    ("rows", "count"),
    [
        ("x1,2,8,50,,\nx1,2,16,50,,", 2),
        ("x1,2,8,50,1a,\nx1,2,8,50,2b,", 2),
        ("x1,2,8,50,,Test\nx1,2,8,50,,Production", 1),
        ("x1,2,8,50,,\nx1,2,8,80,,", 1),
    ],
)
def test_namesakes_that_differ_stay_a_question(rows, count):
    machines = read_text(f"{SIZES},UUID,Environment\n{rows}").machines
    assert len(machines) == count
    assert all(vm.doubts and not vm.for_test for vm in machines)


def test_a_merged_machine_has_all_purposes_and_the_highest_importance():
    rows = "x1,2,8,50,Wiki (test),Low\nx1,2,8,50,SQL Server,High"
    (vm,) = read_text(f"{SIZES},Purpose,Importance\n{rows}").machines
    assert (vm.purpose, vm.product) == ("Wiki (test) / SQL Server", "sql-server")
    assert (vm.importance, vm.for_test) == ("High", False)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(30))
def test_repeating_or_reordering_changes_no_total(seed):
    rng = random.Random(seed)
    machines = {
        (f"x{rng.randrange(4)}", rng.choice("EW"), rng.choice((2, 4)), rng.choice((8, 16))): (
            rng.choices((50, 80), k=rng.randint(1, 3) if seed % 2 else 1)
        )
        for _ in range(8)
    }
    rows = [
        (*machine, size, f"Hard disk {number}" if seed % 2 else "", "first")
        for machine, disks in machines.items()
        for number, size in enumerate(disks)
    ]
    rows += [(*row[:-1], f"remark {n}") for n, row in enumerate(rng.choices(rows, k=6))]
    rng.shuffle(rows)
    remark = rng.choice(("Notes", "Application", "Owner", "System", "Description"))
    head = ("VM", "Site", "CPU", "Memory (GB)", "Disk (GB)", "Disk label", remark)
    order = rng.sample(range(len(head)), len(head))
    text = "\n".join(",".join(str(row[place]) for place in order) for row in (head, *rows))
    assert totals(read_text(text)) == (
        len(machines),
        sum(machine[2] for machine in machines),
        sum(machine[3] for machine in machines),
        sum(map(sum, machines.values())),
    )


@pytest.mark.parametrize(
    ("heading", "cell"),
    [
        ("CPU/RAM/HDD", "4/16/200"),
        ("Disk / RAM / vCPU", "200GB / 16GB / 4"),
        ("CPU/Disk/Mem", "4 vCPU / 200GB / 16GB"),
        ("Spec (vCPU, RAM MB, Disk GB)", "4,16384,200"),
        ("CPU x RAM x Disk", "4 x 16 x 200"),
        ("CPU・メモリ・ディスク", "４コア・１６ＧＢ・OS80+データ120"),
        ("CPU/RAM/Disk", "2x2/16/80+120"),
        ("CPU/RAM/Disk", "4/16/80/120"),
        ("CPU/RAM/Disk", "4/16/200 (80+120)"),
        ("CPU/RAM/Disk", "RAM 16GB / CPU 4 / Disk 200GB"),
        ("Spec", "Standard D4s (4 vCPU 16 GB of RAM 200 GB total)"),
        ("Spec", "Win2019 Xeon 2.4GHz 4core 16GB 200GB 1 NIC"),
        ("Spec", "vCPU x4 / 16GB / 200GB"),
        ("Spec", "4C16G200G"),
        ("Spec", "4 / 16GB / 100GB x 2"),
        ("Spec", "HDD 200GB, 4 vCPU, 16GB, Windows 2019"),
        ("Spec", "2CPU x 2core, 16GB RAM, C:80 D:120"),
        ("Spec", "4vCPU 16GB 200GB SSD"),
    ],
)
def test_several_sizes_in_a_cell(heading, cell):
    assert totals(read_text(f"VM\tOwner\t{heading}\na\tIT\t{cell}\nb\tIT\t〃")) == (2, 8, 32, 400)


@pytest.mark.parametrize(
    ("cell", "size"),
    [
        ("OS 100 / Data 300", 400),
        ("C100 G300", 400),
        ("C100 E300", 400),
        ("OS:100,Data:300", 400),
        ("100(C) / 300(D)", 400),
        ("システム100GB、データ1TB", 1124),
        ("OS100+DB150x2", 400),
        ("SSD 100GB / HDD 300GB", 400),
        ("100+300=400", 400),
        ("OS100 データ300 計400", 400),
        ("400 (OS100, Data300)", 400),
        ("Total 400GB: OS 100GB, data 300GB", 400),
        ("100GB→300GB", None),
        ("C:100 D:?", None),
        ("OS 2019 100GB", None),
        ("SAN01", None),
        ("3 disks", None),
        ("100-300", None),
        ("100GB + TBD", None),
    ],
)
def test_disks_in_a_cell(cell, size):
    inventory = read_text(f"VM\tCPU\tRAM\tDisk (GB)\na\t2\t8\t{cell}\nb\t2\t8\t50")
    assert inventory.machines[0].disk_gb == size
    assert bool(inventory.problems) == (size is None)


def test_a_list_of_servers_gives_windows_by_number():
    inventory = read_text(
        "Server,CPU,Memory (GB),Disk (GB),Platform,OS Version\n"
        "ledger01,4,16,200,WINDOWS,10.0.20348\nledger02,4,16,200,WINDOWS,10.0.17763\n"
        "intranet01,2,8,100,WINDOWS,6.3.9600\nfax01,1,4,40,WINDOWS,5.2.3790"
    )
    assert totals(inventory) == (4, 11, 44, 540)
    assert [vm.guest_system for vm in inventory.machines] == ["2022", "2019", "2012R2", "2003"]
    assert [vm.name for vm in inventory.machines if vm.obstacles] == ["fax01"]


@pytest.mark.parametrize(
    ("headings", "cells", "system", "questions"),
    [
        ("OS", "Microsoft Windows NT 10.0.20348.2016", "2022", []),
        ("OS", "20348", "2022", []),
        ("OS", "2019", "2019", []),
        ("OS", "Windows 10.0.19045", "other", []),
        ("OS", "Windows 10 Enterprise 10.0.17763", "other", []),
        ("OS,Version", "Windows Server,6.3", "2012R2", []),
        ("OS,Version", "Windows,2012 R2", "2012R2", []),
        ("OS,OS Version", "Windows Server,10.0", "2016-or-later", []),
        ("OS,OS Version,Build", "Windows Server,10.0,14393", "2016", []),
        ("OS Type,OS,OS Version", "Windows,Windows Server,10.0 (17763)", "2019", []),
        ("OS,Revision", "Windows Server 2016 or later,10.0.17763", "2019", []),
        ("Platform,Version", "Windows,5.2", "2003", []),
        ("Family,OS Version", "Windows,5.2", "2003", []),
        ("Platform,OS Version", "LINUX,6.3", "linux", []),
        ("Platform,OS Version", "AIX,6.1", "other", []),
        ("OS,Class", "6.1.7601,Server", "2008R2", []),
        ("OS,Class", "6.1.7601,Workstation", "other", []),
        ("OS,Role", "10.0.26100,Domain controller", "2025", []),
        ("OS", "Windows 10.0.17763", "", ["server-or-client"]),
        ("OS Version", "6.3", "", ["unrecognised-system"]),
        ("OS", "Standard image B", "", ["unrecognised-system"]),
        ("OS,OS Version", "Windows,10.0.99999", "", ["unrecognised-system"]),
        ("OS,Version,Generation", "Windows Server,6.2,2", "", []),
    ],
)
def test_a_system_is_recognised_or_asked_about(headings, cells, system, questions):
    inventory = read_text(f"{SIZES},{headings}\nx1,2,8,50,{cells}")
    assert (inventory.machines[0].guest_system, asked(inventory)) == (system, questions)


@pytest.mark.parametrize(
    ("environment", "purpose", "expected"),
    [
        ("UAT", "Orders", "test"),
        ("Non-Prod", "", "test"),
        ("開発", "会計", "test"),
        ("", "Orders DB test", "test"),
        ("", "Test database", "test"),
        ("", "会計DB（検証）", "test"),
        ("", "検証用DB", "test"),
        ("Production", "Test database", None),
        ("本番/検証", "", None),
        ("", "Test results archive", None),
        ("", "Business development", None),
        ("", "開発部ファイルサーバ", None),
        ("", "研究開発DB", None),
    ],
)
def test_test_machines_get_a_workload_apart(environment, purpose, expected):
    text = f"{SIZES},Environment,Purpose\nsql1,4,16,90,,\nsql2,4,16,90,{environment},{purpose}"
    workloads = to_design(propose(read_text(text)), "en").workloads
    found = {vm.name: w.answers.get("environment") for w in workloads for vm in w.machines}
    assert found == {"sql1": None, "sql2": expected}


def test_an_update_reports_a_test_machine_that_went_into_production():
    text = f"{SIZES},Environment\nsql1,4,16,90,"
    design = to_design(propose(read_text(text + "Test")), "en")
    assert not update_design_from_inventory(design, read_text(text + "Test"), "en").changes
    (change,) = update_design_from_inventory(design, read_text(text + "Production"), "en").changes
    assert change.values == (("environment", "test", "production"),)
