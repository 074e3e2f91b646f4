"""The user types on while a slow server is still busy with a new name, or is restarted."""

from __future__ import annotations

from playwright.sync_api import expect

from facts.design_file import parse
from tests.support.browser.draft_of import draft_with, file_of
from tests.support.browser.driver import LOCALES, settle, widget
from tests.support.browser.kept_browser import killed_server, takes_clicks
from tests.support.browser.other_version import slow_version
from tests.support.browser.user import User


def rename(user, first_name, name, entity="workload"):
    field = widget(user.page, f"{entity}\n{first_name}\nnamemain").locator("input")
    field.click()
    field.press("Control+a")
    user.page.keyboard.type(name)


def type_after_the_answer(user, name, text):
    """Type without aiming again, once the server has answered the renaming."""
    draft_with(user.page, name)
    settle(user.page)
    user.page.keyboard.type(text)


def test_typing_goes_on_after_a_renaming_and_a_restart(contexts, tmp_path):
    with killed_server(slow_version(tmp_path, seconds=0.5)) as server:
        page = contexts(LOCALES["en"]).new_page()
        page.goto(server.address)
        user, keyboard = User(page, "en"), page.keyboard
        for button in ("start-steps", "add-role-web-server", "add-role-file-server"):
            user.press(button)

        rename(user, "Web server", "WEB")
        for _ in ("role", "count", "vCPU"):
            keyboard.press("Tab")
        type_after_the_answer(user, "WEB", "4")

        rename(user, "File server", "FS")
        user.field("workload", "File server", "main", "memory").dblclick()
        type_after_the_answer(user, "FS", "48")

        # The count brings up a question between the rows, while the next row is typed into.
        rename(user, "Web server", "SHOP")
        user.field("workload", "Web server", "main", "instances").click()
        keyboard.type("2")
        user.field("workload", "File server", "main", "processors").dblclick()
        for key in ("6", "Tab", "Tab", *"1200"):
            keyboard.press(key, delay=150)
        settle(page)

        disk = user.field("workload", "File server", "main", "disk_gb")
        server.kill()
        expect(disk).to_be_disabled()
        server.start()
        expect(disk).to_be_enabled()
        takes_clicks(page)
        draft_with(page, "disk_gb: 1200")
        expect(disk).to_have_value("1200")

        user.next("locations")
        user.press("add-distant-site")
        bandwidth = user.field("link", "Site 1", "DR site", "main", "replica_mbps")
        rename(user, "Site 1", "Tokyo", "site")
        bandwidth.click()
        type_after_the_answer(user, "Tokyo", "100")
        rename(user, "DR site", "Osaka", "site")
        bandwidth.dblclick()
        type_after_the_answer(user, "Osaka", "300")
        user.next("needs")

        design = parse(file_of(page).encode()).design
    questions = ("instances", "processors", "memory", "disk_gb")
    assert {vm.name: [*map(vm.answers.get, questions)] for vm in design.workloads} == {
        "SHOP": [2, 4, 8, 100],
        "FS": [None, 6, 48, 1200],
    }
    assert [site.name for site in design.sites] == ["Tokyo", "Osaka"]
    assert design.link("Tokyo", "Osaka").answers["replica_mbps"] == 300
