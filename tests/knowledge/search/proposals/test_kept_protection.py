"""A trial keeps what its change cannot alter, and still equals the design when it is opened."""

from unittest.mock import patch

import pytest

from facts.design_file import parse
from knowledge.estate.blueprint.model import Event
from knowledge.fixes.for_method import fixes_for_method
from knowledge.plan.planning import plan_of
from knowledge.search.changes import Point, design_with_changes
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.kept_protection import (
    ProtectionSearches,
    has_kept_protection,
)
from knowledge.search.proposals.open_points import TWO_PLACES
from knowledge.search.proposals.variants import (
    proposal_of,
    recommended,
    stated_design,
    trial_with_proposals,
    variants,
)
from tests.support.jobs.work import advices_for

pytestmark = pytest.mark.slow

AS_OF = "2027-01-08"
# A restart is too slow for Orders, and no method recovers Labels from a disaster in time.
SHOP = """
schema: 1
sites: [{name: Main, host_release: 2025}, {name: DR, role: dr, host_release: 2025}]
links: [{between: [Main, DR], replica_mbps: 500, round_trip: more}]
workloads:
- {name: Orders, site: Main, product: sql-server, sql_edition: enterprise, processors: 8,
   memory: 64, disk_gb: 500, tolerated: {outage: 2 min}, disaster: {outage: 4 h, loss: 1 h}}
- {name: Labels, site: Main, product: other, processors: 2, memory: 8, disk_gb: 100,
   tolerated: {outage: 30 min}, disaster: {outage: 10 min, loss: 1 h}}
"""


def change(kind, names, question, value):
    return Point(kind, names, question), value


RELAXED_BYSTANDER = change("workload", ("Labels",), "disaster.outage", 3600)
RELAXED_DATABASE = change("workload", ("Orders",), "tolerated.outage", 3600)


def shop():
    return recommended(parse(SHOP).design, AS_OF)


def deployment_of_orders(advice):
    return advice.design.proposed["workload:Orders"].get("deployment")


@pytest.mark.parametrize(
    ("edit", "is_kept", "is_protected"),
    [
        (RELAXED_BYSTANDER, True, True),
        (change("site", ("Main",), "spare_hosts", 2), True, True),
        (RELAXED_DATABASE, False, False),
        (change("link", ("DR", "Main"), "replica_mbps", 1000), False, True),
        (change("site", ("Main",), "resiliency_period", "10-seconds"), True, True),
    ],
)
def test_a_trial_searches_the_protection_only_if_its_change_can_alter_it(
    edit, is_kept, is_protected
):
    advice = shop()
    design = design_with_changes(stated_design(advice), [edit])
    trial = trial_with_proposals(design, advice)
    assert has_kept_protection(trial) is is_kept
    assert bool(deployment_of_orders(trial)) is is_protected
    assert trial.design == recommended(design, AS_OF).design


def test_keeping_the_protection_saves_work():
    advice = shop()
    design = design_with_changes(stated_design(advice), [RELAXED_BYSTANDER])
    in_full = advices_for(lambda: recommended(design, AS_OF, advice))
    assert advices_for(lambda: trial_with_proposals(design, advice)) < in_full


def test_a_relaxed_disaster_rto_keeps_the_platform_and_still_lists_its_rivals():
    advice = shop()
    design = design_with_changes(stated_design(advice), [RELAXED_BYSTANDER])
    assert advices_for(lambda: trial_with_proposals(design, advice)) == 1
    listed = proposal_of(trial_with_proposals(design, advice)).variants
    assert [each.design for each in listed] == [each.design for each in variants(design, AS_OF)]


@pytest.mark.release
def test_a_plan_that_the_full_search_does_not_confirm_is_searched_again():
    advice = shop()
    kept_protection = ProtectionSearches.kept_protection

    def kept_wrongly(*arguments):
        return None if kept_protection(*arguments) is None else {}

    with patch.object(ProtectionSearches, "kept_protection", kept_wrongly):
        design = design_with_changes(stated_design(advice), [RELAXED_BYSTANDER])
        assert not deployment_of_orders(trial_with_proposals(design, advice))
        promised = plan_of(advice).after
    assert deployment_of_orders(promised)
    assert promised.design == recommended(stated_design(promised), AS_OF).design


def test_no_mirror_is_tried_for_a_stretched_cluster_that_is_lost_with_its_site():
    table = method_table(shop(), "Labels", "New")
    row = table.row_on_own_merits(Event.SITE, "stretched-cluster")
    with patch.object(table, "row_after_changes", wraps=table.row_after_changes) as tried:
        assert fixes_for_method(table, row) == ()
    questions = {point.question for call in tried.call_args_list for point, _ in call.args[1]}
    assert TWO_PLACES in questions
    assert "places.replication" not in questions
