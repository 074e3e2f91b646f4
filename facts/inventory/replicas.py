"""The replica that an inventory lists for a machine, and the answers that describe it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from facts.inventory.model import ListedMachine
from facts.question_bank import Value
from facts.tiers import SURVIVE_SITE

METHOD, INTERVAL, TARGET = "wishes.second_copy", "wishes.replica_interval", "second_copy.site"
HYPER_V_REPLICA = "hyper-v-replica"
INTERVALS = {30: "30-seconds", 300: "5-minutes", 900: "15-minutes"}


class Replica(NamedTuple):
    """The design's site that keeps a replica, and the seconds between its cycles; 0 if unknown."""

    site: str
    seconds: int = 0


NO_REPLICA = Replica("")


def listed_interval(machine: ListedMachine) -> int:
    """Return the seconds between a machine's replications; 0 unless Hyper-V offers that value."""
    seconds = machine.replica_seconds or 0
    return seconds if seconds in INTERVALS else 0


def listed_replica(machine: ListedMachine, sites: Mapping[str, str]) -> Replica:
    """Return the replica that the inventory lists. One without a site is at the machine's own."""
    if machine.replica_site is None:
        return NO_REPLICA
    site = sites.get(machine.replica_site or machine.site)
    return Replica(site, listed_interval(machine)) if site else NO_REPLICA


def common_replica(replicas: Sequence[Replica]) -> Replica:
    """Return what machines that recover together can rely on: one site, at the longest interval."""
    is_at_one_site = len({replica.site for replica in replicas}) == 1
    return max(replicas) if is_at_one_site else NO_REPLICA


def replica_answers(replica: Replica, home: str) -> dict[str, Value]:
    """Return the answers of a workload at the site ``home`` that has this replica."""
    if replica == NO_REPLICA:
        return {}
    answers: dict[str, Value] = {METHOD: HYPER_V_REPLICA}
    if replica.seconds:
        answers[INTERVAL] = INTERVALS[replica.seconds]
    if replica.site != home:
        answers |= {SURVIVE_SITE: "yes", TARGET: replica.site}
    return answers
