"""Every design can be calculated and told of, whatever is open in it."""

from collections.abc import Iterator

import pytest

from knowledge.advice import Advice
from knowledge.estate.assessment.of_advice import capacity, drill, replication
from knowledge.estate.capacity.failures import DOWN, FATES, RESTARTS, UNAFFECTED
from knowledge.reasoning.advisor import advise
from knowledge.reference.applied_records import calculated
from knowledge.tables.recovery_classes import classes
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate import capacity as capacity_words
from knowledge.text.estate import failures as failure_words
from tests.support.random_designs import asked_places, random_design, unknown_at

pytestmark = pytest.mark.sweep


def told(advice: Advice, language: str) -> Iterator[object]:
    """Everything that can be said of what is calculated."""
    for failure in drill(advice):
        for say in (
            *(failure_words.failure_text, failure_words.acts_text, failure_words.cluster_text),
            *(failure_words.room_text, failure_words.doubts_text, failure_words.assumed_texts),
        ):
            yield say(failure, language)
    for site in advice.design.sites:
        found = capacity(advice, site.name)
        for case in found.cases:
            yield capacity_words.case_text(found, case, language)
            for say in (capacity_words.fit_text, capacity_words.remedy_text):
                yield say(case.memory, language)
    for line in replication(advice):
        for say in (
            *(capacity_words.changes_text, capacity_words.first_copy_text),
            capacity_words.replica_assumed_texts,
        ):
            yield say(line, language)


def test_random_designs_with_open_answers():
    known = {*calculated(), *(record for row in classes() for record in row.records)}
    fates, survivals, lines = set(), set(), 0
    for seed in range(40):
        design = random_design(seed)
        if seed % 2:
            design = unknown_at(design, asked_places(design)[:: 3 + seed % 5])
        advice = advise(design, "2026-12-19")
        for language in LANGUAGES:
            for text in told(advice, language):
                assert text is not None
                assert "{" not in str(text)
        for failure in drill(advice):
            assert set(failure.records) <= known, failure.id
            fates |= {one.what for one in failure.fates}
            survivals.add(failure.goes_on)
            at_site = {
                one.name for one in design.workloads if one.answers.get("site") == failure.site
            }
            assert {name for one in failure.fates for name in one.workloads} == at_site
        lines += len(replication(advice))
    assert {UNAFFECTED, RESTARTS, DOWN} <= fates <= set(FATES)
    assert survivals == {"yes", "depends", "no"}
    assert lines
