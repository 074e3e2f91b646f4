"""A variant is ranked, named and numbered by what is built; two layers of clusters are named."""

import random
import re
from functools import cache
from itertools import combinations
from pathlib import Path

import pytest
import yaml

from documents.report import report
from documents.summaries.proposals import proposals_markdown
from facts.design_file import load, parse
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.ratings import Rating, variant_rating
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import guidance, sources
from knowledge.search.proposals.as_built import record_ids_on_operating_effort
from knowledge.search.proposals.variants import proposal_of, propose, recommended, with_variant
from knowledge.text.search.proposals import (
    descriptive_variant_name,
    sites_that_distinguish_variants,
    variant_cards,
)
from tests.support.outputs.rationale import chapter, findings, rows

AS_OF = "2026-12-30"
FOLDER = Path(__file__).parent / "variant_designs"
SIZE = {"site": "Main", "processors": 4, "memory": 16, "disk_gb": 200}
GROUP = {"product": "sql-server", "tolerated": {"loss": 0, "outage": "1 min"}}
DAG = {"product": "exchange", "product_release": "2025", "deployment": "dag", "instances": 2}
FARM = {"product": "web-server", "stateful": "no", "deployment": "farm", "instances": 2}
FCI = {"product": "sql-server", "deployment": "fci", "guest_storage": {"iscsi": "yes"}}
APP = {"product": "other", "tolerated": {"loss": "1 h", "outage": "4 h"}}
CONTROLLERS = {"product": "ad-domain-controller", "instances": 2}
S2D, ARRAY = "s2d-is-run-by-the-team-of-the-hosts", "san-is-run-beside-the-hosts"
REPLICAS = "replica-is-failed-over-by-hand"
TWO_LAYERS = {"en": "is also a failover cluster", "ja": "が、フェールオーバー クラスターである"}


@cache
def proposal_for(name):
    return propose(load(FOLDER / f"{name}.yaml").design, AS_OF)


def design_of(*workloads, site=None, **more):
    content = {
        "schema": 1,
        "sites": [{"name": "Main", "host_release": "2025", **(site or {})}],
        "workloads": [{"name": f"W{n}", **SIZE, **own} for n, own in enumerate(workloads)],
        **more,
    }
    dumper = type("Dumper", (yaml.SafeDumper,), {"ignore_aliases": lambda *_: True})
    loaded = parse(yaml.dump(content, Dumper=dumper))
    assert loaded.design is not None, loaded.problems
    return loaded.design


def is_clustered(advice):
    return any(cluster.clustered for cluster in blueprint_of(advice).clusters.values())


def cited_addresses(passage, text):
    """The lines of the list of sources to which a passage refers."""
    marks = re.findall(r"\[([\d, ]+)\\?\]", passage)
    numbers = {number for mark in marks for number in re.findall(r"\d+", mark)}
    starts = re.compile(rf"^\W*({'|'.join(numbers)})\b.*http.*", re.MULTILINE)
    return " ".join(found[0] for found in starts.finditer(text))


@pytest.mark.release
@pytest.mark.parametrize("name", ["availability-group-alone", "availability-group-on-host-cluster"])
def test_a_group_alone_gets_the_cheaper_standalone_hosts(name):
    proposal = proposal_for(name)
    assert not is_clustered(proposal.advice)
    assert briefing_of(proposal.advice).overall_status in (DisplayStatus.MET, DisplayStatus.MET_IF)
    text = proposals_markdown(proposal.variants, "en")
    assert "manual action" not in text
    assert "replicas" not in text
    assert TWO_LAYERS["en"] not in report(proposal.advice, "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    "workloads", [(DAG,), (GROUP, CONTROLLERS), (GROUP | {"memory": 384},)], ids=str
)
def test_standalone_hosts_are_not_discouraged_where_everything_takes_over(workloads):
    design = design_of(*workloads)
    proposal = propose(design, AS_OF)
    (standalone,) = (variant for variant in proposal.variants if not is_clustered(variant.advice))
    assert variant_rating(standalone, proposal.variant).rating in (Rating.CHOSEN, Rating.POSSIBLE)
    assert recommended(design, AS_OF).design == proposal.advice.design


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_mixed_estate_keeps_its_cluster_and_gets_one_note(language):
    advice = proposal_for("availability-group-and-application").advice
    assert is_clustered(advice)
    text = report(advice, language)
    (note,) = (line for line in text.splitlines() if TWO_LAYERS[language] in line)
    assert ("other VMs need" if language == "en" else "ほかの仮想マシン") in note
    section = chapter(text, {"en": "Two layers of clusters", "ja": "二層構成"}[language])
    assert note in section
    cited = cited_addresses(section, text)
    for record in ("combined-clustering-discouraged", "availability-group-on-a-host-cluster"):
        assert address_of(record) in cited
    if language == "en":
        assert not any("two layers" in str(row) for row in findings(text))


def address_of(record):
    return sources()[guidance()[record].primary.source].url


@pytest.mark.slow
def test_the_note_blames_no_other_vms_where_there_are_none():
    site = {"host_count": 3, "shared_storage": {"iscsi": "yes"}}
    text = report(recommended(design_of(DAG, CONTROLLERS, site=site), AS_OF), "en")
    (note,) = (line for line in text.splitlines() if TWO_LAYERS["en"] in line)
    assert "The DAG of W0 is" in note
    assert "never saved" in note
    assert "other VMs" not in note


@pytest.mark.slow
def test_the_row_that_discourages_a_guest_cluster_cites_both_views():
    text = report(proposal_for("one-sql-server").advice, "en")
    (row,) = (row for row in rows(text, "Method", "Result") if "Guest cluster" in row["Method"])
    assert row["Result"].startswith("Discouraged")
    assert "we put simpler operation first" in row["Result"]
    for record in ("combined-clustering-discouraged", "combined-clustering-recommended"):
        assert address_of(record) in cited_addresses(row["Result"], text)


@pytest.mark.parametrize(
    ("name", "needs"),
    [("fci-variants", (ARRAY,)), ("web-farm-variants", ()), ("same-variants", ())],
)
def test_patterns_that_all_end_in_standalone_hosts_are_one_variant(name, needs):
    (variant,) = proposal_for(name).variants
    assert variant.pattern == "standalone"
    assert record_ids_on_operating_effort(variant.advice) == needs


def test_each_variant_needs_what_it_builds():
    variants = proposal_for("availability-group-and-application").variants
    assert {
        variant.pattern: record_ids_on_operating_effort(variant.advice) for variant in variants
    } == {
        "s2d": (S2D,),
        "iscsi": (ARRAY,),
        "standalone": (REPLICAS,),
    }


def random_design(seed):
    """Up to three systems with open hosts; every third design has to survive its site."""
    source = random.Random(seed)
    kinds = source.choices((GROUP, DAG, FARM, FCI, APP, CONTROLLERS), k=source.randint(1, 3))
    if seed % 3:
        return design_of(*kinds)
    disaster = {"survive": {"site": "yes"}, "disaster": {"outage": "15 min", "loss": 0}}
    sites = [
        {"name": "Main", "host_release": "2025"},
        {"name": "DR", "host_release": "2025", "role": "dr"},
    ]
    links = [{"between": ["Main", "DR"], "round_trip": "up-to-5", "replica_mbps": 10_000}]
    return design_of(*(kind | disaster for kind in (APP, *kinds[1:])), sites=sites, links=links)


def built(variant):
    blueprint = blueprint_of(variant.advice)
    return (
        [(own.site, own.hosts, own.storage.kind) for own in blueprint.clusters.values()],
        [(own.deployment, own.copy, own.offsite) for own in blueprint.workloads.values()],
    )


@pytest.mark.release
@pytest.mark.parametrize("seed", range(9))
def test_variants_differ_and_every_output_numbers_them_alike(seed):
    design = random_design(seed)
    variants, advice = propose(design, AS_OF).variants, recommended(design, AS_OF)
    assert all(built(first) != built(second) for first, second in combinations(variants, 2))
    names = [descriptive_variant_name(variant, "en") for variant in variants]
    headings = re.findall(r"^## (\d)\\\. (.*)", proposals_markdown(variants, "en"), re.MULTILINE)
    assert [(int(n), name.replace("\\", "")) for n, name in headings] == [*enumerate(names, 1)]
    assert [card.name for card in variant_cards(proposal_of(advice).variants, "en")] == names
    table = rows(report(advice, "en"), "Design", "Result")
    sites = sites_that_distinguish_variants(variants, "en")
    # The rationale has no numbers; it puts the chosen variant first.
    expected = [descriptive_variant_name(variant, "en", sites) for variant in variants]
    assert sorted(row["Design"] for row in table) == (sorted(expected) if len(variants) > 1 else [])
    chosen = expected[proposal_of(advice).chosen - 1]
    for place, row in enumerate(table):
        assert row["Result"].startswith("Chosen") == (row["Design"] == chosen) == (place == 0)
        assert not re.search(r"design \d", row["Result"])
    assert (
        descriptive_variant_name(proposal_of(with_variant(advice, len(names))).variant, "en")
        == names[-1]
    )
