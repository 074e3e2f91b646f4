"""Compares the calls of every script with Microsoft's cmdlet reference, which we may not publish.

No suite collects this file. Set ``ADVISOR_CMDLET_REFERENCE`` to a folder with ``cmdlets.json`` and
``observed.json``, and run ``python start.py test -n 0 tests/scripts/cmdlet_reference.py``.
"""

import json
import os
from pathlib import Path

from tests.support.inputs.filled_sheet import DESIGNS
from tests.support.outputs.script_runs import collect, syntax
from tests.support.outputs.simulated_estate import changed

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


def test_every_call_fits_the_reference(built):
    reference = Path(os.environ["ADVISOR_CMDLET_REFERENCE"])
    cmdlets = json.loads((reference / "cmdlets.json").read_bytes())["cmdlets"]
    observed = json.loads((reference / "observed.json").read_bytes())["parameters"]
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
