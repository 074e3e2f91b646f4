"""The shortcuts of the search save work, and recommend what the whole search recommends."""

from unittest.mock import patch

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess
from knowledge.search.proposals import pattern_families
from knowledge.search.proposals.search import Completer
from tests.support.jobs.plans import faulty
from tests.support.jobs.work import advices_for

LARGE_SITE_WITH_A_MISS = """
schema: 1
as_of: 2027-01-08
sites: [{name: Main, host_release: 2025}, {name: DR, role: dr, host_release: 2025}]
links: [{between: [Main, DR], round_trip: more}]
workloads:
- {name: Orders, site: Main, product: sql-server, processors: 8, memory: 64, disk_gb: 500,
   tolerated: {outage: 10 min}, disaster: {outage: 1 h, loss: 0}}
- {name: Apps, site: Main, product: other, instances: 40, processors: 2, memory: 16, disk_gb: 100,
   tolerated: {outage: 30 min}}
"""


def recommendation_and_work(design):
    found = []
    work = advices_for(lambda: found.append(assess(design).advice.design))
    return found[0], work


@pytest.mark.slow
@pytest.mark.parametrize("stem", ["", "database-without-loss"])
def test_standalone_hosts_need_no_search_of_their_own(stem):
    design = faulty(stem) if stem else parse(LARGE_SITE_WITH_A_MISS).design
    quick, less = recommendation_and_work(design)
    with (
        patch.object(Completer, "_misses_same_as_clusters", return_value=False),
        patch.object(pattern_families, "_loses_for_lack_of_restart", return_value=False),
    ):
        whole, more = recommendation_and_work(design)
    assert quick == whole
    assert less < more
