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
from xml.etree import ElementTree

import docx
import pptx
import pytest
import yaml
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
from documents.handover.files import make_handover_file
from documents.handover.word.rationale import rationale_docx
from documents.hearing_sheet import hearing_sheet
from documents.json_text import json_text
from documents.report import engineer_notes, in_one, report
from documents.writing.markdown import visible_single_line
from facts.design import Design, Entity, Link
from facts.design_file import parse, write
from facts.question_bank import Value
from hyperv_ha_advisor import assess, choose
from knowledge.advice import Advice
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.customer_decisions.minutes.options import options_of
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import stated_design
from knowledge.text.catalogue import LANGUAGES
from screens.common.status import badge_with_sentences
from screens.results.banner_text import sentences_before_plan, sentences_with_plan
from tests.support.inputs.hostile_texts import HARMFUL, HOSTILE_TEXTS
from tests.support.long_proofs import thinned, thinned_product
from tests.support.outputs.plain_texts import first_page_alternative_text
from tests.support.outputs.rationale import shown_text
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import markdown, opened

pytestmark = pytest.mark.slow


AS_OF = "2026-11-22"
TITLES = ("project", "customer", "author", "reviewer", "version")
NAMES = 18
BATCHES = range(0, len(HOSTILE_TEXTS), NAMES)
TURNS = [
    pytest.param(start, language, marks=() if (turn + place) % 2 else pytest.mark.release)
    for turn, start in enumerate(BATCHES)
    for place, language in enumerate(LANGUAGES)
]
"""Every name in one language, and in the other before a release."""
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


@cache
def told(start: int, document: str, language: str) -> str:
    return DOCUMENTS[document](both(start)[0], language)


@cache
def shape_of_the_twin(document: str, language: str) -> list[tuple[str, str, str]]:
    return shape(DOCUMENTS[document](twin_of_all(), language))


@pytest.mark.release
@IN_TURN
@pytest.mark.parametrize("document", DOCUMENTS)
def test_documents_have_the_shape_of_their_twins(start: int, document: str, language: str) -> None:
    text = told(start, document, language)
    assert shape(text) == shape_of_the_twin(document, language)
    assert not HARMFUL.search(text.replace("\n", ""))
    assert "\r" not in text


@pytest.mark.release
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


@pytest.mark.parametrize("start", thinned(BATCHES, 2))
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


@pytest.mark.release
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
@pytest.mark.parametrize("start", thinned(BATCHES[::2], 3))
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


MARKED = "*a*<b>|[c](d)`e`{0}&lt;"
"""It follows "Qq" and a letter in every name and remark below, so that each mention is found."""
LEAVING = """schema: 1
sites:
- {name: Main, host_release: 2025, growth_percent: 20, vsphere: {leaving: yes}}
- {name: Far, role: dr, host_release: 2025}
links: [{between: [Main, Far], replica_mbps: 10}]
tiers: [{name: Core, tolerated: {outage: 15 min}, disaster: {outage: 4 h, loss: 1 h}}]
workloads:
- {name: Logon, product: ad-domain-controller, instances: 2, SIZE}
- {name: Books, product: sql-server, deployment: fci, tier: Core, SIZE}
- {name: Mail, product: exchange, tier: Core, wishes: {second_copy: hyper-v-replica}, SIZE}
- {name: Shop, product: web-server, tier: Core, depends_on: Books, SIZE}
- {name: Files, product: file-server, tier: Core, guest_system: 2012R2, SIZE}
""".replace("SIZE", "site: Main, processors: 4, memory: 16, disk_gb: 900")
ESTATES = {
    "health check": (ROOT / "examples/health-check-2022.yaml").read_text(encoding="utf-8"),
    "move from vSphere": LEAVING,
}
STATES = ("open", "partly decided", "agreed", "declined", "signed", "changed since")


def with_marked_names(text: str) -> Design:
    data = yaml.safe_load(text)
    names = [one["name"] for kind in ("sites", "tiers", "workloads") for one in data[kind]]
    marked = {name: f"Qq{chr(ord('a') + place)}{MARKED}" for place, name in enumerate(names)}

    def renamed(value):
        if isinstance(value, dict):
            return {key: renamed(one) for key, one in value.items()}
        return [*map(renamed, value)] if isinstance(value, list) else marked.get(value, value)

    own = dict.fromkeys((*TITLES, "background"), f"Qqz{MARKED}")
    loaded = parse(yaml.safe_dump(renamed(data) | own))
    assert loaded.design, loaded.problems
    return loaded.design


def decided(advice: Advice, count: int, *, agrees: bool) -> Advice:
    """Take our advice, or leave things as they are, on the first open decisions, with a remark."""
    for _ in range(count):
        first = next((one for one in numbered_decisions(advice) if not one.is_made), None)
        if first is None:
            break
        options = options_of(advice, first)
        choice = options[0] if agrees else next(one for one in options if one.is_current)
        design = choose(stated_design(advice), first.id, choice.id, remark=f"Qqy{MARKED}")
        advice = assess(design).advice
    return advice


@cache
def marked_advice(estate: str, state: str) -> Advice:
    if state == "open":
        design = with_marked_names(ESTATES[estate])
        return assess(replace(design, answers={**design.answers, "as_of": AS_OF})).advice
    if state == "signed":
        advice = marked_advice(estate, "partly decided")
        return assess(approved(advice, f"Qqx{MARKED}", AS_OF, f"Qqw{MARKED}")).advice
    if state == "partly decided":
        return decided(decided(marked_advice(estate, "open"), 1, agrees=True), 1, agrees=False)
    start = marked_advice(estate, "signed" if state == "changed since" else "open")
    return decided(start, 1 if state == "changed since" else 5, agrees=state != "declined")


def word_text(advice: Advice, language: str) -> str:
    body = docx.Document(io.BytesIO(rationale_docx(advice, language, drawings={}))).element.body
    return "\n".join("".join(one.xpath(".//w:t/text()")) for one in body.xpath(".//w:p"))


def slide_text(advice: Advice, language: str) -> str:
    """The titles, texts and tables. A diagram is one group, and may wrap or shorten a name."""
    deck = pptx.Presentation(io.BytesIO(make_handover_file("slides", advice, language)))
    shapes = [one for slide in deck.slides for one in slide.shapes]
    tables = (one.table for one in shapes if getattr(one, "has_table", False))
    cells = [cell.text for table in tables for cell in table.iter_cells()]
    return "\n".join([*cells, *(one.text for one in shapes if one.has_text_frame)])


def banner_text(advice: Advice, language: str) -> str:
    banners = (sentences_before_plan(advice, language), sentences_with_plan(advice, language))
    shown = (one for each in banners for one in tokens(badge_with_sentences("", each)))
    return "".join(one.content for one in shown if one.type == "text")


OUTPUTS = {
    "Markdown": lambda advice, language: shown_text(in_one(advice, language)),
    "notes": lambda advice, language: shown_text(engineer_notes(advice, language)),
    "Word": word_text,
    "slides": slide_text,
    "banner": banner_text,
}


@pytest.mark.parametrize(
    ("estate", "state", "output"), thinned_product(ESTATES, STATES, OUTPUTS, every=60)
)
def test_every_mention_of_a_name_or_remark_is_shown_as_typed(estate, state, output):
    for language in LANGUAGES:
        text = OUTPUTS[output](marked_advice(estate, state), language).replace("\u2060", "")
        damaged = re.findall(rf".{{0,40}}(?:qq|Qq.(?!{re.escape(MARKED)})).{{0,40}}", text)
        assert damaged == []
        if output in ("Markdown", "Word", "slides"):
            assert "Qqa" in text
            assert ("Qqy" in text) == (state != "open")
