"""From an empty page to the variants, and from a variant to answers."""

from __future__ import annotations

import pytest
from streamlit.testing.v1 import AppTest

from cli.judging import today
from knowledge.search.proposals.variants import propose
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.screens.screen_driver import answer, design_of, key, markdown, opened, take


def answered(language: str) -> AppTest:
    """The page after two answers."""
    at = opened(language, tab="architecture")
    site, workload = (
        entities[0].name for entities in (design_of(at).sites, design_of(at).workloads)
    )
    answer(at, key(language, "host_release", "site", site), "2025")
    answer(at, key(language, "product", "workload", workload), "sql-server")
    return at


def takes(at: AppTest) -> list[str]:
    return [str(button.key) for button in at.button if str(button.key).startswith("take\n")]


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_two_answers_bring_variants(language: str) -> None:
    at = answered(language)
    assert len(takes(at)) >= 2
    assert phrase("screens.variants.gives-up", language) in markdown(at)
    at.session_state["variants-table"] = True
    at.run()
    assert phrase("proposals.row.why", language) in markdown(at)


@pytest.mark.slow
def test_a_variant_is_adopted_as_in_python_and_can_be_taken_back() -> None:
    at = answered("en")
    before = design_of(at)
    take(at, takes(at)[1])
    assert design_of(at) == propose(before, today()).choose(2).given
    assert design_of(at).sites[0].answers == before.sites[0].answers
    at.button(key="undo-button").click().run()
    assert design_of(at) == before
