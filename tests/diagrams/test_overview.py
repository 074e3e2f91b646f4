"""The first page of two sites with several clusters shows the whole estate."""

import io
from functools import cache

import pytest
from pptx import Presentation

from diagrams.topology.description import page_alternative_text
from diagrams.topology.diagram import Diagram
from diagrams.views import cached_diagram_of_advice
from documents.handover.slides.deck import slide_deck_pptx
from facts.design_file import parse
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended
from tests.support.designs.pictured_designs import REPLICA, SIZE
from tests.support.each import each
from tests.support.knowledge.scenario_files import AS_OF
from tests.support.outputs.diagram_checks import assessed, check, parts, words
from tests.support.outputs.slide_shapes import texts
from tests.support.random_platforms import random_platforms

HOSTS = "host_release: 2025, host_cores: 32, host_memory: 400, shared_storage: {iscsi: yes}"
CONTROLLERS = "product: ad-domain-controller, instances: 2"
COUNCIL = f"""
schema: 1
sites:
- {{name: Hall, {HOSTS}, clusters: {{plan: 'general: 4; DMZ: 2'}}}}
- {{name: River, {HOSTS}, clusters: {{plan: 'general: 3; DMZ: 2'}}}}
links: [{{between: [Hall, River], replica_mbps: 1000}}]
workloads:
- {{name: AD Hall, site: Hall, cluster: general, {CONTROLLERS}, {SIZE}}}
- {{name: AD River, site: River, cluster: general, {CONTROLLERS}, {SIZE}}}
- {{name: Portal, site: Hall, cluster: DMZ, product: other, instances: 3, {SIZE}, {REPLICA},
   second_copy: {{site: River}}, tolerated: {{outage: 30 s}}}}
- {{name: Benefits, site: Hall, cluster: general, product: other, instances: 20, {SIZE}, {REPLICA},
   second_copy: {{site: River}}}}
- {{name: Schools, site: River, cluster: general, product: other, instances: 9, {SIZE}}}
- {{name: Proxy, site: River, cluster: DMZ, product: other, {SIZE}}}
"""


@cache
def council():
    return recommended(parse(COUNCIL).design, AS_OF)


@pytest.mark.slow
def test_the_first_page_has_both_sites_with_their_totals_and_all_clusters():
    picture = cached_diagram_of_advice(council(), "en")
    canvas = picture.canvas()
    assert picture.page_title(0) == "All clusters"
    sites = "\n".join(words(canvas, "site"))
    assert "Hall\n" in sites
    assert "6 hosts, 25 VMs" in sites
    assert "5 hosts, 12 VMs, 23 replicas" in sites
    counts = [len(parts(canvas, kind)) for kind in ("cluster", "storage", "switch", "loss")]
    assert counts == [4, 2, 4, 2]
    assert sorted(words(canvas, "copy")[::2]) == ["AD replication", *["Hyper-V Replica"] * 2]
    assert words(canvas, "band")[0] == "Portal", "a miss comes first"
    assert "Hall / DMZ cluster (2 hosts, 3 VMs, page 2)" in page_alternative_text(picture)
    assert "Hall / DMZ cluster" in picture.page_title(1)
    check(picture.assessment, failures=3)


def test_the_loss_of_a_site_plays_on_the_overview_and_that_of_a_host_on_its_own_page():
    picture = cached_diagram_of_advice(council(), "en")
    failures = {one.id: one for one in picture.assessment.platform_failures if one.site == "Hall"}
    assert picture.pages_of(failures["site"]) == [0]
    assert {"Portal", "Benefits", "AD Hall"} <= set(
        words(picture.draw_page_after_failure(failures["site"]), "band")
    )
    assert 0 not in picture.pages_of(failures["host"])


def test_a_failed_array_takes_the_replicas_on_a_cluster_without_systems():
    plan = "clusters: {plan: 'general: 2; DMZ: 2'}"
    copied = f"product: other, {SIZE}, {REPLICA}, second_copy: {{site: River}}"
    assessment = assessed(f"""
sites: [{{name: Hall, {HOSTS}, {plan}}}, {{name: River, {HOSTS}, {plan}}}]
workloads:
- {{name: Benefits, site: Hall, cluster: general, {copied}}}
- {{name: Portal, site: Hall, cluster: DMZ, {copied}}}
- {{name: Proxy, site: River, cluster: DMZ, product: other, {SIZE}}}
""")
    failure = next(
        it for it in assessment.platform_failures if (it.id, it.site) == ("storage", "River")
    )
    canvas = Diagram(assessment, "en").draw_page_after_failure(failure)
    assert "storage" in [cross.name for cross in parts(canvas, "cross")]
    assert words(canvas, "band").count("replica not available") == 2


@pytest.mark.release
def test_the_slides_of_a_failure_continue_until_every_system_is_shown():
    """Seven guest clusters and three other methods need more than the eight rows of a page."""
    shared_disk = "sql-server, deployment: fci, instances: 2, guest_storage: {vhd-set: yes}"
    deployments = {f"Books {number}": shared_disk for number in range(7)}
    deployments |= {"Orders": "sql-server, deployment: ag, instances: 2", "Stock": "other"}
    deployments |= {"Logon": "ad-domain-controller, instances: 2"}
    lines = [f"name: {name}, product: {answers}" for name, answers in deployments.items()]
    text = f"schema: 1\nsites: [{{name: Hall, host_count: 4, {HOSTS}}}]\nworkloads:\n"
    text += "".join(f"- {{site: Hall, {SIZE}, {line}}}\n" for line in lines)
    slides = Presentation(
        io.BytesIO(slide_deck_pptx(advise(parse(text).design, AS_OF), "en"))
    ).slides
    of_host = [one for one in slides if one.shapes.title.text.startswith("If a host fails")]
    assert len(of_host) == 2
    said = "\n".join(text for slide in of_host for text in texts(slide))
    assert [name for name in deployments if name not in said] == []


@pytest.mark.release
@each("seed", range(3))
def test_the_overview_of_a_few_clusters_is_sound(seed):
    check(assessed(random_platforms(seed, clusters=(2, 1 + seed), systems=6)), failures=8)


@pytest.mark.release
@each("seed", range(12))
def test_the_overview_keeps_every_cluster_and_miss_when_its_rows_run_out(seed):
    clusters = (2 + seed % 5, 1 + seed % 4)
    assessment = assessed(random_platforms(seed, clusters))
    assert len(parts(Diagram(assessment, "ja").canvas(), "cluster")) == sum(clusters)
    check(assessment, failures=5)
