"""A recommended fix invents no fact, keeps the cluster, and concedes as little as it can."""

from dataclasses import replace

import pytest

from hyperv_ha_advisor import assess, choose, load
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.plan.planning import plan_of
from knowledge.search.changes import Point, answer_at, design_with_changes
from tests.support.jobs.plans import EXAMPLES, advice_on_faulty, after_plan, faulty, reopened
from tests.support.long_proofs import thinned_product


def facts_of(advice):
    """How far apart the places are, and what each application is."""
    design, blueprint = advice.design, blueprint_of(advice)
    facts = {
        ("near", link.name) for link in design.links if link.answers.get("round_trip") == "up-to-5"
    }
    for cluster in blueprint.clusters.values():
        if cluster.stretched and not cluster.storage.is_replicated_asynchronously:
            facts |= {("within 5 ms", cluster.site)}
            facts |= {("within 1 ms", cluster.site)} if cluster.is_campus_cluster else set()
    for name, workload in blueprint.workloads.items():
        if workload.product == "other" and not workload.stateful:
            facts.add(("stateless", name))
        if answer_at(advice, Point("workload", (name,), "cluster_aware")).value in (
            "yes",
            "generic",
        ):
            facts.add(("can be clustered", name))
    return facts


def strained(design, how):
    """The design with a harder target for two systems, or with a tenth of its bandwidth."""
    if how == "bandwidth":
        links = blueprint_of(assess(design).advice).links.values()
        points = (Point("link", tuple(sorted(link.between)), "replica_mbps") for link in links)
        changes = [
            (at, max(1, design.link(*at.names).answers.get(at.question, 50) // 10)) for at in points
        ]
    else:
        answers = {
            "rpo": {"survive.site": "yes", "disaster.loss": 0},
            "rto": {"tolerated.outage": 60},
        }
        others_first = sorted(design.workloads, key=lambda own: own.answers["product"] != "other")
        changes = [
            (Point("workload", (workload.name,), question), value)
            for workload in (others_first[0], others_first[-1])
            for question, value in answers[how].items()
        ]
    return design_with_changes(replace(design, signed=()), changes)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "how"),
    thinned_product(sorted(EXAMPLES.glob("*.yaml")), ["rpo", "rto", "bandwidth"], every=8),
    ids=lambda value: getattr(value, "stem", None),
)
def test_a_fix_invents_nothing(path, how):
    advice = assess(strained(load(path), how)).advice
    after = plan.after if (plan := plan_of(advice)) else advice
    known = facts_of(advice)
    near = (link for link in advice.design.links if ("near", link.name) in known)
    assert facts_of(after) <= known | {
        ("within 5 ms", end) for link in near for end in link.between
    }


@pytest.mark.slow
def test_a_slow_link_is_widened_and_the_sites_stay_apart():
    (step,) = plan_of(advice_on_faulty("slow-link-to-osaka")).decisions
    assert [point.question for point in step.best_fix.changed_answers] == ["replica_mbps"]
    assert set(blueprint_of(step.best_fix.after).sites) == {"Tokyo", "Osaka"}


@pytest.mark.slow
def test_a_stateful_vm_gets_the_quickest_restart_and_no_partner():
    (step,) = plan_of(advice_on_faulty("stateful-vm-in-a-hurry")).decisions
    # 120 s for the restart, after a wait of 10 s or of 240 s.
    limits = [
        fix.changed_answers[Point("workload", ("MES",), "tolerated.outage")] for fix in step.fixes
    ]
    assert limits == [180, 360]
    with pytest.raises(ValueError, match="no choice 'cure'"):
        choose(faulty("stateful-vm-in-a-hurry"), step.id, "cure")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stem", "edits", "question"),
    [
        ("stateful-vm-in-a-hurry", [("cluster_aware: no, ", "")], "cluster_aware"),
        ("database-without-loss", [], "round_trip"),
    ],
)
def test_an_option_that_needs_a_fact_comes_second_and_leaves_a_condition(stem, edits, question):
    advice = assess(design := faulty(stem, *edits)).advice
    (step,) = plan_of(advice).decisions
    first, second, _ = choices_of(advice, step)
    assert (first.id, second.id, second.is_recommended) == ("concede", "cure", False)
    briefing = briefing_of(reopened(choose(design, step.id, "cure")).advice)
    assert briefing.overall_status == "met-if"
    assert question in {own.key.question for one in briefing.conditions for own in one.changes}


@pytest.mark.slow
def test_a_cheaper_copy_does_not_cost_the_other_vms_their_cluster():
    blueprint = after_plan(faulty("file-copies-too-slow")).assessment.blueprint
    assert blueprint.clusters_at("Main")[0].clustered
    assert blueprint.workloads["Shares"].copy.kind == "hyper-v-replica"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "seconds", "copy"),
    [
        ("file-server", 60, "hyper-v-replica"),
        ("other", 60, "hyper-v-replica"),
        ("exchange", 300, "application"),
    ],
)
def test_an_rpo_of_zero_goes_to_the_worst_case_of_the_best_method(product, seconds, copy):
    result = after_plan(faulty("files-without-loss", ("file-server", product)))
    assert result.advice.design.workload("Shares").answers["disaster.loss"] == seconds
    assert (result.status, result.assessment.blueprint.workloads["Shares"].copy.kind) == (
        "met",
        copy,
    )


def told_changes(design):
    steps = plan_of(assess(design).advice).steps
    return [
        {at.question: value for at, value in own.best_fix.changed_answers.items()} for own in steps
    ]


def test_a_shortage_does_not_make_a_host_the_fix_for_a_missing_witness():
    design = faulty(
        "stateful-vm-in-a-hurry",
        (
            "host_count: 3, host_memory: 256",
            "host_count: 2, host_installed_memory: 128, wishes: {witness: nothing}",
        ),
        ("instances: 1", "instances: 4"),
        ("2 min", "15 min"),
    )
    assert told_changes(design) == [{"wishes.witness": "disk"}, {"host_installed_memory": 192}]


@pytest.mark.slow
def test_express_gets_the_smallest_edition_that_has_an_availability_group():
    design = faulty(
        "stateful-vm-in-a-hurry",
        ("other, instances: 1, cluster_aware: no", "sql-server, sql_edition: express"),
    )
    assert after_plan(design).advice.design.workload("MES").answers["sql_edition"] == "standard"


@pytest.mark.slow
def test_a_replica_is_sent_no_more_often_than_its_rpo_needs():
    design = faulty(
        "files-without-loss",
        (
            "loss: 0}",
            "loss: 15 min}, wishes: {replica_interval: 15-minutes, second_copy: hyper-v-replica}",
        ),
    )
    assert told_changes(design) == [{"wishes.replica_interval": "5-minutes"}]
