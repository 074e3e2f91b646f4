"""A design with two sites, walked through the steps and then shown in the other language."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import LANGUAGE_NAMES
from tests.support.browser.draft_of import file_of
from tests.support.browser.driver import at_rest, widget
from tests.support.browser.user import User

CONTROLLER = {"en": "Domain controller", "ja": "ドメイン コントローラー"}
_CUT_OFF = """table => [...table.querySelectorAll("input[placeholder]")].filter(field => {
    const pen = document.createElement("canvas").getContext("2d"), style = getComputedStyle(field);
    pen.font = style.font;
    const room = field.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
    return !field.value && pen.measureText(field.placeholder).width > room;
}).map(field => field.placeholder)"""


@pytest.mark.parametrize(("language", "other"), [("en", "ja"), ("ja", "en")])
def test_no_edition_is_cut_off_and_names_follow_the_language(open_page, language, other):
    user = User(open_page(language, answers=False), language)
    page = user.page
    user.press("start-steps")
    for role in ("ad-domain-controller", "sql-server", "exchange"):
        user.press(f"add-role-{role}")
    user.next("locations")
    user.press("add-distant-site")
    user.press("step-back")
    table = widget(page, "machine-table")
    expect(table.locator("input").first).to_have_value(CONTROLLER[language])
    assert table.evaluate(_CUT_OFF) == []

    stored = file_of(page)
    user.click(page.get_by_role("radio", name=LANGUAGE_NAMES[other]))
    expect(table.locator("input").first).to_have_value(CONTROLLER[other])
    at_rest(page)
    assert file_of(page) == stored
