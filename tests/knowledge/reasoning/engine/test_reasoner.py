"""The reasoner fires what must fire, in one order, and what it calls sure is sure."""

import os
import subprocess
import sys
from collections.abc import Mapping

import pytest

from facts.question_bank import Value
from knowledge.reasoning.engine.reasoner import SURE, Reasoner, ReasonerError
from knowledge.reasoning.rule_base import reasoners_by_stage
from knowledge.rules import (
    YES,
    Absent,
    AtLeast,
    Covers,
    FromRecord,
    Merit,
    Need,
    Rule,
    Stage,
    one_of,
    subject,
    unlike,
)
from tests.support.paths import ROOT
from tests.support.random_rules import (
    GUIDANCE,
    RECORD,
    completions,
    direct,
    random_facts,
    random_rules,
)
from tools.verify_rules.rule_base_snapshot import RuleBase
from tools.verify_rules.static_checks import unsound

HAS_CLIPS = sys.version_info < (3, 15)
if HAS_CLIPS:
    from benchmarks.clips_rules import ClipsRules
    from benchmarks.engine import differing, facts_of

needs_clips = pytest.mark.skipif(not HAS_CLIPS, reason="clipspy has no wheel for this Python")


def counted(strategy: str, bases: int | str, hash_seed: int) -> int:
    """What `random_rules` counts in a process with that hash seed."""
    finished = subprocess.run(
        [sys.executable, "-m", "tests.support.random_rules", strategy, str(bases)],
        env={**os.environ, "PYTHONHASHSEED": str(hash_seed)},
        cwd=ROOT,
        capture_output=True,
        check=True,
        encoding="utf-8",
    )
    return int(finished.stdout)


@pytest.mark.slow
@pytest.mark.parametrize("hash_seed", [0, 1, 20261122])
def test_exact_strategy_agrees_with_direct_evaluation(hash_seed: int) -> None:
    assert counted("exact", 400, hash_seed) == 0


@pytest.mark.slow
def test_plain_experta_does_not_agree() -> None:
    # the reason why there is a strategy of our own; 27 in 100 bases were measured wrong
    assert counted("depth", 100, 0) > 0


@pytest.mark.slow
@pytest.mark.parametrize("hash_seed", [0, 1, 2, 3])
def test_rule_whose_not_has_become_false_does_not_fire(hash_seed: int) -> None:
    assert counted("exact", "stale", hash_seed) == 0


@pytest.mark.slow
def test_plain_experta_fires_it() -> None:
    assert sum(counted("depth", "stale", hash_seed) for hash_seed in range(4)) > 0


@pytest.mark.slow
@needs_clips
def test_clips_concludes_the_same_from_the_rules_of_the_advisor() -> None:
    facts = facts_of(sorted((ROOT / "examples").glob("*.yaml")))
    found = {
        stage: differing(reasoner, ClipsRules(reasoner), facts[stage])
        for stage, reasoner in reasoners_by_stage().items()
    }
    chained = [
        derivation
        for stage, reasoner in reasoners_by_stage().items()
        for values in facts[stage]
        for derivation in reasoner.run_without_cache(values)
        if reasoner.rules[derivation.rule].patterns
    ]
    assert all(facts.values())
    assert {
        "guest_cluster_needs_shared_storage",
        "replica_needs_a_broker_at_a_clustered_site",
        "guest_cluster_stands_on_a_host_cluster",
    } <= {item.rule for item in chained}
    assert found == dict.fromkeys(found, 0)


@pytest.mark.slow
@needs_clips
def test_clips_and_direct_evaluation_conclude_the_same_from_random_rules() -> None:
    wrong = []
    for seed in range(24):
        rules, facts = random_rules(seed), random_facts(seed, unknown=seed % 4)
        reasoner = Reasoner(rules, GUIDANCE)
        values = tuple(facts[name] for name in reasoner.read)
        if differing(reasoner, ClipsRules(reasoner), [values]):
            wrong.append(seed)
        if (
            seed % 4 == 0
            and {derivation.rule for derivation in reasoner.run(facts)} != direct(rules, facts)[0]
        ):
            wrong.append(seed)
    assert wrong == []


def test_what_is_remembered_of_a_value_is_forgotten_with_the_runs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    rule = Rule("first", Stage.NEEDS, (subject(a=one_of("yes")),), (Need(what="b"),), ("x",))
    reasoner = Reasoner([rule], GUIDANCE)
    assert reasoner.run({"a": "no"}) == ()
    monkeypatch.setattr("knowledge.predicates.OneOf.holds", lambda _, value: value == "no")
    assert reasoner.run({"a": "no"}) == ()
    reasoner.clear_caches()
    assert [derivation.held for derivation in reasoner.run({"a": "no"})] == ["sure", "maybe"]


@pytest.mark.slow
@pytest.mark.parametrize("group", range(4))
def test_sure_is_sure_and_what_is_not_maybe_is_never(group: int, full: bool) -> None:
    bases = 400 if full else 100
    firm = open_ones = 0
    for seed in range(group * 10_000, group * 10_000 + bases):
        rules, facts = random_rules(seed), random_facts(seed, unknown=1 + seed % 3)
        derivations = Reasoner(rules, GUIDANCE).run(facts)
        sure = {derivation.conclusion for derivation in derivations if derivation.held == SURE}
        maybe = {derivation.conclusion for derivation in derivations}
        outcomes = [direct(rules, completion)[1] for completion in completions(facts)]
        assert sure <= set.intersection(*outcomes), f"seed {seed}: firm but not always true"
        assert set.union(*outcomes) <= maybe, f"seed {seed}: true somewhere but not even open"
        firm, open_ones = firm + len(sure), open_ones + len(maybe - sure)
    print({"bases": bases, "firm": firm, "open": open_ones})
    assert firm > 2 * bases
    assert open_ones > 2 * bases


def test_an_engine_run_twice_gives_the_same_twice() -> None:
    rules = random_rules(7)
    reasoner = Reasoner(rules, GUIDANCE)
    first, second = random_facts(7), random_facts(8)
    before = reasoner.run(first)
    reasoner.run(second)
    assert reasoner.run(first) == before


def test_order_of_the_facts_does_not_matter() -> None:
    rules, facts = random_rules(3), random_facts(3, unknown=2)
    backwards: Mapping[str, Value] = dict(reversed(facts.items()))
    assert Reasoner(rules, GUIDANCE).run(facts) == Reasoner(rules, GUIDANCE).run(backwards)


def test_a_failing_predicate_leaves_nothing_behind(monkeypatch: pytest.MonkeyPatch) -> None:
    rules = [
        Rule("first", Stage.NEEDS, (subject(a=one_of("yes")),), (Need(what="b"),), ("x",)),
        Rule("second", Stage.NEEDS, (subject(a=unlike("yes")),), (Need(what="c"),), ("x",)),
    ]
    reasoner = Reasoner(rules, GUIDANCE)
    with monkeypatch.context() as patched:
        broken = property(lambda _: 1 / 0)
        patched.setattr("knowledge.predicates.Unlike.holds", broken)
        with pytest.raises(ZeroDivisionError):
            reasoner.run({"a": "yes"})
    assert {derivation.rule for derivation in reasoner.run({"a": "no"})} == {"second"}


def test_a_missing_field_and_a_repeated_name_are_refused() -> None:
    rule = Rule("first", Stage.NEEDS, (subject(a=YES),), (Need(what="b"),), ("x",))
    with pytest.raises(KeyError):
        Reasoner([rule], GUIDANCE).run({"b": "yes"})
    with pytest.raises(ReasonerError):
        Reasoner([rule, rule], GUIDANCE)


def test_a_premise_matches_a_conclusion_with_more_slots() -> None:
    rules = [
        Rule("ground", Stage.NEEDS, (subject(a=YES),), (Covers(failure="host", by="x"),), ("x",)),
        Rule(
            "follows",
            Stage.NEEDS,
            (subject(a=YES), Covers(failure="host")),
            (Need(what="b"),),
            ("x",),
        ),
    ]
    derivations = Reasoner(rules, GUIDANCE).run({"a": "yes"})
    sure = [derivation.rule for derivation in derivations if derivation.held == SURE]
    assert sure == ["ground", "follows"]


def test_threshold_comes_from_the_record() -> None:
    record = RECORD.__class__(**{**vars(RECORD), "values": {"hosts": 2}})
    rule = Rule(
        "enough",
        Stage.NEEDS,
        (subject(count=AtLeast(FromRecord("x", "hosts"))),),
        (Need(what="b"),),
        ("x",),
    )
    reasoner = Reasoner([rule], {"x": record})
    assert [bool(reasoner.run({"count": count})) for count in (1, 2, 3)] == [False, True, True]


@pytest.mark.parametrize(
    ("when", "cites", "fault"),
    [
        ((), ("x",), "exactly one subject"),
        ((subject(), subject()), ("x",), "exactly one subject"),
        ((subject(),), (), "cites nothing"),
        ((subject(), Absent(Merit(option="m"))), ("x",), "not complete"),
    ],
)
def test_unsound_rules_are_named(
    when: tuple[object, ...], cites: tuple[str, ...], fault: str
) -> None:
    rule = Rule("bad", Stage.NEEDS, when, (Merit(option="m"),), cites)  # type: ignore[arg-type]
    faults = list(unsound(RuleBase((rule,), GUIDANCE, ())))
    assert len(faults) == 1
    assert fault in str(faults[0])
