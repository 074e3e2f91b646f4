"""A workload that has the name of a site is never taken for that site."""

import pytest

from facts.design_file import parse
from tests.support.jobs.choosing import ordered

pytestmark = pytest.mark.slow
THREE_SITES = """
schema: 1
as_of: 2027-01-01
sites:
- {name: Office, host_release: 2016}
- {name: Depot, host_release: 2019}
- {name: Factory, host_release: 2025}
workloads:
- name: Factory
  site: Office
  product: unknown
  survive: {site: yes}
  tolerated: {loss: 15 min, outage: 4 h}
  disaster: {loss: 1 h, outage: 4 h}
"""


def test_an_empty_site_gets_no_cluster_for_a_namesake_that_runs_elsewhere():
    assert ordered(parse(THREE_SITES).design, "server", "Factory") == 1
