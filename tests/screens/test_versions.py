"""Signing, comparing and overriding on the screen."""

from __future__ import annotations

import datetime
import re
from dataclasses import replace

import pytest

from facts.design_file import parse, write
from facts.sections.overrides import Override
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.signing import signed
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session.design_edits import Place, blank_design
from screens.session.role_edits import with_new_workload_for_product
from screens.versions import compare
from tests.support.example_advice import changed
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
TODAY = datetime.date.today().isoformat()
FCI = example("fci-on-vhd-set-2019")


@pytest.mark.slow
def test_a_version_is_signed_and_the_overview_tells_later_what_is_different() -> None:
    at = opened("en", FCI, "hand-over")
    at.button(key="open-sign").click().run()
    at.button(key="sign-now").click().run()
    assert (design_of(at), len(at.error)) == (FCI, 1), "a version needs a name"
    at.text_input(key="sign-name").set_value("1.0, K. Abe")
    at.text_input(key="sign-signer").set_value("Architect")
    at.button(key="sign-now").click().run()
    assert not at.exception
    design = design_of(at)
    assert [(version.name, version.date) for version in design.signed] == [("1.0, K. Abe", TODAY)]
    assert design.signed[0].signer == "Architect"
    assert "Last signed: 1.0, K. Abe" in plain(markdown(at))
    at.button(key="open-compare").click().run()
    at.selectbox(key="compare-with-en").select_index(0).run()
    assert plain(markdown(at)).count("Nothing has changed since then") == 2
    assert parse(write(design)).design == design
    assert "Nothing has changed since then" in plain(markdown(at))
    at.session_state["design"] = changed(design, site="Main", answers={"host_count": 4})
    show_tab(at, "overview")
    assert "Changes since “1.0, K. Abe” was signed" in plain(markdown(at))
    assert "Number of hosts: from 3 to 4" in plain(markdown(at))
    at.button(key="since-signed-details").click().run()
    assert "| Number of hosts (Main) | 3 | 4 |" in plain(markdown(at))


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_hosts_of_another_release_are_compared_with_the_way_there(language: str) -> None:
    at = opened(language, FCI, "hand-over")
    at.button(key="open-compare").click().run()
    box = at.selectbox(key=f"compare-with-{language}")
    box.set_value(next(option for option in box.options if "2025" in option)).run()
    assert not at.exception
    text = plain(markdown(at))
    assert phrase("comparison.way", language) in text
    assert "Windows Server 2025" in text


@pytest.mark.slow
def test_an_option_is_taken_all_the_same_and_given_up_again() -> None:
    at = opened("en", FCI, details=True)
    look_at(at, MAIN)
    key = "override\ncsv_file_system/site:Main\nrefs"
    at.button(key=key).click().run()
    at.button(key="offer-apply").click().run()
    assert phrase("screens.override.wrong", "en") in [element.value for element in at.error]
    assert phrase("screens.override.unsupported", "en") not in markdown(at), "only discouraged"
    at.text_input(key="override-reason").set_value("Block cloning")
    at.text_input(key="override-decided_by").set_value("K. Abe")
    at.text_input(key="override-until").set_value("2001-01-01")
    at.button(key="offer-apply").click().run()
    assert design_of(at) == FCI, "an exception that has expired would not give the result shown"
    at.text_input(key="override-until").set_value("")
    at.button(key="offer-apply").click().run()
    assert not at.exception
    (override,) = design_of(at).site("Main").overrides
    assert (override.decision, override.option, override.verdict) == (
        "csv_file_system",
        "refs",
        "discouraged",
    )
    assert "Approved exception: Block cloning" in plain(markdown(at))
    take(at, f"{key}\nend")
    assert design_of(at).site("Main").overrides == ()


@pytest.mark.slow
def test_a_ground_noted_on_the_screen_is_the_present_one() -> None:
    """Else each override would be said to have lost its ground at once."""
    at = opened("en", FCI, details=True)
    look_at(at, MAIN)
    key = "override\ncsv_file_system/site:Main\nrefs"
    at.button(key=key).click().run()
    at.text_input(key="override-reason").set_value("x")
    at.text_input(key="override-decided_by").set_value("y")
    at.button(key="offer-apply").click().run()
    overridden = {finding.id for finding in at.session_state["advice"].findings if finding.override}
    assert overridden == {"overridden"}


@pytest.mark.slow
def test_signed_versions_and_overrides_outlive_an_answer() -> None:
    site = replace(FCI.sites[0], overrides=(Override("witness", "disk", "x", "y"),))
    design = signed(recommended(replace(FCI, sites=(site,)), TODAY), "1.0", TODAY)
    at = opened("en", design, "overview")
    assert design_of(at) == design


@pytest.mark.slow
def test_what_is_compared_can_be_downloaded(monkeypatch: pytest.MonkeyPatch) -> None:
    files = {}
    monkeypatch.setattr(
        compare,
        "show_project_file_download",
        lambda _, make, *rest, **__: files.update({rest[-1]: make}),
    )
    design = signed(advise(FCI, TODAY), "1.0", TODAY)
    at = opened("en", changed(design, site="Main", answers={"host_count": 4}), "overview")
    at.button(key="since-signed-details").click().run()
    assert "| Number of hosts (Main) | 3 | 4 |" in files["download-changes"]().decode()
    at.selectbox(key="compare-with-en").select_index(1).run()
    assert "Windows Server 2025" in files["download-comparison"]().decode()


@pytest.mark.slow
def test_signing_needs_a_new_name_and_a_signer() -> None:
    design = signed(advise(FCI, TODAY), "1.1", TODAY)
    at = opened("en", design, "hand-over")
    at.button(key="open-sign").click().run()
    for name, signer, message in (
        (" １.１ ", "K. Abe", "“1.1” was already signed"),
        ("1.2", " ", "the person who approves"),
        ("1.2", "K.\x07Abe", "no control characters"),
    ):
        at.text_input(key="sign-name").set_value(name)
        at.text_input(key="sign-signer").set_value(signer)
        at.button(key="sign-now").click().run()
        assert message in plain(at.error[0].value)
        assert design_of(at) == design


@pytest.mark.slow
def test_the_signing_dialog_counts_the_open_decisions_as_the_checklist_does() -> None:
    at = opened("en", with_new_workload_for_product(blank_design("en"), "other", "en"), "overview")
    heads = " ".join(each.proto.body for each in at.get("html"))
    assert "Recovery targets" in heads
    count = re.search(r"0 of (\d+)", heads)[1]
    show_tab(at, "hand-over")
    at.button(key="open-sign").click().run()
    assert f"still open: {count}." in at.warning[0].value
    assert "Recovery targets" in at.warning[0].value
