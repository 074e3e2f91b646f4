"""Why down to the answers, what would have to change, what choices hang on: on the screens."""

from __future__ import annotations

from typing import Any

import pytest
import streamlit
from streamlit.testing.v1 import AppTest

from facts.question_bank import by_id
from knowledge.advice import Advice, DecisionTaken
from knowledge.search.changes import Point
from knowledge.search.what_if.analysis import Inquiries
from knowledge.search.what_if.search import Lift, SearchResult
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.reasons import fact_clause_marked_if_assumed
from knowledge.text.search.changes import effort_label, question_label_with_subject
from screens.session.design_edits import Place
from screens.why.ending import DECISIONS
from tests.support.designs.one_site import one_site
from tests.support.knowledge.reason_chains import Chains
from tests.support.screens.screen_driver import (
    design_of,
    example,
    look_at,
    markdown,
    opened,
    plain,
    show_tab,
    take,
)

MAIN = Place("site", ("Main",))
CLUSTER = "platform/site:Main\nhost-cluster"
STANDALONE = "platform/site:Main\nstandalone"
HOSTS = Point("site", ("Main",), "host_count")
TRUST = Point("site", ("Main",), "host_trust")


class Beneath(set[str]):
    """Keys of the parts that are open: an option, and every step of its why."""

    def __init__(self, *starts: str) -> None:
        super().__init__()
        self.starts = starts

    def __contains__(self, key: object) -> bool:
        return str(key).startswith(self.starts)


def site(language: str = "en", **answers: str | int) -> AppTest:
    """A design of a site and a workload, at the judgements on the site."""
    at = opened(language, one_site({**answers}))
    look_at(at, MAIN)
    return at


@pytest.mark.slow
def test_the_judgements_of_each_cluster_can_be_picked() -> None:
    storage = {"shared_storage.s2d": "yes", "shared_storage.fc-san": "no"}
    at = site(**storage, **{"clusters.plan": "5; DMZ: 2", "host_count": 7})
    open_part(at, DECISIONS)

    def resiliency() -> str:
        return plain(next(part.label for part in at.expander if "**Resiliency" in part.label))

    assert "three-way" in resiliency()
    at.selectbox("cluster\nsite\nMain").select("Main-DMZ").run()
    assert "nested" in resiliency()


def open_part(at: AppTest, *keys: str) -> None:
    """Open parts one after the other, as each stands in the one before it."""
    for key in keys:
        at.session_state[key] = True
        at.run()
        assert not at.exception


def press(at: AppTest, start: str) -> None:
    """Click the first button whose key begins so."""
    next(button for button in at.button if (button.key or "").startswith(start)).click()
    at.run()
    assert not at.exception


def text_of(at: AppTest) -> str:
    return plain(markdown(at))


def labels(at: AppTest) -> list[str]:
    return [plain(expander.label) for expander in at.main.expander]


def part(at: AppTest, label: str) -> list[bool]:
    """Whether the parts of that label are open."""
    return [
        expander.proto.expanded for expander in at.main.expander if plain(expander.label) == label
    ]


# --- why ---


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_verdict_unfolds_down_to_every_answer_behind_it(language: str) -> None:
    at = opened(language, one_site())
    at.session_state["opened"] = Beneath(CLUSTER, f"why\n{CLUSTER}")
    look_at(at, MAIN)
    advice: Advice = at.session_state["advice"]
    reads = Chains(advice).of_option(*CLUSTER.split("\n"))
    behind = [read.fact for read in reads if read.fact.question and not read.links]
    shown = {plain(button.label).casefold() for button in at.main.button if button.key}
    assert behind
    assert {fact_clause_marked_if_assumed(fact, language).casefold() for fact in behind} <= shown


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_chain_through_a_need_unfolds_to_the_requirement(language: str) -> None:
    at = opened(language, example("two-workgroup-hosts-2022"), "machines")
    key = "second_copy/workload:LOGISTICS"
    at.session_state["opened"] = Beneath(DECISIONS, key, f"why\n{key}\nnothing")
    look_at(at, Place("workload", ("LOGISTICS",)))
    show_tab(at, "why")
    assert any((button.key or "").endswith("\nsurvive_host") for button in at.main.button)


@pytest.mark.slow
def test_an_answer_at_the_bottom_leads_to_its_question() -> None:
    at = opened("en", one_site({"host_count": 1}))
    at.session_state["opened"] = Beneath(CLUSTER, f"why\n{CLUSTER}")
    look_at(at, MAIN)
    button = next(
        button for button in at.main.button if (button.key or "").endswith("\nhost_count")
    )
    assert "one host" in button.label
    button.click()
    at.run()
    assert not at.exception
    assert at.session_state["focus-site"] == MAIN
    assert at.session_state["jumps"] == 1


@pytest.mark.slow
def test_of_workloads_alike_the_one_looked_at_is_led_to() -> None:
    given: dict[str, Any] = {"survive.host": "yes"}
    at = opened("en", one_site(A=given, B=given))
    key = "pair/workload:B\nnothing+restart-and-live-migration"
    at.session_state["opened"] = Beneath("pair/workload:B", f"why\n{key}")
    at.session_state[DECISIONS] = True
    look_at(at, Place("workload", ("B",)))
    button = next(
        button for button in at.main.button if (button.key or "").endswith("\nsurvive_host")
    )
    button.click()
    at.run()
    assert at.session_state["focus-workload"] == Place("workload", ("B",))


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_findings_and_tasks_tell_what_they_rest_on(language: str) -> None:
    at = opened(language, example("fci-on-vhd-set-2019"), "architecture", details=True)
    rests = phrase("screens.rests-on", language)
    findings = [label for label in labels(at) if label.startswith(f":small[{rests}")]
    assert len(findings) > 3
    goes = phrase("screens.inquiry.goes-with", language).split("{")[0]
    assert any(label.startswith(goes) for label in labels(at))


# --- what would have to change ---


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_change_is_proposed_applied_with_one_click_and_taken_back(language: str) -> None:
    """One host makes no cluster: two make one, and nothing less does."""
    at = site(language, host_count=1)
    before = design_of(at)
    key = f"change\n{CLUSTER}"
    open_part(at, CLUSTER, key)
    proposed = [button.key for button in at.main.button if (button.key or "").startswith("apply\n")]
    assert len(proposed) >= 1
    assert question_label_with_subject(HOSTS, language) in text_of(at)
    effort = effort_label("purchase", language)
    assert effort[:1].upper() + effort[1:] in text_of(at)
    take(at, f"apply\n{CLUSTER}\n{HOSTS}")
    assert design_of(at).site("Main").answers == {**before.site("Main").answers, "host_count": 2}
    decision = at.session_state["advice"].decision("platform", "Main")
    assert decision.option("host-cluster").low in ("suitable", "recommended")
    assert phrase("screens.offer.applied", language) in text_of(at)
    press(at, "applied-undo")
    assert design_of(at) == before
    assert "applied-undo" not in [button.key for button in at.main.button]


@pytest.mark.release
def test_redo_tells_again_what_was_applied_and_another_answer_ends_it() -> None:
    at = site(host_count=1)
    open_part(at, CLUSTER, f"change\n{CLUSTER}")
    take(at, f"apply\n{CLUSTER}\n{HOSTS}")
    press(at, "undo-button")
    assert "**Change applied.**" not in text_of(at)
    press(at, "redo-button")
    assert "**Change applied.**" in text_of(at)
    at.session_state["design"] = one_site({"host_count": 4})
    at.run()
    assert "**Change applied.**" not in text_of(at)


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_where_nothing_helps_it_is_said_how_that_is_known(
    language: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    outcome = {"never": SearchResult((), 7, never=True), "none": SearchResult((), 2, never=False)}
    for name, answer in outcome.items():
        monkeypatch.setattr(
            Inquiries, "changes_making_option_suitable", lambda *_, result=answer: result
        )
        at = site(language, host_count=1)
        open_part(at, CLUSTER, f"change\n{CLUSTER}")
        said_so = phrase(f"inquiry.answered.{name}", language).split("{")[0]
        assert said_so in text_of(at)
        assert not [button for button in at.main.button if (button.key or "").startswith("apply\n")]


@pytest.mark.slow
def test_few_ways_are_shown_at_once_and_the_rest_on_demand(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    ids = [
        question.id
        for question in by_id("site").values()
        if question.kind == "word" and question.change
    ][:8]
    lifts = tuple(
        Lift(((point, point.values_to_try[0]),))
        for point in (Point("site", ("Main",), name) for name in ids)
    )
    answer = SearchResult(lifts, 2, never=False)
    monkeypatch.setattr(Inquiries, "changes_making_option_suitable", lambda *_: answer)
    at = site(host_count=1)
    key = f"change\n{CLUSTER}"
    open_part(at, CLUSTER, key)
    assert "3 more ways" in labels(at)

    def buttons() -> int:
        return sum((button.key or "").startswith("apply\n") for button in at.main.button)

    assert buttons() == 5
    open_part(at, f"{key}\nmore")
    assert buttons() == 8


@pytest.mark.slow
def test_an_option_that_is_suitable_for_sure_needs_no_change() -> None:
    at = site()
    open_part(at, CLUSTER, STANDALONE)
    advice: Advice = at.session_state["advice"]
    lows = [
        advice.decision("platform", "Main").option(name).low
        for name in ("host-cluster", "standalone")
    ]
    assert lows == ["recommended", "insufficient"]
    assert part(at, phrase("screens.inquiry.change", "en")) == [False]


def test_an_undetermined_option_can_be_asked_about() -> None:
    at = site(host_trust="unknown")
    open_part(at, CLUSTER)
    assert at.session_state["advice"].decision("platform", "Main").option(
        "host-cluster"
    ).verdict == ("undetermined")
    assert phrase("screens.inquiry.change", "en") in labels(at)


# --- what choices hang on ---


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_assumptions_that_turn_a_choice_are_told_for_the_whole_design(language: str) -> None:
    at = opened(language, example("fci-on-vhd-set-2019"), "hand-over")
    assert part(at, phrase("screens.inquiry.check-all", language)) == [False]
    open_part(at, "check-all")
    text = text_of(at)
    assert question_label_with_subject(TRUST, language) in text
    rows = [button.key or "" for button in at.main.button]
    asked = [row.split("\n")[-1] for row in rows if row.startswith("check-all\n")]
    advice: Advice = at.session_state["advice"]
    assumed = {assumption.question for assumption in advice.assumptions}
    assert len(asked) == 5
    assert {*asked} <= assumed


# --- what it costs ---


@pytest.mark.release
def test_nothing_is_searched_before_it_is_opened(monkeypatch: pytest.MonkeyPatch) -> None:
    def never(*_: object) -> None:
        raise AssertionError("nobody asked")

    for name in (
        "changes_making_option_suitable",
        "answers_that_change_decision",
        "decisive_answers_by_decision",
    ):
        monkeypatch.setattr(Inquiries, name, never)
    at = opened("en", example("fci-on-vhd-set-2019"), details=True)
    look_at(at, MAIN)
    for tab in ("architecture", "hand-over", "why"):
        show_tab(at, tab)


@pytest.mark.slow
def test_what_takes_long_is_closed_by_the_next_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    """Else each answer would wait for the search to be done anew."""
    asked: list[str] = []

    def lifts(
        _: Inquiries, decision: DecisionTaken, option: str, *_watchers: object
    ) -> SearchResult:
        asked.append(option)
        return SearchResult((), 2, never=False)

    monkeypatch.setattr(Inquiries, "changes_making_option_suitable", lifts)
    at = site(host_count=1)
    open_part(at, CLUSTER, f"change\n{CLUSTER}")
    label = phrase("screens.inquiry.change", "en")
    assert part(at, label) == [True]
    at.session_state["lang"] = "ja"
    at.run()
    assert part(at, phrase("screens.inquiry.change", "ja")) == [True]
    at.session_state["lang"] = "en"
    at.session_state["design"] = one_site({"host_count": 1, "guests_use_iscsi": "yes"})
    at.run()
    assert part(at, label) == [False]
    assert asked == ["host-cluster"] * 2


@pytest.mark.release
def test_a_way_can_be_applied_while_the_search_goes_on(monkeypatch):
    search = Inquiries.changes_making_option_suitable

    def unfinished(self, decision, option, progress, interim):
        def stop_after_first(answer):
            interim(answer)
            streamlit.stop()

        return search(self, decision, option, progress, stop_after_first)

    monkeypatch.setattr(Inquiries, "changes_making_option_suitable", unfinished)
    at = site(host_count=1)
    open_part(at, CLUSTER, f"change\n{CLUSTER}")
    (early,) = (button for button in at.button if str(button.key).startswith("apply-early"))
    take(at, early.key)
    assert at.session_state["design"].sites[0].answers["host_count"] == 2
