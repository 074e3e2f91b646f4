"""A setting that we build but advise against has one row, in which our advice can be followed."""

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.asking.objections import Discouraged
from knowledge.customer_decisions.log.progress import Progress
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.plan.row_text import agreed_work_in_words

pytestmark = pytest.mark.slow

EXISTING = "standing: yes, host_installed_memory: 128, volume_gb: 2000"
NEW, FAST = "host_memory: 128", "adapters_speed: from-10"
OWN = "plan: own-network"
ROLE = f"{FAST}, networks: {{iscsi-host: {{redundancy: mpio, role: 3}}}}"


def design_with(site, setting):
    return parse(f"""\
schema: 2
as_of: 2027-01-08
sites:
- {{name: Main, host_release: 2022, host_count: 2, host_cores: 16, shared_storage: {{iscsi: yes}},
  {site}, {setting}}}
workloads:
- {{name: App, site: Main, product: other, processors: 4, memory: 16, disk_gb: 200}}
""").design


def rows_of(result):
    return [row for row in listed_decisions(result.advice) if isinstance(row.decision, Discouraged)]


@pytest.mark.parametrize(
    ("site", "setting", "advised", "priority"),
    [
        (EXISTING, ROLE, "0", "plan"),
        (
            EXISTING,
            f"{FAST}, networks: {{iscsi-host: {{redundancy: vendor-team}}}}",
            "mpio",
            "plan",
        ),
        (EXISTING, f"{FAST}, wishes: {{csv_file_system: refs}}", "ntfs", "improve"),
        (EXISTING, f"{FAST}, networks: {{csv: {{{OWN}, role: 3}}}}", "1", "improve"),
        (EXISTING, f"{FAST}, networks: {{live-migration: {{{OWN}, role: 0}}}}", "1", "improve"),
        (EXISTING, f"{FAST}, networks: {{guest-service: {{{OWN}, role: 1}}}}", "absent", "improve"),
        (NEW, "wishes: {csv_file_system: refs}", "ntfs", None),
        (NEW, "wishes: {placement: pinned}", "dynamic", None),
    ],
)
def test_following_our_advice_removes_the_objection(site, setting, advised, priority):
    design = design_with(site, setting)
    (row,) = rows_of(assess(design))
    assert (row.decision.objection.advised, row.decision.priority) == (advised, priority)
    after = blueprint_of(assess(choose(design, row.id, "follow")).advice)
    assert after.discouraged_wishes == ()
    assert bool(after.planned) == (site == EXISTING)


def test_the_row_is_the_only_telling_and_keeps_its_number_until_done():
    design = design_with(EXISTING, ROLE)
    result = assess(design)
    (row,) = rows_of(result)
    text = report(result, "en")
    assert "Disable cluster traffic on the host iSCSI network." in text
    assert text.count("CSV traffic may run over the path to the storage") == 1
    agreed = parse(write(choose(design, row.id, "follow"))).design
    for decided, progress in (
        (agreed, Progress.PLANNED),
        (choose(agreed, row.id, "done"), Progress.DONE),
    ):
        rows = {each.number: each for each in listed_decisions(assess(decided).advice)}
        assert (rows[row.number].id, rows[row.number].progress) == (row.id, progress)


def test_keeping_one_setting_leaves_the_row_of_another_open():
    design = design_with(EXISTING, f"{ROLE}, wishes: {{csv_file_system: refs}}")
    first, _ = rows_of(assess(design))
    kept, other = rows_of(assess(choose(design, first.id, "accept")))
    assert kept.is_kept
    assert other.is_open


@pytest.mark.parametrize(
    "setting",
    [
        pytest.param("wishes: {network_pattern: converged}", id="rests on a default"),
        pytest.param(f"{FAST}, wishes: {{placement: pinned}}", id="a matter of tuning"),
        pytest.param(
            f"{FAST}, networks: {{iscsi-host: {{redundancy: single-nic}}}}", id="has a row"
        ),
    ],
)
def test_no_row_is_added_without_need(setting):
    assert rows_of(assess(design_with(EXISTING, setting))) == []


def test_a_change_that_cannot_be_planned_is_a_task_until_it_is_done():
    design = design_with(EXISTING, "adapters_speed: below-10, wishes: {network_pattern: converged}")
    (row,) = rows_of(assess(design))
    agreed = choose(design, row.id, "agree")
    (task,) = agreed_work_in_words(assess(agreed).advice, "en")
    assert task.row.number == row.number
    (done,) = rows_of(assess(choose(agreed, row.id, "done")))
    assert done.progress is Progress.DONE
