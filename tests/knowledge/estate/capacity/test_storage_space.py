"""Space of pools against published figures, and votes of the pool against Microsoft's examples."""

from fractions import Fraction

import pytest

from knowledge.estate.capacity.pool_votes import pool_quorum_outcome, records_doubting_pool_survival
from knowledge.estate.capacity.votes import ALL_ADJUST, DEPENDS, NO, YES, Votes
from knowledge.tables.resiliency import storage_efficiency
from knowledge.tables.storage_space import GB, GIB, TB, TIB, VolumeSpace, pool_space

FIGURES = [
    # learn.microsoft.com, Plan volumes: 4 servers with 16 drives of 2 TB each
    (4, 16, 2, 3, (128, 8, 120, 40)),
    # tests of ODIN Sizer, and capacity-model.md of Surveyor (the last one)
    (4, 12, 3.2, 3, (153.6, 12.8, 140.8, 46.93)),
    (4, 8, 3.2, 2, (102.4, 12.8, 89.6, 44.8)),
    (4, 8, 3.2, 4, (102.4, 12.8, 89.6, 22.4)),
    (2, 4, 3.84, 2, (30.72, 7.68, 23.04, 11.52)),
]


@pytest.mark.parametrize(("hosts", "drives", "terabytes", "copies", "told"), FIGURES)
def test_published_figures_of_pools(hosts, drives, terabytes, copies, told):
    found = pool_space(hosts, drives, round(terabytes * TB), Fraction(1, copies), 4)
    parts = (found.raw, found.reserve, found.footprint, found.usable_bytes)
    assert [round(one / TB, 2) for one in parts] == list(told)


def test_volumes_of_several_kinds_fill_the_pool_that_microsoft_plans():
    """Two volumes of 12 TB with 3 copies, two of 12 TB with dual parity on 4 servers: 50 %."""
    pool = pool_space(4, 16, 2 * TB, Fraction(1, 3), 4)
    assert pool.footprint // TB == 2 * 12 * 3 + 2 * 12 * 2


@pytest.mark.parametrize(
    ("media", "told"),
    [
        ("all-flash", [50] * 3 + [66.7] * 2 + [75] * 7 + [80]),
        ("hdd-and-cache", [50] * 3 + [66.7] * 5 + [72.7] * 5),
    ],
)
def test_published_efficiency_of_dual_parity(media, told):
    """From 4 to 16 servers: learn.microsoft.com, Fault tolerance and storage efficiency."""
    shares = [storage_efficiency("dual-parity", hosts, media) for hosts in range(4, 17)]
    assert [float(one) * 100 for one in shares] == pytest.approx(told)
    assert storage_efficiency("dual-parity", 3, media) is None


def test_the_two_ways_of_counting_are_not_mixed():
    assert round(128 * TB / TIB, 1) == 116.4
    assert round(GIB / GB, 3) == 1.074


def test_a_share_of_the_volumes_stays_free():
    space = VolumeSpace(disks=100, images=10, merging=40, logs=50, points=0, free_percent=20)
    assert (space.minimum_bytes_needed, space.maximum_bytes_needed) == (100, 250)


def test_published_examples_of_pool_quorum():
    """Four hosts with four drives each, two of them lost."""
    assert pool_quorum_outcome(4, 4, 2, YES) == YES  # 8 + 1 of 16


PUBLISHED = {
    (2, True): (YES, NO),
    (3, False): (YES, NO),
    (3, True): (YES, NO),
    (4, True): (YES, YES),
    (5, False): (YES, YES),
    (5, True): (YES, YES),
}
"""The table of the pool: one host lost, two at once, where the page agrees with itself."""


def test_the_published_table_of_pool_quorum():
    told = {
        (hosts, witness): tuple(
            pool_quorum_outcome(
                hosts,
                4,
                lost,
                Votes(hosts, witness, ALL_ADJUST).votes_after_loss(lost).quorum_outcome,
            )
            for lost in (1, 2)
        )
        for hosts, witness in PUBLISHED
    }
    assert told == PUBLISHED


def test_both_sides_are_said_where_the_pages_disagree():
    for hosts, lost in ((2, 1), (4, 2)):
        cluster = Votes(hosts, False, ALL_ADJUST).votes_after_loss(lost).quorum_outcome
        assert pool_quorum_outcome(hosts, 4, lost, cluster) == DEPENDS
        assert records_doubting_pool_survival(hosts, lost, witness=False)
        assert records_doubting_pool_survival(hosts, lost, witness=True) == ()
