"""The tables of methods, reached and used with counted clicks."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from facts.design_file import parse
from facts.made_up_names import made_up_name
from knowledge.text.catalogue import phrase
from knowledge.text.polite import to_polite_japanese
from knowledge.text.search.method_reasons import COMBINING
from screens.session.open_tab import SITE_LOSS
from tests.support.browser.accessibility import violations
from tests.support.browser.draft_of import file_of
from tests.support.browser.driver import JAPANESE_FIRST, confirm_offer, unfold, widget
from tests.support.browser.method_rows import open_why, opened_row, row
from tests.support.browser.user import User
from tests.support.long_proofs import thinned

pytestmark = pytest.mark.release
DISKS = {"2012": ("iscsi", "virtual-fibre-channel", "smb3"), "2025": ("iscsi", "vhd-set")}


@pytest.mark.parametrize("release", thinned(["2012", "2025"], 2))
@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_three_questions_are_answered_within_7_clicks(open_page, language, release):
    user = User(open_page(language, answers=False), language)
    sql, site = user.text("role.sql-server"), made_up_name("site", user.language, 1)
    user.press("start-steps")
    user.press("add-role-sql-server")
    user.click(user.page.get_by_text(user.text("tab.fixed"), exact=True))
    user.choose(user.field("site", site, "main", "host_release"), f"Windows Server {release}")
    open_why(user)
    cluster = opened_row(user, sql, "host-loss", "guest-cluster")
    assert user.clicks <= 7
    shared = [phrase(f"support.disks.{kind}", language) for kind in DISKS[release]]
    views = phrase("methods.combining.views", language)
    conditions = phrase("support.sql-write-order-flag", language)
    for answer in (*shared, views):
        expect(cluster).to_contain_text(to_polite_japanese(answer))
    unfold(user.page, SITE_LOSS)
    for event in ("host-loss", "site-loss"):
        expect(opened_row(user, sql, event, "hyper-v-replica")).to_contain_text(
            to_polite_japanese(conditions)
        )
    opened_row(user, sql, "host-loss", "guest-cluster")
    assert not violations(user.page)
    if release == "2025":  # on 2012 the guests use iSCSI, and the hosts need no cluster
        expect(cluster).to_contain_text(phrase("verdict.discouraged", language))
        user.press(f"method-remedy\n{sql}\nhost-loss\nguest-cluster")
        confirm_offer(user.page)
    expect(cluster).to_contain_text(phrase("verdict.suitable", language))
    expect(cluster).to_contain_text(to_polite_japanese(views))
    with user.page.expect_download() as download:
        user.press("download-rationale")
    rationale = Path(download.value.path()).read_text(encoding="utf-8")
    assert phrase("why_design.support.sql-write-order-flag", language).rstrip(".。") in rationale
    # Both views and the kinds of disk are told once a guest cluster is in question, here by
    # allowing it; otherwise they stand in an appendix.
    keys = [*COMBINING, *(f"disks.{kind}" for kind in DISKS[release])]
    texts = (phrase(f"why_design.{key}", language).rstrip(".。") for key in keys)
    assert {text in rationale for text in texts} == {release == "2025"}


def test_exchange_is_refused_a_replica_and_a_row_opens_its_rules(open_page):
    user = User(open_page("en", answers=False), "en")
    exchange = user.text("role.exchange")
    user.press("start-steps")
    user.press("add-role-exchange")
    open_why(user)
    expect(row(user, exchange, "host-loss", "application")).to_contain_text("possible")
    unfold(user.page, SITE_LOSS)
    replica = row(user, exchange, "site-loss", "hyper-v-replica")
    expect(replica).to_contain_text("not supported")
    user.press(f"method-open\n{exchange}\nsite-loss\nhyper-v-replica")
    expect(replica).to_contain_text("(DAG) instead")
    expect(replica).to_contain_text("Against “Hyper-V Replica”")
    unfold(user.page, f"{exchange}\nsite-loss\nhyper-v-replica\nfull")
    expect(replica).to_contain_text(user.text("against"))


def test_two_web_servers_get_load_balancing_in_four_clicks_and_it_can_be_undone(open_page):
    user = User(open_page("en", answers=False), "en")
    web = user.text("role.web-server")
    user.press("start-steps")
    for role in ("ad-domain-controller", "file-server", "sql-server", "web-server"):
        user.press(f"add-role-{role}")
    user.type(user.field("workload", web, "main", "instances"), "2")
    before = user.clicks
    open_why(user)
    user.click(widget(user.page, "subjects").get_by_role("radio", name=web))
    user.press(f"method-use\n{web}\nhost-loss\nload-balancer")
    user.press("offer-apply")
    expect(widget(user.page, "reasoning-head")).to_contain_text("External load balancer")
    assert user.clicks - before == 4
    expect(row(user, web, "host-loss", "load-balancer")).to_contain_text("chosen")
    answers = parse(file_of(user.page)).design.workload(web).answers
    assert (answers["wishes.guest_layer"], answers["instances"]) == ("load-balancer", 2)
    user.press("applied-undo")
    expect(row(user, web, "host-loss", "host-cluster")).to_contain_text("chosen")
