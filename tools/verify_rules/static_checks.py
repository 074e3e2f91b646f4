"""Faults that show in the rules as they are written: unfounded, dead, subsumed, cyclic."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from functools import cache
from itertools import chain, permutations

from facts.question_bank import NOT_APPLICABLE, Value, field_of
from knowledge.rules import Absent, Conclusion, Rule, Stage, Subject
from tools.verify_rules.design_space import MASKED, Space, spaces
from tools.verify_rules.fault import Fault
from tools.verify_rules.field_values import fields_at
from tools.verify_rules.rule_base_snapshot import RuleBase
from tools.verify_rules.unsupported_claims import unfounded
from tools.verify_rules.unused_items import orphans, unread_questions

_DERIVED_OTHERWISE = ("stateful", "cluster_aware")
"""Fields of a workload that an answer and the support table both write."""


def structural_faults(base: RuleBase) -> list[Fault]:
    """Every fault that shows without a design; a rule that cannot be read at all stops the rest.

    The rule base has to be the one in place.
    """
    faults = [*_names(base), *orphans(base)]
    if unreadable := {name for fault in faults if fault.kind == "orphaned" for name in fault.rules}:
        kept = tuple(rule for rule in base.rules if rule.name not in unreadable)
        base = RuleBase(kept, base.records, base.rows)
    checks = (unsound, unfounded, _dead, _dead_patterns, _dead_together, _subsumed, _cyclic)
    faults += chain.from_iterable(check(base) for check in checks)
    return faults or list(unread_questions(base))


def _names(base: RuleBase) -> Iterator[Fault]:
    seen: set[str] = set()
    for rule in base.rules:
        if rule.name in seen:
            yield Fault("unsound", (rule.name,), "two rules have this name")
        seen.add(rule.name)


def unsound(base: RuleBase) -> Iterator[Fault]:
    """Malformed rules, and those that ask for the absence of what may still be concluded."""
    for stage in Stage:
        rules = base.of_stage(stage)
        for place, rule in enumerate(rules):
            if sum(isinstance(part, Subject) for part in rule.when) != 1:
                yield Fault("unsound", (rule.name,), "exactly one subject pattern is needed")
            if not rule.cites:
                yield Fault("unsound", (rule.name,), "cites nothing")
            for pattern in (part.pattern for part in rule.when if isinstance(part, Absent)):
                later = (conclusion for other in rules[place:] for conclusion in other.then)
                if any(conclusion.matches(pattern) for conclusion in later):
                    yield Fault("cyclic", (rule.name,), f"Absent({pattern.kind}) is not complete")


def _dead(base: RuleBase) -> Iterator[Fault]:
    """A condition that no value of its field meets; ranges of records count as conditions."""
    for rule in base.rules:
        fields = fields_at(rule.stage, base)
        for name, test in base.conditions[rule.name].items():
            if name in fields and not any(map(test.holds, fields[name])):
                yield Fault("dead", (rule.name,), f"no value of {name} meets {test}")


def _dead_patterns(base: RuleBase) -> Iterator[Fault]:
    """A rule that waits for a conclusion which no rule of its stage comes to."""
    for rule in base.rules:
        for pattern in rule.patterns:
            concluded = (one for other in base.of_stage(rule.stage) for one in other.then)
            if not any(conclusion.matches(pattern) for conclusion in concluded):
                yield Fault("dead", (rule.name,), f"nothing concludes {pattern}")
    needs = {
        conclusion for rule in base.rules for conclusion in rule.then if conclusion.kind == "Need"
    }
    for rule in base.rules:
        for premise in rule.settled:
            if premise.pattern.kind == "Need" and premise.pattern not in needs:
                yield Fault("dead", (rule.name,), f"nothing concludes {premise.pattern}")


def _dead_together(base: RuleBase) -> Iterator[Fault]:
    """Conditions that answers meet one by one and never together: a product and its releases."""
    space = spaces(base)[0]
    asked = _components(space)
    for rule in base.rules:
        conditions = base.conditions[rule.name]
        for component in asked:
            read = sorted({*component} & {*conditions})
            about = space.parameters[component[read[0]]].point.entity if read else ""
            if len(read) > 1 and about in (rule.stage.subject, "site", "design"):
                tests = [conditions[name] for name in read]
                columns = tuple(component[name] for name in read)
                if not any(
                    all(test.holds(value) for test, value in zip(tests, values, strict=True))
                    for values in _held_together(space, columns)
                ):
                    yield Fault("dead", (rule.name,), f"no answers to {', '.join(read)} meet it")


def _components(space: Space) -> list[dict[str, int]]:
    """Fields of questions that depend on each other, with the places of their parameters."""
    result = []
    for component in space.components:
        points = {place: space.parameters[place].point for place in component}
        result.append(
            {
                field_of(point.question): place
                for place, point in points.items()
                if field_of(point.question) not in _DERIVED_OTHERWISE
            }
        )
    return [item for item in result if len(item) > 1]


@cache
def _held_together(space: Space, columns: tuple[int, ...]) -> frozenset[tuple[Value, ...]]:
    behind = space.behind(columns)
    values = [(*space.parameters[place].values, NOT_APPLICABLE) for place in columns]
    within = [behind.index(place) for place in columns]
    assert MASKED == -1, "the last value stands for it"
    return frozenset(
        tuple(held[row[place]] for held, place in zip(values, within, strict=True))
        for row in space.assignments(behind)
    )


def _subsumed(base: RuleBase) -> Iterator[Fault]:
    """A rule that says nothing which another does not say wherever it says it, and elsewhere."""
    met = {rule.name: _AcceptedValues(rule, base) for rule in base.rules}
    by_conclusion: dict[tuple[Stage, Conclusion], list[Rule]] = {}
    for rule in base.rules:
        for conclusion in rule.then[:1]:
            by_conclusion.setdefault((rule.stage, conclusion), []).append(rule)
    reported: set[frozenset[str]] = set()
    for rules in by_conclusion.values():
        for narrow, wide in permutations(rules, 2):
            pair = frozenset((narrow.name, wide.name))
            if (
                pair not in reported
                and says_no_more(narrow, wide)
                and met[narrow.name].implies(met[wide.name])
            ):
                reported.add(pair)
                yield Fault("subsumed", (narrow.name, wide.name), "the second says it too")


def says_no_more(narrow: Rule, wide: Rule) -> bool:
    """Whether all that a rule concludes, and all records it stands on, are another's as well."""
    return {*narrow.then} <= {*wide.then} and {*narrow.cites} <= {*wide.cites}


class _AcceptedValues:
    """For each field that a rule reads the values that meet its condition."""

    def __init__(self, rule: Rule, base: RuleBase) -> None:
        self.rule = rule
        self.fields = fields_at(rule.stage, base)
        self.values = {
            name: frozenset(value for value in self.fields.get(name, ()) if test.holds(value))
            for name, test in base.conditions[rule.name].items()
        }

    def implies(self, other: _AcceptedValues) -> bool:
        """Whether the other rule fires wherever this one does, as far as conditions tell."""
        beyond = {*map(str, other.rule.when[1:])} - {*map(str, self.rule.when[1:])}
        return not beyond and all(
            self.values.get(name, frozenset(self.fields.get(name, ()))) <= values
            for name, values in other.values.items()
        )


def implies(one: Rule, other: Rule, base: RuleBase) -> bool:
    """Whether a rule fires wherever another of the same stage does, by their conditions alone."""
    return one.stage is other.stage and _AcceptedValues(one, base).implies(
        _AcceptedValues(other, base)
    )


def _cyclic(base: RuleBase) -> Iterator[Fault]:
    """Rules of one stage that wait for each other's conclusions."""
    for stage in Stage:
        rules = base.of_stage(stage)
        reads = {
            rule.name: {
                other.name
                for other in rules
                for pattern in rule.patterns
                if any(conclusion.matches(pattern) for conclusion in other.then)
            }
            for rule in rules
            if rule.patterns
        }
        for names in _circles(reads):
            yield Fault("cyclic", names, "each waits for what another of them concludes")


def _circles(reads: Mapping[str, Collection[str]]) -> Iterator[tuple[str, ...]]:
    """Names that are reached from themselves, gathered with those that reach them back."""
    reached: dict[str, set[str]] = {}
    for name in reads:
        waiting, seen = [*reads[name]], set[str]()
        while waiting:
            key = waiting.pop()
            if key not in seen:
                seen.add(key)
                waiting += reads.get(key, ())
        reached[name] = seen
    told: set[str] = set()
    for name in sorted(reads):
        if name in reached[name] and name not in told:
            circle = {item for item in reached[name] if name in reached.get(item, ())}
            told |= circle
            yield tuple(sorted(circle))
