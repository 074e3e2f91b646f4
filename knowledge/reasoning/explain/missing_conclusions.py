"""Why a conclusion was not drawn: the facts that block every rule that would draw it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache
from itertools import product

from knowledge.advice import Advice, Fact
from knowledge.guidance import guidance
from knowledge.predicates import Predicate
from knowledge.reasoning.advisor import facts_of
from knowledge.reasoning.explain.reason_links import Nothing
from knowledge.reasoning.rule_base import all_rules
from knowledge.rules import Conclusion, Stage, conditions_of

Slots = tuple[tuple[str, str], ...]
_SETTLED = ("given", "assumed", "unknown", "knowledge", "derived", "not asked")
"""Origins of facts, ordered from the nearest to the architect's answers to the farthest."""


def facts_of_site_or_profile(advice: Advice, subject: str, name: str) -> Mapping[str, Fact]:
    """Return every field of a site or workload; a profile shares those of its first workload."""
    return facts_of(advice, subject, advice.alike(subject, name)[0])


def explain_missing_conclusion(
    advice: Advice, subject: str, names: tuple[str, ...], kind: str, **slots: str
) -> Nothing:
    """Return a small set of facts that together block every rule for a conclusion.

    The fact that blocks the most rules comes first.
    """
    about, facts = tuple(sorted(slots.items())), facts_of_site_or_profile(advice, subject, names[0])
    missed = (
        [
            field
            for field, test in conditions.items()
            if field in facts and not test.possibly(facts[field].value)
        ]
        for conditions in _condition_sets_for_conclusion(subject, kind, about)
    )
    blocking = greedy_hitting_set(missed, lambda field: _rank_of_fact_origin(facts[field]))
    return Nothing(subject, names, kind, about, tuple(facts[field] for field in blocking))


def greedy_hitting_set(missed: Iterable[list[str]], rank: Callable[[str], int]) -> list[str]:
    """Return a small set of names that includes one from every non-empty list.

    The names are chosen greedily; ``rank`` breaks ties.
    """
    uncovered, result = [names for names in missed if names], []
    while uncovered:
        counts = {
            name: sum(name in entry for entry in uncovered) for names in uncovered for name in names
        }
        best = min(counts, key=lambda key: (-counts[key], rank(key), key))
        result.append(best)
        uncovered = [names for names in uncovered if best not in names]
    return result


def _rank_of_fact_origin(fact: Fact) -> int:
    return _SETTLED.index(fact.origin) if fact.origin in _SETTLED else len(_SETTLED)


@cache
def _condition_sets_for_conclusion(
    subject: str, kind: str, slots: Slots
) -> tuple[Mapping[str, Predicate], ...]:
    """Return the conditions of each chain of rules that draws a conclusion about a subject kind."""
    pattern = Conclusion(kind, slots)
    # What later stages object to does not bear on whether an option is workable at all.
    stages = (Stage.GROUND_SITE, Stage.GROUND_WORKLOAD) if kind == "Objection" else tuple(Stage)
    return tuple(
        conditions
        for stage in stages
        if stage.subject == subject
        for conditions in _conditions_of_rule_chains(pattern, stage)
    )


def _conditions_of_rule_chains(
    pattern: Conclusion, stage: Stage
) -> Iterator[Mapping[str, Predicate]]:
    """Yield the conditions of each chain of rules in a stage that ends in the conclusion."""
    for rule in all_rules():
        if rule.stage is stage and any(conclusion.matches(pattern) for conclusion in rule.then):
            rule_conditions = conditions_of(rule, guidance())
            premises = [
                _conditions_of_rule_chains(part, stage)
                for part in rule.when
                if isinstance(part, Conclusion)
            ]
            for earlier in product(*premises):
                yield {
                    name: test
                    for conditions in (*earlier, rule_conditions)
                    for name, test in conditions.items()
                }
