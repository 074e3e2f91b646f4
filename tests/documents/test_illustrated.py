"""The rationale with its pictures: embedded, or in files beside it."""

from base64 import b64decode
from io import BytesIO
from pathlib import Path
from urllib.parse import unquote

import pytest
from markdown_it import MarkdownIt
from PIL import Image, ImageChops

from advise import main
from diagrams import rendering
from diagrams.views import VIEWS, cached_diagram_of_advice
from documents.illustrated import (
    rationale_with_embedded_pictures,
    rationale_with_linked_picture_files,
)
from documents.report import report
from facts.design import Design, Entity
from facts.design_file import parse
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES
from tests.support.designs.odd_names import HOSTILE
from tests.support.example_advice import AS_OF
from tests.support.example_advice import advised as example

pytestmark = pytest.mark.skipif(
    not rendering.can_render_japanese_in_png(), reason="needs a Japanese font"
)
PNG = "data:image/png;base64,"
SMALL = "schema: 1\nsites:\n"
SMALL += "- {name: 本社, host_release: 2025, host_count: 1, offsite: {backup: no}}\n"
SMALL += "workloads: [{name: APP, site: 本社, product: other}]\n"


def images(text):
    """The address and the alternative text of each picture that markdown-it shows."""
    children = (child for token in MarkdownIt().parse(text) for child in token.children or ())
    return [
        (image.attrs["src"], "".join(part.content for part in image.children))
        for image in children
        if image.type == "image"
    ]


def size_of(content):
    with Image.open(BytesIO(content)) as picture:
        return picture.size


def branches(count):
    """Branches that differ too much to share a card."""
    sites = [Entity("本社", {"host_release": "2025", "host_count": 8})]
    workloads = []
    for number in range(1, count):
        site, release = f"支店{number}", ("2019", "2022", "2025")[number % 3]
        answers = {"host_release": release, "host_count": 1 + number % 5}
        sites.append(Entity(site, answers | {"shared_storage.iscsi": "yes"}))
        for product in ("other", "sql-server")[: 1 + number % 2]:
            answers = {"site": site, "product": product, "memory": 8 + number}
            answers |= {"survive.site": "yes", "second_copy.site": "本社"}
            workloads.append(Entity(f"業務{number} {product}", answers))
    return advise(Design({}, tuple(sites), (), tuple(workloads)), AS_OF)


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("d.yaml").write_bytes(SMALL.encode())
    return lambda *options: (
        main(["report", "d.yaml", "--lang", "en", *options]),
        *capsys.readouterr(),
    )


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_picture_is_defined_after_the_text(language):
    text = rationale_with_embedded_pictures(example("reference-design-2022"), language).text
    ((address, _),) = images(text)
    assert size_of(b64decode(address.removeprefix(PNG))) == (1600, 900)
    assert [PNG in line for line in text.splitlines()].index(True) == len(text.splitlines()) - 1
    assert "```" not in text


def test_the_smaller_picture_keeps_the_colour_of_every_pixel():
    advice = example("reference-design-2022")
    ((address, _),) = images(rationale_with_embedded_pictures(advice, "ja").text)
    small = b64decode(address.removeprefix(PNG))
    whole = rendering.render(VIEWS["physical"].first_page_as_dot(advice, "ja"), "png")
    pictures = (Image.open(BytesIO(content)).convert("RGB") for content in (small, whole))
    assert max(most for _, most in ImageChops.difference(*pictures).getextrema()) < 256 / 10
    assert len(small) < len(whole) / 2


@pytest.mark.release
def test_every_page_of_the_picture_is_in_the_report():
    advice = branches(6)
    pages = cached_diagram_of_advice(advice, "en").pages
    assert (
        len({address for address, _ in images(rationale_with_embedded_pictures(advice, "en").text)})
        == len(pages)
        > 1
    )


@pytest.mark.release
def test_no_picture_is_written_that_the_text_does_not_show():
    document = rationale_with_linked_picture_files(
        advise(parse(SMALL).design, AS_OF), "en", "x", appendices=True
    )
    assert {address for address, _ in images(document.text)} == set(document.files)
    assert "x.network.png" in document.files
    assert "x.replication.png" not in document.files


@pytest.mark.release
@pytest.mark.parametrize("appendices", [False, True])
def test_sixty_sites_stay_under_two_megabytes(appendices):
    text = rationale_with_embedded_pictures(branches(60), "ja", appendices=appendices).text
    assert len(text.encode()) < 2_000_000
    assert len(images(text)) >= 10
    assert "draw.io" in text


@pytest.mark.release
def test_names_stay_text_in_alternative_texts():
    names = [*HOSTILE[:4], "x][picture-physical]"]
    sites = tuple(
        Entity(name, {"host_release": "2025", "host_count": count})
        for count, name in enumerate(names, 1)
    )
    advice = advise(Design(sites=sites), AS_OF)
    shown = images(rationale_with_embedded_pictures(advice, "en", appendices=True).text)
    assert all(address.startswith(PNG) for address, _ in shown)
    assert len({address for address, _ in shown}) == len(shown)
    assert {f"Networks of the hosts ({name})" for name in names} <= {text for _, text in shown}


@pytest.mark.slow
@pytest.mark.parametrize("stem", ["r", "設計 (1)", "a#b%20[c]&amp;", "x) ![y](z"])
def test_a_file_links_the_pictures_beside_it_and_names_them(run, stem):
    Path("out").mkdir()
    _, _, errors = run("-o", f"out/{stem}.md")
    ((address, _),) = images(Path(f"out/{stem}.md").read_text(encoding="utf-8"))
    assert not set(address) & set("#?:/")
    assert unquote(address) == f"{stem}.physical.png"
    width, height = size_of(Path("out", unquote(address)).read_bytes())
    assert (width, height < 600) == (1600, True), "one row is cut to its content"
    assert f"{stem}.physical.png" in errors


@pytest.mark.release
def test_another_file_of_that_name_is_copied_first_and_an_equal_one_is_not(run):
    Path("r.physical.png").write_bytes(b"mine")
    assert "r.physical.png.bak" in run("-o", "r.md")[2]
    run("-o", "r.md")
    assert [path.read_bytes() for path in Path().glob("*.bak")] == [b"mine"]


@pytest.mark.release
def test_the_option_chooses_the_form(run):
    plain = run()[1]
    assert "```mermaid" in plain
    assert PNG in run("--pictures", "embedded")[1]
    run("--pictures", "mermaid", "-o", "m.md")
    run("--pictures", "embedded", "-o", "e.md")
    assert Path("m.md").read_text(encoding="utf-8") == plain
    assert {path.name for path in Path().iterdir()} == {"d.yaml", "m.md", "e.md"}
    status, output, errors = run("--pictures", "files")
    assert (status, output) == (2, "")
    assert "-o" in errors


@pytest.mark.release
def test_without_a_renderer_the_block_stands_in_and_the_command_says_so(run, monkeypatch):
    monkeypatch.setattr(rendering, "available_renderer_name", lambda: "none")
    for form in ("files", "embedded"):
        assert "Graphviz" in run("--pictures", form, "-o", "r.md")[2]
        assert Path("r.md").read_text(encoding="utf-8") == run()[1]


@pytest.mark.release
def test_without_a_japanese_font_no_empty_boxes_are_sent(monkeypatch):
    monkeypatch.setattr(rendering, "can_render_japanese_in_png", lambda: False)
    advice = advise(parse(SMALL).design, AS_OF)
    assert list(rationale_with_linked_picture_files(advice, "ja", "r").files) == ["r.physical.svg"]
    document = rationale_with_embedded_pictures(advice, "ja")
    assert (document.text, document.obstacle) == (report(advice, "ja"), "native.japanese-font")


@pytest.mark.release
@pytest.mark.parametrize(("has_font", "form"), [(True, "png"), (False, "svg")])
def test_our_own_picture_is_replaced_and_an_edited_one_is_copied(run, monkeypatch, has_font, form):
    monkeypatch.setattr(rendering, "can_render_japanese_in_png", lambda: has_font)
    picture, versions = Path(f"r.physical.{form}"), set()
    for name in ("APP", "WEB", "MAIL"):
        Path("d.yaml").write_bytes(SMALL.replace("APP", name).encode())
        run("-o", "r.md")
        versions.add(picture.read_bytes())
    assert len(versions) == 3
    assert not list(Path().glob("*.bak"))
    edited = bytearray(picture.read_bytes())
    edited[500] ^= 1
    picture.write_bytes(edited)
    run("-o", "r.md")
    assert [path.read_bytes() for path in Path().glob("*.bak")] == [edited]


@pytest.mark.release
@pytest.mark.parametrize("verb", ["word", "slides"])
def test_word_and_the_slides_warn_only_of_japanese_without_a_font(
    tmp_path, monkeypatch, capsys, verb
):
    def warns(text, has_font):
        monkeypatch.setattr(rendering, "can_render_japanese_in_png", lambda: has_font)
        (tmp_path / "d.yaml").write_bytes(text.encode())
        main([verb, str(tmp_path / "d.yaml"), "--lang", "en", "-o", str(tmp_path / "out")])
        return "no Japanese font" in capsys.readouterr().err

    assert warns(SMALL, has_font=False)
    assert not warns(SMALL, has_font=True)
    assert not warns(SMALL.replace("本社", "Main"), has_font=False)
