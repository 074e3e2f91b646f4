"""The build plan of an existing site changes it safely, and only checks the rest."""

import json
import random
import re
from itertools import product

import pytest

from documents.handover.build.parameters import NOTHING
from documents.handover.build.plan import _Plan, build_plan_files
from documents.handover.build.rehearsals import RUNBOOK_TASKS
from documents.report import report
from documents.writing.context import Context
from documents.writing.markdown import escape
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate.planned_changes import from_to_text
from tests.support.finished_designs import finished

HOSTS = {"standing": "yes", "host_release": 2022, "host_cores": 16, "host_memory": 100}
SAN = {"shared_storage": {"iscsi": "yes"}}
S2D = {"shared_storage": {"s2d": "yes"}, "host_edition": "datacenter"}
VM = {"site": "Mill", "product": "other", "processors": 2, "memory": 16, "disk_gb": 100}
COPIED = {
    "disaster": {"outage": "4 h", "loss": "1 h"},
    "second_copy": {"site": "Barn"},
    "wishes": {"second_copy": "hyper-v-replica"},
}
DIRECTORY = {"name": "AD", "product": "ad-domain-controller", "deployment": "multi-master"}


def estate(mill=None, barn=None, *, memory=(16,), storage=SAN, more=()):
    """Two hosts at Mill and, unless ``barn`` is None, one that holds the replicas."""
    sites = [{"name": "Mill", **HOSTS, "host_count": 2, **storage, **(mill or {})}]
    if barn is not None:
        sites.append({"name": "Barn", "role": "dr", **HOSTS, "host_count": 1, **barn})
    copy = {} if barn is None else COPIED
    workloads = [VM | copy | {"name": f"App{n}", "memory": gb} for n, gb in enumerate(memory)]
    design = {"schema": 1, "sites": sites, "workloads": workloads + [VM | one for one in more]}
    return finished(design, "2027-01-03", propose=True)


def upgrade(start, end=2025, **planned):
    return {"host_release": start, "planned": {"host_release": end, **planned}}


def plan_of(advice, language="en"):
    return _Plan(Context(advice, language), NOTHING).to_markdown()


def steps_of(advice, language="en"):
    """The title and the text of each step."""
    parts = re.split(r"(?m)^### \d+\. ", plan_of(advice, language))[1:]
    return [tuple(part.split("\n## ")[0].split("\n", 1)) for part in parts]


def work_of(advice):
    return "\n".join(f"{title}\n{text}" for title, text in steps_of(advice))


def assert_in_order(text, *parts):
    assert sorted(parts, key=text.index) == list(parts)


def test_the_change_is_the_first_step_and_the_checks_are_the_last():
    advice = estate({"planned": {"host_memory": 200}})
    titles = [title for title, _ in steps_of(advice)]
    assert titles[0] == "Mill: Raise the memory for VMs from 100 to 200 GB (host by host)"
    assert_in_order(plan_of(advice), "## Changes", "## Checklist", "Use identical nodes")
    assert "New-HostCluster.ps1" in build_plan_files(advice, "en")


def test_the_check_script_still_lists_the_manual_checks_under_their_numbers():
    advice = estate({"planned": {"host_memory": 200}})
    (site,) = json.loads(build_plan_files(advice, "en")["values.json"])["Sites"]
    listed = {step["Title"]: step["Number"] for step in site["ManualSteps"]}
    title = "Use identical nodes"
    assert f"| {listed[title]} | Mill | {title} |" in plan_of(advice)


@pytest.mark.slow
def test_numa_spanning_is_checked_before_any_host_is_drained_for_the_upgrade():
    assert_in_order(work_of(estate(upgrade(2022))), "NumaSpanningEnabled", "Suspend-ClusterNode")


@pytest.mark.slow
def test_bitlocker_is_suspended_before_the_vms_are_converted():
    advice = estate({"standing": "no", "vsphere": {"leaving": "yes", "method": "converter"}})
    assert_in_order(work_of(advice), "Suspend-BitLocker", "Convert the VMs from vSphere")
    (step,) = (line for line in report(advice, "en").splitlines() if "**Prepare.**" in line)
    assert "BitLocker" in step


def test_a_new_site_has_neither_changes_nor_a_checklist():
    assert not re.search("## (Changes|Further|Checklist)", plan_of(estate({"standing": "no"})))


@pytest.mark.parametrize("language", LANGUAGES)
def test_memory_and_ports_take_one_drain_and_s2d_waits_for_the_repair(language):
    mill = {"adapters": 2, "planned": {"host_memory": 176, "adapters": 4}}
    (_, text), *others = steps_of(estate(mill, storage=S2D), language)
    commands = ("Get-VirtualDisk", "Suspend-ClusterNode", "176 GB", "Set-HostNetworks.ps1")
    assert_in_order(text, *commands, "Resume-ClusterNode", "Get-StorageJob", "Set-ClusterNetworks")
    assert not [title for title, text in others if "176 GB" in text]


@pytest.mark.parametrize(
    ("mill", "memory", "shortfalls"),
    [
        ({}, (80, 70), {"01": "50"}),  # 150 GB on one host of 100
        ({"growth_percent": 50}, (80, 70), {"01": "50"}),
        ({}, (50, 40), {}),
        # 300 GB on 100 + 100, then on 160 + 100, then on 160 + 160
        ({"host_count": 3}, (50,) * 6, {"01": "100", "02": "40"}),
    ],
)
def test_the_step_says_how_much_memory_is_shut_down_for_each_host(mill, memory, shortfalls):
    text = work_of(estate(mill | {"planned": {"host_memory": 160}}, memory=memory))
    assert (
        dict(re.findall(r"HV-(\d+): first shut down VMs with at least (\d+)", text)) == shortfalls
    )
    assert ("fit on the other hosts" in text) == (not shortfalls)


def test_enough_memory_in_total_is_not_called_a_fit():
    mill = {"host_count": 3, "planned": {"host_memory": 200}}
    assert "may find no host" in work_of(estate(mill, memory=(60, 60, 60)))


def test_an_added_host_is_installed_validated_and_joined_before_another_is_drained():
    advice = estate({"planned": {"host_count": 3, "host_memory": 160}}, memory=(80, 70))
    text = work_of(advice)
    scripts = ("Install-Features.ps1", "Set-HostNetworks.ps1", "Join-Domain", "Connect-Iscsi")
    joining = (
        "Test-Cluster -Node '<HV-01>', '<HV-02>', '<HV-03>'",
        "Add-ClusterNode -Name '<HV-03>'",
    )
    assert_in_order(text, *scripts, *joining, "Suspend-ClusterNode")
    assert re.findall(r"Install-Features.ps1 (.*)", text) == [
        "-Site 'Mill' -HostName 'FILL IN'  # HV-03"
    ]
    assert "first shut down" not in text
    assert not re.search("New-HostCluster|New-SharedVolumes|Initialise any", text)
    for title, step in steps_of(advice):
        if title.endswith("(HV-03)") and "join" not in title:
            assert "Only for HV-03" in step


def test_a_second_host_forms_a_cluster_and_the_vms_move_to_its_storage():
    text = work_of(estate({"host_count": 1, "planned": {"host_count": 2}}))
    assert_in_order(text, "# HV-02", "Test-Hosts", "New-HostCluster", "Move-VMStorage", "Add-Mach")
    assert "Add-ClusterNode" not in text


def test_a_witness_is_set_before_a_host_goes_down():
    planned = {"host_memory": 200, "wishes": {"witness": "disk"}}
    text = work_of(estate({"wishes": {"witness": "nothing"}, "planned": planned}))
    assert_in_order(text, "Set-Witness.ps1 -Site 'Mill'\n", "Suspend-ClusterNode")


def test_recovery_hosts_are_upgraded_first_and_the_version_of_the_vms_last():
    guest = {"name": "Old", "guest_system": "2012R2", "planned": {"guest_system": 2022}}
    advice = estate(upgrade(2016), upgrade(2016), more=[guest])
    rounds = (f"Mill: Upgrade from Windows Server {release}" for release in (2016, 2019, 2022))
    ending = ("Upgrade the guest OS", "Update-VMVersion")
    assert_in_order(work_of(advice), "Barn: Upgrade from", "-AsTest", *rounds, *ending)
    assert work_of(advice).count("Update-ClusterFunctionalLevel") == 3
    assert plan_of(advice).count("Update-VMVersion") == 1


def test_a_cluster_too_old_to_roll_keeps_its_recovery_host_until_the_vms_have_moved():
    text = work_of(estate(upgrade(2012), upgrade(2012)))
    steps = ("may be unable to start", "migrate the VMs", "Barn: Upgrade", "-AsTest")
    assert_in_order(text, *steps, "Update-VMVersion")


def test_an_upgrade_from_an_unknown_release_is_tested_too():
    text = work_of(estate(upgrade("unknown"), upgrade(2022)))
    recovery_host, cluster = text.split("one release at a time")
    assert_in_order(recovery_host, "Barn: Upgrade", "-AsTest")
    assert_in_order(cluster, "4 weeks", "-AsTest", "Update-VMVersion")


@pytest.mark.parametrize("today", [{}, {"clusters": {"plan": "general: 2"}}])
def test_a_cluster_that_a_change_adds_to_an_existing_site_is_built(today):
    planned = {"host_count": 5, "clusters": {"plan": "general: 3; DMZ: 2"}}
    text = work_of(estate(today | {"planned": planned}))
    assert re.findall(r"New-HostCluster.ps1 -Site (.*)", text) == ["'Mill-DMZ'"]
    assert "Add-ClusterNode -Name '<HV-03>'" in text


def test_only_vms_without_a_replica_on_older_hosts_are_raised():
    assert "Keep the configuration version" in work_of(estate(upgrade(2022), {}))
    assert "**Leave out App0**" in work_of(estate(upgrade(2022), {}, more=[{"name": "Local"}]))


def test_a_replica_that_is_still_to_be_built_is_tested_before_the_version_is_raised():
    text = work_of(estate(upgrade(2022), {"standing": "no", "host_release": 2025}))
    assert_in_order(text, "Mill: Upgrade", "Enable-Replication.ps1", "-AsTest", "Update-VMVersion")


@pytest.mark.parametrize(
    ("start", "barn_start"),
    [
        *product(["2012R2", "2016", "2019"], repeat=2),
        *product(["2016", "2022"], ["2022", "2025"]),
        ("2022", "2016"),
    ],
)
def test_every_vm_can_start_at_both_sites_after_every_step(start, barn_start):
    releases = ["2012R2", "2016", "2019", "2022", "2025"]

    def runs(version, host):
        """As in Microsoft's table of the supported configuration versions."""
        is_dropped = version == "2012R2" and host in ("2022", "2025")
        return releases.index(version) <= releases.index(host) and not is_dropped

    hosts, version = {"Mill": start, "Barn": barn_start}, min(start, barn_start)
    barn = {"host_release": 2025} if barn_start == "2025" else upgrade(barn_start)
    for title, _ in steps_of(estate(upgrade(start), barn)):
        if found := re.match(r"(\w+): Upgrade from .* to Windows Server (\d+)", title):
            hosts[found[1]] = found[2]
        elif title == "Mill: Raise the configuration version of the VMs":
            version = hosts["Mill"]
        assert all(runs(version, host) for host in hosts.values()), title
    assert {version, *hosts.values()} == {"2025"}


def test_running_replication_is_only_checked_and_no_step_pulls_a_cable():
    advice = estate({}, {})
    assert "Enable-Replica" not in work_of(advice)
    assert "| Mill | Hyper-V Replica (Applies to: App0; Target: Barn" in plan_of(advice)
    assert not [title for title, text in steps_of(advice) if re.search("(?i)pull|unplug", text)]


@pytest.mark.parametrize("standing", ["yes", "no"])
def test_no_controller_for_a_failover_is_built_at_the_site_that_is_lost(standing):
    sites = {"standing": standing}, {"standing": standing, "local_controller": "outside"}
    plan = plan_of(estate(*sites, more=[DIRECTORY | {"instances": 2}]))
    assert "Domain controller for failover" not in plan


def test_a_standby_controller_is_still_built_at_the_recovery_site():
    directory = DIRECTORY | {"instances": 2, "survive": {"site": "yes"}}
    steps = steps_of(estate({}, {}, more=[directory | {"second_copy": {"site": "Barn"}}]))
    (text,) = (text for title, text in steps if title == "Mill: Domain controller for failover")
    assert "Target: Barn" in text


def seeded_estate(seed):
    source = random.Random(seed)
    today = {"host_memory": 100, "host_cores": 16, "adapters": 4, "switches": 1, "volume_gb": 4000}
    planned = {
        "host_memory": 200,
        "host_cores": 32,
        "adapters": 6,
        "switches": 2,
        "volume_gb": 6000,
    }

    def site(hosts):
        release = source.choice(["2008R2", "2012", "2012R2", "2016", "2019", "2022", "unknown"])
        changes = planned | {"host_count": hosts + 1, "host_release": 2025}
        chosen = dict(source.sample(sorted(changes.items()), source.randint(1, 4)))
        return today | {"host_count": hosts, "host_release": release, "planned": chosen}

    barn = source.choice([None, site(1), site(2) | SAN, {"standing": "no"}])
    return estate(site(source.randint(1, 4)), barn, storage=source.choice([SAN, S2D, {}]))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(40))
def test_any_changes_are_all_carried_out_and_no_task_is_lost(seed):
    advice = seeded_estate(seed)
    plan, text = _Plan(Context(advice, "ja"), NOTHING), work_of(advice)
    assert "{" not in re.sub(r"(?s)```json.*?```", "", plan.to_markdown())
    for change in plan.context.blueprint.planned.values():
        assert escape(from_to_text(change, "en")) in text
    due = {task for task in advice.tasks if task.id not in RUNBOOK_TASKS}
    assert {task for entry in plan.entries for task in entry.tasks} == due
    changes = [entry for entry in plan.entries if entry.is_change]
    assert plan.entries[: len(changes)] == changes
    shown = [entry for alike in plan.steps for entry in alike]
    assert all(entry in shown for entry in plan.entries if not entry.exists)
    assert not [entry for entry in shown if entry.exists and entry.step]
    for cluster in plan.clusters:
        drains = [one for one in changes if one.cluster is cluster and "-Drain" in one.text]
        assert len(drains) < 2 or all("アップグレード" in one.title for one in drains)
    for title, step in steps_of(advice):
        if re.search(r": (Upgrade|Raise|Extend|Change|Add hosts|Validate and|Move the) ", title):
            assert re.search(r"(?i)\*\*(there is no )?way back", step), title
        if "Clear-Disk" in step:
            assert "Only for" in step or "On each new host" in step
