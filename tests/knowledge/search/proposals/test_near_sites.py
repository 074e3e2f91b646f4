"""Near sites as one cluster, two buildings as two sites, and the cure that comes nearest."""

import pytest

from documents.report import report
from facts.design_file import parse, write
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.row_keys import requirement_key
from knowledge.estate.blueprint.model import Event
from knowledge.fixes.for_check.cures import cure_for_row, cures_for_row
from knowledge.fixes.for_check.taking_cures import advice_after_cure
from knowledge.search.methods.table import MethodTable
from knowledge.search.proposals.variants import adopted, recommended, variants_of
from knowledge.search.trials import advice_after
from knowledge.text.plan.fixes import cure_or_hint_text
from knowledge.text.plan.unblocking import method_fix_or_alternative_text
from tests.support.designs.stated_designs import AS_OF, advice_on
from tests.support.jobs.work import advices_for
from tests.support.outputs.rationale import rows

STRETCH = "Form one stretched cluster over Plant and Annex."
TWO_TO_SIX_MINUTES = (120, 360)


def outage_after(advice, cure):
    row = missed(advice)
    rows = assessment_of(advice_after_cure(advice, [row], cure, "New")).rows
    key = requirement_key(row)
    return next(later.achieved for later in rows if requirement_key(later) == key)


def missed(advice):
    return next(row for row in assessment_of(advice).rows if row.status != "met")


def offers(advice):
    return [
        (v.condition, assessment_of(v.advice).status) for v in variants_of(advice) if v.condition
    ]


def reopened(design):
    return assessment_of(recommended(parse(write(design)).design, AS_OF))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replacements", "offer"),
    [
        ({}, "one-stretched-cluster"),
        ({"role: dr, ": ""}, "one-stretched-cluster"),
        ({"datacenter": "standard"}, "one-stretched-cluster"),
        ({"site: Plant": "site: Annex", "{site: Annex}": "{site: Plant}"}, "one-stretched-cluster"),
        ({"iscsi": "s2d"}, "one-campus"),
        ({", host_count: 3, shared_storage: {iscsi: yes}": ""}, "one-stretched-cluster"),
    ],
)
def test_near_sites_are_offered_one_cluster_that_meets_the_limits(replacements, offer):
    advice = advice_on("2a", replacements)
    assert assessment_of(advice).status == "not-met"
    assert offers(advice) == [(offer, "met")]
    cure = next(own for own in cures_for_row(advice, missed(advice)) if own.one_cluster)
    # The link is known to be within 5 ms, but not within the 1 ms of a campus cluster.
    assert (cure is cure_for_row(advice, missed(advice))) == (offer != "one-campus")
    assert not cure.is_concession
    assert outage_after(advice, cure) == TWO_TO_SIX_MINUTES
    assert reopened(cure.one_cluster.design).status == "met"


@pytest.mark.parametrize(
    "replacements",
    [
        {"up-to-5": "more"},
        {"same-domain": "untrusted"},
        {"dr, host_release: 2025": "dr, host_release: 2022"},
        {"10 min": "1 h"},
    ],
)
def test_no_cluster_is_offered_where_it_is_impossible_or_needless(replacements):
    assert not offers(advice_on("2a", replacements))


def test_the_offer_is_the_estate_entered_as_one_site():
    def outline(assessment):
        (cluster,) = assessment.blueprint.clusters.values()
        rows = {(row.event, row.measure): row.achieved for row in assessment.rows if row.workload}
        return cluster.hosts, cluster.stretched, cluster.storage.replication, rows

    offer = variants_of(advice_on("2a"))[1]
    assert outline(assessment_of(offer.advice)) == outline(assessment_of(advice_on("2b")))


@pytest.mark.slow
def test_report_and_methods_name_the_cluster_with_its_conditions():
    advice = advice_on("2a")
    summary = report(advice, "en").partition("\n## 2")[0]
    assert STRETCH in summary
    assert "provided that the quorum witness is at a third location" in summary
    table = MethodTable(advice, "MES", "Recovery")
    assert STRETCH in method_fix_or_alternative_text(
        table, table.method_row(Event.SITE, "stretched-cluster"), "en"
    )


@pytest.mark.slow
def test_two_buildings_are_offered_replica_where_it_is_fast_enough():
    assert not offers(advice_on("2b"))
    advice = advice_on("2b", {"loss: 0, outage: 10 min": "loss: 1 h, outage: 4 h"})
    assert offers(advice) == [("replica-building", "met")]
    blueprint = reopened(adopted(variants_of(advice)[-1].design)).blueprint
    assert blueprint.workloads["MES"].copy.kind == "hyper-v-replica"
    assert [cluster.hosts for cluster in blueprint.clusters.values()] == [3, 3]
    offer = rows(report(advice, "en"), "Design", "Result")[-1]
    assert "becomes a recovery site, so recovery from a disaster is manual" in offer["Result"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("limit", "concedes"), [("1 min", True), ("3 min", False), ("10 min", False)]
)
def test_a_limit_out_of_reach_gets_the_nearest_change(limit, concedes):
    advice = advice_on("2c", {"3 min": limit})
    cure, text = (
        cure_for_row(advice, missed(advice)),
        cure_or_hint_text(advice, missed(advice), "en"),
    )
    assert cure.is_concession is concedes
    assert "Storage Spaces Direct" in text
    assert ("from 1 min to 3 min" in text) is concedes
    assert assessment_of(advice_after(advice, cure.changes)).status == "met"


def test_a_relaxed_target_never_joins_two_sites():
    advice = advice_on("2a", {"10 min": "1 min"})
    cure = cure_for_row(advice, missed(advice))
    assert cure.is_concession
    assert not any(other.one_cluster for other in cures_for_row(advice, missed(advice)))


@pytest.mark.slow
def test_a_cure_that_presumes_the_distance_is_searched_only_where_it_can_be_offered():
    advice = advice_on("2a", {"round_trip: up-to-5": "replica_mbps: 1000"})
    row = missed(advice)
    assert not cure_for_row(advice, row).one_cluster
    assert advices_for(lambda: cures_for_row(advice, row)) > 0
    assert [bool(cure.presumes) for cure in cures_for_row(advice, row) if cure.one_cluster] == [
        True
    ]
