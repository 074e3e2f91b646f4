"""Runs the export script on a simulated estate, and lists what all scripts call."""

from tests.support.paths import ROOT

COLLECTOR = ROOT / "facts/inventory/Export-HyperVInventory.ps1"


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
        ROOT / "tests/scripts/Get-Syntax", estate.state, arguments={"Files": files}
    ).rows
    assert len(rows) == len(files)
    return {key: {name for row in rows for name in row[key]} for key in rows[0]}
