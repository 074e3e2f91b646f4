"""Bad input in the browser: as an uploaded file, and as a draft that somebody has meddled with."""

from __future__ import annotations

import json
import re

import pytest
import streamlit
from hypothesis import given, settings
from hypothesis import strategies as st
from streamlit.testing.v1 import AppTest

from facts.design import Design
from facts.design_file import parse
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.explanation import problem_text
from screens.inventory import upload
from screens.inventory.intake import Intake
from screens.session import draft
from screens.streamlit_support.escape_markdown import escaped
from tests.support.each import each
from tests.support.inputs.bad_input import BAD_INPUT, SOON_READ, BadInput, small
from tests.support.long_proofs import thinned
from tests.support.screens.screen_driver import design_of, example, intact_draft, opened, uploaded

_SHOWN = 20
THROUGH_THE_PAGE = (
    *(
        "alias bomb",
        "lists, flow",
        "tag that calls",
        "too much of one word",
        "NUL inside",
        "neither UTF-8 nor Shift JIS",
    ),
    *("picture", "nothing", "tab for indentation", "markup as a word", "braces as a word"),
    *("half a pair as a word", "key that turns the line", "1,000 keys of nothing", "near: key"),
)


def problems_shown(at: AppTest) -> list[str]:
    (error,) = at.error
    first, _, *lines = error.value.split("\n")
    assert lines == [line for line in lines if line.startswith("- ")]
    return [first, *lines]


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_an_upload_is_refused_and_the_draft_stays(language: str) -> None:
    before = example("two-workgroup-hosts-2022")
    at = opened(language, before)
    for case in (bad for bad in BAD_INPUT if bad.name in THROUGH_THE_PAGE):
        uploaded(at, case.content)
        assert design_of(at) == before
        first, *lines = problems_shown(at)
        assert first == phrase("screens.file-refused", language)
        problems = parse(case.content).problems
        assert len(lines) == min(len(problems), _SHOWN + 1)
        for line, problem in zip(lines[:_SHOWN], problems, strict=False):
            text = escaped(problem_text(problem, language))
            values = {"line": problem.line, "column": problem.column, "text": text}
            assert line == f"- {phrase('screens.problem-line', language, **values)}"
    uploaded(at, small().encode("utf-8"))
    assert design_of(at) == parse(small()).design
    assert not at.error


def test_the_list_of_cases_knows_those_that_go_through_the_page() -> None:
    assert set(THROUGH_THE_PAGE) <= {bad.name for bad in BAD_INPUT}


@pytest.mark.slow
@pytest.mark.parametrize("language", thinned(LANGUAGES, 2))
@each("case", SOON_READ, ids=lambda case: case.name)
def test_what_the_page_says_of_it_is_text(case: BadInput, language: str) -> None:
    """The rest goes the same way: what is shown is Markdown without anything live in it."""
    for problem in parse(case.content).problems:
        shown = escaped(problem_text(problem, language)).replace("\u2060", "")  # ours, see there
        assert not re.search(r"(?<!\\)[`*_\[\]<>$!|#:]", shown)
        assert shown.isprintable()
        assert len(shown) < 1500


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["../../<script>\u202ex.yml", "x" * 200 + ".yaml"], ids=("hostile", "long")
)
def test_the_name_of_an_upload_does_not_matter(name: str) -> None:
    at = opened("en")
    uploaded(at, small().encode("utf-8"), name)
    assert design_of(at) == parse(small()).design


# --- the draft, which lies in the browser, where anybody can write anything into it


def written(file: object, unanswered: object = ()) -> str:
    return json.dumps({"file": file, "unanswered": unanswered})


@pytest.mark.release
@each("case", SOON_READ, ids=lambda case: case.name)
def test_a_draft_with_bad_input_is_no_draft(case: BadInput) -> None:
    text = case.content.decode("utf-8", "replace")
    assert intact_draft(text) is None
    if parse(text).problems:
        assert intact_draft(written(text)) is None


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        *("", "x", "null", "[]", "{}", "1", '"x"', "[" * 99_999, "{" * 99_999, "9" * 5000),
        *("NaN", "-1e999", '{"file": 1}', '{"file": "schema: 1"}', "\ud800", '"\\ud800"', "\0"),
        written({"schema": 1}),
        written(None),
        written("schema: 1\n", None),
        written("schema: 1\n", 1),
        written("schema: 1\n", [1]),
        written("\ud800"),
        '{"file": "schema: 1", "unanswered": [' + "[" * 99_999,
    ],
    ids=lambda text: repr(text[:20]),
)
def test_a_draft_that_is_none_does_no_harm(text: str) -> None:
    assert intact_draft(text) is None


@pytest.mark.parametrize(
    "unanswered",
    [
        [],
        "site",
        {"site": 1},
        [[]],
        [["site"]],
        [["site", "A"]],
        [["site", "nowhere", "host_release"]],
        [["site", "A", "no such question"]],
        [["workload", "W", "tolerated.loss"]],
        [["design", "project"], ["link", "A", "B", "trust"]],
        [[None, 1, {}]],
        [["site", "A", "host_release"]] * 1000,
    ],
    ids=lambda value: repr(value)[:40],
)
def test_a_list_of_missing_answers_takes_away_nothing_but_those(unanswered: object) -> None:
    result = intact_draft(written(small(), unanswered))
    whole = parse(small()).design
    assert whole is not None
    assert result is not None
    release = result.sites[0].answers.get("host_release")
    assert release in (None, "2022")
    assert (release is None) == (["site", "A", "host_release"] in list(unanswered))  # type: ignore[call-overload]
    assert result.workloads == whole.workloads


@pytest.mark.slow
@settings(max_examples=100)
@given(
    st.recursive(
        st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=20),
        lambda inner: (
            st.lists(inner, max_size=4)
            | st.dictionaries(st.sampled_from(["file", "unanswered", "x"]), inner, max_size=3)
        ),
        max_leaves=10,
    )
)
def test_any_draft_at_all(value: object) -> None:
    result = intact_draft(json.dumps(value))
    assert result is None or isinstance(result, Design)


@pytest.mark.parametrize("result", [None, "x", [], {}, {"ask": ""}, {"ask": "x", "text": 1}])
def test_what_the_page_did_not_ask_for_is_not_taken(
    result: object, monkeypatch: pytest.MonkeyPatch
) -> None:
    class State(dict[str, object]):
        pass

    state = State({"draft-ask": "asked"})
    monkeypatch.setattr(streamlit, "session_state", state)
    draft._handle_browser_reply(result)
    assert set(state) == {"draft-ask"}


def test_a_field_that_the_next_one_has_replaced_brings_nothing(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Under load a browser may send a second file before the page has its new field."""
    state: dict[str, object] = {"uploads": 1}
    monkeypatch.setattr(streamlit, "session_state", state)
    upload.open_or_import_uploaded_files("upload-welcome-0")
    assert state == {"uploads": 1}


@pytest.mark.slow
def test_a_list_in_another_languages_code_page_can_be_read_again() -> None:
    at = opened("en")
    uploaded(at, "VM,CPU,Memory GB\n会計,2,8\n".encode("cp932"), "list.csv")
    (warning,) = (one.value for one in at.warning if "Unicode" in one.value)
    assert "1252" in warning
    assert "Encoding of text files" in warning
    assert "--encoding" not in warning.replace("\\", "")
    at.selectbox(key=next(box.key for box in at.selectbox if "encoding" in box.key)).select(
        "Shift_JIS"
    ).run()
    assert not [one for one in at.warning if "Unicode" in one.value]
    (pending,) = (value for value in at.session_state.values() if isinstance(value, Intake))
    assert [vm.name for vm in pending.review.inventory.machines] == ["会計"]
