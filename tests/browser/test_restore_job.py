"""A requirement on destroyed data, from step 3 to the Markdown."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from knowledge.text.explanation import duration_text
from tests.support.browser.driver import tab, widget
from tests.support.browser.user import User

pytestmark = pytest.mark.release


def require_restore(user, role):
    """Start a design with one role, and tick the restore of its tier in step 3."""
    user.press("start-steps")
    user.press(f"add-role-{role}")
    user.next("locations")
    user.next("needs")
    user.click(widget(user.page, f"tier\n1\nsurvive.corruption\n{user.language}").locator("label"))


@pytest.mark.parametrize(
    ("language", "site", "yes", "cure"),
    [
        pytest.param("en", "Site 1", "Yes", "from 14 to 30 days", marks=pytest.mark.release),
        ("ja", "サイト 1", "はい", "14 日から 30 日に"),
    ],
)
def test_too_short_a_retention_is_reported_with_its_cure(open_page, language, site, yes, cure):
    user = User(open_page(language, answers=False), language)
    require_restore(user, "file-server")
    for limit, days in (("loss", 1), ("outage", 3), ("back_to", 30)):
        user.choose_usual(
            user.field("tier", "1", f"restore.{limit}"), duration_text(days * 86400, language)
        )
    for figure, value in (("hours", "24"), ("kept_days", "14"), ("restore_mb_s", "200")):
        user.type(user.field("site", site, "main", f"backup.{figure}"), value)
    user.choose(user.field("site", site, "main", "backup.isolated"), yes)
    for step in ("fixed", "follow-up", "result"):
        user.next(step)
    heading = phrase("briefing.failure.corruption", language)
    expect(widget(user.page, "status-not-met")).to_be_visible()
    expect(widget(user.page, "what-happens")).to_contain_text(heading)
    rationale = user.rationale()
    assert heading in rationale
    assert phrase("failure_table.note.clean-up", language) in rationale
    assert cure in rationale


@pytest.mark.parametrize(
    ("language", "half_a_year"),
    [pytest.param("en", "6 months", marks=pytest.mark.release), ("ja", "6か月")],
)
def test_a_required_restore_ends_on_the_order_list(open_page, language, half_a_year):
    """300 GB with logs for 35 days and six monthly fulls: 0.322 * (9.95 + 6) / 1.6 = 3.2 TB."""
    user = User(open_page(language, answers=False), language)
    require_restore(user, "sql-server")
    for limit, seconds in (("loss", 3600), ("outage", 86400)):
        user.choose_usual(
            user.field("tier", "1", f"restore.{limit}"), duration_text(seconds, language)
        )
    back_to = user.field("tier", "1", "restore.back_to")
    user.type(back_to, "6M")
    expect(user.page.get_by_test_id("stAlert")).to_contain_text("6M")
    user.type(back_to, half_a_year)
    for step in ("fixed", "follow-up", "result"):
        user.next(step)
    expect(widget(user.page, "status-met")).to_be_visible()
    store = phrase("order.brief.backup-store", language, n="4 TB")
    expect(widget(user.page, "order-and-risks")).to_contain_text(store)
    rationale = user.rationale()
    assert phrase("order.detail.log-minutes.proposed", language, value=15) in rationale
    assert phrase("order.detail.kept-days.proposed", language, value=180) in rationale
    tab(user.page, "order", language)
    expect(user.page.get_by_text(phrase("order.item.backup-store", language)).first).to_be_visible()
