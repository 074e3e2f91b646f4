"""Clicks that come faster than the page is shown: none of them is lost."""

from __future__ import annotations

import pytest
import streamlit

from facts.design import Design
from knowledge.text.catalogue import LANGUAGES
from screens.session import selection, state
from screens.session.design_edits import (
    WHOLE,
    Place,
    with_site_or_workload_renamed,
    without_site_or_workload,
)
from tests.support.screens.screen_driver import answer, asking, design_of, example, key, opened
from tests.support.screens.widget_keys import key_of_place

pytestmark = pytest.mark.slow


STEM = "fci-on-vhd-set-2019"
SITE, WORKLOAD = Place("site", ("Main",)), Place("workload", ("SQL",))


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_new_name_and_an_answer_at_once(language: str) -> None:
    """The page still shows the old name when the answer is chosen."""
    at = opened(language, example(STEM))
    asking(at, f"{key_of_place(SITE)}\nname").set_value("Edo")
    asking(at, key(language, "host_count", "site", "Main")).set_value("9")
    at.run()
    assert not at.exception
    site = design_of(at).sites[0]
    assert (site.name, site.answers["host_count"]) == ("Edo", 9)
    answer(at, key(language, "host_count", "site", "Main"), "8")
    assert design_of(at).sites[0].answers["host_count"] == 8


def test_two_new_names_at_once() -> None:
    at = opened("en", example(STEM))
    asking(at, f"{key_of_place(SITE)}\nname").set_value("Edo")
    asking(at, f"{key_of_place(WORKLOAD)}\nname").set_value("DB")
    asking(at, key("en", "product", "workload", "SQL")).set_value("print-server")
    at.run()
    assert not at.exception
    design = design_of(at)
    assert design.sites[0].name == "Edo"
    assert design.workload("DB").answers["product"] == "print-server"
    assert design.workload("DB").answers["site"] == "Edo"


def test_a_place_is_found_by_its_earlier_names(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(streamlit, "session_state", {"design": example(STEM)})

    def rename(old: str, new: str) -> Design:
        place = Place("site", (old,))
        state.commit_edited_design(with_site_or_workload_renamed(state.design(), place, new))
        return state.design()

    rename("Main", "Edo")
    design = rename("Edo", "Kyoto")
    assert selection.resolve(design, SITE) == Place("site", ("Kyoto",))
    assert selection.resolve(design, WORKLOAD) == WORKLOAD
    assert selection.resolve(design, WHOLE) == WHOLE
    assert selection.resolve(without_site_or_workload(design, WORKLOAD), WORKLOAD) is None
    assert selection.resolve(rename("Kyoto", "Main"), Place("site", ("Edo",))) == SITE
    assert selection.resolve(Design(), SITE) is None


@pytest.mark.parametrize("broken_off", [False, True])
def test_fields_are_set_anew_after_a_run_that_was_broken_off(broken_off: bool) -> None:
    at = opened("en", example(STEM))
    at.run()
    if broken_off:
        at.session_state["fields-set-by-unfinished-runs"] = {
            key("en", "host_count", "site", "Main")
        }
    at.run()
    assert not asking(at, f"{key_of_place(SITE)}\nname").proto.set_value
    field = asking(at, key("en", "host_count", "site", "Main"))
    assert field.value == "3"
    assert field.proto.set_value is broken_off
    at.run()
    assert not asking(at, key("en", "host_count", "site", "Main")).proto.set_value
