"""The scripts build the blueprint, and are safe to preview, run and repeat."""

from datetime import datetime, timedelta

import pytest

from tests.support.inputs.filled_sheet import DESIGNS
from tests.support.outputs.simulated_estate import GIB, changed

WITNESSES = {"disk": "Physical Disk", "cloud": "Cloud Witness"}
BASIC, VMFS = "{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}", "{aa31e02a-400f-11db-9590-000c2911d1b8}"


def first_hosts(estate):
    return [run for run in estate.runs if run.host.endswith("01")]


@pytest.mark.parametrize("name", DESIGNS)
def test_the_final_state_is_the_blueprint(built, name):
    estate = built(name)
    for site, plan in enumerate(estate.blueprint.clusters.values(), 1):
        for number in range(1, plan.hosts + 1):
            host = estate.state["Hosts"][f"C{site}-{number:02}"]
            assert host["Name"] == f"C{site}-{number:02}"
            assert (host.get("Domain") or host["Registry"]["NV Domain"]) == "example.test"
            (management,) = (
                nic for nic in host["Nics"].values() if nic["Addresses"] and nic["Register"]
            )
            assert management["Addresses"] == {f"10.{site}.11.{10 + number}": 24}
            assert management["Dns"] == ["10.0.0.53", "10.0.0.54"]
            assert management["Gateway"] == f"10.{site}.11.1"
            for port in plan.host.ports:
                assert host["Nics"][f"NIC{port.number}"]["Vlan"] == port.vlan
                assert (f"NIC{port.number}" in str(host["Switches"])) == (
                    "guest-service" in port.networks
                )
            assert host.get("Claim") == {"iscsi": "iSCSI", "fc-san": "VENDOR/ARRAY"}.get(
                plan.storage.kind
            )
            assert ("Data-Center-Bridging" in host["Features"]) == (plan.storage.kind == "s2d")
            assert len(host["Sessions"]) == (4 if plan.storage.kind == "iscsi" else 0)
        assert (str(site) in estate.state["Clusters"]) == plan.clustered
        if plan.clustered:
            assert_cluster(estate.state["Clusters"][str(site)], plan, estate.blueprint)


def assert_cluster(cluster, plan, blueprint):
    resources = {item["Name"]: item for item in cluster["Resources"].values()}
    volumes = [item["FileSystemType"] for item in resources.values() if "SharedVolumeInfo" in item]
    assert len(cluster["Nodes"]) == plan.hosts
    assert volumes == ["CSVFS_ReFS" if plan.storage.kind == "s2d" else "CSVFS_NTFS"] * plan.hosts
    assert resources[cluster["Witness"]]["ResourceType"] == WITNESSES.get(
        plan.witness.kind, "File Share Witness"
    )
    for network in cluster["Networks"].values():
        assert network["Role"] == {"Management": 3, "iSCSI": 0}.get(network["Name"].split()[0], 1)
    if plan.storage.kind == "s2d":
        spaces = cluster["Spaces"].values()
        assert (
            0 <= plan.storage.usable_bytes - sum(item["Size"] for item in spaces) < plan.hosts * GIB
        )
        assert {
            cluster["Tiers"].get(item["Tier"], item)["NumberOfDataCopies"] for item in spaces
        } == {4}
        assert (cluster["Pool"]["FaultDomainAwarenessDefault"] == "StorageRack") == plan.stretched
    if plan.stretched:
        assert [cluster["Racks"][f"Room{n}"]["ParentName"] for n in (1, 2)] == ["Campus"] * 2
        assert {item["NumberOfColumns"] for item in cluster["Spaces"].values()} == {3}
    for vm in blueprint.machines_on(plan.name):
        if not vm.is_replica:
            role = cluster["Groups"][f"{vm.workload}{vm.number}"]
            assert role.get("AntiAffinityClassNames", [""]) == [vm.apart]


@pytest.mark.parametrize(("name", "server"), [("replica", "C2-RB"), ("standalone", "C1-02")])
def test_the_copy_is_that_of_the_blueprint(built, name, server):
    plan, copy = (
        built(name).blueprint.workloads["APP"].copy,
        built(name).state["Machines"]["APP1"]["Copy"],
    )
    assert copy["ReplicaServerName"] == f"{server}.example.test"
    assert copy["ReplicationFrequencySec"] == plan.interval_s
    assert copy["RecoveryHistory"] == plan.history_hours
    assert copy["ReplicationState"] == "Replicating"
    assert copy["EnableWriteOrderPreservationAcrossDisks"]


@pytest.mark.parametrize("name", DESIGNS)
def test_a_preview_and_a_second_run_change_nothing(built, name):
    estate = built(name)
    for run in first_hosts(estate):
        preview, again = estate.repeat(run, WhatIf=True), estate.repeat(run, run.reply.state)
        assert (preview.error, preview.changes, preview.state) == ("", [], run.before)
        assert (again.error, again.changes) == ("", [])
        assert "[would change]" in preview.output
        assert "[done]" in run.reply.output
        assert "[already so]" in again.output


@pytest.mark.parametrize("name", DESIGNS)
def test_a_repeat_converges_after_a_failure_of_each_command(built, name):
    estate = built(name)
    for run in first_hosts(estate):
        changes = run.reply.changes
        failures = [(index, False) for index in range(len(changes))]
        # A command can also take effect and then report an error.
        failures += [(changes.index(command), True) for command in dict.fromkeys(changes)]
        for index, late in failures:
            where = (run.script, index, changes[index], late)
            failed = estate.repeat(run, fail_at=index + 1, late=late)
            assert "planted failure" in failed.error, where
            assert "Restart-Computer" not in failed.changes[index + 1 :], where
            if run.script == "Set-HostNetworks":
                # Rolled back to the very state from which the build succeeded.
                assert failed.state == run.before, where
                continue
            again = estate.repeat(run, failed.state)
            assert not again.error, where
            assert again.state | {"Notes": {}} == run.reply.state | {"Notes": {}}, where


@pytest.mark.parametrize("fault", ["Gateway", "DnsServer"])
@pytest.mark.parametrize("dhcp", [False, True])
def test_a_dead_management_network_is_rolled_back(built, fault, dhcp):
    run = built("s2d").first("Set-HostNetworks")
    state = changed(run.before, fault, "gone")
    if dhcp:
        state = changed(state, "H/Nics/NIC1/Lease", state["Hosts"]["C1-01"]["Nics"]["NIC1"])
    reply = built("s2d").repeat(run, state)
    assert "Management network answers" in reply.error
    assert reply.state == state


@pytest.mark.parametrize(
    ("name", "script", "path", "value", "message"),
    [
        ("iscsi", "Install-Features", "H/Domain", "example.test", "different name"),
        ("iscsi", "Join-Domain", "H/Domain", "other.test", "different"),
        ("iscsi", "Join-Domain", "H/Virtual/Management/AccessVlanId", 0, "no controller"),
        ("s2d", "Set-HostNetworks", "H/Nics/NIC3/Status", "Disconnected", "NIC3 has no link"),
        ("replica", "Set-Multipath", "Disks", {}, "shows no LUN"),
        ("replica", "Enable-ReplicaFirewall", "H/CertificateYear", 2020, "expired"),
        ("replica", "Enable-Replication", "Machines/APP1/Path", "a_page.vhdx", "leaves no disk"),
        ("iscsi", "Set-HostNetworks", "H/Nics/NIC4", None, "NIC4 was not found"),
        ("iscsi", "Set-HostNetworks", "Session", "RDP-Tcp#1", "console"),
        ("iscsi", "Test-Hosts", "Answer", "no", "SN-lun1"),
        ("iscsi", "Test-Hosts", "Disks/lun3/PartitionStyle", "MBR", "foreign data"),
        ("replica", "Test-Hosts", "H/Claim", None, "exactly once"),
        ("s2d", "Test-Hosts", "Answer", "no", "LUNs"),
        ("iscsi", "New-HostCluster", "Notes", {}, "Test-Hosts"),
        ("iscsi", "New-SharedVolumes", "Answer", "no", "SN-lun1"),
        ("iscsi", "New-SharedVolumes", "Disks/lun3/PartitionStyle", "MBR", "foreign data"),
        ("iscsi", "Add-Machines", "Machines", {}, "Not finished"),
        ("s2d", "Set-Witness", "C/Witness", "Cluster-IP-Adresse", "different"),
        ("s2d", "Enable-Pool", "Answer", "no", "Not confirmed"),
        ("campus", "Enable-Pool", "C/S2DEnabled", 1, "does not move"),
        ("replica", "New-SharedVolumes", "H/Claim", None, "exactly once"),
        (
            "replica",
            "Enable-ReplicaServer",
            "H/MissingPaths",
            ["C:\\ClusterStorage\\Volume1"],
            "not found",
        ),
        ("replica", "Enable-Replication", "Clusters/2/Receiver", None, "refused"),
    ],
)
def test_a_step_stops_before_any_change(built, name, script, path, value, message):
    run = built(name).first(script)
    reply = built(name).repeat(run, changed(run.before, path, value))
    assert message in reply.error
    assert reply.changes == []


@pytest.mark.parametrize("name", ["replica", "standalone"])
@pytest.mark.parametrize(
    ("setting", "value"),
    [
        ("AllowedAuthenticationType", "CertificateAndKerberos"),
        ("ReplicationAllowedFromAnyServer", True),
        ("CertificateThumbprint", "FF00"),
    ],
)
def test_only_a_disabled_replica_server_loses_other_settings(built, name, setting, value):
    estate = built(name)
    run = estate.first("Enable-ReplicaServer")
    path = f"{'C' if name == 'replica' else 'H'}/Receiver"
    running = changed(run.reply.state, f"{path}/{setting}", value)
    reply = estate.repeat(run, running)
    assert f"enabled with a different {setting}" in reply.error
    assert reply.changes == []
    reply = estate.repeat(run, changed(running, f"{path}/ReplicationEnabled", False))
    assert (reply.error, reply.changes) == ("", ["Set-VMReplicationServer"])


@pytest.mark.parametrize(("pattern", "stops"), [("*.example.test", True), ("*.other.test", False)])
def test_a_sender_that_a_wildcard_admits_gets_no_second_entry(built, pattern, stops):
    estate = built("replica")
    run = estate.first("Enable-ReplicaServer")
    entry = {"AllowedPrimaryServer": pattern, "ReplicaStorageLocation": "D:\\Replicas"}
    reply = estate.repeat(run, changed(run.reply.state, "C/Primaries", {pattern: entry}))
    assert ("wildcard" in reply.error) == stops
    assert reply.changes == ([] if stops else ["New-VMReplicationAuthorizationEntry"])


@pytest.mark.parametrize(
    ("kind", "answer", "message"),
    [(VMFS, "yes", "foreign data"), (BASIC, "no", "MAY HOLD DATA"), (BASIC, "yes", "")],
)
def test_a_disk_with_data_is_never_formatted(built, kind, answer, message):
    run = built("iscsi").first("Set-Witness")
    state = changed(run.before, "Answer", answer)
    state["Disks"]["witness1"] |= {
        "PartitionStyle": "GPT",
        "Guid": "{old}",
        "NumberOfPartitions": 2,
        "Partition": {"GptType": kind, "FileSystem": "NTFS"},
    }
    reply = built("iscsi").repeat(run, state)
    assert message in reply.error
    assert bool(reply.changes) == (not reply.error) == (not message)
    assert "Format-Volume" not in reply.changes


def test_networks_under_running_machines_change_only_with_consent(built):
    estate = built("iscsi")
    run = estate.first("Set-HostNetworks")
    refused = estate.repeat(run, changed(run.before, "Answer", "no"))
    assert ("Virtual machines run" in refused.error, refused.changes) == (True, [])
    assert not estate.repeat(run, run.before | {"Answer": "no", "Machines": {}}).error


def test_the_initial_copy_can_wait_until_the_replicas_are_moved(built):
    estate = built("replica")
    run = estate.first("Enable-Replication")
    prepared = estate.repeat(run, NoInitialCopy=True)
    assert prepared.changes == ["Enable-VMReplication"]
    assert estate.repeat(run, prepared.state).changes == ["Start-VMInitialReplication"]


def test_the_join_fails_in_the_simulation_without_a_path_to_a_controller(built, tmp_path):
    estate = built("iscsi")
    (tmp_path / "Join.ps1").write_text("Add-Computer -DomainName example.test", "utf-8")
    errors = [
        estate.execute(tmp_path / "Join", estate.first(script).before, "C1-02").error
        for script in ("Set-HostNetworks", "Join-Domain")
    ]
    assert ("could not be contacted" in errors[0], errors[1]) == (True, "")


def test_a_restarted_port_refuses_an_address_in_the_simulation_without_throwing(built, tmp_path):
    (tmp_path / "Address.ps1").write_text(
        """$ErrorActionPreference = 'Stop'
        Set-NetAdapterAdvancedProperty -Name NIC3 -RegistryValue 5
        New-NetIPAddress -InterfaceAlias NIC3 -IPAddress 10.9.9.1 -PrefixLength 24
        Start-Sleep -Seconds 60
        New-NetIPAddress -InterfaceAlias NIC3 -IPAddress 10.9.9.2 -PrefixLength 24""",
        "utf-8",
    )
    estate = built("s2d")
    reply = estate.execute(tmp_path / "Address", estate.first("Set-HostNetworks").before)
    addresses = reply.state["Hosts"]["C1-01"]["Nics"]["NIC3"]["Addresses"]
    assert (reply.error, addresses) == ("", {"10.9.9.2": 24})


@pytest.mark.parametrize(
    ("name", "luns"), [("iscsi", ["lun1", "lun2", "lun3", "witness1"]), ("s2d", [])]
)
def test_the_luns_of_the_sheet_and_no_others_are_initialised_and_validated(built, name, luns):
    reply = built(name).first("Test-Hosts").reply
    assert [*filter(None, reply.state["Hosts"]["C1-01"]["TestedDisks"])] == luns
    assert "Format-Volume" not in reply.changes


def test_a_broker_in_an_organizational_unit_needs_the_right_of_the_cluster(built):
    estate = built("replica")
    units = {host["Unit"] for host in estate.state["Hosts"].values()}
    assert units == {"OU=Hosts,DC=example,DC=test"}
    run = estate.first("New-ReplicaBroker")
    without_right = changed(run.before, "C/MayCreateComputers", None)
    failed = estate.repeat(run, without_right)
    assert "computer object could not be created" in failed.error
    assert "may create the computer object C1-RB" in failed.output
    assert not estate.repeat(run, changed(failed.state, "C/MayCreateComputers", True)).error
    assert not estate.repeat(run, changed(without_right, "C/Unit", None)).error


def test_an_empty_unit_means_the_default_container_and_a_refused_one_stops_the_join(built):
    estate = built("iscsi")
    run = estate.first("Join-Domain")
    with estate.edited_values() as (sites, save):
        save([sites[0] | {"OrganizationalUnit": None}])
        host = estate.repeat(run).state["Hosts"]["C1-01"]
        assert (host["Domain"], host["Unit"]) == ("example.test", None)
        save([sites[0] | {"OrganizationalUnit": "FILL IN"}])
        assert "OrganizationalUnit" in estate.repeat(run).error


def test_a_pool_is_validated_with_the_four_categories_of_the_guide(built):
    wanted = ["Storage Spaces Direct", "Inventory", "Network", "System Configuration"]
    run = built("s2d").first("Test-Hosts")
    state = changed(run.before, "Categories", [*wanted, "Storage", "Cluster Configuration"])
    assert built("s2d").repeat(run, state).state["Hosts"]["C1-01"]["Validated"] == wanted


def test_the_choice_for_the_initial_copy_reaches_windows(built):
    estate = built("replica")
    run = estate.first("Enable-Replication")
    today = datetime.now().astimezone()
    tomorrow, next_month = (f"{today + timedelta(days):%Y-%m-%dT22:00:00}" for days in (1, 30))
    for option, parameter, value in (
        ("StartAt", "InitialReplicationStartTime", tomorrow),
        ("ExportTo", "DestinationPath", "E:\\Copy"),
    ):
        reply = estate.repeat(run, **{option: value})
        assert (reply.error, reply.state["Machines"]["APP1"]["Copy"][parameter]) == ("", value)
        again = estate.repeat(run, reply.state)
        assert (again.error, again.changes) == ("", [])
    for arguments in ({"StartAt": next_month}, {"Machine": "AD1"}):
        reply = estate.repeat(run, **arguments)
        assert ("Nothing was changed" in reply.error, reply.changes) == (True, [])


def test_a_disk_of_the_sheet_is_left_out_after_consent(built):
    estate, disk = built("replica"), "C:\\ClusterStorage\\Volume1\\APP1_Page.vhdx"
    run = estate.first("Enable-Replication")
    refused = estate.repeat(run, changed(run.before, "Answer", "no"))
    assert (disk in refused.error, refused.changes) == (True, [])
    assert estate.state["Machines"]["APP1"]["Copy"]["ExcludedVhdPath"] == [disk]
    without = changed(changed(run.before, "Answer", "no"), "Machines/APP1/SecondPath", None)
    assert "over the network now: APP1" in estate.repeat(run, without).error


def test_a_standalone_host_that_cannot_reach_the_other_finishes_its_own_machines(built):
    estate = built("standalone")
    state = changed(estate.first("Enable-Replication").before, "Hosts/C1-01/Unreachable", True)
    reply = estate.execute("Enable-Replication", state, "C1-02", {"Site": "Main"})
    assert (reply.error, "[not readable] Machine APP1" in reply.output) == ("", True)


def test_no_restart_without_consent_and_no_next_step_without_it(built):
    estate = built("iscsi")
    reply = estate.repeat(estate.first("Set-Multipath"), Restart=False)
    assert reply.changes == ["Enable-MSDSMAutomaticClaim"]
    assert "Restart this host" in estate.repeat(estate.first("Connect-Iscsi"), reply.state).error


@pytest.mark.parametrize(
    ("name", "script"), [("iscsi", "Connect-Iscsi"), ("campus", "Set-Witness")]
)
def test_the_transcript_holds_the_results_and_no_secret(built, name, script):
    run = built(name).first(script)
    reply = built(name).repeat(run, run.before | {"Transcript": True})
    transcript = (built(name).folder / "logs/C1-01.log").read_text("utf-8")
    assert "[done]" in transcript
    assert "top-secret" not in transcript + reply.output


def test_a_missing_value_stops_the_step_and_missing_dns_servers_are_kept(built):
    estate = built("s2d")
    with estate.edited_values() as (sites, save):
        sites[0]["DnsServers"] = None
        sites[0]["Volumes"][1]["SizeGB"] = "FILL IN"
        save(sites)
        assert "Volumes[1].SizeGB" in estate.repeat(estate.first("New-SharedVolumes")).error
        host = estate.repeat(estate.first("Set-HostNetworks")).state["Hosts"]["C1-01"]
        assert host["Nics"]["vEthernet (Management)"]["Dns"] == ["10.0.0.53"]
