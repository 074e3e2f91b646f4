"""The id of a miss or a refusal leads back to its rows, without a search for fixes."""

from dataclasses import replace
from hashlib import sha256
from random import Random

import pytest

from facts.migration import id_checksums
from facts.sections.own_words import id_from_topic_and_facts
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.causes import Cause
from knowledge.estate.assessment.model import Check, Measure, Status
from knowledge.estate.blueprint.model import Event
from knowledge.plan.earlier_ids import rows_behind_id
from tests.support.jobs.choosing import released

CAUSES = (
    (Event.HOST, Measure.RTO, Cause.NO_ROOM),
    (Event.SITE, Measure.RTO, Cause.NO_ROOM_AT_TARGET),
    (Event.SITE, Measure.RPO, Cause.COPY_FALLS_BEHIND),
)
GROUPS = {
    "all": lambda row: True,
    "one event": lambda row: row.event is Event.SITE,
    "all but tight targets": lambda row: row.event is Event.SITE or row.required > 300,
    "a cause and a workload": lambda row: row.measure is Measure.RPO or row.workload == "業務 3",
}


@pytest.fixture(scope="module")
def blueprint():
    small = assess(released("existing-cluster")).assessment.blueprint
    model = next(iter(small.workloads.values()))
    names = (f"業務 {number}" for number in range(1000))
    return replace(small, workloads={name: replace(model, name=name) for name in names})


def facts_of_misses(count, rng):
    rows = [
        Check(
            f"業務 {number}",
            "Main-1",
            event,
            measure,
            Status.NOT_MET,
            reason,
            rng.choice((60, 300, 900, 3600)),
        )
        for number in range(count // len(CAUSES))
        for event, measure, reason in CAUSES
    ]
    rng.shuffle(rows)
    return {row: (*row.key, row.status, row.reason, row.required) for row in rows}


def id_of(rows, facts):
    return id_from_topic_and_facts("missed", [facts[row] for row in rows])


@pytest.mark.parametrize("seed", range(5))
def test_any_set_of_few_rows_is_found_in_the_given_order(blueprint, seed):
    rng = Random(seed)
    facts = dict(list(facts_of_misses(18, rng).items())[: 16 - 2 * seed])
    rows = tuple(row for row in facts if rng.random() < 0.5)
    assert rows_behind_id(id_of(rows, facts), facts, blueprint=blueprint) == rows


@pytest.mark.parametrize("group", GROUPS)
def test_a_likely_set_of_many_rows_is_found(blueprint, group):
    facts = facts_of_misses(60, Random(1))
    rows = tuple(filter(GROUPS[group], facts))
    assert rows_behind_id(id_of(rows, facts), facts, blueprint=blueprint) == rows


@pytest.mark.parametrize(("count", "covered"), [(0, 0), (6, 0), (6, 2)])
def test_a_refusal_has_fixed_facts_and_may_have_no_rows(blueprint, count, covered):
    facts, fixed = facts_of_misses(count, Random(2)), ["Main", ("pair", "")]
    rows = tuple(facts)[:covered]
    key = id_from_topic_and_facts("refused", [*fixed, *(facts[row] for row in rows)])
    assert rows_behind_id(key, facts, fixed_facts=fixed, blueprint=blueprint) == rows
    assert rows_behind_id(key, facts, fixed_facts=["Other"], blueprint=blueprint) is None


def test_a_known_group_is_found_however_unlikely(blueprint):
    facts = facts_of_misses(90, Random(3))
    rows = tuple(facts)[::2]
    groups = [[replace(rows[0], workload="Gone")], rows]
    assert (
        rows_behind_id(id_of(rows, facts), facts, known_groups=groups, blueprint=blueprint) == rows
    )


def test_rows_with_equal_facts_come_together(blueprint):
    facts = facts_of_misses(6, Random(4))
    first, *_, last = facts
    facts[last] = facts[first]
    assert rows_behind_id(id_of([first], facts), facts, blueprint=blueprint) == (first, last)


def test_an_id_lapses_when_a_fact_changes(blueprint):
    facts = facts_of_misses(6, Random(5))
    changed = facts | {next(iter(facts)): "worse"}
    assert rows_behind_id(id_of(facts, facts), changed, blueprint=blueprint) is None


@pytest.mark.slow
@pytest.mark.parametrize("count", [24, 3000])
def test_the_search_for_a_lapsed_id_is_bounded(blueprint, monkeypatch, count):
    sizes = []
    monkeypatch.setattr(id_checksums, "sha256", lambda text: sizes.append(len(text)) or sha256())
    facts = facts_of_misses(count, Random(6))
    assert rows_behind_id("missed-00000000", facts, blueprint=blueprint) is None
    assert 0 < len(sizes) <= 2**17
    assert sum(sizes) <= 2**27
