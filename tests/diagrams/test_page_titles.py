"""The title of a page agrees with what the page shows."""

import re

import pytest

from diagrams.topology.diagram import Diagram
from tests.support.designs.pictured_designs import DESIGNS, REPLICA, SIZE
from tests.support.outputs.diagram_checks import assessed, words

HOSTS = "host_release: 2025, host_count: 2, shared_storage: {s2d: yes}"


def star(
    branches: int, *, too_small: tuple[int, ...] = (), limited: tuple[int, ...] = ()
) -> Diagram:
    """Return a head office with branches that differ too much to share a card.

    The branches ``too_small`` lack disk space, and no restart meets the ``limited`` ones.
    """
    sites = links = workloads = ""
    for number in range(branches):
        hosts = HOSTS.replace("host_count: 2", f"host_count: {number + 2}")
        space = "standing: yes, volume_gb: 100" if number in too_small else ""
        limit = "tolerated: {outage: 30 s}" if number in limited else ""
        sites += f"- {{name: B{number}, {hosts}, {space}}}\n"
        links += f"- {{between: [Head, B{number}], replica_mbps: 100}}\n"
        workloads += (
            f"- {{name: Till{number}, site: B{number}, product: other, instances: 20,"
            f" {SIZE}, {limit}}}\n"
        )
    text = (
        f"sites:\n- {{name: Head, {HOSTS}}}\n{sites}links:\n{links}"
        f"workloads:\n- {{name: ERP, site: Head, product: other, {SIZE}}}\n{workloads}"
    )
    return Diagram(assessed(text), "en")


def titles(picture: Diagram) -> list[str]:
    return [words(picture.canvas(index), "title")[0] for index in range(len(picture.pages))]


def names_on_page(picture: Diagram, index: int, names: list[str]) -> set[str]:
    """Return the names that a page has as the title of a card or band."""
    canvas = picture.canvas(index)
    texts = [text.partition("\u2002")[0] for text in words(canvas)[1:]]
    return {name for name in names if any(name in text.split(", ") for text in texts)}


@pytest.mark.parametrize(
    ("language", "expected"),
    [
        ("en", ["2 of 3 sites: Tokyo, Osaka", "2 of 3 sites: Osaka, Fukuoka"]),
        (
            "ja",
            [
                "全 3 サイトのうち 2 サイト: Tokyo、Osaka",
                "全 3 サイトのうち 2 サイト: Osaka、Fukuoka",
            ],
        ),
    ],
)
def test_a_page_with_some_of_the_sites_names_them(language: str, expected: list[str]) -> None:
    picture = Diagram(assessed(DESIGNS["chain"]), language)
    totals = {
        "en": "(whole design: 5 hosts, 1 system)",
        "ja": "(設計全体: ホスト 5 台、1 システム)",
    }
    assert titles(picture) == [f"{title}\u2002{totals[language]}" for title in expected]


@pytest.mark.parametrize("branches", [1, 4, pytest.param(7, marks=pytest.mark.slow)])
def test_a_title_counts_the_sites_that_its_page_shows(branches: int) -> None:
    picture = star(branches)
    sites = ["Head", *(f"B{number}" for number in range(branches))]
    assert (len(picture.pages) > 1) == (branches > 3)
    for index, title in enumerate(titles(picture)):
        shown = names_on_page(picture, index, sites)
        assert re.findall(r"(\d+) (?:of \d+ )?sites", title) == [str(len(shown))]
        assert {site for site in sites if site in title} <= shown


@pytest.mark.parametrize("small", [0, 3])
def test_a_missed_cluster_is_named_only_on_its_own_page(small: int) -> None:
    picture = star(4, too_small=(small,))
    first, *later = titles(picture)
    assert first.startswith("Not met")
    assert f"B{small}" in first
    assert names_on_page(picture, 0, [f"B{small}"])
    assert later
    assert all(" of 5 sites: " in title for title in later)


def test_a_later_page_names_only_its_own_systems_that_miss() -> None:
    picture = star(4, limited=(0, 1, 2, 3))
    tills = [f"Till{number}" for number in range(4)]
    assert len(picture.pages) > 1
    for index, title in list(enumerate(titles(picture)))[1:]:
        assert {till for till in tills if till in title} == names_on_page(picture, index, tills)


def test_a_page_with_some_of_the_clusters_counts_them() -> None:
    picture = Diagram(
        assessed(
            """
sites:
- {name: Hall, host_release: 2025, shared_storage: {iscsi: yes},
   clusters: {plan: 'A: 2; B: 2; C: 2; D: 2; E: 2'}}
workloads:
"""
            + "".join(
                f"- {{name: S{n}, site: Hall, cluster: {n}, product: other, {SIZE}}}\n"
                for n in "ABCDE"
            )
        ),
        "en",
    )
    assert len(picture.pages) > 1
    for index, title in enumerate(titles(picture)):
        shown = names_on_page(picture, index, [f"S{name}" for name in "ABCDE"])
        assert title.startswith(f"{len(shown)} of 5 clusters: Hall / ")


def test_a_page_with_all_hosts_but_not_all_systems_says_so() -> None:
    # Nine ways of protection need nine rows, and a page has eight.
    kinds = [
        "other",
        "other, deployment: vendor",
        "ad-domain-controller, instances: 2",
        "sql-server, deployment: fci",
        "sql-server, deployment: ag",
        "web-server, stateful: no, instances: 3, wishes: {guest_layer: guest-nlb}",
        *(
            f"other, {REPLICA[:-1]}, replica_interval: {interval}}}"
            for interval in ("30-seconds", "5-minutes", "15-minutes")
        ),
    ]
    hosts = "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
    text = f"sites: [{{name: Main, {hosts}}}, {{name: Far, role: dr, {hosts}}}]\nworkloads:\n"
    for number, kind in enumerate(kinds):
        text += f"- {{name: S{number}, site: Main, product: {kind}, {SIZE}}}\n"
    picture = Diagram(assessed(text), "en")
    first, second = titles(picture)
    assert first.startswith("6 hosts at 2 sites run 9 systems")
    assert first.endswith("(some on other pages)")
    assert second.startswith("1 of 2 sites: Main")
