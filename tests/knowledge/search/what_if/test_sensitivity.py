"""The answers on which a choice hangs, where one answer implies another."""

import pytest

from facts.design_file import parse
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point
from knowledge.search.trials import Trials
from knowledge.search.what_if.sensitivity import find_decisive_answers

REPLACED_HOSTS = """\
schema: 1
sites:
  - name: Office
    standing: yes
    host_release: 2012 R2
    upgrade_to: %s
    existing: {servers: no}
    host_count: 3
    adapters_speed: from-10
    shared_storage: {iscsi: yes}
workloads:
  - {name: Apps, site: Office, product: other, tolerated: {outage: 15 min}}
"""


@pytest.mark.slow
@pytest.mark.parametrize("target", ["2025", "2016"])
def test_replacement_hosts_are_converged_on_any_release_that_has_set(target):
    advice = advise(parse(REPLACED_HOSTS % target).design, "2027-01-03")
    pattern = advice.decision("network_pattern", "Office")
    assert pattern.outcome == "converged"
    point = Point("site", ("Office",), "upgrade_to")
    (flip,) = find_decisive_answers(Trials(advice), [pattern], [point])[pattern.id]
    assert flip.outcomes == {"2012": "separate", "2012R2": "separate"}
