"""Sound designs that must not be marked, each beside one that must. Model-labelled."""

import random

import pytest

from tests.support.designs.design_files import CONTROLLER, assess_file, is_plainly_met, rows_of

HOUR, DAY = 3600, 86400


def retention_status(kept, back_to):
    changes = {"Main": {"backup": {"kept_days": kept}}, "App": {"restore": {"back_to": back_to}}}
    result = assess_file("twelve-months-against-a-year", changes)
    return rows_of(result, "corruption", "retention")["App"].status


@pytest.mark.slow
def test_twelve_months_reach_back_a_year():
    assert is_plainly_met(assess_file("twelve-months-against-a-year"))
    assert retention_status("11 months", "1 year") == "not-met"


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_months_and_years_of_equal_length_meet_each_other(seed):
    halves = random.Random(seed).randint(1, 20)
    months, years = f"{6 * halves} months", f"{halves / 2} years"
    assert retention_status(months, years) == retention_status(years, months) == "met"
    assert retention_status(f"{6 * halves - 1} months", years) == "not-met"


def test_a_nightly_job_has_the_whole_day_for_its_transfer():
    result = assess_file("nightly-replication", {"DC": CONTROLLER})
    assert rows_of(result, "site-loss", "rpo")["Files"].achieved == (DAY, 2 * DAY)
    assert result.status == "met"


def test_a_nightly_job_needs_a_line_for_the_changes_of_a_day():
    # 200 GB a day are 19.9 Mbps, and 26 with room to grow
    line = rows_of(assess_file("nightly-replication"), "normal-operation", "bandwidth")[""]
    assert line.required == 26
    assert assess_file("nightly-replication", {"link": {"replica_mbps": 19}}).status == "not-met"


def test_an_hourly_job_still_falls_behind_in_the_busy_hours():
    result = assess_file("nightly-replication", {"Files": {"second_copy": {"interval": "1 h"}}})
    assert rows_of(result, "normal-operation", "bandwidth")[""].reason == "line-behind-in-peaks"


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_a_job_whose_transfer_ends_within_its_interval_loses_at_most_two(seed):
    source = random.Random(seed)
    hours, changed_gb = source.choice((12, 24, 48)), source.randint(50, 400)
    # all of a day's changes may fall into one interval
    mbps = int(changed_gb * 2**30 * 8 / 10**6 / (min(hours, 24) * HOUR)) + 1
    copy = {"interval": f"{hours} h", "changed_gb": changed_gb, "busy_hours": source.randint(1, 12)}
    changes = {"Files": {"second_copy": copy}, "link": {"replica_mbps": mbps}}
    row = rows_of(assess_file("nightly-replication", changes), "site-loss", "rpo")["Files"]
    assert row.achieved == (hours * HOUR, 2 * hours * HOUR)
