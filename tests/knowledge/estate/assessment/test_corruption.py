"""Destroyed data comes back from a backup only, in the time that the user's figures give."""

import json
import random
from dataclasses import replace
from math import inf

import pytest

from documents.report import in_one, report
from documents.schemas.assessment_json import assessment_json
from facts.design_file import parse
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.corruption.rules import RULES
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.search.trials import advice_after
from knowledge.text.catalogue import phrase, wording_catalogue
from tests.support.designs.backup_designs import (
    BACKUP,
    DAY,
    HOSTS,
    HOUR,
    NEEDS,
    advised,
    answered,
    entity,
    missed,
    rows,
)
from tests.support.designs.open_estates import estate, machines, proposed
from tests.support.each import each
from tests.support.random_systems import AS_OF, random_systems

CLUSTERED = {"product": "file-server", "deployment": "clustered", "instances": 2}


def test_a_restore_takes_the_transfer_and_the_start():
    """4,000 GB are 4,294,968 MB, or 21,475 s at 200 MB/s; the start takes 15 to 60 minutes."""
    advice = advised()
    assert rows(advice)["rto"].achieved == (22375, 25075)
    assert rows(advice)["rpo"].achieved == (DAY, DAY)
    assert assessment_of(advice).status == "met"


def test_the_off_site_figures_stand_in_and_give_the_time_of_a_disaster():
    offsite = {
        "offsite.backup": "yes",
        "offsite.backup_hours": 30,
        "offsite.restore_mb_s": 200,
        "offsite.lead_hours": 4,
    }
    advice = advised(
        dict.fromkeys(BACKUP) | offsite | {"existing.backup": "yes"}, {"survive.site": "yes"}
    )
    disaster = next(row for row in assessment_of(advice).rows if row.event == "site-loss")
    assert rows(advice)["rto"].achieved == disaster.achieved == (36775, 39475)
    assert rows(advice)["rpo"].achieved == (30 * HOUR, 30 * HOUR)


def test_controllers_and_providers_come_first_and_the_rest_last():
    """At 200 MB/s, 100 GB take 537 s, 1,100 GB 5,906 s, 5,100 GB 27,381 s, 9,100 GB 48,856 s."""
    controller = {"product": "ad-domain-controller", "instances": 2, "disk_gb": 50}
    advice = advised(app={"depends_on": "DB"}, DC=controller, DB={"disk_gb": 1000}, REST={})
    effects = assessment_of(advice).effects.effects_of_incident(Incident.CORRUPTION)
    transfers = {effect.workload: effect.outage[1] - HOUR for effect in effects}
    assert transfers == {"DC": 537, "DB": 5906, "APP": 27381, "REST": 48856}


LOST = dict.fromkeys(("rto", "rpo"), "not-met")
PARTIAL = dict.fromkeys(("rto", "rpo", "retention"), "at-risk")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "app", "statuses", "cure"),
    [
        ({"machine_backup": "none"}, {}, LOST, {"machine_backup": "from-host"}),
        ({"machine_backup": "checkpoints"}, {}, LOST, {"machine_backup": "from-host"}),
        ({"backup.hours": 25}, {}, {"rpo": "not-met"}, {"backup.hours": 24}),
        ({"backup.kept_days": 29}, {}, {"retention": "not-met"}, {"backup.kept_days": 30}),
        ({"backup.isolated": "no"}, {}, {"isolated-backup": "at-risk"}, {"backup.isolated": "yes"}),
        # 4,294,968 MB in 7 hours are 170.4 MB/s.
        ({"backup.restore_mb_s": 170}, {}, {"rto": "at-risk"}, {"backup.restore_mb_s": 171}),
        ({"backup.restore_mb_s": 100}, {}, {"rto": "not-met"}, {"backup.restore_mb_s": 171}),
        ({}, {"second_copy.data": "iscsi"}, PARTIAL, {"backup.method": "in-guests"}),
        ({"guests_use_iscsi": "yes"}, {}, PARTIAL, {"backup.method": "in-guests"}),
        (
            {},
            CLUSTERED | {"guest_storage.iscsi": "yes"},
            PARTIAL,
            {"shared_data_backup": "in-guests"},
        ),
        (
            {},
            CLUSTERED | {"guest_storage.vhd-set": "yes", "shared_data_backup": "none"},
            LOST,
            {"shared_data_backup": "from-host"},
        ),
        ({}, {"restore.loss": 60}, {"rpo": "not-met"}, {"backup.hours": 1, "restore.loss": HOUR}),
        (
            {"backup.hours": 168, "backup.kept_days": 6},
            {"restore.loss": None, "restore.back_to": None},
            {"rto": "at-risk"},
            {"backup.kept_days": 7},
        ),
    ],
)
def test_each_shortcoming_has_its_status_and_its_cure(site, app, statuses, cure):
    advice = advised(site, app)
    assert missed(advice) == statuses
    changes = cure_for_row(advice, rows(advice)[next(iter(statuses))]).changes
    assert {point.question: value for point, value in changes} == cure
    assert missed(advice_after(advice, changes)) == {}


def test_a_conceded_limit_allows_for_the_later_turn():
    """APP falls behind OTHER, and 8,000 GB take 11.9 hours before the start."""
    advice = advised(app={"restore.outage": HOUR}, OTHER={"restore.outage": 6 * HOUR})
    assert cure_for_row(advice, rows(advice)["rto"]).changes[-1][1] == 13 * HOUR


@pytest.mark.parametrize("answer", [None, "unknown"])
@pytest.mark.parametrize(
    ("question", "measure"),
    list(zip(BACKUP, ("rpo", "retention", "rto", "isolated-backup"), strict=True)),
)
def test_a_missing_figure_is_asked_for(question, measure, answer):
    advice = advised({question: answer, "existing.backup": "no" if answer else "yes"})
    assert missed(advice) == {measure: "unknown"}
    assert [key.question for key in rows(advice)[measure].missing] == [question]


def test_a_size_is_needed_only_of_what_is_restored_earlier():
    assert missed(advised(DB={"disk_gb": None})) == {}
    assert missed(advised(app={"depends_on": "DB"}, DB={"disk_gb": None})) == {"rto": "unknown"}


def test_a_provider_is_judged_by_the_backup_of_its_site():
    advice = advised(app={"depends_on": "DB"}, far={"machine_backup": "none"}, DB={"site": "B"})
    cell = briefing_of(advice).recoveries_by_workload(Incident.CORRUPTION)["APP"].cell
    assert (cell.way, cell.provider, cell.standing) == (Way.LACKS_PROVIDER, "DB", "not-met")
    assert [point.label for point, _ in cure_for_row(advice, rows(advice)["rto"]).changes] == ["B"]


@pytest.mark.slow
def test_recovery_points_are_named_and_do_not_count():
    copied = {"survive.site": "yes", "second_copy.site": "B", "second_copy.back_to": "up-to-24"}
    advice = advised({"machine_backup": "none"}, copied, far={"role": "dr"})
    assert missed(advice) == LOST
    assert phrase("why_design.backup.recovery-points", "en") in report(advice, "en")


@pytest.mark.parametrize(("survive", "count"), [("", 3), ("survive: {corruption: no},", 0)])
def test_a_limit_of_a_tier_implies_the_requirement(survive, count):
    loaded = parse(f"""
schema: 1
tiers: [{{name: Gold, {survive} restore: {{back_to: 90 d}}}}]
sites: [{{name: A, host_release: 2025, host_count: 1}}]
workloads: [{{name: APP, site: A, product: other, tier: Gold}}]
""")
    assert len(rows(advise(loaded.design, AS_OF))) == count


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_it_is_told_without_any_answer(language):
    advice = advised(dict.fromkeys(BACKUP), dict.fromkeys(NEEDS))
    assert assessment_of(advice).status == "met"
    assert Incident.CORRUPTION not in briefing_of(advice).recovery_table.incidents
    text = report(advice, language)
    for key in ("why_design.backup.only-backup", "rationale.assumed.machine_backup.from-host"):
        assert phrase(key, language) in text
    with_engineers_notes = in_one(advice, language)
    for key in ("briefing.incident.corruption", "briefing.note.clean-up"):
        assert phrase(key, language) in with_engineers_notes


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_requirement_reaches_the_table_the_decisions_and_the_json(language):
    advice = advised({"backup.restore_mb_s": 100, "backup.kept_days": 7, "backup.hours": None})
    assert briefing_of(advice).recovery_table.incidents[-1] is Incident.CORRUPTION
    assert "171 MB/s" in report(advice, language)
    found = json.loads(assessment_json(advice, language))["requirements"]
    (kept,) = (row for row in found if row["measure"] == "retention")
    assert (kept["event"], kept["required"], kept["achieved"][0]) == (
        "corruption",
        30 * DAY,
        7 * DAY,
    )


@pytest.mark.slow
@pytest.mark.parametrize("site", [{"existing.backup": "yes"}, {"machine_backup": "none"}])
@pytest.mark.parametrize(
    "app", [{}, {"tolerated.outage": DAY}, {"product": "sql-server", "tolerated.outage": 60}]
)
def test_a_missed_restore_changes_no_proposal(site, app):
    plain, asking = (
        proposed(estate(site, {"APP": app | needs}, APP=machines(1, 4, 16, 200))).assessment
        for needs in ({}, NEEDS)
    )
    assert [(item.price_code, item.count) for item in asking.order_items] == [
        (item.price_code, item.count) for item in plain.order_items
    ]


def test_each_rule_has_a_source_and_a_sentence():
    for rule in RULES:
        assert guidance()[rule.records[0]].sources
        assert f"assessment.reason.{rule.name}" in wording_catalogue()


def backed_up(seed):
    source = random.Random(seed)
    return answered(
        random_systems(seed),
        lambda _: (
            BACKUP
            | {
                "backup.restore_mb_s": source.choice((20, 200)),
                "backup.hours": source.choice((4, 48)),
            }
        ),
        lambda _: NEEDS | {"restore.outage": source.choice((2, 8, 24)) * HOUR},
    )


def assert_no_better(before, after):
    old, new = advise(before, AS_OF), advise(after, AS_OF)
    for workload in before.workloads:
        for measure in ("rto", "rpo"):
            was, now = rows(old, workload.name)[measure], rows(new, workload.name)[measure]
            assert now.status.rank <= was.status.rank
            assert was.achieved[0] <= now.achieved[0] < inf
            assert was.achieved[1] <= now.achieved[1]


@pytest.mark.release
@each("seed", range(8))
def test_more_hosts_replicas_and_sites_never_help(seed):
    design = backed_up(seed)
    larger = answered(
        design,
        lambda site: {"host_count": site["host_count"] + 2},
        lambda _: {"survive.site": "yes", "second_copy.site": "Vault"},
    )
    vault = entity("Vault", HOSTS | BACKUP | {"role": "dr", "backup.restore_mb_s": 9999})
    assert_no_better(design, replace(larger, sites=(*larger.sites, vault)))


@pytest.mark.release
@each("seed", range(6))
def test_more_data_or_less_throughput_never_shortens_a_restore(seed):
    design, source = backed_up(seed), random.Random(seed)
    assert_no_better(
        design, answered(design, lambda _: {}, lambda _: {"disk_gb": source.choice((200, 900))})
    )
    assert_no_better(design, answered(design, lambda _: {"backup.restore_mb_s": 19}, lambda _: {}))
