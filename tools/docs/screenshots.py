"""Does the job of the guide in Chromium and saves its pictures: python -m tools.docs.screenshots.

It stops where the app no longer behaves as ``docs/guide.md`` says. Needs a Japanese font.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from playwright.sync_api import ViewportSize, expect

from benchmarks.harness import pages, servers
from facts.made_up_names import made_up_name
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.browser.draft_of import PATIENCE_S
from tests.support.browser.driver import (
    LISTENING,
    LOCALES,
    at_rest,
    popover,
    settle,
    tab,
    why,
    widget,
)
from tests.support.browser.user import User

DOCS, EXAMPLES = servers.ROOT / "docs", servers.ROOT / "examples"
SCREEN = ViewportSize(width=1366, height=768)
Picture = tuple[str, int]
"""The path below ``docs`` without its ending, and the pixels from the top that it shows."""


def job(user: User) -> Iterator[Picture]:
    """From the start page to the signature; pauses wherever a picture is to be taken."""
    page, site = user.page, made_up_name("site", user.language, 1)
    database = user.text("role.sql-server")
    yield "guide/start", 660
    user.press("start-steps")
    for role in ("ad-domain-controller", "file-server", "sql-server", "web-server"):
        user.press(f"add-role-{role}")
    user.choose(user.field("workload", database, "main", "sql_edition"), "Standard")
    for role in ("ad-domain-controller", "web-server"):
        user.type(user.field("workload", user.text(f"role.{role}"), "main", "instances"), "2")
    user.tick(user.text("shared-load.farm"))
    yield "guide/machines", 560
    user.next("locations")
    user.press("add-distant-site")
    user.type(user.field("site", site, "main", "daily_change_percent"), "2")
    user.type(
        user.field("link", site, made_up_name("distant", user.language), "main", "replica_mbps"),
        "100",
    )
    expect(page.get_by_role("checkbox", name=user.text("encrypt"))).to_be_checked()
    yield "guide/locations", 610
    user.next("needs")
    user.make_critical(database)
    yield "guide/needs", 720
    user.next("fixed")
    user.type(user.field("site", site, "main", "growth_percent"), "20")
    user.next("follow-up")
    user.next("result")
    expect(widget(page, "status-met")).to_be_visible()
    user.sees_all_answers()
    yield "screenshot", 768
    why(page, database, user.language)
    yield "guide/why", 768
    tab(page, "architecture", user.language)
    user.click(page.get_by_role("button", name=user.text("variants.take")).first)
    user.press("offer-apply")
    tab(page, "fixed", user.language)
    user.type(user.field("site", site, "main", "host_count"), "2")
    user.type(user.field("site", site, "main", "host_installed_memory"), "64")
    tab(page, "overview", user.language)
    expect(widget(page, "status-not-met")).to_be_visible()
    user.sees_all_answers()
    yield "guide/missed", 768
    user.apply_changes()
    expect(widget(page, "status-met")).to_be_visible()
    yield from decide(user)
    decide_the_rest(user)
    user.sign("A. Sato")
    expect(widget(page, "document").get_by_role("img").first).to_be_visible()
    yield "guide/documents", 720
    popover(page, "clear", user.language)
    user.press("clear")
    user.upload(EXAMPLES / "vmware-inventory.csv")
    yield "guide/inventory", 520


def decide(user: User) -> Iterator[Picture]:
    """Choose a second host for the recovery site."""
    subject = phrase("issues.recovery-site-of-one-host.title", user.language)
    two_hosts = phrase("trades.recovery-site-of-one-host.two-hosts", user.language)[:-1]
    user.click(user.open_row(subject).locator("[role=radiogroup] label").last)
    yield "guide/decisions", 768
    user.press("decide")
    user.press("offer-apply")
    expect(user.row(subject)).to_contain_text(two_hosts)


def decide_the_rest(user: User) -> None:
    """Confirm the recovery targets, and take the selected option in every other row."""
    page = user.page
    review = page.get_by_role("button", name=user.text("decide.review"))
    user.decide(user.text("targets.title"), user.text("tier.confirm"))
    for _ in range(2 * page.locator(".row-head").count()):
        if page.get_by_role("dialog").count():
            user.press("offer-apply")
        elif not review.count():
            user.press("decide")
    user.click(review)


def save(user: User, path: Path, height: int) -> None:
    """Save the top of the page, without pointer, focus or tooltip."""
    page = user.page
    page.mouse.move(0, 0)
    page.evaluate("document.activeElement.blur()")
    page.get_by_test_id("stMain").evaluate("main => main.scrollTo(0, 0)")
    settle(page)
    at_rest(page)
    page.screenshot(path=path, clip={"x": 0, "y": 0, "width": SCREEN["width"], "height": height})


def main() -> None:
    """Renew the pictures in both languages."""
    expect.set_options(timeout=PATIENCE_S * 1000)
    with pages.chromium() as browser, servers.running(servers.ADVISOR) as server:
        for language in LANGUAGES:
            context = browser.new_context(locale=LOCALES[language], viewport=SCREEN)
            context.add_init_script(LISTENING)
            user = User(context.new_page(), language)
            user.page.goto(server.address)
            settle(user.page)
            for name, height in job(user):
                save(user, DOCS / f"{name}.{language}.png", height)
            context.close()


if __name__ == "__main__":
    main()
