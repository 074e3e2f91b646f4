"""A wish or plan that is not taken says so beside itself, and why."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

import pytest
from streamlit.testing.v1 import AppTest

from facts.design import Design, Entity
from facts.question_bank import Value
from knowledge.guidance import guidance
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.polite import to_polite_japanese
from knowledge.text.sentences import first_sentence
from screens.session.design_edits import Place
from tests.support.screens.screen_driver import (
    answer,
    asking,
    example,
    key,
    look_at,
    markdown,
    opened,
    plain,
)

pytestmark = pytest.mark.slow


NOT_TAKEN = {"en": "**Not adopted.**", "ja": "**採用しません。**"}


SEPARATE: dict[str, Value] = {"adapters_speed": "below-10", "networks.csv.plan": "own-network"}
"""Slow adapters carry a network each."""


def site_with(answers: Mapping[str, Value]) -> Design:
    """The example with more answers about its site."""
    design = example("fci-on-vhd-set-2019")
    site = design.sites[0]
    return replace(design, sites=(replace(site, answers={**site.answers, **answers}),))


def text_of(at: AppTest) -> str:
    return plain(markdown(at))


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_refused_plan_names_what_is_taken_and_the_reason(language: str) -> None:
    design = site_with({**SEPARATE, "networks.csv.role": "0"})
    text = text_of(opened(language, design, unfold=True))
    assert text.count(NOT_TAKEN[language]) == 1
    line = next(splitline for splitline in text.splitlines() if NOT_TAKEN[language] in splitline)
    taken = {"en": "role 1 (cluster only)", "ja": "役割 1 (クラスター通信のみ)"}[language]
    assert taken in line
    records = guidance().values()
    assert any(
        to_polite_japanese(first_sentence(record.text[language], language)) in line
        for record in records
    )


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_plan_that_stands_says_nothing(language: str) -> None:
    design = site_with({**SEPARATE, "networks.csv.role": "1"})
    assert NOT_TAKEN[language] not in text_of(opened(language, design, unfold=True))


def test_a_role_in_a_network_that_shares_its_ports_comes_to_nothing() -> None:
    plan: dict[str, Value] = {"networks.csv.plan": "own-network", "networks.csv.role": "3"}
    text = text_of(opened("en", site_with(plan), unfold=True))
    assert "This preference does not apply, because of another decision: Network design" in text
    assert NOT_TAKEN["en"] not in text


def test_it_goes_with_the_wish() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"), unfold=True)
    wish = key("en", "wishes.platform", "site", "Main")
    assert NOT_TAKEN["en"] not in text_of(at)
    answer(at, wish, "standalone")
    assert NOT_TAKEN["en"] + " “host cluster” is chosen instead. Reason:" in text_of(at)
    answer(at, wish, "none")
    assert NOT_TAKEN["en"] not in text_of(at)


def test_nothing_is_said_while_no_recommendation_is_given() -> None:
    at = opened("en", site_with({}), unfold=True)
    answer(at, key("en", "wishes.platform", "site", "Main"), "standalone")
    answer(at, key("en", "host_release", "site", "Main"), None)
    assert NOT_TAKEN["en"] not in text_of(at)


def test_while_it_is_open_it_says_what_comes_first() -> None:
    """Hosts of a workgroup may be no cluster."""
    design = site_with({"host_trust": "unknown", "wishes.platform": "standalone"})
    text = text_of(opened("en", design, unfold=True))
    assert "Not decided yet; it is the current first choice." in text
    assert NOT_TAKEN["en"] not in text


def test_a_wish_below_a_decision_that_went_otherwise_comes_to_nothing() -> None:
    """The wish for a storage is granted, but a single host makes no cluster that would use it."""
    answers: dict[str, Value] = {
        "host_release": "2022",
        "host_count": 1,
        "shared_storage.fc-san": "yes",
        "wishes.host_storage": "fc-san",
    }
    workload = Entity("APP", {"site": "Main", "product": "other", "survive.host": "no"})
    design = Design(sites=(Entity("Main", answers),), workloads=(workload,))
    text = text_of(opened("en", design, unfold=True))
    assert "because of another decision: Host configuration, “standalone hosts”." in text
    assert NOT_TAKEN["en"] not in text


def test_a_synonym_in_the_design_shows_as_the_word_that_the_product_has() -> None:
    site = Entity("Main", {"host_release": "2022", "host_count": 2})
    answers: dict[str, Value] = {
        "site": "Main",
        "product": "remote-desktop-session-host",
        "deployment": "farm",
    }
    at = opened("en", Design(sites=(site,), workloads=(Entity("RDS", answers),)), unfold=True)
    look_at(at, Place("workload", ("RDS",)))
    assert asking(at, key("en", "deployment", "workload", "RDS")).value == "pool"
