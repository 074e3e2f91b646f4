"""Backups and restores are held against the ports that carry them. Model-labelled."""

import random

import pytest

from knowledge.estate.capacity.backup_store import store_port_gbps_needed
from knowledge.fixes.for_check.cures import cure_for_row
from tests.support.designs.design_files import assess_file, is_plainly_met, rows_of

HOUR = 3600
SLOW, FAST = {"adapters_speed": "below-10"}, {"adapters_speed": "from-10"}
MB_PER_GB = 2**30 / 10**6


def restore_times(result):
    return rows_of(result, "corruption", "rto")


def store_gbps(result):
    return store_port_gbps_needed(result.assessment.blueprint.sites["A"].backup)


def cure_values(result, row):
    return {point.question: value for point, value in cure_for_row(result.advice, row).changes}


def test_a_stated_throughput_does_not_pass_slow_ports():
    result = assess_file("restore-beyond-ports")
    row = restore_times(result)["Files"]
    assert (row.status, row.reason) == ("at-risk", "stated-rate-exceeds-the-ports")
    assert row.achieved[1] > 8000 * MB_PER_GB / 100
    assert cure_values(result, row) == FAST


@pytest.mark.parametrize("changes", [{"A": FAST}, {"Files": {"restore": {"outage": "2 d"}}}])
def test_fast_ports_or_enough_time_leave_no_doubt(changes):
    assert is_plainly_met(assess_file("restore-beyond-ports", changes))


def test_the_slow_network_of_a_pool_counts_too():
    site = {
        "adapters_speed": None,
        "shared_storage": {"s2d": "yes"},
        "s2d": {"network": "below-10"},
    }
    row = restore_times(assess_file("restore-beyond-ports", {"A": site}))["Files"]
    assert row.reason == "stated-rate-exceeds-the-ports"


def test_two_hosts_of_ten_gbps_do_not_take_five_gigabytes_a_second():
    changes = {"A": {**FAST, "backup": {"restore_mb_s": 5000}}, "Files": {"disk_gb": 40000}}
    assert restore_times(assess_file("restore-beyond-ports", changes))["Files"].status == "at-risk"


def test_unknown_ports_matter_only_to_a_limit_that_needs_fast_ones():
    site = {"A": {"adapters_speed": "unknown"}}
    row = restore_times(assess_file("restore-beyond-ports", site))["Files"]
    assert (row.status, [key.question for key in row.missing]) == ("unknown", ["adapters_speed"])
    patient = assess_file("restore-beyond-ports", {**site, "Files": {"restore": {"outage": "2 d"}}})
    assert restore_times(patient)["Files"].status == "met"


def test_a_store_gets_the_ports_that_its_daily_backups_need():
    result = assess_file("backup-beyond-ports")
    assert store_gbps(result) == 10
    assert is_plainly_met(result)
    calm = assess_file("backup-beyond-ports", {"Video": {"second_copy": {"changed_gb": 1000}}})
    assert store_gbps(calm) == 1


def test_daily_backups_do_not_pass_the_slow_ports_of_hosts():
    result = assess_file("backup-beyond-ports", {"A": SLOW})
    row = rows_of(result, "corruption", "rpo")["Video"]
    assert (row.status, row.reason) == ("at-risk", "backups-exceed-the-ports")
    assert cure_values(result, row) == FAST


def test_a_doubt_about_a_large_restore_spares_the_small_vms_before_it():
    rows = restore_times(assess_file("small-vm-restore"))
    assert (rows["DC"].status, rows["Apps"].status) == ("met", "at-risk")
    assert (rows["DC"].untested_rate_at, rows["Apps"].untested_rate_at) == ("", "Main")


def test_a_stated_throughput_settles_the_doubt_about_a_large_restore():
    changes = {"Main": {"backup": {"restore_mb_s": 1100}}}
    assert is_plainly_met(assess_file("small-vm-restore", changes))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_on_slow_ports_a_restore_is_met_exactly_if_they_carry_it_in_time(seed):
    source = random.Random(seed)
    disk_gb, hours = source.choice((200, 1000, 3000, 8000)), source.choice((4, 8, 24, 48))
    site = {"backup": {"restore_mb_s": source.choice((150, 1000, 4000))}}
    files = {"disk_gb": disk_gb, "restore": {"outage": f"{hours} h"}}
    row = restore_times(assess_file("restore-beyond-ports", {"A": site, "Files": files}))["Files"]
    assert row.status.is_met == (disk_gb * MB_PER_GB / 100 + HOUR <= hours * HOUR)
