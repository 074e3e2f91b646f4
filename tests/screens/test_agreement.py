"""What the result screen and the slides show holds for every system, by the assessment's rows."""

import io
import re
from dataclasses import replace
from functools import partial
from math import inf

import pytest
from lxml import html
from pptx import Presentation

from documents.handover.slides.table import add_table_slides
from facts.design_file import parse
from knowledge.briefing.briefing import Briefing, briefing_of
from knowledge.briefing.standing import Standing
from knowledge.briefing.systems import Method
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.assessment.model import TIMES, Measure, Status
from knowledge.estate.blueprint.model import Event
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.estate.assessment import required_text, requirement_text
from knowledge.text.estate.machine_sets import subjects_name
from screens.results.overview.what_happens import table_html
from screens.why.ending import REQUIREMENTS
from tests.support.each import each
from tests.support.random_systems import AS_OF, random_advice, random_systems
from tests.support.screen_driver import markdown, opened, plain, show_tab

pytestmark = pytest.mark.sweep


SEEDS = range(12)
SIGNS = {"×": Status.NOT_MET, "!": Status.AT_RISK, "?": Status.UNKNOWN}
UNITS = {"s": 1, "min": 60, "h": 3600, "d": 86400, "秒": 1, "分": 60, "時間": 3600, "日": 86400}
ONE_SYSTEM = """
schema: 1
sites:
- {name: Head, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes},
   offsite: {backup: yes, backup_hours: 24, lead_hours: 8, restore_mb_s: 200}}
workloads:
- {name: ERP, site: Head, product: other, processors: 2, memory: 8, disk_gb: 100,
   tolerated: {outage: 15 min}, survive: {site: yes}, disaster: {outage: 3 d, loss: 2 d}}
"""


def on_screen(briefing, language):
    """Return the headings of the incidents, and each row as its section and its texts."""
    page = html.fromstring(table_html(briefing, language))
    rows = []
    for body in page.iter("tbody"):
        section, *lines = body
        for name, *cells in lines:
            title = " ".join(name.xpath(".//i/text()") + name.xpath(".//b/text()"))
            rows.append([section.text_content(), title, *(cell.text_content() for cell in cells)])
    return page.xpath("//th[@scope='colgroup']//text()"), rows


def slides(briefing, language):
    deck, file = Presentation(), io.BytesIO()
    add_table_slides(partial(deck.slides.add_slide, deck.slide_layouts[5]), briefing, language)
    deck.save(file)
    return Presentation(file).slides


def on_slides(briefing, language):
    rows = []
    for slide in slides(briefing, language):
        assert all(shape.top + shape.height <= 6_858_000 for shape in slide.shapes)
        (table,) = (shape.table for shape in slide.shapes if shape.has_table)
        head, (section, *_), *lines = ([cell.text for cell in row.cells] for row in table.rows)
        assert sum(bool(line[1]) for line in lines) <= 14
        for line in lines:
            if line[1]:
                rows.append([section, *line])
            else:
                section = line[0]
    return head[1::3], rows


def seconds(text):
    if match := re.fullmatch(r"(\d+) ?(\w*)", text.strip("×!?†) ")):
        return int(match[1]) * UNITS[match[2] or "s"]
    return None


def figure(text):
    """Return the status, the figure and the limit that a cell shows."""
    worst, _, limit = text.partition("(")
    return SIGNS.get(text[0], Status.MET), seconds(worst), seconds(limit)


def check(read, briefing, language):
    heads, lines = read(briefing, language)
    kinds = {phrase(f"briefing.incident.{kind}", language): kind for kind in Incident}
    incidents, blueprint, seen = [kinds[head] for head in heads], briefing.blueprint, []
    effects = {
        kind: {one.workload: one for one in briefing.assessment.effects.of_incident(kind)}
        for kind in incidents
    }
    for (section, title, *cells), row in zip(lines, briefing.table.rows, strict=True):
        assert title.endswith(subjects_name(blueprint, row.workloads, language, start=True))
        for name in row.workloads:
            seen.append(name)
            assert blueprint.workloads[name].site in section
            rows = [judged for judged in briefing.assessment.rows if judged.workload == name]
            ranks = (judged.status.rank for judged in rows)
            assert SIGNS.get(title[0], Status.MET).rank == min(ranks, default=Status.MET.rank)
            for incident, text in zip(incidents, cells[::3], strict=True):
                check_way(text, effects[incident].get(name), blueprint, language)
            for judged in rows:
                if judged.measure in TIMES and judged.event in (Event.HOST, Event.SITE):
                    check_figure(judged, incidents, cells, briefing)
    assert sorted(seen) == sorted(blueprint.workloads)


def check_way(text, effect, blueprint, language):
    expected = "–"
    if effect:
        provider = effect.provider and subjects_name(blueprint, [effect.provider], language)
        expected = phrase(f"briefing.way.{effect.way}", language, name=provider)
        if provider and effect.way.is_manual:
            expected = phrase("briefing.way-and-wait", language, way=expected, name=provider)
    assert text.strip("×!?△ ") == expected, effect


def check_figure(row, incidents, cells, briefing):
    column = cells[2::3] if row.measure is Measure.RPO else cells[1::3]
    pairs = zip(incidents, column, strict=True)
    shown = [figure(text) for incident, text in pairs if incident.event is row.event]
    status, worst, limit = min(shown, key=lambda one: (one[0].rank, not one[2], -(one[1] or 0)))
    assert limit == row.required, row
    if row.event is Event.SITE and row.workload in briefing.recoveries(Incident.OTHER_SITE):
        return  # the loss of a provider's site may decide the row, and has no column
    assert status is row.status, row
    achieved = row.achieved[1] if row.achieved else inf
    if worst is None:
        stays_down = any(figure(text)[:2] == (Status.NOT_MET, None) for text in cells[1::3])
        assert status is not Status.MET or row.stateless_image or stays_down, row
    else:
        assert achieved <= worst <= achieved * 1.5, row


def test_the_seeds_meet_every_method():
    briefings = [briefing_of(random_advice(seed)) for seed in SEEDS]
    assert {system.method for briefing in briefings for system in briefing.systems} == set(Method)


@each("seed", SEEDS)
def test_each_system_is_in_one_row_whose_ways_figures_and_marks_hold(seed):
    for language in LANGUAGES:
        for read in (on_screen, on_slides):
            check(read, briefing_of(random_advice(seed)), language)


@pytest.mark.parametrize("read", [on_screen, on_slides])
@pytest.mark.parametrize(
    "false", [{"worst": 300}, {"limit": 600}, {"standing": Standing.AT_RISK}, {"way": Way.TAKEOVER}]
)
def test_a_falsified_cell_is_noticed(read, false):
    true = briefing_of(advise(parse(ONE_SYSTEM).design, AS_OF))
    briefing = Briefing(true.assessment)
    recoveries = briefing.recoveries(Incident.HOST)
    cell = recoveries["ERP"].cell
    changes = false if "way" in false else {"outage": replace(cell.outage, **false)}
    recoveries["ERP"] = replace(recoveries["ERP"], cell=replace(cell, **changes))
    for language in LANGUAGES:
        check(read, true, language)
        with pytest.raises(AssertionError):
            check(read, briefing, language)


@pytest.mark.parametrize("read", [on_screen, on_slides])
def test_names_stay_text_and_each_event_has_its_way(read):
    site, name = "</th><img src=x>&amp;", "</a:t><b>{0}_x0041_"
    text = ONE_SYSTEM.replace("Head", f"'{site}'").replace("ERP", f"'{name}'")
    _, (row,) = read(briefing_of(advise(parse(text).design, AS_OF)), "en")
    assert [row[0], row[1].lstrip("?△ ")] == [site, name]
    assert [way.strip("?△ ") for way in row[2::3]] == ["automatic restart", "restore from backup"]


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(("survives", "standing"), [("yes", "met-if"), ("no", "met")])
def test_a_restore_that_needs_new_hosts_is_never_green(language, survives, standing):
    design = parse(ONE_SYSTEM.replace("site: yes", f"site: {survives}")).design
    colour = "green" if standing == "met" else "orange"
    mark = f":{colour}-badge[{phrase(f'briefing.standing.{standing}', language)}]"
    at = opened(language, design, "overview", answers=False)
    assert plain(at.main.markdown[1].value).startswith(mark)
    assert f"{mark} **ERP**" in plain(markdown(at))
    assert f"**ERP**: {phrase('screens.row.method.host-cluster', language)}" in plain(markdown(at))
    assert any("<b>ERP</b>" in element.proto.body for element in at.get("html"))
    at.session_state[REQUIREMENTS] = True
    show_tab(at, "architecture")
    assert f"| {mark} |" in plain(markdown(at))


@pytest.mark.parametrize(("seed", "language"), [(4, "en"), (8, "ja")])
def test_the_status_and_the_requirements_lead_with_the_first_miss(seed, language):
    at = opened(language, random_systems(seed, 8), "overview", answers=False)
    first, _, *_ = briefing_of(at.session_state["advice"]).misses
    assert requirement_text(first.rows[0], language) in plain(at.main.markdown[1].value)
    at.session_state[REQUIREMENTS] = True
    show_tab(at, "architecture")
    line = next(line for line in plain(markdown(at)).splitlines() if re.match(r"\|.*badge", line))
    assert any(required_text(row, language) in line for row in first.rows)
    assert phrase(f"briefing.standing.{first.standing}", language) in line
