"""Three estates from their restore limits to the order list, and one host with a backup."""

import json
from functools import cache

import pytest

from diagrams.topology.diagram import Diagram
from documents.handover.acceptance_tests import acceptance_test_workbook
from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.report import report
from documents.schemas.assessment_json import assessment_json
from facts.design_file import load
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.proposals.variants import propose, recommended
from knowledge.text.catalogue import phrase
from knowledge.text.search.trade_offs import variant_prerequisite_texts
from tests.support.outputs.workbook_cells import cells_of
from tests.support.paths import ROOT

AS_OF, HOUR, DAY = "2026-12-29", 3600, 86400
ONE_HOST = {"host_count": 1, "backup.host_hours": 12}


def design_of(name, site=None, **workloads):
    path = ROOT / "tests/support/designs" / f"{name}-with-restore-limits.yaml"
    design = load(path).design
    changes = [*changes_at_site(design.sites[0].name, site or {})]
    for workload, answers in workloads.items():
        changes += ((Point("workload", (workload,), key), answers[key]) for key in answers)
    return design_with_changes(design, changes)


@cache
def proposal(name):
    return propose(design_of(name), AS_OF)


def row_of(advice, *about):
    rows = assessment_of(advice).rows
    return next(row for row in rows if (row.workload, row.event, row.measure) == about)


def hours(row):
    return tuple(round(seconds / HOUR, 1) for seconds in row.achieved)


def ordered(advice, kind):
    return sum(item.count for item in assessment_of(advice).order_items if item.kind == kind)


@pytest.mark.parametrize(
    ("name", "days", "rate", "gbps", "terabytes"),
    [("factory", 30, 220, 10, 19), ("ledger", 35, 300, 10, 11), ("practice", 14, 50, 1, 2)],
)
def test_every_variant_orders_the_store_of_the_example(name, days, rate, gbps, terabytes):
    assert assessment_of(proposal(name).advice).status == "met"
    for variant in proposal(name).variants:
        assessment = assessment_of(variant.advice)
        (backup,) = (site.backup for site in assessment.blueprint.sites.values())
        assert (backup.interval_s, backup.kept_s, backup.restore_mb_s) == (DAY, days * DAY, rate)
        (store,) = (item for item in assessment.order_items if item.kind == "backup-store")
        assert (store.count, dict(store.details)["store-ports"]) == (terabytes, gbps)


def test_the_restores_of_the_examples_take_their_time():
    assert hours(row_of(proposal("factory").advice, "Files", "corruption", "rto")) == (7.4, 9.6)
    assert hours(row_of(proposal("practice").advice, "Records", "corruption", "rto")) == (3.2, 4.0)
    ledger = proposal("ledger").advice
    assert row_of(ledger, "Ledger", "corruption", "rto").achieved == (1974, 4674 + 645)
    assert row_of(ledger, "Ledger", "corruption", "rpo").achieved == (900, 900)


def test_one_host_is_offered_on_a_condition_and_counts_once_it_is_taken():
    offered = proposal("practice")
    assert ordered(offered.advice, "server") == 2
    (number,) = (n for n, variant in enumerate(offered.variants, 1) if variant.condition)
    assert "12 h, weekends included" in " ".join(
        variant_prerequisite_texts(offered.variants[number - 1], "en")
    )
    taken = offered.choose(number)
    assert taken.given.site("Practice").answers["backup.host_hours"] == 12
    assert (ordered(taken.advice, "server"), assessment_of(taken.advice).status) == (1, "met")
    assert hours(row_of(taken.advice, "Records", "host-loss", "rto")) == (15.2, 16.0)
    assert row_of(taken.advice, "Records", "host-loss", "rpo").achieved == (DAY, DAY)


@pytest.mark.slow
@pytest.mark.parametrize(("host_hours", "servers"), [(12, 1), (22, 1), (23, 2), (72, 2)])
def test_one_host_is_recommended_if_its_stated_replacement_is_in_time(host_hours, servers):
    advice = recommended(design_of("practice", {"backup.host_hours": host_hours}), AS_OF)
    assert (ordered(advice, "server"), assessment_of(advice).status) == (servers, "met")


@pytest.mark.slow
@pytest.mark.parametrize(
    "records",
    [
        {"tolerated.outage": 23 * HOUR},
        {"tolerated.loss": 4 * HOUR},
        {"survive.maintenance": "yes"},
        {"instances": 12},
    ],
)
def test_one_host_is_not_offered_where_a_limit_forbids_it(records):
    variants = propose(design_of("practice", Records=records), AS_OF).variants
    assert not any(variant.condition for variant in variants)


def test_one_host_is_not_offered_without_a_limit_on_the_restore():
    waived = {"survive.corruption": "no"}
    variants = propose(design_of("practice", DC=waived, Records=waived), AS_OF).variants
    assert not any(
        variant.condition or ordered(variant.advice, "backup-store") for variant in variants
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "records", "status"),
    [
        ({"machine_backup": "none"}, {}, "not-met"),
        ({"backup.restore_mb_s": 5}, {}, "not-met"),
        ({"backup.host_hours": 24}, {}, "not-met"),
        ({"existing.backup": "yes"}, {}, "unknown"),
        ({"backup.host_hours": "unknown"}, {}, "unknown"),
        ({}, {"disk_gb": "unknown"}, "unknown"),
        ({}, {"backup.server": "yes"}, "at-risk"),
        ({}, {"second_copy.data": "pass-through"}, "at-risk"),
        ({"backup.restore_mb_s": 5}, {"measured.host_seconds": 60}, "not-met"),
    ],
)
def test_a_lost_host_is_no_better_off_than_its_backup(site, records, status):
    design = design_of("practice", ONE_HOST | site, Records=records)
    assert row_of(recommended(design, AS_OF), "Records", "host-loss", "rto").status == status


@pytest.mark.parametrize(
    ("site", "measure", "cure"),
    [
        ({"backup.hours": 48}, "rpo", {"backup.hours": 24}),
        # 536,871 MB in the 2 hours that the host and the start leave are 74.6 MB/s.
        ({"backup.host_hours": 21, "backup.restore_mb_s": 50}, "rto", {"backup.restore_mb_s": 75}),
    ],
)
def test_a_figure_of_the_backup_cures_the_loss_of_the_only_host(site, measure, cure):
    advice = recommended(design_of("practice", ONE_HOST | site), AS_OF)
    changes = cure_for_row(advice, row_of(advice, "Records", "host-loss", measure)).changes
    assert {point.question: value for point, value in changes} == cure


def test_a_fast_restore_denies_a_tiny_site_its_ordinary_network():
    advice = recommended(design_of("practice", Records={"restore.outage": 2 * HOUR}), AS_OF)
    assert "adapters_speed" not in advice.design.proposed["site:Practice"]
    assert row_of(advice, "Records", "corruption", "rto").status == "met"


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_store_reaches_every_output(language):
    advice = proposal("ledger").advice
    text = report(advice, language)
    assert phrase("why_design.offsite.place", language) in text
    assert phrase("order.note.backup.logs.proposed", language, names="Ledger", minutes=15) in text
    assert phrase("order.detail.log-minutes.proposed", language, value=15) in text
    (card,) = Diagram(briefing_of(advice), language).topology.cards.values()
    drawn = phrase("picture.note.backup-store.sized", language, size="11 TB")
    assert drawn in [note.text_before_names for note in card.notes]
    (rows,) = cells_of(acceptance_test_workbook(advice, language)).values()
    assert any(phrase("handover.trial.store.expected", language, rate=300) in row for row in rows)
    assert any(phrase("handover.trial.logs", language) in row for row in rows)
    (backup,) = json.loads(assessment_json(advice, language))["backups"]
    assert backup["logs"] == [{"workload": "Ledger", "interval_s": 900, "proposed": True}]


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_workbook_carries_the_new_keys(language):
    site = {"existing.backup": "no", "backup.host_hours": 12}
    design = design_of("ledger", site, Ledger={"backup.log_minutes": 10, "backup.server": "yes"})
    read = read_questionnaire("filled.xlsx", questionnaire_workbook(language, design), language)
    assert read.problems == ()
    assert (read.design.sites, read.design.workloads) == (design.sites, design.workloads)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_one_host_is_told_with_what_it_counts_on(language):
    text = report(advise(design_of("practice", ONE_HOST), AS_OF), language)
    assert phrase("order.note.backup.new-host", language, hours=12) in text
    assert phrase("why_design.host.restore", language) in text
