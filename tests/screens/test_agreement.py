"""What the result screen and the slides show holds for every system, by the assessment's rows."""

import io
import re
from dataclasses import replace
from functools import partial

import pytest
from lxml import html
from pptx import Presentation

from documents.handover.slides.recoveries import add_recovery_table_slides
from facts.design_file import parse
from knowledge.briefing.briefing import Briefing, briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.systems import LocalMethod
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.assessment.model import Status
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.estate.assessment import required_value_text
from screens.results.overview.what_happens import recovery_table_html
from screens.why.ending import REQUIREMENTS
from tests.support.each import each
from tests.support.outputs.failure_table import check_table
from tests.support.random_systems import AS_OF, random_advice, random_systems
from tests.support.screens.screen_driver import (
    html_of,
    markdown,
    opened,
    plain,
    show_tab,
    text_in,
)

pytestmark = pytest.mark.slow


SEEDS = range(12)
SIGNS = {"×": Status.NOT_MET, "!": Status.AT_RISK, "?": Status.UNKNOWN}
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
    """Return the five texts of each row."""
    rows = []
    for body in html.fromstring(recovery_table_html(briefing, language)).iter("tbody"):
        failure = body[0][0].text_content()
        rows += ([failure, *(cell.text_content() for cell in line[-4:])] for line in body)
    return rows


def slides(briefing, language):
    deck, file = Presentation(), io.BytesIO()
    add_recovery_table_slides(
        partial(deck.slides.add_slide, deck.slide_layouts[5]), briefing, language
    )
    deck.save(file)
    return Presentation(file).slides


def on_slides(briefing, language):
    rows = []
    for slide in slides(briefing, language):
        assert all(shape.top + shape.height <= 6_858_000 for shape in slide.shapes)
        (table,) = (shape.table for shape in slide.shapes if shape.has_table)
        _, *lines = ([cell.text for cell in row.cells] for row in table.rows)
        assert len(lines) <= 14
        assert lines[0][0]
        for failure, *texts in lines:
            rows.append([failure or rows[-1][0], *texts])
    return rows


def check(read, briefing, language):
    lines = read(briefing, language)
    check_table(briefing, lines, language, lambda text: SIGNS.get(text[0], Status.MET))


def test_the_seeds_meet_every_method():
    briefings = [briefing_of(random_advice(seed)) for seed in SEEDS]
    assert {system.method for briefing in briefings for system in briefing.systems} == set(
        LocalMethod
    )


@pytest.mark.release
@each("seed", SEEDS)
def test_each_system_is_in_one_row_whose_ways_figures_and_marks_hold(seed):
    for language in LANGUAGES:
        for read in (on_screen, on_slides):
            check(read, briefing_of(random_advice(seed)), language)


@pytest.mark.parametrize("read", [on_screen, on_slides])
@pytest.mark.parametrize(
    "false",
    [{"worst": 300}, {"limit": 600}, {"standing": DisplayStatus.AT_RISK}, {"way": Way.TAKEOVER}],
)
def test_a_falsified_cell_is_noticed(read, false):
    true = briefing_of(advise(parse(ONE_SYSTEM).design, AS_OF))
    briefing = Briefing(true.assessment)
    recoveries = briefing.recoveries_by_workload(Incident.HOST)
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
    text = text.replace(
        "workloads:", "- {name: Far, host_release: 2025, host_count: 1}\nworkloads:"
    )
    host, lost = read(briefing_of(advise(parse(text).design, AS_OF)), "en")
    assert [host[1], lost[0]] == [name, f"Loss of {site}"]
    assert [row[2].strip("?△ ") for row in (host, lost)] == [
        "automatic restart",
        "restore from backup",
    ]


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(("survives", "standing"), [("yes", "met-if"), ("no", "met")])
def test_a_restore_that_needs_new_hosts_is_never_green(language, survives, standing):
    design = parse(ONE_SYSTEM.replace("site: yes", f"site: {survives}")).design
    colour = "green" if standing == "met" else "orange"
    mark = f":{colour}-badge[{phrase(f'briefing.standing.{standing}', language)}]"
    at = opened(language, design, "overview", answers=False)
    assert plain(at.main.markdown[1].value).startswith(mark)
    lost = phrase("overview.figure.named-site", language, site="Head")
    assert f"<div class='{'' if standing == 'met' else standing}'><small>{lost}" in html_of(at)
    no_target = phrase("overview.figure.no-target", language)
    assert (no_target in text_in(at, "recommendation")) == (survives == "no")
    assert any(">ERP</th>" in element.proto.body for element in at.get("html"))
    at.session_state[REQUIREMENTS] = True
    show_tab(at, "architecture")
    assert f"| {mark} |" in plain(markdown(at))


@pytest.mark.release
@pytest.mark.parametrize(("seed", "language"), [(4, "en"), (8, "ja")])
def test_the_status_and_the_requirements_lead_with_the_first_miss(seed, language):
    at = opened(language, random_systems(seed, 8), "overview", answers=False)
    first, _, *_ = briefing_of(at.session_state["advice"]).misses
    standing = phrase(f"briefing.standing.{first.standing}", language)
    assert f"badge[{standing}]" in plain(at.main.markdown[1].value)
    at.session_state[REQUIREMENTS] = True
    show_tab(at, "architecture")
    line = next(line for line in plain(markdown(at)).splitlines() if re.match(r"\|.*badge", line))
    assert any(required_value_text(row, language) in line for row in first.rows)
    assert standing in line
