"""The rewired network concludes what experta's own does."""

from __future__ import annotations

import random

from knowledge.estate.assessment.failures.consequences import RULES
from knowledge.reasoning.engine.experta_compat import ReteMatcher
from knowledge.reasoning.engine.reasoner import SURE, Reasoner


def test_the_failure_rules_fire_as_on_the_unchanged_network() -> None:
    lean, plain = (
        Reasoner.on_rete(RULES),
        Reasoner(RULES, None, matcher=ReteMatcher, halves=(SURE,)),
    )
    source, fired = random.Random(1), set[str]()
    for _ in range(200):
        facts = {name: "yes" if source.random() < 0.25 else "no" for name in lean.read}
        assert lean.run(facts) == plain.run(facts)
        fired.update(derivation.rule for derivation in lean.run(facts))
    assert len(fired) > len(RULES) // 2
