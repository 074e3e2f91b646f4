"""Imported vSphere hosts are reused with the sizes that they really have."""

import io
from collections import Counter
from dataclasses import replace
from random import Random

import docx
import pytest

from documents.handover.build.plan import build_plan_files
from documents.report import report
from facts.design_file import parse, write
from facts.hosts.memory import host_memory_gb_left_for_vms
from facts.inventory.readers.hosts import installed_memory_gb
from facts.inventory.updating import update_design_from_inventory
from facts.planned.values import with_planned_values_added
from facts.sections.own_words import WITHDRAW
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, choose
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.comparison.estate import order_list_for_signature
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.variants import recommended
from tests.support.inputs.exports import SERVER, imported, rvtools_export, with_site_answers
from tests.support.long_proofs import thinned

TODAY = "2027-01-08"
LARGE, MEDIUM, SMALL = ("Prod", 32, 383.881), ("Prod", 28, 319.9), ("Prod", 24, 255.9)


def export(hosts, vms):
    return rvtools_export({f"VM{n:02}": SERVER | {"Memory": 32768} for n in range(vms)}, hosts)


def reusing(hosts, vms, **answers):
    """The advice for some VMs of 32 GB. 384, 320 and 256 GB hold eleven, nine and seven."""
    site = {"vsphere.reused": "yes", "shared_storage.fc-san": "yes", "growth_percent": 0}
    site |= {"host_edition": "datacenter", **answers}
    return recommended(with_site_answers(imported(export(hosts, vms)), site), TODAY)


def ordered(advice, kind):
    return sum(item.count for item in assessment_of(advice).order_items if item.kind is kind)


@pytest.mark.parametrize(
    ("reported", "installed"),
    [(383.881, 384), (766.6, 768), (1530.5, 1536), (287.989, 288), (15.9, 16), (250, 250)],
)
def test_reported_memory_is_rounded_to_what_is_installed(reported, installed):
    assert installed_memory_gb(reported) == installed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "vms", "sizes", "licences"),
    [
        ([SMALL, LARGE, LARGE, LARGE], 18, [(3, 32, 384)], 96),
        ([SMALL, LARGE, LARGE, LARGE], 27, [(1, 24, 256), (3, 32, 384)], 120),
        ([LARGE] + [SMALL] * 5, 18, [(3, 24, 256), (1, 32, 384)], 104),
        ([("Prod", 48, 255.9)] * 2 + [("Prod", 24, 512)] * 3, 24, [(3, 24, 512)], 72),
        ([LARGE, LARGE, ("Dev", 32, 384), ("Dev", 32, 384)], 18, [(3, 32, 384)], 96),
        # without the large host, the others hold nine and seven
        ([LARGE, MEDIUM, SMALL], 15, [(1, 24, 256), (1, 28, 320), (1, 32, 384)], 84),
    ],
)
def test_the_largest_hosts_are_used_and_their_own_cores_licensed(hosts, vms, sizes, licences):
    advice = reusing(hosts, vms)
    (cluster,) = assessment_of(advice).blueprint.clusters.values()
    found = [(count, host.cores, host.installed_memory_gb) for count, host in cluster.host_groups()]
    assert (found, ordered(advice, Kind.WINDOWS_LICENCE)) == (sizes, licences)
    assert (assessment_of(advice).status, ordered(advice, Kind.SERVER)) == ("met", 0)


@pytest.mark.slow
def test_a_further_host_is_the_one_that_was_left_over():
    advice = reusing([SMALL, LARGE, LARGE, LARGE], 18, host_count=4)
    assert (ordered(advice, Kind.SERVER), ordered(advice, Kind.WINDOWS_LICENCE)) == (0, 120)


@pytest.mark.slow
def test_signing_keeps_the_order_of_unequal_hosts():
    advice = reusing([SMALL, LARGE, LARGE, LARGE], 27)
    reopened = recommended(parse(write(signed(advice, "1.0", TODAY))).design, TODAY)
    assert dict(order_list_for_signature(reopened)) == dict(order_list_for_signature(advice))
    assert not changes_since_signing(reopened, TODAY)
    assert "for another host size" not in report(reopened, "en")


@pytest.mark.slow
def test_the_rationale_says_why_a_free_host_does_not_replace_the_small_server():
    advice = reusing([LARGE] * 4, 18, local_controller="server")
    assert ordered(advice, Kind.SMALL_SERVER) == 1
    assert "We order a small server rather than use one of them" in report(advice, "en")


@pytest.mark.slow
def test_a_shortage_of_unequal_hosts_is_found_and_its_fix_is_ordered():
    # after a large host fails, the others hold 11 + 11 + 7 VMs
    design = replace(reusing([SMALL, LARGE, LARGE, LARGE], 31).design, proposed={})
    before = assess(design).to_dict()
    key = next(row["id"] for row in before["customer_decisions"] if row["id"].startswith("missed"))
    after = assess(parse(write(choose(design, key, "cure"))).design).advice
    assert (before["status"], assessment_of(after).status) == ("not-met", "met")
    assert (ordered(after, Kind.UPGRADE), ordered(after, Kind.WINDOWS_LICENCE)) == (1, 120)


@pytest.mark.slow
def test_an_update_that_brings_the_real_sizes_after_signing_reports_the_changed_order():
    hosts = [SMALL, LARGE, LARGE, LARGE]
    advice = reusing(hosts, 18, **{"old_hosts.listed": None})
    update = update_design_from_inventory(signed(advice, "1.0", TODAY), export(hosts, 18), "en")
    after = recommended(parse(write(update.design)).design, TODAY)
    assert ordered(after, Kind.WINDOWS_LICENCE) == 3 * 32
    assert changes_since_signing(after, TODAY).answers.purchases


def divided(hosts, vms, **answers):
    """The advice for VMs of 32 GB, of which each vSphere cluster has some number."""
    rows = {
        f"{cluster}{n:02}": SERVER | {"Memory": 32768, "Cluster": cluster}
        for cluster, count in vms.items()
        for n in range(count)
    }
    site = {"vsphere.reused": "yes", "shared_storage.fc-san": "yes", "growth_percent": 0}
    site |= {"host_edition": "datacenter", **answers}
    return recommended(with_site_answers(imported(rvtools_export(rows, hosts)), site), TODAY)


def sizes_by_cluster(advice):
    return [
        [(count, host.cores, host.installed_memory_gb) for count, host in cluster.host_groups()]
        for cluster in assessment_of(advice).blueprint.clusters.values()
    ]


WITH_DMZ = [LARGE] * 3 + [SMALL] * 2 + [("DMZ", 12, 288), ("DMZ", 12, 192)]


@pytest.mark.slow
def test_a_cluster_that_is_kept_apart_keeps_its_own_hosts():
    advice = divided(WITH_DMZ, {"Prod": 18, "DMZ": 3})
    assert sizes_by_cluster(advice) == [[(3, 32, 384)], [(1, 12, 192), (1, 12, 288)]]
    assert ordered(advice, Kind.WINDOWS_LICENCE) == 3 * 32 + 2 * 16  # the minimum for a server
    assert (assessment_of(advice).status, ordered(advice, Kind.SERVER)) == ("met", 0)
    reopened = recommended(parse(write(signed(advice, "1.0", TODAY))).design, TODAY)
    assert sizes_by_cluster(reopened) == sizes_by_cluster(advice)
    assert not changes_since_signing(reopened, TODAY)


@pytest.mark.slow
def test_a_cluster_takes_a_left_over_host_before_a_new_one():
    advice = divided(WITH_DMZ, {"Prod": 18, "DMZ": 3}, **{"clusters.plan": "general: 3; DMZ: 3"})
    assert (ordered(advice, Kind.SERVER), ordered(advice, Kind.WINDOWS_LICENCE)) == (0, 96 + 56)


@pytest.mark.slow
def test_a_host_is_bought_for_the_cluster_that_lacks_one():
    advice = divided(WITH_DMZ, {"Prod": 18, "DMZ": 3}, **{"clusters.plan": "general: 6; DMZ: 2"})
    (server,) = (item for item in assessment_of(advice).order_items if item.kind is Kind.SERVER)
    assert (server.count, server.cores, server.size_gb) == (1, 24, 256)


@pytest.mark.slow
def test_more_cores_for_divided_hosts_are_ordered_for_those_that_lack_them():
    hosts = [LARGE] * 3 + [("DMZ", 4, 384)] * 2
    design = divided(
        hosts, {"Prod": 6, "DMZ": 10}, **{"clusters.plan": "general: 3; DMZ: 2"}
    ).design
    design = replace(design, proposed={})
    rows = assess(design).to_dict()["customer_decisions"]
    key = next(row["id"] for row in rows if row["id"].startswith("missed"))
    after = assess(parse(write(choose(design, key, "cure"))).design).advice
    assert (assessment_of(after).status, ordered(after, Kind.UPGRADE)) == ("met", 2)
    assert sizes_by_cluster(after)[0] == [(3, 32, 384)]


DMZ, THREE_AND_TWO = [("DMZ", 12, 192)] * 2, {"clusters.plan": "general: 3; DMZ: 2"}


def short_of_memory(**answers):
    """Two hosts of 256 GB hold 14 of the 18 VMs. One of 192 GB holds the three of the DMZ."""
    return replace(
        divided([SMALL] * 3 + DMZ, {"Prod": 18, "DMZ": 3}, **answers).design, proposed={}
    )


def missed_rows(design, language="en"):
    rows = assess(design).to_dict(language)["customer_decisions"]
    return [row for row in rows if row["id"].startswith("missed")]


def after_choice(design, choice="cure"):
    """The saved and reopened design after one choice in each row on a missed requirement."""
    for row in missed_rows(design):
        design = parse(write(choose(design, row["id"], choice))).design
    return design


def upgrades(advice):
    items = (item for item in assessment_of(advice).order_items if item.kind is Kind.UPGRADE)
    return sorted((item.count, item.change.today, item.change.value) for item in items)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "vms", "answers", "sizes", "bought", "licences"),
    [
        # nine VMs on each remaining host take 288 GB, and the next size on sale is 384 GB
        ([SMALL] * 3 + DMZ, (18, 3), {}, [[(3, 24, 384)], [(2, 12, 192)]], [(3, 256, 384)], 104),
        (
            [SMALL] * 3 + [("DMZ", 24, 255.9)] * 2,
            (18, 3),
            THREE_AND_TWO,
            [[(3, 24, 384)], [(2, 24, 256)]],
            [(3, 256, 384)],
            120,
        ),
        # a plan that repeats the real size does not hide the purchase
        (
            [SMALL] * 3 + DMZ,
            (18, 3),
            {"clusters.plan": "general: 3, 232 GB; DMZ: 2"},
            [[(3, 24, 384)], [(2, 12, 192)]],
            [(3, 256, 384)],
            104,
        ),
        # both are short: six VMs take 192 GB, which 256 GB leave, and the large host stays
        (
            [SMALL, SMALL, LARGE, *DMZ],
            (18, 6),
            THREE_AND_TWO,
            [[(2, 24, 384), (1, 32, 384)], [(2, 12, 256)]],
            [(2, 192, 256), (2, 256, 384)],
            2 * 24 + 32 + 2 * 16,
        ),
        # 36 vCPUs on two hosts take 18 cores each, and the next size on sale has 24
        (
            [("Prod", 16, 384)] * 3 + DMZ,
            (18, 3),
            THREE_AND_TWO | {"vcpu_per_core": 1},
            [[(3, 24, 384)], [(2, 12, 192)]],
            [(3, 16, 24)],
            3 * 24 + 2 * 16,
        ),
        (
            [("Prod", 16, 384)] * 3 + DMZ,
            (18, 3),
            THREE_AND_TWO | {"vcpu_per_core": 1, "existing.windows_licences": "yes"},
            [[(3, 24, 384)], [(2, 12, 192)]],
            [(3, 16, 24)],
            3 * (24 - 16),
        ),
    ],
)
def test_only_the_hosts_of_a_short_cluster_are_upgraded(
    hosts, vms, answers, sizes, bought, licences
):
    design = divided(hosts, dict(zip(("Prod", "DMZ"), vms, strict=True)), **answers).design
    after = assess(after_choice(replace(design, proposed={}))).advice
    assert (sizes_by_cluster(after), upgrades(after)) == (sizes, bought)
    assert (ordered(after, Kind.WINDOWS_LICENCE), ordered(after, Kind.SERVER)) == (licences, 0)
    assert assessment_of(after).status == "met"
    assert not assessment_of(after).blueprint.statements.presumed_facts


@pytest.mark.slow
def test_hosts_of_unknown_cores_get_memory_only_in_the_short_cluster():
    unknown = dict.fromkeys(("old_hosts.listed", "old_hosts.cores", "vsphere.alike"))
    design = divided([SMALL] * 5, {"Prod": 18, "DMZ": 3}, **THREE_AND_TWO, **unknown).design
    assert upgrades(assess(after_choice(replace(design, proposed={}))).advice) == [(3, 256, 384)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "row", "order", "step"),
    [
        (
            "en",
            "each of the 3 hosts in the main cluster at Tokyo from 256 to 384 GB",
            "From 256 to 384 GB per host, only for the main cluster",
            "memory of each host in the main cluster at Tokyo from 256 to 384 GB",
        ),
        (
            "ja",
            "メイン クラスター内のホスト 3 台のメモリを 256 GB から 384 GB に増設",
            "メイン クラスターのみ",
            "メイン クラスター内の各ホストの搭載メモリを 256 GB から 384 GB に増設",
        ),
    ],
)
def test_the_row_the_order_and_the_build_plan_name_the_upgraded_hosts(language, row, order, step):
    design = short_of_memory(**{"clusters.by_source": "boundaries"})
    assert row in missed_rows(design, language)[0]["recommendation"]
    after = assess(after_choice(design)).advice
    assert order in report(after, language).replace("\N{NO-BREAK SPACE}", " ")
    plan = docx.Document(io.BytesIO(build_plan_files(after, language)["build-plan.docx"]))
    assert step in "".join(plan.element.xpath("//w:t/text()")).replace("\N{NO-BREAK SPACE}", " ")


@pytest.mark.slow
def test_the_upgrade_of_one_cluster_is_signed_reopened_and_withdrawn():
    decided = after_choice(short_of_memory())
    stored = parse(write(signed(recommended(decided, TODAY), "1.0", TODAY))).design
    reopened = recommended(stored, TODAY)
    assert upgrades(reopened) == [(3, 256, 384)]
    assert not changes_since_signing(reopened, TODAY)
    for design in (decided, stored):
        withdrawn = assess(after_choice(design, WITHDRAW)).advice
        assert sizes_by_cluster(withdrawn) == [[(3, 24, 256)], [(2, 12, 192)]]
        assert (assessment_of(withdrawn).status, upgrades(withdrawn)) == ("not-met", [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "vms", "answers", "edit"),
    [
        ([SMALL] * 3 + DMZ, {"Prod": 18, "DMZ": 3}, {}, {"clusters.by_source": "merge"}),
        ([SMALL] * 3 + DMZ, {"Prod": 18, "DMZ": 3}, {}, {"vsphere.reused": "no"}),
        ([SMALL] * 3, {"Prod": 18}, {"host_count": 3}, {"vsphere.reused": "no"}),
    ],
)
def test_an_agreed_upgrade_lapses_and_leaves_the_order_with_its_hosts(hosts, vms, answers, edit):
    agreed = after_choice(replace(divided(hosts, vms, **answers).design, proposed={}))
    assert upgrades(assess(agreed).advice) == [(3, 256, 384)]
    edited = with_site_answers(agreed, edit)
    assert upgrades(assess(edited).advice) == []
    assert [row["state"] for row in missed_rows(edited)] == ["no-longer-applies"]


@pytest.mark.slow
def test_a_size_by_cluster_that_is_installed_already_is_not_ordered():
    finished = assess(short_of_memory(**{"vsphere.cluster_memory": "General: 384"})).advice
    assert sizes_by_cluster(finished) == [[(3, 24, 384)], [(2, 12, 192)]]
    assert (assessment_of(finished).status, upgrades(finished)) == ("met", [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("for_site", "memory", "bought"),
    [(512, [512, 512], [(5, 192, 512)]), (320, [384, 320], [(2, 192, 320), (3, 256, 384)])],
)
def test_a_size_for_the_site_applies_to_all_hosts_and_none_is_upgraded_twice(
    for_site, memory, bought
):
    design = after_choice(short_of_memory(**THREE_AND_TWO))
    site = with_planned_values_added(design.sites[0], {"host_installed_memory": for_site})
    advice = assess(replace(design, sites=(site,))).advice
    assert sizes_by_cluster(advice) == [[(3, 24, memory[0])], [(2, 12, memory[1])]]
    assert upgrades(advice) == bought


@pytest.mark.parametrize("text", ["384", "general: much", "general: 0", "DMZ: 256; dmz: 384"])
def test_sizes_by_cluster_need_one_figure_for_each_name(text):
    site = f"{{name: A, host_release: 2025, vsphere: {{leaving: yes, cluster_memory: '{text}'}}}}"
    loaded = parse(f"schema: 2\nsites: [{site}]\nworkloads: [{{name: B, site: A, product: other}}]")
    assert [problem.code for problem in loaded.problems] == ["group-sizes"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(18), 9))
def test_every_cluster_consists_of_real_hosts_and_licenses_their_cores(seed):
    draw = Random(seed)
    models = draw.sample([(16, 256), (16, 512), (24, 384), (32, 256), (32, 768)], 2 + seed % 2)
    sizes = models + draw.choices(models, k=draw.randint(5, 7))
    hosts = [("DMZ" if n % 4 == 1 else "Prod", *size) for n, size in enumerate(sizes)]
    division = [{}, {"clusters.max_hosts": 3}, {"clusters.plan": "general: 2; general: 3; DMZ: 2"}]
    vms = {"Prod": draw.randint(8, 30), "DMZ": draw.randint(2, 8)}
    answers = division[seed % 3]
    if is_overloaded := seed >= 12:  # one cluster gets more than its remaining hosts can hold
        name, working = [("Prod", 2), ("DMZ", 1)][seed % 2]
        largest_gb = max(gb for _, gb in sizes)
        vms, answers = {"Prod": 4, "DMZ": 2, name: working * largest_gb // 32}, THREE_AND_TWO
    advice = divided(hosts, vms, **answers)
    clusters = assessment_of(advice).blueprint.clusters.values()
    used = [
        (host.cores, host.memory_gb)
        for cluster in clusters
        for count, host in cluster.host_groups()
        for _ in range(count)
    ]
    owned = Counter((cores, host_memory_gb_left_for_vms(gb)) for cores, gb in sizes)
    assert len(clusters) > 1
    assert Counter(used) <= owned
    assert ordered(advice, Kind.WINDOWS_LICENCE) == sum(cores for cores, _ in used)
    assert ordered(advice, Kind.SERVER) == 0
    assert not assessment_of(advice).blueprint.statements.presumed_facts
    assert assessment_of(advice).status == "met" or answers or len(used) == len(sizes)
    assert not is_overloaded or assessment_of(advice).status != "met"
    assert_sufficient_clusters_keep_their_hosts(advice)


def assert_sufficient_clusters_keep_their_hosts(advice):
    """Clusters of one group share their VMs, so they are sufficient or short together."""
    before = assessment_of(advice)
    clusters = before.blueprint.clusters
    short = {clusters[r.cluster].purpose for r in before.rows if r.cluster and not r.status.is_met}
    after = assess(after_choice(replace(advice.design, proposed={}))).advice
    for name, cluster in clusters.items():
        if cluster.purpose not in short:
            now = assessment_of(after).blueprint.clusters[name]
            assert now.host_groups() == cluster.host_groups()
    most = sum(cluster.hosts for cluster in clusters.values() if cluster.purpose in short)
    assert all(count <= most for count, _, _ in upgrades(after))
    assert assessment_of(after).status == "met"


def with_controllers(hosts):
    rows = {
        name: SERVER | {"Memory": 32768}
        for name in ("DC01", "DC02", *map("VM{}".format, range(16)))
    }
    site = {"vsphere.reused": "yes", "shared_storage.fc-san": "yes", "growth_percent": 0}
    return with_site_answers(imported(rvtools_export(rows, [LARGE] * hosts)), site)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "language", "words"),
    [
        (3, "en", ""),
        (4, "en", "We do not count on the vSphere host that is left over"),
        (5, "en", "We do not count on the 2 vSphere hosts that are left over"),
        (5, "ja", "余剰となる vSphere ホスト 2 台"),
    ],
)
def test_the_row_on_a_new_server_says_why_no_left_over_host_is_used(hosts, language, words):
    advice = assess(with_controllers(hosts)).advice
    text = report(advice, language)
    assert ordered(advice, Kind.SMALL_SERVER) == 1
    assert words in text if words else "We do not count on" not in text


@pytest.mark.slow
def test_each_resource_loses_the_host_that_has_most_of_it():
    advice = reusing([("Prod", 48, 256), ("Prod", 16, 512), ("Prod", 16, 384)], 12, host_count=3)
    (capacity,) = assessment_of(advice).capacities.values()
    case = next(case for case in capacity.cases if case.missing == 1)
    assert case.memory.offered == 232 + 352
    assert 16 * 4 < case.processors.offered <= 2 * 16 * 4


@pytest.mark.slow
def test_a_small_host_that_joins_a_cluster_does_not_shrink_the_others():
    advice = divided([*WITH_DMZ, MEDIUM, ("DMZ", 12, 288)], {"Prod": 48, "DMZ": 3})
    general = [(1, 12, 192), (2, 24, 256), (1, 28, 320), (3, 32, 384)]
    assert sizes_by_cluster(advice) == [general, [(2, 12, 288)]]
    assert assessment_of(advice).status == "met"  # 5 + 7 + 7 + 9 + 11 + 11 VMs without a large one
    assert "One host has 28 cores" in report(advice, "en")


@pytest.mark.slow
def test_an_upgrade_of_hosts_of_several_sizes_does_not_give_them_one_size():
    # the two smaller hosts hold 7 + 9 VMs, and 11 + 11 with 384 GB
    design = replace(reusing([LARGE, MEDIUM, SMALL], 19).design, proposed={})
    text = report(assess(design).advice, "en")
    assert "the 2 hosts that fall short" in text
    assert "to 384 GB; the smallest has 256 GB" in text


@pytest.mark.slow
def test_an_option_that_would_add_a_server_says_so_too():
    advice = assess(with_site_answers(with_controllers(4), {"local_controller": "listed"})).advice
    assert ordered(advice, Kind.SMALL_SERVER) == 0
    assert report(advice, "en").count("We do not count on the vSphere host") == 1
