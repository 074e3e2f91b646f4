"""The architect's words are typed under Documents, and the reason for a method in its dialog."""

from dataclasses import replace

import pytest

from facts.design_file import parse
from facts.sections.own_words import CustomerInput, OwnFinding, Reply
from screens.session.design_edits import Place
from tests.support.designs.authored_design import DESIGN
from tests.support.screens.screen_driver import (
    decide,
    design_of,
    look_at,
    markdown,
    opened,
    options_in,
    plain,
    row_with,
    show_tab,
)

pytestmark = pytest.mark.slow


def with_fields(design):
    at = opened("en", design, "hand-over", answers=False)
    at.session_state["own-words"] = True
    return at.run()


def test_an_overlong_text_is_refused_and_stays_in_its_field():
    at = with_fields(parse(DESIGN).design)
    at.text_area(key="own-background").set_value("Short.").run()
    at.text_area(key="own-background").set_value("x" * 4001).run()
    show_tab(at, "overview")
    show_tab(at, "hand-over")
    assert design_of(at).own_words.background == "Short."
    assert at.text_area(key="own-background").value == "x" * 4001
    assert ["4000 characters" in error.value for error in at.error] == [True]


def test_a_remark_without_its_row_is_pointed_out_and_can_be_deleted():
    words = CustomerInput(replies={"gone": Reply(remark="In May.", subject="Buy a tape drive?")})
    at = with_fields(replace(parse(DESIGN).design, own_words=words))
    assert any("no longer applies: 1" in warning.value for warning in at.warning)
    assert "Buy a tape drive?" in plain(markdown(at))
    at.button(key="own-delete-gone").click().run()
    assert design_of(at).own_words == CustomerInput()


def test_the_reason_for_another_method_reaches_the_rationale_and_can_be_edited():
    at = opened("en", parse(DESIGN.replace(" deployment: ag,", "")).design, "why", answers=False)
    look_at(at, Place("workload", ("DB",)))
    at.button(key="method-use\nDB\nhost-loss\napplication").click().run()
    at.text_input(key="method-reason").set_value("The DBAs know it.")
    at.button(key="offer-apply").click().run()
    at = with_fields(design_of(at))
    assert "for DB against a host failure: The DBAs know it." in plain(markdown(at))
    (field,) = (field for field in at.text_input if field.value == "The DBAs know it.")
    field.set_value("").run()
    assert design_of(at).own_words == CustomerInput()


def test_a_finding_loses_no_text_in_any_order_of_typing_and_can_be_undone():
    at = opened("ja", parse(DESIGN).design, "overview", answers=False)
    at.button(key="add-finding").click().run()
    at.text_area(key="own-finding-1-recommendation").set_value("電源を分ける。").run()
    assert ["指摘内容を入力すると" in error.value for error in at.error] == [True]
    at.text_area(key="own-finding-1-issue").set_value("予備の電源がない。").run()
    typed = (OwnFinding("1", "予備の電源がない。", "電源を分ける。"),)
    assert (design_of(at).own_words.findings, [*at.error]) == (typed, [])
    at.button(key="close-finding").click().run()
    row = row_with(at, "予備の電源がない")
    decide(at, row)
    at.button(key=f"row-{row}").click().run()
    assert "予備の電源がない。" in markdown(at)  # not in the polite form of our own sentences
    options_in(at, row).set_value("accept").run()
    at.button(key="decide").click().run()
    assert design_of(at).own_words.replies[row].choice == "accept"
    at.button(key="decision-withdraw").click().run()
    at.button(key="edit-finding").click().run()
    at.button(key="remove-finding").click().run()
    assert design_of(at).own_words.findings == ()
    at.button(key="undo-button").click().run()
    assert design_of(at).own_words.findings == typed
