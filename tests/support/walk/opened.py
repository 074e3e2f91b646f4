"""What has to hold for a design that has just been opened. Each property takes its advice."""

from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.ratings import Rating, method_rating
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.log.renaming import own_words_under_later_ids
from knowledge.customer_decisions.log.replies import numbered_decisions, open_decisions
from knowledge.estate.blueprint.model import Event
from knowledge.search.declared_changes import is_stated
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.variants import stated_design
from knowledge.text.search.methods import method_row_texts
from knowledge.text.sentences import first_sentence
from screens.session.dependency_edits import rename_or_remove_workloads
from screens.session.design_edits import site_and_workload_places, with_site_or_workload_renamed
from tests.support.jobs.remarks import check_remarks_change_nothing
from tests.support.jobs.renaming import with_all_decisions_answered
from tests.support.jobs.step_checks import (
    assert_same_result,
    fresh_advice,
    with_architecture_and_hosts_decided,
)


def each_row_has_few_options_and_one_is_current(advice):
    for row in open_decisions(advice):
        choices = choices_of(advice, row.asked_for().decision)
        assert [choice.is_current for choice in choices].count(True) == 1
        most = {"unstated-controller-at-site": 4, "move-method": 6}.get(row.decision.topic, 3)
        assert len(choices) <= most


def we_advise_against_nothing_that_we_proposed(advice):
    blueprint = briefing_of(advice).blueprint
    is_new = not any(cluster.existing for cluster in blueprint.clusters.values())
    if not is_new or briefing_of(advice).overall_status != "met":
        return
    for row in open_decisions(advice):
        advised = choices_of(advice, row.asked_for().decision)[0]
        # We propose neither a repository nor a migration tool unasked.
        if advised.is_current or row.decision.topic in ("no-repository", "move-method"):
            continue
        points = (*advised.asks, *(point for point, _ in advised.changes))
        # Where replicas protect production, an off-site backup is advised but not ordered.
        is_beside_replicas = advised.id == "copy-backup" and any(
            workload.copy for workload in blueprint.workloads.values()
        )
        assert any(is_stated(advice, point) for point in points) or is_beside_replicas, row.id


def a_remark_changes_nothing(advice):
    """Property 9."""
    check_remarks_change_nothing(stated_design(advice))


def names_in_the_opposite_order_change_no_result_and_no_answer(advice):
    renamed = design = with_all_decisions_answered(stated_design(advice), advice)
    places = sorted(site_and_workload_places(design), key=lambda place: place.names, reverse=True)
    for number, place in enumerate(places):
        renamed = with_site_or_workload_renamed(renamed, place, f"Name {number:03}")
    before, after = fresh_advice(design, advice), fresh_advice(renamed)
    assert_same_result(before, after, "renaming")
    replies = own_words_under_later_ids(before, after).replies
    assert set(replies) == {row.id for row in numbered_decisions(after)}


def naming_a_workload_after_a_site_changes_nothing(advice):
    design = stated_design(advice)
    taken = {workload.name for workload in design.workloads}
    for workload, site in zip(design.workloads, reversed(design.sites), strict=False):
        if site.name not in taken:
            renamed = rename_or_remove_workloads(design, {workload.name: site.name})
            assert renamed.workload(site.name).answers["product"] == workload.answers["product"]
            step = f"naming {workload.name} after {site.name}"
            assert_same_result(advice, fresh_advice(renamed, advice), step)


def deciding_the_proposed_architecture_and_hosts_changes_nothing(advice):
    """Property 4."""
    assert_same_result(advice, with_architecture_and_hosts_decided(advice), "deciding")


def no_discouraged_method_begins_with_its_merit(advice):
    for workload in advice.design.workloads[:2]:
        table = method_table(advice, workload.name, "New")
        for row in (*table.ranked_methods(Event.HOST), *table.ranked_methods(Event.SITE)):
            if method_rating(row) is Rating.DISCOURAGED:
                reason = first_sentence(method_row_texts(row, "en").reason, "en")
                assert reason
                assert not reason.startswith(("Meets", "No requirement")), row.id


PROPERTIES = (
    each_row_has_few_options_and_one_is_current,
    we_advise_against_nothing_that_we_proposed,
    a_remark_changes_nothing,
    names_in_the_opposite_order_change_no_result_and_no_answer,
    naming_a_workload_after_a_site_changes_nothing,
    deciding_the_proposed_architecture_and_hosts_changes_nothing,
    no_discouraged_method_begins_with_its_merit,
)
