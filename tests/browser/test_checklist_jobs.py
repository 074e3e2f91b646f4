"""Three first jobs work through the list of decisions to the signature, on a laptop's screen."""

import pytest
from playwright.sync_api import expect

from knowledge.text.catalogue import phrase
from tests.support.browser.driver import (
    at_rest,
    confirm_offer,
    design_of,
    downloaded,
    settle,
    tab,
    widget,
)
from tests.support.browser.user import User
from tests.support.designs.first_jobs import HEALTH_CHECK, REQUESTS, rvtools_export
from tests.support.jobs.existing_cluster import EXISTING_CLUSTER
from tests.support.screens.screen_driver import plain

SIZED = "switches: 1\n  volume_gb: 4000"
IS_UNCOVERED = """(button) => {
  const { x, y, width, height } = button.getBoundingClientRect();
  return button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}"""


def user_with(open_page, language, design):
    page = open_page(language, answers=False)
    file = {"name": "design.yaml", "mimeType": "application/yaml", "buffer": design.encode()}
    widget(page, "welcome").locator("input[type=file]").set_input_files(file)
    expect(widget(page, "decision-rows")).to_be_visible()
    settle(page)
    return User(page, language)


def decide_open_row(user, option=""):
    """Decide the row that is open. Its button has to be in sight before anything scrolls to it."""
    at_rest(user.page)
    expect(widget(user.page, "decide")).to_be_in_viewport(ratio=0.99)
    options = widget(user.page, "row-body").locator("[role=radiogroup] label")
    if option or widget(user.page, "row-obstacle").count():
        user.click(options.filter(has_text=option).first)
    user.press("decide")
    if user.page.get_by_role("dialog").count():
        confirm_offer(user.page)


def decide_the_rest(user):
    """Take our advice in each row that opens, without ever opening one by hand."""
    for _ in range(user.page.locator(".row-head").count() + 2):
        if not widget(user.page, "row-body").count():
            return
        decide_open_row(user)


def review_and_sign(user):
    """Follow the blue buttons to the signature, and return the signed rationale."""
    page, count = user.page, user.page.locator(".row-head").count()
    progress = user.text("decide.progress", made=count, count=count)
    expect(widget(page, "decisions-head")).to_contain_text(progress)
    blue = page.locator("button[kind=primary]")
    expect(blue).to_have_text([user.text("decide.review")])
    expect(blue).to_be_in_viewport(ratio=0.99)
    assert blue.evaluate(IS_UNCOVERED)
    expect(widget(page, "download-rationale")).to_be_visible()
    user.click(blue)
    expect(blue).to_have_text([user.text("versions.open-sign")])
    expect(blue).to_be_in_viewport(ratio=0.99)
    user.sign()
    rationale = plain(downloaded(page, "report", user.language)[1].decode("utf-8"))
    assert "C. Kato" in rationale
    tab(page, "overview", user.language)
    expect(blue).to_have_text([user.text("download.rationale")])
    return rationale


@pytest.mark.release
def test_a_new_design_with_a_guest_cluster_and_replicas_is_decided_and_signed(open_page):
    user = user_with(open_page, "en", REQUESTS)
    expect(widget(user.page, "decisions-head")).to_contain_text("0 of 4 decided")
    expect(user.open_row(2)).not_to_contain_text("All requirements")  # No. 1 is still open
    expect(user.open_row(1)).to_contain_text("snapshots")
    decide_open_row(user)
    decide_open_row(user, "Accept the risk")
    decide_the_rest(user)
    expect(user.row(2)).to_contain_text("Declined")
    assert "Mail cannot use Hyper-V Replica" in review_and_sign(user)


def test_a_health_check_in_japanese_is_decided_with_a_change_of_mind_and_signed(open_page):
    user = user_with(open_page, "ja", HEALTH_CHECK)
    expect(user.row(1)).to_contain_text("費用は未算定")
    expect(user.row(2)).to_contain_text("ホスト 2 台分のメモリ")
    user.open_row(1)
    decide_open_row(user)
    decide_open_row(user, phrase("trades.accept", "ja")[:-1])
    decide_the_rest(user)
    expect(user.open_row(2)).to_contain_text(user.text("decide.chosen"))
    user.click(widget(user.page, "row-body").locator("[role=radiogroup] label").first)
    decide_open_row(user)
    decide_the_rest(user)
    expect(widget(user.page, "decision-rows")).not_to_contain_text("%")
    assert "増設メモリ" in review_and_sign(user)


@pytest.mark.release
def test_review_and_sign_is_in_view_after_the_last_row_of_a_long_list(open_page):
    user = user_with(open_page, "en", EXISTING_CLUSTER.replace("switches: 1", SIZED))
    user.apply_changes()
    user.open_row("Off-site backup")
    decide_the_rest(user)
    button = widget(user.page, "review-and-sign").get_by_role("button")
    for top in (user.page.locator(".stMain").evaluate("e => e.scrollTop"), 0):
        user.page.locator(".stMain").evaluate("(e, top) => e.scrollTo(0, top)", top)
        at_rest(user.page)
        expect(button).to_be_in_viewport(ratio=0.99)
        assert button.evaluate(IS_UNCOVERED)


@pytest.mark.release
def test_an_rvtools_export_is_imported_and_its_servers_are_reused_and_signed(open_page):
    user = User(open_page("en", answers=False), "en")
    page, export = user.page, rvtools_export()
    user.upload({"name": "RVTools.xlsx", "mimeType": "application/zip", "buffer": export})
    user.press("inventory-take")
    tab(page, "fixed", "en")
    expect(widget(page, "vsphere-hosts")).to_contain_text("3 hosts with 32 cores and 384 GB")
    user.tick("Reuse these hosts")
    user.own("existing.storage")
    tab(page, "overview", "en")

    body = user.open_row("Existing storage")
    at_rest(page)
    expect(widget(page, "save-figures")).to_be_in_viewport(ratio=0.99)
    expect(body.locator("button:disabled")).to_have_count(0)
    user.type(widget(page, "row-fields").locator("input").first, "20 TB")
    expect(widget(page, "row-fields").locator("input").first).to_have_value("20 TB")
    user.press("save-figures")
    decide_the_rest(user)

    expect(widget(page, "order-and-risks")).not_to_contain_text("CPU")  # no host is bought
    rationale = review_and_sign(user)
    assert "384 GB" in rationale
    assert design_of(page, "en").sites[0].answers["volume_gb"] == 20 * 10**12 // 2**30


@pytest.mark.release
@pytest.mark.parametrize(("width", "is_stacked"), [(683, True), (960, True), (1100, False)])
def test_the_list_and_the_diagram_are_stacked_in_a_narrow_window(open_page, width, is_stacked):
    page = user_with(open_page, "en", HEALTH_CHECK).page
    page.set_viewport_size({"width": width, "height": 768})
    at_rest(page)
    rows, picture = (widget(page, key).bounding_box() for key in ("decision-rows", "picture-image"))
    assert (picture["y"] >= rows["y"] + rows["height"]) is is_stacked
    assert (rows["width"] > 0.8 * width) is is_stacked
