"""The state shown for each rule, against fresh runs of the engine on the same facts."""

import random
from dataclasses import replace
from functools import cache

import pytest

from documents.reference.markup import Markup
from documents.reference.states import rule_outcome_line
from facts.cluster_plan import cluster_names_by_site
from facts.question_bank import UNKNOWN
from facts.releases import RELEASE_RANGES
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import facts_of
from knowledge.reasoning.engine.reasoner import SURE
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.reasoning.rule_base import reasoners_by_stage
from knowledge.reference.rule_states import RuleState, Unmet, rule_states
from knowledge.reference.rules_by_record import rule_groups_citing
from knowledge.rules import Absent, Conclusion, FieldRecord
from tests.support.finished_designs import finished
from tests.support.knowledge.scenario_files import advice_for, scenarios

DESIGN = """
schema: 1
house_rules: {{combined_clustering: {house_rule}}}
sites:
  - {{name: Main, host_release: {release}, {hosts}, wishes: {{platform: host-cluster}},
     shared_storage: {{iscsi: yes}}, persistent_reservation: {{iscsi: yes}}}}
workloads:
  - {{name: Mail, site: Main, product: exchange, product_release: 2010, guest_system: 2008R2}}
  - {{name: Web, site: Main, product: web-server, guest_system: 2008R2}}
"""


def advised(release="2012", house_rule="discourage", hosts="host_count: 3"):
    return finished(
        DESIGN.format(release=release, house_rule=house_rule, hosts=hosts), "2026-12-22"
    )


@cache
def all_sentences():
    return list(dict.fromkeys(one for record in guidance() for one in rule_groups_citing(record)))


@cache
def worded(outcome, applied):
    return [rule_outcome_line(outcome, applied, Markup(language)) for language in ("en", "ja")]


def fresh_run(advice, kind, name):
    values = {field: fact.value for field, fact in facts_of(advice, kind, name).items()}
    stages = [reasoner for stage, reasoner in reasoners_by_stage().items() if stage.subject == kind]
    runs = (
        stage.run_without_cache(tuple(values[field] for field in stage.read)) for stage in stages
    )
    return values, [derivation for run in runs for derivation in run]


def check_failing(outcome, applied, values, run):
    failing, rule = outcome.failing, applied.rules[0]
    if isinstance(failing, Unmet):
        assert values[failing.field] != UNKNOWN
        assert not failing.test.holds(values[failing.field])
    elif isinstance(failing, Conclusion):
        assert not any(derived.conclusion.matches(failing) for derived in run)
    elif isinstance(failing, Absent):
        assert any(derived.conclusion.matches(failing.pattern) for derived in run)
    else:
        fields = [cited.field for cited in rule.cites if isinstance(cited, FieldRecord)]
        looked_up = {record for field in fields for record in values[field].split(",")}
        assert set(applied.records) - set(rule.records) - looked_up, rule.name


def check_missing(outcome, advice, name):
    answers = resolved_answers_of(advice)
    for entity, question in outcome.missing:
        kind, _, other = entity.partition(":")
        if kind in ("site", "workload"):
            given = (answers.sites if kind == "site" else answers.workloads)[other or name]
            assert given[question].value in (UNKNOWN, *RELEASE_RANGES), (entity, question)


def subjects(advice):
    for site, clusters in cluster_names_by_site(advice.design).items():
        for name in clusters if clusters[0] in advice.clusters else [site]:
            yield "site", site, name
    for first, *_ in advice.profiles:
        yield "workload", first, first


def check(advice):
    shown = [
        (one, outcome)
        for one in all_sentences()
        for outcome in rule_states(advice).outcomes_of_rule_group(one)
    ]
    for kind, name, shown_as in subjects(advice):
        values, run = fresh_run(advice.of_cluster(shown_as), kind, name)
        marked, disputed = {state: set() for state in RuleState}, set()
        for applied, outcome in shown:
            if shown_as not in outcome.names or applied.rules[0].stage.subject != kind:
                continue
            assert all(worded(replace(outcome, names=("A",)), applied))
            names = {rule.name for rule in applied.rules}
            marked[outcome.state] |= names
            if outcome.state is RuleState.NOT_FIRED:
                check_failing(outcome, applied, values, run)
            elif any(guidance()[record].conflicts_with for record in applied.records):
                disputed |= names
            elif outcome.state is RuleState.OPEN:
                assert outcome.missing, names
            check_missing(outcome, advice, name)
        activated = {derived.rule for derived in run}
        sure = {derived.rule for derived in run if derived.held == SURE}
        assert (
            marked[RuleState.FIRED] | marked[RuleState.OPEN] | marked[RuleState.OVERRULED]
            == activated
        )
        assert sure - disputed <= marked[RuleState.FIRED] <= sure
        assert marked[RuleState.OVERRULED] <= disputed


@pytest.mark.release
def test_states_equal_the_activations_in_some_scenarios():
    for scenario in random.Random(1).sample(scenarios(), 6):
        check(advice_for(scenario.name))


@pytest.mark.release
@pytest.mark.parametrize("file", sorted({scenario.file for scenario in scenarios()}))
def test_states_equal_the_activations_in_every_scenario(file):
    for scenario in scenarios():
        if scenario.file == file:
            check(advice_for(scenario.name))


def lines(advice, record):
    applied = rule_groups_citing(record)[0]
    return [
        worded(outcome, applied)[0]
        for outcome in rule_states(advice).outcomes_of_rule_group(applied)
    ]


def test_a_rule_fires_waits_or_fails_with_the_release():
    record = "guest-cluster-iscsi-only"
    assert lines(advised("2008R2"), record) == ["**Fired** Mail, Web"]
    (line,) = lines(advised("2012"), record)
    assert line.startswith("**Not fired** Mail, Web")
    assert "2008 R2" in line
    (outcome,) = rule_states(advised("unknown")).outcomes_of_rule_group(
        rule_groups_citing(record)[0]
    )
    assert (outcome.state, outcome.missing) == (RuleState.OPEN, (("site:Main", "host_release"),))


def test_a_rule_on_the_table_of_products_fires_for_its_product_only():
    fired, other = lines(advised(), "exchange-replica-not-supported")
    assert fired == "**Fired** Mail"
    assert other.startswith("**Not fired** Web")
    assert "Exchange" in other


def test_the_house_rule_overrules_the_other_view():
    record = "combined-clustering-discouraged"
    assert RuleState.FIRED in rule_states(advised()).states_of_activated_rules_citing(record)
    assert rule_states(advised(house_rule="allow")).states_of_activated_rules_citing(record) == [
        RuleState.OVERRULED
    ]
    assert "combined-clustering-recommended" in lines(advised(house_rule="allow"), record)[0]


def test_clusters_that_differ_have_states_of_their_own():
    advice = advised("2022", hosts='clusters: {plan: "general: 3 hosts; Exchange: 2 hosts"}')
    fired, other = lines(advice, "two-nodes-need-a-witness")
    assert fired == "**Fired** Main-Exchange"
    assert other.startswith("**Not fired** Main-1")
