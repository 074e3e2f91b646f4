"""What an inventory says reaches the design file, the advice and the plan of the move."""

import pytest

from documents.report import appendices, report
from documents.summaries.imported_inventory import import_inventory_files
from facts.design_file import parse
from knowledge.estate.planning.leaving_vsphere import plan_vsphere_migration
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.inputs.workbooks import workbook

AS_OF = "2026-12-22"
RANGE, W2022 = "Microsoft Windows Server 2016 or later (64-bit)", "Windows Server 2022"


def run(content):
    result = import_inventory_files(
        [("list", content.encode() if isinstance(content, str) else content)], "en"
    )
    return parse(result.design).design, "\n".join(result.summary)


def test_ranges_releases_controllers_and_real_names():
    design, _ = run(f"""VM,Powerstate,CPUs,Memory,Annotation,OS according to the VMware Tools
dc-a,poweredOn,2,4096,,{RANGE}
dc-b,poweredOn,2,4096,,{W2022}
sql-a,poweredOn,4,16384,SQL Server 2022 Standard,{RANGE}
alpha,poweredOn,2,4096,connects to SQL Server 2019,{W2022}
beta1,poweredOn,2,4096,,{W2022}
beta2,poweredOff,2,4096,,{W2022}
""")
    assert [item.name for item in design.workloads] == [
        "dc-a + dc-b",
        "sql-a",
        "alpha",
        "beta1",
        "beta2",
    ]
    controllers, sql, alpha, *_ = design.workloads
    assert [vm.guest_system for vm in controllers.machines] == ["2016-or-later", "2022"]
    assert (controllers.answers["instances"], alpha.answers["product"]) == (2, "other")
    stated = [sql.answers[key] for key in ("guest_system", "product_release", "sql_edition")]
    assert stated == ["2016-or-later", "2022", "standard"]
    assert design.sites[0].answers["vsphere.leaving"] == "yes"


def test_a_range_gets_a_host_cluster():
    design, _ = run(f"VM,CPU,RAM,Disk,OS\nSQL01,4,32,500,{RANGE}\nAPP01,2,8,100,{W2022}")
    assert recommended(design, AS_OF).decision("platform", "Main site").racing == ("host-cluster",)


@pytest.mark.slow
def test_releases_are_kept_beyond_forty_workloads():
    roles = ("sql", "web", "fs", "dns", "dhcp", "app")
    rows = [
        f"{role}-{site}{year},2,8,Win{year},S{site}"
        for role in roles
        for site in range(4)
        for year in (2019, 2022)
    ]
    design, _ = run("\n".join(["VM,CPU,RAM,OS,Site", *rows]))
    assert (
        sorted(item.answers["guest_system"] for item in design.workloads)
        == ["2019"] * 24 + ["2022"] * 24
    )


def test_source_clusters_used_space_and_an_empty_site():
    design, summary = run(
        "VM,CPU,RAM,In Use MiB,Datacenter,Cluster\nA1,2,8,81920,East,General\nA2,2,8,,,DMZ"
    )
    assert [site.name for site in design.sites] == ["East"]
    assert [[(vm.cluster, vm.used_gb) for vm in item.machines] for item in design.workloads] == [
        [("DMZ", None)],
        [("General", 80)],
    ]
    assert "DMZ, General" in summary
    assert "A2 → East" in summary


def test_too_many_sites_are_merged_with_a_notice():
    design, summary = run("VM,CPU,RAM,Site\n" + "".join(f"M{n},2,8,S{n}\n" for n in range(61)))
    assert len(design.sites) == 1
    assert "more sites than a design holds" in summary


def test_either_column_on_sql_server_counts():
    design, _ = run(
        "Machine Name,SQL Discovery Server Count,Is SQL Service Present,Cores\nA,1,False,4"
    )
    assert design.workloads[0].answers["product"] == "sql-server"


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_no_machine_gets_a_method_that_cannot_move_it(language):
    systems = [W2022] * 4 + ["Windows Server 2003", "Solaris 10", "SUSE Linux", RANGE]
    rows = [[f"M{n}", 4, 16384, system, f"[store{n}] a.vmx"] for n, system in enumerate(systems)]
    tabs = {
        "vInfo": [["VM", "CPUs", "Memory", "OS according to the VMware Tools", "Path"], *rows],
        "vDatastore": [["Name", "Type"], ["store0", "VMFS"], ["store1", "vsan"]],
        "vSnapshot": [["VM", "Name"], ["M2", "before update"]],
        "vDisk": [["VM", "Capacity MiB", "Raw"], ["M0", 102400, False], ["M3", 102400, True]],
    }
    design, summary = run(workbook(tabs))
    assert "disks on vSAN (1): M1" in summary
    advice = advise(design, AS_OF)
    assert plan_vsphere_migration(advice, "Main site").ways == {
        "converted": ("M0", "M7"),
        "switched-off": ("M6",),
        "prepared": ("M1", "M2"),
        "reinstalled": ("M3",),
        "replaced": ("M4", "M5"),
    }
    text = report(advice, language)
    listed = appendices(advice, language)["machines"].splitlines()
    (unsupported,) = (line for line in listed if line.startswith("| M4 "))
    assert phrase("scope.unsupported", language) in unsupported
    (replaced,) = (
        it for it in text.splitlines() if phrase("leaving.why.replaced", language)[:-1] in it
    )
    assert replaced.startswith("| M4")
    for obstacle, name in {"vsan": "M1", "snapshot": "M2", "raw-disk": "M3"}.items():
        assert (
            f"| {phrase(f'leaving.obstacle.{obstacle}', language)} | {name}".lower() in text.lower()
        )


def test_a_file_of_the_collector():
    common = "hv-inventory/2,C1"
    design, summary = run(f"""schema,cluster,host,host_build,name,state,processors,memory_gb,\
memory_assigned_gb,disk_gb,unread_disks,shared_disks,shared_sizes_gb,replicated_bytes,\
replication_seconds
{common},HV1,20348,SQL1,Running,4,8,8,1100,0,s.vhds,1000,,
{common},HV2,20348,SQL2,Running,4,8,8,1100,0,s.vhds,1000,,
{common},HV2,20348,APP,Running,4,1,24,100,1,,,{2**27},300
{common},HV3,,,HostUnreachable,,,,,,,,,
""")
    assert "Memory: 40 GB (to be confirmed); Disks: 1,300 GB (to be confirmed)" in summary
    assert "HV3" in summary
    assert "size could not be read" in summary
    stated = {key: value for key, value in design.sites[0].answers.items() if value != "unknown"}
    assert stated == {
        "host_release": "2022",
        "standing": "yes",
        "host_count": 3,
        "old_hosts.listed": "C1: 3 hosts",
    }
    assert design.workload("APP").answers["second_copy.changed_gb"] == 288 / 8


@pytest.mark.parametrize(
    ("system", "way"),
    [
        ("Red Hat Enterprise Linux 9 (64-bit)", "converted"),
        ("Red Hat Enterprise Linux 8 (64-bit)", "switched-off"),
        ("RHEL 7.9", "switched-off"),
        ("Debian GNU/Linux 12 (64-bit)", "converted"),
        ("Debian GNU/Linux 10 (64-bit)", "switched-off"),
    ],
)
def test_only_the_linux_releases_that_microsoft_lists_are_copied_while_running(system, way):
    head = "VM,Powerstate,CPUs,Memory,OS according to the VMware Tools"
    design, _ = run(f"{head}\nalpha,poweredOn,2,4096,{system}")
    assert plan_vsphere_migration(advise(design, AS_OF), "Main site").ways == {way: ("alpha",)}
