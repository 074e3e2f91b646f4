"""The recommendation above everything else, what the last answer changed, and what stays open."""

from __future__ import annotations

import re

import pytest
from streamlit.testing.v1 import AppTest

from facts.design import Design
from facts.question_bank import by_id
from knowledge.search.changes import changes_at_site, design_with_changes
from knowledge.text.catalogue import LANGUAGES
from screens.session import design_edits
from screens.session.design_edits import Place
from tests.support.designs.one_site import one_site
from tests.support.screens.screen_driver import (
    example,
    last_change_lines,
    look_at,
    markdown,
    opened,
    plain,
    show_tab,
)

MAIN = Place("site", ("Main",))
APP = Place("workload", ("APP",))


def summary(at: AppTest) -> str:
    """The sentence about the whole design, in Why."""
    texts = (plain(element.value) for element in at.main.markdown)
    return next(text for text in texts if re.match(r"\d+ VMs? on |仮想マシン \d+ 台を", text))


def last_change(at: AppTest) -> tuple[str, str]:
    """The line, and the details that a click on it shows."""
    (line,) = last_change_lines(at)
    at.session_state["changes"] = True
    texts = (plain(element.value) for element in at.run().main.markdown)
    (details,) = (text for text in texts if text.startswith(("**You changed", "**変更した")))
    return line, details


def answered(design: Design, place: Place, question: str, value: str | int) -> Design:
    return design_edits.with_one_answer(design, place, by_id(place.entity)[question], value)


def change(at: AppTest, design: Design) -> None:
    """Give an answer, as a widget of the questionnaire would."""
    at.session_state["advice-before"] = at.session_state["design-judged"]
    at.session_state["design"] = design
    at.run()
    assert not at.exception


LEADS = {
    "reference-design-2022": {
        # 12 that the file states, and members of SQL-ERP, MAIL and AD at the other site
        "en": "15 VMs on host clusters at Yokohama "
        "(4 hosts, Windows Server 2022, iSCSI) "
        "and Okayama (3 hosts, Windows Server 2022, Fibre Channel SAN).",
        "ja": "仮想マシン 15 台を、Yokohama (ホスト 4 台、Windows Server 2022、iSCSI)、"
        "Okayama (ホスト 3 台、Windows Server 2022、ファイバー チャネル SAN) "
        "のホスト クラスターで運用します。",
    },
    "two-workgroup-hosts-2022": {
        "en": "1 VM on standalone hosts at Branch (2 hosts, Windows Server 2022).",
        "ja": "仮想マシン 1 台を、Branch (ホスト 2 台、Windows Server 2022) の"
        "スタンドアロン ホストで運用します。",
    },
}


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("stem", LEADS)
def test_the_whole_design_is_told_in_a_sentence(stem: str, language: str) -> None:
    assert summary(opened(language, example(stem), "architecture")) == LEADS[stem][language]


@pytest.mark.slow
def test_one_standalone_host_is_named_in_the_singular() -> None:
    design = example("two-workgroup-hosts-2022")
    design = design_with_changes(design, changes_at_site("Branch", {"host_count": 1}))
    assert "on a standalone host at Branch (1 host" in plain(
        markdown(opened("en", design, "architecture"))
    )


def test_what_is_open_is_not_claimed() -> None:
    text = plain(markdown(opened("en", one_site({"host_trust": "unknown"}), "architecture")))
    assert "cluster not decided yet" in text


@pytest.mark.slow
def test_three_hundred_workloads_take_no_more_room_than_thirteen() -> None:
    few = opened("ja", one_site(**{f"WEB-{number:03}": {} for number in range(13)}))
    many = opened("ja", one_site(**{f"WEB-{number:03}": {} for number in range(300)}))
    assert len(many.main.markdown) <= len(few.main.markdown)
    assert len(many.main.expander) == len(few.main.expander)


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_before_the_required_answers_it_says_what_is_missing(language: str) -> None:
    design = design_edits.blank_design(language)
    site, workload = design_edits.site_and_workload_places(design)
    design = answered(design, site, "host_release", "2022")
    at = opened(language, design, "overview", answers=False)
    product = by_id("workload")["product"].label[language]
    assert f"**{workload.names[0]}**" in plain(markdown(at))
    assert product in plain(markdown(at))
    for screen in ("why", "architecture", "order"):
        show_tab(at, screen)
        assert product in plain(markdown(at))
        assert at.button(key="to-questions")


@pytest.mark.slow
def test_there_is_no_last_change_before_anything_was_answered() -> None:
    assert last_change_lines(opened("en", one_site())) == []


@pytest.mark.slow
def test_the_last_change_names_the_answer_and_what_is_built_instead() -> None:
    at = opened("en", one_site())
    change(at, one_site({"host_count": 1}))
    line, listed = last_change(at)
    assert line == "Your edit changed the result"
    for text in ("hosts (Main): 3 → 1", "requirements met → not met", "hosts at Main 3 → 1"):
        assert text in listed
    assert "Host configuration (Main): host cluster → standalone hosts" in listed
    assert "not enough" not in listed  # verdicts of options that nobody chose
    show_tab(at, "architecture")
    at.session_state["lang"] = "ja"
    at.run()
    assert "Main のホスト 3 台 → 1 台" in last_change(at)[1]


@pytest.mark.slow
def test_a_split_and_a_merge_are_named() -> None:
    whole = one_site({"host_count": 6}, APP={"instances": 8, "memory": 8})
    split = answered(whole, MAIN, "clusters.max_hosts", 3)
    at = opened("en", whole)
    change(at, split)
    assert "Main split, hosts 6 → 3 + 3" in last_change(at)[1]
    change(at, whole)
    assert "Main merged, hosts 3 + 3 → 6" in last_change(at)[1]


@pytest.mark.slow
def test_an_answer_that_turns_nothing_says_so() -> None:
    at = opened("en", one_site(APP={"tolerated.outage": 3600}))
    change(at, one_site(APP={"tolerated.outage": 7200}))
    line, listed = last_change(at)
    assert line == "Your edit kept the result"
    assert "(APP): 1 h → 2 h" in listed
    assert "status, methods and order are the same" in listed


@pytest.mark.slow
def test_a_further_unmet_requirement_changes_a_result_that_was_not_met_before() -> None:
    design = one_site(APP={"tolerated.outage": 0}, MAIL={"product": "exchange"})
    requested = answered(
        design, Place("workload", ("MAIL",)), "wishes.guest_layer", "guest-cluster"
    )
    at = opened("en", design)
    change(at, requested)
    line, listed = last_change(at)
    assert line == "Your edit changed the result"
    assert re.search(r"\(MAIL\): .* → not met", listed)
    change(at, design)
    assert re.search(r"\(MAIL\): not met → ", last_change(at)[1])


@pytest.mark.slow
def test_the_first_recommendation_is_no_change_of_an_earlier_one() -> None:
    design = design_edits.blank_design("en")
    site, workload = design_edits.site_and_workload_places(design)
    design = answered(answered(design, site, "host_release", "2022"), site, "host_count", 2)
    at = opened("en", design)
    change(at, answered(design, workload, "product", "print-server"))
    line, listed = last_change(at)
    assert (line, "What followed" in listed) == ("Last change", False)


@pytest.mark.slow
def test_what_is_open_stays_open_when_its_verdict_changes() -> None:
    at = opened("en", one_site())
    look_at(at, MAIN)
    key = "platform/site:Main\nhost-cluster"
    at.session_state[key] = True
    at.run()

    def shown() -> tuple[str, bool]:
        (expander,) = [
            element.proto
            for element in at.main.expander
            if re.match(r":\w+-badge\[.*?\] (\*\*)?host cluster", plain(element.label))
        ]
        return plain(expander.label), expander.expanded

    label, expanded = shown()
    assert "recommended" in label
    assert expanded
    change(at, one_site({"host_count": 1}))
    label, expanded = shown()
    assert "not enough" in label
    assert expanded


@pytest.mark.slow
def test_the_japanese_status_has_one_voice() -> None:
    banner = opened("ja", one_site({"host_count": 1}), "overview").main.markdown[1].value
    assert "一部の要件を満たしていません。" in banner
    assert "である。" not in banner


@pytest.mark.slow
def test_what_is_closed_is_not_worked_out(monkeypatch: pytest.MonkeyPatch) -> None:
    def never(*_: object) -> str:
        raise AssertionError("reasons of an option that nobody opened")

    monkeypatch.setattr("screens.results.details.decision.show_option_details", never)
    at = opened("en", example("reference-design-2022"))
    look_at(at, Place("site", ("Yokohama",)))


@pytest.mark.slow
def test_a_name_for_the_cover_is_no_change_of_the_design() -> None:
    design = example("two-workgroup-hosts-2022")
    at = opened("en", design, "overview")
    change(at, answered(design, design_edits.WHOLE, "customer", "A City"))
    assert not [box for box in at.main.expander if box.label.startswith("Last")]
