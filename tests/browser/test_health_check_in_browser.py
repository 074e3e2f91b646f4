"""A health check from the start page to the rationale, by mouse and by keyboard."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from facts.made_up_names import made_up_name
from facts.question_bank import by_id
from tests.support.browser.driver import design_of, settle, tab, widget
from tests.support.browser.keyboard import Keyboard
from tests.support.browser.user import User
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import plain

SITE = by_id("site")
ROLES = ("ad-domain-controller", "file-server", "sql-server", "web-server", "other")
FIGURES = {"host_count": "2", "host_cores": "16", "host_installed_memory": "256"}
PATHS = "networks.iscsi-host.redundancy"
FACTS = {
    "standing": "yes",
    "host_release": "2022",
    "host_count": 2,
    "shared_storage.iscsi": "yes",
    PATHS: "single-nic",
    "switches": 1,
    "wishes.witness": "nothing",
    "machine_backup": "from-host",
}
FAULTS = {
    "en": ("has no quorum witness", "has one path to the storage", "are connected to one switch"),
    "ja": ("クォーラム監視がない", "NIC 1 枚", "スイッチが 1 台しかない"),
}


def label(question, word, language):
    return SITE[question].words[word][language]


def check_result(user, rationale):
    """Two hosts need a witness, so the result is red; the rationale names all three faults."""
    expect(widget(user.page, "status-not-met")).to_be_visible()
    assert [fault for fault in FAULTS[user.language] if fault not in plain(rationale)] == []
    answers = design_of(user.page, user.language).sites[0].answers
    assert {question: answers.get(question) for question in FACTS} == FACTS


@pytest.mark.release
@pytest.mark.parametrize("language", ["ja", pytest.param("en", marks=pytest.mark.release)])
def test_five_systems_and_three_faults_take_thirty_actions_at_most(open_page, language):
    page = open_page(language, answers=False)
    user = User(page, language)
    site = ("site", made_up_name("site", user.language, 1), "main")
    for key in ("start-check", "example-health-check-2022-welcome"):
        expect(widget(page, key)).to_be_in_viewport(ratio=0.99)
    user.press("start-check")
    for role in ROLES:
        user.press(f"add-role-{role}")
    for step in ("locations", "needs", "fixed"):
        user.next(step)

    expect(page.get_by_role("checkbox", name=user.text("existing.site"))).to_be_checked()
    user.choose(user.field(*site, "host_release"), label("host_release", "2022", language))
    for question, figure in FIGURES.items():
        user.type(user.field(*site, question), figure)
    user.choose(user.field(*site[:2], "storage"), user.text("storage.iscsi"))
    user.type(user.field(*site, "volume_gb"), "12 TB")
    for question, one in ((PATHS, "paths.single-nic"), ("switches", "switches.1")):
        buttons = widget(page, "\n".join((*site, question, language)))
        user.click(buttons.get_by_text(user.text(f"existing.{one}"), exact=True))
    for question in ("wishes.witness", "machine_backup"):
        user.choose(user.field(*site, question), label(question, FACTS[question], language))
    expect(widget(page, "site-cards")).to_be_in_viewport(ratio=0.99)
    user.next("follow-up")
    user.next("result")
    with page.expect_download() as download:
        user.press("download-rationale")

    assert user.clicks <= 30
    check_result(user, Path(download.value.path()).read_text(encoding="utf-8"))


@pytest.mark.release
def test_a_larger_host_is_entered_in_step_4(open_page):
    page = open_page("ja", answers=False)
    user = User(page, "ja")
    site = ("site", made_up_name("site", user.language, 1), "main")
    user.press("start-check")
    user.press("add-role-other")
    for step in ("locations", "needs", "fixed"):
        user.next(step)
    for question, figure in (FIGURES | {"host_count": "3"}).items():
        user.type(user.field(*site, question), figure)
    user.click(page.get_by_text(user.text("existing.larger"), exact=True))
    user.type(user.field(*site, "larger_hosts.memory"), "128")
    expect(widget(page, "site-cards")).to_contain_text("256 を下回ります")
    user.type(user.field(*site, "larger_hosts.memory"), "512")
    answers = design_of(page, "ja").sites[0].answers
    assert (answers["larger_hosts.count"], answers["larger_hosts.memory"]) == (1, 512)


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_health_check_by_keyboard(open_page, language):
    page = open_page(language, answers=False)
    user, keyboard = User(page, language), Keyboard(page)
    keyboard.activate(user.text("step.check"))
    keyboard.activate(user.text("role.file-server"))
    for _ in range(3):
        keyboard.activate(user.text("step.next"))

    assert keyboard.reach(user.text("existing.site"), "input")
    for question, figure in FIGURES.items():
        is_size = question != "host_count"
        title = (
            user.text(f"existing.label.{question}") if is_size else SITE[question].label[language]
        )
        keyboard.reach(title, "input")
        keyboard.press(*figure, "Enter")
        if question == "host_count":
            keyboard.choose(SITE["host_release"].label[language], "Windows Server 2022")
    keyboard.choose(user.text("fixed.storage"), user.text("storage.iscsi"))
    for _ in ("paths", "switches"):
        keyboard.reach(user.text("existing.not-known"), "input")
        keyboard.press("ArrowLeft")
        keyboard.press("ArrowLeft")
    for question in ("wishes.witness", "machine_backup"):
        title = user.text(f"existing.label.{question}")
        keyboard.choose(title, label(question, FACTS[question], language))
    keyboard.activate(user.text("step.next"), back=True)
    keyboard.activate(user.text("step.result"))
    with page.expect_download() as download:
        keyboard.activate(user.text("download.rationale"))

    check_result(user, Path(download.value.path()).read_text(encoding="utf-8"))


@pytest.mark.release
def test_the_health_check_outlasts_a_reload_and_an_import(open_page):
    page = open_page("en", answers=False)
    user = User(page, "en")
    user.press("start-check")
    page.reload()
    settle(page)
    expect(widget(page, "step-head")).to_contain_text("Which VMs run on the cluster?")
    user.click(widget(page, "machines-upload").locator("summary"))
    upload = widget(page, "machines-upload").locator("input[type=file]")
    upload.set_input_files(ROOT / "tests" / "browser" / "city-ledger.tsv")
    expect(page.get_by_role("checkbox", name="Check an existing cluster")).to_be_checked()
    settle(page)
    user.press("inventory-take")
    tab(page, "fixed", "en")
    expect(widget(page, "step-head")).to_contain_text("What does this site have today?")
