"""An import accounts for every row, wherever it stands, and never takes hosts for VMs."""

import pytest

from documents.summaries.imported_inventory import ImportOptions, import_inventory_files
from facts.inventory.reading import read, read_text
from tests.support.inputs.inventory_totals import totals
from tests.support.inputs.random_sheets import random_sheet
from tests.support.inputs.workbooks import workbook

HEAD = "Name,vCPU,Memory (GB),Disk (GB)\n"
LIST = HEAD + "A1,2,8,50\nA2,4,16,60\n"
TWO_TABLES = """Name,vCPU,Memory (GB),Disk (GB)
SQL01,8,64,500
SQL02,8,64,500
FS01,4,16,2000

Name,vCPU,Memory (GB),Disk (GB),OS
WEB01,2,8,80,Ubuntu 22.04
WEB02,2,8,80,Ubuntu 22.04
"""
VMM_MACHINES = """Name,vCPU,Memory (GB),Disk (GB),HostName
DC01,2,4,80,hv01
SQL01,8,48,1400,hv01
FS01,4,16,2080,hv02
"""
VMM_HOSTS = """\
ComputerName,OperatingSystem,TotalMemory (GB),PhysicalCPUCount,CoresPerCPU,LogicalCPUCount
hv01,Microsoft Windows Server 2022 Datacenter,256,2,8,32
hv02,Microsoft Windows Server 2022 Datacenter,256,2,8,32
"""


def files(*texts):
    return [(f"{number}.csv", text.encode()) for number, text in enumerate(texts, 1)]


def strays(inventory):
    problems = inventory.problems
    return {found.found: found.line for found in problems if found.code == "inventory-stray-row"}


def check_every_row_is_accounted_for(seed, language, form):
    sheet = random_sheet(seed, language)
    inventory = read([sheet.file(form)])
    found = [
        (vm.name, (vm.line, vm.processors, vm.memory_gb, vm.disk_gb)) for vm in inventory.machines
    ]
    assert sorted(found) == sorted(sheet.machines.items())
    assert {host.name for host in inventory.hosts} == sheet.hosts
    assert strays(inventory) == sheet.strays
    assert len(inventory.problems) == len(sheet.strays)


@pytest.mark.parametrize(("seed", "language", "form"), [(1, "en", "csv"), (2, "ja", "xlsx")])
def test_every_row_of_a_random_sheet_is_imported_or_reported(seed, language, form):
    check_every_row_is_accounted_for(seed, language, form)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("start", "language", "form"),
    [(100, "en", "csv"), (200, "en", "xlsx"), (300, "ja", "csv"), (400, "ja", "xlsx")],
)
def test_every_row_of_many_random_sheets_is_imported_or_reported(start, language, form):
    for seed in range(start, start + 15):
        check_every_row_is_accounted_for(seed, language, form)


def test_a_second_table_with_another_column_is_read_with_the_first():
    inventory = read(files(TWO_TABLES))
    assert (totals(inventory), inventory.problems) == ((5, 24, 160, 3160), ())
    assert [table.key for table in inventory.lists] == ["1.csv (A1)", "1.csv (A6)"]


@pytest.mark.parametrize(
    "text",
    [
        "B1,1,4,100\n" + LIST,
        "Inventory\nAuthor,Bob\nmail,1,4,100\n\n" + LIST,
        "Capacity,64,512,4000\n\n" + LIST + "B1,1,4,100",
        "remark\n" * 40 + (LIST + "B1,1,4,100").replace(",", ";"),
        LIST + "Total,6,24,110\n\nB1,1,4,100",
        LIST + "\nNote,sizes as of May\nB1,1,4,100",
        LIST + "Name,vCPU,Memory (MB),Disk (GB)\nB1,1,4096,100\nGrand total,7,,210",
        LIST + "\nName,Spec\nB1,1 vCPU / 4 GB / 100 GB",
        LIST + "\nItem,B1\nvCPU,1\nMemory (GB),4\nDisk (GB),100",
        LIST + "B1,1,4,100\nDatastore,Capacity (GB),Free (GB)\nDS01,4000,1000",
        LIST + "B1,1,4,100\n\nSwitch,Ports,VLANs\nsw1,24,8",
        "Site,VMs,vCPU,Memory (GB)\nDC1,3,7,28\n\n" + LIST + "B1,1,4,100",
        "VM,CPU,RAM,Disk\nA1,2,8,50\nA2,4,16,60\n\nVM,CPU,RAM,Disk\nB1,1,4096,100",
        "VM,CPU,RAM,Disk,VM,CPU,RAM,Disk\nA1,2,8,50,B1,1,4,100\nA2,4,16,60",
        "項目,A1,A2\nCPU,2,4\nメモリ,8,16\nディスク,50,60\n\n項目,B1\nCPU,1\nメモリ,4\nディスク,100",
        "東京\n機器名,スペック,,ディスク(GB),\n,CPU,メモリ,C,D\nA1,2,8,20,30\nA2,4,16,60,\n"
        "小計,6,24,80,30\n大阪\n機器名,スペック,,ディスク(GB)\n,CPU,メモリ,\nB1,1,4,100\n"
        "小計,1,4,100\n総合計,7,28,210",
    ],
)
def test_three_machines_are_found_wherever_they_stand(text):
    inventory = read_text(text)
    assert (totals(inventory), inventory.problems) == ((3, 7, 28, 210), ())


def test_a_row_of_values_is_not_joined_to_the_headings_below_it():
    inventory = read_text("B1,1,4 GB,10 GB\nName,vCPU,RAM,Disk\nA1,2,8,50")
    assert {table.columns for table in inventory.lists} == {("Name", "vCPU", "RAM", "Disk")}
    assert totals(inventory) == (2, 3, 12, 60)


def test_the_sizes_after_a_migration_are_not_a_second_table():
    text = "現行,,,,移行後,,\nサーバー名,CPU,メモリ(GB),,サーバー名,CPU,メモリ(GB)\nA1,2,8,,N1,2,8"
    inventory = read_text(text)
    assert (totals(inventory), inventory.problems) == ((1, 2, 8, 0), ())


@pytest.mark.parametrize(
    ("text", "line"),
    [
        (LIST + "\n,,B1,2,8,50", 5),
        (LIST + "\n,,,,,B1,2,8,50", 5),
        (LIST + "\nRechner,Kerne,Speicher (MB)\nB1,2,4096", 6),
        (",,B1,2,8,50\n" + LIST, 1),
        (
            LIST.replace("Disk (GB)", "Disk (GB),,Rechner,Kerne,Speicher").replace(
                "50", "50,,B1,2,4"
            ),
            2,
        ),
    ],
)
def test_a_machine_under_no_known_headings_is_reported_and_the_sums_are_doubted(text, line):
    inventory = read_text(text)
    assert (totals(inventory), strays(inventory)) == ((2, 6, 24, 110), {"B1": line})
    assert inventory.may_lack_machines
    assert all(vm.doubts for vm in inventory.machines)


def test_a_further_sheet_is_reported_until_it_is_assigned_or_skipped():
    tabs = {
        "VMs": [["Name", "vCPU", "RAM (GB)"], ["A1", 2, 8]],
        "Berlin": [["Rechner", "Kerne", "Speicher"], ["B1", 2, 4]],
        "Netz": [["Karte", "Rechner", "Schacht", "Netz"], ["nic1", "A1", 2, 2]],
    }
    book = [("a.xlsx", workbook(tabs))]
    assert strays(read(book)) == {"B1": 2}
    assigned = read(book, {"a.xlsx, Berlin": {"name": 0, "processors": 1, "memory": 2}})
    assert (totals(assigned), assigned.problems) == ((2, 4, 12, 0), ())
    assert read(book, {"a.xlsx, Berlin": {}}).problems == ()


def test_an_option_addresses_one_table_of_a_sheet():
    options = ImportOptions(columns=["1.csv (A6)!name="])
    summary = import_inventory_files(files(TWO_TABLES), "en", options).summary
    assert any(line.startswith("Imported VMs: 3 ") for line in summary)
    assert "Tables not read (1): 1.csv (A6)" in summary


@pytest.mark.parametrize(("language", "total"), [("en", "Total (row 4)"), ("ja", "Total (4 行目)")])
def test_the_summary_gives_the_row_of_whatever_is_not_imported(language, total):
    text = LIST + "Total,6,24,110\n,,B1,2,8,50"
    summary = import_inventory_files(files(text), language).summary
    assert any(line.endswith(total) for line in summary)
    assert any(line.startswith("1.csv:5:") and "B1" in line for line in summary)


@pytest.mark.parametrize(
    "texts",
    [(VMM_MACHINES, VMM_HOSTS), (VMM_HOSTS, VMM_MACHINES), (f"{VMM_HOSTS}\n{VMM_MACHINES}",)],
)
def test_the_hosts_of_virtual_machine_manager_are_not_vms(texts):
    inventory = read(files(*texts))
    assert (totals(inventory), inventory.problems) == ((3, 14, 68, 3560), ())
    assert [(host.cores, host.memory_gb) for host in inventory.hosts] == [(16, 256)] * 2


@pytest.mark.parametrize(
    "text",
    [
        VMM_HOSTS,
        "Name,LogicalProcessorCount,MemoryCapacity\nn1,32,274877906944",
        "Name,PowerState,NumCpu,CpuTotalMhz,MemoryTotalGB\nn1,PoweredOn,32,80000,512",
        "Name,Cores,RAM (GB)\nesx01,32,512\nesx02,32,512",
        "東京 仮想化ホスト一覧\nサーバー名,コア数,メモリ(GB),ディスク(GB)\nSV1,32,512,900",
    ],
)
def test_a_list_of_hosts_alone_gives_no_vms(text):
    inventory = read_text(text)
    assert inventory.machines == ()
    assert [problem.code for problem in inventory.problems] == ["inventory-only-hosts"]


def test_what_another_table_names_as_a_host_is_one_and_so_is_its_spare():
    guests = "Name,vCPU,Memory (GB),Host\nA1,2,8,sv01.corp.example\nA2,2,8,sv01.corp.example"
    servers = "Name,CPU,Memory (GB)\nSV01,32,256\nSV02,32,256\n"
    inventory = read(files(servers, guests))
    assert totals(inventory) == (2, 4, 16, 0)
    assert [host.name for host in inventory.hosts] == ["SV01", "SV02"]
    mixed = read(files(servers + "SV03,2,4", guests))
    assert totals(mixed) == (3, 6, 20, 0)
    assert mixed.excluded_names_by_reason == {"host": ("SV01", "SV02")}


@pytest.mark.parametrize(
    "title", ["Session hosts", "VMs on Hyper-V hosts", "ホスト別 仮想マシン一覧"]
)
def test_a_title_that_only_mentions_hosts_leaves_the_vms(title):
    assert totals(read_text(f"{LIST}\n{title}\nName,CPU,RAM (GB)\nB1,1,4"))[0] == 3


def test_sockets_alone_do_not_make_a_second_list_of_servers_one_of_hosts():
    inventory = read_text(f"{LIST}\nサーバー名,ソケット数,コア数,メモリ(GB)\nB1,1,2,4")
    assert (totals(inventory)[:3], inventory.hosts) == ((3, 8, 28), ())


def test_tables_without_names_are_numbered_through_or_reported():
    nameless = "vCPU,Memory (GB),OS\n2,8,RHEL 9\n2,8,RHEL 9\n"
    inventory = read_text(f"vCPU,Memory (GB)\n2,8\n2,8\n4,16\n\n{nameless}")
    assert [vm.name for vm in inventory.machines] == [f"VM00{number}" for number in range(1, 6)]
    assert strays(read_text(f"{LIST}\n{nameless}")) == {"#6": 6, "#7": 7}
