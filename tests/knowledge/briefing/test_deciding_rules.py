"""Why names the rules that decided, and only rules that fired."""

from dataclasses import replace

import pytest

from documents.explanations.short_why import explain_decisions_briefly
from facts.design_file import load
from knowledge.advice import Reason
from knowledge.briefing.deciding_rules import (
    MAX_RULES,
    ChosenBy,
    RuleSide,
    deciding_rules_for_architecture,
    deciding_rules_for_site,
    deciding_rules_for_system,
    who_chose_method,
)
from knowledge.estate.blueprint.model import Event
from knowledge.guidance import guidance
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.variants import adopted, recommended
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.deciding_rules import (
    explain_chosen_variant,
    explain_site_platform,
    explain_system_method,
)
from tests.support.finished_designs import finished
from tests.support.long_proofs import thinned
from tests.support.paths import ROOT
from tests.support.random_designs import random_design
from tests.support.random_systems import AS_OF

DESIGN = """
schema: 1
sites:
- {name: Head, host_release: %s}
workloads:
- {name: ERP, site: Head, processors: 4, memory: 16, disk_gb: 100, product: %s}
"""
CLUSTER = "2025, host_count: 3, shared_storage: {fc-san: yes}"
URGENT = "sql-server, tolerated: {outage: 1 min}"


def advice_on(workload, site=CLUSTER):
    return finished(DESIGN % (site, workload), AS_OF, propose=True)


def table_of(advice, name="ERP"):
    return method_table(advice, name, phrase("methods.new-site", "en"))


def picked(rules):
    return [(rule.side, rule.record) for rule in rules]


@pytest.mark.slow
def test_the_rule_against_a_restart_comes_first_where_the_limit_is_under_two_minutes():
    table = table_of(advice_on(URGENT))
    rules = picked(deciding_rules_for_system(table, Event.HOST))
    assert rules[0] == (RuleSide.AGAINST, "host-cluster-restart-takes-minutes")
    assert (RuleSide.FOR, "sql-availability-group") in rules
    assert rules[-1] == (RuleSide.RECOVERS, "guest-failover-within-a-minute")
    reason = explain_system_method(table, Event.HOST, "en").reason
    assert "2 to 6 min" in reason
    assert "the RTO is 1 min" in reason


def test_nothing_is_held_against_a_restart_that_is_in_time():
    table = table_of(advice_on("sql-server, tolerated: {outage: 1 h}"))
    rules = deciding_rules_for_system(table, Event.HOST)
    assert {rule.side for rule in rules if rule.method.id == "host-cluster"} <= {
        RuleSide.FOR,
        RuleSide.RECOVERS,
    }
    assert (RuleSide.RECOVERS, "host-cluster-restarts-machines") in picked(rules)


def test_a_ban_of_the_vendor_is_named_with_the_product():
    why = explain_system_method(
        table_of(advice_on("exchange, tolerated: {outage: 1 min}")), Event.HOST, "en"
    )
    (ban,) = (rule for rule in why.rules if rule.records == ("exchange-no-shared-disk-cluster",))
    assert "Exchange" in ban.premise


@pytest.mark.slow
def test_unrelated_servers_are_explained_although_a_trial_divides_them():
    design = load(ROOT / "examples" / "sized-vmware-exit-2025.yaml").design
    rules = deciding_rules_for_system(table_of(recommended(design, AS_OF), "Files"), Event.SITE)
    assert (RuleSide.RECOVERS, "replica-is-started-by-hand") in picked(rules)


def test_a_site_names_what_rules_out_its_cluster():
    advice = advice_on("other", "2022, host_count: 2, host_trust: workgroup")
    first, *_ = picked(deciding_rules_for_site(advice, "Head"))
    assert first == (RuleSide.AGAINST, "workgroup-cluster-for-machines-2025")


def test_only_what_the_user_wrote_is_called_stated():
    def origin(advice):
        return who_chose_method(table_of(advice).method_row(Event.HOST, "application"))

    proposed = advice_on(URGENT)
    taken = recommended(replace(adopted(proposed.design), proposed={}), AS_OF)
    assert origin(advice_on(f"{URGENT}, deployment: ag")) is ChosenBy.STATED
    assert origin(proposed) is ChosenBy.RULES
    assert origin(taken) is ChosenBy.RULES


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_verb_gives_the_same_rules(language):
    advice = advice_on(URGENT, "2025")
    table = method_table(advice, "ERP", phrase("methods.new-site", language))
    whys = {
        "": explain_chosen_variant(advice, language),
        "platform/Head": explain_site_platform(advice, "Head", language),
        "pair/ERP": explain_system_method(table, Event.HOST, language),
    }
    for decision, why in whys.items():
        told = explain_decisions_briefly(advice, language, decision).partition(why.headline)[2]
        assert why.rules
        for number, rule in enumerate(why.rules, 1):
            assert f"{number}. {rule.premise} → {rule.conclusion}\n" in told
            assert f"{rule.statement} [{rule.records[0]}]" in told


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(6), 2))
def test_the_rules_are_few_and_have_fired(seed):
    advice, language = recommended(random_design(seed, workloads=2), AS_OF), LANGUAGES[seed % 2]
    table, site = table_of(advice, advice.design.workloads[0].name), advice.design.sites[0].name
    picks = [deciding_rules_for_architecture(advice), deciding_rules_for_site(advice, site)]
    picks += [deciding_rules_for_system(table, event) for event in (Event.HOST, Event.SITE)]
    for rules in picks:
        assert len(rules) <= MAX_RULES
        for rule in rules:
            if isinstance(rule.fired, Reason):
                assert rule.advice.reasons[rule.fired.id] == rule.fired
            else:
                assert rule.fired in rule.check.chain
    whys = [explain_chosen_variant(advice, language), explain_site_platform(advice, site, language)]
    whys += [explain_system_method(table, event, language) for event in (Event.HOST, Event.SITE)]
    for why in whys:
        assert why.headline
        for card in why.rules:
            assert card.premise
            assert card.statement
            assert set(card.records) <= guidance().keys()
