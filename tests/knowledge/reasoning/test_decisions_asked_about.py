"""What is left out where only one decision is asked about changes nothing of that decision."""

from facts.design_file import load
from facts.question_bank import UNKNOWN
from knowledge.decisions import DECISIONS
from knowledge.reasoning.advisor import advise
from knowledge.rules import Stage
from knowledge.search.changes import word_and_number_answer_points
from knowledge.search.trials import Trials
from tests.support.paths import ROOT

EXAMPLE = ROOT / "examples/reference-design-2022.yaml"
AS_OF = "2026-11-22"
QUESTIONS = ("host_release", "host_count", "wishes.witness", "deployment", "survive.site")


def test_one_decision_comes_to_the_same_as_among_all() -> None:
    design = load(EXAMPLE).design
    assert design is not None
    advice = advise(design, AS_OF)
    trials = Trials(advice)
    points = [one for one in word_and_number_answer_points(design) if one.question in QUESTIONS]
    turned = set()
    for point in points[::2]:
        for value in (point.values_to_try[0], UNKNOWN):
            every = trials.judgements_after([(point, value)])
            # one for each subject and stage at which the work may end
            for one in advice.decisions[::5]:
                expected = every[one.subject, one.name][one.topic]
                assert trials.judge_decision([(point, value)], one) == expected, (
                    point,
                    value,
                    one.id,
                )
                if expected.outcome != one.outcome:
                    turned.add(DECISIONS[one.topic].stage)
    assert {Stage.OPTIONS, Stage.LAYOUT} <= turned
