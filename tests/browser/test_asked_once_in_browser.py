"""The steps in Chromium: presets for a backup, one growth, and one box for what is owned."""

import pytest
from playwright.sync_api import expect

from facts.question_bank import by_id
from tests.support.browser.driver import design_of
from tests.support.browser.user import User

pytestmark = pytest.mark.release


def test_presets_follow_a_backup_and_one_growth_serves_a_branch_too(open_page):
    user, site = User(open_page("en", answers=False), "en"), "Site 1"
    user.press("start-steps")
    user.press("add-role-file-server")
    user.next("locations")
    user.tick(by_id("site")["offsite.backup"].label["en"])
    user.next("needs")
    expect(user.field("tier", "1", "disaster.outage")).to_have_attribute("placeholder", "7 d")
    user.press("step-back")
    user.press("add-branch")
    user.next("needs")
    user.next("fixed")
    user.type(user.field("site", site, "main", "growth_percent"), "20")
    expect(user.page.get_by_role("checkbox", name=user.text("existing.site"))).not_to_be_checked()
    user.own("existing.switches")
    sites = design_of(user.page, "en").sites
    assert [site.answers["growth_percent"] for site in sites] == [20, 20]
    assert [site.answers.get("existing.switches") for site in sites] == ["yes", None]
