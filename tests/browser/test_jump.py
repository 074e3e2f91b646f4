"""A jump waits for a field that a busy machine shows late, unless the user has moved on."""

from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from screens.questionnaire.goto_question import _SCRIPT

pytestmark = pytest.mark.release


@pytest.fixture
def page(contexts):
    """An empty page with the script, and a clock that the test winds on."""
    page = contexts("en-US").new_page()
    page.clock.install()
    page.goto("about:blank")
    module = f"data:text/javascript,{quote(_SCRIPT)}"
    page.evaluate("async (module) => { window.jump = (await import(module)).default; }", module)
    return page


def jump(page, target):
    page.evaluate("(target) => jump({ data: { target, once: target } })", target)


def show_field_after_a_minute(page):
    page.clock.run_for("01:00")
    page.evaluate("() => { document.body.innerHTML = '<div class=late><input></div>'; }")
    page.clock.run_for("01")
    return page.locator("input")


def test_a_late_field_gets_the_focus(page):
    jump(page, "late")
    expect(show_field_after_a_minute(page)).to_be_focused(timeout=5000)


@pytest.mark.parametrize(
    "move_on",
    [
        lambda page: page.keyboard.press("a"),
        lambda page: page.mouse.click(5, 5),
        lambda page: jump(page, "other"),
    ],
    ids=["key", "click", "another jump"],
)
def test_a_late_field_does_not_take_the_focus_from_a_user_who_has_moved_on(page, move_on):
    jump(page, "late")
    move_on(page)
    expect(show_field_after_a_minute(page)).not_to_be_focused(timeout=5000)
