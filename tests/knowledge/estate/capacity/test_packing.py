"""Machines on the hosts that are left: worked examples, and random estates against brute force."""

import random
from collections import Counter
from itertools import combinations

import pytest

from knowledge.estate.capacity.packing import (
    ANY_ORDER,
    NO,
    NOT_FOUND,
    PACKED,
    Larger,
    VmToPack,
    assess_fit_on_hosts,
    host_capacity_needed_for_any_placement,
    host_capacity_needed_if_packed,
    hosts_needed_for_any_placement,
    hosts_needed_if_packed,
)


def machines(*sizes: tuple[int, int]) -> list[VmToPack]:
    """So many machines of a size each."""
    return [VmToPack(size, name=f"{size}-{no}") for count, size in sizes for no in range(count)]


@pytest.mark.parametrize(
    ("estate", "missing", "verdict"),
    [
        (machines((4, 120), (4, 40)), 1, NO),  # although the total fits
        (machines((4, 100), (6, 40)), 1, PACKED),
        (machines((28, 16)), 1, ANY_ORDER),
        (machines((28, 16)), 2, ANY_ORDER),  # nothing left
        (machines((4, 100), (6, 40)), 2, NO),
    ],
)
def test_worked_examples_on_four_hosts_of_224_gb(estate, missing, verdict):
    assert assess_fit_on_hosts(estate, 4 - missing, 224).verdict == verdict


def drawn(draw: random.Random) -> tuple[list[VmToPack], int, int]:
    hosts, room = draw.randint(1, 4), draw.randint(4, 24)
    largest = draw.randint(1, room + 1)
    estate = [
        VmToPack(draw.randint(1, largest), draw.choice(("", "", "a", "b")), str(no))
        for no in range(draw.randint(1, 9))
    ]
    return estate, hosts, room


def distributions_exist(sizes: list[int], free: list[int]) -> bool:
    """Whether there is any, by trying every host for every machine."""
    if not sizes:
        return True
    for host, room in enumerate(free):
        if room >= sizes[0]:
            left = [*free[:host], room - sizes[0], *free[host + 1 :]]
            if distributions_exist(sizes[1:], left):
                return True
    return False


def restarted(estate, hosts, room, draw) -> tuple[list[list[VmToPack]], list[VmToPack]]:
    """Machines started one by one in some order, each where there is room, apart if it can be."""
    placed, waiting = [[] for _ in range(hosts)], []
    pick = draw.choice((max, min, lambda hosts, key: draw.choice(hosts)))
    for one in draw.sample(estate, len(estate)):
        taking = [host for host in placed if sum(other.size for other in host) + one.size <= room]
        apart = [host for host in taking if all(other.group != one.group for other in host)]
        best = apart if one.group and apart else taking
        if best:
            pick(best, key=lambda host: sum(other.size for other in host)).append(one)
        else:
            waiting.append(one)
    return placed, waiting


@pytest.mark.slow
def test_what_fits_in_any_order_survives_each_loss_and_what_does_not_fit_never_does():
    """Brute force: every distribution of small estates, many orders of restart."""
    draw, met = random.Random(18), Counter()
    for _ in range(2000):
        estate, hosts, room = drawn(draw)
        found = assess_fit_on_hosts(estate, hosts, room)
        met[found.verdict] += 1
        exists = distributions_exist([one.size for one in estate], [room] * hosts)
        assert exists == (found.verdict in (ANY_ORDER, PACKED)), (estate, hosts, room)
        for _ in range(6):
            placed, waiting = restarted(estate, hosts, room, draw)
            assert set(waiting) <= set(found.at_risk), (estate, hosts, room)
            for host in placed:
                members = Counter(one.group for one in host if one.group)
                shared = {one for one, count in members.items() if count > 1}
                assert shared <= set(found.together), (estate, hosts, room)
    assert met[NOT_FOUND] == 0
    assert min(met[one] for one in (ANY_ORDER, PACKED, NO)) > 100


def can_be_crowded_out(size: int, others: list[int], free: list[int]) -> bool:
    """Whether some of the others can be placed so that no host has room left for ``size``."""
    if max(free) < size:
        return True
    if not others:
        return False
    first, *rest = others
    placed = (
        [*free[:host], room - first, *free[host + 1 :]]
        for host, room in enumerate(free)
        if room >= first
    )
    return any(can_be_crowded_out(size, rest, left) for left in (free, *placed))


@pytest.mark.release
def test_two_host_sizes_agree_with_every_distribution_and_every_order_of_restart():
    draw, met = random.Random(20), Counter()
    for _ in range(1500):
        hosts, room = draw.randint(2, 4), draw.randint(4, 16)
        larger = Larger(draw.randint(1, hosts - 1), room + draw.randint(1, 20))
        most = draw.randint(1, larger.room + 1)
        sizes = [draw.randint(1, most) for _ in range(draw.randint(1, 6))]
        estate = [VmToPack(size, name=str(no)) for no, size in enumerate(sizes)]
        free = [room] * (hosts - larger.hosts) + [larger.room] * larger.hosts
        found, case = assess_fit_on_hosts(estate, hosts, room, larger), (sizes, free)
        met[found.verdict] += 1
        assert distributions_exist(sizes, free) == (found.verdict in (ANY_ORDER, PACKED)), case
        for no, machine in enumerate(estate):
            if machine not in found.at_risk:
                assert not can_be_crowded_out(machine.size, sizes[:no] + sizes[no + 1 :], free), (
                    case
                )
        least = host_capacity_needed_for_any_placement(estate, hosts, larger)
        assert assess_fit_on_hosts(estate, hosts, least, larger).verdict == ANY_ORDER, case
        if enough := hosts_needed_for_any_placement(estate, room, larger):
            assert assess_fit_on_hosts(estate, enough, room, larger).verdict == ANY_ORDER, case
        # Losing a larger host is the worst case: what fits then also fits after any other loss.
        worst = assess_fit_on_hosts(estate, hosts - 1, room, Larger(larger.hosts - 1, larger.room))
        if worst.verdict == ANY_ORDER:
            assert assess_fit_on_hosts(estate, hosts - 1, room, larger).verdict == ANY_ORDER, case
    assert min(met[verdict] for verdict in (ANY_ORDER, PACKED, NO)) > 100


@pytest.mark.slow
def test_any_host_sizes_agree_with_every_distribution_and_every_order_of_restart():
    draw, met = random.Random(21), Counter()
    for _ in range(500):
        free = sorted(draw.randint(4, 24) for _ in range(draw.randint(3, 4)))
        larger = Larger(len(free) - 1, free[-1], tuple(free[1:]))
        sizes = [draw.randint(1, free[-1]) for _ in range(draw.randint(1, 6))]
        estate = [VmToPack(size, name=str(no)) for no, size in enumerate(sizes)]
        found, case = assess_fit_on_hosts(estate, len(free), free[0], larger), (sizes, free)
        met[found.verdict] += 1
        assert distributions_exist(sizes, free) == (found.verdict in (ANY_ORDER, PACKED)), case
        for no, machine in enumerate(estate):
            others = sizes[:no] + sizes[no + 1 :]
            assert machine in found.at_risk or not can_be_crowded_out(machine.size, others, free)
    assert min(met[verdict] for verdict in (ANY_ORDER, PACKED, NO)) > 20


def test_what_would_do_does_and_a_little_less_does_not():
    draw = random.Random(19)
    for _ in range(500):
        estate, hosts, room = drawn(draw)
        least = host_capacity_needed_for_any_placement(estate, hosts)
        assert assess_fit_on_hosts(estate, hosts, least).verdict == ANY_ORDER
        assert assess_fit_on_hosts(estate, hosts, least - 1).verdict != ANY_ORDER
        enough, packed = (
            hosts_needed_for_any_placement(estate, room),
            hosts_needed_if_packed(estate, room, 1),
        )
        assert assess_fit_on_hosts(
            estate, hosts, host_capacity_needed_if_packed(estate, hosts)
        ).verdict in (
            ANY_ORDER,
            PACKED,
        )
        if max(one.size for one in estate) > room:
            assert enough is packed is None
            continue
        assert assess_fit_on_hosts(estate, packed, room).verdict in (ANY_ORDER, PACKED)
        assert packed <= enough
        assert assess_fit_on_hosts(estate, enough, room).verdict == ANY_ORDER
        assert assess_fit_on_hosts(estate, enough - 1, room).verdict != ANY_ORDER


def test_a_group_larger_than_the_hosts_left_shares_one():
    nodes = [VmToPack(8, "cluster", str(no)) for no in range(2)]
    assert assess_fit_on_hosts(nodes, 1, 64).together == ("cluster",)
    assert assess_fit_on_hosts(nodes, 1, 64).verdict == ANY_ORDER
    assert assess_fit_on_hosts(nodes, 2, 64).together == ()


def test_the_worked_example_of_virtual_machine_manager():
    """learn.microsoft.com, cluster overcommit algorithm: any two of four hosts may fail.

    A host of 32 GB keeps 9 GB; C and D also run 8 and 6 GB that are not highly available.
    """
    free = {"A": 23, "B": 23, "C": 15, "D": 17}
    estate = machines((4, 4), (1, 8), (2, 2))
    for left in combinations(free.values(), 2):
        assert assess_fit_on_hosts(estate, 2, min(left)).verdict in (ANY_ORDER, PACKED)


def test_a_thousand_machines_on_sixteen_hosts_are_not_tried_in_every_order():
    draw = random.Random(20)
    estate = [VmToPack(draw.choice((4, 8, 16, 32, 64, 200)), name=str(no)) for no in range(1000)]
    total = sum(one.size for one in estate)
    verdicts = {
        assess_fit_on_hosts(estate, 14, total * part // 1400).verdict
        for part in (99, 100, 101, 140)
    }
    assert (
        host_capacity_needed_for_any_placement(estate, 14)
        >= host_capacity_needed_if_packed(estate, 14)
        >= total / 14
    )
    assert hosts_needed_for_any_placement(estate, total // 14) >= 14
    assert hosts_needed_if_packed(estate, total // 15, 14) >= 15
    assert verdicts >= {NO, ANY_ORDER}
