"""Purposes, the names of systems, and machines that are left out of a design."""

import json
from pathlib import Path

import pytest

from advise import main
from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.report import in_one, report
from facts.design_file import IncrementalWriter, load, parse, write
from facts.inventory.cells.products import (
    find_product_in_description,
    guess_product_from_name,
    old_platform_vm_kind_by_name,
)
from facts.inventory.cells.system_names import customer_system_name_by_purpose
from facts.inventory.scope import bring_back, leave_out
from knowledge.reasoning.advisor import advise
from tests.support.outputs.rationale import rows

LISTS = Path(__file__).parents[1] / "facts" / "inventories"
FILE = Path("design.yaml")
HEAD = "Name,Purpose,vCPU,Memory (GB),Power\n"
LEDGER = HEAD + "ERP01,ERP DB,4,32,on\nERP02,ERP DB,4,32,on\nFAX,Fax gateway,2,4,on\nOLD,,1,2,off\n"


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)

    def command(source, *options, status=0, language="en"):
        if isinstance(source, str):
            Path("list.csv").write_text(source, encoding="utf-8")
        files = ["list.csv"] if isinstance(source, str) else [str(source)] if source else []
        target = [] if "--update" in options else ["-o", str(FILE)]
        capsys.readouterr()
        assert main(["import", *files, "--lang", language, *target, *options]) == status
        return load(FILE).design, capsys.readouterr().err

    return command


def machines(design):
    return {vm.name: vm for workload in design.workloads for vm in workload.machines}


def reasons(design):
    return {entry.machine.name: entry.reason for entry in design.left_out}


def products(design):
    return {vm.name: own.answers["product"] for own in design.workloads for vm in own.machines}


def test_a_ledger_keeps_its_purposes_and_names_its_systems(run):
    design, _ = run(LISTS / "city-ledger.tsv", language="ja")
    assert machines(design)["JUKI-DB01"].purpose == "住民記録システム DB (Oracle 19c)"
    owners = {vm.name: own.name for own in design.workloads for vm in own.machines}
    assert owners["JUKI-AP01"] == owners["JUKI-AP02"] == "住民記録システム"
    assert owners["JUKI-DB01"] == "住民記録システム (Oracle Database)"
    assert owners["ZAIMU-AP01"] == "財務会計"
    assert (owners["FS01"], owners["WEB02"]) == ("全庁ファイルサーバ", "公開Webサーバ")


@pytest.mark.parametrize(
    ("purposes", "names"),
    [
        (["ERP SQL Server", "ERP app server 2", "Application"], ["ERP", "ERP", ""]),
        (["人事DB1号機", "人事APサーバ", "DBサーバ"], ["人事", "人事", ""]),
        (["Shop web (primary)", "shop web - secondary"], ["Shop", "Shop"]),
        (["SAP", "Office 365", "File server"], ["SAP", "Office 365", "File server"]),
    ],
)
def test_a_system_is_its_purpose_without_role_and_number(purposes, names):
    assert [*customer_system_name_by_purpose(purposes).values()] == names


def test_a_purpose_hints_at_the_product(run):
    design, _ = run(LISTS / "oracle-purposes.tsv")
    assert set(products(design).values()) == {"oracle-database"}
    assert find_product_in_description("Proxy on Oracle Linux 8") == ("", "")


def test_fragments_of_an_id_hint_at_nothing(run):
    design, _ = run(LISTS / "name-fragments.csv")
    assert [*products(design).values()] == ["other"] * 3
    assert sum(vm.memory_gb for vm in machines(design).values()) == 20
    assert guess_product_from_name("img-7f3dc91ab2", "") == ("", "")
    assert (
        guess_product_from_name("DC01-5e1f77b0-91c2-4e07-addc-0f3b6a9e1c55", "")[0]
        == "ad-domain-controller"
    )


@pytest.mark.slow
def test_the_platforms_own_machines_are_left_out_and_named(run):
    design, summary = run(LISTS / "platform-machines.csv")
    ((name, machine),) = machines(design).items()
    assert (name, machine.processors, machine.memory_gb, machine.disk_gb) == ("app01", 4, 16, 100)
    assert [*reasons(design).values()] == ["controller", "controller", "clone", "clone"]
    assert all(name in summary for name in reasons(design))
    text = report(advise(design, "2026-12-26"), "en")
    assert "Of the 5 VMs in the inventory, one is in scope." in text
    assert "we leave out 4 VMs." in text
    assert "2 storage controllers of the old platform" in text
    left_out = [row["VM"] for row in rows(text, "VM") if row["Runs on"].startswith("Left out")]
    assert left_out == [*reasons(design)]


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("stCtlVM-FCH2045V0B3", "controller"),
        ("OmniStackVC-10-1-1-21", "controller"),
        ("replica-0c3f1b6e-aaaa-4bbb-8ccc-0123456789ab", "clone"),
        ("NTNX-files-1", ""),
        ("replica-db01", ""),
        ("cp-parent-portal", ""),
    ],
)
def test_only_a_whole_name_marks_a_machine_of_the_platform(name, reason):
    assert old_platform_vm_kind_by_name(name, "") == reason


def test_a_list_may_mark_its_controllers(run):
    machines = [{"name": n, "vcpu": 8, "memory_gb": 32, "controllerVm": n == "a"} for n in "ab"]
    assert reasons(run(json.dumps(machines))[0]) == {"a": "controller"}


@pytest.mark.slow
def test_a_desktop_estate_is_called_one(run):
    rows = "Name,OS,vCPU,Memory (GB)\nPC1,Windows 10,2,4\nPC2,Windows 11,2,4\nAPP,Win2022,2,4\n"
    design, summary = run(rows)
    assert "desktop estate: 2" in summary
    assert "desktop estate: 2" in report(advise(design, "2026-12-26"), "en")
    assert "desktop" not in run(rows + "APP2,Win2022,2,4\n")[1]


def test_an_update_keeps_purposes_and_exclusions(run):
    run(LEDGER, "--exclude", "fax", "--without-off")
    newer = "Name,vCPU,Memory (GB),Power\nERP01,8,32,on\nERP02,8,32,on\nFAX,2,8,on\nOLD,1,2,off\n"
    design, _ = run(newer, "--update", str(FILE))
    assert reasons(design) == {"FAX": "chosen", "OLD": "off"}
    fax = next(entry.machine for entry in design.left_out if entry.machine.name == "FAX")
    assert (fax.purpose, fax.memory_gb) == ("Fax gateway", 8)
    assert (machines(design)["ERP01"].purpose, machines(design)["ERP01"].processors) == (
        "ERP DB",
        8,
    )
    design, _ = run(newer.replace("off", "on"), "--update", str(FILE), "--include", "FAX")
    assert not design.left_out
    assert machines(design)["FAX"].purpose == "Fax gateway"


def test_a_machine_that_is_gone_is_no_longer_left_out(run):
    run(LEDGER, "--exclude", "FAX")
    assert not run(LEDGER.replace("FAX,Fax gateway,2,4,on\n", ""), "--update", str(FILE))[
        0
    ].left_out


@pytest.mark.slow
def test_machines_are_left_out_and_brought_back_without_the_list(run):
    before, _ = run(LEDGER)
    design, summary = run(None, "--update", str(FILE), "--exclude", "ERP02", "--exclude", "F*")
    assert reasons(design) == {"ERP02": "chosen", "FAX": "chosen"}
    assert "2 of 4" in summary
    assert IncrementalWriter().write(design) == write(design)
    listed = rows(in_one(advise(design, "2026-12-26"), "ja"), "配置先")
    assert [row["仮想マシン"] for row in listed if "対象外" in row["配置先"]] == ["ERP02", "FAX"]
    design, _ = run(None, "--update", str(FILE), "--include", "chosen")
    assert {own.name: own for own in design.workloads} == {
        own.name: own for own in before.workloads
    }
    assert run(None, "--update", str(FILE), "--exclude", "*", status=2)[0] == design


def test_a_workload_without_a_list_is_left_out_as_a_whole_and_returns_to_its_tier():
    design = parse(
        "schema: 1\ntiers: [{name: Gold, tolerated: {outage: 5 min}}]\n"
        "sites: [{name: Main, host_release: 2025}]\nworkloads:\n"
        "- {name: A, site: Main, product: other, guest_system: 2022, depends_on: B}\n"
        "- {name: B, site: Main, product: other, guest_system: 2003, tier: Gold, memory: 4}\n"
    ).design
    smaller = leave_out(design, {"B": []}, "unsupported")
    assert parse(write(smaller)).design == smaller
    assert reasons(smaller) == {"B": "unsupported"}
    back = bring_back(smaller, smaller.left_out, "en")
    assert back.workload("B").answers == design.workload("B").answers


def test_a_questionnaire_carries_purposes_measurements_and_what_is_left_out(run):
    rows = "ERP01,ERP DB,4,32,62.5\nFAX,Fax gateway,2,4,3\n"
    design, _ = run(f"Name,Purpose,vCPU,Memory (GB),Peak CPU %\n{rows}", "--exclude", "FAX")
    result = read_questionnaire("a.xlsx", questionnaire_workbook("ja", design), "ja")
    assert (result.problems, result.design.left_out) == ((), design.left_out)
    assert machines(result.design) == machines(design)


def test_a_wrong_reason_is_a_problem_of_the_file():
    text = "schema: 1\nleft_out: |\n  name,processors,memory_gb,disk_gb,reason\n  A,,,,lost\n"
    (problem,) = parse(text).problems
    assert (problem.code, problem.line, problem.found) == ("machines-word", 4, "lost")


def test_refusals_at_limits_name_their_cause(run, capsys):
    assert "at most 2,500 columns, found 2,501" in run("a," * 2500 + "a\n", status=2)[1]
    rows = "".join(f"vm{n},2,4,class {n}\n" for n in range(9))
    listed = f"Name,vCPU,Memory (GB),Importance\n{rows}"
    assert "found 9" in run(listed, "--tiers", "importance", status=2)[1]
    signature = "- {name: v, date: 2026-01-01, advised: 'a: b', design: c}\n"
    FILE.write_text("schema: 1\nsigned:\n" + signature * 100, encoding="utf-8")
    for name, cause in (("v101", "at most 100 signatures"), ("v" * 101, "at most 100 characters")):
        assert main(["sign", str(FILE), "--name", name, "--lang", "en"]) == 2
        assert cause in capsys.readouterr().err


def test_what_retires_is_told_from_what_stays(run):
    plans = ("Migrate", "Retire", "Retain", "Stay on VMware", "廃止予定")
    lines = (f"M{number},2,8,{plan}" for number, plan in enumerate(plans))
    design, _ = run("\n".join(["Name,vCPU,Memory (GB),Disposition", *lines]))
    assert reasons(design) == {
        **dict.fromkeys(("M1", "M4"), "retired"),
        **dict.fromkeys(("M2", "M3"), "out-of-scope"),
    }


PLATFORM_LEDGER = """VM名,システム,用途,vCPU,メモリ(GB),ディスク(GB),OS
WEB01,受発注,IIS,2,8,80,Windows Server 2022
DB01,受発注,PostgreSQL,4,16,300,Red Hat Enterprise Linux 9
MON01,仮想基盤,監視,2,8,100,Windows Server 2022
VCSA01,仮想基盤,vCenter Server,4,20,500,VMware Photon OS
SV01,仮想基盤,仮想化ホスト,32,512,500,Windows Server 2022
SV02,仮想基盤,本番,32,512,500,VMware ESXi 7.0
SV03,仮想基盤,,32,512,500,Windows Server 2022
"""


def test_only_the_hosts_of_the_platform_are_no_vms(run):
    design, _ = run(PLATFORM_LEDGER, language="ja")
    assert reasons(design) == {"VCSA01": "platform"}
    assert {*machines(design)} == {"WEB01", "DB01", "MON01"}


@pytest.mark.slow
def test_the_table_of_systems_names_a_split_system_once(run):
    design, _ = run(PLATFORM_LEDGER, language="ja")
    assert "| 3 | 受発注 (2 台)、仮想基盤 |" in report(advise(design, "2026-12-28"), "ja")
