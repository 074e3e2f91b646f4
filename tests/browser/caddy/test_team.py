"""Two processes behind the project's Caddy file, as docs/install.md describes them."""

import shutil
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import expect

from benchmarks.harness import servers
from facts.design_file import parse
from facts.question_bank import by_id
from tests.support.browser.driver import choose, design_of, field_of, settle, tab, upload, widget
from tests.support.browser.kept_browser import shows, takes_clicks
from tests.support.paths import ROOT

pytestmark = [
    pytest.mark.release,
    pytest.mark.skipif(not shutil.which("caddy"), reason="needs Caddy; run `bash .ci/full team`"),
]
HOSTS = by_id("site")["host_count"].title["en"]


@pytest.fixture
def team():
    with ExitStack() as stack:
        processes = [stack.enter_context(servers.running(servers.ADVISOR)) for _ in range(2)]
        yield stack.enter_context(servers.behind_caddy(processes)), processes


def download_design(page, address):
    """Return the path at which the design file was served, and its content."""
    tab(page, "hand-over", "en")
    with page.expect_download() as waiting:
        widget(page, "download-design").get_by_role("button").click()
    return waiting.value.url.removeprefix(address), Path(waiting.value.path()).read_bytes()


def process_cookie(context):
    return next(cookie["value"] for cookie in context.cookies() if cookie["name"] == "advisor")


def test_a_user_works_on_when_their_process_ends(team, contexts):
    address, processes = team
    page, colleague = contexts("en-US").new_page(), contexts("en-US")
    page.goto(address)
    colleague.request.get(address)
    assert process_cookie(page.context) != process_cookie(colleague)

    def serving(path):
        return [server for server in processes if colleague.request.get(server.address + path).ok]

    settle(page)
    upload(page, ROOT / "examples" / "fci-on-vhd-set-2019.yaml")
    choose(page, HOSTS, "4")
    path, content = download_design(page, address)
    assert parse(content).design.sites[0].answers["host_count"] == 4

    # Anybody who knows the address gets the file, until its process has built two more pages.
    [own] = serving(path)
    assert colleague.request.get(own.address + path).body() == content
    choose(page, HOSTS, "5")
    choose(page, HOSTS, "6")
    assert serving(path) == []

    with page.expect_websocket():
        own.process.kill()
    expect(field_of(page, HOSTS).last).to_be_enabled()
    takes_clicks(page)
    settle(page)
    assert shows(page, HOSTS, "6")
    assert process_cookie(page.context) == process_cookie(colleague)
    assert design_of(page, "en").sites[0].answers["host_count"] == 6
    upload(page, ROOT / "examples" / "two-workgroup-hosts-2022.yaml")
    assert design_of(page, "en").sites[0].name == "Branch"
