"""What is listed to be looked up again, on which side of each date."""

from __future__ import annotations

from dataclasses import replace

import pytest

from facts.releases import WINDOWS_SERVER
from knowledge import guidance as records
from knowledge.guidance import guidance, sources
from tools.stale_records import stale

OLD = f"older than {WINDOWS_SERVER[-1]}, and applied to it"
SOURCE = "virtual-fibre-channel"


def listed(as_of: str) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for one in stale(as_of):
        found.setdefault(one.why, []).append(one.what)
    return found


def test_support_is_listed_through_its_last_day_and_a_year_before() -> None:
    def ending(as_of: str) -> bool:
        return "sql-server 2017, extended" in listed(as_of).get("support ends within a year", [])

    assert [ending(one) for one in ("2026-10-11", "2026-10-12", "2027-10-12", "2027-10-13")] == [
        False,
        True,
        True,
        False,
    ]


def test_a_source_is_due_a_year_after_it_was_read() -> None:
    read = sources()[SOURCE].read_on
    year = int(read[:4]) + 1
    assert "not looked up for a year" not in listed(read)
    assert SOURCE in listed(f"{year + 1}{read[4:]}")["not looked up for a year"]


@pytest.mark.parametrize("covers", ["", WINDOWS_SERVER[-1]])
def test_an_old_text_is_due_until_somebody_sees_that_it_still_holds(covers: str) -> None:
    """The text of April 2024 is older than the newest Windows Server, to which it is applied."""
    changed = {**sources(), SOURCE: replace(sources()[SOURCE], covers=covers)}
    assert any("virtual-fibre-channel" in one for one in guidance())
    with records.sources.temporarily_replace_value(changed):
        due = listed("2026-12-22").get(OLD, [])
    assert (SOURCE in due) == (not covers)


def records_stated_by_old_texts() -> list[str]:
    old = [one for one in stale("2026-12-22") if one.why == OLD]
    # where others contradict a record, the editions decide
    contradicted = {other for one in guidance().values() for other in one.conflicts_with}
    reaching = {record for one in old for record in one.records} - contradicted
    stated = [one for one in reaching if guidance()[one].certainty == "stated"]
    return [one for one in stated if not guidance()[one].conflicts_with]


def test_no_text_states_what_is_true_of_releases_after_it() -> None:
    assert records_stated_by_old_texts() == []


def test_a_statement_is_found_once_its_text_is_older_than_the_release() -> None:
    aged = {key: replace(one, edition="2016-01", covers="") for key, one in sources().items()}
    stated = replace(guidance()["production-checkpoints-from-2016"], certainty="stated")
    with (
        records.sources.temporarily_replace_value(aged),
        records.guidance.temporarily_replace_value({**guidance(), stated.id: stated}),
    ):
        assert stated.id in records_stated_by_old_texts()
