"""The tables of methods, reached and used with counted clicks."""

import pytest
from playwright.sync_api import expect

from facts.design_file import parse
from knowledge.text.catalogue import phrase
from tests.browser.draft_of import file_of
from tests.browser.driver import widget
from tests.browser.test_accessibility import violations
from tests.browser.user import User

pytestmark = pytest.mark.browser


def row(user, name, event, method):
    opener = widget(user.page, f"method-open\n{name}\n{event}\n{method}")
    return user.page.locator('[class*="st-key-method-row-"]').filter(has=opener)


def open_result(user):
    user.click(user.page.get_by_role("tab", name=user.text("tabs.result")))


def open_methods(user):
    user.click(user.page.get_by_text(user.text("tab.methods"), exact=True))


@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_tables_for_exchange_and_sql_server_take_at_most_7_clicks(open_page, language):
    user = User(open_page(language, answers=False), language)
    sql, exchange = user.text("role.sql-server"), user.text("role.exchange")
    for key in ("start-steps", "add-role-sql-server", "add-role-exchange"):
        user.press(key)
    open_result(user)
    open_methods(user)
    for name, event, method, verdict in (
        (sql, "host-loss", "host-cluster", "recommended"),
        (sql, "host-loss", "guest-cluster", "discouraged"),
        (exchange, "host-loss", "application", "suitable"),
        (exchange, "site-loss", "hyper-v-replica", "not-supported"),
    ):
        expect(row(user, name, event, method)).to_contain_text(
            phrase(f"verdict.{verdict}", language)
        )
    assert user.clicks <= 7
    user.press(f"method-open\n{sql}\nhost-loss\nguest-cluster")
    expect(row(user, sql, "host-loss", "guest-cluster")).to_contain_text(user.text("against"))
    assert not violations(user.page)


def test_two_web_servers_get_load_balancing_in_two_clicks_and_it_can_be_undone(open_page):
    user = User(open_page("en", answers=False), "en")
    web = user.text("role.web-server")
    user.press("start-steps")
    for role in ("ad-domain-controller", "file-server", "sql-server", "web-server"):
        user.press(f"add-role-{role}")
    user.type(user.field("workload", web, "main", "instances"), "2")
    open_result(user)
    before = user.clicks
    open_methods(user)
    picture = widget(user.page, "picture-image").locator("img")
    drawn = picture.get_attribute("src")
    user.press(f"method-use\n{web}\nhost-loss\nload-balancer")
    expect(picture).not_to_have_attribute("src", drawn)
    expect(picture).to_be_in_viewport(ratio=0.99)
    assert user.clicks - before == 2
    expect(row(user, web, "host-loss", "load-balancer")).to_contain_text("chosen")
    answers = parse(file_of(user.page)).design.workload(web).answers
    assert (answers["wishes.guest_layer"], answers["instances"]) == ("load-balancer", 2)
    user.press("method-undo")
    expect(row(user, web, "host-loss", "host-cluster")).to_contain_text("chosen")
