"""A recommendation names what it adds or removes, and its order list has every device it needs."""

import json

import pytest

from facts.design_file import parse
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, report
from knowledge.estate.blueprint.model import Role
from knowledge.search.changes import Point, design_with_changes
from tests.support.jobs.choosing import listed, ordered, taken
from tests.support.jobs.step_checks import fresh_advice
from tests.support.walk.chosen import options_to_take, the_words_name_what_is_bought

RUNNING = {"name": "Main", "standing": "yes", "host_release": 2022, "host_count": 3}
RUNNING |= {"host_cores": 16, "host_installed_memory": 256, "volume_gb": 4000}
RUNNING |= {"adapters_speed": "from-10"}
ON_ISCSI = RUNNING | {"shared_storage": {"iscsi": "yes"}}
ON_ISCSI |= {"wishes": {"witness": "disk", "network_pattern": "converged"}}
ON_A_NAS = RUNNING | {"shared_storage": {"smb3": "yes"}, "smb3": {"server": "nas"}}
ON_A_NAS |= {"wishes": {"witness": "file-share", "network_pattern": "converged"}}
NEW = {"name": "Main", "host_release": 2025, "shared_storage": {"iscsi": "yes"}}
RECOVERY = {"name": "DR", "role": "dr", "host_release": 2025, "local_controller": "outside"}
UNEQUAL_VMS = "name,processors,memory_gb,disk_gb\nbig,48,64,100\nsmall,4,8,100\n"


def system(name, product, **answers):
    sizes = {"processors": 2, "memory": 8, "disk_gb": 500}
    return {"name": name, "site": "Main", "product": product, **sizes, **answers}


def design_of(sites, *workloads, links=()):
    content = {"schema": 1, "as_of": "2027-01-08", "sites": sites, "workloads": workloads}
    loaded = parse(json.dumps(content | {"links": links}))
    assert loaded.design, loaded.problems
    return loaded.design


CONTROLLERS = system("AD", "ad-domain-controller", deployment="multi-master", instances=2)
FILES = system("Files", "file-server")
WIDE = system("Calc", "other", processors=48, memory=64)
MAIL = system("Mail", "exchange", processors=8, memory=128, product_release=2025)
MAIL |= {"tolerated": {"rto": "15 min"}, "disaster": {"rto": "4 h", "rpo": "30 min"}}
MAIL |= {"wishes": {"second_copy": "hyper-v-replica"}, "second_copy": {"site": "DR"}}


def replicated_exchange():
    link = {"between": ["Main", "DR"], "replica_mbps": 200}
    return design_of([NEW | {"local_controller": "outside"}, RECOVERY], MAIL, links=[link])


def members(design, name):
    return assess(design).assessment.blueprint.workloads[name].machines_in_roles(Role.MEMBER)


def test_a_domain_controller_outside_the_hosts_gets_its_server_and_licence():
    fixed = taken(design_of([ON_A_NAS], CONTROLLERS), "missed", "cure")

    assert assess(fixed).assessment.status == "met"
    assert ordered(fixed, Kind.SMALL_SERVER, "Main") == 1
    assert ordered(fixed, Kind.WINDOWS_LICENCE, "Main") == 16  # the minimum for one server


@pytest.mark.parametrize(("owned", "servers"), [({}, 1), ({"local_controller": "outside"}, 0)])
def test_a_planned_controller_outside_gets_a_server_unless_the_site_has_one(owned, servers):
    planned = CONTROLLERS | {"planned": {"directory": {"outside": "yes"}}}

    assert ordered(design_of([ON_A_NAS | owned], planned), Kind.SMALL_SERVER, "Main") == servers


@pytest.mark.slow
@pytest.mark.parametrize("site", [ON_ISCSI, NEW])
@pytest.mark.parametrize(
    ("method", "topic", "choice", "refusal"),
    [
        ("none", "nothing-is-backed-up", "back-up", "no-backup"),
        ("checkpoints", "refused", "cure", "accept"),
    ],
)
def test_a_first_backup_gets_a_repository_unless_one_exists(site, method, topic, choice, refusal):
    site = site | {"machine_backup": method}
    backed_up = taken(design_of([site], FILES), topic, choice)
    owning = taken(design_of([site | {"existing": {"backup": "yes"}}], FILES), topic, choice)

    assert ordered(backed_up, Kind.BACKUP_STORE, "Main") >= 1
    assert ordered(owning, Kind.BACKUP_STORE, "Main") == 0
    assert ordered(taken(backed_up, topic, refusal), Kind.BACKUP_STORE, "Main") == 0
    assert "backup repository" in report(assess(backed_up), "en")


@pytest.mark.slow
def test_withdrawing_the_replica_of_exchange_keeps_both_local_members_either_way():
    design = replicated_exchange()
    wish = Point("workload", ("Mail",), "wishes.second_copy")
    fixed, withdrawn = taken(design, "refused", "cure"), design_with_changes(design, [(wish, None)])

    assert [len(members(state, "Mail")) for state in (design, fixed, withdrawn)] == [2, 2, 2]
    assert assess(fixed).assessment.order_items == assess(withdrawn).assessment.order_items


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "sizes"),
    [
        (WIDE, [(32, 64)]),  # 16 cores have 32 logical processors
        ({"name": "Calc", "site": "Main", "machines": UNEQUAL_VMS}, [(32, 64), (4, 8)]),
    ],
)
def test_fewer_vcpus_are_an_option_beside_new_processors_if_the_owner_agrees(workload, sizes):
    design = design_of([ON_ISCSI], workload | {"product": "other"})
    processors, fewer, _ = listed(design, "missed")[0]["choices"]
    narrowed = taken(design, "missed", fewer["id"])

    assert processors["recommended"]
    assert processors["label"].startswith("Increase the cores")
    assert fewer["label"].startswith("If the owner of Calc agrees: Reduce the vCPUs")
    assert "from 48 to 32" in fewer["label"]
    assert [(vm.size.processors, vm.size.memory) for vm in members(narrowed, "Calc")] == sizes
    assert assess(narrowed).assessment.status == "met"
    assert not assess(narrowed).assessment.order_items
    assert members(taken(narrowed, "missed", "accept"), "Calc") == members(design, "Calc")


@pytest.mark.slow
def test_a_vm_with_more_memory_than_a_host_is_never_given_less():
    design = design_of([ON_ISCSI], WIDE | {"memory": 300})

    for choice in listed(design, "missed")[0]["choices"]:
        (vm,) = members(taken(design, "missed", choice["id"]), "Calc")
        assert vm.size.memory == 300


WRITTEN = {
    "controllers-on-a-nas": lambda: design_of([ON_A_NAS], CONTROLLERS),
    "no-backup": lambda: design_of([ON_ISCSI | {"machine_backup": "none"}], FILES),
    "no-backup-to-restore": lambda: design_of(
        [ON_ISCSI | {"machine_backup": "none"}], FILES | {"survive": {"corruption": "yes"}}
    ),
    "wide-vm": lambda: design_of([ON_ISCSI], WIDE),
    "exchange": replicated_exchange,
}


@pytest.mark.slow
@pytest.mark.parametrize("name", WRITTEN)
def test_every_fix_names_what_it_changes_and_orders_the_devices_that_it_needs(name):
    steps = options_to_take(fresh_advice(WRITTEN[name]()))
    assert steps
    for step in steps:
        the_words_name_what_is_bought(step)
