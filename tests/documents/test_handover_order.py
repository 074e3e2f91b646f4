"""The runbook and the build plan can be followed from top to bottom."""

import re
from pathlib import Path

import pytest

from documents.handover.build.parameters import NOTHING
from documents.handover.build.plan import _Plan, build_plan_files
from documents.handover.build.values import values_of_all_clusters
from documents.handover.files import FILES
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.handover.runbook.document import runbook
from documents.handover.runbook.procedures import PROCEDURES
from documents.writing.context import Context
from documents.writing.markdown import escape
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.verdicts import FIRM
from tests.support.finished_designs import finished
from tests.support.inputs.filled_sheet import design_advice
from tests.support.long_proofs import thinned
from tests.support.outputs.workbook_cells import cells_of
from tests.support.paths import ROOT
from tests.support.random_designs import random_design

AS_OF = "2027-01-02"
DESIGNS = Path(__file__).with_name("handover_designs")
FILE_NAME = re.compile(r"\b[A-Za-z][\w.-]*\.(?:ps1|json|md|xlsx|docx|zip)\b", re.ASCII)
FOREST_GUIDE = "/forest-recovery-guide/"


def proposed(name, old="", new=""):
    text = (DESIGNS / f"{name}.yaml").read_text(encoding="utf-8")
    assert old in text
    return finished(text.replace(old, new), AS_OF, propose=True)


def plan_of(advice, language="en"):
    return _Plan(Context(advice, language), NOTHING).to_markdown()


def chapter(advice, number, language="en"):
    return runbook(advice, language).split("\n## ")[number]


def clusters_of(advice):
    return values_of_all_clusters(Context(advice, "en"))


def assert_first_mentions_in_order(text, *parts):
    assert sorted(parts, key=text.index) == list(parts)


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_controller_in_azure_is_repaired_before_other_systems_fail_over(language):
    without_partner = proposed("azure-controller", "offsite: {", "offsite: {controller: no, ")
    text = chapter(without_partner, 2, language)
    assert_first_mentions_in_order(text, "dcdiag", "SYSVOL", FOREST_GUIDE, "### 2.1")


@pytest.mark.slow
def test_so_is_a_controller_from_hyper_v_replica_but_not_a_running_one():
    wish = "name: AD, wishes: {second_copy: hyper-v-replica},"
    assert "SYSVOL" in chapter(proposed("failback-order", "name: AD,", wish), 2)
    assert "SYSVOL" not in chapter(proposed("failback-order"), 2)


@pytest.mark.slow
def test_a_controller_that_runs_in_azure_is_checked_first():
    running = proposed("azure-controller", "azure_mbps", "controller: yes, azure_mbps")
    assert_first_mentions_in_order(chapter(running, 2), "in Azure is already running", "### 2.1")


@pytest.mark.slow
def test_azure_gets_one_vault_and_its_dns_before_replication():
    plan = plan_of(proposed("azure-controller"))
    assert plan.count("Create a vault") == 1
    assert_first_mentions_in_order(
        plan, "Create a vault", "set its DNS servers", "enable replication"
    )


def test_the_directory_is_restored_before_the_hosts_and_the_other_vms():
    for advice in (proposed("restore-without-domain"), design_advice("iscsi")):
        steps = ("backup product", FOREST_GUIDE, "by the build plan", "chapter 3, from step 2")
        assert_first_mentions_in_order(chapter(advice, 2), *steps)
        assert_first_mentions_in_order(chapter(advice, -2), "\n2. ", FOREST_GUIDE, "last backup")
        assert re.search("build plan.*DSRM.*off site", chapter(advice, 0))


def test_workgroup_hosts_are_rebuilt_without_a_directory():
    with_backup = proposed("restore-without-domain", "2025", "2025, host_trust: workgroup")
    for advice in (with_backup, design_advice("workgroup")):
        assert "by the build plan" in chapter(advice, 2)
        assert FOREST_GUIDE not in chapter(advice, 2)


def test_the_replica_of_an_fci_is_built_and_failed_over_as_an_availability_group():
    advice = proposed("fci-remote-replica")
    steps = (
        "run SQL Server Setup",
        "install a standalone",
        "Enable Always On",
        "Create an availability group",
    )
    assert_first_mentions_in_order(plan_of(advice), *steps)
    assert_first_mentions_in_order(chapter(advice, 2), "-ForceQuorum", "FORCE_FAILOVER")
    (guests,) = clusters_of(advice)[0].guest_clusters
    points = {(own["Use"], own["Site"]) for own in guests.script_values()["AccessPoints"]}
    at_both = {(use, site) for use in ("cluster", "listener") for site in ("Main", "Standby")}
    assert points == {("instance", "Main"), *at_both}
    assert {own.key[2:] for own in guests.sheet_inputs() if own.key[0] == "guest-address"} == points


def test_an_fci_with_log_shipping_or_no_copy_gets_no_availability_group():
    shipping = proposed("fci-remote-replica", "fci,", "fci, wishes: {second_copy: log-shipping},")
    for advice in (shipping, proposed("restore-shared-data")):
        assert not re.search("Always On|install a standalone|MultiSubnet", plan_of(advice))
        assert "FORCE_FAILOVER" not in chapter(advice, 2)


def test_failback_takes_each_precaution_before_it_connects():
    first, _, logs, files = chapter(proposed("failback-order"), 3).split("\n### ")
    assert_first_mentions_in_order(first, "seized", "**all** old VMs", "reconnect the hosts")
    assert_first_mentions_in_order(logs, "Block clients", " connect ")
    assert_first_mentions_in_order(files, "back up both", " connect ")


@pytest.mark.parametrize(("language", "verb"), [("en", r"\b[Cc]onnect\b"), ("ja", "接続し")])
def test_every_failback_says_when_to_connect_the_old_side(language, verb):
    for key, procedure in PROCEDURES.items():
        keys = (f"runbook.step.{step.key}" for step in procedure.failback)
        assert any(
            re.search(verb, phrase(own, language, source="A", target="B")) for own in keys
        ), key


def test_storage_replica_is_built_in_the_order_of_microsofts_guide():
    scripts = (
        "Install-Features.ps1",
        "Enable-Pool.ps1",
        "create the log volumes",
        "New-SharedVolumes.ps1",
    )
    commands = ("Test-SRTopology", "Grant-SRAccess", "New-SRPartnership", "Set-SRNetworkConstraint")
    assert_first_mentions_in_order(plan_of(proposed("storage-replica")), *scripts, *commands)


def test_the_logs_have_rows_and_room_in_both_pools():
    advice = proposed("storage-replica")
    rows = [row for rows in cells_of(parameter_sheet_xlsx(advice, "en")).values() for row in rows]
    for own in clusters_of(advice):
        logs = [int(row[3]) for row in rows if [*row[:2]] == [own.label, "Storage Replica log"]]
        data = [volume["SizeGB"] for volume in own.all_script_values()["Volumes"]]
        assert logs == [10] * len(data) == [10] * 3
        assert sum(logs + data) * 2**30 <= own.cluster.storage.usable_bytes


def test_existing_hosts_get_the_feature_although_their_script_only_checks():
    plan = plan_of(proposed("storage-replica", "name: North,", "name: North, standing: yes,"))
    assert re.findall(r"### \d+\. (.*): Add Storage Replica", plan) == ["North"]
    assert_first_mentions_in_order(plan, "Install-WindowsFeature Storage-Replica", "Grant-SRAccess")


def test_shared_data_is_restored_before_the_nodes_are_connected():
    text = chapter(proposed("restore-shared-data"), -2)
    assert_first_mentions_in_order(text, ". Orders: restore the shared", "connect the restored")


def test_vms_wait_neither_for_a_repair_nor_for_a_dead_host():
    text = chapter(proposed("start-after-power-cut"), -1)
    assert_first_mentions_in_order(text, "go on without it", "volumes are online", "Start-VM")
    assert not re.search("wait until.*Healthy|every host as Up", text)


def assert_steps_have_what_they_use(advice):
    files = {*build_plan_files(advice, "en"), "runbook.md", *(own.name for own in FILES.values())}
    for language in LANGUAGES:
        named = set(FILE_NAME.findall(plan_of(advice, language) + runbook(advice, language)))
        assert {"values.json"} <= named <= files
    plan, restore = _Plan(Context(advice, "en"), NOTHING), chapter(advice, -2)
    for entry in plan.entries:
        ids = " ".join(task.id for task in entry.tasks if task.status == FIRM)
        if "Set-SR" in entry.text or "storage-replica" in ids:
            assert {"Storage-Replica", "FS-FileServer"} <= {*plan.values[entry.cluster]["Features"]}
        if re.match("back-up-.*inside", ids):
            assert all(
                re.search(f"{re.escape(escape(task.name))}.*: restore", restore)
                for task in entry.tasks
            )


@pytest.mark.slow
@pytest.mark.parametrize(
    "path",
    thinned([*sorted(DESIGNS.iterdir()), *sorted(ROOT.glob("examples/*.yaml"))], 4),
    ids=lambda path: path.stem,
)
def test_no_step_lacks_its_file_feature_or_restore(path):
    assert_steps_have_what_they_use(finished(path.read_text(encoding="utf-8"), AS_OF, propose=True))


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(20), 2))
def test_nor_does_a_step_of_a_random_design(seed):
    assert_steps_have_what_they_use(advise(random_design(seed), AS_OF))
