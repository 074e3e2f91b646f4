"""A cluster of two hosts beside one of five: each has its own network, resiliency and risks."""

import json
from collections import Counter

import jsonschema
import pytest

from diagrams.views import network_pages_per_site_and_wiring
from documents.handover.build.plan import build_plan_files
from documents.handover.decision_records import decision_record_files
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.report import engineer_notes
from facts.design_file import parse, write
from knowledge.advice import as_data
from knowledge.estate.assessment.findings import findings_of
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import taken
from knowledge.text.explanation import noted_text
from knowledge.text.plan.refusals import worded_refusals
from tests.support.designs.open_estates import AS_OF, S2D, SAN, clusters, estate, machines, proposed
from tests.support.knowledge.cables import cable_plan
from tests.support.outputs.workbook_cells import cells_of
from tests.support.paths import ROOT

FCI = {"product": "sql-server", "deployment": "fci", "instances": 2}


def design(plan="general: 5; DMZ: 2", site=S2D):
    answers = {"WEB": {"cluster": "DMZ"}, "DB": FCI, "SHOP": FCI | {"cluster": "DMZ"}}
    workloads = {name: machines(2, 2, 8, 100) for name in ("APP", *answers)}
    return estate(site | {"clusters.plan": plan}, answers, **workloads)


def concerned(advice, finding):
    return [note.whom for note in findings_of(advice) if note.id == finding]


@pytest.fixture(scope="module")
def result():
    return proposed(design(site=S2D | {"guests_use_iscsi": "yes"}))


def test_each_has_its_own_ports_and_resiliency(result):
    large, small = clusters(result)
    # two ports each for the virtual switch, the pool and the guests' iSCSI
    assert [port.speed for port in large.host.ports] == (
        ["from-10"] * 2 + ["rdma-25"] * 2 + ["from-10"] * 2
    )
    assert [port.speed for port in small.host.ports] == ["from-10"] * 6
    assert [port.switch for port in large.host.ports] == [1, 2, 1, 2, 1, 2]
    assert [port.switch for port in small.host.ports] == [1, 2, 0, 0, 1, 2]
    assert large.storage.resiliency == "three-way-mirror"
    assert (small.storage.resiliency, result.status) == ("nested-two-way-mirror", "met")


def test_the_order_counts_the_ports_of_each(result):
    ports = {
        (it.kind, it.of): it.count for it in result.assessment.order_items if "-port" in it.kind
    }
    assert ports == {
        ("host-port", "25g-rdma"): 5 * 2,
        ("host-port", "10g"): 5 * 4 + 2 * 6,
        ("switch-port", "25g"): 5 * 2,
        ("switch-port", "1g"): 1,  # the NAS for the witness
        ("switch-port", "10g"): 5 * 4 + 2 * 4 + 4,  # and those of the guests' iSCSI target
    }


def test_cables_and_drawings(result):
    direct = {
        (it.host, it.host_at_other_end)
        for it in cable_plan(result.advice, "A")
        if it.host_at_other_end
    }
    assert direct == {(6, 7), (7, 6)}
    large, small = network_pages_per_site_and_wiring(result.advice, "en")
    assert (large.title, small.title) == ("Main cluster", "DMZ cluster")
    assert ("RDMA" in large.words(), "RDMA" in small.words()) == (True, False)
    assert all(name in small.words() for name in ("HV-06", "HV-07"))


@pytest.mark.release
def test_parameter_sheet_and_build_plan(result):
    rows = [
        row for rows in cells_of(parameter_sheet_xlsx(result.advice, "en")).values() for row in rows
    ]

    def having(text):
        return Counter(row[0] for row in rows if any(text in str(cell) for cell in row))

    assert having("25 Gbps") == {"A-1": 5 * 2}
    assert (set(having("ested two-way")), set(having("hree-way"))) == ({"A-DMZ"}, {"A-1"})
    values = json.loads(build_plan_files(result.advice, "en")["values.json"])["Sites"]
    assert ["SMB" in json.dumps(item["Migration"]) for item in values] == [True, False]
    assert ["Nested" in json.dumps(item) for item in values] == [False, True]
    records = [path for path in decision_record_files(result.advice, "en") if "resiliency" in path]
    assert len(records) == 2


@pytest.mark.parametrize(
    ("finding", "whom"),
    [
        ("two-nodes-shut-down", ["A-DMZ"]),
        ("s2d-pool-survives-one-host", ["A-DMZ"]),
        ("nested-mirror-takes-room", ["A-DMZ"]),
        ("reserve-of-one-host", ["A-1", "A-DMZ"]),
        ("no-host-to-spare", ["SHOP"]),
        ("s2d-repair-speed", ["A"]),
        ("s2d-without-rdma", []),
    ],
)
def test_a_risk_names_its_cluster(result, finding, whom):
    assert concerned(result.advice, finding) == whom


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_risk_has_the_figures_of_its_cluster(result, language):
    (note,) = (it for it in result.advice.findings if it.id == "s2d-pool-survives-one-host")
    text = noted_text(note, language, result.advice.reasons)
    assert ("With 2 hosts" if language == "en" else "2 台") in text
    assert any(
        "DMZ" in line and "Main" not in line and "メイン" not in line and "KB" in line
        for line in engineer_notes(result.advice, language).split("\n")
    )


def test_a_stated_network_holds_where_the_plan_says_nothing():
    stated = proposed(design("5, RDMA; 4; DMZ: 3", S2D | {"s2d.network": "from-10"}))
    assert concerned(stated.advice, "s2d-without-rdma") == ["A-2"]
    assert concerned(stated.advice, "small-pool") == ["A-DMZ"]


def test_only_the_cluster_of_two_is_refused_without_a_witness():
    refused = proposed(design(site=SAN | {"wishes.witness": "nothing"}))
    rows = [row for row in refused.assessment.rows if row.reason == "refused"]
    assert [row.cluster for row in rows] == ["A-DMZ"]
    assert all("A-DMZ" in refusal.what for refusal in worded_refusals(refused.advice, "en"))
    assert concerned(refused.advice, "many-nodes-without-witness") == ["A-1"]


@pytest.mark.slow
def test_it_is_saved_exported_and_worked_out_again(result):
    again = proposed(parse(write(taken(result.advice.design))).design)
    assert [it.host for it in clusters(again)] == [it.host for it in clusters(result)]
    data = as_data(result.advice)
    schema = ROOT / "docs/schemas/advice.schema.json"
    jsonschema.validate(data, json.loads(schema.read_text("utf-8")))
    assert data == as_data(advise(result.advice.design, AS_OF, again.advice))
