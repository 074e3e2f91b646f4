"""A signed version, opened again: every difference has its own cause."""

from __future__ import annotations

from dataclasses import replace

import pytest

from facts.design import Design
from facts.design_file import parse, write
from facts.question_bank import PROPOSE
from knowledge.customer_decisions.approval.approving import approved
from knowledge.search.comparison.signing import (
    ChangesSinceSigning,
    changes_since_signing,
    signed,
)
from knowledge.search.proposals.variants import recommended, taken
from knowledge.text.search.since_signed import change_tables_by_cause
from tests.support.example_advice import changed, designed
from tests.support.long_proofs import thinned
from tests.support.random_designs import random_design

SIGNED, LATER = "2026-12-01", "2032-01-01"
REFERENCE = designed("reference-design-2022")


def sign(design: Design) -> Design:
    return signed(recommended(design, SIGNED), "Version 1.0", SIGNED)


def opened(design: Design, date: str = SIGNED) -> ChangesSinceSigning:
    found = changes_since_signing(recommended(design, date), date)
    assert found is not None
    return found


@pytest.mark.slow
def test_a_version_is_kept_whole_in_the_file() -> None:
    design = sign(REFERENCE)
    assert replace(design, signed=()) == REFERENCE
    assert parse(write(design)).design == design
    (version,) = design.signed
    assert parse(version.design).design == taken(recommended(REFERENCE, version.date).design)
    assert dict(version.advised)["host_storage/site:Okayama"] == "fc-san suitable"


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(4), 3))
def test_opened_on_the_same_day_nothing_is_different(seed: int) -> None:
    # Only an approval records that we proposed the hosts that replace running ones.
    assert not opened(approved(recommended(random_design(seed), SIGNED), "Version 1.0", SIGNED))


@pytest.mark.slow
def test_what_was_proposed_is_signed_and_stays_open_in_the_design() -> None:
    """Who signs takes the number of hosts that is proposed; nothing is different by that."""
    design = changed(REFERENCE, site="Okayama", answers={"host_count": PROPOSE})
    after = sign(design)
    assert after.site("Okayama").answers["host_count"] == PROPOSE
    assert "host_count: propose" not in after.signed[-1].design
    assert not opened(after).answers


@pytest.mark.slow
def test_another_answer_is_no_matter_of_time_or_knowledge() -> None:
    storage = {"shared_storage.fc-san": "no", "shared_storage.iscsi": "yes"}
    found = opened(changed(sign(REFERENCE), site="Okayama", answers=storage))
    assert {one.now.question.id for one in found.answers.answers if one.now} >= {*storage}
    assert not found.calendar
    assert not found.knowledge


@pytest.mark.slow
def test_support_that_ended_is_a_matter_of_the_calendar_although_a_date_is_pinned() -> None:
    """Mainstream support of Windows Server 2022 ends in October 2026, extended in October 2031."""
    assert REFERENCE.answers["as_of"]
    found = opened(sign(REFERENCE), LATER)
    came = {one.now.id for one in found.calendar.findings if one.now}
    assert any("support" in one or "ended" in one for one in came), came
    assert not found.answers
    assert not found.knowledge


@pytest.mark.slow
def test_what_is_judged_otherwise_today_comes_with_its_records() -> None:
    """A version of which something else was said then, as if the knowledge had grown since."""
    design = sign(REFERENCE)
    (version,) = design.signed
    other = {"host_storage/site:Okayama": "smb3 recommended"}
    advised = tuple((key, other.get(key, said)) for key, said in version.advised)
    found = opened(replace(design, signed=(replace(version, advised=advised),)))
    (relearned,) = found.knowledge
    assert (relearned.was, relearned.now) == ("smb3 recommended", "fc-san suitable")
    assert relearned.records
    assert not found.answers
    assert not found.calendar


def test_a_design_that_nobody_signed_is_compared_with_nothing() -> None:
    assert changes_since_signing(recommended(REFERENCE, SIGNED), LATER) is None


@pytest.mark.slow
def test_with_what_was_found_before_the_same_comes_out() -> None:
    design = sign(REFERENCE)
    first = opened(design, LATER)
    moved = changed(design, site="Okayama", answers={"host_release": "2025"})
    advice = recommended(moved, LATER)
    assert changes_since_signing(advice, LATER, first) == changes_since_signing(advice, LATER)


@pytest.mark.slow
def test_a_version_signed_with_questions_of_another_time_can_still_be_compared() -> None:
    """An answer that nobody asks for any more is left out; all else counts."""
    design = sign(REFERENCE)
    (version,) = design.signed
    older = version.design.replace("host_trust:", "host_colour: red\n  host_trust:", 1)
    assert parse(older).design is None
    found = opened(replace(design, signed=(replace(version, design=older),)))
    assert not found


@pytest.mark.slow
def test_a_signed_choice_with_an_open_verdict_is_not_called_the_closest_option() -> None:
    design = sign(REFERENCE)
    (version,) = design.signed
    advised = dict(version.advised) | {"host_storage/site:Okayama": "fc-san undetermined"}
    since = opened(replace(design, signed=(replace(version, advised=tuple(advised.items())),)))
    ((_, (table,)),) = change_tables_by_cause(since, "en")
    ((_, was, _),) = table.rows
    assert "FC-SAN" in was
    assert "closest" not in was
