"""The page shown after an unexpected exception."""

from streamlit.testing.v1 import AppTest

from knowledge.text.catalogue import phrase
from screens.session.design_edits import blank_design
from screens.session.state import HistoryStep
from tests.support.screens.screen_driver import design_of, example

PAGE = """
from screens.error_page import show_error_page
assert show_error_page(ValueError("a customer's name"))
"""


def test_after_an_error_the_design_can_be_downloaded_and_the_change_undone() -> None:
    at = AppTest.from_string(PAGE, default_timeout=600)
    at.session_state["design"] = example("fci-on-vhd-set-2019")
    at.session_state["undo"] = [HistoryStep(blank_design("en"), {})]
    at.run()
    assert [error.value for error in at.error] == [phrase("screens.mishap", "en")]
    assert len(at.get("download_button")) == 1
    at.button(key="mishap-undo").click().run()
    assert not at.exception
    assert design_of(at) == blank_design("en")
    assert at.button(key="mishap-undo").disabled
