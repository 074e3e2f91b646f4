"""What the recovery from a disaster counts on, and somebody has yet to buy, confirm or arrange."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum

from knowledge.decisions import BACKUP_RESTORE
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import Area, Ownership, PartKind


class Proviso(StrEnum):
    """A condition of a verdict; it changes no status."""

    SECOND_ARRAY = "second-array"
    MIRROR = "mirror"
    THIRD_PLACE = "third-place"
    RESTORE_HOSTS = "restore-hosts"


def provisos(assessment: Assessment) -> Mapping[Proviso, frozenset[str]]:
    """Those that arise, each with the sites whose loss it concerns."""
    parts = assessment.blueprint.infrastructure
    mirrored = {part.site for part in parts if part.kind is PartKind.REPLICATION_LICENCE}
    arrays = [part for part in parts if part.kind is PartKind.ARRAY and part.site in mirrored]
    owned, new = (
        {array.site for array in arrays if array.state is state}
        for state in (Ownership.OWNED, Ownership.NEW)
    )
    witnesses = (part for part in parts if part.kind is PartKind.WITNESS)
    required = {row.workload for row in assessment.rows if row.event is Event.SITE}
    restored = (
        workload
        for workload in assessment.blueprint.workloads.values()
        if workload.name in required
        if workload.offsite and workload.offsite.kind == BACKUP_RESTORE
        if not (workload.copy and workload.copy.remote)
    )
    sites = {
        Proviso.SECOND_ARRAY: owned & new,
        Proviso.MIRROR: mirrored,
        Proviso.THIRD_PLACE: {part.site for part in witnesses if part.place.area is Area.THIRD},
        Proviso.RESTORE_HOSTS: {workload.site for workload in restored},
    }
    return {proviso: frozenset(names) for proviso, names in sites.items() if names}


def binding_provisos(assessment: Assessment) -> list[Proviso]:
    """Those that a verdict rests on: none unless a disaster has to be survived."""
    is_required = any(row.event is Event.SITE for row in assessment.rows)
    return [*provisos(assessment)] if is_required else []
