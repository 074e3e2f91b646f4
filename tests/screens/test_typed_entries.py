"""A typed entry is taken as it is, or it stays in its field and keeps the user on the screen."""

import ast
import re

import pytest
import streamlit as st

from facts.design_file import parse
from facts.problems import Problem
from facts.question_bank import ENTITIES, NO_LIMIT, questions
from facts.scalars import ScalarProblem
from knowledge.text.catalogue import LANGUAGES
from screens.questionnaire import typed_answers
from screens.streamlit_support.entry_field import problem_message
from screens.workloads.cells import parse_cell_as_answer
from tests.support.designs.first_jobs import HEALTH_CHECK
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import answer, asking, design_of, key, opened, plain

AMOUNTS = [q for entity in ENTITIES for q in questions(entity) if q.kind in ("count", "duration")]
RTO = key("en", "tolerated.outage", "tier", "1")


@pytest.fixture(params=LANGUAGES)
def _in_each_language(request, monkeypatch):
    monkeypatch.setattr(st, "session_state", {"lang": request.param})


def at_tiers():
    at = opened("en", None, "machines", answers=False)
    for button in ("add-role-file-server", "step-next", "step-next"):
        at.button(key=button).click().run()
    return at


def test_no_screen_uses_a_widget_that_drops_or_alters_typed_text():
    found = [
        f"{path.name}:{node.lineno}"
        for path in (ROOT / "screens").rglob("*.py")
        if re.search("number_input|accept_new_options", source := path.read_text(encoding="utf-8"))
        for node in ast.walk(ast.parse(source))
        if getattr(node, "attr", getattr(node, "arg", "")) in ("number_input", "accept_new_options")
    ]
    assert found == []


@pytest.mark.usefixtures("_in_each_language")
def test_a_fraction_is_refused_without_the_words_of_the_design_file():
    for question in AMOUNTS:
        fractions = ("2.125", "0,05") if question.least_fraction else ("2.5", "1,5", "0.5", "16,5")
        for text in fractions:
            with pytest.raises(ScalarProblem) as refusal:
                typed_answers.parse_typed_answer(question, text)
            problem = Problem(refusal.value.code, expected=refusal.value.expected, found=text)
            problem = typed_answers._without_words_of_design_file(question, problem)
            message = plain(problem_message("Label", problem))
            assert text in message
            assert not re.search(r"not-stated|as-needed|\bany\b", message)


@pytest.mark.usefixtures("_in_each_language")
def test_a_field_reads_back_what_it_shows():
    for question in AMOUNTS:
        values = [question.least, question.most]
        if question.kind == "duration":
            values = [question.least, 90, 5400, 400 * 86400, NO_LIMIT]
        for value in values:
            text = typed_answers.answer_as_field_text(question, value)
            assert typed_answers.parse_typed_answer(question, text) == value, question.id


def test_a_decimal_comma_after_zero_is_no_thousands_separator():
    with pytest.raises(ScalarProblem):
        parse_cell_as_answer("measured.host_seconds", "0,500", "en")


@pytest.mark.slow
@pytest.mark.parametrize("way", ["typed", "chosen", "typed among all answers"])
def test_the_value_of_a_preset_is_an_answer(way):
    at = at_tiers()
    assert (asking(at, RTO).value, asking(at, RTO).placeholder) == ("", "4 h")
    if way == "typed":
        answer(at, RTO, "4 h")
    elif way == "chosen":
        at.menu_button(key=f"usual\n{RTO}").click("4 h").run()
    else:
        at = opened("en", design_of(at), "needs", unfold=True)
        answer(at, key("en", "tolerated.outage", "workload", "File server"), "4 h")
    (workload,) = design_of(at).workloads
    assert workload.stated["tolerated.outage"] == 4 * 3600
    assert workload.is_assumed("tolerated.loss")


@pytest.mark.slow
def test_a_refused_target_is_neither_confirmed_nor_left_behind():
    at = at_tiers()
    before = design_of(at)
    for button in ("tier-confirm-1", "step-next", "step-back", "open-knowledge"):
        asking(at, RTO).set_value("2 fortnights")
        at.button(key=button).click().run()
        assert (design_of(at), asking(at, RTO).value) == (before, "2 fortnights")
    at.button(key="discard-entries").click().run()
    assert not at.error
    assert at.button(key="step-next").click().run().container(key="step-body-fixed")


@pytest.mark.slow
def test_a_refused_entry_follows_a_new_name_and_goes_with_its_row():
    at = opened("en", parse(HEALTH_CHECK).design, "machines", answers=False)
    answer(at, key("en", "instances", "workload", "Apps", "main"), "80")
    answer(at, "workload\nApps\nnamemain", "ERP")
    assert asking(at, key("en", "instances", "workload", "Apps", "main")).value == "80"
    assert "Count: ERP" in plain(at.error[0].value)
    at.button(key="workload\nApps\nmain\nremove").click().run()
    assert at.button(key="step-next").click().run().container(key="step-body-locations")


@pytest.mark.slow
def test_a_refused_target_stays_when_the_language_changes():
    at = at_tiers()
    answer(at, RTO, "2 min")
    answer(at, RTO, "soon")
    at.button_group(key="lang").set_value("ja").run()
    assert asking(at, key("ja", "tolerated.outage", "tier", "1")).value == "soon"
    assert "時間の長さ" in at.error[0].value


@pytest.mark.slow
def test_no_text_field_has_an_icon_of_its_own():
    """The style sheet frames every field with an icon in red, as one with a refused entry."""
    with_icon = [
        path.name
        for path in (ROOT / "screens").rglob("*.py")
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8")))
        if isinstance(node, ast.Call) and ast.unparse(node.func).endswith(".text_input")
        if any(keyword.arg == "icon" for keyword in node.keywords)
    ]
    assert with_icon == []
