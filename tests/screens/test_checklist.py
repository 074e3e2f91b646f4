"""The list of decisions shows progress, asks for figures, and agrees with dialog and rationale."""

import re

import pytest

from facts.design_file import parse
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.plan.row_text import rows_in_words
from tests.support.designs.first_jobs import HEALTH_CHECK, OWNED_SERVERS, REQUESTS
from tests.support.screens.screen_driver import (
    blue_buttons,
    decide,
    design_of,
    opened,
    options_in,
    review,
    row_lines,
    row_with,
    text_in,
)

pytestmark = pytest.mark.slow


def overview(design, language="en"):
    return opened(language, parse(design).design, "overview", answers=False)


def fields(at):
    return {field.label: field for field in at.text_input if field.key.startswith("figure\n")}


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("design", [REQUESTS, HEALTH_CHECK], ids=["new", "existing"])
def test_each_row_has_the_heading_of_the_rationale(design, language):
    at = overview(design, language)
    entries = rows_in_words(at.session_state["advice"], language)
    for line, entry in zip(row_lines(at).values(), entries, strict=True):
        assert line.startswith(f"{entry.numbers[0]} {entry.heading}")


def test_a_row_that_a_decision_raises_is_marked_as_new_and_opens_next():
    at = overview(HEALTH_CHECK)
    before = row_lines(at)
    assert not any(" new" in line for line in before.values())
    networks = row_with(at, "Network adapters")
    assert networks == [*before][-1]
    decide(at, networks, "deny")
    new = [*row_lines(at)][len(before) :]
    assert [row for row, line in row_lines(at).items() if " new" in line] == new
    assert at.session_state["open-row"] == new[0]
    assert f"1 of {len(before) + len(new)} decided" in text_in(at, "decisions-head")


def test_the_cost_of_a_health_check_names_what_is_bought():
    at = overview(HEALTH_CHECK)
    backup, memory, disk, *_ = lines = [*row_lines(at).values()]
    assert backup.endswith("not priced")
    assert memory.endswith("Memory for 2 hosts")
    assert disk.endswith("Disk space")
    assert not any("%" in line or "±" in line for line in lines)
    options_in(at, row_with(at, "Checkpoints"))
    assert "Backup software has to be quoted separately" in text_in(at, "row-body")


def test_more_memory_in_new_servers_is_on_the_order_list_before_and_after_the_decision():
    at = overview("""
schema: 1
sites: [{name: Derby, host_release: 2025, host_count: 2, host_cores: 16, host_installed_memory: 64,
         shared_storage: {iscsi: yes}}]
workloads: [{name: ERP, site: Derby, product: other, instances: 2, memory: 40, processors: 4,
             disk_gb: 100, survive: {host: yes}}]
""")
    row = row_with(at, "Memory at Derby")
    _, bought, cost = row_lines(at)[row].partition("Servers of another size")
    assert bought
    decide(at, row, "cure")
    line = row_lines(at)[row_with(at, "Memory at Derby")]
    assert "Agreed: " in line
    assert line.endswith(bought + cost)


def test_the_dialog_on_disk_space_has_the_figures_of_its_row():
    at = overview(HEALTH_CHECK)
    row = row_with(at, "Disk space")
    needed = re.search(r"has 4 TB, needs (\S+ TB)", row_lines(at)[row])[1]
    told = text_in(review(at, row), "offer")
    assert "4 TB" in told
    assert f"✓ {needed}" in told


@pytest.mark.release
def test_a_later_row_promises_no_result_and_has_the_percentage_of_its_dialog():
    at = overview(REQUESTS)
    row = [*row_lines(at)][1]
    label = options_in(at, row).format_func("cure-2").replace("\\", "")
    assert "requirements are then" not in text_in(at, "row-body")
    percent = re.search(r"cost\s(\S+)\s%", label)[1]
    assert f"about {percent} %" in text_in(review(at, row, "cure-2"), "offer-figures")


@pytest.mark.release
def test_the_order_names_the_site_and_the_size_of_each_kind_of_server():
    order = " ".join(text_in(overview(REQUESTS), "order-and-risks").split())
    assert re.search(r"2 servers Derby: each 1 CPU, \d+ cores, \d+ GB", order)
    assert re.search(r"1 server Hull: 1 CPU, \d+ cores, \d+ GB", order)


def test_figures_are_saved_together_and_a_refused_one_saves_none():
    at = overview(OWNED_SERVERS)
    design = design_of(at)
    options_in(at, row_with(at, "servers at Yard"))
    assert blue_buttons(at) == ["save-figures"]
    assert not any(button.key == "decide" for button in at.button)
    hosts, cores, memory = fields(at).values()
    assert "installed" in memory.label.lower()
    for field, text in ((hosts, "3"), (cores, "many"), (memory, "256")):
        field.set_value(text)
    at.button(key="save-figures").click().run()
    assert design_of(at) == design
    assert "many" in at.error[0].value

    [*fields(at).values()][1].set_value("16")
    answers = design_of(at.button(key="save-figures").click().run()).sites[0].answers
    sizes = [answers[key] for key in ("host_count", "host_cores", "host_installed_memory")]
    assert sizes == [3, 16, 256]
    assert "Answered: " in (line := row_lines(at)[row_with(at, "servers at Yard")])
    assert all(size in line for size in ("3 hosts", "16 cores", "256 GB"))


@pytest.mark.release
def test_a_row_stays_open_for_the_figures_that_are_still_missing():
    at = overview(OWNED_SERVERS)
    options_in(at, row_with(at, "servers at Yard"))
    next(iter(fields(at).values())).set_value("3")
    at.button(key="save-figures").click().run()
    assert at.session_state["open-row"] == row_with(at, "servers at Yard")
    assert len(fields(at)) == 2


@pytest.mark.release
def test_a_disabled_button_says_why():
    at = overview(HEALTH_CHECK)
    row = row_with(at, "Network adapters")
    options_in(at, row)
    assert at.button(key="decide").disabled
    assert "Choose an option first." in text_in(at, "row-body")
