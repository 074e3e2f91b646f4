"""A design above 1 MiB is downloaded as the page shows it."""

import pytest

from facts.design_file import write
from tests.support.browser import driver
from tests.support.browser.user import User
from tests.support.jobs.starts import padded_design

pytestmark = pytest.mark.release


def test_each_download_has_the_present_number_of_hosts(open_page, tmp_path):
    file = tmp_path / "large.yaml"
    file.write_bytes(write(padded_design()).encode())
    user = User(open_page("en", answers=False), "en")
    driver.upload(user.page, file)
    for hosts in (3, 4, 5):
        driver.tab(user.page, "fixed", "en")
        user.type(user.field("site", "Plant", "main", "host_count"), str(hosts))
        assert driver.design_of(user.page, "en").site("Plant").answers["host_count"] == hosts
