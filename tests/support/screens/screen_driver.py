"""The advisor's page without a browser, for the tests of its screens."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from functools import cache
from html import unescape
from typing import Any

from streamlit.components.v2 import manifest_scanner
from streamlit.testing.v1 import AppTest, local_script_runner

from facts.design import Design
from facts.design_file import load
from knowledge.advice import Advice
from knowledge.search.proposals.variants import recommended
from screens.questionnaire.sections import GROUPS
from screens.session import draft_format
from screens.session.design_edits import (
    WHOLE,
    Place,
    blank_design,
    link_places_for_all_site_pairs,
    site_and_workload_places,
    with_missing_required_answers_filled,
)
from tests.support.paths import ROOT
from tests.support.screens.widget_keys import key_of_place

# Every AppTest looks through all installed packages for components: half a second each.
manifest_scanner.scan_component_manifests = cache(manifest_scanner.scan_component_manifests)
_poll_until_finished = local_script_runner.require_widgets_deltas


def _wait_until_finished(runner: Any, timeout: float = 3) -> None:
    """AppTest looks every millisecond whether the page has finished, which slows the page down."""
    runner._script_thread.join(timeout)
    _poll_until_finished(runner, 1)


local_script_runner.require_widgets_deltas = _wait_until_finished

EXAMPLES = sorted((ROOT / "examples").glob("*.yaml"))
LOCALES = {"ja": "ja-JP", "en": "en-US"}


@cache
def example(stem: str) -> Design:
    design = load(ROOT / "examples" / f"{stem}.yaml").design
    assert design is not None
    return design


@cache
def _advice_on(stem: str) -> Advice:
    """What the page would work out first; pages of an example share it, and what is kept in it."""
    design = with_missing_required_answers_filled(example(stem))
    return recommended(design, str(design.answers["as_of"]))


class _Everything(set[str]):
    """Keys of the parts of the advice that are open: all but the steps of each why."""

    def __contains__(self, key: object) -> bool:
        return not str(key).startswith("why\n")


def opened(
    language: str = "ja",
    design: Design | None = None,
    tab: str = "why",
    *,
    unfold: bool = False,
    details: bool = False,
    answers: bool = True,
    parts: Collection[str] = (),
) -> AppTest:
    """The page as a browser of that language would see it, with a design if one is given.

    ``unfold`` opens every part of the questionnaire, ``details`` every part of the advice; neither
    is worked out while it is closed. ``parts`` are the keys of single parts to open.
    """
    at = AppTest.from_file(str(ROOT / "page.py"), default_timeout=600)
    at.context = {"locale": LOCALES[language]}
    at.session_state["draft-ask"] = ""  # nobody is there who could hand over a draft
    if design is not None:
        at.session_state["design"] = design
        for path in EXAMPLES:
            if design is example(path.stem):
                at.session_state["advice"] = _advice_on(path.stem)
    at.query_params["screen"] = tab
    at.session_state["all-answers-open"] = answers
    if details:
        at.session_state["opened"] = _Everything()
    for part in parts:
        at.session_state[part] = True
    if unfold:
        _unfold(at, design or blank_design(language))
    at.run()
    assert not at.exception
    return at


def _unfold(at: AppTest, design: Design) -> None:
    for place in (
        WHOLE,
        *site_and_workload_places(design),
        *link_places_for_all_site_pairs(design),
    ):
        for part in GROUPS.get(place.entity, ("link", "title-block", "environment")):
            at.session_state[f"{key_of_place(place)}\n{part}"] = True


def show_tab(at: AppTest, name: str) -> None:
    """Go to another screen."""
    at.query_params["screen"] = name
    at.run()
    assert not at.exception


def look_at(at: AppTest, place: Place) -> None:
    """Show the questions and the judgements of a site, workload or link."""
    at.session_state[f"focus-{place.entity}"] = place
    at.session_state["focus-last"] = place
    at.run()
    assert not at.exception


def design_of(at: AppTest) -> Design:
    found = at.session_state["design"]
    assert isinstance(found, Design)
    return found


def intact_draft(text: str) -> Design | None:
    """The design of a draft that is read without any repair."""
    draft = draft_format.read(text)
    return None if draft.problems or draft.file else draft.design


def key(language: str, question: str, *place: str) -> str:
    return "\n".join((*place, question, language))


def asking(at: AppTest, wanted: str) -> Any:
    """The widget of that key; raises KeyError when the page does not have it."""
    for widget in (*at.selectbox, *at.button_group, *at.text_input, *at.radio):
        if widget.key == wanted:
            return widget
    raise KeyError(wanted)


def answer(at: AppTest, wanted: str, value: str | Place | None) -> None:
    widget = asking(at, wanted)
    box = f"unknown\n{wanted}"
    if value == "unknown" and any(checkbox.key == box for checkbox in at.checkbox):
        at.checkbox(key=box).check()
    elif widget.type == "text_input":
        widget.set_value(value or "")
    else:
        widget.set_value(value)
    at.run()
    assert not at.exception


def take(at: AppTest, offer: str, choice: str = "offer-apply") -> AppTest:
    """Open the dialog by the button of an offer, and press one of the dialog's buttons."""
    before = design_of(at)
    at.button(key=offer).click().run()
    assert not at.exception
    assert design_of(at) is before, "an offer changes nothing before the dialog is confirmed"
    at.button(key=choice).click().run()
    assert not at.exception
    return at


def html_of(block: Any) -> str:
    """The HTML of a page or of one of its containers, without the styles."""
    bodies = (part.proto.body for part in block.get("html"))
    return "\n".join(body for body in bodies if not body.startswith("<style"))


def text_in(at: AppTest, container: str) -> str:
    """What a container says: its Markdown, its HTML, and the options of an open row."""
    block = at.container(key=container)
    texts = [part.value for part in block.markdown]
    texts += (text for radio in block.radio for text in (*radio.options, *radio.proto.captions))
    return plain("\n".join(texts)) + "\n" + _html_as_text(html_of(block))


def _html_as_text(body: str) -> str:
    text = re.sub("<[^>]*>", "", re.sub("</(td|th|div)>", " ", body))
    return unescape(re.sub("[ \xa0]+", " ", text))


def row_lines(at: AppTest) -> dict[str, str]:
    """The text of each row of the overview, by the id of its decision."""
    keys = (str(button.key) for button in at.button)
    ids = [name.removeprefix("row-") for name in keys if name.startswith("row-")]
    return {row: text_in(at, f"head-{row}").strip() for row in ids}


def row_with(at: AppTest, words: str) -> str:
    """The id of the first row whose two lines have some words."""
    return next(row for row, text in row_lines(at).items() if words in text)


def options_in(at: AppTest, row: str) -> Any:
    """Open a row of the overview unless it is open, and return its radio buttons."""
    if at.session_state.get("open-row") != row:
        at.button(key=f"row-{row}").click().run()
        assert not at.exception
    return next((radio for radio in at.radio if str(radio.key).startswith(f"option-{row}-")), None)


def review(at: AppTest, row: str, choice: str = "") -> AppTest:
    """Press "Decide" in a row, for a choice or the preselected one. That may open the dialog."""
    options = options_in(at, row)
    if choice:
        options.set_value(choice).run()
    at.button(key="decide").click().run()
    assert not at.exception
    return at


def review_changes(at: AppTest) -> AppTest:
    """Go for the recommended changes: several have a button, and a single one only its row."""
    if any(button.key == "plan-apply" for button in at.button):
        return at.button(key="plan-apply").click().run()
    return review(at, next(row for row in row_lines(at) if row != "targets"))


def confirm_if_asked(at: AppTest) -> AppTest:
    if any(button.key == "offer-apply" for button in at.button):
        at.button(key="offer-apply").click().run()
    assert not at.exception
    return at


def decide(at: AppTest, row: str, choice: str = "") -> AppTest:
    return confirm_if_asked(review(at, row, choice))


def apply_changes(at: AppTest) -> AppTest:
    return confirm_if_asked(review_changes(at))


def blue_buttons(at: AppTest) -> list[str]:
    buttons = (*at.button, *at.get("download_button"))
    return [button.key for button in buttons if button.proto.type == "primary"]


def last_change_lines(at: AppTest) -> list[str]:
    labels = (popover.proto.popover.label for popover in at.main.get("popover"))
    return [
        label for label in labels if label.startswith(("Last change", "Your edit", "直前の変更"))
    ]


def select_owned(at: AppTest, site: str, option: str) -> None:
    """Press one of the things under "What you already have", in English."""
    choice = asking(at, key("en", "owned", "site", site, "main"))
    choice.set_value(sorted({*choice.value} ^ {option})).run()
    assert not at.exception


def markdown(at: AppTest) -> str:
    return "\n".join(one.value for one in at.markdown)


def plain(text: str) -> str:
    """Markdown with its backslashes and word joiners taken away."""
    return re.sub(r"\\([!-/:-@\[-`{-~])", r"\1", text).replace("\u2060", "")


def uploaded(at: AppTest, content: bytes, name: str = "design.yaml") -> None:
    at.session_state["open-a-design"] = True
    at.run()
    uploader = at.file_uploader[0]
    uploader.set_value((name, content, "application/yaml"))
    at.run()
    assert not at.exception


def texts_on(at: AppTest) -> Iterator[str]:
    """Yield every text that the page shows or offers."""
    for node in at._tree:
        proto = getattr(node, "proto", None)
        for field in ("label", "body", "placeholder", "help"):
            yield plain(str(getattr(proto, field, "")))
        yield from map(str, getattr(proto, "options", ()))
        if node.type == "text_input":
            yield getattr(node, "value", None) or ""
