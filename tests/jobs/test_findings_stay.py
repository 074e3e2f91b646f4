"""What we found stays in the document: after applying, accepting and signing (property 11)."""

import io
import random
import re
import zipfile
from dataclasses import replace

import pytest
from pptx import Presentation

from diagrams.views import cached_diagram_of_advice
from documents.handover.slides.deck import slide_deck_pptx
from documents.handover.word.rationale import rationale_docx
from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.as_found import needless_fixes
from knowledge.customer_decisions.summary.findings import findings_of
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.findings import findings_told, ids_by_number
from tests.support.jobs.plans import HEALTH_CHECK, after_plan, edited, faulty, reopened
from tests.support.jobs.signing import signed_and_reopened
from tests.support.outputs import rationale
from tests.support.outputs.rationale import chapter, rows

EXISTING = (
    "standing: yes, host_release: 2022, host_count: 3, host_cores: 32, volume_gb: 20000, "
    "shared_storage: {fc-san: yes}, local_controller: outside"
)
AGREED = "Agreed, not yet done"
SMALL = "processors: 2, disk_gb: 100, tolerated: {outage: 1 h}"


def design_of(*workloads, site="host_installed_memory: 256", more=""):
    lines = "".join(f"\n  - {{site: Mill, {workload}}}" for workload in workloads)
    text = f"schema: 1\nas_of: 2027-01-03\nsites:\n  - {{name: Mill, {EXISTING}, {site}}}{more}"
    return parse(f"{text}\nworkloads:{lines}").design


def two_faults():
    """Two hosts of 64 GB cannot hold 144, and support for the guest OS of Tills has ended."""
    return design_of(
        f"name: Apps, product: other, instances: 8, memory: 16, {SMALL}",
        f"name: Tills, product: other, guest_system: 2012R2, instances: 2, memory: 8, {SMALL}",
        site="host_installed_memory: 64",
    )


def summary_chapter(result, language="en"):
    return re.split(r"\n## ", report(result, language))[1]


def findings(result):
    """The rows of the table that are findings, without its choices and conditions."""
    numbers = {str(row.numbered.number) for row in findings_of(result.advice)}
    return [row for row in rationale.findings(summary_chapter(result)) if row["No."] in numbers]


def opening(result):
    return next(line for line in summary_chapter(result).splitlines() if line.startswith("**"))


@pytest.mark.release
@pytest.mark.parametrize("seed", range(3))
def test_the_rows_keep_their_numbers_in_whatever_order_they_are_taken(seed):
    result = assess(faulty(HEALTH_CHECK))
    told = [*findings_told(result.advice).values()]
    for number in random.Random(seed).sample(range(1, len(told) + 1), len(told)):
        result = reopened(
            choose(result.advice.design, ids_by_number(result.advice)[number], "cure")
        )
        assert [*findings_told(result.advice).values()] == told


@pytest.mark.slow
def test_an_upgrade_keeps_its_problem_its_caveat_and_the_present_release():
    signed = assess(signed_and_reopened(after_plan(two_faults()).advice))
    upgrade, memory = findings(signed)
    assert "Support has ended for Windows Server 2012 R2" in upgrade["Issue"]
    assert "The order excludes this work" in upgrade["Our recommendation"]
    assert "needs 144" in memory["Issue"]
    assert [upgrade["Decision"], memory["Decision"]] == [AGREED, AGREED]
    text = report(signed, appendices=True)
    assert "To change" not in text
    (old,) = (row for row in rows(text, "Operating system") if "2012 R2" in row["Operating system"])
    assert old["Operating system"] == "Windows Server 2012 R2 → 2022 (planned)"
    assert [*old.values()][-1].startswith("Ended")
    assert text.count("Windows Server 2012 R2 → 2022 (planned)") > 1, "the list of VMs has it too"


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_word_and_the_slides_have_the_table(language):
    draft = assess(two_faults()).advice
    advice = reopened(design_with_plan(draft)).advice
    slides = Presentation(io.BytesIO(slide_deck_pptx(advice, language))).slides
    frames = (shape for slide in slides for shape in slide.shapes if shape.has_table)
    cells = {cell.text for frame in frames for cell in frame.table.iter_cells()}
    with zipfile.ZipFile(io.BytesIO(rationale_docx(advice, language, drawings={}))) as archive:
        word = re.sub(r"<[^>]+>| \[\d+\]", "", archive.read("word/document.xml").decode())
    told = finding_rows(draft, language)
    assert len(told) == 2
    for row in told:
        # The table leaves out the place that the issue has named.
        problem, change = row.problem, replace(row, actions=row.actions_here).change
        assert {problem, change} <= cells
        assert change in word.replace("\N{NO-BREAK SPACE}", " ")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("releases", "takes_new_vms"),
    [
        ("product_release: 2016, guest_system: 2016", True),
        ("product_release: 2019, guest_system: 2022", False),
    ],
)
def test_exchange_moves_to_new_vms_unless_its_os_can_stay(releases, takes_new_vms):
    mail = f"name: Mail, product: exchange, {releases}, memory: 128, {SMALL}"
    (row,) = findings(after_plan(design_of(mail)))
    assert ("New VMs replace the old ones" in row["Our recommendation"]) == takes_new_vms
    assert "order excludes" in row["Our recommendation"]


def test_a_typed_upgrade_has_the_caveat_too():
    planned = "guest_system: 2012R2, planned: {guest_system: 2022}"
    result = assess(design_of(f"name: Tills, product: other, {planned}, memory: 8, {SMALL}"))
    assert "The order excludes this work" in chapter(summary_chapter(result), "To change")


@pytest.mark.slow
def test_an_accepted_miss_is_named_in_the_opening_and_keeps_its_row():
    design = two_faults()
    upgrade, memory = (
        ids_by_number(assess(design).advice)[1],
        ids_by_number(assess(design).advice)[2],
    )
    design = choose(choose(design, upgrade, "accept", remark="Retired in March."), memory, "cure")
    result = reopened(design)
    assert "the risk of No. 1 was accepted" in opening(result)
    assert "once the agreed change (No. 2) is made" in opening(result)
    assert result.to_dict()["status"] != "met"
    accepted, taken = findings(result)
    assert (
        accepted["Decision"] == "Declined. “Retired in March.” The requirement may still be missed."
    )
    assert "2012 R2 to 2022" in accepted["Our recommendation"]
    assert taken["Decision"] == AGREED


@pytest.mark.slow
def test_a_draft_has_the_order_with_its_changes_and_a_signed_version_the_signed_one():
    draft = assess(two_faults())
    assert (
        "memory"
        in chapter(summary_chapter(draft), "To buy, if the open recommendations are agreed").lower()
    )
    signed = assess(signed_and_reopened(draft.advice))
    bought, uncovered = chapter(summary_chapter(signed), "To buy").split(
        "not covered by this approval"
    )
    assert "memory" not in bought.lower()
    assert "memory" in uncovered.lower()
    assert {row["Decision"] for row in findings(signed)} == {"Open"}
    assert findings_told(signed.advice) == findings_told(draft.advice)


@pytest.mark.slow
def test_a_fix_that_has_become_needless_stays_until_it_is_taken_back():
    design = edited(after_plan(two_faults()).advice.design, "instances: 8", "instances: 2")
    result = assess(design)
    upgrade, memory = findings(result)
    assert (upgrade["Decision"], memory["Decision"]) == (AGREED, AGREED)
    assert [row.number for row in needless_fixes(result.advice)] == [2]
    assert "memory" in chapter(summary_chapter(result), "To buy").lower()
    withdrawn = reopened(choose(design, ids_by_number(result.advice)[2], "withdraw"))
    assert withdrawn.advice.design.site("Mill").answers["host_installed_memory"] == 64
    assert len(findings(withdrawn)) == 1


@pytest.mark.slow
def test_a_fix_that_has_become_too_large_gets_the_size_of_today_once_it_is_withdrawn():
    def with_vms(count):
        apps = f"name: Apps, product: other, instances: {count}, memory: 16, {SMALL}"
        return design_of(apps, site="host_installed_memory: 64")

    (fresh,) = findings(assess(with_vms(9)))
    agreed = after_plan(with_vms(30))
    result = assess(edited(agreed.advice.design, "instances: 30", "instances: 9"))
    assert findings(result) == findings(agreed)
    withdrawn = choose(result.advice.design, ids_by_number(result.advice)[1], "withdraw")
    assert findings(reopened(withdrawn)) == [fresh]


@pytest.mark.slow
def test_a_row_has_its_own_symptom_and_not_that_of_an_earlier_row():
    barn = "\n  - {name: Barn, role: dr, standing: yes, host_release: 2019, host_count: 1, "
    barn += "host_installed_memory: 32, local_controller: outside}"
    orders = "name: Orders, product: other, guest_system: 2019, memory: 40, processors: 2, "
    orders += "disk_gb: 100, survive: {site: yes}, disaster: {outage: 4 h, loss: 1 h}"
    memory, release, *_ = findings(assess(design_of(orders, more=barn)))
    assert "GB" in memory["Issue"]
    assert "older hosts" in release["Issue"]
    assert "2019 to 2022" in release["Our recommendation"]


@pytest.mark.slow
def test_the_heading_of_the_diagram_names_the_first_row():
    result = assess(faulty(HEALTH_CHECK))
    assert "memory" in findings(result)[0]["Issue"]
    heading = str(cached_diagram_of_advice(result.advice, "en").headline.label)
    assert heading == "Not met: memory of Depot if a host fails"


@pytest.mark.slow
def test_apply_all_does_not_buy_a_link_that_was_refused_while_another_fault_hid_its_effect():
    design = faulty(HEALTH_CHECK)
    result = after_plan(choose(design, ids_by_number(assess(design).advice)[3], "accept"))
    assert result.advice.design.link("Depot", "Colo").answers["replica_mbps"] == 10
    decided = [row["Decision"] for row in findings(result)]
    assert decided == [AGREED, AGREED, "Declined. The requirement stays unmet.", AGREED]
    assert "All others are met once the agreed changes (No. 1, 2 and 4) are made" in opening(result)


@pytest.mark.slow
def test_a_new_release_of_a_product_takes_an_assumed_guest_os_along():
    mail = f"name: Mail, product: exchange, product_release: 2016, memory: 128, {SMALL}"
    design = edited(design_of(mail), "host_release: 2022", "host_release: 2016")
    change = assess(design).to_dict()["plan"]["changes"][0]
    after = choose(design, change["decision"], change["choice"])
    assert after.workload("Mail").answers["guest_system"] == "2019"


@pytest.mark.slow
def test_several_old_releases_are_upgraded_in_one_sentence():
    old = (
        f"name: {name}, product: other, guest_system: {release}, memory: 8, {SMALL}"
        for name, release in (("Tills", "2012"), ("Scales", "2012R2"))
    )
    (row,) = findings(assess(design_of(*old)))
    assert "Windows Server 2012 and 2012 R2 to 2022" in row["Our recommendation"]
