"""Every site gets what its own limits and size ask for. The expectations are model-labelled."""

import random
from dataclasses import replace
from functools import cache

import pytest

from documents.report import report
from facts.design_file import parse, write
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.host_counts import host_count_alternatives, with_host_count
from knowledge.search.methods.table import method_table
from knowledge.search.proposals import branch_patterns
from knowledge.search.proposals.search import Completer
from knowledge.search.proposals.variants import propose, recommended, taken
from knowledge.text.search.proposals import descriptive_variant_name
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import thinned

pytestmark = pytest.mark.slow


PATIENT = "tolerated: {outage: 4 h, loss: 1 h}"
URGENT = "tolerated: {outage: 15 min}"
LOSSLESS = "tolerated: {outage: 4 h, loss: 0}"
A_DAY = "{outage: 1 d, loss: 1 d}"
CONTROLLER = "ad-domain-controller"
ONE_HOST, TWO_HOSTS, CLUSTER = (1, False), (2, False), (2, True)


def site(name, more=""):
    return f"{{name: {name}, host_release: 2025, {more}}}"


def link(name, answer="replica_mbps: 50"):
    return f"{{between: [HQ, {name}], {answer}}}"


def vms(name, home, more="", *, count=1, product="other", memory=8, disk=200):
    size = f"instances: {count}, processors: 2, memory: {memory}, disk_gb: {disk}"
    return f"{{name: {name}, site: {home}, product: {product}, {size}, {more}}}"


HEAD_OFFICE = (vms("DC", "HQ", count=2, product=CONTROLLER), vms("Apps", "HQ", URGENT, count=25))


@cache
def proposal(sites, workloads, links=()):
    lists = {"sites": sites, "links": links, "workloads": workloads}
    lines = (f"{key}: [{', '.join(items)}]" for key, items in lists.items())
    loaded = parse("schema: 1\n" + "\n".join(lines))
    assert not loaded.problems
    return propose(loaded.design, AS_OF)


def with_branch(limits=PATIENT, *, head="", branch="", line="replica_mbps: 50", more=()):
    workloads = (*HEAD_OFFICE, vms("Store", "B", limits), *more)
    return proposal((site("HQ", head), site("B", branch)), workloads, (link("B", line),))


def platform(advice, name):
    (cluster,) = blueprint_of(advice).clusters_at(name)
    return cluster.hosts, cluster.clustered


def assert_each_variant_can_be_taken(found):
    for number, variant in enumerate(found.variants, 1):
        shown = assessment_of(variant.advice)
        for design in (found.choose(number).given, taken(variant.design)):
            reopened = assessment_of(recommended(parse(write(design)).design, AS_OF))
            assert (reopened.status, reopened.order_items) == (shown.status, shown.order_items), (
                number
            )


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        ({}, ONE_HOST),
        ({"limits": PATIENT + ", disaster: {outage: 1 d, loss: 4 h}"}, ONE_HOST),
        ({"head": "shared_storage: {iscsi: yes}"}, ONE_HOST),
        ({"branch": "host_count: 1"}, ONE_HOST),
        ({"more": (vms("BDC", "B", product=CONTROLLER),)}, ONE_HOST),
        ({"branch": "host_count: 2"}, TWO_HOSTS),
        ({"limits": URGENT}, CLUSTER),
        ({"limits": LOSSLESS}, CLUSTER),
        ({"limits": ""}, CLUSTER),
        ({"more": (vms("Tills", "B"),)}, CLUSTER),
        ({"branch": "wishes: {platform: host-cluster}"}, CLUSTER),
    ],
)
def test_a_branch_gives_up_its_cluster_only_where_its_stated_limits_allow(case, expected):
    advice = with_branch(**case).advice
    assert (platform(advice, "B"), assessment_of(advice).status) == (expected, "met")
    assert platform(advice, "HQ")[1]


@pytest.mark.parametrize(("untouched", "expected"), [("Store", CLUSTER), ("BDC", ONE_HOST)])
def test_a_preset_keeps_the_cluster_unless_peers_take_over(untouched, expected):
    design = with_branch(more=(vms("BDC", "B", PATIENT, product=CONTROLLER),)).given
    preset = {"tolerated.outage": 4 * 3600}
    workloads = (replace(w, assumed=preset) if w.name == untouched else w for w in design.workloads)
    advice = recommended(replace(design, workloads=tuple(workloads)), AS_OF)
    assert platform(advice, "B") == expected


@pytest.mark.release
def test_the_copy_is_at_the_head_office_and_the_cluster_is_an_alternative():
    found = with_branch()
    blueprint = blueprint_of(found.advice)
    assert blueprint.clusters[blueprint.workloads["Store"].copy.target].site == "HQ"
    assert CLUSTER in [platform(variant.advice, "B") for variant in found.variants]
    assert_each_variant_can_be_taken(found)


@pytest.mark.parametrize("seed", thinned(range(3), 3))
def test_each_branch_is_ranked_whatever_the_others_need(seed):
    # limits, Mbps, GB of disks; 1 Mbps cannot carry the changes of 3 TB
    kinds = {
        (PATIENT, 50, 200): ONE_HOST,
        (f"tolerated: {A_DAY}", 100, 500): ONE_HOST,
        (PATIENT, 1, 3000): TWO_HOSTS,
        (URGENT, 50, 200): CLUSTER,
        (LOSSLESS, 50, 200): CLUSTER,
    }
    drawn = dict(zip("ABXY", random.Random(seed).sample(list(kinds), 4), strict=True))
    stores = (vms(f"Store {name}", name, kind[0], disk=kind[2]) for name, kind in drawn.items())
    links = tuple(link(name, f"replica_mbps: {kind[1]}") for name, kind in drawn.items())
    found = proposal((site("HQ"), *map(site, drawn)), (*HEAD_OFFICE, *stores), links)
    assert assessment_of(found.advice).status == "met"
    for name, kind in drawn.items():
        assert platform(found.advice, name) == kinds[kind], kind
        assert platform(found.variants[-1].advice, name) == CLUSTER


@pytest.mark.parametrize(("limits", "is_tried"), [(URGENT, False), (PATIENT, True)])
def test_a_branch_that_cannot_wait_is_not_tried_without_its_cluster(limits, is_tried, monkeypatch):
    design, trials = with_branch(limits).given, []

    class Recording(Completer):
        def complete_candidate(self, candidate):
            trials.append(candidate)
            return super().complete_candidate(candidate)

    monkeypatch.setattr(branch_patterns, "Completer", Recording)
    recommended(design, AS_OF)
    assert bool(trials) == is_tried


@pytest.mark.release
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.release) for seed in range(1, 12))]
)
def test_branches_get_the_same_when_all_are_tried(seed, monkeypatch):
    source = random.Random(seed)
    products = ("other", "sql-server", "file-server", "web-server", "print-server", CONTROLLER)
    extras = ("", "survive: {host: no}", "survive: {site: yes}", "measured: {host_seconds: 600}")
    workloads = [
        vms(
            f"{name}{number}",
            name,
            f"tolerated: {{outage: {source.choice((15, 59, 60, 240))} min}}, "
            + source.choice(extras),
            product=source.choice(products),
            count=source.choice((1, 2)),
        )
        for name in "ABX"
        for number in range(source.choice((1, 2)))
    ]
    workloads += [vms("Tills", "U", URGENT), vms("Store", "P", "tolerated: {outage: 1 h}")]
    sites, links = (site("HQ"), *map(site, "ABXUP")), tuple(map(link, "ABXUP"))
    found = proposal(sites, (*HEAD_OFFICE, *workloads), links)
    assert (platform(found.advice, "U"), platform(found.advice, "P")) == (CLUSTER, ONE_HOST)
    monkeypatch.setattr(branch_patterns, "_needs_automatic_restart", lambda *_: False)
    assert recommended(found.given, AS_OF).design == found.advice.design


def test_a_branch_with_one_host_leaves_the_recovery_site_lean():
    sites = (site("HQ", "shared_storage: {iscsi: yes}"), site("B"), site("DR", "role: dr"))
    links = (link("B"), link("DR", "replica_mbps: 1000"))
    workloads = (vms("ERP", "HQ", "survive: {site: yes}"), vms("Store", "B", PATIENT))
    found = proposal(sites, (*HEAD_OFFICE, *workloads), links)
    built = [(platform(v.advice, "B"), platform(v.advice, "DR")) for v in found.variants]
    assert built == [(ONE_HOST, ONE_HOST), (CLUSTER, ONE_HOST)]


def test_only_a_recovery_site_is_called_one():
    for variant in with_branch().variants:
        assert "recovery site" not in descriptive_variant_name(variant, "en")
    assert "recovery site" in descriptive_variant_name(with_recovery_site().variant, "en")


def tiny(outage="1 d", answers="", **size):
    limits = f"tolerated: {{outage: {outage}, loss: 1 d}}"
    workloads = (vms("DC", "HQ", limits, product=CONTROLLER), vms("Books", "HQ", limits, **size))
    return proposal((site("HQ", answers),), workloads)


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        ({}, (1, "1g")),
        ({"outage": "4 h"}, (2, "1g")),
        ({"answers": "switches: 2"}, (2, "1g")),
        ({"answers": "adapters_speed: from-10"}, (1, "10g")),
        ({"outage": "15 min"}, (2, "10g")),
        ({"count": 6}, (2, "10g")),
        ({"disk": 5000}, (2, "10g")),
    ],
)
def test_a_tiny_site_gets_an_ordinary_switch(case, expected):
    assessment = assessment_of(tiny(**case).advice)
    switches = [
        (item.count, item.of) for item in assessment.order_items if item.kind is Kind.SWITCH
    ]
    assert (switches, assessment.status) == ([expected], "met")


@pytest.mark.parametrize(("outage", "fate"), [("1 d", "cut-off"), ("4 h", "unaffected")])
def test_the_failure_of_the_only_switch_cuts_the_machines_off(outage, fate):
    failures = assessment_of(tiny(outage).advice).platform_failures
    assert [failure.worst_fate for failure in failures if failure.id == "switch"] == [fate]


@pytest.mark.release
def test_the_ordinary_switch_is_explained_and_kept():
    text = report(tiny().advice, "en")
    assert "We propose 1 Gbps" in text
    assert "two switches" not in text.partition("\n## 3.")[2]  # section 2.2 offers them as a cure
    assert_each_variant_can_be_taken(tiny())


def large(count, answers="", memory=10):
    workloads = (vms(f"Apps{n}", "HQ", count=50, memory=memory) for n in range(count // 50))
    return proposal((site("HQ", answers),), tuple(workloads)).advice


def spares(advice):
    return {cluster.spare_hosts for cluster in blueprint_of(advice).clusters.values()}


@pytest.mark.parametrize(
    ("case", "expected"),
    [((1800,), 2), ((400, "", 32), 2), ((1000,), 1), ((1050, "spare_hosts: 1"), 1)],
)
def test_a_very_large_site_gets_two_spare_hosts(case, expected):
    advice = large(*case)
    assert (spares(advice), assessment_of(advice).status) == ({expected}, "met")


def test_another_number_of_hosts_keeps_the_spares_that_it_was_tried_with():
    advice = large(400, "", 32)
    assert spares(
        recommended(with_host_count(advice, host_count_alternatives(advice)[-1]), AS_OF)
    ) == {2}


def with_recovery_site(limits=A_DAY, offsite="", apps=""):
    workloads = (
        vms("DC", "HQ", product=CONTROLLER),
        vms("Apps", "HQ", f"disaster: {{outage: 4 h, loss: 1 h}}, {apps}", count=5),
        vms("Dev", "HQ", f"disaster: {limits}", count=40),
    )
    sites = (site("HQ", f"offsite: {{{offsite}}}"), site("DR", "role: dr"))
    return proposal(sites, workloads, (link("DR", "replica_mbps: 1000"),))


def restored(variant):
    return [name for name, own in blueprint_of(variant.advice).workloads.items() if own.offsite]


@pytest.mark.parametrize(
    ("case", "offered"),
    [
        ({}, True),
        ({"limits": A_DAY + ", second_copy: {site: DR}"}, True),
        # 8 TB take about 5 h at 500 MB/s, and two days at 50
        ({"offsite": "backup: yes, lead_hours: 8, restore_mb_s: 500"}, True),
        ({"offsite": "backup: yes, lead_hours: 8, restore_mb_s: 50"}, False),
        ({"offsite": "backup: no"}, False),
        ({"limits": "{outage: 4 h, loss: 1 d}"}, False),
        ({"limits": "{outage: 1 d, loss: 1 h}"}, False),
        ({"apps": "depends_on: Dev"}, False),
    ],
)
def test_a_restore_is_offered_beside_replica_where_it_meets_the_limits(case, offered):
    found = with_recovery_site(**case)
    offers = [(restored(v), assessment_of(v.advice).status) for v in found.variants if restored(v)]
    assert offers == ([(["Dev"], "met")] if offered else [])
    assert not restored(found.variant)


@pytest.mark.release
def test_the_restore_takes_a_smaller_recovery_host():
    found = with_recovery_site()
    first, *_, last = (blueprint_of(v.advice).clusters_at("DR")[0].host for v in found.variants)
    assert last.memory_gb < first.memory_gb
    assert_each_variant_can_be_taken(found)


@pytest.mark.parametrize(("speed", "verdict"), [(500, "suitable"), (50, "insufficient")])
def test_a_restore_is_judged_by_its_limits_beside_a_named_site(speed, verdict):
    backup = f"backup: yes, backup_hours: 24, lead_hours: 8, restore_mb_s: {speed}"
    advice = with_recovery_site(A_DAY + ", second_copy: {site: DR}", backup).advice
    table = method_table(advice, "Dev", "New")
    assert table.method_row(Event.SITE, "backup-restore").verdict == verdict
