"""What would have to change, and what a choice hangs on, against brute force on random designs."""

import gc
import random
import weakref
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import cache
from itertools import combinations, islice, product
from threading import Barrier

import pytest

from facts.design import Design, Entity
from facts.question_bank import ENTITIES, UNKNOWN, Value, by_id, questions
from knowledge.advice import Advice, DecisionTaken
from knowledge.predicates import Predicate
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.rule_base import reasoners_by_stage
from knowledge.search.answer_values import values_around_thresholds, values_worth_trying
from knowledge.search.changes import (
    Change,
    Point,
    answer_at,
    changeable_points,
    design_with_changes,
    word_and_number_answer_points,
)
from knowledge.search.trials import Trials
from knowledge.search.what_if.analysis import Inquiries, what_if_searches_of
from knowledge.search.what_if.search import ALWAYS, GOOD, SearchResult, WhatIf
from knowledge.search.what_if.sensitivity import Flip, find_decisive_answers
from knowledge.verdicts import ACCEPTABLE, VERDICTS
from tests.support.example_advice import designed
from tests.support.long_proofs import FULL, groups
from tests.support.random_designs import CARRIED_BY, random_design
from tests.support.random_designs import values_of as possible_values

pytestmark = pytest.mark.slow


AS_OF = "2026-11-23"
DESIGNS = 1000 if FULL else 64
GROUPS = 40 if FULL else 8
"""Tests among which the designs are divided, so that they can run side by side."""
MAX_PAIRS = 120 if FULL else 20
"""Combinations of two changes that are tried by brute force for one design."""
MAX_SINGLE = 6


def designs_of(group: int) -> Iterator[tuple[int, Design, random.Random]]:
    """The designs of one test, each with its seed."""
    for seed in range(group + 1, DESIGNS + 1, GROUPS):
        yield seed, random_design(seed), random.Random(seed)


def few(points: list[Point], source: random.Random, first: Collection[Point] = ()) -> list[Point]:
    """Few enough of the points that every pair of their values can be tried."""
    chosen = [*first]
    for point in source.sample(points, len(points)):
        pairs = sum(
            len(a.values_to_try) * len(b.values_to_try)
            for a, b in combinations([*chosen, point], 2)
        )
        if pairs <= MAX_PAIRS and point not in chosen:
            chosen.append(point)
    return chosen


def rank(decision: DecisionTaken, option: str) -> int:
    """The worst that an option can come to."""
    return VERDICTS.index(decision.option(option).low)


def lost(decision: DecisionTaken) -> list[str]:
    """The options that are not suitable for sure."""
    return [one.id for one in decision.options if rank(decision, one.id) < GOOD]


def others(advice: Advice, point: Point) -> list[Change]:
    present = answer_at(advice, point).value
    return [(point, value) for value in point.values_to_try if value != present]


class AnyChange(WhatIf):
    """The search among all values, as brute force tries them, not only the worthwhile ones."""

    def _other_values_to_try(self, point: Point) -> list[Value]:
        return [value for _, value in others(self._trials.advice, point)]

    def _presupposes_unnamed_change(self, changes: tuple[Change, ...]) -> bool:
        return False


class BruteForce:
    """The advice itself on every design with one or two answers changed."""

    def __init__(self, design: Design, before: Advice, points: list[Point]) -> None:
        self.design, self.before, self.points = design, before, points
        self.of_change = cache(self._of_change)

    def _of_change(self, changes: tuple[Change, ...]) -> Advice:
        return advise(design_with_changes(self.design, changes), AS_OF, self.before)

    def lifting(self, decision: DecisionTaken, option: str) -> set[frozenset[Point]]:
        """The smallest sets of one or two points some change of which makes the option good."""
        found: set[frozenset[Point]] = set()
        for size in (1, 2):
            for chosen in combinations(self.points, size):
                if any(one <= {*chosen} for one in found):
                    continue
                for changes in product(*(others(self.before, one) for one in chosen)):
                    then = self.of_change(changes).decision(decision.topic, decision.name)
                    if rank(then, option) >= GOOD:
                        found.add(frozenset(chosen))
                        break
        return found


def telling(trials: Trials, decision: DecisionTaken, source: random.Random) -> list[Point]:
    """A few points: those of a lift if there is one, others that may matter, one that may not."""
    points = list(word_and_number_answer_points(trials.advice.design))
    relevant = trials.points_affecting_decision(points, decision)
    option = source.choice(lost(decision))
    lifts = (
        AnyChange(trials, decision, option)
        .find_all_minimal_changes(source.sample(relevant, min(12, len(relevant))), 0)
        .lifts
    )
    first = sorted(source.choice(lifts).changed_points) if lifts else []
    return list(dict.fromkeys([*few(relevant, source, first), source.choice(points)]))


@pytest.mark.release
@pytest.mark.parametrize("group", groups(GROUPS))
def test_what_is_proposed_lifts_and_nothing_smaller_is_missing(group: int) -> None:
    seen: Counter[str] = Counter()
    faults: list[str] = []
    for seed, design, source in designs_of(group):
        advice = advise(design, AS_OF)
        trials = Trials(advice)
        decision = source.choice([one for one in advice.decisions if one.shown and lost(one)])
        points = telling(trials, decision, source)
        tried = BruteForce(design, advice, points)
        for option in lost(decision):
            answered = AnyChange(trials, decision, option).find_all_minimal_changes(
                points, budget=0
            )
            where = f"seed {seed} {decision.id} {option}"
            faults += differing(answered, tried, decision, option, where)
            seen["options"] += 1
            seen["lifted"] += bool(answered.lifts)
            seen["pairs"] += any(len(one.changes) == 2 for one in answered.lifts)
            seen["never"] += answered.never
    print(dict(seen))
    assert not faults, "\n".join(faults[:20])
    # five designs may hold nothing to lift; those of the first group do
    assert seen["lifted"] > 0 or (group and not FULL)
    assert seen["never"] > 0


def differing(
    answered: SearchResult, tried: BruteForce, decision: DecisionTaken, option: str, where: str
) -> Iterator[str]:
    """What was proposed and is not so, and what is so and was not proposed."""
    expected = tried.lifting(decision, option)
    if (got := {one.changed_points for one in answered.lifts}) != expected:
        yield f"{where}: {got ^ expected}"
    if answered.never and expected:
        yield f"{where}: not never"
    for lift in answered.lifts:
        values = lift.values if len(lift.changes) == 1 else ()
        for changes in [lift.changes, *[((lift.changes[0][0], value),) for value in values]]:
            then = tried.of_change(changes).decision(decision.topic, decision.name)
            if rank(then, option) < GOOD:
                yield f"{where}: {changes} does not lift"
        if len(lift.changes) == 1:
            ((point, _),) = lift.changes
            for change in others(tried.before, point):
                then = tried.of_change((change,)).decision(decision.topic, decision.name)
                if rank(then, option) >= GOOD and change[1] not in values:
                    yield f"{where}: {change} lifts too"


@pytest.mark.release
@pytest.mark.parametrize("group", groups(GROUPS))
def test_where_nothing_helps_no_change_of_one_or_two_answers_does(group: int) -> None:
    """Here all that an architect can change may be changed, as in an inquiry."""
    seen: Counter[str] = Counter()
    for seed, design, source in islice(designs_of(group), 0, None, 1 if FULL else 3):
        advice = advise(design, AS_OF)
        trials = Trials(advice)
        decision = source.choice([one for one in advice.decisions if one.shown and lost(one)])
        option = source.choice(lost(decision))
        points = trials.points_affecting_decision(changeable_points(design), decision)
        answered = AnyChange(trials, decision, option).find_all_minimal_changes(points, budget=0)
        pairs = list(combinations(points, 2))
        for chosen in source.sample(pairs, min(MAX_SINGLE, len(pairs))):
            changes = [source.choice(others(advice, one)) for one in chosen]
            then = advise(design_with_changes(design, changes), AS_OF, advice)
            good = rank(then.decision(decision.topic, decision.name), option) >= GOOD
            known = any(one.changed_points <= {*chosen} for one in answered.lifts)
            assert known or not good, (seed, decision.id, option, changes)
            seen["never"] += answered.never
            seen["not known"] += not known
    print(dict(seen))
    assert seen["not known"] > 0


@pytest.mark.release
@pytest.mark.parametrize("group", groups(GROUPS))
def test_each_flip_flips_and_none_is_missing(group: int) -> None:
    seen: Counter[str] = Counter()
    faults: list[str] = []
    for seed, design, source in designs_of(group):
        advice = advise(design, AS_OF)
        trials = Trials(advice)
        points = source.sample(list(word_and_number_answer_points(design)), MAX_SINGLE)
        tried = BruteForce(design, advice, points)
        outcomes = {
            change: {
                one.id: one.outcome for one in tried.of_change((change,)).decisions if one.in_force
            }
            for point in points
            for change in others(advice, point)
        }
        settled = [one for one in advice.decisions if one.shown and not one.provisional]
        turning = find_decisive_answers(trials, settled, points)
        for decision in settled:
            expected = {
                (*change, found[decision.id])
                for change, found in outcomes.items()
                if found.get(decision.id, decision.outcome) != decision.outcome
            }
            got = {
                (flip.point, value, outcome)
                for flip in turning[decision.id]
                for value, outcome in flip.outcomes.items()
            }
            seen["flips"] += len(expected)
            if got != expected:
                faults.append(f"seed {seed} {decision.id}: {got ^ expected}")
    assert not faults, "\n".join(faults[:20])
    # five designs may hold nothing that flips; those of the first group do
    assert group or seen["flips"] > 0


@pytest.mark.parametrize("group", groups(GROUPS))
def test_what_is_firm_with_answers_unknown_is_so_for_every_value(group: int) -> None:
    """What the searches rule out whole groups by, and that a trial says what the advice says."""
    firm = 0
    for seed, design, source in designs_of(group):
        advice = advise(design, AS_OF)
        trials = Trials(advice)
        points = few(list(word_and_number_answer_points(design)), source)[:3]
        tried = BruteForce(design, advice, points)
        unknown = tried.of_change(tuple((one, UNKNOWN) for one in points))
        for values in product(
            *(source.sample(one.values_to_try, min(2, len(one.values_to_try))) for one in points)
        ):
            changes = tuple(zip(points, values, strict=True))
            then = tried.of_change(changes)
            for before, after in zip(unknown.decisions, then.decisions, strict=True):
                where = (seed, before.id, changes)
                trial = trials.judge_decision(changes, after)
                assert trial.outcome == after.outcome, where
                # while it is open whether a decision is in force, it says what holds if it is
                if before.in_force and not after.in_force:
                    continue
                if before.outcome != "unknown":
                    firm += 1
                    assert after.outcome == before.outcome, where
                for one, other in zip(before.options, after.options, strict=True):
                    judged = trial.judged_option(other.id)
                    assert (judged.low, judged.high) == (other.low, other.high), where
                    ends = (one.low, other.low, other.high, one.high)
                    assert [*ends] == sorted(ends, key=VERDICTS.index), where
    assert firm > 0


def test_what_is_tried_are_all_values_that_rules_can_tell_apart() -> None:
    """A value left out here would be one that no search ever proposes."""
    missing = []
    for entity in ENTITIES:
        for question in questions(entity):
            if question.kind not in ("word", "count", "duration"):
                continue
            fields = CARRIED_BY.get(question.id, (question.field,))
            tests = [
                read[field]
                for reasoner in reasoners_by_stage().values()
                for read in reasoner.conditions.values()
                for field in fields
                if field in read
            ]
            tried = {told_apart(one, tests) for one in values_worth_trying(entity, question.id)}
            every = {told_apart(one, tests) for one in possible_values(entity, question.id)}
            if every - tried:
                missing.append((entity, question.id))
    assert missing == []


def told_apart(value: Value, tests: Iterable[Predicate]) -> tuple[bool, ...]:
    return tuple(one.holds(value) for one in tests)


# --- the inquiries of the advice ---


@pytest.fixture
def advice() -> Advice:
    return advise(designed("fci-on-vhd-set-2019"), AS_OF)


@pytest.mark.release
def test_inquiries_say_what_the_searches_say(advice: Advice) -> None:
    asked, trials = what_if_searches_of(advice), Trials(advice)
    every = asked.decisive_answers_by_decision()
    assert [*every] == [one.id for one in advice.decisions if one.shown]
    points = list(word_and_number_answer_points(advice.design))
    for decision in advice.decisions:
        if decision.id in every:
            alone = (
                ()
                if decision.provisional
                else find_decisive_answers(trials, [decision], points)[decision.id]
            )
            assert every[decision.id] == asked.answers_that_change_decision(decision) == alone
            told = {(one.entity, one.name, one.question) for one in advice.assumptions}
            assumed = [
                one
                for one in alone
                if (one.point.entity, one.point.label, one.point.question) in told
            ]
            assert [*asked.decisive_assumptions_by_decision().get(decision.id, ())] == assumed
    fci = advice.decision("guest_storage", "SQL")
    first = lost(fci)[0]
    searched = AnyChange(trials, fci, first).find_all_minimal_changes(
        changeable_points(advice.design)
    )
    assert asked.changes_making_option_suitable(fci, first) == searched
    assert asked.changes_making_option_suitable(fci, first) is asked.changes_making_option_suitable(
        fci, first
    )


@pytest.mark.release
def test_the_ways_out_are_the_smallest_lifts(advice: Advice) -> None:
    asked = what_if_searches_of(advice)
    for option in lost(fci := advice.decision("guest_storage", "SQL")):
        found, every = (
            what_if_searches_of(advice).ways_out_for_option(fci, option),
            asked.changes_making_option_suitable(fci, option),
        )
        fewest = min((len(one.changes) for one in every.lifts), default=0)
        if rank(fci, option) >= ACCEPTABLE:
            expected = [one for one in every.lifts if len(one.changes) == fewest <= ALWAYS]
            assert ([*found.lifts], found.never) == (expected, every.never)
            continue
        # a refused option need only become acceptable, which may take fewer changes
        assert found.lifts or not 0 < fewest <= ALWAYS
        for way in found.lifts:
            then = advise(design_with_changes(advice.design, way.changes), AS_OF)
            assert rank(then.decision("guest_storage", "SQL"), option) >= ACCEPTABLE
            assert not fewest or len(way.changes) <= fewest


def test_a_search_tells_how_far_it_is_and_can_be_left(advice: Advice) -> None:
    class Left(Exception):
        pass

    told: list[int] = []

    def leave(judged: int) -> None:
        told.append(judged)
        if len(told) == 3:
            raise Left

    disks, asked = advice.decision("disk_format", "Main"), what_if_searches_of(advice)
    with pytest.raises(Left):
        asked.answers_that_change_decision(disks, leave)
    assert told == [0, 1, 2]
    found = asked.answers_that_change_decision(disks, told.append)
    assert told[3:] == [*range(2, len(told) - 1)]  # what was judged before is not judged again
    # VHD can be asked for, and VHDX came with 2012
    assert [(one.point.question, {**one.outcomes}) for one in found] == [
        ("wishes.disk_format", {"vhd": "vhd"}),
        ("host_release", {"2008R2": "vhd"}),
    ]


@pytest.mark.parametrize("seed", range(3))
def test_variations_say_what_whole_advices_say(seed: int) -> None:
    """The short form of the proofs above."""
    design, source = random_design(seed, workloads=2), random.Random(seed)
    advice = advise(design, AS_OF)
    trials = Trials(advice)
    points = list(word_and_number_answer_points(design))
    for size in (1, 1, 2, 3, len(points)):
        chosen = source.sample(points, size)
        changes = [(one, source.choice((*one.values_to_try, UNKNOWN))) for one in chosen]
        if size == len(points):
            changes = [(one, UNKNOWN) for one in points]
        judged = trials.judgements_after(changes)
        for one in advise(design_with_changes(design, changes), AS_OF, advice).decisions:
            trial = judged[one.subject, one.name][one.topic]
            assert trial.outcome == one.outcome, (changes, one.id)
            ends = [(each.id, each.low, each.high) for each in one.options]
            assert ends == [(each.option, each.low, each.high) for each in trial.options], changes


def test_each_way_out_leads_out() -> None:
    advice = advise(designed("guest-cluster-wish-2008r2"), AS_OF)
    wish = advice.decision("guest_layer", "ORDERS")
    assert rank(wish, "guest-cluster") < VERDICTS.index("discouraged")
    lifts = what_if_searches_of(advice).ways_out_for_option(wish, "guest-cluster").lifts
    assert {one.changed_points for one in lifts} >= {
        frozenset([Point("workload", ("ORDERS",), "guest_storage.iscsi")])
    }
    for lift in lifts:
        then = advise(design_with_changes(advice.design, lift.changes), AS_OF, advice)
        # It can then be built. We advise against it, as it is only requested.
        assert then.decision("guest_layer", "ORDERS").option("guest-cluster").low == "discouraged"


@pytest.mark.release
def test_of_workloads_alike_the_first_is_told_and_each_can_be_asked_about() -> None:
    design = random_design(3, workloads=1)
    (one,) = design.workloads
    twins = replace(design, workloads=(one, Entity("W1", one.answers), Entity("W2", one.answers)))
    advice = advise(twins, AS_OF)
    assert [*advice.profiles] == [("W0", "W1", "W2")]
    asked = what_if_searches_of(advice)
    assert {key.rpartition(":")[2] for key in asked.decisive_answers_by_decision()} <= {
        "W0",
        "Alpha",
        "Beta",
    }
    renamed = {"W0": "W1", "W1": "W0"}
    for decision in advice.decisions:
        if decision.name == "W1":
            twin = advice.decision(decision.topic, "W0")
            assert {told(flip, {}) for flip in asked.answers_that_change_decision(decision)} == {
                told(flip, renamed) for flip in asked.answers_that_change_decision(twin)
            }


def told(flip: Flip, renamed: Mapping[str, str]) -> tuple[object, ...]:
    names = tuple(renamed.get(name, name) for name in flip.point.names)
    return flip.point.entity, names, flip.point.question, flip.status, *flip.outcomes.items()


@pytest.mark.release
def test_threads_that_ask_at_once_get_the_same(advice: Advice) -> None:
    begin = Barrier(4)

    def ask(_: int) -> tuple[Inquiries, Mapping[str, tuple[Flip, ...]]]:
        begin.wait()
        return what_if_searches_of(advice), what_if_searches_of(
            advice
        ).decisive_answers_by_decision()

    with ThreadPoolExecutor(4) as threads:
        found = list(threads.map(ask, range(4)))
    assert len({id(one) for one, _ in found}) == 1
    assert all(every == found[0][1] for _, every in found)


def test_inquiries_are_those_of_one_advice_and_go_with_it() -> None:
    one, other = (advise(designed("fci-on-vhd-set-2019"), AS_OF) for _ in range(2))
    assert what_if_searches_of(one) is what_if_searches_of(one)
    assert what_if_searches_of(one) is not what_if_searches_of(other)
    kept = weakref.ref(what_if_searches_of(one))
    gc.disable()
    try:
        del one
        assert kept() is None  # nothing of it waits for the search for garbage
    finally:
        gc.enable()


def test_no_number_is_tried_that_could_not_be_answered() -> None:
    hosts = by_id("site")["host_count"]
    assert values_around_thresholds(hosts, [4, 64]) == (1, 3, 4, 5, 63, 64)
