"""The summary and the diagram state only what is true of the design in front of the reader."""

from pathlib import Path

import pytest

from diagrams.views import cached_diagram_of_advice
from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.briefing.failures.single_points import single_points_of_failure
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.row_text import text_of_row
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.findings import assert_findings_stay
from tests.support.jobs.plans import reopened

pytestmark = pytest.mark.slow

DESIGNS = Path(__file__).parents[1] / "support/designs/true_statements"


def assessed(stem, added=""):
    return assess(parse((DESIGNS / f"{stem}.yaml").read_text("utf-8") + added).design)


def applied(draft):
    result = reopened(design_with_plan(draft.advice))
    assert_findings_stay(draft.advice, result.advice)
    return result


def test_a_row_does_not_name_the_guest_os_that_another_change_installs():
    draft = assessed("old-hosts-and-guests")
    hosts, _ = finding_rows(draft.advice, "en")
    assert hosts.problem.startswith("Support for the hosts has ended")
    assert "Files" not in hosts.problem + finding_rows(draft.advice, "ja")[0].problem
    applied(draft)


def test_of_two_guests_that_need_newer_hosts_a_row_names_the_one_that_does_so_today():
    web = "{name: Web, site: Main, product: other, guest_system: 2025, memory: 8, disk_gb: 100}"
    draft = assessed("old-hosts-and-guests", f"  - {web}\n")
    (too_new,) = (
        row.problem for row in finding_rows(draft.advice, "en") if "needs hosts on" in row.problem
    )
    assert "Web" in too_new
    assert "Files" not in too_new
    applied(draft)


@pytest.fixture(scope="module")
def two_rooms():
    draft = assessed("two-rooms")
    return draft, applied(draft)


@pytest.mark.parametrize(
    ("language", "named"), [("en", "(Accounts DB, 96 GB)"), ("ja", "(Accounts DB、96 GB)")]
)
def test_memory_beyond_the_total_load_names_the_vm_that_needs_it(two_rooms, language, named):
    # Two hosts of 256 GB would hold the 416 GB in total.
    number = finding_rows(two_rooms[0].advice, language)[0].numbered.number
    for result in two_rooms:
        memory = text_of_row(result.advice, listed_decisions(result.advice)[number - 1], language)
        assert "384" in memory.change
        assert named in memory.change


def test_memory_that_the_total_load_needs_names_no_vm():
    # The one host that is left holds all VMs, whatever their sizes.
    rows = finding_rows(assessed("mild-headline").advice, "en")
    (memory,) = (row for row in rows if row.change.startswith("Increase the memory"))
    assert "largest VM" not in memory.change


def test_mirrored_arrays_are_no_single_point_but_one_array_is(two_rooms):
    _, result = two_rooms
    assert "storage system is a single point" not in report(result, "en")
    points = single_points_of_failure(assessed("mild-headline").advice)
    assert "storage" in {point.part for point in points}


@pytest.mark.parametrize(
    ("language", "option"),
    [("en", "two spare hosts (N+2)."), ("ja", "予備のホストを 2 台確保する (N+2)。")],
)
def test_two_spare_hosts_promise_no_number_of_hosts(language, option):
    assert option in report(assessed("one-large-vm"), language).replace("\\", "")


@pytest.mark.parametrize("with_plan", [True, False])
def test_the_diagram_is_headed_by_the_worst_finding(with_plan):
    diagram = cached_diagram_of_advice(assessed("mild-headline").advice, "en", with_plan=with_plan)
    assert str(diagram.headline.label) == "Not met: memory of Main if a host fails"
