"""Every value that a design file allows passes through every output.

The values are packed into few designs. One value can hide another, so each `.ci/full` packs them
in another order.
"""

import json
import random

import pytest

from cli.main import main
from documents.chapters.figures import dot_texts_by_drawing_name
from documents.handover.files import FILES, make_handover_file
from documents.json_text import json_text
from documents.report import appendices, engineer_notes, report
from facts.design import Design, Entity, Link
from facts.design_file import parse, write
from facts.question_bank import ENTITIES, NO_LIMIT, PROPOSE, UNKNOWN, by_id, questions
from hyperv_ha_advisor import assess
from knowledge.estate.planning.set_aside import ignored_answers_of_design
from knowledge.text.catalogue import LANGUAGES
from tests.support.inputs.allowed_values import allowed, asking
from tests.support.long_proofs import NEW_SEED

AS_OF = "2026-12-28"


VALUES = [
    (entity, question.id, value)
    for entity in ENTITIES
    for question in questions(entity)
    for value in allowed(question)
]
PAINTED = ("word", "slides")
"""These take seconds to paint what the report and the drawings hold, so a sample gets them."""


MOST_IN_A_DESIGN = 8
BATCHES = 16
UNUSUAL = [
    ("workload", "deployment", PROPOSE),
    ("site", "shared_storage.iscsi", PROPOSE),
    ("site", "host_memory", NO_LIMIT),
    ("site", "places.replication", UNKNOWN),
]


def answers_with(entity, key, value):
    return {(entity, other): word for other, word in asking(by_id(entity)[key], value).items()}


def design_with(given):
    sizes = {"processors": 2, "memory": 8, "disk_gb": 90}
    answers = {
        "design": {},
        "site": {"host_release": "2025"},
        "link": {"replica_mbps": 100},
        "workload": {"site": "Main", "product": "sql-server", **sizes},
    }
    for (entity, key), value in given.items():
        answers[entity][key] = value
    return Design(
        answers["design"],
        (Entity("Main", answers["site"]), Entity("DR", {"role": "dr", "host_release": "2025"})),
        (Link(("Main", "DR"), answers["link"]),),
        (Entity("APP", answers["workload"]),),
    )


def is_read_whole(answers):
    design = design_with(answers)
    return parse(write(design)).design == design and not ignored_answers_of_design(design)


def packed(values):
    """Return few sets of answers that hold all the values, none beside one that voids it."""
    packs, alone = [], []
    for entry in values:
        more = answers_with(*entry)
        if not is_read_whole(more):
            alone.append(more)
            continue
        for pack in packs:
            answers = {key: value for member in pack for key, value in member.items()}
            has_room = len(pack) < MOST_IN_A_DESIGN and answers | more == more | answers
            if has_room and is_read_whole(answers | more):
                pack.append(more)
                break
        else:
            packs.append([more])
    joined = ({key: value for member in pack for key, value in member.items()} for pack in packs)
    return [*joined, *alone]


def batch_of_values(number):
    return random.Random(NEW_SEED).sample(VALUES, len(VALUES))[number::BATCHES]


def assert_passes_through_the_documents_and_the_data(answers):
    design, language = design_with(answers), LANGUAGES[len(answers) % 2]
    assert parse(write(design)).design == design
    result = assess(design, AS_OF)
    advice = result.advice
    assert "APP" in json.dumps(result.to_dict())
    assert "APP" in json_text(advice)
    assert "Main" in report(advice, language)
    assert "APP" in appendices(advice, language)["machines"]
    assert engineer_notes(advice, language)
    assert dot_texts_by_drawing_name(advice, language)
    for verb in FILES:
        if verb not in PAINTED:
            assert make_handover_file(verb, advice, language), verb


@pytest.mark.slow
def test_values_that_are_no_ordinary_answers_pass_through_the_documents_and_the_data():
    for answers in packed(UNUSUAL):
        assert_passes_through_the_documents_and_the_data(answers)


@pytest.mark.release
@pytest.mark.parametrize("batch", range(BATCHES))
def test_every_value_passes_through_the_documents_and_the_data(batch):
    for answers in packed(batch_of_values(batch)):
        print(answers)  # shown if this design fails
        assert_passes_through_the_documents_and_the_data(answers)


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_values_pass_through_the_commands(language, tmp_path):
    file = tmp_path / "design.yaml"
    for number, answers in enumerate(packed([*UNUSUAL, *VALUES[::100]])):
        file.write_bytes(write(design_with(answers)).encode())
        for verb in ("check", "propose", "methods", "bundle"):
            output = str(tmp_path / f"{verb}-{number}")
            assert main([verb, str(file), "--lang", language, "-o", output]) in (0, 1)


def test_a_value_that_is_left_open_is_not_called_ignored_but_an_unfit_one_is():
    for entity, key, value in VALUES:
        if value == PROPOSE:
            assert is_read_whole(answers_with(entity, key, value)), key
    unfit = Entity("APP", {"site": "Main", "product": "exchange", "deployment": "farm"})
    (ignored,) = ignored_answers_of_design(Design(sites=(Entity("Main"),), workloads=(unfit,)))
    assert [answer.value for answer in ignored.because] == ["exchange"]
