"""The Documents tab shows the very file that is downloaded."""

from dataclasses import replace

import pytest

from documents.illustrated import rationale_with_embedded_pictures
from documents.report import engineer_notes
from documents.writing.markdown import escape, link, table
from facts.design_file import parse
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.results.document_page import split_into_chapters
from screens.streamlit_support.escape_markdown import disable_streamlit_extras_in_markdown_line
from tests.support.designs.preset_designs import TYPED
from tests.support.screens.screen_driver import opened

JOINER = "\u2060"
DESIGN = parse(TYPED).design


def shown_lines(at):
    """The lines of the page, with its headings as those of Markdown."""
    page = at.container(key="document")
    lines = []
    for title, body in zip(page.header, page.markdown, strict=True):
        lines += [f"# {title.value}", *body.value.split("\n")]
    return sorted(line.replace(JOINER, "") for line in lines if line)


def written_lines(text):
    lines = (line[1:] if line.startswith("## ") else line for line in text.split("\n"))
    return sorted(filter(None, lines))


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_page_is_the_download_and_is_written_once(language, monkeypatch):
    written, files = [], {}
    monkeypatch.setattr(
        "screens.results.downloads.rationale_with_embedded_pictures",
        lambda *args: written.append(args) or rationale_with_embedded_pictures(*args),
    )
    monkeypatch.setattr(
        "streamlit.download_button", lambda _, data, *, key, **__: files.update({key: data})
    )
    at = opened(language, DESIGN, "hand-over", answers=False).run()
    assert list(files) == ["download-report", "download-bundle", "download-design"]
    assert shown_lines(at) == written_lines(files["download-report"]().decode())
    assert len(written) == 1


@pytest.mark.release
def test_the_enclosures_are_shown_in_its_place():
    at = opened("en", DESIGN, "hand-over", answers=False)
    at.button(key="show-notes").click().run()
    assert shown_lines(at) == written_lines(engineer_notes(at.session_state["advice"], "en"))
    at.button(key="show-appendices").click().run()
    assert at.container(key="document").header[0].value.startswith("Appendix A")


@pytest.mark.release
def test_the_cover_is_entered_beside_the_page():
    design = replace(DESIGN, answers={"customer": "Old"})
    at = opened("en", design, "hand-over", answers=False, details=True)
    (field,) = (field for field in at.text_input if "customer" in field.key)
    field.set_value("Acme").run()
    assert any("Acme" in line for line in shown_lines(at))


@pytest.mark.slow
def test_without_drawings_the_page_says_why(monkeypatch):
    monkeypatch.setattr("documents.illustrated.render", lambda *_: None)
    at = opened("en", DESIGN, "hand-over", answers=False)
    assert phrase("native.drawings", "en") in [warning.value for warning in at.warning]


def test_a_comment_in_code_is_no_chapter_and_a_picture_goes_with_its_chapter():
    text = "# T\n\n```powershell\n# a:b\n```\n\n## One\n\n![x][picture-a]\n\n## Two\n\n"
    title, one, two = split_into_chapters(f"{text}[picture-a]: data:image/png;base64,AA\n")
    assert "\n# a:b\n" in title.body
    assert one.body.endswith("[picture-a]: data:image/png;base64,AA")
    assert "picture-a" not in two.body


@pytest.mark.parametrize(
    "name", [":smile:", ":material/home:", "www.example.com", "a@b.example", "a -> b", "a <= b"]
)
def test_what_only_streamlit_would_replace_is_kept_apart(name):
    shown = disable_streamlit_extras_in_markdown_line(escape(name))
    assert JOINER in shown
    assert shown.replace(JOINER, "") == escape(name)


def test_our_own_markdown_stays_as_it_is():
    rule = table(["a", "b"], [], numeric=[1]).split("\n")[1]
    for line in (rule, link("x", "https://www.example.com/a--b"), "Run `a:b --c` now", "- item"):
        assert disable_streamlit_extras_in_markdown_line(line) == line
