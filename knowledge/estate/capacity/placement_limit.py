"""How many hosts may be added only so that whole VMs find room. The limit is our judgement.

The limit counts from the hosts that carry the sums with their reserve; in an option of a fix, from
at least those that the design has. It does not reduce a signed number.
"""

from __future__ import annotations

_ALWAYS_ACCEPTED = 2


def most_hosts_for_placement(hosts_for_sum: int) -> int:
    """Return the most hosts that we advise for a load whose sum needs so many.

    Beyond that, hosts with more memory are the better buy.
    """
    return hosts_for_sum + max(_ALWAYS_ACCEPTED, hosts_for_sum // 2)
