"""The votes of a guest group when members are lost."""

from __future__ import annotations

from knowledge.estate.blueprint.model import GuestGroup, Location
from knowledge.estate.capacity.votes import FIXED, Loss, Votes


def most_on_one(parts: int, machines: int) -> int:
    """The most machines on one of so many hosts or locations when they are spread evenly."""
    return -(-machines // parts)


def votes_after(group: GuestGroup, lost: int, *, witness: bool) -> Loss:
    """The votes left when members fail at once, perhaps together with the witness."""
    voters = group.votes + group.remote_votes
    # The witness votes only among an even number. Without one, dynamic quorum lets one half
    # survive but not the other, so a plain majority is what can be relied on.
    has_witness = group.witness is not None and voters % 2 == 0
    return Votes(voters, has_witness, FIXED).lose(lost, witness=witness)


def votes_without(
    group: GuestGroup, parts: int, together: int = 0, *, witness: bool = False
) -> Loss:
    """The worst that losing one of so many hosts or locations does to the votes.

    ``together`` members are known to share a host; the ``witness`` may be gone in any case.
    """
    members = max(together, most_on_one(parts, group.members))
    cases = [votes_after(group, members, witness=witness)]
    if group.witness and group.witness.location is Location.HOSTS:
        # the witness machine runs where the fewest members do
        cases.append(votes_after(group, group.members // parts, witness=True))
    return min(cases, key=lambda votes: votes.fewest)
