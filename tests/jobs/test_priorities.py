"""A health check says how urgent each finding is, and leads with what needs action now."""

import io
import json

import pytest
from pptx import Presentation

from documents.handover.slides.deck import slide_deck_pptx
from documents.schemas.assessment_json import assessment_json
from documents.summaries.choices import choices_text
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, report
from knowledge.text.plan.result_paragraph import result_sentences
from knowledge.text.plan.row_text import rows_in_words
from tests.support.designs.existing_office import NO_WITNESS, ONE_PATH, SHORT, office
from tests.support.outputs.rationale import findings

pytestmark = pytest.mark.slow


def rows(design):
    return {
        text.row.entry.about.matter: text for text in rows_in_words(assess(design).advice, "en")
    }


def headline(design, language="en"):
    return result_sentences(assess(design).advice, language)[0]


def decided(design, matter, choice):
    return parse(write(choose(design, rows(design)[matter].row.id, choice))).design


def test_a_missing_witness_outranks_a_second_path_in_every_output():
    result = assess(office(ONE_PATH, NO_WITNESS))
    labels = ["Plan", "Act now"]
    assert [row["Priority"] for row in findings(report(result))] == labels
    lines = choices_text(result.advice, "en").splitlines()
    assert [line.split(": ")[1] for line in lines if line.startswith("  Priority")] == labels
    slides = Presentation(io.BytesIO(slide_deck_pptx(result.advice, "en"))).slides
    tables = (shape.table for slide in slides for shape in slide.shapes if shape.has_table)
    cells = [row.cells[1].text for table in tables for row in table.rows]
    assert [cell for cell in cells if cell in labels] == labels
    data = json.loads(assessment_json(result.advice, "en"))
    assert [row["priority"] for row in data["customer_decisions"]] == ["plan", "act-now"]
    assert data["status"] == "met"


@pytest.mark.parametrize("choices", [(), ("without",), ("add-witness",)])
def test_the_first_sentence_names_an_urgent_row_that_is_open_declined_or_only_agreed(choices):
    design = office(NO_WITNESS)
    for choice in choices:
        design = decided(design, "witness", choice)
    assert headline(design).endswith(", but No. 1 needs action now.")
    assert "至急の対応を要する事項 (No. 1)" in headline(design, "ja").partition("。")[0]


def test_finished_work_keeps_its_priority_and_leaves_the_first_sentence():
    done = decided(decided(office(NO_WITNESS), "witness", "add-witness"), "witness", "done")
    assert rows(done)["witness"].priority == "act-now"
    assert headline(done) == headline(office())


def test_a_decided_row_has_the_priority_of_its_entry_in_the_log():
    text = write(decided(office(NO_WITNESS), "witness", "without"))
    edited = parse(text.replace("priority: act-now", "priority: plan")).design
    assert rows(edited)["witness"].priority == "plan"
    assert "action now" not in headline(edited)
    assert parse(text.replace("priority: act-now", "priority: soon")).problems


def test_vms_that_cannot_restart_need_action_now():
    assert headline(office(SHORT)) == (
        "The existing platform does not meet all requirements, and No. 1 needs action now."
    )


def test_a_design_that_is_still_to_be_built_has_no_priorities():
    text = report(assess(office(SHORT, standing=None)))
    assert findings(text)
    assert "| Priority |" not in text
    assert "action now" not in text
