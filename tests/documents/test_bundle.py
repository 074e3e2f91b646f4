"""The bundle says when its pictures of pixels cannot show Japanese."""

from __future__ import annotations

import io
import re
import zipfile

import pytest

from diagrams import rendering
from diagrams.topology.diagram import Diagram
from documents.bundle import bundle
from documents.chapters import figures
from documents.report import appendices
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES
from tests.support.designs.drawn_designs import AS_OF, estate
from tests.support.screens.screen_driver import example

NOTICE = "diagrams/png-notice.txt"


def bundled(language: str) -> zipfile.ZipFile:
    advice = advise(example("two-workgroup-hosts-2022"), AS_OF)
    return zipfile.ZipFile(io.BytesIO(bundle(advice, language)))


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_notice_stands_beside_pictures_without_japanese_glyphs(
    language: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(rendering, "can_render_japanese_in_png", lambda: False)
    with bundled(language) as archive:
        # the English drawings of this design hold no Japanese
        assert (NOTICE in archive.namelist()) == (language == "ja")
        if language == "ja":
            assert "日本語フォントがないため" in archive.read(NOTICE).decode("utf-8")


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_there_is_no_notice_without_need(language: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rendering, "can_render_japanese_in_png", lambda: True)
    with bundled(language) as archive:
        assert NOTICE not in archive.namelist()


@pytest.mark.release
def test_the_gravest_failures_are_drawn_and_shown_in_an_appendix() -> None:
    with bundled("en") as archive:
        told = archive.read("appendices/drawings.md").decode("utf-8")
        for number in (1, 2):
            assert f"](../diagrams/failure-{number}.svg)" in told
            assert archive.read(f"diagrams/failure-{number}.png")


@pytest.mark.slow
def test_further_pages_stand_in_the_appendix_up_to_a_limit(monkeypatch) -> None:
    monkeypatch.setattr(figures, "MAX_PAGES", 2)
    monkeypatch.setattr(Diagram, "earlier_equal_site_by_stacked_site", {})
    monkeypatch.setattr("diagrams.topology.layout.page.MAX_PARTNERS", 0)
    advice = advise(estate(3, 2, 3), AS_OF)
    names = list(figures.dot_texts_by_drawing_name(advice, "en"))
    assert names[:5] == ["physical", "physical-2", "network", "network-2", "replication"]
    text = appendices(advice, "en", drawings={name: name for name in names})["drawings"]
    assert re.findall(r"\]\((.*)\)", text)[:3] == ["physical-2", "network", "network-2"]
    assert "Networks of the hosts: the file for draw.io has the remaining pages (1)." in text


def test_sites_that_are_equipped_alike_are_drawn_once() -> None:
    advice = advise(estate(3, 2, 3), AS_OF)
    names = figures.dot_texts_by_drawing_name(advice, "en")
    text = appendices(advice, "en", drawings={name: name for name in names})["drawings"]
    assert "network-2" in names
    assert re.findall(r"\]\((network.*)\)", text) == ["network", "network-3"]
    assert "is the same as at" in text


@pytest.mark.release
def test_the_readme_comes_first_and_the_notes_leave_the_steps_to_the_plan() -> None:
    with bundled("en") as archive:
        first, *others = archive.namelist()
        readme, notes = (archive.read(name).decode() for name in (first, "engineer-notes.md"))
    assert first == "README.md"
    assert len(readme.splitlines()) <= 24
    linked = {name.rstrip("/") for name in re.findall(r"\]\((.*?)\)", readme)}
    assert linked == {name.split("/")[0] for name in others} | {"runbook.md"}
    assert "virtual switch" not in "".join(re.findall(r"- \[ \].*", notes))
