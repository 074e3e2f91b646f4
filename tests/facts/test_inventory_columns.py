"""Columns are judged by heading, values and neighbours; rows count only if they are machines."""

import csv
import io
import random
from pathlib import Path

import pytest

from facts.host_catalogue import HostModel, parse_catalogue
from facts.inventory.cells.products import guess_product_from_name, is_vmware_appliance
from facts.inventory.columns.assignments import column_mapping_from_assignments
from facts.inventory.customer_tiers import (
    value_counts_of_possible_tier_columns,
    with_tiers_from_column,
)
from facts.inventory.reading import read, read_text
from facts.inventory.to_design import to_design
from facts.inventory.updating import update_design_from_inventory
from facts.inventory.workloads import propose

FILES = Path(__file__).with_name("inventories")


def totals(inventory):
    fields = ("processors", "memory_gb", "disk_gb")
    sums = (sum(getattr(vm, field) or 0 for vm in inventory.machines) for field in fields)
    return (len(inventory.machines), *(round(value) for value in sums))


def questions(inventory):
    return [
        (table.columns[item.place], item.figure)
        for table in inventory.lists
        for item in table.questions
    ]


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("build-plan.csv", (3, 6, 24, 300)),
        ("disk-count.csv", (3, 8, 32, 4560)),
        ("disk-headings.csv", (2, 6, 12, 660)),
        ("get-vm.json", (2, 6, 12, 0)),
        ("hosts-in-ledger.csv", (2, 6, 12, 160)),
        ("name-hints.csv", (2, 4, 16, 80)),
        ("no-memory.csv", (2, 0, 0, 500)),
        ("no-names.csv", (3, 8, 24, 300)),
        ("partial-disks.csv", (2, 6, 12, 1860)),
        ("proxmox-node.csv", (3, 8, 32, 200)),
        ("same-name.csv", (4, 12, 40, 780)),
        ("used-of-total.csv", (2, 6, 12, 160)),
    ],
)
def test_sample_lists(name, expected):
    inventory = read([(name, (FILES / name).read_bytes())])
    assert totals(inventory) == expected
    only_boot_disks = name == "proxmox-node.csv"
    assert {vm.as_design_machine.doubts for vm in inventory.machines} == {
        ("disk",) if only_boot_disks else ()
    }


def test_a_catalogue_under_its_key():
    models, problems = parse_catalogue((FILES / "catalogue-with-key.yaml").read_bytes())
    assert (models, problems) == ((HostModel("Tower", (1,), (16, 24), (256, 512)),), ())


@pytest.mark.parametrize(
    ("headings", "cells"),
    [
        ("ncpu,ram_mb,volume_size,extra_disk1_size", "4,16384,40,60"),
        ("vCPU,RAM,Storage-Total Disk Size (GB),Disk", "4,16,100,2"),
        ("CPU,Cores,RAM,HDD (GB),SSD (GB)", "Xeon Gold 6130,4,16,40,60"),
        ("CPU,vCPU,Physical Memory (GB),Disk,Disk", "2400,4,16,40,60"),
        ("vCPU,Memory Used (GB),Memory Size (GB),Disk Free (GB),Disk (GB)", "4,9,16,20,100"),
        ("vCPU,RAM,OS (GB),Data (GB),Log (GB),OS", "4,16,40,50,10,RHEL 9"),
        ("vCPU,RAM,C:,Data 1 (GB),Data 2 (GB),Data total (GB)", "4,16,40,35,25,60"),
        ("vCPU,RAM,Disk (GB),Disk 1 (GB),Disk 2 (GB)", "4,16,100,40,60"),
        ("vCPU,RAM,Disk (GB),Disk 2 (GB)", "4,16,50,50"),
        ("vCPU,Memory used / total,Disk used / total", "4,8 / 16 GB,40 / 100 GB"),
        ("numCpus,numCoresPerCpu,totalRAM (GB),CPUMax,Storage,netmask", "2,2,16,100,100,24"),
        ("vCPU,MemoryMB,MemoryGB,Program,Score,Disks", "4,16384,16,7,9,100"),
        (
            "仮想CPU数,物理メモリ,ディスク本数,ディスク使用量,システム領域,データ領域",
            "4,16,2,33,40,60",
        ),
    ],
)
def test_the_capacity_is_found_among_its_neighbours(headings, cells):
    inventory = read_text(f"VM,{headings}\nA,{cells}")
    assert (totals(inventory), inventory.problems, questions(inventory)) == (
        (1, 4, 16, 100),
        (),
        [],
    )


@pytest.mark.parametrize(
    ("headings", "cells", "asked"),
    [
        ("RAM,Disk (GB),Archive (GB)", "16,100,900", ("Archive (GB)", "disk")),
        ("RAM,C:,D:,Backup disk", "16,100,50,900", ("Backup disk", "disk")),
        ("RAM,Disk (GB),Storage (GB)", "16,100,40", ("Storage (GB)", "disk")),
        ("RAM,Kapazität", "16,100", ("Kapazität", "disk")),
        ("RAM,Data disks,Data disk (GB)", "16,3,100", ("Data disk (GB)", "disk")),
        ("RAM,Storage", "16,2", ("Storage", "disk")),
        ("Speicher,Disk", "16 GB,100", ("Speicher", "memory")),
        ("RAM (GB),Max RAM (GB),Disk", "4,16,100", ("Max RAM (GB)", "memory")),
        ("Wanted RAM,Disk", "16,100", ("Wanted RAM", "memory")),
    ],
)
def test_what_may_be_a_size_is_asked_about(headings, cells, asked):
    inventory = read_text(f"VM,vCPU,{headings}\nA,4,{cells}")
    assert questions(inventory) == [asked]
    assert inventory.machines[0].as_design_machine.doubts == (asked[1],)


@pytest.mark.parametrize(
    ("answer", "disk"), [("disk+=Archive (GB)", 1050), ("disk=5", 900), ("ignore=E", 150)]
)
def test_an_answer_settles_the_doubt(answer, disk):
    text = "VM,vCPU,RAM,Disk (GB),Archive (GB)\nA,4,16,100,900\nB,4,16,50,"
    first = read_text(text)
    assert [vm.doubts for vm in first.machines] == [{"disk"}, set()]
    inventory = read_text(text, column_mapping_from_assignments(first, [answer]))
    assert (totals(inventory)[3], questions(inventory)) == (disk, [])
    assert not any(vm.doubts for vm in inventory.machines)


@pytest.mark.parametrize(
    "rows", ["A,4,16,40,about 60", "A,4,16,40,TBD", "A,4,16,40,60\nTotal,4,16,900,60"]
)
def test_a_partial_sum_is_in_doubt(rows):
    (machine,) = read_text(f"VM,vCPU,RAM,C: (GB),D: (GB)\n{rows}").machines
    assert machine.doubts == {"disk"}


def test_two_round_sizes_in_a_cell_are_not_taken_for_used_and_capacity():
    inventory = read_text("VM,vCPU,RAM,Disk\nA,4,16,100GB / 200GB")
    assert (totals(inventory)[3], inventory.problems[0].code) == (0, "inventory-number")


@pytest.mark.parametrize(
    ("heading", "first", "second", "reason"),
    [
        ("Type", "Physical", "Virtual", "physical"),
        ("Anything", "P", "V", "physical"),
        ("Virtual", "No", "Yes", "physical"),
        ("Platform", "Bare metal", "Hyper-V", "physical"),
        ("Role", "Hyper-V host", "Session host", "host"),
        ("種別", "ホスト", "ゲスト", "host"),
        ("Host", "", "big.example.com", "host"),
        ("OS", "Microsoft Hyper-V Server 2019", "RHEL 9", "host"),
    ],
)
def test_servers_that_are_no_guests_are_left_out_by_name(heading, first, second, reason):
    inventory = read_text(f"Name,CPU,RAM,{heading}\nBIG,32,256,{first}\nA,4,16,{second}")
    assert (totals(inventory), inventory.excluded_names_by_reason) == (
        (1, 4, 16, 0),
        {reason: ("BIG",)},
    )


def test_a_list_of_physical_servers_alone_is_one_to_virtualise():
    assert totals(read_text("Name,CPU,RAM,Type\nA,4,16,Physical\nB,4,16,Physical"))[0] == 2


def test_labels_are_no_machines_but_a_machine_without_figures_is():
    text = "サーバ名,CPU,メモリ\nA,4,16\n確認項目,結果,担当\nnull,null,null\nB,未定,未定"
    inventory = read_text(text)
    assert [vm.name for vm in inventory.machines] == ["A", "B"]
    assert (inventory.excluded_names_by_reason, inventory.problems) == (
        {"bare": ("確認項目", "null")},
        (),
    )


def test_rows_of_one_name_and_size_are_duplicates():
    rows = "web,2,4,50,red\nweb,2,4,50,blue\nweb,2,4,80,green\nweb,2,4,80,green"
    inventory = read_text(f"VM,CPU,RAM,Disk,Tag\n{rows}")
    assert (totals(inventory), inventory.excluded_names_by_reason) == (
        (2, 4, 8, 130),
        {"duplicate": ("web", "web")},
    )


def test_rows_for_the_disks_of_a_machine_need_not_follow_each_other():
    rows = "a,4,16,C,100,30\nb,2,8,C,60,30\na,4,16,D,100,10"
    assert totals(read_text(f"VM,CPU,RAM,Drive,Size (GB),Free (GB)\n{rows}")) == (2, 6, 24, 260)


def test_names_are_found_by_their_values():
    inventory = read_text("Owner,管理名,CPU,RAM\nSato,ap01,2,4\nSato,ap02,2,4")
    assert [vm.name for vm in inventory.machines] == ["ap01", "ap02"]


def test_a_fragment_of_a_name_is_not_enough():
    assert not any(
        is_vmware_appliance(name, "") for name in ("shop-cloud-hcx", "vcenter-backup-db")
    )
    assert guess_product_from_name("PosgreSQL-01", "") == ("", "")


def test_get_vm_as_json_has_numbers_for_words():
    machine = (
        '{"Name": "%s", "State": %d, "ReplicationMode": %d, "ProcessorCount": 2, "Drives": []}'
    )
    text = f"[{machine % ('A', 2, 1)}, {machine % ('B', 3, 0)}, {machine % ('C', 3, 2)}]"
    inventory = read([("vms.json", text.encode("utf-16"))])
    assert [(vm.name, vm.on) for vm in inventory.machines] == [("A", True), ("B", False)]
    assert [item.code for item in read([("a.json", text[:-9].encode())]).problems] == [
        "inventory-json"
    ]


LEDGER = """システム名,サーバ名,重要度,環境,CPU,メモリ,用途
電子カルテ,EMR-AP01,A,本番,4,16,
電子カルテ,EMR-IF,A,本番,2,8,
電子カルテ,EMR-DB01,A,本番,8,64,SQL Server
勤怠,KINTAI,B,本番,2,8,
勤怠,KINTAI-T,C,検証,2,8,
給与,PAY01,B,本番,2,8,
"""


def test_the_customers_systems_are_the_workloads():
    design = to_design(propose(read_text(LEDGER)), "ja")
    assert {item.name: len(item.machines) for item in design.workloads} == {
        "電子カルテ (Microsoft SQL Server)": 1,
        "電子カルテ": 2,
        "勤怠 (本番)": 1,
        "勤怠 (検証)": 1,
        "給与": 1,
    }
    newer = read_text(LEDGER + "給与,BONUS,B,本番,2,8,\n人事,PAY02,B,本番,2,8,\n")
    added = {
        item.name: item.owner for item in update_design_from_inventory(design, newer, "ja").changes
    }
    assert added == {"BONUS": "給与", "PAY02": "人事"}


def test_importance_and_environment_are_offered_as_tiers():
    inventory = read_text(LEDGER)
    assert value_counts_of_possible_tier_columns(inventory) == {
        "importance": {"A": 3, "B": 2, "C": 1},
        "environment": {"本番": 5, "検証": 1},
    }
    assert with_tiers_from_column(inventory, "importance").tiers == (
        ("重要度 A", 0),
        ("重要度 B", 1),
        ("重要度 C", 2),
    )
    assert with_tiers_from_column(inventory, "environment").tiers == (("本番", 1), ("検証", 2))
    words = read_text("VM,CPU,RAM,Criticality\nA,2,4,Low\nB,2,4,Critical\nC,2,4,Medium\nD,2,4,High")
    assert [*value_counts_of_possible_tier_columns(words)["importance"]] == [
        "Critical",
        "High",
        "Medium",
        "Low",
    ]


NAMES = ("VM", "Server Name", "Hostname", "サーバー名", "仮想マシン名")
PROCESSORS = ("vCPU", "CPUs", "ncpu", "NumCpu", "Cores", "CPU数", "仮想プロセッサ数", "Rechenkerne")
MEMORY = ("Memory", "RAM", "mem_size", "Allocated RAM", "メモリ", "割当メモリ容量", "Speicher")
DISKS = (
    *(
        ("Disk",),
        ("Storage",),
        ("Total Disk Size",),
        ("volume_size",),
        ("ディスク容量",),
        ("Platte",),
    ),
    *(("C:", "D:"), ("Disk", "Disk 2"), ("OS disk", "Other disks"), ("システム領域", "データ領域")),
    *(("Disk", "Archive"), ("C Drive", "Backup drive"), ("HDD", "SSD")),
)
DECOYS = {
    "Total Disks": (1, 6),
    "ディスク数": (1, 6),
    "CPU usage (%)": (1, 99),
    "CPU (MHz)": (900, 9000),
    "Memory used (GB)": (1, 2),
    "Disk free (GB)": (1, 30),
    "Storage used (GB)": (1, 30),
    "Disk IOPS": (50, 5000),
    "VLAN": (10, 900),
}
UNITS = {"GB": 1, "MB": 1024, "MiB": 1024}


def random_list(chance):
    """A known estate as somebody might write it down, and its sums."""
    disks = chance.choice(DISKS)
    sizes = [
        [chance.choice((1, 2, 4, 8)), chance.choice((2, 4, 12, 64))]
        + [chance.choice((40, 60, 100, 500, 2000)) for _ in disks]
        for _ in range(chance.randint(2, 9))
    ]
    rows = [(f"srv{number}", "Virtual", own) for number, own in enumerate(sizes)]
    sums = [sum(column) for column in zip(*sizes, strict=True)]
    if chance.random() < 0.4:
        rows.insert(0, ("hv1", "Physical", [32, 512, *[600] * len(disks)]))
    if chance.random() < 0.4:
        rows.append((chance.choice(("Total", "合計")), "", sums))
    columns = [
        [chance.choice(NAMES), *(row[0] for row in rows)],
        ["Type", *(row[1] for row in rows)],
    ]
    columns.append([chance.choice(PROCESSORS), *(row[2][0] for row in rows)])
    for index, heading in enumerate((chance.choice(MEMORY), *disks), 1):
        unit, where = chance.choice([*UNITS]), chance.choice(("heading", "cells", "nowhere"))
        values = [row[2][index] * UNITS[unit] for row in rows]
        cells = [f"{value:,} {unit}" for value in values] if where == "cells" else values
        columns.append([f"{heading} ({unit})" if where == "heading" else heading, *cells])
    decoys = chance.sample([*DECOYS], chance.randint(0, 4))
    columns += ([name, *(chance.randint(*DECOYS[name]) for _ in rows)] for name in decoys)
    chance.shuffle(columns)
    text = io.StringIO()
    csv.writer(text).writerows(zip(*columns, strict=True))
    return text.getvalue(), (len(sizes), sums[0], sums[1], sum(sums[2:]))


@pytest.mark.slow
def test_a_sum_is_right_or_its_doubt_is_named():
    chance, right = random.Random(41), 0
    for _ in range(400):
        text, expected = random_list(chance)
        inventory = read_text(text)
        if inventory.unknown:  # the user is asked for the columns
            continue
        count, *sums = totals(inventory)
        assert count == expected[0], text
        for field, found, known in zip(
            ("processors", "memory_gb", "disk_gb"), sums, expected[1:], strict=True
        ):
            doubted = any(field.removesuffix("_gb") in vm.doubts for vm in inventory.machines)
            told = inventory.problems or questions(inventory)
            assert found == known or (told and (doubted or not found)), text
        right += totals(inventory) == expected
    assert right > 200, "asking about everything is no answer"
