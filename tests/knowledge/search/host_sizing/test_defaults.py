"""What is proposed and ordered where the design is silent, each beside its nearest neighbour."""

import random
from dataclasses import replace
from pathlib import Path

import pytest

from documents.chapters.sizing_table import sizing_table
from documents.report import report
from facts.design import Design, Entity, Link
from hyperv_ha_advisor import load
from knowledge.estate.assessment.utilisation import utilisation_by_cluster
from knowledge.search.changes import Point, design_with_changes
from knowledge.search.proposals.variants import recommended
from knowledge.text.estate.order import order_tables_by_site
from tests.support.designs.open_estates import AS_OF, S2D, SAN, clusters, estate, machines, proposed
from tests.support.long_proofs import thinned

DESIGNS = Path(__file__).with_name("designs")


def proposed_with(name, entity="site", subject="", answers=None):
    changes = [(Point(entity, (subject,), key), value) for key, value in (answers or {}).items()]
    return proposed(design_with_changes(load(DESIGNS / f"{name}.yaml"), changes))


def ordered(result, kind, site=None):
    items = (item for item in result.assessment.order_items if site in (None, item.site))
    return [(item.of, item.count) for item in items if item.kind == kind]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "memory", "processors", "edition"),
    [
        ("2022", 512, 16, "enterprise"),
        ("2022", 160, 24, "standard"),  # the buffer pool, and room for Windows
        ("2022", 256, 16, "enterprise"),
        ("2025", 256, 32, "standard"),
        ("2022", 128, 32, "enterprise"),
        ("2014", 128, 16, "standard"),
        ("2014", 128, 20, "enterprise"),
        ("2012", 128, 16, "enterprise"),
        ("unknown", 256, 16, "enterprise"),
    ],
)
def test_the_edition_of_sql_server_follows_its_size(release, memory, processors, edition):
    answers = {"product_release": release, "memory": memory, "processors": processors}
    result = proposed_with("sql-standard-memory", "workload", "DB", answers)
    assert [of for of, _ in ordered(result, "sql-licence")] == [edition]
    assert all(list(order_tables_by_site(result.assessment, language)) for language in ("en", "ja"))


@pytest.mark.parametrize(
    ("memory", "processors", "status", "limits"),
    [(512, 16, "at-risk", [128]), (128, 32, "at-risk", [24]), (128, 24, "met", [])],
)
def test_a_stated_standard_edition_is_at_risk_beyond_its_limits(memory, processors, status, limits):
    answers = {"sql_edition": "standard", "memory": memory, "processors": processors}
    result = proposed_with("sql-standard-memory", "workload", "DB", answers)
    rows = [row for row in result.assessment.rows if row.reason.startswith("enterprise-for")]
    assert (result.status, [dict(row.values)["limit"] for row in rows]) == (status, limits)


def test_large_hosts_of_a_divided_site_get_rdma():
    result = proposed_with("rdma-lost")
    assert len(clusters(result)) > 1
    for cluster in clusters(result):
        assert "rdma-25" in {port.speed for port in cluster.host.ports}


def test_small_hosts_of_a_divided_site_get_none():
    site = {"shared_storage.s2d": "yes", "clusters.plan": "general: 3; DMZ: 3"}
    design = estate(site, {"WEB": {"cluster": "DMZ"}}, APP=machines(4, 2, 8), WEB=machines(2, 2, 8))
    assert {of for of, _ in ordered(proposed(design), "host-port")} == {"10g"}


@pytest.mark.slow
@pytest.mark.parametrize(("instances", "hosts"), [(2, 2), (13, 3)])
def test_a_branch_is_sized_by_its_own_machines(instances, hosts):
    # this RTO asks for a cluster
    answers = {"instances": instances, "disk_gb": 600 // instances, "tolerated.outage": 900}
    result = proposed_with("branch-cluster", "workload", "SHOP", answers)
    (branch,) = result.assessment.blueprint.clusters_at("Branch")
    assert (branch.hosts, result.status) == (hosts, "met")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "hosts"),
    [
        ({}, 2),
        ({"witness.share": "outside"}, 2),
        ({"wishes.witness": "none", "wishes.pool_resiliency": "none"}, 2),
        ({"witness.share": "none"}, 3),
    ],
)
def test_only_a_real_constraint_on_the_witness_takes_a_third_host(answers, hosts):
    (cluster,) = clusters(proposed(estate(answers, APP=machines(3, 2, 8, 100))))
    assert cluster.hosts == hosts


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(8), 2))
def test_an_unrelated_small_site_changes_no_other_proposal(seed):
    source = random.Random(seed)
    count, disk = source.choice((3, 10, 30, 120)), source.choice((100, 1500, 9000))
    design = estate({}, APP=machines(count, 4, source.choice((8, 16)), disk))
    site = Entity("B", {"host_release": source.choice(("2025", "2022", "2012R2"))})
    sizes = {"instances": source.randint(1, 4), "memory": 8, "processors": 2, "disk_gb": 100}
    shop = Entity("SHOP", {"site": "B", "product": "other", "guest_system": "2012R2", **sizes})
    both = replace(design, sites=(*design.sites, site), workloads=(*design.workloads, shop))
    alone, together = proposed(design), proposed(both)
    assert together.advice.design.proposed["site:A"] == alone.advice.design.proposed["site:A"]
    (branch,) = together.assessment.blueprint.clusters_at("B")
    assert (branch.hosts, branch.clustered) == (2, True)


def site_of(name, source):
    """A large open site with its workload; old releases and large disks speak against S2D."""
    site = {"host_release": source.choice(("2025", "2025", "2012R2"))}
    site |= source.choice(({}, {}, {"shared_storage.iscsi": "no"}, {"host_count": 20}))
    sizes = {"instances": source.choice((14, 30, 60)), "memory": 16, "processors": 4}
    sizes["disk_gb"] = source.choice((100, 100, 9000))
    answers = {"site": name, "product": "other", "guest_system": "2012R2", **sizes}
    return Entity(name, site), Entity(f"APP {name}", answers)


def proposals(*parts):
    sites, workloads = zip(*parts, strict=True)
    return recommended(Design(sites=sites, workloads=workloads), AS_OF).design.proposed


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(6), 4))
def test_an_unrelated_large_site_changes_no_other_proposal(seed):
    source = random.Random(seed)
    first, second = site_of("A", source), site_of("B", source)
    assert proposals(first, second) == {**proposals(first), **proposals(second)}


def test_the_recovery_site_of_another_site_moves_no_witness():
    alone = estate({}, {"APP": {"survive.site": "no"}}, APP=machines(3, 2, 8, 100))
    sites = (Entity("B", {"host_release": "2025"}), Entity("C", {"role": "dr"}))
    copied = Entity("ERP", {"site": "B", "product": "other", "second_copy.site": "C"})
    both = replace(alone, sites=(*alone.sites, *sites), workloads=(*alone.workloads, copied))
    assert recommended(both, AS_OF).design.proposed["site:A"]["witness.share"] == "device"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("copy", "kinds"),
    [("hyper-v-replica", ["iscsi", "s2d"]), ("array-replication", ["iscsi", "iscsi"])],
)
def test_sites_share_their_storage_only_for_copies_of_volumes(copy, kinds):
    """The 540 TB at A would take more hosts for their drives than an array costs."""
    sizes = {"product": "other", "memory": 16, "processors": 2}
    copied = {"survive.site": "yes", "second_copy.site": "A", "wishes.second_copy": copy}
    design = Design(
        sites=(Entity("A", {"host_release": "2025"}), Entity("B", {"host_release": "2025"})),
        links=(Link(("A", "B"), {"replica_mbps": 10000, "round_trip": "up-to-5"}),),
        workloads=(
            Entity("ARCHIVE", {"site": "A", "instances": 60, "disk_gb": 9000, **sizes}),
            Entity("APP", {"site": "B", "instances": 30, "disk_gb": 100, **sizes, **copied}),
        ),
    )
    assert [cluster.storage.kind for cluster in clusters(proposed(design))] == kinds


@pytest.mark.slow
@pytest.mark.parametrize(
    ("role", "count", "hosts"), [({}, 18, 1), ({"role": "dr"}, 18, 1), ({}, 54, 2)]
)
def test_standalone_hosts_for_copies_are_not_as_many_as_a_pool_takes(role, count, hosts):
    """216 GB fit one host; above 50 machines there are two. Never three."""
    copied = {"survive.site": "yes", "second_copy.site": "B"}
    design = estate({}, {"APP": copied}, APP=machines(count, 1, 216 // count, 120))
    other = Entity("B", {"host_release": "2025", **role})
    result = proposed(replace(design, sites=(*design.sites, other)))
    (cluster,) = result.assessment.blueprint.clusters_at("B")
    assert (cluster.hosts, cluster.clustered) == (hosts, False)


@pytest.mark.parametrize(("hosts", "switches"), [(1, 1), (2, 2)])
def test_a_single_host_needs_no_pair_of_switches(hosts, switches):
    answers = {"APP": {"survive.host": "no"}}
    result = proposed(estate({"host_count": hosts}, answers, APP=machines(3, 2, 8, 100)))
    assert max(port.switch for port in clusters(result)[0].host.ports) == switches
    assert [count for _, count in ordered(result, "switch")] == [switches]


@pytest.mark.parametrize(
    ("method", "standing", "hosts", "expected"),
    [
        ("load-balancer", "no", 2, [("", 2)]),
        ("load-balancer", "no", 1, [("", 1)]),
        ("guest-nlb", "no", 2, []),
        ("load-balancer", "yes", 2, []),
    ],
)
def test_a_chosen_load_balancer_is_ordered(method, standing, hosts, expected):
    farm = {"product": "web-server", "deployment": "farm", "wishes.guest_layer": method}
    farm |= {"survive.guest-system": "yes"}
    site = SAN | {"standing": standing, "host_count": hosts}
    result = proposed(estate(site, {"WEB": farm}, WEB=machines(2, 2, 8, 100)))
    assert result.assessment.blueprint.workloads["WEB"].guest_layer == method
    assert ordered(result, "load-balancer") == expected
    assert all(list(order_tables_by_site(result.assessment, language)) for language in ("en", "ja"))


def disk_row(result, cluster="P-1"):
    rows = result.assessment.rows
    return next(row for row in rows if (row.cluster, row.measure) == (cluster, "disk"))


@pytest.mark.parametrize(
    ("changed_gb", "needed", "status"),
    [
        (30, 3985, "met"),  # (3,000 + 8 of memory + 2 × 90) ÷ 0.8
        (700, 8260, "at-risk"),  # a checkpoint of 2,100 and logs that stop at 1,500
    ],
)
def test_the_disk_reserve_follows_the_changes(changed_gb, needed, status):
    result = proposed_with(
        "disk-reserve", "workload", "Files", {"second_copy.changed_gb": changed_gb}
    )
    row = disk_row(result)
    assert (row.status, dict(row.values)["with_reserve"]) == (status, needed)
    assert (result.status == "met") == (status == "met")


@pytest.mark.parametrize(
    ("percent", "needed", "status"), [(0, 3008, "met"), (50, 6016, "met"), (75, 12032, "at-risk")]
)
def test_a_stated_disk_reserve_replaces_ours(percent, needed, status):
    row = disk_row(proposed_with("disk-reserve", "site", "P", {"volume_reserve_percent": percent}))
    assert (row.status, dict(row.values)["with_reserve"]) == (status, needed)


@pytest.mark.parametrize(("site", "needed"), [({}, 1635), ({"daily_change_percent": 2}, 1335)])
def test_the_changes_of_a_site_size_the_checkpoint(site, needed):
    result = proposed(estate(SAN | site | {"volume_gb": 2000}, APP=machines(1, 2, 8, 1000)))
    assert dict(disk_row(result, "A-1").values)["with_reserve"] == needed


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(16))
def test_proposed_hosts_keep_a_reserve(seed):
    source = random.Random(seed)
    site = source.choice((SAN, S2D)) | {"spare_hosts": source.choice((1, 2))}
    site |= source.choice(({}, {}, {"host_memory": 700}, {"host_count": 6}))
    sizes = ((1, 2, 4, 8), (2, 4, 8, 16, 64), (60, 200, 900))
    listed = [tuple(map(source.choice, sizes)) for _ in range(source.randint(3, 250))]
    result = proposed(estate(site, APP=listed))
    assert result.status == "met"
    assert all(
        use.headroom_percent >= 10 for use in utilisation_by_cluster(result.assessment).values()
    )
    assert "10 % kept in reserve" in "".join(sizing_table(result.assessment, "en"))


@pytest.mark.parametrize(
    ("site", "hosts", "terabytes"),
    [
        # 1,920 GB on hosts of 256; 7,950 GB of disks, memory and checkpoint ÷ 0.8 = 10.7 TB
        ({}, 10, 12),
        ({"growth_percent": 0}, 9, 11),
        ({"host_count": 9, "host_cores": 32}, 9, 12),
    ],
)
def test_no_growth_and_stated_hosts_are_taken_at_their_word(site, hosts, terabytes):
    result = proposed(estate(SAN | site | {"host_memory": 256}, APP=machines(60, 4, 32, 100)))
    assert (result.status, clusters(result)[0].hosts) == ("met", hosts)
    assert ordered(result, "array-capacity") == [("fc-san", terabytes)]
    assert ("kept in reserve" in "".join(sizing_table(result.assessment, "en"))) == (not site)


@pytest.mark.slow
@pytest.mark.parametrize(("memory", "marked"), [(8, True), (12, False)])
def test_typical_sizes_are_marked_in_the_documents(memory, marked):
    # the starting values of an application server, kept when it became Exchange
    sizes = {"product": "exchange", "processors": 2, "memory": memory, "disk_gb": 100}
    design = estate(SAN, {"MAIL": sizes}, MAIL=[])
    by_role = replace(design.workload("MAIL"), typical_size=True)
    result = proposed(replace(design, workloads=(by_role,)))
    wordings = (
        ("en", "typical starting values", "typical values"),
        ("ja", "目安の初期値", "目安の値"),
    )
    for language, typical, in_document in wordings:
        (order,) = order_tables_by_site(result.assessment, language)
        notes = [note.text for _, sentences in order.explanations for note in sentences]
        assert any("MAIL" in note and typical in note for note in notes) == marked
        assert (in_document in report(result.advice, language)) == marked
