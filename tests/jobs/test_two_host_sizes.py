"""Hosts of two sizes are licensed and upgraded by their own size.

A host keeps 6 % and 8 GB, so 64, 128, 256 and 512 GB leave 52, 112, 232 and 473 for VMs.
"""

import random
from collections import Counter
from itertools import combinations
from math import ceil

import pytest

from documents.handover.build.parameters import NOTHING
from documents.handover.build.plan import _Plan
from documents.report import rationale_parts, report
from documents.writing.context import Context
from facts.design_file import parse
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, load
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.capacity.host_placement import host_number_by_machine
from knowledge.estate.licensing.windows import windows_licences_needed
from tests.support.finished_designs import finished
from tests.support.paths import ROOT

TODAY = "2027-01-04"
RELEASED = ROOT / "tests" / "released" / "1.11"
FOR_VMS = {64: 52, 128: 112, 256: 232, 512: 473}
RUNNING = "standing: yes, host_release: 2022, host_cores: 16"
CLUSTER = f"{RUNNING}, shared_storage: {{iscsi: yes}}, wishes: {{witness: disk}}"
BUILDINGS = (
    f"{RUNNING}, shared_storage: {{fc-san: yes}}, witness: {{two_places: yes, azure: yes}}, "
    "places: {replication: array-active, arbiter: third-place, round_trip: up-to-1}"
)
FOUR = "host_count: 4, host_installed_memory: 256, larger_hosts: {count: 2, memory: 512, cores: 32}"
NO_MOVES = ", survive: {host: no, maintenance: no}"


def advice_for(site, sizes, more=""):
    workloads = "".join(
        f"- {{name: App{n}, site: Main, product: other, processors: 2, memory: {gb}{more}}}\n"
        for n, gb in enumerate(sizes)
    )
    return finished(f"schema: 1\nsites: [{{name: Main, {site}}}]\nworkloads:\n{workloads}", TODAY)


def licences(site, sizes, more=""):
    blueprint = assessment_of(advice_for(site, sizes, more)).blueprint
    return windows_licences_needed(blueprint, *blueprint.clusters.values())


def build_plan(advice):
    return _Plan(Context(advice, "en"), NOTHING).to_markdown()


@pytest.mark.parametrize(
    ("larger", "vms", "cores"),
    [
        ("", 7, 3 * 16 * 2),
        (", larger_hosts: {count: 1, memory: 256}", 7, 2 * 16 * 2 + 16 * 4),
        (", larger_hosts: {count: 2, memory: 256, cores: 24}", 12, 16 * 2 + 2 * 24 * 5),
        (", larger_hosts: {count: 1, memory: 256}", 12, 2 * 16 * 2 + 16 * 5),
        # The hosts hold only 4 + 4 + 9, so their memory is no limit.
        (", larger_hosts: {count: 1, memory: 256}", 20, 3 * 16 * 10),
    ],
)
def test_standard_in_a_cluster_follows_what_each_host_can_run(larger, vms, cores):
    site = f"{CLUSTER}, host_count: 3, host_installed_memory: 128{larger}"
    assert licences(site, [24] * vms).total_core_licences("standard") == cores


@pytest.mark.parametrize(
    ("larger", "sizes", "cores"),
    [
        (", larger_hosts: {count: 1, memory: 256, cores: 32}", [16] * 12, 16 * 2 + 32 * 5),
        ("", [48, 8, 8, 8], 16 * 1 + 16 * 2),  # the first VM fills a host
        ("", [48, 8, 8, 8, 8, 8], 16 * 1 + 16 * 3),
        ("", [8] * 5, 2 * 16 * 2),  # either host may be the one with three
    ],
)
def test_standard_on_standalone_hosts_follows_the_placement(larger, sizes, cores):
    site = f"{RUNNING}, host_count: 2, host_installed_memory: 64, wishes: {{platform: standalone}}"
    assert licences(site + larger, sizes, NO_MOVES).total_core_licences("standard") == cores


def test_the_smaller_of_two_clustered_hosts_is_licensed_for_what_it_holds():
    larger = "larger_hosts: {count: 1, memory: 256, cores: 32}"
    needed = licences(f"{CLUSTER}, host_count: 2, host_installed_memory: 64, {larger}", [16] * 12)
    assert needed.total_core_licences("standard") == 16 * 2 + 32 * 6


def test_hosts_in_two_buildings_are_licensed_by_their_own_cores():
    needed = licences(f"{BUILDINGS}, {FOUR}, host_edition: datacenter", [16])
    assert (needed.total_core_licences("datacenter"), needed.at_least) == (2 * 16 + 2 * 32, False)


@pytest.mark.parametrize(
    ("layout", "planned", "upgraded"),
    [
        (BUILDINGS, "host_installed_memory: 384", 2),
        (BUILDINGS, "host_installed_memory: 768", 4),
        (f"{CLUSTER}, clusters: {{plan: 'general: 2; DMZ: 2'}}", "host_installed_memory: 384", 2),
        (CLUSTER, "host_installed_memory: 384, host_count: 3", 2),  # a larger host may go
    ],
)
def test_no_memory_is_ordered_for_a_host_that_has_more(layout, planned, upgraded):
    advice = advice_for(f"{layout}, {FOUR}, planned: {{{planned}}}", [16])
    items = assessment_of(advice).order_items
    assert [item.count for item in items if item.kind is Kind.UPGRADE] == [upgraded]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(24))
def test_each_host_is_licensed_for_the_most_vms_that_it_runs(seed):
    """In a cluster, every subset of the VMs is tried on every host."""
    pick, is_cluster = random.Random(seed), seed % 2
    hosts, (small, large) = pick.randint(2, 5), sorted(pick.sample([64, 128, 256], 2))
    larger, cores = pick.randint(1, hosts - 1), pick.choice([16, 24, 32])
    each = [(16, FOR_VMS[small])] * (hosts - larger) + [(cores, FOR_VMS[large])] * larger
    # Two VMs fit any host, so the hosts are large enough to take over from a failed one.
    sizes = [pick.randint(small // 8, FOR_VMS[small] // 2) for _ in range(2 * (hosts - 1))]
    layout = CLUSTER if is_cluster else f"{RUNNING}, wishes: {{platform: standalone}}"
    site = (
        f"{layout}, host_count: {hosts}, host_installed_memory: {small}, "
        f"larger_hosts: {{count: {larger}, memory: {large}, cores: {cores}}}"
    )
    blueprint = assessment_of(advice_for(site, sizes, "" if is_cluster else NO_MOVES)).blueprint
    (cluster,) = blueprint.clusters.values()
    if is_cluster:
        subsets = [some for n in range(len(sizes) + 1) for some in combinations(sizes, n)]
        most = [max(len(some) for some in subsets if sum(some) <= gb) for _, gb in each]
    else:
        placed = Counter(host_number_by_machine(blueprint, cluster).values())
        most = [placed[number] for number in range(1, hosts + 1)]
    expected = sum(size * max(1, ceil(vms / 2)) for (size, _), vms in zip(each, most, strict=True))
    assert windows_licences_needed(blueprint, cluster).total_core_licences("standard") == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stem", "texts"),
    [
        (
            "two-sizes-cluster",
            ["| 4 to 7 | 2 × 16 × 2 + 1 × 16 × 4 = 128 |", "more than the design needs"],
        ),
        ("two-sizes-standalone", ["| 3 to 9 | 1 × 16 × 2 + 1 × 32 × 5 = 192 |"]),
        ("two-sizes-two-buildings.applied", ["the 2 smaller hosts", "at least 704 GB"]),
    ],
)
def test_a_corrected_signed_count_is_explained_and_marked(stem, texts):
    advice = assess(load(RELEASED / f"{stem}.signed.yaml")).advice
    appendices = rationale_parts(advice, "en").appendices.values()
    text = "\n".join([report(advice, "en"), *(block for blocks in appendices for block in blocks)])
    assert [part for part in [*texts, "reassessed since its approval"] if part not in text] == []


@pytest.mark.slow
def test_a_shortage_of_hosts_that_count_as_the_smallest_says_at_least():
    advice = assess(load(RELEASED / "two-sizes-two-buildings.signed.yaml")).advice
    text = report(advice, "en")
    assert "has at least 464 GB of memory, counting every host as the smallest" in text
    assert "Increase the memory of the 2 smaller hosts from 256 to 384 GB." in text
    assert "使用可能 464 GB 以上" in report(advice, "ja")


@pytest.mark.slow
@pytest.mark.parametrize(("layout", "more"), [(CLUSTER, ", host_release: 2025"), (BUILDINGS, "")])
def test_a_step_on_all_hosts_adds_memory_to_the_smaller_ones_only(layout, more):
    advice = advice_for(f"{layout}, {FOUR}, planned: {{host_installed_memory: 384{more}}}", [16])
    text = build_plan(advice)
    assert "from 256 to 384 GB, in the smaller hosts only" in text
    assert "the next: HV-01, HV-02, HV-03, HV-04." in text


@pytest.mark.slow
def test_signed_datacenter_stays_although_standard_would_cost_less():
    text = (RELEASED / "two-sizes-cluster.signed.yaml").read_text(encoding="utf-8")
    design = parse(text.replace("standard/ Main: 192", "datacenter/ Main: 48")).design
    advice = assess(design).advice
    items = assessment_of(advice).order_items
    assert [(it.of, it.count) for it in items if it.kind is Kind.WINDOWS_LICENCE] == [
        ("datacenter", 3 * 16)
    ]
    assert "Datacenter, as approved" in str(rationale_parts(advice, "en").appendices)
