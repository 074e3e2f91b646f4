"""What is still open, in which order, and the way to it."""

from __future__ import annotations

from dataclasses import replace

import pytest
from streamlit.testing.v1 import AppTest

from facts.design import Design, Entity
from facts.question_bank import UNKNOWN, all_questions, by_id, questions
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended
from knowledge.search.what_if.open_questions import UnansweredQuestion, find_open_questions
from knowledge.search.what_if.question_ranking import (
    questions_in_previous_order,
    rank_questions_by_usefulness,
)
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.explanation import decision_label
from screens.questionnaire.progress import next_question_to_ask
from screens.questionnaire.sections import expander_name_of_question
from screens.session.design_edits import (
    Place,
    unanswered_required_questions,
    with_missing_required_answers_filled,
)
from tests.support.screens.screen_driver import (
    answer,
    asking,
    design_of,
    example,
    key,
    look_at,
    markdown,
    opened,
    plain,
)

AS_OF = "2026-11-22"
SITE = Place("site", ("Main",))
SQL = Place("workload", ("SQL",))


@pytest.fixture(autouse=True)
def nothing_weighed() -> None:
    """Here the order of the questions is tested, so what answers are worth is found out."""


def worth_asking(design: Design) -> list[UnansweredQuestion]:
    if unanswered_required_questions(design):
        return []  # what is required comes before
    questions = find_open_questions(advise(with_missing_required_answers_filled(design), AS_OF))
    return [ranking.question for ranking in rank_questions_by_usefulness(questions, budget=1000)]


def in_turn(design: Design, count: int) -> list[tuple[str, Place, str]]:
    """What is gone to by pressing the button again and again, answering nothing."""
    questions, last = [], None
    order = worth_asking(design)
    for _ in range(count):
        last = next_question_to_ask(design, order, last)
        assert last is not None
        questions.append((last.kind, last.place, last.question.id))
    return questions


def with_answers(design: Design, site: dict[str, str], workload: dict[str, str]) -> Design:
    first, *others = design.workloads
    changed = (replace(first, answers={**first.answers, **workload}), *others)
    place = replace(design.sites[0], answers={**design.sites[0].answers, **site})
    return replace(design, sites=(place,), workloads=changed)


def branch_office() -> Design:
    """With its adapters stated, and neither Azure nor an off-site backup."""
    site = {"offsite.azure": "no", "offsite.backup": "no", "adapters": 8}
    return with_answers(example("two-workgroup-hosts-2022"), site, {})


def test_what_is_required_comes_first_and_in_turn() -> None:
    blank = Design(
        sites=(Entity("Main"),), workloads=(Entity("SQL", {"site": "Main", "instances": UNKNOWN}),)
    )
    wanted = [(SITE, "host_release"), (SQL, "product"), (SITE, "host_release")]
    assert in_turn(blank, 3) == [("required", *entry) for entry in wanted]


@pytest.mark.slow
def test_what_is_worth_answering_comes_by_what_it_settles() -> None:
    """Workgroup hosts of 2022 without shared storage: no host cluster, whatever is said.

    Either answer on the guests' iSCSI storage settles a network. Only one of the two on the loss
    of the site settles a decision; the tolerances rule nothing out by themselves.
    """
    design = branch_office()
    count = len(find_open_questions(advise(design, AS_OF)).asked)
    questions = in_turn(design, count + 1)
    assert questions[1] == ("assumed", Place("workload", ("LOGISTICS",)), "survive.site")
    assert questions[0] == ("assumed", Place("site", ("Branch",)), "guests_use_iscsi")
    assert questions[count] == questions[0], "each once before the first comes again"
    assert len(set(questions)) == count


@pytest.mark.release
def test_what_is_unknown_and_what_is_assumed_come_in_one_order() -> None:
    """The trust of the hosts is unknown here and settles most; what else is open is assumed."""
    given = {"host_trust": UNKNOWN, "host_roles": "none"}
    design = with_answers(example("fci-on-vhd-set-2019"), given, {})
    first, second = in_turn(design, 2)
    assert first == ("unknown", SITE, "host_trust")
    assert second[0] == "assumed"


def test_each_question_is_sought_in_the_part_where_it_stands() -> None:
    """The part is that of the form, so that a jump opens what the form will build."""
    parts = {
        (question.entity, question.id): expander_name_of_question(question)
        for question in all_questions()
    }
    assert parts["site", "host_release"] == ""
    assert parts["site", "networks.csv.plan"] == "networks"
    assert parts["site", "adapters"] == "networks"
    assert parts["site", "vmm"] == "layout"
    assert parts["design", "project"] == "title-block"
    assert parts["design", "environment"] == "environment"
    assert parts["link", "trust"] == "link"


def press(at: AppTest) -> None:
    at.button(key="next-open").click().run()
    assert not at.exception


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_button_names_the_next_question_and_goes_there(language: str) -> None:
    at = opened(language)
    button = at.button(key="next-open")
    title = by_id("site")["host_release"].label[language]
    assert title in button.label
    assert design_of(at).sites[0].name in button.label
    answer(at, key(language, "host_release", "site", design_of(at).sites[0].name), "2022")
    assert by_id("workload")["product"].label[language] in at.button(key="next-open").label


@pytest.mark.slow
def test_a_jump_opens_the_part_and_shows_the_place() -> None:
    """Two workloads that are not alike; the one shown last is gone to, its part is closed."""
    design = example("two-workgroup-hosts-2022")
    answered = Entity("FILES", {**design.workloads[0].answers, "survive.site": "no"})
    at = opened("en", replace(design, workloads=(*design.workloads, answered)))
    named = {
        f"{question.label['en']} ({name})": (question.id, name)
        for question in questions("workload")
        for name in ("LOGISTICS", "FILES")
    }
    question, name = named[at.button(key="next-open").label.partition(": ")[2]]
    look_at(at, Place("workload", ("FILES" if name == "LOGISTICS" else "LOGISTICS",)))
    wanted = key("en", question, "workload", name)
    with pytest.raises(KeyError):
        asking(at, wanted)
    press(at)
    assert asking(at, wanted).value is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "missing", "complete"),
    [
        ("en", "Required answers missing: 2", "Enough is answered for a first result"),
        ("ja", "未回答の必須項目: 2 件", "判定に最低限必要な項目は回答済み"),
    ],
)
def test_it_says_what_is_missing_given_assumed_and_unknown(
    language: str, missing: str, complete: str
) -> None:
    text = markdown(opened(language))
    assert missing in text
    assert "26" not in text, "nothing is judged before anything is answered"
    design = Design(
        sites=(Entity("Main", {"host_release": "2022", "host_count": 2}),),
        workloads=(Entity("SQL", {"site": "Main", "product": UNKNOWN}),),
        answers={"project": "P"},
    )
    text = markdown(opened(language, design))
    assert complete in text
    rest = phrase(
        "screens.progress.rest",
        language,
        given=2,  # release and number of the hosts; a project is no answer about the estate
        assumed=len(recommended(design, AS_OF).assumptions),
        unknown=1,
    )
    assert rest in text


def test_nothing_follows_where_no_answer_would_turn_a_choice() -> None:
    """A design without sites and workloads has questions of its own, but nothing to choose."""
    assert next_question_to_ask(Design(), worth_asking(Design()), None) is None


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_it_says_when_the_asking_is_over(language: str) -> None:
    """What is left bears on findings and tasks, or on nothing. No workload can be a guest cluster,
    so a house rule on them has nothing to decide; without a second copy nothing is encrypted."""
    design = example("planned-networks-2022")
    at = opened(language, design, details=True)
    assert phrase("screens.progress.over", language) in markdown(at)
    questions = find_open_questions(advise(design, AS_OF))
    text = phrase("screens.progress.needless", language, count=questions.needless_question_count)
    assert any(expander.label.startswith(text) for expander in at.expander)
    assert "next-open" not in {button.key for button in at.button}
    listed = plain(needless_list(at))
    for question in ("replication_encryption", "house_rules.combined_clustering"):
        assert f"**{by_id('design')[question].label[language]}**" in listed


def needless_list(at: AppTest) -> str:
    """What the list of questions that need no answer says; empty while it is closed."""
    return "\n".join(element.value for element in at.markdown if "\n- :small[**" in element.value)


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_what_needs_no_answer_is_listed_with_its_reason_when_it_is_opened(language: str) -> None:
    design = example("two-workgroup-hosts-2022")
    at = opened(language, design)
    assert needless_list(at) == ""
    at = opened(language, design, details=True)
    text = plain(needless_list(at))
    labels = by_id("site")
    isolation = by_id("workload")["survive.isolation"]
    assert f"**{isolation.label[language]}** (LOGISTICS)" in text
    assert phrase("asking.needless-notes", language) in text
    # the witness of a host cluster, which two workgroup hosts cannot be
    assert decision_label("witness", language) in text
    for worthy in ("guests_use_iscsi", "host_trust", "vmm"):
        assert f"**{labels[worthy].label[language]}**" not in text
    later = len(find_open_questions(advise(design, AS_OF)).later)
    assert phrase("screens.progress.later", language, count=later) in text
    assert phrase("screens.progress.over", language) not in markdown(at)


@pytest.mark.slow
def test_an_answer_leaves_the_others_in_their_places() -> None:
    """What answers are worth is worked out anew when the button is pressed, not at each answer."""
    at = opened("en", branch_office())
    order = [
        ranking.question
        for ranking in rank_questions_by_usefulness(at.session_state["open-questions"])
    ]
    assert order[0].point.question == "guests_use_iscsi"
    button = at.button(key="next-open").label
    assert by_id("site")["guests_use_iscsi"].label["en"] in button
    before = at.session_state["open-questions-ranked"]
    press(at)
    answer(at, key("en", "guests_use_iscsi", "site", "Branch"), "no")
    after = at.session_state["open-questions-ranked"]
    assert by_id("workload")["survive.site"].label["en"] in at.button(key="next-open").label
    assert after[1] == before[1]
    left = questions_in_previous_order(at.session_state["open-questions"], after[1])
    assert left[0].point.question == "survive.site"
