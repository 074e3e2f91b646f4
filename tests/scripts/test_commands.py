"""The collector runs, and every script keeps to commands and syntax that Windows has."""

from facts.inventory.reading import read
from tests.support.outputs.script_runs import collect, syntax
from tests.support.outputs.simulated_estate import changed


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
