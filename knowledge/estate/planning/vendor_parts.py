"""The software and arbiters that other vendors' products bring with them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from facts.copy_kinds import CopyTrait
from knowledge.estate.blueprint.model import Blueprint, Workload
from knowledge.estate.blueprint.parts import Ownership, Part, PartKind, at_site


def vendor_parts(blueprint: Blueprint, site: str, workloads: Sequence[Workload]) -> Iterator[Part]:
    """Yield the parts of other vendors that a site and its workloads rely on."""
    copied = tuple(
        workload.name
        for workload in workloads
        if workload.copy and workload.copy.has(CopyTrait.OTHER_VENDOR)
    )
    if copied:
        # a site in operation may or may not have it
        state = Ownership.UNKNOWN if blueprint.clusters_at(site)[0].existing else Ownership.NEW
        yield Part(PartKind.REPLICATION_SOFTWARE, site, at_site(site), state, workloads=copied)
