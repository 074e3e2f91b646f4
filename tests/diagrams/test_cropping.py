"""In documents, a small diagram is cut to its content."""

from dataclasses import replace
from io import BytesIO

import pytest
from docx import Document

from diagrams.canvas import INK, Canvas, Rect, Stroke
from diagrams.cropping import crop_empty_horizontal_stripes
from diagrams.views import VIEWS
from documents.handover.word.rationale import rationale_docx
from tests.support.each import each
from tests.support.outputs.diagram_checks import check_geometry
from tests.support.random_systems import random_advice


def elements(canvas):
    return [element for part in canvas.parts for element in part.elements]


def levels(element):
    if isinstance(element, Stroke):
        return [y for _, y in element.points]
    return [element.rect.top, element.rect.bottom]


def at_the_top(element):
    top = min(levels(element))
    if isinstance(element, Stroke):
        return replace(element, points=[(x, round(y - top, 3)) for x, y in element.points])
    return replace(element, rect=replace(element.rect, top=0))


def test_an_empty_stripe_keeps_a_margin_of_14_on_each_side():
    canvas = Canvas()
    canvas.draw_shape_in_rect(Rect(0, 100, 50, 100), INK)
    canvas.draw_stroke([(0, 500), (0, 600)])
    cut = crop_empty_horizontal_stripes(canvas)
    assert (list(map(levels, elements(cut))), cut.height) == ([[14, 114], [142, 242]], 256)


@pytest.mark.slow
@each("seed", range(6))
def test_cutting_loses_nothing_and_leaves_no_wide_stripe(seed):
    advice = random_advice(seed, 1 + seed)
    for page in (page for view in VIEWS.values() for page in view.pages(advice, "en")):
        whole = page.canvas()
        cut = crop_empty_horizontal_stripes(whole)
        assert list(map(at_the_top, elements(cut))) == list(map(at_the_top, elements(whole)))
        spans = [(min(ys), max(ys)) for ys in map(levels, elements(cut))]
        assert all(0 <= top <= bottom <= cut.height for top, bottom in spans)
        for top in range(0, cut.height - 90, 10):
            assert any(start < top + 90 and end > top for start, end in spans)
    check_geometry(crop_empty_horizontal_stripes(VIEWS["physical"].pages(advice, "en")[0].canvas()))


@pytest.mark.slow
def test_word_shows_one_row_in_less_than_the_height_of_a_slide():
    picture = Document(BytesIO(rationale_docx(random_advice(1, 1), "en"))).inline_shapes[0]
    assert picture.height / picture.width < 600 / 1600
