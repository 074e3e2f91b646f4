"""Drawings, workbooks, script values and the report show the same estate."""

import json
import re
from collections import Counter
from dataclasses import replace

import pytest

from diagrams.failure_view import failure_view
from diagrams.views import VIEWS, cached_diagram_of_advice
from documents.handover.acceptance_tests import acceptance_test_workbook
from documents.handover.build.manual_steps import manual_step_texts
from documents.handover.build.values import values_of_all_clusters
from documents.handover.installation.texts import installation_steps
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.handover.sarif import sarif_json
from documents.report import report
from documents.schemas.assessment_json import assessment_json
from documents.writing.context import Context
from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from tests.support.finished_designs import finished
from tests.support.long_proofs import thinned
from tests.support.outputs.plain_texts import first_page_alternative_text
from tests.support.outputs.rationale import chapter
from tests.support.outputs.workbook_cells import cells_of
from tests.support.random_designs import random_design

DATE = "2026-11-22"
SITE = "{name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}"
DAG = "name: Mail, product: exchange, deployment: dag"
TWO_SITES = """schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}
- {name: Annex, role: dr, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}
links:
- {between: [Main, Annex], round_trip: up-to-5, replica_mbps: 10000}
workloads:
- name: DB
  site: Main
  survive: {site: yes}
  second_copy: {site: Annex}
"""


def advised(*workloads):
    items = "".join(f"- {{site: Main, {workload}}}\n" for workload in workloads)
    return finished(f"schema: 1\nsites: [{SITE}]\nworkloads:\n{items}", DATE, propose=True)


def site_values(advice, site="Main"):
    return next(item for item in values_of_all_clusters(Context(advice, "en")) if item.site == site)


def table(content, column):
    rows = next(rows for rows in cells_of(content).values() if column in rows[1])
    return [dict(zip(rows[1], row, strict=True)) for row in rows[2:]]


def model(advice):
    return cached_diagram_of_advice(advice, "en").topology_with_card_per_cluster


def test_added_member_is_new_sized_and_kept_apart():
    advice = advised(DAG + ', machines: "name,processors,memory_gb,disk_gb\\nMAIL1,8,64,1000"')
    values = site_values(advice).all_script_values()
    assert values["Apart"] == [{"Name": "Mail", "Machines": ["MAIL1", "FILL IN"]}]
    assert [vm["MemoryGB"] for vm in values["VirtualMachines"]] == [64, 64]
    rows = table(parameter_sheet_xlsx(advice, "en"), "Copied to")
    assert [row["Role"] for row in rows] == ["production", "production (new)"]
    assert [len(band.members) for band in model(advice).bands.values()] == [2]


@pytest.mark.parametrize("workload", [DAG, "name: SQL, product: sql-server, deployment: ag"])
def test_guest_witness_is_in_every_output(workload):
    advice = advised(workload + ", instances: 2, survive: {service: yes}, guest_witness: machine")
    for output in (
        cells_of(parameter_sheet_xlsx(advice, "en")),
        cells_of(acceptance_test_workbook(advice, "en")),
        manual_step_texts(site_values(advice)),
        report(advice, "en"),
    ):
        assert re.search("(witness(:| is) a share|a file share witness) in a new VM", str(output))
    (band,) = model(advice).bands.values()
    assert len(band.members) == 2
    assert f"Witness VM (for {band.names})" in first_page_alternative_text(advice, "en")


def test_controllers_of_different_workloads_are_kept_apart():
    controller = "product: ad-domain-controller, instances: 1"
    advice = advised(
        f"name: A, {controller}",
        "name: B, product: other",
        "name: C, product: other",
        f"name: D, {controller}",
    )
    (group,) = site_values(advice).all_script_values()["Apart"]
    assert (group["Name"], len(group["Machines"])) == ("Active Directory", 2)
    assert [it.workloads for it in model(advice).bands.values() if it.members] == [("A", "D")]


def test_storage_replica_is_named_counted_and_has_a_step():
    text = TWO_SITES + "  product: other\n  instances: 10\n  disaster: {loss: 0, outage: 4 h}\n"
    text += (
        "  overrides: [{decision: second_copy, option: storage-replica, reason: r, decided_by: d}]"
    )
    advice = advise(parse(text).design, DATE)
    drawing = VIEWS["replication"].first_page_as_dot(advice, "en")
    assert "Storage Replica" in drawing
    assert "10 VMs, off" in drawing
    assert "to Annex by Storage Replica" in first_page_alternative_text(advice, "en")
    cluster = site_values(advice)
    assert "Set up Storage Replica" in str([*installation_steps(cluster.context, cluster.site)])


def test_standby_stands_at_its_own_site_and_takes_over_there():
    text = TWO_SITES + "  product: ad-domain-controller\n  deployment: multi-master\n"
    advice = advise(parse(text).design, DATE)
    (standby,) = site_values(advice, "Annex").all_script_values()["VirtualMachines"]
    assert (standby["Role"], standby["New"]) == ("standby", True)
    failure = next(item for item in assessment_of(advice).platform_failures if item.id == "site")
    assert "automatic failover" in failure_view(advice, failure, "en").alternative_text


def test_requirements_reach_acceptance_tests_and_sarif():
    advice = advised("name: App, product: other, tolerated: {outage: 5 min, loss: 15 min}")
    trials = table(acceptance_test_workbook(advice, "en"), "RPO")
    trial = next(row for row in trials if row["RTO"])
    assert "at risk" in trial["RTO"]
    assert trial["RPO"].startswith("App: 15 min")
    results = json.loads(sarif_json(advice, "en", "d.yaml", "schema: 1"))["runs"][0]["results"]
    levels = {result["ruleId"]: result["level"] for result in results}
    assert levels["requirement-host-loss-rto"] == "warning"
    assert "requirement-host-loss-rpo" not in levels


def test_member_without_quorum_is_not_drawn_as_taking_over():
    advice = advised(DAG + ", instances: 2, guest_witness: nothing")
    failure = next(item for item in assessment_of(advice).platform_failures if item.id == "host")
    text = failure_view(advice, failure, "en").alternative_text
    assert "automatic restart" in text
    assert "automatic failover" not in text


@pytest.mark.release
@pytest.mark.parametrize("seed", thinned(range(12), 2))
def test_outputs_agree_on_hosts_machines_and_copies(seed):
    design = random_design(seed)
    sites = tuple(
        replace(site, answers={"host_count": 2 + seed, **site.answers}) for site in design.sites
    )
    advice = advise(replace(design, sites=sites), DATE)
    data = json.loads(assessment_json(advice, "en"))
    sheet = parameter_sheet_xlsx(advice, "en")
    machines = Counter(row["Site"] for row in table(sheet, "Copied to"))
    hosts = Counter(row["Site"] for row in table(sheet, "Edition"))
    text = report(advice, "en")
    drawn, added = model(advice), 0
    for cluster in data["clusters"]:
        name = cluster["site"]
        values = site_values(advice, name).all_script_values()
        shown = drawn.cards[cluster["name"]].host_count
        assert cluster["hosts"] == len(values["Hosts"]) == hosts[name] == shown
        assert cluster["machines"] == len(values["VirtualMachines"]) == machines[name]
        count = "one" if cluster["hosts"] == 1 else cluster["hosts"]
        assert re.search(rf"\b{count} (standalone )?hosts?[^;.]* at [^;.]*{name}", text)
        added += sum(vm["New"] for vm in values["VirtualMachines"])
        boxes = sum(len(band.machines) for band in drawn.bands_on_card(cluster["name"]))
        witnesses = (note for note in drawn.cards[cluster["name"]].notes if note.kind == "witness")
        boxes += sum(len(note.names.names) for note in witnesses if note.text == "Witness VM")
        assert boxes == cluster["machines"] + cluster["replicas"]
        assert {copy["Workload"]: copy["Kind"] for copy in values["Copies"]} == {
            item["name"]: item["copy"]["kind"]
            for item in data["workloads"]
            if item["cluster"] == cluster["name"] and item["copy"] and item["copy"]["certain"]
        }
    scope = chapter(text, "Systems and recovery targets")
    additions = re.findall(r"For redundancy, we add (\d+|one|a) VMs?", scope)
    as_vm = "[Ww]e (?:also )?add a domain controller(?! on a small server| in Azure)"
    controllers = len(re.findall(as_vm, scope))
    assert sum(int(n) if n.isdigit() else 1 for n in additions) + controllers == added
