"""Advice that takes over what did not change says the same, byte for byte, as advice worked out."""

import json
import random
from collections.abc import Callable
from dataclasses import replace

import pytest

from facts.design import Design, Entity
from knowledge.advice import Advice, as_data
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.advisor import advise, facts_of
from knowledge.reasoning.engine.reasoner import Reasoner
from knowledge.reasoning.rule_base import reasoners_by_stage
from knowledge.rules import Stage
from tests.support.long_proofs import groups
from tests.support.random_designs import random_design

AS_OF = "2026-11-22"


def as_json(advice: Advice) -> str:
    return json.dumps(as_data(advice), ensure_ascii=False)


def with_workload(design: Design, place: int, workload: Entity) -> Design:
    before, after = design.workloads[:place], design.workloads[place + 1 :]
    return replace(design, workloads=(*before, workload, *after))


def another_answer_about_a_workload(design: Design, source: random.Random) -> Design:
    place = source.randrange(len(design.workloads))
    workload, other = design.workloads[place], random_design(source.randrange(10**6)).workloads[0]
    question = source.choice([key for key in other.answers if "site" not in key.split(".")])
    return with_workload(
        design,
        place,
        Entity(workload.name, {**workload.answers, question: other.answers[question]}),
    )


def an_answer_taken_back(design: Design, source: random.Random) -> Design:
    place = source.randrange(len(design.workloads))
    workload = design.workloads[place]
    loose = [key for key in workload.answers if key not in ("site", "product")]
    if not loose:
        return design
    gone = source.choice(loose)
    kept = {key: value for key, value in workload.answers.items() if key != gone}
    return with_workload(design, place, Entity(workload.name, kept))


def another_answer_about_a_site(design: Design, source: random.Random) -> Design:
    place = source.randrange(len(design.sites))
    site, other = design.sites[place], random_design(source.randrange(10**6)).sites[0]
    question = source.choice(list(other.answers))
    changed = Entity(site.name, {**site.answers, question: other.answers[question]})
    return replace(design, sites=(*design.sites[:place], changed, *design.sites[place + 1 :]))


def another_answer_about_a_link(design: Design, source: random.Random) -> Design:
    if not design.links:
        return design
    trust = source.choice(("same-domain", "trusted", "untrusted", "unknown"))
    first = design.links[0]
    changed = replace(first, answers={**first.answers, "trust": trust})
    return replace(design, links=(changed, *design.links[1:]))


def another_answer_about_the_whole(design: Design, source: random.Random) -> Design:
    other = random_design(source.randrange(10**6)).answers
    if not other:
        return design
    question = source.choice(list(other))
    return replace(design, answers={**design.answers, question: other[question]})


def a_copy(design: Design, source: random.Random) -> Design:
    like = source.choice(design.workloads)
    name = f"A{len(design.workloads)}{like.name}"  # sorts before it: another stands for both
    return replace(design, workloads=(*design.workloads, Entity(name, like.answers)))


def one_less(design: Design, source: random.Random) -> Design:
    if len(design.workloads) < 2:
        return design
    gone = source.choice(design.workloads)
    return replace(
        design, workloads=tuple(workload for workload in design.workloads if workload is not gone)
    )


def another_name(design: Design, source: random.Random) -> Design:
    place = source.randrange(len(design.workloads))
    workload = design.workloads[place]
    return with_workload(design, place, Entity(f"{workload.name}x", workload.answers))


def another_order(design: Design, source: random.Random) -> Design:
    return replace(
        design,
        sites=tuple(source.sample(design.sites, len(design.sites))),
        workloads=tuple(source.sample(design.workloads, len(design.workloads))),
    )


CLICKS: tuple[Callable[[Design, random.Random], Design], ...] = (
    *(another_answer_about_a_workload,) * 4,
    *(an_answer_taken_back, another_answer_about_a_site, another_answer_about_a_link),
    *(another_answer_about_the_whole, a_copy, one_less, another_name, another_order),
)


@pytest.mark.release
@pytest.mark.parametrize("group", groups(4))
def test_advice_after_a_click_is_the_advice_on_what_is_there_now(group: int, full: bool) -> None:
    for seed in range(group * 1000, group * 1000 + (60 if full else 2)):
        source = random.Random(seed)
        design = random_design(seed, workloads=4)
        advice = advise(design, AS_OF)
        expected = as_json(advice)
        for click in source.sample(CLICKS, len(CLICKS)):
            design = click(design, source)
            advice, before = advise(design, AS_OF, advice), advice
            assert as_json(before) == expected, (seed, "what was said has changed")
            expected = as_json(advise(design, AS_OF))
            assert as_json(advice) == expected, (seed, click.__name__)


@pytest.mark.slow
def test_advice_may_follow_any_other_advice() -> None:
    """An opened file follows a design that has nothing to do with it, perhaps with equal names."""
    first, second = random_design(1, workloads=3), random_design(2, workloads=3)
    assert {site.name for site in first.sites} & {site.name for site in second.sites}
    after = advise(second, AS_OF, advise(first, AS_OF))
    assert as_json(after) == as_json(advise(second, AS_OF))


def test_only_what_changed_is_judged_again(monkeypatch: pytest.MonkeyPatch) -> None:
    """One answer about one of five workloads of a site that has no copies elsewhere."""
    site = Entity("HQ", {"host_release": "2022", "host_count": 4, "shared_storage.iscsi": "yes"})
    products = ("print-server", "exchange", "sql-server", "ad-domain-controller", "other")
    design = Design(
        sites=(site,),
        workloads=tuple(
            Entity(product, {"site": "HQ", "product": product}) for product in products
        ),
    )
    advice = advise(design, AS_OF)
    stages: list[Stage] = []
    original = Reasoner.run
    name_of = {id(reasoner): stage for stage, reasoner in reasoners_by_stage().items()}

    def run(self: Reasoner, facts: dict[str, str | int]) -> object:
        stages.append(name_of[id(self)])
        return original(self, facts)

    monkeypatch.setattr(Reasoner, "run", run)
    first = design.workloads[0]
    more = Entity(first.name, {**first.answers, "survive.service": "yes"})
    advise(with_workload(design, 0, more), AS_OF, advice)
    about_workloads = [stage for stage in stages if stage.subject == "workload"]
    assert sorted(about_workloads, key=list(Stage).index) == [
        *(Stage.GROUND_WORKLOAD, Stage.NEEDS, Stage.OPTIONS, Stage.COPIES)
    ]
    stages.clear()
    advise(design, AS_OF, advice)
    assert stages == []


def test_what_is_the_same_is_taken_again_and_nothing_else_is_kept() -> None:
    made: list[str] = []

    def make(what: str) -> str:
        made.append(what)
        return what

    first = IncrementalCache()
    assert first.reuse_or_compute("a", (1, "x"), lambda: make("one")) == "one"
    assert first.reuse_or_compute("b", (), lambda: make("two")) == "two"
    first.end_pass()
    second = IncrementalCache(first)
    assert second.reuse_or_compute("a", (1, "x"), lambda: make("three")) == "one"
    second.end_pass()
    third = IncrementalCache(second)
    assert third.reuse_or_compute("a", (2, "x"), lambda: make("four")) == "four"
    assert (
        third.reuse_or_compute("b", (), lambda: make("five")) == "five"
    )  # the second had no use for it
    assert third.earlier_result("a", (1, "x")) == "one"
    assert third.earlier_result("a", (2, "x")) is None
    assert made == ["one", "two", "four", "five"]


def test_a_site_names_each_workload_that_needs_its_cluster() -> None:
    site = Entity("HQ", {"host_release": "2022", "host_count": 4, "shared_storage.iscsi": "yes"})
    answers = {"site": "HQ", "product": "print-server", "survive.host": "yes"}
    spared = Entity("B", {**answers, "survive.host": "no"})
    design = Design(sites=(site,), workloads=(Entity("A", answers), spared))
    before = advise(design, AS_OF)
    design = with_workload(design, 1, Entity("B", {**answers, "tolerated.outage": 3600}))
    after = advise(design, AS_OF, before)
    for advice, needy in ((before, {"A"}), (after, {"A", "B"})):
        behind = facts_of(advice, "site", "HQ")["workload_needs_host_cluster"].reference
        assert {advice.reasons[reason].name for reason in behind} == needy
    assert as_json(after) == as_json(advise(design, AS_OF))
