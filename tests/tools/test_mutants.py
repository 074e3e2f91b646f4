"""Scenarios and verifier notice when the rule base is broken: mutants, made mechanically.

The mutants themselves are judged by ``python -m tools.mutation_testing``.
"""

from __future__ import annotations

from collections import Counter
from functools import cache

import pytest

from tools.mutation_testing import survivors as known
from tools.mutation_testing.judges import CAUGHT_BY, EQUIVALENT, SURVIVED, TESTS, Judges
from tools.mutation_testing.judging import judged
from tools.mutation_testing.knowledge_tests import objection_of_the_tests
from tools.mutation_testing.mutant import Mutant
from tools.mutation_testing.selection import drawn, every
from tools.mutation_testing.survivors import new_survivors
from tools.verify_rules.rule_base_snapshot import in_place, present, topics
from tools.verify_rules.run import verified
from tools.verify_rules.static_checks import structural_faults

pytestmark = pytest.mark.slow


@cache
def all_mutants() -> list[Mutant]:
    return every()


@cache
def drawn_today() -> list[Mutant]:
    return drawn(all_mutants())


@pytest.mark.release
def test_every_kind_and_every_topic_has_its_mutants() -> None:
    assert len(drawn_today()) >= 40
    assert {mutant.topic for mutant in drawn_today()} == {*topics()}
    kinds = Counter(mutant.kind for mutant in drawn_today())
    assert {mutant.kind for mutant in all_mutants()} == {*kinds}
    assert len({mutant.id for mutant in all_mutants()}) == len(all_mutants())


@pytest.mark.release
def test_a_mutant_is_another_rule_base_and_the_same_each_time() -> None:
    base = present()
    for mutant in drawn_today():
        broken = mutant.of(base)
        assert (broken.rules, dict(broken.records), broken.rows) != (
            base.rules,
            dict(base.records),
            base.rows,
        ), mutant.id
    assert [mutant.id for mutant in drawn(every())] == [mutant.id for mutant in drawn_today()]


def test_lots_are_drawn_without_regard_to_other_mutants() -> None:
    """Knowledge that comes later changes nothing about the mutants of other topics."""
    one_topic = [mutant for mutant in all_mutants() if mutant.topic == "replica"]
    assert {mutant.id for mutant in drawn(one_topic)} <= {mutant.id for mutant in drawn_today()}


def test_the_baseline_excuses_findings_but_no_verdicts(monkeypatch, tmp_path) -> None:
    by_id = {mutant.id: mutant for mutant in all_mutants()}
    finding = by_id["rule lost: one_node_serves_at_a_time"]
    verdict = by_id["rule lost: guest_cluster_needs_windows_guests"]
    monkeypatch.setattr(known, "BASELINE", tmp_path / "baseline.txt")
    known.write_baseline([])
    assert new_survivors([finding, verdict]) == [finding, verdict]
    known.write_baseline([finding, verdict])
    assert new_survivors([finding, verdict]) == [verdict]
    assert known.BASELINE.read_text(encoding="utf-8").startswith("# 1 survivors")


def test_a_circle_of_findings_is_named_although_it_cannot_be_run() -> None:
    circles = (mutant for mutant in all_mutants() if mutant.kind == "circle added")
    mutant = next(mutant for mutant in circles if mutant.added[0].then[0].kind == "Finding")
    with in_place(broken := mutant.of(present())):
        assert "cyclic" in {fault.kind for fault in structural_faults(broken)}


def test_today_nobody_objects() -> None:
    with in_place(present()):
        assert objection_of_the_tests(present()) == ""


def test_a_rule_base_with_a_fault_is_not_mutated(monkeypatch) -> None:
    """Else every mutant would be caught for that fault, and none would ever survive."""
    circle = next(mutant for mutant in all_mutants() if mutant.kind == "circle added")
    broken = circle.of(present())
    monkeypatch.setattr("tools.mutation_testing.judges.present", lambda: broken)
    with pytest.raises(RuntimeError, match="Mend the rule base"):
        Judges()


@pytest.mark.release
def test_no_scenario_objects_to_a_rule_base_that_is_not_broken() -> None:
    judges = Judges()
    assert judges._scenarios({*range(judges.examples)}) == ""


@pytest.mark.release
@pytest.mark.usefixtures("no_page_as_main")
def test_the_parts_of_the_verifier_find_what_the_whole_does() -> None:
    """The whole verification of a few mutants, one for each way to be caught or not."""
    wanted = {"gap": 1, "contradiction added": 1, "condition dropped": 1}
    some: list[Mutant] = []
    for mutant in drawn_today():
        if wanted.get(mutant.kind, 0):
            wanted[mutant.kind] -= 1
            some.append(mutant)
    outcomes = judged(some, thorough=True)
    for mutant in some:
        faults = verified(mutant.of(present()), processes=2).faults
        found = outcomes[mutant.id].by
        if found in ("structure", "combinations"):
            assert faults, mutant.id
        elif found in (EQUIVALENT, SURVIVED):
            assert not faults, mutant.id
        else:
            assert found in (*CAUGHT_BY, TESTS)
