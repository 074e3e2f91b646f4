"""Stored designs with values that earlier releases read differently, and the questions by id."""

from facts.question_bank import all_questions
from tests.support.paths import ROOT

STORED = ROOT / "tests/facts/stored_designs"
QUESTIONS = {question.id: question for question in all_questions()}


def stored(name):
    return (STORED / f"{name}.yaml").read_text(encoding="utf-8")


TWELVE_MONTHS = stored("twelve-months-signed-by-1.5")
