"""A faulty dependency in a questionnaire or a draft costs no other answer."""

import re

import pytest

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from facts.design_file import parse, recover_design_from_other_version, write
from tests.support.designs.one_site import one_site


@pytest.mark.slow
@pytest.mark.parametrize(("language", "text"), [("en", "DB, absent"), ("ja", "APP、DB")])
def test_the_cell_is_reported_and_the_rest_kept(language, text):
    content = questionnaire_workbook(language, one_site(DB={}, APP={"depends_on": text}))
    result = read_questionnaire("a.xlsx", content, language)
    (problem,) = result.problems
    assert re.search(r"[A-Z][0-9]+", problem)
    assert parse(write(result.design)).design == one_site(DB={}, APP={"depends_on": "DB"})


def test_a_draft_loses_only_the_answer_that_closes_a_cycle():
    design = one_site(A={"depends_on": "B"}, B={"depends_on": "A"}, C={"depends_on": "A"})
    assert recover_design_from_other_version(write(design)).design.workload("C") == design.workload(
        "C"
    )
