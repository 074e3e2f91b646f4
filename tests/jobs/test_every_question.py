"""An answer to any question passes through every screen, and every verb that reads a design."""

import random

import pytest

from cli.commands import COMMANDS
from cli.main import main
from documents.explanations.still_open import open_questions_report
from facts.design_file import write
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.search.what_if.open_questions import find_open_questions
from screens.session.open_tab import TAB_OF
from tests.support.inputs.edited_workbook import EditedWorkbook
from tests.support.jobs.starts import QUESTIONS, answers_for, design_with, stored_design
from tests.support.jobs.step_checks import fresh_advice
from tests.support.screens.screen_driver import key, opened, show_tab
from tests.support.screens.shown_page import shown_page

_DESIGNS = 16
"""Several questions share a design, because all screens and verbs take about half a minute."""


def answers_covering_all_questions():
    """Return sets of answers; each question is in the emptiest set that it does not contradict."""
    sets = [{} for _ in range(_DESIGNS)]
    for question in QUESTIONS:
        more = answers_for(question, random.Random(question.id))
        fitting = [answers for answers in sets if answers | more == more | answers]
        if fitting:
            min(fitting, key=len).update(more)
        else:
            sets.append(more)
    return sets


def enter_a_price(file):
    book = EditedWorkbook(file.read_bytes())
    book.put(next(iter(book.sheets)), "E4", 1000)
    file.write_bytes(book.save())


@pytest.mark.release
@pytest.mark.parametrize("answers", answers_covering_all_questions())
def test_answers_pass_through_every_screen_and_verb(answers, tmp_path, capsys):
    design, language = design_with(answers), "ja" if len(answers) % 2 else "en"
    at = opened(language, design, "machines", unfold=True)
    for screen in TAB_OF:
        show_tab(at, screen)
    file = tmp_path / "design.yaml"
    file.write_bytes(write(design).encode())
    decision = ["--decision", "platform/Main"]
    options = {
        "sign": ["--name", "1.0"],
        "compare": ["--as-of", "2030-01-01"],
        "prices": [str(tmp_path / "order")],
        "why": decision,
        "hangs-on": decision,
        "what-if": [*decision, "--option", "host-cluster"],
    }
    commands = [
        [verb.name, str(file), *options.get(verb.name, ())]
        for verb in COMMANDS.values()
        if verb.operands and verb.operands[0].metavar == "DESIGN"
    ]
    for command in (*commands, ["knowledge", "witness", "--design", str(file)]):
        if command[0] == "prices":
            enter_a_price(tmp_path / "order")
        # Without a choice, `choose` only lists the rows and writes no file.
        output = [] if command[0] == "choose" else ["-o", str(tmp_path / command[0])]
        status = main([*command, "--lang", language, *output])
        assert status in (0, 1), (command[0], capsys.readouterr().err)


@pytest.fixture
def unranked(monkeypatch):
    """Ranking the open questions takes dozens of results, and has its own tests."""
    monkeypatch.setattr("documents.explanations.still_open.BUDGET", 0)


@pytest.mark.release
@pytest.mark.usefixtures("unranked")
@pytest.mark.parametrize("question", QUESTIONS, ids=lambda one: f"{one.entity}-{one.id}")
def test_the_open_questions_are_listed_beside_any_single_answer(question):
    advice = fresh_advice(design_with(answers_for(question, random.Random(question.id))))
    assert "DR" in open_questions_report(advice, "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "value", "implied"),
    [
        ("host_installed_memory", 128, "host_memory"),
        ("clusters.plan", "general: 4", "host_count"),
        ("clusters.plan", "general: 4, RDMA", "adapters_speed"),
    ],
)
def test_an_implied_answer_names_its_source_and_is_not_asked_for(source, value, implied):
    advice = fresh_advice(design_with({("site", source): value, ("site", "adapters"): 4}))
    assert resolved_answers_of(advice).sites["Main"][implied].follows_from == (source,)
    found = find_open_questions(advice)
    points = [one.point for one in (*found.asked, *found.later, *found.needless)]
    assert implied not in [point.question for point in points if point.names == ("Main",)]


@pytest.mark.slow
@pytest.mark.usefixtures("unranked")
@pytest.mark.parametrize("stem", ["ask-stops", "cluster-plan", "follow-up-error"])
def test_the_follow_up_questions_appear(stem):
    design = stored_design(stem)
    assert opened("en", design, "follow-up").container(key="step-body-follow-up")
    assert design.sites[0].name in open_questions_report(fresh_advice(design), "ja")


def test_a_recovery_site_is_sized_beside_running_hosts_of_unstated_number():
    answers = {
        ("site", "standing"): "yes",
        ("site", "host_cores"): 16,
        ("site", "host_count"): "unknown",
        ("site", "shared_storage.virtual-san"): "yes",
        ("workload", "survive.site"): "yes",
    }
    assert fresh_advice(design_with(answers)).design.proposed["site:DR"]["host_count"] >= 1


@pytest.mark.slow
def test_a_refused_number_stays_in_its_field_in_the_other_language_until_it_is_discarded():
    english, japanese = (key(code, "host_count", "site", "Plant", "main") for code in ("en", "ja"))
    with shown_page("en", stored_design("follow-up-error"), "fixed") as page:
        page.send(page.control(english), string_value="-1")
        page.open_screen("machines")
        page.send(page.control("lang"), string_array_value={"data": ["日本語"]})
        assert page.control(japanese).value == "-1"
        assert "整数" in page.at.error[0].value
        page.send(page.control("discard-entries"), trigger_value=True)
        page.assert_no_internal_error()
        assert page.control(japanese).value == "2"
