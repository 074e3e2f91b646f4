"""With Intel and AMD hosts, maintenance has room within one vendor only. Model-labelled."""

import random

import pytest

from hyperv_ha_advisor import report
from tests.support.designs.design_files import assess_file, is_plainly_met, rows_of

DESIGN = "two-processor-vendors"


def maintenance_status(changes=None):
    return rows_of(assess_file(DESIGN, changes), "maintenance", "survival")["Office"].status


@pytest.mark.slow
def test_each_vendor_needs_a_free_host_for_maintenance():
    result = assess_file(DESIGN)
    memory = rows_of(result, "maintenance", "memory")[""]
    assert (memory.status, memory.required, memory.achieved) == ("not-met", 960, (800, 800))
    assert rows_of(result, "maintenance", "survival")["Office"].status == "not-met"
    assert rows_of(result, "host-loss", "survival")["Office"].status == "met"
    assert "each vendor needs a free host" in report(result, "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    "changes",
    [
        {"Main": {"host_processors": "same", "host_partners": None}},
        {"Office": {"instances": 32}},
        {"Office": {"survive": {"maintenance": "no"}}},
        {"Main": {"host_memory": None}},
        {"Main": {"host_count": None, "host_cores": None, "host_memory": None}},
    ],
    ids=["one vendor", "fewer VMs", "no maintenance", "proposed memory", "proposed hosts"],
)
def test_the_same_hosts_suffice_otherwise(changes):
    assert is_plainly_met(assess_file(DESIGN, changes))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_maintenance_is_met_exactly_if_both_vendors_can_empty_a_host(seed):
    source = random.Random(seed)
    intel, amd = source.randint(2, 4), source.randint(2, 4)
    most = sum((hosts - 1) * (200 // 24) for hosts in (intel, amd))
    machines = most + source.choice((-3, 0, 1, 5))
    changes = {"Main": {"host_count": intel + amd}, "Office": {"instances": machines}}
    assert maintenance_status(changes).is_met == (machines <= most)
