"""Decides when one stretched cluster over two near sites is chosen without being asked for."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from facts.design import Design, Entity
from facts.versions.signed_versions import binding_signed_design
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Status
from knowledge.guidance import figure
from knowledge.search.proposals.advice_pool import AdvicePool
from knowledge.search.proposals.answers.protection import preferred_copy_kinds
from knowledge.search.proposals.candidates import with_common_proposals
from knowledge.search.proposals.open_points import (
    TWO_PLACES,
    hosts_are_to_be_bought,
    is_open_to_proposal,
    must_run_when_isolated,
    storage_is_open,
)
from knowledge.search.proposals.pattern_families import Variant
from knowledge.search.proposals.regrouping import (
    ONE_STRETCHED,
    Pair,
    annex_states_nothing_else,
    designs_with_sites_joined,
    joinable_site_pairs,
)
from knowledge.search.proposals.signed_proposal import signed_proposal
from knowledge.search.trials import MISSED

_JOINING = "near-sites-form-one-cluster"


def pairs_open_to_joining(design: Design) -> list[Pair]:
    """Return the near sites with a stated witness, whose joining sets no answer aside."""
    return [pair for pair in joinable_site_pairs(design) if _is_open_to_joining(design, pair)]


def _is_open_to_joining(design: Design, pair: Pair) -> bool:
    main, annex = map(design.site, pair)
    mbps = design.link(*pair).answers.get("replica_mbps")
    has_witness = main.answers.get("witness.azure") in ("yes", "keyless") or (
        main.answers.get("witness.share") == "other-site" and len(design.sites) > len(pair)
    )
    return (
        has_witness
        and not (isinstance(mbps, int) and mbps < figure(_JOINING, "mbps"))
        and all(_is_undecided(design, site) for site in (main, annex))
        and annex_states_nothing_else(main, annex)
        and sum(annex.name in link.between for link in design.links) == 1
    )


def _is_undecided(design: Design, site: Entity) -> bool:
    return (
        hosts_are_to_be_bought(site)
        and storage_is_open(site)
        and is_open_to_proposal(site.answers, "host_count")
        and TWO_PLACES not in site.answers
        and site.answers.get("wishes.witness") != "disk"
        and not must_run_when_isolated(design, site)
        and not any(map(preferred_copy_kinds, design.workloads_at(site.name)))
    )


def with_stretched_default(design: Design, shown: Sequence[Variant]) -> list[Variant]:
    """Make the stretched cluster the default if it meets every limit and the two sites do not."""
    first, *others = shown
    if first.condition != ONE_STRETCHED or assessment_of(first.advice).status is not Status.MET:
        return list(shown)
    apart = assessment_of(next(other for other in others if not other.condition).advice)
    # The link inside a cluster is not assessed, so joining would hide one that is too slow.
    is_line_short = any(
        row.link and not row.workload and row.status in MISSED for row in apart.rows
    )
    remaining = {site.name for site in first.design.sites}
    is_open = any(annex not in remaining for _, annex in pairs_open_to_joining(design))
    return [replace(first, is_default=is_open and not is_line_short), *others]


def with_sites_as_signed(design: Design, pool: AdvicePool) -> Design:
    """Return the design with two sites joined, if it was signed so."""
    if (signed := binding_signed_design(design)) is None:
        return design
    annexes = {site.answers.get("places.second_name") for site in signed.sites}
    for pair in pairs_open_to_joining(design):
        apart = pool.advise(with_common_proposals(design, pool.as_of))
        _, joined = next(designs_with_sites_joined(design, pair, apart))
        if pair[1] in annexes or signed_proposal(joined) is not None:
            return joined
    return design
