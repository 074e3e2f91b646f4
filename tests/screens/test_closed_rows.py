"""A row stays in the checklist once it is closed, and says what was decided and what it buys."""

import pytest

from facts.design_file import parse
from tests.support.jobs.existing_cluster import (
    ADAPTERS,
    BACKUP,
    CONTROLLER,
    DISK_SPACE,
    EXISTING_CLUSTER,
    MEMORY,
    PATHS,
    WITNESS,
)
from tests.support.screens.screen_driver import (
    blue_buttons,
    decide,
    design_of,
    opened,
    options_in,
    row_lines,
    row_with,
    show_tab,
    text_in,
)

pytestmark = pytest.mark.slow

ASSUMED_TARGETS = EXISTING_CLUSTER.replace(
    "  survive: {site: no}\n  tolerated:", "  assumed:\n    survive: {site: no}\n    tolerated:"
)


def overview(design=EXISTING_CLUSTER):
    return opened("en", parse(design).design, "overview", answers=False)


def row(at, number):
    return next(key for key, text in row_lines(at).items() if text.startswith(f"{number} "))


def line(at, number):
    return " ".join(row_lines(at)[row(at, number)].split())


def press(at, key):
    assert not at.button(key=key).click().run().exception


def decide_with_remark(at, number, choice, remark):
    options_in(at, row(at, number))
    at.text_input(key=f"own-remark-{row(at, number)}").set_value(remark)
    decide(at, row(at, number), choice)


def test_each_closed_row_has_its_outcome_purchase_and_remark_and_the_total_stays():
    at = overview(ASSUMED_TARGETS)
    server = line(at, CONTROLLER).partition("small server ")[2]
    assert server.startswith("+1 small server")

    def enter_disk_space():
        options_in(at, row(at, DISK_SPACE))
        at.container(key="row-fields").text_input[0].set_value("4 TB")
        press(at, "save-figures")

    steps = (
        lambda: decide(at, "targets", "confirm"),
        lambda: decide(at, row(at, WITNESS)),
        lambda: decide_with_remark(at, MEMORY, "cure", "Budget approved"),
        enter_disk_space,
        lambda: decide_with_remark(at, PATHS, "one-path", "Next year"),
        lambda: decide(at, row(at, BACKUP)),
        lambda: decide(at, row(at, CONTROLLER)),
        lambda: decide(at, row(at, ADAPTERS), "confirm"),
    )
    for made, step in enumerate(steps, 1):
        step()
        assert f"{made} of 8 decided" in text_in(at, "decisions-head")
    assert len(row_lines(at)) == 8
    assert blue_buttons(at) == ["review-and-sign"]
    assert line(at, WITNESS).endswith("not yet done: Configure a disk witness nothing to buy")
    assert line(at, MEMORY).endswith("192 GB “Budget approved” Memory for 2 hosts")
    assert line(at, DISK_SPACE).endswith("Answered: 4 TB")
    assert "Declined: Add a second switch" in line(at, PATHS)
    assert line(at, PATHS).endswith("“Next year”")
    assert line(at, CONTROLLER).endswith(server)

    options_in(at, row(at, DISK_SPACE))
    press(at, "decision-answer")
    assert any("volume_gb" in field.key for field in at.sidebar.text_input)


def test_an_alternative_is_marked_as_done_and_as_not_done_and_is_withdrawn():
    at = overview()
    open_line = line(at, MEMORY)
    decide(at, row(at, WITNESS))
    decide_with_remark(at, MEMORY, "cure-2", "Rack has room")
    assert "Instead (not yet done): Increase the number of hosts from 2 to 4 “" in line(at, MEMORY)
    options_in(at, row(at, MEMORY))
    assert "Instead (not yet done) +2 servers" in line(at, MEMORY)
    press(at, "decision-done")
    assert line(at, MEMORY).endswith("Instead (done)")
    assert design_of(at).sites[0].answers["host_count"] == 4
    press(at, "decision-not-done")
    assert "Instead (not yet done) +2 servers" in line(at, MEMORY)
    press(at, "decision-withdraw")
    press(at, f"row-{row(at, MEMORY)}")
    assert line(at, MEMORY) == open_line


def test_apply_all_names_the_advice_that_it_leaves_and_step_3_removes_no_row():
    at = overview(ASSUMED_TARGETS)
    press(at, "plan-apply")
    applied, _, left = text_in(at, "offer-note").partition("This advice is not included.")
    assert "second switch" in applied
    assert [text.partition(",")[0] for text in left.splitlines() if text.startswith("- ")] == [
        f"- No. {BACKUP}",
        f"- No. {CONTROLLER}",
    ]
    assert "Off-site backup: Keep a copy off site" in left
    press(at, "offer-apply")
    assert "3 of 8 decided" in text_in(at, "decisions-head")

    show_tab(at, "needs")
    next(one for one in at.button if one.label == "Confirm these targets").click().run()
    show_tab(at, "overview")
    assert "4 of 8 decided" in text_in(at, "decisions-head")
    assert row_with(at, "Answered") == "targets"
