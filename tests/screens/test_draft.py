"""The draft as text, what can be saved of one of another version, and whom it is taken from."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import streamlit
from hypothesis import given
from hypothesis import strategies as st

from facts.design import Design, Entity
from facts.design_file import parse, recover_design_from_other_version, write
from facts.question_bank import by_id
from screens.inventory import intake
from screens.inventory.review import with_product_accepted_or_rejected, with_product_assigned
from screens.session import draft, draft_format
from screens.session import state as session
from screens.session.design_edits import (
    Place,
    blank_design,
    is_blank_design,
    unanswered_required_questions,
    with_missing_required_answers_filled,
    with_one_answer,
)
from tests.support.each import each
from tests.support.inputs.bad_input import SOON_READ, BadInput, small
from tests.support.large_design import large_design
from tests.support.long_proofs import examples
from tests.support.random_designs import random_design
from tests.support.screens.screen_driver import EXAMPLES, example, opened

WHOLE_FILE = """\
schema: 1
project: X
sites:
- name: A
  host_release: 2022
  host_count: 2
- name: B
  host_release: 2019
  host_count: 3
links:
- between: [A, B]
  trust: same-domain
workloads:
- name: W1
  site: A
  product: print-server
  tolerated: {outage: 1 h}
- name: W2
  site: B
  product: print-server
"""


def as_kept(file: str) -> str:
    return json.dumps({"file": file, "unanswered": []})


def design_in(text: str) -> Design:
    result = parse(text).design
    assert result is not None
    return result


# --- what another version left


@pytest.mark.slow
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_what_fits_needs_no_saving(path: Path) -> None:
    design = example(str(path.stem))
    result = draft_format.read(draft_format.design_as_draft_text(design))
    assert (result.design, result.problems) == (design, ())


@pytest.mark.parametrize(
    ("old", "new", "places"),
    [
        ("project: X\n", "project: X\nsponsor: Y\n", [(3, 1)]),  # a question that is gone
        ("  trust: same-domain\n", "  trust: same-domain\n  colour: red\n", [(13, 3)]),
        ("{outage: 1 h}", "{outage: 1 h, boredom: 2 h}", [(17, 28)]),
        ("  host_count: 3\n", "  host_count: 3\n  cellar: {depth: 3, damp: yes}\n", [(10, 3)]),
        ("  host_count: 3\n", "  host_count: 3\n  host_edition: home\n", [(10, 17)]),  # a word
        ("  host_count: 3\n", "  host_count: 3\n  adapters: 999\n", [(10, 13)]),
    ],
)
def test_answers_that_fit_no_more_are_left_out_and_told(
    old: str, new: str, places: list[tuple[int, int]]
) -> None:
    text = WHOLE_FILE.replace(old, new)
    assert text != WHOLE_FILE
    result = recover_design_from_other_version(text)
    assert result is not None
    assert result.design == design_in(WHOLE_FILE)
    assert [(problem.line, problem.column) for problem in result.problems] == places
    assert result.unanswered == ()


@pytest.mark.parametrize(
    ("old", "entity", "name", "question"),
    [
        ("  host_release: 2019\n", "site", "B", "host_release"),
        ("  product: print-server\n  tolerated", "workload", "W1", "product"),
    ],
)
def test_a_required_question_that_is_new_is_open(
    old: str, entity: str, name: str, question: str
) -> None:
    text = WHOLE_FILE.replace(old, "  tolerated" if "tolerated" in old else "")
    result = recover_design_from_other_version(text)
    assert result is not None
    assert result.unanswered == ((entity, name, question),)
    design = draft_format.read(as_kept(text)).design
    assert design is not None
    assert [
        (place.entity, place.names, question.id)
        for place, question in unanswered_required_questions(design)
    ] == [(entity, (name,), question)]


def test_a_required_answer_that_fits_no_more_is_open_again() -> None:
    text = WHOLE_FILE.replace("host_release: 2019", "host_release: 2099")
    result = draft_format.read(as_kept(text))
    assert result.design is not None
    assert result.design.site("B").answers == {"host_count": 3}
    assert result.design.site("A") == design_in(WHOLE_FILE).site("A")
    assert [problem.line for problem in result.problems] == [8]


@pytest.mark.slow
def test_a_large_design_is_saved_whatever_the_number_of_places() -> None:
    """More places than are ever told: the same answer is gone from each of the 200 workloads."""
    design = large_design()
    text = write(design).replace("  product: ", "  flavour: sweet\n  product: ")
    assert text.count("flavour") == len(design.workloads)
    result = recover_design_from_other_version(text)
    assert result is not None
    assert result.design == design


@pytest.mark.parametrize(
    "text",
    [
        WHOLE_FILE.replace("schema: 1", "schema: 99"),
        WHOLE_FILE.replace("schema: 1\n", ""),
        WHOLE_FILE.replace("- name: W2\n", "- name: W1\n"),
        "schema: 1\nsites: x\n",
        "schema: 1\nvolume: 11\n",
        "schema: 1\n",
        "x",
        "",
        "[",
        "\ud800",
    ],
    ids=repr,
)
def test_what_cannot_be_mended_is_left_as_it_is(text: str) -> None:
    assert recover_design_from_other_version(text) is None
    result = draft_format.read(as_kept(text))
    assert result.design is None or result.problems == ()
    assert result.file in (text, "")


@pytest.mark.release
@each("case", SOON_READ, ids=lambda case: case.name)
def test_bad_input_as_a_draft_ends_in_problems_or_a_design(case: BadInput) -> None:
    """As an earlier version kept it and as it is kept today, in turn."""
    text = case.content.decode("utf-8", "replace")
    result = draft_format.read(text if SOON_READ.index(case) % 2 else as_kept(text))
    assert result.design is not None or result.problems


@pytest.mark.slow
@examples(40)
@given(st.integers(0, 10**6))
def test_saving_leaves_out_only_what_does_not_fit(seed: int) -> None:
    design = with_missing_required_answers_filled(random_design(seed))
    lines = write(design).splitlines()
    number = next(place for place, line in enumerate(lines) if line.startswith("- name"))
    lines.insert(number + 1, "  no_such_question: [1, {a: b}]")
    result = recover_design_from_other_version("\n".join(lines) + "\n")
    assert result is not None
    assert result.design == design


# --- whom a draft is taken from


class State(dict[str, object]):
    """The state of a session without a page."""


@pytest.fixture
def state(monkeypatch: pytest.MonkeyPatch) -> State:
    result = State({"draft-ask": "asked"})
    monkeypatch.setattr(streamlit, "session_state", result)
    return result


MINE = draft_format.design_as_draft_text(design_in(small()))


def test_the_draft_that_was_asked_for_is_shown_and_keeps_its_place(state: State) -> None:
    draft._handle_browser_reply({"ask": "asked", "text": MINE, "slot": "s1", "works": True})
    assert session.design() == design_in(small())
    assert session.draft_slot_name() == "s1"
    assert not draft.is_waiting_for_browser_draft()


def test_a_page_that_is_connected_again_brings_its_draft_along(state: State) -> None:
    draft._handle_browser_reply({"wake": True, "text": MINE, "slot": "s1", "works": True})
    assert session.design() == design_in(small())
    state["draft-ask"] = ""
    session.commit_edited_design(blank_design("en"))
    draft._handle_browser_reply({"wake": True, "text": MINE, "slot": "s1", "works": True})
    assert is_blank_design(session.design()), "a session that lives on needs no draft"


def test_each_reconnection_is_confirmed_but_not_before_the_draft_has_come(
    state: State, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent = []
    monkeypatch.setattr(draft, "_component", lambda *, data, **_: sent.append(data["shown"]))
    for reply in (
        {"ask": "of another session", "connection": "too early"},
        {"wake": True, "connection": "new session"},
        {"wake": True, "connection": "same session"},
    ):
        draft._handle_browser_reply({**reply, "text": MINE})
        draft.confirm_draft_shown()
    assert sent == ["new session", "same session"]


@pytest.mark.parametrize("slot", ["", None, "../x", "a b", "x" * 41, ["s1"], "ス"])
def test_a_place_that_is_none_is_not_used(state: State, slot: object) -> None:
    draft._handle_browser_reply({"ask": "asked", "text": MINE, "slot": slot, "works": True})
    assert session.design() == design_in(small())
    assert len(session.draft_slot_name()) == 16


def test_what_was_answered_meanwhile_is_not_replaced(state: State) -> None:
    session.commit_edited_design(
        with_one_answer(
            blank_design("en"), Place("site", ("Site 1",)), by_id("site")["host_count"], 4
        )
    )
    begun = session.design()
    draft._handle_browser_reply({"ask": "asked", "text": MINE, "slot": "s1", "works": True})
    assert session.design() == begun
    assert session.draft_slot_name() != "s1", "and the draft is not overwritten"


def test_only_the_draft_that_was_wanted_is_opened(state: State) -> None:
    state["draft-ask"] = ""
    draft._request_draft_from_browser("s2", "menu")
    draft._handle_browser_reply({"take": "s1", "text": MINE, "slot": "s1", "works": True})
    assert is_blank_design(session.design())
    draft._handle_browser_reply({"take": "s2", "text": MINE, "slot": "s2", "works": True})
    assert session.design() == design_in(small())
    assert session.can_undo()


def test_a_blank_design_takes_no_place_of_a_draft(state: State) -> None:
    state["draft-ask"] = ""
    session.commit_edited_design(design_in(small()))
    sent = draft._storage_instructions_for_browser()
    assert sent["text"] == MINE
    session.undo()
    blank_one = draft._storage_instructions_for_browser()
    assert (blank_one["text"], blank_one["slot"]) == ("", "")
    session.redo()
    assert draft._storage_instructions_for_browser()["slot"] not in ("", sent["slot"])


def test_what_cannot_be_read_stays_in_its_place(state: State) -> None:
    kept = as_kept(WHOLE_FILE.replace("schema: 1", "schema: 9"))
    draft._handle_browser_reply({"ask": "asked", "text": kept, "slot": "s1", "works": True})
    assert is_blank_design(session.design())
    assert (
        draft._storage_instructions_for_browser()["text"],
        draft._storage_instructions_for_browser()["slot"],
    ) == ("", "s1")
    session.commit_edited_design(design_in(small()))
    assert draft._storage_instructions_for_browser()["slot"] != "s1"


def test_what_fits_in_part_goes_on_in_a_place_of_its_own(state: State) -> None:
    kept = as_kept(WHOLE_FILE.replace("project: X", "projekt: X"))
    draft._handle_browser_reply({"ask": "asked", "text": kept, "slot": "s1", "works": True})
    assert session.design().sites == design_in(WHOLE_FILE).sites
    assert draft._storage_instructions_for_browser()["slot"] not in ("", "s1")


def test_a_list_of_machines_is_kept_with_what_was_said_of_it(state: State) -> None:
    state["draft-ask"] = ""
    session.commit_edited_design(design_in(small()))
    before = draft._storage_instructions_for_browser(intake.browser_draft_during_import())
    intake.begin_file_import(
        [("machines.csv", b"VM,CPUs,Memory\nSQL01,4,8192\nERP01,2,4096\nWEBER,2,4096\n")]
    )
    intake.edit_review(lambda review: with_product_assigned(review, [1], "oracle-database"))
    intake.edit_review(
        lambda review: with_product_accepted_or_rejected(review, "web-server", right=False)
    )
    sent = draft._storage_instructions_for_browser(intake.browser_draft_during_import())
    assert sent["slot"] not in ("", before["slot"]), "the present design stays in its place"
    state.clear()  # the page was refreshed
    state["draft-ask"] = "asked"
    draft._handle_browser_reply(
        {"ask": "asked", "text": sent["text"], "slot": sent["slot"], "works": True}
    )
    result = {
        machine.name: workload.answers["product"]
        for workload in session.design().workloads
        for machine in workload.machines
    }
    assert result == {"SQL01": "sql-server", "ERP01": "oracle-database", "WEBER": "other"}


def test_the_design_of_a_list_goes_on_in_its_place(state: State) -> None:
    state["draft-ask"] = ""
    intake.begin_file_import([("machines.csv", b"VM,CPUs,Memory\nSQL01,4,8192\n")])
    sent = draft._storage_instructions_for_browser(intake.browser_draft_during_import())
    intake.finish_import()
    assert draft._storage_instructions_for_browser(intake.browser_draft_during_import()) == sent
    session.undo()
    intake.begin_file_import([("machines.csv", b"VM,CPUs,Memory\nSQL02,4,8192\n")])
    intake.discard_import()
    assert (
        draft._storage_instructions_for_browser(intake.browser_draft_during_import())["text"] == ""
    ), "a list put away is not shown again"


def test_pasted_rows_are_kept_before_their_columns_are_named(state: State) -> None:
    state["draft-ask"] = ""
    rows = "Maschine;Kerne\nERP01;4\n経理;2\n"
    assert intake.begin_pasted_import(rows)
    begun = intake.active_import()
    assert begun is not None
    assert begun.unknown is not None
    sent = draft._storage_instructions_for_browser(intake.browser_draft_during_import())
    state.clear()  # the page was refreshed
    state["draft-ask"] = "asked"
    draft._handle_browser_reply(
        {"ask": "asked", "text": sent["text"], "slot": sent["slot"], "works": True}
    )
    intake.resume_pasted_import()
    assert draft._storage_instructions_for_browser(intake.browser_draft_during_import()) == sent
    intake.assign_columns(begun.unknown.key, {"name": 0, "processors": 1})
    again = intake.active_import()
    assert again is not None
    assert [machine.name for machine in again.review.inventory.machines] == ["ERP01", "経理"]
    intake.discard_import()
    intake.resume_pasted_import()
    assert intake.active_import() is None, "rows put away do not come back"


def test_clearing_is_told_to_the_browser_once(state: State) -> None:
    state["draft-ask"] = ""
    assert draft._storage_instructions_for_browser()["clear"] == ""
    session.commit_edited_design(design_in(small()))
    draft.delete_all_drafts_and_open_design()
    sent = draft._storage_instructions_for_browser()
    assert (sent["text"], sent["slot"], bool(sent["clear"])) == ("", "", True)
    assert draft._storage_instructions_for_browser()["clear"] == sent["clear"]


@pytest.mark.parametrize("others", [None, "x", 1, {}, [1], [{}], [{"slot": "../"}], [["s"]]])
def test_a_list_of_drafts_that_is_none_is_empty(others: object) -> None:
    assert draft._parse_draft_list(others) == []


def test_the_name_of_a_draft_is_the_projects_or_the_first_workloads() -> None:
    workloads = tuple(Entity(name) for name in ("W1", "W2", "W3"))
    assert draft_format.draft_display_name(Design(workloads=workloads), "en") == "W1, W2"
    assert (
        draft_format.draft_display_name(Design({"project": "P"}, workloads=workloads), "en") == "P"
    )


def test_a_draft_is_written_anew_only_when_the_design_has_changed(
    state: State, monkeypatch: pytest.MonkeyPatch
) -> None:
    state["draft-ask"] = ""
    session.commit_edited_design(design_in(small()))
    first = draft._storage_instructions_for_browser()["text"]
    monkeypatch.setattr(draft, "design_as_draft_text", lambda *_: "written anew")
    assert draft._storage_instructions_for_browser()["text"] == first
    session.commit_edited_design(design_in(WHOLE_FILE))
    assert draft._storage_instructions_for_browser()["text"] == "written anew"


def test_a_name_of_another_draft_is_text() -> None:
    at = opened("en")
    at.session_state["open-a-design"] = True
    at.session_state["draft-list-others"] = (("s1", "![x](http://evil.example) :x:", "now"),)
    at.run()
    assert not at.exception
    label = at.button(key="draft-s1-open").label
    assert "](" not in label.replace("\\]\\(", "")


def test_a_workload_without_a_site_is_saved_at_the_first_one() -> None:
    result = recover_design_from_other_version(
        "schema: 1\nsites:\n- {name: A, host_release: 2022, host_count: 2}\n"
        "- {name: B, host_release: 2022, host_count: 2}\nworkloads:\n- {name: W, product: other}\n"
    )
    assert result.design.workload("W").answers["site"] == "A"
