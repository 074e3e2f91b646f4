"""A download holds the present content, at any size."""

import pytest

from facts.design_file import parse
from tests.support.jobs.starts import padded_design
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import key
from tests.support.screens.shown_page import shown_page


@pytest.mark.slow
def test_a_design_above_one_mebibyte_is_downloaded_as_it_is_now():
    with shown_page("en", padded_design(), "machines") as page:
        for hosts in (4, 5):
            page.open_screen("fixed")
            page.send(
                page.control(key("en", "host_count", "site", "Plant", "main")),
                string_value=str(hosts),
            )
            page.open_screen("hand-over")
            content = page.download(page.control("download-design"))
            assert len(content) > 2**20
            assert parse(content).design.site("Plant").answers["host_count"] == hosts


def test_every_format_goes_through_that_one_button():
    sources = (ROOT / "screens").rglob("*.py")
    users = [
        path.name for path in sources if ".download_button" in path.read_text(encoding="utf-8")
    ]
    assert users == ["download.py"]
