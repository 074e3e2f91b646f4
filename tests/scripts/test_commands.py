"""The collector runs, and every script keeps to commands and syntax that Windows has."""

import json
import os
from pathlib import Path

import pytest

from facts.inventory.reading import read
from tests.support.inputs.filled_sheet import DESIGNS
from tests.support.outputs.simulated_estate import changed

pytestmark = pytest.mark.powershell
ROOT = Path(__file__).parents[2]
REFERENCE = Path(os.environ.get("ADVISOR_CMDLET_REFERENCE") or ROOT / "cmdlet-reference")
COLLECTOR = ROOT / "facts/inventory/Export-HyperVInventory.ps1"
BUILT_IN = """
    Add-Computer Add-Content ConvertFrom-Json ConvertTo-Json Export-Csv ForEach-Object
    Get-CimInstance Get-Command Get-Content Get-Credential Get-Date Get-Item Get-ItemProperty
    Get-Service Group-Object Join-Path Measure-Object New-Object Read-Host Rename-Computer
    Restart-Computer Select-Object Set-Item Set-ItemProperty Set-Service Set-StrictMode Sort-Object
    Start-Service Start-Sleep Start-Transcript Stop-Transcript Test-Path Where-Object Write-Host
    Write-Warning ping.exe
"""
"""Part of Windows PowerShell or Windows itself, which the reference does not cover."""
NOT_WINDOWS = {
    "BeforeDiscovery",
    "Describe",
    "It",
    "Should",
    "Set-ItResult",
    "Set-SimulatedProperty",
    None,
}


def collect(estate, state):
    file = estate.folder / "inventory.csv"
    reply = estate.execute(COLLECTOR, state, arguments={"Path": str(file)})
    assert (reply.error, reply.changes) == ("", [])
    return file.read_bytes()


def syntax(estate):
    files = [
        str(path) for path in (COLLECTOR, *ROOT.glob("documents/handover/build/scripts/*.ps1"))
    ]
    rows = estate.execute(
        Path(__file__).with_name("Get-Syntax"), estate.state, arguments={"Files": files}
    ).rows
    assert len(rows) == len(files)
    return {key: {name for row in rows for name in row[key]} for key in rows[0]}


def test_the_collector_lists_the_machines_and_an_unreachable_host(built):
    estate = built("replica")
    inventory = read([("inventory.csv", collect(estate, estate.state))])
    assert {vm.name for vm in inventory.machines} == {"APP1", "AD1", "AD2", "AD3"}
    # 1 MB every five minutes
    assert [vm.changed_gb for vm in inventory.machines if vm.name == "APP1"] == [288 / 1024]
    assert {host.storage for host in inventory.hosts} == {("fc-san",)}
    assert b"HostUnreachable" in collect(
        estate, changed(estate.state, "Hosts/C1-02/Unreachable", True)
    )


def test_no_syntax_of_powershell_7(built):
    assert syntax(built("s2d"))["problems"] == set()


def binds(version, arguments):
    """Whether the arguments fit one documented parameter set, and their accepted values."""
    for name, value in arguments.items():
        accepted = [text.lower() for text in version["parameters"].get(name, {}).get("values", ())]
        if value and accepted and value.lower() not in accepted:
            return False
    for text in version["sets"].values() or [""]:
        members = [member.partition("@")[0] for member in text.split()]
        mandatory = {member[:-1] for member in members if member.endswith("!")}
        if mandatory <= set(arguments) <= {member.rstrip("!") for member in members}:
            return True
    return False


@pytest.mark.needs_outside_files
def test_every_call_fits_the_reference(built):
    if not (REFERENCE / "cmdlets.json").exists():
        pytest.skip("ADVISOR_CMDLET_REFERENCE names no folder with cmdlets.json and observed.json")
    cmdlets = json.loads((REFERENCE / "cmdlets.json").read_bytes())["cmdlets"]
    observed = json.loads((REFERENCE / "observed.json").read_bytes())["parameters"]
    # Missing on the cmdlet's page; Microsoft's "Create a Storage Spaces Direct campus cluster"
    # uses it.
    observed["New-Volume"] = ["NumberOfDataCopies"]
    for estate in map(built, DESIGNS):
        estate.check()
        collect(estate, estate.state)
        for run in estate.runs:
            if run.script == "Set-HostNetworks" and run.host.endswith("01"):
                state = changed(run.before, "H/Nics/NIC1/Lease", {"Vlan": 0})
                estate.repeat(run, changed(state, "Gateway", "gone"))
    estate = built("replica")
    for choice in ({"UseRestored": True}, {"ExportTo": "E:\\"}):
        estate.repeat(estate.first("Enable-Replication"), **choice)
    others, names = {*BUILT_IN.split(), *NOT_WINDOWS}, syntax(estate)
    assert names["named"] - names["defined"] - others <= {call[1] for call in estate.calls}
    wrong = set()
    for release, command, arguments in estate.calls:
        exempt = {"ErrorAction", *observed.get(command, ())}
        given = {name: value for name, value in arguments.items() if name not in exempt}
        versions = cmdlets.get(command, {}).get("versions", ())
        # The scripts are written for 2016 and later.
        if (
            release >= "2016"
            and command not in others
            and not any(
                binds(version, given) for version in versions if release in version["releases"]
            )
        ):
            wrong.add(f"{release} {command} {sorted(given)}")
    assert not wrong, "\n".join(sorted(wrong))
