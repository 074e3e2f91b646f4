"""What the screens are made of, as plain functions: escaping, names, drafts, files."""

from __future__ import annotations

import re

import pytest

from facts.design import Design
from facts.design_file import parse, write
from facts.question_bank import UNKNOWN, by_id
from knowledge.text.catalogue import LANGUAGES
from screens.common.file_buttons import project_file_stem
from screens.session import design_edits, draft_format
from screens.session.design_edits import Place
from screens.streamlit_support.escape_markdown import escaped, link, prose_keeping_code_spans
from tests.support.screens.screen_driver import EXAMPLES, example, intact_draft, plain


@pytest.mark.parametrize(
    "text",
    [
        *("![x](http://x)", "<script>", ":material/x:", ":smile:", "$x$", "[a](javascript:1)"),
        *(
            "`code`",
            "a\\b",
            "**b**",
            "a -> b",
            "www.example.com",
            "1. one",
            "# head",
            "a|b",
            "&lt;",
        ),
    ],
)
def test_escaped_text_shows_as_it_is(text: str) -> None:
    assert plain(escaped(text)) == text
    assert not re.search(r"(?<!\\)[`*_\[\]<>$!|#]", escaped(text))
    assert not re.search(r"(?<!\\):", escaped(text))


def test_escaped_text_has_one_line() -> None:
    assert escaped("a\n\n- b\t c") == r"a \- b c"


def test_code_in_our_own_texts_stays_code() -> None:
    assert prose_keeping_code_spans("Run `Get-VM *` now [x]") == r"Run `Get-VM *` now \[x\]"
    assert prose_keeping_code_spans("a ` b") == r"a \` b"


def test_only_web_addresses_become_links() -> None:
    assert link("a]b", "https://example.com/x") == r"[a\]b](https://example.com/x)"
    assert link("a", "javascript:alert(1)") == "a"
    assert link("a", "https://example.com/x) ![y](http://y") == "a"
    assert link("a", "https://example.com/x(v=1)") == "[a](https://example.com/x%28v=1%29)"


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_draft_gives_back_exactly_what_was_answered(language: str) -> None:
    blank = design_edits.blank_design(language)
    place = Place("site", (blank.sites[0].name,))
    release, count = by_id("site")["host_release"], by_id("site")["host_count"]
    once = design_edits.with_one_answer(blank, place, release, UNKNOWN)
    twice = design_edits.with_one_answer(once, place, count, 2)
    for design in (once, twice, *(example(path.stem) for path in EXAMPLES)):
        assert intact_draft(draft_format.design_as_draft_text(design)) == design


@pytest.mark.slow
@pytest.mark.parametrize(
    "text", ["", "x", "[]", "{}", '{"file": "x", "unanswered": []}', "[" * 99999]
)
def test_a_draft_that_cannot_be_read_is_no_draft(text: str) -> None:
    assert intact_draft(text) is None


def test_what_is_missing_counts_as_unknown_in_a_file() -> None:
    completed = design_edits.with_missing_required_answers_filled(design_edits.blank_design("en"))
    assert parse(write(completed)).problems == ()
    assert completed.sites[0].answers == {"host_release": UNKNOWN}
    assert completed.workloads[0].answers == {"site": "Site 1", "product": UNKNOWN}


@pytest.mark.parametrize("name", ["", "  ", "none", "ＵＮＫＮＯＷＮ", "main", "x" * 101, "a\x07b"])
def test_names_are_checked_as_in_a_file(name: str) -> None:
    design = design_edits.with_new_site(example("fci-on-vhd-set-2019"), "en")
    assert design_edits.problem_with_new_name(design, Place("site", ("Site 2",)), name) is not None
    assert design_edits.problem_with_new_name(design, Place("site", ("Main",)), "MAIN") is None


@pytest.mark.parametrize(
    ("project", "stem"),
    [
        ("", "design"),
        ("基幹系 更改/第 2 期", "基幹系-更改-第-2-期"),
        ("../../etc", "etc"),
        ("...", "design"),
    ],
)
def test_the_project_names_the_files(project: str, stem: str) -> None:
    assert project_file_stem(Design(answers={"project": project})) == stem
