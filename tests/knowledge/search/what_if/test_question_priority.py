"""Which questions are worth asking, and that the asking is over only when nothing can turn.

The brute force fills in every unanswered question at random, over all values that rules can tell
apart, and sees whether a choice turns that was said to be settled.
"""

import random
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from fractions import Fraction
from functools import cache

import pytest

from facts.answers import NOT_ASKED
from facts.design import Design, Entity
from facts.design_file import parse
from facts.question_bank import UNKNOWN, Question, Value
from knowledge.advice import Advice, DecisionTaken
from knowledge.decisions import DECISIONS
from knowledge.reasoning.advisor import advise, forget
from knowledge.reasoning.resolved_answers import resolve_all_answers
from knowledge.search.changes import (
    Change,
    Point,
    design_with_changes,
    word_and_number_answer_points,
)
from knowledge.search.what_if import open_questions as worth
from knowledge.search.what_if.open_questions import (
    LATER,
    OpenQuestions,
    UnansweredQuestion,
    find_open_questions,
)
from knowledge.search.what_if.question_ranking import (
    possible_answer_values,
    questions_in_previous_order,
    rank_questions_by_usefulness,
)
from tests.support.designs.existing_office import office
from tests.support.long_proofs import groups
from tests.support.random_designs import random_design
from tools.verify_rules.rule_base_snapshot import in_place, present
from tools.verify_rules.run import designs_shown

pytestmark = pytest.mark.slow


AS_OF = "2026-11-23"
GROUPS = 4
HOUSE_RULE = "house_rules.combined_clustering"


def found_for(design: Design) -> OpenQuestions:
    return find_open_questions(advise(design, AS_OF))


def values_at(design: Design, point: Point) -> list[Value]:
    """Every value that an answer can have, whether it fits the others or not."""
    if point.question_definition.kind != "site":
        return [*point.values_to_try]
    own = design.workload(*point.names).answers["site"]
    return ["none", *(site.name for site in design.sites if site.name != own)]


def is_requirement(question: Question) -> bool:
    """Wishes and plans can be answered at any time; they are not what the asking is about."""
    plan = question.id.startswith("networks.") and not question.id.endswith(".vlan")
    plan |= question.id == "upgrade_to"  # another way to plan `host_release`
    # At a site in operation, an interval is another way to state `wishes.second_copy`.
    wish = question.id.startswith("wishes.") or question.id == "second_copy.interval"
    return not (wish or plan)


def unanswered(design: Design) -> list[Point]:
    """Every question that has no answer, worked out without the code under test."""
    answers, found = resolve_all_answers(design), []
    copies = [
        Point("workload", (workload.name,), "second_copy.site") for workload in design.workloads
    ]
    for point in (*word_and_number_answer_points(design), *copies):
        given: Mapping[str, Value] = design.answers
        set_aside = None
        if point.entity == "link":
            given = design.link(*point.names).answers
        elif point.entity != "design":
            entities = answers.sites if point.entity == "site" else answers.workloads
            set_aside = entities[point.names[0]][point.question].set_aside
            is_unasked = entities[point.names[0]][point.question].status == NOT_ASKED
            if is_unasked and point.question in ("gpu", "usb_device"):
                continue  # they count if volunteered, but only some products are asked
            of = design.site if point.entity == "site" else design.workload
            given = of(*point.names).answers
        absent = given.get(point.question, UNKNOWN) == UNKNOWN or set_aside is not None
        if absent and is_requirement(point.question_definition):
            found.append(point)
    return found


def drawn(design: Design, points: Iterable[Point], source: random.Random) -> list[Change]:
    return [(point, source.choice(values_at(design, point))) for point in points]


def key(point: Point) -> tuple[str, frozenset[str], str]:
    return point.entity, frozenset(point.names), point.question


def named(some: Iterable[UnansweredQuestion]) -> set[tuple[str, frozenset[str], str]]:
    """Every question meant, those of workloads alike one by one."""
    return {
        (
            item.point.entity,
            frozenset(item.point.names if len(item.alike) == 1 else [name]),
            question,
        )
        for item in some
        for question in [item.point.question]
        for name in item.alike
    }


def choices(advice: Advice) -> dict[str, str]:
    return {
        decision.id: decision.outcome
        for decision in advice.decisions
        if decision.shown and not beside(advice, decision)
    }


def beside(advice: Advice, decision: DecisionTaken) -> bool:
    """Whether a decision is told for its wish alone: the option it depends on is not taken."""
    parent = DECISIONS[decision.topic].parent
    return parent is not None and not {
        (above := advice.decision(parent[0], decision.name)).chosen,
        above.provisional,
        *above.contenders,
    } & set(parent[1])


def turned(first: Mapping[str, str], other: Mapping[str, str]) -> list[str]:
    """What differs between two sets of choices."""
    return [
        f"{name}: {first.get(name)} or {other.get(name)}"
        for name in sorted({*first, *other})
        if first.get(name) != other.get(name)
    ]


# --- brute force ---


def faults_midway(seed: int, draws: int, seen: Counter[str]) -> Iterator[str]:
    """What a design's open questions promise, against random answers to all of them."""
    design, source = random_design(seed), random.Random(seed)
    found, everything = found_for(design), unanswered(design)
    worthy = named((*found.asked, *found.later))
    open_ones = [point for point in everything if key(point) in worthy]
    others = [point for point in everything if key(point) not in worthy]
    firm = {name: was for name, was in choices(found.opened).items() if was != "unknown"}
    seen["designs"] += 1
    seen["worth asking"] += len(open_ones)
    seen["needless"] += found.needless_question_count
    for _ in range(draws):
        answered = design_with_changes(design, drawn(design, open_ones, source))
        once, again = (
            choices(advise(design_with_changes(answered, drawn(design, others, source)), AS_OF))
            for _ in range(2)
        )
        yield from (f"seed {seed}, needless: {fault}" for fault in turned(once, again))
        for name, was in firm.items():
            seen["settled"] += 1
            if once.get(name, was) != was:
                yield f"seed {seed}: {name} settled as {was}, but {once[name]}"


def test_the_target_release_is_not_called_needless():
    """Hosts that replace running ones start on it, so it can decide whether they form a cluster."""
    found = found_for(office(existing="{servers: no}", host_release=2016, host_trust="workgroup"))
    assert found.needless
    assert "upgrade_to" not in {each.point.question for each in found.needless}


@pytest.mark.release
@pytest.mark.parametrize("group", groups(GROUPS))
def test_no_answer_to_what_is_needless_turns_a_choice(group: int, full: bool) -> None:
    designs = 250 if full else 8
    seen: Counter[str] = Counter()
    faults = [
        fault
        for seed in range(group * 1000, group * 1000 + designs)
        for fault in faults_midway(seed, 8 if full else 3, seen)
    ]
    print(dict(seen))
    assert not faults, "\n".join(faults[:20])
    # neither everything nor nothing is worth asking, or the test would be worth nothing
    assert seen["needless"] > designs
    assert seen["worth asking"] > designs
    assert seen["settled"] > 10 * designs


def test_whether_a_site_is_in_operation_is_asked_where_an_interval_may_describe_a_job() -> None:
    def asked(**answers: Value) -> set[tuple[tuple[str, ...], str]]:
        workload = {"site": "Main", "survive.site": "yes", "second_copy.site": "DR", **answers}
        # With several hosts, the answer would also decide whether they are a cluster.
        one_host = {"host_release": "2025", "host_count": 1}
        sites = tuple(Entity(name, one_host) for name in ("Main", "DR"))
        found = found_for(Design({}, sites, (), (Entity("APP", {"product": "other", **workload}),)))
        return {
            (item.point.names, item.point.question)
            for item in found.asked
            if "second_copy/workload:APP" in item.decisions
        }

    assert (("Main",), "standing") in asked(**{"second_copy.interval": 60})
    assert (("Main",), "standing") not in asked()


def fitting(design: Design, item: UnansweredQuestion, source: random.Random) -> Change:
    """An answer that the questionnaire would offer."""
    values = values_at(design, item.point)
    if item.point.entity == "workload" and item.point.question_definition.kind == "word":
        answers = resolve_all_answers(design).workloads[item.point.names[0]]
        values = [
            *item.point.question_definition.exact_choices(
                {name: a.value for name, a in answers.items()}
            )
        ]
    return item.point, source.choice(values)


def asked_to_the_end(design: Design, source: random.Random) -> tuple[Design, int]:
    """Answer what is worth most again and again, until the asking is over."""
    asked, before = 0, None
    advice = advise(design, AS_OF)
    while not (found := find_open_questions(advice, before)).is_every_choice_settled:
        # what comes up later does so by an answer that can be given now
        assert found.asked
        design = design_with_changes(design, [fitting(design, found.asked[0], source)])
        advice, before, asked = advise(design, AS_OF, advice), found, asked + 1
    return design, asked


@pytest.mark.release
@pytest.mark.parametrize("group", groups(GROUPS))
def test_when_the_asking_is_over_no_answer_turns_a_choice(group: int, full: bool) -> None:
    designs = 60 if full else 3
    seen: Counter[str] = Counter()
    faults: list[str] = []
    for seed in range(group * 1000, group * 1000 + designs):
        source = random.Random(seed)
        design, asked = asked_to_the_end(random_design(seed), source)
        left = unanswered(design)
        seen["asked"] += asked
        seen["not asked"] += len(left)
        settled = choices(advise(design, AS_OF))
        single = [(point, value) for point in left for value in values_at(design, point)]
        source.shuffle(single)
        trials = [[change] for change in single[: None if full else 15]]
        trials += [drawn(design, left, source) for _ in range(20 if full else 8)]
        for changes in trials:
            other = choices(advise(design_with_changes(design, changes), AS_OF))
            faults += [f"seed {seed}, {changes}: {fault}" for fault in turned(settled, other)]
    print(dict(seen))
    assert not faults, "\n".join(faults[:20])
    assert seen["not asked"] > 5 * designs
    assert seen["asked"] > designs


def test_the_comparison_would_find_defaults_that_count_as_answers(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The mistake that the advice on everything unknown prevents."""

    def only_unknown(place: worth._Place, several_sites: bool) -> Iterator[str]:
        return (name for name, given in place.given.items() if given == UNKNOWN)

    monkeypatch.setattr(worth, "_unanswered_question_ids", only_unknown)
    seen: Counter[str] = Counter()
    assert any(fault for seed in range(6) for fault in faults_midway(seed, 3, seen))


BEGIN = {HOUSE_RULE: 70, "second_copy.site": 170}
"""Where such designs are found soon; they would be found from anywhere."""


@cache
def turned_by(question: str, wanted: int) -> list[Design]:
    """Designs of scenarios and random ones in which a choice turns by that one answer."""
    found = []
    shown = designs_shown()
    begin = BEGIN.get(question, 0)
    for design in (*shown[begin:], *shown[:begin], *map(random_design, range(400))):
        points = [point for point in unanswered(design) if point.question == question]
        several = [point for point in points if len(values_at(design, point)) > 1]
        if not several:
            continue
        advice = advise(design, AS_OF)
        now = choices(advice)
        if any(
            turned(
                now, choices(advise(design_with_changes(design, [(point, value)]), AS_OF, advice))
            )
            for point in several
            for value in values_at(design, point)
        ):
            found.append(design)
        if len(found) == wanted:
            return found
    raise AssertionError(f"{question} turns too little")


def asks(design: Design, question: str) -> bool:
    return question in {item.point.question for item in found_for(design).asked}


@pytest.mark.release
@pytest.mark.parametrize("question", [HOUSE_RULE, "second_copy.site", "survive.site"])
def test_what_turns_a_choice_by_itself_is_worth_asking(question: str) -> None:
    """The first two are never unknown in a file, and yet they may be unanswered."""
    assert all(asks(example, question) for example in turned_by(question, 3))


def test_a_house_rule_that_is_simply_not_read_would_be_missed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    designs = turned_by(HOUSE_RULE, 3)
    # A rule that tests the house rule itself would have it asked anyway.
    base = present()
    rules = [rule for rule in base.rules if HOUSE_RULE.replace(".", "_") not in rule.given]
    with in_place(replace(base, rules=tuple(rules))):
        asked = [example for example in designs if asks(example, HOUSE_RULE)]
        monkeypatch.setattr(
            "knowledge.reasoning.engine.conflicts._depends_on_unknown_house_rule", lambda *_: False
        )
        forget()
        assert not all(asks(example, HOUSE_RULE) for example in asked)


# --- by hand ---

DESIGN = """
schema: 1
environment: production
sites:
  - {name: Main, host_release: 2022, host_count: 1}
workloads:
  - {name: A, site: Main, product: print-server, guest_system: 2022}
  - {name: B, site: Main, product: print-server, guest_system: 2022}
  - {name: C, site: Main, product: print-server, guest_system: 2022, survive: {host: no}}
"""


def described(text: str) -> Design:
    design = parse(text).design
    assert design is not None
    return design


def by_question(some: Iterable[UnansweredQuestion]) -> dict[str, list[UnansweredQuestion]]:
    found: dict[str, list[UnansweredQuestion]] = {}
    for item in some:
        found.setdefault(item.point.question, []).append(item)
    return found


def test_every_question_is_counted_once_and_workloads_alike_are_asked_about_together() -> None:
    """Each question of the bank that the answers do not exclude is in one of four groups."""
    found = found_for(described(DESIGN))
    open_ones = [*found.asked, *found.later, *found.needless]
    assert len(named(open_ones)) == sum(len(item.alike) for item in open_ones)
    # environment; two of the site; product and guests of each workload (its site is no matter of
    # choice), and what C need not survive
    assert found.given == 1 + 2 + 3 * 2 + 1
    assert found.total_question_count == found.given + len(named(open_ones))
    survive = by_question(open_ones)["survive.host"]
    assert [item.alike for item in survive] == [("A", "B")]
    assert not {"site", "project", "as_of", "wishes.platform"} & {*by_question(open_ones)}
    # of one site alone nobody asks at which other one a copy may be
    assert "second_copy.site" not in by_question(open_ones)


def test_a_question_that_only_another_answer_brings_up_comes_later() -> None:
    """How long an outage of the site may last is asked where its loss must be survived."""
    found = found_for(described(DESIGN))
    status = {item.point.question: item.status for item in (*found.asked, *found.later)}
    assert status["survive.site"] == "assumed"
    later = by_question((*found.later, *found.needless))["disaster.outage"]
    assert {item.status for item in later} == {LATER}
    assert "disaster.outage" not in by_question(found.asked)


def test_what_the_answers_given_exclude_is_no_open_question() -> None:
    """Without FC-SAN nobody asks for its reservations; without an answer somebody may."""
    silent = found_for(described(DESIGN))
    stated = DESIGN.replace("host_count: 1", "host_count: 2, shared_storage: {fc-san: no}")
    assert "persistent_reservation.fc-san" in by_question((*silent.later, *silent.needless))
    found = found_for(described(stated))
    assert "persistent_reservation.fc-san" not in by_question(
        (*found.asked, *found.later, *found.needless)
    )


def test_an_answer_that_others_may_set_aside_counts_as_open_and_is_not_asked_again() -> None:
    """A deployment of SQL Server where the product is unknown: Exchange has no such thing."""
    text = DESIGN.replace(
        "name: A, site: Main, product: print-server",
        "name: A, site: Main, product: unknown, deployment: fci",
    )
    found = found_for(described(text))
    assert found.opened.design.workload("A").answers["deployment"] == UNKNOWN
    # the two others are print servers, which are not asked for a deployment
    assert "deployment" not in by_question((*found.asked, *found.later, *found.needless))


@pytest.mark.release
def test_what_is_said_with_the_design_before_is_what_is_said_afresh() -> None:
    source = random.Random(7)
    for seed in range(6):
        design = random_design(seed)
        advice = advise(design, AS_OF)
        before = find_open_questions(advice)
        if not before.asked:
            continue
        other = design_with_changes(design, [fitting(design, before.asked[0], source)])
        again = find_open_questions(advise(other, AS_OF, advice), before)
        assert again == found_for(other)


def test_the_order_of_sites_and_workloads_changes_nothing(full: bool) -> None:
    for seed in range(8 if full else 2):
        design = random_design(seed, workloads=3)
        turned_round = replace(
            design, sites=design.sites[::-1], workloads=design.workloads[::-1], links=design.links
        )
        first, other = found_for(design), found_for(turned_round)
        assert (first.asked, first.later, first.needless) == (
            other.asked,
            other.later,
            other.needless,
        )
        assert rank_questions_by_usefulness(first, budget=50) == rank_questions_by_usefulness(
            other, budget=50
        )


@pytest.mark.release
def test_what_an_answer_is_worth_is_the_average_over_its_values(full: bool) -> None:
    """Against a count by hand of what each value leaves undetermined."""
    for seed in (4, 1, 9) if full else (4,):
        found = found_for(random_design(seed))
        in_order = rank_questions_by_usefulness(found)
        for item in in_order if full else in_order[::4]:
            values = possible_answer_values(found, item.question)
            left = [
                sum(
                    bool(then.decision(was.topic, was.name).provisional)
                    for was in found.undetermined
                    if then.decision(was.topic, was.name).shown
                )
                for value in values
                for then in [
                    advise(
                        design_with_changes(found.opened.design, [(item.question.point, value)]),
                        AS_OF,
                    )
                ]
            ]
            expected = len(found.undetermined) - Fraction(sum(left), len(values))
            assert item.settled == expected
            assert item.known
        figures = [
            (not item.question.point.question_definition.rare, item.settled, item.ruled_out)
            for item in in_order
        ]
        assert figures == sorted(figures, reverse=True)


def test_beyond_the_budget_the_decisions_that_hang_on_a_question_give_its_place() -> None:
    found = found_for(random_design(4))
    first, *others = found.asked
    subjects = len(found.opened.design.sites) + len(found.opened.profiles)
    few = len(possible_answer_values(found, first)) * subjects
    ranking = rank_questions_by_usefulness(found, budget=few)
    assert (ranking[0].question, ranking[0].known) == (first, True)
    assert [item.question for item in ranking[1:]] == others
    assert not any(item.known for item in ranking[1:])
    assert [item.question for item in rank_questions_by_usefulness(found, budget=0)] == list(
        found.asked
    )


def test_questions_keep_the_places_they_had_and_new_ones_come_last() -> None:
    found = found_for(random_design(4))
    order = rank_questions_by_usefulness(found)
    without_second = [order[0], *order[2:]]
    wanted = [order[0].question, *(item.question for item in order[2:]), order[1].question]
    assert questions_in_previous_order(found, without_second) == tuple(wanted)
