"""A version that is signed with an open plan keeps that plan, and applying it delivers it."""

from dataclasses import replace

import pytest

from facts.design_file import parse, write
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.summary.opening import advice_after_all_changes, improvements_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.plan.planning import plan_of
from knowledge.plan.steps import StepSearch
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.as_built import built_platforms
from knowledge.search.proposals.open_points import with_proposed_answers
from knowledge.search.proposals.variants import with_variant
from knowledge.text.plan.minutes import design_with_choice, design_with_plan
from screens.session.design_edits import Place, with_site_or_workload_renamed
from tests.support.designs.existing_office import NO_WITNESS, ONE_PATH, office
from tests.support.designs.hard_targets import MAIN, RECOVERY, SIZE, design_of, troubled_design
from tests.support.jobs.findings import findings_told
from tests.support.jobs.plans import first_fix
from tests.support.jobs.signing import signed_and_reopened
from tests.support.jobs.step_checks import (
    assert_all_changes_delivered,
    assert_only_signed,
    assert_same_plan,
    assert_same_result,
    assert_signed_architecture_holds,
    assert_way_back,
    fresh_advice,
)
from tests.support.walk.signed import PROPERTIES, SignedVersion


def file_server_without_loss():
    """A guest cluster is proposed, and the plan drops it."""
    files = {"name": "Files", "product": "file-server", **SIZE, "tolerated": {"outage": "5 min"}}
    files["disaster"] = {"outage": "4 h", "loss": 0}
    link = {"between": ["Main", "DR"], "replica_mbps": 100, "round_trip": "more"}
    return design_of([MAIN, RECOVERY], [files], [link])


def database_at_lone_site():
    """The plan adds a site, and with it a backup that the signed version does without."""
    database = {"name": "DB", "product": "sql-server", **SIZE, "tolerated": {"outage": "3 min"}}
    database["disaster"] = {"outage": "15 min", "loss": "5 min"}
    return design_of([MAIN], [database, {"name": "Files", "product": "file-server", **SIZE}])


def reopened(design):
    return fresh_advice(parse(write(design)).design)


def signed_version(draft, name="1.0"):
    return approved(draft, name, draft.as_of)


@pytest.mark.slow
@pytest.mark.parametrize(
    "design",
    [file_server_without_loss, database_at_lone_site],
)
def test_a_plan_that_drops_or_adds_a_proposed_part_outlasts_signing(design):
    step = SignedVersion(fresh_advice(design()))
    assert plan_of(step.before).steps
    for check in PROPERTIES:
        check(step)


@pytest.mark.slow
def test_signing_again_between_two_fixes_keeps_the_rest_of_the_plan():
    draft = fresh_advice(troubled_design(0))
    signed = fresh_advice(signed_version(draft), draft)
    halfway = design_with_choice(signed, *first_fix(signed))
    before = fresh_advice(halfway, signed)
    assert plan_of(before).steps
    again = reopened(signed_version(before, "2.0"))
    assert_only_signed(halfway, signed_version(before, "2.0"), (before, again))
    assert_all_changes_delivered(advice_after_all_changes(before), design_with_plan(again))


@pytest.mark.slow
@pytest.mark.parametrize("weak_points", [ONE_PATH | NO_WITNESS, {"host_release": 2016}])
def test_signing_changes_no_improvement_beside_a_proposed_site(weak_points):
    existing, other = office(weak_points), file_server_without_loss()
    (apps,) = existing.workloads
    apps = replace(apps, answers={**apps.answers, "survive.site": "yes"})
    link = replace(other.links[0], between=("Office", "DR"))
    recovery = replace(other.sites[1], answers={"role": "dr", "host_release": "2022"})
    design = replace(existing, sites=(*existing.sites, recovery), links=(link,), workloads=(apps,))
    draft = fresh_advice(design)
    assert improvements_of(draft)
    signed = reopened(signed_version(draft))
    assert_same_plan(draft, signed, "signing")
    assert_all_changes_delivered(advice_after_all_changes(draft), design_with_plan(signed))


@pytest.fixture(scope="module")
def draft():
    return fresh_advice(file_server_without_loss())


@pytest.mark.slow
def test_signing_starts_no_new_search(draft, monkeypatch):
    version = signed_version(draft)
    monkeypatch.setattr(StepSearch, "run", lambda _: pytest.fail("the plan was searched again"))
    assert_same_plan(draft, fresh_advice(version, draft), "signing")


@pytest.mark.slow
def test_the_signed_fix_is_the_host_cluster_alone_and_can_be_chosen_back(draft):
    signed = fresh_advice(signed_version(draft), draft)
    applied = reopened(design_with_plan(signed))
    assert len(blueprint_of(signed).workloads["Files"].machines) > 1
    assert [cluster.clustered for cluster in blueprint_of(applied).clusters_at("DR")] == [False]
    assert_signed_architecture_holds(design_with_plan(signed), applied)
    assert_way_back(signed, *first_fix(signed))
    assert_way_back(signed, *first_fix(signed), signs=True)


@pytest.mark.slow
def test_a_second_signature_and_a_renaming_keep_what_was_applied(draft):
    twice = signed_version(fresh_advice(signed_version(draft), draft), "2.0")
    signed = reopened(twice)
    assert_same_plan(draft, signed, "signing twice")
    renamed = with_site_or_workload_renamed(
        design_with_plan(signed), Place("site", ("DR",)), "York"
    )
    assert_same_result(advice_after_all_changes(draft), reopened(renamed), "renaming")


@pytest.mark.slow
def test_a_variant_that_is_only_in_the_signature_keeps_its_plan(draft):
    variant = with_variant(draft, 2)
    assert built_platforms(variant) != built_platforms(draft)
    signed = reopened(replace(file_server_without_loss(), signed=signed_version(variant).signed))
    assert_same_plan(variant, signed, "signing a variant")
    assert_all_changes_delivered(advice_after_all_changes(variant), design_with_plan(signed))


@pytest.mark.slow
def test_a_fix_keeps_a_signed_part_that_only_an_earlier_advisor_proposed(draft):
    earlier = with_proposed_answers(draft.design, {"site:Main": {"host_memory": 112}})
    signed = reopened(signed_version(advise(earlier, draft.as_of, draft)))
    applied = design_with_plan(signed)
    assert_all_changes_delivered(advice_after_all_changes(signed), applied)
    (cluster,) = blueprint_of(reopened(applied)).clusters_at("Main")
    assert cluster.host.memory_gb == 112


@pytest.mark.slow
def test_signing_an_applied_plan_changes_no_row_whose_fix_moved_a_proposal():
    """On the old release Files gets a guest cluster, which the signature rules out."""
    site = MAIN | {
        "host_release": "2012R2",
        "host_installed_memory": 64,
        "witness": {"azure": False},
    }
    files = {"name": "Files", "product": "file-server", **SIZE, "memory": 80}
    files["disaster"] = {"outage": "4 h", "loss": 0}
    link = {"between": ["Main", "DR"], "round_trip": "more"}
    draft = fresh_advice(design_of([site, RECOVERY], [files], [link]))
    applied = fresh_advice(design_with_plan(draft))
    assert assessment_of(applied).status.is_met
    assert findings_told(fresh_advice(signed_and_reopened(applied))) == findings_told(applied)
