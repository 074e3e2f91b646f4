"""What is chosen agrees with what is found, over random designs: nobody signs a contradiction."""

from collections import Counter
from collections.abc import Iterator

import pytest

from facts.answers import ASSUMED
from knowledge.advice import Advice, DecisionTaken, Fact
from knowledge.decisions import DECISIONS
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.rule_base import all_rules
from knowledge.verdicts import FIRM
from tests.support.random_designs import random_design

DESIGNS = 60
AS_OF = "2026-11-22"
SILENCE_SAYS_IT = {"standing", "upgrade_to"}
"""Who names no release to move to has none; a site that is planned is not said to stand."""


def followed(decision: DecisionTaken) -> set[str]:
    """What the rest of the design goes by: options in the race, or what is fallen back on."""
    return {*decision.racing, decision.fallback} - {""}


def faults_of_decision(advice: Advice, decision: DecisionTaken) -> Iterator[str]:
    parent = DECISIONS[decision.topic].parent
    if parent is not None:
        above = advice.decision(parent[0], decision.name)
        # while verdicts are open, so is what is fallen back on if nothing is acceptable
        refused = not above.is_open and followed(above).isdisjoint(parent[1])
        hangs_on_nothing = not above.in_force or refused
        if hangs_on_nothing and (decision.in_force or decision.racing):
            yield "is decided, though what it depends on is refused"
    if decision.chosen:
        for key in decision.option(decision.chosen).objections:
            reason = advice.reasons[key]
            if reason.status == FIRM and reason.slots["level"] != "discouraged":
                yield f"chooses {decision.chosen} against {reason.rule}"
    if decision.in_force and decision.outcome == "none" and not decision.fallback:
        missed = [
            {advice.reasons[key].slots.get("misses") for key in option.objections}
            for option in decision.options
            if option.id != "none"
        ]
        if any(None not in one for one in missed):
            yield "names no fallback, though an option only misses requirements"


def only_assumed(fact: Fact) -> bool:
    """Whether nobody has said so."""
    return fact.origin == ASSUMED and fact.question not in SILENCE_SAYS_IT


def faults_of_findings(advice: Advice) -> Iterator[str]:
    for one in (*advice.findings, *advice.tasks):
        if (
            one.status == FIRM
            and one.decision
            and one.option not in followed(advice.decision(one.decision, one.name))
        ):
            yield f"{one.id} of {one.name}: about {one.option}, which is not taken"
    for one in advice.findings:
        if one.severity == "critical" and one.status == FIRM:
            read = [advice.reasons[key].facts for key in one.reasons]
            if all(any(map(only_assumed, facts)) for facts in read):
                yield f"{one.id} of {one.name}: critical, and only assumed"


@pytest.mark.release
def test_no_design_contradicts_itself() -> None:
    seen: Counter[str] = Counter()
    faults = []
    for seed in range(DESIGNS):
        advice = advise(random_design(seed), AS_OF)
        for decision in advice.decisions:
            seen["refused" if not decision.in_force else decision.outcome] += 1
            found = faults_of_decision(advice, decision)
            faults += [f"seed {seed}, {decision.id}: {fault}" for fault in found]
        faults += [f"seed {seed}, {fault}" for fault in faults_of_findings(advice)]
    assert not faults, "\n".join(faults[:20])
    # the test would be worth nothing if nothing were refused or without an acceptable option
    assert seen["refused"] > DESIGNS
    assert seen["none"] > DESIGNS // 10


def test_what_forbids_an_option_is_an_objection_to_it() -> None:
    """A critical finding about an option would be told of it while it is chosen all the same."""
    objected = {
        (one["decision"], one["option"])
        for rule in all_rules()
        for one in rule.then
        if one.kind == "Objection" and one["level"] != "discouraged"
    }
    critical = {
        (one["id"], one["decision"], one["option"])
        for rule in all_rules()
        for one in rule.then
        if one.kind == "Finding" and one["severity"] == "critical" and one["option"]
    }
    assert {about for about in critical if about[1:] not in objected} == set()
