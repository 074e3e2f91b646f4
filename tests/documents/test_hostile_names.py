"""Names that try to do harm: every text and drawing has the shape of its harmless twin's, and
still says each name.

The twin is the same design with names such as ``n03``, given so that they sort alike; it is one
for all but the drawings. What others make of our files is asked of their parsers: CommonMark with
GitHub's tables and bare addresses, XML, DOT, JSON, ZIP.
"""

from __future__ import annotations

import io
import json
import re
import zipfile
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from itertools import cycle
from pathlib import PurePosixPath
from unittest.mock import patch
from xml.etree import ElementTree

import pytest
from markdown_it import MarkdownIt
from markdown_it.token import Token

from diagrams.canvas import SIZE
from diagrams.measure import estimated_text_width
from diagrams.rendering import render
from diagrams.views import VIEWS
from documents.bundle import bundle
from documents.explanations.still_open import open_questions_report
from documents.explanations.why import why
from documents.handover.decision_records import decision_record_files
from documents.hearing_sheet import hearing_sheet
from documents.json_text import json_text
from documents.report import report
from documents.writing.markdown import visible_single_line
from facts.design import Design, Entity, Link
from facts.design_file import parse, write
from facts.question_bank import Value
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from knowledge.text import sentences
from knowledge.text.catalogue import LANGUAGES
from tests.support.inputs.hostile_texts import HARMFUL, HOSTILE_TEXTS
from tests.support.outputs.plain_texts import first_page_alternative_text
from tests.support.screens.screen_driver import markdown, opened

pytestmark = pytest.mark.sweep


AS_OF = "2026-11-22"
TITLES = ("project", "customer", "author", "reviewer", "version")
NAMES = 18
BATCHES = range(0, len(HOSTILE_TEXTS), NAMES)
TURNS = [
    pytest.param(start, language, marks=() if (turn + place) % 2 else pytest.mark.slow)
    for turn, start in enumerate(BATCHES)
    for place, language in enumerate(LANGUAGES)
]
"""Every name in one language, and in the other in the slow suite."""
IN_TURN = pytest.mark.parametrize(("start", "language"), TURNS)
READER = MarkdownIt("gfm-like", {"linkify": True})
DEVICES = re.compile(r"(?i)(con|prn|aux|nul|com\d|lpt\d)(\..*)?")

MAIN: dict[str, Value] = {"host_release": "2019", "host_count": 8, "shared_storage.fc-san": "yes"}
OTHER: dict[str, Value] = {"host_release": "2022", "host_count": 2, "role": "dr"}
WORKLOADS: tuple[dict[str, Value], ...] = (
    {"product": "sql-server", "deployment": "fci", "guest_storage.vhd-set": "yes"},
    {"product": "print-server", "survive.site": "yes", "wishes.guest_layer": "guest-cluster"},
    {"product": "other", "stateful": "no", "instances": 2, "survive.service": "yes"},
    {"product": "unknown"},
)


def design_of(texts: list[str], titles: list[str]) -> Design:
    """Two sites and workloads of four kinds called so, with a project, a customer and so on."""
    main, other, *names = texts
    given = [
        answers
        | {"site": main}
        | ({"second_copy.site": other} if "survive.site" in answers else {})
        for answers, _ in zip(cycle(WORKLOADS), names, strict=False)
    ]
    return Design(
        {"as_of": AS_OF, **dict(zip(TITLES, titles, strict=True))},
        (Entity(main, MAIN), Entity(other, OTHER)),
        (Link((main, other), {"trust": "same-domain"}),),
        tuple(Entity(name, one) for name, one in zip(names, given, strict=True)),
    )


@cache
def twin_of_all() -> Advice:
    return advise(design_of([f"n{place:02}" for place in range(NAMES)], ["t"] * len(TITLES)), AS_OF)


@cache
def both(start: int) -> tuple[Advice, Advice]:
    """The advice on a design of hostile names, and that on its twin."""
    rotated = [*HOSTILE_TEXTS[start:], *HOSTILE_TEXTS[:start]]
    texts, titles = sorted(rotated[:NAMES]), rotated[: len(TITLES)]
    return advise(design_of(texts, titles), AS_OF), twin_of_all()


def as_wide_as(name: str, start: str) -> str:
    """Plain letters after a start, with the width and about the spaces of a name."""
    shown = visible_single_line(name).strip()
    text = start + re.sub(r"[^\w ]", "x", shown[len(start) :])
    room = estimated_text_width(shown, SIZE, bold=True)
    while text != start and estimated_text_width(text, SIZE, bold=True) > room:
        text = text[:-1].rstrip()
    while estimated_text_width(text + "i", SIZE, bold=True) <= room:
        text += "i"
    # A band lists several names, so that their errors add up.
    endings = [text[:-1] + letter for letter in "itcvaADm" if text != start]
    return min(
        [text, *endings], key=lambda twin: abs(estimated_text_width(twin, SIZE, bold=True) - room)
    )


@cache
def drawn_pair(start: int) -> tuple[Advice, Advice]:
    """For drawings a twin's names are as wide as the others, since long ones take two lines."""
    hostile, _ = both(start)
    texts = [
        as_wide_as(name, chr(ord("a") + place)) for place, name in enumerate(names_of(hostile))
    ]
    return hostile, advise(design_of(texts, ["t"] * len(TITLES)), AS_OF)


def names_of(advice: Advice) -> list[str]:
    design = advice.design
    return [one.name for one in (*design.sites, *design.workloads)]


def tokens(text: str) -> Iterator[Token]:
    for token in READER.parse(text):
        yield token
        yield from token.children or []


def shape(text: str) -> list[tuple[str, str, str]]:
    """Everything of a Markdown text but its words: elements, and where links and pictures lead."""
    return [
        (token.type, token.tag, str(token.attrs.get("href") or token.attrs.get("src") or ""))
        for token in tokens(text)
        if token.type not in ("text", "text_special", "inline")
    ]


def words(text: str) -> list[str]:
    """What a reader of the Markdown text sees, block by block."""
    return [
        "".join(one.content for one in token.children or [])
        for token in READER.parse(text)
        if token.type == "inline"
    ]


DOCUMENTS = {
    "report": lambda advice, language: report(advice, language, drawings={"physical": "p.svg"}),
    "hearing sheet": lambda advice, language: hearing_sheet(language, advice.design),
}


def written_with_cells_of_any_length(document: str, advice, language: str) -> str:
    """A long name moves part of a cell to a later table, which is no effect of its characters."""
    with patch.dict(sentences._MOST_IN_CELL, {language: 1_000_000}):
        return DOCUMENTS[document](advice, language)


@cache
def told(start: int, document: str, language: str) -> str:
    return written_with_cells_of_any_length(document, both(start)[0], language)


@cache
def shape_of_the_twin(document: str, language: str) -> list[tuple[str, str, str]]:
    return shape(written_with_cells_of_any_length(document, twin_of_all(), language))


@pytest.mark.long_repeats(keep_every=5)
@IN_TURN
@pytest.mark.parametrize("document", DOCUMENTS)
def test_documents_have_the_shape_of_their_twins(start: int, document: str, language: str) -> None:
    text = told(start, document, language)
    assert shape(text) == shape_of_the_twin(document, language)
    assert not HARMFUL.search(text.replace("\n", ""))
    assert "\r" not in text


@pytest.mark.long_repeats(keep_every=2)
@pytest.mark.parametrize("language", LANGUAGES)
def test_what_is_still_open_has_the_shape_of_its_twin(language: str) -> None:
    """Of one site and workload: it takes long, and names are written as in the other texts."""
    told = []
    for design in (one.design for one in both(BATCHES[0])):
        small = replace(design, sites=design.sites[:1], links=(), workloads=design.workloads[:1])
        told.append(open_questions_report(advise(small, AS_OF), language))
    assert shape(told[0]) == shape(told[1])


@IN_TURN
def test_the_report_says_every_name(start: int, language: str) -> None:
    advice, _ = both(start)
    said = words(told(start, "report", language))
    titles = [str(advice.design.answers[one]) for one in TITLES]
    for name in (*names_of(advice), *titles):
        assert any(visible_single_line(name) in one for one in said), name


@IN_TURN
def test_the_reasons_have_the_lines_of_their_twins(start: int, language: str) -> None:
    hostile, harmless = both(start)
    text, twin = why(hostile, language), why(harmless, language)
    assert text.count("\n") == twin.count("\n")
    assert not HARMFUL.search(text.replace("\n", ""))
    for name in names_of(hostile):
        assert visible_single_line(name) in text


@pytest.mark.parametrize("start", BATCHES)
def test_data_and_design_file_keep_every_name_as_it_is(start: int) -> None:
    advice, _ = both(start)
    data = json.loads(json_text(advice))
    assert {one["name"] for one in data["decisions"]} == set(names_of(advice))
    assert parse(write(advice.design)).design == advice.design


@IN_TURN
@pytest.mark.parametrize("view", VIEWS)
def test_drawings_have_the_boxes_and_lines_of_their_twins(
    start: int, view: str, language: str
) -> None:
    pygraphviz = pytest.importorskip("pygraphviz")
    hostile, harmless = drawn_pair(start)
    drawn, twin = (VIEWS[view].first_page_as_dot(one, language) for one in (hostile, harmless))
    found = []
    for dot in (drawn, twin):
        with pygraphviz.AGraph(string=dot) as graph:
            subgraphs = sorted(str(one.name) for one in graph.subgraphs())
            found.append((sorted(graph.nodes()), sorted(graph.edges()), subgraphs))
    assert found[0] == found[1]
    assert not HARMFUL.search(re.sub(r"[\n\t]", "", drawn))


@pytest.mark.parametrize("view", VIEWS)
@pytest.mark.parametrize("start", BATCHES)
def test_pictures_hold_nothing_but_shapes_and_words(start: int, view: str) -> None:
    hostile, harmless = drawn_pair(start)
    drawn, twin = (
        render(VIEWS[view].first_page_as_dot(one, "en"), "svg") for one in (hostile, harmless)
    )
    if drawn is None or twin is None:
        pytest.skip("nothing here draws")
    picture, other = ElementTree.fromstring(drawn), ElementTree.fromstring(twin)
    assert {one.tag for one in picture.iter()} <= {one.tag for one in other.iter()}
    assert not any(local(one.tag) in ("script", "foreignObject", "image") for one in picture.iter())
    attributes = {local(name) for one in picture.iter() for name in one.attrib}
    assert attributes <= {local(name) for one in other.iter() for name in one.attrib}
    assert not any(name.startswith("on") or name == "href" for name in attributes)
    boxes = [
        sorted(one.get("id", "") for one in root.iter() if local(one.tag) == "g")
        for root in (picture, other)
    ]
    assert boxes[0] == boxes[1]


def local(name: str) -> str:
    return name.rpartition("}")[2]


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("start", BATCHES)
def test_the_physical_drawing_says_every_name(start: int, language: str) -> None:
    hostile, harmless = both(start)
    told = first_page_alternative_text(hostile, language)
    twin = first_page_alternative_text(harmless, language)
    assert told.count("\n") == twin.count("\n")
    assert not HARMFUL.search(told.replace("\n", ""))
    for name in names_of(hostile):
        assert " ".join(visible_single_line(name).split()) in " ".join(told.split())


@pytest.mark.long_sweep
def test_the_bundle_holds_files_that_every_system_takes() -> None:
    """Of one workload of each kind: pictures take long."""
    designs = [one.design for one in both(BATCHES[0])]
    few = [replace(one, workloads=one.workloads[: len(WORKLOADS)]) for one in designs]
    listed = []
    for advice in (advise(one, AS_OF) for one in few):
        with zipfile.ZipFile(io.BytesIO(bundle(advice, "ja"))) as archive:
            listed.append(archive.namelist())
            assert archive.testzip() is None
            assert parse(archive.read("design.yaml")).design == advice.design
    check_paths(listed[0])
    # only records of decisions are called by what they are about
    assert len(listed[0]) == len(listed[1])
    assert {*listed[0]} ^ {*listed[1]} <= {
        one for one in (*listed[0], *listed[1]) if one.startswith("decisions/")
    }


@pytest.mark.parametrize("start", BATCHES)
def test_records_of_decisions_have_paths_that_every_system_takes(start: int) -> None:
    check_paths([*decision_record_files(both(start)[0], "en")])


def check_paths(paths: list[str]) -> None:
    assert len({name.casefold() for name in paths}) == len(paths)
    for name in paths:
        path = PurePosixPath(name)
        assert not path.is_absolute()
        for part in path.parts:
            assert re.fullmatch(r"\w([\w.-]*\w)?", part)
            assert len(part) < 100
            assert not DEVICES.fullmatch(part)


@pytest.mark.usefixtures("nothing_weighed")
@pytest.mark.parametrize("start", BATCHES[::2])
def test_the_page_shows_nothing_that_hides_or_turns(start: int) -> None:
    hostile, _ = both(start)
    at = opened("en", hostile.design)
    shown = [markdown(at), *(one.value for one in (*at.info, *at.error, *at.code))]
    shown += [one.label for one in (*at.expander, *at.button, *at.selectbox)]
    shown += [option for one in at.selectbox for option in one.options]
    for text in shown:
        assert not HARMFUL.search(
            text.replace("\n", "").replace("\u2060", "")
        )  # the joiner is ours


def test_a_twin_differs_in_its_names_only() -> None:
    for start in BATCHES:
        hostile, harmless = both(start)
        order = [names_of(one) for one in (hostile, harmless)]
        ranks = [[sorted(names).index(one) for one in names] for names in order]
        assert ranks[0] == ranks[1]
        assert len(hostile.decisions) == len(harmless.decisions)
        assert replace(hostile.design, answers={}, sites=(), links=(), workloads=()) == Design()
