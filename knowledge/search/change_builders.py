"""Builds the changes that set one answer of a site, a workload or a link."""

from __future__ import annotations

from collections import Counter

from facts.cluster_plan import (
    FIGURES,
    QUESTION,
    fill_missing_sizes_from_group,
    format_cluster_plan,
    parse_cluster_plan,
)
from facts.hosts.group_sizes import GROUP_SIZES, larger_group_sizes, parse_group_sizes
from facts.question_bank import Value, by_id
from knowledge.estate.blueprint.model import Cluster, WanLink
from knowledge.search.changes import Point

Changes = dict[Point, Value]


def site_change(cluster: Cluster, question: str, value: Value) -> Changes:
    """Return the change that sets one answer of a cluster's site.

    If the site has a cluster plan that holds this figure, the figure is raised in the plan instead.
    Reused hosts have their own size, so for them it is a minimum for the group, and is ordered.
    """
    of_group = next((key for key, asked in GROUP_SIZES.items() if asked == question), "")
    key = next((key for key, asked in FIGURES.items() if asked == question), "")
    if cluster.plan and (key or of_group) and isinstance(value, int):
        is_allowed = value <= by_id("site")[question].most
        if is_allowed and of_group in cluster.group_sizes:
            sizes = larger_group_sizes(cluster.group_sizes[of_group], {cluster.purpose: value})
            return {Point("site", (cluster.site,), of_group): sizes}
        if is_allowed and key:
            return _changes_raising_cluster_plan_figure(cluster, key, value)
    return {Point("site", (cluster.site,), question): value}


def _changes_raising_cluster_plan_figure(cluster: Cluster, key: str, value: int) -> Changes:
    """Return the changes that raise one figure in the plan of a site with several clusters.

    More hosts go to this cluster alone. Larger hosts go to all clusters of its group.
    """
    plan, host = list(fill_missing_sizes_from_group(cluster.plan)), cluster.host
    for position, planned in enumerate(plan):
        if position == cluster.position or (key != "hosts" and planned.group == cluster.purpose):
            figures = planned.stated_figures
            if host.drives and host.drive_gb:
                figures = {"drives": host.drives, "drive_gb": host.drive_gb} | figures
            figures[key] = max(value, figures.get(key, 0))
            plan[position] = planned.with_figures(figures)
    changes = site_change(cluster, QUESTION, format_cluster_plan(plan))
    if cluster.site_hosts and key == "hosts":
        changes[Point("site", (cluster.site,), "host_count")] = sum(
            planned.hosts for planned in plan
        )
    return changes


def larger_figure_or_plan(question: str, first: Value, second: Value) -> Value:
    """Return the larger of two numbers, or for two texts on clusters the larger of each figure."""
    if not isinstance(first, str):
        return max(first, int(second))
    if question in GROUP_SIZES:
        return larger_group_sizes(*(parse_group_sizes(question, text) for text in (first, second)))
    pairs = zip(parse_cluster_plan(first), parse_cluster_plan(str(second)), strict=True)
    return format_cluster_plan(
        left.with_figures(Counter(left.stated_figures) | Counter(right.stated_figures))
        for left, right in pairs
    )


def workload_change(workload: str, question: str, value: Value) -> Changes:
    """Return the change that sets one answer of a workload."""
    return {Point("workload", (workload,), question): value}


def link_change(link: WanLink, question: str, value: Value) -> Changes:
    """Return the change that sets one answer of a link."""
    return {Point("link", tuple(sorted(link.between)), question): value}
