"""Size and number of hosts: worked examples, the catalogue, and properties over seeded estates."""

import json
import random
from dataclasses import replace
from itertools import product

import pytest

from cli.main import main
from documents.chapters.sizing_table import sizing_table
from documents.report import report
from facts.cluster_plan import cluster_plan_of_site, format_cluster_plan
from facts.design_file import parse, write
from facts.host_catalogue import design_with_host_catalogue, parse_catalogue
from hyperv_ha_advisor import DesignError, load
from knowledge.estate.assessment.evaluate import evaluate
from knowledge.estate.assessment.utilisation import utilisation_by_cluster
from knowledge.search.proposals.variants import taken
from tests.support.designs.open_estates import (
    S2D,
    SAN,
    clusters,
    estate,
    judged,
    machines,
    proposed,
)
from tests.support.long_proofs import thinned
from tests.support.outputs.rationale import rows

MODELS = "- {name: 'R: 1', sockets: 2, cores_per_socket: [10, 20, 40], memory_gb: [200, 400, 900]}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "hosts"),
    [
        ({"host_memory": 1024, "host_cores": 64, "growth_percent": 0}, 3),  # 1,920 GB on two
        ({"host_memory": 256, "growth_percent": 0}, 9),  # 8 machines a host
        ({"host_memory": 256, "spare_hosts": 2}, 11),
        ({"host_memory": 256, "growth_percent": 100}, 16),
        ({"host_memory": 1024, "host_cores": 32, "vcpu_per_core": 1}, 10),  # 240 ÷ 0.9, 30 each
    ],
)
def test_a_stated_size_sets_the_number(site, hosts):
    result = proposed(estate(SAN | site, APP=machines(60, 4, 32)))
    (cluster,) = clusters(result)
    assert (cluster.hosts, cluster.host.memory_gb) == (hosts, site["host_memory"])
    assert result.status == "met"


def test_a_large_or_wide_machine_gets_larger_hosts_not_more():
    (cluster,) = clusters(proposed(estate(SAN, BIG=machines(1, 48, 768), APP=machines(1, 2, 4))))
    assert (cluster.hosts, cluster.host.cores, cluster.host.installed_memory_gb) == (2, 24, 1024)


def test_a_machine_beyond_the_catalogue_is_not_met():
    result = proposed(estate(SAN, BIG=machines(1, 4, 9000)))
    assert clusters(result)[0].hosts == 2
    assert "machine-too-large" in {row.reason for row in result.assessment.rows}


def test_512_gb_for_machines_take_a_larger_server():
    (cluster,) = clusters(proposed(estate(SAN | {"host_memory": 512}, APP=machines(2, 2, 4))))
    assert cluster.host.installed_memory_gb == 768


@pytest.mark.parametrize(
    ("hosts", "count", "tb", "drives"), [(3, 135, 18.2, (6, 3840)), (7, 1157, 155.3, (10, 7680))]
)
def test_drives_of_a_three_way_mirror(hosts, count, tb, drives):
    # the disks and a checkpoint of 30 GB fill 80 %
    site = S2D | {"host_count": hosts, "growth_percent": 0}
    result = proposed(estate(site, APP=machines(count, 1, None, 100)))
    (cluster,) = clusters(result)
    assert (
        round(result.assessment.capacities["A-1"].space.needed.maximum_bytes_needed / 1e12, 1) == tb
    )
    assert (cluster.hosts, (cluster.host.drives, cluster.host.drive_gb)) == (hosts, drives)


@pytest.mark.parametrize(("spare", "status", "headroom"), [(1, "met", 20), (2, "not-met", -20)])
def test_headroom_is_counted_without_the_spare_hosts(spare, status, headroom):
    site = SAN | {"host_count": 4, "host_memory": 100, "host_cores": 32, "spare_hosts": spare}
    result = proposed(estate(site, APP=machines(24, 2, 10)))
    use = utilisation_by_cluster(result.assessment)["A-1"]
    assert (result.status, use.limiting_resource.resource, use.headroom_percent) == (
        status,
        "memory",
        headroom,
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("count", "processors", "memory", "resource"),
    [(4, 30, 300, "memory"), (40, 3, 30, "processors"), (4, 40, 300, "processors")],
)
def test_memory_sets_the_size_where_only_whole_machines_do(count, processors, memory, resource):
    # no host holds two machines of 300 GB; three hosts carry 120 processors, but not 160
    site = SAN | {"host_count": 5, "host_memory": 512, "host_cores": 24, "vcpu_per_core": 2}
    result = proposed(estate(site, APP=machines(count, processors, memory)))
    assert result.status == "met"
    assert utilisation_by_cluster(result.assessment)["A-1"].limiting_resource.resource == resource
    on_screen = "".join(sizing_table(result.assessment, "en")).rsplit("|", 2)[1]
    assert resource in on_screen.lower()
    # The processors have the highest use, so the rationale has to say when memory sets the size.
    text = report(result.advice, "en")
    fullest = max(rows(text, "Resource", "Use"), key=lambda row: int(row["Use"].split()[0]))
    assert fullest["Resource"].startswith("Processors")
    reasons = ("sets the size of the memory", "Fewer hosts would have enough memory in total")
    assert any(reason in text for reason in reasons) == (resource == "memory")


def test_own_models_are_used_and_travel_with_the_design(tmp_path):
    design, models, output = (tmp_path / name for name in ("d.yaml", "m.yaml", "out.json"))
    design.write_text(write(estate(SAN, APP=machines(10, 2, 16))), encoding="utf-8")
    models.write_text(MODELS, encoding="utf-8")
    assert main(["assess", str(design), "--catalogue", str(models), "-o", str(output)]) == 0
    (cluster,) = json.loads(output.read_bytes())["clusters"]
    keys = ("model", "cores_per_host", "installed_memory_gb_per_host", "memory_gb_per_host")
    assert [cluster[key] for key in keys] == ["R: 1", 20, 200, 180]
    saved = parse(write(load(design, catalogue=models))).design
    assert clusters(proposed(saved))[0].host.model == "R: 1"
    models.write_text(MODELS.replace("200", "much"), encoding="utf-8")
    with pytest.raises(DesignError, match="memory_gb"):
        load(design, catalogue=models)


@pytest.mark.parametrize(
    "text",
    ["", "[]", "a: b", "- {name: R}", MODELS.replace("2,", "0,"), MODELS[:-1] + ", drives: 4}"],
)
def test_a_faulty_catalogue_is_refused(text):
    assert parse_catalogue(text)[1]


def random_machines(source, count):
    sizes = ((1, 2, 4, 8), (2, 4, 8, 16, 64), (60, 200, 900))
    return [tuple(map(source.choice, sizes)) for _ in range(count)]


@pytest.mark.slow
@pytest.mark.parametrize(
    "count", thinned([2, 3, 7, 20, 45, 90, 170, 333, 600, 1100, 2300, 5000], 2)
)
def test_the_proposal_passes_and_one_host_fewer_does_not(count):
    source = random.Random(count)
    storage, spare = source.choice((SAN, S2D)), source.choice((1, 2))
    site = storage | {"spare_hosts": spare, "growth_percent": source.randint(1, 50)}
    site |= source.choice(({}, {"host_memory": 700}, {"vcpu_per_core": 6}))
    result = proposed(estate(site, APP=random_machines(source, count)))
    assert result.status == "met"
    counts = [cluster.hosts for cluster in clusters(result)]
    assert max(counts) <= 16
    if storage is S2D and counts == [3]:
        return  # the minimum of a three-way mirror
    fixed = taken(result.advice.design)
    fewer = {"host_count": counts[0] - 1}
    if plan := list(cluster_plan_of_site(fixed, "A")):
        last = counts.count(counts[0]) - 1
        plan[last] = replace(plan[last], hosts=counts[0] - 1)
        fewer = {"clusters.plan": format_cluster_plan(plan)}
    assert judged(fixed, fewer).status in ("not-met", "at-risk")


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_nothing_lighter_in_the_catalogue_passes(seed):
    source = random.Random(seed)
    design = estate(SAN | {"growth_percent": 0}, APP=random_machines(source, 10 + 22 * seed))
    result = proposed(design_with_host_catalogue(design, parse_catalogue(MODELS)[0]))
    (chosen,), weights = clusters(result), {}
    for hosts, cores, installed in product(range(2, 9), (20, 40, 80), (200, 400, 900)):
        weights[hosts, cores, installed] = hosts * (32 + cores + installed / 64)

    def passes(hosts, cores, installed):
        host = replace(chosen.host, cores=cores, memory_gb=installed * 94 // 100 - 8)
        other = {"A-1": replace(chosen, hosts=hosts, host=host)}
        return evaluate(replace(result.assessment.blueprint, clusters=other)).status == "met"

    best = next(option for option in sorted(weights, key=weights.get) if passes(*option))
    assert best == (chosen.hosts, chosen.host.cores, chosen.host.installed_memory_gb)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("count", "vcpu", "gb", "tib", "most_hosts", "most_cores"),
    [
        (40, 164, 676, 10.7, 3, 96),
        (300, 1294, 5544, 105.7, 7, 576),
        (2000, 8174, 34844, 629.8, 39, 3328),
    ],
)
def test_no_larger_than_other_sizers_propose(count, vcpu, gb, tib, most_hosts, most_cores):
    """Estates with the totals that other tools were given: their median hosts, ODIN's cores."""
    sizes = [((vcpu + n) // count, gb / count, tib * 1024 / count) for n in range(count)]
    result = proposed(estate(S2D, APP=sizes))
    assert result.status == "met"
    assert sum(item.hosts for item in clusters(result)) <= most_hosts
    assert sum(item.hosts * item.host.cores for item in clusters(result)) <= most_cores
