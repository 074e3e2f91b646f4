"""Estates in several places, entered through the four steps alone."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from facts.design_file import parse
from knowledge.text.catalogue import phrase
from tests.support.browser.accessibility import violations
from tests.support.browser.draft_of import file_of
from tests.support.browser.driver import at_rest, downloaded, tab, widget
from tests.support.browser.user import User
from tests.support.outputs.rationale import rows

pytestmark = pytest.mark.release


def finish(user):
    for step in ("fixed", "follow-up", "result"):
        user.next(step)


def require_isolation(user, tier):
    user.click(
        widget(user.page, f"tier\n{tier}\nsurvive.isolation\n{user.language}").locator("label")
    )


def test_a_city_office_in_two_named_buildings_takes_at_most_20_clicks(open_page):
    user = User(open_page("ja", answers=False), "ja")
    site = "メイン サイト"
    user.upload(Path(__file__).with_name("city-ledger.tsv"))
    user.click(widget(user.page, "inventory-tiers-importance").locator("label"))
    user.press("inventory-take")
    user.tick(user.text("buildings.yes"))
    for question, name in (("first_name", "本庁舎"), ("second_name", "防災センター")):
        user.type(user.field("site", site, "main", f"places.{question}"), name)
    user.next("needs")
    user.next("fixed")
    user.choose(user.field("site", site, "storage"), user.text("storage.fc-san"))
    user.own("existing.storage")
    user.next("follow-up")
    user.next("result")
    assert "本庁舎と防災センター" in user.rationale().partition("![")[0]
    assert user.clicks <= 20
    assert "防災センター" in user.picture_text()
    assert "建物 2" not in user.picture_text()


def test_a_head_office_with_three_plants_takes_at_most_16_clicks(open_page):
    user = User(open_page("en", answers=False), "en")
    user.upload(Path(__file__).with_name("plants-list.tsv"))
    user.press("inventory-take")
    user.next("needs")
    require_isolation(user, 0)
    for prefix in ("PA-", "PB-", "PC-"):
        user.type(widget(user.page, "tier-search").locator("input"), prefix)
    user.press("tier-move-0")
    finish(user)
    rationale = user.rationale()
    assert user.clicks <= 16
    expect(widget(user.page, "status-met")).to_be_visible()
    assert phrase("settings.witness.at-the-site", "en") in rationale
    design = parse(file_of(user.page)).design
    alone = [item for item in design.workloads if item.answers.get("survive.isolation") == "yes"]
    assert sum(len(item.machines) for item in alone) == 12
    picker = widget(user.page, "picture-failure-en").locator("input")
    user.choose(picker, "Plant B: The site is cut off")
    assert user.picture_text().startswith("If Plant B is cut off: no system stops")
    notes = downloaded(user.page, "notes", "en")[1].decode("utf-8")
    cut_off = [row for row in rows(notes, "Event", "Status") if "cut off" in row["Event"]]
    assert {row["Status"] for row in cut_off} - {"–"} == {"Met"}


def test_three_like_branches_are_entered_by_hand_in_at_most_22_clicks(open_page):
    user = User(open_page("ja", answers=False), "ja")
    user.press("start-steps")
    for role in ("ad-domain-controller", "sql-server", "other"):
        user.press(f"add-role-{role}")
    user.next("locations")
    user.press("add-branch")
    user.press("branch-machines")
    user.choose(user.field("workload", user.text("role.other"), "main", "site"), "拠点 1")
    user.next("locations")
    user.type(widget(user.page, "branch-twins-count").locator("input"), "2")
    user.press("add-twins")
    user.next("needs")
    require_isolation(user, 1)
    finish(user)
    rationale = user.rationale()
    assert user.clicks <= 22
    expect(widget(user.page, "status-met")).to_be_visible()
    assert phrase("scope.added.controllers", "ja", sites="拠点 1、拠点 2、拠点 3") in rationale
    for step in ("machines", "locations", "needs"):
        tab(user.page, step, "ja")
        at_rest(user.page)
        assert violations(user.page) == [], step
