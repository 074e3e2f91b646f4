"""An architect adds a finding of their own, corrects it, and the customer agrees to it."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.driver import downloaded, settle, tab, widget
from tests.support.browser.user import User
from tests.support.designs.authored_design import DESIGN
from tests.support.outputs.rationale import findings

ISSUE, ADVICE = "All hosts share <b>one</b> UPS.", "Install a *second* UPS."


@pytest.mark.release
def test_a_finding_is_typed_corrected_agreed_and_printed(open_page, tmp_path):
    (file := tmp_path / "design.yaml").write_text(DESIGN, encoding="utf-8")
    page = open_page("en", answers=False)
    widget(page, "welcome").locator("input[type=file]").set_input_files(file)
    expect(widget(page, "result")).to_be_visible()
    settle(page)
    user, form = User(page, "en"), widget(page, "finding-form")
    user.press("add-finding")
    expect(form.get_by_role("textbox", name="Issue")).to_be_focused()
    page.keyboard.type(ISSUE)
    page.keyboard.press("Tab")
    page.keyboard.type("Install a UPS.", delay=40)  # the row is added meanwhile
    user.click(form.get_by_text("Act now"))
    user.press("close-finding")
    expect(user.row(ISSUE[:-1])).to_contain_text("Install a UPS")

    user.open_row(ISSUE[:-1])
    user.press("edit-finding")
    form.get_by_role("textbox", name="Recommendation").fill(ADVICE)
    user.press("close-finding")
    user.press("decide")
    expect(user.row(ISSUE[:-1])).to_contain_text("Agreed, not yet done")
    tab(page, "hand-over", "en")
    row = findings(downloaded(page, "report", "en")[1].decode())[-1]
    assert (row["Priority"], row["Our recommendation"]) == ("Act now", ADVICE)
    assert f"Author's finding: {ISSUE}" in row.values()
