"""The drawing of a failure: what is down, what started elsewhere, what waits for somebody."""

from functools import cache
from itertools import pairwise

import pytest

from diagrams.failure_view import failure_view
from diagrams.rendering import render
from diagrams.views import cached_diagram_of_advice
from facts.design_file import parse
from knowledge.advice import Advice
from knowledge.estate.assessment.of_advice import drill
from knowledge.reasoning.advisor import advise
from tests.support.random_designs import random_design
from tests.support.screens.screen_driver import example

AS_OF = "2026-12-22"
STRETCHED = """
schema: 1
sites:
  - {name: Main, host_release: 2022, host_count: %d, shared_storage: {fc-san: yes},
     witness: {two_places: yes}, places: {replication: array}}
workloads:
  - {name: DC, site: Main, product: ad-domain-controller, instances: 2}
  - {name: APP, site: Main, product: other, guest_system: 2022, stateful: yes, instances: 9}
"""


@cache
def reference() -> Advice:
    return advise(example("reference-design-2022"), AS_OF)


def failure_of(advice: Advice, kind: str, site: str):
    (failure,) = [it for it in drill(advice) if (it.id, it.site) == (kind, site)]
    return failure


def lines_after(advice: Advice, kind: str, site: str) -> dict[str, str]:
    """The first line of the text alternative about each thing, by its name."""
    words = failure_view(advice, failure_of(advice, kind, site), "en").alternative_text
    return dict(line.partition(": ")[::2] for line in reversed(words.splitlines()))


def test_machines_of_a_failed_host_start_on_the_others() -> None:
    lines = lines_after(reference(), "host", "Yokohama")
    assert "automatic restart" in lines["PRINT"]
    assert "automatic failover" in lines["SQL-ERP"]
    assert "keeps quorum: 4 of 5 votes" in lines["Failover cluster, 4 hosts"]


def test_a_lost_site_leaves_copies_that_wait_for_somebody() -> None:
    lines = lines_after(reference(), "site", "Yokohama")
    assert "manual VM failover" in lines["APP-MES"]
    assert "manual failover" in lines["SQL-ERP"]
    assert "stays down" in lines["PRINT"]
    assert "down" not in lines["BACKUP"]
    assert lines["To do"]


@pytest.mark.parametrize(
    ("hosts", "kind", "down"), [(4, "place", 2), (5, "larger-place", 3), (5, "smaller-place", 2)]
)
def test_a_lost_place_takes_its_hosts_with_it(hosts: int, kind: str, down: int) -> None:
    advice = advise(parse(STRETCHED % hosts).design, AS_OF)
    parts = (
        cached_diagram_of_advice(advice, "en")
        .draw_page_after_failure(failure_of(advice, kind, "Main"))
        .parts
    )
    crossed = (it for it, then in pairwise(parts) if (it.kind, then.kind) == ("host", "cross"))
    assert sum(host.count for host in crossed) == down


def test_machines_restart_where_the_storage_of_the_other_place_takes_over() -> None:
    lines = lines_after(advise(parse(STRETCHED % 4).design, AS_OF), "storage", "Main")
    assert "automatic restart" in lines["APP"]


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_whatever_can_fail_can_be_drawn(language: str) -> None:
    advices = [reference(), *(advise(random_design(seed), AS_OF) for seed in range(4))]
    for advice in advices:
        for one in drill(advice):
            drawing = failure_view(advice, one, language)
            assert drawing == failure_view(advice, one, language)
            assert drawing.alternative_text
    assert (render(drawing.dot, "svg") or b"").startswith(b"<?xml")


def test_machines_of_an_inventory_keep_their_names_in_every_failure() -> None:
    design = parse(
        "schema: 1\nsites:\n"
        "  - {name: S, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}\n"
        "workloads:\n"
        "  - name: Files\n    site: S\n    product: other\n    machines: |\n"
        "      name,processors,memory_gb,disk_gb\n      fs01,2,8,100\n      fs02,2,8,100\n"
    ).design
    assert design is not None
    advice = advise(design, "2026-12-25")
    for failure in drill(advice):
        assert "fs01" in failure_view(advice, failure, "en").alternative_text, failure.id
