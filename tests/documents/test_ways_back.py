"""A running site's plan builds nothing twice, erases nothing in use, and can be stopped."""

import re
from pathlib import Path

import pytest

from documents.handover.build.parameters import NOTHING
from documents.handover.build.plan import _Plan, build_plan_files
from documents.handover.runbook.document import runbook
from documents.writing.context import Context
from facts.design_file import write
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.plan.minutes import design_with_plan
from tests.support.finished_designs import finished

AS_OF = "2027-01-04"
DESIGNS = Path(__file__).with_name("change_designs")
WAY_BACK = {"en": ("**Way back:**", "**There is no way back**"), "ja": ("**戻し方**", "元に戻せず")}
S2D = ("shared_storage: {iscsi: yes}", "host_edition: datacenter, shared_storage: {s2d: yes}")


def advised(name, *edits):
    text = (DESIGNS / f"{name}.yaml").read_text(encoding="utf-8")
    for old, new in edits:
        assert old in text
        text = text.replace(old, new)
    return finished(text, AS_OF, propose=True)


def plan_of(advice, language="en"):
    return _Plan(Context(advice, language), NOTHING).to_markdown()


def steps_with(advice, words, language="en"):
    steps = (part.split("\n## ")[0] for part in plan_of(advice, language).split("\n### ")[1:])
    return [step for step in steps if words in step]


def milestones(advice):
    """U for a pass over hosts, T for a test failover, L for the level and V for the version."""
    marks = {"Upgrade from": "U", "Test failover": "T", "functional": "L", "Raise the conf": "V"}
    titles = re.findall(r"(?m)^### \d+\. (.*)", plan_of(advice))
    return "".join(mark for title in titles for words, mark in marks.items() if words in title)


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_running_pool_is_neither_erased_nor_built_again(language):
    plan = plan_of(advised("running-pool"), language)
    assert not re.search("Clear-Disk|CanPool|Enable-Pool|Install-Features|New-HostCluster", plan)


def test_the_checks_are_titles_and_none_installs_or_orders():
    checks = plan_of(advised("upgrade")).split("## Checklist")[1].split("\n## ")[0]
    rows = "\n".join(line for line in checks.splitlines() if line.startswith("|"))
    assert "Exclude VMs from virus scanning" in rows
    assert re.search(r"Hyper-V Replica \(.*Target: Recovery.*Interval: \d", rows)
    assert not re.search(r"`|\| (Install|Create|Order|Add|Clone|Empty) ", rows)
    assert not re.search("###|```", checks)


@pytest.mark.parametrize("language", LANGUAGES)
def test_drives_and_system_are_erased_only_on_the_added_host(language):
    for words in ("Clear-Disk", "Rename-NetAdapter"):
        (step,) = steps_with(advised("third-host"), words, language)
        (paragraph,) = (part for part in step.split("\n\n") if words in part)
        assert re.findall(r"HV-\d+", paragraph) == ["HV-03"]
        assert not re.search("every host|各ホスト", paragraph)


def test_running_hosts_that_get_their_first_pool_are_not_erased():
    advice = advised("third-host", ("host_count: 2", "host_count: 1"))
    (erasing,) = steps_with(advice, "Clear-Disk")
    assert "On HV-02, HV-03, `Get-PhysicalDisk" in erasing
    assert steps_with(advice, "erase nothing on them")


@pytest.mark.parametrize("language", LANGUAGES)
def test_new_volumes_get_three_copies_by_command(language):
    (step,) = steps_with(advised("third-host"), "New-Volume", language)
    assert re.search(r"New-Volume .*Mirror -PhysicalDiskRedundancy 2\n(?s:.*)Move-VMStorage", step)
    assert re.search("3 times|3 倍", step)


def test_each_pass_is_tested_before_it_becomes_final():
    assert milestones(advised("upgrade")) == "UT" + "UTL" * 3 + "V"


@pytest.mark.slow
def test_so_is_the_pass_over_a_recovery_cluster_and_that_of_an_applied_plan():
    cluster = ("host_count: 1,", "host_count: 2, shared_storage: {iscsi: yes},")
    assert milestones(advised("upgrade", cluster)) == "UTL" * 6 + "V"
    applied = finished(write(design_with_plan(advised("ageing-estate"))), AS_OF, propose=True)
    assert milestones(applied) == "UT" + "UTL" * 3 + "V"


@pytest.mark.parametrize("language", LANGUAGES)
def test_rules_and_settings_for_a_reinstalled_host_precede_the_first_host(language):
    before, _ = plan_of(advised("upgrade"), language).split("Suspend-ClusterNode", 1)
    assert re.search("4 weeks|4 週間", before)
    for script in ("Set-Multipath", "Connect-Iscsi", "Enable-ReplicaFirewall"):
        assert f"{script}.ps1 -Site 'Main'" in before
    assert "Enable-ReplicaServer.ps1 -Site 'Recovery'" in before
    assert "Enable-ReplicaServer.ps1 -Site 'Main'" not in before  # its broker keeps the settings


@pytest.mark.slow
@pytest.mark.parametrize("edits", [(), (S2D,)])
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_pass_can_be_taken_back_but_not_the_level_the_pool_or_the_version(language, edits):
    advice, (possible, impossible) = advised("upgrade", *edits), WAY_BACK[language]
    passes = steps_with(advice, "Remove-ClusterNode", language)
    for step, release in zip(passes, (2016, 2019, 2022), strict=True):
        assert f"Windows Server {release}" in step.split(possible)[1]
    final = steps_with(advice, "`Update-", language)
    assert [impossible in step and possible not in step for step in final] == [True] * 4
    assert len(steps_with(advice, "Update-StoragePool", language)) == 3 * len(edits)


@pytest.mark.parametrize("standing", ["yes", "no"])
def test_a_single_site_has_no_surviving_side_and_no_failover(standing):
    advice = advised("one-site", ("standing: yes", f"standing: {standing}"))
    text = runbook(advice, "en")
    assert re.findall(r"(?m)^## (.*)", text) == [
        "1. A host fails",
        "2. Site loss",
        "3. Restore from backup",
        "4. Power cut",
    ]
    assert set(re.findall(r"chapter (\d)", text)) == {"1", "3", "4"}
    assert not re.search("surviving side|fail(ed)? over|fail back", text)
    assert not re.search("正常な側|切り戻し", runbook(advice, "ja"))
    assert "Domain controller for failover" not in plan_of(advice)


@pytest.mark.slow
def test_the_bundle_keeps_its_scripts_and_the_tasks_that_are_still_to_do():
    advice = advised("new-recovery-site")
    assert {"Set-Multipath.ps1", "Connect-Iscsi.ps1"} <= build_plan_files(advice, "en").keys()
    for words in ("Secure Boot certificates", "compatibility", "Monitor the replication"):
        assert [step for step in steps_with(advice, words) if "Works" in step.split("\n")[0]]


@pytest.mark.slow
def test_an_added_host_gets_its_cables_and_scripts_and_a_single_port_a_second():
    for words in ("Cable the hosts", "Set-HostNetworks.ps1", "Connect-Iscsi.ps1"):
        (step,) = steps_with(advised("fourth-host"), words)
        assert "Only for HV-04" in step
    assert steps_with(advised("one-port"), "Add network adapters")
