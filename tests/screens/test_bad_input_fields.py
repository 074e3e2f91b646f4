"""Bad input typed into the fields of the page: refused with a reason, or taken and harmless."""

from __future__ import annotations

import re

import pytest
import streamlit as st
from hypothesis import given
from hypothesis import strategies as strategies

from facts.design import Design
from facts.design_file import Problem, parse, write
from facts.question_bank import ENTITIES, Question, by_id, questions
from facts.scalars import ScalarProblem
from facts.visible_text import MAX_EXCERPT_LENGTH
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.explanation import problem_text
from screens.common.file_buttons import project_file_stem
from screens.questionnaire import widgets
from screens.questionnaire.typed_answers import KINDS, parse_typed_answer
from screens.session.design_edits import (
    WHOLE,
    Place,
    link_places_for_all_site_pairs,
    problem_with_new_name,
    site_and_workload_places,
    with_missing_required_answers_filled,
    with_new_site,
    with_one_answer,
    with_site_or_workload_renamed,
)
from tests.support.each import each
from tests.support.inputs.hostile_texts import (
    CONTROLS,
    HARMFUL,
    HOSTILE_TEXTS,
    REFUSED_TEXTS,
    SYSTEMS,
    TOO_LONG,
)
from tests.support.screens.screen_driver import (
    answer,
    asking,
    design_of,
    example,
    key,
    look_at,
    opened,
)
from tests.support.screens.widget_keys import key_of_place

DESIGN = with_new_site(example("fci-on-vhd-set-2019"), "en")
PLACES = {
    "design": WHOLE,
    "site": Place("site", ("Main",)),
    "link": link_places_for_all_site_pairs(DESIGN)[0],
    "workload": Place("workload", ("SQL",)),
}
ASKED = [
    (PLACES[entity], question)
    for entity in ENTITIES
    for question in questions(entity)
    if question.kind in KINDS and question.id != "depends_on"
]
NUMBERS = ("-1", "1e9", "0x10", "٢", "9" * 5000, "99999999", "1.5", "--1", "1;2", "二", "½")
DURATIONS = (
    "5 fortnights",
    "-5 min",
    "9999999 d",
    "5",
    "٥ min",
    "1,5 h",
    "9" * 5000 + " s",
    "5 秒秒",
)
DATES = (
    "2026-13-01",
    "2026-02-30",
    "tomorrow",
    "02.11.2026",
    "٢٠٢٦-١١-٢٢",
    "0000-00-00",
    "9" * 5000,
)
TYPED = (*HOSTILE_TEXTS, *REFUSED_TEXTS, *NUMBERS, *DURATIONS, *DATES, "\ud800", "a\udfff")
NAMES = ("A|B ![x](http://example.com/x)", "<script>alert(1)</script>", "\u202egpj.exe", "{0} \\N")


class State(dict[str, object]):
    """What streamlit keeps for a session, without streamlit."""


@pytest.fixture
def state(monkeypatch: pytest.MonkeyPatch) -> State:
    result = State(design=DESIGN, lang="en")
    monkeypatch.setattr(st, "session_state", result)
    return result


def taken(state: State, place: Place, question: Question, text: str) -> Problem | None:
    """Type a text into the field of a question; the problem that is shown then, if any."""
    state.clear()
    state.update(design=DESIGN, lang="en")
    try:
        return widgets._commit_answer(place, question, parse_typed_answer(question, text))
    except ScalarProblem as problem:
        return Problem(problem.code, expected=problem.expected, found=text)


@pytest.mark.release
@each("asked", ASKED, ids=lambda entry: f"{entry[0].entity}-{entry[1].id}")
def test_whatever_is_typed_is_refused_or_harmless(
    asked: tuple[Place, Question], state: State
) -> None:
    """Every text into a third of the fields, which are taken in turn."""
    place, question = asked
    for text in TYPED[ASKED.index(asked) % 3 :: 3]:
        problem = taken(state, place, question, text)
        design = state["design"]
        assert isinstance(design, Design)
        if problem is None:
            assert parse(
                write(with_missing_required_answers_filled(design))
            ).design == with_missing_required_answers_filled(design)
            valid = ("no", "true", "5", "2026-11-22", *(["1.5"] if question.least_fraction else []))
            assert question.kind == "text" or text in valid
            continue
        assert design == DESIGN
        assert len(problem.found) <= MAX_EXCERPT_LENGTH
        for language in LANGUAGES:
            message = problem_text(problem, language)
            assert not HARMFUL.search(message)
            assert problem.expected in message
            assert len(message) < 500
        assert re.search("[Ee]xpected .*found", problem_text(problem, "en"))


@pytest.mark.parametrize(
    "question",
    [q for q in questions("design") if q.kind == "text" and q.id != "host_catalogue"],
    ids=lambda q: q.id,
)
def test_texts_take_every_hostile_text_and_no_control(question: Question, state: State) -> None:
    for text in HOSTILE_TEXTS:
        assert taken(state, WHOLE, question, text) is None
        assert state["design"] == with_one_answer(DESIGN, WHOLE, question, text)
    for text in CONTROLS:
        problem = taken(state, WHOLE, question, text)
        assert problem is not None
        assert problem.code == "control-character"
    for text in TOO_LONG[2:]:
        problem = taken(state, WHOLE, question, text)
        assert problem is not None
        assert (problem.code, problem.expected) == ("too-long", "1000")


@pytest.mark.parametrize(
    ("kind", "texts"), [("count", NUMBERS), ("duration", DURATIONS), ("date", DATES)]
)
def test_numbers_durations_and_dates_are_refused_by_what_they_should_be(
    kind: str, texts: tuple[str, ...], state: State
) -> None:
    asked = [(place, question) for place, question in ASKED if question.kind == kind]
    assert asked
    for place, question in asked:
        for text in texts:
            problem = taken(state, place, question, text)
            if question.least_fraction and text == "1.5":
                assert problem is None
                continue
            assert problem is not None, (question.id, text)
            assert problem.code == ("decimal" if question.least_fraction else kind)


@pytest.mark.slow
@pytest.mark.parametrize(
    "place", site_and_workload_places(DESIGN), ids=lambda place: place.names[0]
)
def test_names_take_every_hostile_text_and_no_control(place: Place) -> None:
    places = site_and_workload_places(DESIGN)
    for number, text in enumerate(HOSTILE_TEXTS):
        assert problem_with_new_name(DESIGN, place, text) is None, text
        if places[number % len(places)] == place:
            called = with_missing_required_answers_filled(
                with_site_or_workload_renamed(DESIGN, place, text)
            )
            assert parse(write(called)).design == called
    for text, code in [
        *((text, "control-character") for text in CONTROLS),
        *((text, "too-long") for text in TOO_LONG),
        *((text, "blank-name") for text in ("", " ", "\u3000", "\u00a0\u2003")),
    ]:
        problem = problem_with_new_name(DESIGN, place, text)
        assert problem is not None, text
        assert problem.code == code


@pytest.mark.parametrize("name", ["sql", "ＳＱＬ", " SQL ", "𝐒𝐐𝐋", "S\u00adQL"])
def test_names_that_look_the_same_are_the_same(name: str) -> None:
    problem = problem_with_new_name(DESIGN, Place("workload", ("PRINT",)), name)
    # what is hidden is shown, so that the last one does not look the same
    assert (problem is None) == ("\u00ad" in name)
    assert problem is None or (problem.code, problem.expected) == ("duplicate-name", "SQL")


def test_a_site_has_to_be_one(state: State) -> None:
    for question in (by_id("workload")["site"], by_id("workload")["second_copy.site"]):
        state["field"] = "a site that was removed since the list was shown"
        widgets._commit_selection(PLACES["workload"], question, "field")
        assert state["design"] == DESIGN


def test_a_second_copy_goes_when_its_workload_moves_there(state: State) -> None:
    place, bank = PLACES["workload"], by_id("workload")
    copied = with_one_answer(DESIGN, place, bank["second_copy.site"], "Site 2")
    moved = with_one_answer(copied, place, bank["site"], "Site 2")
    assert "second_copy.site" not in moved.workload("SQL").answers
    assert parse(write(with_missing_required_answers_filled(moved))).problems == ()
    assert (
        with_one_answer(copied, place, bank["instances"], 3)
        .workload("SQL")
        .answers["second_copy.site"]
        == "Site 2"
    )


# --- through the page itself


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_page_takes_hostile_names_and_shows_what_it_refuses(language: str) -> None:
    at = opened(language, DESIGN, unfold=True)
    for text in NAMES:
        answer(at, key(language, "project", "design"), text)
        assert design_of(at).answers["project"] == text
    for text in (CONTROLS[1], "\u202e" + CONTROLS[2]):
        before = design_of(at)
        answer(at, key(language, "project", "design"), text)
        assert design_of(at) == before
        assert asking(at, key(language, "project", "design")).value == text
        (error,) = at.error
        assert not HARMFUL.search(re.sub("[\u2060\n]", "", error.value))  # ours
    answer(at, key(language, "project", "design"), TOO_LONG[2])
    assert design_of(at) == before
    assert "1000" in at.error[0].value
    answer(at, key(language, "project", "design"), "harmless")
    assert not at.error
    answer(at, key(language, "as_of", "design"), "2026-02-30")
    (error,) = at.error
    assert "2026\\-02\\-30" in error.value
    assert design_of(at).answers["as_of"] == DESIGN.answers["as_of"]


@pytest.mark.release
def test_the_page_takes_hostile_names_of_sites_and_workloads() -> None:
    at = opened("ja", DESIGN)
    for place, text in zip(site_and_workload_places(DESIGN), NAMES, strict=True):
        look_at(at, place)
        answer(at, f"{key_of_place(place)}\nname", text)
    design = design_of(at)
    assert [entity.name for entity in (*design.sites, *design.workloads)] == list(NAMES)
    assert {workload.answers["site"] for workload in design.workloads} == {NAMES[0]}
    assert not at.error


@pytest.mark.release
@pytest.mark.parametrize("text", ["nonsense", "5 fortnights", "9" * 5000, "<script>"])
def test_the_page_says_what_a_duration_is(text: str) -> None:
    at = opened("en", DESIGN, unfold=True)
    wanted = key("en", "tolerated.outage", "workload", "SQL")
    answer(at, wanted, text)
    assert "Enter a time with its unit" in at.error[0].value
    assert design_of(at) == DESIGN


@pytest.mark.parametrize("text", SYSTEMS)
def test_the_files_handed_over_have_names_that_every_system_takes(text: str) -> None:
    safe_name(project_file_stem(Design(answers={"project": text})))


@pytest.mark.slow
@given(strategies.text(max_size=200))
def test_any_project_names_its_files(text: str) -> None:
    safe_name(project_file_stem(Design(answers={"project": text})))


def safe_name(stem: str) -> None:
    assert re.fullmatch(r"[\w-]{1,70}", stem)
    assert not stem.startswith("-")
    assert not re.fullmatch("(?i)con|prn|aux|nul|com[0-9¹²³]|lpt[0-9¹²³]", stem)
    assert len(f"{stem}.ja.md".encode()) <= 255
