"""Capacity, drill and replication of whole designs."""

import pytest

from facts.design_file import parse
from knowledge.advice import Advice
from knowledge.estate.assessment.of_advice import capacity, drill, replication
from knowledge.estate.blueprint.model import Size
from knowledge.estate.capacity.failures import FAILURES, Failure
from knowledge.estate.capacity.packing import ANY_ORDER, NO, PACKED
from knowledge.estate.capacity.replica_line import FALLS_BEHIND, KEEPS_UP, PEAKS
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from tests.support.finished_designs import finished

WORKLOADS = """
workloads:
  - {name: App, site: Main, product: other, guest_system: 2022, stateful: yes, %s}
"""


def advised(site: str, workload: str = "survive: {host: yes}", others: str = "") -> Advice:
    """The advice on a site ``Main``, perhaps others, and one workload."""
    text = f"schema: 1\nsites:\n  - {{name: Main, host_release: 2022, {site}}}\n{others}"
    return finished(text + WORKLOADS % workload, "2026-12-19")


def failed(advice: Advice, failure: str, site: str = "Main") -> Failure:
    (found,) = [one for one in drill(advice) if (one.id, one.site) == (failure, site)]
    return found


SAN = "shared_storage: {fc-san: yes}"
STRETCHED = "witness: {two_places: yes}, places: {replication: array}"
DR = "  - {name: DR, role: dr, host_release: 2022, host_count: 1, host_memory: 64}\n"
COPIED = "survive: {host: yes, site: yes}, disaster: {loss: 1 h}, second_copy: {site: DR%s}"


def test_a_host_of_a_cluster_fails():
    found = failed(advised(f"host_count: 4, {SAN}"), "host")
    assert (found.goes_on, found.worst_fate, found.hosts_left, found.acts) == (
        "yes",
        "restarts",
        3,
        (),
    )
    assert (found.votes.before, found.votes.most, found.votes.votes_needed_for_quorum) == (5, 4, 3)
    assert found.fates[0].recovery[0].outage == "isolation"


def test_of_two_hosts_one_is_in_maintenance_and_the_other_fails():
    found = failed(advised(f"host_count: 2, {SAN}"), "host-in-maintenance")
    assert (found.goes_on, found.worst_fate, found.hosts_left) == ("no", "down", 0)
    assert found.acts == ("end-maintenance",)


def test_equal_places_bear_the_loss_of_one_and_unequal_ones_that_of_the_smaller():
    equal = failed(advised(f"host_count: 4, {SAN}, {STRETCHED}"), "place")
    assert (equal.goes_on, equal.worst_fate) == ("yes", "restarts")
    unequal = advised(f"host_count: 5, {SAN}, {STRETCHED}")
    assert failed(unequal, "larger-place").goes_on == "no"
    assert "force-quorum" in failed(unequal, "larger-place").acts
    assert failed(unequal, "smaller-place").goes_on == "yes"


def test_storage_in_one_place_only_decides_over_both():
    one_sided = "witness: {two_places: yes}, places: {replication: none}"
    found = failed(advised(f"host_count: 4, {SAN}, {one_sided}"), "place")
    assert found.goes_on == "depends"
    assert "storage-in-one-place" in found.assumed


def test_a_pool_needs_drives_and_copies():
    pooled = "shared_storage: {s2d: yes}, s2d: {drives: 4, drive_gb: 3840}"
    three = advised(f"host_count: 3, {pooled}")
    assert failed(three, "host").pool == "yes"
    assert failed(three, "host-in-maintenance").goes_on == "no"
    four = advised(f"host_count: 4, {pooled}")
    assert failed(four, "host-in-maintenance").goes_on == "yes"


CAMPUS = """schema: 1
sites: [{name: Main, host_release: 2025, host_edition: datacenter, host_count: %d, host_memory: 100,
  shared_storage: {s2d: yes}, witness: {two_places: yes, azure: yes}, s2d: {drives: 4}}]
workloads: [{name: App, site: Main, product: other, instances: %d, memory: 10}]
"""


@pytest.mark.parametrize("hosts", [4, 8, 10])
def test_a_campus_cluster_survives_a_room_however_many_hosts_it_has(hosts):
    """It keeps copies in both rooms: learn.microsoft.com, Campus cluster."""
    advice = advise(parse(CAMPUS % (hosts, 4 * hosts)).design, "2026-12-22")
    found = failed(advice, "place")
    assert (found.goes_on, found.pool, found.acts) == ("yes", "yes", ())
    assert (found.room.missing, found.room.memory.worst) == (hosts // 2, ANY_ORDER)


def test_both_sides_are_said_of_a_room_and_one_more_host():
    """The campus page says that four copies bear it, the quorum page that the pool does not."""
    found = failed(advise(parse(CAMPUS % (4, 1)).design, "2026-12-22"), "place-and-host")
    assert (found.goes_on, found.votes.quorum_outcome, found.acts) == (
        "depends",
        "yes",
        ("restore-pool",),
    )
    assert found.doubted_by == ("pool-counts-its-drives",)


def test_both_sides_are_said_of_two_copies_in_two_rooms():
    """One page puts a copy into each room, the other says that they do not survive one."""
    override = (
        "overrides: [{decision: pool_resiliency, option: two-way-mirror, reason: space,"
        " decided_by: Abe}]"
    )
    text = CAMPUS.replace("s2d: {drives: 4}", f"s2d: {{drives: 4}}, {override}") % (4, 1)
    advice = advise(parse(text).design, "2026-12-22")
    assert advice.decision("pool_resiliency", "Main").chosen == "two-way-mirror"
    found = failed(advice, "place")
    assert (found.goes_on, found.doubted_by) == ("depends", ("two-copies-of-a-campus-cluster",))


def test_hosts_of_one_place_carry_what_both_did_or_it_is_told():
    crowded = capacity(advise(parse(CAMPUS % (8, 41)).design, "2026-12-22"), "Main")
    assert (crowded.in_a_place, crowded.case_with_hosts_down(1).memory.worst) == (4, ANY_ORDER)
    assert crowded.case_with_hosts_down(4).memory.worst == NO
    for failure in ("place", "line"):
        found = failed(advise(parse(CAMPUS % (8, 41)).design, "2026-12-22"), failure)
        assert found.acts == ("choose-machines",), failure


def test_somebody_has_to_act_where_nothing_takes_over():
    advice = advised(f"host_count: 3, {SAN}")
    assert {one.id: one.acts for one in drill(advice)}["storage"] == ("repair",)


TWO_ALONE_2019 = (
    """schema: 1
sites:
  - name: Main
    host_release: 2019
    host_count: 2
    witness: {azure: no, share: none}
    shared_storage: {s2d: yes}
"""
    + WORKLOADS % "survive: {host: yes}"
)


def test_without_a_witness_one_of_two_hosts_decides():
    alone = "witness: {azure: no, share: none}, shared_storage: {s2d: yes}"
    found = failed(advised(f"host_count: 2, {alone}"), "host")
    assert (found.goes_on, found.pool, found.acts) == ("depends", "depends", ("force-quorum",))
    assert found.doubted_by == ()
    older = advise(parse(TWO_ALONE_2019).design, "2026-12-22")
    assert failed(older, "host").doubted_by == ("pool-of-two-nodes-fails-alone",)


def test_the_only_domain_controller_is_missed():
    text = """schema: 1
sites: [{name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}]
workloads: [{name: DC, site: Main, product: ad-domain-controller, instances: %d}]
"""
    for count, fate in ((1, "down"), (2, "switches")):
        advice = advise(parse(text % count).design, "2026-12-19")
        assert failed(advice, "domain-controller").worst_fate == fate


def test_thirty_seven_replicas_do_not_fit_a_host_of_64_gb():
    workload = COPIED % "" + ", instances: 37, memory: 8"
    advice = advised(f"host_count: 4, host_memory: 224, {SAN}", workload, DR)
    arriving = capacity(advice, "DR").case_with_hosts_down(0, with_copies=True).memory
    assert (arriving.worst, arriving.best, arriving.needed) == (NO, NO, (296, 296))
    assert (arriving.offered, arriving.per_host, arriving.at_risk) == (64, (296, 296), ("App",))
    assert capacity(advice, "Main").case_with_hosts_down(1).memory.worst == ANY_ORDER
    lost = failed(advice, "site")
    assert (lost.fates[0].what, lost.fates[0].site) == ("by-hand", "DR")
    assert (lost.room.memory.worst, lost.room_at) == (NO, "DR")


def test_growth_and_processors_are_counted():
    site = f"host_count: 3, host_memory: 100, host_cores: 10, growth_percent: 50, {SAN}"
    workload = "survive: {host: yes}, instances: 10, memory: 16, processors: 8"
    found = capacity(advised(site, workload), "Main").case_with_hosts_down(1)
    assert found.memory.needed == (240, 240)
    assert (found.memory.worst, found.memory.offered) == (NO, 200)
    # 2 hosts of 10 cores with 4 virtual processors each, less 2 for the host itself
    assert (found.processors.needed, found.processors.offered) == ((120, 120), 76)
    assert found.processors.sufficiency == "no"


def test_a_large_machine_may_find_no_room_although_the_total_suffices():
    site = f"host_count: 4, host_memory: 224, {SAN}"
    found = capacity(advised(site, "survive: {host: yes}, instances: 4, memory: 150"), "Main")
    assert (
        found.case_with_hosts_down(0).memory.worst,
        found.case_with_hosts_down(1).memory.worst,
    ) == (ANY_ORDER, NO)
    assert found.case_with_hosts_down(1).memory.hosts == (1, 1)
    eased = capacity(advised(site, "survive: {host: yes}, instances: 4, memory: 112"), "Main")
    assert eased.case_with_hosts_down(1).memory.worst in (ANY_ORDER, PACKED)


def test_machines_of_an_inventory_are_counted_one_by_one():
    text = f"""schema: 1
sites: [{{name: Main, host_release: 2022, host_count: 3, host_memory: 64, {SAN}}}]
workloads:
  - name: App
    site: Main
    product: other
    memory: 8
    machines: |
      name,processors,memory_gb,disk_gb
      LARGE,8,60,500
      SMALL,,,
      MIDDLE,4,16.5,
"""
    design = parse(text).design
    found = capacity(advise(design, "2026-12-19"), "Main")
    assert found.case_with_hosts_down(1).memory.needed == (85, 85)
    assert found.case_with_hosts_down(1).memory.worst == PACKED
    assert found.case_with_hosts_down(1).memory.at_risk == (
        "LARGE",
    )  # 8 and 16.5 GB may stand apart
    assert found.case_with_hosts_down(0).processors.needed == (12, 12)


def test_what_is_not_stated_is_named_and_never_a_verdict():
    advice = advised(f"host_count: 4, {SAN}")
    found = capacity(advice, "Main")
    assert found.left_out == ("App",)
    assert (
        found.case_with_hosts_down(1).memory.worst
        == found.case_with_hosts_down(1).processors.sufficiency
        == "not-stated"
    )
    assert found.space.sufficiency == "not-stated"
    assert blueprint_of(advice).machines_at("Main")[0].size == Size()


@pytest.mark.parametrize(
    ("line", "changed", "worst"),
    [(1000, 100, KEEPS_UP), (20, 100, PEAKS), (5, 100, FALLS_BEHIND)],
)
def test_a_line_keeps_up_or_falls_behind(line, changed, worst):
    """100 GB in 8 hours take 30 Mbps in these hours, 10 over the day."""
    sizes = f", changed_gb: {changed}, busy_hours: 8"
    links = f"links:\n  - {{between: [Main, DR], replica_mbps: {line}}}\n"
    advice = advised(f"host_count: 2, {SAN}", COPIED % sizes + ", instances: 1", DR + links)
    (found,) = replication(advice)
    assert found.worst.verdict == found.best.verdict == worst
    assert found.line_needed == 39  # 29.8 and 30 % to grow


def test_unknown_changes_give_a_range():
    (found,) = replication(
        advised(f"host_count: 2, {SAN}", COPIED % "" + ", instances: 1, disk_gb: 1000", DR)
    )
    least, most = found.changed
    assert most == pytest.approx(10 * least)
    assert {"changes-unknown", "hours-unknown"} <= set(found.assumed)
    assert (found.best, found.worst) == (None, None)


def test_whatever_is_found_out_has_its_records():
    advice = advised(f"host_count: 4, {SAN}, {STRETCHED}", COPIED % "", DR)
    told = [*drill(advice), capacity(advice, "Main"), *replication(advice)]
    assert {record for one in told for record in one.records} <= set(guidance())
    ids = [one.id for one in drill(advice)]
    assert ids == sorted(ids, key=FAILURES.index)
    assert {one.site for one in drill(advice)} == {"Main"}, "nothing runs at the other site"
