"""Drawings for draw.io, decision records and SARIF: what their descriptions ask of such files."""

from __future__ import annotations

import io
import json
import re
import zipfile
from xml.etree import ElementTree as Xml

import pytest
import yaml

from diagrams.canvas import RAIL, WHITE, Canvas, Rect, Stroke, Text
from diagrams.views import VIEWS, View, ViewPage, page_file_stem
from documents.handover.decision_records import decision_record_files
from documents.handover.drawio import drawio_xml
from documents.handover.files import FILES, make_all_handover_files, make_handover_file
from documents.handover.sarif import sarif_json
from facts.design import Design, Entity
from facts.design_file import write
from facts.files.design_places import site_and_workload_line_numbers
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.obstacles import parent_option_may_be_chosen
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.example_advice import AS_OF, advised, designed
from tests.support.inputs.hostile_texts import HOSTILE_TEXTS
from tests.support.random_designs import random_design

REFERENCE, PLANNED = "reference-design-2022", "planned-networks-2022"


def hostile_design() -> Design:
    names = HOSTILE_TEXTS[:8]
    sites = tuple(Entity(one, {"host_release": "2022", "host_count": 2}) for one in names)
    workloads = tuple(Entity(one, {"site": one, "product": "other"}) for one in names)
    return Design({"project": names[0]}, sites, (), workloads)


# --- draw.io ---


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_every_cell_of_a_drawing_has_its_place(language):
    advices = [advised(REFERENCE), advise(hostile_design(), AS_OF)]
    for advice in [*advices, *(advise(random_design(seed), AS_OF) for seed in range(3))]:
        text = drawio_xml(advice, language)
        assert text == drawio_xml(advice, language)
        for page in Xml.fromstring(text):
            cells = [*page.iter("mxCell")]
            ids = [one.get("id") for one in (*cells, *page.iter("UserObject")) if one.get("id")]
            assert len(ids) == len(set(ids))
            assert ids[:2] == ["0", "1"]
            known = {"0"}
            for one in page.find("mxGraphModel/root"):
                cell = one if one.tag == "mxCell" else one.find("mxCell")
                assert cell.get("parent", "0") in known, one.attrib
                assert {cell.get(end, "0") for end in ("source", "target")} <= {*ids}
                known.add(one.get("id"))
                if cell.get("vertex") or cell.get("edge"):
                    assert cell.find("mxGeometry").get("as") == "geometry"
                if "html=1" in cell.get("style", ""):
                    assert re.findall(r"<(/?\w*)", cell.get("value")) == ["span", "/span"]


def test_a_drawing_shows_hosts_and_machines_by_name():
    labels = {
        one.get("value") or one.get("label")
        for one in Xml.fromstring(drawio_xml(advised(REFERENCE), "en")).iter()
    }
    assert {"HV-01", "HV-04", "DR-03", "SQL-ERP"} <= labels
    assert any(one and one.startswith("Failover cluster, 4 hosts<span") for one in labels)


# --- decision records ---


def of_the_rules(files):
    return {path: text for path, text in files.items() if not path.startswith("customer/")}


@pytest.mark.slow
def test_each_decision_has_its_record():
    advice = advised(REFERENCE)
    files = decision_record_files(advice, "en")
    assert files == decision_record_files(advice, "en")
    sites = [one for one in advice.decisions if one.subject == "site" and one.shown]
    expected = [one for one in sites if parent_option_may_be_chosen(advice, one)]
    assert len([one for one in files if one.startswith("site-")]) == len(expected)
    (customer,) = (files[path].decode() for path in files.keys() - of_the_rules(files).keys())
    assert "**Recommended: Keep a copy off site.** | A backup at the site" in customer
    assert "TB off-site storage" in customer
    for path, content in of_the_rules(files).items():
        assert re.fullmatch(r"[\w-]+/[0-9]{4}-[\w-]+\.md", path)
        _, front, text = content.decode("utf-8").split("---\n", 2)
        assert yaml.safe_load(front)["status"] == "proposed"
        headings = re.findall("^## (.+)$", text, re.MULTILINE)
        asked = [
            phrase(f"handover.record.{one}", "en") for one in ("context", "options", "outcome")
        ]
        assert [one for one in headings if one in asked] == asked


@pytest.mark.slow
def test_records_keep_their_names_when_something_else_is_added():
    before = designed(REFERENCE)
    added = Entity("ZZZ", {"site": "Yokohama", "product": "other"})
    after = Design(before.answers, before.sites, before.links, (*before.workloads, added))
    assert {*of_the_rules(decision_record_files(advised(REFERENCE), "en"))} <= {
        *decision_record_files(advise(after, AS_OF), "en")
    }


def test_japanese_records_mark_our_judgement_in_japanese():
    text = b"".join(decision_record_files(advised(REFERENCE), "ja").values()).decode("utf-8")
    assert phrase("certainty.judgement", "ja") in text
    assert phrase("certainty.judgement", "en") not in text


@pytest.mark.release
def test_folders_are_told_apart_whatever_the_names():
    found = of_the_rules(decision_record_files(advise(hostile_design(), AS_OF), "ja"))
    assert len({one.split("/")[0].casefold() for one in found}) == 2 * len(HOSTILE_TEXTS[:8])


# --- SARIF ---


def test_findings_point_to_the_line_of_what_they_concern():
    text = write(designed(PLANNED))
    (run,) = json.loads(sarif_json(advised(PLANNED), "en", "designs/a b.yaml", text))["runs"]
    rules = [one["id"] for one in run["tool"]["driver"]["rules"]]
    lines = text.splitlines()
    assert len(run["results"]) >= len(advised(PLANNED).findings)
    for one in run["results"]:
        assert rules[one["ruleIndex"]] == one["ruleId"]
        (place,) = (each["physicalLocation"] for each in one["locations"])
        assert place["artifactLocation"]["uri"] == "designs/a%20b.yaml"
        line = lines[place["region"]["startLine"] - 1]
        name = one["message"]["text"].split(":")[0]
        assert f"name: {name}" in line, one
    prints = [one["partialFingerprints"]["finding/v1"] for one in run["results"]]
    assert len(set(prints)) == len(prints)


def test_sarif_has_what_code_scanning_requires_and_tells_a_workload_from_its_site():
    site = Entity("A", {"host_release": "2019", "host_count": 2, "shared_storage.iscsi": "yes"})
    workload = Entity("A", {"site": "A", "product": "other", "guest_system": "2025"})
    design = Design(sites=(site,), workloads=(workload,))
    (run,) = json.loads(sarif_json(advise(design, AS_OF), "en", "d.yaml", write(design)))["runs"]
    for rule in run["tool"]["driver"]["rules"]:
        assert rule["fullDescription"]["text"]
        assert rule["help"]["text"]
    assert all([*item["partialFingerprints"]] == ["finding/v1"] for item in run["results"])
    (result,) = [item for item in run["results"] if item["ruleId"].endswith("operation-support")]
    line = result["locations"][0]["physicalLocation"]["region"]["startLine"]
    assert write(design).splitlines()[line - 2] == "workloads:"


def test_a_host_moves_as_one():
    file = Xml.fromstring(drawio_xml(advised(REFERENCE), "en"))
    assert [page.get("id") for page in file] == ["physical", "network", "network-2"]
    cells = {cell.get("id"): cell for cell in file[0].iter("mxCell")}
    (host,) = [cell.get("parent") for cell in cells.values() if cell.get("value") == "HV-01"]
    assert (cells[host].get("style"), cells[host].get("parent")) == ("group;", "1")
    assert sum(cell.get("parent") == host for cell in cells.values()) > 3


def lines_and_cells(advice, views):
    pages = {page.get("id"): page for page in Xml.fromstring(drawio_xml(advice, "en"))}
    for view in views:
        for index, page in enumerate(VIEWS[view].pages(advice, "en")):
            yield page.canvas(), [*pages[page_file_stem(view, index)].iter("mxCell")]


@pytest.mark.parametrize("example", [REFERENCE, PLANNED, "two-workgroup-hosts-2022"])
def test_lines_are_attached_and_labels_belong_to_their_shapes(example):
    for canvas, cells in lines_and_cells(advised(example), ["physical", "network"]):
        elements = [(part, element) for part in canvas.parts for element in part.elements]
        keys = [element.key for _, element in elements if not isinstance(element, Text)]
        assert len(keys) == len(set(keys))
        lines = [(part, element) for part, element in elements if isinstance(element, Stroke)]
        edges = [cell for cell in cells if cell.get("edge")]
        for (part, line), edge in zip(lines, edges, strict=True):
            is_on_icon = line.colour == WHITE  # the arrows on the Replica Broker
            assert line.ends or is_on_icon or part.kind not in ("cables", "copy", "line")
            attached = [end != RAIL for end in line.ends or (RAIL, RAIL)]
            assert [bool(edge.get(end)) for end in ("source", "target")] == attached, line
        owners = {cell.get("id") for cell in cells if cell.get("value")}
        free = [
            cell
            for cell in cells
            if cell.get("style", "").startswith("text;") and cell.get("parent") not in owners
        ]
        headings = [text for _, text in elements if isinstance(text, Text) and text.owner is None]
        of_rule = sum(part.kind == "rule" for part, _ in elements)  # its sentence and its source
        assert len(free) == len(headings) <= 3 + of_rule, [cell.get("value") for cell in free]


def test_fields_decide_what_is_attached_and_labelled(monkeypatch):
    canvas = Canvas()
    canvas.draw_shape_in_rect(Rect(0, 0, 100, 100), WHITE, key="touched")
    canvas.draw_shape_in_rect(Rect(300, 0, 100, 100), WHITE, key="named")
    line = canvas.draw_stroke([(100, 50), (290, 25)], ends=(RAIL, "named"))
    canvas.text((195, 10), 90, "copy", align="centre", on=line)
    canvas.text((310, 20), 90, "name", on="named")
    canvas.text((10, 50), 90, "first", on="touched")
    canvas.draw_shape_in_rect(Rect(0, 70, 100, 30), WHITE)
    canvas.text((10, 85), 90, "on top", on="touched")
    monkeypatch.setitem(VIEWS, "physical", View(lambda *_: [ViewPage("", lambda: canvas, str)]))
    page = Xml.fromstring(drawio_xml(advised(REFERENCE), "en"))[0]
    cells = {cell.get("value"): cell for cell in page.iter("mxCell")}
    edge = cells["copy"]
    assert (edge.get("source"), edge.get("target")) == (None, cells["name"].get("id"))
    assert "entryX=0.0000;entryDx=-10;entryY=0.2500;" in edge.get("style")
    assert edge.find("mxGeometry/mxPoint[@as='offset']").attrib["y"] == "-27.5"
    assert "spacingLeft=10;spacingTop=-60;" in cells["name"].get("style")
    assert cells["on top"].get("parent") == "1"  # as a label it would be hidden


def test_places_of_a_text_that_is_no_design():
    assert (
        site_and_workload_line_numbers("- [")
        == site_and_workload_line_numbers("a")
        == site_and_workload_line_numbers("")
        == {}
    )


# --- all of them ---


@pytest.mark.release
def test_every_file_is_the_same_every_time_and_has_words():
    advice = advised("two-workgroup-hosts-2022")
    files = make_all_handover_files(advice, "ja", {})
    assert files == make_all_handover_files(advice, "ja", {})
    for verb, file in FILES.items():
        assert all(phrase(f"handover.file.{verb}", one) for one in LANGUAGES)
        content = make_handover_file(verb, advice, "ja")
        if file.name.endswith(".zip"):
            folder = file.name.removesuffix(".zip")
            names = zipfile.ZipFile(io.BytesIO(content)).namelist()
            assert {f"{folder}/{one}" for one in names} <= {*files}
        else:
            assert file.name in files
