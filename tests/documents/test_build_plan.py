"""The build plan: in the order that Microsoft describes, scripts that parse, names as data."""

from __future__ import annotations

import io
import json
import re
import zipfile
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
import tree_sitter_powershell
from tree_sitter import Language, Node, Parser

from documents.handover.build import steps as build_steps
from documents.handover.build.parameters import FILL_IN
from documents.handover.build.plan import build_plan_files
from documents.handover.build.rehearsals import RUNBOOK_TASKS
from documents.handover.build.sequence import all_steps_in_working_order
from documents.handover.build.steps import (
    EACH,
    ONE,
    STEPS,
    SUPPORT,
    applicable_scripted_steps,
    powershell_string_literal,
    read_script_text,
    script_bytes_for_windows,
)
from documents.handover.build.values import values_of_all_clusters
from documents.report import in_one
from documents.writing.context import Context
from facts.design import Design, Entity
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.reference.applied_records import BUILD_ORDER
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from tests.support.example_advice import AS_OF, advised
from tests.support.inputs.filled_sheet import DESIGNS, design_advice
from tests.support.inputs.hostile_texts import HOSTILE_TEXTS
from tests.support.random_designs import random_design

PARSER = Parser(Language(tree_sitter_powershell.language()))
SCRIPTS = sorted(path.name for path in (Path(build_steps.__file__).parent / "scripts").iterdir())
SINGLE_QUOTES = "'\u2018\u2019\u201a\u201b"
"""What PowerShell takes for a single quote."""


def nodes(node: Node) -> Iterator[Node]:
    yield node
    for child in node.children:
        yield from nodes(child)


def read_back(literal: str) -> str:
    """A single-quoted text as PowerShell reads it: two quotes are one, one alone ends it."""
    assert literal[0] in SINGLE_QUOTES
    text, place = "", 1
    while literal[place] not in SINGLE_QUOTES or literal[place + 1 : place + 2]:
        if literal[place] in SINGLE_QUOTES:
            place += 1
            assert literal[place] in SINGLE_QUOTES, literal
        text += literal[place]
        place += 1
    return text


def test_every_script_is_handed_out_and_parses():
    assert sorted({*SUPPORT, *(f"{one.script}.ps1" for one in STEPS)}) == SCRIPTS
    broken = [
        one for one in SCRIPTS if PARSER.parse(read_script_text(one).encode()).root_node.has_error
    ]
    assert broken == []
    assert all(script_bytes_for_windows(one).startswith(b"\xef\xbb\xbf") for one in SCRIPTS)


def entries_of(advice):
    return all_steps_in_working_order(
        {item: item.all_script_values() for item in values_of_all_clusters(Context(advice, "en"))}
    )


@pytest.mark.parametrize("name", [*DESIGNS, 0, 1, 2])
def test_each_task_is_scripted_or_a_manual_step(name):
    advice = design_advice(name) if name in DESIGNS else advise(random_design(name), AS_OF)
    due = {task for task in advice.tasks if task.id not in RUNBOOK_TASKS}
    without = {task.name for task in due if task.id == "disable-checkpoints"}
    if without == {workload.name for workload in advice.design.workloads}:  # no VM is left for it
        due = {task for task in due if task.id != "use-production-checkpoints"}
    assert {task for entry in entries_of(advice) for task in entry.tasks} == due


def test_a_task_that_no_script_knows_becomes_a_manual_step():
    advice = design_advice("iscsi")
    task = replace(advice.tasks[0], id="rehearse-something-new")
    last = entries_of(replace(advice, tasks=(task,)))[-1]
    assert (last.step, last.tasks) == (None, (task,))


def test_both_sites_are_ready_before_replication_starts():
    order = [
        (entry.cluster.site, entry.step.id if entry.step else entry.tasks[0].id)
        for entry in entries_of(design_advice("replica"))
        if entry.step or entry.tasks
    ]
    expected = [
        ("DR", "mask-luns"),
        ("DR", "validation"),
        ("Main", "issue-replica-certificates"),
        ("DR", "issue-replica-certificates"),
        ("DR", "replica-server"),
        ("Main", "replication"),
        ("DR", "connect-replica-adapters"),
        ("Main", "check"),
    ]
    assert [step for step in order if step in expected] == expected


@pytest.mark.parametrize("record", BUILD_ORDER)
def test_the_order_is_that_of_the_records(record):
    said = guidance()[record].values
    places = {step.id: place for place, step in enumerate(STEPS)}
    assert set(said) <= set(places)
    wrong = [
        (one, other)
        for one in said
        for other in said
        if int(said[one]) < int(said[other]) and places[one] > places[other]
    ]
    # Microsoft's guides join a host that is connected already; a new one is not.
    assert set(wrong) <= {("accounts", "features"), ("accounts", "networks")}


@pytest.mark.slow
def test_scripts_read_values_that_are_there():
    read = {
        found for one in SCRIPTS for found in re.findall(r"\$values\.(\w+)", read_script_text(one))
    } | {part for one in STEPS for need in one.needs for part in need.split(".")[:1]}
    for seed in range(12):
        advice = advise(random_design(seed), AS_OF)
        context = Context(advice, "en")
        for cluster in values_of_all_clusters(context):
            values = cluster.all_script_values()
            assert read <= {*values, "Scripts", "ManualSteps"}
            # whatever a step waits for and the site has comes before it
            ids = [step.id for step in applicable_scripted_steps(values)]
            assert ids == [step.id for step in STEPS if step.id in ids]
            assert ("cluster" in ids) == (values["Cluster"] is not None)


def test_a_text_in_quotes_is_read_word_for_word():
    for text in (*HOSTILE_TEXTS, *SINGLE_QUOTES, "a'; Remove-Item *; '", "$(1)", "`n"):
        line = " ".join(text.split())
        assert read_back(powershell_string_literal(line)) == line
        if "'" in line:
            tree = PARSER.parse(f"Test {powershell_string_literal(line)}".encode())
            commands = [one for one in nodes(tree.root_node) if one.type == "command_name"]
            assert len(commands) == 1


def test_names_are_data_and_stand_in_no_script():
    name = "O'Hara \u2019; Remove-Item"
    site = Entity(name, {"host_release": "2022", "host_count": 2})
    advice = advise(Design({}, (site,), (), ()), AS_OF)
    files = build_plan_files(advice, "en")
    assert json.loads(files["values.json"])["Sites"][0]["Name"] == name
    assert not [one for one, text in files.items() if one.endswith("ps1") and b"O'Hara" in text]


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_reference_design_can_be_built(language):
    advice = advised("reference-design-2022")
    files = build_plan_files(advice, language)
    assert files == build_plan_files(advice, language)
    yokohama, okayama = json.loads(files["values.json"])["Sites"]
    assert [len(one["Hosts"]) for one in (yokohama, okayama)] == [4, 3]
    assert yokohama["Witness"] == {"Kind": "disk", "Disk": FILL_IN}
    (copied,) = yokohama["Replication"]
    assert (copied["Port"], copied["FrequencySec"]) == (443, 300)
    assert okayama["ReplicaServer"]["Authentication"] == "Certificate"
    ids = [step.id for step in applicable_scripted_steps(okayama)]
    assert "storage" not in ids
    assert ids[-4:-1] == ["broker", "replica-firewall", "replica-server"]


def test_a_broker_hands_the_settings_of_replication_on():
    clustered = {"Broker": {"Name": FILL_IN}, "ReplicaServer": {"Storage": FILL_IN}}
    for values, where in ((clustered, ONE), (clustered | {"Broker": None}, EACH)):
        runs = {
            step.id: step.each_host_or_one_host(values)
            for step in STEPS
            if step.needs == ("ReplicaServer",)
        }
        assert runs == {"replica-firewall": EACH, "replica-server": where}


def plan_text(advice):
    with zipfile.ZipFile(io.BytesIO(build_plan_files(advice, "en")["build-plan.docx"])) as document:
        return re.sub("<[^>]+>", "", document.read("word/document.xml").decode())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "present", "absent"),
    [
        ("iscsi", ["Format it with NTFS", "Get-VM | Set-VM"], ["two locations", "basic disks"]),
        ("s2d", ["Clear-Disk", "not on Windows Server"], ["NTFS", "New-Volume"]),
        ("campus", ["KB5072033"], ["-NumberOfDataCopies", "LUN is"]),
        ("workgroup", ["LocalAccountTokenFilterPolicy"], ["(1) domain", "join the hosts"]),
        ("replica", ["-NoInitialCopy", "-ExportTo"], ["EnableWriteOrder", "Create the virtual sw"]),
        ("standalone", ["ExcludedDisks"], ["two locations", "set up once, at the"]),
    ],
)
def test_the_plan_asks_for_nothing_that_a_script_does_or_the_design_lacks(name, present, absent):
    text = plan_text(design_advice(name))
    assert [part for part in present if part not in text] == []
    assert [part for part in (*absent, "\\|", "`") if part in text] == []


@pytest.mark.slow
def test_nobody_is_asked_to_stretch_the_campus_cluster_that_the_scripts_built():
    advice = design_advice("campus", ("instances: 1,", "instances: 1, survive: {site: yes},"))
    (cluster,) = values_of_all_clusters(Context(advice, "en"))
    assert "stretched-cluster" in [copy["Kind"] for copy in cluster.all_script_values()["Copies"]]
    assert "Set up stretched" not in plan_text(advice)


@pytest.mark.slow
@pytest.mark.parametrize("sharing", ["if-needed", "never"])
def test_report_and_plan_ask_for_an_affinity_rule_only_where_nodes_must_stay_apart(sharing):
    nodes = f"sql-server, deployment: fci, nodes_on_one_host: {sharing}, instances: 2"
    advice = design_advice(
        "iscsi", ("other, instances: 1", f"{nodes}, guest_storage: {{vhd-set: yes}}")
    )
    for text in (in_one(advice, "en"), plan_text(advice)):
        assert "AntiAffinityClassNames" in text
        assert ("New-ClusterAffinityRule" in text) == (sharing == "never")


def test_every_rest_belongs_to_a_task_that_a_script_carries_out():
    prefix = "handover.rest."
    rests = {key.removeprefix(prefix) for key in wording_catalogue() if key.startswith(prefix)}
    scripted = {task for step in STEPS for task in step.tasks}
    assert rests <= scripted
    assert [task for task in scripted if f"task.{task}" not in wording_catalogue()] == []


@pytest.mark.slow
def test_the_check_lists_the_manual_steps_under_their_numbers():
    advice = design_advice("s2d")
    (site,) = json.loads(build_plan_files(advice, "en")["values.json"])["Sites"]
    text = plan_text(advice)
    assert "Set up RDMA and DCB" in [step["Title"] for step in site["ManualSteps"]]
    assert all(f"{step['Number']}. Main: {step['Title']}" in text for step in site["ManualSteps"])


@pytest.mark.slow
def test_a_plan_without_a_project_has_a_plain_title():
    assert plan_text(design_advice("replica")).lstrip().startswith("Build plan")


@pytest.mark.slow
def test_the_plan_says_when_a_machine_or_the_replicas_exceed_one_volume():
    sized = (
        ("role: dr", "role: dr, volume_gb: 3000"),
        ("adapters: 2", "adapters: 2, volume_gb: 9000"),
    )
    assert "a volume holds" not in plan_text(design_advice("replica", *sized))
    text = plan_text(design_advice("replica", *sized, ("disk_gb: 100,", "disk_gb: 2000,")))
    assert "has 2,000 GB of disks, but a volume holds 1,500 GB" in text
    assert "They have 2,000 GB of disks, but a volume holds 1,500 GB" in text


@pytest.mark.slow
def test_the_plan_warns_of_a_running_site_and_of_a_design_that_is_not_met():
    warnings = ("is an existing site", "has an unmet requirement")
    sound = plan_text(design_advice("iscsi"))
    other = plan_text(design_advice("iscsi", ("host_memory: 200", "host_memory: 9, standing: yes")))
    assert [(warning in sound, warning in other) for warning in warnings] == [(False, True)] * 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "change", "expected"),
    [
        ("iscsi", ("", ""), ["features", "keep-a-controller-outside", "networks", "accounts"]),
        ("s2d", ("", ""), ["accounts", "install-current-updates", "validation"]),
        ("replica", ("", ""), ["prepare-broker-account"] * 2 + ["broker"] * 2),
        ("s2d", ("adapters: 4", "adapters: 2"), ["networks", "map-storage-adapters", "validation"]),
        (
            "iscsi",
            ("adapters: 4", "adapters: 4, vsphere: {leaving: yes}"),
            ["volumes", "convert-from-vsphere", "machines"],
        ),
    ],
)
def test_a_manual_step_comes_before_the_script_that_needs_it(name, change, expected):
    entries = entries_of(design_advice(name, change))
    order = [
        entry.step.id if entry.step else entry.tasks and entry.tasks[0].id for entry in entries
    ]
    assert [step for step in order if step in expected] == expected
