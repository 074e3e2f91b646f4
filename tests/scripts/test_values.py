"""Every value of values.json is compared or listed: changing it changes the rows of the check."""

from copy import deepcopy

from facts.design_file import parse
from knowledge.search.proposals.variants import variants
from tests.support.inputs.filled_sheet import DESIGNS

LABELS = {
    "Name",
    "Site",
    "Hosts.Drawn",
    "VirtualMachines.Workload",
    "VirtualMachines.Role",
    "VirtualMachines.New",
}
"""They tell people what an entry is, and expect nothing of the estate."""
WITH_THE_REST = """schema: 1
sites:
- {name: Main, host_release: 2012R2, adapters: 8, adapters_speed: below-10,
   shared_storage: {fc-san: yes}}
workloads:
- {name: SQL, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes},
   memory: 8, processors: 2, disk_gb: 9}
- {name: MAIL, site: Main, product: exchange, deployment: dag, memory: 8, processors: 2}
"""
"""Proposed hardware, guest clusters and a team under a switch."""
WITH_GUEST_ISCSI = """schema: 1
sites:
- {name: Main, host_release: 2022, host_count: 2, adapters: 8, adapters_speed: from-10,
   shared_storage: {iscsi: yes}}
workloads:
- {name: APP, site: Main, product: other, memory: 8, processors: 2, disk_gb: 100}
- {name: SQL, site: Main, product: sql-server, deployment: fci, guest_storage: {iscsi: yes},
   guest_witness: file-share, instances: 2, memory: 8, processors: 2, disk_gb: 500}
"""
GUEST_ENTRIES = {
    ("guest-name", "SQL", "instance"): "ORDERS",
    ("guest-address", "SQL", "instance", "Main"): "10.9.0.5",
    ("guest-iscsi", "SQL", "1", "1"): "10.9.1.1",
    ("guest-portal", "SQL", "1"): "10.9.1.200",
    "guest-target": "iqn.2026-01.test.example:guests",
    "guest-witness": "share",
    "guest-disk": "data",
}


def leaves(value, path=""):
    """Each plain value as its path without positions, its container and its key there."""
    for key, part in value.items() if isinstance(value, dict) else enumerate(value):
        inner = f"{path}.{key}".lstrip(".") if isinstance(key, str) else path
        if part and isinstance(part, dict | list):
            yield from leaves(part, inner)
        else:
            yield inner, value, key


def other(value):
    if isinstance(value, bool):
        return not value
    return value + "x" if isinstance(value, str) else value + 1


def rows(estate, host):
    reply = estate.check(host=host)
    return reply.error, [(row["Status"], row["Item"], row["Expected"]) for row in reply.rows]


def noticed(estate, wanted):
    """Those of the wanted paths on whose values the check of this estate depends."""
    with estate.edited_values() as (sites, save):
        for position, site in enumerate(sites):
            host = site["Hosts"][0]["Name"]
            save(sites)
            before = rows(estate, host)
            for path in wanted & {path for path, _, _ in leaves(site)}:
                copy = deepcopy(sites)
                for found, container, key in leaves(copy[position]):
                    if found == path and container[key] not in (None, []):
                        container[key] = other(container[key])
                if copy != sites:
                    save(copy)
                    if rows(estate, host) != before:
                        wanted = wanted - {path}
                        yield path


def test_the_check_compares_or_lists_every_value(built, build):
    estates = [
        *map(built, DESIGNS),
        build(variants(parse(WITH_THE_REST).design, "2026-12-25")[0].advice),
        build(variants(parse(WITH_GUEST_ISCSI).design, "2026-12-25")[0].advice, GUEST_ENTRIES),
    ]
    paths = set()
    for estate in estates:
        with estate.edited_values() as (sites, _):
            paths |= {path for site in sites for path, _, _ in leaves(site)}
    # An empty list or a null stands for the values inside it at other sites.
    silent = paths - {path.rpartition(".")[0] for path in paths} - LABELS
    for estate in estates:
        silent -= set(noticed(estate, silent))
    assert silent == set()
