"""After signing, a change keeps the host model and offers the cheaper one."""

import random
from dataclasses import replace

import pytest

from cli.main import main
from facts.design_file import write
from knowledge.search.cheaper_model import cheaper_hosts_if_unsigned
from knowledge.search.comparison.signing import signed
from tests.support.designs.open_estates import (
    S2D,
    SAN,
    clusters,
    estate,
    machines,
    proposed,
    with_recovery_site,
)
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import thinned
from tests.support.screens.screen_driver import design_of, opened, take

# 232 or 954 GB for machines
MODELS = "- {name: R, sockets: 1, cores_per_socket: [16], memory_gb: [256, 1024]}"
GROWN = machines(40, 1, 20)


def signatures(result):
    return signed(result.advice, "1", AS_OF).signed


def after_signing(sizes, answers=None):
    """Return a changed design that was signed with 200 GB of machines on two small hosts."""
    site = SAN | {"growth_percent": 0}
    first = replace(estate(site, APP=machines(10, 1, 20)), answers={"host_catalogue": MODELS})
    later = estate(site | (answers or {}), APP=sizes)
    return replace(later, answers=first.answers, signed=signatures(proposed(first)))


def hosts(design):
    return [(c.hosts, c.host.installed_memory_gb) for c in clusters(proposed(design))]


@pytest.mark.slow
def test_more_machines_get_more_of_the_signed_hosts_and_an_offer():
    design = after_signing(GROWN)
    assert hosts(design) == [(5, 256)]  # 11 machines on a host, and a spare
    assert hosts(replace(design, signed=())) == [(2, 1024)]
    taken = cheaper_hosts_if_unsigned(proposed(design).advice).design
    assert hosts(taken) == [(2, 1024)]
    assert cheaper_hosts_if_unsigned(proposed(taken).advice) is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sizes", "answers", "installed"),
    [
        (machines(1, 1, 232), {}, 256),
        (machines(1, 1, 233), {}, 1024),
        (GROWN, {"host_count": 5}, 256),
        (GROWN, {"host_count": 4}, 1024),
        (GROWN, {"clusters.max_hosts": 4}, 1024),
        (GROWN, {"host_memory": 900}, 1024),
    ],
)
def test_the_model_stays_only_while_it_can_carry_the_load(sizes, answers, installed):
    result = proposed(after_signing(sizes, answers))
    assert [c.host.installed_memory_gb for c in clusters(result)] == [installed]
    assert cheaper_hosts_if_unsigned(result.advice) is None


@pytest.mark.slow
@pytest.mark.parametrize(("count", "expected"), [(6, (2, 64)), (10, (1, 192))])
def test_the_model_is_not_kept_at_the_price_of_a_cluster(count, expected):
    # the signed host of 64 GB holds four machines, and three hosts would be a cluster
    first, later = (with_recovery_site({}, machines(n, 2, 12, 100)) for n in (3, count))
    assert hosts(replace(later, signed=signatures(proposed(first))))[1] == expected


def test_a_renamed_site_keeps_its_model():
    design = after_signing(GROWN)
    (site,), (workload,) = design.sites, design.workloads
    moved = replace(workload, answers=workload.answers | {"site": "B"})
    assert hosts(replace(design, sites=(replace(site, name="B"),), workloads=(moved,))) == [
        (5, 256)
    ]


@pytest.mark.slow
@pytest.mark.parametrize("verb", ["propose", "compare"])
def test_commands_name_the_answers_that_take_the_offer(verb, tmp_path, capsys):
    path = tmp_path / "design.yaml"
    path.write_text(write(after_signing(GROWN)), encoding="utf-8")
    main([verb, str(path)])
    assert "A: `host_memory` = 954" in capsys.readouterr().out


@pytest.mark.slow
@pytest.mark.parametrize("screen", ["overview", "variants"])
def test_a_click_takes_the_offer(screen):
    at = opened("en", after_signing(GROWN), screen)
    take(at, "cheaper-model")
    assert not at.exception
    assert hosts(design_of(at)) == [(2, 1024)]


def random_design(source, sizes):
    if source.random() < 0.5:
        return with_recovery_site(source.choice(({}, S2D, {"spare_hosts": 1})), sizes)
    return estate(source.choice(({}, SAN, S2D)), APP=sizes, WEB=machines(4, 2, 8, 50, "DMZ"))


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(5), 3))
def test_signing_changes_nothing_and_growth_keeps_every_model(seed):
    source = random.Random(seed)
    size = (source.randint(1, 8), source.randint(4, 48), source.randint(50, 900))
    sizes = machines(source.randint(3, 90), *size)
    design = random_design(random.Random(seed), sizes)
    first = proposed(design)
    versions = signatures(first)
    assert (
        proposed(replace(design, signed=versions)).assessment.order_items
        == first.assessment.order_items
    )
    grown = random_design(random.Random(seed), sizes + machines(12, *size))
    later = proposed(replace(grown, signed=versions))
    assert later.status == first.status
    for was, now in zip(clusters(first), clusters(later), strict=True):
        assert (now.host.cores, now.host.memory_gb) == (was.host.cores, was.host.memory_gb)
