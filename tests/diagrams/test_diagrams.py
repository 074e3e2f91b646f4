"""What holds for every view and its diagrams."""

from __future__ import annotations

import io
import os
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree
from functools import partial
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image

from diagrams import rendering
from diagrams.topology.description import page_alternative_text
from diagrams.views import VIEWS, cached_diagram_of_advice
from facts.design import Design
from facts.visible_text import spell_out_invisible_characters
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES
from tests.support.designs.drawn_designs import AS_OF, SVG, designs, protected_design
from tests.support.long_proofs import examples, thinned
from tests.support.outputs.plain_texts import first_page_alternative_text
from tests.support.random_designs import random_design

ROOT = Path(__file__).parents[2]


@pytest.mark.slow
@pytest.mark.parametrize("view", thinned(VIEWS, 3))
@examples(6)
@given(design=designs(hostile=True), language=st.sampled_from(LANGUAGES))
def test_hostile_names_stay_text(view: str, design: Design, language: str) -> None:
    svg = rendering.render(VIEWS[view].first_page_as_dot(advise(design, AS_OF), language), "svg")
    assert svg is not None
    root = ElementTree.fromstring(svg)
    assert {one.tag.removeprefix(SVG) for one in root.iter()} <= {
        *("svg", "g", "title", "text", "polygon", "path", "polyline", "ellipse"),
    }


def test_hidden_characters_are_spelt_out() -> None:
    assert spell_out_invisible_characters("ab\u202etxt") == "ab[U+202E]txt"
    assert spell_out_invisible_characters("a\x00b") == "a[U+0000]b"
    assert spell_out_invisible_characters("a\nb\tc") == "a b c"
    assert spell_out_invisible_characters("\ufffe") == "[U+FFFE]"
    assert spell_out_invisible_characters("\ud800") == "[U+D800]"
    assert spell_out_invisible_characters("\u200b") == "[U+200B]"
    family = "\U0001f469\u200d\U0001f4bb"
    assert spell_out_invisible_characters(family) == family


@pytest.mark.release
@examples(8)
@given(design=designs(hostile=True))
def test_bytes_do_not_depend_on_the_order(design: Design) -> None:
    turned = Design(design.answers, design.sites[::-1], design.links[::-1], design.workloads[::-1])
    one, other = advise(design, AS_OF), advise(turned, AS_OF)
    for language in LANGUAGES:
        for view in VIEWS.values():
            for told in (view.first_page_as_dot, partial(first_page_alternative_text, view=view)):
                # sites are numbered by their position
                texts = (re.sub(r"(HV|DR)\d-", r"\1-", told(it, language)) for it in (one, other))
                assert next(texts) == next(texts)


@pytest.mark.release
def test_bytes_do_not_depend_on_the_hash_seed() -> None:
    """Here it is drawn by lot; another process has one that is given."""
    program = (
        "from tests.diagrams.test_diagrams import told_of_all\n"
        "import sys\n"
        "sys.stdout.buffer.write(told_of_all().encode('utf-8'))\n"
    )
    other_seed = "1" if os.environ.get("PYTHONHASHSEED") == "0" else "0"
    environment = {**os.environ, "PYTHONHASHSEED": other_seed, "PYTHONPATH": str(ROOT)}
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, check=True, env=environment
    )
    assert done.stdout.decode("utf-8") == told_of_all()
    assert "ゲスト クラスター" in told_of_all()


def told_of_all() -> str:
    """Every drawing of a design, with its words."""
    advice = advise(protected_design(6, 3), AS_OF)
    return "\n".join(
        part(advice, "ja")
        for view in VIEWS.values()
        for part in (view.first_page_as_dot, partial(first_page_alternative_text, view=view))
    )


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("seed", range(8))
def test_the_words_name_what_a_page_draws(seed: int, language: str) -> None:
    picture = cached_diagram_of_advice(advise(random_design(seed), AS_OF), language)
    for index, page in enumerate(picture.pages):
        words = page_alternative_text(picture, index)
        assert words.startswith(str(picture.headline.label))
        drawn = picture.canvas(index).parts
        assert all(part.name in words for part in drawn if part.kind == "site")
        bands = [picture.topology_shown_on_page(index).bands[key] for key in page.band_keys]
        assert all(f"{band.names}: {band.total.text}" in words for band in bands)
        cards = [picture.topology.cards[card.key] for card in page.cards]
        assert all(hosts[0] in words for card in cards for hosts in card.hosts if hosts)
        notes = (part for part in drawn if part.kind in ("note", "outside"))
        witnessed = any("witness" in part.name for part in notes)
        _, _, below_headline = words.partition("\n")  # a refused witness may stand in that
        assert witnessed == bool(re.search("[Ww]itness|監視", below_headline))


def test_a_design_without_sites_has_one_page_of_each_view() -> None:
    advice = advise(Design(), AS_OF)
    assert list(VIEWS) == ["physical", "network", "replication"]
    for view in VIEWS.values():
        assert len(view.pages(advice, "en")) == 1
        assert rendering.render(view.first_page_as_dot(advice, "en"), "svg")


def test_a_png_has_the_pixels_of_a_slide() -> None:
    png = rendering.render(
        VIEWS["physical"].first_page_as_dot(advise(Design(), AS_OF), "en"), "png"
    )
    assert Image.open(io.BytesIO(png or b"")).size == (1600, 900)


def test_what_cannot_be_drawn_is_none() -> None:
    assert rendering.render("digraph { a [label=<<b>] }", "svg") is None
    assert rendering.render("nonsense {", "png") is None


def test_drawing_leaves_no_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    assert rendering.render("digraph { customer }", "svg") is not None
    assert rendering.render("digraph { customer [label=<<b>] }", "png") is None
    assert list(tmp_path.iterdir()) == []


def test_without_a_renderer_there_is_no_picture(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rendering, "pygraphviz", None)
    monkeypatch.setenv("PATH", "")
    assert rendering.available_renderer_name() == "none"
    assert rendering.render("digraph { a }", "svg") is None


def test_the_library_is_the_renderer_here() -> None:
    assert rendering.available_renderer_name() == "pygraphviz"
    svg, png = (rendering.render("digraph { a }", form) for form in ("svg", "png"))
    assert svg is not None
    assert b"<svg" in svg
    assert png is not None
    assert png.startswith(b"\x89PNG")
    assert rendering.can_render_japanese_in_png() in (True, False)


@pytest.mark.slow
def test_the_first_drawing_of_a_process_prints_nothing_and_leaves_stderr_working():
    code = "from diagrams.rendering import render; render('digraph { a }', 'png'); exit('after')"
    done = subprocess.run(
        [sys.executable, "-c", code],
        cwd=ROOT,
        capture_output=True,
        check=False,
    )
    assert done.stderr.strip() == b"after"
