"""Every design can be calculated and told of, whatever is open in it."""

from collections.abc import Iterator

import pytest

from knowledge.advice import Advice
from knowledge.estate.assessment.of_advice import capacity, drill, replication
from knowledge.estate.capacity.failures import DOWN, FATES, RESTARTS, UNAFFECTED
from knowledge.reasoning.advisor import advise
from knowledge.reference.applied_records import records_used_by_calculations
from knowledge.tables.recovery_classes import all_recovery_classes
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate import capacity as capacity_words
from knowledge.text.estate import failures as failure_words
from tests.support.random_designs import asked_places, random_design, unknown_at

pytestmark = pytest.mark.slow


def told(advice: Advice, language: str) -> Iterator[object]:
    """Everything that can be said of what is calculated."""
    for failure in drill(advice):
        for say in (
            *(
                failure_words.failure_label,
                failure_words.manual_actions_text,
                failure_words.quorum_and_pool_text,
            ),
            *(
                failure_words.failover_memory_fit_text,
                failure_words.contradicting_guidance_text,
                failure_words.failure_assumption_texts,
            ),
        ):
            yield say(failure, language)
    for site in advice.design.sites:
        found = capacity(advice, site.name)
        for case in found.cases:
            yield capacity_words.capacity_case_label(found, case, language)
            yield capacity_words.memory_fit_text(case.memory, language)
    for line in replication(advice):
        for say in (
            *(capacity_words.daily_change_gb_text, capacity_words.initial_replication_time_text),
            capacity_words.replication_assumption_texts,
        ):
            yield say(line, language)


def test_random_designs_with_open_answers():
    known = {
        *records_used_by_calculations(),
        "resiliency-period-can-be-shortened",  # a class gets it where the site has shortened it
        *(record for row in all_recovery_classes() for record in row.records),
    }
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
