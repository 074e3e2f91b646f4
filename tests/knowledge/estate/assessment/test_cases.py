"""Designs that miss a requirement, each beside the nearest one that meets it."""

from dataclasses import replace
from fnmatch import fnmatchcase
from pathlib import Path

import pytest
import yaml

from hyperv_ha_advisor import assess
from tests.support.designs.sized_designs import AS_OF, sized_design

CASES = yaml.safe_load(Path(__file__).with_name("cases.yaml").read_text(encoding="utf-8"))


def row_lines(result):
    return [
        f"{row.workload or row.link or row.cluster[:1]} {row.event} {row.measure} {row.status}"
        f" ({row.reason})"
        for row in result.assessment.rows
    ]


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_the_miss_is_found(name):
    case = CASES[name]
    result = assess(sized_design(case["design"]), AS_OF)
    lines = row_lines(result)
    for expected in case["rows"]:
        assert any(fnmatchcase(line, f"{expected} (*") for line in lines), "; ".join(lines)
    status = case["rows"][0].split()[-1]
    assert (result.status, result.exit_status) == (status, status == "not-met"), "; ".join(lines)


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_the_nearest_sound_design_is_met(name):
    result = assess(sized_design(CASES[name]["design"], CASES[name]["sound"]), AS_OF)
    misses = "; ".join(line for line in row_lines(result) if " met (" not in line)
    assert (result.status, result.exit_status) == ("met", 0), misses


@pytest.mark.parametrize(("edition", "cores"), [("standard", 5 * 24 * 2), ("datacenter", 24 * 2)])
def test_either_host_is_licensed_for_all_ten_guests(edition, cores):
    site = {"host_count": 2, "host_cores": 24, "host_edition": edition}
    farm = {"product": "remote-desktop-session-host", "deployment": "farm", "instances": 10}
    order = assess(sized_design({"A": site, "RDS": farm}), AS_OF).to_dict()["order"]
    assert [item["quantity"] for item in order if item["kind"] == "windows-licence"] == [cores]


def test_the_verdict_says_what_is_unsupported_and_on_how_many_machines():
    listed = "name,processors,memory_gb,disk_gb\nOLD1,1,2,20\nOLD2,1,2,20\n"
    design = sized_design({"OLD": {"guest_system": 2003, "machines": listed}, "APP": {}})
    summary = assess(design, AS_OF).to_dict()["summary"]
    assert "2003 is not supported as a guest on 2025 hosts (source: " in summary
    assert "OLD (2 VMs)" in summary


@pytest.mark.parametrize(("connected", "status"), [("no", "not-met"), ("yes", "met")])
def test_a_replica_needs_a_line_to_its_provider(connected, status):
    copied = {"survive": {"site": "yes"}, "second_copy": {"site": "B", "changed_gb": 5}}
    database = copied | {"site": "C", "second_copy": {"site": "A", "changed_gb": 5}}
    design = sized_design({"B": {}, "C": {}, "DB": database, "APP": copied | {"depends_on": "DB"}})
    links = tuple(
        replace(link, answers={**link.answers, "connected": connected})
        if link == design.link("B", "C")
        else link
        for link in design.links
    )
    assert assess(replace(design, links=links), AS_OF).status == status


def test_a_member_that_stays_off_raises_no_alarm():
    group = {"product": "sql-server", "deployment": "ag", "instances": 2, "memory": 200}
    design = sized_design({"A": {"host_count": 2, "host_memory": 256}, "DB": group})
    assert assess(design, AS_OF).assessment.blueprint.obstacles == ()
