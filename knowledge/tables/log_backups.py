"""How often the log of each product can be backed up, by the record on that product."""

from __future__ import annotations

from knowledge.guidance import figure, guidance

GENERAL = "log-backups-shorten-the-loss"
SHIPPING_LAG = "shipped-logs-lag-by-their-interval"
PROPOSED_FOR = "sql-server"
"""The only product for which log backups are proposed.

For other products they must be stated or come from a cure, since no source gives an interval.
"""
_RECORDS = (
    "sql-log-backups-need-a-recovery-model",
    "oracle-log-backups-need-archivelog",
    "exchange-logs-are-backed-up-less-often",
)


def log_backup_record_id(product: str) -> str:
    """Return the record that says what the log backups of a product need."""
    fitting = (record for record in _RECORDS if product in guidance()[record].applies["product"])
    return next(fitting, GENERAL)


def shortest_log_minutes(product: str) -> int:
    """Return the shortest interval between log backups on which a design may count."""
    return figure(log_backup_record_id(product), "shortest_minutes")


def log_backup_minutes_for_loss_limit(product: str, limit_s: int) -> int:
    """Return the usual interval, or the shorter one that comes closest to a tolerated loss."""
    usual = figure(log_backup_record_id(product), "usual_minutes")
    return max(shortest_log_minutes(product), min(usual, limit_s // 60))


def longest_shipping_minutes(limit_s: int) -> int:
    """Return the longest interval of log shipping within a tolerated loss: two may be lost."""
    return limit_s // 60 // 2


def ships_logs(copy_kind: str, *, deployment: str) -> bool:
    """Return whether a second copy is fed by log backups, and so lags by their interval."""
    return (deployment if copy_kind == "application" else copy_kind) == "log-shipping"
