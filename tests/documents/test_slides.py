"""The PowerPoint deck: native shapes and text that say what the canvas says."""

import io
import zipfile
from collections import Counter
from functools import cache
from pathlib import Path

import pytest
from pptx import Presentation

from diagrams.canvas import RED, Canvas, Rect, Text
from diagrams.views import VIEWS
from documents.handover.slides import deck
from documents.handover.slides.shapes import draw_canvas_on_slide
from facts.design import Design, Entity
from facts.design_file import parse
from facts.visible_text import spell_out_invisible_characters
from hyperv_ha_advisor import assess, load, report
from knowledge.reasoning.advisor import advise
from tests.support.designs.branch_design import branches
from tests.support.example_advice import AS_OF
from tests.support.inputs.hostile_texts import HOSTILE_TEXTS
from tests.support.outputs.rationale import shown_text
from tests.support.outputs.slide_shapes import texts


@cache
def two_buildings(name="Harbour"):
    site = {"host_release": "2022", "host_count": 4, "shared_storage.fc-san": "yes"}
    site |= {"witness.two_places": "yes", "witness.azure": "yes"}
    site |= {"places.replication": "storage-replica"}
    workload = {"site": name, "product": "other", "survive.site": "yes"}
    design = Design({"project": name}, (Entity(name, site),), (), (Entity("Gate", workload),))
    return advise(design, AS_OF)


@cache
def written(language):
    return deck.slide_deck_pptx(two_buildings(), language)


def slides_of(content):
    return list(Presentation(io.BytesIO(content)).slides)


def drawn(canvas):
    presentation = Presentation()
    slide = presentation.slides.add_slide(presentation.slide_layouts[5])
    draw_canvas_on_slide(slide, canvas, "en")
    return slide


@pytest.mark.slow
def test_summary_comes_first_then_each_required_failure_then_the_network():
    title, result, findings, design, table, to_buy, building, host, network = (
        slide.shapes.title.text for slide in slides_of(written("en"))
    )
    assert (title, result) == ("High-availability design for Hyper-V", "Summary")
    assert findings.endswith("ecisions")
    assert to_buy.startswith("To buy")
    assert design
    assert table == "What happens in a failure"
    assert building.startswith("If Building 1 is lost")
    assert "host" in host
    assert "ports per host" in network


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_every_text_of_the_canvas_is_native_text_once(language):
    slides = slides_of(written(language))
    for slide, view in ((slides[3], "physical"), (slides[-1], "network")):
        page = VIEWS[view].pages(two_buildings(), language)[0]
        elements = (element for part in page.canvas().parts for element in part.elements)
        expected = [text.text + text.tail for text in elements if isinstance(text, Text)]
        assert Counter(texts(slide)) == Counter(expected)
        assert slide.notes_slide.notes_text_frame.text == page.words()
        assert slide.element.xpath("//p:grpSp/p:nvGrpSpPr/p:cNvPr/@descr") == [page.words()]
        assert len(slide.shapes) == 2  # the title and the described diagram
    for slide in slides:
        ids = slide.element.xpath("//p:cNvPr/@id")
        assert len(ids) == len(set(ids))
        assert not slide.element.xpath("//p:pic")
        for run in slide.element.xpath("//a:rPr"):
            assert [child.tag.rpartition("}")[2] for child in run] == ["solidFill", "latin", "ea"]
            assert run[2].get("typeface") == "Yu Gothic"
            assert run.get("lang").startswith(language)


@pytest.mark.slow
def test_the_notes_master_is_listed_after_the_slide_master():
    opened = Presentation(io.BytesIO(written("en")))
    names = [child.tag.rpartition("}")[2] for child in opened.element]
    assert names[:3] == ["sldMasterIdLst", "notesMasterIdLst", "sldIdLst"]
    (relation,) = opened.element.xpath("p:notesMasterIdLst/p:notesMasterId/@r:id")
    assert opened.part.related_part(relation) is opened.notes_master.part


@pytest.mark.release
def test_the_file_is_the_same_on_any_day():
    assert deck.slide_deck_pptx(two_buildings(), "en") == written("en")
    with zipfile.ZipFile(io.BytesIO(written("en"))) as archive:
        assert {entry.date_time[0] for entry in archive.infolist()} == {1980}
        assert all(name.endswith((".xml", ".rels")) for name in archive.namelist())
    assert Presentation(io.BytesIO(written("en"))).core_properties.created.isoformat()[:10] == AS_OF


@pytest.mark.slow
def test_hostile_names_stay_text():
    names = [*HOSTILE_TEXTS, "a_x0041_b", "</a:t><a:fld/>", "\x0b\x00\uffff"]
    canvas = Canvas()
    for name in names:
        with canvas.part("host", name):
            canvas.draw_shape_in_rect(Rect(0, 0, 9, 9), RED)
            canvas.text((0, 20), 1e6, name)
    slide = drawn(canvas)
    assert texts(slide) == [
        shown for name in names if (shown := spell_out_invisible_characters(name).strip())
    ]
    assert not [text for text in slide.element.xpath("//a:t/text()") if "_x0041_" in text]


@pytest.mark.release
def test_a_hostile_site_name_reaches_slides_notes_and_properties():
    name = '<a:t>&"{0}本社'
    content = deck.slide_deck_pptx(two_buildings(name), "ja")
    network = slides_of(content)[-1]
    assert any(text.startswith(name) for text in texts(network))
    assert name in network.notes_slide.notes_text_frame.text
    assert Presentation(io.BytesIO(content)).core_properties.title == name


def test_a_label_is_in_its_shape_and_an_arrow_is_glued():
    canvas = Canvas()
    canvas.draw_stroke([(200, 150), (400, 150)], arrow=1, ends=("from", "to"))
    for key, left in (("from", 100), ("to", 400)):
        canvas.draw_shape_in_rect(Rect(left, 100, 100, 100), RED, key=key)
        canvas.text((left + 50, 150), 90, key, align="centre", on=key)
    slide = drawn(canvas)
    ids = {shape.text: str(shape.shape_id) for shape in slide.shapes if shape.has_text_frame}
    assert slide.element.xpath("//a:stCxn/@id | //a:endCxn/@id") == [ids["from"], ids["to"]]
    assert not slide.element.xpath("//p:cNvSpPr[@txBox]")


@pytest.mark.slow
def test_a_last_slide_counts_what_is_left_out(monkeypatch):
    monkeypatch.setattr(deck, "MAX_SLIDES", 1)
    *shown, last = slides_of(deck.slide_deck_pptx(two_buildings(), "en"))
    assert len(shown) == 8
    assert texts(last)[1].startswith("Further required failures: 1.")


@pytest.mark.slow
def test_no_slide_comes_twice(monkeypatch):
    once, pages = written("en"), list(deck._drawing_pages_for_deck(two_buildings(), "en"))
    monkeypatch.setattr(deck, "_drawing_pages_for_deck", lambda *_: pages + pages)
    assert deck.slide_deck_pptx(two_buildings(), "en") == once


def test_a_design_without_sites_has_only_the_title_the_result_and_the_diagram():
    assert len(slides_of(deck.slide_deck_pptx(advise(Design(), AS_OF), "en"))) == 3


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_slides_repeat_the_opening_and_the_purchases_of_the_rationale(language):
    result = assess(load(Path(__file__).parent / "plan_designs" / "exchange-replica.yaml"))
    slides = slides_of(deck.slide_deck_pptx(result.advice, language))
    rationale = "".join(shown_text(report(result, language)).split())
    said = [slides[1], slides[5]]
    lines = [line for slide in said for line in slide.shapes[1].text_frame.text.splitlines()]
    assert any("Replica" in line or "レプリカ" in line for line in lines)
    assert [line for line in lines if "[" in line] == []  # the slides have no list of sources
    for line in lines:
        assert "".join(line.removeprefix("• ").split())[:25] in rationale


@pytest.mark.release
def test_of_sites_that_are_built_alike_the_slides_show_one():
    design = parse(f"schema: 1\n{branches(4)}").design  # S1 and S3 have two hosts, S2 has one
    *shown, last = slides_of(deck.slide_deck_pptx(advise(design, AS_OF), "en"))
    titles = " ".join(slide.shapes.title.text for slide in shown)
    assert ["If S1 is lost" in titles, "If S2 is lost" in titles, "S3" in titles] == [
        True,
        True,
        False,
    ]
    assert texts(last)[1].startswith("Further sites that are built like S1: 1.")
