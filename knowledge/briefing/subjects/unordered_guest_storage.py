"""The guest clusters that are still to be built on storage that is neither ordered nor owned."""

from __future__ import annotations

from knowledge.advice import Advice
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.trade_recommendations import has_existing_guest_cluster


def guest_clusters_with_unordered_storage(advice: Advice) -> list[str]:
    """Return the names of those systems. A guest cluster that runs today has its storage."""
    blueprint = blueprint_of(advice)
    names = {
        name
        for site in blueprint.sites
        for part in blueprint.parts_used_by_site(site)
        if (part.kind, part.state) == (PartKind.ARRAY, Ownership.UNKNOWN) and not part.clusters
        for name in part.workloads
    }
    return [
        name
        for name in sorted(names)
        if blueprint.workloads[name].guest_layer == "guest-cluster"
        and not has_existing_guest_cluster(advice, blueprint.workloads[name])
    ]
