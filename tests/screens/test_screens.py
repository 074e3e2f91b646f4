"""The screens without a browser: what follows from the answers, in both languages."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest
from streamlit.testing.v1 import AppTest

from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.chains import methods_table_row_for_option
from knowledge.text.explanation import option_label, source_text
from knowledge.text.search.methods import method_row_texts
from screens.session import design_edits
from screens.session.design_edits import Place
from tests.support.long_proofs import thinned
from tests.support.random_designs import random_design
from tests.support.screens.screen_driver import (
    EXAMPLES,
    answer,
    asking,
    design_of,
    example,
    key,
    look_at,
    markdown,
    opened,
    plain,
    show_tab,
    text_in,
)

HOSTILE = (
    "![x](http://evil.example/x) <script>alert(1)</script> :material/x: $x$ [a](javascript:1) `b`"
)


@pytest.mark.release
def test_the_recommendation_follows_each_answer_at_once() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"), "overview", unfold=True)
    assert "Back within 6 min" in text_in(at, "recommendation")
    assert "3 servers" in text_in(at, "order-and-risks")
    look_at(at, Place("site", ("Main",)))
    answer(at, key("en", "host_count", "site", "Main"), "1")
    assert "Back within 6 min" not in text_in(at, "recommendation")
    assert "1 server" in text_in(at, "order-and-risks")


@pytest.mark.slow
@pytest.mark.parametrize("path", thinned(EXAMPLES, 3), ids=lambda path: path.stem)
def test_the_language_can_be_switched_without_losing_an_answer(path: Path) -> None:
    design = example(path.stem)
    at = opened("ja", design)
    for language in ("en", "ja", "en"):
        answer(at, "lang", language)
        assert design_of(at) == design
        workload = design.workloads[0]
        shown = asking(at, key(language, "product", "workload", workload.name))
        assert shown.value == workload.answers["product"]
    labels = [expander.label for expander in (*at.selectbox, *at.button, *at.tabs, *at.expander)]
    japanese = re.compile(r"[\u3040-\u30ff\u4e00-\u9fff]")
    assert [label for label in labels if japanese.search(label)] == []


def test_the_language_is_the_browsers_at_first() -> None:
    assert "Hyper-V 高可用性設計アドバイザー" in markdown(opened("ja"))
    assert "Hyper-V HA design advisor" in markdown(opened("en"))


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("path", thinned(EXAMPLES, 3), ids=lambda path: path.stem)
def test_every_option_is_shown_with_its_verdict_in_words(path: Path, language: str) -> None:
    design = example(path.stem)
    at = opened(language, design, details=True)
    advice = at.session_state["advice"]
    for place in design_edits.site_and_workload_places(design):
        look_at(at, place)
        texts = [markdown(at), *(expander.label for expander in at.expander)]
        shown = plain("\n".join(texts)).replace("**", "")
        for decision in advice.decisions:
            if (decision.subject, decision.name) != (place.entity, place.names[0]):
                continue
            options = decision.options if decision.shown else ()
            if decision.topic in ("pair", "guest_layer"):
                # their alternatives stand in the table of methods
                built = blueprint_of(advice).choice(decision.topic, decision.name).option
                stated = "deployment" in design.workload(decision.name).answers
                whole = stated and decision.topic == "guest_layer"
                options = [option for option in options if whole or option.id == built]
            for option in options:
                name = option_label(decision.topic, option.id, language)
                verdict = phrase(f"verdict.{option.verdict}", language)
                if row := methods_table_row_for_option(advice, decision, option.id, language):
                    verdict = method_row_texts(row, language).verdict  # a method has one verdict
                assert f"badge[{verdict}] {name}" in shown


@pytest.mark.slow
def test_each_reason_opens_to_its_guidance_how_sure_it_is_and_its_source() -> None:
    design = example("fci-on-vhd-set-2019")
    advice = advise(design, str(design.answers["as_of"]))
    at = opened("en", design, details=True)
    shown = plain(markdown(at))
    chosen = advice.decision("pair", "SQL").option("guest-cluster+restart-and-live-migration")
    assert chosen.objections
    for name in (*chosen.objections, *chosen.merits, *chosen.overruled):
        for record in (guidance()[record_id] for record_id in advice.reasons[name].guidance):
            assert plain(record.text["en"]) in shown
            assert phrase(f"certainty.{record.certainty}", "en") in shown
            for _, _, address in source_text(record):
                assert address.replace("(", "%28").replace(")", "%29") in shown


@pytest.mark.slow
def test_a_conflict_shows_both_sides() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"), details=True)
    shown = plain(markdown(at))
    assert "decided by the design policy" in shown
    for side in ("combined-clustering-discouraged", "combined-clustering-recommended"):
        assert plain(guidance()[side].text["en"]) in shown


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_hostile_names_stay_text_everywhere(language: str) -> None:
    design = example("fci-on-vhd-set-2019")
    for place in design_edits.site_and_workload_places(design):
        design = design_edits.with_site_or_workload_renamed(
            design, place, f"{HOSTILE} {place.names[0]}"
        )
    design = replace(design, answers={**design.answers, "project": HOSTILE})
    at = opened(language, design, details=True)
    met = 0
    for place in design_edits.site_and_workload_places(design):
        look_at(at, place)
        for tab in ("architecture", "why"):
            show_tab(at, tab)
            met += assert_nothing_is_alive(at)
    assert met >= 18


def assert_nothing_is_alive(at: AppTest) -> int:
    """Look at every text with a hostile name in it; how many there are."""
    texts = [element.value for element in (*at.markdown, *at.error, *at.info)]
    texts += [expander.label for expander in (*at.expander, *at.button, *at.selectbox)]
    texts += [button.help for button in at.button]
    met = [text for text in texts if text and "evil" in text]
    for text in met:
        for live in ("![x]", "<script>", ":material/x:", "$x$", "[a](", "`b`"):
            assert live not in text
    return len(met)


@pytest.mark.release
@pytest.mark.parametrize(
    "seed", [*range(4), *(pytest.param(seed, marks=pytest.mark.release) for seed in range(4, 8))]
)
def test_any_design_can_be_shown(seed: int) -> None:
    design = random_design(seed)
    language = LANGUAGES[seed % 2]
    at = opened(language, design, details=True)
    for place in design_edits.site_and_workload_places(design):
        look_at(at, place)
    show_tab(at, "architecture")
    assert design_of(at) == design
