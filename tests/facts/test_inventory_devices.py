"""The import keeps what decides a size or an obstacle: memory, disks, firmware, USB and rules."""

import pytest

from documents.handover.build.values import values_of_all_clusters
from documents.report import report
from documents.summaries.inventory_summary import migration_obstacle_lines
from documents.writing.context import Context
from facts.design_file import parse, write
from facts.inventory.reading import read, read_text
from facts.inventory.to_design import to_design
from facts.inventory.workloads import propose
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.proposals.variants import recommended

GIB = 2**30
GET_VM = (
    "VMName,State,ProcessorCount,DynamicMemoryEnabled,MemoryStartup,MemoryAssigned,MemoryMaximum"
)


@pytest.mark.parametrize(
    ("state", "dynamic", "sizes", "gb", "is_in_doubt"),
    [
        ("Running", "True", (2, 6, 64), 64, False),
        ("Off", "True", (1, 0, 32), 32, False),
        ("Running", "True", (2, 6, 1024), 6, True),
        ("Off", "True", (2, 0, 1024), 2, True),
        ("Running", "False", (8, 8, 1024), 8, False),
        ("Running", "False", (8, 8, 64), 8, False),
        ("Running", "", (2, 2, 64), 64, False),
        ("Running", "", (2, 6, 1024), 6, True),
        ("Running", "", (8, 8, 1024), 8, False),
    ],
)
def test_dynamic_memory_counts_with_its_maximum(state, dynamic, sizes, gb, is_in_doubt):
    cells = ",".join(str(size * GIB) for size in sizes)
    (vm,) = read_text(f"{GET_VM}\nRDS,{state},4,{dynamic},{cells}\n").machines
    assert (vm.memory_gb, "memory" in vm.doubts) == (gb, is_in_doubt)


@pytest.mark.parametrize(
    "text",
    [
        "Name,vCPU,Memory (GB),Dynamic memory,Maximum memory (GB)\nRDS,4,2,Enabled,64",
        "Name,CPUCount,Memory,DynamicMemoryEnabled,DynamicMemoryMaximumMB\nRDS,4,4096,True,65536",
        "仮想マシン名,vCPU,起動メモリ(GB),動的メモリ,最大メモリ(GB)\nRDS,4,2,有効,64",
        "Name,vCPU,Dynamic memory,Maximum memory (GB)\nRDS,4,yes,64",
    ],
)
def test_the_maximum_is_found_under_other_headings(text):
    (vm,) = read_text(text).machines
    assert (vm.memory_gb, vm.doubts) == (64, frozenset())


WINDOWS = "Microsoft Windows Server 2022 (64-bit)"
VINFO = "VM,Powerstate,CPUs,Memory,Total disk capacity MiB,OS according to the configuration file"
TODAY = "2027-01-08"


def rvtools(**tabs):
    return read([(f"RVTools_tab{tab}.csv", "\n".join(rows).encode()) for tab, rows in tabs.items()])


def listed(columns, *rows, **tabs):
    """Each row is a name and its cells under ``columns``; the VMs are otherwise alike."""
    lines = (",".join((name, f"poweredOn,2,8192,2150400,{WINDOWS}", *more)) for name, *more in rows)
    return rvtools(vInfo=[",".join((VINFO, *columns)), *lines], **tabs)


def designed(inventory):
    design = to_design(propose(inventory), "en", hosts=inventory.hosts)
    assert parse(write(design)).design == design
    return design


def with_second_disks(*disks):
    """VMs with 100 GB of their own and a disk of 2,000 GB, given as sharing, path, LUN and UUID."""
    rows = ["VM,Disk,Capacity MiB,Shared Bus,Path,Raw LUN ID,Disk UUID"]
    for number, disk in enumerate(disks, 1):
        rows.append(f"SQLN{number},Hard disk 1,102400,noSharing,[a] {number}.vmdk,,cloned")
        rows.append(f"SQLN{number},Hard disk 2,2048000,{disk}")
    return listed((), *([f"SQLN{n + 1}"] for n in range(len(disks))), vDisk=rows)


@pytest.mark.parametrize(
    ("disks", "large_disks", "clusters"),
    [
        (["physicalSharing,[a] x.vmdk,naa.1,", "physicalSharing,[a] y.vmdk,naa.1,"], 1, 1),
        (["noSharing,[a] x.vmdk,naa.1,", "noSharing,[a] y.vmdk,naa.1,"], 1, 1),
        (["noSharing,[a] x.vmdk,naa.1,", "noSharing,[a] y.vmdk,naa.2,"], 2, 0),
        (["virtualSharing,[a] x.vmdk,,u1", "virtualSharing,[a] y.vmdk,,u1"], 1, 1),
        (["noSharing,[a] x.vmdk,,u1", "noSharing,[a] y.vmdk,,u1"], 2, 0),
        (["virtualSharing,[a] x.vmdk,,u1"] * 2 + ["virtualSharing,[a] copy.vmdk,,u1"] * 2, 2, 2),
    ],
)
def test_a_shared_disk_is_known_by_its_lun_but_a_clone_shares_nothing(disks, large_disks, clusters):
    inventory = with_second_disks(*disks)
    assert sum(vm.disk_gb for vm in inventory.machines) == 100 * len(disks) + 2000 * large_disks
    deployments = [each.answers.get("deployment") for each in designed(inventory).workloads]
    assert deployments.count("fci") == clusters


def test_the_number_of_disks_says_whether_some_are_missing():
    heading = "*Server name,*Cores,*Memory (In MB),Number of disks,Disk 1 size (In GB)"
    one = read_text(f"{heading}\nAPP01,4,16384,1,100\nERP01,8,32768,1,500")
    assert not one.lists[0].questions
    some = read_text(f"{heading}\nAPP01,4,16384,1,100\nERP01,8,32768,2,500")
    two = read_text(
        f"{heading},Disk 2 size (In GB)\nAPP01,4,16384,2,100,50\nERP01,8,32768,3,500,50"
    )
    doubts = [["disk" in vm.doubts for vm in found.machines] for found in (one, some, two)]
    assert doubts == [[False, False], [False, True], [False, True]]


def test_a_usb_device_concerns_only_the_vm_that_uses_it():
    usb = [
        "VM,Powerstate,Template,Device Node,Device Type,Connected",
        "APP01,poweredOn,False,USB 1,Licence key,True",
        "APP02,poweredOn,False,USB 1,Memory stick,False",
    ]
    design = designed(listed((), ["APP01"], ["APP02"], ["APP03"], vUSB=usb))
    needs = {each.name: each.answers.get("usb_device") for each in design.workloads}
    assert needs == {"APP01": "yes", "APP02 + APP03": None}


def test_what_an_export_does_not_show_is_listed_as_unchecked():
    (line,) = migration_obstacle_lines(listed((), ["APP01"]), "en", with_off=True)
    assert all(word in line for word in ("USB devices", "firmware", "anti-affinity rules"))


RULES = ("Cluster rule(s)", "Cluster rule name(s)")


@pytest.mark.parametrize(
    ("kinds", "names", "apart", "together"),
    [
        ("Anti Affinity", "a", ("a",), ()),
        ("Affinity", "a", (), ("a",)),
        ('"Affinity, Anti Affinity"', '"a, b"', ("b",), ("a",)),
        ("VMAntiAffinity", '"a, b"', ("a", "b"), ()),
        ("VMHostAffinity", "a", (), ()),
        ("", "a", (), ()),
    ],
)
def test_a_rule_is_read_by_its_kind(kinds, names, apart, together):
    (vm,) = designed(listed(RULES, ["app", kinds, names])).workloads[0].machines
    assert (vm.apart, vm.together) == (apart, together)


@pytest.mark.slow
def test_anti_affinity_rules_reach_the_rationale_and_the_build_plan():
    inventory = listed(
        RULES,
        ["app01", "Affinity", "together"],
        ["app02", "Affinity", "together"],
        ["north", "Anti Affinity", "separate"],
        ["south", '"Anti Affinity, Anti Affinity"', '"separate, spread"'],
        ["west", "Anti Affinity", "spread"],
    )
    advice = recommended(designed(inventory), TODAY)
    (cluster,) = values_of_all_clusters(Context(advice, "en"))
    rules = cluster.all_script_values()["Apart"]
    assert {rule["Name"]: sorted(rule["Machines"]) for rule in rules} == {
        "separate": ["north", "south"],
        "spread": ["south", "west"],
    }
    assert "north, south and west: servers on different hosts" in report(advice, "en")


@pytest.mark.slow
@pytest.mark.parametrize(("processors", "status"), [(64, "met"), (96, "at-risk")])
def test_vms_that_boot_with_bios_are_named_and_held_to_generation_1(processors, status):
    rows = [
        ("CALC", processors, "bios"),
        ("ERP", 4, "efi"),
        ("DC01", 2, "bios"),
        ("DC02", 2, "bios"),
    ]
    lines = (f"{name},poweredOn,{cpus},8192,102400,{WINDOWS},{boot}" for name, cpus, boot in rows)
    advice = recommended(designed(rvtools(vInfo=[f"{VINFO},Firmware", *lines])), TODAY)
    # the move replaces domain controllers with new VMs
    (row,) = (line for line in report(advice, "en").split("\n") if "| VM generation" in line)
    assert "| CALC: generation 1 |" in row
    assert "Windows Server 2028" in row
    assert assessment_of(advice).status == status


@pytest.mark.parametrize("label", ["トータル", "ﾄｰﾀﾙ", "累計"])
def test_a_row_of_totals_is_no_vm(label):
    found = read_text(f"サーバー名,CPU,メモリ(GB)\nAP01,2,8\nDB01,4,16\n{label},6,24")
    assert [vm.name for vm in found.machines] == ["AP01", "DB01"]


@pytest.mark.parametrize(
    ("purpose", "system"),
    [
        ("荷主向け Web (IIS)", "荷主向け Web"),
        ("検証 APサーバー", "検証 APサーバー"),
        ("Customer-facing web", "Customer-facing web"),
        ("Test DB", "Test DB"),
        ("配車 APサーバー", "配車"),
        ("Payroll DB", "Payroll"),
    ],
)
def test_a_system_is_not_named_by_a_fragment_of_its_purpose(purpose, system):
    assert read_text(f"Name,vCPU,Memory (GB),Purpose\nA1,2,8,{purpose}").machines[0].group == system


@pytest.mark.parametrize(
    ("name", "product"),
    [("SCCM-DB01", "sql-server"), ("SCCMDB1", "sql-server"), ("SCCM01", "configuration-manager")],
)
def test_the_database_of_a_microsoft_product_is_sql_server(name, product):
    assert propose(listed((), [name]))[0].product == product


def test_the_default_data_centre_of_a_lone_esxi_host_is_no_site():
    assert designed(listed(["Datacenter"], ["APP01", "ha-datacenter"])).sites[0].name == "Main site"


@pytest.mark.slow
def test_a_column_that_leaves_physical_servers_out_counts_as_read():
    found = read_text("Name,vCPU,Memory (GB),Server type\nA,2,8,Virtual\nB,2,8,Physical")
    assert (len(found.machines), found.lists[0].ignored) == (1, ())
