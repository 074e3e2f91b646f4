"""Deciding what was proposed costs none of the other proposals."""

import pytest

from facts.design_file import parse
from knowledge.search.proposals.decided.holding import proposals_of
from tests.support.jobs.step_checks import (
    assert_same_result,
    fresh_advice,
    with_architecture_and_hosts_decided,
)

pytestmark = pytest.mark.slow
DESIGN = """
schema: 1
as_of: 2027-01-01
sites:
- {{name: Head, host_release: 2025}}
- {{name: Shop, host_release: 2025, {shop}}}
links:
- {{between: [Head, Shop], replica_mbps: 100}}
workloads:
- {{name: AD, site: Head, product: ad-domain-controller, instances: 2, {size}}}
- {{name: Files, site: Head, product: file-server, {size}}}
- {{name: Sales, {sales}, {size}}}
"""
SIZE = "processors: 4, memory: 16, disk_gb: 200"
DISASTER = "site: Head, disaster: {loss: 1 h, outage: 4 h}"
AT_BRANCH = "site: Shop, product: other, tolerated: {loss: 30 min, outage: 4 h}"


@pytest.mark.parametrize(
    ("shop", "sales", "question", "value"),
    [
        ("", f"product: other, {DISASTER}", "second_copy.site", "Shop"),
        ("", AT_BRANCH, "second_copy.site", "Head"),
        ("role: dr", f"product: sql-server, deployment: ag, {DISASTER}", "sql_edition", "standard"),
    ],
    ids=["replica at another office", "replica of a branch", "cheaper edition"],
)
def test_a_proposal_that_needs_an_open_platform_stays(shop, sales, question, value):
    before = fresh_advice(parse(DESIGN.format(shop=shop, sales=sales, size=SIZE)).design)
    after = with_architecture_and_hosts_decided(before)
    for advice in (before, after):
        assert proposals_of(advice.design, ("workload", ("Sales",))).get(question) == value
    assert_same_result(before, after, "deciding")
