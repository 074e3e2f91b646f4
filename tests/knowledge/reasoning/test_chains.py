"""Rules that have other rules' conclusions as premises, and how `why` shows them."""

import re
from functools import partial

import pytest

from cli.main import main
from knowledge.decisions import GUEST_CLUSTER
from knowledge.reasoning.premises import field_name_of_premise, link, premise_of_field
from knowledge.reasoning.rule_base import all_rules
from knowledge.rules import NO, YES, Absent, Need, Stage, Task, in_stage, rule, when
from tests.support.finished_designs import finished

DESIGN = """\
schema: 1
sites:
  - {name: A, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
  - {name: B, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, role: dr}
links:
  - {between: [A, B], connected: yes, trust: same-domain}
workloads:
  - {name: DB, site: A, product: sql-server, deployment: fci, guest_storage: {iscsi: yes}}
  - {name: APP, site: A, product: other, survive: {host: yes, site: yes}, second_copy: {site: B}}
"""
X, TASK = Need(what="x"), Task(id="t")


advice_on = partial(finished, as_of="2026-12-25")


def chain(advice, rule_name):
    """The rules from the first premise to a rule."""
    reason = next(item for item in advice.reasons.values() if item.rule == rule_name)
    keys = [key for fact in reason.facts if premise_of_field(fact.field) for key in fact.reference]
    earlier = [advice.reasons[key].rule for key in keys if key in advice.reasons]
    return [*(chain(advice, earlier[0]) if earlier else []), rule_name]


@pytest.mark.parametrize(
    "rules",
    [
        ["deployment_needs_a_guest_cluster", "guest_cluster_needs_shared_storage"],
        [
            "guest_nodes_need_a_path_to_their_storage",
            "path_over_iscsi_needs_a_network_of_the_guests",
            "guest_cluster_on_iscsi_gets_a_network_of_its_own",
        ],
        ["cluster_that_replicates_needs_a_broker", "replica_needs_a_broker_at_a_clustered_site"],
        [
            "guest_cluster_on_a_host_cluster_makes_two_layers",
            "guest_cluster_stands_on_a_host_cluster",
        ],
    ],
    ids=lambda rules: rules[-1],
)
def test_each_reason_names_its_premise(rules):
    assert chain(advice_on(DESIGN), rules[-1]) == rules


def test_a_chain_stops_where_its_premise_is_missing():
    advice = advice_on(DESIGN.replace("{iscsi: yes}", "{vhd-set: yes}"))
    fired = {reason.rule for reason in advice.reasons.values()}
    assert "guest_nodes_need_a_path_to_their_storage" in fired
    assert "path_over_iscsi_needs_a_network_of_the_guests" not in fired
    assert advice.decision("network.iscsi-guest", "A").chosen == "nothing"


def test_an_unknown_answer_leaves_the_whole_chain_open():
    advice = advice_on(DESIGN.replace("deployment: fci", "deployment: unknown"))
    statuses = {reason.rule: reason.status for reason in advice.reasons.values()}
    assert statuses["guest_cluster_needs_shared_storage"] == "open"
    assert statuses["guest_cluster_stands_on_a_host_cluster"] == "open"


@pytest.mark.parametrize(
    ("about", "steps"),
    [
        (
            ["--decision", "network.iscsi-guest/A"],
            ["An iSCSI network for the guests is needed", "A path from every guest node"],
        ),
        (["--decision", "replica_broker/A"], ["A Hyper-V Replica Broker is needed"]),
        (["--finding", "combined-clustering"], ["Operation of clusters in both hosts and guests"]),
    ],
)
def test_why_numbers_each_step_and_refers_to_it(about, steps, tmp_path):
    design, output = tmp_path / "design.yaml", tmp_path / "why.txt"
    design.write_text(DESIGN, encoding="utf-8")
    main(["why", str(design), "--full", "--lang", "en", "-o", str(output), *about])
    text = " ".join(output.read_text(encoding="utf-8").split())
    for step in steps:
        number = re.search(rf"(R\d+)\W+{step}", text)
        assert number, step
        assert re.search(rf"\({number[1]}\)", text)


def test_the_rule_base_chains_within_three_stages():
    stages = {item.stage for item in all_rules() if item.patterns}
    assert stages >= {Stage.GROUND_WORKLOAD, Stage.COPIES, Stage.SETTLEMENT}


def linked(first, second, premise=X):
    concluding = in_stage(first, rule("first", then=X, cites="c"))
    asking = in_stage(second, rule("second", when(premise), then=TASK, cites="c"))
    return link([*concluding, *asking])[1]


def test_a_premise_of_the_same_stage_is_left_to_the_engine():
    assert linked(Stage.NEEDS, Stage.NEEDS).patterns == (X,)


@pytest.mark.parametrize(
    ("stage", "premise", "conditions"),
    [
        (Stage.OPTIONS, X, {"needs_x": YES}),
        (Stage.OPTIONS, Absent(X), {"needs_x": NO}),
        (Stage.PLATFORM, X, {"workload_needs_x": YES}),
        (Stage.COPIES, GUEST_CLUSTER.chosen(), {"guest_layer_is_guest_cluster": YES}),
    ],
)
def test_a_premise_of_an_earlier_stage_becomes_a_condition(stage, premise, conditions):
    second = linked(Stage.NEEDS, stage, premise)
    assert (second.given, second.patterns) == (conditions, ())
    assert [premise_of_field(field) for field in conditions] == list(second.settled)


@pytest.mark.parametrize(
    ("first", "second", "premise", "message"),
    [
        (Stage.OPTIONS, Stage.NEEDS, X, "not complete"),
        (Stage.NEEDS, Stage.OPTIONS, GUEST_CLUSTER.chosen(), "not complete"),
        (Stage.PLATFORM, Stage.OPTIONS, X, "another kind of subject"),
        (Stage.NEEDS, Stage.OPTIONS, TASK, "not Task"),
    ],
)
def test_a_premise_that_cannot_be_known_is_refused(first, second, premise, message):
    with pytest.raises(ValueError, match=message):
        linked(first, second, premise)


def test_every_premise_is_found_again_by_its_field():
    for item in all_rules():
        for pattern in item.patterns:
            assert premise_of_field(field_name_of_premise(pattern)).pattern == pattern
        for premise in item.settled:
            assert premise_of_field(premise.field) == premise
