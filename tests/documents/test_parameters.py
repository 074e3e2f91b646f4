"""A parameter sheet that people have filled in gives the build plan its values."""

from __future__ import annotations

import itertools
import json
import re
import zipfile
from pathlib import Path
from typing import Any

import pytest

from advise import main
from documents.handover.build.parameters import FILL_IN, NOTHING, Parameters
from documents.handover.build.plan import build_plan_files
from documents.handover.parameters.reading import read_parameter_sheet
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from facts.design import Design, Entity
from facts.design_file import load
from knowledge.advice import Advice
from knowledge.estate.exit_codes import UNUSABLE_INPUT
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES
from tests.support.example_advice import AS_OF, advised
from tests.support.inputs.edited_workbook import RELEASED
from tests.support.inputs.filled_sheet import Filler, design_advice, filled, read_filled, usual
from tests.support.outputs.workbook_cells import cells_of
from tests.support.random_designs import random_design
from tests.support.screens.screen_driver import EXAMPLES as PATHS

REFERENCE = "reference-design-2022"
BY_HAND = {"MediaType", "FrequencySec"}
"""Values that rest on a decision still open."""


def sites_of(files: dict[str, bytes]) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = json.loads(files["values.json"])["Sites"]
    return found


def to_fill_in(value: Any, at: str = "") -> set[str]:
    """Names of the values that still have to be filled in."""
    if isinstance(value, dict):
        return {one for name, part in value.items() for one in to_fill_in(part, name)}
    if isinstance(value, list):
        return {one for part in value for one in to_fill_in(part, at)}
    return {at} if value == FILL_IN else set()


def read(advice: Advice, fill: Filler, language: str = "en") -> list[dict[str, Any]]:
    found = read_parameter_sheet(
        "p.xlsx", filled(parameter_sheet_xlsx(advice, language), fill), language
    )
    assert found.problems == ()
    return sites_of(build_plan_files(advice, language, found))


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_filled_sheet_gives_the_plan_its_values(language: str) -> None:
    yokohama, okayama = read(advised(REFERENCE), usual({"prefix": "２４"}), language)
    host = yokohama["Hosts"][2]
    assert host["Name"] == "C1-03"
    assert host["Addresses"][0]["Address"] == "10.1.11.13"
    assert host["Addresses"][0]["PrefixLength"] == 24
    assert yokohama["ClusterNetworks"][0]["Subnet"] == "10.1.11.0"
    assert yokohama["Cluster"]["Name"] == "C1-CL"
    assert yokohama["Witness"] == {"Kind": "disk", "Disk": "witness1"}
    assert yokohama["Replication"][0]["Server"] == "C2-RB.example.test"
    assert okayama["ReplicaServer"]["PrimaryServers"] == ["C1-RB.example.test"]
    assert to_fill_in([yokohama, okayama]) == set()


@pytest.mark.release
def test_what_the_plan_needs_has_room_in_the_sheet() -> None:
    without_room = {}
    for seed in range(10):
        advice = advise(random_design(seed), AS_OF)
        left = to_fill_in(read(advice, usual({"volume-size": "4096"}))) - BY_HAND
        if left:
            without_room[seed] = left
    assert without_room == {}


@pytest.mark.release
def test_an_empty_sheet_changes_nothing() -> None:
    advice = advised(REFERENCE)
    found = read_parameter_sheet("p.xlsx", parameter_sheet_xlsx(advice, "ja"), "en")
    assert found == NOTHING
    assert build_plan_files(advice, "en", found) == build_plan_files(advice, "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "witness", "place"),
    [
        ({"shared_storage.iscsi": "yes"}, "disk", "Disk"),
        ({"shared_storage.s2d": "yes", "witness.azure": "yes"}, "cloud", "Account"),
        ({"shared_storage.s2d": "yes"}, "file-share", "Path"),
        ({"shared_storage.s2d": "yes", "witness.share": "device"}, "usb-share", "Path"),
    ],
)
def test_every_witness_has_its_value(answers: dict[str, str], witness: str, place: str) -> None:
    site = Entity("A", {"host_release": "2022", "host_count": 2, **answers})
    workload = Entity("W", {"site": "A", "product": "other", "guest_system": "2022"})
    advice = advise(Design({}, (site,), (), (workload,)), AS_OF)
    assert advice.decision("witness", "A").chosen == witness
    assert read(advice, usual())[0]["Witness"][place] == "witness1"


@pytest.mark.slow
def test_each_row_of_volumes_is_one() -> None:
    rows = [
        {("Yokohama", "volume-name"): name, ("Yokohama", "volume-disk"): disk}
        for name, disk in (("CSV1", "a1"), ("CSV2", "a2"))
    ]
    yokohama, _ = sites_of(build_plan_files(advised(REFERENCE), "en", Parameters(tuple(rows))))
    assert [(one["Name"], one["Disk"]) for one in yokohama["Volumes"]] == [
        ("CSV1", "a1"),
        ("CSV2", "a2"),
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "written", "said"),
    [
        ("address", "10.0.0", "expected an IP address, found 10.0.0."),
        ("prefix", "240", "expected a number within the range, found 240."),
        ("prefix", "64", "expected a prefix length that fits the address, found 64."),
        ("vlan", "VLAN 10", "expected a number within the range, found VLAN 10."),
    ],
)
def test_what_does_not_fit_is_told_with_its_cell(kind: str, written: str, said: str) -> None:
    sheet = filled(parameter_sheet_xlsx(advised(REFERENCE), "en"), usual({kind: written}))
    found = read_parameter_sheet("p.xlsx", sheet, "en").problems
    assert found
    assert {one.partition(": ")[2] for one in found} == {said}
    assert re.fullmatch(r"p\.xlsx, Addresses![A-Z]\d+: .*", found[0])


def test_one_value_in_several_places_is_the_same() -> None:
    turn = itertools.count()

    def differing(key: tuple[str, ...]) -> str:
        return f"NIC {next(turn)}" if key == ("Yokohama", "adapter", "1") else ""

    sheet = filled(parameter_sheet_xlsx(advised(REFERENCE), "en"), differing)
    found = read_parameter_sheet("p.xlsx", sheet, "en").problems
    assert len(found) == 3, "of the four hosts, three differ from the first"
    assert "NIC 1 here, but NIC 0 in Ports!D3" in found[0]


@pytest.mark.parametrize("content", [b"", b"VM,CPUs\nA,2\n", b"PK\x03\x04"])
def test_another_file_is_refused(content: bytes) -> None:
    assert len(read_parameter_sheet("p.xlsx", content, "ja").problems) == 1


@pytest.mark.release
def test_the_command_takes_a_filled_sheet(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    design, sheet, plan = (
        next(one for one in PATHS if one.stem == REFERENCE),
        tmp_path / "p.xlsx",
        tmp_path / "plan.zip",
    )
    build = ["build", str(design), "--lang", "en", "--parameters", str(sheet), "-o", str(plan)]
    sheet.write_bytes(filled(parameter_sheet_xlsx(advised(REFERENCE), "en"), usual()))
    assert main(build) == main(["json", str(design)])
    with zipfile.ZipFile(plan) as files:
        sites = json.loads(files.read("values.json"))["Sites"]
    assert to_fill_in(sites) == set()
    sheet.write_bytes(b"VM,CPUs\n")
    capsys.readouterr()
    assert main(build) == UNUSABLE_INPUT
    assert "is not a parameter sheet" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "cell", "reason"),
    [
        (
            {("address", host, "management", "1"): "10.1.11.50" for host in "12"},
            "Addresses!G",
            "already taken",
        ),
        ({("gateway", "2"): "10.9.9.1"}, "Addresses!I", "does not fit the subnet"),
        ({"cluster-address": "10.9.9.9"}, "Site and cluster!C", "does not fit the subnet"),
        ({"cluster-address": "10.1.11.255"}, "Site and cluster!C", "does not fit the subnet"),
        ({("iscsi-portal", "1"): "10.1.42.99"}, "Site and cluster!C", "does not fit the subnet"),
        ({("host-name", "1"): "A" * 16}, "Hosts!C3", "up to 15"),
        ({("host-name", "1"): "hv", ("host-name", "2"): "HV"}, "Hosts!C4", "taken by Hosts!C3"),
        ({("adapter", "2"): "nic1"}, "Ports!D4", "taken by Ports!D3"),
        ({("host-name", "1"): "TBD"}, "Hosts!C3", "found TBD"),
        ({("adapter", "2"): "〃"}, "Ports!D4", "the value itself"),
        ({"chap-user": "未定"}, "Site and cluster!C", "the value itself"),
        ({"domain": "本社ドメイン"}, "Site and cluster!C", "a DNS name"),
        ({"organizational-unit": "example.test/Hosts"}, "Site and cluster!C", "distinguished name"),
        ({"dns-servers": "10.0.0"}, "Site and cluster!C", "expected an IP address"),
        ({"witness": "lun1"}, "Volumes!H4", "already taken"),
        ({("address", "1", "iscsi-host", "4"): "10.1.41.99"}, "Addresses!G", "shares a subnet"),
        ({("subnet", "csv", "1"): "10.1.21.0/30"}, "Site and cluster!C", "too small"),
    ],
)
def test_entries_that_cannot_work_are_named_and_stop_their_step(changes, cell, reason):
    advice = design_advice("iscsi")
    result = read_filled(advice, changes)
    assert any(f"p.xlsx, {cell}" in line and reason in line for line in result.problems)
    assert to_fill_in(sites_of(build_plan_files(advice, "en", result)))


@pytest.mark.slow
def test_two_clusters_may_share_a_witness_share_but_not_a_witness_disk():
    (problem,) = read_filled(design_advice("replica"), {"witness": "lun99"}).problems
    assert "already taken" in problem
    on_s2d = design_advice("replica", ("fc-san: yes", "s2d: yes"))
    assert read_filled(on_s2d, {"witness": r"\\fs\witness"}).problems == ()


@pytest.mark.slow
def test_cells_are_read_as_engineers_write_them():
    typed = {
        "domain": "ｅｘａｍｐｌｅ．ｔｅｓｔ",
        ("prefix", "1", "management", "1"): "255.255.255.0",
        ("vlan", "management"): "タグなし",
        "mpio-vendor": "－",
        "mpio-product": "N/A",
        "replica-folder": "C:￥ClusterStorage￥Volume2",
        "replica-certificate": "\u200eab 12 cd",
    }
    advice = design_advice("replica")
    result = read_filled(advice, typed)
    main, _ = sites_of(build_plan_files(advice, "en", result))
    assert (result.problems, main["Domain"], main["Multipath"]) == ((), "example.test", None)
    management = main["Hosts"][0]["Addresses"][0]
    assert (management["PrefixLength"], management["Vlan"]) == (24, 0)
    assert main["ReplicaServer"]["Storage"] == r"C:\ClusterStorage\Volume2"
    assert main["ReplicaServer"]["Thumbprint"] == "AB12CD"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("written", "unit"),
    [
        ("", None),
        ("OU=Ｈ棟,ou=Hosts, DC=example,DC=test", "OU=Ｈ棟,ou=Hosts, DC=example,DC=test"),
        ("OU=A¥, B,DC=test", "OU=A\\, B,DC=test"),
    ],
)
def test_the_organizational_unit_is_optional_and_kept_as_written(written, unit):
    advice = design_advice("iscsi")
    result = read_filled(advice, {"organizational-unit": written})
    (site,) = sites_of(build_plan_files(advice, "en", result))
    assert (result.problems, site["OrganizationalUnit"]) == ((), unit)


def test_proposals_give_way_to_entries():
    changes = {("address", "3", "management", "1"): "10.1.11.11", ("vlan", "management"): "0"}
    result = read_filled(design_advice("iscsi"), changes)
    addresses = [result.value(("Main", "address", host, "management", "1")) for host in "123"]
    assert addresses == ["10.1.11.12", "10.1.11.13", "10.1.11.11"]
    assert (result.problems, result.value(("Main", "vlan", "management"))) == ((), 0)


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_filled_released_sheet_is_enough_to_build_the_hosts(language):
    advice = advise(load(RELEASED / "two.yaml").design, AS_OF)
    current = read_filled(advice)
    sheet = filled(
        (RELEASED / f"parameters.{language}.xlsx").read_bytes(),
        lambda key: str(current.value(key) or ""),
    )
    result = read_parameter_sheet("p.xlsx", sheet, "en", advice)
    for site in sites_of(build_plan_files(advice, "en", result)):
        # The design has since gained a machine, which that sheet cannot name.
        assert {key for key in site if to_fill_in(site[key])} <= {
            "Machines",
            "Apart",
            "VirtualMachines",
        }


@pytest.mark.slow
def test_each_cluster_of_a_site_has_its_own_hosts_machines_and_copies():
    advice = design_advice(
        "replica",
        ("host_count: 2", 'host_count: 5, clusters: {plan: "general: 3; general: 2, 16 cores"}'),
        ("adapters_speed", "host_cores: 32, host_memory: 200, adapters_speed"),
        ("instances: 1", "instances: 20"),
    )
    result = read_filled(advice)
    clusters = sites_of(build_plan_files(advice, "en", result))
    assert (result.problems, to_fill_in(clusters)) == ((), set())
    assert [(item["Name"], len(item["Hosts"])) for item in clusters] == [
        ("Main-1", 3),
        ("Main-2", 2),
        ("DR-1", 3),
        ("DR-2", 2),
    ]
    assert (clusters[1]["Hosts"][0]["Drawn"], clusters[1]["Hardware"]["Cores"]) == ("HV-04", 16)
    receivers = {f"{item['Broker']['Name']}.example.test": item for item in clusters}
    for source in clusters[:2]:
        own = {name for name in source["Machines"] if name.startswith("APP")}
        assert {copy["Machine"] for copy in source["Replication"]} == own != set()
        for copy in source["Replication"]:
            allowed = receivers[copy["Server"]]["ReplicaServer"]["PrimaryServers"]
            assert f"{source['Broker']['Name']}.example.test" in allowed
    _, headings, *rows = cells_of(parameter_sheet_xlsx(advice, "en"))["Hosts"]
    assert [float(row[headings.index("Installed memory (GB)")]) > 200 for row in rows] == [
        True
    ] * 10
