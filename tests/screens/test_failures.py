"""A failure is picked, and the page says who has to act, what is down and for how long."""

from __future__ import annotations

import pytest
from streamlit.testing.v1 import AppTest

from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.designs.one_site import one_site
from tests.support.screens.screen_driver import (
    asking,
    example,
    markdown,
    opened,
    plain,
    row_lines,
    show_tab,
)


def shown(at: AppTest) -> str:
    return plain(markdown(at))


def pick(at: AppTest, label: str, language: str = "en") -> None:
    choice = asking(at, f"picture-failure-{language}")
    choice.select_index(choice.options.index(label)).run()
    assert not at.exception


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_what_is_picked_is_told_in_the_place_of_the_rows(language: str) -> None:
    at = opened(language, example("reference-design-2022"), "overview")
    pick(at, f"Yokohama: {phrase('drill.failure.host', language)}", language)
    assert phrase("screens.failures.nobody", language) in shown(at)
    assert not row_lines(at)
    pick(at, f"Yokohama: {phrase('drill.failure.site', language)}", language)
    text = shown(at)
    assert phrase("drill.act.start-copies", language) in text
    assert f"{phrase('briefing.way.replica-start', language)} (" in text
    pick(at, phrase("screens.picture.no-failure", language), language)
    assert row_lines(at)


@pytest.mark.slow
def test_every_failure_of_the_list_is_told() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"), "overview", answers=False)
    labels = asking(at, "picture-failure-en").options
    assert len(labels) > 5
    for position, label in enumerate(labels[1:], 1):
        asking(at, "picture-failure-en").select_index(position).run()
        assert not at.exception
        assert f"## {label}" in shown(at)


@pytest.mark.slow
def test_the_choice_outlives_a_look_at_another_screen() -> None:
    at = opened("en", example("reference-design-2022"), "overview")
    pick(at, f"Okayama: {phrase('drill.failure.witness', 'en')}")
    show_tab(at, "why")
    show_tab(at, "overview")
    assert f"## {phrase('drill.failure.witness', 'en')}" in shown(at)


def test_what_may_not_start_again_for_want_of_memory_is_told_first() -> None:
    short = one_site({"host_memory": 64, "host_count": 2}, APP={"memory": 100})
    at = opened("en", short, "overview")
    pick(at, "A host fails")
    assert phrase("capacity.fit.no", "en") in shown(at)
