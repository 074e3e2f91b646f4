"""Chooses a pattern for each large open site other than the site that the variants are about.

Every pattern is tried on all sites at once, and each site is ranked by its own part of the result.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from operator import itemgetter

from facts.design import Design
from knowledge.advice import Advice
from knowledge.decisions import VOLUME_COPIES
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.proposals.advice_pool import AdvicePool
from knowledge.search.proposals.candidates import (
    OwnPatterns,
    are_twin_sites,
    candidates_for_patterns_suiting_sites,
    holds_copies_only,
    sites_choosing_own_pattern,
    with_common_proposals,
)
from knowledge.search.proposals.paired_sites import main_site_by_recovery_site
from knowledge.search.proposals.pattern_choice import site_would_get_pattern
from knowledge.search.proposals.ranking import ranking_measures, sort_best_first
from knowledge.search.proposals.search import Completer, rules_allow_pattern_storage_at_sites
from knowledge.tables.design_patterns import DesignPattern


def best_pattern_by_independent_site(design: Design, pool: AdvicePool) -> OwnPatterns:
    """Return the best pattern for each large open site that can choose its storage by itself.

    The site that the variants are about is left out. So are the sites that differ from it only in
    name, and those that must share its pattern.
    """
    design = with_common_proposals(design, pool.as_of)
    sites = sites_choosing_own_pattern(design)
    sites[1:] = [site for site in sites[1:] if not are_twin_sites(design, site, sites[0])]
    if len(sites) <= 1:
        return {}
    search, tried = Completer(pool), []
    for candidate in candidates_for_patterns_suiting_sites(design, sites[1:]):
        if pattern := candidate.pattern:
            tried.append((pattern, advice := search.complete_candidate(candidate)))
            if not rules_allow_pattern_storage_at_sites(advice, pattern, sites):
                search.forget_earlier_candidates()
    pattern_by_site: dict[str, DesignPattern] = {}
    for group in _site_groups_sharing_a_pattern(design, sites, (advice for _, advice in tried)):
        options = [
            (pattern, ranking_measures(advice, pattern.id, group))
            for pattern, advice in tried
            if all(
                site_would_get_pattern(design.site(name), pattern)
                for name in group.intersection(sites)
            )
            and rules_allow_pattern_storage_at_sites(advice, pattern, group)
        ]
        if options and sites[0] not in group:
            best, _ = sort_best_first(options, itemgetter(1))[0]
            pattern_by_site |= dict.fromkeys(group, best)
    return pattern_by_site


def _site_groups_sharing_a_pattern(
    design: Design, sites: Sequence[str], tried: Iterable[Advice]
) -> set[frozenset[str]]:
    """Return the groups of sites that must get the same pattern.

    These are the two ends of a volume copy, or a site and the recovery site that only holds its
    copies.
    """
    pairs = []
    for blueprint in map(blueprint_of, tried):
        pairs += [
            (workload.site, blueprint.clusters[workload.copy.target].site)
            for workload in blueprint.workloads.values()
            if workload.copy and workload.copy.kind in VOLUME_COPIES
        ]
    pairs += [
        (main.name, name)
        for name, main in main_site_by_recovery_site(design).items()
        if holds_copies_only(design, design.site(name))
    ]
    groups = {site.name: frozenset([site.name]) for site in design.sites}
    for first, second in pairs:
        joined = groups.get(first, frozenset()) | groups[second]
        groups |= dict.fromkeys(joined, joined)
    return {groups[name] for name in sites}
