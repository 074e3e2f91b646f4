"""The document is finished in the product: answer two decisions, sign, reopen, the same bytes."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.driver import confirm_offer, downloaded, settle, tab, unfold, widget
from tests.support.browser.user import User
from tests.support.designs.authored_design import DESIGN
from tests.support.outputs.rationale import findings

BACKGROUND, REMARK = "The lease ends in <b>May</b>.", "=We patch on *Sundays*."


def opened_with(open_page, content, file):
    file.write_bytes(content)
    page = open_page("en", answers=False)
    widget(page, "welcome").locator("input[type=file]").set_input_files(file)
    expect(widget(page, "result")).to_be_visible()
    settle(page)
    tab(page, "hand-over", "en")
    return page


@pytest.mark.release
def test_two_decisions_are_answered_and_the_signed_file_gives_the_same_bytes(open_page, tmp_path):
    page = opened_with(open_page, DESIGN.encode(), tmp_path / "draft.yaml")
    fields = unfold(page, "own-words")
    fields.get_by_role("textbox", name="Background").fill(BACKGROUND)
    page.keyboard.press("Tab")
    settle(page)
    tab(page, "overview", "en")
    user, heading = User(page, "en"), widget(page, "decisions-head")
    expect(user.row(3)).to_be_in_viewport()
    user.decide(1, "Use an existing off-site backup")
    confirm_offer(page)
    expect(heading).to_contain_text("1 of 3 decided")
    expect(user.row(2).get_by_role("button")).to_be_focused()
    page.get_by_role("textbox", name="Remark on decision 2").fill(REMARK)
    user.press("decide")
    expect(heading).to_contain_text("2 of 3 decided")
    tab(page, "hand-over", "en")

    widget(page, "open-sign").get_by_role("button").click()
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("No. 3: Number of hosts")
    dialog.get_by_label(phrase("screens.versions.name", "en"), exact=True).fill("1.0")
    dialog.get_by_label(phrase("screens.versions.signer", "en")).fill("C. Kato")
    widget(page, "sign-now").get_by_role("button").click()
    expect(widget(page, "document")).to_contain_text("C. Kato")
    settle(page)
    _, rationale = downloaded(page, "report", "en")
    backup, group, spare = (row["Decision"] for row in findings(rationale.decode()))
    assert "Use an existing off-site backup." in backup
    assert REMARK in group
    assert spare.strip("*") == "Open"
    expect(widget(page, "document")).to_contain_text(BACKGROUND)

    reopened = opened_with(open_page, downloaded(page, "design", "en")[1], tmp_path / "signed.yaml")
    assert downloaded(reopened, "report", "en")[1] == rationale
