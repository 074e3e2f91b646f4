"""Hosts and volumes by what the machines were measured to use."""

import io
import random
import zipfile
from dataclasses import replace
from functools import cache

import pytest

from documents.handover.build.plan import build_plan_files
from documents.report import in_one, report
from documents.summaries.imported_inventory import ImportOptions, import_inventory_files
from facts.design_file import parse
from facts.sizing_basis import Basis, with_basis
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.assessment.of_advice import vsphere_migrations
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.search.proposals.variants import recommended
from knowledge.search.sizing_comparison import sizings
from knowledge.text.estate.order import order_tables_by_site
from tests.support.paths import ROOT

LISTS = ROOT / "tests/facts/inventories"
DATE = "2026-12-26"
HOSTS = {"host_release": "2025", "host_count": 2, "shared_storage.iscsi": "yes"}


@cache
def listed(name, *size_by):
    files = [(name, (LISTS / name).read_bytes())]
    return parse(import_inventory_files(files, "en", ImportOptions(size_by=size_by)).design).design


def with_site(design, **answers):
    site = design.sites[0]
    return replace(design, sites=(replace(site, answers={**site.answers, **HOSTS, **answers}),))


def written(rows, site="", product="other", head=""):
    machines = "".join(f"    vm{number},{row}\n" for number, row in enumerate(rows))
    return parse(
        f"schema: 1\n{head}sites:\n- {{name: Main, host_release: 2025, host_count: 3,"
        f" shared_storage: {{iscsi: yes}}, growth_percent: 0, {site}}}\n"
        f"workloads:\n- name: Apps\n  site: Main\n  product: {product}\n  guest_system: 2022\n"
        "  machines: |\n    name,processors,memory_gb,disk_gb,used_gb,load_percent,load_kind\n"
        + machines
    ).design


def row_of(design, measure):
    rows = assessment_of(recommended(design, DATE)).rows
    return min((row for row in rows if row.measure is measure), key=lambda row: row.status.rank)


def missed(advice):
    """The rows that are not met. busy.csv lists only first disks, which is a doubt of its own."""
    rows = assessment_of(advice).rows
    return [
        row for row in rows if row.status is not Status.MET and row.doubted_import_field != "disk"
    ]


def cores_after_a_failure(advice):
    (cluster,) = assessment_of(advice).blueprint.clusters.values()
    return (cluster.hosts - 1) * cluster.host.cores


@pytest.mark.slow
@pytest.mark.parametrize(("name", "needed"), [("busy.csv", 80), ("busy-processors.csv", 96)])
def test_a_high_load_raises_the_size_unasked(name, needed):
    advice = recommended(listed(name), DATE)
    assert cores_after_a_failure(advice) >= needed
    assert missed(advice) == []


def test_stated_hosts_below_the_load_are_at_risk_and_the_cure_suffices():
    advice = recommended(with_site(listed("busy.csv"), host_cores=24), DATE)
    rows = missed(advice)
    assert {(row.status, row.reason) for row in rows} == {(Status.AT_RISK, "measured-load")}
    ((_, cores),) = cure_for_row(advice, rows[-1]).changes
    assert 82 <= cores <= 96  # 80 for the machines and 2 for the host


@pytest.mark.slow
def test_a_low_load_lowers_the_size_only_by_choice():
    advice = recommended(with_site(listed("idle.csv")), DATE)
    allocated, measured = sizings(advice)
    # 80 vCPU and a tenth in reserve need 23 cores at 4 to 1, and 12 at 8 to 1
    assert (allocated.chosen, allocated.cores, measured.cores) == (True, 2 * 24, 2 * 16)
    chosen = recommended(with_site(listed("idle.csv", "load")), DATE, advice)
    assert sizings(chosen) == (replace(allocated, chosen=False), replace(measured, chosen=True))
    assert "| Physical cores | 48 | 32 |" in in_one(chosen, "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rows", "head", "site", "per_core"),
    [
        (["8,8,50,,25,peak"] * 4, "", "", 4),
        (["8,8,50,,25,percentile"] * 4, "", "", "3.07"),  # 100 ÷ 32.5
        (["8,8,50,,25,average"] * 4, "", "", 2),
        (["8,8,50,,90,moment"] * 4, "", "", 1),
        (["8,8,50,,100,peak", "8,8,50,,,"], "", "", "1.6"),  # 16 ÷ (8 + 2)
        (["8,8,50,,1,peak"] * 4, "sizing: {processors: measured}\n", "", 8),
        (["8,8,50,,1,peak"] * 4, "sizing: {processors: measured}\n", "vcpu_per_core: 5", 5),
        (["8,8,50,,0,"] * 4, "sizing: {processors: measured}\n", "", 4),
    ],
)
def test_the_ratio_follows_the_load_with_the_margin_of_its_kind(rows, head, site, per_core):
    row = row_of(written(rows, site, head=head), Measure.PROCESSORS)
    assert dict(row.values)["per_core"] == per_core


@pytest.mark.parametrize(
    ("percent", "cores", "status"),
    [(1, 3, Status.NOT_MET), (100, 3, Status.NOT_MET), (100, 7, Status.AT_RISK)],
)
def test_exchange_keeps_its_own_limit_whatever_the_load(percent, cores, status):
    rows, head = [f"16,64,50,,{percent},peak"], "sizing: {processors: measured}\n"
    design = written(rows, f"host_cores: {cores}", "exchange", head)
    assert row_of(design, Measure.PROCESSORS).status is status


@pytest.mark.slow
def test_used_space_sizes_the_volumes_by_choice_and_names_its_risk():
    design = written(["2,8,1000,100,,", "2,8,100,90,,", "2,8,200,,,"], "stop_action: shut-down")
    before = recommended(design, DATE)
    advice = recommended(with_basis(design, Basis(used=True)), DATE, before)
    disks = [
        next(iter(assessment_of(own).capacities.values())).space.needed.disks // 2**30
        for own in (before, advice)
    ]
    assert disks == [1300, 130 + 100 + 200]
    assert "can grow by 870 GB" in report(advice, "en")
    assert "can grow by" not in report(before, "en")
    with zipfile.ZipFile(io.BytesIO(build_plan_files(advice, "en")["build-plan.docx"])) as plan:
        assert b"would take 870 GB more" in plan.read("word/document.xml")


def test_iops_reach_the_supplier():
    assessment = assessment_of(recommended(with_site(listed("busy.csv")), DATE))
    (order,) = order_tables_by_site(assessment, "en")
    assert any("135,000 IOPS" in cell for row in order.rows for cell in row)
    notes = [sentence.text for _, sentences in order.explanations for sentence in sentences]
    assert any("10 of 10 VMs (kind not specified)" in text for text in notes)


def test_only_machines_on_vsphere_are_converted():
    advice = recommended(with_site(listed("mixed-hypervisors.csv")), DATE)
    (site,) = vsphere_migrations(advice)
    assert [name for names in site.ways.values() for name in names] == ["app01"]
    assert site.elsewhere == ("app02", "app03")
    assert not sizings(advice)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_proposed_hosts_carry_any_load_at_both_sites(seed):
    source = random.Random(seed)
    text = "schema: 1\n" + source.choice(("", "sizing: {processors: measured, disks: used}\n"))
    growth = source.choice(("", ", growth_percent: 0", ", growth_percent: 30"))
    text += f"sites:\n- {{name: Main, host_release: 2025{growth}}}\n"
    text += f"- {{name: Sub, host_release: 2025, role: dr{growth}}}\nworkloads:\n"
    for name, copy in (("A", "  survive: {site: yes}\n  second_copy: {site: Sub}\n"), ("B", "")):
        text += f"- name: {name}\n  site: Main\n  product: other\n  guest_system: 2022\n{copy}"
        text += "  machines: |\n    name,processors,memory_gb,disk_gb,used_gb,load_percent\n"
        percents = source.choice(((2, 5), ("", 20, 45), (90,)))
        for number in range(source.randint(3, 30)):
            figures = (source.choice((2, 8, 16)), 8, 200, 50, source.choice(percents))
            text += f"    {name}{number},{','.join(map(str, figures))}\n"
    rows = assessment_of(recommended(parse(text).design, DATE)).rows
    resources = [row for row in rows if row.measure in (Measure.PROCESSORS, Measure.DISK)]
    assert {row.status for row in resources} == {Status.MET}
