"""Plays the regressions in ``regressions/``: a design, some steps, and what is expected after each.

The design is saved and opened again after every step. `CONTRIBUTING.md` describes the format.
"""

from collections import Counter
from pathlib import Path

import pytest
import yaml

from facts.answer_text import parse_answer_text
from facts.design_file import parse, write
from facts.question_bank import by_id
from hyperv_ha_advisor import assess, choose, load
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.text.plan.minutes import design_with_plan
from screens.session.design_edits import Place, with_answers_at_place
from tests.support.paths import ROOT

# Every scalar stays text, as in a design file, so that `no` and `1.10` mean what they say.
CASES = {
    f"{path.stem}: {name}": case
    for path in sorted(Path(__file__).with_name("regressions").glob("*.yaml"))
    for name, case in yaml.load(path.read_text(encoding="utf-8"), yaml.BaseLoader).items()
}


def row_named(result, name):
    """Return the row with this number, or the only one on this topic."""
    (row,) = (
        row
        for row in listed_decisions(result.advice)
        if name in (str(row.number), row.decision.topic)
    )
    return row


def after_choice(design, result, step):
    return choose(design, row_named(result, step["row"]).id, step["option"])


def after_edit(design, _, step):
    (entity,) = step.keys() - {"answers"}
    names = step[entity] if entity == "link" else [step[entity]]
    answers = {
        key: parse_answer_text(by_id(entity)[key], text) for key, text in step["answers"].items()
    }
    return with_answers_at_place(design, Place(entity, tuple(names)), answers)


STEPS = {
    "choose": after_choice,
    "edit": after_edit,
    "sign": lambda _, result, name: approved(result.advice, name, result.advice.as_of),
    "apply": lambda _, result, __: design_with_plan(result.advice),
}


def quantities(result, keys):
    counts = Counter()
    for item in result.assessment.order_items:
        counts[f"{item.kind} at {item.site}"] += item.count
    return {key: str(counts[key]) for key in keys}


def rows(result, names):
    found = {name: row_named(result, name) for name in names}
    return {
        name: "open" if row.is_open else f"{row.choice} {row.progress}"
        for name, row in found.items()
    }


def findings(result, ids):
    raised = {finding.id for finding in result.advice.findings}
    return {key: "yes" if key in raised else "no" for key in ids}


OBSERVED = {
    "status": lambda result, _: result.status,
    "order": quantities,
    "rows": rows,
    "findings": findings,
}


def play(case):
    given = case["design"]
    design = parse(given).design if "\n" in given else load(ROOT / given)
    result = assess(design)
    assert "expect" in case["steps"][-1], "the last step proves nothing"
    for number, step in enumerate(case["steps"], 1):
        ((kind, content),) = step.items()
        if kind == "expect":
            seen = {key: OBSERVED[key](result, expected) for key, expected in content.items()}
            assert seen == content, f"step {number}"
        else:
            design = parse(write(STEPS[kind](design, result, content))).design
            result = assess(design)


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_regression(name):
    play(CASES[name])


@pytest.mark.parametrize(
    "wrong",
    [
        {"status": "not-met"},
        {"order": {"server at Main": "9"}},
        {"findings": {"no-such-one": "yes"}},
    ],
    ids=lambda wrong: next(iter(wrong)),
)
def test_a_wrong_expectation_fails(wrong):
    design = """
    schema: 2
    sites: [{name: Main, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}]
    workloads: [{name: App, site: Main, product: other, processors: 2, memory: 8, disk_gb: 90}]
    """
    with pytest.raises(AssertionError, match="step 1"):
        play({"design": design, "steps": [{"expect": wrong}]})
