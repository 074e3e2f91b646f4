"""The customer chooses how the VMs leave vSphere, and reads which system stops in which wave."""

import json
import random

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, load, report
from knowledge.estate.assessment.of_advice import vsphere_migrations
from knowledge.estate.planning.move_methods import MoveMethod
from knowledge.search.changes import Point, design_with_changes
from knowledge.text.catalogue import LANGUAGES
from tests.support.outputs.rationale import rows
from tests.support.paths import ROOT

SITE = {"name": "Main", "host_release": 2025, "host_count": 4, "host_memory": 512}
SITE |= {"shared_storage": {"iscsi": "yes"}}
VSPHERE = {"leaving": "yes", "hosts": 4, "host_memory": 512}


def system(name, product="other", rto="4 h", **answers):
    sizes = {"processors": 2, "memory": 8, "disk_gb": 100, "guest_system": 2022}
    needs = {"tolerated": {"rto": rto}}
    return {"name": name, "site": "Main", "product": product, **sizes, **needs, **answers}


FILES = system("Files", "file-server", disk_gb=5000)


def design_of(*workloads, site=None, **vsphere):
    sites = [SITE | {"vsphere": VSPHERE | vsphere} | (site or {})]
    content = {"schema": 2, "as_of": "2027-01-08", "sites": sites, "workloads": workloads}
    loaded = parse(json.dumps(content))
    assert loaded.design, loaded.problems
    return loaded.design


def row_on_method(data):
    return next((row for row in data["customer_decisions"] if "move-method" in row["id"]), None)


def text_of(design, language="en"):
    return report(assess(design), language).replace("\xa0", " ")


@pytest.mark.slow
def test_the_row_gives_the_longest_downtime_and_the_support_of_each_method():
    row = row_on_method(assess(design_of(FILES)).to_dict())
    effects = {choice["id"]: choice["effect"].replace("\xa0", " ") for choice in row["choices"]}

    # 5,000 GiB are 42.9 million megabits, or 11.9 hours at 1,000 Mbps; the cutover adds 0.5.
    for method in ("undecided", "vmm", "converter", "backup"):
        assert "about 13 h" in effects[method]
    for method in ("replication", "admin-center"):
        assert "about 30 min" in effects[method]
    assert "Microsoft supports it" in effects["vmm"]
    assert "preview" in effects["admin-center"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "site", "speed", "advised"),
    [
        (FILES, {}, {}, "replication"),
        (FILES, {}, {"copy_mbps": 10000}, "converter"),
        (system("App"), {"vmm": "yes"}, {}, "vmm"),
    ],
)
def test_we_advise_an_online_copy_only_if_a_night_is_too_short(workload, site, speed, advised):
    row = row_on_method(assess(design_of(workload, site=site, **speed)).to_dict())

    assert [choice["id"] for choice in row["choices"] if choice["recommended"]] == [advised]


@pytest.mark.slow
def test_choosing_a_method_changes_the_chapter_and_can_be_withdrawn():
    design = design_of(FILES)
    key = row_on_method(assess(design).to_dict())["id"]
    chosen = parse(write(choose(design, key, "replication"))).design

    assert chosen.site("Main").answers["vsphere.method"] == "replication"
    assert "Only for the cutover, about 30 min" in text_of(chosen)
    assert "vsphere.method" not in choose(chosen, key, "withdraw").site("Main").answers


@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "tools"),
    [
        ("vmm", ["vmm"]),
        ("converter", ["converter"]),
        ("replication", ["replication-product"]),
        ("admin-center", []),
        ("backup", []),
    ],
)
def test_only_a_tool_that_has_to_be_bought_is_to_be_quoted(method, tools):
    design = design_of(FILES, method=method)
    data = assess(design).to_dict()
    kinds = [item["kind"] for item in data["to_be_quoted"]]

    assert [kind for kind in kinds if kind in ("vmm", "converter", "replication-product")] == tools
    assert row_on_method(data) is None
    for language in LANGUAGES:
        assert ("VMM で変換" in (text := text_of(design, language)) or "with VMM" in text) == (
            method == "vmm"
        )


def test_admin_center_leaves_a_guest_that_it_does_not_list_to_an_offline_conversion():
    design = design_of(system("Old", guest_system="2012", disk_gb=5000), method="admin-center")
    [copy] = vsphere_migrations(assess(design).advice)[0].copies

    assert copy.downtime_seconds(MoveMethod.ADMIN_CENTER) == pytest.approx(44_750, abs=1)


@pytest.mark.slow
def test_a_design_that_an_earlier_release_signed_keeps_vmm_also_after_an_edit():
    design = load(ROOT / "tests/released/1.11/reused-array.signed.yaml")
    point = Point("workload", (design.workloads[0].name,), "disk_gb")

    for each in (design, design_with_changes(design, [(point, 90)])):
        assert {move.method for move in vsphere_migrations(assess(each).advice)} == {"vmm"}


def waves_of(design):
    [move] = vsphere_migrations(assess(design).advice)
    return move, [[vm.workload for vm in wave.machines] for wave in move.waves]


@pytest.mark.slow
def test_the_rationale_lists_the_systems_data_and_downtime_of_each_wave():
    tests = system("Tests", rto="1 d", instances=10)
    waves = rows(text_of(design_of(FILES, tests, copy_mbps=2000)), "Wave", "Systems")

    assert [[*wave.values()] for wave in waves] == [
        # 1,000 GiB take 72 minutes at 2,000 Mbps, one VM of them 7.2, and 5,000 GiB 6 hours.
        ["Wave 1 (trial)", "Tests", "1,000 GB, in about 72 min", "About 38 min"],
        ["Wave 2", "Files", "5,000 GB, in about 6 h", "About 7 h"],
    ]


@pytest.mark.slow
def test_a_wave_counts_only_its_own_vms_of_a_system_that_is_divided():
    machines = "name,processors,memory_gb,disk_gb\n" + "".join(
        f"vm{n:02},2,8,100\n" for n in range(16)
    )
    text = text_of(design_of(system("Apps", machines=machines)))

    assert [wave["Systems"] for wave in rows(text, "Wave", "Systems")] == [
        "10 VMs including vm00 and vm01",
        "6 VMs including vm10 and vm11",
    ]


def test_new_hosts_get_waves_although_the_old_ones_are_not_described():
    move, waves = waves_of(design_of(system("App", instances=12), host_memory="not-stated"))

    assert (move.plan, [len(wave) for wave in waves][:1], sum(map(len, waves))) == (None, [10], 12)


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 8))]
)
def test_waves_follow_tiers_dependencies_and_redundancy_where_there_is_room(seed):
    draw = random.Random(seed)
    hours = {f"S{number}": draw.choice((1, 4, 24)) for number in range(8)}
    plain = [
        system(name, rto=f"{rto} h", instances=draw.randint(1, 6)) for name, rto in hours.items()
    ]
    front = system("Front", rto="24 h", instances=draw.randint(1, 6), depends_on=["Back"])
    back = system("Back", rto="1 h", instances=draw.randint(1, 6))
    farm = system("Farm", "web-server", deployment="farm", instances=draw.randint(2, 5))
    shared = system("SQL", "sql-server", deployment="fci", instances=2)
    move, waves = waves_of(design_of(*plain, front, back, farm, shared))

    def numbers(*names):
        return {number for number, wave in enumerate(waves) if {*names} & {*wave}}

    in_order = [hours[name] for wave in waves for name in wave if name in hours]
    assert move.is_in_preferred_order
    assert in_order == sorted(in_order, reverse=True)
    assert len(numbers("Front", "Back")) == len(numbers("SQL")) == 1
    assert len(numbers("Farm")) > 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("other", "first"),
    [
        (system("Other"), ["Wave 1 (trial)", "Other"]),
        (system("Other", rto="15 min"), ["Wave 1", "Files"]),
        (system("Other", disk_gb=2000), ["Wave 1", "Files"]),
        (system("Other", depends_on=["Core"]), ["Wave 1", "Files"]),
    ],
    ids=["suitable", "critical", "large", "tied-to-a-critical-system"],
)
def test_a_large_file_server_is_no_trial_although_it_is_the_least_important(other, first):
    files = system("Files", "file-server", rto="1 d", disk_gb=5000)
    design = design_of(files, other, system("Core", rto="15 min", instances=10))
    wave = rows(text_of(design), "Wave", "Systems")[0]

    assert wave["Wave"] == first[0]
    assert first[1] in wave["Systems"]
    assert ("Files" in wave["Systems"]) == (first[1] == "Files")


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 12))]
)
def test_a_trial_holds_only_a_few_small_uncritical_vms(seed):
    draw = random.Random(seed)
    drawn = {f"S{n}": (draw.choice((1, 4, 24)), draw.choice((50, 500, 3000))) for n in range(5)}
    systems = [
        system(name, rto=f"{hours} h", disk_gb=gb, memory=32, instances=draw.randint(1, 5))
        for name, (hours, gb) in drawn.items()
    ]
    core = system("Core", rto="1 h")
    move, waves = waves_of(design_of(*systems, core, reused=draw.choice(("yes", "no"))))
    suitable = {name for name, (hours, gb) in drawn.items() if hours >= 4 and gb <= 500}

    assert not any(wave.is_trial for wave in move.waves[1:])
    if move.is_in_preferred_order:
        assert move.waves[0].is_trial == bool(suitable)
    if move.waves[0].is_trial:
        assert {*waves[0]} <= suitable
        assert len(waves[0]) <= 10


@pytest.mark.slow
def test_no_wave_copies_the_disks_of_a_domain_controller():
    controllers = system("DC", "ad-domain-controller", deployment="multi-master", instances=2)
    waves = rows(text_of(design_of(controllers, FILES)), "Wave", "Systems")

    assert [wave["Data to copy"] for wave in waves] == ["5,000 GB, in about 12 h", "None"]
