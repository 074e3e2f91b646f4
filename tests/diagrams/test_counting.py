"""The diagram counts systems, or VMs where an inventory names no systems."""

import random

import pytest

from diagrams.topology.diagram import Diagram
from tests.support.each import each
from tests.support.outputs.diagram_checks import assessed, check, words

SITE = "{name: Tokyo, host_release: 2025, host_count: 4, shared_storage: {iscsi: yes}}"


def imported(prefix, count, answers="product: other", group=""):
    """Return a workload as an import writes it, with a name that only lists its VMs."""
    name = f"{prefix}1 … {prefix}{count}"
    rows = "".join(f"{prefix}{number},2,4,50,{group}\\n" for number in range(1, count + 1))
    return (
        f"{{name: {name}, generated_name: {name}, site: Tokyo, {answers},"
        f' machines: "name,processors,memory_gb,disk_gb,group\\n{rows}"}}'
    )


def pictured(*workloads, language="en"):
    return Diagram(assessed(f"sites: [{SITE}]\nworkloads: [{', '.join(workloads)}]"), language)


def test_vms_without_a_system_are_counted_as_vms():
    workloads = imported("app", 12), imported("web", 5)
    picture = pictured(*workloads)
    assert words(picture.canvas(), "title") == ["Tokyo runs 17 VMs on 4 hosts"]
    assert words(picture.canvas(), "loss") == ["If this site is lost\u200217 VMs need a restore"]
    assert "VM 17 台を稼働" in str(pictured(*workloads, language="ja").headline.label)
    check(picture.assessment)


@pytest.mark.slow
@each("listed", (2, 5, 12))
def test_added_vms_are_counted_apart_from_the_listed_ones(listed):
    """An availability group needs a second server, which is in no inventory."""
    database = (
        "{name: Orders, site: Tokyo, product: sql-server, sql_edition: enterprise, deployment: ag,"
        " guest_system: 2022, memory: 8, processors: 2, disk_gb: 100}"
    )
    workloads, count = (imported("app", listed), database), listed + 1
    canvas = pictured(*workloads).canvas()
    assert words(canvas, "title") == [f"Tokyo runs {count} VMs plus 1 added on 4 hosts"]
    assert words(canvas, "loss") == [f"If this site is lost\u2002{count} VMs need a restore"]
    japanese = pictured(*workloads, language="ja").headline.label
    assert f"VM {count} 台と追加の 1 台を稼働" in str(japanese)


def test_named_systems_are_counted_as_systems():
    picture = pictured(imported("app", 12, group="Sales"), imported("web", 5, group="Shop"))
    assert words(picture.canvas(), "title") == ["Tokyo runs 2 systems on 4 hosts"]
    assert words(picture.canvas(), "chip") == ["12 VMs", "5 VMs"]


def test_lists_of_vms_share_a_row_unless_they_have_a_limit():
    limited = imported("pay", 3, "product: other, tolerated: {outage: 1 h}")
    canvas = pictured(imported("app", 12), limited, imported("web", 5)).canvas()
    assert words(canvas, "chip") == ["3 VMs", "17 VMs"]


@each("seed", range(4))
def test_the_vms_of_the_headline_are_those_of_the_bands(seed):
    source = random.Random(seed)
    counts = [source.randint(2, 9) for _ in range(source.randint(1, 5))]
    groups = ["", *(source.choice(("", f"System {prefix}")) for prefix in "bcde")]
    picture = pictured(
        *(
            imported(prefix, count, group=group)
            for prefix, count, group in zip("abcde", counts, groups, strict=False)
        )
    )
    assert f"runs {sum(counts)} VMs" in str(picture.headline.label)
    assert sum(len(band.machines) for band in picture.topology.bands.values()) == sum(counts)


@each("parts", (2, 3))
def test_the_parts_of_a_split_system_are_not_counted_as_systems(parts):
    sales = (imported(prefix, 2, group="Sales") for prefix in ("app", "db", "job")[:parts])
    canvas, count = pictured(*sales, imported("web", 5, group="Shop")).canvas(), 2 * parts + 5
    assert words(canvas, "title") == [f"Tokyo runs {count} VMs on 4 hosts"]
    assert words(canvas, "loss") == [f"If this site is lost\u2002{count} VMs need a restore"]
