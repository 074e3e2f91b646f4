"""A row tells the shortage that sets its size, also when the estate outgrows a fix."""

import random
import re

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions.log.as_found import needless_fixes
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.findings import assert_findings_stay, words_of_row
from tests.support.jobs.plans import HEALTH_CHECK, after_plan, edited, faulty, reopened
from tests.support.long_proofs import thinned


def estate(*, vms, hosts=3, spare=1, large_gb=4):
    """A host of 64 GB leaves 52 for VMs. They need 16 GB each, and the large one its own size."""
    size = "site: Mill, product: other, processors: 2, disk_gb: 100, tolerated: {outage: 1 h}"
    return parse(f"""
        schema: 1
        as_of: 2027-01-03
        sites:
        - {{name: Mill, standing: yes, host_release: 2022, host_count: {hosts}, host_cores: 32,
           host_installed_memory: 64, spare_hosts: {spare}, volume_gb: 20000,
           shared_storage: {{fc-san: yes}}, local_controller: outside}}
        workloads:
        - {{name: Apps, instances: {vms}, memory: 16, {size}}}
        - {{name: Large, memory: {large_gb}, {size}}}
    """).design


def outgrown(design, old, new):
    return assess(edited(after_plan(design).advice.design, old, new)).advice


def with_open_rows_accepted(advice):
    design = advice.design
    for row in finding_rows(advice, "en"):
        if row.finding.numbered.is_open:
            design = choose(design, row.numbered.id, "accept")
    return reopened(design).advice


def taken_rows(advice):
    return [row for row in listed_decisions(advice) if row.is_taken]


def issue_of(advice, row):
    return words_of_row(advice, row)[1]


def test_a_row_tells_the_gravest_shortage_and_the_one_that_sets_the_size():
    advice = assess(estate(vms=12, spare=2)).advice
    (english,), (japanese,) = (finding_rows(advice, language) for language in ("en", "ja"))
    assert english.problem == (
        f"In normal operation, Mill has {3 * 52} GB of memory and needs {12 * 16 + 4} GB. "
        f"When 2 hosts fail, Mill has 52 GB of memory and needs {12 * 16 + 4} GB."
    )
    assert "ホスト 2 台の同時障害時" in japanese.problem


@pytest.mark.slow
def test_a_part_that_is_enlarged_twice_keeps_both_reasons():
    draft = outgrown(estate(vms=12), "spare_hosts: 1", "spare_hosts: 2")
    (larger,) = finding_rows(draft, "en")
    assert "from 128 to 256 GB" in larger.change
    applied = reopened(design_with_plan(draft)).advice
    first, second, *_ = (row for row in listed_decisions(applied) if row.reply.has_changed_design)
    assert issue_of(applied, first).startswith("In normal operation")
    assert issue_of(applied, second).startswith("When 2 hosts fail, Mill has 112 GB")
    assert first.superseded_by == second.number


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(6), 6))
def test_findings_stay_however_the_estate_grows(seed):
    source = random.Random(seed)
    hosts, vms, large_gb = source.randint(3, 4), source.randint(10, 20), source.choice([4, 40, 70])
    growth = [
        (f"instances: {vms}", f"instances: {vms * 3}"),
        ("spare_hosts: 1", "spare_hosts: 2"),
        (f"memory: {large_gb}", "memory: 300"),
    ]
    draft = outgrown(estate(vms=vms, hosts=hosts, large_gb=large_gb), *growth[seed % len(growth)])
    applied = reopened(design_with_plan(draft)).advice
    assert_findings_stay(draft, applied)
    (larger,) = taken_rows(applied)
    assert re.search("When (a host fails|2 hosts fail)", issue_of(applied, larger))
    assert not [*needless_fixes(with_open_rows_accepted(draft))], (
        "less memory would worsen what was accepted"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    "growth", [("memory: 32", "memory: 80"), ("change_percent: 4", "change_percent: 20")]
)
def test_a_fix_that_no_longer_suffices_keeps_its_own_problem_and_is_not_called_needless(growth):
    draft = outgrown(faulty(HEALTH_CHECK), *growth)
    for advice in (draft, with_open_rows_accepted(draft)):
        subjects = ["Depot has", "Colo has 82 GB", "has 10 Mbps", "its networks need 6"]
        for row, subject in zip(taken_rows(advice), subjects, strict=True):
            assert subject in issue_of(advice, row)
        assert not [*needless_fixes(advice)]
