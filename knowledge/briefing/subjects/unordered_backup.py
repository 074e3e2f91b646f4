"""The parts of a complete backup that are neither ordered nor owned."""

from __future__ import annotations

from collections.abc import Iterator
from enum import StrEnum

from knowledge.advice import Advice
from knowledge.estate.blueprint.parts import Ownership
from knowledge.estate.planning.build import blueprint_of
from knowledge.estate.planning.other_makers.backup_copy import has_backups
from knowledge.estate.planning.procurement import backup_ownership
from knowledge.reasoning.resolved_answers import resolved_answers_of


class BackupPart(StrEnum):
    """What a site needs for a backup that survives it."""

    SOFTWARE = "software"
    REPOSITORY = "repository"
    COPY = "copy"


def unordered_backup_parts(advice: Advice) -> dict[BackupPart, tuple[str, ...]]:
    """Return each such part with its sites; none are named if all sites with systems lack it."""
    homes = blueprint_of(advice).workloads_by_site
    lacking = {site: {*_parts_lacking_at(advice, site)} for site in sorted(homes) if homes[site]}
    return {
        part: sites if len(sites) < len(lacking) else ()
        for part in BackupPart
        if (sites := tuple(site for site, parts in lacking.items() if part in parts))
    }


def _parts_lacking_at(advice: Advice, site: str) -> Iterator[BackupPart]:
    blueprint = blueprint_of(advice)
    backup = blueprint.sites[site].backup
    if not has_backups(blueprint, site):
        yield from BackupPart
        return
    if backup_ownership(resolved_answers_of(advice).sites[site]) is not Ownership.OWNED:
        if backup.method != "server-backup":  # that comes with Windows Server
            yield BackupPart.SOFTWARE
        if backup.store is not Ownership.NEW:
            yield BackupPart.REPOSITORY
    if backup.offsite is None or backup.offsite.state is Ownership.UNKNOWN:
        yield BackupPart.COPY
