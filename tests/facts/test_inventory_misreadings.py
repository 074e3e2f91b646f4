"""Lists that mislead: products as systems, boot disks, turned tables, namesakes of two owners."""

import random

import pytest

from documents.report import report
from documents.summaries.imported_inventory import ImportOptions, import_inventory_files
from facts.design_file import parse
from facts.inventory.reading import read_text
from facts.inventory.workloads import with_product_and_release_identified
from knowledge.search.proposals.variants import recommended

PRODUCT_AS_SYSTEM = """\
Name,OS,vCPU,Memory (GB),Disk (GB)
SRV01,Windows Server 2019 + SQL Server 2019 Standard,8,64,600
SRV02,SQL Server 2016,4,32,300
SRV03,Windows Server 2022,2,8,100
"""
BOOT_DISKS = """\
VMID,NAME,CPUS,STATUS,MEM(MB),BOOTDISK(GB)
110,files01,2,running,8192,32.00
111,erp01,4,running,16384,60.00
112,mail01,2,running,8192,40.00
"""
IN_COLUMNS = """\
,業務サーバー,DBサーバー,監視サーバー
CPU 数,4,8,2
メモリ,16GB,32GB,8GB
ディスク,200GB,500GB,100GB
"""
NAMESAKES = """\
Customer,Name,Address,CPUs,RAM (GB),Storage (GB)
Alpha,web,192.0.2.21,2,4,60
Alpha,db,192.0.2.22,4,16,200
Beta,web,198.51.100.21,2,4,60
Beta,db,198.51.100.22,4,16,200
"""


def totals(text):
    machines = read_text(text).machines
    sizes = ("processors", "memory_gb", "disk_gb")
    return len(machines), *(sum(getattr(vm, size) for vm in machines) for size in sizes)


def doubts_of(text):
    return set().union(*(vm.doubts for vm in read_text(text).machines))


def run(text, *columns, **options):
    outcome = import_inventory_files(
        [("a.csv", text.encode())], "en", ImportOptions(columns, **options)
    )
    return parse(outcome.design).design, "\n".join(outcome.summary)


def test_a_product_in_the_column_of_the_system_is_recognised():
    design, summary = run(PRODUCT_AS_SYSTEM)
    keys = ("product", "product_release", "sql_edition", "guest_system")
    found = {
        workload.machines[0].name: tuple(map(workload.answers.get, keys))
        for workload in design.workloads
    }
    assert found == {
        "SRV01": ("sql-server", "2019", "standard", "2019"),
        "SRV02": ("sql-server", "2016", None, "unknown"),
        "SRV03": ("other", None, None, "2022"),
    }
    assert "SRV02 (SQL Server 2016)" in summary


@pytest.mark.parametrize(
    ("cell", "product", "system"),
    [
        ("SQL Server 2017 on Windows Server 2022", "sql-server", "2022"),
        ("Win2016/MSSQL2014", "sql-server", "2016"),
        ("Windows + SQL Server 2016", "sql-server", ""),
        ("Windows Server 2012 (SQL Server 2008 R2)", "sql-server", "2012"),
        ("Microsoft SQL Server Standard 2019", "sql-server", ""),
        ("Windows Server 2019、ＳＱＬ Ｓｅｒｖｅｒ ２０２２", "sql-server", "2019"),
        ("Exchange Server 2019", "exchange", ""),
        ("SharePoint Server 2016", "sharepoint", ""),
        ("BizTalk Server 2016", "", ""),
        ("RHEL 8 + Oracle 19c", "oracle-database", "linux"),
        ("Oracle Linux 8", "", "linux"),
        ("Oracle Unbreakable Linux 7", "", "linux"),
        ("Ubuntu 22.04 + MySQL 8", "", "linux"),
        ("Server 2016", "", "2016"),
    ],
)
def test_a_cell_gives_product_and_system_apart(cell, product, system):
    (machine,) = read_text(f"Name,OS,vCPU,Memory (GB)\nX1,{cell},2,8\n").machines
    assert (with_product_and_release_identified(machine).product, machine.guest_system) == (
        product,
        system,
    )


@pytest.mark.parametrize(
    ("columns", "idle"),
    [
        (("role=OS", "system=OS"), ["role=OS", "system=OS"]),
        (("memory=D:GB",), ["memory=D:GB"]),
        (("site=", "disk=D"), ["site="]),
        (("name=A", "system="), ["name=A"]),
        (("disk=E:MB",), []),
    ],
)
def test_a_column_option_that_changes_nothing_says_so(columns, idle):
    _, summary = run(PRODUCT_AS_SYSTEM, *columns)
    assert [line.split()[1] for line in summary.splitlines() if "has no effect" in line] == idle


def test_leaving_out_what_is_off_says_that_nothing_is():
    assert "--without-off has no effect" in run(BOOT_DISKS, with_off=False)[1]
    assert "no effect" not in run(BOOT_DISKS.replace("2,running", "2,stopped"), with_off=False)[1]


@pytest.mark.slow
@pytest.mark.parametrize(
    "heading",
    [
        *("BOOTDISK(GB)", "OS Disk (GB)", "System drive GB", "Root volume (GiB)", "C: (GB)"),
        *("システムディスク(GB)", "起動ディスク(GB)", "ブートディスク(GB)", "Cドライブ(GB)"),
    ],
)
def test_boot_disks_alone_are_in_doubt_until_confirmed(heading):
    text = BOOT_DISKS.replace("BOOTDISK(GB)", heading)
    assert (totals(text), doubts_of(text)) == ((3, 8, 32, 132), {"disk"})
    _, summary = run(text)
    assert "data disks may be missing" in summary
    design, summary = run(text, summary.partition('--column "')[2].partition('"')[0])
    machines = [vm for workload in design.workloads for vm in workload.machines]
    assert sorted((vm.disk_gb, vm.doubts) for vm in machines) == [(32, ()), (40, ()), (60, ())]
    assert "no effect" not in summary


@pytest.mark.slow
def test_missing_data_disks_reach_summary():
    text = report(recommended(run(BOOT_DISKS)[0], "2026-12-29"), "en")
    assert "data disks may be missing" in text.partition("\n## 2")[0]


@pytest.mark.parametrize("other", ["Data disk (GB)", "Total disk (GB)"])
def test_further_disks_or_a_total_leave_no_doubt(other):
    assert doubts_of(f"Name,vCPU,Memory (GB),OS disk (GB),{other}\nX1,2,8,60,200\n") == set()


@pytest.mark.parametrize(
    "text",
    [
        IN_COLUMNS,
        "-" + IN_COLUMNS,
        "サーバー構成案,,,\n" + IN_COLUMNS,
        ",本番,,運用\n" + IN_COLUMNS,
        "".join(f",{line}\n" for line in IN_COLUMNS.splitlines()),
        " \tAPP01\tDB01\tMON01\nvCPU\t4\t8\t2\nRAM (GB)\t16\t32\t8\nDisk (GB)\t200\t500\t100\n",
    ],
)
def test_a_table_with_a_machine_in_each_column_needs_no_corner(text):
    assert totals(text) == (3, 14, 56, 800)
    assert read_text(text).machines[1].name in ("DBサーバー", "DB01")


@pytest.mark.slow
@pytest.mark.parametrize(
    "heading", ["Customer", "Tenant name", "vApp", "RESOURCE GROUP", "顧客名", "テナント"]
)
def test_namesakes_of_different_owners_are_different_machines(heading):
    text = NAMESAKES.replace("Customer", heading)
    assert (totals(text), doubts_of(text)) == ((4, 12, 40, 520), set())
    design, _ = run(text)
    for workload in design.workloads:
        assert len({vm.name for vm in workload.machines}) == len(workload.machines)
        assert workload.name.startswith(("Alpha", "Beta"))


@pytest.mark.parametrize("heading", ["Address", "IPアドレス", "Primary IP", "LAN"])
def test_rows_that_differ_only_in_an_address_are_in_doubt(heading):
    text = "".join(line.partition(",")[2] + "\n" for line in NAMESAKES.splitlines())
    text = text.replace("Address", heading)
    assert (totals(text), doubts_of(text)) == ((2, 6, 20, 260), {"processors", "memory", "disk"})
    design, _ = run(text, "owner=B")
    assert [vm.doubts for workload in design.workloads for vm in workload.machines] == [()] * 4


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_owners_count_and_applications_do_not(seed):
    chance = random.Random(seed)
    machines = chance.sample([(owner, name) for owner in "ABC" for name in ("s01", "s02")], 4)
    rows = [
        f"{owner},{name},{application},2,4,50\n"
        for owner, name in machines
        for application in chance.sample(["Payroll", "Billing", "Wiki"], chance.randint(1, 3))
    ]
    chance.shuffle(rows)
    text = "Tenant,Name,Application,vCPU,Memory (GB),Disk (GB)\n" + "".join(rows)
    assert (totals(text), doubts_of(text)) == ((4, 8, 16, 200), set())
