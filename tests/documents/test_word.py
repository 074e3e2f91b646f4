"""Word documents: everything the report says, one place for each entry of the contents."""

from __future__ import annotations

import io
import zipfile
from functools import cache

import docx
import pytest
from docx.enum.section import WD_ORIENT
from docx.oxml.ns import qn
from docx.shared import Cm
from PIL import Image

import advise as command_line
from documents.chapters.figures import dot_texts_by_drawing_name
from documents.handover.word import layout
from documents.handover.word.document import Picture, WordDocument
from documents.handover.word.parts import UnusableTemplate
from documents.handover.word.rationale import rationale_docx
from documents.report import rationale_parts
from documents.writing.markdown import (
    Caption,
    bullets,
    escape,
    image,
    status_cell,
    table,
    visible_single_line,
)
from documents.writing.plain_text import parse_markdown_blocks, strip_markdown_formatting
from tests.support.example_advice import advised
from tests.support.inputs.hostile_texts import HOSTILE_TEXTS
from tests.support.outputs.plain_texts import first_page_alternative_text
from tests.support.paths import ROOT

COVER = "Cover of the customer"


@cache
def document(language: str = "en", template: bytes | None = None) -> bytes:
    return rationale_docx(advised("reference-design-2022"), language, template=template)


def opened(content: bytes) -> docx.document.Document:
    return docx.Document(io.BytesIO(content))


def words(content: bytes) -> str:
    """All text of the body in its order, without spaces and tabs."""
    body = opened(content).element.body
    return "".join("".join(one.text or "" for one in body.iter(qn("w:t"))).split())


def template() -> bytes:
    """A template (DOTX) with a cover, in which nobody has used a heading yet."""
    made, target = docx.Document(), io.BytesIO()
    made.add_paragraph(COVER)
    for name in ("Heading 1", "Caption", "List Bullet"):
        made.styles[name].delete()
    made.save(target)
    changed = io.BytesIO()
    with zipfile.ZipFile(target) as old, zipfile.ZipFile(changed, "w") as new:
        for name in old.namelist():
            new.writestr(name, old.read(name).replace(b"document.main+xml", b"template.main+xml"))
    return changed.getvalue()


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_word_document_says_what_the_report_says(language):
    content = document(language)
    advice = advised("reference-design-2022")
    assert content == rationale_docx(advice, language)
    parts = rationale_parts(
        advice, language, drawings={v: v for v in dot_texts_by_drawing_name(advice, language)}
    )
    blocks = [*parts.revisions, *parts.chapters, *parts.approval, *parts.sources]
    blocks += [block for appendix in parts.appendices.values() for block in appendix]
    lines = (
        "".join(child.content for child in token.children if child.type != "image")
        for block in blocks
        for token in parse_markdown_blocks(block)
        if token.type == "inline"
    )
    written = words(content)
    assert [line for line in lines if "".join(line.split()) not in written] == []
    # topology, the networks of two sites, replication, two failures
    assert len(set(opened(content).element.xpath(".//a:blip/@r:embed"))) == 6


@pytest.mark.release
def test_every_entry_of_the_contents_leads_to_a_heading():
    body = opened(document()).element.body
    places = {
        mark.get(qn("w:name")): "".join(one.text or "" for one in mark.getparent().iter(qn("w:t")))
        for mark in body.iter(qn("w:bookmarkStart"))
    }
    entries = {
        link.get(qn("w:anchor")): "".join(one.text or "" for one in link.iter(qn("w:t")))
        for link in body.iter(qn("w:hyperlink"))
        if link.get(qn("w:anchor"))
    }
    chapters = [
        line.text for line in opened(document()).paragraphs if line.style.name == "Heading 1"
    ]
    assert list(entries.values()) == chapters
    assert chapters[0].startswith("1. ")
    assert {place: places.get(place) for place in entries} == entries


@pytest.mark.release
def test_a_template_keeps_its_cover_and_gets_the_styles_that_it_lacks():
    made = opened(document(template=template()))
    assert made.paragraphs[0].text == COVER
    used = {one.style.name for one in made.paragraphs if one.style is not None}
    assert {"Title", "Heading 1", "Heading 2"} <= used


@pytest.mark.parametrize("content", [b"", b"PK\x03\x04 no archive", b"%PDF-1.7"])
def test_what_is_no_word_document_is_no_template(content):
    with pytest.raises(UnusableTemplate):
        WordDocument("", "2026-12-20", content)


def test_names_stay_text():
    made = WordDocument("", "2026-12-20")
    made.add_blocks([table(["name"], [[escape(text)] for text in HOSTILE_TEXTS])])
    cells = [row.cells[0].text for row in opened(made.to_docx_bytes()).tables[0].rows]
    assert cells[1:] == [visible_single_line(one) for one in HOSTILE_TEXTS]


@pytest.mark.release
def test_the_command_line_takes_a_template_for_word_alone(tmp_path, capsys):
    design = str(ROOT / "examples" / "two-workgroup-hosts-2022.yaml")
    good, bad, made = (tmp_path / one for one in ("a.dotx", "b.dotx", "c.docx"))
    good.write_bytes(template())
    bad.write_bytes(b"%PDF-1.7")
    common = ["--lang", "en", "-o", str(made), "--template"]
    assert command_line.main(["word", design, *common, str(good)]) == 0
    assert opened(made.read_bytes()).paragraphs[0].text == COVER
    for arguments, said in (
        (["word", design, *common, str(bad)], "is no Word document or template"),
        (["word", design, *common, str(tmp_path / "none.dotx")], "cannot be read"),
        (["tests", design, *common, str(good)], "Only word accepts --template"),
        (["word", design], "name a file with -o"),
    ):
        assert command_line.main(arguments) == 2
        assert said in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_picture_is_in_the_summary_with_its_full_alternative_text(language):
    made = opened(document(language))
    lines = made.paragraphs
    first, second = [n for n, line in enumerate(lines) if line.style.name == "Heading 1"][:2]
    picture = next(n for n, line in enumerate(lines) if line._p.xpath(".//w:drawing"))
    assert first < picture < second
    (width,) = lines[picture]._p.xpath(".//wp:extent/@cx")
    assert int(width) == pytest.approx(Cm(21 - 2 * 1.7), rel=0.001)  # A4 between its margins
    expected = first_page_alternative_text(advised("reference-design-2022"), language)
    assert made.inline_shapes[0]._inline.docPr.get("descr") == expected
    assert all("\n" in shape._inline.docPr.get("descr") for shape in made.inline_shapes)
    assert lines[picture + 1].text.startswith("図 1-1") == (language == "ja")


def saved(made):
    target = io.BytesIO()
    made.save(target)
    return target.getvalue()


@pytest.mark.release
def test_a_landscape_template_stays_landscape():
    made = docx.Document()
    page = made.sections[0]
    page.orientation, page.page_width, page.page_height = WD_ORIENT.LANDSCAPE, Cm(29.7), Cm(21)
    (page,) = opened(document(template=saved(made))).sections
    assert page.orientation == WD_ORIENT.LANDSCAPE
    assert page.page_width > page.page_height


def test_added_styles_refer_to_the_ids_of_the_template():
    """Japanese Word calls its Normal style "a"."""
    made = docx.Document()
    for style in [style for style in made.styles if style.name != "Normal"]:
        style.delete()
    made.styles["Normal"].style_id = "a"
    styles = opened(WordDocument("", "2026-12-20", saved(made)).to_docx_bytes()).styles.element
    assert set(styles.xpath("(.//w:basedOn | .//w:next | .//w:link)/@w:val")) == {"a"}


def test_a_long_title_is_shortened_and_broken_xml_is_no_template():
    content = WordDocument("x" * 300, "2026-12-20").to_docx_bytes()
    assert opened(content).core_properties.title == "x" * 255
    broken = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as old, zipfile.ZipFile(broken, "w") as new:
        for name in old.namelist():
            new.writestr(name, old.read(name)[: 200 if name == "word/document.xml" else None])
    with pytest.raises(UnusableTemplate):
        WordDocument("", "2026-12-20", broken.getvalue())


@pytest.mark.slow
def test_there_are_a_cover_page_numbers_and_table_styles():
    made = opened(document())
    body, settings = made.element.body, made.settings.element
    cover, text = made.sections
    assert "Example Manufacturing" in made.paragraphs[0].text
    grids = [block for block in cover.iter_inner_content() if isinstance(block, docx.table.Table)]
    assert [grid.cell(0, 0).text for grid in grids] == ["Version", "Role"]
    assert cover.header.is_linked_to_previous
    assert "not yet approved" in text.header.paragraphs[0].text
    assert text._sectPr.xpath("w:pgNumType/@w:start") == ["1"]
    sizes = [made.styles[name].font.size.pt for name in ("Normal", "Design Table Text")]
    assert sizes == [10, 9]
    fields = [text.split()[1] for text in body.xpath(".//w:instrText/text()")]
    assert fields == body.xpath(".//w:hyperlink/@w:anchor")
    assert settings.xpath("w:updateFields/@w:val") == ["true"]
    assert settings.xpath(".//w:compatSetting[@w:name='compatibilityMode']/@w:val") == ["15"]
    assert {grid.style.name for grid in made.tables} == {"Design Table"}


def with_picture(width, height):
    png = io.BytesIO()
    Image.new("RGB", (width, height)).save(png, "png")
    return WordDocument("", "2026-12-20", pictures={"p": Picture(png.getvalue(), "words")})


def test_the_one_line_below_a_heading_stays_with_the_first_subheading():
    made = WordDocument("", "2026-12-20")
    made.add_blocks(["# A", "lead", "## B", "only", "## C", "first", "second", "### D"])
    paragraphs = opened(made.to_docx_bytes()).paragraphs
    kept = {line.text for line in paragraphs if line.paragraph_format.keep_with_next}
    assert kept == {"A", "lead", "B", "C", "D"}


def test_a_tall_picture_leaves_room_on_its_page_and_captions_stay_with_their_subjects():
    made = with_picture(400, 1200)
    made.add_blocks([image("F", "p"), Caption("F"), Caption("T"), table(["a"], [["b"]])])
    result = opened(made.to_docx_bytes())
    kept = [(line.text, line.paragraph_format.keep_with_next) for line in result.paragraphs[:3]]
    assert kept == [("", True), ("F", None), ("T", True)]
    assert result.inline_shapes[0].height < Cm(20)


def test_a_status_is_coloured_by_its_tone_and_numbers_stand_at_the_right():
    tones = ("good", "recovers", "caution", "bad", "neutral")
    rows = [["**Met**", "1,024", status_cell(tone, "Met", " in 2 min")] for tone in tones]
    made = WordDocument("", "2026-12-20")
    made.add_blocks([table(["Name", "GB", "Status"], rows, numeric=[1])])
    names, numbers, statuses = (
        column.cells[1:] for column in opened(made.to_docx_bytes()).tables[0].columns
    )
    assert {cell.text for cell in statuses} == {strip_markdown_formatting(rows[0][2])}
    assert len({cell._tc.xpath("w:tcPr/w:shd/@w:fill")[0] for cell in statuses}) == len(tones)
    assert not any(cell._tc.xpath(".//w:shd | .//w:jc") for cell in names)
    assert all(cell._tc.xpath(".//w:jc/@w:val") == ["right"] for cell in numbers)


def test_a_numbered_list_keeps_its_numbers():
    made = WordDocument("", "2026-12-20")
    made.add_blocks(["7. a\n8. b", bullets(["c"])])
    assert [line.text for line in opened(made.to_docx_bytes()).paragraphs] == [
        "7.\ta",
        "8.\tb",
        "c",
    ]


@pytest.mark.parametrize("sentence", ["The copy lags behind. " * 8, "複製には遅れがある。" * 9])
def test_the_column_of_long_text_gets_the_most_room(sentence):
    rows = [["Item", "Option", "Applies to", "Result", "Why not"]]
    rows += [["Host configuration", "standalone", "Main", "insufficient", sentence]] * 5
    *labels, reason = layout.column_width_shares(rows, 9, 482)
    assert reason > 2 * max(labels)
    assert labels[0] / layout.SHARES * 482 > layout.estimate_text_width("configuration", 9)


def test_the_approval_table_keeps_room_to_sign_when_its_names_are_known():
    document = WordDocument("", "2026-12-20")
    document.add_blocks([table(["Role", "Name", "Signature"], [["Author", "A. Sato", " "]])])
    (form,) = opened(document.to_docx_bytes()).tables
    assert [row.height is not None for row in form.rows] == [False, True]
