"""The form shows today's value and the planned one, and either can be changed."""

import pytest

from facts.design_file import parse
from facts.planned.values import answers_of_today, planned_values_by_question
from screens.session.design_edits import Place
from tests.support.jobs.cures import text_of
from tests.support.screens.screen_driver import (
    answer,
    apply_changes,
    asking,
    design_of,
    key,
    markdown,
    opened,
    plain,
)
from tests.support.screens.widget_keys import key_of_place

pytestmark = pytest.mark.slow

PLANNED = ("volume_gb: 9000", "volume_gb: 9000, planned: {volume_gb: 20000}")
SITE = Place("site", ("A",))


def space_of(at):
    site = design_of(at).site("A")
    return answers_of_today(site)["volume_gb"], planned_values_by_question(site).get("volume_gb")


def step_four(language="en"):
    design = parse(text_of("owned-storage-too-small", PLANNED)).design
    return opened(language, design, "fixed", answers=False)


def field(language="en"):
    return key(language, "volume_gb", key_of_place(SITE), "main")


@pytest.mark.parametrize(
    ("language", "note"), [("en", "Planned: 20,000 GB"), ("ja", "変更後の値: 20,000 GB")]
)
def test_the_field_has_todays_value_and_the_plan_stands_below_it(language, note):
    at = step_four(language)
    assert asking(at, field(language)).value == "9,000 GB"
    assert note in plain(markdown(at))


@pytest.mark.parametrize(
    "button", [f"planned\n{field()}", f"plans\n{key_of_place(SITE)}\nvolume_gb"]
)
def test_a_plan_is_dropped_at_its_field_or_in_the_list(button):
    at = step_four()
    at.button(key=button).click().run()
    assert not at.exception
    assert space_of(at) == (9000, None)


@pytest.mark.parametrize(("typed", "expected"), [("9500", (9500, 20000)), ("20000", (20000, None))])
def test_typing_corrects_todays_value_or_records_that_the_work_is_done(typed, expected):
    at = step_four()
    answer(at, field(), typed)
    assert space_of(at) == expected


def test_the_cure_of_the_overview_keeps_todays_value():
    at = opened("en", parse(text_of("owned-storage-too-small")).design, "overview", answers=False)
    today, planned = space_of(apply_changes(at))
    assert today == 9000 < planned
