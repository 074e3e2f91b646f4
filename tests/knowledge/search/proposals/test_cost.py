"""Cost decides among equal designs when it is clear, and the rest is shown as a ratio."""

import random
import re
from dataclasses import replace
from decimal import Decimal
from functools import cache
from itertools import permutations

import pytest

from documents.summaries.proposals import proposals_markdown
from facts.design_file import parse
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.ordering.cost import CostBasis, compare_order_costs
from knowledge.estate.assessment.ordering.item import HARD_DISKS, Item
from knowledge.estate.assessment.utilisation import utilisation_by_cluster
from knowledge.search.host_counts import host_count_alternatives, with_host_count
from knowledge.search.proposals.ranking import sort_best_first
from knowledge.search.proposals.variants import propose, recommended
from knowledge.text.search.proposals import variant_cards

AS_OF = "2026-12-25"
PAIR = "product: other, instances: 2, memory: 8, processors: 2, disk_gb: 200"
FILES = "product: file-server, instances: 4, memory: 32, processors: 4, disk_gb: 30000"
MANY = "product: other, instances: 45, memory: 16, processors: 4, disk_gb: 300"
PATIENT = "tolerated: {outage: 4 h, loss: 1 h}"
DISASTER = "disaster: {outage: 4 h, loss: 1 h}"
RECOVERY = ", {name: DR, role: dr, host_release: 2025}"


@cache
def proposal_for(workload, site="", sites=""):
    text = f"""
    schema: 1
    sites: [{{name: HQ, host_release: 2025, {site}}}{sites}]
    workloads: [{{name: App, site: HQ, {workload}}}]
    """
    return propose(parse(text).design, AS_OF)


def clusters(proposal):
    return list(assessment_of(proposal.advice).blueprint.clusters.values())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "clustered"),
    [
        (f"{PAIR}, {PATIENT}", False),
        (PAIR, True),
        (f"{PAIR}, tolerated: {{outage: 10 min}}", True),
        (f"{MANY}, {PATIENT}", True),
    ],
)
def test_only_a_small_site_with_limits_that_allow_it_gives_up_the_restart(workload, clustered):
    assert clusters(proposal_for(workload))[0].clustered == clustered


@pytest.mark.parametrize("site", ["", "shared_storage: {s2d: yes}"])
def test_files_are_not_kept_on_mirrored_flash(site):
    assessment = assessment_of(proposal_for(FILES, site).advice)
    (space,) = (
        item for item in assessment.order_items if item.kind in (Kind.DRIVE, Kind.ARRAY_CAPACITY)
    )
    assert space.of == "hdd" or HARD_DISKS in space.details
    assert assessment.status == "met"


def test_stated_flash_stays():
    proposal = proposal_for(FILES, "shared_storage: {s2d: yes}, s2d: {media: all-flash}")
    order = assessment_of(proposal.advice).order_items
    assert [item.of for item in order if item.kind is Kind.DRIVE] == ["flash"]


def test_large_databases_get_an_array_with_flash():
    workload = "product: sql-server, instances: 6, memory: 128, processors: 8, disk_gb: 15000"
    order = assessment_of(proposal_for(workload).advice).order_items
    (space,) = (item for item in order if item.kind is Kind.ARRAY_CAPACITY)
    assert HARD_DISKS not in space.details


def test_a_recovery_site_for_everything_takes_the_models_of_its_main_site():
    main, recovery = clusters(proposal_for(f"{MANY.replace('45', '60')}, {DISASTER}", "", RECOVERY))
    models = [(c.host.cores, c.host.installed_memory_gb, c.host.drive_gb) for c in (main, recovery)]
    assert models[0] == models[1]


@pytest.mark.slow
def test_a_recovery_site_for_little_gets_smaller_hosts():
    both = f"{PAIR}, {DISASTER}}}, {{name: Rest, site: HQ, {MANY}, survive: {{site: no}}"
    by_site = {cluster.site: cluster.host for cluster in clusters(proposal_for(both, "", RECOVERY))}
    assert by_site["DR"].installed_memory_gb < by_site["HQ"].installed_memory_gb


def test_a_difference_is_clear_only_across_the_ranges():
    server = Item("A", Kind.SERVER, 2, cores=16, size_gb=128)
    array = Item("A", Kind.STORAGE_SYSTEM, 1, "iscsi")
    more = compare_order_costs([server, array], [server], {})
    assert (more.sign, more.more, more.less, more.basis) == (1, ("array",), (), CostBasis.WEIGHTS)
    assert compare_order_costs([server, array], [server, server], {}).sign == 0


def test_prices_count_where_only_some_items_have_one():
    server = Item("A", Kind.SERVER, 2, cores=16, size_gb=128)
    licences = Item("A", Kind.WINDOWS_LICENCE, 32, "datacenter")
    with_array = [server, Item("A", Kind.STORAGE_SYSTEM, 1, "iscsi")]
    for price, sign in ((1, -1), (10**6, 1)):
        prices = {"server": Decimal(10_000), "storage-system": Decimal(price)}
        assert compare_order_costs(with_array, [server, licences], prices).sign == sign


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(20))
def test_a_higher_price_never_favours_the_variant_with_more_of_the_item(seed):
    source = random.Random(seed)
    variants = proposal_for(source.choice([f"{PAIR}, {PATIENT}", MANY, FILES])).variants
    codes = sorted(
        {item.price_code for variant in variants for item in variant.ranking_measures.order}
    )
    priced = source.sample(codes, source.choice([1, 3, 6, len(codes)]))
    prices = {code: Decimal(source.randrange(1, 20_000)) for code in priced}

    def leads(pair, prices):
        return (
            sort_best_first(pair, lambda variant: replace(variant.ranking_measures, prices=prices))[
                0
            ]
            is pair[0]
        )

    for code in priced:
        for pair in permutations(variants, 2):
            first, second = (
                sum(
                    item.count for item in variant.ranking_measures.order if item.price_code == code
                )
                for variant in pair
            )
            if first > second and not leads(pair, prices):
                assert not leads(pair, prices | {code: prices[code] * 20})


@pytest.mark.parametrize("language", ["en", "ja"])
def test_cost_is_a_ratio_with_its_causes_and_never_money(language):
    variants = proposal_for(f"{PAIR}, {PATIENT}").variants
    pool = variant_cards(variants, language)[[variant.pattern for variant in variants].index("s2d")]
    assert re.search(r"1\.\d", pool.cost)
    assert "Windows Server" in pool.cost
    assert not re.search("[$¥円]|USD", proposals_markdown(variants, language))


@pytest.mark.slow
@pytest.mark.parametrize(
    "site", ["", "shared_storage: {fc-san: yes}", "clusters: {plan: 'general: 3; general: 3'}"]
)
def test_a_number_of_hosts_gives_what_its_row_shows(site):
    advice = proposal_for(MANY, site).advice
    others = [count for count in host_count_alternatives(advice) if count.answers]
    assert len(others) >= 2
    for count in others[:2]:
        taken = assessment_of(recommended(with_host_count(advice, count), AS_OF, advice))
        cluster = taken.blueprint.clusters[count.cluster.name]
        assert (cluster.hosts, cluster.host) == (count.cluster.hosts, count.cluster.host)
        assert taken.status == count.status


def test_three_smaller_hosts_come_before_two_with_more_licensed_cores():
    (cluster,) = clusters(proposal_for(MANY, "shared_storage: {fc-san: yes}"))
    # 180 vCPU with a reserve take 50 cores: 2 x 64, or 3 x 32
    assert cluster.hosts * cluster.host.cores <= 96


def test_the_use_of_disks_counts_the_planned_free_space():
    assessment = assessment_of(proposal_for(MANY).advice)
    (use,) = utilisation_by_cluster(assessment).values()
    disk = next(usage for usage in use.usages if usage.resource == "disk")
    assert disk.needed >= 45 * 300 / 0.8  # a fifth of the volumes stays free
