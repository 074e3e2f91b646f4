"""The check of the built estate only reads, and names each deviation."""

import pytest

from tests.support.inputs.filled_sheet import DESIGNS
from tests.support.outputs.simulated_estate import changed

WRONG_VLAN = {"SwitchName": "Converged", "VlanSetting": {"AccessVlanId": 99}}
DEVIATIONS = {
    "iscsi": [
        ("H/Domain", "other.test", "Name in the domain"),
        ("H/Caption", "Microsoft Windows Server 2019", "release"),
        ("H/Cores", 16, "Cores"),
        ("H/MemoryGB", 128, "Memory"),
        ("H/Features", ["Hyper-V"], "features"),
        ("H/Switches", {}, "Switch Converged"),
        ("H/Switches/Converged/BandwidthReservationMode", "Absolute", "Bandwidth mode"),
        ("H/Virtual/Migration/AccessVlanId", 99, "VLAN of Migration"),
        ("H/Virtual/Cluster/BandwidthSetting", None, "Weight"),
        ("H/Nics/vEthernet (Management)/Dns", [], "DNS servers"),
        ("H/Nics/vEthernet (Management)/Gateway", None, "Gateway"),
        ("H/Nics/NIC2/Status", "Disconnected", "Link of NIC2"),
        ("H/Nics/NIC3/Addresses/10.1.41.11", 16, "Address 10.1.41.11"),
        ("H/Listed", None, "MPIO"),
        ("H/Claim", None, "Disks with the ID"),
        ("H/Sessions/10.1.42.201", None, "Path from"),
        ("C/Nodes/C1-03/State", "Down", "Nodes"),
        ("C/Networks/10.1.41.0/Role", 1, "Role of network iSCSI"),
        ("C/Parameters", {}, "without live migration"),
        ("C/Witness", None, "Witness"),
        ("C/Resources/lun2", None, "Shared volume CSV02"),
        ("C/Resources/lun1/FileSystemType", "CSVFS_ReFS", "File system"),
        ("Disks/lun1/Size", 1, "GB in all volumes"),
        ("C/Groups/APP1", None, "APP1 is a cluster role"),
        ("C/Groups/AD2/AntiAffinityClassNames", [], "Anti-affinity of AD2"),
        ("C/Groups/AD2/Priority", 2000, "Priority"),
        ("Machines/AD2/ComputerName", "C1-01", "on one host"),
        ("Machines/APP1/NetworkAdapters", [{"SwitchName": None}], "Adapters of APP1"),
        ("Machines/APP1/NetworkAdapters", [], "Adapters of APP1"),
        ("Machines/APP1/NetworkAdapters", [WRONG_VLAN], "VLANs of APP1"),
        ("Machines/AD1/AutomaticStopAction", "TurnOff", "Stop action of AD1"),
        ("Machines/APP1/ConfigurationLocation", "C:\\VMs", "outside shared storage"),
        ("C/Nodes/C1-02/NodeWeight", 0, "Vote of C1-02"),
        ("H/Nics/NIC3/Gateway", "10.1.41.1", "Gateways on other"),
        ("H/Nics/Onboard/Addresses/10.1.11.99", 24, "subnet of 10.1.11.11"),
    ],
    "s2d": [
        ("H/Nics/NIC3/Vlan", 0, "VLAN of NIC3"),
        ("H/Migration", "Compression", "Live migration"),
        ("H/Registry/EditionID", "ServerStandard", "Edition"),
        ("C/Resources/Witness/ResourceType", "Cloud Witness", "Witness"),
        ("C/Tiers/NestedMirrorOnSSD/NumberOfDataCopies", 2, "Resiliency"),
        ("C/Spaces/CSV01/Size", 1, "CSV01 has"),
        ("C/Spaces/CSV02/HealthStatus", "Unhealthy", "Health of CSV02"),
        ("Machines/AD1/AutomaticStopAction", "TurnOff", "Stop action of AD1"),
        ("C/Pool/Drives", 15, "drives"),
        ("C/ClusterEnforcedAntiAffinity", 1, "enforced"),
        ("Machines/AD3", None, "Machine AD3"),
        ("Machines/AD2/MemoryStartup", 2**30, "Memory of AD2"),
        ("Machines/APP1/Path", "D:\\app.vhdx", "outside shared storage"),
    ],
    "replica": [
        ("H/Claim", None, "MPIO"),
        ("H/Firewall", [], "Firewall"),
        ("C/Groups/C1-RB/State", "Offline", "Broker state"),
        ("C/Resources/Network Name/DependencyExpression", None, "dependency"),
        ("C/Primaries", {}, "Replicas from"),
        ("Machines/APP1/Copy", None, "Replication of APP1"),
        ("Machines/APP1/Copy/RecoveryHistory", 0, "RecoveryHistory"),
        ("Machines/APP1/Copy/ReplicationHealth", "Critical", "Health"),
        ("Machines/APP1/SecondPath", "C:\\ClusterStorage\\Volume1\\new.vhdx", "not replicated"),
        ("Hosts/C1-02/MissingPaths", ["Cert:\\LocalMachine\\My\\AB1"], "Certificate AB1"),
        ("Hosts/C2-01/MissingPaths", ["C:\\ClusterStorage\\Volume1"], "Folder"),
        ("Replicas/APP1", None, "Replica APP1"),
        ("Replicas/APP1/NetworkAdapters", [{"SwitchName": None}], "Adapters of replica APP1"),
    ],
    "campus": [
        ("C/Nodes/C1-03/ParentName", "Room1", "Rack of C1-03"),
        ("C/Pool/FaultDomainAwarenessDefault", "StorageScaleUnit", "Fault domain"),
        ("C/Spaces/CSV01/FaultDomainAwareness", "StorageScaleUnit", "Fault domain of CSV01"),
        ("C/Spaces/CSV04/NumberOfDataCopies", 2, "Resiliency"),
        ("Machines/AD2/ComputerName", "C1-02", "Room of AD2"),
    ],
    "workgroup": [
        ("H/Registry/NV Domain", None, "suffix"),
        ("H/Trusted", [], "Trusted host"),
        ("C/AdministrativeAccessPoint", "None", "Access point"),
    ],
}


@pytest.mark.parametrize("name", DESIGNS)
def test_what_was_built_is_equal_on_every_host(built, name):
    estate = built(name)
    for host in estate.state["Hosts"]:
        reply = estate.check(host=host, SkipManual=True)
        assert reply.rows, reply.error
        assert [row for row in reply.rows if row["Status"] != "equal"] == []
        assert (reply.status, reply.changes, reply.state) == (0, [], estate.state)


@pytest.mark.parametrize(
    ("name", "path", "value", "item"),
    [(name, *case) for name, cases in DEVIATIONS.items() for case in cases],
)
def test_a_deviation_is_named(built, name, path, value, item):
    table, key, *_ = [*path.split("/"), ""]
    host = {"Hosts": key, "Replicas": "C2-01"}.get(table, "C1-01")
    reply = built(name).check(changed(built(name).state, path, value), host)
    assert any(item in row["Item"] for row in reply.rows if row["Status"] == "different")
    assert (reply.status, reply.changes) == (1, [])


@pytest.mark.parametrize(
    ("path", "value"),
    [
        ("Denied", "Get-ClusterQuorum"),
        ("Denied", "Get-NetRoute"),
        ("Hosts/C1-02/Unreachable", True),
    ],
)
def test_what_cannot_be_read_is_not_called_equal(built, path, value):
    reply = built("s2d").check(changed(built("s2d").state, path, value), SkipManual=True)
    assert "not readable" in {row["Status"] for row in reply.rows}
    assert reply.status


@pytest.mark.parametrize(
    ("name", "subjects"),
    [("s2d", ["RDMA and DCB", "Limit"]), ("replica", ["paths to each LUN", "Issue"])],
)
def test_what_a_host_cannot_see_is_listed(built, name, subjects):
    reply = built(name).check()
    listed = str([row for row in reply.rows if row["Status"] == "not readable"])
    assert ([text for text in subjects if text not in listed], reply.status) == ([], 2)
