"""A cure keeps today's facts, covers its whole cause and weakens no requirement."""

import pytest

from documents.report import in_one, report
from facts.design_file import write
from facts.planned.values import answers_of_today, planned_values_by_question
from facts.sections.prices import Kind
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.plan.planning import plan_of
from knowledge.text.estate.order import item_description
from knowledge.text.estate.planned_changes import from_to_text
from knowledge.text.plan.customer_decisions import choice_instruction
from knowledge.text.plan.refusal_fixes import fixes_text
from knowledge.text.plan.refusals import worded_refusals
from knowledge.text.plan.row_text import decisions_in_words
from tests.support.jobs.cures import (
    advice_on,
    after_first_cure,
    build_steps,
    cures_of_plan,
    decisions_on_rows,
    text_of,
)
from tests.support.jobs.plans import after_plan
from tests.support.outputs import rationale
from tests.support.outputs.plain_texts import design_status_text
from tests.support.screens.screen_driver import plain

HOUR = 3600
ENTERPRISE = ("sql_edition: standard", "sql_edition: enterprise")
OWNED_PRODUCT = ("backup: yes}", "backup: yes, replication: yes}")


def changes_ordered(advice, language="en"):
    order = assessment_of(advice).order_items
    return [
        (item.kind, item.count, item_description(item, language)) for item in order if item.change
    ]


def summary_chapter(advice, language="en"):
    return plain(report(advice, language)).partition("\n## 2")[0]


def site_rows(advice, name):
    rows = assessment_of(advice).rows
    return [row for row in rows if (row.workload, row.event) == (name, Event.SITE)]


# --- today's value stays ---


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "values", "task"),
    [
        (
            "en",
            "from 50 to 200 Mbps",
            "Upgrade the WAN link between 仙台 and 札幌 from 50 to 200 Mbps.",
        ),
        (
            "ja",
            "50 Mbps から 200 Mbps に",
            "仙台と札幌の間の回線を 50 Mbps から 200 Mbps に増速する。",
        ),
    ],
)
def test_a_faster_line_is_ordered_built_and_named_in_summary(language, values, task):
    after = after_first_cure(advice_on(text_of("hospital-with-slow-line")))
    assert "  replica_mbps: 50\n  planned:\n    replica_mbps: 200\n" in write(after.design)
    ((kind, count, text),) = changes_ordered(after, language)
    assert (kind, count) == (Kind.LINE, 200)
    assert values in text
    assert task in summary_chapter(after, language)
    assert task in build_steps(after, language)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "verdict"),
    [
        (
            "en",
            "meets all specified requirements once the WAN link is upgraded from 50 to 200 Mbps.",
        ),
        (
            "ja",
            "回線を 50 Mbps から 200 Mbps に増速することにより、指定されたすべての要件を満たす。",
        ),
    ],
)
def test_the_design_is_met_once_the_line_is_raised(language, verdict):
    after = after_first_cure(advice_on(text_of("hospital-with-slow-line", ENTERPRISE)))
    assert briefing_of(after).overall_status is DisplayStatus.MET_IF
    assert verdict in summary_chapter(after, language)


@pytest.mark.slow
def test_a_planned_change_is_named_among_other_conditions():
    after = after_first_cure(advice_on(hourly_jobs()))
    assert "from 1 h to 30 min" in design_status_text(briefing_of(after), "en")
    assert "the vendor confirms what its replication achieves" in summary_chapter(after)


@pytest.mark.slow
def test_a_line_that_is_fast_enough_today_is_neither_ordered_nor_a_change():
    advice = advice_on(text_of("hospital-with-standard-edition"))
    assert Kind.LINE not in {item.kind for item in assessment_of(advice).order_items}
    assert "Mbps" not in summary_chapter(advice)


@pytest.mark.slow
def test_more_space_on_owned_storage_is_ordered():
    after = after_first_cure(advice_on(text_of("owned-storage-too-small")))
    site = after.design.site("A")
    size = planned_values_by_question(site)["volume_gb"]
    assert answers_of_today(site)["volume_gb"] == 9000 < 12 * 1000 < size
    values = f"from 9,000 GB to {size:,} GB"
    assert [values in row["Specification"] for row in rationale.order(report(after, "en"))] == [
        True
    ]
    assert values in build_steps(after)
    assert values in summary_chapter(after)
    assert f"9,000 GB (planned: {size:,} GB)" in plain(in_one(after, "en"))
    assert "Nothing to order" not in summary_chapter(after)
    assert f"stated as {size:,} GB" not in summary_chapter(after)


def test_owned_storage_that_is_large_enough_orders_nothing():
    advice = advice_on(text_of("owned-storage-too-small", ("volume_gb: 9000", "volume_gb: 20000")))
    assert assessment_of(advice).status is Status.MET
    assert not assessment_of(advice).order_items


def test_the_size_of_storage_that_is_still_to_be_bought_is_simply_changed():
    after = after_first_cure(advice_on(text_of("owned-storage-too-small", ("standing: yes, ", ""))))
    assert not planned_values_by_question(after.design.site("A"))
    assert after.design.site("A").answers["volume_gb"] > 12 * 1000


def in_operation(planned):
    sizes = ("volume_gb: 9000", f"volume_gb: 20000, host_edition: datacenter, planned: {planned}")
    return advice_on(text_of("owned-storage-too-small", sizes))


def test_a_further_host_is_ordered_with_its_licences():
    order = assessment_of(in_operation("{host_count: 4}")).order_items
    counts = {item.kind: item.count for item in order}
    assert (counts[Kind.SERVER], counts[Kind.WINDOWS_LICENCE]) == (1, 16)
    assert [
        item_description(item, "en").endswith("from 3 to 4 hosts") for item in order if item.change
    ]


def test_more_memory_is_ordered_for_each_host():
    ((kind, count, text),) = changes_ordered(in_operation("{host_memory: 256}"))
    assert (kind, count) == (Kind.UPGRADE, 3)
    assert text.endswith("from 200 to 256 GB")


def test_more_cores_take_more_licences():
    order = assessment_of(in_operation("{host_cores: 24}")).order_items
    assert {item.kind: item.count for item in order} == {Kind.UPGRADE: 3, Kind.WINDOWS_LICENCE: 24}


@pytest.mark.slow
def test_a_setting_is_a_task_and_no_purchase():
    advice = in_operation("{resiliency_period: 10-seconds}")
    assert not assessment_of(advice).order_items
    assert "Shorten the resiliency period at A" in build_steps(advice)


IN_OPERATION = """schema: 1
sites:
- {name: A, host_release: 2025, standing: yes, host_cores: 32, shared_storage: {iscsi: yes},
   volume_gb: 9000, local_controller: outside, %s}
- {name: B, role: dr, host_release: 2025, local_controller: outside}
links:
- {between: [A, B], replica_mbps: 1000}
workloads:
- {site: A, name: App, product: other, instances: 6, processors: 2, memory: 16, disk_gb: 100, %s}
"""
REPLICA = "wishes: {second_copy: hyper-v-replica, replica_interval: 15-minutes}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "workload", "question", "today"),
    [
        ("host_count: 2, host_memory: 64", "survive: {site: no}", "host_memory", 64),
        (
            "clusters: {plan: '2 hosts, 64 GB'}",
            "survive: {site: no}",
            "clusters.plan",
            "2 hosts, 64 GB",
        ),
        (
            "host_count: 2, host_memory: 256, wishes: {witness: nothing}",
            "survive: {site: no}",
            "wishes.witness",
            "nothing",
        ),
        (
            "host_count: 2, host_memory: 256",
            f"disaster: {{loss: 5 min}}, {REPLICA}",
            "wishes.replica_interval",
            "15-minutes",
        ),
    ],
    ids=["memory", "plan of the clusters", "witness", "replica interval"],
)
def test_a_cure_at_a_site_in_operation_is_work_still_to_do(site, workload, question, today):
    after = after_plan(advice_on(IN_OPERATION % (site, workload)).design).advice
    (change,) = briefing_of(after).conditions[0].changes
    assert change.key.question == question
    assert str(today) in str(change.today)
    assert briefing_of(after).overall_status is DisplayStatus.MET_IF
    assert from_to_text(change, "en") in build_steps(after)


# --- another vendor's replication ---


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replacements", "state"), [([], Ownership.NEW), ([OWNED_PRODUCT], Ownership.OWNED)]
)
def test_a_replication_product_is_ordered_unless_it_is_owned(replacements, state):
    assessment = assessment_of(advice_on(text_of("owned-replication", *replacements)))
    parts = assessment.blueprint.infrastructure
    assert [part.state for part in parts if part.kind is PartKind.REPLICATION_SOFTWARE] == [state]
    ordered = Kind.REPLICATION_SOFTWARE in {item.kind for item in assessment.order_items}
    assert ordered is (state is Ownership.NEW)


def hourly_jobs(count=0):
    """Systems of different products and limits, which one product replicates every hour."""
    job = "wishes: {second_copy: vendor-replication}, second_copy: {interval: 1 h}"
    sized = f"site: Main, tier: Standard, processors: 2, memory: 8, disk_gb: 100, {job}"
    text = text_of("owned-replication", OWNED_PRODUCT, ("{loss: 4 h,", "{loss: 1 h,"))
    text += f"- {{name: Files, product: file-server, {sized}}}\n"
    text += f"- {{name: Strict, product: other, disaster: {{loss: 30 min}}, {sized}}}\n"
    return text + "".join(f"- {{name: W{n}, product: other, {sized}}}\n" for n in range(count))


@pytest.mark.slow
@pytest.mark.parametrize("further", [0, pytest.param(20, marks=pytest.mark.slow)])
def test_one_cure_shortens_the_interval_of_every_system_that_misses_its_limit(further):
    advice = advice_on(hourly_jobs(further))
    assert len(decisions_on_rows(advice)) == 1
    after = after_first_cure(advice)
    assert assessment_of(after).status is Status.MET
    for workload in after.design.workloads:
        # up to two intervals are lost
        half = workload.answers["disaster.loss"] // 2
        assert answers_of_today(workload)["second_copy.interval"] == HOUR
        assert planned_values_by_question(workload) == {"second_copy.interval": half}
    assert "Change the replication interval of Strict from 1 h to 15 min." in build_steps(after)


# --- no requirement is weakened ---


@pytest.mark.slow
def test_a_second_building_does_not_survive_a_site_that_has_another_beside_it():
    advice = advice_on(text_of("campus-beside-a-far-site"))
    rows = site_rows(advice, "DB")
    assert {(row.status, row.one_location) for row in rows} == {(Status.NOT_MET, False)}
    after = after_first_cure(advice)
    assert {(row.status, row.one_location) for row in site_rows(after, "DB")} == {
        (Status.MET, False)
    }


@pytest.mark.parametrize(
    "replacements",
    [
        [("wishes: {second_copy", "second_copy: {site: none}, wishes: {second_copy")],
        [
            ("- {name: Far, role: dr, host_release: unknown}\n", ""),
            ("links:\n- {between: [Main, Far], round_trip: more, replica_mbps: 500}\n", ""),
        ],
    ],
    ids=["no copy elsewhere is stated", "only site"],
)
def test_two_buildings_without_another_place_survive_the_loss_of_one(replacements):
    rows = site_rows(advice_on(text_of("campus-beside-a-far-site", *replacements)), "DB")
    assert {(row.status, row.one_location) for row in rows} == {(Status.MET, True)}


@pytest.mark.slow
def test_no_loss_over_a_far_line_is_not_cured_by_a_second_building():
    advice = advice_on(text_of("no-loss-over-a-far-line"))
    (decision,) = decisions_on_rows(advice)
    assert decision.best_fix.is_concession
    assert not decision.best_fix.methods
    assert "two locations" not in decisions_in_words(advice, "en")[0].advice_in_full


def test_a_small_loss_over_a_far_line_is_met():
    advice = advice_on(text_of("no-loss-over-a-far-line", ("loss: 0,", "loss: 15 min,")))
    assert assessment_of(advice).status is Status.MET


ONE_SITE = """schema: 1
sites:
- {name: A, host_release: 2025, local_controller: outside}
workloads:
- {site: A, name: App, product: other, processors: 4, memory: 16, disk_gb: 300,
   survive: {site: yes}, disaster: {outage: %s}}
"""


@pytest.mark.slow
def test_a_second_building_is_offered_as_a_concession_where_nothing_else_is_fast_enough():
    advice = advice_on(ONE_SITE % "10 min")
    (decision,) = plan_of(advice).decisions
    looser_limit, building = decision.fixes
    assert (looser_limit.is_concession, looser_limit.narrowed_sites) == (True, ())
    assert building.narrowed_sites == ("A",)
    choice = choices_of(advice, decision)[1]
    label = choice_instruction(advice, decision, choice, "en")
    assert label.startswith("If ")
    assert "only for the loss of one building" in label
    assert "建物 1 棟の被災に限る" in choice_instruction(advice, decision, choice, "ja")


@pytest.mark.slow
def test_another_site_comes_before_a_second_building():
    after = after_first_cure(advice_on(ONE_SITE % "4 h"))
    assert {(row.status, row.one_location) for row in site_rows(after, "App")} == {
        (Status.MET, False)
    }


@pytest.mark.slow
def test_no_cure_drops_the_recovery_points_of_exchange():
    advice = advice_on(text_of("exchange-with-recovery-points"))
    assert "availability group" not in decisions_in_words(advice, "en")[0].advice_in_full
    assert not cures_of_plan(advice)


@pytest.mark.slow
def test_exchange_without_recovery_points_is_cured_by_a_group():
    advice = advice_on(text_of("exchange-with-recovery-points", ("back_to: longer, ", "")))
    assert "database availability group" in decisions_in_words(advice, "en")[0].advice_in_full
    assert assessment_of(after_first_cure(advice)).status is Status.MET


@pytest.mark.slow
def test_no_way_out_leaves_a_third_site_without_its_copy():
    advice = advice_on(text_of("third-copy-of-storage-replica"))
    way_out = decisions_in_words(advice, "en")[0].advice_in_full
    assert "Hyper-V Replica" in way_out
    assert "Deployment" not in way_out
    clustered = ("product: file-server,", "product: file-server, deployment: clustered,")
    after = advice_on(text_of("third-copy-of-storage-replica", clustered))
    assert assessment_of(after).status is not Status.MET


def test_a_third_copy_by_hyper_v_replica_is_plainly_met():
    advice = advice_on(
        text_of("third-copy-of-storage-replica", ("storage-replica", "hyper-v-replica"))
    )
    assert briefing_of(advice).overall_status is DisplayStatus.MET
    assert assessment_of(advice).blueprint.machines_at("C")


# --- a better edition ---


@pytest.mark.slow
def test_enterprise_cures_a_database_whose_standard_edition_lags():
    advice = advice_on(text_of("hospital-with-standard-edition"))
    (decision,) = decisions_on_rows(advice)
    assert [
        (point.question, value) for point, value in decision.best_fix.changed_answers.items()
    ] == [("sql_edition", "enterprise")]
    after = after_first_cure(advice)
    assert assessment_of(after).status is Status.MET
    assert not any(row.one_location for row in site_rows(after, "電子カルテDB"))


@pytest.mark.slow
def test_a_database_with_enterprise_needs_no_cure():
    advice = advice_on(text_of("hospital-with-standard-edition", ENTERPRISE))
    assert briefing_of(advice).overall_status is DisplayStatus.MET


@pytest.mark.slow
def test_a_better_edition_of_owned_licences_is_ordered():
    owned = ("daily_change_percent: 5", "daily_change_percent: 5\n  existing: {sql_licences: yes}")
    after = after_first_cure(advice_on(text_of("hospital-with-standard-edition", owned)))
    ((kind, cores, text),) = changes_ordered(after)
    assert (kind, cores) == (Kind.SQL_LICENCE, 8)
    assert "from “Standard” to “Enterprise”" in text


# --- one shortage, one decision ---

BACK = (
    "- {name: Apps, site: Office",
    "- {name: Shop, site: Branch, product: other, processors: 2, memory: 8, disk_gb: 900, "
    "survive: {site: yes}, second_copy: {site: Office}, disaster: {loss: 15 min, outage: 4 h}}\n"
    "  - {name: Apps, site: Office",
)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replacements", "short_sites"),
    [([], 1), ([BACK], 1), ([BACK, ("{iscsi: yes},", "{iscsi: yes}, volume_gb: 4400,")], 2)],
    ids=["one way", "both ways", "both short"],
)
def test_a_replica_site_that_is_short_of_disk_gives_one_decision(replacements, short_sites):
    advice = advice_on(text_of("replica-site-short-of-disk", *replacements))
    assert [
        {point.question for point in step.best_fix.named} for step in decisions_on_rows(advice)
    ] == [{"volume_gb"}] * short_sites
    times = [row for row in site_rows(advice, "Apps") if row.measure in (Measure.RTO, Measure.RPO)]
    assert [row.reason for row in times] == ["no-room-at-target"] * 2
    assert after_plan(advice.design).assessment.status is Status.MET


def test_a_replica_site_with_enough_disk_is_plainly_met():
    advice = advice_on(
        text_of("replica-site-short-of-disk", ("volume_gb: 2000", "volume_gb: 6000"))
    )
    assert briefing_of(advice).overall_status is DisplayStatus.MET


@pytest.mark.slow
def test_a_slow_line_is_one_step_and_the_system_that_needs_more_than_the_line_another():
    advice = advice_on(text_of("hospital-with-slow-line"))
    assert len(decisions_on_rows(advice)) == 2
    line, system = decisions_in_words(advice, "en")[:2]
    assert "Mbps" in line.advice_in_full
    assert "Enterprise" in system.advice_in_full


@pytest.mark.slow
def test_a_way_out_by_a_second_building_is_called_a_concession():
    advice = advice_on(ONE_SITE % "10 min")
    (refusal,) = worded_refusals(advice, "en")
    assert "As a concession, require it only for the loss of one building" in fixes_text(
        advice, refusal, "en"
    )
