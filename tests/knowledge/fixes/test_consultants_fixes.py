"""The recommended fix mends the part at fault, in sizes that are sold."""

import pytest

from facts.design_file import parse, write
from facts.host_catalogue import catalogue_from_answer_text, design_with_host_catalogue
from hyperv_ha_advisor import assess
from knowledge.estate.capacity.configurations import memory_for_machines
from tests.support.designs.fix_designs import AD, DR, LINK, MAIN, design_of, system
from tests.support.jobs.fixes import after, misses, ordered
from tests.support.jobs.plans import after_plan

DIRECTORY = system("Directory", AD, 2, 4, 80, deployment="multi-master", instances=2)
RESTART = {"tolerated": {"outage": "10 min"}}
DISASTER = {"disaster": {"outage": "4 h", "loss": "1 h"}}
TILLS = system("Tills", "other", 4, 16, 200, **RESTART)
APPS = system("Apps", "other", 4, 16, 200, instances=20, **RESTART)
OWNED = {"standing": True, "host_cores": 16, "host_installed_memory": 128}
ISCSI = {"shared_storage": {"iscsi": True}, "volume_gb": 12000}
ARRAY = ISCSI | {"wishes": {"witness": "disk"}}
POOL = {"host_count": 3, "shared_storage": {"s2d": True}}
CAMPUS = {
    "host_release": 2019,
    "host_count": 4,
    "witness": {"two_places": True},
    "places": {"round_trip": "up-to-1"},
}
HARD_DISKS = {"s2d": {"media": "hdd-alone", "drives": 8, "drive_gb": 4000}}
CONTROLLER = {"host_count": 1, "host_roles": "domain-controller"}


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.slow)


def fixed(design):
    """The result of the plan, which has to leave nothing missed and to concede nothing."""
    result = after_plan(design)
    replies = result.advice.design.own_words.replies.values()
    assert {reply.choice for reply in replies if reply.topic != "ageing-hosts"} == {"cure"}
    assert result.status == "met"
    return result


def cluster_at(result, site="Main"):
    (cluster,) = result.assessment.blueprint.clusters_at(site)
    return cluster


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "deployment", "copy"),
    [
        ("sql-server", "log-shipping", "log-shipping"),
        slow("file-server", "multi-master", "dfs-replication"),
    ],
)
def test_a_deployment_may_be_named_as_the_preferred_copy_too(product, deployment, copy):
    data = system("Data", product, 4, 32, 300, deployment=deployment)
    data["disaster"] = {"outage": "4 h", "loss": "1 d"}
    once, twice = (
        assess(design_of([MAIN, DR], [DIRECTORY, data | more], [LINK]))
        for more in ({}, {"wishes": {"second_copy": copy}})
    )
    assert twice.status == "met"
    assert not twice.assessment.blueprint.unfollowed
    assert twice.assessment.order_items == once.assessment.order_items


def test_log_shipping_is_still_refused_beside_another_copying_deployment():
    data = system("Data", "sql-server", 4, 32, 300, deployment="mirroring", **DISASTER)
    data["wishes"] = {"second_copy": "log-shipping"}
    assert assess(design_of([MAIN, DR], [DIRECTORY, data], [LINK])).status == "not-met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "mended"),
    [
        ({"host_count": 3} | HARD_DISKS, {"s2d.media": "hdd-and-cache"}),
        slow(POOL | OWNED | HARD_DISKS, {"s2d.media": "hdd-and-cache"}),
        slow(POOL | {"s2d": {"network": "below-10"}}, {"s2d.network": "from-10"}),
        slow(
            POOL
            | {"host_edition": "standard", "s2d": {"media": "hdd-alone", "attachment": "raid"}},
            {
                "host_edition": "datacenter",
                "s2d.media": "hdd-and-cache",
                "s2d.attachment": "pass-through",
            },
        ),
        slow(POOL | CAMPUS, {"host_release": "2025"}),
        slow(
            POOL | CAMPUS | {"s2d": {"media": "hdd-alone"}},
            {"host_release": "2025", "s2d.media": "all-flash"},
        ),
    ],
)
def test_a_pool_is_mended_and_not_replaced(site, mended):
    result = fixed(design_of([MAIN | site], [DIRECTORY, TILLS]))
    assert cluster_at(result).storage.kind == "s2d"
    assert mended.items() <= result.advice.design.site("Main").answers.items()


@pytest.mark.slow
def test_a_preferred_pool_is_offered_with_the_release_that_it_needs():
    design = design_of([MAIN | CAMPUS | {"wishes": {"host_storage": "s2d"}}], [DIRECTORY, TILLS])
    decision = misses(assess(design))[0].id
    clusters = (cluster_at(after(design, decision, choice)) for choice in ("cure", "cure-2"))
    assert ("s2d", "2025") in {(own.storage.kind, own.host.release) for own in clusters}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "others"),
    [
        (CONTROLLER, []),
        slow(CONTROLLER | OWNED | ISCSI, []),
        slow(CONTROLLER | {"host_count": 2}, []),
        slow({"host_roles": "domain-controller", "shared_storage": {"iscsi": True}}, []),
        slow(
            CONTROLLER | OWNED | ARRAY | {"host_count": 2, "host_trust": "untrusted"}, [DIRECTORY]
        ),
        slow(CONTROLLER | {"host_edition": "standard"}, [DIRECTORY]),
        slow({"host_count": 1, "host_release": 2022, "host_trust": "workgroup"}, []),
        slow({"host_count": 1, "host_release": 2022, "host_trust": "workgroup"}, [DIRECTORY]),
    ],
)
def test_one_fix_removes_the_blocker_and_clusters_two_hosts(site, others):
    result = fixed(design_of([MAIN | site], [*others, TILLS]))
    cluster, blueprint = cluster_at(result), result.assessment.blueprint
    assert (cluster.clustered, cluster.hosts) == (True, 2)
    assert len(blueprint.workloads["Tills"].machines) == 1
    if "host_roles" in site and not others:
        assert blueprint.sites["Main"].outside_controller


@pytest.mark.slow
@pytest.mark.parametrize(
    ("today", "old_hosts", "new_hosts"),
    # VMs of 2016 have version 8.0, which 2025 runs. It does not run the 5.0 of 2012 R2.
    # Apply all also upgrades the hosts of 2016, whose support is ending.
    [("2016", "2025", "2025"), ("2012R2", "2025", "2025"), ("2022", "2022", "2022")],
)
def test_an_added_site_runs_a_supported_release(today, old_hosts, new_hosts):
    site = MAIN | OWNED | ARRAY | {"host_count": 2, "host_release": today}
    cases = system("Cases", "other", 4, 16, 300, **DISASTER)
    result = fixed(design_of([site | {"offsite": {"azure": False}}], [DIRECTORY, cases]))
    clusters = result.assessment.blueprint.clusters.values()
    assert [cluster.host.release for cluster in clusters] == [old_hosts, new_hosts]
    tasks = {task.id for task in result.advice.tasks}
    assert old_hosts == new_hosts or "keep-machine-version" in tasks


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "processors", "memory"),
    [
        ({"host_cores": 16, "host_installed_memory": 128}, 8, 160),
        ({"host_installed_memory": 192}, 8, 230),
        ({"host_memory": 100}, 8, 160),
        ({"host_cores": 8}, 20, 16),
        ({"host_cores": 8, "host_installed_memory": 128}, 20, 160),
        ({"host_count": 3, "host_installed_memory": 128}, 8, 160),
    ],
)
def test_an_oversized_vm_gets_hosts_that_suit_the_whole_load(hosts, processors, memory):
    workloads = [DIRECTORY, APPS, system("Big", "other", processors, memory, 300, **RESTART)]
    design = design_of([MAIN | hosts], workloads)
    unconstrained = cluster_at(assess(design_of([MAIN], workloads)))
    assert cluster_at(fixed(design)).hosts <= unconstrained.hosts + 1


def test_an_oversized_vm_does_not_order_a_host_for_every_vm():
    big = system("Big", "other", 8, 160, 300, **RESTART)
    site = MAIN | {"host_cores": 16, "host_installed_memory": 128}
    without, with_big = (
        sum(item.count for item in ordered(assess(design_of([site], workloads)), "server"))
        for workloads in ([DIRECTORY, APPS], [DIRECTORY, APPS, big])
    )
    assert 0 < with_big <= without + 2  # a host of its own, and the reserve on that


@pytest.mark.slow
def test_large_full_hosts_get_another_host():
    site = MAIN | {"host_count": 2, "host_cores": 16, "host_installed_memory": 1024}
    apps = APPS | {"memory": 64, "instances": 28}
    result = fixed(design_of([site | {"shared_storage": {"iscsi": True}}], [DIRECTORY, apps]))
    assert (cluster_at(result).hosts, cluster_at(result).host.installed_memory_gb) == (3, 1024)


@pytest.mark.slow
@pytest.mark.parametrize("question", ["host_installed_memory", slow("host_memory")])
def test_memory_grows_to_the_next_sold_size_that_survives_a_host(question):
    # 272 GB on two hosts: a 64 GB VM finds room on 64 + 208 / 2 = 168 GB, which 192 GB leave.
    sizes = enumerate((64, 64, 48, 32, 32, 16, 8))
    workloads = [system(f"App {n}", "other", 2, gb, 100, **RESTART) for n, gb in sizes]
    site = MAIN | ARRAY | {"standing": True, "host_count": 3, "host_cores": 24, question: 128}
    cluster = cluster_at(fixed(design_of([site], [DIRECTORY, *workloads])))
    assert (cluster.hosts, cluster.host.memory_gb) == (3, memory_for_machines(192))


@pytest.mark.slow
def test_new_hosts_get_a_size_of_the_designs_own_models():
    models = "[{name: Ours, sockets: 1, cores_per_socket: 16, memory_gb: [128, 288]}]"
    site = MAIN | ARRAY | {"host_count": 2, "host_installed_memory": 128}
    design = design_of([site], [DIRECTORY, TILLS | {"memory": 140}])
    design = design_with_host_catalogue(design, catalogue_from_answer_text(models))
    assert cluster_at(fixed(parse(write(design)).design)).host.installed_memory_gb == 288


@pytest.mark.slow
@pytest.mark.parametrize(
    ("media", "today", "disk_gb", "larger"),
    [("all-flash", 1920, 7000, 3840), ("hdd-and-cache", 4000, 14000, 8000)],
)
def test_larger_drives_have_a_sold_size(media, today, disk_gb, larger):
    # Three copies on three hosts leave less than one host's drives; twice the size is enough.
    site = MAIN | POOL | {"s2d": {"media": media, "drives": 4, "drive_gb": today}}
    design = design_of([site], [DIRECTORY, TILLS | {"disk_gb": disk_gb // 10, "instances": 10}])
    decision = misses(assess(design))[0].id
    results = [after(design, decision, choice) for choice in ("cure", "cure-2")]
    assert {cluster_at(result).host.drive_gb for result in results} == {today, larger}
    assert {result.status for result in results} == {"met"}


@pytest.mark.slow
@pytest.mark.parametrize("route", ["one way", "both ways", "with backups", "Azure"])
def test_one_fix_widens_a_link_that_has_a_tenth_of_its_need(route):
    # 10 % of 4,000 GB in 8 hours are over 110 Mbps.
    busy = {"daily_change_percent": 10}
    sites, links = [MAIN | busy, DR], [LINK | {"replica_mbps": 11}]
    workloads = [DIRECTORY, APPS | DISASTER]
    if route == "both ways":
        sites[1] = MAIN | busy | {"name": "DR"}
        workloads[1] |= {"second_copy": {"site": "DR"}, "instances": 5}
        workloads.append(
            APPS | DISASTER | {"name": "Far", "site": "DR", "second_copy": {"site": "Main"}}
        )
    elif route == "with backups":
        workloads.append(APPS | {"name": "Archive", "disaster": {"outage": "3 d", "loss": "2 d"}})
    elif route == "Azure":
        sites, links = [MAIN | busy | {"offsite": {"azure": True, "azure_mbps": 11}}], []
    rows = fixed(design_of(sites, workloads, links)).assessment.rows
    assert {row.status for row in rows if row.measure == "bandwidth"} == {"met"}
