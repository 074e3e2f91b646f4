"""The frame without a browser: each screen, ways to start, undo, clearing, what is handed over."""

from __future__ import annotations

import io
import zipfile
from pathlib import Path
from typing import Any

import pytest
from streamlit.testing.v1 import AppTest

from documents.handover.files import FILES, HEARING
from documents.handover.questionnaire.reading import read_questionnaire
from documents.illustrated import rationale_with_embedded_pictures
from documents.report import engineer_notes
from facts.design_file import parse
from facts.question_bank import by_id
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, phrase, wording_catalogue
from screens.common.file_buttons import project_file_stem
from screens.session import undo
from screens.session.design_edits import (
    WHOLE,
    Place,
    blank_design,
    with_one_answer,
    with_site_or_workload_renamed,
)
from screens.session.open_design import EXAMPLES as OFFERED
from screens.session.open_tab import GRID
from screens.tabs import _SCREENS
from tests.support.long_proofs import thinned
from tests.support.screens.screen_driver import (
    EXAMPLES,
    answer,
    asking,
    design_of,
    example,
    key,
    markdown,
    opened,
    show_tab,
)

MARK = "Zaphod"


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("path", thinned(EXAMPLES, 18), ids=lambda path: path.stem)
def test_every_screen_of_every_example(path: Path, language: str) -> None:
    at = opened(language, example(path.stem))
    for name in (*_SCREENS, GRID):
        show_tab(at, name)
        assert at.tabs


def test_the_start_page_has_one_main_button_and_explains_its_examples() -> None:
    buttons = opened("en", answers=False).button
    assert [button.key for button in buttons if button.proto.type == "primary"] == ["start-steps"]
    for path in OFFERED:
        for text in ("example", "example-shows"):
            assert f"screens.{text}.{path.stem}" in wording_catalogue()


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_blank_design_shows_how_to_start_and_no_advice(language: str) -> None:
    at = opened(language)
    assert phrase("screens.welcome", language) in markdown(at)
    assert not at.tabs
    site = design_of(at).sites[0].name
    answer(at, key(language, "host_release", "site", site), "2022")
    assert phrase("screens.welcome", language) not in markdown(at)
    assert len(at.tabs) == 5
    answer(at, key(language, "host_release", "site", site), None)
    assert phrase("screens.welcome", language) in markdown(at)


def press(at: AppTest, name: str) -> None:
    at.button(key=name).click().run()
    assert not at.exception


@pytest.mark.release
def test_undo_and_redo_go_through_every_change() -> None:
    at = opened("en")
    assert at.button(key="undo-button").disabled
    assert at.button(key="redo-button").disabled
    press(at, "example-reference-design-2022-welcome")
    answer(at, key("en", "host_release", "site", "Yokohama"), "2025")
    changed = design_of(at)
    press(at, "undo-button")
    assert design_of(at) == example("reference-design-2022")
    press(at, "undo-button")
    assert design_of(at) == blank_design("en")
    assert at.button(key="undo-button").disabled
    press(at, "redo-button")
    press(at, "redo-button")
    assert design_of(at) == changed
    assert at.button(key="redo-button").disabled


def test_what_undo_changed_is_found() -> None:
    design = example("reference-design-2022")
    host_count = by_id("site")["host_count"]
    for place in (Place("site", ("Okayama",)), Place("workload", ("PRINT",))):
        question = host_count if place.entity == "site" else by_id("workload")["survive.host"]
        other = with_one_answer(design, place, question, 7 if place.entity == "site" else "no")
        assert undo.first_changed_place(design, other) == place
        assert undo.first_changed_place(other, design) == place
    link = Place("link", ("Yokohama", "Okayama"))
    question = by_id("link")["trust"]
    assert undo.first_changed_place(design, with_one_answer(design, link, question, None)) == link
    titled = with_one_answer(design, WHOLE, by_id("design")["project"], "Another")
    assert undo.first_changed_place(design, titled) is None
    named = with_site_or_workload_renamed(design, Place("workload", ("PRINT",)), "PRINTING")
    assert undo.first_changed_place(design, named) == Place("workload", ("PRINTING",))


@pytest.mark.slow
def test_the_problems_of_a_file_stay_until_they_are_closed() -> None:
    at = opened("en", example("two-workgroup-hosts-2022"))
    at.session_state["open-a-design"] = True
    at.run()
    at.file_uploader[0].set_value(("x.yaml", b"schema: 1\nprojct: X\n", "text/yaml")).run()
    (error,) = at.error
    assert "Line 2, column 1:" in error.value
    answer(at, "lang", "ja")
    (error,) = at.error
    assert "2 行 1 列:" in error.value
    press(at, "file-understood")
    assert not at.error
    assert design_of(at) == example("two-workgroup-hosts-2022")


def marked() -> Any:
    """A design in which every text that somebody wrote holds a mark."""
    design = example("fci-on-vhd-set-2019")
    for place in (Place("site", ("Main",)), Place("workload", ("SQL",))):
        design = with_site_or_workload_renamed(design, place, f"{MARK} {place.names[0]}")
    return with_one_answer(design, WHOLE, by_id("design")["project"], MARK)


@pytest.mark.release
@pytest.mark.parametrize("tab", thinned((*_SCREENS, GRID), 2))
def test_after_clearing_the_server_knows_nothing_of_the_design(tab: str) -> None:
    at = opened("en", marked(), tab, unfold=True)
    answer(at, key("en", "host_count", "site", f"{MARK} Main"), "8")
    assert MARK in repr(at.session_state)
    at.session_state["clear-everything"] = True
    at.run()
    press(at, "clear")
    assert design_of(at) == blank_design("en")
    assert at.button(key="undo-button").disabled
    assert MARK not in markdown(at)
    at.run()
    assert MARK not in repr(at.session_state)


@pytest.mark.release
def test_no_file_is_written_before_somebody_asks(monkeypatch: pytest.MonkeyPatch) -> None:
    def never(*_: object, **__: object) -> str:
        raise AssertionError("nobody has asked for this")

    for name in ("bundle", "json_text", "write", "make_handover_file", "engineer_notes"):
        monkeypatch.setattr(f"screens.results.downloads.{name}", never)
    monkeypatch.setattr("documents.handover.questionnaire.workbook.questionnaire_workbook", never)
    at = opened("en", example("reference-design-2022"), "hand-over", details=True)
    assert "download-word" in {button.key for button in at.download_button}


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_what_is_downloaded(language: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Name and content of every file, made by the functions that the buttons are given."""
    files: dict[str, bytes] = {}

    def taken(label: str, data: Any, *, file_name: str, **_: object) -> None:
        files[file_name] = data()

    monkeypatch.setattr("screens.results.downloads.st.download_button", taken)
    design = example("fci-on-vhd-set-2019")
    at = opened(language, design, "hand-over")
    assert not [name for name in files if name.endswith((".json", ".sarif"))]
    at.session_state["files-more"] = True
    at.run()
    advice = recommended(design, str(design.answers["as_of"]))
    notes = files.pop(f"Core-systems.engineer-notes.{language}.md")
    assert notes.decode("utf-8") == engineer_notes(advice, language)
    assert set(files) == {
        *(f"Core-systems.{language}.md", f"Core-systems.{language}.zip", "Core-systems.yaml"),
        f"Core-systems.complete.{language}.md",
        *("Core-systems.json", *(f"Core-systems.{file.name}" for file in FILES.values())),
    }
    assert (
        files[f"Core-systems.{language}.md"].decode("utf-8")
        == rationale_with_embedded_pictures(advice, language).text
    )
    answers = read_questionnaire("x.xlsx", files[f"Core-systems.{FILES[HEARING].name}"], language)
    assert answers is not None
    assert answers.design == design
    assert parse(files["Core-systems.yaml"]).design == design
    assert files["Core-systems.json"].startswith(b"{")
    with zipfile.ZipFile(io.BytesIO(files[f"Core-systems.{language}.zip"])) as archive:
        assert parse(archive.read("design.yaml")).design == design


@pytest.mark.parametrize(
    ("project", "stem"),
    [
        ("Core systems / 2", "Core-systems-2"),
        ("基幹システム 更改", "基幹システム-更改"),
        ("../../etc", "etc"),
        ("con", "con-design"),
        ("LPT1", "LPT1-design"),
        ("***", "design"),
        ("x" * 90, "x" * 60),
    ],
)
def test_the_project_gives_the_name_of_a_file(project: str, stem: str) -> None:
    design = with_one_answer(blank_design("en"), WHOLE, by_id("design")["project"], project)
    assert project_file_stem(design) == stem


@pytest.mark.slow
def test_the_title_of_the_page_tells_nothing_of_the_design(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    titles = []
    monkeypatch.setattr(
        "screens.page.st.set_page_config", lambda **values: titles.append(values["page_title"])
    )
    opened("en", marked())
    assert titles == [phrase("screens.title", "en")]


def test_a_button_pressed_while_the_language_is_switched_does_what_it_says() -> None:
    at = opened("en", example("two-workgroup-hosts-2022"))
    before = len(design_of(at).workloads)
    asking(at, "lang").set_value("ja")
    at.button(key="add-workload").click().run()
    assert not at.exception
    assert len(design_of(at).workloads) == before + 1
    assert phrase("screens.all-of.site", "ja") in markdown(at)
