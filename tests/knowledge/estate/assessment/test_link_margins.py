"""No margin is stacked on an assumed change, and no restore crosses a link. Model-labelled."""

import json
import random

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, report
from knowledge.plan.earlier_ids import decision_behind_id
from tests.support.jobs.choosing import about, ordered, taken
from tests.support.long_proofs import thinned
from tests.support.paths import ROOT
from tests.support.released_files import assert_saved_whole

HOUR, TEN_TB = 3600, 9313
REPLICATED = {"disaster": {"outage": "8 h", "loss": "4 h"}}
"""A tenth of 10 TB in 8 hours takes 278 Mbps, and 362 with a margin of 30 %."""
RESTORED = {
    "disaster": {"outage": "2 d", "loss": "2 d"},
    "wishes": {"second_copy": "backup-restore"},
}
"""5 % of 10 TB a day, halved and with 25 % on top, take 29 Mbps; 1 % takes 6."""
AT_FAR = {"offsite": {"backup": "yes", "new_store": "second-site"}}


def estate(mbps, system, site=(), far=(), more=()):
    vm = {"name": "Archive", "site": "Main", "product": "other", "guest_system": "linux"}
    whole = {
        "schema": 1,
        "as_of": "2027-01-01",
        "sites": [
            {"name": "Main", "host_release": 2025, **dict(site)},
            {"name": "Far", "host_release": 2025, "role": "dr", **dict(far)},
        ],
        "links": [{"between": ["Main", "Far"]} | ({"replica_mbps": mbps} if mbps else {})],
        "workloads": [
            vm | {"processors": 2, "memory": 8, "disk_gb": TEN_TB} | own for own in (system, *more)
        ],
    }
    loaded = parse(json.dumps(whole))
    assert not loaded.problems
    return loaded.design


def rows_of(design):
    rows = assess(design).assessment.rows
    return {row.measure: row for row in rows if row.event in ("site-loss", "normal-operation")}


@pytest.mark.parametrize(
    ("site", "needed", "status", "sold"),
    [
        ({"growth_percent": 30}, 278, "met", 300),
        ({"growth_percent": 50}, 417, "at-risk", 500),
        ({"daily_change_percent": 10}, 362, "at-risk", 500),
    ],
)
def test_only_an_assumed_change_is_excused_from_the_usual_growth(site, needed, status, sold):
    row = rows_of(estate(300, REPLICATED, site))["bandwidth"]
    assert (row.required, row.status) == (needed, status)
    assert ordered(estate(None, REPLICATED, site), "line", "Main") == sold


@pytest.mark.slow
@pytest.mark.parametrize(("mbps", "has_note"), [(300, True), (None, True), (500, False)])
def test_missing_room_for_growth_is_a_note(mbps, has_note):
    assert (
        "too little room for growth; measure" in report(assess(estate(mbps, REPLICATED)))
    ) == has_note


def test_a_link_is_not_enough_today_if_the_backup_does_not_fit():
    row = rows_of(estate(300, REPLICATED, AT_FAR))["bandwidth"]
    assert (row.required, row.reason) == (278 + 29, "line-without-room-for-backup")


@pytest.mark.parametrize(
    ("mbps", "site", "status"),
    [(5, {}, "not-met"), (20, {}, "at-risk"), (20, {"daily_change_percent": 5}, "not-met")],
)
def test_a_backup_misses_only_at_the_low_end(mbps, site, status):
    rows = rows_of(estate(mbps, RESTORED, AT_FAR | site))
    assert rows["bandwidth"].status == rows["rpo"].status == status


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(6), 2))
def test_a_firm_miss_holds_at_the_low_end_and_an_ordered_link_is_met(seed):
    rng = random.Random(seed)
    system = rng.choice([REPLICATED, RESTORED]) | {"disk_gb": rng.randint(2000, 20000)}
    site, mbps = AT_FAR | {"growth_percent": rng.choice([10, 30, 60])}, rng.randint(2, 30)
    assumed = rows_of(estate(mbps, system, site))
    low = rows_of(estate(mbps, system, site | {"daily_change_percent": 1}))
    bought = rows_of(estate(ordered(estate(None, system, site), "line", "Main"), system, site))
    for measure in ("bandwidth", "rpo"):
        assert assumed[measure].status != "not-met" or low[measure].status == "not-met"
        assert bought[measure].status == "met"


def test_measuring_is_not_advised_where_it_cannot_change_the_upgrade():
    # 600 GiB in 8 hours need 233 Mbps with growth, and the small VM adds at most 3.
    measured = REPLICATED | {"second_copy": {"changed_gb": 600}}
    small = REPLICATED | {"name": "Small", "disk_gb": 80}
    row = rows_of(estate(200, measured, more=[small]))["bandwidth"]
    assert (row.status, row.assumed_change_at) == ("at-risk", "")


def test_the_link_neither_caps_a_restore_nor_is_sized_for_it():
    assert ordered(estate(None, RESTORED, AT_FAR), "line", "Main") == 30
    assert rows_of(estate(30, RESTORED, AT_FAR))["rto"].status == "met"


def test_ports_and_storage_cap_a_restore():
    # 10 TB at 100 MB/s take 28 hours, and the hosts leave 24.
    slow = {"offsite": AT_FAR["offsite"] | {"restore_mb_s": 100}}
    assert rows_of(estate(30, RESTORED, slow))["rto"].status == "not-met"
    assert (
        rows_of(estate(30, RESTORED, AT_FAR, {"adapters_speed": "below-10"}))["rto"].status
        == "not-met"
    )


@pytest.mark.parametrize(
    ("hours", "lead", "status"),
    [(30, {}, "met"), (120, {}, "not-met"), (120, {"lead_hours": 4}, "not-met")],
)
def test_hosts_come_no_sooner_than_specified(hours, lead, status):
    site = {"backup": {"host_hours": hours}, "offsite": AT_FAR["offsite"] | lead}
    row = rows_of(estate(30, RESTORED, site))["rto"]
    assert row.status == status
    assert row.achieved[0] > hours * HOUR


@pytest.mark.slow
def test_a_confirmed_restore_keeps_its_terms_and_reopens_for_a_higher_sold_speed():
    # 10 TB in 23 hours take 121 MB/s, and 160 with the margin.
    design = taken(estate(None, RESTORED, AT_FAR), "restore-hosts", "confirm")
    text, key = report(assess(design)), about(design, "restore-hosts").id
    for term in ("within 24 h", "1,280 Mbps", "at Far is restored there", "room, power"):
        assert term in text
    stored = write(design)
    assert "confirmed_mbps: 2000" in stored
    assert parse(stored.replace("mbps: 2000", "mbps: fast")).problems
    larger, doubled = (parse(stored.replace(str(TEN_TB), gb)).design for gb in ("12000", "20000"))
    assert about(larger, "restore-hosts").is_made
    assert about(doubled, "restore-hosts").is_reopened
    assert about(choose(doubled, key, "confirm"), "restore-hosts").is_made


def test_a_confirmation_of_1_8_holds_at_any_speed():
    stored = (ROOT / "tests/released/1.8/restore.confirmed.yaml").read_text("utf-8")
    assert_saved_whole(stored)
    assert about(parse(stored.replace("gb: 2000", "gb: 25000")).design, "restore-hosts").is_made


@pytest.mark.slow
@pytest.mark.parametrize(("disk_gb", "is_slow"), [(TEN_TB, False), (2000, True)])
@pytest.mark.parametrize("site", [{}, AT_FAR])
def test_the_ports_proposed_for_a_tiny_second_site_fail_no_restore(site, disk_gb, is_slow):
    shop = REPLICATED | {"name": "Shop", "disk_gb": 100}
    result = assess(estate(None, RESTORED | {"disk_gb": disk_gb}, site, more=[shop]))
    assert result.status == "met"
    assert result.assessment.blueprint.sites["Main"].backup.offsite.place.site == "Far"
    assert (
        result.advice.design.proposed["site:Far"].get("adapters_speed") == "below-10"
    ) == is_slow


@pytest.mark.slow
def test_proposed_ports_cap_a_restore_like_specified_ones():
    shop = REPLICATED | {"name": "Shop", "disk_gb": 100}
    fast = {"offsite": AT_FAR["offsite"] | {"restore_mb_s": 500}}
    for far in ({}, {"adapters_speed": "below-10"}):
        result = assess(estate(None, RESTORED | {"disk_gb": 2000}, fast, far, [shop]))
        assert result.assessment.blueprint.sites["Main"].backup.offsite.restore_mb_s == 100


@pytest.mark.slow
@pytest.mark.parametrize(("disk_gb", "place"), [(TEN_TB, "third-place"), (2000, "second-site")])
def test_no_copy_is_proposed_behind_ports_that_miss_the_rto(disk_gb, place):
    slow = {"adapters_speed": "below-10"}
    result = assess(estate(None, RESTORED | {"disk_gb": disk_gb}, far=slow))
    assert result.advice.design.proposed["site:Main"]["offsite.new_store"] == place
    assert result.status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mbps", "system", "site", "id_of_1_8"),
    [
        (20, RESTORED | {"disaster": {"loss": "2 d"}}, AT_FAR, "missed-79855ade"),
        (
            27,
            RESTORED | {"disaster": {"loss": "2 d"}},
            AT_FAR | {"growth_percent": 10},
            "missed-46872d57",
        ),
        (200, REPLICATED, {}, "missed-41b4ea92"),
        (20, REPLICATED, AT_FAR, "missed-82ba2ce3"),
        (300, REPLICATED, AT_FAR, "missed-9d408b55"),
    ],
)
def test_a_link_that_is_still_too_slow_keeps_its_id(mbps, system, site, id_of_1_8):
    assert decision_behind_id(assess(estate(mbps, system, site)).advice, id_of_1_8)


@pytest.mark.release
def test_a_raised_link_is_not_told_as_added_bandwidth():
    text = report(assess(estate(200, REPLICATED)))
    assert "has 200 Mbps" in text
    assert "Upgrade the link to 300 Mbps." in text
    assert "+300 Mbps" not in text
