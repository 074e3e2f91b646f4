"""What a buyer reads in a variant is true of all of it, and can be bought."""

from functools import cache
from math import ceil

import pytest

from facts.design_file import parse
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from knowledge.search.host_counts import host_count_alternatives
from knowledge.search.proposals.variants import propose, taken
from knowledge.text.search.costs import host_count_table
from knowledge.text.search.proposals import variant_cards
from knowledge.text.search.trade_offs import longest_outage_texts

AS_OF = "2026-12-26"
APP = "product: other, processors: 4, memory: 16, disk_gb: 200"
DATABASE = "product: sql-server, processors: 4, memory: 32, tolerated: {outage: 2 min, loss: 0}"
ARCHIVE = "product: file-server, instances: 5, processors: 4, memory: 32, disk_gb: 50000"


@cache
def proposal_for(*workloads, site=""):
    listed = ", ".join(f"{{name: W{n}, site: HQ, {own}}}" for n, own in enumerate(workloads))
    text = f"schema: 1\nsites: [{{name: HQ, host_release: 2025, {site}}}]\nworkloads: [{listed}]"
    return propose(parse(text).design, AS_OF)


@pytest.mark.parametrize(
    ("other", "time"), [(APP, "6 min"), (f"{APP}, survive: {{host: no}}", "1 min")]
)
def test_the_longest_outage_covers_all_that_has_to_survive(other, time):
    (text,) = longest_outage_texts(proposal_for(DATABASE, other).variant, "en")
    assert text == f"{time} when a host fails"


@pytest.mark.parametrize(("language", "word"), [("en", "hard disks"), ("ja", "HDD")])
def test_a_variant_names_its_hard_disks(language, word):
    def named(proposal):
        return {
            word in " ".join(card.builds) for card in variant_cards(proposal.variants, language)
        }

    assert named(proposal_for(ARCHIVE, site="growth_percent: 20")) == {True}
    assert named(proposal_for(DATABASE, APP)) == {False}


def variant_on(pattern, proposal):
    return next(variant for variant in proposal.variants if variant.pattern == pattern)


def speeds(advice):
    network = (Kind.HOST_PORT, Kind.SWITCH, Kind.SWITCH_PORT)
    return {item.of for item in assessment_of(advice).order_items if item.kind in network}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("instances", "site", "speed"),
    [
        (60, "", "25g"),
        (60, "clusters: {plan: 'general: 2; general: 2'}", "25g"),
        (4, "", "10g"),
        (60, "adapters_speed: from-10", "10g"),
    ],
)
def test_large_hosts_on_a_proposed_iscsi_array_get_25_gbps(instances, site, speed):
    variant = variant_on("iscsi", proposal_for(f"{APP}, instances: {instances}", site=site))
    assert speeds(variant.advice) == speeds(advise(taken(variant.design), AS_OF)) == {speed}


@pytest.mark.parametrize(
    ("more", "speed"), [("", "25g"), ("existing: {storage: yes}", "10g"), ("adapters: 8", "10g")]
)
def test_an_existing_array_and_specified_ports_keep_their_speed(more, speed):
    proposal = proposal_for(f"{APP}, instances: 60", site=f"shared_storage: {{iscsi: yes}}, {more}")
    assert speeds(proposal.advice) == {speed}


def test_standalone_hosts_are_enough_for_their_disks():
    variant = variant_on("standalone", proposal_for(ARCHIVE, site="growth_percent: 20"))
    counts = {item.kind: item.count for item in assessment_of(variant.advice).order_items}
    # the largest model takes 24 disks of 20 TB, and RAID takes 130 %
    assert counts[Kind.SERVER] == ceil(counts[Kind.HOST_CAPACITY] * 1.3 / (24 * 20)) > 2
    assert host_count_alternatives(variant.advice)[0].cluster.hosts == counts[Kind.SERVER]


def test_a_cheaper_count_says_what_it_gives_up():
    proposal = proposal_for(f"{APP}, instances: 20", site="shared_storage: {s2d: yes}")
    _, (two, three, four) = host_count_table(host_count_alternatives(proposal.advice), "en")
    assert (two[0], three[-1], four[-1]) == ("2", *["meets the requirements"] * 2)
    assert "drawbacks: " in two[-1]
