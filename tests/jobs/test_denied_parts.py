"""Denying the condition on a part takes that part out of the design, and so out of every output."""

from dataclasses import replace

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import THIRD_PLACE
from knowledge.search.changes import Point, design_with_changes
from tests.support.designs.choice_designs import given
from tests.support.jobs.choosing import about, ordered, taken
from tests.support.jobs.step_checks import assert_survives_saving

DESIGN = """
schema: 1
as_of: 2026-12-31
sites: [{sites}]
workloads:
- {{name: AD, site: A, product: ad-domain-controller, instances: 2, processors: 2, memory: 4,
   disk_gb: 80, disaster: {{outage: 4 h}}}}
- {{name: Apps, site: A, product: other, processors: 2, memory: 8, disk_gb: 100,
   disaster: {{outage: 4 h, loss: 1 h}}, wishes: {{second_copy: {copy}}}}}
"""
SAN = "host_release: 2025, shared_storage: {fc-san: yes}"


def two_buildings():
    site = (
        f"{{name: A, {SAN}, existing: {{storage: yes}}, witness: {{two_places: yes}},"
        " places: {replication: array-active, arbiter: third-place, round_trip: up-to-1}}"
    )
    return parse(DESIGN.format(sites=site, copy="stretched-cluster")).design


def two_sites(copy, *, more=""):
    sites = f"{{name: A, {SAN}, {more}}}, {{name: B, role: dr, {SAN}, {more}}}"
    return parse(DESIGN.format(sites=sites, copy=copy)).design


def parts_of(design):
    return assess(design).assessment.blueprint.infrastructure


def uses_third_place(design):
    parts = (part for part in parts_of(design) if part.kind != "backup")  # that may be a cloud
    return any(THIRD_PLACE in (part.place, part.to) for part in parts)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("design", "topic", "kind"),
    [
        (two_buildings(), "mirror", "replication-licence"),
        (two_buildings(), "second-array", "replication-licence"),
        (two_sites("array-replication"), "mirror", "replication-licence"),
        (two_sites("vendor-replication"), "vendor-copy", "replication-software"),
    ],
)
def test_a_denied_way_of_replication_is_not_built(design, topic, kind):
    denied = taken(design, topic, "deny")
    assert kind in {part.kind for part in parts_of(design)}
    assert kind not in {part.kind for part in parts_of(denied)}
    assert about(denied, topic).is_made
    assert_survives_saving(denied)


@pytest.mark.slow
@pytest.mark.parametrize("site", ["A", "B"])
def test_a_denial_at_either_end_leaves_no_recovery_that_counts_on_the_arrays(site):
    design = two_sites("array-replication")
    asked = (own for own in numbered_decisions(assess(design).advice) if site in own.decision.sites)
    decision = next(own for own in asked if own.decision.topic == "mirror")
    put_back = replace(design, own_words=choose(design, decision.id, "deny").own_words)
    statuses = [
        {
            row.status
            for row in assess(own).assessment.rows
            if row.workload == "Apps" and row.event is Event.SITE
        }
        for own in (design, put_back)
    ]
    assert statuses[0] == {"met"}
    assert "not-met" in statuses[1]


@pytest.mark.slow
def test_without_a_second_array_none_is_ordered_and_the_design_is_not_met():
    denied = taken(two_buildings(), "second-array", "deny")
    assert [ordered(own, "storage-system", "A") for own in (two_buildings(), denied)] == [1, 0]
    assert assess(denied).status == "not-met"


@pytest.mark.slow
def test_a_running_estate_is_not_credited_with_another_copy_in_place_of_the_denied_one():
    running = "standing: yes, host_count: 2, host_memory: 256, host_cores: 16, volume_gb: 4000"
    denied = taken(two_sites("array-replication", more=running), "mirror", "deny")
    answers = briefing_of(assess(denied).advice)
    assert answers.overall_status != "met"
    if answers.assessment.status == "met":
        assert "replication" in {condition.kind for condition in answers.conditions}


@pytest.mark.slow
@pytest.mark.parametrize("design", [two_buildings(), given("declined-condition")])
def test_without_a_third_location_the_cure_is_a_cloud_witness(design):
    denied = taken(design, "third-place", "deny")
    assert [uses_third_place(own) for own in (design, denied)] == [True, False]
    assert assess(denied).status != "met"
    cured = taken(denied, "missed", "cure")
    (cluster,) = assess(cured).assessment.blueprint.clusters.values()
    assert cluster.witness.kind == "cloud"
    assert not uses_third_place(cured)
    assert "file share at a third location" not in report(assess(cured))


@pytest.mark.slow
def test_a_denied_part_that_is_put_back_stays_denied_and_carries_no_verdict():
    design = two_sites("array-replication")
    put_back = replace(design, own_words=taken(design, "mirror", "deny").own_words)
    assert about(put_back, "mirror").choice == "deny"
    confirmed = taken(taken(put_back, "mirror", "withdraw"), "mirror", "confirm")
    assert [assess(each).status for each in (put_back, confirmed)] == ["not-met", "met"]
    assert_survives_saving(put_back)


@pytest.mark.slow
def test_a_denied_product_goes_with_the_interval_that_implies_it():
    design = two_sites("vendor-replication")
    copied = [own.name for own in design.workloads if "wishes.second_copy" in own.answers]
    intervals = [(Point("workload", (name,), "second_copy.interval"), 60) for name in copied]
    denied = taken(design_with_changes(design, intervals), "vendor-copy", "deny")
    assert copied
    assert about(denied, "vendor-copy").is_made


@pytest.mark.slow
def test_a_denied_part_that_no_answer_asked_for_is_decided_and_can_be_taken_back():
    """Only the arrays can copy data on LUNs of the guests, so the rules choose them unasked."""
    on_luns = "guest_storage: {{LUN: yes}}, second_copy: {{data: LUN}}"
    on_luns = on_luns.replace("LUN", "virtual-fibre-channel")
    text = DESIGN.replace("wishes: {{second_copy: {copy}}}", on_luns)
    sites = f"{{name: A, {SAN}}}, {{name: B, role: dr, {SAN}}}"
    design = parse(text.format(sites=sites)).design
    denied = taken(design, "mirror", "deny")
    assert about(denied, "mirror").is_made
    assert assess(denied).status == "not-met"
    assert assess(taken(denied, "mirror", "assume")).status == assess(design).status == "met"
