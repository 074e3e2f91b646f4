"""What a change would do: lost protection, the design that keeps it, and the lines that differ."""

import random
from dataclasses import replace
from functools import cache

import pytest

from documents.report import report
from facts.design import Entity
from facts.design_file import parse
from facts.sections.prices import Kind
from knowledge.briefing.change_preview import preview_change
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.outcomes.misses import missed_rows_grouped_by_cure
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.fixes.for_check.taking_cures import advice_after_cure
from knowledge.fixes.net_fix import NetFix
from knowledge.fixes.offered import smallest_fix_for_row
from knowledge.search.changes import Point, design_with_changes
from knowledge.search.comparison.protection import lost_protection
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.variants import proposal_of, recommended
from knowledge.search.trials import MAX_WHOLE_WORKLOADS
from knowledge.text.briefing.change_preview import (
    lost_protection_texts,
    preview_lines_by_section_title,
)
from knowledge.text.catalogue import LANGUAGES
from tests.support.designs.hospital import DATABASE, HOSPITAL, SITE
from tests.support.designs.preview_design import TWO_SITES
from tests.support.designs.sized_designs import AS_OF
from tests.support.random_estates import TOPOLOGIES, random_estate


@cache
def hospital():
    before = recommended(HOSPITAL, AS_OF)
    rows = next(missed_rows_grouped_by_cure(assessment_of(before)))
    return preview_change(
        before, advice_after_cure(before, rows, cure_for_row(before, rows[0]), "New")
    )


def after_answers(name, answers):
    before = recommended(parse(TWO_SITES).design, AS_OF)
    changes = [(Point("workload", (name,), key), value) for key, value in answers.items()]
    return preview_change(before, recommended(design_with_changes(before.design, changes), AS_OF))


def values(line):
    return [value.value for value in line.values]


@pytest.mark.slow
def test_a_shorter_resiliency_period_costs_the_group_and_it_can_be_kept():
    preview = hospital()
    loss, *_ = lost_protection(preview.before, preview.after)
    assert not preview.losses, "the group was only proposed"
    assert (loss.was.name, loss.was.deployment, loss.now.deployment) == (
        DATABASE,
        "ag",
        "standalone",
    )
    assert blueprint_of(preview.kept).workloads[DATABASE].deployment == "ag"
    for shown in (preview, preview_change(preview.before, preview.kept)):
        assert values(shown.standing) == [DisplayStatus.AT_RISK, DisplayStatus.MET_IF]
    assert "deployment" not in preview.kept.design.workload(DATABASE).answers, "it is adopted"


@pytest.mark.slow
def test_the_lines_show_what_the_group_was_good_for_and_what_it_took():
    preview = hospital()
    ways = {line.about: [cell.way for cell in values(line)] for line in preview.methods[0].outcomes}
    assert ways[Incident.HOST] == [Way.TAKEOVER, Way.RESTART]
    assert ways[Incident.SERVICE] == [Way.TAKEOVER, Way.UNNOTICED]
    assert [value.is_worse for value in preview.methods[0].method.values] == [False, True]
    (drives,) = (line for line in preview.order if values(line)[0].kind is Kind.DRIVE)
    assert [item.count for item in values(drives)] == [48, 24]
    new = preview.risks[0]
    assert [risk and risk.kind for risk in values(new)] == [None, "brief-faults-cause-restarts"]
    kept = preview_change(preview.before, preview.kept)
    assert not any(method.method.is_worse for method in kept.methods)
    assert not [line for line in kept.order if values(line)[0].kind is Kind.DRIVE]
    assert values(kept.risks[0])[-1].kind == "brief-faults-cause-restarts"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "words"), [("en", "would no longer be protected by"), ("ja", "保護対象から外れる")]
)
def test_the_rationale_does_not_tell_that_a_proposal_is_given_up(language, words):
    assert words not in report(hospital().before, language)


@pytest.mark.slow
def test_a_looser_limit_costs_the_interval_that_the_rules_chose_and_it_can_be_kept():
    preview = after_answers("APP", {"disaster.loss": 3600})
    (loss,) = lost_protection(preview.before, preview.after)
    assert loss.event is Event.SITE
    copies = (
        blueprint_of(advice).workloads["APP"].copy
        for advice in (preview.before, preview.kept, preview.after)
    )
    assert [copy.interval_s for copy in copies] == [30, 30, 300]


def test_a_weaker_method_that_is_asked_for_is_a_loss_with_nothing_to_keep():
    before = recommended(parse(TWO_SITES).design, AS_OF)
    table = method_table(before, "DB", "New")
    preview = preview_change(
        before, table.advice_with_method(table.method_row(Event.HOST, "host-cluster"))
    )
    assert [loss.was.name for losses in preview.losses for loss in losses] == ["DB"]
    assert preview.kept is None


@pytest.mark.slow
def test_more_protection_is_no_loss():
    preview = hospital()
    assert lost_protection(preview.after, preview.before) == ()


@pytest.mark.slow
def test_no_change_has_no_lines():
    before = hospital().before
    preview = preview_change(before, recommended(HOSPITAL, AS_OF))
    assert not any(preview_lines_by_section_title(preview, "en").values())
    assert not preview.has_consequences


@pytest.mark.release
@pytest.mark.parametrize("seed", range(6))
def test_every_difference_in_the_order_has_a_line_and_what_is_kept_is_not_lost(seed):
    source = random.Random(seed)
    design = random_estate(seed, source.randint(1, 20), TOPOLOGIES[seed % len(TOPOLOGIES)])
    before = recommended(design, AS_OF)
    looser = [
        (Point("workload", (workload.name,), "tolerated.outage"), 4 * 3600)
        for workload in design.workloads
    ]
    others = [variant.advice for variant in proposal_of(before).variants[1:2]]
    for after in (recommended(design_with_changes(design, looser), AS_OF, before), *others):
        preview = preview_change(before, after)
        order = set(assessment_of(before).order_items)
        order -= {values(line)[0] for line in preview.order}
        order |= {values(line)[-1] for line in preview.order} - {None}
        assert order == set(assessment_of(after).order_items)
        if preview.kept:
            fresh = recommended(replace(preview.kept.design, proposed={}), AS_OF)
            assert len(lost_protection(before, fresh)) < len(lost_protection(before, after))
        for language in LANGUAGES:
            assert len(lost_protection_texts(preview, language)) == len(preview.losses)
            lines = (
                line
                for lines in preview_lines_by_section_title(preview, language).values()
                for line in lines
            )
            assert all(line.label and line.entries[0].is_changed is False for line in lines)


@pytest.mark.slow
@pytest.mark.parametrize("outage", [14_400, 0], ids=["all is met then", "another miss remains"])
def test_in_a_large_design_a_cure_gives_up_the_proposed_group_untold(outage):
    answers = {"site": SITE, "product": "other", "memory": 2, "processors": 1, "disk_gb": 20}
    answers |= {"survive.site": "no", "tolerated.outage": outage}
    more = tuple(Entity(f"Small {number}", answers) for number in range(MAX_WHOLE_WORKLOADS))
    before = recommended(replace(HOSPITAL, workloads=(*HOSPITAL.workloads, *more)), AS_OF)
    groups = (
        rows
        for rows in missed_rows_grouped_by_cure(assessment_of(before))
        if rows[0].status == "at-risk"
    )
    rows = next(groups)
    cure = cure_for_row(before, rows[0])
    assert all(point.entity != "workload" for point, _ in cure.changes)
    told = [loss.was.name for loss in NetFix(smallest_fix_for_row(before, rows[0])).losses]
    taken = lost_protection(before, advice_after_cure(before, rows, cure, "New"))
    assert {loss.was.name for loss in taken} == {DATABASE}
    assert told == [], "its group was only proposed"
