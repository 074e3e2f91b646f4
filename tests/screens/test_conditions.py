"""The overview offers to settle a condition of the verdict, and taking the offer removes it."""

from dataclasses import replace

import pytest

from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import phrase
from tests.support.designs.stated_designs import AS_OF, advice_on
from tests.support.screens.screen_driver import (
    decide,
    design_of,
    opened,
    options_in,
    review,
    row_with,
    take,
    text_in,
)


def overview(language, name):
    return opened(language, replace(advice_on(name).design, proposed={}), "overview")


def standing(at):
    return briefing_of(recommended(design_of(at), AS_OF)).overall_status


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "name", "button"),
    [
        ("en", "controller-lost", ""),
        ("ja", "controller-lost", "condition-add"),
        ("ja", "sharepoint-without", "condition-add"),
    ],
)
def test_an_offer_removes_the_condition(language, name, button):
    at = overview(language, name)
    assert standing(at) is DisplayStatus.MET_IF
    row = row_with(at, phrase("overview.row.condition", language))
    options_in(at, row)
    take(at, button) if button else decide(at, row, "confirm")
    assert standing(at) is DisplayStatus.MET
    assert phrase("overview.row.condition", language) not in text_in(at, "decisions")


def test_the_size_of_owned_servers_is_asked_and_not_confirmed_unseen():
    at = overview("en", "owned-servers")
    options = options_in(at, row_with(at, "Existing servers at A"))
    assert not any("Confirm" in label for label in options.options)
    design = design_of(at)
    assert design_of(at.button(key="save-figures").click().run()) == design
    assert "Fill in at least one field" in at.error[0].value
    keys = [str(field.key) for field in at.container(key="row-body").text_input]
    assert all(any(size in key for key in keys) for size in ("host_cores", "host_installed_memory"))


@pytest.mark.slow
def test_a_denial_shows_the_answers_that_it_records_as_a_table():
    at = overview("en", "owned-servers")
    note = text_in(review(at, row_with(at, "Existing servers at A"), "deny"), "offer-note")
    assert "These answers are recorded.\n\n| Item | Answer |" in note
    assert "| Existing servers (A) | No" in note
