"""The backup of a site, as far as the user has described it."""

from __future__ import annotations

from dataclasses import dataclass

METHOD, SHARED_METHOD = "machine_backup", "shared_data_backup"
INTERVAL, RETENTION = "backup.hours", "backup.kept_days"
RESTORE_RATE, ISOLATED = "backup.restore_mb_s", "backup.isolated"
DAY_S = 86400


@dataclass(frozen=True, slots=True)
class Backup:
    """How the VMs of a site are backed up. A value is None where nobody has stated it."""

    method: str = "from-host"
    interval_s: int | None = None
    kept_s: int | None = None
    restore_mb_s: int | None = None
    lead_s: int | None = 0
    """The wait before a restore starts, which only the off-site copy has."""
    is_isolated: bool | None = None

    @property
    def expires_early(self) -> bool:
        """Whether a backup is deleted before the next one is made."""
        return bool(self.interval_s and self.kept_s and self.kept_s < self.interval_s)
