"""The picture on the screen: what is picked, what is kept, what is made only when asked for."""

from __future__ import annotations

from dataclasses import replace

import pytest

from diagrams import rendering
from facts.design import Design, Entity
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.results import drawings
from tests.support.screens.screen_driver import (
    answer,
    asking,
    example,
    key,
    markdown,
    opened,
    show_tab,
    take,
)

REFERENCE, FCI = "reference-design-2022", "fci-on-vhd-set-2019"


@pytest.fixture
def counted(monkeypatch):
    """Formats in the order in which pictures were drawn."""
    drawn = []

    def counting(dot, form):
        drawn.append(form)
        return rendering.render(dot, form)

    monkeypatch.setattr(drawings, "render", counting)
    return drawn


def shown(at):
    return at.session_state["picture-last"]


def alt(at):
    (image,) = at.image
    return image.proto.imgs[0].alt


def pick(at, what, label, language="en"):
    choice = asking(at, f"picture-{what}-{language}")
    choice.select_index(choice.options.index(label)).run()
    assert not at.exception


def sites(*names):
    hosts = {"host_release": "2022", "host_count": 3, "shared_storage.iscsi": "yes"}
    return Design(
        sites=tuple(Entity(name, hosts) for name in names),
        workloads=tuple(
            Entity(f"APP-{name}", {"site": name, "product": "other"}) for name in names
        ),
    )


def test_the_picture_carries_its_words_and_its_files():
    at = opened("ja", example(FCI), "overview")
    assert "SQL" in alt(at)
    assert {"download-svg", "download-png"} <= {button.key for button in at.download_button}
    assert shown(at).render_png().startswith(b"\x89PNG")


@pytest.mark.release
def test_a_failure_outlives_an_answer_another_screen_and_another_language():
    at = opened("en", example(REFERENCE), "overview")
    normal = alt(at)
    pick(at, "failure", "Yokohama: The whole site is lost")
    assert alt(at) != normal
    answer(at, key("en", "host_count", "site", "Yokohama"), "5")
    show_tab(at, "why")
    show_tab(at, "overview")
    answer(at, "lang", "ja")
    assert shown(at).stem == "failure-site"
    pick(at, "failure", phrase("screens.picture.no-failure", "ja"), "ja")
    assert shown(at).stem == "topology"


@pytest.mark.slow
def test_a_failure_turns_to_its_page_and_another_page_ends_it():
    design = sites("Kobe", "Mito", "Naha", "Nara", "Oita")
    unlike = (
        replace(site, answers={**site.answers, "host_count": 6 - number})
        for number, site in enumerate(design.sites)
    )
    at = opened("en", replace(design, sites=tuple(unlike)), "overview")
    pick(at, "failure", "Oita: A host fails")
    assert "APP-Oita" in alt(at)
    pick(at, "failure", phrase("screens.picture.no-failure", "en"))
    assert "APP-Oita" in alt(at)
    assert "APP-Kobe" not in alt(at)
    pick(at, "failure", "Oita: A host fails")
    pick(at, "view", "Topology: Kobe – Mito – Naha – Nara")
    assert "APP-Kobe" in alt(at)
    assert asking(at, "picture-failure-en").index == 0


@pytest.mark.slow
def test_each_site_has_its_network_drawing():
    at = opened("en", sites("Kobe", "Nara"), "overview")
    pick(at, "view", "Networks: Nara")
    assert shown(at).stem == "network-2"
    assert "Nara" in alt(at)
    assert "Kobe" not in alt(at)


@pytest.mark.slow
def test_a_failure_that_the_design_no_longer_has_gives_way_to_the_topology():
    at = opened("en", sites("Kobe"), "overview")
    pick(at, "failure", "A host fails while another one is in maintenance")
    answer(at, key("en", "host_count", "site", "Kobe"), "1")
    assert shown(at).stem == "topology"


@pytest.mark.slow
def test_the_picture_is_rendered_only_when_it_is_shown_and_differs(counted):
    at = opened("en", sites("Kobe"), "why")
    assert counted == []
    for screen in ("overview", "why", "overview"):
        show_tab(at, screen)
    answer(at, key("en", "host_count", "site", "Kobe"), "3")
    assert counted == ["svg"], "pixels only when they are asked for"
    answer(at, key("en", "host_count", "site", "Kobe"), "8")
    assert counted == ["svg", "svg"]
    assert "8 hosts" in shown(at).minified_svg_text


def test_the_words_are_shown_when_they_are_wanted():
    at = opened("en", example(FCI), "overview")
    line = f"- {alt(at).splitlines()[1]}"
    assert line not in markdown(at).replace("\\", "")
    at.session_state["picture-text"] = True
    at.run()
    assert line in markdown(at).replace("\\", "")


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_notice_stands_beside_pixels_that_cannot_show_japanese(language, monkeypatch):
    notice = phrase("screens.picture.png-glyphs", language)
    monkeypatch.setattr("diagrams.rendering.can_render_japanese_in_png", lambda: False)
    at = opened(language, sites("Kobe"), "overview")
    assert (notice in markdown(at)) == (language == "ja"), "the English one holds no Japanese"
    monkeypatch.setattr("diagrams.rendering.can_render_japanese_in_png", lambda: True)
    assert notice not in markdown(at.run())


@pytest.mark.slow
def test_without_a_renderer_the_browser_draws_and_that_is_said(monkeypatch):
    monkeypatch.setattr(drawings, "render", lambda dot, kind: None)
    at = opened("en", sites("Kobe"), "overview")
    assert at.get("graphviz_chart")
    assert any("the browser draws the diagram" in info.value for info in at.info)
    assert "download-dot" in {button.key for button in at.download_button}


@pytest.mark.slow
def test_an_unknown_address_opens_the_overview():
    at = opened("en", example(FCI), "why")
    at.query_params["screen"] = "drawings"
    at.run()
    assert at.session_state["tab"] == "overview"
    assert "SQL" in alt(at)


@pytest.mark.release
def test_an_adopted_variant_keeps_the_picture_of_its_card(counted):
    at = opened("en", example("sized-vmware-exit-2025"), "architecture")
    first, second, *_ = (image.proto.imgs[0].url for image in at.image)
    counted.clear()
    take(at, "take\n2")
    (image,) = at.image
    assert image.proto.imgs[0].url == second != first
    assert counted == []
