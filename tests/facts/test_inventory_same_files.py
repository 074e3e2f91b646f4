"""An update with the files of the import changes nothing, in any order or only in part."""

import random
from dataclasses import replace

import pytest

from facts.design_file import parse, write
from tests.support.inputs.hyper_v_exports import (
    csv_bytes,
    export,
    imported_text,
    primary,
    replica,
    update,
    vm,
)

NOTHING_CHANGED = "VMs added: 0, removed: 0, resized: 0, otherwise changed: 0."
MAIN = export("HVCL", {"HV01": [vm("DC01"), primary("SQL01")], "HV02": [primary("FS01")]})
RECOVERY = export("", {"DR01": [replica("SQL01"), replica("FS01")]})


def names_from(source):
    names = [f"{stem}{n:02}" for stem in ("APP", "SQL", "WEB", "DC", "FS") for n in range(1, 9)]
    source.shuffle(names)
    return iter(names)


def hyper_v_files(source):
    """Clusters and standalone hosts, some of them empty, that replicate to each other at random."""
    names, places = names_from(source), []
    for number in range(source.randint(2, 4)):
        size = source.choice((1, 1, 2, 3))
        places.append((f"CL{number}" * (size > 1), {f"HV{number}{n}": [] for n in range(size)}))
    for position, (_, hosts) in enumerate(places):
        others = [other for _, other in places if other is not hosts]
        for _ in range(source.choice((0, 0, 3)) if position else 5):
            name, machines = next(names), source.choice([*hosts.values()])
            if source.random() < 0.5:
                seconds = source.choice((30, 300))
                machines.append(primary(name, seconds))
                source.choice([*source.choice(others).values()]).append(replica(name, seconds))
            else:
                machines.append(vm(name, state=source.choice(("Running", "Running", "Off"))))
    return [export(*place, host_cores=source.choice((16, 24))) for place in places]


def rvtools_files(source):
    """The exports of several vCenters, which may share a data centre or have nothing but hosts."""
    names, files = names_from(source), []
    for number in range(source.randint(2, 3)):
        site = source.choice(("Tokyo", "Osaka")) if number < 2 else "Kobe"
        place = {"Datacenter": site, "Cluster": f"Cluster{number}"}
        hosts = [
            place | {"Host": f"esx{number}{n}", "# Cores": source.choice((16, 32))}
            for n in range(source.randint(1, 3))
        ]
        for host in hosts:
            host |= {"# Memory": 262144, "ESX Version": "VMware ESXi 8.0.2"}
        machines = [
            place
            | {"VM": name, "Powerstate": "poweredOn", "Template": name == "golden", "CPUs": 2}
            | {"Memory": source.choice((4096, 8192)), "Host": source.choice(hosts)["Host"]}
            for name in ("golden", *(next(names) for _ in range(4 if number < 2 else 0)))
        ]
        tabs = {"vInfo": machines, "vHost": hosts}
        files.append(
            [
                (f"{number}/RVTools_tab{tab}.csv", csv_bytes(rows[0], rows))
                for tab, rows in tabs.items()
            ]
        )
    return files


def plain_files(source):
    """A list for each site. Each site has a VM of the same name, and one that is retired."""
    names, files = names_from(source), []
    for site in source.sample(("Tokyo", "Osaka", "Nagoya"), source.randint(2, 3)):
        rows = [
            {"Name": name, "Site": site, "vCPU": source.choice((2, 4)), "Memory (GB)": 8}
            | {"Status": "Retired" if name == "OLD01" else "Running"}
            for name in ("PRINT", "OLD01", *(next(names) for _ in range(3)))
        ]
        files.append((f"{site}.csv", csv_bytes(rows[0], rows)))
    return files


def with_sites_renamed(text):
    design = parse(text).design
    names = {site.name: f"Renamed {number}" for number, site in enumerate(design.sites)}

    def renamed(workload):
        keys = workload.answers.keys() & {"site", "second_copy.site"}
        return replace(
            workload, answers=workload.answers | {k: names[workload.answers[k]] for k in keys}
        )

    return write(
        replace(
            design,
            sites=tuple(replace(site, name=names[site.name]) for site in design.sites),
            workloads=tuple(map(renamed, design.workloads)),
            left_out=tuple(replace(vm, site=names.get(vm.site, vm.site)) for vm in design.left_out),
        )
    )


def assert_unchanged(text, files):
    outcome = update(text, *files)
    assert outcome.design == text, outcome.summary
    assert NOTHING_CHANGED in outcome.summary


@pytest.mark.parametrize("is_renamed", [False, True])
@pytest.mark.parametrize("files", [(MAIN, RECOVERY), (RECOVERY, MAIN), (MAIN,), (RECOVERY,)])
def test_a_site_that_holds_only_replicas_keeps_its_host_and_its_replicas(files, is_renamed):
    text = imported_text(MAIN, RECOVERY)
    assert [site.answers["host_count"] for site in parse(text).design.sites] == [2, 1]
    assert_unchanged(with_sites_renamed(text) if is_renamed else text, files)


def check_estate(make_files, seed):
    source = random.Random(seed)
    exports = [each if isinstance(each, list) else [each] for each in make_files(source)]
    text = imported_text(*(file for files in exports for file in files))
    if seed % 2:
        text = with_sites_renamed(text)
    with_vms = exports if make_files is not rvtools_files else exports[:2]
    part = [source.choice(with_vms)]
    part += (files for files in exports if files not in part and source.random() < 0.3)
    for chosen in (source.sample(exports, len(exports)), part):
        assert_unchanged(text, [file for files in chosen for file in files])


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("make_files", [hyper_v_files, rvtools_files, plain_files])
def test_the_same_files_change_nothing(make_files, seed):
    check_estate(make_files, seed)


@pytest.mark.slow
@pytest.mark.parametrize("make_files", [hyper_v_files, rvtools_files, plain_files])
def test_the_same_files_change_nothing_in_many_estates(make_files):
    for seed in range(2, 12):
        check_estate(make_files, seed)


def test_the_hosts_of_an_empty_data_centre_are_not_given_to_another():
    files = rvtools_files(random.Random(0))[0]
    header, row, *_ = files[1][1].decode().splitlines()
    spare = f"{header}\nKobe,Spare,{row.split(',', 2)[2].replace('esx', 'spare')}"
    with_spare = imported_text(*files, ("spare/RVTools_tabvHost.csv", spare.encode()))
    assert parse(with_spare).design.sites == parse(imported_text(*files)).design.sites


def test_one_export_updates_its_own_cluster_and_leaves_the_other_hosts_of_the_site():
    lab = export("", {"LAB": [vm("TEST01")]}, host_cores=8)
    before = export("HVCL", {"HV01": [vm("APP01"), vm("FS01")], "HV02": []})
    after = export("HVCL", {"HV01": [vm("APP01")], "HV02": [], "HV03": []})
    outcome = update(imported_text(before, lab), after)
    assert parse(outcome.design).design == parse(imported_text(after, lab)).design
    assert "- Not covered by the inventory, left as it is: LAB (Main site)" in outcome.summary


def test_a_host_whose_vms_have_all_moved_is_removed():
    before = export("HVCL", {"HV01": [vm("APP01")], "HV02": []}), export("", {"OLD": [vm("FS01")]})
    after = export("HVCL", {"HV01": [vm("APP01")], "HV02": [vm("FS01")]})
    (site,) = parse(update(imported_text(*before), after).design).design.sites
    assert site.answers["old_hosts.listed"] == "HVCL: 2 hosts, 24 cores, 256 GB"


def test_the_order_of_two_lists_of_the_same_vms_does_not_matter():
    ledger = "ledger.csv", b"Name,vCPU,Memory (GB),Purpose\nAPP01,2,8,Payroll\nAPP02,2,8,Sales\n"
    tool = "tool.csv", b"VM,CPUs,Memory (GB),Role\nAPP02,2,8,Web server\nAPP01,2,8,Web server\n"
    assert_unchanged(imported_text(ledger, tool), (tool, ledger))


def test_the_placeholders_of_a_recovery_site_do_not_replace_their_originals():
    heading = "VM,Powerstate,SRM Placeholder,CPUs,Memory,Datacenter,Cluster\n"
    home = "home.csv", f"{heading}APP01,poweredOn,False,2,8192,Tokyo,Prod\n".encode()
    rows = "APP01,poweredOff,True,2,8192,Osaka,DR\nDC03,poweredOn,False,2,4096,Osaka,DR\n"
    away = "away.csv", f"{heading}{rows}".encode()
    assert_unchanged(imported_text(home, away), [away])
