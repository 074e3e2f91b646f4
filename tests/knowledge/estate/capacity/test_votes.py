"""Votes of a cluster against Microsoft's table, and what follows from its rules up to 16 hosts."""

import pytest

from knowledge.estate.capacity.votes import (
    ALL_ADJUST,
    DEPENDS,
    FIXED,
    HOSTS_ADJUST,
    NO,
    YES,
    Votes,
    vote_counting_record,
)


def cluster(hosts: int, witness: bool, counting: str = ALL_ADJUST) -> Votes:
    return Votes(hosts, witness, counting)


def one_after_another(votes: Votes, losses: int) -> str:
    """The worst outcome of losing hosts one by one, with time to adjust in between."""
    outcomes = []
    for _ in range(losses):
        outcomes.append(votes.votes_after_loss(1).quorum_outcome)
        votes = votes.adjusted_for_hosts_down(1)
    return next((one for one in (NO, DEPENDS) if one in outcomes), YES)


PUBLISHED = {
    (2, False): (DEPENDS, NO, NO),
    (2, True): (YES, NO, NO),
    (3, False): (YES, DEPENDS, NO),
    (3, True): (YES, YES, NO),
    (4, False): (YES, YES, DEPENDS),
    (4, True): (YES, YES, YES),
    (5, False): (YES, YES, YES),
    (5, True): (YES, YES, YES),
}
"""learn.microsoft.com, Understanding cluster and pool quorum, table of the cluster quorum:
one host, one and then another, two at once; "50/50" is ``depends``."""


def test_the_published_table_of_cluster_quorum():
    told = {
        (hosts, witness): (
            cluster(hosts, witness).votes_after_loss(1).quorum_outcome,
            one_after_another(cluster(hosts, witness), 2),
            cluster(hosts, witness).votes_after_loss(2).quorum_outcome,
        )
        for hosts, witness in PUBLISHED
    }
    assert told == PUBLISHED


def borne(survived: list[str]) -> tuple[int, int]:
    """How many losses are surely survived, and how many if the right hosts are lost."""
    return survived.count(YES), len(survived) - survived.count(NO)


@pytest.mark.parametrize("hosts", range(2, 17))
def test_what_follows_from_the_rules_for_each_number_of_hosts(hosts):
    """The smaller half at once, all but one after another; a witness tips an even number."""
    even, half = hosts % 2 == 0, (hosts - 1) // 2
    bare, with_witness = cluster(hosts, False), cluster(hosts, True)
    at_once = range(1, hosts + 1)
    assert borne([bare.votes_after_loss(one).quorum_outcome for one in at_once]) == (
        half,
        half + even,
    )
    assert (
        borne([with_witness.votes_after_loss(one).quorum_outcome for one in at_once])
        == (half + even,) * 2
    )
    together = [with_witness.votes_after_loss(one, witness=True).quorum_outcome for one in at_once]
    assert borne(together) == (half, half)
    in_turn = [one_after_another(bare, one) for one in at_once]
    assert borne(in_turn) == (hosts - 2, hosts - 1)
    in_turn = [one_after_another(with_witness, one) for one in at_once]
    assert borne(in_turn) == (hosts - 1,) * 2


def test_two_places():
    """A witness in a third place saves equal places only; beside one place it saves that one."""
    for half in range(1, 9):
        bare, votes = cluster(2 * half, False), cluster(2 * half, True)
        assert bare.votes_after_loss(half).quorum_outcome == DEPENDS
        assert votes.votes_after_loss(half).quorum_outcome == YES
        assert votes.votes_after_loss(half, witness=True).quorum_outcome == NO
    for larger, smaller in ((2, 1), (3, 1), (3, 2), (4, 2), (4, 3), (5, 3)):
        for witness in (False, True):
            votes = cluster(larger + smaller, witness)
            for lost_with_it in (False, True):
                assert votes.votes_after_loss(larger, witness=lost_with_it).quorum_outcome == NO
            assert votes.votes_after_loss(smaller).quorum_outcome == YES


def test_a_host_without_a_vote_makes_unequal_places_equal():
    voting = cluster(4, True)  # 3 + 2 hosts, NodeWeight 0 on one of the three
    assert voting.votes_after_loss(2).quorum_outcome == YES


def test_what_is_left_of_two_places_bears_one_more_blow():
    left = cluster(4, True).adjusted_for_hosts_down(2)
    assert left.votes_after_loss(1).quorum_outcome == YES
    assert left.adjusted_for_hosts_down(1).votes_after_loss(1).quorum_outcome == NO


def test_releases_before_2012_count_hosts_that_are_down():
    """The majority of all votes, whatever went down before (quorum guide of 2008)."""
    assert vote_counting_record("2008R2") == FIXED
    votes = cluster(5, False, FIXED)
    assert [one_after_another(votes, one) for one in (1, 2, 3)] == [YES, YES, NO]
    assert cluster(2, False, FIXED).votes_after_loss(1).quorum_outcome == NO
    assert cluster(4, True, FIXED).votes_after_loss(2).quorum_outcome == YES


def test_2012_adjusts_the_votes_of_hosts_and_not_that_of_the_witness():
    assert vote_counting_record("2012") == HOSTS_ADJUST
    assert cluster(4, False, HOSTS_ADJUST).votes_after_loss(2).quorum_outcome == NO
    assert cluster(2, False, HOSTS_ADJUST).votes_after_loss(1).quorum_outcome == DEPENDS
    assert cluster(3, True, HOSTS_ADJUST).votes_after_loss(1, witness=True).quorum_outcome == NO
    assert cluster(3, True, ALL_ADJUST).votes_after_loss(1, witness=True).quorum_outcome == YES
    assert {vote_counting_record(one) for one in ("2012R2", "2016", "2025")} == {ALL_ADJUST}
