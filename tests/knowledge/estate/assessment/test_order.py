"""The order list and its licences, against examples worked by hand."""

from dataclasses import replace
from decimal import Decimal

import pytest

from knowledge.estate.assessment.evaluate import assessment_of, evaluate
from knowledge.estate.assessment.ordering.prices import total
from knowledge.search.proposals.variants import recommended, taken, variants
from knowledge.text.estate.order import order_tables_by_site
from tests.support.designs.sized_designs import AS_OF, sized_design
from tests.support.finished_designs import finished

PAIR = {"host_count": 2, "host_cores": 16}
ALONE = {"host_count": 1, "host_cores": 16, "shared_storage": None}
COPIED = {"survive": {"site": True}, "second_copy": {"site": "B"}}
SQL = {"product": "sql-server", "product_release": 2022, "processors": 8}
GROUP = {**SQL, "deployment": "ag", "instances": 2}


def assessed(parts, prices=None, **assurance):
    answers = {f"software_assurance.{key}": value for key, value in assurance.items()}
    prices = {code: Decimal(price) for code, price in (prices or {}).items()}
    design = replace(sized_design(parts), answers=answers, prices=prices)
    return assessment_of(recommended(design, AS_OF))


def lines(assessment, kind, site=None):
    items = (item for item in assessment.order_items if site in (None, item.site))
    return [(item.of, item.count) for item in items if item.kind == kind]


def basis(assessment):
    assert list(order_tables_by_site(assessment, "ja"))
    topics = (
        topic for order in order_tables_by_site(assessment, "en") for topic in order.explanations
    )
    return " ".join(sentence.text for _, sentences in topics for sentence in sentences)


@pytest.mark.parametrize(
    ("sockets", "cores", "guests", "edition", "expected"),
    [
        (2, 12, 2, "standard", 16),
        (4, 32, 10, "standard", 160),
        (4, 32, 10, "datacenter", 32),
        (4, 16, 4, "standard", 64),
    ],
)
def test_one_host(sockets, cores, guests, edition, expected):
    app = {"instances": guests, "survive": {"host": False}}
    blueprint = assessed({"A": {**ALONE, "host_edition": edition}, "APP": app}).blueprint
    (cluster,) = blueprint.clusters.values()
    cluster = replace(cluster, host=replace(cluster.host, sockets=sockets, cores=cores))
    result = evaluate(replace(blueprint, clusters={cluster.name: cluster}))
    assert lines(result, "windows-licence") == [(edition, expected)]


@pytest.mark.parametrize(
    ("app", "expected", "shown"),
    [
        ({"instances": 6}, ("standard", 96), "2 × 16 × 3 = 96"),
        ({"instances": 10}, ("standard", 160), "USD 11,760 for Standard and USD 13,542"),
        ({"instances": 11}, ("datacenter", 32), "USD 14,112 for Standard"),
        ({"instances": 10, "processors": 2}, ("standard", 160), "by VM instead: 80 cores"),
        (
            {"instances": 10, "guest_system": "linux"},
            ("standard", 32),
            "run no Windows Server guest",
        ),
        ({"gpu": "shared"}, ("datacenter", 32), "GPUs in a cluster need Datacenter"),
    ],
)
def test_two_clustered_hosts(app, expected, shown):
    result = assessed({"A": PAIR, "APP": app})
    assert lines(result, "windows-licence") == [expected]
    assert result.blueprint.clusters_at("A")[0].host.edition == expected[0]
    assert shown in basis(result)


@pytest.mark.parametrize(
    ("assurance", "others", "expected"),
    [
        ("yes", {}, []),
        ("no", {}, [("standard", 80)]),
        ("yes", {"BACKUP": {"site": "B", "survive": {"host": False}}}, [("datacenter", 16)]),
    ],
)
def test_only_a_pure_replica_host_is_exempt(assurance, others, expected):
    result = assessed({"B": ALONE, "APP": {**COPIED, "instances": 10}, **others}, windows=assurance)
    assert lines(result, "windows-licence", "B") == expected


def test_a_stretched_cluster_licenses_and_equips_both_locations():
    places = {"witness": {"two_places": True}, "places": {"replication": "array"}}
    site = {"host_count": 4, "host_cores": 16, "existing": {"witness_device": "yes"}, **places}
    result = assessed({"A": site, "APP": {"instances": 12}}, windows="yes")
    assert lines(result, "windows-licence") == [("datacenter", 64)]
    assert lines(result, "storage-system") == [("fc-san", 2)]


def test_licences_follow_the_newest_guest():
    text = basis(assessed({"A": {"host_release": 2022}, "APP": {"guest_system": 2025}}))
    assert "Windows Server 2025, so the licences must be of that version" in text
    assert "Automatic activation does not cover" in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("database", "assurance", "expected", "shown"),
    [
        ({**SQL, "deployment": "standalone", "processors": 2}, "yes", ("standard", 4), "USD 7,890"),
        (GROUP, "yes", ("standard", 8), "USD 15,780"),
        (GROUP | COPIED, "yes", ("enterprise", 8), "USD 60,492"),
        (GROUP | COPIED | {"readable_secondaries": 1}, "yes", ("enterprise", 16), "USD 120,984"),
        (GROUP, "no", ("enterprise", 32), "all cores of every host"),
        (GROUP | {"product_release": 2019}, "no", ("standard", 32), "every VM and replica"),
    ],
)
def test_sql_server(database, assurance, expected, shown):
    sites = dict.fromkeys("AB" if "second_copy" in database else "A", PAIR)
    result = assessed({**sites, "DB": database}, sql=assurance)
    assert lines(result, "sql-licence") == [expected]
    assert shown in basis(result)


def test_thirty_sql_machines_by_machine_or_by_host():
    single = {**SQL, "deployment": "standalone"}
    small, large = {**single, "processors": 2, "instances": 11}, {**single, "instances": 19}
    result = assessed({"A": {"host_count": 14, "host_cores": 32}, "S": small, "L": large})
    assert lines(result, "sql-licence") == [("standard", 196)]
    assert "Enterprise × 448" in basis(result)


def test_fibre_channel_site_can_be_quoted():
    result = assessed({"APP": {}})
    assert lines(result, "hba-port") == [("fc", 3 * 2)]
    assert ("fc", 3 * 2 + 4) in lines(result, "switch-port")
    assert lines(result, "array-capacity") == [("fc-san", 22)]  # 20,000 GiB are 21.5 TB


def test_drives_have_count_and_size():
    pool = {
        "shared_storage": {"fc-san": False, "s2d": True},
        "s2d": {"drives": 6, "drive_gb": 3840},
    }
    result = assessed({"A": pool, "APP": {}})
    assert ("drive/flash/3840gb", 18) in [
        (item.price_code, item.count) for item in result.order_items
    ]
    assert "69.1 TB raw and 19.2 TB usable" in basis(result)


@pytest.mark.parametrize(
    ("copy", "kind"),
    [("backup-restore", "backup-capacity"), ("azure-site-recovery", "azure-capacity")],
)
def test_offsite_copies_are_ordered(copy, kind):
    app = {"instances": 3, "disk_gb": 1000, "survive": {"site": True}}
    site = {"offsite": {"azure": True, "backup": True}}
    result = assessed({"A": site, "APP": {**app, "wishes": {"second_copy": copy}}})
    assert lines(result, kind) == [("", 4)]  # 3,000 GiB are 3.2 TB


def test_existing_equipment_is_not_ordered():
    assert assessed({"A": {"standing": True}, "APP": {}}).order_items == ()
    reused = {"leaving": True, "reused": True, "hosts": 2}
    result = assessed({"A": {"existing": {"storage": True}, "vsphere": reused}, "APP": {}})
    assert (lines(result, "server"), lines(result, "storage-system")) == ([("", 1)], [])


@pytest.mark.slow
@pytest.mark.parametrize("standing", [False, True])
def test_the_list_stays_whole_when_a_variant_is_taken(standing):
    site = {"shared_storage": None, "volume_gb": None, "standing": standing}
    for variant in variants(sized_design({"A": site, "APP": {}}), AS_OF):
        after = assessment_of(recommended(taken(variant.design), AS_OF))
        assert after.order_items == assessment_of(variant.advice).order_items


def test_prices_choose_the_edition_and_a_gap_leaves_no_total():
    prices = {"windows-licence/standard": 10, "windows-licence/datacenter": 20, "server": 1000}
    result = assessed({"A": PAIR, "APP": {"instances": 6}}, prices)
    assert total(result.order_items, {}) is None
    assert total(result.order_items, prices) is None
    assert (
        total(result.order_items, prices | {"switch": 0, "storage-system": 5, "backup-capacity": 0})
        == 2000 + 32 * 20 + 5
    )


@pytest.mark.parametrize(("array", "inside", "pooled"), [(10**6, 1, True), (1, 10**6, False)])
def test_prices_change_the_recommendation(array, inside, pooled):
    prices = dict.fromkeys(("server", "switch", "windows-licence"), 1)
    prices |= {"storage-system": array, "drive": inside, "host-capacity": inside}
    site = {"shared_storage": None, "volume_gb": None}
    app = {"instances": 20, "tolerated": {"loss": "0 s"}}
    (cluster,) = assessed({"A": site, "APP": app}, prices).blueprint.clusters.values()
    assert (cluster.clustered, cluster.storage.kind == "s2d") == (True, pooled)


@pytest.mark.parametrize(("assurance", "cores"), [("no", 24), ("yes", 0)])
def test_a_host_added_to_an_existing_cluster_needs_sql_licences_without_assurance(assurance, cores):
    """From 2022, all cores of each host that may run the VM are licensed, unless it is assured."""
    site = {
        "name": "A",
        "standing": "yes",
        "host_release": 2022,
        "shared_storage": {"iscsi": "yes"},
    }
    site |= {"host_count": 2, "host_cores": 24, "host_memory": 256, "planned": {"host_count": 3}}
    database = {"name": "DB", "site": "A", "product": "sql-server", "product_release": 2022}
    database |= {"processors": 8, "memory": 64, "disk_gb": 500}
    design = {"schema": 1, "software_assurance": {"sql": assurance}}
    advice = finished(design | {"sites": [site], "workloads": [database]}, "2027-01-01")
    items = assessment_of(advice).order_items
    assert sum(item.count for item in items if item.kind == "sql-licence") == cores
