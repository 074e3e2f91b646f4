"""Why: every chain ends in answers, tables or what no rule says, and is bounded."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cache

import pytest

from facts.design import Design
from knowledge.advice import Advice, Fact
from knowledge.guidance import guidance
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.missing_conclusions import facts_of_site_or_profile
from knowledge.reasoning.explain.reason_links import Lost, More, Nothing
from knowledge.reasoning.explain.rejected_options import why_option_lost
from knowledge.reasoning.rule_base import all_rules
from knowledge.rules import Stage, conditions_of
from knowledge.verdicts import VERDICTS
from tests.support.designs.explained_designs import (
    NAMES,
    SOME_SCENARIOS,
    _design,
    advice_on,
)
from tests.support.example_advice import AS_OF
from tests.support.finished_designs import finished
from tests.support.knowledge.reason_chains import Chains, Read

SETTLED = ("given", "assumed", "unknown", "not asked")
EARLY = (Stage.GROUND_SITE, Stage.GROUND_WORKLOAD, Stage.NEEDS)
SITE = "schema: 1\nsites: [{name: S, host_release: 2022, host_count: 2%s}]\nworkloads: [%s]\n"


def advised(site: str, *workloads: str) -> Advice:
    return finished(SITE % (site, ", ".join(f"{{{one}}}" for one in workloads)), AS_OF)


@cache
def facts_behind(name: str) -> tuple[Read, ...]:
    """All that the conclusions of one advice rest on."""
    advice = advice_on(name)
    chains = Chains(advice)
    found = [read for one in advice.decisions for read in chains.of_decision(one.id)]
    for noted in (*advice.findings, *advice.tasks):
        found += chains.of_reasons(noted.reasons)
    return tuple(found)


def absent_in(reads: Iterable[Read]) -> list[Nothing]:
    """The conclusions that no rule drew and that something rests on."""
    found = (link for one in reads for link in one.links if isinstance(link, Nothing))
    return list(dict.fromkeys(found))


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_every_chain_ends_in_answers_tables_or_what_nothing_says(name: str) -> None:
    for one in facts_behind(name):
        if one.fact.question:
            assert one.fact.origin in SETTLED, one.fact
            assert all(isinstance(link, Fact) and link.question for link in one.links)
        else:
            assert one.links, one.fact
            assert not isinstance(one.links[0], More)


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_what_is_absent_is_absent_because_of_the_facts_told(name: str) -> None:
    """Every rule that would have drawn the conclusion asks for another value of one of them."""
    give_way = {
        (one.rule, one.name)
        for one in advice_on(name).reasons.values()
        if one.status == "overruled"
    }
    for nothing in absent_in(facts_behind(name)):
        if nothing.kind == "workload":
            continue
        facts = {one.field: one.value for one in nothing.facts}
        for rule in all_rules():
            slots = dict(nothing.slots).items()
            draws = any(one.kind == nothing.kind and slots <= {*one.slots} for one in rule.then)
            if (rule.name, nothing.names[0]) in give_way:
                continue
            if draws and rule.stage in EARLY and rule.stage.subject == nothing.subject:
                conditions = conditions_of(rule, guidance())
                read = [
                    (test, facts[field]) for field, test in conditions.items() if field in facts
                ]
                assert any(not test.possibly(value) for test, value in read), rule.name


def test_a_host_cluster_is_possible_because_nothing_speaks_against_one_storage() -> None:
    advice = advised(
        ", shared_storage: {fc-san: yes}, persistent_reservation: {fc-san: yes}",
        "name: P, site: S, product: print-server",
    )
    found = absent_in(Chains(advice).of_decision("platform/site:S"))
    assert {dict(one.slots)["option"] for one in found} == {"fc-san"}
    assert "shared_storage_fc_san" in {fact.field for fact in found[0].facts}


def test_the_workloads_of_a_site_without_a_need_say_why_there_is_none() -> None:
    none = "guest-system: no, service: no, host: no, maintenance: no"
    storage = ", shared_storage: {fc-san: yes}, persistent_reservation: {fc-san: yes}"
    advice = advised(storage, f"name: A, site: S, product: other, survive: {{{none}}}")
    behind = Chains(advice).behind
    fact = facts_of_site_or_profile(advice, "site", "S")["workload_needs_host_cluster"]
    (nothing,) = behind.direct_origins("site", "S", fact)
    assert isinstance(nothing, Nothing)
    assert nothing.names == ("A",)
    told = {(one.field, one.value) for one in nothing.facts}
    assert ("survive_host", "no") in told


def lost_in(advice: Advice, topic: str, name: str, option: str) -> Lost | None:
    return why_option_lost(advice, advice.decision(topic, name), option)


BOTH = ", shared_storage: {fc-san: yes, iscsi: yes}%s"
PRINT = "name: P, site: S, product: print-server"


def test_each_criterion_is_named_where_it_decides() -> None:
    plain = advised(BOTH % "", PRINT)
    # two that nothing speaks for or against: the order of the topic
    assert lost_in(plain, "host_storage", "S", "iscsi") == Lost("order", "fc-san")
    assert lost_in(plain, "host_storage", "S", "fc-san") is None
    # nobody has smb3 here
    assert lost_in(plain, "host_storage", "S", "smb3") == Lost("barred", "fc-san")
    wish = advised(BOTH % ", wishes: {host_storage: iscsi}", PRINT)
    assert lost_in(wish, "host_storage", "S", "fc-san") == Lost("wished", "iscsi")
    # VHD has nothing against it, VHDX a recommendation
    assert lost_in(plain, "disk_format", "S", "vhd") == Lost("merits", "vhdx")
    planned = advised(
        BOTH % ", networks: {management: {plan: own-network, redundancy: separate-segments}}", PRINT
    )
    # where networks are separate, sharing one is discouraged
    assert lost_in(planned, "network.csv", "S", "nothing") == Lost("verdict", "own-network")
    assert lost_in(planned, "network_redundancy.management", "S", "lbfo-team") == Lost(
        "planned", "separate-segments"
    )
    nowhere = advised(BOTH % "", PRINT + ", survive: {site: yes}")
    copies = nowhere.decision("second_copy", "P")
    assert copies.outcome == "none"
    assert {why_option_lost(nowhere, copies, one.id) for one in copies.options} == {
        Lost("unacceptable", "")
    }


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_every_option_not_chosen_says_what_it_lost_by(name: str) -> None:
    advice = advice_on(name)
    for decision in advice.decisions:
        front = decision.chosen or decision.provisional
        for option in decision.options:
            found = why_option_lost(advice, decision, option.id)
            assert (found is None) == (option.id in (front, decision.beside))
            if found is None:
                continue
            assert found.to == front or (found.criterion, found.to) == ("verdict", decision.beside)
            high = VERDICTS.index(option.high)
            taken = VERDICTS.index(decision.option(found.to).low) if front else 0
            match found.criterion:
                case "barred":
                    assert high < VERDICTS.index("discouraged")
                    assert option.objections
                case "verdict":
                    assert high < taken
                case "open":
                    assert option.id in decision.contenders
                case "wished" | "planned" if decision.topic not in ("pair", *LAYERS):
                    assert decision.option(front).wished
                    assert not option.wished
                case "order" if decision.topic not in LAYERS:
                    order = [one.id for one in decision.options]
                    assert order.index(front) < order.index(option.id)


LAYERS = ("guest_layer", "host_layer")


@pytest.mark.slow
def test_many_workloads_are_told_by_kinds() -> None:
    """What a site rests on grows with the kinds of reasons, not with the workloads."""
    one = "site: S, product: print-server, instances: {n}"
    names = [f"name: P{n:03}, {one.format(n=n + 1)}" for n in range(40)]
    storage = ", shared_storage: {fc-san: yes}"
    few, many = advised(storage, *names[:4]), advised(storage, *names)
    assert (len(few.profiles), len(many.profiles)) == (4, 40)
    read = [[*Chains(advice).of_decision("platform/site:S")] for advice in (few, many)]
    assert len(read[0]) == len(read[1])
    more = [link for one in read[1] for link in one.links if isinstance(link, More)]
    assert more
    assert {len(one.names) for one in more} == {39}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["reference-design-2022", *SOME_SCENARIOS[:5], "random 3"])
def test_the_order_of_the_design_changes_no_chain(name: str) -> None:
    design = _design(name)
    turned = Design(design.answers, design.sites[::-1], design.links[::-1], design.workloads[::-1])
    chains, others = Chains(advise(design, AS_OF)), Chains(advise(turned, AS_OF))
    for one in chains.advice.decisions:
        assert [*chains.of_decision(one.id)] == [*others.of_decision(one.id)]


@pytest.mark.slow
def test_an_advice_without_its_working_is_told_all_the_same() -> None:
    """What the advice kept for the next design is a help and no condition."""
    advice = advice_on("fci-on-vhd-set-2019")
    alone = replace(advice, cache=IncrementalCache())
    for one in advice.decisions:
        if one.shown:
            assert [*Chains(alone).of_decision(one.id)] == [*Chains(advice).of_decision(one.id)]
