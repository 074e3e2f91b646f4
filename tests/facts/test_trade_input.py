"""Input is read as architects write it: RTO and RPO, percentages, names of releases."""

import pytest

from facts.design_file import parse
from facts.design_file_update import updated_file
from facts.inventory.reading import read
from tests.support.inputs.workbooks import workbook

GROUPS = ("tolerated", "disaster", "restore")


def design(workload="memory: 16", site="host_release: 2025"):
    return (
        f"schema: 1\nsites: [{{name: Main, {site}}}]\n"
        f"workloads:\n- name: Files\n  site: Main\n  product: other\n  {workload}\n"
    )


@pytest.mark.parametrize("group", GROUPS)
def test_rto_is_the_outage_and_rpo_the_loss_of_a_workload_or_tier(group):
    objectives = f"{group}: {{rto: 1 min, RPO: 1 h}}"
    loaded = parse(f"{design(objectives)}tiers: [{{name: Gold, {objectives}}}]").design
    for owner in (loaded.workloads[0], loaded.tiers[0]):
        assert (owner.answers[f"{group}.outage"], owner.answers[f"{group}.loss"]) == (60, 3600)


def test_both_names_of_a_key_are_refused():
    (problem,) = parse(design("tolerated: {rto: 1 min, outage: 1 h}")).problems
    assert (problem.code, problem.expected) == ("same-key", "tolerated.outage")


@pytest.mark.parametrize(
    ("written", "suggested"),
    [
        ("rto: 1 min", {f"{group}.outage" for group in GROUPS}),
        ("rpo: 1 min", {f"{group}.loss" for group in GROUPS}),
        ("tolerated.rto: 1 min", {f"{group}.outage" for group in GROUPS}),
        ("tolerated: {rto_s: 60}", {"tolerated.outage"}),
        ("tolerated: {outgae: 1 min}", {"tolerated.outage"}),
        ("tolerated: {down: 1 min}", {"tolerated.outage", "tolerated.loss"}),
    ],
)
def test_no_suggestion_turns_an_rto_into_an_rpo(written, suggested):
    (problem,) = parse(design(written)).problems
    assert set(problem.expected.split(", ")) == suggested


def test_a_comment_on_an_rto_stays_with_its_value():
    old = design("tolerated:\n    rto: 1 min  # by contract")
    relaxed = old.replace("1 min", "5 min")
    new = updated_file(old.encode(), parse(relaxed).design).decode()
    assert "    rto: 5 min  # by contract\n" in new


@pytest.mark.parametrize("key", ["growth", "daily_change", "volume_reserve"])
@pytest.mark.parametrize("text", ["20%", "20 %", "２０％"])
def test_a_percentage_may_have_its_sign(key, text):
    loaded = parse(design(site=f"host_release: 2025, {key}_percent: {text}")).design
    assert loaded.sites[0].answers[f"{key}_percent"] == 20


@pytest.mark.parametrize(
    ("text", "release"),
    [
        ("Windows Server 2025", "2025"),
        ("Microsoft Windows Server 2012 R2", "2012R2"),
        ("2012 r2", "2012R2"),
        ("WS2022", "2022"),
    ],
)
def test_a_release_may_have_its_full_name(text, release):
    loaded = parse(design(f"guest_system: {text}", f"host_release: {text}")).design
    assert loaded.sites[0].answers["host_release"] == release
    assert loaded.workloads[0].answers["guest_system"] == release


@pytest.mark.parametrize(
    ("site", "key"),
    [
        ("host_release: Windows Server 2003", "host_release"),
        ("host_release: SQL Server 2022", "host_release"),
        ("host_release: 2025, host_count: 3%", "host_count"),
        ("host_release: 2025, daily_change_percent: 101%", "daily_change_percent"),
    ],
)
def test_what_only_looks_alike_is_refused(site, key):
    assert [problem.path for problem in parse(design(site=site)).problems] == [key]


@pytest.mark.parametrize(
    ("cells", "sizes"),
    [
        ([100, "1.200,5", "12.000"], [100, 1200.5, 12000]),
        ([100, "1,200.5", "12.000"], [100, 1200.5, 12]),
        ([100, "1,024"], [100, 1024]),
        ([100, "12.000"], [100, None]),
    ],
)
def test_a_workbook_reads_separators_as_a_text_file_does(cells, sizes):
    rows = [["VM Name", "vCPU", "Memory (GB)", "Disk (GB)"]]
    rows += [[f"app{number}", 2, 8, cell] for number, cell in enumerate(cells)]
    text = "\n".join("\t".join(map(str, row)) for row in rows)
    for file in (("vms.xlsx", workbook({"VMs": rows})), ("vms.csv", text.encode())):
        inventory = read([file])
        assert [vm.disk_gb for vm in inventory.machines] == sizes
        codes = {problem.code for problem in inventory.problems}
        assert ("inventory-sign" in codes) == (None in sizes)
