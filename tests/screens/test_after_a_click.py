"""What a click takes over from the one before changes nothing that is shown."""

import random

import pytest

from diagrams.dot import as_dot
from diagrams.topology.diagram import Diagram
from facts.design import Design, Entity
from facts.question_bank import by_id
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.of_advice import drill
from knowledge.search.proposals.variants import recommended, variants_of
from knowledge.search.what_if.open_questions import are_open_questions_cached
from knowledge.text.catalogue import phrase
from screens.session.design_edits import Place, with_copies_of_workload, with_one_answer
from tests.support.long_proofs import groups
from tests.support.screens.screen_driver import asking, example, key, opened
from tests.support.screens.widget_keys import key_of_place

pytestmark = pytest.mark.slow


AS_OF = "2026-11-22"
CLICKS = {
    "survive.site": ("yes", "no"),
    "survive.host": ("yes", "no"),
    "memory": (8, 900),
    "instances": (1, 2, 6),
}


def to_be_proposed():
    database = example("fci-on-vhd-set-2019").workloads[0]
    given = {name: database.answers[name] for name in ("site", "product", "deployment")}
    workloads = (
        Entity("SQL", {**given, "memory": 200}),
        Entity("APP", {"site": "Main", "product": "other"}),
    )
    return Design(sites=(Entity("Main", {"host_release": "2022"}),), workloads=workloads)


def shown(advice):
    return variants_of(advice), drill(advice), as_dot(Diagram(assessment_of(advice), "en").canvas())


@pytest.mark.parametrize("group", groups(6))
def test_variants_drill_and_drawing_are_those_of_a_fresh_start(group):
    chance = random.Random(group)
    for design in (
        to_be_proposed(),
        with_copies_of_workload(example("reference-design-2022"), "PRINT", 1),
    ):
        before, changed = recommended(design, AS_OF), design
        shown(before)
        for question, values in CLICKS.items():
            place = Place("workload", (chance.choice(design.workloads).name,))
            changed = with_one_answer(
                changed, place, by_id("workload")[question], chance.choice(values)
            )
            after, fresh = recommended(changed, AS_OF, before), recommended(changed, AS_OF)
            assert shown(after) == shown(fresh), (place, question)
            before = after


@pytest.mark.release
def test_of_many_workloads_the_next_question_is_found_on_demand():
    design = with_copies_of_workload(example("two-workgroup-hosts-2022"), "LOGISTICS", 310)
    at = opened("en", design, "overview")
    assert not are_open_questions_cached(at.session_state["advice"])
    at.button(key="next-open").click().run()
    assert not at.exception
    question = at.session_state["jumped-to"]
    assert question.kind != "required"
    assert asking(at, key("en", question.question.id, key_of_place(question.place)))
    assert at.button(key="next-open").label != phrase("screens.progress.seek", "en")
