"""Lists as people keep them, each with the totals worked out by hand."""

import io
import random
import sys

import pytest
import xlsxwriter

from facts.inventory.cells.guest_systems import guest_system, is_unsupported_on_hyper_v
from facts.inventory.cells.products import guess_product_from_name, is_vmware_appliance
from facts.inventory.doubts import find_inventory_doubts
from facts.inventory.reading import read, read_text
from facts.inventory.tables import read_tables_and_problems
from tests.support.inputs.workbooks import workbook

HEAD = "VM,CPU,Memory (GB),Disk (GB)\n"
LEDGER = """ホスト名,用途,OS,CPU,メモリ,HDD
TK01,ADサーバ,Win2019 Std,2コア,8GB,100GB
TK02,DBサーバ(SQLServer2019),WS2022,8vCPU,６４ＧＢ,600GB
TK03,ファイルサーバ,Windows Server 2022,4,16G,2TB
"""


def totals(inventory):
    fields = ("processors", "memory_gb", "disk_gb")
    sums = (sum(getattr(vm, field) or 0 for vm in inventory.machines) for field in fields)
    return (len(inventory.machines), *sums)


def sheet(rows, prepare):
    content = io.BytesIO()
    with xlsxwriter.Workbook(content) as book:
        tab = book.add_worksheet()
        prepare(tab)
        for number, row in enumerate(rows):
            tab.write_row(number, 0, row)
    return content.getvalue()


@pytest.mark.parametrize(
    "text",
    [
        "VM Name,Power State,vCPU,RAM (GB),Disk (GB)\nA,On,4,16,100",
        "Server,Sockets,vCPU,Memory (GB),Disk (GB)\nA,2,4,16,100",
        "Name,Sockets,Cores per socket,RAM,Storage\nA,2,2,16,100",
        "Hostname,numCpus,Total RAM (GB),Total Disk Size (GB)\nA,4,16,100",
        "Name,PowerState,NumCpu,CoresPerSocket,MemoryGB,ProvisionedSpaceGB\nA,PoweredOn,4,1,16.000,100",
        "VM,PowerState,CPUs,Memory,Disk\nA,PoweredOn,4,16,100",
        "VM,CPUs,Memory,Provisioned MiB,Total disk capacity MiB\nA,4,16384,237568,102400",
        "VM,CPU %,CPU (MHz),# of CPUs,Memory (%),GB RAM,Disks,Disks (GB)\nA,9,800,4,70,16,2,100",
        "VM,CPU,RAM (GB),Provisioned Mi B\n,,GB,MiB\nA,4,16,102400",
        "Host,Sockets,vCPUs,RAM,Disk\nA,2,4 (2x2),16,100",
        "VM,CPU,Mem [G],C Drive,D Drive\nA,2 x 2,16,40,60",
        "VM,CPU,RAM,Disk,Disk 2\nA,4 cores,16384 MB,40,60",
        "VM,CPU,RAM,Disk\nA,4,16GB (dynamic),C:40GB D:60GB",
        "VM,CPU,RAM,Disk\nA,4,16,50GB×2",
        "VM,CPU,RAM,Disk\nA,4,16GB(8GB×2),100GB (C:40 D:60)",
        "VM,CPU,RAM (GB),Disk (GB)\nA,4,1.6E+01,1E+02",
        "VM,CPU,RAM,C: (GB),D: (GB)\nA,4,16,40,60",
        "VM,Target vCPU,Current vCPU,Current RAM (GB),Current Disk (GB)\nA,8,4,16,100",
        "VM名,現行CPU,割当メモリ[GB],仮想ディスク合計[GB]\nA,4,16,100",
        "No,サーバ名,CPU,メモリ,HDD\n記入例,SV01,2,8,50\n,(例) SV02,2,8,50\n1,A,4,16,100",
        "項目,A\nvCPU,4\nメモリ(GB),16\nディスク(GB),100",
        "区分,項目,1\n基本,ホスト名,A\n性能,CPU,4\n,メモリ,16GB\n,Cドライブ,40GB\n,Dドライブ,60GB",
        'VM,CPU,RAM,Disk\nA,4,16,"40GB\n60GB"',
        "VM,CPU,RAM,Disk\n,,(MB),(GB)\nA,4,16384,100",
        "サーバ名,割当CPU(コア),割当メモリ(GB),ディスク1(GB),ディスク2(GB),ディスク3(GB)\nA,４,16,40,60,－",
        "機器名,スペック,,ディスク(GB),\n,CPU,メモリ,C,D\nA,4,16ギガ,40,60",
    ],
)
def test_headings_and_cells_of_one_machine(text):
    inventory = read_text(text)
    assert (totals(inventory), inventory.problems) == ((1, 4, 16, 100), ())


@pytest.mark.slow
def test_a_ledger_in_any_order_of_columns():
    chance = random.Random(3)
    rows = [line.split(",") for line in LEDGER.splitlines()]
    for _ in range(10):
        order = chance.sample(range(6), 6)
        moved = [[row[place] for place in order] for row in rows]
        for content in (
            workbook({"台帳": moved}),
            "\r\n".join(map(",".join, moved)).encode("cp932"),
        ):
            inventory = read([("list", content)], language="ja")
            assert totals(inventory) == (3, 14, 88, 2748)
            assert [(vm.guest_system, vm.product) for vm in inventory.machines] == [
                ("2019", "ad-domain-controller"),
                ("2022", "sql-server"),
                ("2022", "file-server"),
            ]


def test_merged_cells_ditto_marks_and_a_total():
    rows = [
        ["サーバー管理台帳"],
        ["設置場所", "サーバ名", "OS", "CPU数", "メモリ(GB)", "ディスク(GB)", "状態"],
        ["東京", "APP01", "Windows Server 2019", 2, 8, 100, "稼働中"],
        ["", "APP02", "同上", 2, "", 100, "パワーオフ"],
        ["〃", "APP03", "〃", "〃", 8, 100, "休止"],
        ["", "合計(3台)", "", 6, 24, 300],
    ]
    content = sheet(rows, lambda tab: [tab.merge_range(cells, "") for cells in ("A3:A4", "E3:E4")])
    inventory = read([("a.xlsx", content)])
    assert (totals(inventory), inventory.problems) == ((3, 6, 24, 300), ())
    assert {(vm.site, vm.guest_system) for vm in inventory.machines} == {("東京", "2019")}
    assert [vm.on for vm in inventory.machines] == [True, False, False]


def test_a_machine_merged_over_a_row_for_each_disk():
    rows = [HEAD.strip().split(","), ["A", 4, 16, 50], ["", "", "", 50]]
    content = sheet(rows, lambda tab: [tab.merge_range(f"{name}2:{name}3", "") for name in "ABC"])
    assert totals(read([("a.xlsx", content)])) == (1, 4, 16, 100)


@pytest.mark.slow
def test_formatted_empty_rows_and_wide_sheets_are_read():
    rows = [HEAD.strip().split(","), ["A", 4, 16, 100]]
    content = sheet(rows, lambda tab: (tab.set_row(200_000, 30), tab.write(0, 2500, "x")))
    assert totals(read([("a.xlsx", content)])) == (1, 4, 16, 100)


def test_without_the_workbook_library_text_is_still_read(monkeypatch):
    monkeypatch.setitem(sys.modules, "python_calamine", None)
    assert [problem.code for problem in read_tables_and_problems("a", workbook({"a": [[1]]}))] == [
        "inventory-no-reader"
    ]
    assert len(read_text(LEDGER).machines) == 3


@pytest.mark.parametrize(
    "label",
    [
        "Total (2 VMs)",
        "Tokyo total",
        "合　計",
        "東京小計",
        "東京計",
        "【合計】",
        "計2台",
        "2台",
        "",
    ],
)
def test_total_rows_are_no_machines(label):
    inventory = read_text(f"{HEAD}会計,2,8,50\nTOTAL-APP,2,8,50\n{label},4,16,100\n")
    assert (totals(inventory), inventory.problems) == ((2, 4, 16, 100), ())


@pytest.mark.parametrize(
    ("rows", "code"),
    [
        ("A,2,8,50\nTotal,2,16,50", "inventory-total"),
        ("A,2,8,50\nB,2,8,50\nC,2,8,50\nAll,6,24,150", "inventory-like-total"),
        ("A,2,8,1,024", "inventory-extra-cells"),
        ("A,2,8 16,50", "inventory-number"),
        ("A,2,8,50/100", "inventory-number"),
        ("A,2,8,100 200", "inventory-sign"),
        ("A,2,8,99999999999", "inventory-number"),
        ('A,2,8,50\nB,",8,50\nC,",8,50', "inventory-joined-lines"),
        ("A,2,8,50\nVM,Sys,Mio,Go\nB,2,512,50", "inventory-other-headings"),
        (",2,8,100", "inventory-no-names"),
    ],
)
def test_what_is_unclear_is_reported(rows, code):
    assert code in [problem.code for problem in read_text(HEAD + rows).problems]


@pytest.mark.parametrize(
    ("rows", "kinds"),
    [
        ("A,2,8,100\nB,48,768,9000", []),
        ("A,2,8192,100", ["memory_gb"]),
        ("A,2,16 MB,100", ["memory_gb"]),
        ("A,2400,8,102400", ["processors", "disk_gb"]),
        ("A,2,8,100\nA,2,16,100", ["same-name"]),
    ],
)
def test_unlikely_figures_are_questioned(rows, kinds):
    assert [
        doubt.kind for doubt in find_inventory_doubts(read_text(HEAD + rows).machines, ())
    ] == kinds


def test_ids_count_within_one_vcenter():
    text = "VM,CPUs,Memory,VM ID,Datacenter\nAPP,4,16384,vm-101,East\nERP,4,16384,vm-101,West"
    assert totals(read_text(text)) == (2, 8, 32, 0)


def test_dynamic_memory_counts_as_assigned():
    text = f"VMName,ProcessorCount,MemoryStartup,MemoryAssigned\nA,4,{2**30},{24 * 2**30}"
    assert totals(read_text(text)) == (1, 4, 24, 0)


def test_figures_on_other_sheets_and_sheets_that_are_no_lists():
    tabs = {
        "vInfo": [["VM Name", "Power State", "Guest OS", "MOID"], ["A", "poweredOn", "RHEL", "1"]],
        "vCPU": [["VM Name", "vCPUs", "MOID"], ["A", 4, "1"]],
        "vMemory": [["VM Name", "Size (MiB)", "MOID"], ["A", 16384, "1"]],
        "Licences": [["Key", "Kind", "Count"], ["x", "y", 2]],
    }
    inventory = read([("a.xlsx", workbook(tabs))])
    assert (totals(inventory), inventory.problems, inventory.unknown) == ((1, 4, 16, 0), (), ())
    assert [table.sheet for table in inventory.unread] == ["Licences"]


def test_an_inch_mark_is_no_open_quotation():
    inventory = read_text('Name,CPUs,Memory GB,Notes\nA,2,8,19" rack\nB,2,8,"two\nlines"\n')
    assert (totals(inventory), inventory.problems) == ((2, 4, 16, 0), ())


@pytest.mark.parametrize(
    ("product", "names"),
    [
        ("sql-server", "DC1-SQL01 NYCSQL01 wsqltest2 SQLprod ＳＱＬ０１ LONPSQL1"),
        ("file-server", "DC1-FS01 TKYFS01 filesv01 DC2FS01"),
        ("ad-domain-controller", "DC1-DC01 NYCDC01 dc-a TYO-AD01 DC01-Osaka site1-dc1 DC2-prod"),
        ("web-server", "dc1web01 OSAWEB02"),
        ("", "DC1-APP01 DC01-HR01 DC2-KINTAI HR01-DC1 MySQL01 pgsql1 WIN7-SP1 ADFS01 AADC01 CAD01"),
    ],
)
def test_products_by_name(product, names):
    assert {name: guess_product_from_name(name, "")[0] for name in names.split()} == dict.fromkeys(
        names.split(), product
    )


def test_only_appliances_belong_to_the_platform():
    assert not any(
        is_vmware_appliance("PAYROLL-HCX", system) for system in ("Windows 2022", "Ubuntu", "")
    )
    assert all(is_vmware_appliance(name, "") for name in ("hcx-manager", "nsx01", "tyo-vcsa"))


def test_operating_systems():
    systems = {
        "W2K8R2": "2008R2",
        "Win2k19": "2019",
        "2012 R2": "2012R2",
        "windows2019srv_64Guest": "2019",
        "windows2019srvNext_64Guest": "2022",
        "windows9Server64Guest": "2016-or-later",
        "Windows Server 2016 以降": "2016-or-later",
        "Windows 10 LTSC 2019": "other",
        "不明": "",
    }
    assert {text: guest_system(text) for text in systems} == systems
    assert all(
        map(
            is_unsupported_on_hyper_v,
            ("Oracle Solaris 10", "Windows XP", "Win2003", "Windows 2000"),
        )
    )
    assert not any(
        map(is_unsupported_on_hyper_v, ("FreeBSD 13", "Windows 7", "Cisco IOS", "Win2008", ""))
    )
    text = "Name,NumCpu,Guest,GuestId\nA,2,A:Win2022,\nlinux,2,linux:,windows8Server64Guest"
    assert [vm.guest_system for vm in read_text(text).machines] == ["2022", "2012"]


@pytest.mark.parametrize(
    "text",
    [
        "VM,CPU,RAM,Disk name,Disk (GB)\nA,4,16,Hard disk 1,50\nA,4,16,Hard disk 2,50",
        "VM,CPU,RAM,Disk (GB)\nA,4,16,40\nA,4,16,60",
    ],
)
def test_a_row_for_each_disk_counts_the_machine_once(text):
    inventory = read_text(text)
    assert totals(inventory) == (1, 4, 16, 100)
    assert [problem.code for problem in inventory.problems] == ["inventory-further-disk"]


def test_bytes_that_excel_shortened_keep_their_size():
    text = "VMName,ProcessorCount,MemoryStartup\nA,8,1.37439E+11\nB,4,34359738368"
    assert [vm.memory_gb for vm in read_text(text).machines] == [128, 32]


@pytest.mark.parametrize(
    ("text", "code", "cell"),
    [
        ("サーバ名,CPU,メモリ\nWEB01～03,4,16", "inventory-quantity", (2, 1)),
        ('VM,CPU,RAM\n"AP01, AP02",4,16', "inventory-quantity", (2, 1)),
        ("Item,A,B,C\n\nvCPU,4,2,many\nRAM (GB),8,8,8", "inventory-number", (3, 4)),
    ],
)
def test_a_cell_that_may_mean_more_is_named(text, code, cell):
    (problem,) = read_text(text).problems
    assert (problem.code, problem.line, problem.column) == (code, *cell)


def test_filled_columns_that_are_not_read_are_named():
    (table,) = read_text("No,VM,CPU,RAM,C Drive,Other drives,Owner,Rack\n1,A,4,16,40,60,,R1").lists
    assert [table.columns[place] for place in table.ignored] == ["Rack"]


def test_what_only_the_format_of_a_cell_says_is_read():
    content = io.BytesIO()
    with xlsxwriter.Workbook(content) as book:
        tab = book.add_worksheet()
        tab.write_row(0, 0, ["サーバ名", "CPU", "メモリ", "Cドライブ", "Dドライブ", "拠点"])
        for row, name in enumerate("AB", 1):
            tab.write_row(row, 0, [name, 2, 8, 100, "", "東京"])
        tab.write("D2", 1.25, book.add_format({"num_format": '0.0"TB"'}))
        tab.write("E2", 500, book.add_format({"num_format": '#,##0\\ "GB"'}))
        tab.write("C3", 512, book.add_format({"num_format": '0"MB"'}))
        tab.write_formula("E3", "=Z9", None, "#REF!")
        tab.write_formula("F3", "=Z9", None, "#N/A")
        tab.write("A3", "B", book.add_format({"font_strikeout": True}))
    inventory = read([("a.xlsx", content.getvalue())])
    assert totals(inventory) == (2, 4, 8.5, 1280 + 500 + 100)
    assert {vm.site for vm in inventory.machines} == {"東京"}
    assert [(problem.code, problem.line, problem.column) for problem in inventory.problems] == [
        ("inventory-number", 3, 5),
        ("inventory-struck", 3, 1),
    ]
