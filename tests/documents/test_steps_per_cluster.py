"""Guest clusters can be built, and each cluster of a site gets the steps and disks it needs."""

import json
import random
import re
from functools import cache

import pytest

from documents.handover.build.equal_steps import group_equal_steps, tasks_by_text
from documents.handover.build.plan import build_plan_files
from documents.handover.build.sequence import all_steps_in_working_order
from documents.handover.build.values import values_of_all_clusters
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.writing.context import Context
from facts.design_file import parse
from knowledge.customer_decisions.asking.trades import trades_of
from knowledge.reasoning.advisor import advise
from tests.support.inputs.filled_sheet import read_filled
from tests.support.jobs.cures import build_steps
from tests.support.outputs.workbook_cells import cells_of

HOSTS = "host_release: 2025, host_cores: 32, host_memory: 500, adapters: 8"
SAN = f"{HOSTS}, shared_storage: {{iscsi: yes}}"
VM = "site: A, guest_system: 2022, processors: 4, memory: 16"
COPY = "survive: {site: yes}, disaster: {loss: 1 h, outage: 4 h}, second_copy: {site: B}"


@cache
def with_fci(storage="iscsi", disk=", disk_gb: 1128"):
    text = f"""schema: 1
sites: [{{name: A, {SAN}, host_count: 3, volume_gb: 7001}}]
workloads:
- {{name: APP, {VM}, product: other, instances: 1, disk_gb: 128}}
- {{name: DB, {VM}, product: sql-server, deployment: fci, instances: 2{disk},
   guest_storage: {{{storage}: yes}}, wishes: {{guest_storage: {storage}}}}}
"""
    return advise(parse(text).design, "2027-01-01")


@cache
def with_dag(main="general: 3; Exchange: 2", spare="general: 1; Exchange: 1", hosts=HOSTS):
    text = f"""schema: 1
sites:
- {{name: A, {SAN}, clusters: {{plan: "{main}"}}}}
- {{name: B, role: dr, {hosts}, clusters: {{plan: "{spare}"}}}}
workloads:
- {{name: EX, {VM}, {COPY}, product: exchange, deployment: dag, instances: 2, disk_gb: 500}}
- {{name: APP, {VM}, {COPY}, product: other, instances: 6, disk_gb: 1500}}
"""
    return advise(parse(text).design, "2027-01-01")


def built(advice, entries=None):
    sheet = read_filled(advice, entries)
    assert sheet.problems == ()
    return json.loads(build_plan_files(advice, "en", sheet)["values.json"])["Sites"][0]


def planned(advice):
    values = {own: own.all_script_values() for own in values_of_all_clusters(Context(advice, "en"))}
    return all_steps_in_working_order(values), values


def places_of(task, advice):
    entries, _ = planned(advice)
    return {entry.cluster.label for entry in entries if task in {own.id for own in entry.tasks}}


@pytest.mark.slow
@pytest.mark.parametrize(("storage", "left"), [("iscsi", 7001 - 1000 - 1), ("vhd-set", 7001)])
def test_guest_luns_leave_the_array_before_the_csvs_but_files_do_not(storage, left):
    site = built(with_fci(storage))
    assert site["CapacityGB"] == left
    assert [disk["SizeGB"] for disk in site["GuestClusters"][0]["Disks"]] == [1000, 1]
    assert [vm["DiskGB"] for vm in site["VirtualMachines"]] == [128] * 3
    assert "1128" not in str(cells_of(parameter_sheet_xlsx(with_fci(storage), "ja")))


@pytest.mark.slow
def test_an_unknown_size_is_entered_in_the_sheet():
    assert built(with_fci(disk=""), {"guest-size": "4000"})["CapacityGB"] == 3000


@pytest.mark.slow
def test_names_and_addresses_reach_the_values():
    entries = {
        ("guest-name", "DB", "instance"): "SQL1",
        ("guest-address", "DB", "instance", "A"): "10.9.0.5",
        ("guest-iscsi", "DB", "2", "2"): "10.9.2.2",
    }
    (guests,) = built(with_fci(), entries)["GuestClusters"]
    instance = {"Use": "instance", "Name": "SQL1", "Site": "A", "Address": "10.9.0.5"}
    assert instance in guests["AccessPoints"]
    assert [path["Address"] for path in guests["Iscsi"]] == [None, None, None, "10.9.2.2"]


def test_a_lun_serves_either_the_hosts_or_the_guests():
    (problem,) = read_filled(with_fci(), {("guest-disk", "DB", "data"): "lun1"}).problems
    assert "already taken" in problem


def test_a_guest_cluster_is_validated_once_it_has_its_disks():
    entries, _ = planned(with_fci("vhd-set"))
    expected = ["create-vhd-set", "validate-guest-cluster", "give-guest-cluster-a-witness"]
    assert [task.id for own in entries for task in own.tasks if task.id in expected] == expected


def test_only_a_cluster_that_replicates_gets_a_broker():
    for task in ("create-replica-broker", "prepare-broker-account"):
        assert places_of(task, with_dag()) == {"A-1"}


@pytest.mark.release
def test_a_setting_for_all_vms_names_its_exceptions():
    assert "Leave out the VMs of EX" in build_steps(with_dag("general: 3"))
    assert "Leave out the VMs" not in build_steps(with_dag())


def test_each_host_is_ordered_with_its_own_capacity():
    items = Context(with_dag(), "en").assessment.order_items
    sizes = {
        dict(own.details)["in-host"]: own.count for own in items if own.kind == "host-capacity"
    }
    assert sizes[1] >= 9 > sizes[2] >= 1


def test_one_recovery_host_is_a_decision_also_beside_another_cluster():
    topic = "recovery-site-of-one-host"
    (trade,) = (own for own in trades_of(with_dag()) if own.topic == topic)
    changes = {point.question: value for point, value in trade.alternatives[0].changes}
    assert changes["clusters.plan"] == "general: 2 hosts; Exchange: 2 hosts"
    sound = with_dag(spare="general: 2; Exchange: 1", hosts=SAN)
    assert topic not in {own.topic for own in trades_of(sound)}


def seeded(seed):
    plans = ["general: 3", "general: 2; Exchange: 2", "general: 2; general: 3; Exchange: 2"]
    return with_dag(*random.Random(seed).choices(plans, k=2), hosts=SAN)


@pytest.mark.parametrize("seed", range(4))
def test_settings_reach_every_vm_and_no_step_undoes_one(seed):
    entries, values = planned(seeded(seed))
    setting = r"(CheckpointType|AutomaticStopAction|DynamicMemoryEnabled)(?:` to)? \$?(\w+)"
    state = {vm: {} for cluster in values for vm in cluster.running_machines}
    for entry in (own for own in entries if not own.step and own.slot != "settle"):
        named = {task.name for task in entry.tasks if task.subject == "workload"}
        for key, value in re.findall(setting, " ".join(tasks_by_text(entry))):
            for vm in entry.cluster.running_machines:
                if vm.workload in named if named else vm.workload not in entry.exempt:
                    assert state[vm].setdefault(key, value) == value
    wanted = {"EX": {"Disabled", "ShutDown", "false"}, "APP": {"ProductionOnly"}}
    for vm, found in state.items():
        assert {*found.values()} == wanted[vm.workload]


@pytest.mark.parametrize("seed", range(4))
def test_equal_steps_are_one_and_each_cluster_keeps_its_order(seed):
    entries, values = planned(seeded(seed))
    steps = group_equal_steps(entries, values)
    assert [len(own) for own in steps if own[0].title == "Install Windows Server"] == [len(values)]
    for cluster in values:
        joined = [entry for alike in steps for entry in alike if entry.cluster is cluster]
        assert joined == [entry for entry in entries if entry.cluster is cluster]
