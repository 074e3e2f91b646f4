"""Whatever is written within the stated limits can be read again."""

from dataclasses import replace
from functools import cache

import pytest

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from facts import tiers
from facts.design import Design, Entity
from facts.design_file import parse, within_limits, write
from facts.files import strict_yaml
from facts.question_bank import questions
from facts.sections.machines import Machine
from facts.sections.signatures import Signature
from screens.session.draft_format import design_as_draft_text
from tests.support.designs.odd_names import with_names
from tests.support.inputs.hostile_texts import HOSTILE_TEXTS
from tests.support.inputs.structured_answers import STRUCTURED
from tests.support.screens.screen_driver import intact_draft


def longest_answers(entity):
    by_kind = {"duration": 5400, "text": "system 1", "date": "2026-11-22", "site": "site 1"}
    return {
        question.id: max(question.words, key=len)
        if question.kind == "word"
        else STRUCTURED.get(question.id) or by_kind.get(question.kind, question.most)
        for question in questions(entity)
    }


@cache
def largest_design():
    """60 sites and 1,000 workloads, fully answered, and 20,000 machines with the longest names."""
    machine = Machine("", 8, 16.5, 500, 120, "off", "DMZ", "2019", "Windows", ("vsan", "snapshot"))
    answers = {**longest_answers("workload"), "site": "site 0"}
    independent = {
        key: value for key, value in answers.items() if key not in ("depends_on", "tier")
    }
    workloads = (
        Entity(
            f"system {number}",
            answers if number != 1 else independent,
            tuple(replace(machine, name=f"{number}-{n}".ljust(100, "機")) for n in range(20)),
        )
        for number in range(1000)
    )
    of_site = longest_answers("site")
    of_site["larger_hosts.count"] = of_site["host_count"] - 1  # one host has to be the smallest
    sites = (Entity(f"site {number}", of_site) for number in range(60))
    design = Design(longest_answers("design"), tuple(sites), (), tuple(workloads))
    return tiers.add_tiers_named_but_undefined(design)


ROUND_TRIPS = {
    "file": lambda design: parse(write(design).encode("utf-8")).design,
    "draft": lambda design: intact_draft(design_as_draft_text(design)),
    "workbook": lambda design: (
        read_questionnaire("h.xlsx", questionnaire_workbook("ja", design), "ja").design
    ),
}


@pytest.mark.release
@pytest.mark.parametrize(
    "form", ["file", "draft", pytest.param("workbook", marks=pytest.mark.release)]
)
def test_the_largest_design_is_read_back(form):
    same = ROUND_TRIPS[form](largest_design()) == largest_design()
    assert same  # a diff of this size would take minutes


@pytest.mark.slow
def test_a_workbook_past_a_limit_is_refused_by_name():
    design = Design(sites=tuple(Entity(f"site {number}") for number in range(61)))
    result = read_questionnaire("h.xlsx", questionnaire_workbook("en", design), "en")
    assert result.design is None
    assert "61 entries, but at most 60" in result.problems[0]


def test_a_signature_too_many_is_noticed_before_it_is_stored():
    signature = Signature("v", "2026-11-22", (("a", "b"),), "schema: 1\n")
    assert within_limits(Design(signed=(signature,) * 100))
    assert not within_limits(Design(signed=(signature,) * 101))


@pytest.mark.slow
def test_the_parser_for_large_files_reads_any_name(monkeypatch):
    monkeypatch.setattr(strict_yaml, "LIBYAML_FROM", 0)
    for name in HOSTILE_TEXTS:
        design = with_names((name, "another site"))
        assert parse(write(design)).design == design


def test_a_syntax_error_in_a_large_file_has_its_place():
    (problem,) = parse("schema: 1\n" + "# 注釈です\n" * 300_000 + "project: @x\n").problems
    assert (problem.line, problem.column, problem.found) == (300_002, 10, "@x")
