"""A fix is named by what is done, whichever answer it changes."""

import pytest

from facts.question_bank import NO_LIMIT, by_id
from knowledge.text.answer_changes import action_text_for_answer, action_text_for_exact_value


@pytest.mark.parametrize("language", ["en", "ja"])
@pytest.mark.parametrize("entity", ["design", "site", "link", "workload"])
def test_every_answer_that_a_fix_may_change_has_an_action(entity: str, language: str) -> None:
    without_action = [
        (question.id, value)
        for question in by_id(entity).values()
        if question.change
        for value in ((2,) if question.kind in ("count", "duration") else question.words)
        if value != "not-stated"
        and not action_text_for_answer(question.id, value, "HQ", "2", language)
        and not action_text_for_exact_value(question.id, value, "HQ", "2", language)
    ]
    assert without_action == []


def test_a_dropped_target_is_not_worded_as_a_figure() -> None:
    dropped = action_text_for_exact_value("disaster.outage", NO_LIMIT, "ERP", "no limit", "en")
    relaxed = action_text_for_exact_value("disaster.outage", 3600, "ERP", "1 h", "en")
    assert dropped == "drop the RTO of ERP for a disaster"
    assert relaxed == "relax the RTO of ERP to 1 h for a disaster"
