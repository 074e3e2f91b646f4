"""The backup of a site: what the user has described, and what is proposed for a new store."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from knowledge.estate.blueprint.answer_key import AnswerKey
from knowledge.estate.blueprint.parts import Ownership, PartLocation

METHOD, SHARED_METHOD = "machine_backup", "shared_data_backup"
WORKLOAD_METHOD = "backup.method"
FROM_HOSTS = ("from-host", "server-backup")
"""The methods of a site to which a workload can be an exception."""
INTERVAL, RETENTION = "backup.hours", "backup.kept_days"
RESTORE_RATE, ISOLATED = "backup.restore_mb_s", "backup.isolated"
OWNED, HOST_TIME, LEAD_TIME = "existing.backup", "backup.host_hours", "offsite.lead_hours"
LOG_INTERVAL, SERVER = "backup.log_minutes", "backup.server"
SPEED = "adapters_speed"
OFFSITE_BACKUP, NEW_STORE = "offsite.backup", "offsite.new_store"
SECOND_SITE, IN_GUESTS = "second-site", "in-guests"
MINUTE_S, HOUR_S, DAY_S = 60, 3600, 86400


class RateDoubt(StrEnum):
    """Why a restore may not reach the throughput that a required recovery time needs."""

    VERY_HIGH = "proposed-rate-is-very-high"
    SLOW_PORTS = "proposed-rate-exceeds-the-ports"
    STATED_BEYOND_PORTS = "stated-rate-exceeds-the-ports"


@dataclass(frozen=True, slots=True)
class LogBackup:
    """The backups of a database's log between its VM backups; the interval may be unknown."""

    interval_s: int | None
    is_proposed: bool = False


@dataclass(frozen=True, slots=True)
class OffsiteBackup:
    """The copy of a site's backups that is kept elsewhere. A figure is specified or proposed."""

    place: PartLocation
    state: Ownership
    restored: tuple[str, ...] = ()
    """The workloads that rely on it to survive their site."""
    interval_s: int | None = None
    """How often a new copy is sent."""
    age_s: int | None = None
    """The most data that is lost: the interval and the transfer."""
    send_mbps: int = 0
    """The bandwidth that sends a new copy in time."""
    restore_mb_s: int | None = None
    """The speed of a restore. At a second site it runs there, and not over the link."""
    restore_mbps: int = 0
    """The bandwidth that restores from a new copy within the RTOs."""
    lead_s: int | None = None
    """The wait for replacement hosts."""
    falls_behind: bool = False
    """Whether its link cannot send the changes of a day within a day."""
    lacks_second_site: bool = False
    """Whether it was wanted at another site, and none can be reached."""
    keeps_history: bool = False
    """Whether a new copy holds the whole retention, and not only the latest backup."""
    proposed: frozenset[str] = frozenset()
    """The questions whose figures are proposed."""
    least_send_mbps: int = 0
    """``send_mbps`` at the low end of an assumed daily change."""
    send_mbps_with_growth: int = 0
    """``send_mbps`` with the growth that an assumed daily change leaves out."""
    least_age_s: int | None = None
    """``age_s`` at the low end of an assumed daily change, if its link is too slow for the rest."""
    ports_mb_s: int | None = None
    """What its ports at a second site reliably carry, if that is less than ``restore_mb_s``."""
    is_isolated: bool = False
    """Whether its new storage is ordered as the site's offline or immutable copy."""


@dataclass(frozen=True, slots=True)
class Backup:
    """How the VMs of a site are backed up. A value is None unless it is stated or proposed."""

    method: str = "from-host"
    interval_s: int | None = None
    kept_s: int | None = None
    restore_mb_s: int | None = None
    lead_s: int | None = 0
    """The wait before a restore starts, which only the off-site copy has."""
    is_isolated: bool | None = None
    host_s: int | None = None
    """The wait for a host that replaces a standalone one."""
    changed_percent: float | None = None
    is_change_unknown: bool = False
    logs: Mapping[str, LogBackup] = field(default_factory=dict, hash=False)
    store: Ownership | None = None
    """Whether the store is owned, new or unknown; None if none is needed or asked for."""
    proposed: frozenset[str] = frozenset()
    """The questions whose figures are proposed from the required limits."""
    kept_longer_s: Mapping[str, int] = field(default_factory=dict, hash=False)
    """The proposed retention of each workload whose full backups are kept beyond ``kept_s``."""
    left_out: frozenset[str] = frozenset()
    """The workloads for which a new store has no room, since nothing requires their restore."""
    changed_mb_s: float = 0
    """The rate of changed data that the backups have to carry, averaged over the whole day."""
    ports_mb_s: int | None = None
    """The throughput that the ports of the hosts reliably carry; None if nothing limits it."""
    unknown_ports: tuple[AnswerKey, ...] = ()
    """The unknown answer on port speed; until it is given, ``ports_mb_s`` assumes the slowest."""
    unknown: tuple[AnswerKey, ...] = ()
    """The unknown answers that decide whether missing figures are proposed."""
    is_copied: bool | None = False
    """Whether a copy of the backups is kept away from the site; None if that is unknown."""
    copy_place: PartLocation | None = None
    """Where new storage holds a copy of all backups; None if no such storage is ordered."""
    capped: tuple[str, ...] = ()
    """The controllers whose retention is the tombstone lifetime, though their tier's is longer."""
    shared_in_guests: tuple[str, ...] = ()
    """The guest clusters whose shared data is backed up inside the guests."""
    offsite: OffsiteBackup | None = None
    in_guests: tuple[str, ...] = ()
    """The workloads that are backed up inside the guests, unlike the rest of the site."""
    is_isolation_presumed: bool = False
    """Whether a required recovery relies on an isolated copy that is neither ordered nor there."""
    is_lacking: bool = False
    """Whether a new production site has no backup that is ordered, specified or existing."""
    is_interval_inferred: bool = False
    """Whether nobody has stated ``interval_s``, which follows from the age of the off-site copy."""

    def is_made_in_guests(self, workload: str) -> bool:
        """Return whether a workload is backed up inside its guests."""
        return self.method == IN_GUESTS or workload in self.in_guests

    @property
    def expires_before_next_backup(self) -> bool:
        """Whether a backup is deleted before the next one is made."""
        return bool(self.interval_s and self.kept_s and self.kept_s < self.interval_s)

    @property
    def restore_mb_s_limited_by_ports(self) -> int | None:
        """The restore throughput in MB/s, limited to what the ports of the hosts can carry."""
        return self.restore_mb_s and min(self.restore_mb_s, self.ports_mb_s or self.restore_mb_s)

    @property
    def daily_changes_exceed_port_throughput(self) -> bool:
        """Whether more data changes in a day than the ports of the hosts can carry."""
        return self.ports_mb_s is not None and self.changed_mb_s > self.ports_mb_s

    def retention_seconds_for(self, workload: str) -> int | None:
        """Return how many seconds back the backups of a workload reach."""
        return self.kept_longer_s.get(workload, self.kept_s)

    def max_data_loss_seconds_for(self, workload: str) -> int | None:
        """Return the longest time between two backups of a workload's data."""
        logs = self.logs.get(workload)
        if logs is None:
            return self.interval_s
        if logs.interval_s is None:
            return None
        return min(logs.interval_s, self.interval_s or logs.interval_s)
