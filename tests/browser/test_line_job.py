"""The line is too slow: its cure reaches the order list and the summary, with today's speed."""

import pytest
from playwright.sync_api import expect

from facts.planned.values import answers_of_today, planned_values_by_question
from tests.support.browser.driver import design_of, downloaded, settle, tab, widget
from tests.support.browser.user import User
from tests.support.jobs.cures import text_of
from tests.support.screens.screen_driver import plain

ENTERPRISE = ("sql_edition: standard", "sql_edition: enterprise")


@pytest.mark.release
@pytest.mark.parametrize(
    ("language", "values", "advice"),
    [
        pytest.param("en", "from 50 to 200 Mbps", "link to 200 Mbps", marks=pytest.mark.release),
        ("ja", "50 Mbps から 200 Mbps に", "200 Mbps に増速"),
    ],
)
def test_the_faster_line_is_ordered_and_told_in_summary(
    open_page, tmp_path, language, values, advice
):
    file = tmp_path / "hospital.yaml"
    file.write_text(text_of("hospital-with-slow-line", ENTERPRISE), encoding="utf-8")
    page = open_page(language, answers=False)
    widget(page, "welcome").locator("input[type=file]").set_input_files(file)
    expect(widget(page, "status-at-risk")).to_be_visible()
    settle(page)
    User(page, language).apply_changes()
    expect(widget(page, "status-met-if")).to_be_visible()
    expect(widget(page, "decision-rows")).to_contain_text(advice)

    tab(page, "order", language)
    expect(page.get_by_role("row").filter(has_text=values)).to_have_count(1)

    rationale = plain(downloaded(page, "report", language)[1].decode("utf-8"))
    summary_chapter = rationale.partition("\n## 2")[0]
    assert advice in summary_chapter
    assert "50 Mbps" in summary_chapter
    line = design_of(page, language).link("仙台", "札幌")
    assert answers_of_today(line)["replica_mbps"] == 50
    assert planned_values_by_question(line) == {"replica_mbps": 200}
