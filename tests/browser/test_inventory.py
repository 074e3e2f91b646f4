"""A list of machines becomes a design: every click is counted, and names stay text."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from facts.question_bank import by_id
from knowledge.text.catalogue import phrase
from tests.support.browser.draft_of import draft_with
from tests.support.browser.driver import JAPANESE_FIRST, OpenPage, design_of, settle, widget

pytestmark = pytest.mark.release

MAX_CLICKS = 15
KNOWN = {
    "sql-server": ("SQL01", "SQL02"),
    "ad-domain-controller": ("DC01", "DC02"),
    "file-server": ("FILE01",),
    "print-server": ("PRINT01",),
    "web-server": ("WEB01", "WEB02", "WEB03"),
}
UNKNOWN = (
    *(f"ERP{number:02}" for number in range(1, 13)),
    *(f"MES{number:02}" for number in range(1, 11)),
    *("WIKI", "GIT", "LICENCES", "TIME", "BADGE", "PHONE"),
)
WRONG = "WEBER"
"""The machine of somebody of that name: proposed as a web server, which it is not."""


def listed() -> str:
    names = [*(one for some in KNOWN.values() for one in some), *UNKNOWN, WRONG]
    assert len(names) == 38
    rows = (f"{one},{'poweredOff' if one == 'TIME' else 'poweredOn'},2,8192" for one in names)
    return "\n".join(("VM,Powerstate,CPUs,Memory", *rows, ""))


class Hand:
    """Somebody with a mouse, whose clicks are counted."""

    def __init__(self, page: Page, language: str) -> None:
        self.page, self.language, self.clicks = page, language, 0

    def press(self, key: str) -> None:
        self.click(phrase(f"screens.{key}", self.language))

    def click(self, name: str, role: str = "button") -> None:
        self.page.get_by_role(role, name=name, exact=True).click()  # type: ignore[arg-type]
        self.clicks += 1
        settle(self.page)

    def choose(self, product: str) -> None:
        """The machines chosen are of that product: the list is opened, and one of it taken."""
        widget(self.page, "inventory-product").get_by_role("combobox").click()
        self.clicks += 1
        self.click(by_id("workload")["product"].words[product][self.language], "option")


def dropped(page: Page, folder: Path, text: str) -> None:
    file = folder / "machines.csv"
    file.write_text(text, encoding="utf-8", newline="\n")
    welcome = widget(page, "welcome")
    welcome.locator("input[type=file]").set_input_files(file)
    welcome.wait_for(state="detached")  # a busy server takes the file late
    settle(page)


@pytest.mark.parametrize("language", JAPANESE_FIRST)
def test_thirty_eight_machines_take_few_clicks(
    open_page: OpenPage, tmp_path: Path, language: str
) -> None:
    page = open_page(language)
    dropped(page, tmp_path, listed())
    hand = Hand(page, language)
    hand.clicks += 2  # the file was chosen, and that confirmed
    hand.click("ERP… (12)")
    hand.click("MES… (10)")
    hand.choose("oracle-database")
    hand.press("products.all")
    hand.choose("other")
    widget(page, "inventory-off").locator("label").click()
    hand.clicks += 1
    settle(page)
    hand.press("products.take")
    hand.click(phrase("screens.tabs.overview", language), "tab")
    expect(widget(page, "decisions-head")).to_be_in_viewport()
    assert hand.clicks <= MAX_CLICKS
    made = {}
    for one in design_of(page, language).workloads:
        names = {machine.name for machine in one.machines}
        made.setdefault(one.answers["product"], set()).update(names)
    others = {"WIKI", "GIT", "LICENCES", "BADGE", "PHONE"}
    databases = {one for one in UNKNOWN if one.startswith(("ERP", "MES"))}
    assert made["other"] - {WRONG} == others
    assert made["oracle-database"] == databases
    assert made["sql-server"] == {*KNOWN["sql-server"]}


def test_a_refresh_keeps_what_was_said_of_the_machines(open_page: OpenPage, tmp_path: Path) -> None:
    page = open_page("en")
    dropped(page, tmp_path, "VM,CPUs,Memory\nSQL01,4,8192\nERP01,2,4096\nERP02,2,4096\n")
    hand = Hand(page, "en")
    hand.click("ERP… (2)")
    hand.choose("oracle-database")
    draft_with(page, "product: oracle-database")
    page.reload()
    settle(page)
    made = {
        machine.name: one.answers["product"]
        for one in design_of(page, "en").workloads
        for machine in one.machines
    }
    assert made == {"SQL01": "sql-server", **dict.fromkeys(("ERP01", "ERP02"), "oracle-database")}


def test_columns_without_headings_are_named(open_page: OpenPage, tmp_path: Path) -> None:
    page = open_page("en")
    name = "<b>SQL01</b> _x_"
    dropped(page, tmp_path, f"a,b,c\n{name},4,16384\nDC01,2,8192\n")
    asked = widget(page, "inventory-columns")
    take = asked.get_by_role("button", name=phrase("screens.columns.take", "en"))
    expect(take).to_be_disabled()
    for field, place in (("name", 1), ("processors", 2), ("memory", 3)):
        label = phrase(f"screens.columns.{field}", "en")
        asked.get_by_role("combobox", name=label).click()
        page.get_by_role("option", name=f"{place}: ").click()
        settle(page)
    take.click()
    settle(page)
    expect(widget(page, "inventory-products")).to_contain_text(name)
    page.get_by_role("button", name=phrase("screens.products.take", "en")).click()
    settle(page)
    machines = [one for each in design_of(page, "en").workloads for one in each.machines]
    assert {(one.name, one.processors, one.memory_gb) for one in machines} == {
        (name, 4, 16),
        ("DC01", 2, 8),
    }


def test_a_newer_list_updates_the_design(open_page: OpenPage, tmp_path: Path) -> None:
    page = open_page("en")
    hand = Hand(page, "en")
    dropped(page, tmp_path, "VM,CPU,RAM\nERP01,2,8\nERP02,2,8\nvcsa,2,16\n")
    hand.click("ERP… (2)")
    hand.choose("oracle-database")
    widget(page, "inventory-left-out-chosen").get_by_role("combobox").click()
    page.get_by_role("option", name="vcsa").click()
    settle(page)
    hand.press("products.take")
    newer = tmp_path / "newer.csv"
    newer.write_text("VM,CPU,RAM\nERP01,2,32\nERP03,2,8\nvcsa,2,16\n", encoding="utf-8")
    widget(page, "open-a-design").get_by_role("button").first.click()
    page.get_by_test_id("stPopoverBody").locator("input[type=file]").set_input_files(newer)
    expect(widget(page, "inventory-update")).to_contain_text("added: 1, removed: 1, resized: 1")
    hand.press("update.apply")
    assert {
        machine.name: (workload.answers["product"], machine.memory_gb)
        for workload in design_of(page, "en").workloads
        for machine in workload.machines
    } == {"ERP01": ("oracle-database", 32), "ERP03": ("oracle-database", 8), "vcsa": ("other", 16)}


def test_a_column_is_asked_about_and_importance_becomes_tiers(
    open_page: OpenPage, tmp_path: Path
) -> None:
    page = open_page("en")
    rows = "AP1,2,8,50,900,High\nAP2,2,8,50,,Low\n"
    dropped(page, tmp_path, f"VM,CPU,RAM,Disk,Archive (GB),Criticality\n{rows}")
    hand = Hand(page, "en")
    widget(page, "inventory-tiers-importance").locator("label").click()
    settle(page)
    hand.press("question.add")
    hand.press("products.take")
    made = {
        (vm.name, vm.disk_gb, vm.doubts, workload.answers["tier"])
        for workload in design_of(page, "en").workloads
        for vm in workload.machines
    }
    assert made == {("AP1", 950, (), "High"), ("AP2", 50, (), "Low")}
