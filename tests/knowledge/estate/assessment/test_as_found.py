"""An estate in operation is judged as it is, and what an import doubts reaches the result."""

import pytest

from documents.summaries.imported_inventory import import_inventory_files
from facts.design_file import load, parse
from hyperv_ha_advisor import assess, report
from knowledge.fixes.for_check.cures import cure_for_row
from tests.support.designs.sized_designs import AS_OF, sized_design
from tests.support.paths import ROOT

FILES = ROOT / "tests/facts/inventories"
MAIN = (FILES / "running-cluster" / "main.csv").read_text(encoding="utf-8-sig")
DR = (FILES / "running-cluster" / "dr.csv").read_text(encoding="utf-8-sig")


def judged(*texts):
    files = [(f"{number}.csv", text.encode()) for number, text in enumerate(texts)]
    return assess(parse(import_inventory_files(files, "en").design).design, AS_OF)


def host_loss(result):
    rows = (row for row in result.assessment.rows if row.workload and row.event == "host-loss")
    return {(row.workload, row.reason, row.status) for row in rows}


@pytest.mark.slow
def test_what_the_collector_saw_decides():
    result = judged(MAIN)
    assert host_loss(result) == {
        ("ERP01", "not-clustered", "not-met"),
        ("DC01 + DC02", "restart", "met"),
        ("DC01 + DC02", "partners-on-one-host", "at-risk"),
        ("SQL01 + SQL02", "restart", "met"),
        ("SQL01 + SQL02", "partners-on-one-host", "at-risk"),
        ("FS01", "restart", "met"),
    }
    assert result.assessment.blueprint.workloads["SQL01 + SQL02"].group.kind == "fci"
    text = report(result, "en")
    assert "Make ERP01 a clustered role" in text
    assert "This witness is recommended; the existing one is not specified." in text


def test_the_same_estate_in_good_order_is_met():
    sound = MAIN.replace('"2","False",', '"2","True",')
    for name in ("SQL02", "DC02"):
        for host in ("HV01", "HV02"):
            sound = sound.replace(
                f'"{host}","20348","32","256","{name}"', f'"HV03","20348","32","256","{name}"'
            )
    assert host_loss(judged(sound)) == {
        ("ERP01", "restart", "met"),
        ("DC01 + DC02", "other-controller", "met"),
        ("SQL01 + SQL02", "takeover", "met"),
        ("FS01", "restart", "met"),
    }


def test_standalone_hosts_get_no_protection_that_they_lack():
    lines = [line for line in MAIN.splitlines() if '"SQL0' not in line and '"DC02"' not in line]
    alone = (
        "\n".join(lines).replace('"TKY-CL","iscsi"', '"",""').replace('"2","True"', '"2","False"')
    )
    assert {status for _, _, status in host_loss(judged(alone))} == {"not-met"}


def test_a_replica_on_another_cluster_is_a_copy_at_a_second_site():
    blueprint = judged(MAIN, DR).assessment.blueprint
    assert [*blueprint.sites] == ["OSA-CL", "TKY-CL"]
    copies = {name: workload.copy for name, workload in blueprint.workloads.items()}
    assert [name for name, copy in copies.items() if copy and copy.is_on_another_cluster] == [
        "FS01"
    ]
    assert [cluster.hosts for cluster in blueprint.clusters.values()] == [2, 3]
    copy = blueprint.workloads["FS01"].copy
    assert (copy.kind, copy.target, copy.interval_s) == ("hyper-v-replica", "OSA-CL-1", 900)
    assert "not in the files" in "\n".join(
        import_inventory_files([("a.csv", MAIN.encode())], "en").summary
    )


def test_a_described_site_is_judged_as_described():
    result = assess(load(FILES / "running-cluster" / "as-is.yaml").design, AS_OF)
    blueprint = result.assessment.blueprint
    (cluster,) = blueprint.clusters.values()
    assert (cluster.witness, cluster.single_networks) == (None, ("iscsi-host",))
    assert (blueprint.workloads["ERP"].host_layer, blueprint.unfollowed) == ("nothing", ())
    assert {status for _, _, status in host_loss(result)} == {"not-met"}
    row = next(row for row in result.assessment.rows if row.workload == "FS")
    assert [(key.question, value) for key, value in cure_for_row(result.advice, row).changes] == [
        ("wishes.witness", "disk")
    ]


def test_a_planned_site_still_gets_the_recommended_witness():
    design = sized_design({"A": {"host_count": 2, "wishes": {"witness": "nothing"}}, "APP": {}})
    assert assess(design, AS_OF).assessment.blueprint.clusters["A-1"].witness is not None


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_doubt_follows_its_figure_into_the_report(language):
    result = judged(
        "VM,CPU,RAM,Disk (GB),Archive (GB),OS\nA,4,16,100,900,Win2022\nB,4,16,50,,Win2022\n"
    )
    (row,) = (row for row in result.assessment.rows if row.status != "met")
    assert (row.status, row.reason, row.machines) == ("unknown", "figure-in-doubt.disk", ("A",))
    words = {"en": "unsure of the disk space", "ja": "ディスク容量を確定できなかった"}[language]
    assert words in report(result, language).partition("## 2")[0]


def test_no_hosts_are_ordered_from_a_list_without_memory():
    result = judged((FILES / "no-memory.csv").read_text(encoding="utf-8"))
    assert result.status == "unknown"
    assert [item.kind for item in result.assessment.order_items] == ["backup-capacity"]
    unsized = sized_design({"A": {"host_memory": None}, "APP": {"memory": None}})
    assert assess(unsized, AS_OF).status == "met"


@pytest.mark.slow
def test_a_list_without_processors_is_unknown():
    result = judged("VM,OS,RAM (GB),Disk (GB)\nA,Win2022,16,100\nB,Win2022,16,100")
    assert result.status == "unknown"
    assert [item.kind for item in result.assessment.order_items] == ["backup-capacity"]
    without_disks = judged("VM,OS,vCPU,RAM (GB)\nA,Win2022,2,16\nB,Win2022,2,16").assessment
    assert "disk" in [skipped.check for skipped in without_disks.unchecked]
    assert judged("VM,OS,vCPU,RAM,Disk\nA,Win2022,2,16,100\nB,Win2022,2,16,100").status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(("role", "clusters", "sure"), [("", 1, False), ("Exchange 2019", 2, True)])
def test_a_name_alone_buys_no_cluster(role, clusters, sure):
    rows = "".join(f"app{number},8,16,100,,Win2022\n" for number in range(300))
    result = judged(f"VM,vCPU,RAM,Disk,Role,OS\nEXCH01,8,64,500,{role},Win2022\n{rows}")
    assert len(result.assessment.blueprint.clusters) == clusters
    assert any(row.reason == "figure-in-doubt.product" for row in result.assessment.rows) != sure


def test_a_planned_replica_does_not_stand_in_for_a_missing_role():
    listed = "name,processors,memory_gb,disk_gb,clustered\nERP,2,8,50,no\n"
    needs = {"survive": {"site": True}, "second_copy": {"site": "B"}, "machines": listed}
    result = assess(sized_design({"A": {"standing": True}, "B": {}, "ERP": needs}), AS_OF)
    assert host_loss(result) == {("ERP", "not-clustered", "not-met")}
    assert result.assessment.blueprint.workloads["ERP"].copy.kind == "hyper-v-replica"


def test_a_stated_replica_protects_a_machine_that_is_no_role():
    listed = "name,processors,memory_gb,disk_gb,clustered\nERP,2,8,50,no\n"
    needs = {"wishes": {"second_copy": "hyper-v-replica"}, "machines": listed}
    needs |= {"survive": {"site": True}, "second_copy": {"site": "B"}}
    result = assess(sized_design({"A": {"standing": True}, "B": {}, "ERP": needs}), AS_OF)
    assert host_loss(result) == {("ERP", "start-replica", "met")}


@pytest.mark.parametrize(("host", "way"), [("HV1", "restart"), ("HV2", "takeover")])
def test_a_standby_beside_its_primary_takes_nothing_over(host, way):
    listed = f"name,processors,memory_gb,disk_gb,host\nDB1,2,8,50,HV1\nDB2,2,8,50,{host}\n"
    group = {"product": "sql-server", "deployment": "ag", "machines": listed}
    found = host_loss(assess(sized_design({"A": {"standing": True}, "DB": group}), AS_OF))
    assert {reason for _, reason, status in found if status == "met"} == {way}
