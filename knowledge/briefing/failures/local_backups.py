"""The sites whose backups would all be lost with them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.outcomes.lost_data import workloads_lost_with_site
from knowledge.estate.blueprint.backup import OFFSITE_BACKUP
from knowledge.estate.planning.other_makers.backup_copy import has_backups


@dataclass(frozen=True, slots=True)
class LocalBackups:
    """The sites without an off-site backup."""

    lost_workloads_by_site: Mapping[str, tuple[str, ...]]
    """The workloads that have no replica either, and so lose all data."""
    sites_relying_on_replicas: tuple[str, ...]
    """The sites that decline an off-site backup, but lose no system for good."""
    is_assumed: bool
    """Whether none of these sites has said that it has no off-site backup."""

    @property
    def sites(self) -> tuple[str, ...]:
        """The sites of both kinds."""
        return *self.lost_workloads_by_site, *self.sites_relying_on_replicas

    @property
    def lost_workloads(self) -> list[str]:
        """The workloads of all these sites that lose all data."""
        return [name for names in self.lost_workloads_by_site.values() for name in names]


def backups_lost_with_site(advice: Advice) -> LocalBackups:
    """Return the sites that lose data for lack of an off-site backup, or that decline one."""
    briefing = briefing_of(advice)
    blueprint, losing = briefing.blueprint, workloads_lost_with_site(briefing)
    declining = [
        site.name
        for site in advice.design.sites
        if site.answers.get(OFFSITE_BACKUP) == "no" and has_backups(blueprint, site.name)
    ]
    return LocalBackups(
        lost_workloads_by_site={
            site: names
            for site, names in losing.items()
            if has_backups(blueprint, site) and not blueprint.sites[site].backup.is_copied
        },
        sites_relying_on_replicas=tuple(site for site in declining if site not in losing),
        is_assumed=not declining,
    )
