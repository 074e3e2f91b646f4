"""Opening a step or a view changes neither the design nor its result."""

import random

import pytest
from playwright.sync_api import expect

from knowledge.tables.typical_sizes import COMMON
from screens.session.open_tab import STEPS, TAB_OF
from tests.support.browser import driver
from tests.support.browser.user import User

pytestmark = pytest.mark.release


def result(user):
    page, language = user.page, user.language
    files = [driver.downloaded(page, name, language)[1] for name in ("design", "report")]
    driver.tab(page, "overview", language)
    return files, [driver.widget(page, key).inner_text() for key in ("recommendation", "result")]


def assert_that_looking_changes_nothing(user):
    before = result(user)
    driver.tab(user.page, "machines", user.language)
    for step in (*STEPS[1:], "result"):
        user.next(step)
    rows = driver.widget(user.page, "decision-rows").locator("[class*='st-key-head-'] button").all()
    for row in (*rows, *rows[-1:]):  # the second click closes the last one
        user.click(row)
    seen = set(driver.screens_offered(user.page, user.language))
    assert seen == TAB_OF.keys()
    assert result(user) == before


def test_four_typical_machines_keep_their_cluster_until_the_limits_are_confirmed(open_page):
    user = User(open_page("en", answers=False), "en")
    user.press("start-steps")
    for role in ("ad-domain-controller", "file-server", "sql-server", "web-server"):
        user.press(f"add-role-{role}")
    assert_that_looking_changes_nothing(user)
    assert "cluster, 2 hosts" in user.picture_text()
    expect(driver.widget(user.page, "what-happens")).to_contain_text("assumed target")
    driver.tab(user.page, "needs", "en")
    user.press("tier-confirm-1")
    driver.tab(user.page, "overview", "en")
    assert "standalone" in user.picture_text().lower()


@pytest.mark.parametrize("seed", [1, pytest.param(2, marks=pytest.mark.release)])
def test_an_opened_design_without_tiers_stays_as_it_is(open_page, tmp_path, seed):
    source = random.Random(seed)
    lines = ["schema: 1", "sites:", "- {name: A, host_release: 2025}"]
    lines += ["- {name: B, host_release: 2025, role: dr}", "workloads:"]
    for number in range(source.randint(1, 20)):
        product, sizes = source.choice(list(COMMON)), "processors: 2, memory: 8, disk_gb: 90"
        lines.append(f"- {{name: VM{number}, site: A, product: {product}, {sizes}}}")
    file = tmp_path / "design.yaml"
    file.write_text("\n".join(lines), encoding="utf-8", newline="\n")
    user = User(open_page("en", answers=False), "en")
    driver.upload(user.page, file)
    assert_that_looking_changes_nothing(user)
