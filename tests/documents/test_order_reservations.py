"""Doubts of an import and licences that may be owned stand beside the order until answered."""

import re

import pytest

from documents.report import report
from documents.summaries.imported_inventory import ImportOptions, import_inventory_files
from facts.design_file import parse
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.ordering.doubts import open_points_before_ordering
from knowledge.reasoning.advisor import advise

MEGABYTES = (
    "Server,CPU,Mem (MB),Alloc Size (GB)\n"
    "app01,2,8192,102400\napp02,4,16384,204800\ndb01,8,32768,512000"
)
HEAD = "VM,CPU,Memory (GB),Disk (GB),OS,Role\n"
DATABASE = HEAD + "a,4,16,100,Windows Server 2022,SQL Server 2022 Standard"
HOSTS = "host_release: 2025\n  host_count: 2\n  shared_storage: {iscsi: yes}"


def run(*lists, language="en", **options):
    files = [(f"{number}.csv", text.encode()) for number, text in enumerate(lists)]
    return import_inventory_files(files, language, ImportOptions(**options))


def machines(outcome):
    return [vm for workload in parse(outcome.design).design.workloads for vm in workload.machines]


def advised(outcome):
    return re.findall(r'--column "(.+?)"', "\n".join(outcome.summary))


def advice_of(outcome, answer=""):
    text = outcome.design.replace("host_release: unknown", f"{HOSTS}\n  {answer}")
    return advise(parse(text).design, "2026-12-22")


def open_points(advice):
    assessment = assessment_of(advice)
    return open_points_before_ordering(assessment.blueprint, assessment.order_items)


def summary_chapter(advice):
    return report(advice, "en").partition("\n## 2")[0]


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
@pytest.mark.parametrize(
    ("lists", "totals"),
    [
        ([MEGABYTES], [(56, 800), (56, 819_200)]),
        ([MEGABYTES, DATABASE], [(72, 900), (72, 819_300)]),
        ([HEAD + "a,2,4096,50\nb,2,8192,60"], [(12, 110), (12_288, 110)]),
        (["VM,CPU,RAM (MB),Disk (GB)\na,2,8,50\nb,2,16,60"], [(24, 110), (0, 110)]),
        (["VM,CPU,RAM,C (GB),D (GB)\na,2,8,51200,102400"], [(8, 150), (8, 153_600)]),
        ([HEAD + "a,2,4,50\nb,2,8,60\nc,2,4096,70"], [(4108, 180)]),
        ([HEAD + "a,128,4,50"], [(4, 50)]),
    ],
)
def test_each_advised_option_settles_the_doubt(lists, totals, language):
    first = run(*lists, language=language)
    assert any(vm.doubts for vm in machines(first))
    for option, expected in zip(advised(first), totals, strict=True):
        again = run(*lists, columns=[option])
        found = machines(again)
        memory, disk = sum(vm.memory_gb for vm in found), sum(vm.disk_gb for vm in found)
        assert (round(memory), disk) == expected
        assert not advised(again)
        assert not any(vm.doubts for vm in found)


@pytest.mark.release
def test_a_doubt_stands_beside_the_figure_until_it_is_answered():
    advice = advice_of(run(MEGABYTES))
    marked = {item.kind for item in assessment_of(advice).order_items if item.doubts}
    assert marked == {Kind.ARRAY_CAPACITY}
    assert "TB (to be confirmed)" in summary_chapter(advice)
    assert "(to be confirmed)" not in summary_chapter(
        advice_of(run(MEGABYTES, columns=["disk=4:MB"]))
    )


@pytest.mark.parametrize(
    ("answer", "figures"), [("", ("memory",)), ("host_cores: 16\n  host_memory: 512", ())]
)
def test_doubted_memory_changes_only_hosts_that_are_not_stated(answer, figures):
    assert open_points(advice_of(run(HEAD + "a,2,4096,50"), answer)).figures == figures


@pytest.mark.slow
def test_an_open_migration_is_named_until_it_is_decided():
    text = "VM,CPU,RAM,Disk,In scope\nalpha,2,8,50,yes\nbeta,2,8,50,TBD"
    first = run(text)
    assert "leaves open (1): beta" in summary_chapter(advice_of(first))
    existing = parse(first.design).design, first.design
    for decided in (
        run(text, include=["beta"]),
        run(text, exclude=["beta"]),
        run(existing=existing, include=["beta"]),
    ):
        assert not open_points(advice_of(decided)).undecided


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "answer", "assumed"),
    [
        (DATABASE, "", ("windows_licences", "sql_licences")),
        (DATABASE, "existing: {sql_licences: yes}", ("windows_licences",)),
        (DATABASE, "existing: {sql_licences: no, windows_licences: no}", ()),
        (DATABASE, "standing: yes", ()),
        (HEAD + "a,4,16,100,Ubuntu,", "", ()),
    ],
)
def test_licences_of_running_servers_are_assumed_absent_until_answered(text, answer, assumed):
    advice = advice_of(run(text), answer)
    assert open_points(advice).licences == assumed
    assert ("assuming that none can be reused" in summary_chapter(advice)) == bool(assumed)


@pytest.mark.parametrize(
    ("purpose", "ordered"), [("SQL Server", True), ("SQL Server 検証用", False)]
)
def test_no_licence_is_ordered_for_a_test_database(purpose, ordered):
    advice = advice_of(run(f"{HEAD}a,4,16,100,Windows Server 2022,{purpose}"))
    assert (
        any(item.kind is Kind.SQL_LICENCE for item in assessment_of(advice).order_items) == ordered
    )
