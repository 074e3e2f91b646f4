"""Needs that no question names: memory for a cache, whole copies, a witness that survives."""

import random
import re
from io import BytesIO
from zipfile import ZipFile

import pytest

from documents.handover.build.plan import build_plan_files
from facts.question_bank import NOT_STATED, by_id
from knowledge.tables.worthwhile_answers import answers_worth_proposing
from knowledge.text.plan.fixes import cure_or_hint_text
from tests.support.designs.open_estates import S2D, SAN, clusters, estate, machines, proposed
from tests.support.designs.sized_designs import sized_design

DISASTER = {"disaster": {"outage": "4 h", "loss": "15 min"}}


def site_rows(result):
    return [r for r in result.assessment.rows if r.workload and r.event == "site-loss"]


@pytest.mark.parametrize("seed", range(4))
def test_hosts_with_hard_disks_have_memory_for_their_cache(seed):
    pick = random.Random(seed).randint
    sizes = machines(pick(2, 6), 4, pick(8, 64), pick(10_000, 30_000))
    for cluster in clusters(proposed(estate(S2D | {"s2d.media": "hdd-and-cache"}, APP=sizes))):
        host = cluster.host
        cache_tb = host.drives * host.drive_gb / 10_000
        assert host.installed_memory_gb * 0.94 - 8 >= host.memory_gb + 4 * cache_tb


@pytest.mark.parametrize(("media", "installed"), [("all-flash", 64), ("hdd-and-cache", 192)])
def test_240_tb_of_hard_disks_take_96_gb(media, installed):
    site = S2D | {"s2d.media": media, "s2d.drives": 12, "s2d.drive_gb": 20000, "host_memory": 52}
    result = proposed(estate(site, APP=machines(2, 2, 8, 100)))
    assert clusters(result)[0].host.installed_memory_gb == installed


@pytest.mark.parametrize(("product", "cores"), [("sql-server", 32), ("other", 16)])
def test_a_database_gets_a_core_for_each_licensed_one(product, cores):
    design = estate(SAN, {"APP": {"product": product}}, APP=machines(1, 32, 64))
    assert clusters(proposed(design))[0].host.cores == cores


@pytest.mark.slow
@pytest.mark.parametrize("method", ["hyper-v-replica", "storage-replica"])
@pytest.mark.parametrize("data", by_id("workload")["second_copy.data"].words)
def test_a_copy_without_the_data_recovers_nothing(method, data):
    copied = DISASTER | {"wishes": {"second_copy": method}, "second_copy": {"data": data}}
    no_array = {"shared_storage": {"fc-san": None, "s2d": "yes"}, "volume_gb": None}
    rows = site_rows(proposed(sized_design({"B": no_array, "APP": copied})))
    expected = ("met", True) if data == "virtual-disks" else ("not-met", False)
    assert {(row.status, bool(row.achieved)) for row in rows} == {expected}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "spare", "share", "status"),
    [
        (2, 1, "other-site", "at-risk"),
        (2, 1, "outside", "met"),
        (2, None, "other-site", "met"),
        (3, 1, "other-site", "met"),
        (4, 2, "other-site", "at-risk"),
        (5, 2, "other-site", "met"),
    ],
)
def test_a_spare_host_does_not_count_on_a_share_at_another_site(hosts, spare, share, status):
    site = {"host_count": hosts, "spare_hosts": spare, "witness": {"share": share}}
    site["wishes"] = {"witness": "file-share", "platform": "host-cluster"}
    result = proposed(sized_design({"B": site, "APP": DISASTER}))
    assert result.status == status
    for row in result.assessment.rows:
        if row.status == "at-risk":
            assert "witness at this site" in cure_or_hint_text(result.advice, row, "en")


def test_the_cure_for_encrypted_disks_is_to_decrypt_them():
    site = {"offsite": {"azure": "yes", "azure_mbps": 300}}
    workload = DISASTER | {"second_copy": {"azure_disks": "encrypted"}}
    result = proposed(sized_design({"A": site, "APP": workload}))
    assert "no BitLocker" in cure_or_hint_text(result.advice, site_rows(result)[0], "en")


@pytest.mark.parametrize("entity", ["design", "site", "link", "workload"])
def test_no_way_out_erases_an_answer(entity):
    for question in by_id(entity).values():
        assert answers_worth_proposing(question, 1, [NOT_STATED]) == []


@pytest.mark.parametrize(("mbps", "turns"), [(80, False), (160, False), (185, True)])
def test_a_line_that_stated_changes_overload_rests_on_no_assumption(mbps, turns):
    # 600 GiB in 8 hours take 179 Mbps, and the other VM adds 1 to 30.
    stated = DISASTER | {"disk_gb": 9000, "second_copy": {"changed_gb": 600, "busy_hours": 8}}
    parts = {"B": {}, "link": {"replica_mbps": mbps}, "APP": stated}
    result = proposed(sized_design(parts | {"OTHER": DISASTER | {"disk_gb": 1000}}))
    (row,) = (row for row in result.assessment.rows if row.measure == "bandwidth")
    assert (row.status, row.is_at_risk_from_assumed_daily_change) == ("at-risk", turns)


@pytest.mark.slow
@pytest.mark.parametrize(("period", "is_set"), [("10-seconds", True), ("240-seconds", False)])
def test_the_build_plan_sets_a_short_resiliency_period(period, is_set):
    advice = proposed(sized_design({"A": {"resiliency_period": period}, "APP": {}})).advice
    text = ZipFile(BytesIO(build_plan_files(advice, "en")["build-plan.docx"])).read(
        "word/document.xml"
    )
    assert (b"ResiliencyDefaultPeriod to 10" in re.sub(rb"<[^>]*>", b"", text)) == is_set
