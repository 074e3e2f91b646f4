"""Names the rows of one page so that they can be told apart."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from diagrams.topology.content.model import Band
from diagrams.topology.content.words import Words
from knowledge.briefing.grouping import group_by_key


def bands_told_apart(bands: Iterable[Band], words: Words) -> dict[int, Band]:
    """Return a page's bands by key. Those that would fold to the same tiers also name a system."""
    named = {band.key: band for band in bands}
    folded = ((band.names.tiers, band) for band in named.values() if band.names.by_tier)
    for tiers, alike in group_by_key(folded).items():
        rows = group_by_key(((band.home, band.workloads), band) for band in alike)
        if len(rows) == 1:
            continue
        taken: set[str] = set()
        for (_, workloads), ends in rows.items():
            # A workload that is known by the names of its VMs may have some on other clusters.
            own = {*workloads, *(vm.name for band in ends for vm in band.machines)} - taken
            name = max(words.system_names_of_workloads(workloads), key=own.__contains__)
            taken.add(name)
            example = words.text("names.example", name=name)
            texts = words.text("names.in-tier", title=tiers, name=example), example
            for band in ends:
                named[band.key] = replace(band, names=replace(band.names, by_tier=texts))
    return named


def band_as_repeat(band: Band, words: Words) -> Band:
    """Return a band for the row of a further arrow, so that nobody counts its VMs twice."""
    label = words.label_for_wording_key("names.again", band.names.text_per_name())
    by_tier = tuple(words.text("names.again", name=text) for text in band.names.by_tier)
    return replace(band, names=replace(label, by_tier=by_tier), is_repeat=True)
