"""Says which values of a fact do more than others: more memory, a later release, a shorter wait."""

from __future__ import annotations

from collections.abc import Mapping

from facts import cluster_plan
from facts.hosts.group_sizes import GROUP_SIZES, parse_group_sizes, size_of_group
from facts.hosts.memory import (
    FOR_MACHINES,
    INSTALLED,
    host_memory_gb_left_for_vms,
    stated_host_memory_gb,
    with_derived_memory_for_vms,
)
from facts.question_bank import NO_LIMIT, Value
from facts.releases import release_sort_key, releases_allowed_by_answer

_RELEASES = ("host_release", "upgrade_to", "guest_system", "product_release")
_TIMES = (
    *("backup.hours", "backup.host_hours", "backup.log_minutes"),
    *("offsite.backup_hours", "offsite.lead_hours", "second_copy.interval"),
)
"""The figures that do more when they are smaller."""
_RISING_WORDS = {
    "adapters_speed": (("below-10", "from-10", "from-25"), ("below-10", "from-10", "rdma")),
    "s2d.network": (("below-10", "from-10", "rdma-25"),),
    "s2d.media": (("hdd-alone", "hdd-and-cache", "all-flash"),),
    "places.round_trip": (("more", "up-to-5", "up-to-1"),),
    "local_controller": (("listed", "add", "outside"), ("listed", "server", "outside")),
    "host_edition": (("standard", "enterprise", "datacenter"),),
    "sql_edition": (("express", "web", "standard", "enterprise"),),
    "wishes.replica_interval": (("15-minutes", "5-minutes", "30-seconds"),),
}
"""Words in rising order. Two words that share no sequence cannot be compared."""


def is_at_least(question: str, value: Value | None, other: Value | None) -> bool:
    """Return whether a value is known to do all that another does."""
    if value is None or other is None:
        return False
    if value == other:
        return True
    if question in _RELEASES:
        ours, theirs = (releases_allowed_by_answer(str(word)) for word in (value, other))
        return bool(ours and theirs) and release_sort_key(ours[0]) >= release_sort_key(theirs[0])
    if question == cluster_plan.QUESTION:
        return _are_clusters_at_least(str(value), str(other))
    if question in GROUP_SIZES:
        sizes, goals = (parse_group_sizes(question, text) for text in (value, other))
        return all(size_of_group(sizes, group) >= goal for group, goal in goals.items())
    if isinstance(value, int | float) and isinstance(other, int | float):
        is_more = value < other if question in _TIMES else value > other
        return is_more and NO_LIMIT not in (value, other)
    return any(
        value in words[words.index(other) :]
        for words in _RISING_WORDS.get(question, ())
        if other in words
    )


def _are_clusters_at_least(text: str, other: str) -> bool:
    ours, theirs = map(cluster_plan.parse_cluster_plan, (text, other))
    return len(ours) == len(theirs) > 0 and all(
        one.group == two.group
        and one.rdma >= two.rdma
        and all(one.stated_figures.get(key, 0) >= size for key, size in two.stated_figures.items())
        for one, two in zip(ours, theirs, strict=True)
    )


def has_reached(today: Mapping[str, Value], question: str, goal: Value) -> bool:
    """Return whether today's answers do at least what a value does. Memory counts by either key."""
    if question == FOR_MACHINES:
        today = with_derived_memory_for_vms(today)
    elif (
        question == INSTALLED
        and isinstance(goal, int)
        and not stated_host_memory_gb(today, INSTALLED)
    ):
        question, goal = FOR_MACHINES, host_memory_gb_left_for_vms(goal)
    return is_at_least(question, today.get(question), goal)
