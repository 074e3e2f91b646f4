"""Anybody can edit the words in a design's log, so every output treats them as the user's text."""

import io
import re
from dataclasses import replace
from functools import cache

import docx
import pptx
import pytest

from documents.handover.decision_records import decision_record_files
from documents.handover.files import make_handover_file
from documents.handover.word.rationale import rationale_docx
from documents.report import in_one
from documents.summaries.choices import choices_text
from documents.summaries.comparison import changes_since_signing_markdown
from facts.design_file import parse, write
from facts.sections.log_words import with_each_text_changed
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.text.catalogue import LANGUAGES
from tests.support.inputs.hostile_texts import HARMFUL
from tests.support.jobs.existing_cluster import BACKUP, EXISTING_CLUSTER, MEMORY, PATHS, WITNESS
from tests.support.outputs.rationale import shown_text

pytestmark = pytest.mark.slow

DATE = "2027-01-08"
MARK, MARKUP = "QQ", "*a*<b>|[c](d)`e`{0}&lt;"
"""Every stored text begins with both, so that each mention is found."""


def chosen(design, number, choice):
    (row,) = (row for row in listed_decisions(assess(design).advice) if row.number == number)
    return choose(design, row.id, choice)


def with_hostile_words(entry):
    words = {
        language: with_each_text_changed(said, lambda text: text and f"{MARK}{MARKUP}\u202e{text}")
        for language, said in entry.words.items()
    }
    return replace(entry, words=words)


@cache
def advice():
    """An agreement, an alternative and a refusal are signed, and then one is done."""
    design = parse(EXISTING_CLUSTER).design
    for step in ((MEMORY, "cure"), (BACKUP, "use-existing"), (PATHS, "one-path")):
        design = chosen(design, *step)
    design = chosen(design, WITNESS, "accept")
    log = tuple(map(with_hostile_words, design.own_words.log))
    design = parse(write(replace(design, own_words=replace(design.own_words, log=log)))).design
    return assess(chosen(approved(assess(design).advice, "1.0", DATE), MEMORY, "done")).advice


def word(language):
    document = docx.Document(io.BytesIO(rationale_docx(advice(), language, drawings={})))
    paragraphs = document.element.body.xpath(".//w:p")
    return "\n".join("".join(paragraph.xpath(".//w:t/text()")) for paragraph in paragraphs)


def slides(language):
    deck = pptx.Presentation(io.BytesIO(make_handover_file("slides", advice(), language)))
    shapes = [shape for slide in deck.slides for shape in slide.shapes]
    tables = (shape.table for shape in shapes if getattr(shape, "has_table", False))
    cells = [cell.text for table in tables for cell in table.iter_cells()]
    return "\n".join([*cells, *(shape.text for shape in shapes if shape.has_text_frame)])


def records(language):
    files = decision_record_files(advice(), language)
    return "\n".join(shown_text(files[name].decode()) for name in files if "customer/" in name)


def comparison(language):
    since = changes_since_signing(advice(), DATE)
    return shown_text(changes_since_signing_markdown(since, language))


OUTPUTS = {
    "Markdown": lambda language: shown_text(in_one(advice(), language)),
    "Word": word,
    "slides": slides,
    "records": records,
    "comparison": comparison,
    "terminal": lambda language: choices_text(advice(), language),
}


@pytest.mark.parametrize(
    "language", [LANGUAGES[0], pytest.param(LANGUAGES[1], marks=pytest.mark.release)]
)
@pytest.mark.parametrize("output", OUTPUTS)
def test_stored_words_are_shown_as_they_are_written(output, language):
    text = OUTPUTS[output](language).replace("\u2060", "")
    assert f"{MARK}{MARKUP}" in text
    assert re.findall(rf"{MARK}(?!{re.escape(MARKUP)}).{{0,40}}", text) == []
    assert not HARMFUL.search(re.sub(r"[\n\t]", "", text))
